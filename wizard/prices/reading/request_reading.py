"""Read our own request after a supplier has written prices into it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.documents.data_files.request_files import REQUEST_TITLES, RequestRow
from wizard.documents.wording.formatting import truncate_line
from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.price_mapping import MONEY_FIELDS
from wizard.model.parts.server_quote import ServerQuote
from wizard.model.parts.stated_terms import StatedTerms, in_text
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Language, Text
from wizard.persistence.languages import LANGUAGES, language
from wizard.prices.reading.price_list import propose_columns
from wizard.prices.reading.price_terms import read_terms, suggests_gross_prices
from wizard.prices.reading.price_validity import find_last_days
from wizard.prices.reading.quotes.layout import with_quote_layout
from wizard.prices.reading.quotes.rows import QuoteRow, read_rows
from wizard.prices.reading.supplier_lines import with_supplier_lines
from wizard.tables.columns.amounts import parse_amount, parse_quantity
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import PRICE_HEADINGS, QUOTE_PATTERNS
from wizard.tables.files.tables import Cell

_NEEDED_COLUMNS: Final = ("block", "kind", "model", "per_server", "quantity")
_MAX_TEXT: Final = 300


@dataclass(frozen=True, eq=False)
class ReturnedItem:
    """A row of the supplier's file. Two rows with the same cells are still two items."""

    name: str
    quantity: int
    price: Decimal | None
    position: str = ""
    block: str = ""
    per_server: int = 0
    """0 for what is no part of a server."""
    price_words: str = ""
    """What stands in place of a price, such as “on request”."""
    remark: str = ""
    is_yearly: bool = False
    is_optional: bool = False

    @property
    def is_included(self) -> bool:
        """Whether the supplier says that another price covers the item."""
        return bool(self.price_words and QUOTE_PATTERNS["free"].search(self.price_words))

    def amount(self, years: int) -> Decimal:
        """Return what the supplier asks for the row over a term."""
        payments = years if self.is_yearly else 1
        return payments * self.quantity * (self.price or ZERO)


class ReturnedRequest(NamedTuple):
    """A request with the supplier's prices."""

    language: Language
    items: list[ReturnedItem]
    added: list[ReturnedItem]
    """The supplier's own rows, such as freight."""
    remarks: list[str]
    """The text above the table, and the rows that are neither an item nor a sum."""
    terms: ServerQuote
    stated: StatedTerms


class _FileRow(NamedTuple):
    number: int
    ours: Mapping[str, str]
    """The cells in our columns, by the fields of ``RequestRow``."""
    theirs: Mapping[str, Cell]
    """The cells in all other columns, by heading."""
    is_requested: bool
    is_yearly: bool
    validity: str
    """The cell for the last day behind its heading, as in “Valid until 2027-01-31”."""

    @property
    def name(self) -> str:
        return item_name(self.ours["kind"], self.ours["model"])

    @property
    def label(self) -> str:
        """The text for the quote reader, which would take the figures in our own rows for amounts."""
        if self.is_requested:
            return f"row{self.number}"
        texts = (cell for cell in self.ours.values() if cell and parse_amount(cell) is None)
        return self.name or " ".join(texts)


def item_name(kind: str, model: str) -> str:
    """Return what identifies an item. Its number does not, since that changes with the design."""
    name = ", ".join(filter(None, (kind.strip(), model.strip())))
    return " ".join(name.split())


def _headings(words: Language) -> dict[str, str]:
    return {field: title.render(words) for field, title in zip(RequestRow._fields, REQUEST_TITLES, strict=True)}


def request_language(table: PriceTable) -> Language | None:
    """Return the language in which a table has the headings of our request, if any."""
    found = {heading.casefold() for heading in table.headings}
    for words in map(language, LANGUAGES):
        if all(_headings(words)[field].casefold() in found for field in _NEEDED_COLUMNS):
            return words
    return None


