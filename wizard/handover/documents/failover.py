"""Runbook procedures for a standby site: planned and unplanned failover, failback, and their test."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.handover.documents.standby import MIRROR_SERVICE, run_script
from wizard.handover.documents.steps import (
    EMERGENCY_ONLY,
    RunbookStep,
    RunbookTable,
    StepAction,
    StepWarning,
    join_machine_names,
    run_on,
)
from wizard.model.delivery.handover import Failover, HandoverPlan
from wizard.model.inputs.project import Availability
from wizard.model.parts.standby import MANUAL_FAILOVER_NOTICE, Standby
from wizard.model.values.text import Text

_LIST_GUESTS = "pvesh get /cluster/resources --type vm"
_REDIRECT_CLIENTS = Text("Switch the routes or DNS records of the VM networks to the site where the VMs now run.")
_RUNNING_ONCE = Text("The VMs run on {name} only, and the users can reach them.")
_FAILBACK_NOTES = {
    "zsync": Text(
        "The changes are copied while each VM runs, and the last ones while it is off. Afterwards, recreate any "
        "replication job within the cluster that reports an error."
    ),
    "backup-sync": Text(
        "Each VM is backed up once while it runs. It is off during a second backup and the restore over the line, "
        "and is then deleted at the other site."
    ),
}


def failover_steps(failover: Failover, standby: Standby) -> Iterator[RunbookStep]:
    """Yield the procedures for one source site."""
    yield _planned_step(failover, standby)
    yield _unplanned_step(failover, standby)
    yield _site_returns_step(failover, standby)
    yield _failback_step(failover, standby)


def _restore_notes(failover: Failover, standby: Standby) -> Iterator[Text]:
    if standby.needs_backups and len(failover.restore_servers) > 1 and len(failover.target.nodes) > 1:
        yield Text("Start the next command on all nodes at the same time, so that all backup servers are in use.")


def _planned_step(failover: Failover, standby: Standby) -> RunbookStep:
    actions: list[StepAction] = [
        StepWarning(EMERGENCY_ONLY),
        Text(
            "Use this while both sites are up; no data is lost. “stop” checks that every disk of a VM has a complete "
            "and recent replica, shuts the VM down, hands over its last changes and locks it. Each node handles its "
            "rows of standby.txt in order. Append VM IDs to a command to limit it to these."
        ),
        run_script(failover, "stop"),
    ]
    if standby.method == "backup-sync":
        sync = Text("When “stop” has finished on all nodes, run the sync jobs under “Copy to the other server”.")
        actions.append(sync)
    actions += [
        *_restore_notes(failover, standby),
        run_script(failover, "start"),
        _REDIRECT_CLIENTS,
        Text(
            "Every command can be repeated. If one fails or is interrupted before the other site has the disks, the VM "
            "is started again where it was. “cancel” does the same after “stop”, or after a lost connection."
        ),
    ]
    check = run_on((failover.source.first_node, failover.target.first_node), _LIST_GUESTS)
    return RunbookStep(Text("Planned failover"), actions, _RUNNING_ONCE.filled(name=failover.target.name), [check])


def _unplanned_step(failover: Failover, standby: Standby) -> RunbookStep:
    first = failover.target.first_node
    warning = Text(
        "A site that does not answer may still be running. First make sure that {names} are off and stay off when "
        "the power returns: unplug them, or have the site disconnected from all users and networks. Otherwise the "
        "VMs run twice, and their data cannot be merged.",
        names=join_machine_names(failover.source.nodes, ", "),
    )
    take_over = [run_script(failover, "take-over")]
    if standby.mirrors_rbd:  # a daemon that waits for the lost site can block the promotion
        stop = run_on(first, f'systemctl stop "{MIRROR_SERVICE}"')
        start = run_on(first, f'systemctl start "{MIRROR_SERVICE}"')
        take_over = [stop, *take_over, start]
    actions: list[StepAction] = [MANUAL_FAILOVER_NOTICE]
    if failover.source.design.recovery.site_loss_survived:
        rooms = Text("Use this only if all rooms of {name} are lost; HA handles the loss of a single room.")
        actions.append(rooms.filled(name=failover.source.name))
    actions += [
        StepWarning(warning),
        *_restore_notes(failover, standby),
        *take_over,
        _REDIRECT_CLIENTS,
        Text(
            "A VM is not started if a disk has no complete replica; the message names the disk and how to start "
            "without it."
        ),
        Text(
            "The VMs start as after a power cut and run without HA. Check the applications. Make sure that a backup "
            "job covers them; if its server was lost with the site, set up another target."
        ),
    ]
    expected = _RUNNING_ONCE.filled(name=failover.target.name)
    return RunbookStep(Text("Unplanned failover"), actions, expected, [run_on(first, _LIST_GUESTS)])


def _site_returns_step(failover: Failover, standby: Standby) -> RunbookStep:
    warning = Text(
        "The returning nodes start their outdated VMs. Before you power them on, block the VM VLANs on their switch "
        "ports. The writes that were never replicated will be lost: save what is needed before you continue."
    )
    actions: list[StepAction] = [StepWarning(warning), run_script(failover, "reclaim")]
    if standby.mirrors_rbd:
        actions.append(Text("Ceph now copies all disks back, which takes as long as the first copy."))
    actions += [
        Text("If HA recovers one of these VMs from a failed node, it removes the lock: run “reclaim” again."),
        Text(
            "Unblock the VLANs once the check passes. If the site was destroyed, build it again and move the VMs "
            "there by backup and restore; then set up the replication again."
        ),
    ]
    expected = Text("Every VM that was taken over is stopped and locked on {name}.", name=failover.source.name)
    check = run_on(failover.source.first_node, _LIST_GUESTS)
    return RunbookStep(Text("After the failed site is back"), actions, expected, [check])


def _failback_step(failover: Failover, standby: Standby) -> RunbookStep:
    note = Text("A VM keeps running until all its disks are mirrored back. Changes to its settings are not copied.")
    actions: list[StepAction] = [
        Text("Agree on a maintenance window. Until the failback, do not add or remove disks."),
        _FAILBACK_NOTES.get(standby.method, note),
        run_script(failover, "move-back"),
        _REDIRECT_CLIENTS,
    ]
    expected = Text(
        "{told} After the next replication, every VM is listed as ok.",
        told=_RUNNING_ONCE.filled(name=failover.source.name),
    )
    return RunbookStep(Text("Failback"), actions, expected, [run_script(failover, "status")])


def failover_test_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield a test of each failover against the design's site RPO and RTO, and against those required."""
    recovery = plan.offer.design.recovery
    required = plan.offer.project.availability or Availability()
    rows = [
        (title, *("–" if n is None else Text("{minutes:minutes}", minutes=n) for n in minutes), "")
        for title, *minutes in (
            (Text("Data loss if a site is lost"), required.site_rpo_minutes, recovery.site_rpo_minutes),
            (Text("Time until a lost site’s VMs run elsewhere"), required.site_rto_minutes, recovery.site_rto_minutes),
        )
    ]
    columns = ((Text("Requirement"), 3), (Text("Required"), 1), (Text("As designed"), 1), (Text("Measured time"), 1.2))
    for failover in plan.failovers:
        actions: list[StepAction] = [
            StepWarning(Text("This test interrupts the VMs. Agree on a maintenance window.")),
            Text(
                "During working hours, note the age of the oldest replica several times: this is the data loss. In "
                "the window, follow “Planned failover” and time it until the users can work. Then follow “Failback”."
            ),
            run_script(failover, "status"),
            Text(
                "Then add a test VM without a network connection to standby.txt and wait for its replica. Cut the line "
                "between the sites, and follow “Unplanned failover”, “After the failed site is back” and “Failback” "
                "with only this VM’s ID appended to each standby.sh command. Leave the nodes on and the VLANs open, "
                "and reconnect the line after the takeover."
            ),
            RunbookTable(columns, rows),
        ]
        expected = Text("The measured values are within those of the design, and the cut line caused a notification.")
        yield RunbookStep(Text("{name}: test the failover", name=failover.source.name), actions, expected)
