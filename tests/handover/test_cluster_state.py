"""``guests.sh`` judges by the state of the cluster, because a call succeeds even if its task fails."""

import json
import sys

import pytest

from tests.support.handover.migration import ERP, WEB
from tests.support.handover.mock_cluster import MockCluster

pytestmark = [pytest.mark.slow, pytest.mark.posix, pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")]
any_kind = pytest.mark.parametrize(("kind", "prefix"), [("qemu", "vm"), ("lxc", "ct")])
in_and_outside_ha = pytest.mark.parametrize("in_ha", [False, True])


def away_from_home(root, kind, prefix, in_ha):
    """Return a cluster in which ERP runs on its second node, and the name of its first one."""
    mock = MockCluster(root)
    home, other = (node.name for node in mock.guests[ERP].nodes)
    mock.write(f"guests/{ERP}", f"{kind} {other}")
    mock.write(f"running/{ERP}")
    if in_ha:
        mock.write(f"ha/{prefix}:{ERP}")
    return mock, home


@any_kind
@in_and_outside_ha
def test_a_failed_migration_is_reported_at_its_end_and_can_be_repeated(tmp_path, kind, prefix, in_ha):
    mock, home = away_from_home(tmp_path, kind, prefix, in_ha)
    mock.write(f"fails/{ERP}", "migrate")
    assert mock.run("home") == 1
    assert f"{ERP}: has not arrived on {home}" in mock.output
    assert mock.seconds == (20 if in_ha else 0)
    mock.write(f"fails/{ERP}")
    assert (mock.run("home"), mock.state[f"guests/{ERP}"]) == (0, f"{kind} {home}")


def test_a_long_migration_in_ha_shows_its_progress(tmp_path):
    mock, home = away_from_home(tmp_path, "qemu", "vm", in_ha=True)
    assert mock.run("home", TASK_SECONDS="52") == 0
    assert mock.output.count(f"{ERP}: waiting for HA to move it to {home}") == 2


def test_a_request_that_ha_never_takes_ends_after_half_a_minute(tmp_path):
    mock, _ = away_from_home(tmp_path, "qemu", "vm", in_ha=True)
    mock.write("fencing", "disarmed")
    assert (mock.run("home"), mock.seconds) == (1, 30)


@in_and_outside_ha
def test_a_container_that_arrives_but_does_not_start_has_failed(tmp_path, in_ha):
    mock, home = away_from_home(tmp_path, "lxc", "ct", in_ha)
    mock.write(f"fails/{ERP}", "start")
    assert mock.run("home") == 1
    assert f"{ERP}: has arrived on {home}, but does not run" in mock.output


@pytest.mark.parametrize("in_ha", [False, True])
@pytest.mark.parametrize(
    ("kind", "key", "drive", "advice"),
    [
        ("qemu", "ide2", "local:iso/virtio win.iso,media=cdrom", f"Eject it: qm set {ERP} --ide2 none,media=cdrom"),
        ("qemu", "scsi1", "local:100/vm-100-disk-1.qcow2,size=8G", "Move it to the VMs' ZFS storage"),
        ("qemu", "scsi1", "guests:vm-100-disk-1,replicate=0", "Skip replication"),
        ("qemu", "hostpci0", "0000:01:00.0,pcie=1", "Use a resource mapping"),
        ("qemu", "cicustom", "user=local:snippets/user.yml", "Move that snippet"),
        ("lxc", "mp0", "/srv/data,mp=/data", "mp0 (/srv/data) has no replica"),
    ],
)
def test_a_vm_that_no_other_node_can_start_is_not_ok(tmp_path, kind, key, drive, advice, in_ha):
    mock = MockCluster(tmp_path)
    mock.migrate(ERP, WEB)
    mock.write(f"guests/{ERP}", f"{kind} {mock.guests[ERP].nodes[0].name}")
    if in_ha:
        assert mock.run(ERP) == 0
    usable = {"scsi0": "guests:vm-100-disk-0", "ide0": "local:100/vm-100-cloudinit.qcow2,media=cdrom"}
    mock.write(f"settings/{ERP}", json.dumps(usable | {key: drive}))
    assert mock.run(ERP, WEB) == 1
    assert advice in mock.output
    assert ("ok: 1, skipped: 0, failed: 1" in mock.output, len(mock.names("ha"))) == (True, 1 + in_ha)
    mock.write(f"settings/{ERP}", json.dumps(usable | {"ide2": "none,media=cdrom", "mp1": "/mnt/nas,shared=1"}))
    assert (mock.run(ERP), len(mock.names("ha"))) == (0, 2)


@pytest.mark.parametrize(
    ("volume", "status"), [("ceph:vm-100-disk-0", 0), ("guests:vm-100-disk-0", 1), ("one-node:100/disk.raw", 1)]
)
def test_without_replication_only_shared_storage_protects_a_vm(tmp_path, volume, status):
    mock = MockCluster(tmp_path, "two-sites")
    mock.migrate(100)
    mock.write("settings/100", json.dumps({"scsi0": f"file={volume},size=8G"}))
    assert (mock.run(100), "Move it to shared storage" in mock.output) == (status, bool(status))


@pytest.mark.parametrize(
    ("name", "state", "words"),
    [
        (f"hastate/{ERP}", "error", "in the state error"),
        (f"ha/vm:{ERP}", "disabled", "in the state disabled"),
        ("fencing", "disarmed", "HA is disarmed"),
        (f"jobs/{ERP}-0", "pve-02 disabled", f"job {ERP}-0 is disabled"),
    ],
)
def test_a_vm_whose_protection_is_switched_off_is_not_ok(tmp_path, name, state, words):
    mock = MockCluster(tmp_path)
    mock.migrate(ERP)
    assert mock.run(ERP) == 0
    mock.write(name, state)
    assert (mock.run(ERP), words in mock.output) == (1, True)


def test_a_vm_that_ha_moves_home_in_the_meantime_has_not_failed(tmp_path):
    mock, _ = away_from_home(tmp_path, "qemu", "vm", in_ha=True)
    home, other = (node.name for node in mock.guests[WEB].nodes)
    mock.migrate(WEB, node=other)
    mock.write(f"ha/vm:{WEB}")
    mock.write(f"queue/{WEB}", f"10 migrate {home}")
    assert (mock.run("home"), len(mock.changes)) == (0, 1)
