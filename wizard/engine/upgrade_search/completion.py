"""Add to a chosen extension what does not affect the choice: subscriptions and optional networks."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.backup.planning import separate_networks
from wizard.engine.bill_edits.wiring import connect_cluster
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.licences.subscriptions import cheapest_subscription
from wizard.engine.upgrade_search.plan import ExtensionPlan
from wizard.engine.upgrade_search.search import has_slots_for_cards
from wizard.engine.violations.cluster import hardware_violations
from wizard.model.parts.node_group import NodeGroup, Subscriptions
from wizard.model.parts.servers import ASSUMED_SOCKETS


def completed_plan(plan: ExtensionPlan, backup: BackupPlan | None, *, needs_subscriptions: bool) -> ExtensionPlan:
    """Return a plan with subscriptions for the retained servers if they need any, and with the requested networks."""
    return _add_separate_networks(_add_subscriptions(plan) if needs_subscriptions else plan, backup)


def _add_subscriptions(plan: ExtensionPlan) -> ExtensionPlan:
    def subscribed(group: NodeGroup) -> NodeGroup:
        key = cheapest_subscription(plan.context, "pve", group.sockets or ASSUMED_SOCKETS)
        return group.changed(subscription=Subscriptions(part=key)) if group.owned and key is not None else group

    return plan.with_groups(map(subscribed, plan.hardware.groups))


def _add_separate_networks(plan: ExtensionPlan, backup: BackupPlan | None) -> ExtensionPlan:
    """Add each requested backup or management network that fits; the evaluation reports the others."""
    for need in separate_networks(plan.cluster.shape, backup, plan.context):
        if plan.cluster.shape.find_network(need.name) is None:
            connected = replace(plan, hardware=connect_cluster(plan.hardware, plan.context, backup, [need]))
            if has_slots_for_cards(connected) and not any(hardware_violations(connected.cluster, plan.context)):
                plan = connected
    return plan
