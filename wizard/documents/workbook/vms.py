"""The sheet with every row of the offer's VM table."""

from __future__ import annotations

from wizard.documents.offer.commercial.work_scope import VM_FIGURE_TITLES, VM_SHEET_TITLE, vm_figures, vm_names
from wizard.documents.workbook.writer import WorkbookWriter, Worksheet
from wizard.model.sales.work_scope import VmRow, VmSection
from wizard.model.values.text import Text

_WIDTHS = (35, 24, 8, 8, 13, 13)
_FIRST_FIGURE_COLUMN = 2
_HEADER_ROW = 3


def write_vm_sheet(book: WorkbookWriter) -> None:
    """Write the VMs under the titles of their groups, as on the offer's pages."""
    scope = book.source.offer.work_scope
    if scope is None or not scope.vm_sections:
        return
    sheet = book.add_sheet(VM_SHEET_TITLE, _WIDTHS)
    sheet.set_portrait()
    explanation = Text("The table shows the resources allocated to each VM, with the totals in bold.")
    if not scope.vm_row_count:
        explanation = Text("The table shows the total resources allocated to each group.")
    book.write_across(sheet, 1, range(len(_WIDTHS)), f"{book.render(scope.vm_summary)} {book.render(explanation)}")
    titles = [book.render(title) for title in (Text("Name"), Text("Remark"), *VM_FIGURE_TITLES)]
    book.write_header_row(sheet, _HEADER_ROW, titles, range(_FIRST_FIGURE_COLUMN, len(titles)))
    number = _HEADER_ROW
    for section in scope.vm_sections:
        number += 1
        book.write_across(sheet, number, range(_FIRST_FIGURE_COLUMN), book.render(section.title), bold=True)
        _write_figures(sheet, book, number, section)
        for row in section.rows:
            number += 1
            book.write_text(sheet, number, 0, vm_names(book.source, row))
            if row.remark is not None:
                book.write_text(sheet, number, 1, book.render(row.remark))
            _write_figures(sheet, book, number, row)
    book.set_print_area(sheet, number, len(_WIDTHS) - 1)
    book.protect_sheet(sheet)


def _write_figures(sheet: Worksheet, book: WorkbookWriter, number: int, row: VmRow | VmSection) -> None:
    for column, figure in enumerate(vm_figures(row), start=_FIRST_FIGURE_COLUMN):
        book.write_number(sheet, number, column, figure, bold=isinstance(row, VmSection))
