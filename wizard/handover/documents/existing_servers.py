"""Runbook steps on the customer's own servers: checks, added parts, retirement, and every step that erases data.

Sources: Proxmox VE Administration Guide, "Node Maintenance", "Remove a Cluster Node" and "Ceph Maintenance".
"""

from __future__ import annotations

from collections.abc import Iterator

from wizard.handover.documents.steps import (
    RunbookStep,
    RunbookTable,
    StepAction,
    StepWarning,
    join_machine_names,
    prompt_command,
    run_on,
)
from wizard.model.delivery.handover import HandoverPlan, Installation, Machine
from wizard.model.labels.names import TOPOLOGY_LABELS, join_texts, listed_part_name
from wizard.model.parts.servers import describe_servers
from wizard.model.values.text import Text

_MAINTENANCE = 'ha-manager crm-command node-maintenance {} "$(hostname -s)"'
_VERIFY_BACKUP = Text(
    "Back up every VM to a system that this work does not touch. Verify the backups, and restore one VM as a test."
)
_APPROVAL = Text("The customer has approved the erasure in writing, and all data has a verified backup.")


def added_parts(machine: Machine) -> list[Text]:
    """List the bought parts for which an existing machine must be opened; data drives are not among them."""
    if not machine.owned or (group := machine.group) is None:
        return []
    return [
        Text("{n} × {name:part}", n=component.count, name=listed_part_name(component.part))
        for component in (group.cpus, *group.memory, group.boot, *group.expansion_cards)
        if component is not None and not component.owned
    ]


def _parts_table(machines: list[Machine]) -> RunbookTable:
    def work(machine: Machine) -> Text | str:
        parts = join_texts(added, "; ") if (added := added_parts(machine)) else "–"
        if added and machine.group is not None and machine.group.replaces_memory:
            return Text("{parts}. Remove all fitted memory modules first.", parts=parts)
        return parts

    rows = [(machine.name, work(machine)) for machine in machines]
    return RunbookTable(((Text("Name"), 1), (Text("Parts to install"), 3)), rows)


def _runs_ceph(cluster: Installation) -> bool:
    return cluster.running is not None and cluster.running.runs_ceph


def _health_commands(cluster: Installation) -> list[str]:
    commands = []
    if cluster.running is not None and cluster.running.clustered:
        commands.append("pvecm status")
    commands.append("pvesm status")
    if _runs_ceph(cluster):
        commands.append("ceph status")
    return commands


def check_cluster_step(cluster: Installation) -> RunbookStep:
    """Return the step that precedes all work on running nodes."""
    assert cluster.running is not None
    actions: list[StepAction] = [_VERIFY_BACKUP]
    if cluster.design.topology is not None and cluster.design.storage.specified and not cluster.running.converts:
        actions.append(
            Text(
                "This runbook extends the topology “{name}”. If the nodes use another kind of storage, stop: have the "
                "current topology corrected in Rackwright and the folder regenerated.",
                name=TOPOLOGY_LABELS[cluster.design.topology],
            )
        )
    return RunbookStep(
        Text("Check the running nodes"),
        actions,
        Text("The test restore works, every node and storage is online, and no command reports a fault."),
        [run_on(cluster.first_node, "pveversion", *_health_commands(cluster))],
    )


def maintenance_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step that adds parts to running nodes and moves their cables, one node at a time."""
    assert cluster.running is not None
    assert cluster.hardware is not None
    new_switches = any(not switches.owned for group in cluster.hardware.switch_sets for switches in group.switches)
    nodes = [
        node
        for node in cluster.hosts
        if node.running and (added_parts(node) or (node.ports and (new_switches or not node.bought_from_catalogue)))
    ]
    if not nodes:
        return
    clustered = cluster.running.clustered
    before_power_off = []
    before_evacuation = []
    resume = []
    if _runs_ceph(cluster):
        before_power_off.append("ceph osd set noout")
        resume.append("ceph osd unset noout")
    if clustered:
        before_evacuation.append(_MAINTENANCE.format("enable"))
        resume.append(_MAINTENANCE.format("disable"))
    evacuate = Text(
        "Complete this step, including its check, on one node before starting on the next. Maintenance mode moves "
        "only HA VMs: migrate the others. Shut down any VM that cannot move or has no room elsewhere. If “pvecm "
        "status” shows that quorum needs this node’s vote, run “ha-manager crm-command disarm-ha freeze” once the "
        "node is empty, and wait until “ha-manager status” shows “disarmed”, so that no node is fenced. Run "
        "“ha-manager crm-command arm-ha” when the node is back. Both commands need Proxmox VE 9.2."
    )
    actions: list[StepAction] = [
        _parts_table(nodes),
        evacuate if clustered else Text("Agree on a downtime with the customer, and shut down the node’s VMs."),
        run_on(nodes, *before_evacuation, "qm list; pct list", in_turn=True),
        Text("Continue only when no VM is running on the node."),
        run_on(nodes, *before_power_off, "poweroff", in_turn=True),
        Text(
            "Install the parts, connect the node’s cables from the cable list, if any, and power it on. A new card "
            "can change the names of the network ports: keep the BMC console open, and correct /etc/network/interfaces "
            "if necessary. A network that moves to other ports or switches keeps its addresses and must reach the "
            "other nodes throughout."
        ),
    ]
    if resume:
        actions.append(run_on(nodes, *resume, in_turn=True))
    yield RunbookStep(
        Text("Upgrade the nodes one at a time"),
        actions,
        Text("The node shows the new parts, its VMs are running again, and no command reports a fault."),
        [run_on(nodes, "free -h", "ip -br link", *_health_commands(cluster))],
    )


def backup_server_parts_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the step that adds parts to running backup servers."""
    if servers := [server for server in plan.having("backup") if added_parts(server)]:
        yield RunbookStep(
            Text("Upgrade the backup servers"),
            [_parts_table(servers), Text("When no job is running, shut down each server and install its parts.")],
            Text("The server shows the new parts, and its pool is ONLINE."),
            [run_on(servers, "free -h", "zpool status")],
        )


