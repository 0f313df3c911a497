"""Run Debian's Corosync with a handover's ``corosync.conf``, each machine in network namespaces that this makes.

Run as a script inside ``unshare``, so that all of it ends with the script. It reads a case as JSON, and prints the
nodes that have quorum after the failure.
"""

import json
import re
import subprocess
import sys
import time
from pathlib import Path

SETTLE_SECONDS = 12  # longer than Corosync takes to notice a failure: token and consensus time out after about 9 s
STABLE_SECONDS = 3
TIMEOUT_SECONDS = 90
QNETD = "qdevice"


def run(*command, check=True):
    return subprocess.run(list(map(str, command)), capture_output=True, encoding="utf-8", check=check)


class Machine:
    """A process that holds a network and a mount namespace, with a cable to each bridge."""

    def __init__(self, name, addresses):
        self.name = name
        self.addresses = addresses
        self._daemons = []
        mounts = "; ".join(f"mount -t tmpfs none {folder}" for folder in ("/run", "/var/lib", "/dev/shm"))
        folders = "/run/corosync-qdevice /run/corosync-qnetd /var/lib/corosync"
        script = f"set -e; {mounts}; mkdir {folders}; echo ready; exec sleep infinity"
        self._holder = subprocess.Popen(["unshare", "-mn", "sh", "-c", script], stdout=subprocess.PIPE)
        assert self._holder.stdout.readline() == b"ready\n"
        self._enter = ["nsenter", "-t", str(self._holder.pid), "-m", "-n"]
        self.run("ip", "link", "set", "lo", "up")
        for link, address in addresses.items():
            cable = self.cable(link)
            run("ip", "link", "add", cable, "type", "veth", "peer", f"link{link}", "netns", self._holder.pid)
            run("ip", "link", "set", cable, "master", f"bridge{link}", "up")
            self.run("ip", "address", "add", f"{address}/32", "dev", f"link{link}")
            self.run("ip", "link", "set", f"link{link}", "up")

    def cable(self, link):
        return f"cable{self._holder.pid}-{link}"

    def run(self, *command, check=True):
        return run(*self._enter, *command, check=check)

    def start(self, *command):
        self._daemons.append(subprocess.Popen([*self._enter, *map(str, command)], stdout=sys.stderr))

    def cut(self, link):
        """Cut a cable silently: the machine's own port stays up."""
        run("ip", "link", "set", self.cable(link), "nomaster")

    def power_off(self):
        for link in self.addresses:
            self.cut(link)
        for daemon in self._daemons:
            daemon.kill()

    def status(self):
        assert all(daemon.poll() is None for daemon in self._daemons), f"a daemon on {self.name} has ended"
        return self.run("corosync-quorumtool", "-s", check=False).stdout


def adapted(conf):
    """Return the file without what a test machine cannot give it: certificates, real-time priority and cgroups.

    Encryption is off too, because an unpacked Corosync does not find its plugin.
    """
    conf = conf.replace("tls: on", "tls: off").replace("secauth: on", "crypto_cipher: none\ncrypto_hash: none")
    return f"{conf}\nsystem {{\nsched_rr: no\nmove_to_root_cgroup: no\n}}\nlogging {{\nto_syslog: no\n}}\n"


def build_machines(conf):
    for link in (0, 1):
        run("ip", "link", "add", f"bridge{link}", "type", "bridge")
        run("ip", "link", "set", f"bridge{link}", "up")
    nodes = re.findall(r"name: (\S+)\s+nodeid.*?ring0_addr: (\S+)\s+ring1_addr: (\S+)", conf, re.DOTALL)
    machines = [Machine(name, {0: first, 1: second}) for name, first, second in nodes]
    machines += [Machine(QNETD, {1: host}) for host in re.findall(r"host: (\S+)", conf)]
    for machine in machines:
        for other in machines:
            for link in machine.addresses.keys() & other.addresses.keys():
                if other is not machine:
                    machine.run("ip", "route", "add", other.addresses[link], "dev", f"link{link}")
    return {machine.name: machine for machine in machines}


def wait_for(condition, seconds=0):
    """Wait until a condition has held for some seconds, or for the timeout; return whether it did."""
    started = since = time.monotonic()
    while time.monotonic() - started < TIMEOUT_SECONDS:
        if not condition():
            since = time.monotonic()
        elif time.monotonic() - since >= seconds:
            return True
        time.sleep(0.5)
    return False


def quorate(nodes):
    return sorted(node.name for node in nodes if re.search(r"Quorate:\s+Yes", node.status()))


def main(folder, case):
    conf = folder / "corosync.conf"
    conf.write_text(adapted(case["conf"]), encoding="utf-8")
    machines = build_machines(case["conf"])
    nodes = [machine for name, machine in machines.items() if name != QNETD]
    for node in nodes:
        node.start("corosync", "-f", "-c", conf)
    if QNETD in machines:
        machines[QNETD].start("corosync-qnetd", "-f", "-s", "off")
        # As in a real setup, the cluster forms first. Corosync can abort if a QDevice registers while a node joins.
        all_nodes = re.compile(rf"Nodes:\s+{len(nodes)}\b")
        assert wait_for(lambda: all(all_nodes.search(node.status()) for node in nodes), 1), "the nodes did not join"
        for node in nodes:
            node.start("corosync-qdevice", "-f")
    all_votes = re.compile(rf"Total votes:\s+{len(machines)}\b")
    assert wait_for(lambda: all(all_votes.search(node.status()) for node in nodes), 1), "the cluster did not form"
    for name in case["off"]:
        machines[name].power_off()
    for name, link in case["cut"]:
        machines[name].cut(link)
    time.sleep(SETTLE_SECONDS)
    running = [node for node in nodes if node.name not in case["off"]]
    # A busy machine can take longer. Any other result than the expected one is reported after the timeout.
    wait_for(lambda: quorate(running) == case["expected"], STABLE_SECONDS)
    print(json.dumps(quorate(running)))


if __name__ == "__main__":
    main(Path(sys.argv[1]), json.load(sys.stdin))
