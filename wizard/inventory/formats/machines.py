"""A generic list of machines, written by hand or by an unknown tool."""

from __future__ import annotations

from dataclasses import replace

from wizard.inventory.reading.columns.detected_columns import SAMPLE_ROWS, ColumnDetection
from wizard.inventory.reading.format_declaration import FormatMatch, InventoryFormat
from wizard.inventory.reading.list_reading import ListOrigin, find_lists, read_lists
from wizard.inventory.reading.merging import InventoryPart
from wizard.inventory.reading.unknown_files import suggest_command
from wizard.inventory.reading.utilisation import find_measurement
from wizard.model.imported.inventory import SourceFile
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tables.columns.headings import GUEST_HEADINGS, match_headings
from wizard.tables.columns.rows import is_total_row
from wizard.tables.files.tables import ImportSource, RawTable


def match_source(source: ImportSource) -> FormatMatch:
    """Accept any table that lists machines and their resources."""
    tops = (replace(table, rows=table.rows[:SAMPLE_ROWS]) for table in source.tables.values())
    is_list = find_lists(tops, source) or _find_any_lists(source)
    return FormatMatch.PERHAPS if is_list else FormatMatch.NO


def read_source(source: ImportSource) -> InventoryPart:
    """Read the machines from every table that lists any.

    Raises
    ------
    OpenQuestions
        If the user must answer questions first.
    FileFault
        If it is the output of a command that prints too little.
    """
    lists = _find_any_lists(source)
    has_figures = any(columns.columns_for(name) for columns in lists for name in ("vcpus", "disk"))
    if not (has_figures or source.column_overrides or source.own_headings) and (reason := suggest_command(source)):
        raise FileFault(source.name, [reason])
    return read_lists(
        source, lists, ListOrigin(SourceFile(name=source.name, format="list"), find_measurement(source.tables.values()))
    )


def _find_any_lists(source: ImportSource) -> list[ColumnDetection]:
    """Return the lists with names or, in an anonymised file, those whose rows can be numbered."""
    lists = find_lists(source.tables.values(), source)
    return lists or find_lists(filter(None, (_numbered(table, source) for table in source.tables.values())), source)


def _numbered(table: RawTable, source: ImportSource) -> RawTable | None:
    """Return a table of vCPUs and memory with a further column that names each row; None for any other table."""
    fields = {match.field for match in match_headings(table.header, GUEST_HEADINGS) if match}
    if "name" in fields or not fields >= {"vcpus", "memory"} or source.own_headings:
        return None
    width = len(table.header)
    rows = tuple(
        (
            row,
            [
                *cells[:width],
                *[""] * (width - len(cells)),
                "" if is_total_row(cells) else f"VM {number}",
                *cells[width:],
            ],
        )
        for number, (row, cells) in enumerate(table.rows, start=1)
    )
    note = Text("the list has no VM names, so its rows are numbered")
    return replace(table, header=(*table.header, "VM Name"), rows=rows, notes=(*table.notes, note))


FORMAT = InventoryFormat(
    name=Text("VM tables with name, CPU, memory and disk"),
    extensions=("xlsx", "csv", "txt", "json"),
    match=match_source,
    read=read_source,
    best_match=FormatMatch.PERHAPS,
)
