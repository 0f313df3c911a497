"""The failure drill chapter: all failures with their consequences, and the yearly downtime."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby

from wizard.documents.blocks import Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.drill_labels import (
    DOWNTIME_HEADING,
    DRILL_QUESTIONS,
    DRILL_TITLE,
    EXCLUDED_HEADING,
    FAILURE_HEADING,
    REMEDY_HEADING,
    drill_answers,
    drill_notices,
)
from wizard.documents.wording.formatting import truncate_line
from wizard.model.labels.names import join_texts
from wizard.model.results.failures import SERVICE_STATE_LABELS, Downtime, Failure
from wizard.model.values.text import Text

DRILL_ANCHOR = "drill"
_COLUMN_WEIGHTS = (1.8, 1.2, 1.5, 2.2)


def drill_chapter(source: DocumentSource) -> Iterator[Block]:
    """Yield the failure drill chapter, if failures were simulated."""
    render = source.formatter.render
    failures = source.failures
    if not failures:
        return
    yield Heading(1, render(DRILL_TITLE), DRILL_ANCHOR)
    yield from (Paragraph(render(notice)) for notice in drill_notices(source.offer.design))
    rows = []
    for state, group in groupby(failures, lambda failure: failure.state):
        rows.append(Row((render(SERVICE_STATE_LABELS[state]), "", "", ""), "group"))
        rows += [_failure_row(failure, source) for failure in group]
    _, _, data_question, _ = DRILL_QUESTIONS
    titles = (FAILURE_HEADING, Text("Interruption"), data_question, REMEDY_HEADING)
    columns = tuple(Column(render(title), weight=weight) for title, weight in zip(titles, _COLUMN_WEIGHTS, strict=True))
    yield Table(columns, tuple(rows), heading_column=0, dense=True)
    note = Text(
        "Each row shows the worst case of its type, with the current VMs. “One power feed” assumes two separate feeds "
        "and does not mean a power cut. Existing switches are assumed to be a pair."
    )
    yield Paragraph(render(note), "small")
    if source.downtime is not None:
        yield from _downtime_section(source.downtime, source)


def _failure_row(failure: Failure, source: DocumentSource) -> Row:
    _, pause, data, _ = drill_answers(failure)
    interruption = pause.short
    guests = failure.guests
    if failure.state == "runs":
        interruption = Text("none")
    elif guests.down and (guests.run or guests.restart):
        interruption = Text("{answer}; {n:VM stops|VMs stop}", answer=interruption, n=guests.down)
    title = truncate_line(source.format_sentence(failure.title), 120)
    answers = (interruption, data.short, failure.remedy)
    return Row((title, *map(source.format_sentence, answers)))


def _downtime_section(downtime: Downtime, source: DocumentSource) -> Iterator[Block]:
    render = source.formatter.render
    yield Heading(2, render(DOWNTIME_HEADING), "downtime")
    yield Paragraph(source.format_sentence(downtime.text))
    yield Paragraph(f"{render(EXCLUDED_HEADING)}: {render(join_texts(downtime.left_out, ' · '))}", "small")
