"""Read a supplier's quote: each server's row, followed by its contents with or without prices, and the other items."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import takewhile
from pathlib import Path
from typing import NamedTuple

from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.catalogue import MAX_CONTENT_COUNT, MAX_CONTENTS, ServerContent
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.parts.server_quote import ServerQuote
from wizard.model.values.faults import FileFault, InputFault
from wizard.model.values.money import to_cents
from wizard.model.values.text import Text
from wizard.prices.reading.price_list import open_price_list
from wizard.prices.reading.quotes.accessories import WARRANTY, listed_warranty
from wizard.prices.reading.quotes.contents import (
    ESSENTIAL_KINDS,
    MIN_UNKNOWN_CONTENTS,
    counted_contents,
    has_cpu_and_memory,
    is_about_price,
    is_warranty,
    may_be_content,
    with_counted_ports,
)
from wizard.prices.reading.quotes.layout import with_quote_layout
from wizard.prices.reading.quotes.rows import QuoteRow, QuoteRows, read_rows
from wizard.tables.columns.amounts import is_money
from wizard.tables.columns.headings import QUOTE_PATTERNS

_NO_TABLE = Text("has no table with headings such as description, quantity and price: type the server in")
_MAX_ROWS = 3_000
_MAX_ROWS_WITHOUT_TOTAL = 2 * MAX_CONTENTS
"""A longer table without a total is a price list, even if some of its rows look like a server."""
_MAX_BLOCKS = 200
_MAX_SEARCHED_SHEETS = 8
_SOCKETS = (1, 2, 4)
_MAX_MODULE_TYPES = 2
_FACTORY = re.compile(r"^factory integrated$", re.IGNORECASE)
_LINE = re.compile(r"(?:(\d{1,9})(?: ?[x×*] |\t| ?×))? *(.*?)(?: *\[([^\[\]]{1,100})\])?")
"""The quantity, description and part number in “2 x 32GB RDIMM [370-AGZP]”; only the description is needed."""


class _Block(NamedTuple):
    """A row with the rows whose prices it includes."""

    head: QuoteRow
    price: Decimal | None
    contents: Sequence[QuoteRow] = ()


def open_quote(path: Path, saved: Sequence[PriceMapping] = (), sheet: str = "") -> PriceTable:
    """Open a supplier's file at a sheet; by default at the first that has a configured server, if any has.

    Raises
    ------
    FileFault
        If the file cannot be read.
    """

    def open_sheet(name: str) -> PriceTable:
        return _with_layout(open_price_list(path, saved, PriceMapping(sheet=name), is_quote=True))

    def has_server(table: PriceTable) -> bool:
        return is_quote(table) and bool(_find_servers(read_rows(table)))

    table = open_sheet(sheet)
    if sheet or table.remembered or len(table.sheets) < 2 or len(table.cells) > _MAX_ROWS_WITHOUT_TOTAL:
        return table
    if has_server(table):
        return table
    return next(filter(has_server, map(open_sheet, table.sheets[:_MAX_SEARCHED_SHEETS])), table)


def _with_layout(table: PriceTable) -> PriceTable:
    return with_quote_layout(table) if len(table.cells) <= _MAX_ROWS else table


def read_quote_table(table: PriceTable, on: date | None = None) -> tuple[ServerQuote, ...]:
    """Read the servers and then the other priced items of an opened file, with its mapping.

    A period of validity counts from ``on`` if the file has no date.

    Raises
    ------
    FileFault
        If the file is too long, or has neither a price nor a server.
    """
    too_long = Text("a quote can have at most {n:row|rows} and {blocks:block|blocks}", n=_MAX_ROWS, blocks=_MAX_BLOCKS)
    if len(table.cells) > _MAX_ROWS:
        raise FileFault(table.file, [too_long])
    read = read_rows(table, on=on)
    servers = _find_servers(read) or _listed_servers(read.rows) or list(_with_unknown_contents(read.rows))
    blocks = list(servers)
    for row in _rows_outside(servers, read.rows):
        if row.price or row.has_unreadable_price or row.part.kind == "switch":
            blocks.append(_Block(row, row.price))
    if not blocks:
        return (_server_in_text(table, read.terms),)
    if len(blocks) > _MAX_BLOCKS:
        raise FileFault(table.file, [too_long])
    terms = replace(read.terms, notes=(*table.notes, *read.terms.notes, *_notes_on_rows(blocks, servers, read.rows)))
    places = {row: place for place, row in enumerate(read.rows)}
    return tuple(_build_quote(block, replace(terms, row=places[block.head])) for block in blocks)


def _server_in_text(table: PriceTable, terms: ServerQuote) -> ServerQuote:
    """Return the parts that the text outside any table names, as a server whose quantity and price are unknown."""
    lines = []
    for phrases in table.surroundings[:_MAX_ROWS]:
        lines.append(" ".join(phrase for phrase in phrases if not is_money(phrase) and not is_about_price(phrase)))
    name = next((line for line in lines if _names_a_server(QuoteRow([line]))), "")
    parts = [line for line in lines if line != name and (may_be_content(line) or is_warranty(line))]
    if not has_cpu_and_memory(parts):
        no_price = Text("no row has a description and a price: check the sheet and the columns")
        raise FileFault(table.file, [no_price if table.headings else _NO_TABLE])
    note = Text("Only parts were read, and no other items. Check that they are those of one server.")
    return with_contents(
        replace(terms, name=name[:300], count=0, notes=(note,)), counted_contents(parts[:MAX_CONTENTS])
    )


def is_quote(table: PriceTable) -> bool:
    """Return whether a table has quantities and a total or amounts, or else a server at one price."""
    if not table.headings:  # mere text may describe a server, but is no price list
        return True
    if "quantity" not in table.proposed.columns or len(table.cells) > _MAX_ROWS:
        return False
    rows, terms = read_rows(table)
    if terms.quote_net is not None:
        return True
    has_amounts = any(row.amount for row in rows)
    return len(table.cells) <= _MAX_ROWS_WITHOUT_TOTAL and (has_amounts or any(_whole_servers(rows)))


def with_note_on_quote(table: PriceTable) -> PriceTable:
    """Return a price list with a note if it is a server's quote too, with a price on each row.

    Raises
    ------
    FileFault
        If there is no table, or the server has only one price, which would go to an empty chassis.
    """
    if not table.headings:
        raise FileFault(table.file, [_NO_TABLE])
    quote = _with_layout(table)
    if not is_quote(quote):
        return table
    read = read_rows(quote)
    text = Text(
        "this is a quote for a configured server ({name}). In the window, open it with “Supplier’s quote” in the "
        "Tools menu."
    )
    for server in _whole_servers(read.rows):
        # A price list may have a column for the stock, and describe a server in several lines.
        if read.terms.quote_net or (server.contents and "quantity" in table.proposed.columns):
            raise FileFault(table.file, [text.filled(name=_build_quote(server, read.terms).name[:80])])
    notes = [text.filled(name=server.head.text[:80]) for server in _find_servers(read) if server.contents]
    return replace(table, notes=(*table.notes, *notes[:1]))


def _whole_servers(rows: Sequence[QuoteRow]) -> Iterable[_Block]:
    """Return the servers at one price or, in a table without prices, all servers with their contents."""
    if any(row.price for row in rows):
        return _at_one_price(rows)
    return _listed_servers(rows)


def _find_servers(read: QuoteRows) -> list[_Block]:
    servers = _at_one_price(read.rows)
    rows = [row for row in _rows_outside(servers, read.rows) if not row.is_optional]
    has_total = read.terms.quote_net is not None
    priced = [row for row in rows if row.price]
    heads = list(filter(_is_server, priced)) or list(filter(_names_a_server, priced))
    if not servers and has_total and len(heads) == 1:
        # A shop's basket lists its only server anywhere among the parts.
        rows.sort(key=lambda row: row is not heads[0])
    return [*servers, *_added_up(rows, has_total=has_total)]


def _rows_outside(blocks: Sequence[_Block], rows: Sequence[QuoteRow]) -> list[QuoteRow]:
    taken = {row for block in blocks for row in (block.head, *block.contents)}
    return [row for row in rows if row not in taken]


def _unpriced_below(rows: Sequence[QuoteRow], index: int) -> list[QuoteRow]:
    below = takewhile(lambda row: row.price is None and not row.contents, rows[index + 1 : index + 1 + MAX_CONTENTS])
    return _contents_among([row for row in below if rows[index].is_optional or not row.is_optional])


def _at_one_price(rows: Sequence[QuoteRow]) -> list[_Block]:
    """Return each server whose processor and memory have no prices, if any of these servers has a price."""
    servers = _listed_servers(rows)
    return servers if any(server.price for server in servers) else []


def _listed_servers(rows: Sequence[QuoteRow]) -> list[_Block]:
    """Return each server whose processor and memory have no prices."""
    servers = list[_Block]()
    taken = set[QuoteRow]()
    for index, server in enumerate(rows):
        lacks_price = server.quantity and server not in taken and _names_a_server(server)
        if not (server.price or server.contents or lacks_price):
            continue
        listed = _before_next_server(_unpriced_below(rows, index))
        if server.contents or _has_cpu_and_memory(listed):
            # An item whose price cannot be read ends the server too.
            contents = list(takewhile(lambda row: row.part.kind != "switch" and not row.has_unreadable_price, listed))
            if not (server.contents or _has_cpu_and_memory(contents)):
                contents = listed
            taken.update(contents)
            servers.append(_Block(server, server.price, contents))
    return servers


def _with_unknown_contents(rows: Sequence[QuoteRow]) -> Iterator[_Block]:
    """Yield each priced row with several unpriced ones below it. The user says which are processor and memory."""
    for index, server in enumerate(rows):
        if server.price and len(contents := _unpriced_below(rows, index)) >= MIN_UNKNOWN_CONTENTS:
            yield _Block(server, server.price, contents)


def _has_cpu_and_memory(rows: Sequence[QuoteRow]) -> bool:
    return ESSENTIAL_KINDS.issubset(row.part.kind for row in rows)


def _before_next_server(rows: list[QuoteRow]) -> list[QuoteRow]:
    """Return the rows up to a further server whose price is missing."""
    kinds_above = set[str | None]()
    for index, row in enumerate(rows):
        if ESSENTIAL_KINDS.issubset(kinds_above) and _names_a_server(row):
            return rows[:index] if _has_cpu_and_memory(rows[index:]) else rows
        kinds_above.add(row.part.kind)
    return rows


def _added_up(rows: Sequence[QuoteRow], *, has_total: bool) -> Iterator[_Block]:
    """Yield each server whose rows below make up one configuration, at the sum of their prices."""
    taken = set[QuoteRow]()
    for index, server in enumerate(rows):
        if server in taken or not (server.quantity and server.price and _names_a_server(server)):
            continue
        below = takewhile(lambda row: not (row.price and _is_server(row)), rows[index + 1 : index + 1 + MAX_CONTENTS])
        listed = [row for row in _before_next_server(_contents_among(list(below))) if not _is_outside(row)]
        divisor = _divisor(server, listed)
        contents = [row for row in listed if not row.count % divisor and not row.has_unreadable_price]
        options = sum(row.net for row in contents) / Decimal(divisor)
        if options and _is_one_configuration(server, contents, divisor, has_total=has_total):
            # Some configurators state the sum of the options in the server's row.
            is_sum = to_cents(server.price) == to_cents(options)
            taken.update(contents)
            yield _Block(server, options if is_sum else options + server.price, contents)


def _is_server(row: QuoteRow) -> bool:
    return row.part.kind == "server" and row.part.unsuitable is None


def _names_a_server(row: QuoteRow) -> bool:
    # A server's row often lists its rails or its support, and is then taken for one of those.
    is_unknown = row.part.kind is None and row.part.unsuitable in (None, "service", "accessory")
    return _is_server(row) or (is_unknown and "server" in row.text.casefold())


def _is_outside(row: QuoteRow) -> bool:
    """Return whether a row is freight, or for the network, which the design adds with its own switches and cables."""
    is_network = row.part.kind == "switch" or row.part.cable in ("dac", "aoc", "cat6a", "cat", "om4", "fibre")
    return is_network or (row.part.kind is None and bool(QUOTE_PATTERNS["charge"].search(row.text)))


def _contents_among(rows: Sequence[QuoteRow]) -> list[QuoteRow]:
    """Return the rows with a quantity, without HPE's free marks for “factory integrated”."""
    return [row for row in rows if row.quantity and (row.price or not _FACTORY.search(row.text))]


