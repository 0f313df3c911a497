"""Plan a cluster's pools and backup targets, and each guest's ID, node and replicas."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.engine.drill.guests import Seating
from wizard.engine.drill.plant import Plant
from wizard.model.backup import BackupDesign
from wizard.model.handover import Guest, Installation, Machine, Pool, Target
from wizard.model.project import GuestGroup


def pools(cluster: Installation) -> Iterator[Pool]:
    """Yield the pools. In a node's drive list, a pool's metadata drives follow its data drives."""
    storage = cluster.design.storage
    drives = [one for one in cluster.nodes[0].drives if one.use != "boot"]
    for held in storage.pools or (storage,):
        own = drives.pop(0) if drives else None
        special = drives.pop(0) if drives and drives[0].use == "special" else None
        name = "local-zfs" if held.kind == "single-disk" else "bulk" if held.medium == "disk" else "guests"
        yield Pool(name, held, own, special)


def targets(cluster: Installation, servers: Sequence[Machine], backup: BackupDesign | None) -> Iterator[Target]:
    """Yield a cluster's backup targets: the first location and, with two-way sync, the second for its guests."""
    if backup is None or not servers:
        return
    first, second = servers[: backup.side_by_side], servers[backup.side_by_side :]
    sites = {node.site for node in cluster.nodes}
    ways = [(first, second)]
    if backup.offsite == "two-way" and second and second[0].site in sites - {None}:
        ways = [*(ways if len(sites) > 1 else ()), (second, first)]
    for way, (near, far) in enumerate(ways):
        for number, server in enumerate(near):
            for domain in range(1, backup.domains + 1):
                name = f"pbs{servers.index(server) + 1}" + f"-{domain}" * (backup.domains > 1)
                yield Target(name, server, f"store{domain}", cluster.name + "_2" * way, far[number] if far else None)


def with_guests(cluster: Installation, whole: Plant, first: int) -> Installation:
    """Return the cluster with its guests, numbered in project order and placed as in the failure drill."""
    sites, home = {site.name for site in whole.answers.sites}, whole.answers.headquarters.name
    own = (one for one in whole.groups if cluster.site in (None, one.site if one.site in sites else home))
    groups = dict(enumerate((group for group in own for _ in range(group.count)), first))
    # The drill identifies guests by name, but names need not be unique, so use the IDs as names.
    single = tuple(one.model_copy(update={"name": str(number), "count": 1}) for number, one in groups.items())
    seating = Seating(replace(whole, design=cluster.design, groups=single))
    names, stored, guests = dict(zip(groups, _names(list(groups.values())), strict=True)), Counter[str](), []
    for node in cluster.nodes:
        takers = _takers(node, cluster, seating)
        for lot, number in ((one, int(name)) for one in seating.homes[node.device] for name in one.names):
            nodes = (node, *_replicas(node, takers.get(number), cluster, stored))
            target = _target(node, cluster, stored)
            for holder in (*nodes[1:], *([target.server] if target else ())):
                stored[holder.name] += groups[number].disk
            pool = cluster.pools[lot.pool].name
            guests.append(
                Guest(number, names[number], groups[number], nodes, pool, lot.ha, target.name if target else "")
            )
    return replace(cluster, guests=tuple(sorted(guests, key=lambda one: one.id)))


def _names(guests: Sequence[GuestGroup]) -> Iterator[str]:
    every, seen = Counter(one.name for one in guests), Counter[str]()
    for one in guests:
        seen[one.name] += 1
        yield (one.name or "VM") + f" {seen[one.name]}" * (every[one.name] > 1)


def _takers(node: Machine, cluster: Installation, seating: Seating) -> dict[int, str]:
    """Return the failover node of each guest on ``node`` if ZFS replicas have to be placed there."""
    if cluster.design.storage.kind != "zfs":
        return {}
    lost = frozenset([node.device])
    fates = seating.fates(lost, (frozenset(seating.homes) - lost,) * len(cluster.pools))
    return {int(name): device for device, lot in fates.moved for name in lot.names}


def _replicas(node: Machine, taker: str | None, cluster: Installation, stored: Counter[str]) -> list[Machine]:
    storage = cluster.design.storage
    others = [one for one in cluster.nodes if one is not node] if storage.kind == "zfs" else []
    return sorted(others, key=lambda one: (one.device != taker, stored[one.name]))[: storage.copies - 1]


def _target(node: Machine, cluster: Installation, stored: Counter[str]) -> Target | None:
    return min(cluster.targets, key=lambda one: (one.server.site != node.site, stored[one.server.name]), default=None)
