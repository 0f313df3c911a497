"""A card of the checklist: ruled lines, each with what can be done about it."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from itertools import pairwise
from typing import NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QLabel, QPushButton, QVBoxLayout, QWidget

from wizard.ui.tender.action_row import Action
from wizard.ui.widgets.base import Card, clear_layout, create_button, create_label, create_separator


class CheckLine(NamedTuple):
    """The last action of a blocker is its button; all others are links."""

    title: str
    text: str
    actions: Sequence[Action] = ()
    amount: str = ""


def _create_blocker_mark() -> QLabel:
    """Create the red mark before a blocker."""
    mark = create_label("!", "mark")
    mark.setProperty("level", "blocker")
    mark.setFixedSize(16, 16)
    mark.setAlignment(Qt.AlignmentFlag.AlignCenter)
    return mark


class LineCard(Card):
    """The widgets stay while the texts do, so that they keep the focus."""

    def __init__(self, heading: str, hint: str = "", *, has_blockers: bool = False) -> None:
        super().__init__()
        self._has_blockers = has_blockers
        self.lines: Sequence[CheckLine] = ()
        self.body.setContentsMargins(16, 12, 16, 8)
        self.body.setSpacing(5)
        self.heading = create_label(heading, "name")
        self.heading.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self._buttons: list[QPushButton] = []
        self.header.addWidget(self.heading, 1)
        self.header.addWidget(create_label(hint, "caption"))
        self.header.setContentsMargins(0, 0, 0, 4)
        self._rows = QVBoxLayout()
        self.body.addLayout(self.header)
        self.body.addLayout(self._rows)

    def show_lines(self, lines: Sequence[CheckLine]) -> None:
        is_same = list(map(_texts_of, lines)) == list(map(_texts_of, self.lines))
        self.lines = lines
        if is_same:
            return
        if self.window().focusWidget() in self._buttons:
            # Qt would pass the focus to another card, and scroll there.
            self.heading.setFocus()
        clear_layout(self._rows)
        self._buttons = []
        for number, line in enumerate(lines):
            row = _blocker_row(line) if self._has_blockers else _task_row(line)
            for position, action in enumerate(line.actions):
                is_button = self._has_blockers and action is line.actions[-1]
                button = create_button(action.text, "" if is_button else "link", name=action.name)
                button.setAccessibleDescription(f"{line.title} {line.text} {line.amount}")
                button.clicked.connect(partial(self._apply, number, position))
                row.addWidget(button)
                self._buttons.append(button)
            self._rows.addWidget(create_separator())
            self._rows.addLayout(row)
        for before, after in pairwise((self.heading, *self._buttons)):
            QWidget.setTabOrder(before, after)

    def _apply(self, number: int, position: int) -> None:
        self.lines[number].actions[position].apply()


def _texts_of(line: CheckLine) -> tuple[str, ...]:
    return line.title, line.text, line.amount, *(action.text for action in line.actions)


def _blocker_row(line: CheckLine) -> QHBoxLayout:
    words = QVBoxLayout()
    words.setSpacing(2)
    words.addWidget(create_label(line.title, "label", wrap=True))
    if line.text:
        words.addWidget(create_label(line.text, "caption", wrap=True))
    row = QHBoxLayout()
    row.setContentsMargins(0, 4, 0, 4)
    row.setSpacing(10)
    row.addWidget(_create_blocker_mark())
    row.addLayout(words, 1)
    row.addWidget(create_label(line.amount, "differs"))
    return row


def _task_row(line: CheckLine) -> QHBoxLayout:
    row = QHBoxLayout()
    if line.title:
        title = create_label(line.title, "label", wrap=True)
        title.setFixedWidth(136)
        row.addWidget(title)
    text = create_label(line.text, wrap=True)
    text.setContentsMargins(0, 2, 0, 2)
    row.addWidget(text, 1)
    if line.amount:
        row.addWidget(create_label(line.amount, "caption"))
    return row
