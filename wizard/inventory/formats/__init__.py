"""Inventory formats: each module or package in this folder is one and declares itself in ``FORMAT``.

There is no other registry. Every format here is accepted by ``rackwright import`` and by drag and drop, offered in the
file dialog, and listed in the error for an unreadable file.
"""

from __future__ import annotations

import pkgutil
from collections.abc import Container, Mapping
from importlib import import_module
from typing import NamedTuple

from wizard.inventory.reading.format_declaration import FormatMatch, InventoryFormat
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.tables.columns.rows import locate_header
from wizard.tables.files.tables import ImportSource, RawTable


def all_formats() -> tuple[InventoryFormat, ...]:
    """Return every format, importing the modules on first use."""
    names = sorted(module.name for module in pkgutil.iter_modules(__path__))
    return tuple(import_module(f"{__name__}.{name}").FORMAT for name in names)


class DetectedFormat(NamedTuple):
    """The format of a source, if any, and how well it matches."""

    format: InventoryFormat | None
    match: FormatMatch


def detect_format(source: ImportSource, least: FormatMatch = FormatMatch.PERHAPS) -> DetectedFormat:
    """Return the best-matching format and its confidence; the format is None if none reaches ``least``."""
    best = DetectedFormat(None, FormatMatch.NO)
    # Try formats with many named sheets first: they decide quickly, while others inspect every heading.
    for candidate in sorted(all_formats(), key=lambda entry: -len(entry.sheets)):
        match = candidate.match(source) if candidate.best_match >= least else FormatMatch.NO
        if match is FormatMatch.YES:
            return DetectedFormat(candidate, match)
        if match > best.match and match >= least:
            best = DetectedFormat(candidate, match)
    return best


def detect_csv_sheet(name: str, headings: tuple[str, ...]) -> str | None:
    """Return the export sheet that a CSV file represents, or None for a standalone file."""
    return next((sheet for candidate in all_formats() if (sheet := candidate.csv_sheet(name, headings))), None)


def identify_sheets(tables: Mapping[str, RawTable], taken: Container[str] = ()) -> dict[str, RawTable]:
    """Trim each table to its header row and key it by the sheet name that its headings indicate, unless ``taken``."""
    named: dict[str, RawTable] = {}
    for name, table in tables.items():
        trimmed = locate_header(table)
        sheet = detect_csv_sheet("", trimmed.header)
        is_free = sheet not in named and sheet not in taken
        named[sheet if sheet and is_free else name] = trimmed
    return named


def describe_formats() -> Text:
    """List the names of all formats with their file extensions."""
    return join_texts(
        Text("{name} ({endings})", name=entry.name, endings=", ".join(entry.extensions)) for entry in all_formats()
    )
