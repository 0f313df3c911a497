"""Write answers and prices into a buyer's CSV file, preserving all other bytes."""

from __future__ import annotations

import re

from wizard.documents.data_files.bill_files import escape_formula
from wizard.documents.xml_characters import INVALID_XML_CHARACTERS
from wizard.model.values.encoding import decode
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tender.buyer_files.workbook_writer import CellTexts, FilledFile


def fill_csv(content: bytes, delimiter: str, cells: CellTexts) -> FilledFile:
    """Return the CSV file with the given texts written into its fields."""
    try:
        # Escaping preserves the bytes that Windows-1252 lacks, such as the Czech “ť”.
        original = decode(content, "surrogateescape")
    except UnicodeError:
        raise FileFault.inside(Text("cannot be read as a CSV table: export it again")) from None
    text = original.text
    fields = _field_spans(text, delimiter)
    filled = FilledFile(b"")
    # Work from the end, so that the offsets of the remaining fields stay valid.
    for (row, column), answer in sorted(cells.items(), reverse=True):
        if row > len(fields):
            filled.refused.append(Text("{cell}: {reason}", cell=f"{row}", reason=Text("is beyond the end of the file")))
            continue
        spans = fields[row - 1]
        if (missing := column + 1 - len(spans)) > 0:
            _, row_end = spans[-1]
            text = text[:row_end] + delimiter * missing + text[row_end:]
            offsets = (row_end + n * len(delimiter) for n in range(1, missing + 1))
            spans += [(offset, offset) for offset in offsets]
        start, end = spans[column]
        # A character that the buyer's encoding lacks becomes a question mark.
        field = _quote_field(answer, delimiter).encode(original.encoding, "replace").decode(original.encoding)
        text = text[:start] + field + text[end:]
        filled.cells.append((row, column))
    filled.content = original.encode(text, "surrogateescape")
    return filled


def _quote_field(answer: str, delimiter: str) -> str:
    answer = INVALID_XML_CHARACTERS.sub("", answer)
    if answer != "-":  # a buyer's word for "not applicable"
        answer = escape_formula(answer)
    return '"' + answer.replace('"', '""') + '"' if re.search(r'[\r\n"]|' + re.escape(delimiter), answer) else answer


def _field_spans(text: str, delimiter: str) -> list[list[tuple[int, int]]]:
    """Return the start and end offsets of each field of each record."""
    records: list[list[tuple[int, int]]] = [[]]
    start = 0
    quoted = False
    position = 0
    while position < len(text):
        char = text[position]
        if char == '"':
            quoted = not quoted
        elif not quoted and char == delimiter:
            records[-1].append((start, position))
            start = position + 1
        elif not quoted and char in "\r\n":
            records[-1].append((start, position))
            position += 1 if text[position : position + 2] == "\r\n" else 0
            start = position + 1
            records.append([])
        position += 1
    records[-1].append((start, len(text)))
    return records
