"""Plan a cluster's pools and backup targets, and each guest's node and replicas."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.compute.restart.planning import find_failed_restart
from wizard.engine.drill.cluster_model import ClusterModel
from wizard.engine.drill.guests import GuestPlacement, pool_index_lookup
from wizard.engine.requirements.erasure import is_coded
from wizard.engine.storage.ceph_settings import with_ceph_settings
from wizard.model.delivery.handover import ERASURE_SUFFIX, Guest, Installation, Machine, Pool, Target
from wizard.model.inputs.workload import GuestGroup
from wizard.model.results.backup import BackupDesign
from wizard.model.values.rulebook import Rulebook

_INSTALLER_STORAGES = {"single-disk": "local-zfs", "single-lvm": "local-lvm"}


def with_storage_settings(cluster: Installation, rules: Rulebook) -> Installation:
    """Return the cluster with Ceph's settings, which a revision from an earlier version did not store."""
    storage = cluster.design.storage
    if not storage.is_ceph or storage.nearfull_ratio is not None:
        return cluster
    osds = Counter[str]()
    layouts = [node.group.pools for node in cluster.nodes if node.group]
    for layout in chain.from_iterable(layouts):
        osds[layout.medium] += layout.drive_count
    is_uniform = len({tuple(layout.sizes for layout in pools) for pools in layouts}) == 1
    storage = with_ceph_settings(storage, osds, Ledger(rules), is_uniform=is_uniform)
    return replace(cluster, design=replace(cluster.design, storage=storage))


def plan_pools(cluster: Installation) -> Iterator[Pool]:
    """Yield the pools; none if the storage is not described."""
    storage = cluster.design.storage
    if not storage.specified:
        return
    for held in storage.pools or (storage,):
        name = _INSTALLER_STORAGES.get(held.kind, "bulk" if held.medium == "disk" else "guests")
        if held.erasure:
            name += ERASURE_SUFFIX
        pool = Pool(name, held, drives=None, special=None)
        nodes_with_drives = pool.on(cluster.nodes)
        if nodes_with_drives:
            node, layout = nodes_with_drives[0]
            by_part = {drives.part: drives for drives in node.drives if drives.use != "boot"}
            special = by_part[layout.special[0].part.id] if layout.special else None
            pool = replace(pool, drives=by_part[layout.drives[0].part.id], special=special)
        yield pool


def plan_backup_targets(
    cluster: Installation, servers: Sequence[Machine], backup: BackupDesign | None
) -> Iterator[Target]:
    """Yield a cluster's backup targets: the first location and, with two-way sync, the second for its guests."""
    if backup is None or not servers:
        return
    first = servers[: backup.side_by_side]
    second = servers[backup.side_by_side :]
    sites = {node.site for node in cluster.nodes}
    directions = [(first, second)]
    # A standby cluster must be able to back up while the first location is lost.
    if (backup.offsite == "two-way" or cluster.is_standby) and second and second[0].site in sites - {None}:
        if len(sites) > 1:
            directions.append((second, first))
        else:
            directions = [(second, first)]
    for direction, (local, remote) in enumerate(directions):
        namespace = cluster.name if direction == 0 else f"{cluster.name}_2"
        for number, server in enumerate(local):
            exists = server.running and cluster.running is not None
            copy = remote[number % len(remote)] if remote else None
            for domain in range(1, backup.domains + 1):
                name = f"pbs{servers.index(server) + 1}"
                if backup.domains > 1:
                    name += f"-{domain}"
                yield Target(name, server, store=f"store{domain}", namespace=namespace, copy=copy, exists=exists)


