"""Exploring alternatives: every amount is the difference between two assessed prices."""

from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import partial

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import group, make_project, small_catalogue
from tests.support.engine.topology_projects import SAN, TWO_SITES
from wizard.engine.assess import assess
from wizard.engine.explore.baseline import growth_headroom
from wizard.engine.explore.exploration import explore_alternatives
from wizard.engine.explore.sensitivity import scale_guest_counts, scale_retention, scale_vcpus
from wizard.model.inputs.project import Keep
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.topology import Topology
from wizard.model.results.exploration import Exploration
from wizard.model.values.units import months_between
from wizard.persistence.catalogues import bundled_catalogue

pytestmark = pytest.mark.slow

GROWING = {
    "workload": {
        "groups": [group(count=60, iops=100), group(count=5, vcpus=8, memory="64 GiB")],
        "growth_percent_per_year": 10,
        "years": 3,
    },
    "backup": {"wanted": True, "keep": {"daily": 14, "monthly": 6}},
}
ECONOMY = {"standard": "economy"}
"""A budget lowers the standard before any requirement; at economy, only requirements are left."""


@pytest.fixture(scope="module")
def catalogue():
    """Return a small catalogue for speed; these comparisons hold for any catalogue."""
    return small_catalogue()


def explore(project, catalogue, rules, assessment):
    size = partial(assess, catalogue=catalogue, rulebook=rules, on=assessment.priced_on, design_only=True)
    return explore_alternatives(project, rules, assessment, size)


def assess_and_explore(catalogue, rules, **parts):
    project = make_project(**parts)
    assessment = assess(project, catalogue, rules, DAY)
    return project, assessment, explore(project, catalogue, rules, assessment)


def best_price(project, catalogue, rules):
    return assess(project, catalogue, rules, DAY, design_only=True).best.design.price.total_net


@pytest.fixture(scope="module")
def growing(catalogue, rules):
    return assess_and_explore(catalogue, rules, **GROWING)


@pytest.fixture(scope="module")
def at_economy(catalogue, rules):
    return assess_and_explore(catalogue, rules, **GROWING, preferences=ECONOMY)


def variant_of_kind(exploration: Exploration, kind):
    return next(variant for variant in exploration.variants if variant.kind == kind)


def test_applying_an_alternative_gives_its_price(growing, catalogue, rules):
    project, _, exploration = growing
    alternatives = [
        (option.asks, option.figures)
        for option in (*exploration.variants, *exploration.relaxations)
        if option.figures is not None
    ]
    assert len(alternatives) > 4
    for changes, figures in alternatives:
        assert changes
        assert "offer" not in dict(changes), "it may hold what only the vendor knows"
        assert best_price(project.model_copy(update=dict(changes)), catalogue, rules) == figures.total_net


def test_every_amount_is_a_difference_of_two_assessed_prices(growing, catalogue, rules):
    project, assessment, exploration = growing
    base = assessment.best.design.price.total_net
    workload = project.workload
    fewer = project.model_copy(update={"workload": workload.model_copy(update={"years": 2})})
    years = next(relaxation for relaxation in exploration.relaxations if relaxation.requirement == "workload.years")
    assert years.figures.total_net == best_price(fewer, catalogue, rules) == base + years.difference_net
    denser = project.model_copy(update={"workload": workload.model_copy(update={"vcpus_per_core": Fraction(44, 10)})})
    ratio = next(
        sensitivity for sensitivity in exploration.sensitivities if sensitivity.input == "workload.vcpus_per_core"
    )
    assert ratio.more_net == best_price(denser, catalogue, rules) - base
    grown = variant_of_kind(exploration, "growth")
    further = project.model_copy(update={"workload": workload.model_copy(update={"years": 5})})
    pinned = further.model_copy(
        update={"preferences": further.preferences.model_copy(update={"topology": assessment.recommended})}
    )
    assert grown.figures.total_net == best_price(pinned, catalogue, rules) == base + grown.difference.total_net
    assert exploration.recommended.total_net == base


