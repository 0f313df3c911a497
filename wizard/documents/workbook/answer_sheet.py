"""The answer sheet of a bid, for a buyer's list that cannot be filled in. Every cell is text."""

from __future__ import annotations

import io
from collections.abc import Sequence
from typing import NamedTuple

from wizard.documents.workbook.document import create_workbook
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language, Text

_COLUMNS = (
    (Text("No."), 9),
    (Text("Requirement"), 62),
    (Text("Answer"), 17),
    (Text("Value"), 18),
    (Text("Explanation"), 44),
    (Text("Evidence"), 40),
)
_HEADER_ROW = 3


class AnswerRow(NamedTuple):
    """The section headings above a requirement, and the texts of its columns."""

    headings: tuple[str, ...]
    cells: tuple[str, ...]


def answer_sheet(offer: Offer, rows: Sequence[AnswerRow], language: Language) -> bytes:
    """Return a workbook with one row per requirement, under the buyer's headings."""
    target = io.BytesIO()
    book = create_workbook(target, offer, language)
    sheet = book.add_sheet(Text("Answer sheet"), [width for _, width in _COLUMNS])
    bid = book.render(Text("Bid {number}, revision {revision}", number=offer.number, revision=offer.revision))
    parties = (offer.vendor, offer.project.customer.name, offer.project.customer.reference)
    subtitle = " · ".join(text for text in (bid, *parties) if text)
    book.write_text(sheet, 1, 0, subtitle, book.cell_format())
    book.write_header_row(sheet, _HEADER_ROW, [book.render(title) for title, _ in _COLUMNS])
    style = book.cell_format(text_wrap=True, indent=1, align="left", num_format="@", bottom=4)
    sheet_row = _HEADER_ROW + 1
    section: tuple[str, ...] = ()
    for answer in rows:
        if answer.headings != section:
            section = answer.headings
            heading_style = book.cell_format(bold=True, indent=1, align="left")
            book.write_text(sheet, sheet_row, 0, " / ".join(section), heading_style)
            sheet.set_row(sheet_row, 22)
            sheet_row += 1
        for column, text in enumerate(answer.cells):
            book.write_text(sheet, sheet_row, column, text, style)
        sheet_row += 1
    book.file.close()
    return target.getvalue()
