"""Findings about the chosen parts: unspecified catalogue data, power supplies and room for expansion."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction
from typing import TYPE_CHECKING

from wizard.engine.candidate import Candidate
from wizard.engine.choice.power_supplies import peak_power_draw
from wizard.engine.compute.memory import larger_memory_sets
from wizard.engine.demand.context import Context
from wizard.engine.storage.options import NVME_LANES_RULE
from wizard.engine.storage.pools import bay_kind_of
from wizard.engine.topologies.spec import StorageKind
from wizard.model.assessment import Finding, Level
from wizard.model.names import short_part_name
from wizard.model.text import Text

if TYPE_CHECKING:
    from wizard.engine.backup.extras import AuxiliaryMachines


def check_chassis(candidate: Candidate, extras: AuxiliaryMachines, context: Context) -> Iterator[Finding]:
    """Warn if the catalogue omits the chassis's CPU cooling limit or its slots with a single processor."""
    variant, cpu = candidate.variant, candidate.cpu
    platform = Text("{name:part}", name=short_part_name(variant.platform))
    if variant.platform.maximum_cpu_watts is None:
        text = Text(
            "The catalogue does not specify which processors {platform} can cool: check that it supports {watts} W.",
            platform=platform,
            watts=cpu.tdp_watts,
        )
        yield context.finding(Level.WARNING, "choice.parts_checked", text)
    if variant.sockets < variant.platform.sockets and variant.platform.pcie_slots_one_cpu is None:
        text = Text(
            "The catalogue does not specify which slots in {platform} work with one processor: check that the cards "
            "can be fitted.",
            platform=platform,
        )
        yield context.finding(Level.WARNING, "choice.parts_checked", text)


def check_power_supplies(candidate: Candidate, extras: AuxiliaryMachines, context: Context) -> Iterator[Finding]:
    """Report the smallest power supply size that can power a node alone."""
    watts = peak_power_draw(candidate).value(context.rules)
    size = min((rating for rating in candidate.variant.platform.supply_watts if rating >= watts), default=None)
    text = Text("A node draws up to {watts} W: order it with two power supplies of at least {size} W each.")
    if size is None:
        text = Text(
            "A node draws up to {watts} W: check that each of its two power supplies can carry that load alone."
        )
    yield context.finding(Level.ADVICE, "choice.parts_checked", text.filled(watts=watts, size=size or 0))


def check_expansion_room(candidate: Candidate, extras: AuxiliaryMachines, context: Context) -> Iterator[Finding]:
    """If growth is planned, report the free memory slots and bays, or how to expand without them."""
    if context.answers.growth:
        for text in (_describe_memory_slots(candidate, context), _describe_drive_bays(candidate, context)):
            if text is not None:
                yield context.finding(Level.ADVICE, "expansion.room_share", text)


def _at_node_limit(candidate: Candidate, context: Context) -> bool:
    """Return whether the project, the topology or a storage system's ports rule out another node."""
    shape, array = candidate.shape, candidate.array
    if array is not None and array.part.ports.medium != "ethernet" and shape.nodes >= array.part.ports.count:
        return True
    if shape.storage is StorageKind.ZFS and shape.nodes >= context.rules("cluster.replicated_nodes_maximum"):
        return True
    return shape.nodes == 1 or shape.nodes >= context.answers.nodes_maximum * shape.sites


def _describe_memory_slots(candidate: Candidate, context: Context) -> Text:
    variant, memory = candidate.variant, candidate.memory
    largest = larger_memory_sets(memory, variant.platform, variant.sockets, candidate.cpu, context.rules)[-1]
    if largest is not memory:
        return Text(
            "Each node has room for {n:more memory module|more memory modules}, up to {size:size}.",
            n=largest.count - memory.count,
            size=largest.bytes,
        )
    if _at_node_limit(candidate, context):
        return Text("The memory slots are full: adding memory means replacing the modules.")
    return Text("The memory slots are full: adding memory means adding nodes.")


def _describe_drive_bays(candidate: Candidate, context: Context) -> Text | None:
    array, option, variant = candidate.array, candidate.storage, candidate.variant
    if array is not None:
        if free := array.part.bays - array.drive_count:
            return Text("The storage system has {n:free bay|free bays}.", n=free)
        return Text("The storage system’s bays are full: adding capacity means a second system.")
    if not option.pools or candidate.shape.storage is StorageKind.SINGLE:
        return None
    drive = max(option.pools, key=lambda pool: pool.usable_bytes).drive
    kind, free = bay_kind_of(drive), 0
    while variant.has_bays_for({**option.bays, kind: option.bays[kind] + free + 1}):
        free += 1
    if free and drive.kind == "nvme":
        lanes = variant.lanes - option.lanes - candidate.network.cards.lanes
        free = min(free, lanes // context.rules.whole(NVME_LANES_RULE))
        if not free:
            return Text("No PCIe lanes are left for the free bays: no NVMe drives can be added.")
    if free:
        return Text(
            "Each node has {n:free bay|free bays} for more drives of the same type.",
            n=free,
        )
    if _at_node_limit(candidate, context):
        return Text("The drive bays are full: adding capacity means replacing the drives.")
    return Text("The drive bays are full: adding capacity means adding nodes.")


def efficiency_cores_finding(cpu: str, share: Fraction, context: Context) -> Finding:
    """Return the warning for a processor whose cores each count as a fraction of a full core."""
    text = Text(
        "Each {cpu} core counts as {share:percent} of a two-thread core: it suits many small VMs, but not databases."
    )
    return context.finding(Level.WARNING, "default.vcpus_per_core", text.filled(cpu=cpu, share=share))


def check_core_performance(candidate: Candidate, extras: AuxiliaryMachines, context: Context) -> Iterator[Finding]:
    """Warn about processors whose cores have no second thread."""
    cpu = candidate.cpu
    if cpu.core_share != 1:
        yield efficiency_cores_finding(cpu.name, cpu.core_share, context)
    elif cpu.threads == cpu.cores:
        text = Text(
            "The cores of the {cpu} have no second thread, and the catalogue does not rate their performance: compare "
            "their throughput.",
            cpu=cpu.name,
        )
        yield context.finding(Level.WARNING, "choice.parts_checked", text)
