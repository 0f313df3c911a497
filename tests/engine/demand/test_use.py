"""Guests sized by what they use; every figure is worked out by hand."""

from fractions import Fraction

import pytest

from tests.engine.conftest import DAY, group, make_context, make_project
from wizard.engine.assess import assess
from wizard.model.text import ENGLISH
from wizard.model.units import GIB


def measured(count=10, name="measured", **use):
    return group(name=name, count=count, measured=use)


def workload(*groups, **answers):
    return {"groups": list(groups), "years": 0, "size_by": "measured", **answers}


def needs(**answers):
    """Return the vCPUs on a core and the memory in GiB of ten measured guests and ten others: 4 vCPU, 16 GiB each."""
    groups = measured(cpu_percent=20, memory="5 GiB", days=30), group(name="others")
    demand = make_context(make_project(workload=workload(*groups, **answers))).demand
    return demand.vcpus_per_core, demand.memory_bytes / GIB


def test_use_and_reserve_count_and_what_was_not_measured_in_full():
    # 40 vCPUs at 20 % are 8 cores, with half as reserve 12; the other 40 vCPUs need 10 cores at 4 on each.
    assert needs(reserve_percent=50) == (Fraction(80, 22), 10 * 7.5 + 160)
    assert needs(reserve_percent=0) == (Fraction(80, 18), 10 * 5 + 160)
    assert needs(reserve_percent=50, size_by="allocated") == (4, 320)


def test_a_ratio_that_a_group_states_itself_stays():
    groups = measured(cpu_percent=20, days=30), measured(cpu_percent=90, name="own") | {"vcpus_per_core": 1}
    demand = make_context(make_project(workload=workload(*groups, reserve_percent=50))).demand
    # 40 vCPUs at 20 % and half of it are 12 cores; the 40 others have a core each.
    assert demand.vcpus_per_core == Fraction(40, 12)
    assert (
        sum(one.vcpus * one.grown_count * one.vcpu_weight for one in demand.classes) / demand.vcpus_per_core == 12 + 40
    )


def test_nobody_gets_more_memory_than_he_has_and_cores_are_not_shared_without_end():
    one = measured(cpu_percent=0.5, memory="15 GiB", days=30)
    demand = make_context(make_project(workload=workload(one))).demand
    assert (demand.vcpus_per_core, demand.memory_bytes) == (8, 160 * GIB)


def test_without_a_measurement_what_was_given_counts():
    context = make_context(make_project(workload=workload(group())))
    assert (context.demand.memory_bytes, context.demand.reserve_percent) == (160 * GIB, None)
    assert any("there is no usage data" in one.text.render(ENGLISH) for one in context.answers.assumptions)


@pytest.mark.parametrize(
    ("days", "said"), [(0, "at a single point in time"), (7, "over 7 days"), (None, "period unknown"), (30, None)]
)
def test_every_design_says_that_it_was_sized_by_use(catalogue, rules, days, said):
    groups = workload(measured(cpu_percent=20, memory="5 GiB", days=days))
    found = assess(make_project(workload=groups), catalogue, rules, DAY)
    assert found.demand.reserve_percent == 30
    texts = [one.text.render(ENGLISH) for one in found.best.design.findings]
    assert any("no more than 65 GiB" in text for text in texts)
    doubts = [text for text in texts if "peak days" in text]
    assert len(doubts) == (said is not None)
    assert all(said in text for text in doubts)
    assert any("30 % is assumed" in one.text.render(ENGLISH) for one in found.assumptions)


def test_each_site_of_a_fleet_is_sized_by_its_own_guests(catalogue, rules):
    sites = [{"name": name, "role": "branch"} for name in ("busy", "idle")]
    groups = [
        measured(cpu_percent=80, memory="16 GiB", days=30, name="a") | {"site": "busy"},
        measured(cpu_percent=10, memory="4 GiB", days=30, name="b") | {"site": "idle"},
    ]
    project = make_project(
        workload=workload(*groups, reserve_percent=0), sites=sites, preferences={"topology": "fleet"}
    )
    design = assess(project, catalogue, rules, DAY).best.design
    needed = {one.site: one.design.compute.cores_needed for one in design.per_site}
    # 40 vCPUs at 80 % are 32 cores; at 10 % they are 4, but no more than 8 vCPUs share a core.
    assert needed == {"busy": 32, "idle": 5}
