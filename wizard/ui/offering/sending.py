"""Freezing and revision history. Each revision keeps its files; the next lists its changes by cause."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QWidget

from wizard.documents.words import Voice
from wizard.flow.export.status import STATES, decided, revision_state
from wizard.flow.offer.revision_labels import was_sent
from wizard.model.commercial import Outcome, SentPosition
from wizard.model.money import ZERO
from wizard.model.names import OFFER_MODES, POSITION_KINDS
from wizard.model.offer import Offer, OfferChange
from wizard.model.project import Project, Revision
from wizard.model.text import Text
from wizard.ui.models.records import Field as Title
from wizard.ui.offering.remarks import RemarkList
from wizard.ui.offering.tab import Shown
from wizard.ui.runtime.worker import Answer
from wizard.ui.state import step_status
from wizard.ui.state.services import fault_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown as said
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, button, clear, label, there
from wizard.ui.widgets.fields.form import ChoiceField, Place
from wizard.ui.widgets.fold import Fold
from wizard.ui.widgets.tables.records import RecordsTable


class SendingCard(Card):
    """Shows the blockers for sending, the changes since the last revision, and all sent revisions."""

    send_requested = Signal()
    again_requested = Signal(object)
    """Emitted with the revision whose files the user wants written again."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            tr("Revisions"),
            tr("Freeze a revision when you send it: its number, date and files can no longer be changed after that."),
        )
        self._session = session
        self._about: object = None
        self._can_send = False
        self._offer: Offer | None = None
        self.standing = RemarkList()
        self.add(self.standing)
        self.changes_head = label("", "label", wrap=True)
        self.changes_head.hide()
        self.add(self.changes_head)
        self._changes = QGridLayout()
        self._changes.setHorizontalSpacing(16)
        self._changes.setColumnStretch(0, 1)
        self.body.addLayout(self._changes)
        row = QHBoxLayout()
        self.state = label("", "caption", wrap=True)
        self.state.setObjectName("revision-state")
        self.send_button = button(tr("Freeze …"), "primary", name="send")
        self.send_button.clicked.connect(self.send_requested)
        row.addWidget(self.state, 1)
        row.addWidget(self.send_button)
        self.body.addLayout(row)
        self._add_sent()
        session.changes_worker.answered.connect(self._on_changes)
        session.state_changed.connect(self._show_standing)

    def _add_sent(self) -> None:
        titles = _revisions(self._session.services.today)
        self.revisions: RecordsTable[Revision] = RecordsTable(tr("Sent revisions"), titles, stretch=3, most_rows=6)
        self.revisions.setObjectName("revisions")
        self.revisions.selectionModel().currentChanged.connect(self._show_sent)
        self.add(self.revisions)
        name, place = Text("Customer’s response to the selected revision"), Place(self._outcome, self._decided)
        self.outcome = ChoiceField(self._session, "revisions.outcome", name, _OUTCOMES, place=place)
        self.add(self.outcome)
        self.add(self._kept())
        self.sent = Fold("", name="sent-figures")
        self.sent.toggled.connect(self._show_sent)
        self.positions: RecordsTable[SentPosition] = RecordsTable(
            tr("Items as sent"), _positions(), stretch=1, most_rows=200, wrap=True
        )
        self.positions.setObjectName("sent-positions")
        self.sums = label("", "amount", wrap=True)
        self.sums.setObjectName("sent-sums")
        self.sent.body.addWidget(self.positions)
        self.sent.body.addWidget(self.sums)
        self.add(self.sent)

    def _kept(self) -> QWidget:
        """Build the row with a revision's file names and the button to write them again."""
        self.kept_box = QWidget()
        row = QHBoxLayout(self.kept_box)
        row.setContentsMargins(0, 0, 0, 0)
        self.kept = label("", "caption", wrap=True)
        self.kept.setObjectName("kept-files")
        self.again_button = button("", name="files-again")
        self.again_button.clicked.connect(lambda: self.again_requested.emit(self._chosen()))
        row.addWidget(self.kept, 1)
        row.addWidget(self.again_button)
        return self.kept_box

    def _chosen(self) -> Revision | None:
        return self.revisions.records.record(self.revisions.currentIndex().row())

    def _outcome(self, project: Project) -> Outcome | None:
        return there(self._chosen()).outcome

    def _decided(self, project: Project, outcome: Outcome | None) -> Project:
        return decided(project, there(self._chosen()).label, outcome)

    def show_busy(self, *, busy: bool) -> None:
        """Disable sending while a file operation is running."""
        self.send_button.setEnabled(not busy and self._can_send)
        self.again_button.setEnabled(not busy)
        self.outcome.setEnabled(not busy)

    def show_offer(self, shown: Shown) -> None:
        """Show the offer's status and its earlier revisions."""
        project, offer = self._session.project, shown.offer
        self._offer = offer
        self._show_standing()
        sent = was_sent(project, offer)
        self.send_button.setText(tr("Freeze revision {label} …", label=offer.revision))
        if sent:
            self.state.setText(tr("Revision {label} has been sent; nothing has changed since.", label=offer.revision))
        else:
            self.state.setText(tr("Revision {label} is in progress.", label=offer.revision))
        revisions = tuple(reversed(project.revisions))
        self.revisions.setVisible(bool(revisions))
        self.sent.setVisible(bool(revisions))
        self.outcome.setVisible(bool(revisions))
        self.kept_box.setVisible(bool(revisions))
        if revisions != tuple(self.revisions.records.shown()):
            self.revisions.show_records(revisions)
        self._show_sent()
        self._ask_changes(project, sent=sent)

    def _show_standing(self) -> None:
        """Show the blockers for sending, which include invalid input on any page."""
        if self._offer is None:
            return
        blocking = step_status.blocking(self._session)
        self.standing.show_offer(self._offer, blocking)
        self._can_send = self._offer.sendable and not blocking and not was_sent(self._session.project, self._offer)
        self.send_button.setEnabled(self._can_send)

    # --- changes since the last revision ------------------------------------------------------------------------------

    def _ask_changes(self, project: Project, *, sent: bool) -> None:
        """Compute the changes on a worker thread, because each cause needs its own sizing run."""
        session = self._session
        wanted = None if sent or not project.revisions else project
        if wanted == self._about:
            return
        self._about = wanted
        clear(self._changes)
        self.changes_head.setVisible(wanted is not None)
        if wanted is None:
            session.changes_worker.cancel()
            return
        self.changes_head.setText(tr("Calculating changes since revision {label} …", label=project.revisions[-1].label))
        services, on = session.services, session.services.today()
        session.changes_worker.ask(lambda: services.changes(project, on))

    def _on_changes(self, answer: Answer) -> None:
        if self._about is None:
            return
        clear(self._changes)
        last = self._session.project.revisions[-1]
        if answer.report is not None:
            self._session.bug_found.emit(answer.report)
        elif answer.fault is not None:
            self.changes_head.setText(" ".join(fault_lines(answer.fault, i18n.current())))
        else:
            self._show_changes(answer.value, last)

    def _show_changes(self, changes: tuple[OfferChange, ...], last: Revision) -> None:
        voice = Voice(i18n.current(), last.currency)
        self.changes_head.setText(
            tr("Changes since revision {label}, by cause:", label=last.label)
            if changes
            else tr("The price has not changed since revision {label}.", label=last.label)
        )
        total = sum((one.net for one in changes), start=ZERO)
        rows = [(f"{said(one.cause)}: {said(one.effect)}", one.net) for one in changes]
        if len(rows) > 1:
            rows.append((tr("In total"), total))
        for row, (words, net) in enumerate(rows):
            amount = label(voice.money(net, signed=True), "amount")
            amount.setObjectName(f"change-{row}")
            self._changes.addWidget(label(words, "small", wrap=True), row, 0)
            self._changes.addWidget(amount, row, 1, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)

    # --- sent revisions -----------------------------------------------------------------------------------------------

    def _show_sent(self) -> None:
        revision = self._chosen()
        if revision is None:
            return
        self.outcome.refresh()
        names = ", ".join(file.name for file in revision.files)
        self.kept.setText(names or tr("No files were kept when revision {label} was sent.", label=revision.label))
        self.again_button.setText(tr("Export revision {label} again …", label=revision.label))
        self.again_button.setVisible(bool(names))
        self.sent.say(tr("Revision {label} as sent", label=revision.label))
        if not self.sent.is_open:
            return
        self.positions.show_records(revision.positions)
        voice = Voice(i18n.current(), revision.currency)
        self.sums.setText(
            tr(
                "One-off {once} + {yearly} per year; over {years:year|years} {total}, net",
                once=voice.money(revision.once_net),
                yearly=voice.money(revision.per_year_net),
                years=revision.years,
                total=voice.money(revision.total_net),
            )
        )


