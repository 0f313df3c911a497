"""Find the example parts that compete in a design for which the vendor's own parts do not suffice."""

from __future__ import annotations

from collections.abc import Sequence, Set
from typing import NamedTuple

from wizard.model.parts.catalogue import Cpu, Drive, MemoryModule, Part, Platform


class _Ability(NamedTuple):
    """What a part is used as, and the figures in which a replacement must equal it."""

    role: object
    figures: tuple[int, ...] = ()


def needed_examples(parts: Sequence[Part], unpriced: Set[str], used: Set[str]) -> set[str]:
    """Return the examples of one list that a design needs, and those in the same role that no own part can replace.

    The latter let the search choose a larger example where that makes the whole design cheaper.
    """
    own = {_ability(part) for part in parts if part.id not in unpriced}
    examples = {part.id: _ability(part) for part in parts if part.id in unpriced and not part.price.is_in_range}
    needed = {part.id for part in parts if part.id in unpriced and part.id in used}
    roles = {_ability(part).role for part in parts if part.id in needed}
    for part_id, ability in examples.items():
        if ability.role in roles and not any(_can_replace(rival, ability) for rival in own):
            needed.add(part_id)
    return needed


def _can_replace(own: _Ability, example: _Ability) -> bool:
    if own.role != example.role:
        return False
    return all(has >= needs for has, needs in zip(own.figures, example.figures, strict=True))


def _ability(part: Part) -> _Ability:
    match part:
        case Platform():
            return _Ability(part.is_node, (part.maximum_memory, part.bay_count, part.pcie_slots))
        case Cpu():
            return _Ability(part.family, (part.cores,))
        case MemoryModule():
            return _Ability(part.type, (part.size,))
        case Drive():
            return _Ability(part.kind, (part.bytes,))
    return _Ability(type(part))