def test_rpo_relaxation_states_the_actual_data_loss(catalogue, rules):
    """With an unreachable budget the largest step, a day, is tried; the resulting design loses far less."""
    project, _, exploration = assess_and_explore(
        catalogue, rules, workload={"groups": [group(count=14)]}, budget={"net": "1000.00"}
    )
    loss = next(
        relaxation for relaxation in exploration.relaxations if relaxation.requirement == "availability.rpo_minutes"
    )
    design = assess(project.model_copy(update=dict(loss.asks)), catalogue, rules, DAY, design_only=True).best.design
    assert dict(loss.text.values)["minutes"] == design.recovery.rpo_minutes < 60


def test_growth_variant_reports_its_runway(growing, catalogue, rules):
    project, assessment, exploration = growing
    grown = variant_of_kind(exploration, "growth")
    assert grown.lasts_years >= 5
    assert months_between(DAY, grown.lasts_until) // 12 == grown.lasts_years
    taken = project.model_copy(update=dict(grown.asks))
    assert grown.lasts_until == assess(taken, catalogue, rules, DAY).chosen.lasts_until
    assert exploration.lasts_until == assessment.chosen.lasts_until
    assert 3 <= exploration.lasts_years <= grown.lasts_years
    assert Fraction(11, 10) ** (exploration.lasts_years - 3) <= 1 + growth_headroom(assessment.best.design)
    assert f"due {grown.lasts_years - exploration.lasts_years} year" in str(grown.gained[0])
    assert not grown.given_up


def test_growth_variant_assumes_growth_if_none_is_specified(rules):
    _, _, exploration = assess_and_explore(bundled_catalogue(), rules, preferences={"topology": Topology.HCI_CEPH})
    grown = variant_of_kind(exploration, "growth")
    assert str(grown.gained[0]) == "demand can grow by 10 % per year"
    assert grown.difference.total_net > 0
    assert "rules" not in dict(grown.asks)
    assert grown.lasts_years >= dict(grown.asks)["workload"].years


def test_economy_gives_up_exactly_one_requirement_and_names_it(growing):
    _, _, exploration = growing
    economy = variant_of_kind(exploration, "economy")
    chosen = next(relaxation for relaxation in exploration.relaxations if relaxation.figures == economy.figures)
    assert economy.given_up == (chosen.text, *chosen.consequences)
    assert economy.difference.total_net < 0
    sized = [relaxation for relaxation in exploration.relaxations if relaxation.figures is not None]
    assert economy.figures.total_net == min(relaxation.figures.total_net for relaxation in sized)


def test_relaxation_lists_its_consequences(catalogue, rules):
    """Without HA the guests wait for the repair, and may be restored from yesterday's backup."""
    few_vms = {"groups": [group(count=12)]}  # More would not get a single server.
    _, assessment, exploration = assess_and_explore(catalogue, rules, **GROWING | {"workload": few_vms})
    given_up = next(relaxation for relaxation in exploration.relaxations if relaxation.requirement == "availability.ha")
    assert assessment.best.design.recovery.rpo_minutes == 0
    data_loss, recovery_time = (str(text) for text in given_up.consequences)
    assert data_loss == "possible data loss of 24 h instead of 0 min"
    assert recovery_time.startswith("an outage of about")


def test_relaxing_ha_also_applies_to_groups_that_request_it(catalogue, rules):
    exploration = assess_and_explore(
        catalogue, rules, workload={"groups": [group(ha=True), group(count=2)], "years": 0}
    )[2]
    given_up = next(relaxation for relaxation in exploration.relaxations if relaxation.requirement == "availability.ha")
    assert given_up.figures.nodes == 1


