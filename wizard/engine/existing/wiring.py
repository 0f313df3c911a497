"""Add the cards, cables and switches that connect existing and new nodes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import NamedTuple

from wizard.engine.bill_item import BillItem
from wizard.engine.existing.plan import ExtensionPlan
from wizard.engine.topologies.spec import Fabric, NetworkNeed
from wizard.model.catalogue import Adapter, Cable, Catalogue
from wizard.model.names import NETWORK_LABELS, join_labels
from wizard.model.project import ServerPorts
from wizard.model.text import Text
from wizard.model.units import floor_exact


def add_cabling(plan: ExtensionPlan) -> ExtensionPlan | None:
    """Return the plan with the ports its topology needs, or None if slots or parts are lacking."""
    cluster = plan.cluster
    needs = [_match_existing_speed(need, plan) for need in cluster.shape.networks]
    cabled: ExtensionPlan | None = plan
    if cluster.storage_network is not None or cluster.shape.array is not None:
        storage_network = next(need for need in needs if need.name in ("ceph", "replication", "storage"))
        cabled = _add_ports_to_kept(plan, storage_network)
        cabled = cabled and cabled.with_items(*_switch_items(plan, storage_network))
    if cabled is None or not plan.new_servers:
        return cabled and _apply_new_switches(cabled)
    return _add_ports_to_new(_apply_new_switches(cabled), needs)


def _apply_new_switches(plan: ExtensionPlan) -> ExtensionPlan:
    buys_switches = any(item.part in plan.cluster.context.catalogue.switches for item in plan.items)
    return replace(plan, cluster=replace(plan.cluster, switch_gbps=None)) if buys_switches else plan


def _match_existing_speed(need: NetworkNeed, plan: ExtensionPlan) -> NetworkNeed:
    """Limit a network to the slowest server's fastest ports, but not below the required minimum."""
    top_speeds = [floor_exact(max(port.gbps for port in server.ports)) for server in plan.kept_servers if server.ports]
    if not top_speeds or need.medium != "ethernet" or need.connector is not None:
        return need
    backbone = plan.cluster.storage_network
    min_gbps = backbone.gbps if backbone is not None and backbone.name == need.name else 1
    return replace(need, gbps=max(min_gbps, min(need.gbps, *top_speeds)))


class _CardOption(NamedTuple):
    """A card model, how many one node needs, and a matching cable."""

    card: Adapter
    quantity: int
    cable: Cable


class _CardSelection(NamedTuple):
    """The cards and cables for one node, and the ports they add."""

    cards: BillItem
    cables: BillItem
    ports: ServerPorts


def _cheapest_cards(need: NetworkNeed, links: int, network_names: Text, catalogue: Catalogue) -> _CardSelection | None:
    """Return the cheapest cards for ``links`` ports of one node, their cables, and the ports they add."""
    options = (
        _CardOption(card, -(-links // card.ports.count), cable)
        for card in catalogue.adapters
        if "pcie" in card.slots and card.ports.medium == need.medium and card.ports.gbps >= need.gbps
        if need.connector in (None, card.ports.connector)
        for cable in catalogue.cables
        if cable.connector == card.ports.connector and cable.gbps >= card.ports.gbps
    )
    best = min(
        options, key=lambda option: option.card.cents * option.quantity + option.cable.cents * links, default=None
    )
    if best is None:
        return None
    card, card_count, cable = best
    return _CardSelection(
        BillItem("nodes", card, card_count, Text("Ports for: {networks}", networks=network_names)),
        BillItem("network", cable, links, Text("Cables for: {networks}", networks=network_names)),
        ServerPorts(count=card_count * card.ports.count, gbps=Fraction(card.ports.gbps)),
    )


def _add_ports_to_kept(plan: ExtensionPlan, need: NetworkNeed) -> ExtensionPlan | None:
    cluster = plan.cluster
    for index, server in enumerate(plan.kept_servers):
        if links := need.links if cluster.shape.array is not None else cluster.missing_ports(server):
            selection = _cheapest_cards(need, links, NETWORK_LABELS[need.name], cluster.context.catalogue)
            if selection is None or selection.cards.quantity > plan.free_slots(index, "free_pcie_slots"):
                return None
            cards, cables, ports = selection
            all_ports = (*server.ports, ports) if server.ports and need.medium == "ethernet" else server.ports
            ends = 2 if need.fabric in (Fabric.MESH, Fabric.DIRECT) else 1
            plan = plan.install_in_kept(index, "free_pcie_slots", cards, ports=all_ports)
            plan = plan.with_items(replace(cables, quantity=-(-links * server.count // ends)))
    return plan


def _add_ports_to_new(plan: ExtensionPlan, needs: Sequence[NetworkNeed]) -> ExtensionPlan | None:
    needs_by_port_type: dict[object, list[NetworkNeed]] = {}
    for need in needs:
        needs_by_port_type.setdefault((need.medium, need.gbps, need.connector), []).append(need)
    for group in needs_by_port_type.values():
        names = join_labels(NETWORK_LABELS, *(network.name for network in group))
        selection = _cheapest_cards(
            group[0], sum(network.links for network in group), names, plan.cluster.context.catalogue
        )
        if selection is None:
            return None
        cards, cables, ports = selection
        plan = plan.install_in_new(
            cards, cables, ports=(*plan.new_servers[0].ports, *[ports] * (group[0].medium == "ethernet"))
        )
    return plan


def _switch_items(plan: ExtensionPlan, need: NetworkNeed) -> Iterator[BillItem]:
    """Yield a switch pair for each site whose switches are too slow; if unspecified, judge by its servers."""
    cluster, context = plan.cluster, plan.cluster.context
    selection = _cheapest_cards(need, need.links, NETWORK_LABELS[need.name], context.catalogue)
    if need.fabric is not Fabric.PAIR or selection is None:
        return
    (card, cable, _), min_gbps = selection, (cluster.storage_network or need).gbps
    assert isinstance(card.part, Adapter)
    peer_links = context.rules.whole("network.peer_links")
    ports = (
        cluster.shape.nodes // cluster.shape.sites + peer_links + context.rules.whole("network.array_ports_per_switch")
    )
    suitable = [
        switch
        for switch in context.catalogue.switches
        if switch.mlag
        and any(
            port_group.connector == card.part.ports.connector and port_group.count >= ports
            for port_group in switch.ports
        )
    ]
    for site in dict.fromkeys(server.site for server in cluster.servers):
        speeds = [
            max((port_group.gbps for port_group in server.ports), default=Fraction(min_gbps))
            for server in plan.kept_servers
            if server.site == site
        ]
        if suitable and (not speeds or (cluster.switch_gbps or max(speeds)) < min_gbps):
            yield BillItem(
                "network",
                min(suitable, key=lambda switch: switch.cents),
                context.rules.whole("network.switches"),
                card.purpose,
            )
            yield replace(cable, quantity=peer_links)
