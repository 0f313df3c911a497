"""The last row of an offer that has been sent: its state, what has changed since, and the next revision."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.offer_terms import OfferOutcome
from wizard.model.inputs.revisions import revision_with_same_hardware
from wizard.model.sales.offer import Offer, OfferChange
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.revision_labels import is_renewable, with_next_revision
from wizard.sending.changes.revision_changes import with_changes_since_revision
from wizard.sending.status import with_revision_outcome
from wizard.ui.offer.documents.answers import AnswerButtons, QuickAnswer, project_answer
from wizard.ui.offer.documents.revisions import RevisionHistory
from wizard.ui.offer.documents.row import RowState, SubjectRow
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_label, not_none

_OUTCOMES: Final[dict[OfferOutcome, Text]] = {"accepted": Text("Won"), "declined": Text("Lost")}


class _ChangeRow(NamedTuple):
    text: str
    amount: str = ""


class _ChangeList(QWidget):
    """Changes with their amounts; hidden without any."""

    def __init__(self) -> None:
        super().__init__()
        self._rows: list[_ChangeRow] = []
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 6)
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(3)
        self._grid.setColumnStretch(0, 1)
        self.hide()

    def show_rows(self, rows: list[_ChangeRow]) -> None:
        if rows == self._rows:
            return
        self._rows = rows
        clear_layout(self._grid)
        for number, row in enumerate(rows):
            self._grid.addWidget(create_label(row.text, "caption", wrap=True), number, 0)
            amount = create_label(row.amount, "caption")
            amount.setObjectName(f"change-{number}")
            self._grid.addWidget(amount, number, 1, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)
        self.setVisible(bool(rows))


class RevisionsRow(SubjectRow):
    """Hidden until a revision has been sent."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Revisions"), "revisions")
        self._sentence = create_label("", "label", wrap=True)
        self._changes = _ChangeList()
        self.history = RevisionHistory(session)
        self._next = AnswerButtons()
        self._next.answered.connect(self.form.dismiss)
        self._draft: Offer | None = None
        self.form.fills_column = True
        self.form.add(self._sentence, self._changes, self._next, self.history)

    def is_used(self, state: RowState) -> bool:
        return state.is_offer and bool(self.session.project.revisions)

    def refresh_form(self, state: RowState) -> None:
        offer = state.offer
        self.history.refresh()
        self._next.show_answers(self._next_revisions(offer))
        is_draft = offer is not None and offer.draft
        self._draft = with_changes_since_revision(offer, self.session.project) if offer and is_draft else None
        self._changes.show_rows([] if self._draft is None else _change_rows(self._draft))
        self._sentence.setText(self._describe_draft() if self._has_changes else self.describe(state))

    @property
    def _has_changes(self) -> bool:
        return self._draft is not None and not is_renewable(self.session.project, self.session.services.today())

    def _describe_draft(self) -> str:
        project = self.session.project
        labels = {"label": not_none(self._draft).revision, "sent": project.revisions[-1].label}
        if revision_with_same_hardware(project) is not None:
            return tr("Revision {label} is a draft, with the hardware of {sent}. Changes:", **labels)
        return tr("Revision {label} is a draft. Changes since {sent}:", **labels)

    def describe(self, state: RowState) -> str:
        project = self.session.project
        sent = project.revisions[-1]
        today = self.session.services.today()
        if self._draft is not None and self._has_changes:
            count = len(self._draft.change_summary) + len(self._draft.changed_answers)
            text = tr("Draft {label}: {n:change|changes}", label=self._draft.revision, n=count)
            return " · ".join(filter(None, (text, _format_amount(_difference(self._draft), self._draft))))
        if sent.outcome == "accepted":
            return tr("The customer has accepted revision {label}.", label=sent.label)
        if sent.outcome == "declined":
            return tr("The customer has declined revision {label}.", label=sent.label)
        if is_renewable(project, today):
            return tr("Revision {label} was valid until {day}.", label=sent.label, day=sent.valid_until)
        if sent.date != today:
            return tr("Revision {label} was sent on {day}.", label=sent.label, day=sent.date)
        if sent.mode == "tender":
            return tr("Revision {label} is final. Now submit its files.", label=sent.label)
        return tr("Revision {label} is final. Now email the PDF.", label=sent.label)

    def is_settled(self, state: RowState) -> bool:
        return self._draft is None

    def find_actions(self, state: RowState) -> Iterator[QuickAnswer]:
        revisions = self.session.project.revisions
        sent = revisions[-1]
        if any(revision.outcome == "accepted" for revision in revisions):
            yield QuickAnswer("save-orders", Text("Save the orders …"), self.session.navigation.orders_requested.emit)
        elif sent.outcome is None and not self._has_changes:  # Beside a draft, they would seem to be about that.
            for outcome, text in _OUTCOMES.items():
                record = partial(with_revision_outcome, label=sent.label, outcome=outcome)
                yield project_answer(self.session, f"outcome-{outcome}", text, record)

    def _next_revisions(self, offer: Offer | None) -> Iterator[QuickAnswer]:
        session = self.session
        if revision_with_same_hardware(session.project) is None:
            return
        if offer is not None and not offer.draft:
            text = Text("Same hardware at today’s prices")
            yield project_answer(session, "reprice", text, lambda project: with_next_revision(project, "same-hardware"))
        text = Text("Size again")
        yield project_answer(session, "size-again", text, lambda project: with_next_revision(project, "size-again"))


def _change_rows(offer: Offer) -> list[_ChangeRow]:
    rows = [_ChangeRow(localise(answer)) for answer in offer.changed_answers]
    rows += [_row_of(change, offer) for change in offer.change_summary]
    if len(offer.change_summary) > 1 and _difference(offer):
        rows.append(_ChangeRow(tr("In total"), _format_amount(_difference(offer), offer)))
    elif offer.changes_since and not offer.change_summary:
        rows.append(_ChangeRow(tr("Quantities and prices are unchanged.")))
    return rows


def _row_of(change: OfferChange, offer: Offer) -> _ChangeRow:
    return _ChangeRow(f"{localise(change.cause)} · {localise(change.effect)}", _format_amount(change.net, offer))


def _difference(offer: Offer) -> Decimal:
    return sum((change.net for change in offer.change_summary), ZERO)


def _format_amount(net: Decimal, offer: Offer) -> str:
    if not net or offer.at_cost:  # Without a selling price, an amount would be a cost.
        return ""
    return Formatter(i18n.current_language(), offer.currency).money(net, signed=True)
