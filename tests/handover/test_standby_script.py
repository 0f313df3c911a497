"""The actions of ``standby.sh`` with pve-zsync and backup sync, against mock commands."""

import os
import signal
import time
from dataclasses import replace

import pytest

from tests.support.engine import sites as projects
from tests.support.handover.ceph_pair import wait_for
from tests.support.handover.designs import size_and_offer
from tests.support.handover.site_designs import files, plan
from tests.support.handover.two_sites import TwoSites, next_second
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.documents.standby import standby_list_lines
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.values.text import ENGLISH

pytestmark = [pytest.mark.slow, pytest.mark.posix]
DISK = "guests:vm-100-disk-0"
SCRIPT = "clusters/pve-s1/standby.sh"
both_methods = pytest.mark.parametrize("method", ["zsync", "backup-sync"])


class Sites(TwoSites):
    def __init__(self, root, method, script=None):
        super().__init__(root, script or files(method)[SCRIPT])
        self.method = method

    def replicate(self, id=100):
        next_second()
        if self.method == "backup-sync":
            self.command("source", "vzdump", id)
            self.sync_backups()
        return self.run("replicate", id)

    def stop(self, id=100):
        next_second()
        assert self.run("stop", id) == ""
        if self.method == "backup-sync":
            self.sync_backups()

    def fail_over(self):
        self.stop()
        assert (self.run("start"), self.running()) == ("", ["standby"])

    def take_over(self):
        self.cut_line()
        assert self.run("take-over") == ""
        self.mend_line()


@pytest.fixture
def method():
    return "zsync"


@pytest.fixture
def empty(method, tmp_path):
    return Sites(tmp_path, method)


@pytest.fixture
def sites(empty):
    """VM 100 runs at the source site and has a fresh replica."""
    empty.add_guest(100, f"scsi0: {DISK},size=32G", "ide2: none,media=cdrom")
    assert empty.replicate() == ""
    return empty


@both_methods
@pytest.mark.parametrize("kind", ["vm", "ct"])
def test_a_planned_failover_and_failback_lose_nothing_and_can_be_repeated(empty, kind):
    sites = empty
    disk = DISK if kind == "vm" else "guests:subvol-100-disk-0"
    sites.add_guest(100, f"scsi0: {disk}" if kind == "vm" else f"rootfs: {disk}", kind=kind)
    assert (sites.replicate(), sites.run("status"), sites.output) == ("", "", "100: ok, the replica is 0 min old\n")
    assert "not stopped and locked" in sites.run("start")
    sites.write("source", disk, "last")
    sites.stop()
    assert (sites.run("stop"), sites.running()) == ("", [])
    assert "run start or cancel" in sites.run("status")
    for action in ("start", "start", "stop", "replicate", "status", "reclaim", "cancel"):
        assert (sites.run(action), sites.running(), sites.read("standby", disk)) == ("", ["standby"], "last")
    assert sites.settings_file("standby", kind=kind).read_text(encoding="utf-8").splitlines()[1].endswith(disk)
    sites.write("standby", disk, "newer")
    for action in ("move-back", "move-back", "cancel", "reclaim"):
        assert (sites.run(action), sites.running(), sites.read("source", disk)) == ("", ["source"], "newer")
    assert (sites.replicate(), sites.run("status")) == ("", "")


@both_methods
def test_a_takeover_needs_a_silent_site_and_a_confirmation(sites):
    assert "still answers" in sites.run("take-over")
    sites.write("source", DISK, "lost")
    sites.cut_line()
    assert "not found on any reachable node" in sites.run("replicate")
    assert sites.run("status") == "100: the replica is 0 min old\n100: not found on any reachable node of pve-s1\n"
    assert ("not confirmed" in sites.run("take-over", answer="yes\n"), sites.running()) == (True, ["source"])
    assert (sites.run("take-over"), sites.run("take-over"), sites.read("standby", DISK)) == ("", "", "first")
    sites.mend_line()
    assert "is running at pve-s1: run reclaim" in sites.run("status")
    assert "run reclaim" in sites.run("move-back")
    assert (sites.run("reclaim"), sites.run("reclaim"), sites.running()) == ("", "", ["standby"])
    sites.write("standby", DISK, "newer")
    assert (sites.run("move-back"), sites.running(), sites.read("source", DISK)) == ("", ["source"], "newer")


