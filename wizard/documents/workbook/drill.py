"""The failure drill sheet with all figures, and the downtime sheet linked to its calculations."""

from __future__ import annotations

from fractions import Fraction

from wizard.documents.wording.drill_labels import (
    CAUSE_HEADING,
    DOWNTIME_HEADING,
    DRILL_QUESTIONS,
    EXCLUDED_HEADING,
    FAILURE_HEADING,
    REMEDY_HEADING,
    drill_answers,
    drill_notices,
)
from wizard.documents.workbook.cell_index import HEADER_ROW
from wizard.documents.workbook.server_blocks import write_changed_servers_warning
from wizard.documents.workbook.writer import INTEGER_FORMAT, WorkbookWriter
from wizard.model.results.failures import Downtime, Failure
from wizard.model.values.text import Text
from wizard.model.values.units import GIB

_NUMERIC_HEADINGS = (
    Text("VMs that keep running"),
    Text("VMs that restart"),
    Text("VMs that stop"),
    Text("Remaining cores"),
    Text("Remaining memory (GiB)"),
)


def write_drill_sheets(book: WorkbookWriter) -> None:
    """Write the failure and downtime sheets, if failures were simulated."""
    if failures := book.source.failures:
        _write_failures(book, failures)
    if book.source.downtime is not None:
        _write_downtime(book, book.source.downtime)


def _write_failures(book: WorkbookWriter, failures: tuple[Failure, ...]) -> None:
    text_headings = (FAILURE_HEADING, *DRILL_QUESTIONS, REMEDY_HEADING, Text("In detail"))
    number_widths = [13] * len(_NUMERIC_HEADINGS)
    sheet = book.add_sheet(Text("Failures"), (*book.narrowed_to_page((24, 17, 17, 19, 22, 22, 64)), *number_widths))
    write_changed_servers_warning(sheet, book, row=0, column=2)
    notices = " ".join(book.render(notice) for notice in drill_notices(book.source.offer.design))
    if notices:
        book.write_text(sheet, 1, 0, notices, book.cell_format())
    titles = [book.render(title) for title in (*text_headings, *_NUMERIC_HEADINGS)]
    book.write_header_row(sheet, HEADER_ROW, titles, numeric_columns=range(len(text_headings), len(titles)))
    text_format = book.cell_format(text_wrap=True, indent=1, align="left", bottom=4)
    for row, failure in enumerate(failures, start=HEADER_ROW + 1):
        answers = [answer.short for answer in drill_answers(failure)]
        for column, text in enumerate((failure.title, *answers, failure.remedy, failure.text)):
            book.write_text(sheet, row, column, book.render(text), text_format)
        guests = failure.guests
        memory = Fraction(failure.memory_left_bytes, GIB)
        figures: tuple[int | Fraction, ...] = (guests.run, guests.restart, guests.down, failure.cores_left, memory)
        for column, figure in enumerate(figures, start=len(text_headings)):
            book.write_number(sheet, row, column, figure, INTEGER_FORMAT, bottom=4)
    last_row = HEADER_ROW + len(failures)
    sheet.autofilter(HEADER_ROW, 0, last_row, len(titles) - 1)
    book.set_print_area(sheet, last_row, len(text_headings) - 1)  # With the figures, the type would be too small.
    book.protect_sheet(sheet)


def _write_downtime(book: WorkbookWriter, downtime: Downtime) -> None:
    sheet = book.add_sheet(DOWNTIME_HEADING, (90, 20))
    minutes = downtime.minutes_per_year
    book.write_text(sheet, 1, 0, book.render(Text("As offered: {text}", text=downtime.text)))
    book.write_header_row(sheet, HEADER_ROW, [book.render(CAUSE_HEADING), book.render(Text("Minutes per year"))], (1,))
    rows: list[tuple[Text, int | Fraction]] = [(cause.title, cause.minutes) for cause in downtime.causes]
    rows += [
        (Text("Downtime in minutes per year, typical"), minutes.typical),
        (Text("Downtime in minutes per year, low"), minutes.low),
        (Text("Downtime in minutes per year, high"), minutes.high),
    ]
    for number, (title, figure) in enumerate(rows):
        row = HEADER_ROW + 1 + number
        is_total = number >= len(downtime.causes)
        book.write_text(sheet, row, 0, book.render(title), book.cell_format(bold=is_total, indent=1, align="left"))
        book.write_calculated(sheet, row, 1, figure, INTEGER_FORMAT if is_total else "#,##0.00", bold=is_total)
    exclusions_row = HEADER_ROW + len(rows) + 2
    book.write_text(sheet, exclusions_row, 0, book.render(EXCLUDED_HEADING), book.header_format())
    for row, text in enumerate(downtime.left_out, start=exclusions_row + 1):
        book.write_text(sheet, row, 0, book.render(text))
    book.set_print_area(sheet, exclusions_row + len(downtime.left_out), 1)
    book.protect_sheet(sheet)
