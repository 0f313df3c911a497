"""Complete a cluster's network after its nodes changed: add the missing ports, cards, switches and cables."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence

from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.cluster.network import PortClass
from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import Fabric, NetworkNeed
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.network.cable_selection import cheapest_cable
from wizard.engine.network.cabling_table import cluster_links, find_cable
from wizard.engine.network.card_selection import card_links, connection_for
from wizard.engine.network.installed_networks import NODE_STORAGE_NETWORKS, POINT_TO_POINT, min_storage_gbps
from wizard.engine.network.switch_selection import CustomerPorts, SwitchPlanner, stack_request
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import enforced_limits
from wizard.engine.violations.network import lacks_fast_switches, missing_ports
from wizard.model.parts.catalogue import Catalogue, Platform
from wizard.model.parts.configuration import ClusterConfiguration, SwitchSet
from wizard.model.parts.node_group import Cables, Cards, Chassis, NodeGroup, with_total
from wizard.model.parts.port_types import lacking_links, link_types, port_type
from wizard.model.parts.server_options import options_for
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_div, floor_exact


def connect_cluster(
    hardware: ClusterConfiguration,
    context: Context,
    backup: BackupPlan | None = None,
    further: Sequence[NetworkNeed] = (),
) -> ClusterConfiguration:
    """Return a cluster with everything that its networks need, as far as the catalogue has it.

    Nothing that is owned is removed. Whether the cards fit is left to the evaluation.

    Parameters
    ----------
    hardware
        The cluster.
    context
        Its context, with the catalogue to choose parts from.
    backup
        The backup servers, which need ports on the switches of a backup network.
    further
        Optional networks to add.
    """
    cluster = resolve_cluster(hardware, context, backup)
    groups = hardware.groups
    for need in (*cluster.shape.networks, *further):
        lacking = [
            _lacking_links(group, need, cluster, is_optional=need in further, rules=context.rules)
            for group in hardware.groups
        ]
        if any(lacking) and (kind := choose_port_class(need, groups, cluster, context)) is not None:
            groups = tuple(_with_links(group, need, links, kind) for group, links in zip(groups, lacking, strict=True))
        if need in further:
            groups = tuple(_with_own_ports(group, need) for group in groups)
    hardware = hardware.changed(groups=tuple(with_missing_cards(group, context.catalogue) for group in groups))
    switch_sets = tuple(_switch_sets(resolve_cluster(hardware, context, backup), context))
    has_new_switches = len(switch_sets) > len(hardware.switch_sets)
    hardware = hardware.changed(switch_sets=switch_sets)
    if has_new_switches and context.answers.switch_connector == "RJ45":
        return connect_cluster(hardware, context, backup)  # A reused server's copper ports do not reach them.
    return with_cables(hardware, context, backup)


def _lacking_links(
    group: NodeGroup, need: NetworkNeed, cluster: ResolvedCluster, *, is_optional: bool, rules: Rulebook
) -> int:
    """Return the links to add. For an optional network, an existing server may have spare ports of an unknown type."""
    if group.server is None or not is_optional:
        return missing_ports(group, need, cluster, rules)
    used = sum(other.links for other in cluster.shape.networks if other.medium == "ethernet")
    ports = sum(ports.count for ports in group.server.ports) + sum(
        card.count * card.part.ports.count for card in group.cards
    )
    return 0 if need.connector is None and ports - used >= need.links else need.links


def with_new_links(
    hardware: ClusterConfiguration,
    need: NetworkNeed,
    chosen: Collection[NodeGroup],
    context: Context,
    kind: PortClass | None = None,
) -> ClusterConfiguration:
    """Return a cluster in which the ``chosen`` groups have a network on new cards instead of their own ports."""
    kind = kind or choose_port_class(need, hardware.groups, resolve_cluster(hardware, context), context)
    if kind is None:
        return hardware
    groups = []
    for group in hardware.groups:
        listed = sum(connection.count for connection in group.connections_to(need.name))
        added = max(0, need.links - listed) if group in chosen else 0
        groups.append(_with_links(group, need, added, kind))
    return connect_cluster(hardware.changed(groups=tuple(groups)), context)


def _with_links(group: NodeGroup, need: NetworkNeed, links: int, kind: PortClass) -> NodeGroup:
    return group.changed(connections=(*group.connections, connection_for(need.name, links, kind))) if links else group


def _with_own_ports(group: NodeGroup, need: NetworkNeed) -> NodeGroup:
    if group.server is None or group.connections_to(need.name):
        return group
    return _with_links(group, need, need.links, PortClass(need.gbps, None))


def choose_port_class(
    need: NetworkNeed, groups: Sequence[NodeGroup], cluster: ResolvedCluster, context: Context
) -> PortClass | None:
    """Return the port type that the network already has, else the cheapest for which there are switches if needed.

    Types that are as fast as the ports of the existing servers in this network come first.
    """
    catalogue = context.catalogue
    gbps = _matching_speed(need, groups, context.rules)
    on_lan = cluster.network.is_on_lan(need) and not _needs_switches(cluster, need, context)
    if on_lan and context.answers.switch_gbps_stated is not None:
        gbps = min(gbps, cluster.network.lan_gbps)
    for connection in (connection for group in groups for connection in group.connections_to(need.name)):
        if connection.connector is not None and (connection.gbps >= gbps or need.name not in NODE_STORAGE_NETWORKS):
            return PortClass(connection.gbps, connection.connector)
    if (stack := cluster.network.stack_for(need.name)) is not None and stack.kind.gbps >= gbps:
        return stack.kind
    prices: dict[PortClass, int] = {}
    for card, kind in card_links(options_for(catalogue, groups[-1].model).adapters):
        fits = card.ports.medium == need.medium and kind.gbps >= gbps and need.connector in (None, kind.connector)
        if fits and "pcie" in card.slots and (cable := cheapest_cable(kind, catalogue)) is not None:
            cents = ceil_div(need.links, card.ports.count) * card.cents + need.links * cable.cents
            prices[kind] = min(cents, prices.get(kind, cents))
    preferred_gbps = max(_existing_server_gbps(need, cluster), _standard_gbps(need, groups, context))
    kinds = sorted(prices, key=lambda kind: (kind.gbps < preferred_gbps, prices[kind]))
    if _needs_switches(cluster, need, context):
        planner = SwitchPlanner(catalogue, context.rules)
        kinds = [
            kind for kind in kinds if planner.cheapest_stack(stack_request(cluster.shape, kind, [need], context.rules))
        ]
    elif stack is None:
        kinds.sort(key=lambda kind: not _suits_customer(need, kind, groups, CustomerPorts.of(context)))
    return next(iter(kinds), None)


def _suits_customer(need: NetworkNeed, kind: PortClass, groups: Sequence[NodeGroup], lan: CustomerPorts) -> bool:
    """Return whether a link fits the customer's storage, switches or reused server at its other end."""
    if need.fabric is Fabric.ARRAY:
        return need.storage_port in (None, (kind.gbps, kind.connector))
    if need.fabric in POINT_TO_POINT:  # A reused server's ports have the connector of the switches.
        return lan.takes(kind) or not any(group.server for group in groups)
    return lan.takes(kind) and not (lan.is_stated and kind.gbps > lan.gbps)


