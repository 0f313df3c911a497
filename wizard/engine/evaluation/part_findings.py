"""Findings about the chosen parts: memory, power supplies and room for expansion."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.chassis import (
    NVME_LANES_RULE,
    PoolBays,
    chassis_limits,
    free_bays_by_pool,
    group_power_draw,
    pools_share_free_bays,
    used_lanes,
)
from wizard.engine.compute.memory import is_supported_population, larger_memory_sets, rated_mts
from wizard.engine.gpu.installed import fullest_nodes
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import NO_LIMITS, enforced_limits
from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import ConfiguredPlatform
from wizard.model.parts.node_group import NodeGroup, total_count
from wizard.model.results.findings import Finding
from wizard.model.results.pools import with_pool_name
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

MEMORY_LIMIT_RULE = "host.memory_limit_share"

UNSUPPORTED_POPULATION_KEY = "host.module_step/population"


def check_memory_population(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Warn about a number of memory modules that vendors do not support."""
    for group, _ in cluster.kinds:
        if group.chassis is None or group.cpus is None or group.server is not None:
            continue
        modules = total_count(group.memory)
        channels = group.chassis.part.channels_per_socket
        if not is_supported_population(Fraction(modules, group.cpus.count), channels, context.rules):
            text = Text(
                "Vendors do not list {n:memory module|memory modules} on {channels} channels as a supported "
                "population: check the server’s manual.",
                n=modules,
                channels=channels * group.cpus.count,
            )
            yield context.finding(Level.WARNING, UNSUPPORTED_POPULATION_KEY, text)


def is_at_memory_limit(group: NodeGroup, context: Context) -> bool:
    """Return whether new servers have all the memory that their model takes. A quoted server's limit is not known."""
    if group.owned or group.chassis is None or group.cpus is None or isinstance(group.chassis.part, ConfiguredPlatform):
        return False
    sockets = group.cpus.count
    limit = min(chassis_limits(group.chassis.part, sockets).memory_bytes, sockets * group.cpus.part.maximum_memory)
    return group.memory_bytes >= limit * context.rules(MEMORY_LIMIT_RULE)


