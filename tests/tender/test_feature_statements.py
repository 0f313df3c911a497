"""Statements on Proxmox have a source, are suggested by keyword, and answer nothing until they are cited."""

from functools import cache

import pytest

from tests.support.deals import deal_of
from wizard.documents.offer.source_urls import source_url
from wizard.model.inputs.tender import Requirement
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
from wizard.tender.answering.feature_statements import bundled_statements, statements_for_bid
from wizard.tender.answering.items import bid_facts
from wizard.tender.answering.row_states import row_state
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
        assert statement.needs <= {"cluster", "ha", "ceph", "zfs", "backup-server", "tape", "offsite"}


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("A counterpart of vMotion is required", "statement/live-migration"),
        ("Anti-Affinitätsregeln für VMs", "statement/affinity"),
        ("Wiederherstellung einzelner Dateien aus der Sicherung", "statement/file-restore"),
        ("The hypervisor shall provide high availability for virtual machines.", "statement/ha"),
        ("Alerts shall be sent as SNMP v3 traps.", "statement/snmp"),
        ("Administrators sign in with MFA tokens of the buyer", "two factors"),
        ("The hotline shall answer in English.", None),
        ("Hot-plug power supplies", None),
    ],
)
def test_a_statement_is_suggested_but_answers_nothing(text, key):
    answer = answer_of(text)
    assert next((fact.key for fact in hinted_facts(answer, ceph_facts())), None) == key
    assert answer.status is None
    assert ticked_facts(deal_of(3).project, answer) == ()


def test_a_bid_is_offered_only_the_statements_that_are_true_of_it():
    def keys(facts):
        return {fact.key.removeprefix("statement/") for fact in statements_for_bid(facts)}

    of_cluster = {"ha", "self-healing", "backup-encryption", "live-migration"}
    assert of_cluster <= keys(ceph_facts())
    assert of_cluster.isdisjoint(keys(single_server_facts()))
    assert "zfs-integrity" in keys(single_server_facts()) - keys(ceph_facts())
    assert "tape" not in keys(ceph_facts())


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
    assert AnswerSuggester(project, service.earlier_answers(), single_server_facts()).suggest(row) is None
