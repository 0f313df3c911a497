"""The amber strip of the tender tool."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout

from wizard.ui.widgets.base import clear_layout, create_button, create_label, show_text


class Action(NamedTuple):
    """A button's text, its name and what it does."""

    text: str
    name: str
    apply: Callable[[], object]


class Prompt(NamedTuple):
    """A sentence with the buttons that act on it."""

    text: str
    actions: Sequence[Action] = ()
    lead: str = ""
    amount: str = ""


class ActionRow(QFrame):
    """Shows one prompt, and is hidden without one. Its buttons stay while their texts do."""

    applied = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("role", "notice")
        self._actions: dict[str, Action] = {}
        self._lead = create_label("", "differs")
        self._lead.setProperty("level", "warning")
        self.label = create_label("", wrap=True)
        self.amount = create_label("", "differs")
        self._buttons = QHBoxLayout()
        row = QHBoxLayout(self)
        row.setContentsMargins(12, 6, 6, 6)
        row.setSpacing(10)
        row.addWidget(self._lead)
        row.addWidget(self.label, 1)
        row.addWidget(self.amount)
        row.addLayout(self._buttons)
        self.hide()

    def show_prompt(self, prompt: Prompt | None) -> None:
        self.setVisible(prompt is not None)
        if prompt is None:
            return
        is_same = self.label.text() == prompt.text and list(self._actions) == [action.name for action in prompt.actions]
        show_text(self._lead, prompt.lead)
        show_text(self.amount, prompt.amount)
        self.label.setText(prompt.text)
        self._actions = {action.name: action for action in prompt.actions}
        if is_same:
            return
        clear_layout(self._buttons)
        for action in prompt.actions:
            button = create_button(action.text, name=action.name)
            button.setAccessibleDescription(f"{prompt.text} {prompt.amount}")
            button.clicked.connect(self._on_clicked)
            self._buttons.addWidget(button, 0, Qt.AlignmentFlag.AlignVCenter)
            button.show()

    def _on_clicked(self) -> None:
        action = self._actions[self.sender().objectName()]
        self.applied.emit()
        action.apply()
