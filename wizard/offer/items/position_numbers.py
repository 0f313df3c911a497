"""Position numbers: the number of a section, then steps of ten. Both are permanent once sent.

A section is a location, or a heading whose positions have none. If the first revision had a section for each heading,
as in releases up to 0.2.0, all later ones do.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from wizard.model.inputs.offer_terms import SentPosition
from wizard.model.inputs.project import Revision
from wizard.model.results.line_keys import base_key, share_key, split_key
from wizard.model.sales.offer import OfferLine

POSITION_NUMBER_STEP = 10
_Section = tuple[str | None, str]
"""A location, or else a heading."""


class SentItem(NamedTuple):
    """A position as the last revision that had its number sent it."""

    position: SentPosition
    heading: str
    revision: str

    @property
    def section(self) -> int:
        return int(self.position.number.partition(".")[0])

    @property
    def number(self) -> int:
        """The number within its section."""
        return int(self.position.number.partition(".")[2])


class NumberedItem(NamedTuple):
    """The number of a present position, or of one that was sent and has been removed."""

    position: str
    item: OfferLine | SentItem
    in_location_section: bool


def number_positions(lines: Sequence[OfferLine], revisions: Sequence[Revision]) -> list[NumberedItem]:
    """Return the lines and the removed positions by number; ``lines`` are in the order of their headings."""
    sent, removed = _match_sent_items(_sent_items(revisions), lines)
    by_location = not revisions or _has_location_sections(revisions[0])

    def section_of(location: str | None, heading: str) -> _Section:
        return (location, "") if by_location and location is not None else (None, heading)

    known = {section_of(item.position.location, item.heading): item.section for item in removed}
    # A custom position may have moved since it was sent, so sized ones come last and prevail.
    for line in sorted(lines, key=lambda line: not line.own):
        item = sent.get(line.key)
        if item is None:
            continue
        has_moved = line.own and line.location != item.position.location
        if not has_moved:
            known[section_of(line.location, line.group)] = item.section

    wanted = {line.key: section_of(line.location, line.group) for line in lines}
    needed = dict.fromkeys(section for key, section in wanted.items() if section in known or key not in sent)
    locations_first = sorted(needed, key=lambda section: section[0] is None)
    all_sent = (*sent.values(), *removed)
    sections = _number_sections(locations_first, known, used={item.section for item in all_sent})

    members: dict[int, list[OfferLine | SentItem]] = {}
    for line in lines:
        section = sent[line.key].section if line.key in sent else sections[wanted[line.key]]
        members.setdefault(section, []).append(line)
    for item in removed:
        members.setdefault(item.section, []).append(item)

    location_sections = {number for (location, _), number in sections.items() if location is not None}
    if by_location:
        location_sections |= {item.section for item in all_sent if item.position.location}
    numbered = []
    for section in sorted(members):
        for number, member in _number_members(members[section], sent):
            numbered.append(NumberedItem(f"{section:02}.{number:04}", member, section in location_sections))
    return numbered


def _sent_items(revisions: Iterable[Revision]) -> list[SentItem]:
    items: dict[str, SentItem] = {}
    for revision in revisions:
        custom_headings = {custom.id: custom.group for custom in revision.asked.offer.positions}
        for position in revision.positions:
            if "/" in position.key:  # only the key of a sized line has a slash
                heading = split_key(position.key)[0]
            else:
                heading = custom_headings.get(position.key, "other")
            items.pop(position.number, None)  # so that the items stay in the order in which they were last sent
            items[position.number] = SentItem(position, heading, revision.label)
    return list(items.values())


def _has_location_sections(revision: Revision) -> bool:
    """Return whether a revision has locations, and exactly one section for each."""
    pairs = {(item.section, item.position.location) for item in _sent_items([revision])}
    sections = [section for section, _ in pairs]
    locations = [location for _, location in pairs if location]
    has_one_location_per_section = len(set(sections)) == len(sections)
    has_one_section_per_location = len(set(locations)) == len(locations)
    return bool(locations) and has_one_location_per_section and has_one_section_per_location


def _match_sent_items(
    items: Sequence[SentItem], lines: Sequence[OfferLine]
) -> tuple[dict[str, SentItem], list[SentItem]]:
    """Return the sent positions by the key of the line that continues each, and those that none continues.

    A line continues one whose key differs only in the share: if it was split by location or server type, has only one
    of them left, or its site was renamed.
    """
    if not items:
        return {}, []
    items = _with_moved_parts_told_apart(items, lines)
    headings = {line.key: line.group for line in lines}
    sent = {item.position.key: item for item in items if headings.get(item.position.key) == item.heading}
    sent_locations = {item.position.location for item in items}
    present_locations = {line.location for line in lines}
    new_lines: dict[tuple[str, str], list[OfferLine]] = {}
    for line in lines:
        if line.key not in sent:
            new_lines.setdefault((line.group, base_key(line.key)), []).append(line)

    def continues(line: OfferLine, position: SentPosition) -> bool:
        is_renamed = position.location not in present_locations and line.location not in sent_locations
        return is_renamed or None in (position.location, line.location) or line.location == position.location

    unmatched = [item for item in items if sent.get(item.position.key) is not item]
    removed = []
    for item in unmatched:
        candidates = new_lines.get((item.heading, base_key(item.position.key)), [])
        successor = next((line for line in candidates if continues(line, item.position)), None)
        if successor is None:
            removed.append(item)
        else:
            sent[successor.key] = item
            candidates.remove(successor)
    return sent, removed


def _with_moved_parts_told_apart(items: Sequence[SentItem], lines: Sequence[OfferLine]) -> list[SentItem]:
    """Add the location to the key of a sent part that only another site now has.

    That site's line has the same key, but must not take a number in this site's section.
    """
    locations = {line.key: line.location for line in lines if not line.own and line.location is not None}
    present = set(locations.values())
    result = []
    for item in items:
        position = item.position
        if position.location in present and locations.get(position.key) not in (None, position.location):
            key = share_key(position.key, position.location)
            item = item._replace(position=position.model_copy(update={"key": key}))
        result.append(item)
    return result


def _number_sections(order: Sequence[_Section], known: Mapping[_Section, int], used: set[int]) -> dict[_Section, int]:
    """Give each new section the number after its predecessor's if that is free, otherwise one after all others."""
    numbers = dict(known)
    taken = set(used)
    previous = 0
    for section in order:
        if section not in numbers:
            number = previous + 1
            if number in taken:
                number = max(taken) + 1
            numbers[section] = number
            taken.add(number)
        previous = numbers[section]
    return numbers


