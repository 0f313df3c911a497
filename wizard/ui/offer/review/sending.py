"""The card that sends the offer: its open questions, and the changes since the last revision."""

from __future__ import annotations

from pathlib import Path
from typing import Literal

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QHideEvent
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QWidget

from wizard.documents.formatting import Formatter
from wizard.flow.export.bill_changes import with_changes_since_revision
from wizard.flow.export_options import describe_missing_offer
from wizard.flow.offer.bid_terms import check_binding_date
from wizard.flow.offer.revision_labels import is_last_sent_offer, is_renewable, with_next_revision
from wizard.model.inputs.revisions import revision_with_kept_hardware
from wizard.model.results.licence_notes import separate_licence_note
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.ui.offer.remember import RememberMargin
from wizard.ui.offer.review.confirmation import PriceConfirmation
from wizard.ui.offer.review.questions import MissingFields, QuickAnswers
from wizard.ui.offer.review.remarks import RemarkList
from wizard.ui.offer.review.seller import SellerDetails
from wizard.ui.offer.tab import DisplayedOffer
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state import step_status
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, clear_layout, create_button, create_label
from wizard.ui.widgets.price_gap_notice import PriceGapNotice


class SendCard(Card):
    """The decision first: whether the offer can be sent, and what still prevents that."""

    send_requested = Signal()
    folder_choice_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.setAccessibleName(tr("Review and send"))
        self._session = session
        self._offer: Offer | None = None
        self._is_busy = False
        self._is_send_waiting = False
        self.state_label = create_label("", "label", wrap=True)
        self.state_label.setObjectName("revision-state")
        self.send_button = create_button("", "primary", name="send")
        self.send_button.clicked.connect(self._on_send)
        self.header.addWidget(self.state_label, 1)
        self.header.addWidget(self.send_button)
        self.body.addLayout(self.header)
        self.summary = create_label("", "caption", wrap=True)
        self.fields = MissingFields(session)
        self.seller = SellerDetails(session)
        self.usual_margin = RememberMargin(session, only_first=True)
        self.confirmation = PriceConfirmation(session)
        self.answers = QuickAnswers(session)
        self.gap_notice = PriceGapNotice(session)
        self.remark_list = RemarkList()
        self.changes_heading = create_label("", "label", wrap=True)
        questions = (self.fields, self.seller, self.usual_margin, self.answers, self.confirmation, self.gap_notice)
        for widget in (self.summary, *questions, self.remark_list):
            self.add(widget)
        self.add(self.changes_heading)
        self._changes = QGridLayout()
        self._changes.setHorizontalSpacing(16)
        self._changes.setColumnStretch(0, 1)
        self.body.addLayout(self._changes)
        self.add(self._build_next_revision_row())
        self.body.addLayout(self._build_folder_row())
        self.gap_notice.checked.connect(self._on_gap_checked)
        session.state_changed.connect(self._update_blockers)
        session.order_changed.connect(self._update_blockers)
        session.project_changed.connect(self._stop_waiting)

    def _build_next_revision_row(self) -> QWidget:
        """Build the buttons that start the next revision of a sent offer."""
        self.next_row = QWidget()
        row = QHBoxLayout(self.next_row)
        row.setContentsMargins(0, 0, 0, 0)
        row.addStretch(1)
        self.reprice_button = create_button(tr("Same hardware at today’s prices"), name="reprice")
        self.reprice_button.clicked.connect(
            lambda: self._start_next("same-hardware", Text("Same hardware at today’s prices"))
        )
        self.size_again_button = create_button(tr("Size again"), name="size-again")
        self.size_again_button.clicked.connect(lambda: self._start_next("size-again", Text("Size again")))
        row.addWidget(self.reprice_button)
        row.addWidget(self.size_again_button)
        return self.next_row

    def _start_next(self, kind: Literal["same-hardware", "size-again"], name: Text) -> None:
        self._session.apply_change(with_next_revision(self._session.project, kind), name)

    def _build_folder_row(self) -> QHBoxLayout:
        self.folder_label = create_label("", "caption", wrap=True)
        button = create_button(tr("Choose a folder …"), "link", name="send-folder")
        button.clicked.connect(self.folder_choice_requested)
        row = QHBoxLayout()
        row.addWidget(self.folder_label, 1)
        row.addWidget(button)
        self.show_folder(None)
        return row

    def show_folder(self, folder: Path | None) -> None:
        """Show where sending writes the files."""
        text = tr("No folder chosen yet.") if folder is None else tr("Folder: {folder}", folder=str(folder))
        path = self._session.path
        if path is None:
            text += "\n" + tr("The project file is saved there too. It has your costs and is not for the customer.")
        elif path.parent == folder:
            text += "\n" + tr("“{name}” in it has your costs and is not for the customer.", name=path.name)
        self.folder_label.setText(text)

    def show_busy(self, *, busy: bool) -> None:
        """Disable sending while a file operation is running."""
        self._is_busy = busy
        self._update_blockers()

    def show_offer(self, displayed: DisplayedOffer) -> None:
        """Show whether the offer, or else the renewal of an expired one, can be sent."""
        session = self._session
        project = session.project
        offer = displayed.offer
        expired = is_last_sent_offer(project, offer) and is_renewable(project, session.services.today())
        renewal = session.make_offer(offer.view, renew=True) if expired else None
        internal = (session.make_offer("internal", renew=True) if expired else None) or displayed.internal
        self._offer = renewal or offer
        self.fields.show_offer(self._offer)
        self.seller.show_offer(self._offer)
        self.usual_margin.refresh()
        self.answers.show_offer(internal)
        self.confirmation.show_offer(internal)
        self.gap_notice.refresh()
        self._update_blockers()
        self._show_state(offer, renewal)
        self._show_summary(self._offer, displayed.formatter)
        self.next_row.setVisible(revision_with_kept_hardware(project) is not None)
        self.reprice_button.setVisible(is_last_sent_offer(project, offer) and not expired)
        self._show_changes(with_changes_since_revision(self._offer, project))

    def _show_state(self, offer: Offer, renewal: Offer | None) -> None:
        action = tr("Finalise and save files")
        if renewal is not None:
            action = tr("Renew as revision {label}", label=renewal.revision)
            state = tr("Revision {label} was valid until {day}.", label=offer.revision, day=offer.valid_until)
        elif is_last_sent_offer(self._session.project, offer):
            state = tr("Revision {label} has been sent; nothing has changed since.", label=offer.revision)
        elif (sent := revision_with_kept_hardware(self._session.project)) is not None:
            state = tr(
                "Revision {label} is a draft, with the hardware of {sent}.", label=offer.revision, sent=sent.label
            )
        else:
            state = tr("Revision {label} is a draft.", label=offer.revision)
        self.send_button.setText(action)
        self.send_button.setAccessibleName(action)
        self.state_label.setText(state)

    def _show_summary(self, offer: Offer, formatter: Formatter) -> None:
        licences = separate_licence_note(offer.sized, formatter.money)
        sentences = [
            tr("Valid until {day}.", day=offer.valid_until) if offer.stated_validity else "",
            localise(licences),
        ]
        if offer.draft and offer.mode == "tender":
            sentences.append(
                tr("Finalising fixes content, number and date, and marks the bid as sent. You then submit its files.")
            )
        elif offer.draft:
            sentences.append(
                tr("Finalising fixes content, number and date, and marks the offer as sent. You then email the PDF.")
            )
        bid = self._session.bid_to_send
        if bid is not None and bid.opened.requirement_list is not None:
            from wizard.tender.answers import describe_unread_parts  # slow to import

            sentences.append(tr("The bid includes your answers to {name}.", name=bid.opened.path.name))
            sentences += map(localise, describe_unread_parts(bid.opened.requirement_list))
        self.summary.setText(" ".join(filter(None, sentences)))

    def _update_blockers(self) -> None:
        """Show the blockers for sending, which include invalid input on any page."""
        if (offer := self._offer) is None:
            return
        project = self._session.project
        blocking = step_status.blocking_problems(self._session)
        blocking += tuple(check_binding_date(offer))
        if any(self.fields.missing_names(offer)):
            blocking += (Text("To finalise, fill in the marked fields above."),)
        if offer.draft and offer.mode == "tender" and project.tender and self._session.bid is None:
            blocking += (
                Text("Open the buyer’s list in the tender tool and continue there, to send your answers too."),
            )
        if self.gap_notice.gap is not None:
            blocking += (Text("Decide whether to use the cheaper example parts."),)
        if (missing_offer := describe_missing_offer(self._session.offer_order)) is not None:
            blocking += (missing_offer,)
        self.remark_list.show_offer(offer, blocking)
        can_send = offer.sendable and not blocking and not is_last_sent_offer(project, offer)
        self.send_button.setEnabled(can_send and not self._is_busy and not self._is_send_waiting)

    def _on_send(self) -> None:
        self.gap_notice.refresh()
        self._is_send_waiting = self.gap_notice.is_pending
        if self._is_send_waiting:
            self.state_label.setText(tr("Checking for a cheaper design …"))
            self._update_blockers()
        else:
            self.send_requested.emit()

    @guard_exceptions
    def hideEvent(self, event: QHideEvent) -> None:
        """Do not send once the user has left."""
        super().hideEvent(event)
        self._stop_waiting()

    def _stop_waiting(self) -> None:
        if self._is_send_waiting and self._offer is not None:
            self._is_send_waiting = False
            self._show_state(self._offer, None)
            self._update_blockers()

    def _on_gap_checked(self) -> None:
        """Go on with sending, unless the user has yet to see a saving."""
        was_waiting = self._is_send_waiting
        self._is_send_waiting = False
        self._update_blockers()
        if was_waiting and self._offer is not None:
            self._show_state(self._offer, None)
            if self.gap_notice.gap is None and self.isVisible() and self.send_button.isEnabled():
                self.send_requested.emit()

    def _show_changes(self, offer: Offer) -> None:
        clear_layout(self._changes)
        self.changes_heading.setVisible(bool(offer.changes_since))
        self.changes_heading.setText(tr("Changes since revision {label}", label=offer.changes_since))
        rows = [(localise(answer), ZERO) for answer in offer.changed_answers]
        rows += [(f"{localise(change.cause)} · {localise(change.effect)}", change.net) for change in offer.changes]
        if len(offer.changes) > 1 and (total := sum((change.net for change in offer.changes), ZERO)):
            rows.append((tr("In total"), total))
        elif offer.changes_since and not offer.changes:
            rows.append((tr("Quantities and prices are unchanged."), ZERO))
        formatter = Formatter(i18n.current_language(), offer.currency)
        for row, (text, net) in enumerate(rows):
            self._changes.addWidget(create_label(text, "small", wrap=True), row, 0)
            if net:
                amount = create_label(formatter.money(net, signed=True), "amount")
                amount.setObjectName(f"change-{row}")
                self._changes.addWidget(amount, row, 1, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)
