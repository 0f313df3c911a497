"""A list of questions, each with a note and a link to the step where it is answered."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from wizard.flow.guided.questions import Question
from wizard.ui.text.i18n import shown
from wizard.ui.widgets.base import button, clear, label

_TOP: Final = Qt.AlignmentFlag.AlignTop
_LINK_EDGE: Final = 4
"""Top padding of a link's text, also applied to the adjacent labels so that they line up."""


class QuestionRows(QWidget):
    """A grid of questions whose columns line up whether or not a row has a link."""

    step_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(4)
        self._grid.setColumnStretch(0, 3)
        self._grid.setColumnStretch(1, 2)

    def clear(self) -> None:
        """Remove all rows."""
        clear(self._grid)

    def add_head(self, words: str, role: str = "heading") -> None:
        """Add a line that spans all columns."""
        self._grid.addWidget(label(words, role, wrap=True), self._grid.rowCount(), 0, 1, 3)

    def add(self, question: str, words: str) -> QLabel:
        """Add a question with a note and return the note's label."""
        row, said = self._grid.rowCount(), label(words, "quiet", wrap=True)
        for column, part in enumerate((label(question, wrap=True), said)):
            part.setContentsMargins(0, _LINK_EDGE, 0, 0)
            self._grid.addWidget(part, row, column, _TOP)
        return said

    def add_link(self, question: Question, words: str, link: str, name: str) -> QLabel:
        """Add a question with a link to its step; ``accessible_name`` describes the link's target."""
        said = self.add(shown(question.text), words)
        go = button(link, "link")
        go.setAccessibleName(name)
        # Showing the step deletes this row, so emit only after the click has been handled.
        go.clicked.connect(lambda: QTimer.singleShot(0, self, lambda: self.step_chosen.emit(question.step)))
        self._grid.addWidget(go, self._grid.rowCount() - 1, 2, _TOP)
        return said
