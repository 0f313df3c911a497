"""Yearly costs add up to the offer's totals; the first exhausted resource has a month and an expansion."""

from datetime import date
from decimal import Decimal
from fractions import Fraction
from pathlib import Path

import pytest

from tests.engine.conftest import make_context
from wizard.engine.evaluation.evaluate import evaluate
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.offer import positions
from wizard.flow.offer.yearly_costs import with_expansion_costs
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.configuration import unowned
from wizard.model.project import Topology
from wizard.model.running import Expansion, ExpansionPart, Runway
from wizard.model.text import Text
from wizard.persistence.projects import read_project

DAY = date(2026, 11, 22)
SIZER = bundled_sizer()
EXAMPLES = sorted(Path("templates/examples").glob("*.json"))
D = Decimal


def build_offer_for(project):
    return build_full_offer(project, SIZER.size(project, DAY), SIZER.size, on=DAY)


def cost_row(offer, key):
    return next(row for row in offer.costs.rows if row.key == key)


PROJECT = read_project(Path("templates/examples/small-company-ha.json"))


@pytest.mark.slow
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_first_year_has_the_one_off_costs_and_one_year_of_recurring_costs(path):
    project = positions.change_terms(read_project(path), discount_percent=D("3.3"), costs={"kwh_price": "0"})
    project = positions.add_position(project, "Work", unit_net=D("999.99"), quantity=D("1.5"))
    offer = build_offer_for(project)
    costs = offer.costs
    purchased_rows = tuple(row for row in costs.rows if row.key != "expansion")
    assert costs.in_year(purchased_rows, 0) == offer.once_net + offer.per_year_net
    assert sum(row.total for row in purchased_rows) == offer.once_net + 5 * offer.per_year_net


def test_energy_cost_is_power_times_hours_times_pue_times_price():
    offer = build_offer_for(
        positions.change_terms(PROJECT, costs={"kwh_price": "0.2500", "pue": "1.40", "rise_percent": 10})
    )
    watts = offer.design.power.typical_watts
    assert cost_row(offer, "energy").amounts[0] == (D(watts) * 8760 / 1000 * D("1.4") * D("0.25")).quantize(D("0.01"))
    assert cost_row(offer, "energy").amounts[1] == (D(watts) * D("8.76") * D("1.4") * D("0.275")).quantize(D("0.01"))


def test_the_hardware_is_bought_again_when_its_life_ends():
    offer = build_offer_for(positions.change_terms(PROJECT, costs={"years": 7, "life_years": 3}))
    hardware_cost = cost_row(offer, "hardware").amounts[0]
    assert cost_row(offer, "replacement").amounts == (0, 0, 0, hardware_cost, 0, 0, hardware_cost)


def test_status_quo_costs_use_the_customers_figures():
    today = [{"name": "Licences <&>", "per_year_net": "9000.00"}, {"name": "New", "once_net": "20000.00", "in_year": 2}]
    offer = build_offer_for(positions.change_terms(PROJECT, costs={"today": today, "kwh_price": "0"}))
    assert offer.costs.today_total == D("65000.00")
    assert offer.costs.in_year(offer.costs.today, 1) == D("29000.00")
    assert any(
        "energy costs are not included in the comparison" in str(assumption) for assumption in offer.costs.assumptions
    )


def expansion_due_after(months, *parts):
    """Return an expansion that is due after ``months``; each part is an (amount, period) pair."""
    first = Runway("storage", Text("Usable storage"), 90, 100, months)
    lines = tuple(ExpansionPart(Text("part"), 1, D(net), D(net), per) for net, per in parts)
    return Expansion(D(10), (first,), first, date(2030, 2, 1), lines, Text("next"))


def test_saving_is_reduced_by_the_cost_of_the_expansion():
    """Storage lasts 38 months, so year 4 adds parts for 1,000.00 and a further 30.00 a year."""
    today = [{"name": "Licences", "per_year_net": "9000.00"}]
    costs = make_offer(
        positions.change_terms(PROJECT, costs={"today": today, "kwh_price": "0", "rise_percent": 10}),
        SIZER.size(PROJECT, DAY),
        on=DAY,
    ).costs
    expansion = expansion_due_after(38, (1000, "once"), (30, "year"))
    after = with_expansion_costs(costs, expansion, "EUR")
    row = next(candidate for candidate in after.rows if candidate.key == "expansion")
    assert row.amounts == (0, 0, 0, D("1039.93"), D("43.92")), "30.00 rises by a tenth a year: 39.93 and 43.92"
    assert after.today_total - after.total == costs.today_total - costs.total - D("1083.85")
    assert any("in year 4" in str(assumption) for assumption in after.assumptions)


def test_late_or_unpriced_expansion_adds_no_costs():
    costs = make_offer(PROJECT, SIZER.size(PROJECT, DAY), on=DAY).costs
    assert with_expansion_costs(costs, expansion_due_after(60, (1000, "once")), "EUR") == costs
    unpriced = with_expansion_costs(costs, expansion_due_after(38), "EUR")
    assert unpriced.rows == costs.rows
    assert "From 02/2030, growth exceeds the capacity offered" in str(unpriced.assumptions[-1])


@pytest.mark.slow
def test_expansion_covers_the_rest_of_the_comparison_period():
    offer = build_offer_for(project_with_growth(20, 1))
    assert offer.expansion.first.months < 48
    assert "5 years" in str(offer.expansion.text)
    assert cost_row(offer, "expansion").total == offer.expansion.sum("once") + 4 * offer.expansion.sum("year")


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
            demand = [runway.needed * 1.2 ** ((month / 12) - 3) for month in (runway.months, runway.months + 1)]
            assert demand[0] <= runway.available < demand[1]


@pytest.mark.slow
@pytest.mark.parametrize("percent", [10, 20, 40])
def test_expansion_price_is_that_of_the_parts_added_to_the_delivered_hardware(percent):
    assessments = []

    def size(project, day):
        assessments.append(SIZER.size(project, day))
        return assessments[-1]

    project = project_with_growth(percent)
    offer = build_full_offer(project, SIZER.size(project, DAY), size, on=DAY)
    expansion = offer.expansion
    after = assessments[-1].existing.extension.design
    for per in ("once", "year"):
        whole = evaluate(unowned(after.configuration), make_context(project))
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
    offer = make_offer(PROJECT, SIZER.size(PROJECT, DAY), on=DAY)
    assert offer.costs is not None
    assert offer.expansion is None
