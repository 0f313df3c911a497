"""Growth compounds exactly, and no byte or vCPU is lost or invented."""

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.engine.projects import group, make_context, make_project
from wizard.model.values.units import GIB, MIB, ceil_exact


def demand_of(groups, growth=0, years=0):
    project = make_project(workload={"groups": groups, "growth_percent_per_year": growth, "years": years})
    return make_context(project).demand


def test_400_vcpus_and_ten_percent_are_440():
    assert demand_of([group(count=100, vcpus=4)], growth=10, years=1).vcpus == 440


def test_100_gib_and_twenty_percent_over_five_years():
    disk = demand_of([group(count=1, disk="100 GiB")], growth=20, years=5).disk_bytes
    assert disk == ceil_exact(Fraction("248.832") * GIB)


def test_growth_in_decimals_is_exact():
    assert demand_of([group(count=1000, vcpus=1)], growth=1.1, years=1).vcpus == 1011


@pytest.mark.slow
@given(
    number=st.integers(1, 500),
    vcpus=st.integers(1, 64),
    memory=st.integers(1, 512),
    growth=st.decimals(0, 60, places=1),
    years=st.integers(0, 10),
)
def test_placement_items_add_up_to_the_demand(number, vcpus, memory, growth, years):
    demand = demand_of(
        [group(count=number, vcpus=vcpus, memory=f"{memory} GiB"), group(count=1)],
        growth=float(growth),
        years=years,
    )
    items = [item for guest_class in demand.classes for item in guest_class.placement_items()]
    assert ceil_exact(sum(amount * width for amount, _, width in items)) == demand.vcpus
    # Each fractional guest is rounded up to whole bytes, so the placed sum exceeds the exact one by at most one byte
    # per class.
    placed = sum(amount * size for amount, size, _ in items)
    assert demand.required_memory_bytes - 1 <= placed <= demand.required_memory_bytes + 2


def test_guests_without_ha_need_not_survive():
    project = make_project(
        workload={"groups": [group(count=4), group(count=6, ha=False)], "years": 0},
        availability={"ha": True},
    )
    demand = make_context(project).demand
    assert demand.guests == 10
    assert demand.surviving_guests == 4
    assert demand.surviving_memory_bytes == 4 * (16 * GIB + 250 * MIB)


def test_group_ha_overrides_project_without_ha():
    groups = [group(count=4, ha=True), group(count=6)]
    project = make_project(workload={"groups": groups, "years": 0}, availability={"ha": False})
    context = make_context(project)
    assert (context.answers.ha, context.answers.node_failures, context.answers.rpo_minutes) == (True, 1, 0)
    assert context.demand.surviving_guests == 4
    assert "workload.groups.ha" in {assumption.key for assumption in context.answers.assumptions}
    without = make_context(make_project(workload={"groups": [group()], "years": 0}, availability={"ha": False}))
    assert (without.answers.ha, without.demand.surviving_guests) == (False, 0)


def test_demand_records_largest_vcpus_memory_and_disk():
    demand = demand_of([group(vcpus=32, memory="8 GiB"), group(vcpus=2, memory="256 GiB", disk="2 TiB")])
    assert (demand.largest_vcpus, demand.largest_memory_bytes) == (32, 256 * GIB)
    assert demand.largest_disk_bytes == 2048 * GIB


def test_unknown_iops_stay_unknown():
    assert demand_of([group()]).iops is None
    assert demand_of([group(iops=0)]).iops == 0
