"""Runbook steps that connect nodes to the volumes of a storage system over several paths."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.handover.documents.steps import GuideLink, RunbookStep, StepAction, prompt_command, run_on, run_on_each
from wizard.model.delivery.handover import Installation, Machine
from wizard.model.values.text import Text

_TITLE = Text("Set up multipath")


def _manages_multipath(cluster: Installation) -> bool:
    """Return whether Proxmox VE sets up the maps itself. A running cluster may have a release that cannot."""
    return cluster.running is None


def _direct_iscsi_nodes(nodes: Sequence[Machine]) -> list[Machine]:
    """Return the nodes that are cabled straight to the storage system, and so reach only some of its portals."""
    return [node for node in nodes if any(leg.portals and not leg.subnet.vlan for leg in node.legs)]


def iscsi_entry_actions(cluster: Installation) -> Iterator[StepAction]:
    """Yield the storage entry with which Proxmox VE keeps logging in; it needs to reach every portal."""
    portals = [portal for leg in cluster.nodes[0].legs for portal in leg.portals]
    if portals and not _direct_iscsi_nodes(cluster.nodes):
        yield Text(
            "With this entry, the nodes keep logging in if the storage system starts after them. TARGET is the iqn "
            "name in the list of sessions; add an entry for each further name, with its portal. The system must not "
            "announce portals that the nodes cannot reach."
        )
        add = f'pvesm add iscsi san --portal {portals[0]} --target "$TARGET" --content none'
        if _manages_multipath(cluster):
            add += " --managed-multipath 1"
        yield run_on(cluster.nodes[0], "iscsiadm -m session", prompt_command("TARGET"), add)


def _portal_list(node: Machine) -> str:
    portals: list[str] = []
    for leg in node.legs:
        portals += leg.portals
    return " ".join(portals)


def _connection_actions(nodes: Sequence[Machine]) -> Iterator[StepAction]:
    yield run_on(nodes, "apt install multipath-tools lsscsi sg3-utils")
    portals = {node.name: _portal_list(node) for node in nodes}
    for portal_list in filter(None, dict.fromkeys(portals.values())):
        login = (
            f"for p in {portal_list}; do",
            "iscsiadm -m discovery -t sendtargets -p $p -o new",
            "iscsiadm -m node -p $p -o update -n node.startup -v automatic",
            "iscsiadm -m node -p $p --login; done",
        )
        yield run_on((node for node in nodes if portals[node.name] == portal_list), *login)
    if direct := _direct_iscsi_nodes(nodes):
        job = "* * * * * root iscsiadm -m node --loginall automatic >/dev/null 2>&1"
        yield Text("This job repeats the login if the storage system starts after the nodes.")
        yield run_on(direct, f"echo '{job}' > /etc/cron.d/iscsi-login")


def cluster_multipath_step(cluster: Installation) -> RunbookStep:
    """Return the step that connects all nodes of a cluster to new volumes."""
    if not _manages_multipath(cluster):
        return manual_multipath_step(cluster, cluster.nodes)
    lines = ["pvesm scan san-luns --output-format json-pretty", prompt_command("PATHS")]
    for pool in cluster.pools:
        add_entry = f'pvesh create /cluster/multipath/wwid --wwid "$WWID_{pool.name}" --paths-expected "$PATHS"'
        lines += [prompt_command(f"WWID_{pool.name}"), add_entry]
    actions: list[StepAction] = [
        GuideLink("Proxmox VE Administration Guide, Proxmox VE Storage"),
        Text(
            "These commands follow the guide of Proxmox VE 9.3, and need that release on every node. Add any settings "
            "that the manufacturer requires under Datacenter > SAN > Multipath Overrides."
        ),
        *_connection_actions(cluster.nodes),
        run_on(cluster.nodes, "rescan-scsi-bus.sh"),
        Text(
            "The scan lists each volume with its WWID and its paths. PATHS is the number of paths that each node must "
            "have."
        ),
        run_on(cluster.first_node, *lines),
    ]
    expected = Text("Within a minute, each volume has all its paths on every node, and at least two.")
    return RunbookStep(_TITLE, actions, expected, [run_on(cluster.first_node, "pvesh get /cluster/san/status")])


def manual_multipath_step(cluster: Installation, nodes: Sequence[Machine]) -> RunbookStep:
    """Return the step that sets up the maps on each node, which works in every release. It reboots no running node."""
    lines = ["rescan-scsi-bus.sh", "lsscsi --scsi_id --size"]
    for pool in cluster.pools:
        lines += [prompt_command(f"WWID_{pool.name}"), f'multipath -a "$WWID_{pool.name}"']
    lines.append("multipath -r")
    with_reboot = [*lines, "reboot"]
    actions: list[StepAction] = [
        GuideLink("Proxmox VE wiki, Multipath"),
        *_connection_actions(nodes),
        Text(
            "Add the manufacturer’s settings to /etc/multipath.conf. The list shows each volume once per path, with "
            "its WWID."
        ),
        *run_on_each((node, lines if node.running else with_reboot) for node in nodes),
    ]
    expected = Text("After the reboot, each volume has at least two active and ready paths.")
    if any(node.running for node in nodes):
        expected = Text("Each volume has at least two active and ready paths.")
    return RunbookStep(_TITLE, actions, expected, [run_on(nodes, "multipath -ll")])
