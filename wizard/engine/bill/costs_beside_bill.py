"""What a new cluster needs beside its bill. It counts in the ranking, so that topologies are compared fairly."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from fractions import Fraction

from wizard.engine.bill_item import BillItem
from wizard.engine.cluster.network import PortClass
from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.network.switch_selection import SwitchPlanner, stack_request
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import array_support_share, enforced_limits, ranks_by_price_alone
from wizard.model.values.text import Text


def assumed_switch_items(cluster: ResolvedCluster, context: Context) -> Iterator[BillItem]:
    """Yield the cheapest switch pair within the standard, if new nodes need fast ports on unknown switches."""
    answers = context.answers
    shape = cluster.shape
    is_new = not any(group.owned for group in cluster.hardware.groups)
    if not is_new or answers.switch_gbps_stated is not None or cluster.network.stack_for("production") is not None:
        return
    limits = enforced_limits(answers, context.rules)
    gbps = answers.pins.vm_gbps or limits.vm_gbps
    if gbps <= context.rules("default.switch_gbps") or ranks_by_price_alone(answers, context.rules):
        return
    need = shape.networks[0]
    need = replace(need, pin=need.pin._replace(data_centre=limits.data_centre_switches))
    planner = SwitchPlanner(context.catalogue, context.rules)
    stacks = []
    for kind in _switch_port_classes(gbps, context):
        stack = planner.cheapest_stack(stack_request(shape, kind, [need], context.rules))
        if stack is not None:
            stacks.append(stack)
    if stacks:
        best = min(stacks, key=lambda stack: (stack.sets, stack.cents))
        yield BillItem("network", best.switch, best.switch_count, Text("switches for the VMs"))


def _switch_port_classes(min_gbps: int, context: Context) -> list[PortClass]:
    """Return the distinct types of the catalogue's switch ports with at least this speed."""
    kinds = []
    for switch in context.catalogue.switches:
        kinds += [PortClass(ports.gbps, ports.connector) for ports in switch.ports if ports.gbps >= min_gbps]
    return list(dict.fromkeys(kinds))


def assumed_support_share(cluster: ResolvedCluster, context: Context) -> Fraction:
    """Return the yearly cost of the support contract as a share of the price of a new storage system, if any."""
    array = cluster.hardware.array
    if array is None or array.chassis.owned:
        return Fraction(0)
    return array_support_share(context.answers, context.rules)
