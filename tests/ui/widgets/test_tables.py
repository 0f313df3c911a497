"""Table cell painting: right-aligned numbers, single-line or wrapped text, and elision."""

from __future__ import annotations

import pytest
from PySide6.QtCore import QRect, Qt
from PySide6.QtWidgets import QApplication

from wizard.model.values.text import Text
from wizard.ui.models.records import RecordColumn
from wizard.ui.widgets.tables.records import RecordsTable
from wizard.ui.widgets.tables.table_view import ROW_HEIGHT, CellPainter

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("theme")]


LONG_NAME = "Samsung/Micron RI SATA 7.68TB (PM893/5400 PRO class)"


def build_table(qapp: QApplication, *, wrap: bool) -> RecordsTable[tuple[str, str]]:
    columns = [
        RecordColumn[tuple[str, str]](Text("What"), lambda record: record[0], 160),
        RecordColumn[tuple[str, str]](Text("Sum"), lambda record: record[1], 160, numeric=True),
    ]
    table: RecordsTable[tuple[str, str]] = RecordsTable("Parts", columns, wrap=wrap)
    table.resize(330, 300)
    table.show_records([(LONG_NAME, "1,024.00")])
    table.clearSelection()
    table.setCurrentIndex(table.records.index(-1, -1))
    table.show()
    for _ in range(5):
        qapp.processEvents()
    return table


def content_margins(table: RecordsTable[tuple[str, str]], column: int) -> tuple[int, int]:
    """Return the distances in pixels from a cell's left and right edges to its painted content."""
    rect = table.visualRect(table.records.index(0, column))
    image = table.viewport().grab(QRect(rect)).toImage()
    background = image.pixelColor(1, 1)
    # The last pixel row may be the grid line below the cell.
    rows = range(image.height() - 1)
    columns = [x for x in range(image.width()) if any(image.pixelColor(x, y) != background for y in rows)]
    return columns[0], image.width() - 1 - columns[-1]


@pytest.mark.parametrize("wrap", [False, True])
def test_numbers_are_right_aligned_and_text_is_left_aligned(qapp: QApplication, wrap: bool) -> None:
    table = build_table(qapp, wrap=wrap)
    left, right = content_margins(table, 1)
    assert left > 60
    assert 7 <= right <= 12
    assert 7 <= content_margins(table, 0)[0] <= 12


def test_row_height_fits_wrapped_text(qapp: QApplication) -> None:
    assert build_table(qapp, wrap=False).rowHeight(0) == ROW_HEIGHT
    table = build_table(qapp, wrap=True)
    assert table.rowHeight(0) > 2 * 16
    delegate = table.itemDelegate()
    assert isinstance(delegate, CellPainter)
    assert delegate.shaped_text(LONG_NAME, table.columnWidth(0), numeric=False).text() == LONG_NAME
    single_height, double_height = (
        delegate.shaped_text(text, 160, numeric=False).size().height() for text in ("two lines", "two\nlines")
    )
    assert double_height == 2 * single_height


def test_overlong_single_line_text_is_elided(qapp: QApplication) -> None:
    table = build_table(qapp, wrap=False)
    delegate = table.itemDelegate()
    assert isinstance(delegate, CellPainter)
    assert delegate.shaped_text(LONG_NAME, 160, numeric=False).text().endswith("…")
    assert delegate.shaped_text("two\nlines", 160, numeric=False).text() == "two lines"
    assert delegate.shaped_text("x" * 10_000, 160, numeric=False).size().width() <= 160
    assert table.records.index(0, 0).data(Qt.ItemDataRole.DisplayRole) == LONG_NAME