def read_returned_request(table: PriceTable, currency: str, on: date) -> ReturnedRequest:
    """Read a table for which :func:`request_language` finds a language.

    A period of validity counts from ``on`` if the file has no date.

    Raises
    ------
    InputFault
        If the prices are in another currency, or include tax.
    """
    words = request_language(table)
    assert words is not None
    rows = list(_file_rows(table, words))
    prices = _price_table(table, rows, words)
    quoted, terms = read_rows(prices, yearly={row.label for row in rows if row.is_yearly})
    stated = read_terms(prices, prices.proposed, _supplier_texts(table, rows), on)
    _require_net_prices_in(currency, stated, quoted, terms, rows)

    remarks = [*_added_titles(table, words), *_unread_validities(rows, on)]
    request = ReturnedRequest(words, [], [], remarks, terms, stated)
    unclaimed = list(quoted)
    for row in rows:
        priced = next((other for other in unclaimed if other.text == row.label), None)
        if priced is not None:
            unclaimed.remove(priced)
        item = _returned_item(row, priced, prices)
        if row.is_requested:
            request.items.append(item)
        elif priced is not None:
            request.added.append(item)
        elif remark := _unread_text(row, prices):
            request.remarks.append(remark)
    # The quote reader also finds charges whose text stands in another column.
    request.added.extend(map(_quoted_item, unclaimed))
    return request._replace(stated=with_supplier_lines(stated, request.remarks, table.further_text, on))


def _supplier_texts(table: PriceTable, rows: Sequence[_FileRow]) -> Iterator[str]:
    """Yield all that may state a term, which includes a remark on a single item."""
    # Our heading names the currency even if the supplier has put the prices into another column.
    yield table.proposed.columns.get("purchase", "")
    for row in rows:
        yield row.validity
        if row.is_requested:
            yield from (cell for cell in row.theirs.values() if isinstance(cell, str) and parse_amount(cell) is None)
        else:
            yield " ".join(map(str, (*row.ours.values(), *row.theirs.values())))


def _require_net_prices_in(
    currency: str, stated: StatedTerms, quoted: Sequence[QuoteRow], terms: ServerQuote, rows: Sequence[_FileRow]
) -> None:
    refusal = Text("The prices in a returned request must be net and in {currency}.", currency=currency)
    in_cells = {row.currency: Text("its price cells") for row in quoted if row.currency}
    for code, place in (in_cells | stated.currencies).items():
        if code != currency:
            raise InputFault(refusal, Text("This file is in {code}, according to {place}.", code=code, place=place))
    # The sums of a net file may add the tax, so the quote reader judges all but the remarks on our items.
    doubts = terms.doubts
    remarks = (str(cell) for row in rows if row.is_requested for cell in row.theirs.values())
    if gross_remark := next(filter(suggests_gross_prices, remarks), None):
        doubts = StatedTerms(gross=in_text(gross_remark)).doubts
    for doubt in doubts:
        if doubt.term == "tax_percent":
            raise InputFault(refusal, doubt.reason)


def _added_titles(table: PriceTable, words: Language) -> list[str]:
    """Return the text above the table, without our workbook's title and the line with our terms below it."""
    lines = [" ".join(filter(None, cells)) for cells in table.surroundings]
    title = Text("Request for a quote").render(words)
    if title in lines:
        start = lines.index(title)
        del lines[start : start + 2]
    return [truncate_line(line, _MAX_TEXT) for line in lines]


def _unread_validities(rows: Sequence[_FileRow], on: date) -> Iterator[str]:
    """Yield the cells for the last day that name none, such as “while stocks last”."""
    for validity in dict.fromkeys(row.validity for row in rows if row.validity):
        if not find_last_days([validity], on):
            yield truncate_line(validity, _MAX_TEXT)


def _file_rows(table: PriceTable, words: Language) -> Iterator[_FileRow]:
    fields = {heading.casefold(): field for field, heading in _headings(words).items()}
    per_year = Text("{unit}/year", unit="").render(words)
    has_positions = any(fields.get(heading.casefold()) == "position" for heading in table.headings)
    for number, cells in table.cells:
        if tuple(cells) == table.headings:
            continue
        ours = dict.fromkeys(RequestRow._fields, "")
        theirs = {}
        validity = ""
        for column, cell in enumerate(cells):
            heading = table.headings[column] if column < len(table.headings) else ""
            if heading.casefold() in fields:
                ours[fields[heading.casefold()]] = str(cell).strip()
            elif str(cell).strip() and normalise_heading(heading) in PRICE_HEADINGS["valid_until"]:
                validity = f"{Text('Valid until').render(words)} {str(cell).removesuffix('T00:00:00')}"
            elif str(cell).strip():
                theirs[heading or f"({column})"] = cell
        # A supplier may say what an added row belongs to, but gives it no item number.
        lacks_position = has_positions and not ours["position"]
        is_requested = bool(ours["block"] and ours["kind"]) and not lacks_position
        yield _FileRow(number, ours, theirs, is_requested, ours["unit"].endswith(per_year), validity)


