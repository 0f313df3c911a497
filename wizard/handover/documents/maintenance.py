"""Runbook procedures for later operation: new VMs, updates, drive replacement and a complete shutdown.

Sources: Proxmox VE Administration Guide, "Node Maintenance", "Disarming HA for Cluster Maintenance", "Changing a
failed device", "Replace OSDs" and "Shutdown Proxmox VE + Ceph HCI Cluster".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.handover.documents.answer_server import answer_server_steps
from wizard.handover.documents.guest_script import guest_script_command
from wizard.handover.documents.steps import Checklist, RunbookStep, RunbookTable, StepAction, join_machine_names, run_on
from wizard.model.delivery.handover import HandoverPlan, Installation, Machine
from wizard.model.results.pools import ERASURE_KIND
from wizard.model.values.text import Text

_HEALTHY = Text("Every node and storage is online.")
_DRIVE_TASKS = {
    "ceph-replicated": Text(
        "Ceph: mark the OSD out and stop it. Destroy it when Ceph has rebuilt its data or, if there is no room for "
        "that, only while all other OSDs are up. Create the new OSD with the same device class."
    ),
    "zfs": Text("ZFS: run “zpool replace POOL OLD NEW”, and wait until “zpool status” shows the resilver as complete."),
    "raid": Text("RAID set or storage system: replace the drive as described in the manufacturer’s manual."),
}
_BOOT_DRIVE_TASK = Text(
    "Mirrored boot drive: copy the partition table, replace the ZFS partition, and run “proxmox-boot-tool format” and "
    "“proxmox-boot-tool init” on the new EFI partition."
)


def routine_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the procedures for the new clusters."""
    if not (clusters := [cluster for cluster in plan.installations if cluster.running is None]):
        return
    if plan.guests:
        instructions = Text(
            "This chapter is not part of the installation. Every later VM needs the same protection as the migrated "
            "ones: copy the row of a similar VM in the table at the top of guests.sh, enter the new ID, check its "
            "APART_RULE, and run the script with that ID."
        )
        yield RunbookStep(Text("Add a VM"), [instructions], Text("The script reports “skipped: 0, failed: 0”."))
    yield from (_placement_step(cluster) for cluster in clusters if cluster.relies_on_placement)
    if with_several_nodes := [cluster for cluster in clusters if len(cluster.nodes) > 1 and cluster.guests]:
        yield _return_step(with_several_nodes)
    yield RunbookStep(Text("Install updates"), [Checklist(tuple(_update_tasks(clusters)))], _HEALTHY)
    yield RunbookStep(Text("Replace a drive"), [Checklist(tuple(_drive_tasks(clusters, plan)))], _HEALTHY)
    yield from answer_server_steps(plan)
    yield RunbookStep(Text("Shut everything down"), [Checklist(tuple(_shutdown_tasks(clusters)))], _HEALTHY)


def _return_step(clusters: Sequence[Installation]) -> RunbookStep:
    instructions = Text(
        "The design survives the next failure only if each VM is back on its node in guests.csv. Run this after every "
        "repair or maintenance, once all nodes are online and the storage is healthy. Moving restarts a container."
    )
    commands = [run_on(cluster.first_node, guest_script_command(cluster, "home")) for cluster in clusters]
    expected = Text("The script reports “failed: 0”.")
    return RunbookStep(Text("After a repair: move the VMs home"), [instructions, *commands], expected)


def _placement_step(cluster: Installation) -> RunbookStep:
    """Return the step that keeps the room which large VMs need after a failure."""
    instructions = Text(
        "Proxmox HA does not check that a VM fits on the node where it restarts. Keep each VM of {name} on its node in "
        "guests.csv, and leave the static scheduler on. Before you add or enlarge VMs, have the placement planned "
        "again: a node that looks empty keeps room for a large VM.",
        name=cluster.name,
    )
    rows = [_placement_row(node, cluster) for node in cluster.nodes]
    columns = ((Text("Node"), 1), (Text("Memory of its VMs"), 1), (Text("Largest VM"), 2), (Text("Restarts on"), 1))
    actions: list[StepAction] = [instructions, RunbookTable(columns, rows)]
    if any(guest.priorities for guest in cluster.guests):
        text = Text(
            "VMs with node priorities return by themselves after a repair. HA also moves such a VM back after you have "
            "migrated it by hand: to move it for good, change its rule."
        )
        actions.append(text)
    expected = Text("Each VM runs on its planned node.")
    return RunbookStep(Text("Keep room for large VMs"), actions, expected)


