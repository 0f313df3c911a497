"""Read a supplier's quote: each server's row, followed by its contents with or without prices, and the other items."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import takewhile
from pathlib import Path
from typing import NamedTuple

from wizard.importers.columns.cells import FieldSheet
from wizard.importers.columns.headings import QUOTE_WORDS, normalise_all
from wizard.importers.files.tables import Cell, RawTable
from wizard.importers.part_descriptions import describe_part
from wizard.importers.price_list import currency_from_headings, open_price_list, read_prices
from wizard.model.imported.price_list import PriceRow, PriceTable
from wizard.model.parts.article import ACCESSORIES, Accessory
from wizard.model.parts.catalogue import MAX_CONTENT_COUNT, MAX_CONTENTS, ServerContent
from wizard.model.parts.part_description import PartDescription
from wizard.model.parts.price_mapping import PART_ID_FIELDS, QUOTE_FIELDS, PriceField, PriceMapping
from wizard.model.parts.server_quote import ServerQuote
from wizard.model.values.faults import FileFault, InputFault
from wizard.model.values.money import to_cents
from wizard.model.values.text import Text

_MAX_ROWS = 2 * MAX_CONTENTS
_MAX_SEARCHED_SHEETS = 8
_MIN_UNKNOWN_CONTENTS = 3
_SOCKETS = (1, 2, 4)
_MAX_MODULE_TYPES = 2
_PRICE_FIELDS: tuple[PriceField, ...] = ("list", "discount", "purchase", "selling", "price_unit")
_PER_PIECE = re.compile(r"unit|each|einzel|stück|piece", re.IGNORECASE)
_FACTORY = re.compile(r"^factory integrated$", re.IGNORECASE)
_TOTAL = re.compile(r"(?:sub|grand|net|quote)?[- ]?total\b|(?:zwischen|gesamt|netto|end)?(?:summe|betrag)\b|gesamt\b")
"""The label of a sum, such as “subtotal”, “grand total” or “nettobetrag”."""
_LINE = re.compile(r"(?:(\d{1,9})(?: ?[x×*] |\t| ?×))? *(.*?)(?: *\[([^\[\]]{1,100})\])?")
"""The quantity, description and part number in “2 x 32GB RDIMM [370-AGZP]”; only the description is needed."""
_WARRANTY = re.compile(QUOTE_WORDS["warranty"][0], re.IGNORECASE)


class _QuoteRow(NamedTuple):
    row: PriceRow
    quantity: int | None
    price: Decimal | None
    """The price of one piece."""
    part: PartDescription


class _Server(NamedTuple):
    quote: ServerQuote
    rows: Sequence[_QuoteRow]
    """The rows whose prices it includes."""


class _QuoteTable(NamedTuple):
    rows: Sequence[_QuoteRow]
    totals: Sequence[Decimal]
    """The amounts of the total rows."""
    notes: tuple[Text, ...] = ()


def open_quote(path: Path, saved: Sequence[PriceMapping] = (), sheet: str = "") -> PriceTable:
    """Open a supplier's file at a sheet; by default at the first that has a configured server, if any has.

    Raises
    ------
    FileFault
        If the file cannot be read.
    """
    table = open_price_list(path, saved, PriceMapping(sheet=sheet))
    if sheet or table.remembered or len(table.sheets) < 2 or len(table.cells) > _MAX_ROWS or is_quote(table):
        return table
    others = (open_price_list(path, saved, PriceMapping(sheet=name)) for name in table.sheets[:_MAX_SEARCHED_SHEETS])
    return next(filter(is_quote, others), table)


def read_quote(path: Path) -> tuple[ServerQuote, ...]:
    """Read a workbook or CSV file with the proposed sheet and columns; see :func:`read_quote_table`."""
    return read_quote_table(open_quote(path))


def read_quote_table(table: PriceTable) -> tuple[ServerQuote, ...]:
    """Read the servers and then the other priced items of an opened file, with its mapping.

    Raises
    ------
    FileFault
        If the file is too long or has no configured server.
    """
    if len(table.cells) > _MAX_ROWS:
        raise FileFault(table.file, [Text("a quote can have at most {n:row|rows}", n=_MAX_ROWS)])
    read = _read_table(table)
    servers = list(_at_one_price(read)) or list(_added_up(read)) or list(_with_unknown_contents(read))
    if not servers:
        text = Text(
            "no configured server was found: this needs columns for description, quantity and price, and a priced "
            "row with its contents in the rows below"
        )
        raise FileFault(table.file, [text])
    first = replace(servers[0].quote, notes=(*read.notes, *_notes_on_counts(servers), *_notes_on_sum(read, servers)))
    others = (*(server.quote for server in servers[1:]), *_other_items(read, servers))
    currency = first.currency or _currency_below_headings(table)
    return tuple(replace(quote, currency=quote.currency or currency, source=table.file) for quote in (first, *others))


def is_quote(table: PriceTable) -> bool:
    """Return whether a table has a server at one price, with its contents below it."""
    return len(table.cells) <= _MAX_ROWS and any(_at_one_price(_read_table(table)))


def refuse_server_quote(table: PriceTable) -> None:
    """Raise a :class:`FileFault` if a supposed price list is a quote, whose price would go to an empty chassis.

    A quote with a price on each row is a valid price list too.
    """
    if len(table.cells) <= _MAX_ROWS and (server := next(_at_one_price(_read_table(table)), None)) is not None:
        text = Text(
            "this is a quote for a configured server ({name}), not a price list. In the window, open it with "
            "“Supplier’s quote” in the Tools menu.",
            name=server.quote.name[:80],
        )
        raise FileFault(table.file, [text])


def _at_one_price(table: _QuoteTable) -> Iterator[_Server]:
    """Yield each server that is followed by a processor and memory without prices, if any of them has a price."""
    servers = list[_Server]()
    taken = set[int]()
    for index, server in enumerate(table.rows):
        lacks_price = server.quantity and server.row.number not in taken and _names_a_server(server)
        if not (server.price or lacks_price):
            continue
        below = takewhile(lambda other: other.price is None, table.rows[index + 1 :])
        listed = _before_next_server(_contents_among(list(below)))
        if _has_cpu_and_memory(listed):
            # An item whose price cannot be read ends the server too.
            contents = list(takewhile(lambda other: other.part.kind != "switch" and not other.row.problem, listed))
            contents = contents if _has_cpu_and_memory(contents) else listed
            taken.update(content.row.number for content in contents)
            servers.append(_Server(_build_quote(server, contents, _divisor(server, contents)), (server, *contents)))
    return iter(servers if any(server.quote.unit_net for server in servers) else ())


def _with_unknown_contents(table: _QuoteTable) -> Iterator[_Server]:
    """Yield each priced row with several unpriced ones below it. The user says which are processor and memory."""
    for index, server in enumerate(table.rows):
        contents = _contents_among(list(takewhile(lambda other: other.price is None, table.rows[index + 1 :])))
        if server.price and len(contents) >= _MIN_UNKNOWN_CONTENTS:
            yield _Server(_build_quote(server, contents, _divisor(server, contents)), (server, *contents))


def _has_cpu_and_memory(rows: Sequence[_QuoteRow]) -> bool:
    return {"cpu", "memory"} <= {row.part.kind for row in rows}


def _before_next_server(rows: list[_QuoteRow]) -> list[_QuoteRow]:
    """Return the rows up to a further server whose price is missing."""
    starts = (index for index, row in enumerate(rows) if _names_a_server(row))
    ends = (index for index in starts if _has_cpu_and_memory(rows[:index]) and _has_cpu_and_memory(rows[index:]))
    return rows[: next(ends, len(rows))]


def _added_up(table: _QuoteTable) -> Iterator[_Server]:
    """Yield each server whose rows below make up one configuration, at the sum of their prices."""
    for index, server in enumerate(table.rows):
        if not (server.quantity and server.price and _names_a_server(server)):
            continue
        below = takewhile(lambda row: not (row.price and _is_server(row)), table.rows[index + 1 :])
        listed = [row for row in _before_next_server(_contents_among(list(below))) if not _is_outside(row)]
        divisor = _divisor(server, [row for row in listed if row.part.kind not in (None, "cable")])
        contents = [row for row in listed if not (row.quantity or 0) % divisor and row.row.problem is None]
        options = sum((row.price or 0) * (row.quantity or 0) for row in contents) / Decimal(divisor)
        if options and _is_one_configuration(server, contents, divisor, has_total=bool(table.totals)):
            # Some configurators state the sum of the options in the server's row.
            price = to_cents(options if server.price == to_cents(options) else options + server.price)
            yield _Server(replace(_build_quote(server, contents, divisor), unit_net=price), (server, *contents))


def _is_server(row: _QuoteRow) -> bool:
    return row.part.kind == "server" and row.part.unsuitable is None


def _names_a_server(row: _QuoteRow) -> bool:
    # A server's row often lists its rails or its support, and is then taken for one of those.
    is_unknown = row.part.kind is None and row.part.unsuitable in (None, "service", "accessory")
    return _is_server(row) or (is_unknown and "server" in row.row.text.casefold())


def _is_outside(row: _QuoteRow) -> bool:
    """Return whether a row is for the network, which the design adds with its own switches and cables."""
    return row.part.kind == "switch" or row.part.cable in ("dac", "aoc", "cat6a", "cat", "om4", "fibre")


def _contents_among(rows: Sequence[_QuoteRow]) -> list[_QuoteRow]:
    """Return the rows with a quantity and a text, without HPE's free marks for “factory integrated”."""
    return [row for row in rows if row.quantity and row.row.text and (row.price or not _FACTORY.search(row.row.text))]


