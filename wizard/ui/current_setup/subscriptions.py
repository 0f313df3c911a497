"""The card with the customer's subscriptions and the price of their renewal."""

from __future__ import annotations

from contextlib import suppress

from PySide6.QtWidgets import QHBoxLayout, QSizePolicy

from wizard.choices.current_setup.renewal_summary import (
    COMMON_END_TITLE,
    can_offer_common_end,
    describe_renewals,
    with_common_end,
)
from wizard.choices.current_setup.subscriptions import RENEWAL_ONLY_PATH, with_renewal_only
from wizard.model.labels.field_table import FIELDS
from wizard.model.sales.offer import Offer
from wizard.offer.checks.open_questions import describe_due_renewals
from wizard.ui.current_setup.controls import GAP
from wizard.ui.current_setup.equipment_list import EquipmentList
from wizard.ui.current_setup.subscription_kind import subscription_kind
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import CARD_PADDING, Card, create_button, create_label, create_separator, show_text
from wizard.ui.widgets.fields.form import CheckField, ValueAccessor


class SubscriptionsCard(Card):
    """Starts with one empty row, which stores nothing."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        kind = subscription_kind(session.services.today)
        self.setAccessibleName(localise(kind.title))
        self.body.setContentsMargins(CARD_PADDING, GAP, CARD_PADDING, GAP)
        self.body.setSpacing(6)
        self.rows = EquipmentList(session, kind)
        accessor = ValueAccessor(
            lambda project: project.existing.renewal_only,
            lambda project, is_ticked: with_renewal_only(project, is_ticked, session.services.today()),
        )
        self.only = CheckField(session, RENEWAL_ONLY_PATH, FIELDS[RENEWAL_ONLY_PATH].label, accessor=accessor)
        self.only.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Preferred)
        self.rows.foot.addWidget(self.only)
        self._separator = create_separator()
        self.sentence = create_label("", wrap=True)
        self.proposal = create_label("", wrap=True)
        self.proposal.setProperty("level", "warning")
        self.common_end = create_button(tr("Offer a common end date"), "link", name="common-end")
        self.common_end.clicked.connect(self._on_common_end)
        result = QHBoxLayout()
        result.addWidget(self.sentence, 1)
        result.addWidget(self.common_end)
        self.add(self.rows)
        self.add(self._separator)
        self.body.addLayout(result)
        self.add(self.proposal)

    def refresh(self) -> None:
        """Show the project's subscriptions."""
        self.rows.refresh()
        self.only.refresh()

    def show_result(self) -> None:
        """Say what the renewal costs, and propose the rows that are due but not ticked."""
        offer = self._offer()
        sentences = [] if offer is None else describe_renewals(offer)
        proposals = () if offer is None else describe_due_renewals(offer)
        show_text(self.sentence, " ".join(map(localise, sentences)))
        show_text(self.proposal, "\n".join(map(localise, proposals)))
        self._separator.setVisible(bool(sentences))
        self.common_end.setVisible(offer is not None and can_offer_common_end(offer))

    def _offer(self) -> Offer | None:
        session = self._session
        if session.project.existing.subscriptions:
            with suppress(*session.services.faults):  # The Offer step says why there is none.
                return session.make_offer()
        return None

    def _on_common_end(self) -> None:
        session = self._session
        language = session.services.language(session.project.customer.language)
        self.only.setFocus()  # The link is about to disappear.
        session.apply_change(with_common_end(session.project, language), COMMON_END_TITLE)