def place_guests(cluster: Installation, model: ClusterModel, guests: Sequence[Guest]) -> Installation:
    """Return the cluster with these guests, placed as in the failure drill."""
    singles = [guest.group.model_copy(update={"name": guest.name, "count": 1, "members": ()}) for guest in guests]
    model = replace(model, groups=tuple(singles))
    running = [(guest, group) for guest, group in zip(guests, singles, strict=True) if not group.disks_only]
    plan = GuestPlacement(model, [guest.id for guest, _ in running]).plan
    by_device = {node.device: node for node in cluster.nodes}
    machines = [by_device[device] for device in model.nodes]
    pool_index = pool_index_lookup(model)
    assigner = _StorageAssigner(cluster, model)
    placed = list[Guest]()
    for home, indices in enumerate(plan.by_node):
        for index in indices:
            guest, group = running[index]
            nodes = [machines[node] for node in (home, *plan.replicas.get(index, ()))]
            guest = assigner.assign(
                guest, nodes, pool_index(group), ha=plan.cluster.vms[index].restarts and model.has_ha
            )
            tiers = (tuple(machines[node] for node in tier) for tier in plan.priorities.get(index, ()))
            placed.append(replace(guest, priorities=tuple(tiers)))
    stopped = ((guest, group) for guest, group in zip(guests, singles, strict=True) if group.disks_only)
    for guest, group in sorted(stopped, key=lambda pair: -pair[1].disk):
        pool = pool_index(group)
        placed.append(assigner.assign(guest, assigner.emptiest_nodes(guest, pool), pool, ha=False))
    failure = None if plan.unplaced or plan.cluster.has_only_small_vms else find_failed_restart(plan)
    return replace(
        cluster,
        guests=tuple(sorted(placed, key=lambda guest: guest.id)),
        unplaced=tuple(replace(running[index][0], wave=0) for index in plan.unplaced),
        relies_on_placement=bool(plan.priorities) or not plan.is_even,
        restart_warning=failure and failure.text,
    )


def place_manager(cluster: Installation, model: ClusterModel, name: str, guest_id: int) -> Installation:
    """Return the cluster with the VM of Datacenter Manager on its first node."""
    rules = model.rules
    group = GuestGroup(
        vcpus=rules.whole("fleet.manager_cores"),
        memory=rules.whole("fleet.manager_memory"),
        disk=rules.whole("fleet.manager_disk"),
    )
    manager = Guest(guest_id, name, group, (), "", False, "", proxmox_name=name)
    assigner = _StorageAssigner(cluster, model)
    nodes = assigner.emptiest_nodes(manager, 0)  # nothing is counted yet, so these are the first
    placed = assigner.assign(manager, nodes, 0, ha=model.has_ha)
    return replace(cluster, manager=placed)


class _StorageAssigner:
    """Gives guests their pool, replicas and backup target, and spreads the data evenly."""

    def __init__(self, cluster: Installation, model: ClusterModel) -> None:
        self._cluster = cluster
        self._hosts = [[node for node in cluster.nodes if node.device in devices] for devices in model.pool_nodes]
        self._is_coded = partial(is_coded, model.answers.guests, rules=model.rules)
        self._stored = Counter[str]()
        """The bytes of guest disks, replicas and backups, by machine name."""

    def emptiest_nodes(self, guest: Guest, pool: int) -> list[Machine]:
        """Return the nodes with the least data for a guest and any replicas, the first at its site if possible."""
        site = guest.group.site
        by_data = sorted(self._hosts[pool], key=lambda node: self._stored[node.name])
        home = min(by_data, key=lambda node: site not in (None, node.site))
        storage = self._cluster.design.storage
        replicas = storage.copies - 1 if storage.kind == "zfs" and storage.specified else 0
        return [home, *[node for node in by_data if node is not home][:replicas]]

    def assign(self, guest: Guest, nodes: Sequence[Machine], pool: int, *, ha: bool) -> Guest:
        """Return the guest on the first of some nodes, with replicas on the others."""
        cluster = self._cluster
        node = nodes[0]
        target = min(
            cluster.targets if guest.group.backup else (),
            key=lambda target: (target.server.site != node.site, self._stored[target.server.name]),
            default=None,
        )
        for holder in (*nodes, *([target.server] if target else ())):
            self._stored[holder.name] += guest.group.disk
        return replace(
            guest,
            nodes=tuple(nodes),
            pool=self._storage_name(guest, pool),
            ha=ha and not guest.stays_off,
            target=target.name if target else "",
        )

    def _storage_name(self, guest: Guest, pool: int) -> str:
        pools = self._cluster.pools
        if not pools:
            return ""
        chosen = pools[pool]
        if not self._is_coded(guest.group):
            return chosen.name
        shared = (other for other in pools if other.held.shares_drives and other.held.medium == chosen.held.medium)
        return next(shared, chosen).name
