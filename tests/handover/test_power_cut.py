"""The runbook's power steps, and the script that stops a cluster on battery and brings it back."""

import json
import os
import subprocess
import sys

import pytest

from tests.support.engine.projects import group
from tests.support.handover.designs import size_and_offer
from tests.support.heavy_tools import need_tool
from tests.support.paths import ROOT
from wizard.flow.installation.plan import build_handover_plan
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH

pytestmark = [pytest.mark.slow, pytest.mark.posix, pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")]

MOCKS = """
pvesh() { if [[ $1 == get ]]; then cat "$STATE/$4.json"; else echo "pvesh $*" >>"$STATE/calls"; fi
  [[ $2 != */stopall ]] || cp "$STATE/off.json" "$STATE/vm.json"; }
ceph() { echo "ceph $*" >>"$STATE/calls"; }
poweroff() { echo poweroff >>"$STATE/calls"; }
timeout() { "${@:2}"; }
hostname() { echo pve-01; }
pvesm() { echo "guests rbd $STORAGE"; }
python3() { "$PYTHON" -S "$@"; }
export -f pvesh ceph poweroff timeout hostname pvesm python3
bash "$@"
"""
VMS = [(100, "qemu", "pve-02", "running"), (101, "lxc", "pve-02", "running"), (102, "qemu", "pve-01", "stopped")]


@pytest.fixture
def run(tmp_path):
    vms = [dict(zip(("vmid", "type", "node", "status"), vm, strict=True)) for vm in VMS]
    (tmp_path / "vm.json").write_text(json.dumps(vms), encoding="utf-8")
    (tmp_path / "off.json").write_text(json.dumps([{**vm, "status": "stopped"} for vm in vms]), encoding="utf-8")
    (tmp_path / "node.json").write_text(
        json.dumps([{"node": f"pve-0{n}", "status": "online"} for n in (1, 2)]), encoding="utf-8"
    )
    (tmp_path / "ceph.conf").touch()

    def run(action, storage="active"):
        (tmp_path / "calls").write_text("", encoding="utf-8")
        variables = {"STATE": tmp_path, "STOPPED": tmp_path / "stopped", "CEPH_CONF": tmp_path / "ceph.conf"}
        variables |= {"PAUSE": "0", "STORAGE": storage, "PYTHON": sys.executable, "PATH": os.environ["PATH"]}
        command = [need_tool("bash"), "-c", MOCKS, "bash", ROOT / "templates/handover/power-cut", action]
        subprocess.run(command, env=variables, timeout=60, check=False, capture_output=True)
        return (tmp_path / "calls").read_text(encoding="utf-8").splitlines()

    return run


def test_the_vms_stop_first_and_this_node_last(run):
    assert run("down") == [
        "pvesh create /nodes/pve-02/stopall --vms 100,101 --timeout 180",
        "ceph osd set noout",
        "pvesh create /nodes/pve-02/status --command shutdown",
        "poweroff",
    ]


def test_only_the_vms_that_were_running_start_again_and_only_once(run):
    assert run("up") == []
    run("down")
    assert run("up", storage="inactive") == []
    assert run("up") == [
        "ceph osd unset noout",
        "pvesh create /nodes/pve-02/qemu/100/status/start",
        "pvesh create /nodes/pve-02/lxc/101/status/start",
    ]
    assert run("up") == []


def test_the_runbook_can_be_followed_in_order():
    groups = [group(count=100), group(name="desktops", count=20, gpu={"memory": "2 GiB"})]
    data = {"format": "rackwright-project/1", "workload": {"groups": groups}, "preferences": {"ups": True}}
    offer = size_and_offer(Project(**data))
    files = handover_text_files(build_handover_plan(offer, {}, bundled_sizer()), ENGLISH)
    runbook = files["runbook.md"]
    rack_table = runbook.split("Rack the machines")[1].split("Label each machine")[0]
    assert offer.design.configuration.clusters[0].gpus[0].part.name.split()[1] in rack_table
    assert "battery pack" in rack_table
    order = (
        "Book an electrician",
        "Rack the machines",
        "Add the VM to HA",
        "delete the test VM",
        "--fleecing",
        "power-cut up",
    )
    positions = [runbook.index(words) for words in order]
    assert positions == sorted(positions)
    assert "power-cut" in files
