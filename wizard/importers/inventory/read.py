"""Import an inventory: open the files as tables or text, parse each with its format, and merge them."""

from __future__ import annotations

import gc
import zipfile
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from wizard.importers.columns.rows import locate_header
from wizard.importers.files import csvtext, limits, prescan, tables
from wizard.importers.files.tables import ANY_SHEET, ImportSource, RawTable
from wizard.importers.files.xls_prescan import MAGIC
from wizard.importers.formats import (
    FormatMatch,
    InventoryFormat,
    all_formats,
    describe_formats,
    detect_csv_sheet,
    detect_format,
    identify_sheets,
)
from wizard.importers.inventory import merging, preview
from wizard.importers.inventory.merging import AuditNote, InventoryPart
from wizard.model.faults import FileFault, describe_os_error
from wizard.model.inventory import Inventory
from wizard.model.progress import map_with_progress, progress_stage
from wizard.model.text import ENGLISH, Language, Text

_WORKBOOK_SIGNATURES = (b"PK", MAGIC)
_CsvSheet = tuple[Path, str, RawTable]
"""A CSV file's path, sheet name and table."""
_HEAD_BYTES = 1 << 14
_EXPORT_SUFFIXES = frozenset({".csv", ".xlsx", ".xls", ".xlsm", ".txt", ".json"})


def import_files(
    paths: Sequence[Path], language: Language = ENGLISH, overrides: Mapping[str, str] | None = None
) -> Inventory:
    """Import files and folders into one merged inventory.

    ``overrides`` is the user's column mapping: a heading for each field, optionally followed by a unit.

    Raises
    ------
    FileFault
        If one of them cannot be used.
    """
    try:
        with _gc_paused():
            with progress_stage(0, 0.55):
                sources = [replace(source, column_overrides=overrides or {}) for source in open_sources(paths)]
            with progress_stage(0.55, 0.95):
                parts = map_with_progress(_parse_source, sources)
            del sources  # otherwise the next garbage collection traverses all their cells
            with progress_stage(0.95, 1):
                return merging.merge_parts(parts, language)
    except OSError as error:
        name = Path(str(error.filename or paths[0])).name
        raise FileFault(name, [Text("cannot be read ({detail})", detail=describe_os_error(error))]) from error


@contextmanager
def _gc_paused() -> Iterator[None]:
    """Pause garbage collection: the hundred thousand new cells and guests have no reference cycles."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()


def _parse_source(source: ImportSource) -> InventoryPart:
    """Parse a source and add a note on the data that its format never provides."""
    source_format = require_format(source)
    part = source_format.read(source)
    notes = (AuditNote("warning", text, source.name) for text in source.notes)
    return replace(part, notes=(*notes, *part.notes, AuditNote("info", source_format.missing_data, source.name)))


def require_format(source: ImportSource) -> InventoryFormat:
    """Return the format that recognises a source.

    Raises
    ------
    FileFault
        If none does; the message lists the content found and the supported formats.
    """
    source_format, _ = detect_format(source)
    if source_format is None:
        sheet_names = ", ".join(name[:40] for name in source.sheets[:12]) or "–"
        raise FileFault(
            source.name,
            [
                Text(
                    "has an unknown format: found {found}; expected {formats}",
                    found=sheet_names,
                    formats=describe_formats(),
                )
            ],
        )
    return source_format


def open_sources(paths: Sequence[Path]) -> list[ImportSource]:
    """Open files and folders; CSV files in one folder that complement each other form one source."""
    sources: list[ImportSource] = []
    csv_sheets: list[_CsvSheet] = []
    for index, path in enumerate(paths):
        with progress_stage(index, index + 1, total=len(paths)):
            if path.is_dir():
                sources += _open_folder(path)
            elif (kind := file_kind(path)) == "csv":
                csv_sheets.append((path, *_open_csv(path)))
            elif kind == "text":
                sources.append(tables.read_text_source(path))
            else:
                sources.append(_open_workbook(path))
    return sources + _group_csv_sheets(csv_sheets)


def _open_workbook(path: Path) -> ImportSource:
    """Read the sheets that a format knows by name, or all sheets if those do not identify the format."""
    unused = _unused_columns(path)
    source = tables.read_workbook(path, _known_sheet_names(), unused)
    if detect_format(source).match is FormatMatch.YES:
        return source
    if unused or len(source.tables) < len(source.sheets):
        source = tables.read_workbook(path, ANY_SHEET)
    return replace(source, tables=identify_sheets(source.tables))


def _unused_columns(path: Path) -> dict[str, list[int]]:
    """Return, by sheet, the columns that the workbook's format does not use, judging by a preview."""
    try:
        with zipfile.ZipFile(path) as book:
            sample = preview.preview_workbook(path.name, book)
    except prescan.ARCHIVE_ERRORS:
        return {}
    source_format, match = detect_format(sample)
    if source_format is None or match is not FormatMatch.YES or source_format.sheets == ANY_SHEET:
        return {}
    return {
        name: [
            column
            for column, heading in enumerate(sample.tables[name].header)
            if heading and not source_format.uses_column(name, heading)
        ]
        for name in source_format.sheets & sample.tables.keys()
    }


