"""Dedicated backup and management networks, and bandwidth contention without them."""

from collections import Counter
from fractions import Fraction

import pytest

from tests.support.deals import deal_of
from tests.support.offers.remedies import example_with_answers, remedies_by_key, size_and_build_offer
from wizard.project.answers import validated_copy

SLOW_SWITCHES = {"existing.switch_gbps": 1, "backup.wanted": True}
SLOW_VM_PORTS = {"preferences.vm_gbps": 1}
"""Keeps the VMs on slow existing switches, which a design standard would replace."""
DEDICATED_NETWORKS = {**SLOW_SWITCHES, "backup.own_network": True, "preferences.management_network": True}


def size_example(name, answers):
    return size_and_build_offer(example_with_answers(name, answers)).sized


def backup_cable_targets(design, device):
    return {run.end.device for run in design.cabling if run.start.device.startswith(device) and run.network == "backup"}


@pytest.mark.slow
def test_nodes_and_backup_server_share_the_new_switches():
    common = {**SLOW_VM_PORTS, "backup.offsite": "one-way", "budget.net": None}
    before = size_example("vmware-replacement", SLOW_SWITCHES | common)
    after = size_example("vmware-replacement", DEDICATED_NETWORKS | common)
    assert backup_cable_targets(before, "backup") == backup_cable_targets(after, "backup-2") == {"lan"}
    assert backup_cable_targets(after, "backup-1") == backup_cable_targets(after, "node") != {"lan"}
    assert (before.backup.gbps, after.backup.gbps) == (1, 10)
    # The data disks then limit the restore, so ten times the bandwidth is not ten times as fast.
    assert after.backup.restore_all_minutes * 2 < before.backup.restore_all_minutes
    assert {("backup", 2, 10), ("management", 2, 1)} < {
        (network.name, network.links, network.gbps) for network in after.networks
    }
    assert not [row for row in after.contention if "backup" in row.causes or "management" in row.others]


def test_fast_existing_switches_are_used():
    design = size_example("branch-shop", {**DEDICATED_NETWORKS, "existing.switch_gbps": 10})
    assert backup_cable_targets(design, "backup") == backup_cable_targets(design, "node") == {"lan"}


def test_no_backup_network_without_a_backup():
    design = size_example("branch-shop", {**DEDICATED_NETWORKS, "backup.wanted": False})
    assert [network.name for network in design.networks] == ["production", "management"]


@pytest.mark.slow
def test_bandwidth_left_during_backup_and_migration():
    design = size_example("branch-office", SLOW_SWITCHES)
    rows = {row.causes: row for row in design.contention}
    assert rows["backup",].left_gbps == Fraction("0.12")
    assert rows["backup",].others == ("guests", "management", "corosync")
    assert (rows["rebuild", "migration"].load_gbps, rows["rebuild", "migration"].left_gbps) == (15, 0)
    assert any("0.88 of 1 Gbit/s" in str(finding.text) and "reboot" in str(finding.text) for finding in design.findings)
    assert [network.fallback for network in design.networks] == ["bond", "second-link", "by-hand"]


@pytest.mark.slow
def test_only_fleet_headquarters_has_a_backup_network():
    fleet = size_example("fleet", DEDICATED_NETWORKS)
    headquarters, *branches = (entry.design for entry in fleet.per_site)
    assert backup_cable_targets(headquarters, "backup") == backup_cable_targets(headquarters, "node") != set()
    assert not any(backup_cable_targets(design, "") for design in (fleet, *branches))


@pytest.mark.slow
def test_kept_servers_get_cards_or_a_warning():
    def with_slots(free):
        servers = tuple(
            validated_copy(server, free_pcie_slots=free)
            for server in example_with_answers("server-check").existing.servers
        )
        return size_example("server-check", {**DEDICATED_NETWORKS, "existing.servers": servers})

    roomy = with_slots(2)
    full = with_slots(0)
    parts = Counter(line.part for line in roomy.bill if "Backup" in str(line.because) for _ in range(line.quantity))
    assert parts["sw-crs326"] == 2
    assert parts["nic-10g-2-sfp"] == roomy.configuration.clusters[0].nodes + roomy.backup.servers
    assert (roomy.backup.gbps, full.backup.gbps) == (10, 1)
    assert any("“Backup” is not included" in str(finding.text) for finding in full.findings)


@pytest.mark.slow
def test_the_remedy_for_a_slow_restore_keeps_the_nodes():
    trial = remedies_by_key(example_with_answers("vmware-replacement", SLOW_SWITCHES | SLOW_VM_PORTS))["restore"]
    assert trial.after.design.nodes[0].count == trial.before.design.nodes[0].count


@pytest.mark.slow
def test_a_backup_network_leaves_the_class_of_the_other_switches():
    deal = deal_of(150)
    (before,) = deal.hardware.clusters[0].switch_sets
    total = deal.total
    deal.answer({"backup.own_network": True})
    assert before.switches in [switch_set.switches for switch_set in deal.hardware.clusters[0].switch_sets]
    assert (deal.design.deviations, deal.total > total) == ((), True)
