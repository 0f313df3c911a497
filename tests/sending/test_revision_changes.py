"""The changes since a revision are the differences between what two offers print."""

import io
import random
import re
from dataclasses import replace
from decimal import Decimal

import pytest
from openpyxl import load_workbook

from tests.support.deals import Deal, deal_of, deal_with_partial_standby, with_budget
from tests.support.documents.reading import pdf_pages
from tests.support.engine.sites import servers
from tests.support.features import project_with, seeded_triples
from tests.support.offers.sending import TRAINING, offer_of, send
from tests.support.offers.sent_examples import RELEASES
from tests.support.property_runs import example_count
from wizard.choices.sites.site_choices import price_row_click
from wizard.documents.blocks import Heading
from wizard.documents.offer.document import offer_document
from wizard.documents.pdf.document import pdf
from wizard.documents.workbook.document import workbook
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH, Text
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.projects import read_project
from wizard.project.answers import remove_sites
from wizard.sending.changes.printed_rows import Cell, PrintedRow, RowPair
from wizard.sending.changes.revision_changes import with_changes_since_revision

pytestmark = pytest.mark.slow
CARE = {"id": "c", "text": "Care", "per": "year", "unit_net": 100}


def revised(first, then):
    return offer_of(with_answers(send(with_answers(project_with(), first)), then))


def rows(offer, part="details"):
    changed = getattr(offer.revision_changes, part)
    return [(str(row.label), str(row.before), str(row.after), row.net) for row in changed]


def item_rows(offer):
    return [
        row for row, changed in zip(rows(offer), offer.revision_changes.details, strict=True) if changed.kind == "item"
    ]


def changes_of(deal):
    return with_changes_since_revision(deal.offer, deal.project)


def opening(deal):
    """Return what page 1 says of the new revision, by the rows' labels."""
    return {label: after for label, _, after, _ in rows(changes_of(deal), "summary")}


def test_a_drive_added_by_hand_is_one_row_of_the_nodes():
    deal = deal_of(25).send()
    sent_net = deal.total
    offer = changes_of(deal.plus("drives_per_node"))
    (nodes,) = (row for row in rows(offer, "summary") if row[3])
    assert nodes == ("3 nodes, each", "5 × 1.92 TB SSD", "6 × 1.92 TB SSD", deal.total - sent_net)
    assert "usable" in opening(deal)["Capacity"]


@pytest.mark.parametrize(
    ("items", "expected"),
    [
        ([], [("Training", "2", "Not included", -1800)]),
        ([TRAINING, CARE], [("Care", "Not included", "1 · 3 years", 300)]),
        ([TRAINING | {"unit_net": 800}], [("Training", "2", "The same, at a new price", -200)]),
        ([TRAINING | {"quantity": 3, "unit_net": 800}], [("Training", "2", "3", 600)]),
        ([TRAINING | {"kind": "optional"}], [("Training", "2", "Option", -1800)]),
        ([TRAINING | {"text": "Audit"}], [("Audit", "2 · Training", "2 · Audit", 0)]),
    ],
)
def test_each_changed_item_has_a_row(items, expected):
    assert item_rows(revised({"offer.positions": [TRAINING]}, {"offer.positions": items})) == expected


def test_a_longer_term_is_named_and_priced():
    offer = revised({"offer.discount_percent": 3}, {"budget.subscription_years": 5})
    assert rows(offer, "summary")[0] == ("Term", "3 years", "5 years", 0)
    assert sum(change.net for change in offer.changes) == 2 * offer.per_year_net


@pytest.mark.parametrize(("first", "then"), [(True, True), (True, False), (False, True)])
def test_a_package_price_hides_the_amounts_of_items(first, then):
    offer = revised({"offer.package_price": first}, {"offer.package_price": then, "offer.positions": [TRAINING, CARE]})
    assert item_rows(offer) == [("Training", "Not included", "2", 0), ("Care", "Not included", "1 · 3 years", 0)]
    assert [change.net for change in offer.changes] == [0, 0, 2100]


def test_an_answer_that_the_offer_does_not_print_is_no_change():
    offer = revised({}, {"budget.net": 987_654, "offer.margin_reason": "to win", "offer.costs.renewal_net": 1234})
    assert (offer.changes_since, offer.changes, offer.changed_answers) == ("A", (), ())


