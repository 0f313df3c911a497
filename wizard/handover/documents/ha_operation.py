"""Runbook procedures for a cluster with HA: automatic rebalancing, and work on the cluster's network.

Sources: Proxmox VE Administration Guide, "Disarming HA for Cluster Maintenance"; the option ``crs`` of pve-cluster
9.1.6; the load balancer of pve-ha-manager 5.2.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.handover.documents.steps import GuideLink, RunbookStep, StepAction, StepWarning, run_on
from wizard.model.delivery.handover import HandoverPlan, Installation
from wizard.model.values.text import Text

_HA_GUIDE = GuideLink("Proxmox VE Administration Guide, High Availability")


def ha_operation_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the procedures for the new clusters that have guests in HA."""
    if clusters := [cluster for cluster in plan.installations if any(guest.ha for guest in cluster.guests)]:
        yield _network_work_step(clusters)
    # Rebalancing would move VMs into the room that is kept for large ones.
    if free := [cluster for cluster in clusters if cluster.design.gpu is None and not cluster.relies_on_placement]:
        yield _rebalancing_step(free)


def _network_work_step(clusters: Sequence[Installation]) -> RunbookStep:
    nodes = [cluster.first_node for cluster in clusters]
    actions: list[StepAction] = [
        Text(
            "With HA, a node that loses quorum reboots itself. Disarm the affected cluster before work on switches, "
            "network settings or Corosync, and wait until its status shows “disarmed”. The VMs keep running as long "
            "as they can reach their storage."
        ),
        StepWarning(Text("While HA is disarmed, it restarts no VM after a failure.")),
        run_on(nodes, "ha-manager crm-command disarm-ha freeze", "ha-manager status"),
        Text("After the work, when all nodes are online and the cluster has quorum:"),
        run_on(nodes, "ha-manager crm-command arm-ha"),
        _HA_GUIDE,
    ]
    expected = Text("The fencing status is “armed”.")
    return RunbookStep(Text("Work on the network"), actions, expected, [run_on(nodes, "ha-manager status")])


def _rebalancing_step(clusters: Sequence[Installation]) -> RunbookStep:
    nodes = [cluster.first_node for cluster in clusters]
    instructions = Text(
        "The dynamic scheduler also considers the measured load. With automatic rebalancing, it migrates HA VMs, "
        "within their HA rules, when the nodes are unevenly loaded. The design does not depend on it. Turn it on "
        "only after the last wave; “--crs ha=static” turns it off again."
    )
    actions: list[StepAction] = [
        instructions,
        *map(StepWarning, _rebalancing_risks(clusters)),
        run_on(nodes, "pvesh set /cluster/options --crs ha=dynamic,ha-auto-rebalance=1"),
    ]
    expected = Text("The line “crs” shows the chosen settings.")
    checks = [run_on(nodes, "grep ^crs /etc/pve/datacenter.cfg")]
    return RunbookStep(Text("Optional: balance the load automatically"), actions, expected, checks)


def _rebalancing_risks(clusters: Sequence[Installation]) -> Iterator[Text]:
    groups = [guest.group for cluster in clusters for guest in cluster.guests if guest.ha]
    if any(group.kind == "container" or not group.migratable for group in groups):
        yield Text(
            "Moving a container restarts it, and some VMs cannot migrate live. First turn off Auto-Rebalance for "
            "these under Datacenter > HA."
        )
    if any(len({node.site for node in cluster.nodes}) > 1 for cluster in clusters):
        yield Text("Rebalancing also moves VMs between the locations, unless a node affinity rule keeps them in one.")
