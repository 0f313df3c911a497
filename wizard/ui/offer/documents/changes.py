"""The first row of an offer that has been sent: its state, what has changed since, and the next revision."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.documents.wording.formatting import Formatter, truncate_line
from wizard.model.inputs.revisions import revision_with_same_hardware
from wizard.model.sales.offer import Offer, OfferChange
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.revision_labels import is_renewable, with_next_revision
from wizard.sending.changes.revision_changes import with_changes_since_revision
from wizard.ui.offer.documents.answers import AnswerButtons, QuickAnswer, project_answer
from wizard.ui.offer.documents.revisions import RevisionHistory
from wizard.ui.offer.documents.row import RowState, SubjectRow
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_label, create_separator, show_text

_MAX_OPEN_ROWS: Final = 3
"""A longer list is under More, so that the fields below it stay in view in a small window."""
_MAX_OPEN_CHARACTERS: Final = 110


class _ChangeRow(NamedTuple):
    text: str
    amount: str = ""


class _ChangeList(QWidget):
    """Changes with their amounts; hidden without any."""

    def __init__(self, name: str, indent: int) -> None:
        super().__init__()
        self._name = name
        self._rows: list[_ChangeRow] = []
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(indent, 0, 0, 6)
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
            amount.setObjectName(f"{self._name}-{number}")
            self._grid.addWidget(amount, number, 1, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)
        self.setVisible(bool(rows))


class RevisionsRow(SubjectRow):
    """Hidden until a revision has been sent."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Revisions"), has_rule=False)
        self.summary.setObjectName("revision-state")
        self._files = create_label("", "caption", wrap=True)
        self._open_changes = _ChangeList("open-change", indent=23)
        self._all_changes = _ChangeList("change", indent=0)
        self.history = RevisionHistory(session)
        self._next = AnswerButtons()
        self.body.addWidget(self._files)
        self.column.addWidget(self._open_changes)
        self._more = self.add_fold("more-revisions", self._all_changes, self.history, self._next)
        self._more.set_title(tr("More"))
        self._more.toggled.connect(self._show_changes)
        self._draft: Offer | None = None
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
        self._draft = with_changes_since_revision(offer, project) if offer.draft else None
        self._show_changes()

    def _describe(self, offer: Offer) -> str:
        project = self.session.project
        sent = project.revisions[-1]
        today = self.session.services.today()
        if is_renewable(project, today):
            return tr("Revision {label} was valid until {day}.", label=sent.label, day=sent.valid_until)
        if offer.draft and revision_with_same_hardware(project) is not None:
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
        if revision_with_same_hardware(session.project) is None:
            return
        if offer is not None and not offer.draft:
            text = Text("Same hardware at today’s prices")
            yield project_answer(session, "reprice", text, lambda project: with_next_revision(project, "same-hardware"))
        text = Text("Size again")
        yield project_answer(session, "size-again", text, lambda project: with_next_revision(project, "size-again"))

    def _show_changes(self) -> None:
        offer = self._draft
        rows = [] if offer is None else _change_rows(offer)
        is_short = len(rows) <= _MAX_OPEN_ROWS and sum(len(row.text) for row in rows) <= _MAX_OPEN_CHARACTERS
        if offer is None or is_short:
            self._open_changes.show_rows(rows)
        else:
            self._open_changes.show_rows([] if self._more.is_open else _summary_rows(offer))
        self._all_changes.show_rows([] if is_short else rows)


def _change_rows(offer: Offer) -> list[_ChangeRow]:
    rows = [_ChangeRow(localise(answer)) for answer in offer.changed_answers]
    rows += [_row_of(change, offer) for change in offer.change_summary]
    if len(offer.change_summary) > 1 and _difference(offer):
        rows.append(_ChangeRow(tr("In total"), _format_amount(_difference(offer), offer)))
    elif offer.changes_since and not offer.change_summary:
        rows.append(_ChangeRow(tr("Quantities and prices are unchanged.")))
    return rows


def _summary_rows(offer: Offer) -> list[_ChangeRow]:
    """Return the change with the largest amount, and the total of all."""
    amounts = offer.change_summary
    largest = max(amounts, key=lambda change: abs(change.net), default=None)
    first = _ChangeRow(localise(offer.changed_answers[0])) if largest is None else _row_of(largest, offer)
    total = tr("{n:change|changes} in total, listed under More", n=len(amounts) + len(offer.changed_answers))
    return [
        _ChangeRow(truncate_line(first.text, _MAX_OPEN_CHARACTERS), first.amount),
        _ChangeRow(total, _format_amount(_difference(offer), offer)),
    ]


def _row_of(change: OfferChange, offer: Offer) -> _ChangeRow:
    return _ChangeRow(f"{localise(change.cause)} · {localise(change.effect)}", _format_amount(change.net, offer))


def _difference(offer: Offer) -> Decimal:
    return sum((change.net for change in offer.change_summary), ZERO)


def _format_amount(net: Decimal, offer: Offer) -> str:
    if not net or offer.at_cost:  # Without a selling price, an amount would be a cost.
        return ""
    return Formatter(i18n.current_language(), offer.currency).money(net, signed=True)
