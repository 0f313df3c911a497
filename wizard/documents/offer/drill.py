"""The failure drill chapter: all failures with their consequences, and the yearly downtime."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby

from wizard.documents.blocks import Block, Column, Heading, PageBreak, Paragraph, Row, Table, cut
from wizard.documents.drill_words import (
    CAUSE,
    LEFT_OUT,
    MINUTES,
    QUESTIONS,
    REMEDY,
    TITLE,
    WHAT,
    answers,
    cause_minutes,
)
from wizard.documents.offer.source import Source
from wizard.model.failures import NO_DRILL, STATES, Downtime, Failure
from wizard.model.names import joined
from wizard.model.text import Text

DRILL = "drill"
_WEIGHTS = (1.72, 1.12, 1.1, 1.5, 1.26)


def drill_chapter(source: Source) -> Iterator[Block]:
    """Yield the failure drill chapter, if failures were simulated."""
    say = source.voice.say
    if source.offer.extension is not None:
        yield Paragraph(say(NO_DRILL), "small")
        return
    failures = source.offer.design.failures
    if not failures:
        return
    yield PageBreak()
    yield Heading(1, say(TITLE), DRILL)
    rows = []
    for state, group in groupby(failures, lambda one: one.state):
        rows.append(Row((say(STATES[state]), *[""] * (len(_WEIGHTS) - 1)), "group"))
        rows += [_row(one, source) for one in group]
    heads = zip((WHAT, Text("Interruption"), *QUESTIONS[2:], REMEDY), _WEIGHTS, strict=True)
    columns = tuple(Column(say(title), weight=weight) for title, weight in heads)
    yield Table(columns, tuple(rows), heading_column=0)
    words = Text(
        "Each row shows the worst case of its type, with the current VMs. “One power feed” assumes two separate feeds "
        "and does not mean a power cut. Existing switches are assumed to be a pair."
    )
    yield Paragraph(say(words), "small")
    if source.downtime is not None:
        yield from _downtime(source.downtime, source)


def _row(failure: Failure, source: Source) -> Row:
    _, pause, *others = (one.short for one in answers(failure))
    guests = failure.guests
    if failure.state == "runs":
        pause = Text("none")
    elif guests.down and (guests.run or guests.restart):
        pause = Text("{answer}; {n:VM stops|VMs stop}", answer=pause, n=guests.down)
    return Row((cut(source.sentence(failure.title), 120), *map(source.sentence, (pause, *others, failure.remedy))))


def _downtime(found: Downtime, source: Source) -> Iterator[Block]:
    say = source.voice.say
    yield Heading(2, say(MINUTES), "downtime")
    yield Paragraph(source.sentence(found.text))
    rows = tuple(
        Row((say(one.title), say(cause_minutes(one))), links=(None, source.link(one.minutes))) for one in found.causes
    )
    yield Table((Column(say(CAUSE), weight=3), Column(say(Text("Minutes per year")), "number")), rows, keep=True)
    yield Paragraph(f"{say(LEFT_OUT)}: {say(joined(found.left_out, ' · '))}", "small")