def _known_sheet_names() -> frozenset[str]:
    return frozenset(sheet for entry in all_formats() for sheet in entry.sheets)


def file_kind(path: Path) -> str:
    """Classify a file as a ``workbook``, a text table (``csv``), or other ``text`` such as JSON.

    Raises
    ------
    FileFault
        If it is missing, not a regular file, or empty.
    """
    if not path.exists():
        raise FileFault(path.name, [Text("does not exist: check the name and the folder")])
    if not path.is_file():
        raise FileFault(path.name, [Text("is not a file")])
    with path.open("rb") as file:
        head = file.read(_HEAD_BYTES)
        if not head:
            raise FileFault(path.name, [Text("is empty")])
    if head.startswith(_WORKBOOK_SIGNATURES):
        return "workbook"
    return "text" if csvtext.looks_like_json_or_xml(head) and path.suffix.casefold() != ".csv" else "csv"


def _open_folder(path: Path) -> list[ImportSource]:
    """Open the exports in a folder: workbooks, or CSV files that may come from several servers."""
    files = sorted(file for file in path.iterdir() if file.is_file() and file.suffix.casefold() in _EXPORT_SUFFIXES)
    files = [file for file in files if not file.name.startswith(("~$", "."))]
    if not files:
        reason = Text("the folder contains no CSV files or workbooks: choose the folder with the export")
        raise FileFault(path.name, [reason])
    if len(files) > limits.CSV_FILES:
        reason = Text(
            "the folder contains {count:file|files}, too many for an export: choose a folder with a single export",
            count=len(files),
        )
        raise FileFault(path.name, [reason])
    sources = open_sources(files)
    recognised = [source for source in sources if detect_format(source).format is not None]
    if not recognised or len(recognised) == len(sources):
        return sources
    unrecognised = ", ".join(source.name for source in sources if source not in recognised)
    note = Text("files in the folder that are not inventories were skipped: {files}", files=unrecognised[:200])
    return [replace(recognised[0], notes=(note,)), *recognised[1:]]


def _open_csv(path: Path) -> tuple[str, RawTable]:
    """Read a CSV file and return its sheet name and table."""
    if file_kind(path) == "workbook":
        raise FileFault(
            path.name, [Text("is named as a CSV file but is a workbook: rename it to .xlsx and import that")]
        )
    table = locate_header(tables.read_csv(path, path.name))
    sheet = detect_csv_sheet(path.name, table.header)
    return (sheet, replace(table, name=sheet)) if sheet else (path.name.casefold(), table)


class _CsvExport(NamedTuple):
    """The CSV files of one export, keyed by their folder and the common part of their names."""

    key: tuple[Path, str]
    sheets: dict[str, RawTable]
    files: list[Path]


def _group_csv_sheets(csv_sheets: Sequence[_CsvSheet]) -> list[ImportSource]:
    """Group the CSV files of a folder that are sheets of one export.

    A sheet that occurs twice means several exports; the rest of the file name then determines the group.
    """
    groups: list[_CsvExport] = []
    counts = Counter((path.resolve().parent, sheet) for path, sheet, _ in csv_sheets)
    multi_export_folders = {folder for (folder, _), count in counts.items() if count > 1}
    for path, sheet, table in csv_sheets:
        folder = path.resolve().parent
        export_key = (folder, path.stem.casefold().replace(sheet, "") if folder in multi_export_folders else "")
        group = next(
            (candidate for candidate in groups if candidate.key == export_key and sheet not in candidate.sheets), None
        )
        if group is None:
            groups.append(_CsvExport(export_key, {sheet: table}, [path]))
        else:
            group.sheets[sheet] = table
            group.files.append(path)
    return [_build_csv_source(group.sheets, group.files) for group in groups]


def _build_csv_source(sheets: dict[str, RawTable], files: list[Path]) -> ImportSource:
    """Combine CSV files into one source; a single file is described by its headings."""
    names = tuple(file.name for file in files)
    labels = next(iter(sheets.values())).header if len(files) == 1 else names
    return ImportSource(", ".join(names)[:120], sheets, labels, tables.hash_files(files))
