"""Runbook steps for guest storage: ZFS, a RAID set, or a multipath storage system."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from wizard.handover.documents.ceph import ceph_steps
from wizard.handover.documents.drives import zpool_commands
from wizard.handover.documents.multipath import cluster_multipath_step, iscsi_entry_actions
from wizard.handover.documents.steps import (
    HANDOVER_DIR,
    RunbookStep,
    RunbookTable,
    StepAction,
    StepWarning,
    join_machine_names,
    prompt_command,
    run_on,
    run_on_each,
)
from wizard.model.delivery.handover import HandoverPlan, Installation, Machine, Pool
from wizard.model.labels.names import join_texts
from wizard.model.results.pools import UNSPECIFIED_STORAGE_NOTICE
from wizard.model.values.text import Text

_CONTENT_OPTION = "--content images,rootdir"
_SIZE = Text("{size:size}")
BLOCK_PROTOCOLS = ("iscsi", "fc", "sas")


def storage_steps(cluster: Installation, plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps that create a storage entry for each pool."""
    storage = cluster.design.storage
    if not storage.specified:
        yield RunbookStep(
            Text("Create the VM storage"),
            [UNSPECIFIED_STORAGE_NOTICE, Text("Agree on the storage with the customer, and add it to every node.")],
            Text("Every node and storage is online."),
            [run_on(cluster.nodes, "pvesm status")],
        )
        return
    if storage.is_ceph:
        yield from ceph_steps(cluster, plan)
        return
    if storage.kind == "external":
        yield _storage_system_step(cluster, plan)
        if storage.layout in BLOCK_PROTOCOLS:
            yield cluster_multipath_step(cluster)
    actions = list(iscsi_entry_actions(cluster))
    actions += (action for pool in cluster.pools for action in _pool_actions(pool, cluster, plan))
    sizes = join_texts(
        Text("{name} ({size:size})", name=pool.name, size=pool.held.usable_bytes) for pool in cluster.pools
    )
    expected = Text(
        "Active on every node: {pools}. The size is the design limit for the combined data of all VMs.",
        pools=sizes,
    )
    yield RunbookStep(Text("Create the VM storage"), actions, expected, [run_on(cluster.nodes, "pvesm status")])


