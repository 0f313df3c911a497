"""Equal-width columns whose number decreases when their content would be clipped."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QGridLayout, QLayout, QWidget

from wizard.ui.runtime.guarding import guarded

_ANYWHERE: Final = Qt.AlignmentFlag(0)


class Columns(QWidget):
    """Lays widgets out in as many columns as fit and wraps the rest onto further rows."""

    def __init__(
        self,
        most: int,
        least: int = 0,
        *,
        gaps: tuple[int, int] = (20, 14),
        fill: bool = False,
        align: Qt.AlignmentFlag = _ANYWHERE,
    ) -> None:
        """Use up to ``max_columns`` columns, each at least ``min_width`` wide and wide enough for its content.

        With ``fill``, fewer widgets stretch across the full width and hidden widgets take no space.
        """
        super().__init__()
        self._most, self._least, self._align, self._fill = most, least, align, fill
        self._items: list[tuple[QWidget, int]] = []
        self._arranged: tuple[object, ...] = ()
        self._rest: QWidget | None = None
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(gaps[0])
        self._grid.setVerticalSpacing(gaps[1])
        # Otherwise the current columns would prevent the window from shrinking.
        self._grid.setSizeConstraint(QLayout.SizeConstraint.SetNoConstraint)

    def add(self, widget: QWidget, span: int = 1) -> None:
        """Add a widget in the next free cell."""
        self._items.append((widget, span))
        self.arrange()

    def arrange(self) -> None:
        """Recompute the grid; call this after a widget is hidden, shown or changes its content."""
        shown = [(widget, span) for widget, span in self._items if not (self._fill and _is_put_away(widget))]
        most = min(self._most, len(shown)) if self._fill else self._most
        columns = next((n for n in range(most, 1, -1) if self._needs(shown, n) <= self.width()), 1)
        arranged = (columns, *shown)
        if arranged == self._arranged:
            return
        self._arranged = arranged
        for widget, _ in self._items:
            self._grid.removeWidget(widget)
        places = _places(shown, columns)
        for widget, row, column, span in places:
            self._grid.addWidget(widget, row, column, 1, span, self._align)
        self._hold_free(max((column + span for _, _, column, span in places), default=columns), columns)
        for column in range(self._most):
            self._grid.setColumnStretch(column, 1 if column < columns else 0)
        self.updateGeometry()

    def _hold_free(self, taken: int, columns: int) -> None:
        """Put a filler in the unused columns; otherwise the grid drops their gaps and widens the other columns."""
        if self._rest is not None:
            self._grid.removeWidget(self._rest)
        if taken < columns:
            self._rest = self._rest or QWidget(self)
            self._grid.addWidget(self._rest, 0, taken, 1, columns - taken)

    def _needs(self, shown: list[tuple[QWidget, int]], columns: int) -> int:
        widths = [self._least] * columns
        for widget, _, column, span in _places(shown, columns):
            widths[column] = max(widths[column], widget.minimumSizeHint().width() // span)
        return sum(widths) + self._grid.horizontalSpacing() * (columns - 1)

    def minimumSizeHint(self) -> QSize:
        """Request the width of a single column."""
        narrow = max((widget.minimumSizeHint().width() for widget, _ in self._items), default=0)
        return QSize(narrow, self._grid.minimumSize().height())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Rearrange the widgets for the new width."""
        super().resizeEvent(event)
        self.arrange()


def _is_put_away(widget: QWidget) -> bool:
    """Return whether the widget was hidden on purpose; ``isHidden`` is also true before it is first shown."""
    return widget.isHidden() and widget.testAttribute(Qt.WidgetAttribute.WA_WState_ExplicitShowHide)


def _places(shown: list[tuple[QWidget, int]], columns: int) -> list[tuple[QWidget, int, int, int]]:
    """Return each widget with its row, column and span."""
    places, taken = [], 0
    for widget, wanted in shown:
        span = min(wanted, columns)
        if taken % columns + span > columns:
            taken += columns - taken % columns
        places.append((widget, *divmod(taken, columns), span))
        taken += span
    return places