def _placement_row(node: Machine, cluster: Installation) -> tuple[str | Text, ...]:
    guests = [guest for guest in cluster.guests if guest.nodes[0] is node and not guest.stays_off]
    total = Text("{size:size}", size=sum(guest.group.memory for guest in guests))
    if (largest := max(guests, key=lambda guest: guest.group.memory, default=None)) is None:
        return node.name, total, "", ""
    targets = [other for tier in largest.priorities[:2] for other in tier if other is not node]
    name = Text("{name} ({size:size})", name=largest.proxmox_name, size=largest.group.memory)
    return node.name, total, name, join_machine_names(targets, ", ")


def _runs_ceph(clusters: Sequence[Installation]) -> bool:
    return any(cluster.monitors for cluster in clusters)


def _has_ha(clusters: Sequence[Installation]) -> bool:
    return any(guest.ha for cluster in clusters for guest in cluster.guests)


def _update_tasks(clusters: Sequence[Installation]) -> Iterator[Text]:
    is_clustered = any(len(cluster.nodes) > 1 for cluster in clusters)
    if is_clustered:
        yield Text("Work on one node at a time, and only while all other nodes and any QDevice are online.")
        yield Text("Run “ha-manager crm-command node-maintenance enable NODE”, and migrate the VMs without HA.")
    if any(len(cluster.nodes) == 1 for cluster in clusters):
        yield Text("On a single node, agree on a downtime: a reboot stops its VMs.")
    if _runs_ceph(clusters):
        yield Text("Ceph: wait for HEALTH_OK, and run “ceph osd set noout”; unset it when the node is back.")
    yield Text("Run “apt update && apt full-upgrade”, and reboot after a kernel update.")
    if is_clustered:
        yield Text("Run the maintenance command with “disable”, and move the VMs home as after a repair.")
    yield Text("Update the other machines of this folder in the same way, while no backup is running.")


def _drive_tasks(clusters: Sequence[Installation], plan: HandoverPlan) -> Iterator[Text]:
    yield Text("Identify the drive by its serial number, and replace only one at a time.")
    kinds = {cluster.design.storage.kind for cluster in clusters} | ({"zfs"} if plan.having("backup") else set())
    kinds |= {"ceph-replicated"} if ERASURE_KIND in kinds else set()
    kinds |= {"raid"} if kinds & {"lvm-thin", "external"} else set()
    yield from (task for kind, task in _DRIVE_TASKS.items() if kind in kinds)
    if any(cluster.design.storage.is_single_drive for cluster in clusters):
        yield Text("A node with a single drive must be reinstalled, and its VMs restored from a backup.")
    if kinds - {"single-disk", "single-lvm"}:
        yield _BOOT_DRIVE_TASK


def _power_off_tasks(clusters: Sequence[Installation]) -> Iterator[Text]:
    """Yield the order in which everything is shut down."""
    yield Text("Note which VMs are running, and shut them all down first; HA then keeps them off.")
    if _has_ha(clusters):
        yield Text(
            "In each cluster with HA, run “ha-manager crm-command disarm-ha freeze”, and wait until “ha-manager "
            "status” shows “disarmed”. Otherwise, the last nodes reset themselves when they lose quorum."
        )
    if _runs_ceph(clusters):
        yield Text("Ceph: run “ceph osd set noout”, and power off the nodes with a monitor last.")
    yield Text("Power off the nodes, then any backup server, QDevice and storage system, and the switches last.")


def _shutdown_tasks(clusters: Sequence[Installation]) -> Iterator[Text]:
    yield from _power_off_tasks(clusters)
    yield Text("Power on in the reverse order, and wait until every node and storage is online.")
    if _runs_ceph(clusters):
        yield Text("Ceph: run “ceph osd unset noout”, and wait for HEALTH_OK.")
    if _has_ha(clusters):
        yield Text("Run “ha-manager crm-command arm-ha”, and wait until “ha-manager status” shows “fencing armed”.")
    yield Text("Start the VMs that were running, and check that they run.")