def _existing_server_gbps(need: NetworkNeed, cluster: ResolvedCluster) -> int:
    """Return the slowest link of any existing server in a network that carries data; otherwise 0."""
    if need.gbps == 1:
        return 0
    speeds = []
    for (group, _), links_by_network in zip(cluster.groups, cluster.network.links, strict=True):
        if group.server is None:
            continue
        for network, links in zip(cluster.shape.networks, links_by_network, strict=True):
            if network.name == need.name:
                speeds += [link.gbps for link in links]
    return min(speeds, default=0)


def _standard_gbps(need: NetworkNeed, groups: Sequence[NodeGroup], context: Context) -> int:
    """Return the standard's speed for the VM network beside servers whose ports and switches are unknown; else 0."""
    servers = [group.server for group in groups if group.server is not None]
    is_unknown = context.answers.switch_gbps_stated is None and not any(server.ports for server in servers)
    if need.name != "production" or not servers or not is_unknown:
        return 0
    return enforced_limits(context.answers, context.rules).vm_gbps


def _matching_speed(need: NetworkNeed, groups: Sequence[NodeGroup], rules: Rulebook) -> int:
    """Limit a network to the slowest existing server's fastest ports, but not below the required minimum."""
    lowest = min_storage_gbps(need, rules) if need.name in NODE_STORAGE_NETWORKS else 1
    servers = [group.server for group in groups if group.server is not None and group.server.ports]
    if need.medium != "ethernet" or need.connector is not None:
        return need.gbps
    listed = (connection.gbps for group in groups for connection in group.connections_to(need.name))
    fastest = (floor_exact(max(ports.gbps for ports in server.ports)) for server in servers)
    return max(lowest, min((need.gbps, *listed, *fastest)))