def test_a_new_growth_rate_is_named():
    offer = revised({"workload.growth_percent_per_year": 0}, {"workload.growth_percent_per_year": 40})
    assert rows(offer, "summary")[0] == ("Virtual machines", "0 % growth a year", "40 % growth a year", 0)


def test_vms_that_lose_their_protection_are_counted():
    deal = deal_with_partial_standby().send()
    changed = opening(deal.answer({"workload.groups.1.backup": False}))
    assert changed["Backup"] == "20 VMs left out"


def test_a_manufacturer_that_is_not_sold_is_not_announced():
    deal = deal_of(25).plus("drives_per_node").fix_backup().send().answer({"preferences.vendor": "Lenovo"})
    # A limit may say that the servers are of another manufacturer.
    assert "Lenovo" not in str([row for row in rows(changes_of(deal)) if row[0] != "Limits"])


def test_the_opening_names_the_data_loss_that_a_budget_costs():
    deal = with_budget(deal_of(25).send(), 85).fit()
    assert opening(deal)["If a node fails"] == "Up to 15 minutes of changes may be lost."


def test_a_revision_names_the_sites_that_it_adds_or_removes():
    deal = deal_of(25).type_server_price(20_000).send()
    changed = opening(deal.apply(price_row_click(deal.pricer, "daily", ENGLISH).project))
    assert changed["Standby site"] == "1 node and 1 backup server"
    assert re.fullmatch(
        r"Manual failover\. The VMs run again after about \d+ hours\. Up to \d+ hours of changes may be lost\.",
        changed["If a site fails"],
    )
    assert not [label for label in changed if "odes" in label], "naming the main site changes none of its rows"

    deal.send().apply(price_row_click(deal.pricer, "single", ENGLISH).project)
    assert opening(deal)["Standby site"] == "Not included"

    sites = [{"name": "Works"}, {"name": "Shop", "role": "branch", "count": 8}]
    groups = (*deal.project.workload.groups, servers(2, name="Tills", site="Shop", ha=False))
    assert opening(deal.send().answer({"sites": sites, "workload.groups": groups}))["8 × Shop"] == "8 nodes"
    assert opening(deal.send().apply(remove_sites(deal.project, {1})))["8 × Shop"] == "Not included"


def test_few_changed_branches_are_named_and_many_share_a_row():
    names = ["North", "South", "East", "West", "Depot"]
    sites = [{"name": "Works"}, *({"name": name, "role": "branch"} for name in names)]
    groups = [servers(12), *(servers(2, name=name, site=name, ha=False) for name in names)]
    deal = deal_of(12, sites=sites, workload__groups=groups).send()
    without_depot = opening(Deal(deal.project).answer({"workload.groups": groups[:-1]}).answer({"sites": sites[:-1]}))
    assert without_depot["Depot"] == "Not included"
    assert "Branches" not in without_depot
    deal.answer({"workload.groups": groups[:2]}).answer({"sites": sites[:2]})
    with_one = rows(changes_of(deal), "summary")
    assert ("Branches", "5 servers", "1 server") in [row[:3] for row in with_one]


def test_a_new_limit_is_shown_beside_what_both_offers_promise():
    promise = {"value": Cell(Text("6 TiB usable"))}
    old = PrintedRow("fact", Text("Capacity"), promise)
    new = PrintedRow("fact", Text("Capacity"), promise | {"backup": Cell(Text("backup space until May"))})
    row = RowPair(old, new).in_brief()
    assert (str(row.before), str(row.after)) == ("6 TiB usable", "6 TiB usable, backup space until May")


def test_other_cables_of_the_same_number_are_named():
    deal = deal_of(25, preferences__vm_gbps=10).send().answer({"preferences.vm_gbps": 25})
    network = opening(deal)["Network"]
    assert "25" in network
    assert "The same" not in network


def test_a_new_manufacturer_is_named():
    assert "Lenovo" in opening(deal_of(25).send().answer({"preferences.vendor": "Lenovo"}))["Nodes"]