def test_relaxations_are_ordered_by_severity(catalogue, rules):
    parts = {
        **TWO_SITES,
        "availability": {"survive_site_loss": True, "rto_minutes": 10},
        "backup": {"offsite": "one-way"},
        "workload": {"groups": [group(count=5)], "growth_percent_per_year": 5},
    }
    _, _, exploration = assess_and_explore(catalogue, rules, **parts)
    assert [relaxation.requirement for relaxation in exploration.relaxations] == [
        "availability.rto_minutes",
        "workload.years",
        "backup.keep",
        "preferences.subscription",
        "availability.rpo_minutes",
        "backup.offsite",
        "availability.disk_failures",
        "availability.survive_site_loss",
        "availability.ha",
    ]
    assert exploration.relaxation is None


def test_node_failures_are_given_up_one_at_a_time(catalogue, rules):
    _, _, exploration = assess_and_explore(catalogue, rules, availability={"node_failures": 3})
    relaxation = next(
        relaxation for relaxation in exploration.relaxations if relaxation.requirement == "availability.node_failures"
    )
    assert "node failures tolerated: 2 instead of 3" in str(relaxation.text)
    assert relaxation.difference_net < 0


def test_small_budget_selects_the_mildest_relaxation_that_fits(at_economy, catalogue, rules):
    _, _, unlimited = at_economy
    by_name = {relaxation.requirement: relaxation.figures.total_net for relaxation in unlimited.relaxations}
    for budget in (min(by_name.values()), by_name["backup.keep"], unlimited.recommended.total_net - 1):
        _, _, exploration = assess_and_explore(
            catalogue, rules, **GROWING, preferences=ECONOMY, budget={"net": f"{budget:.2f}"}
        )
        if budget >= unlimited.recommended.total_net:
            assert exploration.relaxation is None
            continue
        assert exploration.relaxation.figures.total_net <= budget
        before = exploration.relaxations[: exploration.relaxations.index(exploration.relaxation)]
        assert all(relaxation.missing_net > 0 for relaxation in before)
        economy = variant_of_kind(exploration, "economy")
        assert economy.given_up == (exploration.relaxation.text, *exploration.relaxation.consequences)
        assert economy.missing_net is None


def test_pins_are_released_first(at_economy, catalogue, rules):
    """An overpriced pinned processor breaks the budget; unpinning it fits without relaxing a requirement."""
    costliest = max(catalogue.cpus, key=lambda cpu: cpu.cents)
    _, _, unpinned = at_economy
    budget = {"net": f"{unpinned.recommended.total_net:.2f}"}
    _, _, exploration = assess_and_explore(
        catalogue, rules, **GROWING, budget=budget, preferences={**ECONOMY, "cpu": costliest.id}
    )
    assert exploration.relaxation.requirement == "preferences"
    assert "processor" in str(exploration.relaxation.text)
    assert exploration.relaxation.figures == unpinned.recommended


def test_smallest_step_within_budget_is_chosen(at_economy, catalogue, rules):
    project, _, _ = at_economy
    workload = project.workload
    prices = [
        best_price(
            project.model_copy(update={"workload": workload.model_copy(update={"years": years})}), catalogue, rules
        )
        for years in (0, 1, 2)
    ]
    assert prices == sorted(set(prices))
    _, _, exploration = assess_and_explore(
        catalogue, rules, **GROWING, preferences=ECONOMY, budget={"net": f"{prices[1]:.2f}"}
    )
    relaxation = next(
        relaxation for relaxation in exploration.relaxations if relaxation.requirement == "workload.years"
    )
    assert relaxation.figures.total_net == prices[1]
    assert relaxation.lasts_years >= 1


def test_no_relaxation_fits_a_tiny_budget(catalogue, rules):
    _, _, exploration = assess_and_explore(catalogue, rules, budget={"net": "1.00"})
    assert exploration.relaxation is None
    economy = variant_of_kind(exploration, "economy")
    assert economy.missing_net == economy.figures.total_net - 1


def test_infeasible_project_gets_a_relaxation(catalogue, rules):
    _, assessment, exploration = assess_and_explore(catalogue, rules, availability={"ha": True, "rto_minutes": 1})
    assert assessment.best is None
    assert exploration.recommended is None
    assert exploration.relaxation.requirement == "availability.rto_minutes"
    assert variant_of_kind(exploration, "economy").difference is None
    assert all(sensitivity.less_net is None for sensitivity in exploration.sensitivities)


