"""Fills the known named cells and the bill table of a partner's workbook in place, and changes nothing else."""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime, time
from decimal import Decimal

from wizard.documents.data_files.bill_files import server_type
from wizard.documents.in_place.cell_xml import CellContent, Formula
from wizard.documents.in_place.editor import WorkbookEditor, edit_workbook
from wizard.documents.in_place.formulas import CellPosition, parse_range, sheet_formulas, shift_formula
from wizard.documents.in_place.sheet_xml import IndexedSheet, cell_name
from wizard.documents.in_place.tables import SheetTable, with_last_row
from wizard.documents.in_place.workbook_metadata import date_epoch
from wizard.documents.offer.commercial.bill import describe_line, line_location, unit_label
from wizard.documents.offer.source import DocumentSource
from wizard.model.sales.offer import OfferLine
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text

BILL_TABLE_NAME = "Bill"
"""Name of the table that receives the bill lines."""
_UNREADABLE = Text("is not a readable workbook: save it again as .xlsx")
_MAX_FILE_BYTES = 20_000_000
_MAX_UNPACKED_BYTES = 200_000_000
_PART_OF_LIST = re.compile(r"(?:'[^']*'|\([^()]*\)|[^,'(])+")
"""Each of the two in ``'Costs, net'!$B$3,Offer!$B$4``."""
CellValue = str | int | Decimal | datetime | None


def fill_template(content: bytes, source: DocumentSource) -> bytes:
    """Return the template workbook filled with an offer's values.

    Raises
    ------
    FileFault
        If the file is not a workbook, has no known name or table, or has too few free rows.
    """
    _check_size(content)
    with edit_workbook(content) as editor:
        _fill_names(editor, named_values(source))
        for table in editor.tables:
            if table.name == BILL_TABLE_NAME:
                _fill_table(editor, table, source)
        if not any(editor.written.values()):
            message = Text(
                "has neither a cell with a known name nor a table {table}; known names: {names}",
                table=BILL_TABLE_NAME,
                names=", ".join(named_values(source)),
            )
            raise FileFault.inside(message)
        without_results = {sheet: dict.fromkeys(cells) for sheet, cells in editor.stale_formulas().items()}
        return editor.save(without_results, recalculates=True)


def _check_size(content: bytes) -> None:
    """Reject a file that is no archive, or is too large packed or unpacked."""
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as package:
            unpacked_bytes = sum(part.file_size for part in package.infolist())
    except zipfile.BadZipFile as error:
        raise FileFault.inside(_UNREADABLE) from error
    if len(content) > _MAX_FILE_BYTES or unpacked_bytes > _MAX_UNPACKED_BYTES:
        raise FileFault.inside(Text("is too large for a template"))


def named_values(source: DocumentSource) -> Mapping[str, CellValue]:
    """Return the value for each supported name; none of them is vendor-only."""
    offer = source.offer
    return {
        "Offer_number": offer.number,
        "Offer_revision": offer.revision,
        "Offer_date": datetime.combine(offer.date, time()),
        "Valid_until": datetime.combine(offer.valid_until, time()) if offer.stated_validity else None,
        "Project_title": offer.project.title,
        "Customer": offer.project.customer.name,
        "Contact": offer.project.customer.contact,
        "Vendor": offer.vendor,
        "Vendor_contact": offer.contact.name,
        "Vendor_phone": offer.contact.phone,
        "Vendor_email": offer.contact.email,
        "Topology": source.topology_title(),
        "Currency": offer.currency,
        "Years": offer.years,
        "Once_net": offer.once_net,
        "Per_year_net": offer.per_year_net,
        "Total_net": offer.total_net,
        "VAT": offer.vat.vat,
        "Total_gross": offer.vat.gross,
        "Usable_bytes": offer.design.storage.usable_bytes if offer.design.storage.specified else "",
        "Fingerprint": offer.assessment.fingerprint,
    }


def _fill_names(editor: WorkbookEditor, values: Mapping[str, CellValue]) -> None:
    for name, value in values.items():
        for sheet, position in _named_cells(editor, name):
            _write(editor, sheet, position, value)


def _named_cells(editor: WorkbookEditor, name: str) -> Iterator[tuple[str, CellPosition]]:
    sheets = {sheet.casefold(): sheet for sheet in editor.sheets}
    for reference in _PART_OF_LIST.findall(editor.names.get(name.casefold(), "")):
        area = None if "(" in reference.rpartition("'")[2] else parse_range(reference, "")
        if area is None:  # The partner uses the name for something else, such as a rate of VAT.
            continue
        if area.size > 1 or area.sheet not in sheets:
            raise FileFault.inside(Text("the name {name} does not refer to a single cell", name=name))
        if editor.is_table_heading(sheets[area.sheet], (area.top, area.left)):
            raise FileFault.inside(Text("the name {name} refers to a heading of a table: move it", name=name))
        yield sheets[area.sheet], (area.top, area.left)


def _write(
    editor: WorkbookEditor, sheet: str, at: CellPosition, value: CellValue | Formula, like: CellPosition | None = None
) -> None:
    """Write a value. A text never becomes a formula."""
    content: CellContent
    if isinstance(value, datetime) and not editor.has_number_format(sheet, like or at):
        content = value.date().isoformat()  # The cell would show the number of the day.
    elif isinstance(value, datetime):
        content = Decimal((value - date_epoch(editor.package)).days)
    elif isinstance(value, int):
        content = Decimal(value)
    else:
        content = None if value == "" else value
    editor.write(sheet, at, content, like)


