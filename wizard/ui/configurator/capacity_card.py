"""A card with one bar for each step from the installed capacity of a resource to what the VMs need."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QAccessible, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QHBoxLayout, QSizePolicy, QVBoxLayout, QWidget

from wizard.choices.results.sizing_bars import (
    BarKind,
    SizingBar,
    column_heading,
    describe_loads,
    is_overloaded,
    sizing_bars,
)
from wizard.model.results.sizing_table import SizingColumn
from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.text.screen_reader import set_accessible_role
from wizard.ui.widgets.base import CARD_PADDING, Card, create_label, create_separator, set_style_property
from wizard.ui.widgets.results.figure_button import FigureButton

ROW_PADDING: Final = 5
"""Room for the focus frame on both sides of a row."""
ALIGN_RIGHT: Final = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
_MIN_ROW_HEIGHT: Final = 24
_MAX_ROW_HEIGHT: Final = 46
_ROWS_PER_WINDOW: Final = 29
"""Rows grow with the window. At this share, two cards fit between its header and its footer."""
_VALUE_GAP: Final = 5
_MIN_BAR_WIDTH: Final = 40
_COLOURS: Final[dict[BarKind, str]] = {
    "installed": "reserve",
    "deduction": "reserve",
    "available": "accent",
    "need": "vm",
}


class SizingCard(Card):
    """A card of close rows, below a heading with a caption on its right."""

    def __init__(self, title: str = "") -> None:
        super().__init__()
        self.heading = create_label(title, "heading")
        self.heading.setProperty("role", "name")
        self.caption = create_label("", "caption", wrap=True)
        self.caption.setAlignment(ALIGN_RIGHT)
        self.setAccessibleName(title)
        self.header.setContentsMargins(ROW_PADDING, 0, ROW_PADDING, 6)
        self.header.setSpacing(10)
        self.header.addWidget(self.heading)
        self.header.addWidget(self.caption, 1)
        self.lines = QVBoxLayout()
        margin = CARD_PADDING - ROW_PADDING
        self.body.setContentsMargins(margin, 11, margin, 9)
        self.body.setSpacing(0)
        self.body.addLayout(self.header)
        self.body.addLayout(self.lines, 1)
        self.body.addStretch()


class _Bar(QWidget):
    """What a step leaves, in front of what it takes away."""

    def __init__(self) -> None:
        super().__init__()
        self.setMinimumWidth(_MIN_BAR_WIDTH)
        self.layers: tuple[tuple[str, float], ...] = ()
        """The colour and the share of the width of each layer, from the back."""

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the layers."""
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        for colour, share in self.layers:
            painter.setBrush(theme.colour(colour))
            painter.drawRoundedRect(QRectF(0, 0, self.width() * share, self.height()), 3, 3)
        painter.end()


class StepButton(FigureButton):
    """A step's name, operation, result and bar on one line."""

    column: SizingColumn
    kind: BarKind

    def arrange_labels(self) -> None:
        """Put the bar behind the labels."""
        self.bar = _Bar()
        self.remark.setAlignment(ALIGN_RIGHT)
        self.value.setAlignment(ALIGN_RIGHT)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setMaximumHeight(_MAX_ROW_HEIGHT)
        row = QHBoxLayout(self)
        row.setContentsMargins(ROW_PADDING, 0, ROW_PADDING, 0)
        row.setSpacing(9)
        for label in (self.name, self.remark, self.value):
            row.addWidget(label)
        row.addWidget(self.bar, 1)

    def show_bar(self, column: SizingColumn, bar: SizingBar) -> None:
        """Show a step of a column."""
        self.column = column
        self.kind = bar.kind
        self.name.setText(bar.label)
        self.show_figure(bar.value, bar.operation)
        result = f"{bar.operation} = {bar.value}" if bar.operation else bar.value
        self.setAccessibleName(f"{localise(column.title)}: {bar.label} {result}")
        self.setAccessibleDescription("\n".join((*bar.corrections, tr("Opens the calculation"))))
        self.setToolTip(self.accessibleDescription())
        for label in (self.name, self.value):
            set_style_property(label, "role", "" if bar.kind == "deduction" else "heading")
        colour = "red" if bar.kind == "need" and is_overloaded(column) else _COLOURS[bar.kind]
        self.bar.layers = (("copies", float(bar.length_before)), (colour, float(bar.length)))
        self.bar.update()


class CapacityCard(SizingCard):
    """The steps of cores, memory or one pool. Rows are reused, so that a new result keeps the focus."""

    row_added = Signal(object)

    def __init__(self, *, opens_calculations: bool = True) -> None:
        super().__init__()
        self._opens_calculations = opens_calculations
        self.rows: list[StepButton] = []
        self._separator = create_separator()
        self.lines.addWidget(self._separator)

    def show_column(self, column: SizingColumn) -> None:
        """Show the steps of a resource."""
        self._show_header(column)
        bars = sizing_bars(column, current_language())
        while len(self.rows) < len(bars):
            self._add_row()
        for row, bar in zip(self.rows, bars, strict=False):
            row.show_bar(column, bar)
            if not self._opens_calculations:
                row.setAccessibleDescription("")
        for number, row in enumerate(self.rows):
            row.setVisible(number < len(bars))
        available = [bar.kind for bar in bars].index("available")
        self.lines.removeWidget(self._separator)
        self.lines.insertWidget(available, self._separator)
        self._separator.setVisible(available > 0)
        _align_bars(self.rows[: len(bars)])
        self._fit_rows()

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Let the rows follow the window's size."""
        super().resizeEvent(event)
        self._fit_rows()

    def _fit_rows(self) -> None:
        height = max(_MIN_ROW_HEIGHT, self.window().height() // _ROWS_PER_WINDOW)
        height = min(height, _MAX_ROW_HEIGHT)
        for row in self.rows:
            row.setMinimumHeight(height)
            row.bar.setFixedHeight(height // 2 + 1)

    def _show_header(self, column: SizingColumn) -> None:
        self.heading.setText(localise(column_heading(column)))
        self.setAccessibleName(self.heading.text())
        remarks = [localise(load) for load in describe_loads(column, current_language())]
        if column.resource == "storage":
            remarks.append(tr("in TiB; 1 TiB is 1.0995 TB"))
        self.caption.setText(" · ".join(remarks))
        set_style_property(self.caption, "level", "blocker" if is_overloaded(column) else "")

    def _add_row(self) -> None:
        row = StepButton("step", "", "small")
        if not self._opens_calculations:
            row.setFocusPolicy(Qt.FocusPolicy.NoFocus)
            row.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            set_accessible_role(row, QAccessible.Role.StaticText)
        self.rows.append(row)
        self.lines.addWidget(row, 1)
        self.row_added.emit(row)


def _align_bars(rows: list[StepButton]) -> None:
    """Start all bars at one position. A long name may use the room that its short operation leaves."""
    for row in rows:
        for label in (row.name, row.remark, row.value):
            label.ensurePolished()
            label.setMinimumWidth(0)  # The size hint includes the last minimum.
    text_width = max(row.name.sizeHint().width() + row.remark.sizeHint().width() for row in rows)
    value_width = max(row.value.sizeHint().width() for row in rows)
    for row in rows:
        name_width = row.name.sizeHint().width()
        row.name.setFixedWidth(name_width)
        row.remark.setFixedWidth(text_width - name_width)
        row.value.setFixedWidth(value_width + _VALUE_GAP)
