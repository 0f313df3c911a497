"""Inventory formats: each module or package in this folder is one and declares itself in ``FORMAT``.

There is no other registry. Every format here is accepted by ``rackwright import`` and by drag and drop, offered in the
file dialog, and listed in the error for an unreadable file.
"""

from __future__ import annotations

import pkgutil
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from enum import IntEnum
from importlib import import_module

from wizard.importers.columns.rows import headed
from wizard.importers.files.tables import ANY_SHEET, Source, Table
from wizard.importers.inventory.merging import Part
from wizard.model.names import joined
from wizard.model.text import Text


class Match(IntEnum):
    """A format's confidence that it recognises a file."""

    NO = 0
    PERHAPS = 1
    """Readable, but a more specific format takes precedence. Used for a plain list of machines."""
    YES = 2


def _everything(sheet: str, heading: str) -> bool:
    return True


def _no_sheet(file: str, headings: tuple[str, ...]) -> str | None:
    return None


@dataclass(frozen=True)
class Format:
    """The declaration of an inventory format."""

    name: Text
    """The display name, such as that of the program that writes the format."""
    endings: tuple[str, ...]
    """File extensions such as ``xlsx``, for the file dialog and messages. Detection uses the content."""
    match: Callable[[Source], Match]
    """Rates a source by its content. During a drag, the source holds only the start of the file."""
    read: Callable[[Source], Part]
    """Parses a source. Missing values are None; skipped, filled-in or doubtful data produces a note."""
    lacks: Text
    """One sentence for the audit, naming the sizing inputs that this format never provides."""
    sheets: frozenset[str] = ANY_SHEET
    """The normalised names of the workbook sheets that the format reads."""
    reads: Callable[[str, str], bool] = _everything
    """Whether a column is used, given its sheet and heading; other columns are not loaded."""
    csv_sheet: Callable[[str, tuple[str, ...]], str | None] = _no_sheet
    """For exports made of several CSV files: the sheet that a file represents, given its name and headings."""


def formats() -> tuple[Format, ...]:
    """Return every format, importing the modules on first use."""
    names = sorted(module.name for module in pkgutil.iter_modules(__path__))
    return tuple(import_module(f"{__name__}.{name}").FORMAT for name in names)


def best(source: Source) -> tuple[Format | None, Match]:
    """Return the best-matching format and its confidence; the format is None if none matches."""
    found: tuple[Format | None, Match] = (None, Match.NO)
    # Try formats with many named sheets first: they decide quickly, while others inspect every heading.
    for one in sorted(formats(), key=lambda each: -len(each.sheets)):
        match = one.match(source)
        if match is Match.YES:
            return one, match
        if match > found[1]:
            found = one, match
    return found


def csv_sheet(name: str, headings: tuple[str, ...]) -> str | None:
    """Return the export sheet that a CSV file represents, or None for a standalone file."""
    return next((sheet for one in formats() if (sheet := one.csv_sheet(name, headings))), None)


def headed_sheets(found: Mapping[str, Table]) -> dict[str, Table]:
    """Trim each table to its header row and key it by the sheet name that its headings indicate."""
    named: dict[str, Table] = {}
    for name, table in found.items():
        whole = headed(table)
        named.setdefault(csv_sheet("", whole.header) or name, whole)
    return named


def understood() -> Text:
    """List the names of all formats with their file extensions."""
    return joined(Text("{name} ({endings})", name=one.name, endings=", ".join(one.endings)) for one in formats())
