"""The bill sheet: quantities times prices, discounts, totals and VAT, all as formulas.

Only lines that count towards the totals have amounts in the total columns. Options, alternatives and on-demand lines
have theirs on the options sheet, so that no sum includes them by mistake.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from functools import partial

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.bill import group_title, kind_words, line_words, unit_words
from wizard.documents.offer.price import counting_words, mark_words, tax_words
from wizard.documents.workbook.bill_columns import Bill
from wizard.documents.workbook.styles import INPUT, NUMBER, Book, Follow, Format, Worksheet, at
from wizard.model.money import ZERO
from wizard.model.offer import PACKAGE, BillGroup, Discount, OfferLine
from wizard.model.text import Text

HEAD = 2
ALLOWED = {"format_columns": True, "format_rows": True, "sort": True, "autofilter": True}
"""Actions allowed on a protected sheet. Protection only prevents accidental overwriting of formulas."""


Area = tuple[int, int, str | None]
"""First row, last row and the formula for the discount percentage on those rows."""


@dataclass(frozen=True)
class Where:
    """References to the bill's cells for formulas on other sheets, without a leading ``=``."""

    sums: tuple[tuple[BillGroup, str, str], ...]
    """Each group with the cells of its one-off and yearly subtotals."""
    once: str
    per_year: str
    years: str
    total: str
    vat: str
    gross: str
    discounts: tuple[tuple[Discount, int], ...] = ()
    """Each offer-level discount with its row."""
    lines: Mapping[str, int] = field(default_factory=dict)
    """The row of each bill line, by position number."""
    sheet: str = ""
    """The quoted sheet name."""
    areas: Mapping[str, Area] = field(default_factory=dict)
    """The rows that each group's discount applies to; the key ``""`` is for the offer-level discount."""

    def cell(self, position: str, column: int) -> str | None:
        """Return a reference to a bill line's cell, or ``None`` if the line is not on the sheet."""
        row = self.lines.get(position)
        return None if row is None else self.at(row, column)

    def counted(self, group: str, column: int, rate: str) -> str:
        """Return a formula that sums a column at one VAT rate, for one group or for all."""
        if group not in self.areas:
            return "0"
        first, last, _ = self.areas[group]
        area, rates = (f"{self.at(first, each)}:{at(last, each, True, True)}" for each in (column, Bill.VAT))
        return f"SUMIFS({area},{rates},{rate})"

    def at(self, row: int, column: int) -> str:
        """Return a sheet-qualified absolute reference to a cell of the bill."""
        return f"{self.sheet}!{at(row, column, True, True)}"


def rate_name(number: int) -> str:
    """Return the defined name of a VAT rate's cell; ``number`` counts from 1."""
    return f"VAT_rate_{number}"


@dataclass
class _Rows:
    """Row numbers collected while the bill is written."""

    next: int
    sums: list[tuple[BillGroup, int]]
    """Each group with the row of its subtotal."""
    first: int
    """The first row of the bill's body, for sums over whole columns."""
    rates: dict[Decimal, str]
    """The defined name of each VAT rate's cell."""
    lines: dict[str, int] = field(default_factory=dict)
    """The row of each bill line, by position number."""
    areas: dict[str, Area] = field(default_factory=dict)


def write_bill(sheet: Worksheet, book: Book) -> Where:
    """Write the bill and return references to its cells."""
    source = book.source
    words = (
        book.say(Text("All prices in {currency}, net of VAT.", currency=source.offer.currency)),
        *counting_words(source, columns=True),
    )
    book.text(sheet, 1, 0, " ".join(words), book.format())
    book.heads(sheet, HEAD, [book.say(one.title) for one in Bill], [one for one in Bill if one.figures])
    rates = {
        vat.percent: rate_name(number)
        for number, vat in enumerate(source.offer.vat_lines, start=1)
        if vat.percent is not None
    }
    rows = _Rows(HEAD + 1, [], HEAD + 1, rates)
    for group in source.offer.groups:
        _write_group(sheet, book, group, rows)
    where = _write_totals(sheet, book, rows)
    last = _write_marks(sheet, book, rows.next + 1)
    sheet.print_area(0, 0, last, max(Bill))
    sheet.protect("", ALLOWED)
    return where


