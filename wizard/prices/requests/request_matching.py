"""Assign each row of a returned request to at most one item of the offer, so that no amount counts twice."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Hashable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import NamedTuple

from wizard.documents.data_files.request_files import RequestRow, request_rows
from wizard.documents.offer.document import offer_source
from wizard.model.results.line_keys import line_keys
from wizard.model.sales.bill_sections import BillBlock, bill_sections
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.values.money import ZERO
from wizard.model.values.text import Language
from wizard.offer.editing.grid import GridRow, all_rows, grid_rows
from wizard.offer.items.position_edits import position_terms
from wizard.persistence.earlier_part_names import with_earlier_names
from wizard.prices.reading.request_reading import ReturnedItem, ReturnedRequest, item_name

_Contents = tuple[tuple[str, int], ...]
_FileBlock = list[ReturnedItem]


@dataclass(eq=False)
class MatchedItem:
    """An item that we asked for."""

    row: GridRow
    name: str
    quantity: Decimal
    """The number of pieces that a cost is multiplied by."""
    per_server: int
    """0 unless a price for the whole server would cover the item."""
    quoted: ReturnedItem | None = None
    cost: Decimal | None = None
    """The cost to enter, which may come from another row for the same part."""

    @property
    def price(self) -> Decimal | None:
        """The price in the item's own row."""
        return None if self.quoted is None else self.quoted.price

    @property
    def quoted_quantity(self) -> Decimal:
        """The quantity in the file, or ours if the file lacks the row."""
        return self.quantity if self.quoted is None else Decimal(self.quoted.quantity)


@dataclass(eq=False)
class MatchedBlock:
    """A kind of server, or the items under another heading."""

    title: str
    """As in the request."""
    bill: BillBlock
    server: GridRow | None
    """The server's row, if it can have one price."""
    items: list[MatchedItem] = field(default_factory=list)
    has_one_price: bool = False
    cost: Decimal | None = None
    """The cost to enter for the whole server."""

    @property
    def parts(self) -> list[MatchedItem]:
        return [item for item in self.items if item.per_server]

    @property
    def single_items(self) -> list[MatchedItem]:
        """The items that the supplier's price for a whole server does not cover."""
        return [item for item in self.items if not (self.has_one_price and item.per_server)]

    @property
    def is_whole_server(self) -> bool:
        """Whether the offer already has one price or cost for the server."""
        return self.server is not None and self.server.line.is_whole_server


class RequestMatch(NamedTuple):
    """A returned request beside the offer."""

    rows: Sequence[GridRow]
    blocks: list[MatchedBlock]
    unmatched: list[ReturnedItem]
    """The priced parts and servers that the design does not have."""

    @property
    def items(self) -> list[MatchedItem]:
        return [item for block in self.blocks for item in block.items]


def match_request(offer: Offer, request: ReturnedRequest) -> RequestMatch:
    """Find the price of each part of an internal offer by its name, and of each whole server by its contents."""
    rows = grid_rows(offer)
    asked = _asked_rows(offer, request.language)
    blocks = _asked_blocks(offer, rows, asked)
    new_names: dict[str, str] = {}
    for earlier in with_earlier_names(offer):
        old_rows = _asked_rows(earlier, request.language)
        new_names |= {_name(old): _name(new) for old, new in zip(old_rows, asked, strict=True)}
    returned = [replace(item, name=new_names.get(item.name, item.name)) for item in request.items]
    file_blocks = _file_blocks(returned, {block.items[0].name for block in blocks if block.server is not None})

    unmatched = []
    partners = _pair_blocks(blocks, file_blocks)
    for number, file_block in enumerate(file_blocks):
        unmatched += _match_block(partners.get(number), file_block)
    # A part may have moved to another heading since the request was written.
    single_items = [item for block in blocks for item in block.single_items]
    unmatched = _match_by_name(single_items, [item for item in unmatched if item.price])
    _set_item_costs(single_items)
    _set_server_costs([block for block in blocks if block.server is not None])
    return RequestMatch(rows, blocks, unmatched)


def price_per_server(parts: Iterable[MatchedItem | ReturnedItem]) -> Decimal:
    """Return the sum of the parts that have a price."""
    return sum((part.per_server * (part.price or ZERO) for part in parts), ZERO)


def _asked_rows(offer: Offer, language: Language) -> list[RequestRow]:
    return list(request_rows(offer_source(offer, language, edition="request")))


def _name(row: RequestRow) -> str:
    return item_name(row.kind, row.model)


def _asked_blocks(offer: Offer, rows: Sequence[GridRow], asked: Sequence[RequestRow]) -> list[MatchedBlock]:
    requested = {row.position: row for row in asked}
    items = {row.key: row for row in all_rows(rows)}
    servers = {row.line.key: row for row in rows if row.build is not None}
    blocks = []
    for bill in (block for section in bill_sections(offer) for block in section.blocks):
        lines = [line for line in bill.lines if line.counted and line.position in requested]
        if not lines:
            continue
        server = servers.get(lines[0].key)
        covered = server.build.lines if server and server.build else {}
        block = MatchedBlock(requested[lines[0].position].block, bill, server)
        for line in lines:
            per_server = int(line.per_server or 0) if line.key in covered else 0
            name = _name(requested[line.position])
            block.items.append(MatchedItem(items[line.key], name, _pieces(line, offer), per_server))
        blocks.append(block)
    return blocks


