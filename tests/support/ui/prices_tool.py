"""Operate the prices tool."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from tests.support.ui.person import Person
from wizard.ui.prices.price_rows import OUTCOME_LABELS
from wizard.ui.prices.tool import PricesTool
from wizard.ui.widgets.base import ComboBox

OpenWindow = Callable[..., Person]


def open_prices_tool(person: Person) -> PricesTool:
    return person.open_tool(PricesTool, "Ctrl+Shift+P")


def edit_part_cell(person: Person, tool: PricesTool, id: str, column: str, text: str) -> None:
    """Type into a cell of the visible table of parts, as in a spreadsheet."""
    view = tool.pages.currentWidget().view
    model = tool.pages.currentWidget().model
    row = model.row_of(id)
    assert row is not None
    index = model.index(row, [spec.key for spec in model.columns].index(column))
    view.setFocus()
    view.setCurrentIndex(index)
    QTest.keyClick(view, Qt.Key.Key_F2)
    person.press("Ctrl+A")
    person.press("Del")
    if len(text) > 1_000:  # too long to type, so paste it
        QApplication.clipboard().setText(text)
        person.press("Ctrl+V")
    else:
        person.write(text)
    person.press("Return")


def part_cell_text(tool: PricesTool, id: str, column: str) -> str:
    model = tool.pages.currentWidget().model
    row = model.row_of(id)
    assert row is not None
    return str(model.index(row, [spec.key for spec in model.columns].index(column)).data())


def report_rows(tool: PricesTool) -> list[tuple[str, str]]:
    """Return the part number and the outcome of each row that is shown."""
    rows = tool.price_list.report.table.records.all_records()
    return [(row.row.part, str(OUTCOME_LABELS[row.kind])) for row in rows]


def choose_by_data(combo: ComboBox, data: object) -> None:
    """Choose an entry with the keyboard."""
    move_to_index(combo, combo.findData(data))


def move_to_index(combo: ComboBox, index: int) -> None:
    combo.setFocus()
    steps = index - combo.currentIndex()
    for _ in range(abs(steps)):
        QTest.keyClick(combo, Qt.Key.Key_Down if steps > 0 else Qt.Key.Key_Up)
    QApplication.processEvents()


def show_all_rows(person: Person, tool: PricesTool) -> None:
    person.click(tool.price_list.rows_button)
    person.settle(tool)


def open_columns(person: Person, tool: PricesTool) -> None:
    form = tool.price_list.form
    person.click(form.terms_card.change_button)
    person.click(form.columns.section.button)
