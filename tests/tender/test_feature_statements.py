"""Statements on Proxmox have a source, are suggested by keyword, and answer nothing until they are cited."""

from functools import cache

import pytest

from tests.support.deals import deal_of
from tests.support.examples import EXAMPLES, example_offer
from wizard.documents.offer.source_urls import source_url
from wizard.flow.drill import offer_with_drill_results
from wizard.model.inputs.tender import Requirement, TenderAnswer
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import NO_REBUILD_RULES
from wizard.model.values.text import ENGLISH
from wizard.tender.answering.answers import apply_bidder_answers, check_answers, propose_answer
from wizard.tender.answering.citing import (
    hinted_facts,
    ticked_facts,
    toggle_fact,
    with_earlier_answer,
    with_status,
    with_words,
)
from wizard.tender.answering.fact_card import find_facts
from wizard.tender.answering.feature_statements import bundled_statements, statement_of, statements_for_bid
from wizard.tender.answering.items import bid_facts
from wizard.tender.answering.row_states import row_state
from wizard.tender.answering.statement_needs import BID_NEEDS, CLUSTER_NEEDS
from wizard.tender.answering.suggestions import AnswerSuggester
from wizard.tender.bid.tasks import statement_tasks
from wizard.tender.service import TenderService

HARDWARE = "0" * 16


@cache
def ceph_facts():
    return bid_facts(deal_of(30).offer)


@cache
def single_server_facts():
    deal = deal_of(3, availability__ha=False, backup__wanted=False, preferences__topology="single-zfs")
    return bid_facts(deal.offer)


def answer_of(text, project=None, facts=None):
    facts = ceph_facts() if facts is None else facts
    proposed = propose_answer(Requirement(1, "1", text, "exclusion"), facts)
    return proposed if project is None else apply_bidder_answers([proposed], project, facts, HARDWARE)[0]


def answered(text, key, status):
    project = toggle_fact(deal_of(3).project, answer_of(text), bundled_statements()[key].fact)
    return with_status(project, answer_of(text, project), HARDWARE, status)


def test_every_statement_has_a_source_a_version_and_a_verdict():
    for statement in bundled_statements().values():
        assert source_url(statement.source)
        assert statement.checked in statement.evidence
        assert statement.verdict in ("yes", "partly", "no")
        assert (statement.checked in str(statement.text)) or statement.verdict != "no"
        assert set(statement.needs) <= CLUSTER_NEEDS.keys() | BID_NEEDS.keys()


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("A counterpart of vMotion is required", "statement/live-migration"),
        ("Anti-Affinitätsregeln für VMs", "statement/affinity"),
        ("Wiederherstellung einzelner Dateien aus der Sicherung", "statement/file-restore"),
        ("The hypervisor shall provide high availability for virtual machines.", "statement/ha"),
        ("Alerts shall be sent as SNMP v3 traps.", "statement/snmp"),
        ("Administrators sign in with MFA tokens of the buyer", "two factors"),
        ("DRS or an equivalent is required", "statement/load-balancing"),
        ("Initial placement of VMs by load", "statement/initial-placement"),
        ("Anbindung per NVMe-oF", "statement/nvme-over-fabrics"),
        ("MPIO shall be supported", "statement/multipath"),
        ("NVMe of at least 3.84 TB", "drives/protected"),
        ("The hotline shall answer in English.", None),
        ("Hot-plug power supplies", None),
    ],
)
def test_a_statement_is_suggested_but_answers_nothing(text, key):
    answer = answer_of(text)
    assert next((fact.key for fact in hinted_facts(answer, ceph_facts())), None) == key
    assert answer.status is None
    assert ticked_facts(deal_of(3).project, answer) == ()


def suggested(facts):
    return {statement.key: statement for statement in map(statement_of, statements_for_bid(facts))}


def test_a_bid_is_told_what_it_lacks_and_nothing_about_another_storage():
    single = suggested(single_server_facts())
    assert {single[key].verdict for key in ("ha", "live-migration", "backup-encryption", "backup-image")} == {"no"}
    assert str(single["backup-image"].text).endswith("Limitation of the offered design: No backup is included.")
    assert "self-healing" not in single
    ceph = suggested(ceph_facts())
    assert "zfs-integrity" in single.keys() - ceph.keys()
    assert [ceph[key].verdict for key in ("ha", "import", "tape")] == ["yes", "partly", "no"]


def test_only_previews_of_this_release_are_called_previews():
    previews = {key for key, statement in bundled_statements().items() if "preview" in str(statement.text)}
    assert previews == {"import", "overlay", "application-containers", "ipam", "initial-placement"}
    assert suggested(ceph_facts())["load-balancing"].verdict == "yes"


