"""Quote a form's lines about prices beside the currency and the tax that the bid uses."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.tender.schedule.form import ScheduleForm
from wizard.tender.schedule.form_lines import FormLine

_MAX_UNREAD_LINES: Final = 8


class QuotedLine(NamedTuple):
    """A line of the form, with what Rackwright makes of it."""

    line: FormLine
    text: Text
    is_misread: bool
    can_be_misread: bool
    """Whether the bidder can set it aside. A line that agrees with the bid's currency changes nothing."""


def describe_prices_in_use(currency: str) -> Text:
    return Text("Rackwright fills in net prices in {currency}.", currency=currency)


def quoted_lines(form: ScheduleForm, currency: str) -> list[QuotedLine]:
    """Return the lines from which something was read, and then the others. A heading that agrees is left out."""
    quoted: dict[str, QuotedLine] = {}
    for line in sorted(form.lines, key=lambda line: not line.has_reading):
        readings = list(_readings(line, currency))
        if not readings and line.kind != "text":
            continue
        is_misread = line.text in form.misread
        text = Text("The number format “{code}”", code=line.text)
        if line.kind != "format":
            text = Text("“{words}”", words=line.text)
        if is_misread:
            text = Text("{line} is ignored, because you marked it as misread.", line=text)
        elif readings:
            text = Text("{line} is read as: {readings}.", line=text, readings=join_texts(readings))
        quoted.setdefault(line.text, QuotedLine(line, text, is_misread, is_misread or bool(readings)))
    return list(quoted.values())


def _readings(line: FormLine, currency: str) -> Iterator[Text]:
    if (other := line.other_currency(currency)) is not None:
        yield Text("prices in {currency}", currency=other)
    if line.unknown_sign is not None:
        yield Text("the unknown currency sign “{sign}”", sign=line.unknown_sign)
    if line.is_gross:
        yield Text("prices including tax")
    if line.term_months is not None:
        yield Text("a term of {n:month|months}", n=line.term_months)
    if line.warranty_months is not None:
        yield Text("a warranty of {n:month|months}", n=line.warranty_months)


def shown_lines(form: ScheduleForm, currency: str) -> tuple[list[QuotedLine], Text | None]:
    """Return the quoted lines that fit on a page, and a note on the others."""
    quoted = quoted_lines(form, currency)
    count = sum(quote.line.has_reading for quote in quoted) + _MAX_UNREAD_LINES
    if len(quoted) <= count:
        return quoted, None
    note = Text("The file has {n:further line|further lines} about prices. Read them there.", n=len(quoted) - count)
    return quoted[:count], note


def line_tasks(form: ScheduleForm, currency: str) -> Iterator[Text]:
    """Yield the lines for the checklist. A form that says nothing about its prices has none."""
    quoted, note = shown_lines(form, currency)
    if not quoted:
        return
    words = join_texts([*(quote.text for quote in quoted), *filter(None, [note])], " · ")
    text = Text("{prices} Compare that with the buyer’s words: {words}")
    yield text.filled(prices=describe_prices_in_use(currency), words=words)
