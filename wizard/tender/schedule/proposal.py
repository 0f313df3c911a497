"""Propose a position for each block of the bid from keywords. The bidder confirms or corrects the result."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Final, NamedTuple

from wizard.model.inputs.offer_terms import OfferGroup
from wizard.offer.items.bid_blocks import OWN_ITEM, SERVER_KINDS, BidBlock
from wizard.tables.columns.headings import compile_patterns
from wizard.tender.schedule.form import Position
from wizard.tender.schedule.quantities import find_differences, is_for_one_year

_TOPICS: Final = compile_patterns("schedule_topics")
_MAX_WORDS_LENGTH: Final = 1000
_SERVICES: Final = ("installation", "migration", "training", "documentation", "acceptance", "design", "freight")
_DEVICES: Final = ("switches", "cables", "ups", "tape", "witness", "storage")
_CLASSES: Final = ("hardware", "software", "services", "other")
_CLASS_OF_HEADING: Final = {
    "subscriptions": "software",
    "licences": "software",
    "services": "services",
    "training": "services",
    "support": "services",
    "other": "other",
}
_HEADINGS: Final[Mapping[str, OfferGroup]] = {
    "training": "training",
    "documentation": "training",
    "installation": "services",
    "migration": "services",
    "acceptance": "services",
    "design": "services",
    "warranty": "support",
}
_HOSTS: Final[Mapping[str, tuple[str, ...]]] = {
    "cables": ("switches", "nodes"),
    "backup-parts": ("backup-server",),
    "tape": ("backup-server",),
    "hosted": ("backup-server",),
}
"""The kinds of block that another one goes with, if no position names it."""


class _Wording(NamedTuple):
    """What a position's own words name, what it includes, and the classes such as hardware that it stands for."""

    named: frozenset[str]
    included: frozenset[str]
    classes: frozenset[str]


def _topics(words: str) -> frozenset[str]:
    """Return what some words are about. In “server licence” and “server installation”, that is not the server."""
    found = {topic for topic, pattern in _TOPICS.items() if pattern.search(words)}
    services = found.intersection(_SERVICES)
    if "microsoft" in found and not services:
        return frozenset({"microsoft"})
    if "software" in found or ("support" in found and not found & {"warranty", "hardware"} and not services):
        products = {"backup": "pbs", "mail": "pmg", "hypervisor": "pve", "nodes": "pve"}
        if found & {"backup", "mail"}:
            found.discard("nodes")
        return frozenset(product for topic, product in products.items() if topic in found)
    if services or "warranty" in found:
        return frozenset(services or {"warranty"})
    devices = found.intersection(_DEVICES)
    if "backup" in found and not devices:
        return frozenset({"hosted" if "hosted" in found else "backup-server"})
    if "nodes" in found and not found & {"witness", "ups", "backup"}:
        devices.add("nodes")
    return frozenset(devices)


@lru_cache(maxsize=4096)
def _wording(text: str) -> _Wording:
    own, *included = _TOPICS["including"].split(text[:_MAX_WORDS_LENGTH], maxsplit=1)
    named = _topics(own)
    parts = included[0].replace(" und ", ",").replace(" and ", ",").split(",") if included else []
    classes = {name for name in _CLASSES if _TOPICS[name].search(own)}
    is_general = not named or named == {"nodes"}
    return _Wording(named, frozenset().union(*map(_topics, parts)), frozenset(classes if is_general else ()))


def _block_topics(block: BidBlock) -> frozenset[str]:
    if block.kind != OWN_ITEM:
        return frozenset({block.kind})
    line = block.lines[0]
    marked = frozenset(service for service in _SERVICES if line.includes(service))
    return marked or _wording(str(line.text)).named


def _candidates(block: BidBlock, positions: Sequence[Position]) -> list[Position]:
    """Return the positions that name a block most directly."""
    topics = _block_topics(block)
    name = str(block.lines[0].text).casefold()
    same_text = [position for position in positions if block.kind == OWN_ITEM and position.text.casefold() == name]
    named = [position for position in positions if topics & _wording(position.text).named]
    return same_text or named or [position for position in positions if topics & _wording(position.text).included]


def _choose(block: BidBlock, candidates: Sequence[Position], years: int) -> Position | None:
    """Return the only candidate, else the only one that names the block's site, or that has its quantity."""
    place = (block.lines[0].location or "").casefold()
    at_place = [
        position for position in candidates if place and place in f"{position.text} {position.heading}".casefold()
    ]
    if len(candidates) == 1 or len(at_place) == 1:
        return (at_place or candidates)[0]
    matching = [position for position in at_place or candidates if not find_differences(position, [block], years)]
    return matching[0] if len(matching) == 1 else None


def propose_positions(
    blocks: Sequence[BidBlock], positions: Sequence[Position], assigned: Mapping[BidBlock, Position], years: int
) -> dict[str, list[Position]]:
    """Return positions for as many of the blocks as possible, by key. ``assigned`` has the blocks that have one."""
    proposed: dict[str, Position] = {}
    by_year: dict[str, list[Position]] = {}
    unnamed = []
    for block in blocks:
        candidates = _candidates(block, [position for position in positions if position.is_option == block.is_option])
        if block.is_only_yearly and _are_years_of_one_item(candidates):
            by_year[block.key] = candidates
        elif (chosen := _choose(block, candidates, years)) is not None:
            proposed[block.key] = chosen
        elif not candidates and not block.is_option:
            unnamed.append(block)
    counted = [position for position in positions if not position.is_option]
    # Servers come first, so that their accessories can follow them.
    for block in sorted(unnamed, key=lambda block: (block.kind not in SERVER_KINDS, block.kind != "switches")):
        placed = {**assigned, **{other: proposed[other.key] for other in blocks if other.key in proposed}}
        if (chosen := _position_of_host(block, placed, blocks) or _general_position(block, counted)) is not None:
            proposed[block.key] = chosen
    return {key: [position] for key, position in proposed.items()} | by_year


def _are_years_of_one_item(positions: Sequence[Position]) -> bool:
    """Return whether several positions each ask for one year of the same quantity."""
    return (
        len(positions) > 1
        and len({position.quantity for position in positions}) == 1
        and all(map(is_for_one_year, positions))
    )


def _position_of_host(
    block: BidBlock, placed: Mapping[BidBlock, Position], blocks: Sequence[BidBlock]
) -> Position | None:
    if block.follows is not None:
        return next((position for other, position in placed.items() if other.key == block.follows), None)
    kinds = {other.kind for other in (*blocks, *placed)}
    host = next((kind for kind in _HOSTS.get(block.kind, ()) if kind in kinds), None)
    return next((position for other, position in placed.items() if other.kind == host), None)


def _general_position(block: BidBlock, positions: Sequence[Position]) -> Position | None:
    """Return the only position, or the only one for the block's class, such as “Hardware”."""
    if len(positions) == 1:
        return positions[0]
    wanted = _CLASS_OF_HEADING.get(block.lines[0].group, "hardware")
    general = [position for position in positions if wanted in _wording(position.text).classes]
    return general[0] if len(general) == 1 else None


def heading_for(text: str) -> OfferGroup:
    """Return the heading of the bid for an item that is added with a position's text."""
    named = _wording(text).named
    return next((heading for topic, heading in _HEADINGS.items() if topic in named), "other")
