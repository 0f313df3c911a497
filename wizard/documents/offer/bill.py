"""The printed bill of materials: lines by group, and a separate table of lines excluded from the totals.

To add a column, add an entry to ``_BILL_COLUMNS`` and a cell with the same key where the rows are built.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from decimal import Decimal

from wizard.documents.blocks import Block, Cell, Column, Heading, Paragraph, Row, Table, cut, group_anchor, price_anchor
from wizard.documents.offer.source import Source
from wizard.documents.package import TITLE
from wizard.documents.words import NAME, NARROW
from wizard.model.article import ACCESSORIES
from wizard.model.commercial import KEPT
from wizard.model.money import ZERO
from wizard.model.names import POSITION_KINDS, SHORT_KINDS, UNITS_OF_SALE
from wizard.model.offer import PACKAGE, BillGroup, Discount, OfferLine
from wizard.model.text import Text

_TEXT = 600
_Columns = dict[str, tuple[Text, Column]]
_BILL: _Columns = {
    "position": (Text("Item"), Column("")),
    "description": (Text("Description"), Column("", weight=3)),
    "quantity": (Text("Quantity"), Column("", "number")),
    "unit": (Text("Unit"), Column("")),
    "each": (Text("Unit price"), Column("", "money")),
    "net": (Text("Net"), Column("", "money")),
}
_PACKAGE: _Columns = {name: column for name, column in _BILL.items() if column[1].kind != "money"}
_OPTIONS: _Columns = {**_BILL, "changes": (Text("Change in total"), Column("", "money"))}


def _titled(columns: _Columns, source: Source) -> tuple[Column, ...]:
    return tuple(replace(column, title=source.voice.say(title)) for title, column in columns.values())


def _cells(columns: _Columns, known: Mapping[str, Cell]) -> tuple[Cell, ...]:
    """Return the cells in column order, leaving missing ones empty."""
    return tuple(known.get(name, "") for name in columns)


def _links(columns: _Columns, **known: str) -> tuple[str | None, ...]:
    return tuple(known.get(name) for name in columns)


def bill_table(source: Source) -> Table:
    """Return the table of all bill lines by group, with each group's discounts and subtotals."""
    say = source.voice.say
    rows: list[Row] = []
    for group in (group for group in source.offer.groups if group.key != PACKAGE):
        title = " · ".join(filter(None, (group_title(source, group), source.shared_support.get(group.key))))
        rows.append(Row(_cells(_BILL, {"position": title}), "group", group_anchor(group.key)))
        rows += _line_rows(source, group)
        rows += discount_rows(source, group.discounts)
        sums = (
            (group.once_net, Text("Subtotal {number}, one-off", number=group.number)),
            (group.per_year_net, Text("Subtotal {number}, per year", number=group.number)),
        )
        rows += [
            Row(_cells(_BILL, {"description": say(text), "net": amount}), "subtotal") for amount, text in sums if amount
        ]
    if source.offer.packaged:
        bare = (replace(row, cells=row.cells[: len(_PACKAGE)], links=(), adds=()) for row in rows)
        return Table(_titled(_PACKAGE, source), tuple(bare))
    carried = say(Text("Carried forward, one-off")), say(Text("Carried forward, per year"))
    return Table(_titled(_BILL, source), tuple(rows), carry_labels=carried, carry_column=list(_BILL).index("net"))


def _line_rows(source: Source, group: BillGroup) -> Iterator[Row]:
    """Yield a row with a note for each line of a group, omitting a reason that repeats the previous one."""
    above = ""
    for line in group.lines:
        if line.priced and not line.counted:
            kind = source.voice.say(Text("{kind}: not included in the total, see below", kind=kind_words(source, line)))
            yield replace(_line_row(source, line), note=kind)
            continue
        # A machine's reason identifies it, so even the short edition shows it.
        wanted = line.priced and (source.edition != "short" or line.article.machine)
        because = source.sentence(line.because) if wanted else ""
        said = (*_details(source, line), "" if because == above else because)
        yield replace(_line_row(source, line), note=_in_a_row(said))
        above = because or above


def _line_row(source: Source, line: OfferLine) -> Row:
    known: dict[str, Cell] = {"position": line.position, "description": _name(source, line)}
    if line.kind == "subtotal" and not line.dropped:
        return Row(_cells(_BILL, {**known, "net": line.net}), "subtotal")
    if not line.priced:
        return Row(_cells(_BILL, known))
    known |= {
        "quantity": line.quantity,
        "unit": unit_words(source, line),
        "each": line.unit_net,
        "net": line.net if line.counted else source.voice.name(SHORT_KINDS, line.kind),
    }
    if not line.quoted:
        return Row(_cells(_BILL, known | _on_request(source, line)))
    adds = _adds(line.net if line.counted else ZERO, line.per)
    return Row(_cells(_BILL, known), links=_links(_BILL, each=price_anchor(line.position)), adds=adds)


def _on_request(source: Source, line: OfferLine) -> dict[str, Cell]:
    """Return the cells that replace the amounts of on-request, packaged and retained items."""
    if line.in_package or line.group == KEPT:
        return {"each": "", "net": ""}
    return {"each": source.voice.say(Text("on request")), "net": None, "changes": None} if line.on_request else {}


def _adds(amount: Decimal, per: str) -> tuple[Decimal, Decimal]:
    """Return a row's contribution to the one-off and yearly carry-over sums."""
    return (amount, ZERO) if per == "once" else (ZERO, amount)


def discount_rows(source: Source, discounts: Iterable[Discount]) -> Iterator[Row]:
    """Yield rows for discounts on a sum, separately for one-off and yearly amounts."""
    for one in discounts:
        for amount, per in ((one.once_net, "once"), (one.per_year_net, "year")):
            if amount:
                words = discount_words(source, one, per)
                yield Row(_cells(_BILL, {"description": words, "net": -amount}), adds=_adds(-amount, per))