def boot_storage_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step that keeps VM disks off the boot drives of a new cluster, where the installer allows them."""
    if not cluster.pools or cluster.design.storage.is_single_drive:
        return
    lines = ["pvesm set local-zfs --disable 1"]
    if cluster.first_node.owned:  # installed by hand, with either file system
        exists = 'grep -q ": $s$" /etc/pve/storage.cfg'
        lines = ["for s in local-zfs local-lvm", f"do if {exists}; then pvesm set $s --disable 1; fi; done"]
    yield RunbookStep(
        Text("Keep VM disks off the boot drives"),
        [run_on(cluster.first_node, *lines)],
        Text("Only the VM storage is active for disk images."),
        [run_on(cluster.first_node, "pvesm status --content images")],
    )


def _blocksize_option(plan: HandoverPlan) -> str:
    return f"--blocksize {plan.rules.whole('zfs.volblocksize_kib')}k"


def zfs_entry_command(name: str, plan: HandoverPlan) -> str:
    """Return the command that adds the storage entry of a ZFS pool."""
    return f"pvesm add zfspool {name} --pool {name} --sparse 1 {_blocksize_option(plan)} {_CONTENT_OPTION}"


def _pool_actions(pool: Pool, cluster: Installation, plan: HandoverPlan) -> Iterator[StepAction]:
    first = cluster.nodes[0]
    name = pool.name
    if pool.drives is None:
        yield from _external_storage_actions(name, cluster)
    elif pool.held.kind == "single-disk":
        yield run_on(first, f"pvesm set {name} {_blocksize_option(plan)}")
    elif pool.held.kind == "single-lvm":
        yield Text(
            "The installer creates “{name}” if the file system is ext4 or XFS. Monitor both Data% and Meta%: a full "
            "thin pool stops all VMs and can damage their data.",
            name=name,
        )
        yield run_on(first, "lvs pve/data")
    elif pool.held.kind == "zfs":
        members = pool.on(cluster.nodes)
        yield from run_on_each((node, zpool_commands(name, layout, plan)) for node, layout in members)
        add_entry = zfs_entry_command(name, plan)
        if len(members) < len(cluster.nodes):
            add_entry += f" --nodes {join_machine_names(node for node, _ in members)}"
        yield run_on(first, add_entry)
    else:
        yield Text(
            "On the RAID controller, create one volume: {layout} of {name:part}, with the protected write cache "
            "enabled.",
            layout=pool.held.layout,
            name=pool.drives.text,
        )
        node = "localhost" if first.running else first.name
        yield run_on(
            first,
            f"D=$(bash {HANDOVER_DIR}/free-drives 1 any {pool.held.nominal_bytes})",
            f'pvesh create /nodes/{node}/disks/lvmthin --name {name} --device "$D" --add_storage 1',
        )


def _storage_system_step(cluster: Installation, plan: HandoverPlan) -> RunbookStep:
    design = cluster.design
    actions = list(_kept_system_actions(cluster) if cluster.attaches_kept_storage else _new_system_actions(cluster))
    if (system := design.storage_system) is not None:
        drives = join_texts(Text("{n} × {name:part}", n=drive.count, name=drive.text) for drive in system.drives)
        actions.append(
            Text(
                "The system is the {name:part} with {drives}. Hot spares per pool: {n}.",
                name=system.text,
                drives=drives,
                n=plan.rules.whole("array.spares"),
            )
        )
    if cluster.attaches_kept_storage and design.storage.layout in BLOCK_PROTOCOLS:
        actions.append(Text("Put the nodes in their own host group: they must not see any volume used by other hosts."))
    actions += storage_access_actions(cluster, cluster.nodes)
    return RunbookStep(
        Text("Prepare the storage system"), actions, Text("It reports no faults and lists every node as allowed.")
    )


def _new_system_actions(cluster: Installation) -> Iterator[StepAction]:
    yield Text(
        "On the storage system, create these empty volumes, shares or pools as described in the manufacturer’s "
        "manual, and give all nodes full access."
    )
    rows = [(pool.name, pool.held.layout, _SIZE.filled(size=pool.held.nominal_bytes)) for pool in cluster.pools]
    yield RunbookTable(((Text("Name"), 1), (Text("RAID"), 1), (Text("Size"), 1)), rows)


def _kept_system_actions(cluster: Installation) -> Iterator[StepAction]:
    yield StepWarning(
        Text(
            "This storage system may hold the VMs that are still to be moved, and other data. Do not change or reuse "
            "any existing volume. Ask how much space is free on the system itself, not inside its datastores."
        )
    )
    yield Text(
        "Create a new volume, share or pool in the free space, and give all nodes full access. It can start small and "
        "grow as old volumes are emptied. The free space must hold every VM of an old volume until that volume can "
        "be deleted; otherwise, arrange interim storage."
    )
    rows = []
    for pool in cluster.pools:
        by_wave = Counter[int]()
        for guest in (guest for guest in cluster.guests if guest.pool == pool.name):
            by_wave[guest.wave or 1] += guest.disk_bytes
        sizes = (by_wave[min(by_wave)], max(by_wave.values()), by_wave.total()) if by_wave else (0, 0, 0)
        rows.append((pool.name, *(_SIZE.filled(size=size) if size else "–" for size in sizes), ""))
    titles = (Text("Name"), Text("First wave"), Text("Largest wave"), Text("All VMs"), Text("Free space found"))
    yield RunbookTable([(title, 1) for title in titles], rows)


def volume_growth_actions(cluster: Installation) -> Iterator[StepAction]:
    """Yield the actions that enlarge the volume on a kept storage system before a wave."""
    if not cluster.attaches_kept_storage:
        return
    yield Text(
        "If the wave does not fit, enlarge the new volume, share or pool on the storage system. Delete an old volume "
        "to free space only when all its VMs have moved and a restore of them has worked: this ends the rollback."
    )
    if cluster.design.storage.layout in BLOCK_PROTOCOLS:
        yield Text("MAP is the name of the enlarged volume in “multipath -ll” on that node.")
        yield run_on(
            cluster.nodes, "rescan-scsi-bus.sh --resize", prompt_command("MAP"), 'multipathd resize map "$MAP"'
        )
        yield run_on(cluster.first_node, prompt_command("MAP"), 'pvresize "/dev/mapper/$MAP"')


def storage_access_actions(cluster: Installation, nodes: Sequence[Machine]) -> list[StepAction]:
    """Return the portal addresses and initiator names that connect the nodes and the storage system."""
    design = cluster.design
    actions: list[StepAction] = []
    portals = [
        (node.name, leg.subnet.title, ", ".join(leg.portals)) for node in nodes for leg in node.legs if leg.portals
    ]
    if portals:
        actions.append(_portal_instructions(cluster))
        actions.append(
            RunbookTable(((Text("Node"), 1), (Text("Network"), 1), (Text("Storage system addresses"), 2)), portals)
        )
    initiator_commands = {
        "iscsi": ("apt install open-iscsi && systemctl start iscsid", "grep ^Init /etc/iscsi/initiatorname.iscsi"),
        "fc": ("cat /sys/class/fc_host/host*/port_name",),
        "sas": ("sort -u /sys/class/sas_phy/*/sas_address",),
    }
    if design.storage.layout in initiator_commands:
        actions += [
            Text("Initiators for the host group and any zoning:"),
            run_on(nodes, *initiator_commands[design.storage.layout]),
        ]
    elif not cluster.keeps_storage:
        address = Text("It needs a free address in {prefix}.")
        if cluster.attaches_kept_storage:
            address = Text("It needs an address in {prefix}. Add one if necessary, but change none that is in use.")
        actions += (
            address.filled(prefix=str(leg.subnet.prefix)) for leg in nodes[0].legs if leg.subnet.network == "storage"
        )
    return actions


def _portal_instructions(cluster: Installation) -> Text:
    if cluster.keeps_storage:
        return Text("These must be the storage system’s current addresses. Do not change them on the system.")
    if cluster.attaches_kept_storage:
        return Text(
            "These must be current addresses of the storage system, or new ones for its unused ports. Never change "
            "the address of a port that is in use."
        )
    return Text(
        "Assign each address to the port that this node reaches on this network; if there are two, each controller "
        "gets one."
    )


def _external_storage_actions(name: str, cluster: Installation) -> Iterator[StepAction]:
    first = cluster.nodes[0]
    kind = cluster.design.storage.layout
    add = f"pvesm add {kind} {name} {_CONTENT_OPTION}"
    if kind in BLOCK_PROTOCOLS:
        group = f'vgcreate {name} "/dev/disk/by-id/dm-uuid-mpath-$WWID_{name}"'
        yield Text(
            "Check the WWID against that of the new volume on the storage system. If vgcreate finds partitions or "
            "offers to wipe a signature, stop: the volume contains data."
        )
        yield run_on(
            first,
            prompt_command(f"WWID_{name}"),
            group,
            f"pvesm add lvm {name} --vgname {name} --shared 1 {_CONTENT_OPTION} --snapshot-as-volume-chain 1",
        )
    elif kind == "nfs":
        yield run_on(
            first,
            prompt_command("SERVER"),
            'pvesm scan nfs "$SERVER"',
            prompt_command("EXPORT"),
            f'{add} --server "$SERVER" --export "$EXPORT"',
        )
    elif kind == "cifs":
        yield run_on(
            first,
            *map(prompt_command, ("SERVER", "SHARE", "LOGIN")),
            f'{add} --server "$SERVER" --share "$SHARE" --username "$LOGIN" --password',
        )
    elif kind == "ceph":
        access = '--monhost "$MONITORS" --username "$LOGIN" --keyring "$KEYRING_FILE"'
        yield run_on(
            first,
            *map(prompt_command, ("MONITORS", "LOGIN", "KEYRING_FILE")),
            f"pvesm add rbd {name} --pool {name} {_CONTENT_OPTION} {access}",
        )
    else:
        yield Text(
            "Install the manufacturer’s storage plugin on every node, and add the storage as “{name}” as described in "
            "its manual.",
            name=name,
        )
