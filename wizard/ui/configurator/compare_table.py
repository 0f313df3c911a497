"""The table of the option comparison, and the buttons below each of its columns."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFont, QKeyEvent, QResizeEvent, QStandardItem, QStandardItemModel
from PySide6.QtWidgets import QAbstractItemView, QHBoxLayout, QHeaderView, QLineEdit, QWidget

from wizard.documents.formatting import Formatter
from wizard.documents.offer.option_comparison import column_titles, format_marked, format_value
from wizard.flow.results.comparison import MAX_TITLE_LENGTH
from wizard.model.inputs.project import ComparedDesign
from wizard.model.sales.option_comparison import ComparisonCell, ComparisonColumn, ComparisonRow, OptionComparison
from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.tables.table_view import TableView

LABEL_WIDTH: Final = 196
_MIN_ROW_HEIGHT: Final = 24
_PADDING_WIDTH = 18
_PADDING_HEIGHT = 3
"""Space around the text of a cell, for both sides together [px]."""


class ComparisonTable(TableView):
    """Shows rows of a comparison. A cell that differs from the offered design has a mark and a background."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.setProperty("role", "comparison")
        self.setAccessibleName(name)
        self.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.verticalHeader().setMinimumSectionSize(_MIN_ROW_HEIGHT)
        self.horizontalHeader().setDefaultAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        self.horizontalHeader().setTextElideMode(Qt.TextElideMode.ElideMiddle)
        self._model = QStandardItemModel(self)
        self.setModel(self._model)

    def show_comparison(self, comparison: OptionComparison, *, prices: bool = False) -> None:
        """Show either the price rows or all the others."""
        formatter = Formatter(i18n.current_language(), comparison.currency, whole_estimates=True)
        self._model.clear()
        self._model.setHorizontalHeaderLabels(["", *column_titles(comparison, formatter)])
        for row in (row for row in comparison.rows if row.is_price == prices):
            label = QStandardItem(localise(row.label))
            label.setForeground(theme.colour("quiet"))
            self._model.appendRow([label, *(_create_item(row, cell, formatter) for cell in row.cells)])
        header = self.horizontalHeader()
        header.setSectionResizeMode(QHeaderView.ResizeMode.Stretch)
        header.setSectionResizeMode(0, QHeaderView.ResizeMode.Fixed)
        header.resizeSection(0, LABEL_WIDTH)
        self.setCurrentIndex(self._model.index(0, 0))
        self.clearSelection()
        self.resizeRowsToContents()

    def sizeHintForRow(self, row: int) -> int:
        """Return the height of a row's wrapped text. Qt ignores the cell padding, and would elide the last word."""
        metrics = self.fontMetrics()
        wrap = Qt.TextFlag.TextWordWrap
        items = (self._model.item(row, column) for column in range(self._model.columnCount()))
        rects = (
            metrics.boundingRect(0, 0, self.columnWidth(item.column()) - _PADDING_WIDTH, 0, wrap, item.text())
            for item in items
        )
        return max((rect.height() + _PADDING_HEIGHT for rect in rects), default=0)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the rows to the new column widths."""
        super().resizeEvent(event)
        self.resizeRowsToContents()


class PriceTable(ComparisonTable):
    """The price rows, which stay in view while the table above them scrolls."""

    def __init__(self) -> None:
        super().__init__(tr("Price"))
        self.horizontalHeader().hide()
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)

    def show_prices(self, comparison: OptionComparison) -> None:
        """Show the price rows at their full height."""
        self.show_comparison(comparison, prices=True)
        self.setFixedHeight(self.verticalHeader().length() + 2 * self.frameWidth())


def _create_item(row: ComparisonRow, cell: ComparisonCell, formatter: Formatter) -> QStandardItem:
    item = QStandardItem(format_marked(row, cell, formatter))
    spoken = f"{localise(row.label)}: {format_value(row, cell, formatter)}"
    if cell.differs and not row.is_price:
        item.setBackground(theme.colour("accent-soft"))
        spoken = tr("{cell}, differs from the offered design", cell=spoken)
    if row.key == "price":
        item.setFont(theme.font(theme.BASE_PIXELS + 2, QFont.Weight.DemiBold, tabular=True))
    item.setData(spoken, Qt.ItemDataRole.AccessibleTextRole)
    return item


class ColumnActions(QWidget):
    """The buttons of one column. While an option is renamed, a text field takes their place."""

    offer_requested = Signal(object)
    rename_requested = Signal(str, str)
    """Carries the old and the new name."""
    remove_requested = Signal(str)

    def __init__(self, number: int) -> None:
        super().__init__()
        self._design: ComparedDesign | None = None
        self._offer = create_button(tr("Offer this"), name=f"offer-column-{number}")
        self._rename = create_button(tr("Rename"), "link", name=f"rename-column-{number}")
        self._remove = create_button(tr("Remove"), "link", name=f"remove-column-{number}")
        self._editor = QLineEdit(maxLength=MAX_TITLE_LENGTH)
        self._editor.setAccessibleName(tr("Name of the option"))
        self._buttons = QWidget()
        buttons = QHBoxLayout(self._buttons)
        row = QHBoxLayout(self)
        for layout, widgets in (
            (buttons, (self._offer, self._rename, self._remove)),
            (row, (self._buttons, self._editor)),
        ):
            layout.setContentsMargins(0, 0, 2, 0)
            layout.setSpacing(2)
            for widget in widgets:
                layout.addWidget(widget)
        buttons.addStretch(1)
        self._editor.hide()
        self._offer.clicked.connect(lambda: self.offer_requested.emit(self._design))
        self._rename.clicked.connect(self._start_renaming)
        self._remove.clicked.connect(lambda: self.remove_requested.emit(self._option_name))
        self._editor.editingFinished.connect(lambda: self._finish_renaming(self._editor.text()))

    @property
    def _option_name(self) -> str:
        return (self._design.option or "") if self._design else ""

    def show_column(self, column: ComparisonColumn, *, is_offered: bool) -> None:
        """Show the buttons that apply to a column."""
        self._design = column.design
        name = localise(column.title)
        self._offer.setVisible(not is_offered and column.is_available and column.design is not None)
        self._offer.setAccessibleName(f"{self._offer.text()}: {name}")
        for button in (self._rename, self._remove):
            button.setVisible(bool(self._option_name))
            button.setAccessibleName(f"{button.text()}: {name}")

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Let Escape cancel the renaming instead of closing the dialog."""
        if event.key() == Qt.Key.Key_Escape and self._editor.isVisible():
            self._finish_renaming(self._option_name)
        else:
            super().keyPressEvent(event)

    def _start_renaming(self) -> None:
        self._editor.setText(self._option_name)
        self._editor.selectAll()
        self._editor.show()
        self._editor.setFocus()
        self._buttons.hide()

    def _finish_renaming(self, name: str) -> None:
        if not self._buttons.isHidden():  # The field also reports the loss of focus that follows.
            return
        self._buttons.show()
        if self._editor.hasFocus():
            self._rename.setFocus()
        self._editor.hide()
        if name != self._option_name:
            self.rename_requested.emit(self._option_name, name)