@both_methods
def test_an_old_replica_is_reported_and_keeps_the_vm_running(sites, method):
    minutes = int(plan(method).offer.design.recovery.site_rpo_minutes)
    for age, is_ok in ((minutes * 60 - 50, True), (minutes * 60 + 1, False)):
        then = int(time.time()) - age
        for site in ("source", "standby") * (method == "zsync"):
            (sites.disk(site, DISK) / "snapshots").write_text(f"rep_standby_1 {then} 7 first\n", encoding="utf-8")
        for backup in list(sites.root.glob("backups/from/vm/100/*")):
            backup.rename(backup.with_name(time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(then))))
        assert (sites.run("status") == "") is is_ok
    assert f"scsi0 ({DISK}): the replica is {minutes} min old; the site RPO is {minutes} min" in sites.run("stop")
    assert ("shutdown" in sites.calls, sites.running()) == (False, ["source"])


@both_methods
def test_a_disk_that_was_added_since_the_last_copy_is_not_ok(sites):
    sites.command("source", "qm", "set", 100, "--scsi1", "guests:vm-100-disk-1")
    sites.write("source", "guests:vm-100-disk-1", "new")
    for action in ("status", "stop"):
        assert sites.run(action).startswith("100: scsi1 (guests:vm-100-disk-1): ")
    assert (sites.running(), sites.replicate(), sites.run("status")) == (["source"], "", "")


@pytest.mark.parametrize(
    ("method", "drive", "cause"),
    [
        ("zsync", "scsi1: nas:100/vm-100-disk-0.qcow2,size=1G", "nas is not a ZFS storage"),
        ("zsync", "virtio0: /dev/disk/by-id/ata-1,size=1G", "a device or folder of the host"),
        ("zsync", "virtiofs0: dirid=share", "a device or folder of the host"),
        ("zsync", "scsi1: size=1G,file=bulk:vm-100-disk-0", f"another disk would also become {DISK}"),
        ("zsync", "ide0: local:iso/setup.iso,media=cdrom", "does not have this ISO image"),
        ("backup-sync", "scsi1: guests:vm-100-disk-1,backup=0", "its backup option is off"),
        ("backup-sync", "mp0: guests:subvol-100-disk-1,mp=/my data", "its backup option is off"),
    ],
)
def test_each_disk_that_cannot_be_replicated_is_named(empty, drive, cause):
    empty.add_guest(100, f"scsi0: {DISK}", drive)
    for errors in (empty.replicate(), empty.run("status"), empty.run("stop")):
        assert any(line.startswith(f"100: {drive.split(':')[0]} (") and cause in line for line in errors.splitlines())
    assert ("shutdown" in empty.calls, empty.running()) == (False, ["source"])


def test_a_takeover_ejects_a_missing_iso_and_refuses_a_missing_disk(empty):
    (empty.root / "standby/iso/tools.iso").touch()
    isos = ("ide0: local:iso/setup.iso,media=cdrom", "ide1: local:iso/tools.iso,media=cdrom")
    empty.add_guest(100, f"scsi0: {DISK}", *isos, "ide2: guests:vm-100-cloudinit,media=cdrom", "scsi1: nas:100/a.raw")
    empty.replicate()
    empty.cut_line()
    assert ("scsi1 (nas:100/a.raw): has no" in empty.run("take-over"), empty.running()) == (True, ["source"])
    copy = empty.root / "100.conf"
    copy.write_text(copy.read_text(encoding="utf-8").replace("scsi1: nas:100/a.raw\n", ""), encoding="utf-8")
    assert (empty.run("take-over"), "ide0 is emptied" in empty.output) == ("", True)
    assert {"ide0: none,media=cdrom", isos[1]} < set(
        empty.settings_file("standby").read_text(encoding="utf-8").splitlines()
    )


def test_disks_of_the_same_name_stay_on_the_pool_of_their_medium(tmp_path):
    archive = {**projects.servers(1, name="Files"), "disk": "12 TiB", "storage": "disk"}
    project = projects.standby(
        availability={"site_rpo_minutes": 60, "rpo_minutes": 15}, groups=[projects.servers(8), archive], gbps=10
    )
    handover = build_handover_plan(size_and_offer(project), {}, bundled_sizer())
    script = handover_text_files(handover, ENGLISH)[SCRIPT]
    assert 'STORAGES="guests=guests bulk=bulk"' in script
    sites = Sites(tmp_path, "zsync", script)
    sites.add_guest(100, "scsi0: guests:base-900-disk-0/vm-100-disk-0", "scsi1: bulk:vm-100-disk-0")
    sites.write("source", "bulk:vm-100-disk-0", "files")
    assert sites.replicate() == ""
    sites.fail_over()
    assert (
        sites.settings_file("standby")
        .read_text(encoding="utf-8")
        .endswith(f"scsi0: {DISK}\nscsi1: bulk:vm-100-disk-0\n")
    )
    assert (sites.read("standby", DISK), sites.read("standby", "bulk:vm-100-disk-0")) == ("first", "files")
    assert (sites.run("move-back"), sites.running()) == ("", ["source"])


