"""Plan a cluster's pools and backup targets, and each guest's node and replicas."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.compute.restart.planning import find_failed_restart
from wizard.engine.drill.cluster_model import ClusterModel
from wizard.engine.drill.guest_hosts import emptiest_nodes, find_hosts
from wizard.engine.drill.restore_order import copy_server, divide_among_servers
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
            copy = remote[copy_server(number, len(remote))] if remote else None
            for domain in range(1, backup.domains + 1):
                name = f"pbs{servers.index(server) + 1}"
                if backup.domains > 1:
                    name += f"-{domain}"
                yield Target(name, server, store=f"store{domain}", namespace=namespace, copy=copy, exists=exists)


def place_guests(cluster: Installation, model: ClusterModel, guests: Sequence[Guest]) -> Installation:
    """Return the cluster with these guests, placed as in the failure drill."""
    singles = {
        guest.id: guest.group.model_copy(update={"name": guest.name, "count": 1, "members": ()}) for guest in guests
    }
    hosts = find_hosts(model, singles)
    plan = hosts.plan
    by_device = {node.device: node for node in cluster.nodes}
    machines = [by_device[device] for device in model.nodes]
    plan_indices = {guest_id: index for index, guest_id in enumerate(hosts.running)}
    placed = list[Guest]()
    for guest in sorted(guests, key=lambda guest: guest.id):
        if guest.id not in hosts.nodes:
            continue
        nodes = tuple(by_device[device] for device in hosts.nodes[guest.id])
        pool = _storage_name(cluster, model, guest.group, hosts.pools[guest.id])
        ha = False
        priorities: tuple[tuple[Machine, ...], ...] = ()
        if (index := plan_indices.get(guest.id)) is not None:
            ha = plan.cluster.vms[index].restarts and model.has_ha and not guest.stays_off
            priorities = tuple(tuple(machines[node] for node in tier) for tier in plan.priorities.get(index, ()))
        placed.append(replace(guest, nodes=nodes, pool=pool, ha=ha, priorities=priorities))
    by_id = {guest.id: guest for guest in guests}
    failure = None if plan.unplaced or plan.cluster.has_only_small_vms else find_failed_restart(plan)
    return replace(
        cluster,
        guests=_with_backup_targets(cluster, model, placed),
        unplaced=tuple(replace(by_id[hosts.running[index]], wave=0) for index in plan.unplaced),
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
    by_device = {node.device: node for node in cluster.nodes}
    nodes = tuple(by_device[device] for device in emptiest_nodes(model, group, 0, stored=Counter()))
    pool = _storage_name(cluster, model, group, 0)
    manager = Guest(guest_id, name, group, nodes, pool, model.has_ha, "", proxmox_name=name)
    (manager,) = _with_backup_targets(cluster, model, [manager])
    return replace(cluster, manager=manager)


def _with_backup_targets(cluster: Installation, model: ClusterModel, guests: Sequence[Guest]) -> tuple[Guest, ...]:
    """Return placed guests divided among the backup servers in their node's room, or else among all."""
    first_targets: dict[str, Target] = {}
    for target in cluster.targets:
        first_targets.setdefault(target.server.name, target)
    groups_by_targets: dict[tuple[str, ...], dict[int, GuestGroup]] = {}
    for guest in guests:
        nearby = [target for target in first_targets.values() if target.server.site == guest.nodes[0].site]
        if names := tuple(target.name for target in nearby or first_targets.values()):
            groups_by_targets.setdefault(names, {})[guest.id] = guest.group
    chosen = {}
    for names, groups in groups_by_targets.items():
        for guest_id, server in divide_among_servers(groups, len(names), model).items():
            chosen[guest_id] = names[server]
    return tuple(replace(guest, target=chosen.get(guest.id, "")) for guest in guests)


def _storage_name(cluster: Installation, model: ClusterModel, group: GuestGroup, pool: int) -> str:
    pools = cluster.pools
    if not pools:
        return ""
    chosen = pools[pool]
    if not is_coded(model.answers.guests, group, rules=model.rules):
        return chosen.name
    shared = (other for other in pools if other.held.shares_drives and other.held.medium == chosen.held.medium)
    return next(shared, chosen).name
