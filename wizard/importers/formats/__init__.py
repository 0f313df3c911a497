"""The formats of inventories: each module or package in this folder is one, and says in ``FORMAT`` what it is.

Nothing else names a format. What is here is read by ``rackwright import``, by a drop on the window, offered by the file
dialog and named where a file cannot be read.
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
    """How sure a format is that a file is its own."""

    NO = 0
    PERHAPS = 1
    """It can be read, and a more particular format goes first: a plain list of machines."""
    YES = 2


def _everything(sheet: str, heading: str) -> bool:
    return True


def _no_sheet(file: str, headings: tuple[str, ...]) -> str | None:
    return None


@dataclass(frozen=True)
class Format:
    """What a module declares of its format."""

    name: Text
    """As the user knows it, such as the program that writes it."""
    endings: tuple[str, ...]
    """Of its files, such as ``xlsx``: for the file dialog, and for sentences. A file is known by its content."""
    match: Callable[[Source], Match]
    """Judges a source by what is in it. While a file is dragged, the source holds only the beginning of it."""
    read: Callable[[Source], Part]
    """Returns what a source says. Missing is None; what is left out, filled in or doubted becomes a note."""
    lacks: Text
    """What sizing would use and no file of this format says, in one sentence for the audit."""
    sheets: frozenset[str] = ANY_SHEET
    """The sheets of a workbook that it reads, as :func:`~wizard.importers.files.tables.fold_name` writes them."""
    reads: Callable[[str, str], bool] = _everything
    """Whether it has a use for a column of one of these sheets, by its heading: the others are not even loaded."""
    csv_sheet: Callable[[str, tuple[str, ...]], str | None] = _no_sheet
    """Where several CSV files make one export: which sheet the one with this name and these headings is."""


def formats() -> tuple[Format, ...]:
    """Return every format; the modules are imported when they are first asked for."""
    names = sorted(module.name for module in pkgutil.iter_modules(__path__))
    return tuple(import_module(f"{__name__}.{name}").FORMAT for name in names)


def best(source: Source) -> tuple[Format | None, Match]:
    """Return the format that is surest of a source, and how sure it is; None where none knows it."""
    found: tuple[Format | None, Match] = (None, Match.NO)
    # Who knows many sheets by their names says so at once; others look at every heading.
    for one in sorted(formats(), key=lambda each: -len(each.sheets)):
        match = one.match(source)
        if match is Match.YES:
            return one, match
        if match > found[1]:
            found = one, match
    return found


def csv_sheet(name: str, headings: tuple[str, ...]) -> str | None:
    """Return the sheet of an export that a CSV file is, or None where it stands alone."""
    return next((sheet for one in formats() if (sheet := one.csv_sheet(name, headings))), None)


def headed_sheets(found: Mapping[str, Table]) -> dict[str, Table]:
    """Return tables from their headings on, each by the name that the tool gives it which wrote such headings."""
    named: dict[str, Table] = {}
    for name, table in found.items():
        whole = headed(table)
        named.setdefault(csv_sheet("", whole.header) or name, whole)
    return named


def understood() -> Text:
    """Return the names of all formats with the endings of their files."""
    return joined(Text("{name} ({endings})", name=one.name, endings=", ".join(one.endings)) for one in formats())
