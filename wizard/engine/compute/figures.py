"""Cores and memory of a chosen design, before and after the planned failure, with their calculations."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction
from functools import partial
from typing import NamedTuple

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.resolved import ComputeResource, ResolvedCluster, Resources
from wizard.engine.cluster.shape import Shape
from wizard.engine.compute.cores import CORES_NEEDED_FORMULA, GUEST_CORES_FORMULA
from wizard.engine.compute.guest_placement import PlacementFailure
from wizard.engine.compute.memory import GUEST_MEMORY_FORMULA, kernel_memory
from wizard.engine.compute.node_capacity import host_reservation
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.grown_demand import Demand
from wizard.model.labels.names import short_part_name
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.design import Compute
from wizard.model.values.calculation import rename_provenance
from wizard.model.values.text import Text, VmNames

ALL_PLACED = Text("every guest placed")
HA_PLACED = Text("every guest with HA placed")
"""Guests without HA stay down with their node, or are stopped to free room on the surviving nodes."""


def build_compute_figures(
    cluster: ResolvedCluster, unplaced: PlacementFailure | None, context: Context, ledger: Ledger
) -> Compute:
    """Return the available and required cores and memory, and whether every guest can be placed."""
    shape = cluster.shape
    demand = context.demand
    per_node = _record_node_capacities(cluster, context, ledger)

    def record_cores(key: str, title: Text, vcpus: int) -> int:
        inputs = {"vcpus": (vcpus, "vcpus"), "ratio": (demand.vcpus_per_core, "vcpus/core")}
        return ledger.record_figure(f"compute.{key}", title, CORES_NEEDED_FORMULA, "cores", inputs)

    def record_memory(key: str, title: Text, amount: int) -> int:
        if amount == demand.required_memory_bytes:
            inputs = {"memory": (demand.memory_bytes, "bytes"), "overhead": (demand.memory_overhead_bytes, "bytes")}
            return ledger.record_figure(f"compute.{key}", title, "memory + overhead", "bytes", inputs)
        return ledger.record_figure(f"compute.{key}", title, "memory", "bytes", {"memory": (amount, "bytes")})

    def record_total(key: str, title: Text, resource: ComputeResource, *, after_failure: bool) -> int:
        amounts = [node.amount(resource) for node in per_node]
        unit = "cores" if resource == "cores" else "bytes"
        if len(cluster.kinds) > 1:
            running = cluster.surviving_amounts(amounts, shape.failures if after_failure else 0)
            return ledger.record_figure(f"compute.{key}", title, "sum(nodes)", unit, {"nodes": (running, unit)})
        inputs = {"nodes": (shape.nodes, "nodes"), "failures": (shape.failures, "nodes"), "each": (amounts[0], unit)}
        formula = "(nodes - failures) * each" if after_failure else "nodes * each"
        return ledger.record_figure(f"compute.{key}", title, formula, unit, inputs)

    titles = _after_failure_titles(planned=shape.failures > 0 and demand.surviving_vcpus > 0)
    return Compute(
        failures_tolerated=shape.failures,
        cores_needed=record_cores("cores_needed", Text("Cores required by all VMs"), demand.weighted_vcpus),
        cores_available=record_total("cores_available", Text("Cores for VMs"), "cores", after_failure=False),
        cores_after_failure=record_total("cores_after_failure", titles.cores, "cores", after_failure=True),
        memory_needed_bytes=record_memory(
            "memory_needed_bytes", Text("Memory required by all VMs"), demand.required_memory_bytes
        ),
        memory_available_bytes=record_total(
            "memory_available_bytes", Text("Memory for VMs"), "memory", after_failure=False
        ),
        memory_after_failure_bytes=record_total(
            "memory_after_failure_bytes", titles.memory, "memory", after_failure=True
        ),
        cores_needed_after_failure=record_cores(
            "cores_needed_after_failure", titles.cores_needed, demand.surviving_vcpus
        ),
        memory_needed_after_failure_bytes=record_memory(
            "memory_needed_after_failure_bytes", titles.memory_needed, demand.surviving_memory_bytes
        ),
        placement_after_failure=_describe_placement(unplaced, shape, demand),
    )


class _AfterFailureTitles(NamedTuple):
    """Titles of the figures after a failure."""

    cores: Text
    memory: Text
    cores_needed: Text
    memory_needed: Text


def _after_failure_titles(*, planned: bool) -> _AfterFailureTitles:
    """Return the titles for available and required cores and memory after a planned or unplanned failure."""
    if planned:
        return _AfterFailureTitles(
            Text("Cores for VMs after the planned failure"),
            Text("Memory for VMs after the planned failure"),
            Text("Cores required by the surviving VMs"),
            Text("Memory required by the surviving VMs"),
        )
    return _AfterFailureTitles(
        Text("Cores for VMs; no failover reserve"),
        Text("Memory for VMs; no failover reserve"),
        Text("Cores required by VMs after a failure; no failover reserve"),
        Text("Memory required by VMs after a failure; no failover reserve"),
    )


def _describe_placement(unplaced: PlacementFailure | None, shape: Shape, demand: Demand) -> Text:
    if unplaced is not None:
        return describe_unplaced(unplaced.guest.name)
    if shape.failures and demand.non_ha_guests:
        return HA_PLACED
    return ALL_PLACED


def describe_unplaced(name: str) -> Text:
    """Return the state of a placement in which a guest has no room."""
    return Text("no capacity for {guest}", guest=VmNames((name,)))


def _record_node_capacities(cluster: ResolvedCluster, context: Context, ledger: Ledger) -> list[Resources]:
    """Return the capacity of each node. With unequal nodes, each group's calculations carry its number and name."""
    if len(cluster.kinds) == 1:
        capacity = _record_node_capacity(cluster.shape, cluster.kinds[0].group, context, ledger)
        return [capacity] * cluster.shape.nodes
    capacities = []
    for number, (group, _) in enumerate(cluster.groups, start=1):
        group_ledger = Ledger(ledger.rules)
        capacity = _record_node_capacity(cluster.shape, group, context, group_ledger)
        rename = partial(_group_key, number)
        name = _server_name(group) or str(number)
        calculations = []
        for calculation in group_ledger.calculations:
            title = Text("Server {name}: {figure}", name=name, figure=calculation.title)
            calculations.append(replace(calculation.renamed(rename), title=title))
        ledger.add_calculations(calculations)
        cores = rename_provenance(capacity.cores, rename)
        memory = rename_provenance(capacity.memory_bytes, rename)
        capacities += [Resources(cores, memory)] * group.count
    return capacities


