"""The failure drill sheet with all figures, and the downtime sheet linked to its calculations."""

from __future__ import annotations

from fractions import Fraction

from wizard.documents.drill_words import CAUSE, LEFT_OUT, MINUTES, QUESTIONS, REMEDY, WHAT, answers
from wizard.documents.workbook.plan import HEAD
from wizard.documents.workbook.styles import WHOLE, Book
from wizard.model.failures import Downtime, Failure
from wizard.model.text import Text
from wizard.model.units import GIB

_FIGURES = (
    Text("VMs that keep running"),
    Text("VMs that restart"),
    Text("VMs that stop"),
    Text("Remaining cores"),
    Text("Remaining memory (GiB)"),
)


def write_drill(book: Book) -> None:
    """Write the failure and downtime sheets, if failures were simulated."""
    if failures := book.source.offer.design.failures:
        _write_failures(book, failures)
    if book.source.downtime is not None:
        _write_downtime(book, book.source.downtime)


def _write_failures(book: Book, failures: tuple[Failure, ...]) -> None:
    words = (WHAT, *QUESTIONS, REMEDY, Text("In detail"))
    sheet = book.sheet(Text("Failures"), (24, 17, 17, 19, 22, 22, 64, *[13] * len(_FIGURES)))
    end = len(words) + len(_FIGURES)
    book.heads(sheet, HEAD, [book.say(title) for title in (*words, *_FIGURES)], range(len(words), end))
    for row, one in enumerate(failures, start=HEAD + 1):
        for column, text in enumerate((one.title, *(each.short for each in answers(one)), one.remedy, one.text)):
            book.text(sheet, row, column, book.say(text), book.format(text_wrap=True, indent=1, align="left", bottom=4))
        guests, memory = one.guests, Fraction(one.memory_left_bytes, GIB)
        figures: tuple[int | Fraction, ...] = (guests.run, guests.restart, guests.down, one.cores_left, memory)
        for column, figure in enumerate(figures, start=len(words)):
            book.figure(sheet, row, column, figure, WHOLE, bottom=4)
    sheet.autofilter(HEAD, 0, HEAD + len(failures), end - 1)
    sheet.print_area(0, 0, HEAD + len(failures), end - 1)
    book.guard(sheet)


def _write_downtime(book: Book, found: Downtime) -> None:
    sheet, minutes = book.sheet(MINUTES, (90, 20)), found.minutes_per_year
    book.text(sheet, 1, 0, book.say(Text("As offered: {text}", text=found.text)))
    book.heads(sheet, HEAD, [book.say(CAUSE), book.say(Text("Minutes per year"))], (1,))
    rows: list[tuple[Text, int | Fraction]] = [(one.title, one.minutes) for one in found.causes]
    rows += [
        (Text("Downtime in minutes per year, typical"), minutes.typical),
        (Text("Downtime in minutes per year, low"), minutes.low),
        (Text("Downtime in minutes per year, high"), minutes.high),
    ]
    for number, (title, figure) in enumerate(rows):
        row, total = HEAD + 1 + number, number >= len(found.causes)
        book.text(sheet, row, 0, book.say(title), book.format(bold=total, indent=1, align="left"))
        book.calculated(sheet, row, 1, figure, WHOLE if total else "#,##0.00", bold=total)
    below = HEAD + len(rows) + 2
    for row, text in enumerate((LEFT_OUT, *found.left_out), start=below):
        book.text(sheet, row, 0, book.say(text), book.head() if text is LEFT_OUT else None)
    sheet.print_area(0, 0, below + len(found.left_out), 1)
    book.guard(sheet)