def _divisor(server: _QuoteRow, contents: Sequence[_QuoteRow]) -> int:
    """Return the number of servers if it divides all quantities, which are totals then; otherwise 1."""
    count = server.quantity or 1
    return 1 if any((content.quantity or 0) % count for content in contents) else count


def _is_one_configuration(server: _QuoteRow, contents: Sequence[_QuoteRow], divisor: int, *, has_total: bool) -> bool:
    """Return whether rows can be one server. A price list offers alternatives, or has one quantity throughout."""
    parts = [row for row in contents if row.part.unsuitable is None]
    cpus = [row for row in parts if row.part.kind == "cpu" and row.part.model]
    modules = {(row.part.gigabytes, row.part.mts) for row in parts if row.part.kind == "memory" and row.part.gigabytes}
    return (
        len({row.part.model for row in cpus}) == 1
        and sum(row.quantity or 0 for row in cpus) // divisor in _SOCKETS
        and 0 < len(modules) <= _MAX_MODULE_TYPES
        and (has_total or any(row.quantity != server.quantity for row in contents))
    )


def _read_table(table: PriceTable) -> _QuoteTable:
    # Rows of several sheets may have the same number.
    cells = [(number, list(row)) for number, (_, row) in enumerate(table.cells[:_MAX_ROWS], start=1)]
    total_rows = {number for number, row in cells if _clear_total_label(row)}
    table = replace(table, cells=tuple(cells))
    own = {field: heading for field, heading in table.proposed.columns.items() if field in QUOTE_FIELDS}
    if "quantity" not in own:
        return _QuoteTable((), ())
    columns = {field: heading for field, heading in table.proposed.columns.items() if field not in QUOTE_FIELDS}
    if PART_ID_FIELDS.isdisjoint(columns) and "text" in columns:
        columns["part"] = columns["text"]  # a quote needs no part numbers
    texts: dict[PriceField, str] = {field: name for field, name in columns.items() if field not in _PRICE_FIELDS}
    units = _price_rows(table, columns)
    extended = _price_rows(table, texts | {"purchase": own["extended"]}) if "extended" in own else {}
    totals = {_net_price(rows[number]) for rows in (extended, units) for number in total_rows & rows.keys()}
    rows = [row for number, row in (units or extended).items() if number not in total_rows]
    notes: tuple[Text, ...] = ()
    if units and (column_sum := sum(_net_price(row) or 0 for row in rows)) in totals:
        # Under a plain “Price”, only the total tells that an amount is for the whole row.
        if extended or any(_PER_PIECE.search(columns.get(field, "")) for field in _PRICE_FIELDS):
            totals.discard(Decimal(column_sum))
        else:
            units, extended = {}, units
            notes = (Text("The total is the sum of the prices, so each price was read as that of its whole row."),)
    quantities = _read_quantities(table, own["quantity"])
    quoted = [_quote_row(row, quantities.get(row.number), units, extended) for row in rows]
    return _QuoteTable(quoted, sorted(filter(None, totals)), notes)