_OUTCOMES: Final = ((None, Text("no response yet")), ("accepted", STATES["accepted"]), ("declined", STATES["declined"]))


def _revisions(today: Callable[[], date]) -> tuple[Title[Revision], ...]:
    def state(one: Revision) -> str:
        return f"{said(STATES[revision_state(one, today())])}: {said(OFFER_MODES[one.mode])}"

    return (
        Title(Text("Revision"), lambda one: one.label, 72),
        Title(Text("Date"), lambda one: i18n.current().day_in_figures(one.date), 92),
        Title(Text("Number"), lambda one: one.number, 150),
        Title(Text("Status"), state, 150),
        Title(
            Text("Total, net"), lambda one: f"{i18n.current().money(one.total_net)} {one.currency}", 150, numeric=True
        ),
    )


def _positions() -> tuple[Title[SentPosition], ...]:
    def money(one: SentPosition, key: str) -> str:
        priced = one.kind not in ("text", "subtotal") or (one.kind == "subtotal" and key == "net")
        return i18n.current().money(getattr(one, key)) if priced else ""

    def quantity(one: SentPosition) -> str:
        return "" if one.kind in ("text", "subtotal") else i18n.current().number(one.quantity)

    def what(one: SentPosition) -> str:
        kind = "" if one.counted else tr("not in the total: {kind}", kind=POSITION_KINDS[one.kind])
        return "\n".join(part for part in (one.text, tr("per year") if one.per == "year" else "", kind) if part)

    return (
        Title(Text("Item"), lambda one: one.number, 80),
        Title(Text("Description"), what, 200),
        Title(Text("Quantity"), quantity, 70, numeric=True),
        Title(Text("Net unit price"), lambda one: money(one, "unit_net"), 104, numeric=True),
        Title(Text("Net sum"), lambda one: money(one, "net"), 104, numeric=True),
    )
