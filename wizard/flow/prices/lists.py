"""Apply a supplier's price list to a catalogue row by row, and report the rows that could not be used."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal
from operator import itemgetter
from pathlib import Path
from typing import Literal

from wizard.flow.prices.articles import article_fields, folded, is_another
from wizard.model.catalogue import Catalogue, Part, Price
from wizard.model.mappings import PriceMapping
from wizard.model.money import to_cents
from wizard.model.price_list import PriceList, PriceReport, PriceRow, ProblemKind, RowProblem, TakenPrice
from wizard.model.text import Language, Text

VALID_DAYS = 30
_CENT = Decimal("0.01")


@dataclass
class _Taking:
    """The state of a price list import."""

    catalogue: Catalogue
    prices: PriceList
    on: date
    taken: dict[str, Price] = field(default_factory=dict)
    articles: dict[str, dict[str, object]] = field(default_factory=dict)
    rows: list[TakenPrice] = field(default_factory=list)
    problems: list[RowProblem] = field(default_factory=list)

    def problem(self, row: PriceRow, kind: ProblemKind, text: Text, *, taken: bool = False) -> None:
        """Record a problem with a row."""
        self.problems.append(RowProblem(row.number, row.part, kind, text, taken))


def take_price_list(
    path: Path, catalogue: Catalogue, on: date, known: Sequence[PriceMapping] = (), given: PriceMapping | None = None
) -> tuple[Catalogue, PriceReport, PriceMapping]:
    """Read a price list and apply it to a catalogue.

    Parameters
    ----------
    path
        A workbook or a CSV file.
    catalogue
        The catalogue to update.
    on
        Date of the import, used for prices that have no date in the list.
    known, given
        Saved column mappings, and the one the user specified for this import.

    Returns
    -------
    tuple
        The new catalogue, the report, and the mapping to save.

    Raises
    ------
    FileFault
        If the file cannot be read as a price list.
    """
    from wizard.importers.price_list import read_price_list  # slow to import and often not needed

    prices = read_price_list(path, known, given)
    made, report = apply_price_list(catalogue, prices, on)
    return made, report, prices.mapping


def apply_price_list(catalogue: Catalogue, prices: PriceList, on: date) -> tuple[Catalogue, PriceReport]:
    """Return the catalogue with a list's prices applied, and a report on each row."""
    taking = _Taking(catalogue, prices, on)
    for row, id in _matched(catalogue, prices):
        _take(taking, row, id)
    changed = sum(_amounts(catalogue.parts[id].price) != _amounts(price) for id, price in taking.taken.items())
    report = PriceReport(
        prices.file,
        len(prices.rows),
        len(taking.taken),
        changed,
        len(catalogue.parts) - len(taking.taken),
        tuple(sorted(taking.problems, key=lambda one: one.row)),
        prices.notes,
        tuple(sorted(taking.rows, key=lambda one: one.row)),
        _lacks(taking.taken.values()),
    )
    named = {id: with_fields(catalogue.parts[id], **fields) for id, fields in taking.articles.items() if fields}
    groups = {name: tuple(named.get(part.id, part) for part in parts) for name, parts in catalogue.groups.items()}
    return with_prices(
        catalogue.replaced(groups) if named else catalogue, taking.taken, f"{prices.file}, {on.isoformat()}"
    ), report


def _lacks(taken: Iterable[Price]) -> Text | None:
    """Report how many parts have only a purchase price, and how to set a selling price."""
    number = sum(price.at_cost for price in taken)
    if not number:
        return None
    return Text(
        "Prices without a selling price: {n}. The list gives your cost for these parts, not your selling price. Enter "
        "a markup for the list, or a markup or margin in the offer; until then they cannot be used in a customer "
        "offer.",
        n=number,
    )


def with_prices(catalogue: Catalogue, prices: Mapping[str, Price], label: str) -> Catalogue:
    """Return a catalogue with new prices for some parts.

    The catalogue is no longer indicative; each remaining indicative price is marked individually.
    """
    if not prices:
        return catalogue
    groups = {
        name: tuple(priced(catalogue, part, prices.get(part.id)) for part in parts)
        for name, parts in catalogue.groups.items()
    }
    return catalogue.replaced(groups, label=label, indicative=False)


