"""The first row of an offer that has been sent: its state, what has changed since, and the next revision."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout

from wizard.documents.formatting import Formatter
from wizard.flow.export.bill_changes import with_changes_since_revision
from wizard.flow.offer.revision_labels import is_renewable, with_next_revision
from wizard.model.inputs.revisions import revision_with_kept_hardware
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.ui.offer.documents.answers import AnswerButtons, QuickAnswer, project_answer
from wizard.ui.offer.documents.revisions import RevisionHistory
from wizard.ui.offer.documents.row import RowState, SubjectRow
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_label, create_separator, show_text


class RevisionsRow(SubjectRow):
    """Hidden until a revision has been sent."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Revisions"), has_rule=False)
        self.summary.setObjectName("revision-state")
        self._files = create_label("", "caption", wrap=True)
        self._changes = QGridLayout()
        self._changes.setHorizontalSpacing(16)
        self._changes.setVerticalSpacing(3)
        self._changes.setColumnStretch(0, 1)
        self._shown_changes: object = None
        self.history = RevisionHistory(session)
        self._next = AnswerButtons()
        self.body.addWidget(self._files)
        self.body.addLayout(self._changes)
        self.add_fold("more-revisions", self.history, self._next).set_title(tr("More"))
        self.column.addWidget(create_separator())
        self.column.addSpacing(4)

    def show_state(self, state: RowState) -> None:
        super().show_state(state)
        project = self.session.project
        offer = state.offer
        self.setVisible(state.is_offer and bool(project.revisions))
        if self.isHidden():
            return
        self.history.refresh()
        self._next.show_answers(self._next_revisions(offer))
        if offer is None:
            return
        self.show_summary(self._describe(offer))
        show_text(self._files, "" if offer.draft else "\n".join(file.name for file in project.revisions[-1].files))
        self._show_changes(with_changes_since_revision(offer, project) if offer.draft else None)

    def _describe(self, offer: Offer) -> str:
        project = self.session.project
        sent = project.revisions[-1]
        today = self.session.services.today()
        if is_renewable(project, today):
            return tr("Revision {label} was valid until {day}.", label=sent.label, day=sent.valid_until)
        if offer.draft and revision_with_kept_hardware(project) is not None:
            return tr(
                "Revision {label} is a draft, with the hardware of {sent}. Changes:",
                label=offer.revision,
                sent=sent.label,
            )
        if offer.draft:
            return tr("Revision {label} is a draft. Changes since {sent}:", label=offer.revision, sent=sent.label)
        if sent.date != today or sent.outcome is not None:
            return tr("Revision {label} has been sent; nothing has changed since.", label=sent.label)
        if offer.mode == "tender":
            return tr("Revision {label} is final. Now submit its files.", label=sent.label)
        return tr("Revision {label} is final. Now email the PDF.", label=sent.label)

    def _next_revisions(self, offer: Offer | None) -> Iterator[QuickAnswer]:
        session = self.session
        if revision_with_kept_hardware(session.project) is None:
            return
        if offer is not None and not offer.draft:
            text = Text("Same hardware at today’s prices")
            yield project_answer(session, "reprice", text, lambda project: with_next_revision(project, "same-hardware"))
        text = Text("Size again")
        yield project_answer(session, "size-again", text, lambda project: with_next_revision(project, "size-again"))

    def _show_changes(self, offer: Offer | None) -> None:
        rows = [] if offer is None else _change_rows(offer)
        if rows == self._shown_changes:
            return
        self._shown_changes = rows
        clear_layout(self._changes)
        for row, (text, amount) in enumerate(rows):
            self._changes.addWidget(create_label(text, "small", wrap=True), row, 0)
            label = create_label(amount, "small")
            label.setObjectName(f"change-{row}")
            self._changes.addWidget(label, row, 1, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)


def _change_rows(offer: Offer) -> list[tuple[str, str]]:
    rows = [(localise(answer), ZERO) for answer in offer.changed_answers]
    rows += [(f"{localise(change.cause)} · {localise(change.effect)}", change.net) for change in offer.changes]
    if len(offer.changes) > 1 and (total := sum((change.net for change in offer.changes), ZERO)):
        rows.append((tr("In total"), total))
    elif offer.changes_since and not offer.changes:
        rows.append((tr("Quantities and prices are unchanged."), ZERO))
    formatter = Formatter(i18n.current_language(), offer.currency)
    # Without a selling price, an amount would be a cost.
    return [(text, formatter.money(net, signed=True) if net and not offer.at_cost else "") for text, net in rows]
