"""Answer an open requirement with one key, and go on to the next."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.model.inputs.tender import Answer
from wizard.tender.answers import answer_as_shown, change_bidder_answer, copy_shown_figures, shown_figures
from wizard.tender.feature_statements import find_statement
from wizard.ui.tender.answers import TenderAnswersModel
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.tables.editable_records import EditableRecordsView

_KEYS: Final = {"y": True, "j": True, "n": False}
"""Whether a key means met; J is for the German “Ja”."""
_COPY_KEY: Final = "c"
_TEXT_COLUMNS: Final = ("value", "comment", "evidence")


class QuickAnswers(QWidget):
    """What an answer would attach, and the buttons. None is preselected."""

    def __init__(self, view: EditableRecordsView, model: TenderAnswersModel) -> None:
        super().__init__()
        self._view = view
        self._model = model
        self.label = create_label("", wrap=True)
        self.label.setObjectName("shown-value")
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self.label, 1)
        self.copy_button = create_button(tr("Copy figure (C)"), name="copy-figure")
        self.copy_button.clicked.connect(self._toggle_copy)
        row.addWidget(self.copy_button)
        for text, name, is_met in ((tr("Met (Y)"), "answer-met", True), (tr("Not met (N)"), "answer-not-met", False)):
            button = create_button(text, name=name)
            button.clicked.connect(partial(self._answer, is_met=is_met))
            row.addWidget(button)
        view.installEventFilter(self)

    def show_answer(self, answer: Answer | None) -> None:
        """Show the statement or the figures for a requirement that the design does not answer."""
        is_manual = answer is not None and answer.link is None and (answer.own or answer.status is None)
        self.setVisible(is_manual)
        if answer is None or not is_manual:
            return
        self.copy_button.setVisible(answer.has_copy or bool(shown_figures(answer)))
        self.copy_button.setText(tr("Remove figure (C)") if answer.has_copy else tr("Copy figure (C)"))
        self.copy_button.setAccessibleName(self.copy_button.text())
        if (statement := find_statement(answer.requirement)) is not None:
            self.label.setText(tr("{text} Source: {source}", text=statement.text, source=statement.source))
        else:
            self.label.setText("" if answer.hint is None else tr("The design provides: {hint}", hint=answer.hint))

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Take the keys from the table, except in a cell where they start a text."""
        if event.type() is not QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        key = event.text().casefold()
        is_plain = not event.modifiers() & ~Qt.KeyboardModifier.ShiftModifier
        is_in_text = self._model.columns[self._view.currentIndex().column()].key in _TEXT_COLUMNS
        if key not in (*_KEYS, _COPY_KEY) or not is_plain or is_in_text or self.isHidden():
            return False
        if event.isAutoRepeat():  # A key that is held down must not answer rows that nobody has read.
            return True
        if key == _COPY_KEY:
            self._toggle_copy()
        else:
            self._answer(is_met=_KEYS[key])
        return True

    def _toggle_copy(self) -> None:
        model = self._model
        answer = model.record(self._view.currentIndex().row())
        if answer is None or self.copy_button.isHidden():
            return
        if answer.has_copy:
            project = change_bidder_answer(model.session.project, answer.requirement, copied=None)
        else:
            project = copy_shown_figures(model.session.project, answer)
        comment = next(column for column in model.columns if column.key == "comment")
        model.session.apply_change(project, model.undo_label(answer, comment))
        self._view.setFocus()

    def _answer(self, *, is_met: bool) -> None:
        model = self._model
        current = self._view.currentIndex()
        if (answer := model.record(current.row())) is None:
            return
        project = answer_as_shown(model.session.project, answer, model.hardware, is_met=is_met)
        status = next(column for column in model.columns if column.key == "status")
        model.session.apply_change(project, model.undo_label(answer, status))
        self.go_to_open_row(current.row() + 1)

    def go_to_open_row(self, start: int = 0) -> None:
        """Put the keyboard on the next open row. After the last row, the search goes on at the first."""
        model = self._model
        rows = (*range(start, model.rowCount()), *range(start))
        if (row := next((row for row in rows if self._is_open(model.record(row))), None)) is not None:
            self._view.setCurrentIndex(model.index(row, max(self._view.currentIndex().column(), 0)))
        self._view.setFocus()

    def _is_open(self, answer: Answer | None) -> bool:
        """Ask the project, because the table may not show the last answers yet."""
        if answer is None or answer.status is not None:
            return False
        stored = answer.requirement.own_answer(self._model.session.project.tender)
        return stored is None or stored.status is None