def priced(catalogue: Catalogue, part: Part, price: Price | None) -> Part:
    """Return a part with a new price or, if None, its current price marked indicative if the catalogue is."""
    if price is None:
        if not catalogue.indicative or part.price.indicative:
            return part
        price = part.price.model_copy(update={"indicative": True})
    return with_fields(part, price=price)


def with_fields(part: Part, **changes: object) -> Part:
    """Return a revalidated copy of a part with some fields changed.

    Raises
    ------
    ValidationError
        If a value is invalid.
    """
    fields = {name: getattr(part, name) for name in type(part).model_fields}
    return type(part).model_validate({**fields, **changes})


def _matched(catalogue: Catalogue, prices: PriceList) -> list[tuple[PriceRow, str | None]]:
    """Return each row with its part id, most reliable match first: alias (newest first), number, then text."""
    names: dict[str, tuple[int, str | None]] = {}
    for id, part in catalogue.parts.items():
        for rank, name in enumerate((part.number, part.ean, id, part.name, f"{part.vendor} {part.name}")):
            if name:
                names.setdefault(folded(name), (rank, id))
    aliases = enumerate(prices.mapping.aliases.items(), start=1)
    names |= {folded(theirs): (-place, ours) for place, (theirs, ours) in aliases if ours in catalogue.parts}

    def found(row: PriceRow) -> tuple[int, str | None]:
        called = map(folded, (row.part, row.supplier_number, row.ean, row.text))
        return min((names[name] for name in called if name in names), key=itemgetter(0), default=(0, None))

    return [(row, id) for _, id, row in sorted(((*found(row), row) for row in prices.rows), key=itemgetter(0))]


def _take(taking: _Taking, row: PriceRow, id: str | None) -> None:
    if row.problem is not None:
        taking.problem(row, "unreadable", row.problem)
    elif id is None:
        words = Text("the catalogue has no part “{part}”", part=row.part or row.text)
        described = Text("{words} ({text})", words=words, text=row.text)
        taking.problem(row, "unknown-part", described if row.part and row.text else words)
    elif row.currency not in (None, taking.catalogue.currency):
        words = Text(
            "the price is in {theirs}, the catalogue in {ours}", theirs=row.currency, ours=taking.catalogue.currency
        )
        taking.problem(row, "currency", words)
    elif (price := _price(taking, row, taking.catalogue.parts[id])) is not None:
        before = taking.taken.get(id)
        if before is None:
            _keep(taking, row, taking.catalogue.parts[id], price)
        elif _amounts(before) == _amounts(price):
            taking.problem(row, "duplicate", Text("is listed twice with the same price"))
        else:
            first = next(str(one.row) for one in taking.rows if one.id == id)
            taking.problem(
                row, "duplicate", Text("is listed twice with different prices; row {row} was used", row=first)
            )


def _keep(taking: _Taking, row: PriceRow, part: Part, price: Price) -> None:
    taking.taken[part.id], taking.articles[part.id] = price, article_fields(part, row)
    taking.rows.append(TakenPrice(row.number, row.part or row.text, part.id, part.price.net, price.net))
    if is_another(part, row):
        words = Text("replaces product {number}: re-enter what is included with it", number=part.number or part.ean)
        taking.problem(row, "contradiction", words, taken=True)


def _price(taking: _Taking, row: PriceRow, part: Part) -> Price | None:
    """Return a row's price, or record its problem and return None."""
    listed, purchase = row.list_net or None, _purchase(taking, row)
    selling = _selling(taking.prices.mapping, row, purchase)
    if selling is None:
        words = Text("the price is missing")
        if purchase:
            words = Text("there is a purchase price but no list or selling price; a markup would provide one")
        taking.problem(row, "missing-price", words)
        return None
    days = taking.prices.mapping.valid_days or VALID_DAYS
    until = row.valid_until or max(row.date or taking.on, taking.on) + timedelta(days=days)
    since = row.date or min(taking.on, until)
    for words in _day_problems(row, since, until, taking.on):
        taking.problem(row, "date", words, taken=until >= since)
    if until < since:
        return None
    price = Price(
        net=selling,
        source=", ".join(filter(None, (taking.prices.file, row.supplier_number))),
        date=since,
        valid_until=until,
        confidence="A",
        list_net=listed,
        discount_percent=row.discount_percent,
        purchase_net=purchase,
    )
    if purchase is not None and selling <= purchase and not price.at_cost:
        words = Text(
            "the selling price of {selling:money} is not above the purchase price of {purchase:money}",
            selling=selling,
            purchase=purchase,
        )
        taking.problem(row, "contradiction", words, taken=True)
    return price