def finish_migration_step(cluster: Installation) -> RunbookStep:
    """Return the step that releases the old servers for their new use at the standby site."""
    instructions = Text(
        "The existing servers of {name} may still hold the source VMs, so they are reinstalled only now. This ends "
        "the possibility of a rollback. Until the replication is set up, no site can take over.",
        name=cluster.name,
    )
    expected = Text("The customer has accepted every wave, and the servers are at the standby site.")
    return RunbookStep(Text("Complete the migration first"), [instructions], expected)


def reinstall_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps that put Proxmox VE on existing servers which are not known to run it."""
    servers = [machine for machine in plan.having("compute", "tie-breaker") if machine.owned and not machine.running]
    if not servers:
        return
    warning = Text(
        "The next step erases the system on {names}. The project does not say that these servers run Proxmox VE. If "
        "they do, stop: have their version and topology entered in Rackwright and the folder regenerated.",
        names=join_machine_names(servers, ", "),
    )
    evacuate = Text(
        "Move all VMs to other servers, or shut them down before the final backup. Those that are shut down are "
        "unavailable until they are restored on the new installation: agree on this downtime with the customer."
    )
    yield RunbookStep(
        Text("Back up and evacuate the existing servers"), [StepWarning(warning), _VERIFY_BACKUP, evacuate], _APPROVAL
    )
    install = Text(
        "Disconnect any external storage. Install Proxmox VE interactively on each server’s boot drives, with the "
        "name and address from the tables. Existing servers get no answer file."
    )
    upgraded = [server for server in servers if added_parts(server)]
    yield RunbookStep(
        Text("Reinstall the existing servers"),
        [*([_parts_table(upgraded)] if upgraded else ()), install],
        Text("The name is correct, and the web interface opens."),
        [run_on(servers, "hostname -f", "pveversion")],
    )


def erase_drives_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step that frees the customer's drives for new storage. No other step erases a used data drive."""
    nodes = [
        node
        for node in cluster.nodes
        if node.group and any(drives.owned for pool in node.group.pools for drives in pool.components)
    ]
    if not nodes:
        return
    warning = Text(
        "This step destroys all data on the existing VM drives of {names}. It cannot be undone.",
        names=join_machine_names(nodes, ", "),
    )
    actions: list[StepAction] = [StepWarning(warning), _VERIFY_BACKUP]
    if cluster.running is not None:
        actions.append(
            Text(
                "Move all VM disks to storage on other drives, or shut the VMs down before the final backup and "
                "restore them later. Then remove the old storage entry and its pool, volume group or OSDs."
            )
        )
    actions += [
        _APPROVAL,
        Text("Repeat the commands for each VM drive. Identify it by its serial number; never enter a boot drive."),
        run_on(nodes, "lsblk -o PATH,SIZE,SERIAL,FSTYPE,MOUNTPOINTS", prompt_command("DRIVE"), 'wipefs -a "$DRIVE"'),
    ]
    yield RunbookStep(
        Text("Erase the existing VM drives"),
        actions,
        Text("The VM drives show no partitions or file systems."),
        [run_on(nodes, "lsblk -f")],
    )


def conversion_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step for a new topology on the same storage, which depends on the current network."""
    if cluster.running and cluster.running.converts and cluster.keeps_storage and cluster.design.topology:
        instructions = Text(
            "Convert the cluster to “{name}” as described in the Proxmox VE manual. The storage and its data stay in "
            "place. There are no commands for this step, as they depend on the current configuration.",
            name=TOPOLOGY_LABELS[cluster.design.topology],
        )
        yield RunbookStep(
            Text("Change the topology"),
            [StepWarning(Text("VMs may have to be stopped: agree on a downtime with the customer.")), instructions],
            Text("Every node and storage is online."),
            [run_on(cluster.first_node, *_health_commands(cluster))],
        )


def retirement_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step that removes retired servers from a running cluster."""
    if cluster.running is None or not (cluster.running.retired and cluster.running.clustered):
        return
    actions: list[StepAction] = [
        StepWarning(Text("A removed node must never be started in this network again without being reinstalled.")),
        Text(
            "The offer retires {n:server|servers} of this cluster ({which}). Remove them one at a time. First "
            "migrate the node’s VMs and local data, and take it out of all replication jobs and HA rules.",
            n=cluster.running.retired,
            which=join_texts(map(describe_servers, cluster.running.retired_servers), "; ")
            if cluster.running.retired_servers
            else Text("oldest first"),
        ),
    ]
    if _runs_ceph(cluster) and cluster.keeps_storage:
        actions.append(
            Text(
                "Replace its monitor and manager on a node that stays. Mark its OSDs out, and wait for HEALTH_OK. Stop "
                "and destroy an OSD only when “ceph osd safe-to-destroy ID” confirms it; then remove the host from the "
                "CRUSH map."
            )
        )
    actions += [
        Text("Power the node off, then remove it:"),
        run_on(cluster.first_node, prompt_command("RETIRED_NODE"), 'pvecm delnode "$RETIRED_NODE"'),
    ]
    yield RunbookStep(
        Text("Remove the retired servers"),
        actions,
        Text("Quorate: Yes, Nodes: {n}.", n=len(cluster.members)),
        [run_on(cluster.first_node, "pvecm status", "pvesm status")],
    )