def _server_name(group: NodeGroup) -> str | None:
    if group.server is not None:
        return group.server.name
    if group.chassis is not None:
        return short_part_name(group.chassis.part)
    return None


def _group_key(number: int, key: str) -> str:
    return key.replace("compute.", f"compute.group_{number}.", 1)


def _record_node_capacity(shape: Shape, group: NodeGroup, context: Context, ledger: Ledger) -> Resources:
    host = host_reservation(shape, group, ledger.rules)
    title = Text("Threads reserved for the host, per node")
    reserved = ledger.record_amount("compute.reserved_threads", title, host.threads, "threads")
    full_cores: int | Fraction = group.cores
    share = context.core_share(group.cpu_name, group.core_share)
    if share != 1:
        title = Text("Cores per node, as two-thread core equivalents")
        if share < group.core_share:
            title = Text("Cores per node, weighted by their throughput")
        inputs = {"cores": (group.cores, "cores"), "share": (share, "share")}
        full_cores = ledger.record_fraction("compute.full_cores", title, "cores * share", "cores", inputs)
    cores = ledger.record_figure(
        "compute.guest_cores_per_node",
        Text("Cores for VMs per node"),
        GUEST_CORES_FORMULA,
        "cores",
        {"threads": (group.threads or 1, "threads"), "cores": (full_cores, "cores"), "reserved": reserved},
    )
    title = Text("Memory kept by kernel and firmware, per node")
    kernel = ledger.record_amount("compute.kernel_memory", title, kernel_memory(group.memory_bytes), "bytes")
    title = Text("Memory reserved for the host, per node")
    reserved = ledger.record_amount("compute.reserved_memory", title, host.memory, "bytes")
    memory = ledger.record_figure(
        "compute.guest_memory_per_node",
        Text("Memory for VMs per node"),
        GUEST_MEMORY_FORMULA,
        "bytes",
        {"memory": (group.memory_bytes, "bytes"), "kernel": kernel, "reserved": reserved},
    )
    return Resources(cores, memory)