def test_a_server_is_one_row_however_it_is_priced():
    deal = deal_of(8).send()
    sent_net = deal.total
    changed = rows(changes_of(deal.type_server_price(20_000)))
    assert [(label, after, net) for label, _, after, net in changed] == [
        ("Nodes", "The same, at a new price", deal.total - sent_net)
    ]


def test_every_format_shows_the_same_rows():
    deal = deal_of(25).send().plus("drives_per_node").terms(delivery="6 weeks", discount_percent=3)
    offer = changes_of(deal)
    first_page = " ".join(pdf_pages(pdf(offer, ENGLISH, edition="complete"))[0].split())
    for label, _, after, _ in rows(offer, "summary"):
        assert label in first_page
        assert after.split()[0] in first_page
    sheet = load_workbook(io.BytesIO(workbook(offer, ENGLISH)))["Changes"]
    *amounts, total = (row[3] for row in sheet.iter_rows(values_only=True) if isinstance(row[3], int | float))
    assert amounts == [float(net) for *_, net in rows(offer) if net]
    assert total == float(offer.total_net - offer.revision_changes.sent_net)


def test_many_changes_leave_the_price_on_page_one():
    deal = deal_of(12).propose_services().send().answer({"workload.groups.0.count": 60, "backup.tape": True})
    deal.apply(price_row_click(deal.pricer, "rooms", ENGLISH).project)
    deal.terms(delivery="6 weeks", payment="30 days", warranty="5 years", discount_percent=3)
    first_page, second_page, *_ = pdf_pages(pdf(changes_of(deal), ENGLISH, edition="offer"))
    assert "One-off, net" in first_page
    assert "What you get" in second_page
    assert "next page" not in second_page


def test_the_chapter_is_left_out_if_page_one_has_all_rows():
    def has_chapter(deal):
        blocks = offer_document(changes_of(deal), ENGLISH).blocks
        return any(isinstance(block, Heading) and block.anchor == "changes" for block in blocks)

    deal = deal_of(25).send()
    assert not has_chapter(deal.terms(discount_percent=3))
    assert has_chapter(deal.apply(price_row_click(deal.pricer, "daily", ENGLISH).project))


@pytest.mark.thinned(every=4)
@pytest.mark.parametrize(
    "path", sorted(RELEASES.glob("*/sent*.rackwright")), ids=lambda path: "/".join(path.parts[-2:])
)
def test_a_revision_of_an_earlier_release_is_compared_truly(path):
    # One revision was sent in dollars, and its next one would ask for a rate.
    project = with_next_revision(read_project(path), "same-hardware").model_copy(update={"catalogue_currency": "EUR"})
    offer = offer_of(with_answers(project, {"offer.delivery": "11 weeks"}))
    sent = project.revisions[-1]
    difference = offer.total_net - sent.total_net if sent.currency == offer.currency else 0
    assert sum(change.net for change in offer.changes) == difference
    assert [after for label, _, after, _ in rows(offer) if label == "Delivery"] == ["11 weeks"]


def with_random_edits(project, chance):
    # Servers that suffice leave no line to edit.
    key = chance.choice([line.key for line in offer_of(project).lines if line.quoted and not line.own] or [None])
    amount = Decimal(chance.randrange(1, 10**6)) / 100
    item = chance.choice([TRAINING, CARE]) | {"unit_net": amount, "vat_percent": chance.choice([7, 19])}
    edits = {
        "workload.groups": (*project.workload.groups, servers(chance.randint(1, 12), name="more")),
        "backup.tape": chance.random() < 0.5,
        "budget.subscription_years": chance.randint(1, 5),
        "offer.discount_percent": Decimal(chance.randrange(2000)) / 100,
        "offer.groups": [
            {"group": chance.choice(["nodes", "subscriptions"]), "discount_percent": chance.randrange(20)}
        ],
        "offer.positions": [item | {"kind": chance.choice(["normal", "optional", "lump-sum", "on-demand"])}],
        "offer.edits": [{"key": key, **chance.choice([{"unit_net": amount}, {"spares": 2}, {"discount_percent": 7}])}],
        "offer.package_price": chance.random() < 0.3,
    }
    if key is None:
        del edits["offer.edits"]
    return with_answers(project, dict(chance.sample(list(edits.items()), 4)))


