"""The table of what the price is based on. Every customer file prints the same rows."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from operator import attrgetter
from typing import Final

from wizard.documents.blocks import Block, Heading, Row, labelled_table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.summary.limits import seller_limits
from wizard.documents.offer.summary.short_conditions import short_conditions
from wizard.documents.wording.formatting import MAX_SENTENCE_LENGTH, truncate_line
from wizard.model.sales.conditions import CONDITIONS_TITLE, SUBJECT_LABELS, WARNING_SUBJECTS, Condition
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text

MAX_FINDINGS: Final = 80
_MAX_ROWS_ON_ONE_PAGE: Final = 8
"""A longer table may continue on the next page, instead of leaving much of one empty."""


def conditions_of(offer: Offer) -> tuple[Condition, ...]:
    """Return an offer's conditions, also if it was sent before they were stored."""
    return short_conditions(offer) if offer.conditions is None else offer.conditions


def condition_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the table, in which a subject has its label beside its first row."""
    render = source.formatter.render
    offer = source.offer
    if source.is_report and not offer.self_assessment:  # It is written as the customer's own assessment.
        offer = replace(offer, self_assessment=True, conditions=None)
    conditions = (*conditions_of(offer), *seller_limits(offer))
    rows: list[Row] = []
    for subject, label in SUBJECT_LABELS.items():
        cells = list(_cells(source, [condition for condition in conditions if condition.subject == subject]))
        if len(cells) > MAX_FINDINGS:
            cells[MAX_FINDINGS:] = [render(Text("and {n:more|more}", n=len(cells) - MAX_FINDINGS))]
        rows += (Row(("" if number else render(label), cell)) for number, cell in enumerate(cells))
    if rows:
        yield Heading(2, render(CONDITIONS_TITLE), "findings", front_matter=True)
        # It ends a bill, whose last page must not hold only a few of its rows.
        keep_together = source.is_bill or len(rows) <= _MAX_ROWS_ON_ONE_PAGE
        yield replace(labelled_table(rows), keep_together=keep_together)


def _cells(source: DocumentSource, conditions: Sequence[Condition]) -> Iterator[str]:
    """Yield the text of each row of one subject. No cell is so long that a file would cut it off."""
    for place, at_place in groupby(conditions, key=attrgetter("place")):
        found = list(at_place)
        statements = list(dict.fromkeys(_statement(source, condition) for condition in found))
        if found[0].subject not in WARNING_SUBJECTS:
            statements = [" ".join(statements)]
        for statement in statements:
            text = Text("{sites}: {text}", sites=place, text=statement) if place else Text("{text}", text=statement)
            yield from textwrap.wrap(source.formatter.render(text), MAX_SENTENCE_LENGTH, break_on_hyphens=False)


def _statement(source: DocumentSource, condition: Condition) -> str:
    texts = condition.sentences(shows_amounts=source.shows_amounts)
    return " ".join(truncate_line(source.formatter.render(text), 2 * MAX_SENTENCE_LENGTH) for text in texts)
