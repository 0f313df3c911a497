"""What a self-assessment says agrees with its figures, for each size, site layout and budget."""

from __future__ import annotations

import re
from itertools import cycle, permutations, product

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal
from tests.support.one_price import check_one_price
from wizard.choices.availability.failure_levels import LEVEL_ANSWERS, LEVEL_TITLES, achieved_failure_level
from wizard.choices.configurator.keeping import is_fixed_or_priced
from wizard.choices.purchases import keeps_nodes
from wizard.documents.offer.phrases.plain_language import (
    describe_greater_room,
    describe_site_link,
    minutes_lost_with_site,
    plain_backup,
)
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import TIB
from wizard.project.from_totals import WorkloadTotals, with_totals
from wizard.project.site_layout import SITE_RPO_PATH, with_main_layout
from wizard.self_assessment.result import assess_choices
from wizard.self_assessment.standby import with_hourly_backups
from wizard.self_assessment.trade_offs import support_rank
from wizard.self_assessment.workload import with_staff_size

pytestmark = pytest.mark.slow

SIZER = bundled_sizer()
SIZES = ("small", "medium", 6, 12, 20, 45, 60, 80)
LAYOUTS = ("single", "rooms", "standby")
BUDGET_PERCENTS = (None, 90, 60)
"""No budget, one that trade-offs usually meet, and one that is too low; in percent of the price without a budget."""


def cases():
    """Return all 72 cases. The first nine have each pair of layout and budget, and every size."""
    pairs = product(LAYOUTS, BUDGET_PERCENTS)
    covering = [(size, *pair) for size, pair in zip(cycle(SIZES), pairs)]
    return list(dict.fromkeys([*covering, *product(SIZES, LAYOUTS, BUDGET_PERCENTS)]))


def sized(project):
    return SIZER.size(project, DAY, depth="design")


def answered(size, layout, percent):
    if isinstance(size, str):
        project = with_staff_size(new_project(), size, ENGLISH)
    else:
        project = with_totals(new_project(), WorkloadTotals(size), ENGLISH)
    project = with_main_layout(project, layout, ENGLISH)
    if percent is None:
        return project
    return with_answers(project, {"budget.net": round(int(sized(project).offer_total_net) * percent // 100, -3)})


def rank(choice):
    return list(LEVEL_TITLES).index(achieved_failure_level(choice.design))


@pytest.mark.thinned(first=7)
@pytest.mark.parametrize(("size", "layout", "percent"), cases())
def test_the_statements_agree_with_the_figures(size, layout, percent):
    project = answered(size, layout, percent)
    project, assessment = with_hourly_backups(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, DAY)
    selectable = assess_choices(project, assessment, make_offer(project, assessment, on=DAY), SIZER.size)
    check_order(selectable.result)
    check_budget_bar(selectable)
    check_backups(selectable)
    check_one_price(selectable, Deal(project))
    check_room(selectable.result.choices)
    for choice in selectable.result.choices:
        check_note(choice, selectable.projects[choice.key])
        check_sites(choice, selectable.projects[choice.key], layout)


def check_order(result):
    totals = [choice.estimate.total_net for choice in result.choices]
    assert totals == sorted(totals)
    for choice, other in permutations(result.choices, 2):
        is_dearer = choice.estimate.total_net > other.estimate.total_net
        loses_more = (minutes_lost_with_site(choice.design) or 0) >= (minutes_lost_with_site(other.design) or 0)
        has_same_copy = choice.design.backup_copy == other.design.backup_copy
        if is_dearer and rank(choice) < rank(other) and loses_more and has_same_copy:
            assert choice is result.selected
            assert choice.advice is not None


def check_budget_bar(selectable):
    result = selectable.result
    selected = result.selected
    assert (result.shortfall is None) == selected.estimate.fits
    for choice in result.choices:
        assert choice.lowest is None or choice.lowest.estimate.total_net < choice.estimate.total_net
    if result.shortfall is None:
        return
    shown = [selected.estimate.rounded - selected.estimate.budget_net]
    if selected.lowest is not None:
        shown.append(selected.lowest.estimate.rounded)
    sentences = " ".join(map(str, (result.shortfall, *result.budget_advice)))
    assert re.findall(r"\d[\d,]*", sentences) == [f"{amount:,.0f}" for amount in shown]
    raised = sized(selectable.projects["cheapest"])
    assert raised.offer_total_net <= raised.budget_net
    assert raised.offer_total_net == (selected.lowest or selected).estimate.total_net
    assert achieved_failure_level(raised.chosen) == achieved_failure_level(selected.design)
    assert all(way.estimate.fits and way.column.estimate == way.estimate for way in result.cheaper_options)
    budget = selected.estimate.budget_net
    if fitting := [place.key for place in result.backups if place.estimate.total_net <= budget]:
        assert result.cheaper_options[0].key in fitting


def check_backups(selectable):
    selected = selectable.result.selected
    for place in selectable.result.backups:
        project = selectable.projects[place.key]
        assert not is_fixed_or_priced(project)
        assert sized(project).offer_total_net == place.estimate.total_net
        assert keeps_nodes(place.design, selected.design)
        assert keeps_nodes(selected.design, place.design)


def check_room(choices):
    for choice, other in permutations(choices, 2):
        own, others = (entry.design.main.design.storage.usable_bytes for entry in (choice, other))
        if choice.estimate.total_net < other.estimate.total_net and others < own * 0.9 and own >= others + TIB / 10:
            assert describe_greater_room(choice, choices) is not None


def check_note(choice, project):
    """Compare a column with the design that has the same protection, the usual standard and no budget."""
    level = achieved_failure_level(choice.design)
    unlimited = with_answers(project, {**LEVEL_ANSWERS[level](project, None), "budget.net": None})
    note = str(choice.note)
    if choice.key != "smaller":
        assert ("budget" in note) == (choice.estimate.total_net < sized(unlimited).offer_total_net)
    usual = sized(with_answers(unlimited, {"preferences.standard": None})).chosen
    assert ("slower support" in note) == (support_rank(choice.design) < support_rank(usual))


def check_sites(choice, project, layout):
    link = describe_site_link(choice.design)
    if layout == "single":
        assert link is None
        return
    assert ("Gbit/s" if layout == "rooms" else "Mbit/s") in str(link)
    assert "Internet" not in str(plain_backup(choice.design).upload)
    if layout == "standby":
        assert minutes_lost_with_site(choice.design) <= 180
        assert choice.estimate.total_net <= sized(with_answers(project, {SITE_RPO_PATH: None})).offer_total_net
