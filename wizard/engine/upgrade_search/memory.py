"""Upgrade memory to populations that manufacturers support, keeping identical machines identical.

All modules of a machine have one size: more of the fitted size are added, or all are replaced.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import NamedTuple

from wizard.engine.compute.memory import is_supported_population, larger_memory_sets
from wizard.engine.compute.node_capacity import node_capacity
from wizard.engine.requirements.assumptions import SUPPORTED_UPGRADES_RULE
from wizard.engine.requirements.context import Context
from wizard.engine.upgrade_search.plan import ExtensionPlan, free_slots
from wizard.model.parts.catalogue import MemoryModule
from wizard.model.parts.node_group import Modules, NodeGroup, total_count, with_added
from wizard.model.parts.server_options import options_for
from wizard.model.parts.servers import ASSUMED_SOCKETS, Server
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import GIB

DEFAULT_MEMORY_TYPE = "DDR4 RDIMM"


class _Kit(NamedTuple):
    """Identical modules to buy for one machine, and the memory that it gains."""

    module: MemoryModule
    modules: int
    gained_bytes: int
    replaces: bool = False

    @property
    def cents(self) -> int:
        """The price for comparing kits; a module on request is not free."""
        return self.modules * (self.module.cents or self.module.size // GIB)


def memory_upgrades(plan: ExtensionPlan) -> Iterator[ExtensionPlan]:
    """Yield the plan, then ever more expensive ones that upgrade the machines with the least memory first."""
    yield plan
    groups = plan.hardware.groups
    context = plan.context
    kits = [_memory_kits(group, context) for group in groups]
    amounts = [node_capacity(plan.cluster.shape, group, context).memory_bytes for group in groups]
    for level in sorted(
        {current + kit.gained_bytes for current, options in zip(amounts, kits, strict=True) for kit in options}
    ):
        yield plan.with_groups(
            _with_kit(group, options, level - current, context.rules)
            for group, current, options in zip(groups, amounts, kits, strict=True)
        )


def _with_kit(group: NodeGroup, kits: Sequence[_Kit], missing: int, rules: Rulebook) -> NodeGroup:
    if not kits or missing <= 0:
        return group
    kit = next((option for option in kits if option.gained_bytes >= missing), kits[-1])
    if group.server is None:
        return group.changed(memory=with_added(group.memory, kit.modules))
    bought = Modules(part=kit.module, count=kit.modules)
    if kit.replaces:
        return group.changed(memory=(bought,), replaced_modules=own_module_count(group.server, rules))
    return group.changed(memory=(*group.memory, bought))


def _memory_kits(group: NodeGroup, context: Context) -> list[_Kit]:
    """Return the kits that a machine takes by rising gain, without those that a cheaper one surpasses."""
    if group.server is None:
        sets = larger_memory_sets(group, context.rules)
        if not sets:
            return []
        installed, *larger = sets
        return [
            _Kit(memory.module, memory.count - installed.count, memory.bytes - installed.bytes) for memory in larger
        ]
    useful_kits: list[_Kit] = []
    find_kits = _supported_kits if context.rules(SUPPORTED_UPGRADES_RULE) else _kits_for_free_slots
    all_kits = find_kits(group, group.server, context)
    for kit in sorted(all_kits, key=lambda option: (option.cents, -option.gained_bytes, option.modules)):
        if not useful_kits or kit.gained_bytes > useful_kits[-1].gained_bytes:
            useful_kits.append(kit)
    return useful_kits


def _kits_for_free_slots(group: NodeGroup, server: Server, context: Context) -> Iterator[_Kit]:
    """Yield any modules that fit the free slots, equally many per processor."""
    rules = context.rules
    step = server.sockets or ASSUMED_SOCKETS
    free = min(free_slots(group, "free_memory_slots", rules), rules.whole("existing.modules_added"))
    for module in _compatible_modules(server, None, context):
        yield from (_Kit(module, count, count * module.size) for count in range(step, free + 1, step))


def _supported_kits(group: NodeGroup, server: Server, context: Context) -> Iterator[_Kit]:
    """Yield the additions and replacements for an existing server. A replacement keeps most channels in use."""
    rules = context.rules
    installed = group.memory_bytes
    fitted, size = _fitted_modules(group, rules)
    slots = fitted + free_slots(group, "free_memory_slots", rules)
    most_bought = rules.whole("existing.modules_added")
    fewest = fitted * rules("host.channel_share")
    populations = _populations(slots, server.sockets or ASSUMED_SOCKETS, rules)
    for module in _compatible_modules(server, size, context):
        for count in (count for count in populations if count * module.size > installed):
            replaces = module.size != size
            bought = count if replaces else count - fitted
            if bought <= most_bought and count >= fewest:
                yield _Kit(module, bought, count * module.size - installed, replaces)


def has_supported_memory(group: NodeGroup, rules: Rulebook) -> bool:
    """Return whether the modules of an upgraded existing server have one size and a supported number."""
    count, size = _fitted_modules(group, rules)
    slots = count + max(0, free_slots(group, "free_memory_slots", rules))
    return size is not None and count in _populations(slots, group.sockets or ASSUMED_SOCKETS, rules)


def _populations(slots: int, sockets: int, rules: Rulebook) -> list[int]:
    """Return the supported numbers of modules. A memory channel has one slot or two."""
    per_socket = slots // sockets
    candidates = (Fraction(per_socket), Fraction(per_socket, 2))
    channels = next((int(number) for number in candidates if f"host.module_step_{number}" in rules), 1)
    return [count * sockets for count in range(1, per_socket + 1) if is_supported_population(count, channels, rules)]


def _fitted_modules(group: NodeGroup, rules: Rulebook) -> tuple[int, int | None]:
    """Return the number of modules in an existing server with its upgrades, and their size if they are all equal."""
    assert group.server is not None
    count = total_count(group.memory)
    sizes = {Fraction(modules.part.size) for modules in group.memory}
    if not (group.replaced_modules and group.memory):
        own = own_module_count(group.server, rules)
        count = count + own
        sizes = sizes | {Fraction(group.server.memory, own)}
    size = sizes.pop()
    return count, None if sizes or size % GIB else int(size)


def own_module_count(server: Server, rules: Rulebook) -> int:
    """Return the number of modules that a server came with, assuming a usual population if it is unknown."""
    if server.memory_modules is not None:
        return server.memory_modules
    sockets = server.sockets or ASSUMED_SOCKETS
    per_socket = Fraction(server.memory, sockets * max(1, rules.whole("existing.fitted_module")))
    most = max(1, rules.whole("existing.fitted_modules_maximum"))
    while per_socket > most:
        per_socket /= 2
    for count in (per_socket, 2 * per_socket, 2 * 2 * per_socket):
        if count <= most and is_supported_population(count, 1, rules):
            return int(count) * sockets
    return max(1, round(per_socket)) * sockets


def _compatible_modules(server: Server, fitted_size: int | None, context: Context) -> list[MemoryModule]:
    """Return the catalogue's modules for a server, or else those of the fitted and a usual size, priced on request."""
    memory_type = server.memory_type or DEFAULT_MEMORY_TYPE
    listed = options_for(context.catalogue, server).memory
    tokens = set(memory_type.upper().replace("-", " ").split())
    if not any(token.endswith("DIMM") for token in tokens):
        tokens.add("RDIMM")
    if matching := [module for module in listed if set(module.type.upper().split()) <= tokens]:
        return matching
    usual = context.rules.whole("existing.module_on_request")
    prefix = "-".join(sorted(tokens)).lower()

    def on_request(size: int) -> MemoryModule:
        part_id = f"memory-on-request-{prefix}" + (f"-{size // GIB}" if size != usual else "")
        name = f"{size // GIB} GB {memory_type}"
        return MemoryModule(id=part_id, vendor="generic", name=name, sold_as=name, type=memory_type, size=size, mts=0)

    return [on_request(size) for size in dict.fromkeys((fitted_size or usual, usual))]
