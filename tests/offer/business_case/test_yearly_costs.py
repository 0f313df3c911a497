"""Yearly costs add up to the offer's totals; the first exhausted resource has a month and an expansion."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import make_context
from wizard.engine.bill.pricing import OfferPrices
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.evaluation.runway import runway_end_date
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.parts.configuration import unowned
from wizard.model.parts.topology import Topology
from wizard.model.sales.running_costs import Expansion, ExpansionPart, Runway
from wizard.model.values.text import Text
from wizard.offer.business_case.yearly_costs import calculate_yearly_costs
from wizard.offer.defaults import running_defaults
from wizard.offer.items import position_edits
from wizard.persistence.projects import read_project
from wizard.sending.preparing import build_full_offer

SIZER = bundled_sizer()
EXAMPLES = sorted(Path("templates/examples").glob("*.json"))
D = Decimal


def build_offer_for(project):
    return build_full_offer(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, on=DAY)


def cost_row(offer, key):
    return next(row for row in offer.costs.rows if row.key == key)


PROJECT = read_project(Path("tests/data/deals/small-company-ha.json"))


@pytest.mark.slow
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_first_year_has_the_one_off_costs_and_one_year_of_recurring_costs(path):
    project = position_edits.change_terms(read_project(path), discount_percent=D("3.3"), costs={"kwh_price": "0"})
    project = position_edits.add_position(project, "Work", unit_net=D("999.99"), quantity=D("1.5"))
    offer = build_offer_for(project)
    costs = offer.costs
    purchased_rows = tuple(row for row in costs.rows if row.key != "expansion")
    assert costs.in_year(purchased_rows, 0) == offer.once_net + offer.per_year_net
    assert sum(row.total for row in purchased_rows) == offer.once_net + 5 * offer.per_year_net


def test_energy_cost_is_power_times_hours_times_pue_times_price():
    offer = build_offer_for(
        position_edits.change_terms(PROJECT, costs={"kwh_price": "0.2500", "pue": "1.40", "rise_percent": 10})
    )
    watts = offer.design.power.typical_watts
    assert cost_row(offer, "energy").amounts[0] == (D(watts) * 8760 / 1000 * D("1.4") * D("0.25")).quantize(D("0.01"))
    assert cost_row(offer, "energy").amounts[1] == (D(watts) * D("8.76") * D("1.4") * D("0.275")).quantize(D("0.01"))


def test_the_hardware_is_bought_again_when_its_life_ends():
    offer = build_offer_for(position_edits.change_terms(PROJECT, costs={"years": 7, "life_years": 3}))
    hardware_cost = cost_row(offer, "hardware").amounts[0]
    assert cost_row(offer, "replacement").amounts == (0, 0, 0, hardware_cost, 0, 0, hardware_cost)


def expansion_due_after(months, *parts):
    """Return an expansion that is due after ``months``; each part is an (amount, period) pair."""
    first = Runway("storage", Text("Usable storage"), 90, 100, months)
    lines = tuple(ExpansionPart(Text("part"), 1, D(net), D(net), per) for net, per in parts)
    return Expansion(D(10), (first,), first, runway_end_date(DAY, months), lines, Text("next"))


def costs_with(expansion, **settings):
    project = position_edits.change_terms(PROJECT, costs=settings)
    offer = replace(make_offer(project, SIZER.size(PROJECT, DAY, depth="offered"), on=DAY), expansion=expansion)
    return calculate_yearly_costs(offer, project.offer.costs, running_defaults())


def test_late_or_unpriced_expansion_adds_no_costs():
    late = costs_with(expansion_due_after(60, (1000, "once")))
    unpriced = costs_with(expansion_due_after(38))
    assert late.rows == unpriced.rows == costs_with(None).rows
    assert "From 01/2030, growth exceeds the capacity offered" in str(unpriced.assumptions[-1])


@pytest.mark.slow
def test_expansion_covers_the_rest_of_the_comparison_period():
    offer = build_offer_for(project_with_growth(20, 1))
    assert offer.expansion.first.months < 48
    assert "5 years" in str(offer.expansion.text)
    recurring = offer.expansion.sum("year") * (60 - offer.expansion.first.months) / 12
    assert cost_row(offer, "expansion").total == round(offer.expansion.sum("once") + recurring, 2)


def project_with_growth(growth, years=3):
    workload = PROJECT.workload.model_copy(update={"growth_percent_per_year": Fraction(growth), "years": years})
    preferences = PROJECT.preferences.model_copy(update={"max_nodes_per_site": None, "topology": Topology.HCI_CEPH})
    return PROJECT.model_copy(update={"workload": workload, "preferences": preferences})


@pytest.mark.slow
def test_without_growth_nothing_runs_out():
    expansion = build_offer_for(project_with_growth(0)).expansion
    assert (expansion.first, expansion.parts) == (None, ())
    assert "Without growth, the capacity does not run" in str(expansion.text)


@pytest.mark.slow
def test_runways_cover_the_planning_period_and_the_expansion_is_priced():
    expansion = build_offer_for(project_with_growth(20)).expansion
    assert all(runway.months is None or runway.months >= 36 for runway in expansion.runways), (
        "it lasts until its horizon"
    )
    assert expansion.first.months == min(runway.months for runway in expansion.runways if runway.months is not None)
    assert expansion.sum("once") > 0
    assert expansion.until >= date(2029, 11, 1)


@pytest.mark.slow
def test_runway_ends_in_the_month_when_demand_reaches_capacity():
    for runway in build_offer_for(project_with_growth(20)).expansion.runways:
        if runway.months is not None:
            growth = [1.2 ** ((month / 12) - 3) for month in (runway.months, runway.months + 1)]
            # The month follows from the exact need, and `needed` is rounded up.
            assert (runway.needed - 1) * growth[0] < runway.available < runway.needed * growth[1]


@pytest.mark.slow
@pytest.mark.parametrize("percent", [10, 20, 40])
def test_expansion_price_is_that_of_the_parts_added_to_the_delivered_hardware(percent):
    assessments = []

    def size(project, day, **options):
        assessments.append(SIZER.size(project, day, **options))
        return assessments[-1]

    project = project_with_growth(percent)
    offer = build_full_offer(project, SIZER.size(project, DAY, depth="offered"), size, on=DAY)
    expansion = offer.expansion
    after = assessments[-1].existing.extension.design
    for per in ("once", "year"):
        whole = evaluate(unowned(after.configuration), make_context(project))
        whole = OfferPrices(project.offer, offer.currency).reprice_design(whole)
        bills = [sum(line.net for line in bill if line.per == per) for bill in (offer.design.bill, whole.bill)]
        assert expansion.sum(per) == bills[1] - bills[0]
    for part in expansion.parts:
        assert part.quantity > 0
        assert part.net == part.quantity * part.unit_net


@pytest.mark.slow
def test_each_row_of_the_costs_has_its_calculation():
    offer = build_offer_for(project_with_growth(20))
    results = {calculation.key: calculation.result for calculation in offer.costs.calculations}
    assert results == {row.total.key: row.total for row in offer.costs.rows}
    assert {"costs.hardware", "costs.energy"} <= set(results)


def test_a_basic_offer_has_costs_but_no_expansion():
    offer = make_offer(PROJECT, SIZER.size(PROJECT, DAY, depth="offered"), on=DAY)
    assert offer.costs is not None
    assert offer.expansion is None
