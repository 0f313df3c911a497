"""Plan the networks of a shape for the workload: port speeds, and which switches are bought."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from wizard.engine.cluster.shape import Fabric, NetworkNeed, Shape
from wizard.engine.network.installed_networks import POINT_TO_POINT
from wizard.engine.network.port_speeds import CEPH_NETWORK, largest_need, recommended_gbps
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import Limits
from wizard.engine.topologies.networks import production_network
from wizard.model.values.units import ceil_exact

BONDED_NETWORKS = ("production", "ceph", "replication", "storage")
"""The networks whose two ports a standard can require on different cards."""


def with_planned_networks(shapes: Iterable[Shape], context: Context, backup_servers: int = 0) -> Iterator[Shape]:
    """Yield the shapes with networks that meet the limits, and switch ports for this many backup servers."""
    for shape in shapes:
        # The VM network is the first of every shape.
        needs = (_plan_production(shape, context, backup_servers), *shape.networks[1:])
        yield shape._replace(networks=tuple(_within_limits(need, shape, context) for need in needs))


def _plan_production(shape: Shape, context: Context, backup_servers: int) -> NetworkNeed:
    """Return the VM network.

    It shares the switches that the storage needs. Without those, it uses the customer's unless they are known to be
    too slow, so that no topology pays for VM switches that another one takes for granted.
    """
    answers = context.answers
    on_any_switch = shape.networks[0]._replace(gbps=context.limits.vm_gbps)
    gbps = recommended_gbps(largest_need(on_any_switch, shape, context.limits, context), context)
    has_storage_switches = any(need.fabric is Fabric.PAIR and need.name != "backup" for need in shape.networks[1:])
    stated_gbps = answers.switch_gbps_stated
    is_too_slow = stated_gbps is not None and gbps > 1 and gbps > stated_gbps
    on_lan = not (has_storage_switches or is_too_slow or answers.new_switches)
    need = production_network(context, Fabric.LAN if on_lan else Fabric.PAIR)
    servers = 0 if on_lan or shape.find_network("backup") else backup_servers
    pin = need.pin._replace(new_switches=answers.new_switches)
    return need._replace(gbps=max(need.gbps, gbps), backup_servers=servers, pin=pin)


def needs_two_cards(need: NetworkNeed, shape: Shape, limits: Limits) -> bool:
    """Return whether a standard asks for a network's ports on different cards."""
    if need.name not in BONDED_NETWORKS or need.links == 1 or shape.nodes == 1:
        return False
    if need.name == CEPH_NETWORK and limits.two_ceph_cards:
        return True
    return limits.two_cards and need.fabric not in POINT_TO_POINT


def needs_data_centre_switches(shape: Shape, limits: Limits, context: Context) -> bool:
    """Return whether new switches must be of data-centre class.

    A very small system is exempt if the switches only bring its VM network up to the usual speed. They carry no
    storage traffic, and their price would be out of proportion to that of the servers.
    """
    if not limits.data_centre_switches:
        return False
    stated_gbps = context.answers.switch_gbps_stated
    if stated_gbps is None or context.answers.new_switches:
        return True
    is_small = shape.nodes <= context.rules.whole("network.basic_switch_nodes")
    lacks_usual_speed = stated_gbps < limits.vm_gbps <= context.rules.whole("network.production_gbps")
    is_only_for_vms = all(need.fabric is not Fabric.PAIR for need in shape.networks[1:])
    return not (is_small and lacks_usual_speed and is_only_for_vms)


def carries_vital_traffic(networks: Iterable[str]) -> bool:
    """Return whether VMs depend on one of these networks. Switches for backups alone can be of any class."""
    return any(name != "backup" for name in networks)


def _within_limits(need: NetworkNeed, shape: Shape, context: Context) -> NetworkNeed:
    limits = context.limits
    if need.gbps < limits.existing_switch_gbps and _may_use_existing_switches(need, context):
        need = need._replace(gbps=limits.existing_switch_gbps)
    is_vital_pair = need.fabric is Fabric.PAIR and carries_vital_traffic([need.name])
    data_centre = is_vital_pair and needs_data_centre_switches(shape, limits, context)
    pin = need.pin._replace(data_centre=data_centre, two_cards=needs_two_cards(need, shape, limits))
    # Without a floor, the search is at its last resort: no port carries the load, and the evaluation warns.
    if need.name == CEPH_NETWORK and limits.ceph_gbps is not None:
        return need._replace(pin=pin, gbps=ceil_exact(largest_need(need, shape, limits, context).gbps))
    return need if pin == need.pin else need._replace(pin=pin)


def _may_use_existing_switches(need: NetworkNeed, context: Context) -> bool:
    """Return whether a network carries the VMs' traffic or data over switches, at a speed that is ours to choose."""
    is_switched = need.fabric in (Fabric.LAN, Fabric.PAIR) and need.medium == "ethernet" and need.connector is None
    return is_switched and need.name in BONDED_NETWORKS and not context.answers.new_switches