def _write_group(sheet: Worksheet, book: Book, group: BillGroup, rows: _Rows) -> None:
    """Write a group's title, lines, discounts and subtotal."""
    band = book.format(bold=True, font_color=PALETTE["accent"], bg_color=PALETTE["accent-soft"], indent=1, align="left")
    _band(sheet, rows.next, band)
    book.text(sheet, rows.next, Bill.POSITION, group_title(book.source, group), band)
    first = rows.next + 1
    since = {"once": first, "year": first}
    for offset, line in enumerate(group.lines):
        row = first + offset
        _write_line(sheet, book, line, row, since[line.per], rows.rates)
        rows.lines[line.position] = row
        if line.kind == "subtotal" and not line.dropped:
            since[line.per] = row + 1
    last = first + len(group.lines) - 1
    rows.areas[group.key] = (first, last, _percent(sheet, book, group.key, last + 1 if group.discounts else None))
    for offset, one in enumerate(group.discounts, start=1):
        _write_discount(sheet, book, one, last + offset, (first, last, last + 1), rows.rates)
    row = last + len(group.discounts) + 1
    if book.source.offer.packaged and group.key != PACKAGE:
        rows.next = row
        return
    strong = {"bold": True, "top": 1}
    _band(sheet, row, book.format(**strong))
    label = book.format(**strong, indent=1, align="left")
    book.text(sheet, row, Bill.DESCRIPTION, book.say(Text("Subtotal {number}", number=group.number)), label)
    for column, value in ((Bill.ONCE, group.once_net), (Bill.YEAR, group.per_year_net)):
        book.formula(sheet, row, column, f"={_counted_sum(first, row - 1, column)}", value, **strong)
    rows.sums.append((group, row))
    rows.next = row + 1


def _percent(sheet: Worksheet, book: Book, group: str, row: int | None) -> str | None:
    """Return the cell of a group's or the offer's discount, or its value if it applies only to options."""
    if row is not None:
        return f"{book.quoted(sheet)}!{at(row, Bill.DISCOUNT, True, True)}"
    terms = book.source.offer.project.offer
    said = (
        terms.discount_percent
        if not group
        else next((one.discount_percent for one in terms.groups if one.group == group), None)
    )
    return str(said) if said else None


def _counted_sum(first: int, last: int, column: int, rate: str = '">=0"') -> str:
    """Return a formula that sums the rows with a VAT rate: lines and discounts, but not subtotals."""
    area = f"{at(first, column, True, True)}:{at(last, column, True, True)}"
    return f"SUMIFS({area},{at(first, Bill.VAT, True, True)}:{at(last, Bill.VAT, True, True)},{rate})"


def _among(top: int, row: int) -> str:
    """Return a formula that counts the rows above, starting at ``top``, with this row's VAT rate."""
    return f"COUNTIF({at(top, Bill.VAT, True, True)}:{at(row - 1, Bill.VAT, True, True)},{at(row, Bill.VAT)})"


def _band(sheet: Worksheet, row: int, style: object) -> None:
    for column in Bill:
        sheet.write_blank(row, column, None, style)


def _write_line(
    sheet: Worksheet, book: Book, line: OfferLine, row: int, since: int, rates: Mapping[Decimal, str]
) -> None:
    source = book.source
    book.text(sheet, row, Bill.POSITION, line.position)
    book.text(sheet, row, Bill.KIND, "" if line.kind == "normal" else kind_words(source, line))
    book.text(sheet, row, Bill.DESCRIPTION, line_words(source, line, columns=True))
    if line.kind == "subtotal" and not line.dropped:
        column = Bill.YEAR if line.per == "year" else Bill.ONCE
        formula = f"={_counted_sum(since, row - 1, column)}" if row > since else "=0"
        book.formula(sheet, row, column, formula, line.net, italic=True)
    if line.priced:
        write_prices(sheet, book, line, row)
        if line.counted and not line.in_package:
            column = Bill.YEAR if line.per == "year" else Bill.ONCE
            product = f"=ROUND({at(row, Bill.QUANTITY)}*{at(row, Bill.UNIT)},2)"
            book.formula(sheet, row, column, product, line.net)
            _write_rate(sheet, book, row, line.vat_percent, rates)
    grey = book.format(text_wrap=True, font_color=PALETTE["quiet"], indent=1, align="left")
    book.text(sheet, row, Bill.BECAUSE, source.voice.say(line.because), grey)
    book.text(sheet, row, Bill.MARK, source.marks(line))


