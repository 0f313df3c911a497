"""Add dedicated backup and management networks to an otherwise sufficient cluster."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from wizard.engine.backup.extras import BackupPlan, own_networks
from wizard.engine.bill import Item, network_items
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.context import Context
from wizard.engine.existing.plan import Plan
from wizard.engine.topologies.kind import NetworkNeed
from wizard.model.assessment import Finding, Level
from wizard.model.catalogue import Adapter, Controller
from wizard.model.names import NETWORKS
from wizard.model.project import Server
from wizard.model.text import Text


class Networked(NamedTuple):
    """A plan with the dedicated networks that fit its servers, and a warning for each that does not."""

    plan: Plan
    gbps: dict[str, int]
    findings: tuple[Finding, ...]


def networked(plan: Plan, backup: BackupPlan | None) -> Networked:
    """Add the cards, switches and cables of the dedicated networks that the project requires."""
    context = plan.cluster.context
    gbps, findings = {}, []
    for need in own_networks(plan.cluster.shape, backup, context):
        if (made := _with(need, plan)) is not None:
            plan, gbps[need.name] = made, need.gbps
            continue
        text = Text(
            "The separate network “{network}” is not included: a server has no free slot for its card, or the parts "
            "are missing from the catalogue.",
            network=NETWORKS[need.name],
        )
        findings.append(context.finding(Level.WARNING, "existing.free_pcie_slots", text))
    return Networked(plan, gbps, tuple(findings))


def not_included(wired: Sequence[Networked], backup: bool, context: Context) -> Iterator[Finding]:
    """Warn of requested networks that are not included; ``backup`` is whether a backup server is bought."""
    answers = context.answers
    for one in wired:
        yield from one.findings
    if not wired and (answers.backup.own_network or answers.management_network):
        text = Text("Separate networks are not included: specify the existing servers, which need ports for them.")
        yield context.finding(Level.WARNING, "existing.free_pcie_slots", text)
    elif answers.backup.own_network and answers.backup_wanted and not backup:
        text = Text("The backup network is not included: it is planned only together with a backup server.")
        yield context.finding(Level.WARNING, "backup.links", text)


def _with(need: NetworkNeed, plan: Plan) -> Plan | None:
    context = plan.cluster.context
    cabling = Workshop(context).wiring(replace(plan.cluster.shape, networks=(need,))).cheapest(1, 0)
    if cabling is None:
        return None
    card = Item("nodes", cabling.cards.adapters[0], 1, Text("Ports for: {networks}", networks=NETWORKS[need.name]))
    for number, server in enumerate(plan.old):
        if not _has_ports(server, need, plan):
            if plan.free(number, "free_pcie_slots") < 1:
                return None
            plan = plan.fitted(number, "free_pcie_slots", card)
    if plan.new and not _has_ports(plan.new[0], need, plan):
        plan = plan.built(card)
        if not _cards_fit(plan):
            return None
    return plan.buying(*network_items(cabling, context))


def _has_ports(server: Server, need: NetworkNeed, plan: Plan) -> bool:
    """Return whether spare ports suffice. Their connector is unknown, so they fail if one is required."""
    taken = sum(one.links for one in plan.cluster.shape.networks if one.medium == "ethernet")
    return need.connector is None and sum(one.count for one in server.ports) - taken >= need.links


def _cards_fit(plan: Plan) -> bool:
    node = plan.nodes[0]
    cards = sum(n for part, n in plan.inside if isinstance(part, Adapter | Controller))
    either = sum(n for part, n in plan.inside if isinstance(part, Adapter) and "ocp" in part.slots)
    return any(
        cards <= one.pcie_slots + min(either, one.ocp_slots)
        for one in Workshop(plan.cluster.context).compute
        if (one.platform.id, one.sockets) == (node.platform, node.sockets)
    )
