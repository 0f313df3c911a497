"""Runbook steps that extend storage which is in use. Their commands select only empty drives."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.handover.documents.ceph import (
    MESH_GUIDE,
    balancer_steps,
    ceph_repository,
    erasure_notes,
    pool_create_commands,
    pool_rule_command,
)
from wizard.handover.documents.drives import (
    bought_drives,
    describe_drives,
    osd_commands,
    zpool_add_commands,
    zpool_commands,
)
from wizard.handover.documents.multipath import manual_multipath_step
from wizard.handover.documents.steps import RunbookStep, StepAction, StepWarning, prompt_command, run_on, run_on_each
from wizard.handover.documents.storage import BLOCK_PROTOCOLS, storage_access_actions, zfs_entry_command
from wizard.model.delivery.handover import HandoverPlan, Installation, Machine, Pool
from wizard.model.parts.node_group import PoolLayout
from wizard.model.values.text import Text

_POOL = '"$POOL"'
_NEW_NODES_ONLY = Text(
    "If a storage entry is restricted to certain nodes, add the new ones under Datacenter > Storage."
)


def storage_growth_steps(cluster: Installation, plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps that add drives and nodes to a running cluster's storage."""
    storage = cluster.design.storage
    new_nodes = [node for node in cluster.nodes if not node.running]
    if storage.kind == "external" or not storage.specified:
        array = cluster.hardware.array if cluster.hardware else None
        yield from _raid_growth_steps(array.pools if array else ())
        yield from _attachment_steps(cluster, new_nodes) if new_nodes else ()
    elif storage.is_ceph:
        yield from [_install_ceph_step(cluster, new_nodes, plan)] if new_nodes else ()
        for pool in (pool for pool in cluster.pools if not pool.held.shares_drives):
            yield from _osd_growth_steps(pool, cluster)
        yield from (_erasure_pool_step(pool, cluster) for pool in cluster.pools if pool.held.erasure)
        has_new_drives = any(_added_drives(cluster.nodes, pool) for pool in cluster.pools)
        yield from balancer_steps(cluster) if has_new_drives else ()
    elif storage.kind == "zfs":
        for pool in cluster.pools:
            yield from _zfs_growth_steps(pool, cluster, plan)
    else:
        yield from _raid_growth_steps([pool for node in cluster.nodes if node.group for pool in node.group.pools])


def _added_drives(machines: Sequence[Machine], pool: Pool) -> list[tuple[Machine, PoolLayout]]:
    layouts = ((machine, bought_drives(layout) if machine.running else layout) for machine, layout in pool.on(machines))
    return [(machine, layout) for machine, layout in layouts if layout.components]


def _is_new(pool: Pool, cluster: Installation) -> bool:
    return not any(drives.owned for _, layout in pool.on(cluster.nodes) for drives in layout.drives)


def _insert_instructions(added: Sequence[tuple[Machine, PoolLayout]]) -> Iterator[Text]:
    for machine, layout in added:
        if machine.running:
            yield Text("Insert into {name}: {drives}.", name=machine.name, drives=describe_drives(layout.components))


def _raid_growth_steps(pools: Sequence[PoolLayout]) -> Iterator[RunbookStep]:
    for pool in pools:
        if added := bought_drives(pool).components:
            instructions = Text(
                "Insert {drives}. Expand the RAID set to {layout} with {n:drive|drives} as described in the "
                "manufacturer’s manual, then enlarge the volume and the storage on it.",
                drives=describe_drives(added),
                layout=pool.layout.upper(),
                n=pool.drive_count,
            )
            warning = Text("Do not create or initialise the existing RAID set again: that destroys its data.")
            yield RunbookStep(
                Text("Expand the RAID set"),
                [StepWarning(warning), instructions],
                Text("The RAID set reports no faults, and Proxmox VE shows the larger storage."),
            )


def _attachment_steps(cluster: Installation, nodes: Sequence[Machine]) -> Iterator[RunbookStep]:
    instructions = Text(
        "Give the new nodes the same access to the storage as the existing ones. Do not create or format any volume: "
        "the nodes receive the storage entries from the cluster."
    )
    yield RunbookStep(
        Text("Connect the new nodes to the storage"),
        [instructions, *storage_access_actions(cluster, nodes), _NEW_NODES_ONLY],
        Text("It reports no faults and lists every node as allowed."),
    )
    if cluster.design.storage.layout in BLOCK_PROTOCOLS:
        yield manual_multipath_step(cluster, nodes)


def _install_ceph_step(cluster: Installation, nodes: Sequence[Machine], plan: HandoverPlan) -> RunbookStep:
    install = f'pveceph install --repository {ceph_repository(plan)} --version "$CEPH_RELEASE"'
    actions: list[StepAction] = [
        Text("CEPH_RELEASE is the name that “ceph versions” shows on an existing node, such as squid."),
        run_on(nodes, prompt_command("CEPH_RELEASE"), install),
        Text(
            "The design has {n:monitor|monitors}. If the cluster has fewer, run “pveceph mon create” on a new node.",
            n=cluster.design.quorum.monitors,
        ),
    ]
    if any(node.leg("ceph").meshed for node in nodes):
        actions[:0] = [Text("Add the new nodes to the mesh in the same way as the existing ones."), MESH_GUIDE]
    if cluster.design.rooms or cluster.design.racks > 1:
        actions += [
            Text("Place each new node in its site or rack. LOCATION is as in “ceph osd tree”, such as rack=rack_1."),
            run_on(
                nodes,
                prompt_command("LOCATION"),
                "ceph osd crush add-bucket $(hostname -s) host",
                'ceph osd crush move $(hostname -s) "$LOCATION"',
            ),
        ]
    return RunbookStep(
        Text("Install Ceph on the new nodes"),
        actions,
        Text("Each new node shows the status of the existing Ceph cluster."),
        [run_on(nodes, "ceph status")],
    )


