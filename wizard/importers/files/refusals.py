"""Why a workbook is not read.

The child that looks at it names the reason only: loading sentences would take it as long as all its other work.
"""

from __future__ import annotations

from collections.abc import Mapping

from wizard.model.text import Text

REFUSALS: Mapping[str, Text] = {
    "damaged": Text("the workbook is damaged or incomplete ({detail}): copy or export it again"),
    "old": Text("is in the old format (.xls) and cannot be read: save it as .xlsx and import that"),
    "parts": Text(
        "the workbook consists of {entries:internal file|internal files}, more than any inventory has: export it again"
    ),
    "binary": Text("is a binary workbook (.xlsb): save it as .xlsx and import that"),
    "open document": Text("is an OpenDocument file: save it as .xlsx and import that"),
    "archive": Text("is a zip archive and not a workbook: unpack it and import the folder or the files in it"),
    "locked": Text("is protected by a password: save it without one"),
    "expanded": Text("is too large when unpacked ({expanded:size}): at most {limit:size} are read"),
    "entities": Text("the workbook declares XML entities of its own and is not read for safety: export it again"),
    "letters": Text("the workbook is not written in UTF-8: save it again as .xlsx"),
    "sparse": Text(
        "a sheet spreads its values over {cells:cell|cells}, at most {limit} are read: remove stray values far "
        "from the table, or export again"
    ),
    "too much": Text("the sheets are too large: at most {cells:cell|cells} and {limit:size} of text are read"),
}