def _purchase(taking: _Taking, row: PriceRow) -> Decimal | None:
    """Return the row's purchase price, or else its list price less the discount."""
    if not row.list_net or row.discount_percent is None:
        return row.purchase_net
    made = to_cents(row.list_net * (100 - row.discount_percent) / 100)
    if row.purchase_net is None:
        return made
    if abs(made - row.purchase_net) > _CENT:
        words = Text(
            "list price less discount is {made:money}, but the net price given is {net:money}; the net price applies",
            made=made,
            net=row.purchase_net,
        )
        taking.problem(row, "contradiction", words, taken=True)
    return row.purchase_net


def _selling(mapping: PriceMapping, row: PriceRow, purchase: Decimal | None) -> Decimal | None:
    """Return a row's selling price, or None.

    If the list has only purchase prices, they are used unchanged and identified by :attr:`Price.at_cost`. If it has a
    selling or list price column, a row without a value there has no price.
    """
    if row.selling_net:
        return row.selling_net
    if mapping.markup_percent is not None and purchase:
        return to_cents(purchase * (100 + mapping.markup_percent) / 100)
    if row.list_net:
        return row.list_net
    return None if {"list", "selling"} & mapping.columns.keys() else purchase or None


def _day_problems(row: PriceRow, since: date, until: date, on: date) -> Iterator[Text]:
    if until < since:
        yield Text("the price expires on {until}, before its start date of {since}", until=until, since=since)
    elif until < on:
        yield Text("the price was valid until {until}", until=until)
    elif since > on:
        yield Text("the price is only valid from {since}", since=since)


def _amounts(price: Price) -> tuple[Decimal | None, ...]:
    return price.net, price.list_net, price.discount_percent, price.purchase_net


def report_lines(report: PriceReport, language: Language) -> Iterator[str]:
    """Yield the import report as lines for a terminal."""
    yield Text(
        "{file}: {rows:row|rows}, prices imported for {taken:part|parts} ({changed} changed), {untouched:part|parts} "
        "not in the list",
        file=report.file,
        rows=report.rows,
        taken=report.taken,
        changed=report.changed,
        untouched=report.untouched,
    ).render(language)
    for note in (report.lacks, *report.notes):
        if note is not None:
            yield note.render(language)
    for problem in report.problems:
        words = Text("row {row}, {part}: {text}", row=str(problem.row), part=problem.part[:60], text=problem.text)
        taken = (
            Text("{words} (imported)", words=words) if problem.taken else Text("{words} (not imported)", words=words)
        )
        yield taken.render(language)


RowKind = Literal["taken"] | ProblemKind


@dataclass(frozen=True, slots=True)
class ReportRow:
    """One price list row as displayed in the import report: its part, its outcome and the reason."""

    row: int
    part: str
    kind: RowKind
    text: Text
    id: str = ""
    before: Decimal | None = None
    after: Decimal | None = None


def report_rows(report: PriceReport) -> tuple[ReportRow, ...]:
    """Return the outcome of every row in list order; an imported row with a remark appears only once."""
    remarks = {problem.row: problem for problem in report.problems if problem.taken}
    rows = [
        ReportRow(
            one.row,
            one.part,
            remarks[one.row].kind if one.row in remarks else "taken",
            remarks[one.row].text if one.row in remarks else _became(one),
            one.id,
            one.before,
            one.after,
        )
        for one in report.prices
    ]
    rows += [
        ReportRow(problem.row, problem.part, problem.kind, problem.text)
        for problem in report.problems
        if not problem.taken
    ]
    return tuple(sorted(rows, key=lambda row: row.row))


def _became(taken: TakenPrice) -> Text:
    if taken.before == taken.after:
        return Text("imported, unchanged")
    return Text("imported, price up") if taken.after > taken.before else Text("imported, price down")