def _quote_row(
    row: PriceRow, quantity: int | None, units: Mapping[int, PriceRow], extended: Mapping[int, PriceRow]
) -> _QuoteRow:
    price = _net_price(units[row.number]) if row.number in units else None
    if price is None and row.number in extended and (amount := _net_price(extended[row.number])):
        row = extended[row.number]
        price = amount / (quantity or 1)
    return _QuoteRow(row, quantity, price, describe_part(row.text))


def _clear_total_label(cells: list[Cell]) -> bool:
    """Return whether a row is a total. Its label is removed, because the reader of prices would skip the row."""
    labels = [index for index, cell in enumerate(cells) if re.search(r"[^\W\d]{4}", str(cell))]
    if len(labels) != 1 or not _TOTAL.match(str(cells[labels[0]]).strip().casefold()):
        return False
    cells[labels[0]] = ""
    return True


def _price_rows(table: PriceTable, columns: Mapping[PriceField, str]) -> dict[int, PriceRow]:
    try:
        rows = read_prices(table, table.proposed.model_copy(update={"columns": columns})).rows
    except FileFault:
        return {}
    return {row.number: row for row in rows}


def _net_price(row: PriceRow) -> Decimal | None:
    discounted = row.list_net and to_cents(row.list_net * (100 - (row.discount_percent or 0)) / 100)
    return row.purchase_net or discounted or row.selling_net or None


