"""How many cards of one model the VMs need. Each GPU carries one profile, and every node gets the same cards."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.cluster.shape import Shape
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.grown_demand import GpuGuests
from wizard.model.inputs.workload import GpuNeed
from wizard.model.parts.catalogue import Gpu
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import GIB

_SHARED_GPUS_FORMULA = Formula("ceil((ceil(with_ha / (nodes - failures)) + ceil(without_ha / nodes)) / per_gpu)")
_WHOLE_GPUS_FORMULA = Formula("ceil(with_ha / (nodes - failures)) * cards_per_vm")
CARDS_FORMULA = Formula("ceil(sum(gpus) / per_card)")


class GpuProfile(NamedTuple):
    """The guests that get the same share of a card, or the same number of whole ones."""

    cards: int
    """Whole cards per guest; 0 for a share."""
    memory_bytes: int
    per_gpu: int
    members: tuple[GpuGuests, ...]

    def count_guests(self, *, ha: bool) -> int:
        return sum(guests.number for guests in self.members if guests.ha == ha)

    def gpus_per_node(self, shape: Shape) -> BoundFormula:
        """Return the GPUs that every node needs for these guests; whole cards without HA are not among them."""
        inputs = {
            "with_ha": (self.count_guests(ha=True), "guests"),
            "nodes": (shape.nodes, "nodes"),
            "failures": (shape.failures, "nodes"),
        }
        if self.cards:
            return BoundFormula(_WHOLE_GPUS_FORMULA, inputs | {"cards_per_vm": (self.cards, "")})
        shares = {"without_ha": (self.count_guests(ha=False), "guests"), "per_gpu": (self.per_gpu, "guests")}
        return BoundFormula(_SHARED_GPUS_FORMULA, inputs | shares)


class CardPlan(NamedTuple):
    """The cards of one model that a cluster needs."""

    card: Gpu
    profiles: tuple[GpuProfile, ...]
    gpus: tuple[int, ...]
    """The GPUs of each node for each profile."""
    dedicated_guests: tuple[tuple[int, ...], ...]
    """For each profile, the guests without HA that have whole cards in each node."""

    @property
    def per_node(self) -> int:
        """The cards that every node needs."""
        return int(CARDS_FORMULA(gpus=self.gpus, per_card=self.card.chips))

    @property
    def dedicated(self) -> tuple[int, ...]:
        """The further cards that each node needs."""
        cards_by_node = []
        for guests_by_profile in zip(*self.dedicated_guests, strict=True):
            in_node = zip(guests_by_profile, self.profiles, strict=True)
            cards_by_node.append(sum(guests * profile.cards for guests, profile in in_node))
        return tuple(cards_by_node)

    @property
    def most(self) -> int:
        """The cards of the fullest node."""
        return self.per_node + max(self.dedicated)


def required_memory(need: GpuNeed, rules: Rulebook) -> int:
    """Return the graphics memory of a share, or the least of a whole card [bytes]."""
    return need.memory or rules.whole("gpu.card_memory")


def offered_sizes(card: Gpu, need: GpuNeed) -> list[int]:
    """Return the sizes of a card's profiles or, for whole cards, its own size if it has a single GPU [bytes]."""
    if need.cards:
        return [card.size] if card.chips == 1 else []
    return [size * GIB for size in card.profiles_gib if size * GIB <= card.size]


def granted_memory(card: Gpu, need: GpuNeed, rules: Rulebook) -> int | None:
    """Return the memory of the profile or whole card that a VM gets [bytes]; None if the card cannot serve it."""
    required = required_memory(need, rules)
    return min((size for size in offered_sizes(card, need) if size >= required), default=None)


def suits(card: Gpu, context: Context) -> bool:
    """Return whether a card can serve every VM that needs a GPU."""
    return all(granted_memory(card, guests.need, context.rules) for guests in context.demand.gpus)


def suitable_cards(cards: Iterable[Gpu], context: Context) -> list[Gpu]:
    """Return the cards that the pins allow and that serve all VMs."""
    pinned = context.answers.pins.gpu
    return [card for card in cards if pinned in (None, card.id, card.class_id) and suits(card, context)]


def plan_cards(card: Gpu, shape: Shape, context: Context) -> CardPlan:
    """Return what a cluster needs of a card that :func:`suits` its VMs."""
    profiles = tuple(_profiles(card, context))
    loads = [0] * shape.nodes
    dedicated = []
    for profile in profiles:
        with_dedicated_cards = profile.count_guests(ha=False) if profile.cards else 0
        guests = spread(with_dedicated_cards, loads)
        loads = [load + number * profile.cards for load, number in zip(loads, guests, strict=True)]
        dedicated.append(guests)
    gpus = tuple(profile.gpus_per_node(shape).value(context.rules) for profile in profiles)
    return CardPlan(card, profiles, gpus, tuple(dedicated))


def _profiles(card: Gpu, context: Context) -> Iterator[GpuProfile]:
    """Yield the profiles, largest first."""
    members: dict[tuple[int, int], list[GpuGuests]] = {}
    for guests in context.demand.gpus:
        size = granted_memory(card, guests.need, context.rules)
        assert size is not None
        members.setdefault((guests.need.cards or 0, size), []).append(guests)
    for (cards, size), alike in sorted(members.items(), reverse=True):
        per_gpu = card.size // size
        if card.most_shares:
            per_gpu = min(per_gpu, card.most_shares)
        yield GpuProfile(cards, size, per_gpu, members=tuple(alike))


def spread(number: int, loads: Sequence[int]) -> tuple[int, ...]:
    """Divide a number evenly among nodes; the least loaded ones get the rest.

    Examples
    --------
    >>> spread(4, [2, 0, 0])
    (1, 2, 1)
    """
    share, rest = divmod(number, len(loads))
    shares = [share] * len(loads)
    emptiest_first = sorted(range(len(loads)), key=loads.__getitem__)
    for node in emptiest_first[:rest]:
        shares[node] += 1
    return tuple(shares)
