"""``standby.sh`` against two real Ceph clusters; the Proxmox commands and SSH are mocks.

Ceph reports the state of a replica every 30 seconds. To wait less, each test moves a VM that is mirrored by snapshots
and one with a journal together, and continues where the one before ended.
"""

import random
import re

import pytest

from tests.support.handover.ceph_pair import POOL, mirrored_clusters, wait_for
from tests.support.handover.site_designs import files
from tests.support.handover.two_sites import TwoSites

pytestmark = [pytest.mark.slow, pytest.mark.posix]
VMS = {"rbd-snapshot": 100, "rbd-journal": 200}
# Delays each answer of an OSD, so that copying a few hundred objects takes minutes.
SLOW_LINE = (
    "--rbd-concurrent-management-ops=1",
    "--ms-inject-delay-type=osd",
    "--ms-inject-delay-probability=1",
    "--ms-inject-delay-max=0.1",
)


class Mirroring:
    def __init__(self, clusters, folder):
        self.source, self.standby = clusters
        self.sites = {}
        for method, id in VMS.items():
            (folder / method).mkdir()
            self.sites[id] = TwoSites(folder / method, files(method)["clusters/pve-s1/standby.sh"], clusters)
            self.sites[id].add_guest(id, f"scsi0: guests:vm-{id}-disk-0", f"scsi1: guests:vm-{id}-disk-1")
            for number, size in enumerate((1 << 18, 3 << 20)):
                self.create(f"vm-{id}-disk-{number}", size)

    def create(self, name, size):
        data = random.Random(name).randbytes(size)
        self.source.rbd("import", "--object-size=16K", "-", f"{POOL}/{name}", stdin=data)

    def run(self, action, **variables):
        return [sites.run(action, id, **variables) for id, sites in self.sites.items()]

    def wait_until_done(self, action):
        for id, sites in self.sites.items():
            wait_for(lambda id=id, sites=sites: sites.run(action, id) == "", seconds=400, pause=3)

    @property
    def running(self):
        return [sites.running(id) for id, sites in self.sites.items()]

    def write(self, cluster, mebibytes):
        """Overwrite the start of each system disk, and enlarge it."""
        for id in self.sites:
            options = ("--io-type=write", "--io-total=4K", "--io-size=4K", "--io-pattern=seq")
            cluster.rbd("bench", *options, f"{POOL}/vm-{id}-disk-0")
            cluster.rbd("resize", "--size", f"{mebibytes}M", f"{POOL}/vm-{id}-disk-0")

    def read(self, cluster):
        return [cluster.run("rbd", "export", f"{POOL}/vm-{id}-disk-{n}", "-") for id in self.sites for n in (0, 1)]

    def primaries(self, cluster):
        infos = [cluster.rbd("info", f"{POOL}/vm-{id}-disk-{n}") for id in self.sites for n in (0, 1)]
        return sum("mirroring primary: true" in info for info in infos)


@pytest.fixture(scope="module")
def mirroring(tmp_path_factory):
    with mirrored_clusters() as clusters:
        yield Mirroring(clusters, tmp_path_factory.mktemp("sites"))


@pytest.fixture(autouse=True)
def ceph_logs(mirroring):
    """Print the logs after each test; pytest shows them only if it has failed."""
    yield
    mirroring.source.print_logs()
    mirroring.standby.print_logs()


def test_nothing_is_ok_and_nothing_is_shut_down_before_the_first_copy(mirroring):
    mirroring.standby.stop_mirroring()
    for action in ("replicate", "status", "stop"):
        assert all(errors.count("has no replica") == 2 for errors in mirroring.run(action))
    assert mirroring.running == [["source"]] * 2
    mirroring.standby.start_mirroring()


def test_a_linked_clone_is_reported_although_its_data_disk_is_mirrored(mirroring):
    source = mirroring.source
    sites = mirroring.sites[100]
    for name in ("base-900-disk-0", "vm-102-disk-1"):
        mirroring.create(name, 1 << 16)
    for verb in ("create", "protect"):
        source.rbd("snap", verb, f"{POOL}/base-900-disk-0@__base__")
    source.rbd("clone", f"{POOL}/base-900-disk-0@__base__", f"{POOL}/vm-102-disk-0")
    drives = ("scsi0: guests:base-900-disk-0/vm-102-disk-0", "scsi1: guests:vm-102-disk-1", "scsi2: nas:102/a.qcow2")
    sites.add_guest(102, *drives)
    wait_for(lambda: "scsi1" not in sites.run("replicate", 102), pause=3)
    for action in ("status", "stop"):
        errors = sites.run(action, 102)
        assert re.search(r"scsi0 .* linked clone.*\n.*scsi2 .* no Ceph RBD storage named nas", errors)
    assert (sites.output, sites.running(102)) == ("", ["source"])