def _pieces(line: OfferLine, offer: Offer) -> Decimal:
    """A lump sum shows a quantity of 1, but its cost is entered per piece."""
    if line.kind != "lump-sum":
        return line.quantity
    sized = {key: sold.quantity for key, sold in zip(line_keys(offer.sized.bill), offer.sized.bill, strict=True)}
    return position_terms(offer.project, line).quantity or Decimal(sized.get(line.key, 1))


def _file_blocks(items: Iterable[ReturnedItem], chassis_names: Collection[str]) -> list[_FileBlock]:
    """Group the rows, also those of a file that was sorted. Two kinds of server may have the same title."""
    blocks: list[_FileBlock] = []
    latest: dict[str, _FileBlock] = {}
    for item in sorted(items, key=lambda item: item.position):
        if item.block not in latest or (item.per_server and item.name in chassis_names):
            latest[item.block] = []
            blocks.append(latest[item.block])
        latest[item.block].append(item)
    return blocks


def _contents(items: Iterable[MatchedItem | ReturnedItem]) -> _Contents:
    return tuple(sorted((item.name, item.per_server) for item in items if item.per_server))


def _role(title: str) -> str:
    """Return "nodes" for "Location 1 · 3 nodes"."""
    return re.sub(r".*·|\d", "", title).strip()


def _pair_blocks(blocks: Sequence[MatchedBlock], file_blocks: Sequence[_FileBlock]) -> dict[int, MatchedBlock]:
    """Return our block for the number of each block of the file. The most certain likeness decides first."""
    likenesses: tuple[Callable[[str, _Contents], Hashable], ...] = (
        lambda title, contents: (title, contents),
        lambda title, contents: contents or title,
        lambda title, _: title,
        lambda title, _: _role(title),
    )
    partners: dict[int, MatchedBlock] = {}
    for likeness in likenesses:
        free: dict[Hashable, list[MatchedBlock]] = {}
        for block in blocks:
            if block not in partners.values():
                free.setdefault(likeness(block.title, _contents(block.items)), []).append(block)
        for number, items in enumerate(file_blocks):
            candidates = free.get(likeness(items[0].block, _contents(items)))
            if candidates and number not in partners:
                partners[number] = candidates.pop(0)
    return partners


def _match_block(block: MatchedBlock | None, returned: _FileBlock) -> list[ReturnedItem]:
    """Give the rows to the items of a block, and return those that are left."""
    items = [] if block is None else block.items
    separate_names = {item.name for item in items} - {item.name for item in items if item.per_server}
    parts = [item for item in returned if item.per_server and item.name not in separate_names]
    if not _has_one_price(parts):
        return _match_by_name(items, returned)
    if block is not None and _contents(parts) == _contents(items):
        block.has_one_price = True
        return _match_by_name(items, returned)
    # The price of a server with other contents must not pass as that of its chassis.
    chassis = parts[0]
    server = replace(chassis, name=f"{chassis.name} ({chassis.block})", price=price_per_server(parts))
    return [server, *_match_by_name(items, [item for item in returned if item not in parts])]


def _has_one_price(parts: Sequence[ReturnedItem]) -> bool:
    unpriced = [part for part in parts if part.price is None]
    if not unpriced or parts[0] in unpriced:
        return False
    if any(part.price_words and not part.is_included for part in unpriced):
        return False
    # No supplier who prices the parts leaves out both the processor and the memory, which follow the chassis.
    return all(part in unpriced for part in parts[1:3]) or all(part.is_included for part in unpriced)


def _match_by_name(items: Sequence[MatchedItem], returned: Iterable[ReturnedItem]) -> list[ReturnedItem]:
    """Give each row to the first item of its name that has none, and return the rows that are left."""
    left = []
    for row in returned:
        item = next((item for item in items if item.quoted is None and item.name == row.name), None)
        if item is None:
            left.append(row)
        else:
            item.quoted = replace(row, is_yearly=item.row.line.per == "year")
    return left


def _set_item_costs(items: Sequence[MatchedItem]) -> None:
    """A part has one cost under its heading at all locations, so the highest of its prices applies."""
    under_heading: dict[Hashable, Decimal] = {}
    by_name: dict[str, Decimal] = {}
    for item in items:
        if item.price is not None:
            under_heading[_cost_key(item)] = max(item.price, under_heading.get(_cost_key(item), ZERO))
            by_name[item.name] = max(item.price, by_name.get(item.name, ZERO))
    for item in items:
        item.cost = under_heading.get(_cost_key(item), by_name.get(item.name))


def _cost_key(item: MatchedItem) -> Hashable:
    line = item.row.line
    return line.group, line.part or line.key


def _set_server_costs(servers: Sequence[MatchedBlock]) -> None:
    """Equal servers share one cost. Prices by part replace it only if they cover the whole server."""
    by_contents: dict[_Contents, list[MatchedBlock]] = {}
    for server in servers:
        by_contents.setdefault(_contents(server.items), []).append(server)
    for equal in by_contents.values():
        if any(server.has_one_price or server.is_whole_server for server in equal):
            highest = max(filter(None, map(_complete_cost, equal)), default=None)
            for server in equal:
                server.cost = highest


def _complete_cost(server: MatchedBlock) -> Decimal | None:
    if server.has_one_price:
        return price_per_server(server.parts)
    if any(part.cost is None for part in server.parts):
        return None
    return sum((part.per_server * (part.cost or ZERO) for part in server.parts), ZERO)