_ColumnGetter = Callable[[DocumentSource, OfferLine], CellValue]
TABLE_COLUMNS: tuple[tuple[Text, _ColumnGetter], ...] = (
    (Text("Item"), lambda source, line: line.position),
    (Text("Description"), describe_line),
    (Text("Part"), lambda source, line: line.part),
    (Text("Manufacturer’s number"), lambda source, line: line.article.number),
    (Text("EAN"), lambda source, line: line.article.ean),
    (Text("Quantity"), lambda source, line: line.quantity),
    (Text("Unit"), unit_label),
    (Text("Unit price"), lambda source, line: None if line.is_included else line.unit_net),
    (Text("Net"), lambda source, line: line.net if line.counted and not line.is_included else None),
    (Text("VAT"), lambda source, line: line.vat_percent),
    (Text("Reason"), lambda source, line: source.formatter.render(line.because)),
    (Text("Location"), line_location),
    (Text("Server type"), server_type),
    (Text("Number of servers"), lambda source, line: None if line.server is None else line.server.count),
    (Text("Quantity per server"), lambda source, line: line.per_server),
)
"""The table's columns by heading, which may be in English or in the document's language."""
_LEGACY_HEADINGS = {"position": Text("Item"), "because": Text("Reason"), "weil": Text("Reason")}
"""Headings used by older templates."""


def _is_filled(sheet: IndexedSheet, row: int, column: int) -> bool:
    cell = sheet.cell(row, column)
    return cell is not None and cell.is_filled


def _check_room(editor: WorkbookEditor, table: SheetTable, needed: int) -> None:
    """Reject a table that would overwrite its total row, or other content when it grows."""
    room = len(table.item_rows)
    if table.has_total and needed > room:
        text = Text(
            "the table {table} has room for {room:item|items}: insert {n:more row|more rows} above its total row"
        )
        raise FileFault.inside(text.filled(table=BILL_TABLE_NAME, room=room, n=needed - room))
    sheet = editor.sheets[table.sheet]
    for row in range(table.item_rows.stop, table.item_rows.start + needed):
        cells = [(row, column) for column in range(table.area.left, table.area.right + 1)]
        if any(_is_filled(sheet, *cell) or editor.written[table.sheet].get(cell) for cell in cells):
            message = Text(
                "the table {table} has room for {room:item|items}, but {needed:is|are} needed: leave the rows below it "
                "empty",
                table=BILL_TABLE_NAME,
                room=row - table.item_rows.start,
                needed=needed,
            )
            raise FileFault.inside(message)


def _fill_table(editor: WorkbookEditor, table: SheetTable, source: DocumentSource) -> None:
    """Write a row for each item. A table with a total row keeps its size, and any other is resized."""
    lines = [line for line in source.offer.lines if line.priced]
    needed = max(len(lines), 1)
    _check_room(editor, table, needed)
    columns = range(table.area.left, table.area.right + 1)
    headings = table.columns
    if table.has_header:
        headings = tuple(editor.text(table.sheet, (table.area.top, column)) for column in columns)
    getters = _match_columns(source, [heading.strip().casefold() for heading in headings])
    if not getters:
        raise FileFault.inside(Text("the table {table} has no column with a known heading", table=BILL_TABLE_NAME))
    first_row = table.item_rows.start
    for index, column in enumerate(columns):
        if index in getters:
            for row, line in enumerate(lines, start=first_row):
                _write(editor, table.sheet, (row, column), getters[index](source, line), like=(first_row, column))
        else:
            _fill_down(editor, table.sheet, (first_row, column), len(lines))
        for row in range(first_row + needed, table.item_rows.stop):
            _write(editor, table.sheet, (row, column), None)
    if not table.has_total:
        editor.changed_parts[table.part] = with_last_row(editor.package.read(table.part), first_row + needed - 1)


def _fill_down(editor: WorkbookEditor, name: str, first: CellPosition, count: int) -> None:
    """Extend a column of the partner's own with the formula or the style of its first cell."""
    sheet = editor.sheets[name]
    first_row, column = first
    formula, text = next(((found, text) for at, found, text in sheet_formulas(sheet) if at == first), (None, ""))
    for row in range(first_row + 1, first_row + count):
        shifted = shift_formula(text, cell_name(*first), cell_name(row, column))
        if formula is not None and shifted:
            _write(editor, name, (row, column), Formula(shifted, is_array=bool(formula.array_range)), like=first)
        elif not _is_filled(sheet, row, column):
            _write(editor, name, (row, column), None, like=first)


def _match_columns(source: DocumentSource, headings: Sequence[str]) -> dict[int, _ColumnGetter]:
    getters = {str(title).casefold(): getter for title, getter in TABLE_COLUMNS}
    getters |= {old: getters[str(current).casefold()] for old, current in _LEGACY_HEADINGS.items()}
    getters |= {source.formatter.render(title).casefold(): getter for title, getter in TABLE_COLUMNS}
    return {number: getters[heading] for number, heading in enumerate(headings) if heading in getters}
