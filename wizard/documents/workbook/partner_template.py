"""Fills the known named cells and the bill table of a partner's workbook, and changes nothing else.

A workbook with content that saving would lose (shapes, pivot tables, macros) is rejected with an error that names it,
so that nothing disappears silently.
"""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Callable, Mapping, Sequence
from copy import copy
from datetime import datetime, time
from decimal import Decimal
from typing import Any

import openpyxl
from openpyxl.cell.cell import Cell, MergedCell
from openpyxl.formula.translate import Translator
from openpyxl.utils.cell import range_boundaries
from openpyxl.worksheet.table import Table
from openpyxl.worksheet.worksheet import Worksheet

from wizard.documents.bill_files import server_type
from wizard.documents.offer.bill import describe_line, line_location, unit_label
from wizard.documents.offer.source import DocumentSource
from wizard.documents.xml_characters import INVALID_XML_CHARACTERS
from wizard.model.sales.offer import OfferLine
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text

BILL_TABLE_NAME = "Bill"
"""Name of the table that receives the bill lines."""
_PRESERVED_PARTS = re.compile(
    r"(\[Content_Types\]\.xml|_rels/.*|docProps/.*|xl/(workbook|styles|sharedStrings|calcChain|metadata)\.xml|xl/_rels/.*"
    r"|xl/worksheets/(sheet[^/]*\.xml|_rels/.*)|xl/theme/.*|xl/tables/.*|xl/media/.*|xl/printerSettings/.*"
    r"|xl/drawings/(drawing[^/]*\.xml|_rels/.*)|xl/charts/.*)"
)
"""The parts of a workbook that saving keeps: ``xl/worksheets/sheet1.xml``, but not ``xl/vbaProject.bin``."""
_SHAPE_TAGS = (b"<xdr:sp>", b"<xdr:sp ", b"<xdr:grpSp", b"<xdr:cxnSp")
_UNREADABLE = Text("is not a readable workbook: save it again as .xlsx")
_MAX_FILE_BYTES = 20_000_000
_MAX_UNPACKED_BYTES = 200_000_000
_MAX_CELL_LENGTH = 32_000
CellValue = str | int | Decimal | datetime | None


def fill_template(content: bytes, source: DocumentSource) -> bytes:
    """Return the template workbook filled with an offer's values.

    Raises
    ------
    FileFault
        If the file is not a workbook, has content that would be lost, has no known name or table, or has too few free
        rows.
    """
    _validate_template(content)
    try:
        book = openpyxl.load_workbook(io.BytesIO(content), rich_text=True)
    except Exception as error:
        raise FileFault.inside(_UNREADABLE) from error
    filled_count = _fill_names(book, named_values(source))
    for sheet in book.worksheets:
        if BILL_TABLE_NAME in sheet.tables:
            filled_count += _fill_table(sheet, sheet.tables[BILL_TABLE_NAME], source)
    if not filled_count:
        message = Text(
            "has neither a cell with a known name nor a table {table}; known names: {names}",
            table=BILL_TABLE_NAME,
            names=", ".join(named_values(source)),
        )
        raise FileFault.inside(message)
    # openpyxl writes formulas without cached values, so force a recalculation on opening.
    book.calculation.fullCalcOnLoad = True
    target = io.BytesIO()
    book.save(target)
    return target.getvalue()


def _validate_template(content: bytes) -> None:
    """Reject a file that is not a workbook, is too large packed or unpacked, or would lose content."""
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as package:
            unpacked_bytes = sum(part.file_size for part in package.infolist())
            if len(content) > _MAX_FILE_BYTES or unpacked_bytes > _MAX_UNPACKED_BYTES:
                raise FileFault.inside(Text("is too large for a template"))
            lost = _lost_parts(package)
    except zipfile.BadZipFile as error:
        raise FileFault.inside(_UNREADABLE) from error
    if lost:
        raise FileFault.inside(
            Text("contains content that would be lost when it is filled in: {parts}", parts=", ".join(lost[:5]))
        )


def _lost_parts(package: zipfile.ZipFile) -> list[str]:
    """Return the files in a workbook that saving would drop, and the drawings that would lose their shapes."""
    names = [name for name in package.namelist() if not name.endswith("/")]
    lost = [name for name in names if not _PRESERVED_PARTS.fullmatch(name)]
    for name in package.namelist():
        if name.startswith("xl/drawings/drawing"):
            drawing = package.read(name)
            if any(tag in drawing for tag in _SHAPE_TAGS):
                lost.append(name)
    return lost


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


