"""The scripts of a cluster with mock commands that keep state."""

import json
import os
import subprocess
import sys
from functools import cache
from pathlib import Path

from tests.support.handover.designs import cached_plan
from tests.support.handover.migration import imported_plan
from tests.support.heavy_tools import need_tool
from tests.support.paths import ROOT
from wizard.handover.documents.folder import handover_text_files
from wizard.persistence.languages import language

_FOLDERS = ("guests", "running", "onboot", "pools", "jobs", "ha", "rules", "settings", "hastate", "fails", "queue")
STORAGES = [
    {"storage": "local", "type": "dir"},
    {"storage": "guests", "type": "zfspool"},
    {"storage": "ceph", "type": "rbd", "shared": 1},
    {"storage": "one-node", "type": "nfs", "shared": 1, "nodes": "pve-01"},
]


@cache
def files_of(design, code):
    return handover_text_files(cached_plan(design) if design else imported_plan(), language(code))


class MockCluster:
    """The first cluster of a design, at first without VMs."""

    def __init__(self, root, design=None, code="en"):
        self.root = root
        self.cluster = (cached_plan(design) if design else imported_plan()).installations[0]
        self.guests = {guest.id: guest for guest in (*self.cluster.guests, *filter(None, [self.cluster.manager]))}
        for kind in _FOLDERS:
            (root / "state" / kind).mkdir(parents=True)
        self.write("storages", json.dumps(STORAGES))
        self.write("nodes", json.dumps([{"node": node.name, "status": "online"} for node in self.cluster.nodes]))
        (root / "power-cut").write_bytes((ROOT / "templates/handover/power-cut").read_bytes())
        for name in ("guests.sh", "guests.csv"):
            (root / name).write_text(files_of(design, code)[f"clusters/{self.cluster.name}/{name}"], encoding="utf-8")

    def migrate(self, *ids, node=None, running=True):
        for guest in map(self.guests.get, ids):
            kind = "qemu" if guest.group.kind == "vm" else "lxc"
            (self.root / f"state/guests/{guest.id}").write_text(
                f"{kind} {node or guest.nodes[0].name}\n", encoding="utf-8"
            )
            if running and not guest.stays_off:
                (self.root / f"state/running/{guest.id}").touch()

    def write(self, name, text=""):
        (self.root / "state" / name).write_text(f"{text}\n", encoding="utf-8")

    def run(self, *arguments, broken="", script="guests.sh", **environment):
        """Run a script and return its exit status; ``output``, ``changes`` and ``seconds`` are those of this run."""
        calls = self.root / "calls"
        slept = self.root / "slept"
        for log in (calls, slept):
            log.write_text("", encoding="utf-8")
        variables = {"STATE": self.root / "state", "CALLS": calls, "BROKEN": broken, "PYTHON": sys.executable}
        command = ['source "$0"; bash "$@"', Path(__file__).with_name("mock_cluster.sh"), self.root / script]
        result = subprocess.run(
            [need_tool("bash"), "-c", *command, *map(str, arguments)],
            env={"PATH": os.environ["PATH"], **variables, **environment},
            capture_output=True,
            encoding="utf-8",
            timeout=60,
            check=False,
        )
        assert bool(result.returncode) == bool(result.stderr), result.stderr
        self.output = result.stdout + result.stderr
        self.changes = calls.read_text(encoding="utf-8").splitlines()
        self.seconds = sum(map(int, slept.read_text(encoding="utf-8").split()))
        return result.returncode

    @property
    def state(self):
        paths = (self.root / "state").glob("*/*")
        return {f"{path.parent.name}/{path.name}": path.read_text(encoding="utf-8").strip() for path in paths}

    def names(self, kind):
        return sorted(key.partition("/")[2] for key in self.state if key.startswith(f"{kind}/"))

    def rules_of(self, guest_id, kind):
        """Return the nodes and resources of a VM's rules."""
        rules = (text.split() for key, text in self.state.items() if key.startswith("rules/"))
        return [(nodes, members) for of, nodes, members in rules if of == kind and f":{guest_id}" in members]
