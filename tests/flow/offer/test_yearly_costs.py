"""Costs over the years add up to the offer's own sums; what runs out first names its month and the next step."""

from datetime import date
from decimal import Decimal
from fractions import Fraction
from pathlib import Path

import pytest

from wizard.flow.export.preparing import build_full_offer
from wizard.flow.offer import positions
from wizard.flow.offer.yearly_costs import with_expansion_costs
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.project import Topology
from wizard.model.running import Expansion, ExpansionPart, Runway
from wizard.model.text import Text
from wizard.persistence.projects import read_project

DAY = date(2026, 11, 22)
SIZER = bundled_sizer()
EXAMPLES = sorted(Path("templates/examples").glob("*.json"))
D = Decimal


def offered(project):
    return build_full_offer(project, SIZER.size(project, DAY), SIZER.size, on=DAY)


def row(offer, key):
    return next(one for one in offer.costs.rows if one.key == key)


PROJECT = read_project(Path("templates/examples/small-company-ha.json"))


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_the_first_year_holds_what_is_paid_once_and_a_year_of_the_rest(path):
    project = positions.change_terms(read_project(path), discount_percent=D("3.3"), costs={"kwh_price": "0"})
    project = positions.add_position(project, "Work", unit_net=D("999.99"), quantity=D("1.5"))
    offer = offered(project)
    costs = offer.costs
    bought = tuple(one for one in costs.rows if one.key != "expansion")
    assert costs.in_year(bought, 0) == offer.once_net + offer.per_year_net
    assert sum(one.total for one in bought) == offer.once_net + 5 * offer.per_year_net


def test_energy_is_power_times_hours_times_pue_times_price_once():
    offer = offered(positions.change_terms(PROJECT, costs={"kwh_price": "0.2500", "pue": "1.40", "rise_percent": 10}))
    watts = offer.design.power.typical_watts
    assert row(offer, "energy").amounts[0] == (D(watts) * 8760 / 1000 * D("1.4") * D("0.25")).quantize(D("0.01"))
    assert row(offer, "energy").amounts[1] == (D(watts) * D("8.76") * D("1.4") * D("0.275")).quantize(D("0.01"))


def test_the_hardware_is_bought_again_when_its_life_ends():
    offer = offered(positions.change_terms(PROJECT, costs={"years": 7, "life_years": 3}))
    bought = row(offer, "hardware").amounts[0]
    assert row(offer, "replacement").amounts == (0, 0, 0, bought, 0, 0, bought)


def test_staying_as_it_is_is_the_customers_own_figures():
    today = [{"name": "Licences <&>", "per_year_net": "9000.00"}, {"name": "New", "once_net": "20000.00", "in_year": 2}]
    offer = offered(positions.change_terms(PROJECT, costs={"today": today, "kwh_price": "0"}))
    assert offer.costs.today_total == D("65000.00")
    assert offer.costs.in_year(offer.costs.today, 1) == D("29000.00")
    assert any("energy costs are not included in the comparison" in str(words) for words in offer.costs.assumptions)


def full_after(months, *parts):
    """An expansion that is due after so many months; each part as amount and period."""
    first = Runway("storage", Text("Usable storage"), 90, 100, months)
    lines = tuple(ExpansionPart(Text("part"), 1, D(net), D(net), per) for net, per in parts)
    return Expansion(D(10), (first,), first, date(2030, 2, 1), lines, Text("next"))


def test_a_saving_has_paid_for_the_expansion_that_the_growth_needs():
    """Storage lasts three years and two months: in year 4 parts for 1,000.00 come, and 30.00 a year in addition."""
    today = [{"name": "Licences", "per_year_net": "9000.00"}]
    costs = make_offer(
        positions.change_terms(PROJECT, costs={"today": today, "kwh_price": "0", "rise_percent": 10}),
        SIZER.size(PROJECT, DAY),
        on=DAY,
    ).costs
    found = full_after(38, (1000, "once"), (30, "year"))
    after = with_expansion_costs(costs, found, "EUR")
    row = next(one for one in after.rows if one.key == "expansion")
    assert row.amounts == (0, 0, 0, D("1039.93"), D("43.92")), "30.00 rises by a tenth a year: 39.93 and 43.92"
    assert after.today_total - after.total == costs.today_total - costs.total - D("1083.85")
    assert any("in year 4" in str(words) for words in after.assumptions)


def test_an_expansion_after_the_comparison_or_without_a_price_is_not_made_up():
    costs = make_offer(PROJECT, SIZER.size(PROJECT, DAY), on=DAY).costs
    assert with_expansion_costs(costs, full_after(60, (1000, "once")), "EUR") == costs
    unknown = with_expansion_costs(costs, full_after(38), "EUR")
    assert unknown.rows == costs.rows
    assert "From 02/2030, growth exceeds the capacity offered" in str(unknown.assumptions[-1])


def test_the_step_reaches_the_end_of_the_comparison():
    offer = offered(grown(20, 1))
    assert offer.expansion.first.months < 48
    assert "5 years" in str(offer.expansion.text)
    assert row(offer, "expansion").total == offer.expansion.sum("once") + 4 * offer.expansion.sum("year")


def grown(growth, years=3):
    workload = PROJECT.workload.model_copy(update={"growth_percent_per_year": Fraction(growth), "years": years})
    wanted = PROJECT.preferences.model_copy(update={"max_nodes_per_site": None, "topology": Topology.HCI_CEPH})
    return PROJECT.model_copy(update={"workload": workload, "preferences": wanted})


def test_without_growth_nothing_runs_out():
    found = offered(grown(0)).expansion
    assert (found.first, found.parts) == (None, ())
    assert "Without growth, the capacity does not run" in str(found.text)


def test_the_first_to_run_out_is_within_what_the_sizing_promised_and_the_step_has_a_price():
    found = offered(grown(20)).expansion
    assert all(one.months is None or one.months >= 36 for one in found.runways), "it lasts until its horizon"
    assert found.first.months == min(one.months for one in found.runways if one.months is not None)
    assert found.sum("once") > 0
    assert found.until >= date(2029, 11, 1)


def test_the_month_is_where_the_growth_reaches_the_capacity():
    for one in offered(grown(20)).expansion.runways:
        if one.months is not None:
            at = [one.needed * 1.2 ** ((month / 12) - 3) for month in (one.months, one.months + 1)]
            assert at[0] <= one.available < at[1]


@pytest.mark.parametrize("percent", [10, 20, 40])
def test_what_is_added_is_the_difference_of_the_two_bills_to_the_cent(percent):
    sized = []

    def size(project, day):
        sized.append(SIZER.size(project, day))
        return sized[-1]

    project = grown(percent)
    offer = build_full_offer(project, SIZER.size(project, DAY), size, on=DAY)
    found = offer.expansion
    after = sized[-1].judged(offer.topology).design
    for per in ("once", "year"):
        bills = [sum(line.net for line in bill if line.per == per) for bill in (offer.design.bill, after.bill)]
        assert found.sum(per) == bills[1] - bills[0]
    for part in found.parts:
        assert part.quantity > 0
        assert part.net == part.quantity * part.unit_net


def test_each_row_of_the_costs_has_its_calculation():
    offer = offered(grown(20))
    found = {one.key: one.result for one in offer.costs.calculations}
    assert found == {row.total.key: row.total for row in offer.costs.rows}
    assert {"costs.hardware", "costs.energy"} <= set(found)


def test_an_offer_alone_has_its_costs_but_no_expansion():
    offer = make_offer(PROJECT, SIZER.size(PROJECT, DAY), on=DAY)
    assert offer.costs is not None
    assert offer.expansion is None