def _divisor(server: QuoteRow, contents: Sequence[QuoteRow]) -> int:
    """Return the number of servers if it divides the quantities of all parts, which are totals then; otherwise 1."""
    parts = [row for row in contents if row.part.kind not in (None, "cable")] or contents
    return 1 if any(row.count % server.count for row in parts) else server.count


def _is_one_configuration(server: QuoteRow, contents: Sequence[QuoteRow], divisor: int, *, has_total: bool) -> bool:
    """Return whether rows can be one server. A price list offers alternatives, or has one quantity throughout."""
    parts = [row for row in contents if row.part.unsuitable is None]
    cpus = [row for row in parts if row.part.kind == "cpu" and row.part.model]
    modules = {(row.part.gigabytes, row.part.mts) for row in parts if row.part.kind == "memory" and row.part.gigabytes}
    return (
        len({row.part.model for row in cpus}) == 1
        and sum(row.count for row in cpus) // divisor in _SOCKETS
        and 0 < len(modules) <= _MAX_MODULE_TYPES
        and (has_total or any(row.quantity != server.quantity for row in contents))
    )


def _build_quote(block: _Block, terms: ServerQuote) -> ServerQuote:
    """Return a block with counts per server."""
    head = block.head
    divisor = _divisor(head, block.contents)
    contents = list(head.contents)
    for row in block.contents:
        contents.append(ServerContent(count=max(1, row.count // divisor), text=row.text, number=row.number))
    quote = replace(
        terms,
        name=head.text,
        number=head.number,
        count=head.count,
        unit_net=block.price and to_cents(block.price),
        currency=head.currency or terms.currency,
        is_optional=head.is_optional,
    )
    return with_contents(quote, contents) if contents else quote


def with_contents(quote: ServerQuote, contents: Sequence[ServerContent]) -> ServerQuote:
    """Return a block as a server with these contents, and with the warranty that they or its name state."""
    return replace(
        quote,
        name=" ".join(WARRANTY.sub("", quote.name).rpartition(" : ")[2].split()).strip(" -–,") or quote.number,
        contents=tuple(map(with_counted_ports, contents)),
        warranty=listed_warranty(quote.name, [content.text for content in contents]),
    )


def _notes_on_rows(blocks: Sequence[_Block], servers: Sequence[_Block], rows: Sequence[QuoteRow]) -> Iterator[Text]:
    if not servers:
        yield Text("No server was recognised. Give its row the role “Nodes”; the rows below become its parts.")
    for server in servers:
        if server.head.quantity is None:
            text = Text("“{name}” has no readable quantity, so it counts as one server with all the parts below it.")
            yield text.filled(name=server.head.text[:80])
    if lost := [row.text[:60] for row in _rows_outside(blocks, rows) if row.part.kind and not row.is_optional]:
        yield Text("These parts have no price and belong to no server: {names}.", names="; ".join(lost)[:240])


def parse_contents(text: str) -> tuple[ServerContent, ...]:
    """Parse one content per line, with an optional count before it and a part number in brackets after it.

    Raises
    ------
    InputFault
        If there are too many lines, or a count is out of range.

    Examples
    --------
    >>> [(row.count, row.text, row.number) for row in parse_contents("6 x 32GB RDIMM [F002]\\n\\n750W PSU")]
    [(6, '32GB RDIMM', 'F002'), (1, '750W PSU', '')]
    """
    matches = [match for line in text.splitlines() if (match := _LINE.fullmatch(line.strip()[:500])) and match[2]]
    if len(matches) > MAX_CONTENTS:
        raise InputFault(Text("A server can have at most {n:line|lines} of contents.", n=MAX_CONTENTS))
    for match in matches:
        if not 0 < int(match[1] or 1) <= MAX_CONTENT_COUNT:
            raise InputFault(Text("“{line}”: enter a quantity from 1 to {n}.", line=match[0][:60], n=MAX_CONTENT_COUNT))
    return tuple(
        ServerContent(count=int(match[1] or 1), text=" ".join(match[2].split())[:300], number=match[3] or "")
        for match in matches
    )


def format_contents(contents: Sequence[ServerContent]) -> str:
    """Return contents in the form that :func:`parse_contents` reads."""
    return "\n".join(f"{row.count} × {row.text}" + (f" [{row.number}]" if row.number else "") for row in contents)