def _write_rate(sheet: Worksheet, book: Book, row: int, percent: Decimal, rates: Mapping[Decimal, str]) -> None:
    """Write a row's VAT rate as a reference to the editable rate below the bill."""
    if percent in rates:
        book.formula(sheet, row, Bill.VAT, f"={rates[percent]}", percent, num_format=NUMBER)
    else:
        book.figure(sheet, row, Bill.VAT, percent, NUMBER)


def write_prices(sheet: Worksheet, book: Book, line: OfferLine, row: int) -> None:
    """Write a line's part, quantity and unit prices in the columns shared by bill and options."""
    book.text(sheet, row, Bill.PART, line.part)
    book.text(sheet, row, Bill.NUMBER, line.article.number)
    book.text(sheet, row, Bill.EAN, line.article.ean)
    book.figure(sheet, row, Bill.QUANTITY, line.quantity, NUMBER, **({} if line.in_package else INPUT))
    book.text(sheet, row, Bill.UNIT_WORD, unit_words(book.source, line))
    if line.in_package:
        return
    before = line.unit_net if line.list_net is None else line.list_net
    book.figure(sheet, row, Bill.LIST, before, "#,##0.00")
    book.figure(sheet, row, Bill.DISCOUNT, line.discount_percent or ZERO, NUMBER, **INPUT)
    formula = f"=ROUND({at(row, Bill.LIST)}*(100-{at(row, Bill.DISCOUNT)})/100,2)"
    book.formula(sheet, row, Bill.UNIT, formula, line.unit_net)


def _discount(percent: int | Decimal) -> Text:
    return Text("Discount of {percent:number} %", percent=percent)


def _write_discount(
    sheet: Worksheet, book: Book, one: Discount, row: int, rows: tuple[int, int, int], rates: Mapping[Decimal, str]
) -> None:
    """Write the discount for one VAT rate; ``rows`` is (first line, last line, first discount).

    If the user makes two rates equal, the first discount covers the lines of both.
    """
    first, last, top = rows
    book.figure(sheet, row, Bill.DISCOUNT, one.percent, NUMBER, **INPUT)
    percent = at(row, Bill.DISCOUNT)
    book.live_words(sheet, row, Bill.DESCRIPTION, _discount, [(percent, one.percent)])
    _write_rate(sheet, book, row, one.vat_percent, rates)
    for column, value in ((Bill.ONCE, one.once_net), (Bill.YEAR, one.per_year_net)):
        formula = f"-ROUND({_counted_sum(first, last, column, at(row, Bill.VAT))}*{percent}/100,2)"
        if row > top:
            formula = f"IF({_among(top, row)}>0,0,{formula})"
        book.formula(sheet, row, column, f"={formula}", -value)


def _write_totals(sheet: Worksheet, book: Book, rows: _Rows) -> Where:
    """Write and name the offer discount, one-off and yearly totals, term, net total, VAT and gross total."""
    offer, say = book.source.offer, book.say
    last = max(rows.next - 1, rows.first)
    discount_rows = range(rows.next, rows.next + len(offer.discounts))
    for one, row in zip(offer.discounts, discount_rows, strict=True):
        _write_discount(sheet, book, one, row, (rows.first, last, discount_rows.start), rows.rates)
    rows.areas[""] = (rows.first, last, _percent(sheet, book, "", rows.next if offer.discounts else None))
    rows.next += len(offer.discounts)
    end = max(rows.next - 1, rows.first)
    sums = _Sums(sheet, book, rows.next + 1)
    once = sums.add(Text("One-off, net"), _counted_sum(rows.first, end, Bill.ONCE), offer.once_net)
    year = sums.add(Text("Per year, net"), _counted_sum(rows.first, end, Bill.YEAR), offer.per_year_net)
    years = at(sums.row, Bill.ONCE)
    book.text(sheet, sums.row, Bill.DESCRIPTION, say(Text("Years")), sums.label)
    book.figure(sheet, sums.row, Bill.ONCE, offer.years, "#,##0", **INPUT)
    sums.row += 1
    follows = (years, offer.years)
    total = sums.add_live(total_net, follows, f"{once}+{year}*{years}", offer.total_net, strong=True)
    taxes = list(_write_taxes(sums, rows, end, years))
    tax = sums.add(Text("VAT"), "+".join(taxes) or "0", offer.vat.vat)
    gross = sums.add_live(total_gross, follows, f"{total}+{tax}", offer.vat.gross, strong=True)
    rows.next = sums.row
    cells = {"once": once, "year": year, "years": years, "total": total, "vat": tax, "gross": gross}
    return _name_cells(sheet, book, cells, rows, discount_rows)


