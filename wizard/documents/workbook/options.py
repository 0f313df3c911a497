"""The options sheet: options, alternatives and on-demand items, which the bill's totals exclude."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.bill import kind_words, line_words
from wizard.documents.workbook.bill import ALLOWED, HEAD, Where, write_prices
from wizard.documents.workbook.bill_columns import Bill
from wizard.documents.workbook.styles import Book, Worksheet, at
from wizard.model.offer import OfferLine
from wizard.model.text import Text

OPTION_WIDTHS = (11, 24, 52, 18, 9, 12, 12, 10, 13, 15, 15, 8, 15, 2, Bill.NUMBER.width, Bill.EAN.width)
_OPTION_ONCE, _OPTION_YEAR, _OPTION_VAT, _OPTION_CHANGE = 9, 10, 11, 12
_PERS = ((_OPTION_ONCE, Bill.ONCE), (_OPTION_YEAR, Bill.YEAR))
"""Pairs of (options column, bill column) for one-off and yearly amounts."""


def write_options(sheet: Worksheet, book: Book, where: Where) -> None:
    """Write the lines excluded from the totals, and the total with all options."""
    offer, say, source = book.source.offer, book.say, book.source
    titles = (
        Text("Item"),
        Text("Kind"),
        Text("Description"),
        Text("Part"),
        Text("Quantity"),
        Text("Unit"),
        Text("Before discount"),
        Text("Discount %"),
        Text("Unit price"),
        Text("One-off, net"),
        Text("Per year, net"),
        Text("VAT %"),
        Text("Change in total"),
    )
    figures = (
        Bill.QUANTITY,
        Bill.LIST,
        Bill.DISCOUNT,
        Bill.UNIT,
        _OPTION_ONCE,
        _OPTION_YEAR,
        _OPTION_VAT,
        _OPTION_CHANGE,
    )
    book.heads(sheet, HEAD, [say(title) for title in titles], figures)
    for one in (Bill.NUMBER, Bill.EAN):
        book.text(sheet, HEAD, one, say(one.title), book.head())
    members = [line for line in offer.lines if line.priced and not line.counted]
    row = HEAD + 1
    for line in members:
        book.text(sheet, row, Bill.POSITION, line.position)
        book.text(sheet, row, Bill.KIND, kind_words(source, line))
        book.text(sheet, row, Bill.DESCRIPTION, line_words(source, line, columns=True))
        write_prices(sheet, book, line, row)
        column = _OPTION_YEAR if line.per == "year" else _OPTION_ONCE
        if not line.in_package:
            book.formula(sheet, row, column, f"=ROUND({at(row, Bill.QUANTITY)}*{at(row, Bill.UNIT)},2)", line.net)
        if line.kind == "optional":
            book.figure(sheet, row, _OPTION_VAT, line.vat_percent)
        _write_change(sheet, book, line, row, where)
        row += 1
    if not members:
        book.text(sheet, row, Bill.DESCRIPTION, say(Text("This offer has no options.")))
        row += 1
    _write_option_sums(sheet, book, where, members, row + 1)
    sheet.print_area(0, 0, row + 4, Bill.EAN)
    sheet.protect("", ALLOWED)


def _write_change(sheet: Worksheet, book: Book, line: OfferLine, row: int, where: Where) -> None:
    """Write the change in the term total if an option or alternative is ordered."""
    if line.difference_net is None:
        return
    mine, theirs = _PERS[line.per == "year"]
    amount, rate = at(row, mine), at(row, _OPTION_VAT)
    base = next((one for one in book.source.offer.lines if one.position == line.base), None)
    alike = base is None or (
        base.counted and (base.group, base.vat_percent, base.per) == (line.group, line.vat_percent, line.per)
    )
    if book.source.offer.packaged or not alike:
        book.figure(sheet, row, _OPTION_CHANGE, line.difference_net, "#,##0.00")
        return
    if base is not None:
        amount, rate = f"({amount}-{where.cell(base.position, theirs)})", where.cell(base.position, Bill.VAT) or ""
    changed = _discounted(where, "", theirs, rate, _discounted(where, line.group, theirs, rate, amount))
    times = f"*{where.years}" if line.per == "year" else ""
    book.formula(sheet, row, _OPTION_CHANGE, f"={changed}{times}", line.difference_net)


def _discounted(where: Where, group: str, column: int, rate: str, amount: str) -> str:
    """Return the formula for an added amount net of the group or offer discount, rounded as on the bill."""
    percent = where.areas[group][2]
    if percent is None:
        return amount
    before = where.counted(group, column, rate)
    return f"({amount}-ROUND(({before}+{amount})*{percent}/100,2)+ROUND({before}*{percent}/100,2))"


def _with_options(years: int | Decimal) -> Text:
    return Text("Total over {years:year|years} with all options, net", years=years)


def _option_sum(where: Where, members: Sequence[OfferLine], mine: int, theirs: int) -> str:
    """Return the formula for all options after discounts, rounded by VAT rate and group as on the bill."""
    rows = {HEAD + 1 + number: line for number, line in enumerate(members)}
    first = {(line.vat_percent, line.group): row for row, line in reversed(rows.items()) if line.kind == "optional"}

    def of_heading(group: str, rate: str) -> str:
        here = [row for row, line in rows.items() if line.group == group]
        sums, rates = (
            f"{at(here[0], column, True, True)}:{at(here[-1], column, True, True)}" for column in (mine, _OPTION_VAT)
        )
        return _discounted(where, group, theirs, rate, f"SUMIFS({sums},{rates},{rate})")

    sums = []
    for percent in sorted({percent for percent, _ in first}):
        groups = {group: row for (one, group), row in first.items() if one == percent}
        rate = at(min(groups.values()), _OPTION_VAT)
        amount = "+".join(of_heading(group, rate) for group in groups)
        sums.append(_discounted(where, "", theirs, rate, f"({amount})"))
    return "+".join(sums) or "0"


def _write_option_sums(sheet: Worksheet, book: Book, where: Where, members: Sequence[OfferLine], row: int) -> None:
    offer, say = book.source.offer, book.say
    label = book.format(bold=True, indent=1, align="left")
    cells = []
    titles = Text("Options, one-off, net"), Text("Options, per year, net")
    values = offer.optional_once_net, offer.optional_per_year_net
    for text, value, (mine, theirs) in zip(titles, values, _PERS, strict=True):
        book.text(sheet, row, Bill.DESCRIPTION, say(text), label)
        added = value if offer.packaged else _option_sum(where, members, mine, theirs)
        book.formula(sheet, row, _OPTION_ONCE, f"={added}", value, bold=True)
        cells.append(at(row, _OPTION_ONCE))
        row += 1
    book.live_words(sheet, row, Bill.DESCRIPTION, _with_options, [(where.years, offer.years)], label)
    formula = f"={where.total}+{cells[0]}+{cells[1]}*{where.years}"
    strong = {"bold": True, "top": 1, "bg_color": PALETTE["accent-soft"]}
    book.formula(sheet, row, _OPTION_ONCE, formula, offer.with_options_net, **strong)
