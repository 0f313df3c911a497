"""The handover of rooms and standby sites; the failover script runs against mock commands."""

import re
import subprocess
import sys
import time
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from tests import sites
from tests.handover.designs import HOSTILE_NAME, size_and_offer
from tests.heavy_tools import need_tool
from wizard.documents.handover.folder import handover_text_files
from wizard.documents.handover.standby import standby_list_lines
from wizard.flow.handover.plan import build_handover_plan
from wizard.flow.sizing import bundled_sizer
from wizard.model.project import Project
from wizard.model.text import ENGLISH

pytestmark = pytest.mark.slow
_TWO_SITES = [sites.servers(30), sites.servers(30, site="B")]
_SOME = [sites.servers(10), sites.servers(5, name="Test", standby=False)]
PROJECTS = {
    "zfs": sites.two_rooms,
    "san": sites.mirrored_san,
    "ceph": lambda: sites.three_rooms(preferences={"nodes_per_site": 2}),
    "rbd-snapshot": lambda: sites.standby(60, {"site_rpo_minutes": 20}),
    "rbd-journal": lambda: sites.standby(60, {"site_rpo_minutes": 2}, gbps=10),
    "zsync": lambda: sites.standby(availability={"site_rpo_minutes": 20, "rpo_minutes": 15}, groups=_SOME),
    "backup-sync": lambda: sites.standby(availability={"site_rpo_minutes": 180}, groups=_SOME),
    "two-sources": lambda: sites.project_with_sites(
        {HOSTILE_NAME[:12]: "data", "B": "data", "C": "standby"}, _TWO_SITES, {"site_rpo_minutes": 30}, 20, 1
    ),
    "mutual": lambda: sites.project_with_sites(
        {"A": "data", "B": "data"}, _TWO_SITES, {"survive_site_loss": True}, 20, 1
    ),
}
METHODS = ["rbd-snapshot", "zsync", "backup-sync"]


@cache
def plan(name):
    return build_handover_plan(size_and_offer(PROJECTS[name]()), {}, bundled_sizer())


@cache
def files(name):
    return handover_text_files(plan(name), ENGLISH)


def commands(name, machine=""):
    blocks = re.findall(r"^\*\*([^\n]*)\*\*\n\n```bash\n(.*?)^```", files(name)["runbook.md"], re.DOTALL | re.MULTILINE)
    return "".join(text for where, text in blocks if machine in where).replace(" \\\n  ", " ")


def bash(script, answer=""):
    if sys.platform != "linux":
        pytest.skip("the commands are for Linux")
    command = [need_tool("bash"), *script]
    return subprocess.run(command, input=answer, capture_output=True, text=True, timeout=60, check=False)


@pytest.mark.parametrize("name", PROJECTS)
def test_commands_are_valid_shell_without_free_text(name):
    script = commands(name) + "".join(text for path, text in files(name).items() if path.endswith(".sh"))
    assert (plan(name).faults, bash(["-n"], script).stderr) == ((), "")
    assert "EVIL" not in script


def test_ceph_has_a_bucket_and_a_monitor_in_each_room():
    (cluster,), text = plan("ceph").installations, commands("ceph")
    buckets = dict(re.findall(r"crush move (\S+) room=(\S+)", text))
    assert len({(node.site, buckets[node.name]) for node in cluster.nodes}) == 3
    assert sorted(buckets[monitor.name] for monitor in cluster.monitors) == ["room_1", "room_2", "room_3"]
    assert "create-replicated guests_rule default room" in text
    assert "stretch" not in text


@pytest.mark.parametrize("name", ["zfs", "san"])
def test_two_rooms_share_their_subnets_and_the_qdevice_has_its_own(name):
    (cluster,) = plan(name).installations
    assert len({node.legs[0].subnet for node in cluster.nodes}) == 1
    assert cluster.qdevice.legs[0].subnet.key == "witness/production"
    assert f"pvecm qdevice setup {cluster.qdevice.address}" in commands(name)
    assert all(title in files(name)["runbook.md"] for title in ("Test the loss of a room", "After the room is back"))


