"""One choice has one price and one room for data, whoever looks at it and in whichever order it is clicked."""

from __future__ import annotations

import random

import pytest

from tests.support.deals import SIZER, Deal
from tests.support.one_price import check_one_price
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.phrases.plain_language import describe_greater_room
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import TIB
from wizard.project.from_totals import WorkloadTotals, with_totals
from wizard.project.site_layout import with_main_layout
from wizard.self_assessment.result import assess_choices
from wizard.self_assessment.workload import with_staff_size

pytestmark = pytest.mark.slow


def company(budget):
    project = with_totals(new_project(), WorkloadTotals(25, None, None, 8 * TIB), ENGLISH)
    return Deal(with_answers(project, {"budget.net": budget}))


def choices_of(deal):
    return assess_choices(deal.project, deal.assessment, deal.offer, SIZER.size)


def click(deal, selectable, key):
    return Deal(deal.edited(selectable.projects[key], is_plain=True))


def test_the_choices_keep_the_trade_offs_of_a_raised_budget():
    short = company(65_000)
    raised = click(short, choices_of(short), "cheapest")
    selectable = choices_of(raised)
    result = selectable.result
    assert result.choices[0].estimate.total_net == 37_055
    assert result.backups[1].estimate.total_net - raised.total == 6_480
    assert result.upgrade is None
    check_one_price(selectable, raised)


def test_other_servers_are_a_separate_option_that_fits_the_budget_and_says_so():
    result = choices_of(company(65_000)).result
    assert result.backups[0].estimate.total_net > 65_000
    (way,) = result.cheaper_options
    assert way.estimate.fits
    assert way.column.estimate == way.estimate
    assert list(map(str, way.column.price_notes)) == [
        "Backups: To a provider.",
        "Because of your budget: smaller reserves",
    ]


def test_a_choice_over_the_budget_can_be_fitted_to_it():
    short = company(65_000)
    hosted = click(short, choices_of(short), "backup-hosted")
    selectable = choices_of(hosted)
    assert selectable.result.selected.can_fit_budget
    fitted = click(hosted, selectable, "cheapest")
    assert fitted.total == selectable.result.selected.lowest.estimate.total_net
    assert fitted.project.budget.net == 65_000


def test_money_that_a_choice_leaves_can_buy_better_equipment():
    tight = company(67_400)
    single = click(tight, choices_of(tight), "basic")
    selectable = choices_of(single)
    assert selectable.result.budget_effect is None
    assert str(selectable.result.upgrade_note).endswith("better equipment, for 40,200 to 45,900 EUR in all.")
    assert choices_of(click(single, selectable, "upgrade")).result.selected.note is None


def test_other_sites_or_another_budget_let_the_budget_choose_again():
    tight = company(67_400)
    single = click(tight, choices_of(tight), "basic")
    project = single.project
    assert single.edited(with_answers(project, {"customer.name": "Example"}), is_plain=True).budget == project.budget
    for edited in (with_main_layout(project, "standby", ENGLISH), with_answers(project, {"budget.net": 50_000})):
        assert single.edited(edited, is_plain=True).budget.concessions is None


@pytest.mark.thinned(first=2)
@pytest.mark.parametrize("seed", range(12))
def test_any_clicks_leave_one_price_for_each_choice(seed):
    dice = random.Random(seed)
    deal = Deal(with_totals(new_project(), WorkloadTotals(dice.randint(4, 40)), ENGLISH))
    deal = Deal(with_answers(deal.project, {"budget.net": int(deal.total) * dice.randint(70, 100) // 100}))
    for _ in range(3):
        selectable = choices_of(deal)
        check_one_price(selectable, deal)
        deal = click(deal, selectable, dice.choice(sorted(selectable.projects)))


def test_the_offer_states_no_second_figure_for_the_usable_capacity():
    text = str(offer_document(company(67_400).offer, ENGLISH, edition="offer").blocks)
    assert "8.21" in text
    assert "Usable, about" not in text


def test_a_cheaper_column_says_why_it_has_more_room():
    project = with_main_layout(with_staff_size(new_project(), "medium", ENGLISH), "rooms", ENGLISH)
    choices = choices_of(Deal(project)).result.choices
    reasons = {choice.key: describe_greater_room(choice, choices) for choice in choices}
    assert str(reasons["smaller"]).startswith("It has more room than a dearer choice, because")
    assert reasons["lossless"] is None
