"""Power supply sizing: each of a node's two supplies must power it alone."""

from __future__ import annotations

from wizard.engine.compute.chassis import peak_power_draw
from wizard.engine.part_search.candidate import Candidate
from wizard.model.parts.catalogue import Part
from wizard.model.values.rulebook import Rulebook


def has_sufficient_power(candidate: Candidate, rules: Rulebook) -> bool:
    """Return whether the platform offers a supply that can power the node, or lists no supplies."""
    option = candidate.storage
    variant = candidate.variant
    if not variant.platform.supply_watts:
        return True
    parts: list[tuple[Part | None, int]] = [
        (candidate.memory.module, candidate.memory.count),
        (option.controller, 1),
        (option.boot, option.boot_count),
    ]
    for pool in option.pools:
        parts.extend(pool.drive_quantities)
    parts.extend((card, 1) for card in candidate.network.cards.adapters)
    if variant.gpus is not None:
        parts.append((variant.gpus.card, variant.gpus.most))
    installed = ((part, number) for part, number in parts if part is not None)
    draw = peak_power_draw(variant.platform, candidate.cpu, variant.sockets, installed)
    return bool(draw.value(rules) <= max(variant.platform.supply_watts))
