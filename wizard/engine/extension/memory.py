"""Add memory to free slots, keeping identical machines identical."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.engine.compute.memory import MemorySet, larger_memory_sets
from wizard.engine.compute.node_capacity import node_capacity
from wizard.engine.demand.context import Context
from wizard.engine.extension.plan import ExtensionPlan, free_slots
from wizard.model.catalogue import MemoryModule
from wizard.model.node_group import Modules, NodeGroup, with_added
from wizard.model.servers import ASSUMED_SOCKETS
from wizard.model.units import GIB

DEFAULT_MEMORY_TYPE = "DDR4 RDIMM"


def memory_upgrades(plan: ExtensionPlan) -> Iterator[ExtensionPlan]:
    """Yield the plan, then ever more expensive ones that upgrade the machines with the least memory first."""
    yield plan
    groups, context = plan.hardware.groups, plan.context
    kits = [_memory_kits(group, context) for group in groups]
    amounts = [node_capacity(plan.cluster.shape.storage, group, context.rules).memory_bytes for group in groups]
    for level in sorted(
        {current + kit.bytes for current, options in zip(amounts, kits, strict=True) for kit in options}
    ):
        yield plan.with_groups(
            _with_kit(group, options, level - current)
            for group, current, options in zip(groups, amounts, kits, strict=True)
        )


def _with_kit(group: NodeGroup, kits: Sequence[MemorySet], missing: int) -> NodeGroup:
    if not kits or missing <= 0:
        return group
    kit = next((option for option in kits if option.bytes >= missing), kits[-1])
    if group.server is None:
        return group.changed(memory=with_added(group.memory, kit.count))
    return group.changed(memory=(*group.memory, Modules(part=kit.module, count=kit.count)))


def _memory_kits(group: NodeGroup, context: Context) -> list[MemorySet]:
    """Return the kits of identical modules that a machine takes, equally many per processor, by rising size."""
    if group.server is None:
        sets = larger_memory_sets(group, context.rules)
        return [
            MemorySet(larger.module, larger.count - sets[0].count, larger.bytes - sets[0].bytes, 0)
            for larger in sets[1:]
        ]
    step = group.server.sockets or ASSUMED_SOCKETS
    free = min(free_slots(group, "free_memory_slots", context.rules), context.rules.whole("existing.modules_added"))
    all_kits = (
        MemorySet(module, n, n * module.size, n * (module.cents or 1))  # a module on request is not free
        for module in _compatible_modules(group.server.memory_type or DEFAULT_MEMORY_TYPE, context)
        for n in range(step, free + 1, step)
    )
    useful_kits: list[MemorySet] = []
    for kit in sorted(all_kits, key=lambda option: (option.cents, -option.bytes, option.count)):
        if not useful_kits or kit.bytes > useful_kits[-1].bytes:
            useful_kits.append(kit)
    return useful_kits


def _compatible_modules(memory_type: str, context: Context) -> list[MemoryModule]:
    """Return the catalogue's modules of a type, or else one that is priced on request."""
    tokens = set(memory_type.upper().replace("-", " ").split())
    if not any(token.endswith("DIMM") for token in tokens):
        tokens.add("RDIMM")
    if matching := [module for module in context.catalogue.memory if set(module.type.upper().split()) <= tokens]:
        return matching
    size = context.rules.whole("existing.module_on_request")
    part_id, name = f"memory-on-request-{'-'.join(sorted(tokens)).lower()}", f"{size // GIB} GB {memory_type}"
    return [MemoryModule(id=part_id, vendor="generic", name=name, sold_as=name, type=memory_type, size=size, mts=0)]