@pytest.mark.thinned(first=3)
@pytest.mark.parametrize("names", seeded_triples(example_count(30)), ids=" + ".join)
def test_the_rows_add_up_and_an_unchanged_project_has_none(names):
    chance = random.Random(" ".join(names))
    sent = send(with_random_edits(project_with(*names), chance))
    assert rows(offer_of(with_answers(sent, {"title": "Revised"}))) == []
    project = with_answers(with_random_edits(sent, chance), {"title": "Revised"})
    offer = offer_of(project)
    difference = offer.total_net - sent.revisions[0].total_net
    assert sum(change.net for change in offer.changes) == difference
    assert sum(change.net for change in offer.change_summary) == difference
    assert rows(offer) == rows(offer_of(project, "internal"))


def test_a_subscription_that_moves_to_the_customers_machine_is_no_change():
    page_1 = opening(deal_of(30).send().answer({"backup.target": "existing"}))
    assert page_1["Backup server"] == "Not included"
    assert "Subscriptions" not in page_1
    assert "Proxmox Backup Server" not in page_1


def charges_of(offer):
    """Yield the name of each charged item, and that of the servers that it belongs to."""
    roles = {"compute": "Nodes", "backup": "Backup server"}
    for line in offer.lines:
        if line.counted and line.net:
            yield str(line.text)
            yield roles.get(line.server.role, "") if line.server else line.group.title()


@pytest.mark.parametrize(
    "change",
    [
        {"backup.target": "existing"},
        {"backup.target": "hosted"},
        {"backup.offsite": "one-way"},
        {"workload.groups.0.cluster": "Office", "workload.groups.1": servers(10, name="Lab", cluster="Lab")},
    ],
)
@pytest.mark.parametrize("is_reversed", [False, True])
def test_no_row_calls_something_not_included_that_the_same_revision_charges(change, is_reversed):
    plain = deal_of(30)
    changed = deal_of(30).answer(change)
    first, second = (changed, plain) if is_reversed else (plain, changed)
    sent = first.offer
    revisions = first.send().project.revisions
    offer = changes_of(Deal(second.project.model_copy(update={"revisions": revisions})))
    for label, before, after, _ in rows(offer, "summary"):
        for side, version in ((before, sent), (after, offer)):
            subjects = re.findall(r"([^;]+): Not included", side) or [label] * (side == "Not included")
            for subject in subjects:
                name = subject.partition(" (")[0].strip()
                assert not [charge for charge in charges_of(version) if charge.startswith(name)], label


def test_the_details_name_the_rack_space_and_the_power_that_a_further_node_needs():
    deal = deal_of(25).send()
    units = deal.design.power.rack_units
    details = {label: (before, after) for label, before, after, _ in rows(changes_of(deal.plus("nodes_per_site")))}
    assert details["Space"] == (f"{units} rack units", f"{deal.design.power.rack_units} rack units")
    assert "Power and cooling" in details


def test_a_further_tower_needs_more_space():
    deal = deal_of(25, preferences__vendor="Dell", backup__wanted=False).send()
    units = deal.design.power.rack_units
    changes = changes_of(deal.answer({"backup.wanted": True}))
    details = {label: (before, after) for label, before, after, _ in rows(changes)}
    assert details["Space"] == (f"{units} rack units", f"{units} rack units, 1 tower server")


def test_page_one_names_the_model_that_a_price_list_sold_for_a_class():
    deal = deal_of(25)
    chassis = deal.hardware.clusters[0].groups[0].chassis.part
    sold = chassis.model_copy(update={"sold_as": "HPE ProLiant DL325 Gen11, 10x 2.5in"})
    platforms = tuple(sold if part.id == chassis.id else part for part in deal.sizer.catalogue.platforms)
    catalogue = deal.sizer.catalogue.model_copy(update={"platforms": platforms})
    deal.use_prices(replace(deal.sizer, catalogue=catalogue)).send().answer({"preferences.vendor": "Dell"})
    (nodes,) = (row for row in changes_of(deal).revision_changes.summary if str(row.label) == "Nodes")
    assert "3 × HPE ProLiant DL325 Gen11" in str(nodes.before)
    assert "Dell" in str(nodes.after)
