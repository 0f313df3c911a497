"""The chapter that compares the offered design with other designs, and the cell texts that every view shares."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from wizard.documents.blocks import UNKNOWN_MARK, Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import NBSP, Formatter
from wizard.model.sales.option_comparison import ComparisonCell, ComparisonRow, OptionComparison
from wizard.model.values.text import Text

COMPARISON_TITLE: Final = Text("Designs compared")
DIFFERENCE_MARK: Final = "●"
COMPARISON_LEGEND: Final = Text(
    "{mark} differs from the offered design. Each total includes this offer’s discounts and other items.",
    mark=DIFFERENCE_MARK,
)
_SPACE_BEFORE_UNIT: Final = re.compile(r"(?<=\d) (?=[%×]|(?:[GT]i?B|Gbit|W|h|min)\b)|(?<=×) (?=\d+ Gbit)")
"""The space between a number and its unit, as in ``512 GiB`` or ``2 × 25 Gbit/s``."""


def column_titles(comparison: OptionComparison, formatter: Formatter) -> list[str]:
    """Return the names of the designs; the first is labelled as the offered one."""
    titles = [column.title for column in comparison.columns]
    titles[0] = Text("{name} (offered)", name=titles[0])
    return [formatter.render(title) for title in titles]


def format_value(row: ComparisonRow, cell: ComparisonCell, formatter: Formatter) -> str:
    """Return the value of a cell as text."""
    if cell.value is None:
        return UNKNOWN_MARK
    if isinstance(cell.value, Text):
        return _SPACE_BEFORE_UNIT.sub(NBSP, formatter.render(cell.value))
    return formatter.estimate(cell.value, signed=row.key == "difference" and bool(cell.value))


def format_marked(row: ComparisonRow, cell: ComparisonCell, formatter: Formatter) -> str:
    """Return the text of a cell, marked if it differs. Prices have a row for their difference instead."""
    text = format_value(row, cell, formatter)
    return f"{DIFFERENCE_MARK} {text}" if cell.differs and not row.is_price else text


def printed_rows(comparison: OptionComparison, source: DocumentSource) -> list[ComparisonRow]:
    """Return the rows for a file. A count of warnings says nothing to a customer, who cannot open them."""
    return [row for row in comparison.rows if source.is_internal or row.key != "checks"]


def option_comparison_chapter(source: DocumentSource) -> Iterator[Block]:
    """Yield the comparison, if the offer has one."""
    comparison = source.offer.comparison
    formatter = source.formatter
    if comparison is None:
        return
    columns = (Column("", weight=0.8, muted=True), *map(Column, column_titles(comparison, formatter)))
    rows = []
    for row in printed_rows(comparison, source):
        values = [format_marked(row, cell, formatter) for cell in row.cells]
        rows.append(Row((formatter.render(row.label), *values), "total" if row.key == "price" else "body"))
    yield Heading(1, formatter.render(COMPARISON_TITLE), "designs-compared")
    yield Table(columns, tuple(rows), keep_together=True, heading_column=0)
    for text in (COMPARISON_LEGEND, *comparison.problems):
        yield Paragraph(source.format_sentence(text), "small")
