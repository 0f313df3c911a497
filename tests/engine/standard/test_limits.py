"""The limits that each design standard sets for a workload, at their boundaries."""

from fractions import Fraction

import pytest

from tests.support.engine.equal_vms import plain_project
from tests.support.engine.projects import make_context
from wizard.engine.requirements.design_standard import enforced_limits, tradable_rules


def limits_of(project):
    context = make_context(project)
    return enforced_limits(context.answers, context.rules)


@pytest.mark.parametrize(
    ("standard", "threshold", "name", "up_to", "above"),
    [
        ("economy", 15, "vm_gbps", 1, 10),
        ("economy", 30, "single_node", True, False),
        ("performance", 30, "single_node", True, False),
        ("economy", 40, "two_nodes", True, False),
        ("economy", 300, "entry_array", True, False),
        ("standard", 15, "vm_gbps", 1, 10),
        ("standard", 20, "two_nodes", True, False),
        ("standard", 80, "max_mesh_nodes", 3, 0),
        ("standard", 80, "min_ceph_nodes", 0, 4),
        ("standard", 20, "data_centre_switches", False, True),
        ("standard", 15, "two_ceph_cards", False, True),
        ("standard", 80, "two_cards", False, True),
        ("standard", 50, "min_array_gbps", 0, 25),
        ("standard", 50, "subscription", "basic", "standard"),
        ("standard", 1, "entry_array", False, False),
        ("standard", 30, "nvme", False, True),
        ("standard", 150, "vm_gbps", 10, 25),
        ("standard", 30, "ceph_nvme", False, True),
        ("performance", 10, "two_nodes", True, False),
        ("performance", 15, "max_mesh_nodes", 3, 0),
        ("performance", 15, "vm_gbps", 10, 25),
        ("performance", 50, "subscription", "standard", "premium"),
        ("performance", 50, "min_ceph_nodes", 0, 5),
        ("performance", 50, "ceph_gbps", 25, 100),
    ],
)
def test_a_limit_changes_above_its_threshold(standard, threshold, name, up_to, above):
    values = [getattr(limits_of(plain_project(count, standard=standard)), name) for count in (threshold, threshold + 1)]
    assert values == [up_to, above]


def test_size_is_measured_in_memory_and_ports_also_in_real_vms():
    small = {"memory": "512 MiB", "disk": "4 GiB"}
    containers = limits_of(plain_project(200, vm={**small, "kind": "container"}))
    tiny_vms = limits_of(plain_project(200, vm=small))
    databases = limits_of(plain_project(20, vm={"memory": "128 GiB"}))
    assert [(limits.vm_gbps, limits.nvme) for limits in (containers, tiny_vms, databases)] == [
        (1, False),
        (25, False),
        (25, True),
    ]


@pytest.mark.parametrize(("percent", "fill"), [(0, "0.85"), (1, "0.87575585"), (10, "0.9")])
def test_the_fill_keeps_todays_limit_and_the_horizons(percent, fill):
    """85 % today is 85 % × 1.01³ after three years of 1 %."""
    project = plain_project(30, workload={"growth_percent_per_year": percent, "years": 3})
    assert limits_of(project).memory_fill == Fraction(fill)


def test_a_reserve_on_measured_usage_counts_as_headroom():
    workload = {"size_by": "measured", "reserve_percent": 10}
    project = plain_project(30, vm={"measured": {"memory": "6 GiB"}}, workload=workload)
    assert limits_of(project).memory_fill == Fraction("0.935")


@pytest.mark.parametrize("vm", [{"iops": 2000}, {"software": ["sql-server-standard"]}])
def test_databases_get_nvme_except_in_economy(vm):
    standards = ("economy", "standard", "performance")
    limits = [limits_of(plain_project(4, vm=vm, standard=standard)) for standard in standards]
    assert [(limit.nvme, limit.min_dwpd) for limit in limits] == [(False, 1), (True, 1), (True, 3)]


def test_a_restore_that_is_too_slow_at_one_gigabit_raises_the_ports():
    """110 MB/s restore 9.5 TB in 24 hours."""
    assert [limits_of(plain_project(5, vm={"disk": disk})).vm_gbps for disk in ("1.9 TB", "2 TB")] == [1, 10]


def test_a_waived_rule_has_economys_limit_and_a_project_can_change_a_value():
    project = plain_project(200, waived=["headroom"], parts={"rules": {"standard.restore_hours.standard": 12}})
    limits = limits_of(project)
    assert (limits.memory_fill, limits.cpu_fill, limits.restore_hours, limits.nvme) == (Fraction("0.95"), 1, 12, True)
    context = make_context(project)
    assert "headroom" not in tradable_rules(context.answers, context.rules)
