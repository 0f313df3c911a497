"""The rows of Hardware reuse: how many servers stay, with which storage, and what a spare one does."""

import pytest

from tests.support.deals import Deal, deal_of
from tests.support.documents.reading import pdf_pages
from wizard.choices.current_setup.hardware_ways import reusable_clusters
from wizard.choices.current_setup.reuse_questions import is_refused, price_answer, price_answers, reuse_questions
from wizard.choices.current_setup.reuse_words import answer_title, describe_gaps, describe_unpriced
from wizard.choices.sites.site_choices import row_change
from wizard.documents.pdf.document import pdf
from wizard.model.inputs.project import ExternalStorage
from wizard.model.parts.servers import Server, ServerDrives
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB

TB = 10**12
ARRAY = ExternalStorage(kind="iscsi", usable=20 * TB, redundant=True, keep=False)


def deal_with_hosts(count=3, *, arrays=(), guests=30, **fields):
    host = Server(name="PowerEdge R740", count=count, cores=32, memory=384 * GIB, **fields)
    return deal_of(guests, existing__servers=(host,), existing__storage=arrays)


def questions_of(deal):
    return {question.subject: question for question in reuse_questions(deal.project, reusable_clusters(deal.project))}


def click(deal, *keys):
    for key in keys:
        answers = {answer.key: answer for question in questions_of(deal).values() for answer in question.answers}
        deal.apply(price_answer(deal.pricer, reusable_clusters(deal.project)[0], answers[key]).project)
    return deal


def prices_of(deal):
    return {
        answer.key: (answer, price) for answer, price in price_answers(deal.pricer, reusable_clusters(deal.project))
    }


def findings_of(deal):
    return " ".join(" ".join(str(finding.text) for finding in deal.design.findings).split())


def spare_drives(deal):
    return {line.part: line.quantity for line in deal.design.bill if "spare server" in str(line.because)}


@pytest.mark.slow
@pytest.mark.parametrize("start", [(), ("nodes-2", "storage-new"), ("spare-backup",)])
def test_each_segment_selects_itself_costs_what_it_says_and_has_storage(start):
    deal = click(deal_with_hosts(arrays=(ARRAY,)), *start)
    for key, (_, price) in prices_of(deal).items():
        after = click(Deal(deal.project), key)
        assert key in [question.chosen for question in questions_of(after).values()]
        assert after.total == deal.total + price.change.difference_net
        assert after.design.storage.specified


@pytest.mark.slow
def test_kept_servers_buy_storage_in_place_of_a_typed_array_and_all_new_undoes_everything():
    deal = deal_with_hosts(arrays=(ARRAY,))
    before = deal.total
    assert click(deal, "nodes-3").design.storage.existing
    storage = click(deal, "storage-new").design.storage
    assert (deal.design.retained_nodes, storage.specified, storage.existing) == (3, True, False)
    assert click(deal, "storage-keep", "nodes-0").total == before


@pytest.mark.slow
def test_a_price_on_storage_that_nobody_entered_says_so():
    deal = deal_with_hosts()
    titles = {key: str(answer_title(*entry)) for key, entry in prices_of(deal).items()}
    assert (titles["nodes-2"], titles["nodes-3"]) == ("Keep 2", "Keep all with storage")
    click(deal, "nodes-3")
    assert "The storage is not entered" in str(describe_gaps(deal.project, deal.design))


@pytest.mark.parametrize(
    ("total", "retired", "counts"),
    [
        (1, 0, [0, 1]),
        (4, 0, [0, 1, 2, 3, 4]),
        (5, 0, [0, 2, 3, 4, 5]),
        (12, 6, [0, 2, 6, 11, 12]),
        (12, 4, [0, 2, 8, 11, 12]),
    ],
)
def test_at_most_five_counts_include_the_present_one(total, retired, counts):
    project = deal_with_hosts(total).project
    existing = project.existing.model_copy(update={"keep_nodes": True, "retire": retired})
    project = project.model_copy(update={"existing": existing})
    nodes, *others = reuse_questions(project, reusable_clusters(project))
    assert [answer.reuse.nodes for answer in nodes.answers] == counts
    assert nodes.chosen == f"nodes-{total - retired}"
    assert [question.subject for question in others] == (["spare"] if retired else [])