def test_the_replica_of_another_disk_with_this_name_proves_nothing(sites):
    (sites.disk("source", DISK) / "snapshots").write_text("", encoding="utf-8")
    assert "shares no snapshot" in sites.run("status")


@pytest.mark.parametrize("method", ["backup-sync"])
def test_an_unfinished_backup_does_not_count(sites):
    next_second()
    assert sites.run("stop") == ""
    (sites.root / "backups/from/vm/100/2999-01-01T00:00:00Z").mkdir()
    assert ("has not arrived" in sites.run("start"), sites.running()) == (True, [])
    assert (sites.run("cancel"), sites.running(), sites.run("status")) == ("", ["source"], "")


@pytest.mark.parametrize(
    ("method", "action", "fault", "site"),
    [
        ("zsync", "stop", "source qm shutdown", "source"),
        ("zsync", "stop", "standby zfs recv", "source"),
        ("zsync", "stop", "source qm set", "source"),
        ("zsync", "move-back", "standby qm shutdown", "standby"),
        ("zsync", "move-back", "source zfs receive", "standby"),
        ("backup-sync", "stop", "source vzdump", "source"),
        ("backup-sync", "start", "standby qmrestore", "source"),
        ("backup-sync", "move-back", "standby vzdump", "standby"),
        ("backup-sync", "move-back", "source qmrestore", "standby"),
    ],
)
def test_a_failed_move_leaves_the_vm_running_where_it_was(sites, action, fault, site):
    {"stop": next_second, "start": sites.stop, "move-back": sites.fail_over}[action]()
    sites.inject(fault)
    assert sites.run(action) != ""
    assert sites.running() == [site]
    assert ("lock:" in sites.settings_file("source").read_text(encoding="utf-8")) is (site == "standby")
    sites.inject()
    assert sites.run("status") == ""


@pytest.mark.parametrize(("action", "site"), [("stop", "source"), ("move-back", "standby")])
def test_ctrl_c_after_the_shutdown_starts_the_vm_again_and_spares_the_next(sites, action, site):
    sites.add_guest(101, "scsi0: guests:vm-101-disk-0")
    assert sites.replicate(101) == ""
    if action == "move-back":
        sites.stop(101)
        sites.fail_over()
    # The waiting command creates the mark itself: Bash ignores a Ctrl+C that arrives as an earlier command ends.
    sites.hook(f'[[ $call != *"zfs rec"* || -e $ROOT/{site}/running-100 ]] || sleep 60 >"$ROOT/waits"')
    with sites.start(action) as process:
        wait_for((sites.root / "waits").exists)
        os.killpg(process.pid, signal.SIGINT)
        assert "101: interrupted before this VM" in process.communicate(timeout=60)[1]
    assert (process.returncode, sites.running(), sites.running(101)) == (1, [site], [site])


def test_cancel_resumes_after_the_line_was_lost_during_the_move(sites):
    sites.hook('[[ $call != *pve-zsync* ]] || touch "$ROOT/line-down"')
    assert ("run cancel when it does" in sites.run("stop"), sites.running()) == (True, [])
    sites.hook("")
    sites.mend_line()
    assert "run stop" in sites.run("start")
    assert (sites.run("cancel"), sites.running(), sites.run("status")) == ("", ["source"], "")


def test_cancel_does_not_start_a_vm_that_was_off(sites):
    sites.command("source", "qm", "stop", 100)
    sites.stop()
    assert (sites.run("cancel"), sites.running(), sites.run("status")) == ("", [], "")


@pytest.mark.parametrize("action", ["start", "take-over", "move-back"])
def test_a_repeated_action_starts_a_vm_that_did_not_start(sites, action):
    {"start": sites.stop, "take-over": sites.cut_line, "move-back": sites.fail_over}[action]()
    site = "source" if action == "move-back" else "standby"
    sites.inject(f"{site} qm start")
    assert ("does not start" in sites.run(action), site in sites.running()) == (True, False)
    assert sites.run("status") != ""
    sites.inject()
    assert (sites.run(action), site in sites.running()) == ("", True)


