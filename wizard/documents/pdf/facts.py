"""Lays out label-value pairs: short ones in two columns, long ones across the page."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from wizard.documents import fonts
from wizard.documents.blocks import Fact, FactList
from wizard.documents.page_theme import CELL_PADDING, MIN_TEXT_HEIGHT, TEXT_WIDTH, PageTheme
from wizard.documents.pdf.paragraphs import build_paragraph
from wizard.documents.pdf.rows import LayoutCell, LayoutRow, RowsFlowable, RuleLine
from wizard.documents.pdf.tables import LinkResolver
from wizard.documents.pdf.tags import StructElement
from wizard.documents.wording.formatting import truncate_line

_LABEL_WIDTH = 190.0
"""Label width in a single-column layout."""
_GUTTER = 18.0
_HALF_WIDTH = (TEXT_WIDTH - _GUTTER) / 2
_HALF_LABEL_WIDTH = 146.0
_MIN_SHORT_RUN = 4
"""Number of consecutive short facts that justifies two columns."""
_MAX_VALUE_LENGTH = 500
_MAX_UNSPLIT_ROWS = 6
"""Blocks with up to this many rows stay on one page."""


def build_facts_table(block: FactList, look: PageTheme, parent: StructElement, links: LinkResolver) -> RowsFlowable:
    """Lay out label-value pairs and add them to the structure tree in block order."""
    return _FactsLayout(block, look, links).build_rows(parent.add("Table").add("TBody"))


@dataclass(frozen=True)
class _FactsLayout:
    """Lays out the facts of one block."""

    block: FactList
    look: PageTheme
    links: LinkResolver

    def build_rows(self, body: StructElement) -> RowsFlowable:
        runs = [(is_short, list(run)) for is_short, run in groupby(self.block.facts, self._is_short)]
        if not any(is_short and len(facts) >= _MIN_SHORT_RUN for is_short, facts in runs):
            return _rows_flowable(list(self._full_width_rows(self.block.facts, body, _LABEL_WIDTH)))
        rows: list[LayoutRow] = []
        for is_short, facts in runs:
            if is_short:
                rows += self._two_column_rows(facts, body)
            else:
                rows += self._full_width_rows(facts, body, _HALF_LABEL_WIDTH)
        return _rows_flowable(rows)

    def _is_short(self, fact: Fact) -> bool:
        """Return whether a fact fits in half the width: its value on one line, and its label on about two."""
        value_style = self.look.style("value")
        value_width = fonts.text_width(fact.value, value_style.fontName, value_style.fontSize)
        if value_width > _HALF_WIDTH - _HALF_LABEL_WIDTH - CELL_PADDING:
            return False
        label_style = self.look.style("label")
        label_width = fonts.text_width(fact.label, label_style.fontName, label_style.fontSize)
        return label_width <= 1.8 * (_HALF_LABEL_WIDTH - CELL_PADDING)

    def _full_width_rows(self, facts: Sequence[Fact], body: StructElement, label_width: float) -> Iterator[LayoutRow]:
        for fact in facts:
            cells = self._fact_cells(fact, body, x=0, label_width=label_width, width=TEXT_WIDTH)
            yield self._ruled_row(cells, (0.0, TEXT_WIDTH))

    def _two_column_rows(self, facts: Sequence[Fact], body: StructElement) -> Iterator[LayoutRow]:
        """Yield two facts per row, in the order in which they are read out."""
        right = _HALF_WIDTH + _GUTTER
        for number in range(0, len(facts), 2):
            cells = self._fact_cells(facts[number], body, 0, _HALF_LABEL_WIDTH, _HALF_WIDTH)
            if number + 1 < len(facts):
                right_cells = self._fact_cells(facts[number + 1], body, right, _HALF_LABEL_WIDTH, _HALF_WIDTH)
                yield self._ruled_row([*cells, *right_cells], (0.0, _HALF_WIDTH), (right, _HALF_WIDTH))
            else:
                yield self._ruled_row(cells, (0.0, TEXT_WIDTH))

    def _fact_cells(
        self, fact: Fact, body: StructElement, x: float, label_width: float, width: float
    ) -> list[LayoutCell]:
        row = body.add("TR")
        text_width = label_width - CELL_PADDING - 8
        label = build_paragraph(fact.label, self.look.style("label"), text_width, element=row.add("TH", scope="Row"))
        link = self.links.resolve(fact.link)
        style = self.look.style("value" if link is None else "value-link")
        value_width = width - label_width - 2 * CELL_PADDING
        value = build_paragraph(
            truncate_line(fact.value, _MAX_VALUE_LENGTH), style, value_width, element=row.add("TD"), link=link
        )
        return [
            LayoutCell(x, text_width, (label,)),
            LayoutCell(x + label_width + CELL_PADDING, value_width, (value,)),
        ]

    def _ruled_row(self, cells: Sequence[LayoutCell], *rule_spans: tuple[float, float]) -> LayoutRow:
        line = self.look.colour("line")
        rules = [RuleLine("below", line, width=0.35, x=x, length=length) for x, length in rule_spans]
        return LayoutRow(cells, space_above=3, space_below=3.6, rules=rules)


def _rows_flowable(rows: Sequence[LayoutRow]) -> RowsFlowable:
    return RowsFlowable(
        rows, TEXT_WIDTH, space_after=8, keep_together=len(rows) <= _MAX_UNSPLIT_ROWS, page_height=MIN_TEXT_HEIGHT
    )
