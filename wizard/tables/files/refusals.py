"""Messages for rejected workbooks and PDFs.

The child process reports only the key of the reason: loading the messages would double its run time.
"""

from __future__ import annotations

from collections.abc import Mapping

from wizard.model.values.faults import DAMAGED_PDF
from wizard.model.values.text import Text

REJECTION_MESSAGES: Mapping[str, Text] = {
    "damaged": Text("the workbook is damaged or incomplete: copy or export it again"),
    "old": Text("is in the legacy .xls format and cannot be read: save it as .xlsx and import that"),
    "parts": Text(
        "the workbook contains {entries:internal file|internal files}, too many for an inventory: export it again"
    ),
    "binary": Text("is a binary workbook (.xlsb): save it as .xlsx and import that"),
    "open document": Text("is an OpenDocument file: save it as .xlsx and import that"),
    "archive": Text("is a zip archive, not a workbook: extract it and import the folder or its files"),
    "locked": Text("is password-protected: save it without a password"),
    "damaged pdf": DAMAGED_PDF,
    "long pdf": Text(
        "the PDF has more than {pages:page|pages} or {characters:character|characters}: save only the pages with the "
        "items and the total"
    ),
    "expanded": Text("is too large when uncompressed ({expanded:size}): the limit is {limit:size}"),
    "entities": Text(
        "the workbook declares custom XML entities and was rejected for security reasons: export it again"
    ),
    "letters": Text("the workbook is not UTF-8 encoded: save it again as .xlsx"),
    "sparse": Text(
        "a sheet spans {cells:cell|cells}, but the limit is {limit}: remove stray values far outside the table, or "
        "export it again"
    ),
    "too much": Text("the sheets are too large: the limit is {cells:cell|cells} and {limit:size} of text"),
}
_DOCUMENT_TOO_LARGE = Text("the document is too large: copy its requirements into a new one")
WORD_REJECTION_MESSAGES: Mapping[str, Text] = {
    "damaged": Text("the document is damaged or password-protected: save it again as .docx, without a password"),
    "entities": Text("the document declares custom XML entities and was rejected for security reasons: save it again"),
    "expanded": REJECTION_MESSAGES["expanded"],
    "parts": _DOCUMENT_TOO_LARGE,
    "too much": _DOCUMENT_TOO_LARGE,
}
