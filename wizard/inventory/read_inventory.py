"""Import an inventory: open the files as tables or text, parse each with its format, and merge them."""

from __future__ import annotations

import zipfile
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from wizard.checkpoint import collection_postponed
from wizard.inventory.form_lists import added_sheets
from wizard.inventory.form_sheets import form_sheets
from wizard.inventory.formats import all_formats, detect_csv_sheet, detect_format, identify_sheets
from wizard.inventory.reading import merging, preview
from wizard.inventory.reading.columns.overrides import check_overrides, column_answers, find_column, sheet_answer
from wizard.inventory.reading.doubts.repeats import compare_files
from wizard.inventory.reading.format_declaration import FormatMatch, InventoryFormat
from wizard.inventory.reading.list_reading import require_answers
from wizard.inventory.reading.merging import AuditNote, InventoryPart
from wizard.inventory.reading.platform import detect_hypervisor
from wizard.inventory.reading.unknown_files import explain_unknown_file
from wizard.inventory.reading.utilisation import describe_load
from wizard.model.imported.cluster_report import Cluster
from wizard.model.imported.column_meanings import IGNORED_SHEET, OpenQuestions, TableInterpretation
from wizard.model.imported.inventory import Inventory
from wizard.model.values.faults import FileFault, describe_os_error
from wizard.model.values.progress import map_with_progress, progress_stage
from wizard.model.values.text import ENGLISH, Language, Text
from wizard.paths import check_path
from wizard.tables.columns.rows import locate_header
from wizard.tables.files import limits, prescan, tables
from wizard.tables.files.file_kind import file_kind
from wizard.tables.files.json_text import extract_json
from wizard.tables.files.record_text import parse_json_records
from wizard.tables.files.tables import ANY_SHEET, ImportSource, RawTable

_CsvSheet = tuple[Path, str, RawTable]
"""A CSV file's path, sheet name and table."""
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
        with collection_postponed():
            with progress_stage(0, 0.55):
                sources = open_sources(paths, overrides or {})
            with progress_stage(0.55, 0.95):
                parts = _parse_sources(sources, overrides or {})
            del sources  # otherwise the next garbage collection traverses all their cells
            with progress_stage(0.95, 1):
                return merging.merge_parts(parts, language)
    except OSError as error:
        name = Path(str(error.filename or paths[0])).name
        raise FileFault(name, [Text("cannot be read ({detail})", detail=describe_os_error(error))]) from error


def _parse_sources(sources: Sequence[ImportSource], overrides: Mapping[str, str]) -> list[InventoryPart]:
    """Parse the sources with the user's answers, raising the open questions of all of them together."""
    ignored = [source.name for source in sources if sheet_answer(overrides, source.name) == IGNORED_SHEET]
    kept = [replace(source, column_overrides=overrides) for source in sources if source.name not in ignored]
    if not kept:
        raise FileFault(ignored[0], [Text("is left out, so there is nothing to import")])
    tables: list[TableInterpretation] = []
    blocked: list[str] = []

    def parse(source: ImportSource) -> list[InventoryPart]:
        try:
            return [_parse_source(source)]
        except OpenQuestions as error:
            tables.extend(error.tables)
            blocked.append(source.name)
            return []
        except FileFault:
            check_overrides(overrides, sources, None)  # a mistyped heading is the more likely cause
            raise

    parts = compare_files([part for parsed in map_with_progress(parse, kept) for part in parsed], overrides)
    tables += (table for part in parts for table in part.tables)
    check_overrides(overrides, sources, tables)
    require_answers(", ".join(blocked or (source.name for source in kept))[:120], tables)
    for part in parts:
        _require_result(part)
    notes = (AuditNote("info", Text("left out as you specified: {names}", names=name), name) for name in ignored)
    return [replace(parts[0], notes=(*notes, *parts[0].notes)), *parts[1:]]


def _require_result(part: InventoryPart) -> None:
    """Refuse a file that adds nothing to the inventory, citing the notes that say why."""
    has_vms = any(imported.excluded is None for imported in part.guests)
    if has_vms or part.hosts or part.datastores or part.contract or part.has_summary or part.cluster != Cluster():
        return
    if part.guests:
        reason = Text("lists only templates or other VMs that are not migrated: export all VMs")
    else:
        reason = Text("contains no VMs or hosts: check that the export is complete")
    raise FileFault(part.file.name, [reason, *(note.text for note in part.notes if note.level != "info" or note.mark)])


def _parse_source(source: ImportSource) -> InventoryPart:
    """Parse a source and add notes on what it has measured and what its format never provides."""
    source_format = require_format(source)
    part = source_format.read(source)
    if part.file.hypervisor is None:
        part = replace(
            part, file=part.file.model_copy(update={"hypervisor": detect_hypervisor(source.tables.values())})
        )
    notes = (AuditNote("warning", text, source.name) for text in source.notes)
    remarks = (
        AuditNote("info", text, source.name) for text in (*describe_load(part), source_format.missing_data) if text
    )
    return replace(part, notes=(*notes, *part.notes, *remarks))


def require_format(source: ImportSource) -> InventoryFormat:
    """Return the format that recognises a source.

    Raises
    ------
    FileFault
        If none does; the message names the cause if it is known, else what a list needs.
    """
    source_format, _ = detect_format(source)
    if source_format is None:
        raise FileFault(source.name, [explain_unknown_file(source)])
    return source_format


