"""The card with the rows of a price list that need a decision."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QGridLayout, QVBoxLayout, QWidget

from wizard.prices.price_lists.decisions import RowDecision
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import (
    Card,
    clear_layout,
    create_button,
    create_label,
    create_separator,
    set_button_text,
    set_style_property,
    show_text,
)
from wizard.ui.widgets.scroll import ScrollArea
from wizard.ui.widgets.tab_order import set_visual_tab_order

MAX_LISTED_DECISIONS: Final = 50
_VISIBLE_ROWS: Final = 5
_ROW_HEIGHT: Final = 55
_BUTTON_WIDTH: Final = 170


class DecisionRow(QWidget):
    """A name, one question and one button. Its height is fixed, so that an answer moves no other row."""

    chosen = Signal(object)

    def __init__(self, decision: RowDecision) -> None:
        super().__init__()
        self.decision = decision
        self.setFixedHeight(_ROW_HEIGHT)
        self.name = create_label(decision.name, "label")
        self.question = create_label("", "small")
        for label in (self.name, self.question):
            label.setMinimumWidth(1)  # A long text must not widen the dialog.
        self.button = create_button("", name=f"decide-{decision.row.row.part}")
        self.button.setFixedWidth(_BUTTON_WIDTH)
        self.button.clicked.connect(lambda: self.chosen.emit(self.decision))
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 8)
        grid.setVerticalSpacing(2)
        grid.addWidget(create_separator(), 0, 0, 1, 2, Qt.AlignmentFlag.AlignTop)
        grid.addWidget(self.name, 1, 0)
        grid.addWidget(self.question, 2, 0)
        grid.addWidget(self.button, 1, 1, 2, 1)
        grid.setRowStretch(0, 1)
        grid.setColumnStretch(0, 1)

    def show_decision(self, decision: RowDecision) -> None:
        self.decision = decision
        text = localise(decision.text)
        self.question.setText(text)
        self.question.setToolTip(escape_tooltip(text))
        set_style_property(self.question, "level", "warning" if decision.is_open else "advice")
        set_button_text(self.button, _action_text(decision))
        self.button.setAccessibleDescription(f"{decision.name}. {text}")


def _action_text(decision: RowDecision) -> str:
    if decision.kind == "quote":
        return tr("Read as a quote …") if decision.is_open else tr("Leave out")
    if decision.kind == "tick":
        return tr("Leave out") if decision.is_used else tr("Use this row")
    return tr("Enter …") if decision.row.kind == "incomplete" else tr("Change …")


class DecisionsCard(Card):
    """Lists the first decisions. The form of a row opens below them."""

    chosen = Signal(object)
    """Carries the decision whose button was clicked."""

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(tr("Rows that need a decision"))
        self.rows: list[DecisionRow] = []
        self.heading = create_label("", "strong")
        self.hint = create_label("", "caption")
        self.header.addWidget(self.heading)
        self.header.addWidget(self.hint, 1)
        inner = QWidget()
        self._column = QVBoxLayout(inner)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(0)
        self._scroll = ScrollArea()
        self._scroll.setFrameShape(QFrame.Shape.NoFrame)
        self._scroll.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._scroll.setWidgetResizable(True)
        self._scroll.setWidget(inner)
        self._scroll.setStyleSheet("QScrollArea, QScrollArea > QWidget > QWidget { background: transparent; }")
        self._more = create_label("", "caption")
        self.body.setContentsMargins(18, 12, 18, 4)
        self.body.addLayout(self.header)
        self.body.addWidget(self._scroll)
        self.body.addWidget(self._more)

    def show_decisions(self, decisions: Sequence[RowDecision]) -> None:
        """Show the decisions, in the widgets that they already have if the rows are the same."""
        listed = decisions[:MAX_LISTED_DECISIONS]
        if [row.decision.row.row for row in self.rows] != [decision.row.row for decision in listed]:
            clear_layout(self._column)
            self.rows = [DecisionRow(decision) for decision in listed]
            for row in self.rows:
                row.chosen.connect(self.chosen)
                self._column.addWidget(row)
            set_visual_tab_order(self.window())
        for row, decision in zip(self.rows, listed, strict=True):
            row.show_decision(decision)
        self._scroll.setFixedHeight(min(len(listed), _VISIBLE_ROWS) * _ROW_HEIGHT)
        undecided = [decision for decision in decisions if decision.is_open]
        heading = tr("{n:row needs|rows need} a decision", n=len(undecided))
        self.heading.setText(heading if undecided else tr("All rows are decided"))
        hint = tr("Until then, they are left out.")
        if any(decision.is_used for decision in undecided):
            hint = tr("Servers with assumed bays are used; other rows are left out until then.")
        self.hint.setText(hint if undecided else "")
        more = len(decisions) - len(listed)
        show_text(self._more, tr("{n:more row is|more rows are} in the full table.", n=more) if more else "")