def _osd_growth_steps(pool: Pool, cluster: Installation) -> Iterator[RunbookStep]:
    if not (added := _added_drives(cluster.nodes, pool)):
        return
    first = cluster.first_node
    actions = list[StepAction](_insert_instructions(added))
    if is_new := _is_new(pool, cluster):
        warning = Text(
            "First give every existing pool, including .mgr, a CRUSH rule for the device class of its current OSDs. "
            "Otherwise Ceph moves its data onto the new drives. Use a different CLASS for these."
        )
        actions.append(StepWarning(warning))
    else:
        actions.append(Text("CLASS is the device class that “ceph osd tree” shows for the pool’s existing OSDs."))
    actions.append(Text("Work on one node at a time, and wait for HEALTH_OK in between: rebalancing slows the VMs."))
    actions += run_on_each(
        ((node, (prompt_command("CLASS"), *osd_commands(layout, '"$CLASS"'))) for node, layout in added), in_turn=True
    )
    if is_new and not pool.held.erasure:
        rule = pool_rule_command(pool, cluster, '"$CLASS"')
        actions.append(run_on(first, prompt_command("CLASS"), rule, *pool_create_commands(pool)))
    expected = Text(
        "HEALTH_OK, with {n:new OSD|new OSDs} up. Keep the pool’s VM data below {usable:size}.",
        n=sum(layout.drive_count for _, layout in added),
        usable=pool.held.usable_bytes,
    )
    yield RunbookStep(Text("Add OSDs"), actions, expected, [run_on(first, "ceph health", "ceph osd df tree")])


def _erasure_pool_step(pool: Pool, cluster: Installation) -> RunbookStep:
    first = cluster.first_node
    drives = '"$CLASS"'
    commands = (pool_rule_command(pool, cluster, drives), *pool_create_commands(pool, device_class=drives))
    actions: list[StepAction] = [
        Text(
            "Skip this step if the cluster already has this pool. CLASS is the device class that “ceph osd tree” shows "
            "for its OSDs. Then use “Move Storage” for the disks of the VMs that are to be erasure-coded."
        ),
        *erasure_notes([pool]),
        run_on(first, prompt_command("CLASS"), *commands),
    ]
    expected = Text("HEALTH_OK. Keep the pool’s VM data below {usable:size}.", usable=pool.held.usable_bytes)
    return RunbookStep(Text("Create the erasure-coded pool"), actions, expected, [run_on(first, "ceph df")])


def _zfs_growth_steps(pool: Pool, cluster: Installation, plan: HandoverPlan) -> Iterator[RunbookStep]:
    added = _added_drives(cluster.nodes, pool)
    if not added:
        return
    actions: list[StepAction]
    if _is_new(pool, cluster):
        actions = [
            *_insert_instructions(added),
            *run_on_each((node, zpool_commands(pool.name, layout, plan)) for node, layout in added),
            run_on(cluster.first_node, zfs_entry_command(pool.name, plan)),
        ]
    else:
        actions = list(_zfs_growth_actions(pool.on(cluster.nodes), added, plan))
        if any(not node.running for node, _ in added):
            actions.append(_NEW_NODES_ONLY)
    yield _zfs_step(actions, added)


def backup_growth_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the step that adds drives to running backup servers."""
    pools = [(server, server.group.pools[0]) for server in plan.having("backup") if server.running and server.group]
    if added := [(server, layout) for server, pool in pools if (layout := bought_drives(pool)).components]:
        yield _zfs_step(list(_zfs_growth_actions(pools, added, plan)), added)


def _zfs_step(actions: Sequence[StepAction], added: Sequence[tuple[Machine, PoolLayout]]) -> RunbookStep:
    check = run_on((machine for machine, _ in added), "zpool status")
    return RunbookStep(Text("Add the drives to ZFS"), actions, Text("The pool is ONLINE with the new drives."), [check])


def _zfs_growth_actions(
    pools: Sequence[tuple[Machine, PoolLayout]], added: Sequence[tuple[Machine, PoolLayout]], plan: HandoverPlan
) -> Iterator[StepAction]:
    yield from _insert_instructions(added)
    yield Text("POOL is the name of the existing ZFS pool; “zpool status” shows it and its vdevs.")
    if any(machine.running for machine, _ in added):
        yield StepWarning(
            Text("A vdev may be impossible to remove again. If ZFS reports a different redundancy, stop; never use -f.")
        )
    scripts = []
    sizes = {machine.name: pool.drive_count for machine, pool in pools}
    for machine, layout in added:
        if layout.drive_count == sizes[machine.name]:
            scripts.append((machine, (prompt_command("POOL"), *zpool_commands(_POOL, layout, plan))))
        elif layout.drive_count % layout.width == 0:
            scripts.append((machine, (prompt_command("POOL"), *zpool_add_commands(_POOL, layout, plan))))
        else:
            yield StepWarning(
                Text(
                    "On {name}, the new drives do not form whole vdevs ({layout}, {n:drive|drives} each). The offered "
                    "capacity may require rebuilding the pool, which destroys its data: back up, verify and move all "
                    "VMs first.",
                    name=machine.name,
                    layout=layout.layout,
                    n=layout.width,
                )
            )
    yield from run_on_each(scripts)
