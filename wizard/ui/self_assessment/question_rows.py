"""A list of questions, each with a note and a link to the step where it is answered."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.self_assessment.questionnaire.open_answers import AnswerNote
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_button, create_label, show_immediately

_ALIGN_TOP: Final = Qt.AlignmentFlag.AlignTop
_LINK_TOP_PADDING: Final = 4
"""Top padding of a link's text, also applied to the adjacent labels so that they line up."""


class QuestionRows(QWidget):
    """A grid of questions whose columns line up whether or not a row has a link."""

    note_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(4)
        self._grid.setColumnStretch(0, 2)
        self._grid.setColumnStretch(1, 3)

    def clear(self) -> None:
        """Remove all rows."""
        clear_layout(self._grid)

    def add_heading(self, text: str, role: str = "heading") -> None:
        """Add a line that spans all columns."""
        heading = create_label(text, role, wrap=True)
        self._grid.addWidget(heading, self._grid.rowCount(), 0, 1, 3)
        show_immediately(heading)

    def add_note(self, note: AnswerNote) -> None:
        """Add a question with its note. One that has a step gets a link to it."""
        row = self._grid.rowCount()
        question = localise(note.question)
        note_label = create_label(localise(note.note), "quiet", wrap=True)
        if note.step is not None:
            note_label.setProperty("level", "warning")
        for column, widget in enumerate((create_label(question, wrap=True), note_label)):
            widget.setContentsMargins(0, _LINK_TOP_PADDING, 0, 0)
            self._grid.addWidget(widget, row, column, _ALIGN_TOP)
            show_immediately(widget)
        if note.step is None:
            return
        link_button = create_button(tr("Answer now"), "link")
        link_button.setAccessibleName(tr("Answer: {question}", question=question))
        # Showing the step deletes this row, so emit only after the click has been handled.
        link_button.clicked.connect(lambda: QTimer.singleShot(0, self, lambda: self.note_chosen.emit(note)))
        self._grid.addWidget(link_button, row, 2, _ALIGN_TOP)
        show_immediately(link_button)