def check_no_yes_contradicts(offer):
    """Compare the suggested statements with the findings and the drill of each cluster that runs VMs."""
    offer = offer_with_drill_results(offer)
    statements = suggested(bid_facts(offer))
    yes = {key for key, statement in statements.items() if statement.verdict == "yes"}
    design = offer.design
    clusters = [cluster.design for cluster in design.clusters if not design.is_standby_site(cluster.site)]
    for cluster in clusters:
        rules = {finding.rule for finding in cluster.findings}
        if rules & set(NO_REBUILD_RULES) or not cluster.storage.is_ceph:
            assert "self-healing" not in yes
        if "cluster.stretch_monitors" in rules:
            assert (statements["erasure"].verdict, statements["tiering"].verdict) == ("no", "no")
        if "cluster.mesh_nodes_recommended" in rules:
            assert "scale-out" not in yes
        if cluster.node_count == 1:
            assert yes.isdisjoint({"live-migration", "updates", "ha", "affinity", "maintenance", "quorum"})
        if cluster.storage.is_single_drive:
            assert "zfs-integrity" not in yes
    node_failures = [failure for failure in design.failures if failure.what == "node"]
    assert node_failures
    if any(failure.down_names or failure.seconds is None for failure in node_failures):
        assert "ha" not in yes
    if not all(failure.quorum for failure in node_failures):
        assert "quorum" not in yes
    if design.lacks_backup:
        assert not any(key.startswith("backup") for key in yes)


@pytest.mark.slow
@pytest.mark.parametrize("name", [path.stem for path in EXAMPLES])
def test_no_yes_contradicts_an_example(name):
    check_no_yes_contradicts(example_offer(name))


@pytest.mark.slow
@pytest.mark.parametrize(
    "topology", ["single-disk", "single-raid", "two-node-replicated", "cluster-replicated", "hci-ceph-mesh"]
)
def test_no_yes_contradicts_a_topology_that_the_examples_lack(topology):
    deal = deal_of(3, availability__ha=not topology.startswith("single"), preferences__topology=topology)
    assert deal.design.topology is Topology(topology)
    check_no_yes_contradicts(deal.offer)


@pytest.mark.slow
def test_a_statement_names_the_clusters_of_which_it_is_not_true():
    statement = suggested(bid_facts(example_offer("fleet")))["self-healing"]
    assert statement.verdict == "partly"
    assert "Limitation for " in str(statement.text)


def test_a_cited_statement_that_gains_a_limitation_prints_it_and_must_be_confirmed():
    text = "VMs are backed up without an agent"
    project = answered(text, "backup-image", "fulfilled")
    project = with_words(project, answer_of(text, project), HARDWARE, "comment", "Of course.")
    assert not answer_of(text, project).is_unconfirmed
    changed = answer_of(text, project, single_server_facts())
    assert changed.is_unconfirmed
    assert str(changed.comment).endswith("No backup is included.")


def test_the_statement_of_an_earlier_release_is_checked_against_the_bid_too():
    text = "Highly available VMs, as usual"
    fields = answer_of(text).requirement.answer_key | {"status": "fulfilled", "statement": "ha"}
    project = deal_of(3).project.model_copy(update={"tender": (TenderAnswer.model_validate(fields),)})
    assert not answer_of(text, project).is_contradicted
    assert answer_of(text, project, single_server_facts()).is_contradicted


def test_a_yes_that_cites_a_no_needs_words_and_a_no_keeps_the_statement():
    text = "Alerts shall be sent as SNMP v3 traps."
    project = answered(text, "snmp", "fulfilled")
    assert row_state(answer_of(text, project)) == "missed"
    assert len(list(check_answers((answer_of(text, project),)))) == 1
    project = with_words(project, answer_of(text, project), HARDWARE, "comment", "We add a gateway.")
    assert row_state(answer_of(text, project)) == "yes"
    refused = answer_of(text, answered(text, "snmp", "not"))
    assert refused.comment.render(ENGLISH) == str(bundled_statements()["snmp"].text)


def test_the_checklist_names_a_yes_beside_a_no_that_is_not_cited():
    text = "Alerts shall be sent as SNMP v3 traps."
    project = with_status(deal_of(3).project, answer_of(text), HARDWARE, "fulfilled")
    (task,) = statement_tasks([answer_of(text, project)], deal_of(30).offer)
    assert str(task.text).endswith(str(bundled_statements()["snmp"].text))


def test_a_cited_statement_blocks_a_yes_once_the_bid_lacks_its_feature():
    text = "Highly available VMs, as usual"
    project = answered(text, "ha", "fulfilled")
    assert not answer_of(text, project).is_contradicted
    assert answer_of(text, project, single_server_facts()).is_contradicted


@pytest.mark.parametrize("query", ["high avail", "Hochverfügbarkeit"])
def test_the_search_finds_a_statement_by_its_keywords(query):
    assert "statement/ha" in [line.fact.key for line in find_facts(ceph_facts(), query, ENGLISH)]


def test_an_answer_that_only_cites_a_statement_is_suggested_in_the_next_tender():
    service = TenderService(size=None)
    service.remember_answers(answered("Highly available VMs, as usual", "ha", "fulfilled"))
    project = deal_of(3).project
    row = answer_of("The VMs must be highly available, as usual")
    suggestion = AnswerSuggester(project, service.earlier_answers(), ceph_facts()).suggest(row)
    taken = answer_of(row.requirement.text, with_earlier_answer(project, row, HARDWARE, suggestion))
    assert (taken.status, [fact.key for fact in taken.proofs]) == (None, ["statement/ha"])
    for_single_server = AnswerSuggester(project, service.earlier_answers(), single_server_facts()).suggest(row)
    assert [statement_of(fact).verdict for fact in for_single_server.statements] == ["no"]