def _number_members(
    members: Sequence[OfferLine | SentItem], sent: Mapping[str, SentItem]
) -> list[tuple[int, OfferLine | SentItem]]:
    """Return the positions of one section with their numbers, in order."""
    lines = {member.key: member for member in members if isinstance(member, OfferLine)}
    removed = [member for member in members if isinstance(member, SentItem)]
    known = {key: sent[key].number for key in lines if key in sent}
    known |= {item.position.number: item.number for item in removed}
    numbers = assign_position_numbers(list(lines), known)
    pairs: list[tuple[int, OfferLine | SentItem]] = [(numbers[key], line) for key, line in lines.items()]
    pairs += [(item.number, item) for item in removed]
    return sorted(pairs, key=lambda pair: pair[0])


def assign_position_numbers(keys: Sequence[str], known: Mapping[str, int]) -> dict[str, int]:
    """Assign a number to every position key of one section.

    Known numbers are kept. A new key gets a number between its neighbours if one is free, otherwise one after all
    others. Numbers are never reused, not even those of removed positions.

    Parameters
    ----------
    keys
        Position keys in display order.
    known
        Numbers already sent, including those of removed positions.

    Examples
    --------
    >>> assign_position_numbers(["a", "b"], {})
    {'a': 10, 'b': 20}
    >>> assign_position_numbers(["a", "new", "b", "last"], {"a": 10, "b": 20})
    {'a': 10, 'new': 15, 'b': 20, 'last': 30}
    """
    taken = set(known.values())
    highest = max(taken, default=0)
    numbers = {key: known[key] for key in keys if key in known}
    pending: list[str] = []
    below = 0
    for key in keys:
        if key not in numbers:
            pending.append(key)
            continue
        unplaced = pending
        if numbers[key] > below:
            unplaced = _number_between(pending, below, numbers[key], taken, numbers)
        for pending_key in unplaced:
            highest = _number_at_end(pending_key, highest, taken, numbers)
        below = max(below, numbers[key])
        pending = []
    for key in pending:
        highest = _number_at_end(key, highest, taken, numbers)
    return {key: numbers[key] for key in keys}


def _number_between(pending: list[str], below: int, above: int, taken: set[int], numbers: dict[str, int]) -> list[str]:
    """Spread the pending keys evenly between two known numbers; return the keys if they do not fit."""
    free = [number for number in range(below + 1, above) if number not in taken]
    if len(free) < len(pending):
        return pending
    round_numbers = [number for number in free if number % (POSITION_NUMBER_STEP // 2) == 0]
    if len(round_numbers) >= len(pending):
        free = round_numbers
    for index, key in enumerate(pending, start=1):
        numbers[key] = free[len(free) * index // (len(pending) + 1)]
        taken.add(numbers[key])
    return []


def _number_at_end(key: str, highest: int, taken: set[int], numbers: dict[str, int]) -> int:
    number = (highest // POSITION_NUMBER_STEP + 1) * POSITION_NUMBER_STEP
    numbers[key] = number
    taken.add(number)
    return number
