"""Around the tender table: the list's summary, and the link and earlier answer of the selected requirement."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.inputs.tender import Answer, Proof, Requirement
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.tender.answers import ANSWER_STATUS_LABELS, change_bidder_answer, confirm_answers, describe_unread_parts
from wizard.tender.figure_links import describe_link
from wizard.tender.service import OpenedRequirementList
from wizard.tender.suggestions import Suggestion
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, describe_input_error
from wizard.ui.tools.tool import ToolDialog
from wizard.ui.widgets.base import create_button, create_label, not_none
from wizard.ui.widgets.notice import Notice

_MAX_QUOTE_LENGTH: Final = 300


def summarise_list(opened: OpenedRequirementList | None, answers: Sequence[Answer]) -> tuple[str, str]:
    """Return a list's name and a line with its counts."""
    if opened is None:
        hint = tr("Workbook, CSV or Word; the file is never modified. From a PDF or a portal, paste the text.")
        return tr("No list is open yet."), hint
    name = tr("Pasted text") if opened.is_pasted else opened.path.name
    listed = opened.requirement_list
    if listed is None:
        return name, tr("Select the requirements column and, if there is one, the answer column.")
    counts = tr(
        "Requirements: {n}; unanswered: {open}; open exclusion criteria: {blocked}.",
        n=len(answers),
        open=sum(answer.status is None and not answer.own for answer in answers),
        blocked=sum(answer.blocks for answer in answers),
    )
    sentences = [counts]
    if listed.others:
        sentences.insert(0, tr("Sheets {sheets}.", sheets=", ".join(sheet.sheet for sheet in listed.sheets)))
    elif listed.sheet:
        sentences.insert(0, tr("Sheet {sheet}.", sheet=listed.sheet))
    if opened.is_pasted or not all(sheet.is_fillable for sheet in listed.sheets):
        sentences.append(tr("The bid gets an answer sheet."))
    sentences += map(localise, describe_unread_parts(listed, with_proposed=False))
    return name, " ".join(sentences)


class RequirementActions(QWidget):
    """Shown below the table. ``applied`` is emitted after a change, when the focus belongs back in the table."""

    applied = Signal()
    forget_requested = Signal()

    def __init__(self, tool: ToolDialog) -> None:
        super().__init__()
        self._tool = tool
        self._answer: Answer | None = None
        self._suggestion: Suggestion | None = None
        self._hardware = ""
        self._proofs: Sequence[Proof] = ()
        self.link_label = create_label("", wrap=True)
        self.notice = Notice()
        self.notice.setObjectName("earlier-answer")
        self.use_button = create_button(tr("Use this answer"), name="use-earlier-answer")
        self.confirm_button = create_button(tr("Confirm for this design"), name="confirm-answer")
        self.unlink_button = create_button(tr("Remove link"), name="unlink-figure")
        self.forget_button = create_button(tr("Forget earlier tenders …"), "link", name="forget-answers")
        self.use_button.clicked.connect(self._use_suggestion)
        self.confirm_button.clicked.connect(self._confirm)
        self.unlink_button.clicked.connect(self._remove_link)
        self.forget_button.clicked.connect(self.forget_requested)
        row = QHBoxLayout()
        for button in (self.use_button, self.confirm_button, self.unlink_button):
            row.addWidget(button)
        row.addStretch(1)
        row.addWidget(self.forget_button)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.link_label)
        column.addWidget(self.notice)
        column.addLayout(row)

    def show_answer(
        self, answer: Answer | None, suggestion: Suggestion | None, proofs: Sequence[Proof], hardware: str
    ) -> None:
        """Show the actions for an answer, which is given for the hardware with this digest."""
        self._answer = answer
        self._suggestion = suggestion
        self._hardware = hardware
        self._proofs = proofs
        self.confirm_button.setVisible(answer is not None and answer.is_unconfirmed)
        self.setVisible(answer is not None)
        link = None if answer is None else answer.link
        is_checked = answer is not None and answer.status is not None
        self.link_label.setText(localise(describe_link(link, proofs)) if link is not None and is_checked else "")
        for widget in (self.link_label, self.unlink_button):
            widget.setVisible(link is not None)
        self.notice.setVisible(suggestion is not None)
        self.use_button.setVisible(suggestion is not None)
        if suggestion is not None:
            heading, text = _describe_suggestion(suggestion)
            self.notice.set_message("warning" if suggestion.warnings else "advice", heading, text)
            self.use_button.setAccessibleDescription(self.notice.accessibleName())

    def _confirm(self) -> None:
        if self._answer is not None:
            session = self._tool.session
            project = confirm_answers(session.project, [self._answer.requirement], self._hardware, self._proofs)
            self.applied.emit()
            session.apply_change(project, Text("Confirm answers"))

    def _remove_link(self) -> None:
        if self._answer is not None:
            self._change(self._answer.requirement, link=None)

    def _use_suggestion(self) -> None:
        """Copy the earlier answer, except its evidence, which points into another bid."""
        if self._answer is None or self._suggestion is None:
            return
        requirement = self._answer.requirement
        earlier = self._suggestion.earlier
        answer = earlier.answer
        self._change(requirement, status=answer.status, comment=answer.comment, value=answer.value)

    def _change(self, requirement: Requirement, **changes: str | None) -> None:
        session = self._tool.session
        name = Text("{column}, requirement {n}", column=Text("Answer"), n=requirement.name[:40])
        try:
            project = change_bidder_answer(session.project, requirement, hardware=self._hardware, **changes)
        except INPUT_ERRORS as error:
            self._tool.dialogs.show_errors(self._tool, localise(name), (describe_input_error(error),))
            return
        self.applied.emit()
        session.apply_change(project, name)


def _describe_suggestion(suggestion: Suggestion) -> tuple[str, str]:
    """Return the heading, with the earlier answer and any warning, and the details."""
    answer = suggestion.earlier.answer
    source = suggestion.earlier.source
    status = ANSWER_STATUS_LABELS[not_none(answer.status)]
    heading = (
        tr("Earlier answer ({source}): {status}.", source=source, status=status)
        if source
        else tr("Earlier answer in this project: {status}.", status=status)
    )
    lines = [tr("Requirement then: {text}", text=_shorten(answer.requirement))]
    if suggestion.changes:
        lines.append(tr("Changed words: {changes}", changes=join_texts(suggestion.changes, "; ")))
    if words := " · ".join(filter(None, (answer.value, answer.comment))):
        lines.append(tr("Your explanation then: {text}", text=_shorten(words)))
    return " ".join((heading, *map(localise, suggestion.warnings))), "\n".join(lines)


def _shorten(text: str) -> str:
    line = " ".join(text.split())
    return line if len(line) <= _MAX_QUOTE_LENGTH else f"{line[:_MAX_QUOTE_LENGTH]} …"