def open_sources(paths: Sequence[Path], overrides: Mapping[str, str]) -> list[ImportSource]:
    """Open files and folders; CSV files in one folder that complement each other form one source."""
    sources: list[ImportSource] = []
    csv_sheets: list[_CsvSheet] = []
    for index, path in enumerate(paths):
        with progress_stage(index, index + 1, total=len(paths)):
            if check_path(path).is_folder:
                sources += _open_folder(path, overrides)
            elif (kind := file_kind(path)) == "csv":
                csv_sheets.append((path, *_open_csv(path)))
            elif kind == "text":
                sources.append(_open_text(path))
            else:
                sources.append(_open_workbook(path, overrides))
    sources += _group_csv_sheets(csv_sheets)
    # An export that comes with a questionnaire takes the place of its empty list.
    return [source for source in sources if source.sheets or source.tables or source.text] or sources


def _open_text(path: Path) -> ImportSource:
    """Open a non-tabular file; JSON that no format knows becomes a table if it is a list of objects."""
    source = tables.read_text_source(path)
    if detect_format(source).format is None:
        with suppress(FileFault):
            if rows := parse_json_records(extract_json(source.text, path.name)):
                table = tables.build_table(path.name, enumerate(rows))
                return replace(source, tables=identify_sheets({path.name.casefold(): table}), text="")
    return source


def _open_workbook(path: Path, overrides: Mapping[str, str]) -> ImportSource:
    """Read the sheets that a format knows by name first, so that it can spare those that it never needs."""
    plan = _plan_reading(path, overrides)
    source = tables.read_workbook(path, _known_sheet_names() - plan.unused_sheets, plan.unused_columns)
    source_format = detect_format(source, FormatMatch.YES).format
    if source_format is not None:
        source = _with_other_sheets(path, source, source_format)
        return replace(source, skipped_headings=plan.skipped_headings)
    if plan.unused_columns or len(source.tables) < len(source.sheets):
        source = tables.read_workbook(path, ANY_SHEET)
    if form_sheets(source.tables) is not None:
        lists = added_sheets(source.tables).lists
        source = replace(source, tables=lists, sheets=tuple(table.name for table in lists.values()))
    return replace(source, tables=identify_sheets(source.tables))


def _with_other_sheets(path: Path, source: ImportSource, source_format: InventoryFormat) -> ImportSource:
    """Add the sheets whose names the format does not know, because their headings may be those of disks or hosts."""
    names = frozenset(map(tables.normalise_sheet_name, source.unloaded_sheets)) - source_format.unused_sheets(source)
    # No spreadsheet allows other names, and the reader's command line could not carry them.
    names = frozenset(name for name in names if name.isprintable() and ":" not in name)
    if not names:
        return source
    others = tables.read_workbook(path, names)
    unloaded = tuple(name for name in source.unloaded_sheets if name in others.unloaded_sheets)
    all_tables = source.tables | identify_sheets(others.tables, taken=source.tables)
    return replace(source, tables=all_tables, unloaded_sheets=unloaded)


class _ReadingPlan(NamedTuple):
    """The parts of a workbook that need not be loaded."""

    unused_sheets: frozenset[str]
    unused_columns: dict[str, list[int]]
    skipped_headings: dict[str, list[str]]


def _plan_reading(path: Path, overrides: Mapping[str, str]) -> _ReadingPlan:
    """Return what neither the workbook's format nor the user's mapping needs, judging by a preview."""
    everything = _ReadingPlan(frozenset(), {}, {})
    try:
        with zipfile.ZipFile(path) as book:
            sample = preview.preview_workbook(path.name, book)
    except prescan.ARCHIVE_ERRORS:
        return everything
    source_format = detect_format(sample, FormatMatch.YES).format
    if source_format is None or source_format.sheets == ANY_SHEET:
        return everything
    unused_sheets = source_format.unused_sheets(sample)
    unused_columns = {}
    for name in sorted((source_format.sheets - unused_sheets) & sample.tables.keys()):
        header = sample.tables[name].header
        mapped = {match[0] for _, answer in column_answers(overrides, header) if (match := find_column(header, answer))}
        unused_columns[name] = [column for column in source_format.unused_columns(name, header) if column not in mapped]
    skipped = {
        name: [sample.tables[name].header[column] for column in columns] for name, columns in unused_columns.items()
    }
    return _ReadingPlan(unused_sheets, unused_columns, skipped)


def _known_sheet_names() -> frozenset[str]:
    return frozenset(sheet for entry in all_formats() for sheet in entry.sheets)


def _open_folder(path: Path, overrides: Mapping[str, str]) -> list[ImportSource]:
    """Open the exports in a folder: workbooks, or CSV files that may come from several servers."""
    files = sorted(file for file in path.iterdir() if file.suffix.casefold() in _EXPORT_SUFFIXES)
    files = [file for file in files if check_path(file).readable().is_file and not file.name.startswith(("~$", "."))]
    if not files:
        reason = Text("the folder contains no CSV files or workbooks: choose the folder with the export")
        raise FileFault(path.name, [reason])
    if len(files) > limits.CSV_FILES:
        reason = Text(
            "the folder contains {count:file|files}, too many for an export: choose a folder with a single export",
            count=len(files),
        )
        raise FileFault(path.name, [reason])
    sources = open_sources(files, overrides)
    recognised = [source for source in sources if detect_format(source).format is not None]
    if not recognised or len(recognised) == len(sources):
        return sources
    unrecognised = ", ".join(source.name for source in sources if source not in recognised)
    note = Text("files in the folder that are not inventories were skipped: {names}", names=unrecognised[:200])
    return [replace(recognised[0], notes=(*recognised[0].notes, note)), *recognised[1:]]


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