@pytest.mark.parametrize("name", [*METHODS, "rbd-journal"])
def test_the_standby_has_no_guests_and_receives_only_the_chosen_ones(name):
    (failover,), standby = plan(name).failovers, plan(name).offer.design.standby
    assert standby.method == name
    assert len(files(name)["clusters/pve-s1/standby.txt"].splitlines()) == standby.guests
    assert {guest.nodes[0] for guest in failover.guests} <= set(failover.target.nodes)
    assert "clusters/pve-s2/guests.sh" not in files(name)
    assert not re.search("guests.sh|--crs", commands(name, "pve-s2"))


@pytest.mark.parametrize(
    ("name", "machine", "command"),
    [
        ("rbd-snapshot", "pve-s1-01", "schedule add --pool $p 10m"),
        ("zsync", "pve-s2-01", "echo '*/10 * * * * root bash /etc/pve/standby-pve-s1/standby.sh replicate'"),
        ("backup-sync", "pve-s1-01", "--mode snapshot --schedule '*/1:00'"),
        ("backup-sync", "pve-pbs2", '--schedule hourly --group-filter "regex:'),
        ("backup-sync", "pve-s2-01", "pvesm add pbs from-pve-s1.pbs1 --server 10.10.8."),
        ("backup-sync", "pve-s2-01", "pvesm add pbs pbs2 --server 10.10.8."),
        ("two-sources", "pve-s2-01", "pool create guests2 "),
        ("two-sources", "pve-s3-01", "pool create guests2 "),
        ("mutual", "pve-s1-01", "pvesm add pbs from-pve-s2.pbs1 --server 10.10.0."),
        ("mutual", "pve-s2-01", "pvesm add pbs from-pve-s1.pbs1 --server 10.10.8."),
    ],
)
def test_command_runs_on_the_right_machine(name, machine, command):
    assert command in commands(name, machine)


def test_the_ceph_networks_are_routed_to_each_other():
    interfaces = [files("rbd-snapshot")[f"machines/pve-s{n}-02/interfaces"] for n in (1, 2)]
    assert "ip route replace 10.10.10.0/24 via 10.10.2.1" in interfaces[0]
    assert "ip route replace 10.10.2.0/24 via 10.10.10.1" in interfaces[1]


def test_an_extension_keeps_the_running_replication():
    offer = plan("rbd-snapshot").offer
    data = offer.project.model_dump(mode="json")
    data["existing"] |= {"keep_nodes": True, "configuration": offer.design.configuration.model_dump(mode="json")}
    data["workload"]["groups"][0]["count"] = 78
    extended = build_handover_plan(size_and_offer(Project.model_validate(data)), {}, bundled_sizer())
    runbook = handover_text_files(extended, ENGLISH)["runbook.md"]
    assert all(text in runbook for text in ("Check the existing replication", "cp -n ", "for a in $ADDRESSES"))


class MockSites:
    """VM 100 runs at the source site and has a replica that is one minute old."""

    def __init__(self, method, root):
        self.root = root
        for site in ("source", "standby"):
            (root / site / "nodes/node/qemu-server").mkdir(parents=True)
            (root / site / "local").symlink_to("nodes/node")
        (root / "standby/storage.cfg").write_text("pbs: from-pve-s1.pbs1\npbs: back-pve-s2.pbs2\n")
        (root / "source/local/qemu-server/100.conf").write_text("parent: old\nscsi0: guests:vm-100-disk-0\n[old]\n")
        (root / "standby.sh").write_text(files(method)["clusters/pve-s1/standby.sh"])
        (root / "standby.txt").write_text("100 vm pve-s2-01 guests\n101 vm pve-s2-02 guests\n")
        for name in ("source/running", "source/primary", "calls"):
            (root / name).touch()
        self.set_age(60)
        assert self.run("replicate") == ""

    def set_age(self, seconds):
        (self.root / "time").write_text(str(int(time.time()) - seconds))

    def run(self, action, answer=""):
        """Run an action and return its error messages."""
        script = 'export ROOT=$1; source "$2"; bash "$ROOT/standby.sh" $3'
        result = bash(["-c", script, "-", self.root, Path(__file__).with_name("mock_sites.sh"), action], answer)
        assert bool(result.returncode) == bool(result.stderr), result.stderr
        return result.stderr

    @property
    def running(self):
        return sorted(path.parent.name for path in self.root.glob("*/running"))

    @property
    def calls(self):
        return (self.root / "calls").read_text()


