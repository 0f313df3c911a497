"""The networks of a stored cluster: the ports of its nodes and the arrangement of its switches."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.engine.cluster.network import ClusterNetwork, PortClass, SwitchStack
from wizard.engine.cluster.shape import Fabric, NetworkNeed, Shape
from wizard.engine.network.switching import stack_layouts, stack_request
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import enforced_limits
from wizard.model.parts.configuration import SwitchSet
from wizard.model.parts.node_group import NodeGroup
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import floor_exact

NODE_STORAGE_NETWORKS = ("ceph", "replication")
"""The networks over which nodes exchange the data on their own drives."""

POINT_TO_POINT = (Fabric.DIRECT, Fabric.MESH)


def min_storage_gbps(need: NetworkNeed, rules: Rulebook) -> int:
    """Return the speed below which a storage network does not work, as documented for Ceph."""
    return min(need.gbps, rules.whole("network.ceph_gbps_minimum"))


def with_installed_links(need: NetworkNeed, groups: Sequence[NodeGroup]) -> NetworkNeed:
    """Return a switched network with more links per node if all nodes have more."""
    links = min(sum(connection.count for connection in group.connections_to(need.name)) for group in groups)
    return replace(need, links=links) if links > need.links and need.fabric not in POINT_TO_POINT else need


def resolve_network(
    shape: Shape, groups: Sequence[NodeGroup], switch_sets: Sequence[SwitchSet], context: Context
) -> ClusterNetwork:
    """Return the networks of a cluster. Switches that lack the required ports are left out."""
    lan_gbps = _lan_gbps(groups, context)
    links = tuple(machine_links(group, shape.networks, lan_gbps, context.rules) for group in groups)
    ports = tuple(
        (need, min((link for group in links for link in group[index]), key=_slowest_first))
        for index, need in enumerate(shape.networks)
    )
    stacks: list[SwitchStack] = []
    for switch_set in switch_sets:
        taken = {name for stack in stacks for name in stack.networks}
        needs = [
            need
            for need in shape.networks
            if need.name in switch_set.networks and need.name not in taken and need.fabric not in POINT_TO_POINT
        ]
        if needs and (stack := _arrange_switches(switch_set, needs, shape, groups, context.rules)) is not None:
            stacks.append(stack)
    return ClusterNetwork(ports, tuple(stacks), links, lan_gbps)


def planned_lan_gbps(context: Context) -> int:
    """Return the speed of the customer's switches; if unknown, the speed that the standard plans for the VMs."""
    stated = context.answers.switch_gbps_stated
    return enforced_limits(context.answers, context.rules).vm_gbps if stated is None else max(1, floor_exact(stated))


def _slowest_first(link: PortClass) -> tuple[int, bool]:
    return link.gbps, link.connector is None


def _lan_gbps(groups: Sequence[NodeGroup], context: Context) -> int:
    servers = [group.server for group in groups if group.server is not None]
    if context.answers.switch_gbps_stated is not None or not servers:
        return max(1, floor_exact(context.answers.switch_gbps))
    unknown = context.rules("network.ceph_gbps_minimum")
    fastest = max(max((ports.gbps for ports in server.ports), default=unknown) for server in servers)
    return max(1, floor_exact(fastest))


def machine_links(
    group: NodeGroup, needs: Sequence[NetworkNeed], lan_gbps: int, rules: Rulebook
) -> tuple[tuple[PortClass, ...], ...]:
    """Return the type of each of a machine's links in each network.

    Links that the configuration does not list come first: they are assumed to use an existing server's own ports. The
    most demanding network chooses among these first.
    """
    ports = () if group.server is None else group.server.ports
    free = sorted(floor_exact(port.gbps) for port in ports for _ in range(port.count))
    links: dict[str, tuple[PortClass, ...]] = {}
    for need in sorted(needs, key=lambda need: -need.gbps):
        listed = [
            PortClass(connection.gbps, connection.connector)
            for connection in group.connections_to(need.name)
            for _ in range(connection.count)
        ]
        if (unlisted := need.links - len(listed)) > 0:
            gbps = _own_port_gbps(group, need, _take_ports(free, need, unlisted), lan_gbps, rules)
            listed = [PortClass(gbps, None)] * unlisted + listed
        links[need.name] = tuple(listed[: need.links])
    return tuple(links[need.name] for need in needs)


def _take_ports(free: list[int], need: NetworkNeed, count: int) -> int:
    """Remove a network's ports from the ascending speeds of the free ones; return their speed, or 0 if none are left.

    A network that carries data takes the fastest, any other the slowest.
    """
    if len(free) < count or need.medium != "ethernet":
        return 0
    taken = slice(-count, None) if need.gbps > 1 else slice(count)
    gbps = free[taken][0]
    del free[taken]
    return gbps


def _own_port_gbps(group: NodeGroup, need: NetworkNeed, port_gbps: int, lan_gbps: int, rules: Rulebook) -> int:
    """Return the speed of an existing server's ports in a network; above the need, as far as the switches allow."""
    if group.server is None or need.medium != "ethernet":
        return need.gbps
    unknown = min_storage_gbps(need, rules) if need.name in NODE_STORAGE_NETWORKS else lan_gbps
    fastest = floor_exact(max((ports.gbps for ports in group.server.ports), default=unknown))
    if not port_gbps and need.gbps > 1 and group.server.ports:  # it shares the fastest ports with another network
        port_gbps = fastest
    limit = port_gbps if need.fabric in POINT_TO_POINT else lan_gbps
    return max(1, min(need.gbps, fastest), min(port_gbps, limit, rules.whole("network.existing_port_gbps_maximum")))


def _arrange_switches(
    switch_set: SwitchSet, needs: Sequence[NetworkNeed], shape: Shape, groups: Sequence[NodeGroup], rules: Rulebook
) -> SwitchStack | None:
    """Return the arrangement that the nodes need of a set's switch model, preferring the stored peer links."""
    switch = switch_set.model
    connections = (connection for group in groups for connection in group.connections_to(needs[0].name))
    listed = [PortClass(connection.gbps, connection.connector) for connection in connections if connection.connector]
    if not listed and not switch.ports:
        return None
    main_ports = switch.main_ports
    kind = listed[0] if listed or main_ports is None else PortClass(main_ports.gbps, main_ports.connector)
    peer_port = PortClass(switch_set.peer_gbps or 0, switch_set.peer_connector)
    layouts = stack_layouts(stack_request(shape, kind, needs, rules), switch)
    return min(layouts, key=lambda stack: (stack.peer_port not in (None, peer_port), stack.sets), default=None)