def test_a_spare_server_gets_drives_that_hold_the_datastore_and_fit_its_bays():
    deal = click(deal_with_hosts(), "spare-backup")
    needed = deal.design.outside_backup.capacity_bytes
    assert 5 * TB < needed < 7 * TB
    assert spare_drives(deal) == {"ssd-sata-ri-1.92tb": 6}
    assert "They need 6 drive bays with trays" in findings_of(deal)
    with_ssds = deal.total
    click(deal, "bays-large")
    assert "They need 4 bays of 3.5 inches" in findings_of(deal)
    assert spare_drives(deal) == {"hdd-8tb": 2, "ssd-sata-ri-0.48tb": 2}
    assert with_ssds - deal.total == 6 * 880 - 2 * 350 - 2 * 260


def test_a_spare_server_uses_its_own_ssds_and_is_refused_without_bays():
    own = ServerDrives(count=8, size=4 * TB)
    deal = click(deal_with_hosts(drives=(own,)), "spare-backup")
    assert (spare_drives(deal), deal.design.blockers) == ({}, ())
    assert "hold the datastore, and are erased for it" in findings_of(deal)
    answer, price = prices_of_spare(deal_with_hosts(free_bays=1), "backup")
    assert str(describe_unpriced(answer, price)) == "does not fit"
    assert "does not fit into 1 drive bay" in " ".join(str(price.way.obstacle).split())


def prices_of_spare(deal, role):
    # Beside tiles, only the spare server is priced.
    clusters = reusable_clusters(deal.project) * 2
    return next(entry for entry in price_answers(deal.pricer, clusters) if entry[0].reuse.spare == role)


@pytest.mark.slow
def test_keeping_all_servers_buys_the_backup_server_again_and_leaves_another_witness_alone():
    deal = deal_with_hosts().answer({"existing.quorum_host": True})
    click(deal, "spare-backup", "nodes-3")
    assert (deal.design.new_backup_servers, spare_drives(deal)) == (1, {})
    assert deal.project.existing.quorum_host


def test_a_spare_server_replaces_the_witness_where_one_is_needed():
    assert str(describe_unpriced(*prices_of_spare(deal_with_hosts(), "witness"))) == "not needed"
    deal = deal_with_hosts().answer({"preferences.topology": "two-node-replicated"})
    assert deal.hardware.quorum_host is not None
    assert click(deal, "spare-witness").hardware.quorum_host is None
    assert deal.answer({"existing.servers": ()}).hardware.quorum_host is not None


@pytest.mark.slow
def test_new_nodes_beside_a_lone_host_get_storage():
    design = click(deal_with_hosts(1), "nodes-1").design
    assert (design.retained_nodes, design.node_count > 1, design.storage.specified) == (1, True, True)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "sentences"),
    [
        ("spare-witness", ("becomes the witness.", "Witness One of your present servers")),
        ("spare-backup", ("becomes the backup server.", "drives for your backup server")),
    ],
)
def test_the_offer_for_two_rooms_says_what_the_spare_server_does(key, sentences):
    deal = deal_with_hosts(guests=10)
    click(deal.apply(row_change("pair", ENGLISH).apply(deal.project)), key)
    text = " ".join(" ".join(pdf_pages(pdf(deal.offer, ENGLISH, edition="offer"))).split())
    assert [sentence for sentence in sentences if sentence not in text] == []


@pytest.mark.slow
def test_keeping_servers_that_the_offer_would_replace_anyway_is_refused():
    deal = deal_with_hosts(guests=10)
    assert not is_refused(questions_of(deal)["nodes"], prices_of(deal)["nodes-3"][1])
    deal.apply(row_change("pair", ENGLISH).apply(deal.project))
    _, price = prices_of(deal)["nodes-3"]
    assert is_refused(questions_of(deal)["nodes"], price)
    assert price.way.obstacle is not None
