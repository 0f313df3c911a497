"""Sizing guests by measured usage, with expected figures derived independently."""

from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import assess_offered, group, make_context, make_project
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB


def measured_group(count=10, name="measured", **usage):
    return group(name=name, count=count, measured=usage)


def measured_workload(*groups, **answers):
    return {"groups": list(groups), "years": 0, "size_by": "measured", **answers}


def ratio_and_memory(**answers):
    """Return vCPUs per core and GiB of memory for ten measured and ten other guests of 4 vCPUs and 16 GiB."""
    groups = measured_group(cpu_percent=20, memory="5 GiB", days=30), group(name="others")
    demand = make_context(make_project(workload=measured_workload(*groups, **answers))).demand
    return demand.vcpus_per_core, demand.memory_bytes / GIB


def test_usage_gets_headroom_and_unmeasured_guests_count_in_full():
    # 40 vCPUs at 20 % are 8 cores, or 12 with 50 % headroom; the other 40 vCPUs need 10 cores at 4 per core.
    assert ratio_and_memory(reserve_percent=50) == (Fraction(80, 22), 10 * 7.5 + 160)
    assert ratio_and_memory(reserve_percent=0) == (Fraction(80, 18), 10 * 5 + 160)
    assert ratio_and_memory(reserve_percent=50, size_by="allocated") == (4, 320)


def test_explicit_group_ratio_overrides_measured_usage():
    groups = measured_group(cpu_percent=20, days=30), measured_group(cpu_percent=90, name="own") | {"vcpus_per_core": 1}
    demand = make_context(make_project(workload=measured_workload(*groups, reserve_percent=50))).demand
    # 40 vCPUs at 20 % with 50 % headroom are 12 cores; the other 40 have a core each.
    assert demand.vcpus_per_core == Fraction(40, 12)
    assert (
        sum(guest.vcpus * guest.grown_count * guest.vcpu_weight for guest in demand.classes) / demand.vcpus_per_core
        == 12 + 40
    )


def test_memory_is_capped_at_allocation_and_vcpu_ratio_at_8():
    idle_group = measured_group(cpu_percent=0.5, memory="15 GiB", days=30)
    demand = make_context(make_project(workload=measured_workload(idle_group))).demand
    assert (demand.vcpus_per_core, demand.memory_bytes) == (8, 160 * GIB)


def test_allocation_is_used_without_measurements():
    context = make_context(make_project(workload=measured_workload(group())))
    assert (context.demand.memory_bytes, context.demand.reserve_percent) == (160 * GIB, None)
    assert any(
        "there is no usage data" in assumption.text.render(ENGLISH) for assumption in context.answers.assumptions
    )


@pytest.mark.parametrize(
    ("days", "said"), [(0, "at a single point in time"), (7, "over 7 days"), (None, "period unknown"), (30, None)]
)
def test_design_reports_that_it_was_sized_by_usage(catalogue, rules, days, said):
    groups = measured_workload(measured_group(cpu_percent=20, memory="5 GiB", days=days))
    assessment = assess_offered(make_project(workload=groups), catalogue, rules, DAY)
    assert assessment.demand.reserve_percent == 30
    texts = [finding.text.render(ENGLISH) for finding in assessment.best.design.findings]
    assert any("no more than 65 GiB" in text for text in texts)
    caveats = [text for text in texts if "peak days" in text]
    assert len(caveats) == (said is not None)
    assert all(said in text for text in caveats)
    assert any("reserve of 30 %" in assumption.text.render(ENGLISH) for assumption in assessment.assumptions)


def test_each_site_of_a_fleet_is_sized_by_its_own_guests(catalogue, rules):
    sites = [{"name": name, "role": "branch"} for name in ("busy", "idle")]
    groups = [
        measured_group(cpu_percent=80, memory="16 GiB", days=30, name="a") | {"site": "busy"},
        measured_group(cpu_percent=10, memory="4 GiB", days=30, name="b") | {"site": "idle"},
    ]
    project = make_project(
        workload=measured_workload(*groups, reserve_percent=0), sites=sites, preferences={"topology": "fleet"}
    )
    design = assess_offered(project, catalogue, rules, DAY).best.design
    needed = {entry.site: entry.design.compute.cores_needed for entry in design.per_site}
    # 40 vCPUs at 80 % are 32 cores; at 10 % they are 4, but no more than 8 vCPUs share a core.
    assert needed == {"busy": 32, "idle": 5}