def discount_words(source: Source, one: Discount, per: str) -> str:
    """Return the label of a discount on a sum, with its VAT rate if the offer has several rates."""
    say = source.voice.say
    text = Text("Discount of {percent:number} %", percent=one.percent)
    if per == "once":
        text = Text("Discount of {percent:number} %, one-off", percent=one.percent)
    if per == "year":
        text = Text("Discount of {percent:number} %, per year", percent=one.percent)
    if not source.several_rates:
        return say(text)
    return say(Text("{text} (VAT {vat:number} %)", text=text, vat=one.vat_percent))


def options(source: Source) -> Iterable[Block]:
    """Yield the lines excluded from the totals, each with its effect on the total."""
    say = source.voice.say
    members = [line for line in source.offer.lines if line.priced and not line.counted]
    if not members:
        return
    yield Heading(2, say(Text("Options and alternatives")), "options")
    rows = tuple(
        Row(
            _cells(
                _OPTIONS,
                {
                    "position": line.position,
                    "description": _name(source, line),
                    "quantity": line.quantity,
                    "unit": unit_words(source, line),
                    "each": line.unit_net,
                    "net": line.net,
                    "changes": "" if line.difference_net is None else line.difference_net,
                    **_on_request(source, line),
                },
            ),
            links=() if line.in_package else _links(_OPTIONS, each=price_anchor(line.position)),
            note=_in_a_row((kind_words(source, line), *_details(source, line))),
        )
        for line in members
    )
    yield Table(_titled(_OPTIONS, source), rows)
    if any(line.difference_net not in (None, line.net) for line in members):
        yield Paragraph(say(Text("The change in total covers the full term, after all discounts.")), "small")


def line_words(source: Source, line: OfferLine, *, columns: bool = False) -> str:
    """Describe a bill line: its text with price marks, note, discount and support.

    With ``columns``, part numbers, discount and VAT are omitted because they have their own columns.
    """
    instead = kind_words(source, line) if line.kind == "alternative" and line.base else ""
    return _in_a_row((_name(source, line), instead, *_details(source, line, columns=columns)))


def _in_a_row(parts: Iterable[str]) -> str:
    return " · ".join(filter(None, parts))


def _name(source: Source, line: OfferLine) -> str:
    name = f"{cut(source.sentence(line.text), 160)}{NARROW}{source.marks(line)}".rstrip(NARROW)
    return _in_a_row((name, source.voice.say(Text("(no longer offered)")) if line.dropped else ""))


def _details(source: Source, line: OfferLine, *, columns: bool = False) -> Iterator[str]:
    say = source.voice.say
    if not columns:
        yield from number_words(source, line)
    if line.discount_percent is not None and line.list_net is not None and not columns:
        text = Text("List price {price:money}, discount {percent:number} %")
        yield say(text.filled(price=line.list_net, percent=line.discount_percent))
    if line.priced and line.vat_percent != source.usual_rate and not (columns and line.counted):
        yield say(Text("VAT {percent:number} %", percent=line.vat_percent))
    yield from article_words(source, line)
    if not source.shared_support.get(line.group):
        yield from source.support_words(line)
    yield cut(line.note, _TEXT)


def open_words(source: Source) -> Iterator[str]:
    """Yield a notice if a budget indication leaves accessories or warranty unspecified."""
    machines = (line for line in source.offer.lines if line.counted and line.article.machine)
    unsaid = any(line.article.lacks or not (line.article.warranty or line.support) for line in machines)
    if unsaid and source.offer.mode == "indication":
        yield source.voice.say(
            Text(
                "Unless listed in an item, power supplies, cords, rails, heat sinks, management licences and warranty "
                "will be specified in the binding offer and may cost extra."
            )
        )


def number_words(source: Source, line: OfferLine) -> Iterator[str]:
    """Yield the manufacturer part number and EAN of a bill line."""
    if line.article.number:
        yield source.voice.say(Text("Mfr. no. {number}", number=cut(line.article.number, NAME)))
    if line.article.ean:
        yield f"EAN\u00a0{line.article.ean}"


def article_words(source: Source, line: OfferLine) -> Iterator[str]:
    """Yield a bill line's included accessories and its warranty or response time."""
    say, article = source.voice.say, line.article
    if article.includes:
        yield say(Text("Included: {things}", things=", ".join(say(ACCESSORIES[one]) for one in article.includes)))
    if article.promise is not None:
        yield source.sentence(article.promise)


def unit_words(source: Source, line: OfferLine) -> str:
    """Return the unit of sale, marked as yearly for a recurring line."""
    unit = source.voice.name(UNITS_OF_SALE, line.unit)
    if line.per == "once" or line.unit == "year":
        return unit
    return source.voice.say(Text("{unit}/year", unit=unit))


def kind_words(source: Source, line: OfferLine) -> str:
    """Return the kind of a bill line and, for an alternative, the line it replaces."""
    kind = source.voice.name(POSITION_KINDS, line.kind)
    if line.kind == "alternative" and line.base:
        return source.voice.say(Text("{kind} to {base}", kind=kind, base=line.base))
    return kind


def group_title(source: Source, group: BillGroup) -> str:
    """Return a bill group's number and title."""
    return f"{group.number}  {cut(group.title, NAME) or usual_heading(source, group)}"


def usual_heading(source: Source, group: BillGroup) -> str:
    """Return the title of a bill group that has no custom title."""
    return source.voice.say(TITLE) if group.key == PACKAGE else source.group_title(group.key)
