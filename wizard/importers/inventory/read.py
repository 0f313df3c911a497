"""Import an inventory: open the files as tables or text, parse each with its format, and merge them."""

from __future__ import annotations

import gc
import zipfile
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from wizard.importers.columns.rows import headed
from wizard.importers.files import csvtext, limits, prescan, tables
from wizard.importers.files.tables import ANY_SHEET, Source, Table
from wizard.importers.files.xls_prescan import MAGIC
from wizard.importers.formats import Format, Match, best, csv_sheet, formats, headed_sheets, understood
from wizard.importers.inventory import merging, preview
from wizard.importers.inventory.merging import Note, Part
from wizard.model.faults import FileFault, system_reason
from wizard.model.inventory import Inventory
from wizard.model.progress import in_stages, stage
from wizard.model.text import ENGLISH, Language, Text

_WORKBOOKS = (b"PK", MAGIC)
_Loose = tuple[Path, str, Table]
"""A CSV file's path, sheet name and table."""
_HEAD = 1 << 14
_TABLES = frozenset({".csv", ".xlsx", ".xls", ".xlsm", ".txt", ".json"})


def import_files(
    paths: Sequence[Path], language: Language = ENGLISH, given: Mapping[str, str] | None = None
) -> Inventory:
    """Import files and folders into one merged inventory.

    ``overrides`` is the user's column mapping: a heading for each field, optionally followed by a unit.

    Raises
    ------
    FileFault
        If one of them cannot be used.
    """
    try:
        with _no_collecting():
            with stage(0, 0.55):
                sources = [replace(source, given=given or {}) for source in open_sources(paths)]
            with stage(0.55, 0.95):
                parts = in_stages(_part, sources)
            del sources  # otherwise the next garbage collection traverses all their cells
            with stage(0.95, 1):
                return merging.merge(parts, language)
    except OSError as error:
        name = Path(str(error.filename or paths[0])).name
        raise FileFault(name, [Text("cannot be read ({detail})", detail=system_reason(error))]) from error


@contextmanager
def _no_collecting() -> Iterator[None]:
    """Pause garbage collection: the hundred thousand new cells and guests have no reference cycles."""
    was = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was:
            gc.enable()


def _part(source: Source) -> Part:
    """Parse a source and add a note on the data that its format never provides."""
    known = format_of(source)
    part = known.read(source)
    notes = (Note("warning", text, source.name) for text in source.notes)
    return replace(part, notes=(*notes, *part.notes, Note("info", known.lacks, source.name)))


def format_of(source: Source) -> Format:
    """Return the format that recognises a source.

    Raises
    ------
    FileFault
        If none does; the message lists the content found and the supported formats.
    """
    known, _ = best(source)
    if known is None:
        found = ", ".join(name[:40] for name in source.sheets[:12]) or "–"
        raise FileFault(
            source.name,
            [Text("has an unknown format: found {found}; expected {formats}", found=found, formats=understood())],
        )
    return known


def open_sources(paths: Sequence[Path]) -> list[Source]:
    """Open files and folders; CSV files in one folder that complement each other form one source."""
    sources: list[Source] = []
    loose: list[_Loose] = []
    for at, path in enumerate(paths):
        with stage(at, at + 1, of=len(paths)):
            if path.is_dir():
                sources += _folder(path)
            elif (kind := file_kind(path)) == "csv":
                loose.append((path, *_csv(path)))
            elif kind == "text":
                sources.append(tables.read_text(path))
            else:
                sources.append(_workbook(path))
    return sources + _grouped(loose)


def _workbook(path: Path) -> Source:
    """Read the sheets that a format knows by name, or all sheets if those do not identify the format."""
    unread = _unread(path)
    source = tables.read_workbook(path, _wanted(), unread)
    if best(source)[1] is Match.YES:
        return source
    if unread or len(source.tables) < len(source.sheets):
        source = tables.read_workbook(path, ANY_SHEET)
    return replace(source, tables=headed_sheets(source.tables))


def _unread(path: Path) -> dict[str, list[int]]:
    """Return, by sheet, the columns that the workbook's format does not use, judging by a preview."""
    try:
        with zipfile.ZipFile(path) as book:
            glance = preview.of_workbook(path.name, book)
    except prescan.FAULTS:
        return {}
    known, match = best(glance)
    if known is None or match is not Match.YES or known.sheets == ANY_SHEET:
        return {}
    return {
        name: [
            at for at, heading in enumerate(glance.tables[name].header) if heading and not known.reads(name, heading)
        ]
        for name in known.sheets & glance.tables.keys()
    }


def _wanted() -> frozenset[str]:
    return frozenset(sheet for one in formats() for sheet in one.sheets)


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
        head = file.read(_HEAD)
        if not head:
            raise FileFault(path.name, [Text("is empty")])
    if head.startswith(_WORKBOOKS):
        return "workbook"
    return "text" if csvtext.is_document(head) and path.suffix.casefold() != ".csv" else "csv"


def _folder(path: Path) -> list[Source]:
    """Open the exports in a folder: workbooks, or CSV files that may come from several servers."""
    files = sorted(file for file in path.iterdir() if file.is_file() and file.suffix.casefold() in _TABLES)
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
    known = [source for source in sources if best(source)[0] is not None]
    if not known or len(known) == len(sources):
        return sources
    strange = ", ".join(source.name for source in sources if source not in known)
    note = Text("files in the folder that are not inventories were skipped: {files}", files=strange[:200])
    return [replace(known[0], notes=(note,)), *known[1:]]


def _csv(path: Path) -> tuple[str, Table]:
    """Read a CSV file and return its sheet name and table."""
    if file_kind(path) == "workbook":
        raise FileFault(
            path.name, [Text("is named as a CSV file but is a workbook: rename it to .xlsx and import that")]
        )
    table = headed(tables.read_csv(path, path.name))
    sheet = csv_sheet(path.name, table.header)
    return (sheet, replace(table, name=sheet)) if sheet else (path.name.casefold(), table)


def _grouped(read: Sequence[_Loose]) -> list[Source]:
    """Group the CSV files of a folder that are sheets of one export.

    A sheet that occurs twice means several exports; the rest of the file name then determines the group.
    """
    groups: list[tuple[tuple[Path, str], dict[str, Table], list[Path]]] = []
    times = Counter((path.resolve().parent, sheet) for path, sheet, _ in read)
    several = {folder for (folder, _), count in times.items() if count > 1}
    for path, sheet, table in read:
        folder = path.resolve().parent
        place = (folder, path.stem.casefold().replace(sheet, "") if folder in several else "")
        group = next((one for one in groups if one[0] == place and sheet not in one[1]), None)
        if group is None:
            groups.append((place, {sheet: table}, [path]))
        else:
            group[1][sheet] = table
            group[2].append(path)
    return [_csv_source(found, files) for _, found, files in groups]


def _csv_source(found: dict[str, Table], files: list[Path]) -> Source:
    """Combine CSV files into one source; a single file is described by its headings."""
    names = tuple(file.name for file in files)
    seen = next(iter(found.values())).header if len(files) == 1 else names
    return Source(", ".join(names)[:120], found, seen, tables.digest(files))
