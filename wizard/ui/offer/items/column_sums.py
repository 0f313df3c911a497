"""The sum of the items, below the grid's last two columns."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.offer.items.totals import NetSums
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS, GRID_COLUMNS, SUM_COLUMNS
from wizard.ui.offer.items.grid_view import OfferGrid
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.theme import SCROLL_BAR_WIDTH
from wizard.ui.widgets.base import create_label


class ColumnSums(QWidget):
    """Stays in view while the rows scroll."""

    def __init__(self, grid: OfferGrid) -> None:
        super().__init__()
        self._grid = grid
        self._labels = {key: create_label("", "differs") for key in SUM_COLUMNS}
        self._row = QHBoxLayout(self)
        self._row.setSpacing(0)
        self._row.addWidget(create_label(tr("Sum of the items"), "differs"))
        for key, label in self._labels.items():
            label.setObjectName(f"items-{key}")
            label.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            self._row.addWidget(label)
        grid.horizontalHeader().sectionResized.connect(self._align)

    def show_sums(self, sums: NetSums) -> None:
        """Show the one-off and the yearly sum."""
        for (key, label), amount in zip(self._labels.items(), (sums.once, sums.yearly), strict=True):
            label.setText(i18n.current_language().money(amount))
            label.setAccessibleName(f"{localise(GRID_COLUMNS[COLUMN_NUMBERS[key]].title)}: {label.text()}")
        self._align()

    def _align(self) -> None:
        scroll_bar_width = SCROLL_BAR_WIDTH if self._grid.verticalScrollBar().maximum() else 0
        self._row.setContentsMargins(0, 0, 9 + scroll_bar_width, 0)
        for key, label in self._labels.items():
            label.setMinimumWidth(
                max(
                    self._grid.columnWidth(COLUMN_NUMBERS[key]),
                    label.fontMetrics().horizontalAdvance(label.text()) + 12,
                )
            )