def check_memory_limit(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Report new servers whose memory can never be increased."""
    for group, _ in cluster.kinds:
        if is_at_memory_limit(group, context):
            text = Text("This server model takes no more than the {size:size} of memory that it is delivered with.")
            yield context.advice("limit", MEMORY_LIMIT_RULE, text.filled(size=group.memory_bytes))


def check_memory_speed(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Warn about bought modules that are slower than the processors' memory bus."""
    for group, _ in cluster.kinds:
        families = [group.cpus.part.family] if group.cpus else []
        rated = rated_mts(families, context.rules)
        bought = [modules.part for modules in group.memory if not modules.owned]
        for module in bought:
            if not module.stated_mts or module.stated_mts >= rated:
                continue
            text = Text("The memory runs at {speed} MT/s, although the processors support {rated} MT/s.")
            text = text.filled(speed=str(module.mts), rated=str(rated))
            if module.server_maker:
                check = Text(
                    "{fact} Check that {maker} sells these modules for this server.", maker=module.server_maker
                )
                yield context.seller_warning("choice.parts_checked/memory-speed", check.filled(fact=text))
            else:
                yield context.finding(Level.ADVICE, "choice.parts_checked", text)


def check_power_supplies(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Report the smallest power supply size that can power a node alone."""
    for group in fullest_nodes(cluster, context):
        if group.chassis is None:
            continue
        draw = group_power_draw(group)
        if draw is None:
            continue
        watts = draw.value(context.rules)
        size = min((rating for rating in group.chassis.part.supply_watts if rating >= watts), default=None)
        text = Text("A node draws up to {watts} W: order it with two power supplies of at least {size} W each.")
        if size is None:
            text = Text(
                "A node draws up to {watts} W: check that each of its two power supplies can carry that load alone."
            )
        yield context.finding(Level.ADVICE, "choice.parts_checked", text.filled(watts=watts, size=size or 0))


def check_expansion_room(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """If growth is planned, report the free memory slots and bays, or how to expand without them."""
    if context.answers.grows and len(cluster.kinds) == 1:
        for text in (_describe_memory_slots(cluster, context), _describe_drive_bays(cluster, context)):
            if text is not None:
                yield context.finding(Level.ADVICE, "default.growth_percent/room", text)


def _at_node_limit(cluster: ResolvedCluster, context: Context) -> bool:
    """Return whether the project, the topology or a storage system's ports rule out another node."""
    shape = cluster.shape
    array = cluster.hardware.array
    if array is not None:
        ports = array.chassis.part.ports
        if ports.medium != "ethernet" and shape.nodes >= ports.count:
            return True
    if shape.storage is StorageKind.ZFS and shape.nodes >= context.rules("cluster.replicated_nodes_maximum"):
        return True
    return shape.nodes == 1 or shape.nodes >= context.answers.nodes_maximum * shape.sites


def _describe_memory_slots(cluster: ResolvedCluster, context: Context) -> Text | None:
    group = cluster.kinds[0].group
    sets = larger_memory_sets(group, context.rules)
    if not sets:
        return None
    memory = sets[0]
    largest = sets[-1]
    if largest is not memory:
        return Text(
            "Each node has room for {n:more memory module|more memory modules}, up to {size:size}.",
            n=largest.count - memory.count,
            size=largest.bytes,
        )
    if is_at_memory_limit(group, context):  # a warning says so
        return None
    if _at_node_limit(cluster, context):
        return Text("The memory slots are full: adding memory means replacing the modules.")
    return Text("The memory slots are full: adding memory means replacing the modules or adding nodes.")


def _describe_drive_bays(cluster: ResolvedCluster, context: Context) -> Text | None:
    array = cluster.hardware.array
    group = cluster.kinds[0].group
    if array is not None:
        free = array.chassis.part.bays - array.occupied_bays
        if free > 0:
            return Text("The storage system has {n:free bay|free bays}.", n=free)
        return Text("The storage system’s bays are full: adding capacity means a second system.")
    pools = free_bays_by_pool(group)
    if not pools or cluster.shape.storage is StorageKind.SINGLE:
        return None
    sentences = [with_pool_name(bays.pool, _describe_pool_bays(bays, cluster, context)) for bays in pools]
    if len(sentences) == 1:
        return sentences[0]
    text = join_texts(sentences, " ")
    if pools_share_free_bays(group):
        return Text("{bays} The two pools share free bays, so these numbers do not add up.", bays=text)
    return text


def _describe_pool_bays(bays: PoolBays, cluster: ResolvedCluster, context: Context) -> Text:
    group = cluster.kinds[0].group
    free = bays.free
    if free and bays.drive.kind == "nvme" and group.chassis is not None:
        per_drive = context.rules.whole(NVME_LANES_RULE)
        lanes = chassis_limits(group.chassis.part, group.sockets or 1).lanes - used_lanes(group, per_drive)
        free = max(0, min(free, lanes // per_drive))
        if not free:
            return Text("No PCIe lanes are left for the free bays: no NVMe drives can be added.")
    if free:
        return Text("Each node has {n:free bay|free bays} for more drives of the same type.", n=free)
    if _at_node_limit(cluster, context):
        return Text("The drive bays are full: adding capacity means replacing the drives.")
    return Text("The drive bays are full: adding capacity means adding nodes.")


def efficiency_cores_finding(cpu: str, share: Fraction, context: Context) -> Finding:
    """Return the finding for a processor whose cores each count as a fraction of a full core."""
    text = Text(
        "Each {cpu} core counts as {share:percent} of a two-thread core: it suits many small VMs, but not databases."
    )
    limits = enforced_limits(context.answers, context.rules)
    # Without VMs, a standard has no rule on processors, and so does not accept these either.
    is_accepted = limits.efficiency_cores and limits is not NO_LIMITS and bool(context.answers.groups)
    level = Level.ADVICE if is_accepted else Level.WARNING
    return context.finding(level, "default.vcpus_per_core", text.filled(cpu=cpu, share=share))


def check_core_performance(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Warn about processors whose cores have no second thread."""
    for group, _ in cluster.kinds:
        if group.cpu_name and group.core_share != 1:
            yield efficiency_cores_finding(group.cpu_name, Fraction(group.core_share), context)
        elif group.cpus is not None and group.threads == group.cores:
            text = Text(
                "The cores of the {cpu} have no second thread, and the catalogue does not rate their performance: "
                "compare their throughput.",
                cpu=group.cpu_name,
            )
            yield context.seller_warning("choice.parts_checked/core-performance", text)
