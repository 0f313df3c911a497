"""A second site gets a copy of the backups, unless an answer, the budget or earlier hardware rules it out."""

import pytest

from tests.support.deals import Deal, deal_of
from wizard.choices.availability.backup_choices import OFFLINE_ROW, OFFSITE_ROW, chosen_kind, price_tick
from wizard.choices.purchases import price_purchase
from wizard.flow.outcome import describe_assumed_copy, describe_budget_effect
from wizard.persistence.project_changes import change_project

pytestmark = pytest.mark.slow
CONCESSION = "no copy of the backups at the second site"


def has_copy(deal):
    is_ticked = chosen_kind(OFFSITE_ROW, deal.project, deal.design) is not None
    assert is_ticked == (deal.hardware.backup.locations == 2)
    return is_ticked


def declined():
    return deal_of(30, "rooms", backup__offsite="none")


def test_the_assumed_copy_is_the_one_that_an_answer_gives_until_it_is_declined():
    deal = deal_of(30, "rooms")
    stated = deal_of(30, "rooms", backup__offsite="one-way")
    assert (deal.total, deal.design.findings) == (stated.total, stated.design.findings)
    assert has_copy(deal)
    assert describe_assumed_copy(deal.assessment) is not None
    deal.keep().apply(price_purchase(OFFSITE_ROW.removal, deal.pricer).project)
    assert not has_copy(Deal(change_project(deal.project, {"workload.years": 4})))


def test_a_budget_takes_cheaper_parts_before_it_drops_the_copy():
    deal = deal_of(30, "rooms").answer({"budget.net": declined().total - 5000})
    assert has_copy(deal)
    assert deal.total <= deal.assessment.budget_net


def test_a_budget_that_drops_the_copy_says_so():
    budget = {"budget.net": declined().total}
    deal = deal_of(30, "rooms").answer(budget)
    assert deal.hardware == declined().answer(budget).hardware
    assert CONCESSION in str(describe_budget_effect(deal.assessment))
    deal.keep().apply(price_tick(OFFLINE_ROW, deal.pricer).project)
    assert not has_copy(deal)
    assert CONCESSION in str(describe_budget_effect(deal.assessment))
    assert has_copy(deal.apply(price_purchase(OFFSITE_ROW.kinds[1], deal.pricer).project))


def test_a_budget_drops_the_copy_beside_fixed_servers():
    without = declined()
    fixed = {"configuration": without.hardware, "automatic": ("backup",)}
    deal = deal_of(30, "rooms").answer(fixed)
    assert has_copy(deal)
    assert not has_copy(deal.answer({"budget.net": without.total}))


def test_a_backup_that_was_sent_without_the_copy_gains_none():
    deal = deal_of(30, "rooms", budget__net=declined().total).send()
    assert not has_copy(deal.answer({"budget.net": None, "workload.groups.0.count": 31}))
    assert has_copy(deal.answer({"next_revision": "size-again"}))
