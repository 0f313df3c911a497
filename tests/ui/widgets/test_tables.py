"""How the cells of tables are drawn: figures at the right, in one line or in several; what does not fit is said so."""

from __future__ import annotations

import pytest
from PySide6.QtCore import QRect, Qt
from PySide6.QtWidgets import QApplication

from wizard.model.text import Text
from wizard.ui.models.records import RecordColumn
from wizard.ui.theme import Theme, ThemeMode, load_fonts
from wizard.ui.widgets.tables.records import RecordsTable
from wizard.ui.widgets.tables.table_view import ROW_HEIGHT, CellPainter

LONG = "Samsung/Micron RI SATA 7.68TB (PM893/5400 PRO class)"


def table(qapp: QApplication, *, wrap: bool) -> RecordsTable[tuple[str, str]]:
    load_fonts(qapp)
    Theme(qapp, ThemeMode.LIGHT)
    fields = [
        RecordColumn[tuple[str, str]](Text("What"), lambda record: record[0], 160),
        RecordColumn[tuple[str, str]](Text("Sum"), lambda record: record[1], 160, numeric=True),
    ]
    made: RecordsTable[tuple[str, str]] = RecordsTable("Parts", fields, wrap=wrap)
    made.resize(330, 300)
    made.show_records([(LONG, "1,024.00")])
    made.clearSelection()
    made.setCurrentIndex(made.records.index(-1, -1))
    made.show()
    for _ in range(5):
        qapp.processEvents()
    return made


def inked(made: RecordsTable[tuple[str, str]], column: int) -> tuple[int, int]:
    """Return how far from the left and the right edge of its cell something is drawn."""
    place = made.visualRect(made.records.index(0, column))
    image = made.viewport().grab(QRect(place)).toImage()
    ground = image.pixelColor(1, 1)
    # The last line may be the rule below the row.
    rows = range(image.height() - 1)
    columns = [x for x in range(image.width()) if any(image.pixelColor(x, y) != ground for y in rows)]
    return columns[0], image.width() - 1 - columns[-1]


@pytest.mark.parametrize("wrap", [False, True])
def test_figures_stand_at_the_right_and_words_at_the_left(qapp: QApplication, wrap: bool) -> None:
    made = table(qapp, wrap=wrap)
    left, right = inked(made, 1)
    assert left > 60
    assert 7 <= right <= 12
    assert 7 <= inked(made, 0)[0] <= 12


def test_a_row_is_as_high_as_its_words_where_they_wrap(qapp: QApplication) -> None:
    assert table(qapp, wrap=False).rowHeight(0) == ROW_HEIGHT
    made = table(qapp, wrap=True)
    assert made.rowHeight(0) > 2 * 16
    words = made.itemDelegate()
    assert isinstance(words, CellPainter)
    assert words.shaped_text(LONG, made.columnWidth(0), numeric=False).text() == LONG
    one, two = (words.shaped_text(text, 160, numeric=False).size().height() for text in ("two lines", "two\nlines"))
    assert two == 2 * one


def test_what_does_not_fit_into_one_line_ends_in_an_ellipsis(qapp: QApplication) -> None:
    made = table(qapp, wrap=False)
    words = made.itemDelegate()
    assert isinstance(words, CellPainter)
    assert words.shaped_text(LONG, 160, numeric=False).text().endswith("…")
    assert words.shaped_text("two\nlines", 160, numeric=False).text() == "two lines"
    assert words.shaped_text("x" * 10_000, 160, numeric=False).size().width() <= 160
    assert made.records.index(0, 0).data(Qt.ItemDataRole.DisplayRole) == LONG
