"""Findings about guests that cannot migrate, have no HA, need anti-affinity or fit the nodes badly."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from fractions import Fraction

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.compute.anti_affinity import anti_affinity_groups
from wizard.engine.compute.cores import cores_for_widest_guest
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.grown_demand import GuestClass
from wizard.model.imported.host_loads import lacks_period
from wizard.model.imported.measured import total_measured_use
from wizard.model.labels.names import abbreviate_vm_names
from wizard.model.results.findings import SHORT_MEASUREMENT_KEY, Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text, VmNames
from wizard.model.values.units import floor_exact


def check_guest_mobility(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Report guests that need special handling when a node fails or is evacuated."""
    yield from _check_usage_sizing(context)
    yield from _check_high_load(context)
    classes = context.demand.classes
    if cluster.shape.nodes == 1:
        return
    waiting = context.demand.non_ha_guests
    if context.answers.ha and waiting:
        text = Text(
            "{n:VM without HA stays|VMs without HA stay} down after a node failure until the node is repaired.",
            n=waiting,
        )
        yield context.finding(Level.ADVICE, "recovery.repair_minutes", text)
    containers = _names_of(guest for guest in classes if guest.container)
    if containers:
        text = Text(
            "Containers restart when migrated (up to {seconds} s to shut down): {names}.",
            seconds=context.rules("cluster.container_restart_s"),
            names=abbreviate_vm_names(containers),
        )
        yield context.finding(Level.ADVICE, "cluster.container_restart_s", text)
    node_bound = [guest for guest in classes if not guest.migratable]
    if node_bound:
        text = Text(
            "Passthrough devices are not included in the sizing: check slots, lanes, space and power in the node that "
            "will host them."
        )
        yield context.finding(Level.WARNING, "cluster.local_resources/passthrough", text)
    without_ha = _names_of(guest for guest in node_bound if not guest.ha)
    if without_ha:
        text = Text(
            "Tied to their node, with no live migration and no restart elsewhere if it fails: {names}.",
            names=abbreviate_vm_names(without_ha),
        )
        yield context.finding(Level.WARNING, "cluster.local_resources/without-ha", text)
    with_ha = _names_of(guest for guest in node_bound if guest.ha)
    if with_ha:
        text = Text(
            "No live migration; HA restarts them only if every node has the same device, mapped under the same name: "
            "{names}.",
            names=abbreviate_vm_names(with_ha),
        )
        yield context.finding(Level.WARNING, "cluster.local_resources/with-ha", text)
    yield from _check_anti_affinity(cluster, context)
    yield from _check_memory_after_failure(cluster, context)


def _names_of(classes: Iterable[GuestClass]) -> list[str]:
    names: list[str] = []
    for guest in classes:
        names += guest.names
    return names