@pytest.fixture
def mock(method, tmp_path):
    if sys.platform != "linux":
        pytest.skip("the commands are for Linux")
    return MockSites(method, tmp_path)


@pytest.mark.parametrize("method", METHODS)
def test_planned_failover_and_failback(method, mock):
    assert "not stopped and locked" in mock.run("start")
    assert (mock.run("stop"), mock.running) == ("", [])
    if method == "backup-sync":
        assert "has not arrived" in mock.run("start")
        mock.set_age(0)
    assert (mock.run("start"), mock.running) == ("", ["standby"])
    assert (mock.root / "standby/local/qemu-server/100.conf").read_text() == "scsi0: guests:vm-100-disk-0\n"
    calls = mock.calls
    assert (mock.run("replicate"), mock.calls) == ("", calls)
    assert (mock.run("move-back"), mock.running) == ("", ["source"])
    returned = {"rbd-snapshot": "rbd mirror image promote", "zsync": "zfs receive", "backup-sync": "qmrestore back-"}
    assert mock.calls.index("standby qm shutdown") < mock.calls.index(f"source {returned[method]}")
    assert "promote --force" not in mock.calls
    assert mock.run("replicate") == ""


@pytest.mark.parametrize("method", METHODS)
def test_unplanned_failover_needs_a_silent_site_and_a_confirmation(method, mock):
    assert "still answers" in mock.run("take-over", "pve-s1\n")
    (mock.root / "line-down").touch()
    assert "not found on any reachable node" in mock.run("replicate")
    assert ("not confirmed" in mock.run("take-over", "yes\n"), mock.running) == (True, ["source"])
    assert mock.run("take-over", "pve-s1\n") == ""
    (mock.root / "line-down").unlink()
    assert "not stopped and locked" in mock.run("move-back")
    assert (mock.run("reclaim"), mock.running) == ("", ["standby"])
    if method == "rbd-snapshot":
        assert "source rbd mirror image resync guests/vm-100-disk-0" in mock.calls
        (mock.root / "source/outdated").touch()
        assert ("not ready" in mock.run("move-back"), mock.running) == (True, ["standby"])
        (mock.root / "source/outdated").unlink()
    assert (mock.run("move-back"), mock.running) == ("", ["source"])


@pytest.mark.parametrize("method", ["zsync"])
def test_a_vm_that_was_off_fails_over_and_back_without_being_started(method, mock):
    (failover,) = plan(method).failovers
    guest = replace(failover.guests[0], group=failover.guests[0].group.model_copy(update={"disks_only": True}))
    (mock.root / "standby.txt").write_text(next(standby_list_lines(replace(failover, guests=(guest,)))))
    for action in ("stop", "start", "move-back"):
        assert (mock.run(action), mock.running) == ("", [])
    assert "zfs receive" in mock.calls


@pytest.mark.parametrize("method", METHODS)
def test_a_replica_older_than_the_site_rpo_is_reported(method, mock):
    mock.set_age(int(plan(method).offer.design.recovery.site_rpo_minutes) * 60 + 60)
    assert "the site RPO is" in mock.run("replicate")
