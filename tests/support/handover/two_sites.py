"""A generated ``standby.sh`` with two sites whose Proxmox commands are mocks."""

import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.support.heavy_tools import need_tool

NODE = "pve-s2-01"
_MOCKS = ("hostname", "ssh", "qm", "pct", "qmrestore", "pvesh", "pvesm", "vzdump", "zfs", "pve-zsync", "ha-manager")
_BACKUP_STORAGES = "pbs: from-pve-s1.pbs1\n\tdatastore one\n\npbs: back-pve-s2.pbs2\n\tdatastore two\n"


class TwoSites:
    """Both sites have the storages ``guests`` and ``bulk``. With ``clusters``, these are on real Ceph."""

    def __init__(self, root, script, clusters=None):
        if sys.platform != "linux":
            pytest.skip("the commands are for Linux")
        self.root = root
        self.output = ""
        kind = "rbd" if clusters else "zfspool"
        for site in ("source", "standby"):
            for folder in ("nodes/node/qemu-server", "nodes/node/lxc", "iso"):
                (root / site / folder).mkdir(parents=True)
            (root / site / "local").symlink_to("nodes/node")
            storages = "".join(f"{kind}: {name}\n\tcontent images\n\tpool {name}\n\n" for name in ("guests", "bulk"))
            (root / site / "storage.cfg").write_text(
                f"nfs: nas\n\tpath /mnt/pve/nas\n\n{storages}{_BACKUP_STORAGES}", encoding="utf-8"
            )
        (root / "bin").mkdir()
        shutil.copy(Path(__file__).with_name("mock_sites.sh"), root / "mock")
        (root / "mock").chmod(0o755)
        for name in _MOCKS:
            (root / "bin" / name).symlink_to(root / "mock")
        (root / "standby.sh").write_text(script, encoding="utf-8")
        (root / "standby.txt").write_text("999 vm another-node guests\n", encoding="utf-8")
        (root / "calls").touch()
        self.environment = {
            **os.environ,
            **dict.fromkeys(("ROOT", "LOCK_DIR", "ZSYNC_DIR"), str(root)),
            "PATH": f"{root}/bin:{os.environ['PATH']}",
            "PVE_DIR": f"{root}/standby",
            "SITE": "standby",
            "NODE": NODE,
            "WAIT_SECONDS": "60" if clusters else "0",
        }
        if clusters:
            self.environment |= {"SOURCE_CEPH_CONF": str(clusters[0].config), "CEPH_CONF": str(clusters[1].config)}

    def add_guest(self, id, *drives, kind="vm", power=""):
        """Create a guest at the source site, with a snapshot and a detached disk, and list it for replication."""
        lines = (f"name: guest{id}", "parent: old", *drives, f"unused0: nas:{id}/old.raw", "[old]", "scsi9: nas:gone")
        self.settings_file("source", id, kind).write_text("\n".join(lines) + "\n", encoding="utf-8")
        for volume in re.findall(r"\b((?:guests|bulk):)(?:base-\S+/)?([\w-]+)", " ".join(drives)):
            self.write("source", "".join(volume), "first")
        if power != "off":
            (self.root / f"source/running-{id}").touch()
        with (self.root / "standby.txt").open("a", encoding="utf-8") as rows:
            rows.write(f"{id} {kind} {NODE} guests {power}\n")

    def settings_file(self, site, id=100, kind="vm"):
        return self.root / site / "local" / ("qemu-server" if kind == "vm" else "lxc") / f"{id}.conf"

    def disk(self, site, volume):
        return self.root / site / "disks" / volume.replace(":", "/")

    def write(self, site, volume, text):
        self.disk(site, volume).mkdir(parents=True, exist_ok=True)
        (self.disk(site, volume) / "snapshots").touch()
        (self.disk(site, volume) / "data").write_text(text + "\n", encoding="utf-8")

    def read(self, site, volume):
        return (self.disk(site, volume) / "data").read_text(encoding="utf-8").strip()

    def command(self, site, *words):
        subprocess.run(list(map(str, words)), env=self.environment | {"SITE": site}, check=True, timeout=60)

    def sync_backups(self):
        shutil.copytree(self.root / "backups/source", self.root / "backups/from", dirs_exist_ok=True)

    def start(self, *words, **variables):
        # A test run in the background ignores Ctrl+C, and the script would inherit that.
        command = ["env", "--default-signal=INT", need_tool("bash"), self.root / "standby.sh", *map(str, words)]
        pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
        return subprocess.Popen(
            command, env=self.environment | variables, encoding="utf-8", start_new_session=True, **pipes
        )

    def run(self, *words, answer="pve-s1\n", **variables):
        """Run an action, and return its error messages. It must fail if there are any, and only then."""
        with self.start(*words, **variables) as process:
            self.output, errors = process.communicate(answer, timeout=300)
        assert bool(process.returncode) == bool(errors), errors
        assert not re.search(r"standby\.sh: line|unbound", errors), errors
        return errors

    def inject(self, *patterns):
        """Make the calls fail that match a pattern such as ``source qm start``; without one, none."""
        (self.root / "faults").write_text("".join(f"^{pattern}\n" for pattern in patterns), encoding="utf-8")

    def fail_tasks(self, *patterns):
        """Make the tasks fail whose calls match a pattern. The calls themselves succeed."""
        (self.root / "failing-tasks").write_text("".join(f"^{pattern}\n" for pattern in patterns), encoding="utf-8")

    def add_to_ha(self, id=100):
        """Let HA manage a guest at both sites. The script's pauses take no time, because they do not drive the mock."""
        for site in ("source", "standby"):
            (self.root / site / f"ha-{id}").touch()
        (self.root / "bin/sleep").write_text('#!/bin/sh\n[ "$1" = 2 ] || /bin/sleep "$1"\n', encoding="utf-8")
        (self.root / "bin/sleep").chmod(0o755)
        self.environment["WAIT_SECONDS"] = "1800"

    def hook(self, code):
        """Run shell code before each mock command, which is described in ``$call``."""
        (self.root / "hook").write_text(code, encoding="utf-8")

    def cut_line(self):
        (self.root / "line-down").touch()

    def mend_line(self):
        (self.root / "line-down").unlink()

    def running(self, id=100):
        return sorted(path.parent.name for path in self.root.glob(f"*/running-{id}"))

    @property
    def calls(self):
        return (self.root / "calls").read_text(encoding="utf-8")


def next_second():
    """Wait until a snapshot or backup gets another name."""
    time.sleep(1.01 - time.time() % 1)
