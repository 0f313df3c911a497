"""Runbook steps for the migration: what to do with each VM, and how each cluster takes and protects a wave."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import get_args

from wizard.handover.documents.guest_list import GUEST_COLUMNS, copy_time_note
from wizard.handover.documents.guest_script import guest_script_command
from wizard.handover.documents.steps import (
    Checklist,
    RunbookStep,
    RunbookTable,
    StepAction,
    StepWarning,
    prompt_command,
    run_on,
)
from wizard.handover.documents.storage import volume_growth_actions
from wizard.model.delivery.handover import Guest, HandoverPlan, Installation
from wizard.model.inputs.stored_inventory import OpenProposal
from wizard.model.values.text import Text

_SOURCE_ACCESS = (
    Text(
        "VMware: the nodes have a route and TCP 443 to each ESXi host. Add the hosts themselves, as vCenter is much "
        "slower, under Datacenter > Storage > Add > ESXi."
    ),
    Text("Hyper-V and others: the nodes can read the exported disks, for “qm disk import”."),
    Text("Each wave has a maintenance window, and someone who tests its applications."),
)
_PREPARATION = (
    Text("There is a current backup, and the obstacles in the list are resolved."),
    Text("Addresses, routes and DNS servers are noted: the VM gets a new network card."),
    Text("Windows has the VirtIO drivers; Linux has them in its initramfs. The old hypervisor’s tools are removed."),
    Text("BitLocker is suspended and its recovery keys are at hand: a virtual TPM is not copied."),
)
_CUT_OVER = (
    Text("Shut the source VM down, and turn off its automatic start."),
    Text("Import, restore or create the VM with the ID, Proxmox name, node and pool (storage) from the list."),
    Text("Set a CPU type that all nodes support, at least x86-64-v2-AES; “qm create” alone sets the slow kvm64."),
    Text("Use VirtIO SCSI single with discard, and OVMF for UEFI. Boot Windows from SATA until it has loaded VirtIO."),
)
_FIRST_START = (
    Text("Turn on the option QEMU Guest Agent, start the VM, and restore its addresses."),
    Text("Install the guest agent: without it, backups do not freeze the file systems."),
    Text("Eject every ISO image: with one on “local”, the VM can neither migrate nor restart on another node."),
    Text("Have the application tested."),
)
_ROLLBACK = Text(
    "Rollback: remove the new VM from HA, turn off its start at boot, shut it down, then start the source VM. Changes "
    "since the cut-over are lost. Keep the source VM, switched off, until a restore of the new one has worked."
)


def changed_vms_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the step that names the VMs that differ from the offer, and says whether they fit."""
    changes = plan.changes
    if changes is None:
        return
    actions: list[StepAction] = [
        changes.summary,
        changes.verdict if changes.fit == "fits" else StepWarning(changes.verdict),
    ]
    if changes.problems:
        actions.append(RunbookTable(((Text("Design warnings"), 1),), [(text,) for text in changes.problems]))
    titles = (Text("Resource"), Text("Required in the offer"), Text("Required now"), Text("Available"))
    rows = [(row.resource, row.sold_demand, row.current_demand, row.available) for row in changes.capacity]
    actions += [
        Text("The hardware is as sold. The required amounts include the planned growth."),
        RunbookTable(tuple(zip(titles, (1.6, 1.2, 1, 1), strict=True)), rows),
    ]
    if changes.vms:
        actions.append(
            RunbookTable(((Text("Change since the offer"), 2), (Text("VMs"), 3)), [*changes.names_by_change()])
        )
    if plan.guests:
        actions.append(
            Text(
                "The VM lists have the current VMs. Those of the offer keep their IDs; added ones get new IDs, which "
                "a further change can shift. Nodes and proposed waves are planned again. Replace any earlier copy of "
                "guests.csv, guests.sh and standby.txt, after comparing it with the VMs that have already moved."
            )
        )
    expected = Text("The customer has confirmed the changes, and each warning has an agreed solution.")
    yield RunbookStep(Text("Review the changed VMs"), actions, expected)


