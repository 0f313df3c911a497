"""The handover of rooms and standby sites."""

import re
import subprocess
import sys

import pytest

from tests.support.handover.designs import size_and_offer
from tests.support.handover.site_designs import PROJECTS, files, plan
from tests.support.heavy_tools import need_tool
from tests.support.paths import ROOT
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow
METHODS = ["rbd-snapshot", "zsync", "backup-sync"]


def commands(name, machine=""):
    blocks = re.findall(r"^\*\*([^\n]*)\*\*\n\n```bash\n(.*?)^```", files(name)["runbook.md"], re.DOTALL | re.MULTILINE)
    return "".join(text for where, text in blocks if machine in where).replace(" \\\n  ", " ")


def bash(script, answer=""):
    if sys.platform != "linux":
        pytest.skip("the commands are for Linux")
    command = [need_tool("bash"), *script]
    return subprocess.run(command, input=answer, capture_output=True, encoding="utf-8", timeout=60, check=False)


@pytest.mark.parametrize("name", PROJECTS)
def test_commands_are_valid_shell_without_free_text(name):
    script = commands(name) + "".join(text for path, text in files(name).items() if path.endswith(".sh"))
    assert (plan(name).faults, bash(["-n"], script).stderr) == ((), "")
    assert "EVIL" not in script


def test_ceph_has_a_bucket_and_a_monitor_in_each_room():
    (cluster,) = plan("ceph").installations
    text = commands("ceph")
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
    (failover,) = plan(name).failovers
    standby = plan(name).offer.design.standby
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


@pytest.mark.parametrize("name", METHODS)
def test_the_scripts_pass_shellcheck(name, tmp_path):
    scripts = {path.replace("/", "-"): text for path, text in files(name).items() if text.startswith("#!/bin/")}
    scripts["power-cut"] = (ROOT / "templates/handover/power-cut").read_text(encoding="utf-8")
    assert {"make-iso", "free-drives", "clusters-pve-s1-guests.sh", "clusters-pve-s1-standby.sh"} <= set(scripts)
    for path, text in scripts.items():
        (tmp_path / path).write_text(text, encoding="utf-8", newline="\n")
    command = [need_tool("shellcheck"), "--format=gcc", *scripts]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", timeout=120, check=False)
    assert (result.stdout, result.returncode) == ("", 0)
