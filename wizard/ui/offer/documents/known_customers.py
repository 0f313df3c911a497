"""Proposes the customers of the seller's other projects below the customer's name."""

from __future__ import annotations

from PySide6.QtCore import QModelIndex, QObject, QStringListModel
from PySide6.QtWidgets import QCompleter

from wizard.model.values.text import Text
from wizard.persistence.project_folders import ProjectSummary
from wizard.sending.known_customers import find_known_customers, with_known_customer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import not_none
from wizard.ui.widgets.text_edits import LineEdit


class CustomerProposals(QObject):
    """Only a click or Enter on a proposal takes it."""

    def __init__(self, session: Session, edit: LineEdit) -> None:
        super().__init__(edit)
        self._session = session
        self._edit = edit
        self._proposals: list[ProjectSummary] = []
        self._is_typing = False
        self._texts = QStringListModel(self)
        self._completer = QCompleter(self._texts, self)
        self._completer.setWidget(edit)
        self._completer.setCompletionMode(QCompleter.CompletionMode.PopupCompletion)
        self._completer.activated[QModelIndex].connect(self._take)  # type: ignore[index]  # the stubs lack overloads
        self.popup = not_none(self._completer.popup())
        self.popup.setObjectName("found")
        self.popup.setAccessibleName(tr("Known customers"))
        # A popup is a top-level window, so the style sheet of the field's parents does not apply to it.
        apply_style_sheet(self.popup)
        edit.textEdited.connect(self._on_typed)
        edit.editingFinished.connect(self._end_typing)
        session.offer_files.changed.connect(self._show_proposals)

    def _on_typed(self) -> None:
        if self._session.plain:  # A customer may be looking.
            return
        if not self._is_typing:
            self._is_typing = True
            self._session.offer_files.reload()
        self._show_proposals()

    def _end_typing(self) -> None:
        self._is_typing = False

    def _show_proposals(self) -> None:
        if not self._is_typing:
            return
        own_path = None if self._session.path is None else self._session.path.absolute()
        others = (summary for summary in self._session.offer_files.summaries if summary.path != own_path)
        proposals = find_known_customers(others, self._edit.text())
        if proposals != self._proposals or not self.popup.isVisible():
            self._proposals = proposals
            self._texts.setStringList(list(map(_describe, proposals)))
            self._completer.complete()

    def _take(self, index: QModelIndex) -> None:
        session = self._session
        self._is_typing = False
        session.end_edit()
        known = self._proposals[index.row()].customer
        session.apply_change(with_known_customer(session.project, known), Text("Known customer"))


def _describe(summary: ProjectSummary) -> str:
    customer = summary.customer
    origin = tr("as in {number}", number=summary.number) if summary.number else ""
    return " · ".join(filter(None, (customer.name, ", ".join(customer.address.strip().splitlines()), origin)))