def _price_table(table: PriceTable, rows: Sequence[_FileRow], words: Language) -> PriceTable:
    """Return a quote of label, quantity and the columns that the supplier has filled in."""
    ours = _headings(words)
    filled = dict.fromkeys(heading for row in rows for heading in row.theirs)
    theirs = [heading for heading in dict.fromkeys((*table.headings, *filled)) if heading in filled]
    cells = []
    for row in rows:
        their_cells = [row.theirs.get(heading, "") for heading in theirs]
        cells.append((row.number, [row.label, row.ours["quantity"], *their_cells]))
    prices = replace(table, headings=(ours["kind"], ours["quantity"], *theirs), cells=tuple(cells))
    columns = {field: heading for field, heading in table.proposed.columns.items() if heading in theirs}
    if columns.keys().isdisjoint(MONEY_FIELDS):
        # The supplier has left our price column empty, and may have added another one.
        columns = {field: heading for field, heading in propose_columns(prices).items() if heading in theirs}
    columns |= {"text": ours["kind"], "quantity": ours["quantity"]}
    proposed = table.proposed.model_copy(update={"columns": columns})
    return with_quote_layout(replace(prices, proposed=proposed))


def _quoted_item(row: QuoteRow) -> ReturnedItem:
    price = to_cents(row.price) if row.price else None
    return ReturnedItem(row.text, row.count, price, is_optional=row.is_optional)


def _returned_item(row: _FileRow, priced: QuoteRow | None, prices: PriceTable) -> ReturnedItem:
    item = _quoted_item(priced or QuoteRow([row.label]))
    item = replace(
        item,
        price_words="" if item.price else _price_words(row, prices),
        remark=_remark(row, prices, has_price=item.price is not None),
        is_yearly=row.is_yearly,
    )
    if not row.is_requested:
        is_marked = any(map(QUOTE_PATTERNS["optional"].search, row.ours.values()))
        return replace(item, is_optional=item.is_optional or is_marked)
    per_server = parse_quantity(row.ours["per_server"]) or 0
    quantity = parse_quantity(row.ours["quantity"])
    return replace(
        item,
        name=row.name,
        position=row.ours["position"],
        block=row.ours["block"],
        per_server=per_server,
        quantity=item.quantity if quantity is None else quantity,
    )


def _price_words(row: _FileRow, prices: PriceTable) -> str:
    for field, heading in prices.proposed.columns.items():
        cell = str(row.theirs.get(heading, ""))
        is_text = parse_amount(cell) is None and any(map(str.isalnum, cell))
        if is_text and field in (*MONEY_FIELDS, "extended"):
            return truncate_line(cell, _MAX_TEXT)
    return ""


def _remark(row: _FileRow, prices: PriceTable, *, has_price: bool) -> str:
    """Return the words in the columns that are not read. One word with a digit is an article number."""
    read = prices.proposed.columns.values()
    cells = [str(cell).strip() for heading, cell in row.theirs.items() if heading not in read]
    if row.name and not row.is_requested:
        cells.append(row.ours["purpose"])
    texts = [cell for cell in cells if parse_amount(cell) is None and (" " in cell or cell.isalpha())]
    if not has_price:  # The price may stand in the wrong column.
        texts += filter(parse_amount, cells)
    return truncate_line("; ".join(texts), _MAX_TEXT)


def _unread_text(row: _FileRow, prices: PriceTable) -> str:
    """Return nothing for a sum, a tax or a discount, which the quote reader has taken into account."""
    cells = [cell for cell in (*row.ours.values(), *row.theirs.values()) if cell]
    if any(parse_amount(row.theirs.get(heading, "")) for heading in prices.proposed.columns.values()):
        return ""
    return truncate_line(" ".join(map(str, cells)), _MAX_TEXT)
