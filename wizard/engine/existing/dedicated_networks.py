"""Add dedicated backup and management networks to an otherwise sufficient cluster."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from wizard.engine.backup.extras import BackupPlan, separate_networks
from wizard.engine.bill import network_items
from wizard.engine.bill_item import BillItem
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.context import Context
from wizard.engine.existing.plan import ExtensionPlan
from wizard.engine.topologies.spec import NetworkNeed
from wizard.model.assessment import Finding, Level
from wizard.model.catalogue import Adapter, Controller
from wizard.model.names import NETWORK_LABELS
from wizard.model.project import Server
from wizard.model.text import Text


class NetworkedPlan(NamedTuple):
    """A plan with the dedicated networks that fit its servers, and a warning for each that does not."""

    plan: ExtensionPlan
    gbps: dict[str, int]
    findings: tuple[Finding, ...]


def add_dedicated_networks(plan: ExtensionPlan, backup: BackupPlan | None) -> NetworkedPlan:
    """Add the cards, switches and cables of the dedicated networks that the project requires."""
    context = plan.cluster.context
    gbps, findings = {}, []
    for need in separate_networks(plan.cluster.shape, backup, context):
        if (extended := _add_network(need, plan)) is not None:
            plan, gbps[need.name] = extended, need.gbps
            continue
        text = Text(
            "The separate network “{network}” is not included: a server has no free slot for its card, or the parts "
            "are missing from the catalogue.",
            network=NETWORK_LABELS[need.name],
        )
        findings.append(context.finding(Level.WARNING, "existing.free_pcie_slots", text))
    return NetworkedPlan(plan, gbps, tuple(findings))


def check_omitted_networks(
    networked_plans: Sequence[NetworkedPlan], backup: bool, context: Context
) -> Iterator[Finding]:
    """Warn of requested networks that are not included; ``backup`` is whether a backup server is bought."""
    answers = context.answers
    for networked_plan in networked_plans:
        yield from networked_plan.findings
    if not networked_plans and (answers.backup.own_network or answers.management_network):
        text = Text("Separate networks are not included: specify the existing servers, which need ports for them.")
        yield context.finding(Level.WARNING, "existing.free_pcie_slots", text)
    elif answers.backup.own_network and answers.backup_wanted and not backup:
        text = Text("The backup network is not included: it is planned only together with a backup server.")
        yield context.finding(Level.WARNING, "backup.links", text)


def _add_network(need: NetworkNeed, plan: ExtensionPlan) -> ExtensionPlan | None:
    context = plan.cluster.context
    cabling = SearchCache(context).wiring_for(replace(plan.cluster.shape, networks=(need,))).cheapest_cabling(1, 0)
    if cabling is None:
        return None
    card = BillItem(
        "nodes", cabling.cards.adapters[0], 1, Text("Ports for: {networks}", networks=NETWORK_LABELS[need.name])
    )
    for index, server in enumerate(plan.kept_servers):
        if not _has_spare_ports(server, need, plan):
            if plan.free_slots(index, "free_pcie_slots") < 1:
                return None
            plan = plan.install_in_kept(index, "free_pcie_slots", card)
    if plan.new_servers and not _has_spare_ports(plan.new_servers[0], need, plan):
        plan = plan.install_in_new(card)
        if not _cards_fit(plan):
            return None
    return plan.with_items(*network_items(cabling, context))


def _has_spare_ports(server: Server, need: NetworkNeed, plan: ExtensionPlan) -> bool:
    """Return whether spare ports suffice. Their connector is unknown, so they fail if one is required."""
    used_ports = sum(network.links for network in plan.cluster.shape.networks if network.medium == "ethernet")
    return need.connector is None and sum(ports.count for ports in server.ports) - used_ports >= need.links


def _cards_fit(plan: ExtensionPlan) -> bool:
    node = plan.nodes[0]
    cards = sum(n for part, n in plan.new_node_parts if isinstance(part, Adapter | Controller))
    ocp_capable = sum(n for part, n in plan.new_node_parts if isinstance(part, Adapter) and "ocp" in part.slots)
    return any(
        cards <= variant.pcie_slots + min(ocp_capable, variant.ocp_slots)
        for variant in SearchCache(plan.cluster.context).compute_variants
        if (variant.platform.id, variant.sockets) == (node.platform, node.sockets)
    )
