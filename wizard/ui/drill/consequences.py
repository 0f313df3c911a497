"""The answers to a customer's questions about the simulated failure."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.wording.drill_labels import DRILL_QUESTIONS, REMEDY_HEADING, drill_answers
from wizard.documents.wording.formatting import truncate_line
from wizard.model.results.failures import Failure
from wizard.model.values.text import Text
from wizard.ui.text import screen_reader
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, create_separator, set_style_property, show_text
from wizard.ui.widgets.scroll import ScrollPage

_HEIGHT: Final = 280
"""It is fixed, so that the picture above never jumps."""
_PLAIN_ANSWERS: Final = 3
_MAX_TITLE_LENGTH: Final = 140
_WHAT_FAILED: Final = Text("What has failed?")
_UPGRADE: Final = Text("Available upgrade")


class _AnswerRow(QWidget):
    def __init__(self, question: Text, role: str, padding: int) -> None:
        super().__init__()
        self.question = create_label(localise(question), "quiet")
        self.short = create_label("", role, wrap=True)
        self.evidence = create_label("", "evidence", wrap=True)
        self.evidence.hide()
        self.separator = create_separator()
        self.cells = QHBoxLayout()
        self.cells.setContentsMargins(0, padding, 0, padding)
        self.cells.setSpacing(18)
        for label, stretch in ((self.question, 0), (self.short, 3), (self.evidence, 7)):
            label.setAlignment(Qt.AlignmentFlag.AlignTop)
            self.cells.addWidget(label, stretch)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        column.addWidget(self.separator)
        column.addLayout(self.cells)


class ConsequencesPanel(ScrollPage):
    """A partner gets four answers with their evidence, and a customer three short ones."""

    def __init__(self, *, is_plain: bool) -> None:
        super().__init__()
        self._is_plain = is_plain
        self.setObjectName("consequences")
        self.setAccessibleName(tr("Impact"))
        self.setFixedHeight(_HEIGHT)
        padding = 14 if is_plain else 7
        self._head = _AnswerRow(_WHAT_FAILED, "name", 7)
        self._head.separator.hide()
        for label in (self._head.question, self._head.short):
            label.setAlignment(Qt.AlignmentFlag.AlignVCenter)
        self.details_button = create_button(tr("In detail"), "link", name="drill-details")
        self._head.cells.addWidget(self.details_button)
        questions = DRILL_QUESTIONS[:_PLAIN_ANSWERS] if is_plain else DRILL_QUESTIONS
        self._answers = [_AnswerRow(question, "name" if is_plain else "strong", padding) for question in questions]
        self._action = _AnswerRow(REMEDY_HEADING, "strong", padding)
        self._upgrade = _AnswerRow(_UPGRADE, "", padding)
        self._rows = (self._head, *self._answers, self._action, self._upgrade)
        inner = QWidget()
        column = QVBoxLayout(inner)
        column.setContentsMargins(16, 2, 6, 0)
        column.setSpacing(0)
        for row in self._rows:
            column.addWidget(row)
            row.setVisible(row is self._head)
        column.addStretch(1)
        self.setWidget(inner)

    def show_failure(self, failure: Failure, title: Text) -> None:
        """Show the answers and announce them to screen readers."""
        has_failed = bool(failure.devices)
        name = truncate_line(localise(title), _MAX_TITLE_LENGTH)
        self._head.question.setVisible(has_failed)
        self._head.short.setText(name if has_failed else f"{name}.")
        self._action.setVisible(has_failed and not self._is_plain)
        self._action.short.setText(localise(failure.remedy))
        sentences = [f"{name}."]
        critical = (failure.state == "stops", False, failure.data_lost, False)
        for row, answer, is_critical in zip(self._answers, drill_answers(failure), critical, strict=False):
            row.setVisible(has_failed)
            row.short.setText(localise(answer.short))
            show_text(row.evidence, "" if self._is_plain else localise(answer.evidence))
            set_style_property(row.short, "level", "blocker" if is_critical else "")
            if has_failed:
                sentences.append(f"{row.question.text()} {row.short.text()}. {row.evidence.text()}".strip())
        width = max(row.question.sizeHint().width() for row in self._rows)
        for row in self._rows:
            row.question.setFixedWidth(width)
        self.verticalScrollBar().setValue(0)
        if self.isVisible():
            screen_reader.announce(" ".join(sentences), "drill")

    def show_upgrade(self, text: str) -> None:
        """Name what can be bought against the failure; an empty text hides the line."""
        self._upgrade.short.setText(text)
        self._upgrade.setVisible(bool(text))