def test_sensitivities_are_sorted_and_right_in_sign(growing):
    _, assessment, exploration = growing
    # A smaller workload may get fewer nodes at a higher price, since a further node must save 3 %.
    node_saving = assessment.chosen.price.total_net * 3 / 100
    sizes = [max(abs(sensitivity.less_net), abs(sensitivity.more_net)) for sensitivity in exploration.sensitivities]
    assert sizes == sorted(sizes, reverse=True)
    assert exploration.share == Fraction(1, 10)
    for sensitivity in exploration.sensitivities:
        if sensitivity.input == "workload.vcpus_per_core":
            assert sensitivity.more_net <= 0 <= sensitivity.less_net
        else:
            assert sensitivity.less_net - node_saving <= 0 <= sensitivity.more_net, sensitivity.input
    assert {sensitivity.input for sensitivity in exploration.sensitivities} == {
        "workload.groups.memory",
        "workload.groups.disk",
        "workload.groups.vcpus",
        "workload.groups.count",
        "workload.groups.iops",
        "workload.vcpus_per_core",
        "workload.growth_percent_per_year",
        "backup.keep",
        "backup.daily_change_percent",
    }


def test_input_that_makes_every_design_infeasible_ranks_first(rules):
    huge = {"groups": [group(count=1, memory="7800 GiB")], "years": 0}
    exploration = assess_and_explore(bundled_catalogue(), rules, workload=huge, availability={"ha": False})[2]
    assert exploration.recommended is not None
    assert (exploration.sensitivities[0].input, exploration.sensitivities[0].more_net) == (
        "workload.groups.memory",
        None,
    )


def make_groups(*sizes):
    return tuple(GuestGroup(count=count, vcpus=vcpus, memory=1, disk=0) for count, vcpus in sizes)


@pytest.mark.parametrize("by", [Fraction(9, 10), Fraction(11, 10)])
def test_integer_quantities_scale_by_their_total(by):
    groups = make_groups((10, 4), (7, 3), (1, 16), (40, 1), (3, 8))
    vcpus = sum(entry.count * entry.vcpus for entry in groups)
    scaled = list(scale_vcpus(groups, by))
    assert sum(entry.count for entry in scaled) == sum(entry.count for entry in groups)
    assert abs(sum(entry.count * entry.vcpus for entry in scaled) - vcpus * by) <= (Fraction(1, 2) if by > 1 else 4)
    counts = sum(entry.count for entry in scale_guest_counts(groups, by))
    assert abs(counts - sum(entry.count for entry in groups) * by) <= Fraction(1, 2)
    keep = scale_retention(Keep(daily=14, weekly=8, monthly=12), by)
    assert abs(keep.daily + keep.weekly + keep.monthly - 34 * by) <= Fraction(1, 2)
    assert (keep.last, keep.hourly, keep.yearly) == (0, 0, 0)


def test_exploring_a_fleet_and_existing_storage(catalogue, rules):
    fleet = {
        "sites": [{"name": "A"}, {"name": "B", "role": "branch"}],
        "workload": {"groups": [group(), group(site="B", count=3)], "years": 0},
    }
    for parts in (fleet, {"existing": SAN}):
        _, assessment, exploration = assess_and_explore(catalogue, rules, **parts)
        assert exploration.recommended.topology is assessment.recommended
        assert {variant.kind for variant in exploration.variants} == {"economy", "growth"}
        assert exploration.recommended.spare >= 0


def test_exploration_is_deterministic(growing, catalogue, rules):
    project, assessment, exploration = growing
    assert explore(project, catalogue, rules, assessment) == exploration
    assert isinstance(exploration.recommended.total_net, Decimal)


def test_runway_date_from_a_leap_day(catalogue, rules):
    project = make_project(**GROWING)
    leap = date(2028, 2, 29)
    assessment = assess(project, catalogue, rules, leap)
    assert explore(project, catalogue, rules, assessment).lasts_until.day in (28, 29)
