"""Writes an offer as a workbook with live totals: changing a quantity updates every total.

Only the program's own formulas are written as formulas; external text is always written as text. Every formula has a
cached value, so that readers that do not calculate (previews, importers) show the same figures as the PDF.
"""

from __future__ import annotations

import io
from datetime import UTC, datetime, time

from wizard.documents import fonts
from wizard.documents.blocks import cut
from wizard.documents.offer.naming import document_words
from wizard.documents.offer.source import Source
from wizard.documents.package import packaged
from wizard.documents.progress import Progress, Tell
from wizard.documents.words import NAME, Voice
from wizard.documents.workbook.backup import write_backup
from wizard.documents.workbook.bill import write_bill
from wizard.documents.workbook.bill_columns import Bill
from wizard.documents.workbook.calculations import calculation_sheet, write_calculations, write_rules
from wizard.documents.workbook.capacity import write_capacity
from wizard.documents.workbook.costing import write_costing
from wizard.documents.workbook.drill import write_drill
from wizard.documents.workbook.extension import write_extension
from wizard.documents.workbook.network import write_network
from wizard.documents.workbook.options import OPTION_WIDTHS, write_options
from wizard.documents.workbook.running import write_running
from wizard.documents.workbook.sheets import write_assumptions, write_prices, write_search, write_summary
from wizard.documents.workbook.styles import Book, Workbook
from wizard.model.offer import Offer
from wizard.model.text import Language, Text

_SAFE = {"strings_to_formulas": False, "strings_to_urls": False, "strings_to_numbers": False, "in_memory": True}


_WRITING = 0.5
"""Share of the total time spent before the file is compressed."""


def workbook(offer: Offer, language: Language, tell: Tell | None = None) -> bytes:
    """Return the offer as a workbook: summary, bill, capacity, network, assumptions, calculations, prices."""
    target = io.BytesIO()
    source = Source(packaged(offer), Voice(language, offer.assessment.currency), fonts.measure)
    file = Workbook(target, dict(_SAFE))
    file.set_properties(
        {
            "title": document_words(source),
            "subject": cut(offer.project.title, NAME),
            "author": cut(offer.vendor, NAME),
            "comments": source.voice.say(Text("Fingerprint {print}", print=offer.assessment.fingerprint)),
            "created": datetime.combine(offer.date, time(), UTC).replace(tzinfo=None),
        }
    )
    book = Book(file, source)
    book.progress = progress = Progress(tell)
    progress.stage(_WRITING, 10 + len(book.plan.places))
    summary = book.sheet(Text("Summary"), (46, 24, 60))
    where = write_bill(book.sheet(Text("Bill"), tuple(one.width for one in Bill)), book)
    write_options(book.sheet(Text("Options"), OPTION_WIDTHS), book, where)
    write_summary(summary, book, where)
    if offer.extension is None:
        write_capacity(book)
        write_network(book)
        write_drill(book)
    else:
        write_extension(book, offer.extension)
    write_backup(book)
    write_running(book, where)
    write_assumptions(book)
    write_calculations(calculation_sheet(book), book)
    write_rules(book)
    write_prices(book)
    if source.internal:
        write_costing(book, where)
        write_search(book)
    summary.activate()
    progress.stage(1 - _WRITING, 1)
    file.close()
    progress.step()
    return target.getvalue()