def check_widest_guest(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Warn if a guest has more vCPUs than its node has physical cores. Too few threads are a violation instead."""
    fewest_cores = min(group.cores for group, _ in cluster.kinds)
    if cores_for_widest_guest(context.demand.largest_vcpus, context.rules) <= fewest_cores:
        return
    nodes = []
    for group, _ in cluster.groups:
        nodes += [group] * group.count
    for failures in sorted({0, cluster.shape.failures}):
        guests = (guest for guest in context.demand.classes if guest.ha or not failures)
        widest = max(guests, key=lambda guest: guest.vcpus, default=None)
        cores = max(cluster.surviving_amounts([node.cores for node in nodes], failures), default=0)
        threads = max(cluster.surviving_amounts([node.threads for node in nodes], failures), default=0)
        if widest and widest.vcpus <= threads and cores_for_widest_guest(widest.vcpus, context.rules) > cores:
            text = Text(
                "{guest} has {n:vCPU|vCPUs}, but may run on a node with {cores:core|cores}: under load, it slows down "
                "the host and the other VMs.",
                guest=VmNames((widest.name or "VM",)),
                n=widest.vcpus,
                cores=cores,
            )
            yield context.finding(Level.WARNING, "host.cores_per_widest_vcpu", text)
            return


def _check_usage_sizing(context: Context) -> Iterator[Finding]:
    """Warn that sizing by usage requires smaller guest memory and a long enough measurement."""
    if context.answers.reserve_percent is None:
        return
    usage = total_measured_use(context.answers.groups)
    if usage is None:
        return
    if usage.memory_bytes and context.answers.shrink_memory is not False:
        text = Text(
            "Sized by usage: when migrating, allocate no more than {sized:size} of memory in total to the measured "
            "VMs. With their current allocation, the nodes may be too small.",
            sized=usage.memory_bytes,
        )
        yield context.finding(Level.WARNING, "default.reserve_percent/memory", text)
    if not usage.covers_peaks(context.rules):
        text = Text("VMs are sized by usage, {period}. This may miss peak days.", period=usage.period)
        yield context.finding(Level.WARNING, SHORT_MEASUREMENT_KEY, text)
        # A binding offer cannot ask its reader to measure for longer than it is valid.
        days = context.rules("measured.days")
        text = Text("To see the peaks, measure the VMs for {least:day|days} before the customer orders.", least=days)
        if any(lacks_period(group.measured) for group in context.answers.groups):
            text = Text("The period of the measured peaks is not stated. Enter the days under Current setup.")
        yield replace(context.finding(Level.ADVICE, "measured.days/longer", text), seller_only=True)


def _check_high_load(context: Context) -> Iterator[Finding]:
    planned = context.answers.vcpus_per_core
    ratio = context.demand.vcpus_per_core
    if context.answers.reserve_percent is None and ratio < planned:
        text = Text(
            "With its headroom, the measured CPU load needs more cores than {planned:vCPU|vCPUs} per core give. "
            "The design is sized for the load."
        )
        yield context.finding(Level.ADVICE, "measured.core_points", text.filled(planned=planned))


def _check_anti_affinity(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    for group in anti_affinity_groups(context):
        text = Text(
            "Create a negative resource affinity rule for {label}: {guests:VM|VMs} on {nodes:node|nodes}.",
            label=group.name,
            guests=group.guests,
            nodes=cluster.shape.nodes,
        )
        yield context.finding(Level.ADVICE, "cluster.apart_guests_per_node", text)


def _check_memory_after_failure(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Warn if guests without HA, which keep running on surviving nodes, may have to be stopped for room."""
    if not cluster.shape.failures:
        return
    remaining = cluster.available("memory", cluster.shape.failures)
    if context.demand.surviving_memory_bytes <= remaining < context.demand.required_memory_bytes:
        text = Text(
            "After the planned failure, {left:size} of memory remains for VMs that need {all:size}: those without HA "
            "may have to be stopped to make room.",
            left=remaining,
            all=context.demand.required_memory_bytes,
        )
        yield context.finding(Level.WARNING, "default.node_failures/memory-without-ha", text)


def check_unequal_nodes(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Say so if the totals promise too much, because some nodes run out of memory and others out of cores."""
    demand = context.demand
    if len(cluster.kinds) == 1 or not (demand.weighted_vcpus and demand.required_memory_bytes):
        return
    cores_per_byte = Fraction(demand.weighted_vcpus) / demand.vcpus_per_core / demand.required_memory_bytes
    nodes = cluster.node_capacities
    usable = [min(node.cores, floor_exact(node.memory_bytes * cores_per_byte)) for node in nodes]
    failures = cluster.shape.failures
    usable_cores = sum(cluster.surviving_amounts(usable, failures))
    cores = cluster.available("cores", failures)
    by_totals = min(cores, floor_exact(cluster.available("memory", failures) * cores_per_byte))
    if usable_cores < by_totals * (1 - context.rules("meeting.unusable_share")):
        text = Text(
            "Some nodes have little memory for their cores. VMs of your average size can use only about {usable} "
            "of the {n:available core|available cores}."
        )
        yield context.advice("limit", "meeting.unusable_share", text.filled(usable=usable_cores, n=cores))