@pytest.mark.parametrize("in_ha", [False, True])
@pytest.mark.parametrize(("kind", "tool", "drive"), [("vm", "qm", "scsi0"), ("ct", "pct", "rootfs")])
def test_a_failed_task_is_reported_although_its_call_succeeds(empty, kind, tool, drive, in_ha):
    sites = empty
    sites.add_guest(100, f"{drive}: {DISK}", kind=kind)
    assert sites.replicate() == ""
    if in_ha:
        sites.add_to_ha()
    sites.fail_tasks(f"source {tool} shutdown")
    errors = sites.run("stop", WAIT_SECONDS="9")
    assert ("100: does not shut down" in errors, "timed out" in errors, sites.running()) == (True, False, ["source"])
    sites.fail_tasks(f"(standby|source) {tool} start")
    sites.stop()
    assert ("100: does not start" in sites.run("start"), sites.running()) == (True, [])
    sites.fail_tasks(f"source {tool} start")
    assert (sites.run("start"), sites.running()) == ("", ["standby"])
    assert ("100: does not start" in sites.run("move-back"), sites.running()) == (True, [])
    sites.fail_tasks()
    assert (sites.run("move-back"), sites.running()) == ("", ["source"])


def test_an_unreadable_status_is_no_proof_of_a_start(sites):
    sites.stop()
    sites.inject("standby qm (status|start)")
    assert ("does not start" in sites.run("start"), sites.running()) == (True, [])


def test_a_vm_that_runs_at_the_source_is_never_started_here(sites):
    sites.take_over()
    sites.command("standby", "qm", "stop", 100)
    assert ("is running at pve-s1" in sites.run("start"), sites.running()) == (True, ["source"])
    assert (sites.run("reclaim"), sites.run("start"), sites.running()) == ("", "", ["standby"])


@pytest.mark.parametrize("lock", ["migrate", "backup"])
def test_reclaim_stops_the_outdated_copy_even_if_it_is_locked(sites, lock):
    sites.take_over()
    sites.command("source", "qm", "set", 100, "--lock", lock)
    assert (sites.run("reclaim"), sites.running()) == ("", ["standby"])
    assert "lock: migrate" in sites.settings_file("source").read_text(encoding="utf-8")


def test_failback_works_after_ha_has_removed_the_lock(sites):
    sites.fail_over()
    sites.command("source", "qm", "unlock", 100)
    assert (sites.run("move-back"), sites.running()) == ("", ["source"])


def test_a_vm_on_another_standby_node_is_seen_but_not_moved(sites):
    sites.fail_over()
    (folder := sites.root / "standby/nodes/other/qemu-server").mkdir(parents=True)
    sites.settings_file("standby").rename(folder / "100.conf")
    assert (sites.run("status"), "pvesh get /nodes/other/qemu/100/status/current" in sites.calls) == ("", True)
    assert ("migrate it to this one first" in sites.run("move-back"), sites.running()) == (True, ["standby"])


@pytest.mark.parametrize("action", ["status", "replicate", "reclaim", "stop", "move-back"])
def test_another_guest_with_the_same_id_is_not_taken_for_a_failover(sites, action):
    sites.settings_file("standby").write_text("name: stranger\n", encoding="utf-8")
    assert (sites.run(action), sites.running()) == ("100: another guest at pve-s2 has this ID\n", ["source"])


def test_a_takeover_does_not_wait_for_a_replication_that_hangs(sites):
    sites.hook('[[ $call != *pve-zsync* ]] || { touch "$ROOT/line-down"; sleep 600; }')
    with sites.start("replicate") as hanging:
        wait_for((sites.root / "line-down").exists)
        assert "the previous run has not finished" in sites.run("replicate")
        assert (sites.run("take-over"), "standby" in sites.running()) == ("", True)
        hanging.communicate(timeout=60)
    assert hanging.returncode == -signal.SIGKILL


def test_a_vm_that_was_off_fails_over_and_back_without_being_started(empty, method):
    (failover,) = plan(method).failovers
    guest = replace(failover.guests[0], group=failover.guests[0].group.model_copy(update={"disks_only": True}))
    empty.add_guest(100, f"scsi0: {DISK}", power="off")
    (empty.root / "standby.txt").write_text(
        next(standby_list_lines(replace(failover, guests=(guest,)))), encoding="utf-8"
    )
    for action in ("replicate", "stop", "start", "status", "move-back"):
        assert (empty.run(action), empty.running()) == ("", [])
    assert "zfs receive" in empty.calls
