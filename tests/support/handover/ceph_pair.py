"""Two Ceph clusters on loopback that mirror the pool ``guests`` to each other.

Each has a monitor, a manager, an OSD in memory and a mirror daemon. These are child processes: no service is started,
and only a temporary folder is written.
"""

import os
import signal
import socket
import subprocess
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.heavy_tools import need_tool

POOL = "guests"
_TOOLS = ("ceph", "rbd", "ceph-mon", "ceph-mgr", "ceph-osd", "rbd-mirror", "monmaptool")
_CONFIG = """\
[global]
fsid = {fsid}
mon_host = [v2:127.0.0.1:{port}]
public_addr = 127.0.0.1
cluster_addr = 127.0.0.1
ms_bind_msgr1 = false
run_dir = {folder}
crash_dir = {folder}
log_file = {folder}/$name.log
mon_cluster_log_file = /dev/null
admin_socket =
keyring = {folder}/keyring
mon_data = {folder}/mon
mon_data_avail_crit = 0
mgr_data = {folder}
mgr_initial_modules = iostat
mgr_module_path = {folder}/no-modules
mgr_stats_period = 1
mgr_tick_period = 1
paxos_propose_interval = 0.05
osd_data = {folder}/osd
osd_objectstore = memstore
osd_crush_chooseleaf_type = 0
osd_pool_default_size = 1
osd_pool_default_pg_autoscale_mode = off
# A lease of one hour outlasts a freeze. A lone OSD whose lease has expired can stay "laggy" and answer no more.
osd_pool_default_read_lease_ratio = 180
osd_class_load_list = *
osd_class_default_list = *
rbd_mirror_image_state_check_interval = 1
rbd_mirror_pool_replayers_refresh_interval = 1
rbd_mirror_journal_poll_age = 0.5
rbd_mirror_journal_commit_age = 0.5
rbd_journal_commit_age = 0.5
[mon]
public_addr = v2:127.0.0.1:{port}
"""
_CAPS = ("--cap", "mon", "allow *", "--cap", "osd", "allow *", "--cap", "mgr", "allow *")


def wait_for(condition, seconds=120, pause=0.2):
    """Return the first true result of a function."""
    end = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < end, f"timed out: {condition}"
        time.sleep(pause)
    return result


def _free_port():
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return listener.getsockname()[1]


class Cluster:
    def __init__(self, name, folder):
        self.name = name
        self.folder = folder
        self.config = folder / "ceph.conf"
        self._environment = {**os.environ, "CEPH_CONF": str(self.config)}
        self._daemons = {}

    def print_logs(self):
        """Print the end of each daemon's log."""
        for log in sorted(self.folder.glob("*.log")):
            lines = log.read_text(encoding="utf-8", errors="replace").splitlines()
            print(f"--- {self.name}: {log.name}", *lines[-40:], sep="\n")

    def run(self, *command, stdin=b"", check=True):
        command = list(map(str, command))
        result = subprocess.run(
            command, env=self._environment, input=stdin, capture_output=True, timeout=120, check=False
        )
        assert result.returncode == 0 or not check, (command, result.stderr)
        return result.stdout

    def rbd(self, *arguments, **options):
        return self.run("rbd", *arguments, **options).decode()

    def _start(self, program, *arguments):
        output = subprocess.DEVNULL
        command = [program, "-f", *arguments]
        self._daemons[program] = subprocess.Popen(command, env=self._environment, stdout=output, stderr=output)

    def create(self):
        fsid = uuid.uuid4()
        osd = uuid.uuid4()
        port = _free_port()
        keyring = self.folder / "keyring"
        monitors = self.folder / "monmap"
        (self.folder / "osd").mkdir(parents=True)
        (self.folder / "no-modules").mkdir()
        self.config.write_text(_CONFIG.format(fsid=fsid, port=port, folder=self.folder), encoding="utf-8")
        self.run("ceph-authtool", "--create-keyring", keyring)
        for user in ("mon.", "mgr.a", "osd.0", "client.admin"):
            self.run("ceph-authtool", keyring, "--gen-key", "--name", user, *_CAPS)
        self.run("monmaptool", "--create", "--fsid", fsid, "--addv", "a", f"[v2:127.0.0.1:{port}]", monitors)
        self.run("ceph-mon", "--mkfs", "--id", "a", "--monmap", monitors, "--keyring", keyring)
        self._start("ceph-mon", "--id", "a")
        self._start("ceph-mgr", "--id", "a")
        self.run("ceph", "osd", "create", osd)
        self.run("ceph-osd", "--mkfs", "--id", "0", "--osd-uuid", osd)
        self._start("ceph-osd", "--id", "0")
        self.run("ceph", "osd", "pool", "create", POOL, 2)
        self.rbd("pool", "init", POOL)
        self.rbd("mirror", "pool", "enable", POOL, "image")

    def start_mirroring(self, *options):
        self._start("rbd-mirror", *options)

    def stop_mirroring(self):
        if daemon := self._daemons.pop("rbd-mirror", None):
            daemon.kill()
            daemon.wait()

    @property
    def mirror_pid(self):
        return self._daemons["rbd-mirror"].pid

    def freeze(self):
        """Make the cluster silent, as if its line were cut."""
        self._signal(signal.SIGSTOP)

    def thaw(self):
        self._signal(signal.SIGCONT)

    def _signal(self, number):
        for daemon in self._daemons.values():
            daemon.send_signal(number)

    def destroy(self):
        self._signal(signal.SIGKILL)
        for daemon in self._daemons.values():
            daemon.wait()


@contextmanager
def mirrored_clusters():
    """Yield the source and the standby cluster, or skip the test if Ceph is not installed."""
    for tool in _TOOLS:
        need_tool(tool)
    with TemporaryDirectory(prefix="ceph") as folder:
        source, standby = clusters = [Cluster(name, Path(folder, name)) for name in ("source", "standby")]
        try:
            with ThreadPoolExecutor() as pool:
                list(pool.map(Cluster.create, clusters))
            bootstrap = ("mirror", "pool", "peer", "bootstrap")
            token = source.run("rbd", *bootstrap, "create", "--site-name", source.name, POOL)
            standby.rbd(
                *bootstrap, "import", "--site-name", standby.name, "--direction", "rx-tx", POOL, "-", stdin=token
            )
            for cluster in clusters:
                cluster.start_mirroring()
            yield source, standby
        except BaseException:
            for cluster in clusters:
                cluster.print_logs()
            raise
        finally:
            for cluster in clusters:
                cluster.destroy()
