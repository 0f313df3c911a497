"""The overview that opens the bill: one row for each kind of machine, and one for each other group of items."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal

from wizard.documents.blocks import Cell, Column, Row, Table
from wizard.documents.formatting import MAX_NAME_LENGTH, NBSP, truncate_line
from wizard.documents.locations import location_name
from wizard.documents.offer.bill import example_mark, quantity_with_unit, section_title
from wizard.documents.offer.part_words import part_words
from wizard.documents.offer.source import DocumentSource
from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.catalogue import Cable
from wizard.model.sales.bill_sections import BillBlock, BillSection, bill_sections
from wizard.model.sales.offer import PACKAGE_HEADING, OfferLine
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

_MAX_LOCATIONS = 3
"""Further locations share one row, so that the totals follow soon."""
_MAX_NAMED_ITEMS = 4
_COLUMNS_WITHOUT_PRICES = 2


def overview_table(source: DocumentSource) -> Table:
    """Return the counted items by section, with the amounts that the totals add up."""
    render = source.formatter.render
    sections = [section for section in bill_sections(source.offer) if section.heading != PACKAGE_HEADING]
    located = [section for section in sections if section.heading is None]
    further = located[_MAX_LOCATIONS:]
    if len(further) == 1:  # A single location has nothing to share its row with.
        further = []
    rows: list[Row] = []
    for section in sections:
        if section not in further:
            rows += _section_rows(source, section, has_title=bool(located))
        elif section is further[0]:
            rows += _further_location_rows(source, further)
    years = source.offer.years
    columns = (
        Column(render(Text("Qty")), "number"),
        Column(render(Text("Item")), weight=3),
        Column(render(Text("Each")), "money"),
        Column(render(Text("One-off")), "money"),
        Column(render(Text("Per year")), "money"),
        Column(render(Text("{n:year|years}", n=years)).replace(" ", NBSP), "money"),
    )
    column_count = _COLUMNS_WITHOUT_PRICES if source.offer.packaged else len(columns)
    shown_rows = []
    for row in rows:
        cells = (*row.cells, _term_amount(row, years))
        shown_rows.append(replace(row, cells=cells[:column_count]))
    return Table(columns[:column_count], tuple(shown_rows), heading_column=1, dense=True)


def _term_amount(row: Row, years: int) -> Cell:
    """Return a row's amount over the term, so that the overview has the columns of the totals below it."""
    once_cell, yearly_cell = row.cells[-2:]
    once = once_cell if isinstance(once_cell, Decimal) else ZERO
    yearly = yearly_cell if isinstance(yearly_cell, Decimal) else ZERO
    total = once + years * yearly
    return total or ""


def _section_rows(source: DocumentSource, section: BillSection, *, has_title: bool) -> Iterator[Row]:
    """Yield a section's rows. Only a location needs a title: a heading is named by its row."""
    rows = [_block_row(source, block) for block in section.blocks if _sold_lines(block.lines)]
    if rows and has_title and section.heading is None:
        yield _title_row(section_title(source, section))
    elif rows and has_title and _is_first_without_location(source, section):
        yield _title_row(source.formatter.render(Text("For all locations")))
    yield from rows


def _is_first_without_location(source: DocumentSource, section: BillSection) -> bool:
    others = (other for other in bill_sections(source.offer) if other.heading not in (None, PACKAGE_HEADING))
    first = next(other for other in others if _sold_lines(other.lines))
    return first.number == section.number


def _title_row(title: str) -> Row:
    return Row((title, "", "", "", ""), "group")


def _sold_lines(lines: Sequence[OfferLine]) -> list[OfferLine]:
    return [line for line in lines if line.counted and line.priced and line.group != KEPT_HEADING]


def _amounts(lines: Sequence[OfferLine]) -> tuple[Cell, Cell]:
    """Return the one-off and the yearly sum; an empty cell for none."""
    once = sum((line.net for line in lines if line.per == "once"), ZERO)
    yearly = sum((line.net for line in lines if line.per == "year"), ZERO)
    return once or "", yearly or ""


def _block_row(source: DocumentSource, block: BillBlock) -> Row:
    titles = source.bill_titles
    lines = _sold_lines(block.lines)
    once, yearly = _amounts(lines)
    if all(line.on_request for line in lines):
        once = source.formatter.render(Text("on request"))
    mark = example_mark(source, lines)
    place = "" if block.location is None else titles.location(block.lines[0])
    if block.server is None:
        title = " · ".join(filter(None, (titles.heading(block.heading), place))) + mark
        return Row(("", title, "", once, yearly), note=_describe_items(source, lines))
    each = block.net_per_server
    # Spares, and items that do not divide among the machines, are in the sum only.
    is_multiple = each is not None and each * block.server.count == once
    title = " · ".join(filter(None, (titles.machine(block.server), place))) + mark
    contents = titles.contents(block, with_ports=True)
    if not contents:  # a device that is sold as a whole
        if block.server.is_existing:
            contents = _describe_items(source, lines)
        else:
            contents = source.format_sentence(lines[0].text)
    return Row((block.server.count, title, each if is_multiple else "", once, yearly), note=contents)


def _describe_items(source: DocumentSource, lines: Sequence[OfferLine]) -> str:
    """Return the quantity of each kind of item, such as two switches and 24 cables."""
    quantities = defaultdict[tuple[str, str], Decimal](Decimal)
    cables = ZERO
    for line in lines:
        words = part_words(source, line)
        if isinstance(source.parts.get(line.part), Cable):
            cables += line.quantity
        elif line.group == "backup" and line.per == "year" and words.purpose:  # rented space, counted in months
            quantities[words.purpose, "lump"] += line.quantity
        else:
            quantities[truncate_line(words.kind, MAX_NAME_LENGTH), line.unit] += line.quantity
    texts = [_describe_quantity(source, name, quantity, unit) for (name, unit), quantity in quantities.items()]
    if cables:
        texts.append(source.formatter.render(Text("{n:cable|cables}", n=cables)))
    omitted = len(texts) - _MAX_NAMED_ITEMS
    if omitted > 1:
        texts[_MAX_NAMED_ITEMS:] = [source.formatter.render(Text("and {n:more|more}", n=omitted))]
    return "; ".join(texts)


def _describe_quantity(source: DocumentSource, name: str, quantity: Decimal, unit: str) -> str:
    if unit == "lump":
        return name
    if unit == "piece":
        return f"{source.formatter.number(quantity)} × {name}"
    return f"{name}, {quantity_with_unit(source, quantity, unit)}"


def _further_location_rows(source: DocumentSource, sections: Sequence[BillSection]) -> Iterator[Row]:
    render = source.formatter.render
    lines: list[OfferLine] = []
    sites = 0
    servers = 0
    for section in sections:
        lines += _sold_lines(section.lines)
        sites += max(line.location_count for line in section.lines)
        servers += sum(block.server.count for block in section.blocks if block.server)
    yield _title_row(render(Text("{n:further location|further locations}", n=sites)))
    title = render(Text("Servers with their network and subscriptions")) + example_mark(source, lines)
    names = abbreviate_names([location_name(section.location, source.formatter) for section in sections])
    yield Row((servers, title, "", *_amounts(lines)), note=render(names))
