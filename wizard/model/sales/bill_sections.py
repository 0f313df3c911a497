"""The order in which every document lists an offer's positions: sections, and in them a block per server type."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.model.results.bill import ServerType
from wizard.model.sales.offer import BillGroup, Offer, OfferLine
from wizard.model.values.money import ZERO

SPARES_HEADING: Final = "spares"
"""The heading of a printed block of spares. Its positions keep their own headings, and so their discounts."""
_MAX_LISTED = 5


@dataclass(frozen=True, slots=True)
class BillBlock:
    """Positions under one heading: those of one server type, or those that belong to no machine."""

    heading: str
    server: ServerType | None
    lines: tuple[OfferLine, ...]
    location: str | None = None
    """Where the positions stand, unless their section says it."""

    @property
    def net_per_server(self) -> Decimal | None:
        """The one-off price of one machine before discounts on sums; None if a price or a share is unknown.

        Spares are left out, and so are custom positions that do not divide among the machines.
        """
        lines = self.lines_per_server
        if not lines or any(line.per_server is None or line.on_request or line.in_package for line in lines):
            return None
        return sum((line.unit_net * (line.per_server or ZERO) for line in lines), ZERO)

    @property
    def lines_per_server(self) -> tuple[OfferLine, ...]:
        """The positions that make up the price of one machine."""
        sold = (line for line in self.lines if line.counted and line.per == "once")
        return tuple(line for line in sold if line.per_server is not None or not (line.own or line.is_spare))


@dataclass(frozen=True, slots=True)
class BillSection:
    """A numbered section: all positions at one location, or those of one heading that have no location."""

    number: str
    location: str | None
    blocks: tuple[BillBlock, ...]

    @property
    def heading(self) -> str | None:
        """The heading that the section stands for; None for a location, also one that no longer has a name."""
        return None if self.blocks[0].lines[0].in_location_section else self.blocks[0].heading

    @property
    def label(self) -> str:
        """The number as it is printed: a range or a list if identical locations are listed together."""
        numbers = tuple(dict.fromkeys((self.number, *self.blocks[0].lines[0].merged_sections)))
        is_range = len(numbers) > 1 and int(numbers[-1]) - int(numbers[0]) == len(numbers) - 1
        if is_range:
            return f"{numbers[0]}–{numbers[-1]}"
        if len(numbers) > _MAX_LISTED:
            return ", ".join(numbers[:_MAX_LISTED]) + " …"
        return ", ".join(numbers)

    @property
    def lines(self) -> tuple[OfferLine, ...]:
        """All positions in order."""
        return tuple(line for block in self.blocks for line in block.lines)


def with_spares_apart(section: BillSection) -> BillSection:
    """Return a section with its spares in a last block, so that a block of servers sums only the servers."""
    blocks = []
    spares_by_location: dict[str | None, list[OfferLine]] = {}
    for block in section.blocks:
        if spares := [line for line in block.lines if line.is_spare]:
            spares_by_location.setdefault(block.location, []).extend(spares)
        if others := tuple(line for line in block.lines if not line.is_spare):
            blocks.append(replace(block, lines=others))
    for location, lines in spares_by_location.items():
        blocks.append(BillBlock(SPARES_HEADING, None, tuple(lines), location))
    return replace(section, blocks=tuple(blocks))


def own_headings(section: BillSection, offer: Offer) -> tuple[BillGroup, ...]:
    """Return the heading whose positions are all in a section that stands for it; its discounts belong there."""
    return tuple(
        group
        for group in offer.groups
        if group.key == section.heading and all(line.section == section.number for line in group.lines)
    )


def spanning_headings(sections: Iterable[BillSection], offer: Offer) -> tuple[BillGroup, ...]:
    """Return the headings that have no section of their own. Their discounts stand before the totals."""
    own = {group.key for section in sections for group in own_headings(section, offer)}
    return tuple(group for group in offer.groups if group.key not in own)


class _BlockId(NamedTuple):
    heading: str
    server: ServerType | None
    location: str | None


def bill_sections(offer: Offer) -> tuple[BillSection, ...]:
    """Return the sections of an offer's bill, as its position numbers define them."""
    members: dict[str, list[OfferLine]] = {}
    for line in offer.lines:
        members.setdefault(line.section, []).append(line)
    sections = []
    for number, lines in members.items():
        first = min(lines, key=lambda line: (line.dropped, line.own))
        location = first.location if first.in_location_section else None
        sections.append(BillSection(number, location, _blocks(lines, location)))
    return tuple(sections)


def _blocks(lines: Iterable[OfferLine], location: str | None) -> tuple[BillBlock, ...]:
    """Return one block for each server type, and one for each run of other positions under one heading."""
    blocks: list[tuple[_BlockId, list[OfferLine]]] = []
    for line in lines:
        identity = _BlockId(line.group, line.server, None if line.location == location else line.location)
        candidates = blocks if line.server is not None else blocks[-1:]
        members = next((members for other, members in candidates if other == identity), None)
        if members is None and line.dropped and blocks and blocks[-1][0].heading == line.group:
            members = blocks[-1][1]
        if members is None:
            blocks.append((identity, members := []))
        members.append(line)
    return tuple(BillBlock(heading, server, tuple(members), place) for (heading, server, place), members in blocks)