def _fill_names(book: openpyxl.Workbook, values: Mapping[str, CellValue]) -> int:
    by_name = {name.casefold(): value for name, value in values.items()}
    filled_count = 0
    defined_names = list(book.defined_names.values())
    for sheet in book.worksheets:
        defined_names += sheet.defined_names.values()
    for defined_name in defined_names:
        name = str(defined_name.name)
        if name.casefold() not in by_name:
            continue
        for sheet_name, reference in defined_name.destinations:
            if sheet_name not in book.sheetnames or ":" in reference:
                raise FileFault.inside(Text("the name {name} does not refer to a single cell", name=name[:60]))
            cell = book[sheet_name][reference.replace("$", "")]
            filled_count += _write_cell(cell, by_name[name.casefold()])
    return filled_count


def _write_cell(cell: Any, value: CellValue) -> int:
    """Write a value, keeping the cell's format and never treating text as a formula; return 1 if written."""
    if isinstance(cell, MergedCell) or not isinstance(cell, Cell):
        return 0
    number_format = cell.number_format
    if isinstance(value, str):
        cell.value = INVALID_XML_CHARACTERS.sub("", value)[:_MAX_CELL_LENGTH]
        cell.data_type = "s"
    else:
        cell.value = value
    cell.number_format = number_format
    return 1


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


def _check_room(sheet: Worksheet, columns: range, top: int, bottom: int, needed: int) -> None:
    """Reject a table that would overwrite other content when it grows to ``needed`` rows below its header."""
    for row in range(bottom + 1, top + needed + 1):
        if any(sheet.cell(row, column).value is not None for column in columns):
            message = Text(
                "the table {table} has room for {room:item|items}, but {needed:is|are} needed: leave the rows below it "
                "empty",
                table=BILL_TABLE_NAME,
                room=row - top - 1,
                needed=needed,
            )
            raise FileFault.inside(message)


def _fill_table(sheet: Worksheet, table: Table, source: DocumentSource) -> int:
    """Fill and resize the table of bill lines, extending the template's own columns and formulas."""
    edges = [int(edge or 1) for edge in range_boundaries(str(table.ref))]
    left, top, right, bottom = edges
    lines = [line for line in source.offer.lines if line.priced]
    needed = max(len(lines), 1)
    table_columns = range(left, right + 1)
    _check_room(sheet, table_columns, top, bottom, needed)
    headings = [str(sheet.cell(top, column).value or "").strip().casefold() for column in table_columns]
    getters = _match_columns(source, headings)
    if not getters:
        raise FileFault.inside(Text("the table {table} has no column with a known heading", table=BILL_TABLE_NAME))
    first_row = top + 1
    last_row = top + needed
    for row, line in enumerate(lines, start=first_row):
        for index, column in enumerate(table_columns):
            cell = sheet.cell(row, column)
            if row > first_row:
                _copy_style_and_formula(sheet.cell(first_row, column), cell)
            if index in getters:
                _write_cell(cell, getters[index](source, line))
    # Empty the rows of the template's table that are left over.
    for row in range(last_row + 1, bottom + 1):
        for column in table_columns:
            sheet.cell(row, column).value = None
    table.ref = f"{sheet.cell(top, left).coordinate}:{sheet.cell(last_row, right).coordinate}"
    if table.autoFilter is not None:
        table.autoFilter.ref = table.ref
    return len(lines)


def _match_columns(source: DocumentSource, headings: Sequence[str]) -> dict[int, _ColumnGetter]:
    getters = {str(title).casefold(): getter for title, getter in TABLE_COLUMNS}
    getters |= {old: getters[str(current).casefold()] for old, current in _LEGACY_HEADINGS.items()}
    getters |= {source.formatter.render(title).casefold(): getter for title, getter in TABLE_COLUMNS}
    return {number: getters[heading] for number, heading in enumerate(headings) if heading in getters}


def _copy_style_and_formula(first: Any, cell: Any) -> None:
    """Copy the first row's cell style and formula to a cell in a later row, adjusting references."""
    cell._style = copy(first._style)
    if isinstance(first.value, str) and first.data_type == "f":
        cell.value = Translator(first.value, first.coordinate).translate_formula(cell.coordinate)
