"""What each module in ``formats`` declares about its inventory format."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import IntEnum

from wizard.inventory.reading.merging import InventoryPart
from wizard.model.values.text import Text
from wizard.tables.files.tables import ANY_SHEET, ImportSource


class FormatMatch(IntEnum):
    """A format's confidence that it recognises a file."""

    NO = 0
    PERHAPS = 1
    """Readable, but a more specific format takes precedence. Used for a plain list of machines."""
    YES = 2


def _no_unused_columns(sheet: str, header: Sequence[str]) -> list[int]:
    return []


def _no_csv_sheet(file: str, headings: tuple[str, ...]) -> str | None:
    return None


def _no_unused_sheets(preview: ImportSource) -> frozenset[str]:
    return frozenset()


@dataclass(frozen=True)
class InventoryFormat:
    """The declaration of an inventory format."""

    name: Text
    """The display name, such as that of the program that writes the format."""
    extensions: tuple[str, ...]
    """File extensions such as ``xlsx``, for the file dialog and messages. Detection uses the content."""
    match: Callable[[ImportSource], FormatMatch]
    """Rates a source by its content. During a drag, the source holds only the start of the file."""
    read: Callable[[ImportSource], InventoryPart]
    """Parses a source. Missing values are None; skipped, filled-in or doubtful data produces a note."""
    missing_data: Text | None = None
    """One sentence for the audit, naming the sizing inputs that this format never provides, other than IOPS."""
    sheets: frozenset[str] = ANY_SHEET
    """The normalised names of the workbook sheets that the format reads."""
    unused_columns: Callable[[str, Sequence[str]], list[int]] = _no_unused_columns
    """The columns that need not be loaded, given a sheet's name and headings."""
    csv_sheet: Callable[[str, tuple[str, ...]], str | None] = _no_csv_sheet
    """For exports made of several CSV files: the sheet that a file represents, given its name and headings."""
    unused_sheets: Callable[[ImportSource], frozenset[str]] = _no_unused_sheets
    """The sheets that need not be loaded, given a part of the workbook. All others may list disks or hosts."""
    best_match: FormatMatch = FormatMatch.YES
    """The highest rating that ``match`` gives."""
