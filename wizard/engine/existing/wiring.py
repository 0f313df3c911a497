"""Add the cards, cables and switches that connect existing and new nodes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction

from wizard.engine.bill import Item
from wizard.engine.existing.plan import Plan
from wizard.engine.topologies.kind import Fabric, NetworkNeed
from wizard.model.catalogue import Adapter, Catalogue
from wizard.model.names import NETWORKS, named
from wizard.model.project import ServerPorts
from wizard.model.text import Text
from wizard.model.units import whole


def wired(plan: Plan) -> Plan | None:
    """Return the plan with the ports its topology needs, or None if slots or parts are lacking."""
    cluster = plan.cluster
    needs = [_as_fast_as_today(need, plan) for need in cluster.shape.networks]
    made: Plan | None = plan
    if cluster.backbone is not None or cluster.shape.array is not None:
        data = next(need for need in needs if need.name in ("ceph", "replication", "storage"))
        made = _in_old_nodes(plan, data)
        made = made and made.buying(*_switches(plan, data))
    if made is None or not plan.new:
        return made and _switched(made)
    return _in_new_nodes(_switched(made), needs)


def _switched(plan: Plan) -> Plan:
    bought = any(one.part in plan.cluster.context.catalogue.switches for one in plan.items)
    return replace(plan, cluster=replace(plan.cluster, switch_gbps=None)) if bought else plan


def _as_fast_as_today(need: NetworkNeed, plan: Plan) -> NetworkNeed:
    """Limit a network to the slowest server's fastest ports, but not below the required minimum."""
    best = [whole(max(port.gbps for port in one.ports)) for one in plan.old if one.ports]
    if not best or need.medium != "ethernet" or need.connector is not None:
        return need
    backbone = plan.cluster.backbone
    least = backbone.gbps if backbone is not None and backbone.name == need.name else 1
    return replace(need, gbps=max(least, min(need.gbps, *best)))


def _cards(need: NetworkNeed, links: int, names: Text, catalogue: Catalogue) -> tuple[Item, Item, ServerPorts] | None:
    """Return the cheapest cards for ``links`` ports of one node, their cables, and the ports they add."""
    found = (
        (card, -(-links // card.ports.count), cable)
        for card in catalogue.adapters
        if "pcie" in card.slots and card.ports.medium == need.medium and card.ports.gbps >= need.gbps
        if need.connector in (None, card.ports.connector)
        for cable in catalogue.cables
        if cable.connector == card.ports.connector and cable.gbps >= card.ports.gbps
    )
    best = min(found, key=lambda one: one[0].cents * one[1] + one[2].cents * links, default=None)
    if best is None:
        return None
    card, number, cable = best
    return (
        Item("nodes", card, number, Text("Ports for: {networks}", networks=names)),
        Item("network", cable, links, Text("Cables for: {networks}", networks=names)),
        ServerPorts(count=number * card.ports.count, gbps=Fraction(card.ports.gbps)),
    )


def _in_old_nodes(plan: Plan, need: NetworkNeed) -> Plan | None:
    cluster = plan.cluster
    for number, server in enumerate(plan.old):
        if links := need.links if cluster.shape.array is not None else cluster.ports_short(server):
            found = _cards(need, links, NETWORKS[need.name], cluster.context.catalogue)
            if found is None or found[0].quantity > plan.free(number, "free_pcie_slots"):
                return None
            cards, cables, ports = found
            known = (*server.ports, ports) if server.ports and need.medium == "ethernet" else server.ports
            ends = 2 if need.fabric in (Fabric.MESH, Fabric.DIRECT) else 1
            plan = plan.fitted(number, "free_pcie_slots", cards, ports=known)
            plan = plan.buying(replace(cables, quantity=-(-links * server.count // ends)))
    return plan


def _in_new_nodes(plan: Plan, needs: Sequence[NetworkNeed]) -> Plan | None:
    alike: dict[object, list[NetworkNeed]] = {}
    for need in needs:
        alike.setdefault((need.medium, need.gbps, need.connector), []).append(need)
    for some in alike.values():
        names = named(NETWORKS, *(one.name for one in some))
        found = _cards(some[0], sum(one.links for one in some), names, plan.cluster.context.catalogue)
        if found is None:
            return None
        cards, cables, ports = found
        plan = plan.built(cards, cables, ports=(*plan.new[0].ports, *[ports] * (some[0].medium == "ethernet")))
    return plan


def _switches(plan: Plan, need: NetworkNeed) -> Iterator[Item]:
    """Yield a switch pair for each site whose switches are too slow; if unspecified, judge by its servers."""
    cluster, context = plan.cluster, plan.cluster.context
    found = _cards(need, need.links, NETWORKS[need.name], context.catalogue)
    if need.fabric is not Fabric.PAIR or found is None:
        return
    (card, cable, _), least = found, (cluster.backbone or need).gbps
    assert isinstance(card.part, Adapter)
    peers = context.rules.whole("network.peer_links")
    ports = cluster.shape.nodes // cluster.shape.sites + peers + context.rules.whole("network.array_ports_per_switch")
    fitting = [
        one
        for one in context.catalogue.switches
        if one.mlag and any(own.connector == card.part.ports.connector and own.count >= ports for own in one.ports)
    ]
    for site in dict.fromkeys(one.site for one in cluster.servers):
        speeds = [max((own.gbps for own in one.ports), default=Fraction(least)) for one in plan.old if one.site == site]
        if fitting and (not speeds or (cluster.switch_gbps or max(speeds)) < least):
            yield Item(
                "network",
                min(fitting, key=lambda one: one.cents),
                context.rules.whole("network.switches"),
                card.because,
            )
            yield replace(cable, quantity=peers)