def total_net(years: int | Decimal) -> Text:
    return Text("Total over {years:year|years}, net", years=years)


def total_gross(years: int | Decimal) -> Text:
    return Text("Total over {years:year|years}, gross", years=years)


def _tax(country: str, percent: int | Decimal) -> Text:
    return Text("VAT {percent} % ({country})", percent=percent, country=country)


def _write_taxes(sums: _Sums, rows: _Rows, end: int, years: str) -> Iterator[str]:
    """Write each editable VAT rate and its amount; rates that are made equal are not counted twice."""
    sheet, book = sums.sheet, sums.book
    top = sums.row
    for number, vat in enumerate(book.source.offer.vat_lines, start=1):
        rate = at(sums.row, Bill.VAT)
        book.figure(sheet, sums.row, Bill.VAT, vat.percent, NUMBER, **INPUT)
        book.name(sheet, rate_name(number), sums.row, Bill.VAT)
        once, year = (_counted_sum(rows.first, end, column, rate) for column in (Bill.ONCE, Bill.YEAR))
        net = f"({once}+{year}*{years})"
        formula = f"ROUND({net}*{rate}/100,2)"
        if sums.row > top:
            formula = f"IF({_among(top, sums.row)}>0,0,{formula})"
        words = partial(_tax, vat.country)
        yield sums.add_live(words, (rate, vat.percent or ZERO), formula, vat.vat)


class _Sums:
    """Writes the rows below the bill, each with a label and a formula."""

    def __init__(self, sheet: Worksheet, book: Book, row: int) -> None:
        self.sheet, self.book, self.row = sheet, book, row
        self.label = book.format(indent=1, align="left")

    def add(self, words: Text, formula: str, value: Decimal, *, strong: bool = False) -> str:
        """Write a total and return its cell."""
        self.book.text(self.sheet, self.row, Bill.DESCRIPTION, self.book.say(words), self._label(strong=strong))
        return self._sum(formula, value, strong=strong)

    def add_live(
        self,
        words: Callable[[int | Decimal], Text],
        follows: Follow,
        formula: str,
        value: Decimal,
        *,
        strong: bool = False,
    ) -> str:
        """Write a total whose label includes another cell's value, and return the total's cell."""
        self.book.live_words(self.sheet, self.row, Bill.DESCRIPTION, words, [follows], self._label(strong=strong))
        return self._sum(formula, value, strong=strong)

    def _label(self, *, strong: bool) -> Format:
        return self.book.format(bold=True, indent=1, align="left") if strong else self.label

    def _sum(self, formula: str, value: Decimal, *, strong: bool) -> str:
        style = {"bold": True, "top": 1, "bg_color": PALETTE["accent-soft"]} if strong else {}
        self.book.formula(self.sheet, self.row, Bill.ONCE, f"={formula}", value, **style)
        self.row += 1
        return str(at(self.row - 1, Bill.ONCE))


_NAMES = {
    "once": "Once_net",
    "year": "Per_year_net",
    "years": "Years",
    "total": "Total_net",
    "vat": "VAT",
    "gross": "Total_gross",
}


def _name_cells(
    sheet: Worksheet, book: Book, cells: dict[str, str], rows: _Rows, discount_rows: Iterable[int]
) -> Where:
    name = book.quoted(sheet)

    def fixed(row: int, column: int) -> str:
        return f"{name}!{at(row, column, True, True)}"

    for key, defined in _NAMES.items():
        address = cells[key]
        column = address.rstrip("0123456789")
        book.file.define_name(defined, f"={name}!${column}${address[len(column) :]}")
    sums = tuple((group, fixed(row, Bill.ONCE), fixed(row, Bill.YEAR)) for group, row in rows.sums)
    discounts = tuple((one, row) for one, row in zip(book.source.offer.discounts, discount_rows, strict=True))
    return Where(
        sums,
        once=_NAMES["once"],
        per_year=_NAMES["year"],
        years=_NAMES["years"],
        total=_NAMES["total"],
        vat=_NAMES["vat"],
        gross=_NAMES["gross"],
        discounts=discounts,
        lines=rows.lines,
        sheet=name,
        areas=rows.areas,
    )


def _write_marks(sheet: Worksheet, book: Book, row: int) -> int:
    for words in (*tax_words(book.source), *mark_words(book.source)):
        book.text(sheet, row, Bill.DESCRIPTION, words, book.format(text_wrap=True, font_color=PALETTE["quiet"]))
        row += 1
    return row
