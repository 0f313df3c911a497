"""How many rows are in each state."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.model.inputs.tender import Answer
from wizard.model.values.text import Text
from wizard.tender.answering.row_states import STATE_LABELS, RowState, row_state
from wizard.tender.schedule.pricing import PricedPosition
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.tender.table import state_colour
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import create_button, set_button_text

_BAR_WIDTH: Final = 180
_POSITION_LABELS: Final[Mapping[RowState, Text]] = {
    "proven": Text("Priced"),
    "no": Text("Left empty"),
    "missed": Text("Without a price"),
}
_LEVELS: Final = {"missed": "blocker", "check": "warning"}


def position_state(row: PricedPosition) -> RowState:
    """Return the state under which a position is counted."""
    if row.is_open:
        return "missed"
    return "proven" if row.prices else "no"


class RowCounts(QWidget):
    """A bar, and a count for each state that leads to its next row."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self._counts = Counter[RowState]()
        self.buttons = {state: create_button("", "link", name=f"count-{state}") for state in STATE_LABELS}
        row = QHBoxLayout(self)
        row.setContentsMargins(_BAR_WIDTH + 8, 0, 0, 0)
        for state, button in self.buttons.items():
            button.setProperty("level", _LEVELS.get(state, "quiet"))
            button.clicked.connect(partial(self._choose, state))
            row.addWidget(button)

    def show_answers(self, answers: Sequence[Answer]) -> None:
        self._show_counts(Counter(map(row_state, answers)), STATE_LABELS)

    def show_positions(self, rows: Sequence[PricedPosition]) -> None:
        """Count the positions of a price schedule, in the colours of the answers."""
        self._show_counts(Counter(map(position_state, rows)), _POSITION_LABELS)

    def _show_counts(self, counts: Counter[RowState], labels: Mapping[RowState, Text]) -> None:
        self._counts = counts
        for state, button in self.buttons.items():
            label = localise(labels.get(state, STATE_LABELS[state]))
            set_button_text(button, f"{self._counts[state]} {label[0].lower()}{label[1:]}")
            button.setVisible(state in self._counts)
        self.update()

    def _choose(self, state: RowState) -> None:
        self.chosen.emit(state)

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            left = 0.0
            for state in STATE_LABELS:
                if state in self._counts:
                    width = _BAR_WIDTH * self._counts[state] / self._counts.total()
                    painter.setBrush(state_colour(state))
                    painter.drawRoundedRect(QRectF(left, self.height() / 2 - 5, max(width - 2, 1), 10), 3, 3)
                    left += width
