"""The runbook's power steps, and the script that stops a cluster on battery and brings it back."""

import json
import sys

import pytest

from tests.support.engine.projects import group
from tests.support.handover.designs import size_and_offer
from tests.support.handover.mock_cluster import MockCluster, files_of
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH

pytestmark = [pytest.mark.slow, pytest.mark.posix, pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")]

RUNNING = {100: "qemu", 101: "lxc"}
in_and_outside_ha = pytest.mark.parametrize("in_ha", [False, True])


class PowerCut(MockCluster):
    """A VM and a container run on the second node, and a VM is off on the first."""

    def __init__(self, root, in_ha=False):
        super().__init__(root)
        (root / "ceph.conf").touch()
        self.write("nodes", json.dumps([{"node": f"pve-0{n}", "status": "online"} for n in (1, 2)]))
        self.write("guests/102", "qemu pve-01")
        for guest_id, kind in RUNNING.items():
            self.write(f"guests/{guest_id}", f"{kind} pve-02")
            self.write(f"running/{guest_id}")
            if in_ha:
                self.write(f"ha/{'vm' if kind == 'qemu' else 'ct'}:{guest_id}")

    def act(self, action, **variables):
        files = {"STOPPED": self.root / "stopped", "CEPH_CONF": self.root / "ceph.conf"}
        return self.run(action, script="power-cut", **files, **variables)


@in_and_outside_ha
def test_the_vms_stop_first_then_ha_and_this_node_last(tmp_path, in_ha):
    cluster = PowerCut(tmp_path, in_ha)
    assert cluster.act("down") == 0
    assert cluster.changes == [
        "pvesh create /nodes/pve-02/stopall --vms 100,101 --timeout 180",
        *["ha-manager crm-command disarm-ha freeze"] * in_ha,
        "ceph osd set noout",
        "pvesh create /nodes/pve-02/status --command shutdown",
        "poweroff now",
    ]
    assert (cluster.names("running"), (tmp_path / "state/reset").exists()) == ([], False)


@in_and_outside_ha
def test_only_the_vms_that_were_running_start_again_and_only_once(tmp_path, in_ha):
    cluster = PowerCut(tmp_path, in_ha)
    assert (cluster.act("up"), cluster.changes) == (0, [])
    cluster.act("down")
    arming = ["ha-manager crm-command arm-ha"] * in_ha
    assert (cluster.act("up", STORAGE="inactive"), cluster.changes) == (1, arming)
    assert "waiting for the storage" in cluster.output
    assert "a storage is offline: guests;" in cluster.output
    assert cluster.act("up") == 0
    assert cluster.changes == [
        *arming,
        "ceph osd unset noout",
        "pvesh create /nodes/pve-02/qemu/100/status/start",
        "pvesh create /nodes/pve-02/lxc/101/status/start",
    ]
    assert cluster.names("running") == ["100", "101"]
    assert (cluster.act("up"), cluster.changes) == (0, [])


@in_and_outside_ha
@pytest.mark.parametrize(("failing", "other"), [(100, 101), (101, 100)])
def test_a_vm_that_does_not_start_is_named_and_left_for_the_next_run(tmp_path, in_ha, failing, other):
    cluster = PowerCut(tmp_path, in_ha)
    cluster.act("down")
    cluster.write(f"fails/{failing}", "start")
    assert cluster.act("up") == 1
    assert f"not started: {failing};" in cluster.output
    assert cluster.seconds <= 60
    # Someone mends the one, and stops the other on purpose.
    cluster.write(f"fails/{failing}")
    (tmp_path / f"state/running/{other}").unlink()
    assert (cluster.act("up"), cluster.names("running")) == (0, [str(failing)])


def test_a_vm_that_does_not_stop_is_named_and_the_nodes_still_go_down(tmp_path):
    cluster = PowerCut(tmp_path)
    cluster.write("fails/101", "stop")
    assert (cluster.act("down"), cluster.changes[-1]) == (1, "poweroff now")
    assert "still running: 101" in cluster.output


def test_a_full_shutdown_by_hand_disarms_ha_between_the_vms_and_the_nodes():
    step = files_of("two-sites", "en")["runbook.md"].split("Shut everything down")[-1]
    order = ("shut them all down", "disarm-ha freeze", "Power off the nodes", "command arm-ha", "Start the VMs")
    positions = [step.index(words) for words in order]
    assert positions == sorted(positions)
    assert "Eject every ISO image" in files_of(None, "en")["runbook.md"]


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
