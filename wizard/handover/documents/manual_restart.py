"""Runbook step for a cluster without HA: start the VMs of a failed node on the others.

References
----------
Proxmox VE Administration Guide, Storage Replication, Migrating a guest in case of Error; Proxmox Cluster File System,
Recovering/Moving Guests from Failed Nodes.
"""

from __future__ import annotations

from wizard.handover.documents.steps import (
    EMERGENCY_ONLY,
    RunbookStep,
    StepAction,
    StepWarning,
    prompt_command,
    run_on,
)
from wizard.model.delivery.handover import Installation
from wizard.model.values.text import Text

_MOVE_AND_START = 'mv "/etc/pve/nodes/$FAILED/{folder}/$ID.conf" /etc/pve/local/{folder}/ && {tool} start "$ID"'


def manual_restart_step(cluster: Installation) -> RunbookStep:
    """Return the step that an administrator follows after a node failure."""
    design = cluster.design
    where = Text("Run the commands for each VM, largest first, on the node with the most free memory.")
    after = Text("Migrate the VMs back once the node is repaired.")
    if design.storage.kind == "zfs":
        where = Text(
            "Run the commands for each VM on a node that has its replica, as listed under Datacenter > Replication. "
            "The changes since the last replication are lost."
        )
        after = Text("Once the node is repaired, wait until every replication job is OK, then migrate the VMs back.")
    commands = (
        *map(prompt_command, ("FAILED", "ID")),
        'if [ -e "/etc/pve/nodes/$FAILED/lxc/$ID.conf" ]; then',
        "  " + _MOVE_AND_START.format(folder="lxc", tool="pct"),
        "else",
        "  " + _MOVE_AND_START.format(folder="qemu-server", tool="qm"),
        "fi",
    )
    actions: list[StepAction] = [
        EMERGENCY_ONLY,
        StepWarning(
            Text(
                "Power off the failed node from its BMC or unplug it first. Nothing else stops it, and a VM that runs "
                "twice loses data."
            )
        ),
        Text("“pvecm status” must show “Quorate: Yes”. FAILED is the name of the failed node, and ID that of the VM."),
        where,
        run_on((), *commands, label=Text("A surviving node")),
        after,
    ]
    expected = Text("The VMs are running again within {minutes:minutes}.", minutes=design.recovery.rto_minutes)
    return RunbookStep(Text("Start the VMs on another node"), actions, expected)
