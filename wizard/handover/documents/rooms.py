"""Runbook steps for one cluster across rooms without Ceph's stretch mode: links, tests and the loss of a room."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.wording.formatting import truncate_line
from wizard.handover.documents.steps import (
    EMERGENCY_ONLY,
    RunbookStep,
    RunbookTable,
    ShellCommands,
    StepAction,
    StepWarning,
    join_machine_names,
    run_on,
)
from wizard.model.delivery.handover import HandoverPlan, Installation
from wizard.model.values.text import Text

_LINK_LOSS_TESTS = {
    "zfs": Text(
        "Then cut all links between the rooms while both still reach the QDevice. One room keeps quorum; the node in "
        "the other restarts itself if it runs an HA VM."
    ),
    "external": Text(
        "Then cut all links between the rooms, those of the storage systems too, while both still reach the third "
        "location. The room that keeps quorum must be the one whose storage stays writable. Otherwise, all VMs stop: "
        "have the storage system’s preferred site changed, and repeat the test."
    ),
    "ceph-replicated": Text(
        "Then cut all links of one room; the other two keep quorum. Reconnect it, and cut only the link between two "
        "rooms: their traffic must continue through the third."
    ),
}
_WHILE_DOWN = {
    "zfs": Text(
        "The VMs continue from their last replica, and nothing is replicated until the room returns. Back them up now."
    ),
    "external": Text("Check on the storage system that the remaining half is active. The data has no mirror now."),
    "ceph-replicated": Text(
        "Ceph continues with two replicas and does not rebuild the third. Do not lower min_size, and do not restart "
        "another node: the VMs would stop."
    ),
}
_ON_RETURN = {
    "zfs": Text(
        "Replication resumes in the opposite direction and overwrites the writes that were not replicated before the "
        "failure. Wait until every job is OK."
    ),
    "external": Text(
        "Start the storage system before the nodes. Wait until its mirror is in sync and all paths are up."
    ),
    "ceph-replicated": Text("Ceph copies the changes by itself. Wait for HEALTH_OK."),
}


def room_link_instructions(cluster: Installation, plan: HandoverPlan) -> Iterator[Text]:
    """Yield what the links between the rooms must provide."""
    yield Text(
        "Each room has its own switches. All VLANs of the nodes, and the VM VLANs, span the rooms over two separate "
        "cable routes, with a round trip of at most {limit:number} ms. The gateways and DNS must survive the loss of "
        "any room.",
        limit=plan.rules("cluster.latency_supported_ms"),
    )
    if cluster.qdevice is not None:
        yield Text(
            "{name} is at the third location, with its own power supply. Each room must reach it over a path that "
            "does not pass through the other room.",
            name=cluster.qdevice.name,
        )
    if cluster.design.storage.kind == "external":
        yield Text(
            "Mirror each volume synchronously, with automatic failover and the storage system’s witness at the third "
            "location. Every node needs paths to both halves, under the same volume ID."
        )


def _health_checks(cluster: Installation) -> list[ShellCommands]:
    storage = {"zfs": "pvesr status", "ceph-replicated": "ceph status"}.get(cluster.design.storage.kind, "pvesm status")
    return [run_on(cluster.nodes, "pvecm status", "ha-manager status", storage)]


def _for_storage(texts: dict[str, Text], cluster: Installation) -> list[Text]:
    return [text for kind, text in texts.items() if kind == cluster.design.storage.kind]


def room_test_step(cluster: Installation) -> RunbookStep:
    """Return the acceptance test for the loss of a room and of the links between rooms."""
    rows = [(truncate_line(room, 60), join_machine_names(nodes, ", "), "") for room, nodes in cluster.rooms.items()]
    actions: list[StepAction] = []
    if cluster.running:
        actions.append(StepWarning(Text("This test interrupts the VMs. Agree on a maintenance window.")))
    actions += [
        Text(
            "Run a test VM with HA in each room; with ZFS, replicate it first. Cut the power of one room, including "
            "its switches and storage, and time the restart. Restore the power, wait until everything is healthy, "
            "and repeat for each room."
        ),
        RunbookTable(((Text("Site"), 1), (Text("Nodes"), 2), (Text("Measured time"), 1)), rows),
        *_for_storage(_LINK_LOSS_TESTS, cluster),
    ]
    recovery = cluster.design.recovery
    expected = Text(
        "Each time, the test VMs run again within {minutes:minutes} and are reachable. No VM ever runs twice.",
        minutes=recovery.site_rto_minutes or recovery.rto_minutes,
    )
    return RunbookStep(Text("Test the loss of a room and of its links"), actions, expected, _health_checks(cluster))


def room_loss_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the procedures for the loss and the return of a room."""
    instructions = Text(
        "HA restarts the VMs in the remaining rooms. Never force quorum with “pvecm expected”: if the room is only "
        "cut off, its VMs could run twice. VMs without HA stay off until their node returns."
    )
    yield RunbookStep(
        Text("A room is lost"),
        [StepWarning(EMERGENCY_ONLY), instructions, *_for_storage(_WHILE_DOWN, cluster)],
        Text("The remaining nodes show Quorate: Yes, and every HA VM is started."),
        _health_checks(cluster),
    )
    actions = [
        Text("Start the switches first and check the links between the rooms. The nodes then rejoin by themselves."),
        *_for_storage(_ON_RETURN, cluster),
        Text("Then move the VMs home with “guests.sh home”."),
    ]
    expected = Text("Every node and storage is online.")
    yield RunbookStep(Text("After the room is back"), actions, expected, _health_checks(cluster))
