"""The internal costing sheet: cost, margin and markup per bill line. Customer workbooks never contain it."""

from __future__ import annotations

from decimal import Decimal

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.workbook.bill import Where
from wizard.documents.workbook.bill_columns import Bill
from wizard.documents.workbook.styles import INPUT, NUMBER, Book, Worksheet, at
from wizard.model.money import ZERO
from wizard.model.offer import Costing, LineCost
from wizard.model.text import Text

_POSITION, _TEXT, _QUANTITY, _LIST, _PURCHASE, _SELLING, _COST, _NET, _MARGIN, _SHARE, _MARKUP, _PER = range(12)
_WIDTHS = (11, 52, 9, 13, 14, 14, 15, 15, 15, 12, 12, 10)
_HEAD = 2


def write_costing(book: Book, where: Where) -> None:
    """Write the costing sheet, in the internal view only."""
    costing = book.source.offer.costing
    if costing is None or not book.source.internal:
        return
    sheet = book.sheet(Text("Internal costing"), _WIDTHS)
    titles = (
        Text("Item"),
        Text("Description"),
        Text("Quantity"),
        Text("List price"),
        Text("Purchase price"),
        Text("Selling price"),
        Text("Cost, net"),
        Text("Revenue, net"),
        Text("Margin"),
        Text("Margin in %"),
        Text("Markup in %"),
        Text("Unit"),
    )
    book.heads(sheet, _HEAD, [book.say(title) for title in titles], range(_QUANTITY, _PER))
    for row, line in enumerate(costing.lines, start=_HEAD + 1):
        _write_line(sheet, book, line, row, where)
    row = _HEAD + len(costing.lines) + 2
    strong = {"bold": True, "top": 1, "bg_color": PALETTE["accent-soft"]}
    book.text(sheet, row, _TEXT, book.say(Text("after all discounts")), book.format(bold=True, indent=1, align="left"))
    times = [f"*{where.years}" if line.per == "year" else "" for line in costing.lines]
    counted = [(line, _HEAD + 1 + n, times[n]) for n, line in enumerate(costing.lines) if line.counted]
    cost = "+".join(f"{at(row_, _COST)}{each}" for line, row_, each in counted if line.cost_net is not None) or "0"
    paid = [(line, f"{at(row_, _NET)}{each}{_left(book, line, where)}") for line, row_, each in counted]
    share = "+".join(amount for line, amount in paid if line.cost_net is not None) or "0"
    before = "+".join(amount for _, amount in paid) or "0"
    book.formula(sheet, row, _COST, f"={cost}", costing.cost_net, **strong)
    net = f"=IF(({before})=0,0,ROUND(({share})*{where.total}/({before}),2))"
    book.formula(sheet, row, _NET, net, costing.net, **strong)
    book.formula(sheet, row, _MARGIN, f"={at(row, _NET)}-{at(row, _COST)}", costing.margin_net, **strong)
    if costing.margin_percent is not None:
        book.formula(sheet, row, _SHARE, _percent(at(row, _MARGIN), at(row, _NET)), costing.margin_percent)
    _write_remarks(sheet, book, costing, row + 2)


def _left(book: Book, line: LineCost, where: Where) -> str:
    """Return the formula factor for a line's group discount; the offer discount affects all lines equally."""
    group = next(one.key for one in book.source.offer.groups if line.position.startswith(f"{one.number}."))
    percent = where.areas[group][2]
    return "" if percent is None else f"*(100-{percent})/100"


def _write_line(sheet: Worksheet, book: Book, line: LineCost, row: int, where: Where) -> None:
    say = book.source.voice.say
    book.text(sheet, row, _POSITION, line.position)
    book.text(sheet, row, _TEXT, say(line.text))
    book.figure(sheet, row, _LIST, line.list_net, "#,##0.00")
    book.figure(sheet, row, _PURCHASE, line.purchase_net, "#,##0.00", **INPUT)
    live: tuple[tuple[int, int, Decimal, str], ...] = (
        (_QUANTITY, Bill.QUANTITY, line.quantity, NUMBER),
        (_SELLING, Bill.UNIT, line.unit_net, "#,##0.00"),
    )
    for column, there, value, number in live:
        cell = where.cell(line.position, there) if line.counted else None
        if cell is None:
            book.figure(sheet, row, column, value, number, **INPUT)
        else:
            book.formula(sheet, row, column, f"={cell}", value, num_format=number)
    net = f"=ROUND({at(row, _QUANTITY)}*{at(row, _SELLING)},2)"
    book.formula(sheet, row, _NET, net, line.net)
    book.text(sheet, row, _PER, say(Text("year") if line.per == "year" else Text("one-off")))
    if line.cost_net is None:
        return
    book.formula(sheet, row, _COST, f"=ROUND({at(row, _QUANTITY)}*{at(row, _PURCHASE)},2)", line.cost_net)
    book.formula(sheet, row, _MARGIN, f"={at(row, _NET)}-{at(row, _COST)}", line.margin_net or ZERO)
    for column, base, percent in ((_SHARE, _NET, line.margin_percent), (_MARKUP, _COST, line.markup_percent)):
        if percent is not None:
            book.formula(sheet, row, column, _percent(at(row, _MARGIN), at(row, base)), percent)


def _percent(part: str, whole: str) -> str:
    return f"=IF({whole}=0,0,ROUND({part}*100/{whole},2))"


def _write_remarks(sheet: Worksheet, book: Book, costing: Costing, row: int) -> None:
    """Write the remarks to review before the offer is sent."""
    style = book.format(text_wrap=True, indent=1, align="left")
    if costing.unknown:
        words = Text("Items without a known purchase price: {n}", n=costing.unknown)
        book.text(sheet, row, _TEXT, book.say(words), style)
        row += 1
    for remark in book.source.offer.remarks:
        book.text(sheet, row, _TEXT, book.say(remark.text), style)
        row += 1
    sheet.print_area(0, 0, row, _PER)