def _read_quantities(table: PriceTable, heading: str) -> dict[int, int]:
    sheet = FieldSheet(RawTable(table.file, table.headings, table.cells), {"quantity": normalise_all([heading])}, "\0")
    numbers = {row.number: sheet.number(row, "quantity") for row in sheet}
    return {row: int(n) for row, n in numbers.items() if n and n == int(n) and 0 < n <= MAX_CONTENT_COUNT}


def _currency_below_headings(table: PriceTable) -> str | None:
    captions = " ".join(map(str, (*table.headings, *table.cells[0][1])))
    return currency_from_headings({"purchase": captions.upper()})


def _build_quote(server: _QuoteRow, contents: Sequence[_QuoteRow], divisor: int) -> ServerQuote:
    """Return a quote with counts per server."""
    row = server.row
    warranties = (_WARRANTY.search(other.row.text) for other in (server, *contents))
    services = (" ".join(other.row.text.split()) for other in contents if other.part.accessory == "warranty")
    return ServerQuote(
        name=" ".join(_WARRANTY.sub("", row.text).rpartition(" : ")[2].split()).strip(" -–,") or row.part,
        number=_part_number(row),
        count=server.quantity or 1,
        contents=tuple(
            ServerContent(
                count=(quantity or 0) // divisor, text=" ".join(content.text.split()), number=_part_number(content)
            )
            for content, quantity, _, _ in contents
        ),
        unit_net=server.price and to_cents(server.price),
        currency=row.currency,
        valid_until=row.valid_until,
        warranty=next((match[1].strip() for match in warranties if match), "") or next(services, ""),
    )


def _part_number(row: PriceRow) -> str:
    return "" if row.part == row.text else row.part[:100]


def _other_items(table: _QuoteTable, servers: Sequence[_Server]) -> Iterator[ServerQuote]:
    """Yield the rows with a price, readable or not, that is no part of a server's."""
    numbers = {row.row.number for server in servers for row in server.rows}
    for row, quantity, price, part in table.rows:
        is_priced = price or row.problem or part.kind == "switch"
        if row.number not in numbers and is_priced and (quantity or (row.part and row.text)):
            yield ServerQuote(
                name=" ".join(row.text.split()) or row.part,
                number=_part_number(row),
                count=quantity or 1,
                unit_net=price and to_cents(price),
                currency=row.currency,
                valid_until=row.valid_until,
            )


def _notes_on_counts(servers: Sequence[_Server]) -> Iterator[Text]:
    for server in servers:
        if server.rows[0].quantity is None:
            text = Text("“{name}” has no readable quantity, so it counts as one server with all the parts below it.")
            yield text.filled(name=server.quote.name[:80])


def _notes_on_sum(table: _QuoteTable, servers: Sequence[_Server]) -> Iterator[Text]:
    of_rows = to_cents(sum(((row.price or 0) * (row.quantity or 0) for row in table.rows), Decimal(0)))
    blocks = (*(server.quote for server in servers), *_other_items(table, servers))
    amounts = [(block.unit_net or 0) * block.count for block in blocks]
    if table.totals and {of_rows, sum(amounts), sum(amounts[: len(servers)])}.isdisjoint(table.totals):
        text = Text("The rows add up to {sum:number}, but the quote states a total of {total:number}. Check the price.")
        yield text.filled(sum=of_rows, total=min(table.totals, key=lambda total: abs(total - of_rows)))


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


def listed_accessories(contents: Sequence[ServerContent]) -> tuple[Accessory, ...]:
    """Return the accessories that the contents name."""
    texts = [row.text.casefold() for row in contents if not re.match(r"(?:no|without|ohne|keine?) ", row.text.lower())]
    return tuple(
        accessory
        for accessory in ACCESSORIES
        if any(re.search(rf"\b(?:{word})\b", text) for word in QUOTE_WORDS.get(accessory, ()) for text in texts)
    )
