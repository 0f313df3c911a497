"""The network is planned for the workload, on equal terms for every topology."""

import pytest

from tests.support.days import DAY
from tests.support.engine.equal_vms import plain_project, size, size_every_topology, speeds, switch_pairs
from wizard.choices.fixes.remedies import find_remedies
from wizard.flow.sizing import bundled_sizer
from wizard.model.values.judgement import Level

pytestmark = pytest.mark.slow


def designs(project):
    return [topology.design for topology in size_every_topology(project).topologies if topology.design]


def has_vm_switches(design):
    return any("production" in networks for networks in switch_pairs(design))


def test_unknown_switches_are_a_prerequisite_and_no_topology_buys_some_for_the_vms_alone():
    for design in designs(plain_project(40)):
        assert speeds(design)["production"] >= 10
        assert ("production",) not in switch_pairs(design)
        prerequisites = [finding for finding in design.findings if finding.key == "network.production_gbps"]
        assert [finding.level for finding in prerequisites] == [Level.ADVICE] * (not has_vm_switches(design))


def test_switches_for_unknown_ones_are_a_priced_option():
    project = plain_project(20, topology="two-node-replicated")
    trials = find_remedies(project, project.preferences.topology, bundled_sizer().size, DAY)
    (trial,) = (trial for trial in trials if trial.remedy.key == "network")
    assert has_vm_switches(trial.after.sized)
    assert trial.remedy.once_net == trial.after.once_net - trial.before.once_net


@pytest.mark.parametrize(("count", "gbps"), [(40, 1), (200, 10)])
def test_slow_switches_are_replaced_in_every_topology(count, gbps):
    for design in designs(plain_project(count, existing={"switch_gbps": gbps})):
        assert has_vm_switches(design)
        assert "ports" not in {deviation.rule for deviation in design.deviations}


def test_fast_switches_are_used():
    assert not any(switch_pairs(design) for design in designs(plain_project(40, existing={"switch_gbps": 25})))


@pytest.mark.parametrize("existing", [{}, {"switch_gbps": 1}])
def test_the_backup_servers_use_the_switches_that_are_sold(existing):
    design = size(plain_project(500, existing=existing)).chosen
    (switch,) = (model for networks, model in switch_pairs(design).items() if "production" in networks)
    ends = [run.end for run in design.cabling if run.network == "backup"]
    assert len(ends) == 2 * design.backup.servers
    assert {end.device for end in ends} == {f"{switch.id}-1", f"{switch.id}-2"}
    assert len({run.end for run in design.cabling if run.end.port}) == sum(bool(run.end.port) for run in design.cabling)
    assert design.backup.gbps == 25
    assert design.backup.restore_all_minutes <= 24 * 60


def test_ceph_ports_follow_the_traffic():
    """Three surviving nodes: 400,000 × 16 KiB × (1 + 0.3 × 2) ÷ 3 ÷ 0.8 is 35 Gbit/s."""
    busy, calm = (
        size(plain_project(100, vm={"iops": iops}, topology="hci-ceph", nodes_per_site=4)).chosen
        for iops in (4000, 2000)
    )
    assert (speeds(busy)["ceph"], speeds(calm)["ceph"]) == (100, 25)