def _needs_switches(cluster: ResolvedCluster, need: NetworkNeed, context: Context) -> bool:
    if need.name == "backup":
        return cluster.network.stack_for(need.name) is None and need.gbps > context.answers.switch_gbps
    return lacks_fast_switches(cluster, need, context.rules)


def with_missing_cards(group: NodeGroup, catalogue: Catalogue) -> NodeGroup:
    """Return a group with the cheapest cards for the ports that its connections lack."""
    added = []
    for link, ports in lacking_links(group.adapters, group.links, group.onboard_ports).items():
        options = [
            (ceil_div(ports, card.ports.count), card)
            for card in options_for(catalogue, group.model).adapters
            if "pcie" in card.slots and link in link_types(port_type(card))
        ]
        if options:
            count, card = min(options, key=lambda option: (option[0] * option[1].cents, option[0]))
            added.append(Cards(part=card, count=count))
    return group.changed(cards=(*group.cards, *added)) if added else group


def in_platform(group: NodeGroup, platform: Platform, catalogue: Catalogue) -> NodeGroup:
    """Return machines in another server model, with the cards that its onboard ports leave necessary."""
    moved = group.changed(chassis=Chassis(part=platform))
    if moved.onboard_ports == group.onboard_ports:
        return moved
    return without_needless_cards(with_missing_cards(moved, catalogue))


def without_needless_cards(group: NodeGroup) -> NodeGroup:
    """Return new machines without the cards whose links the onboard ports can take over.

    Several cards of one type stay, because they may be there for redundancy. So does a card with only spare ports.
    """
    if group.owned or not group.onboard_ports:
        return group
    cards_by_type = Counter(map(port_type, group.adapters))
    for cards in group.cards:
        if cards.owned or cards_by_type[port_type(cards.part)] > 1:
            continue
        without = group.changed(cards=tuple(other for other in group.cards if other is not cards))
        is_in_use = len(without.onboard_links()) > len(group.onboard_links())
        if is_in_use and not lacking_links(without.adapters, group.links, group.onboard_ports):
            group = without
    return group


def _switch_sets(cluster: ResolvedCluster, context: Context) -> Iterator[SwitchSet]:
    """Yield the switches in the number that the nodes need, and new ones where the customer's are too slow."""
    rules = context.rules
    planner = SwitchPlanner(context.catalogue, context.rules)
    for switch_set in cluster.hardware.switch_sets:
        stack = next(filter(None, map(cluster.network.stack_for, switch_set.networks)), None)
        if stack is not None:
            yield switch_set.changed(switches=with_total(switch_set.switches, stack.switch_count))
        elif any(switches.owned for switches in switch_set.switches) or any(
            map(cluster.shape.find_network, switch_set.networks)
        ):
            yield switch_set
    for need, _ in cluster.network.ports:
        if not _needs_switches(cluster, need, context):
            continue
        kind = choose_port_class(need, cluster.hardware.groups, cluster, context)
        if kind is not None and (stack := planner.cheapest_stack(stack_request(cluster.shape, kind, [need], rules))):
            yield planner.with_uplinks(stack, CustomerPorts.of(context), [need]).as_configuration()


def with_cables(
    hardware: ClusterConfiguration, context: Context, backup: BackupPlan | None = None
) -> ClusterConfiguration:
    """Return a cluster with a cable for each link, keeping the owned cables and the chosen types."""
    links = cluster_links(resolve_cluster(hardware, context, backup), context)
    by_part: dict[str, list[Cables]] = {}
    for cables in hardware.cables:
        by_part.setdefault(cables.part.id, []).append(cables)
    needed: Counter[str] = Counter()
    for kind, number in Counter(link.kind for link in links if link.kind.connector).items():
        listed = (cables for same_part in by_part.values() for cables in same_part)
        if (cable := find_cable(kind, listed) or cheapest_cable(kind, context.catalogue)) is not None:
            by_part.setdefault(cable.id, [Cables(part=cable)])
            needed[cable.id] += number
    return hardware.changed(
        cables=tuple(cables for part, listed in by_part.items() for cables in with_total(listed, needed[part]))
    )
