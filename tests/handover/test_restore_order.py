"""The generated ``standby.sh`` restores the VMs within the promised time, with any number of backup servers."""

import re
from collections import Counter, deque
from fractions import Fraction
from math import ceil

import pytest

from tests.support.engine import sites
from tests.support.handover.designs import size_and_offer
from tests.support.handover.two_sites import TwoSites
from wizard.engine.drill.restore_order import Restore, order_restores
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.values.text import ENGLISH

FOLDER = "clusters/pve-s1"


def file_servers(count, *others, gbps=1, **fields):
    """Return large and small VMs without growth, so that the promise is for the VMs that the script lists."""
    groups = [
        sites.servers(9, name="App", memory="192 GiB", disk="900 GiB"),
        sites.servers(count, name="Files", memory="128 GiB", disk="9000 GiB"),
        *others,
    ]
    return sites.standby(gbps=gbps, workload={"groups": groups, "growth_percent_per_year": 0}, **fields)


VIDEO = sites.servers(2, name="Video", disk="2000 GiB", backup=False)
STOPPED = sites.servers(2, name="Archive", disk="3000 GiB", disks_only=True)
TEST = sites.servers(3, name="Test", disk="4000 GiB", standby=False)
CASES = {
    "one server": (lambda: file_servers(4), 1),
    "two servers": (lambda: file_servers(13), 2),
    "three servers": (lambda: file_servers(22, gbps=2), 3),
    "VMs that are stopped or left out": (lambda: file_servers(13, VIDEO, STOPPED, TEST), 2),
}


def replay_takeover(root, plan, files):
    """Run the takeover on every node; return the storage and VM ID of each node's restores in their order."""
    (failover,) = plan.failovers
    mocks = TwoSites(root, files[f"{FOLDER}/standby.sh"])
    storages = re.findall(r"pvesm add pbs (from-\S+)", files["runbook.md"])
    (root / "standby/storage.cfg").write_text("".join(f"pbs: {name}\n" for name in storages), encoding="utf-8")
    (root / "standby.txt").write_text(files[f"{FOLDER}/standby.txt"], encoding="utf-8")
    jobs = {guest.id: guest.target for guest in failover.source.guests if guest.target}
    for guest_id, job in jobs.items():
        volume = f"guests:vm-{guest_id}-disk-0"
        settings = f"name: guest{guest_id}\nscsi0: {volume}\n"
        backup = root / f"backups/from/vm/{guest_id}/2026-01-01T00:00:00Z"
        backup.mkdir(parents=True)
        for path in (backup / "settings", backup / volume, root / f"{guest_id}.conf"):
            path.write_text(settings, encoding="utf-8")
        (root / f"holds-{guest_id}-from-pve-s1.{job}").touch()
    # A storage lists only the VMs of its own backup job.
    mocks.hook('[[ "$program $1" != "pvesm list" || -e $ROOT/holds-$4-$2 ]] || exit 0')
    mocks.cut_line()
    restores = []
    for node in failover.target.nodes:
        earlier_calls = len(mocks.calls)
        assert mocks.run("take-over", NODE=node.name) == ""
        found = re.findall(r"qmrestore from-pve-s1\.(\w+):\S+ (\d+)", mocks.calls[earlier_calls:])
        restores.append([(storage, int(guest_id)) for storage, guest_id in found])
    return restores


def restore_rates(design):
    """Return the rate of one backup server and the write rate of the standby nodes [bytes/s]."""
    restores = (entry for entry in design.calculations if entry.key.startswith("standby.restore_minutes"))
    given = {name: value for entry in restores for name, value in entry.inputs.items()}
    link = Fraction(given["gbps"] * given["giga"], given["bits"]) * given["link_share"]
    return min(link, given["rate"], given["drives"] * given["chunks"]), given["target"]


def takeover_minutes(plan, restores):
    """Time the nodes' restores. The readers of a server share its rate, and all share the nodes' write rate."""
    (failover,) = plan.failovers
    server_rate, write_rate = restore_rates(plan.offer.design)
    server_of = {target.name: target.copy.name for target in failover.source.targets}
    left = {guest.id: Fraction(guest.group.disk) for guest in failover.guests}
    queues = [deque((server_of[storage], guest_id) for storage, guest_id in rows) for rows in restores]
    seconds = 0
    while active := [queue[0] for queue in queues if queue]:
        readers = Counter(server for server, _ in active)
        per_server = min(Fraction(server_rate), Fraction(write_rate, len(readers)))
        rates = {guest_id: per_server / readers[server] for server, guest_id in active}
        step = min(left[guest_id] / rate for guest_id, rate in rates.items())
        seconds += step
        for queue in filter(None, queues):
            _, guest_id = queue[0]
            left[guest_id] -= step * rates[guest_id]
            if not left[guest_id]:
                queue.popleft()
    return ceil(plan.rules("standby.decision_minutes") + seconds / 60)


@pytest.mark.slow
@pytest.mark.posix
@pytest.mark.parametrize("case", CASES)
def test_the_takeover_takes_the_promised_time(case, tmp_path):
    make_project, servers = CASES[case]
    plan = build_handover_plan(size_and_offer(make_project()), {}, bundled_sizer())
    design = plan.offer.design
    (failover,) = plan.failovers
    assert (design.standby.method, len(failover.source.targets)) == ("backup-sync", servers)
    assert len(failover.target.nodes) >= servers
    files = handover_text_files(plan, ENGLISH)
    restores = replay_takeover(tmp_path, plan, files)
    minutes = takeover_minutes(plan, restores)
    # The promise is rounded up once for each number of busy servers.
    assert 0 <= design.recovery.site_rto_minutes - minutes < servers
    covered = [guest for guest in failover.source.guests if guest.group.backup and guest.group.standby]
    restored = sorted((guest_id, storage) for rows in restores for storage, guest_id in rows)
    assert restored == [(guest.id, guest.target) for guest in covered]
    assert ("The rows of standby.txt are ordered" in files["runbook.md"]) == (servers > 1)


@pytest.mark.slow
def test_an_rto_that_idle_servers_would_miss_gets_faster_hardware():
    usual = size_and_offer(file_servers(13)).design
    rto = int(usual.recovery.site_rto_minutes) - 1
    design = size_and_offer(file_servers(13, availability={"site_rto_minutes": rto})).design
    assert (design.standby.method, design.blockers) == ("backup-sync", ())
    assert design.recovery.site_rto_minutes <= rto


def test_two_nodes_begin_with_different_servers():
    restores = [Restore(100, "a", 0, 10), Restore(101, "b", 0, 10), Restore(102, "a", 1, 10), Restore(103, "b", 1, 10)]
    order = order_restores(restores)
    assert [restore.guest_id for restore in order.restores] == [100, 103, 102, 101]
    assert order.bytes_by_busy_servers == {2: 40}


def test_a_large_vm_is_finished_by_one_server():
    order = order_restores([Restore(100, "a", 0, 50), Restore(101, "b", 1, 10)])
    assert order.bytes_by_busy_servers == {2: 20, 1: 40}
