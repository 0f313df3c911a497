"""Separate networks for backup and management, and what starves what without them."""

from collections import Counter
from fractions import Fraction

from tests.flow.scenarios.test_remedies import example, found, offered
from wizard.flow.project.answers import validated_copy

SLOW = {"existing.switch_gbps": 1, "backup.wanted": True}
OWN = {**SLOW, "backup.own_network": True, "preferences.management_network": True}


def sized(name, answers):
    return offered(example(name, answers)).sized


def ends(design, device):
    return {run.end.device for run in design.cabling if run.start.device.startswith(device) and run.network == "backup"}


def test_nodes_and_backup_server_meet_on_the_new_switches():
    before, after = (sized("vmware-replacement", {**one, "backup.offsite": "one-way"}) for one in (SLOW, OWN))
    assert ends(before, "backup") == ends(after, "backup-2") == {"lan"}
    assert ends(after, "backup-1") == ends(after, "node") != {"lan"}
    assert (before.backup.gbps, after.backup.gbps) == (1, 10)
    assert after.backup.restore_all_minutes * 3 < before.backup.restore_all_minutes
    assert {("backup", 2, 10), ("management", 2, 1)} < {(one.name, one.links, one.gbps) for one in after.networks}
    assert not [one for one in after.contention if "backup" in one.causes or "management" in one.others]


def test_fast_existing_switches_are_used():
    design = sized("branch-shop", {**OWN, "existing.switch_gbps": 10})
    assert ends(design, "backup") == ends(design, "node") == {"lan"}


def test_no_backup_network_without_a_backup():
    design = sized("branch-shop", {**OWN, "backup.wanted": False})
    assert [one.name for one in design.networks] == ["production", "management"]


def test_what_a_backup_and_a_migration_leave():
    design = sized("branch-office", SLOW)
    rows = {one.causes: one for one in design.contention}
    assert rows["backup",].left_gbps == Fraction("0.12")
    assert rows["backup",].others == ("guests", "management", "corosync")
    assert (rows["rebuild", "migration"].load_gbps, rows["rebuild", "migration"].left_gbps) == (15, 0)
    assert any("0.88 of 1 Gbit/s" in str(one.text) and "reboot" in str(one.text) for one in design.findings)
    assert [one.fallback for one in design.networks] == ["bond", "second-link", "by-hand"]


def test_of_a_fleet_only_headquarters_has_a_backup_network():
    fleet = sized("fleet", OWN)
    first, *branches = (one.design for one in fleet.per_site)
    assert ends(first, "backup") == ends(first, "node") != set()
    assert not any(ends(one, "") for one in (fleet, *branches))


def test_servers_that_stay_get_cards_or_a_warning():
    def with_slots(free):
        servers = tuple(validated_copy(one, free_pcie_slots=free) for one in example("server-check").existing.servers)
        return sized("server-check", {**OWN, "existing.switch_gbps": None, "existing.servers": servers})

    roomy, full = with_slots(2), with_slots(0)
    parts = Counter(line.part for line in roomy.bill if "Backup" in str(line.because) for _ in range(line.quantity))
    assert parts["sw-crs326"] == 2
    assert parts["nic-10g-2-sfp"] == sum(one.count for one in (*roomy.kept, *roomy.added)) + roomy.backup.servers
    assert (roomy.backup.gbps, full.backup.gbps) == (10, 1)
    assert any("“Backup” is not included" in str(one.text) for one in full.findings)


def test_the_remedy_for_a_slow_restore_keeps_the_nodes():
    mending = found(example("vmware-replacement"))["restore"]
    assert mending.after.design.nodes[0].count == mending.before.design.nodes[0].count