def test_a_failover_whose_last_changes_do_not_arrive_is_undone(mirroring):
    for id, sites in mirroring.sites.items():
        mirroring.wait_until_done("status")
        # The copying pauses only after the proof of the replica, which would fail once Ceph notices the pause.
        sites.hook(f'[[ $call != "source qm shutdown"* ]] || kill -STOP {mirroring.standby.mirror_pid}')
        try:
            assert (sites.run("stop", id), sites.running(id)) == ("", [])
            assert "have not arrived" in sites.run("start", id, WAIT_SECONDS="0")
        finally:
            sites.hook("")
            mirroring.standby.thaw()
    assert (mirroring.running, mirroring.primaries(mirroring.source)) == ([["source"]] * 2, 4)


def test_a_planned_failover_and_failback_carry_the_last_writes(mirroring):
    source = mirroring.source
    standby = mirroring.standby
    mirroring.wait_until_done("status")
    mirroring.write(source, 2)
    data = mirroring.read(source)
    mirroring.wait_until_done("stop")
    assert (mirroring.run("start"), mirroring.run("start"), mirroring.running) == (
        [""] * 2,
        [""] * 2,
        [["standby"]] * 2,
    )
    assert (mirroring.read(standby) == data, mirroring.primaries(source), mirroring.primaries(standby)) == (True, 0, 4)
    mirroring.write(standby, 3)
    data = mirroring.read(standby)
    mirroring.wait_until_done("move-back")
    assert (mirroring.running, mirroring.read(source) == data) == ([["source"]] * 2, True)
    assert (mirroring.primaries(source), mirroring.primaries(standby)) == (4, 0)


def test_a_replica_is_not_ok_when_the_source_cluster_is_gone_although_ssh_answers(mirroring):
    mirroring.wait_until_done("status")
    mirroring.source.freeze()
    assert all(errors.count("scsi") == 2 for errors in mirroring.run("status", CEPH_SECONDS="1"))


def test_a_takeover_works_without_the_source(mirroring):
    mirroring.standby.stop_mirroring()
    for sites in mirroring.sites.values():
        sites.cut_line()
    assert (mirroring.run("take-over"), mirroring.run("take-over")) == ([""] * 2, [""] * 2)
    assert (mirroring.primaries(mirroring.standby), mirroring.running) == (4, [["source", "standby"]] * 2)
    mirroring.write(mirroring.standby, 4)


def test_a_failback_during_the_resync_leaves_the_vms_running(mirroring):
    source = mirroring.source
    source.stop_mirroring()
    source.thaw()
    mirroring.standby.start_mirroring()
    for sites in mirroring.sites.values():
        sites.mend_line()
    assert all("run reclaim" in errors for errors in mirroring.run("move-back"))
    assert (mirroring.run("reclaim"), mirroring.running) == ([""] * 2, [["standby"]] * 2)
    source.start_mirroring(*SLOW_LINE)
    wait_for(lambda: "% copied" in source.rbd("snap", "ls", "--all", f"{POOL}/vm-100-disk-1", check=False), seconds=240)
    status = ("mirror", "image", "status", f"{POOL}/vm-100-disk-1")
    wait_for(lambda: "up+replaying" in source.rbd(*status, check=False).partition("peer_sites")[0])
    shutdowns = [sites.calls.count("shutdown") for sites in mirroring.sites.values()]
    assert all("scsi1" in errors and "not ready" in errors for errors in mirroring.run("move-back"))
    assert [sites.calls.count("shutdown") for sites in mirroring.sites.values()] == shutdowns
    assert (mirroring.running, mirroring.primaries(mirroring.standby)) == ([["standby"]] * 2, 4)


def test_the_failback_succeeds_after_the_resync(mirroring):
    """The daemon keeps its slow line: Ceph 16.2.15 skips an object when it resumes a snapshot's copy."""
    data = mirroring.read(mirroring.standby)
    mirroring.wait_until_done("move-back")
    assert (mirroring.running, mirroring.read(mirroring.source) == data) == ([["source"]] * 2, True)
