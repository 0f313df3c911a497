"""The card with the customer's subscriptions and contracts, and what the renewal of each costs."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.choices.current_setup.follow_up import (
    can_be_renewed,
    continues_sale,
    describe_next_due,
    needs_renewal_decision,
    renewal_change,
)
from wizard.choices.current_setup.renewal_summary import (
    COMMON_END_TITLE,
    can_offer_common_end,
    describe_renewals,
    describe_row_price,
    with_common_end,
)
from wizard.choices.current_setup.subscriptions import CONTRACTS_PATH, SUBSCRIPTIONS_PATH, subscription_rows
from wizard.model.sales.offer import Offer
from wizard.offer.checks.open_questions import describe_due_renewals
from wizard.ui.current_setup.contracts import ContractRows
from wizard.ui.current_setup.controls import GAP
from wizard.ui.current_setup.equipment_list import EquipmentList
from wizard.ui.current_setup.subscription_kind import subscription_kind
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import CARD_PADDING, Card, create_button, create_label, create_separator, show_text
from wizard.ui.widgets.collapsible import LinkedSection


class SubscriptionsCard(Card):
    """Starts with one empty row, which stores nothing. In a follow-up, it is one line until something is due."""

    rearranged = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        kind = subscription_kind(session.services.today)
        self.setAccessibleName(localise(kind.title))
        self.body.setContentsMargins(CARD_PADDING, GAP, CARD_PADDING, GAP)
        self.body.setSpacing(0)
        self.table = LinkedSection(tr("Change"), name="change-subscriptions")
        self.table.body.setSpacing(6)
        self._add_summary()
        self.rows = EquipmentList(session, kind)
        self.contracts = ContractRows(session)
        self.rows.column.insertWidget(self.rows.column.indexOf(self.rows.paste_error), self.contracts)
        self.only = create_button(tr("Offer only the renewal"), "link", name="renewal-only")
        self.only.clicked.connect(self._on_renewal_only)
        self.rows.foot.addWidget(self.only)
        self.assumed = create_label("", "caption", wrap=True)
        self.assumed.setProperty("level", "warning")
        self._separator = create_separator()
        self.sentence = create_label("", wrap=True)
        self.proposal = create_label("", wrap=True)
        self.proposal.setProperty("level", "warning")
        self.common_end = create_button(tr("Offer a common end date"), "link", name="common-end")
        self.common_end.clicked.connect(self._on_common_end)
        result = QHBoxLayout()
        result.addWidget(self.sentence, 1)
        result.addWidget(self.common_end)
        for widget in (self.rows, self.assumed, self._separator):
            self.table.body.addWidget(widget)
        self.table.body.addLayout(result)
        self.table.body.addWidget(self.proposal)
        self.add(self.table)
        for signal in (self.rows.rearranged, self.contracts.rearranged, self.table.toggled):
            signal.connect(self.rearranged)
        self.table.button.clicked.connect(self.focus_first_row)
        session.replaced.connect(self._fold)

    def _add_summary(self) -> None:
        self._heading = create_label("", "label")
        self.next_due = create_label("", "quiet", wrap=True)
        summary = QWidget()
        row = QHBoxLayout(summary)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(CARD_PADDING)
        row.addWidget(self._heading)
        row.addWidget(self.next_due, 1)
        row.addWidget(self.table.button)
        self.table.toggled.connect(summary.setHidden)
        self.add(summary)

    def focus_first_row(self) -> None:
        self.rows.rows[0].focus_first_field()

    def refresh(self) -> None:
        """Show the project's subscriptions and contracts."""
        session = self._session
        project = session.project
        held = project.existing.held
        has_fault = any(path.startswith((SUBSCRIPTIONS_PATH, CONTRACTS_PATH)) for path in session.rejected_inputs)
        if not continues_sale(project) or has_fault or needs_renewal_decision(project, session.services.today()):
            self.table.button.setChecked(True)
        self._heading.setText(tr("Subscriptions and contracts") if held.contracts else tr("Subscriptions"))
        self.next_due.setText(localise(describe_next_due(held)))
        self.rows.heading.setVisible(not project.existing.renewal_only)
        self.rows.refresh()
        self.contracts.refresh()
        has_other_way = project.existing.renewal_only or continues_sale(project)
        self.only.setVisible(can_be_renewed(project) and not has_other_way)
        hint = tr("The due dates in amber are assumed. Enter the real ones if you know them.")
        show_text(self.assumed, hint if any(row.assumed for row in held.rows) else "")

    def show_offer(self, offer: Offer | None) -> None:
        """Show what each row costs, and propose those that are due but not ticked."""
        self.rows.captions.amount.setText("" if offer is None else tr("{currency} a year", currency=offer.currency))
        held = self._session.project.existing.held
        stored = dict(enumerate(subscription_rows(self._session.project)))
        for number, row in self.rows.rows.items():
            row.amount.setText(localise(describe_row_price(offer, stored.get(number))))
        for contract_row, contract in zip(self.contracts.rows, held.contracts, strict=False):
            contract_row.amount.setText(localise(describe_row_price(offer, contract)))
        sentences = [] if offer is None else describe_renewals(offer)
        proposals = () if offer is None else describe_due_renewals(offer)
        show_text(self.sentence, " ".join(map(localise, sentences)))
        show_text(self.proposal, "\n".join(map(localise, proposals)))
        self._separator.setVisible(bool(sentences))
        self.common_end.setVisible(offer is not None and can_offer_common_end(offer))

    def _fold(self) -> None:
        self.table.button.setChecked(False)

    def _on_renewal_only(self) -> None:
        session = self._session
        change = renewal_change(session.services.today())
        self.focus_first_row()  # The link is about to disappear.
        session.apply_change(change.apply(session.project), change.title)

    def _on_common_end(self) -> None:
        session = self._session
        language = session.services.language(session.project.customer.language)
        self.rows.add_button.setFocus()  # The link is about to disappear.
        session.apply_change(with_common_end(session.project, language), COMMON_END_TITLE)