def migration_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps that migrate or create the guests of all new clusters."""
    if not (guests := plan.guests):
        return
    introduction = Text(
        "guests.xlsx and each cluster’s guests.csv list the VMs with their waves. Wave 1 is the pilot. The waves are "
        "a proposal: keep the VMs of one application together, and redundant ones apart. {told}",
        told=copy_time_note(plan),
    )
    yield RunbookStep(
        Text("Plan the migration"),
        [introduction, *_undecided_guest_warnings(guests), *_long_copy_actions(plan), Checklist(_SOURCE_ACCESS)],
        Text("The customer has agreed to the waves. Repeat the other steps of this chapter for each wave."),
    )
    for cluster in (cluster for cluster in plan.installations if cluster.guests):
        if growth := list(volume_growth_actions(cluster)):
            title = Text("{name}: make room for the wave", name=cluster.name)
            expected = Text("The storage has room for the disks of the wave.")
            yield RunbookStep(title, growth, expected, [run_on(cluster.first_node, "pvesm status")])
    yield RunbookStep(Text("Prepare each VM"), [Checklist(_PREPARATION)], Text("Every VM of the wave is prepared."))
    yield RunbookStep(
        Text("Move each VM"),
        [
            *_stopped_guest_warnings(guests),
            *_smaller_guest_warnings(guests),
            Checklist((*_CUT_OVER, _bridge_task(plan), *_FIRST_START)),
            _ROLLBACK,
        ],
        Text("The applications work, and the source VMs are off."),
    )
    yield from (_protection_step(cluster) for cluster in plan.installations if cluster.guests)


def _long_copy_actions(plan: HandoverPlan) -> Iterator[StepAction]:
    if not (guests := [guest for guest in plan.guests if guest.exceeds_wave]):
        return
    yield StepWarning(
        Text(
            "For {n:VM|VMs}, the copy alone takes longer than the {hours:number} h of a wave, and the VM is off "
            "during that time. Agree on a longer downtime, copy the data in advance, or use live import.",
            n=len(guests),
            hours=plan.rules("moving.wave_hours"),
        )
    )
    columns = [GUEST_COLUMNS[key] for key in ("id", "name", "disk", "wave", "copy")]
    rows = [[column.value(guest) for column in columns] for guest in guests]
    yield RunbookTable([(column.title, column.width) for column in columns], rows)
    yield Text(
        "Live import, an option of the import wizard or “qm import --live-import 1”, starts the new VM at once and "
        "copies its disks in the background. The source VM must still be shut down first, and the new one is slower "
        "until the copy ends. If the import fails, data written since its start may be lost: try it on a test VM."
    )


def _stopped_guest_warnings(guests: Sequence[Guest]) -> Iterator[StepWarning]:
    if stopped := sum(guest.stays_off for guest in guests):
        yield StepWarning(
            Text(
                "The list shows {n:VM|VMs} as powered off or suspended. Copy such a VM, but do not start it: it may "
                "have the address of one that is in use. guests.sh gives it neither HA nor start at boot.",
                n=stopped,
            )
        )


def _undecided_guest_warnings(guests: Sequence[Guest]) -> Iterator[StepWarning]:
    kinds = frozenset(get_args(OpenProposal))
    if undecided := sum(not kinds.isdisjoint(guest.obstacles) for guest in guests):
        text = Text("For {n:VM|VMs}, a question of the import is still open; see the obstacles in the list.")
        yield StepWarning(text.filled(n=undecided))


def _smaller_guest_warnings(guests: Sequence[Guest]) -> Iterator[StepWarning]:
    if smaller := sum(guest.group.memory < (guest.source.memory or 0) for guest in guests if guest.source):
        text = Text("The list gives {n:VM|VMs} less memory than today. Set it before the first start.")
        yield StepWarning(text.filled(n=smaller))


def _bridge_task(plan: HandoverPlan) -> Text:
    nodes = [cluster.first_node for cluster in plan.installations if cluster.guests]
    vlans = {leg.subnet.vlan for node in nodes for leg in node.legs if leg.subnet.network == "production"}
    return Text(
        "Connect it to vmbr0: without a tag in the site’s production VLAN ({vlans}), otherwise with its VLAN as the "
        "tag. The importer sets no tag.",
        vlans=", ".join(sorted(vlans, key=int)),
    )


def _protection_step(cluster: Installation) -> RunbookStep:
    first = cluster.first_node
    guests = cluster.guests
    instructions = Text(
        "The list has {n:VM|VMs} in {waves:wave|waves}. Right after each wave, the script sets up backup pools, "
        "replication, HA with its rules, and start at boot, as designed. It follows the waves in {file} on this "
        "node, takes VM IDs instead of a wave, starts no VM, and can be run again.",
        n=len(guests),
        waves=len({guest.wave for guest in guests if guest.wave}),
        file=f"clusters/{cluster.name}/guests.csv",
    )
    actions: list[StepAction] = [
        instructions,
        *_check_pool_capacity(cluster),
        run_on(first, prompt_command("WAVE"), guest_script_command(cluster, 'wave "$WAVE"')),
    ]
    expected = Text("The script reports “skipped: 0, failed: 0”, and each VM of the wave has a backup.")
    checks = []
    if not cluster.targets and not cluster.design.backup_product:
        expected = Text("The script reports “skipped: 0, failed: 0”.")
    if any(guest.ha for guest in guests):
        expected = Text("{told} HA shows no errors and no rule conflicts.", told=expected)
        checks.append(run_on(first, "ha-manager status", "ha-manager rules config"))
    if any(len(guest.nodes) > 1 for guest in guests):
        expected = Text("{told} Every replication job is OK and has a time under LastSync.", told=expected)
        checks.append(run_on(cluster.nodes, "pvesr status"))
    return RunbookStep(Text("{name}: protect the VMs", name=cluster.name), actions, expected, checks)


def _check_pool_capacity(cluster: Installation) -> Iterator[Text]:
    """Warn about overfull ZFS pools: guests are placed by memory, and a guest's disks cannot span nodes."""
    allocated = Counter[tuple[str, str]]()
    for guest in cluster.guests:
        for node in guest.nodes:
            allocated[guest.pool, node.name] += guest.group.disk
    for pool in (candidate for candidate in cluster.pools if candidate.held.kind == "zfs"):
        members = pool.on(cluster.nodes)
        for node, layout in members:
            share = Fraction(layout.raw_bytes, sum(other.raw_bytes for _, other in members))
            capacity = int(pool.held.usable_bytes * pool.held.copies * share)
            if allocated[pool.name, node.name] > capacity:
                yield Text(
                    "Caution: the list places {held:size} in “{pool}” on {name}, which is sized for {room:size}. "
                    "Redistribute the VMs and replicas, or have the design changed.",
                    held=allocated[pool.name, node.name],
                    pool=pool.name,
                    name=node.name,
                    room=capacity,
                )
