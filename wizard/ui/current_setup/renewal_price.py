"""The card beside the table of a renewal: its term and its total."""

from __future__ import annotations

from PySide6.QtCore import Qt

from wizard.choices.current_setup.follow_up import describe_renewed
from wizard.choices.current_setup.renewal_summary import describe_price_month
from wizard.model.sales.offer import Offer
from wizard.offer.items.subscription_list import has_ended_subscriptions
from wizard.ui.budget.subscription_term import SubscriptionTermField
from wizard.ui.offer.subscription_form import open_subscription_form
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, create_button, create_label, create_separator, set_style_property, show_text
from wizard.ui.widgets.results.price import describe_budget_gap, format_amount, price_caption


class RenewalPrice(Card):
    """Shown while the offer only renews."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setAccessibleName(tr("Renewal"))
        self.body.setSpacing(6)
        self.heading = create_label("", "heading", wrap=True)
        self.term = SubscriptionTermField(session)
        self._caption = create_label("", "caption", wrap=True)
        self.total = create_label("", "price")
        self._budget = create_label("", "caption", wrap=True)
        self.month = create_label("", "caption", wrap=True)
        self.prices_link = create_button(tr("Enter current prices …"), "link", name="renewal-prices")
        self.prices_link.clicked.connect(self._open_prices)
        for widget in (
            self.heading,
            self.term,
            create_separator(),
            self._caption,
            self.total,
            self._budget,
            self.month,
        ):
            self.add(widget)
        self.body.addWidget(self.prices_link, 0, Qt.AlignmentFlag.AlignLeft)

    def show_offer(self, offer: Offer | None) -> None:
        """Show the total of an internal offer; there is none until a row has a due date."""
        renewed = describe_renewed(self._session.project.existing.held)
        self.heading.setText(tr("Renewal") if renewed is None else tr("Renewal of {what}", what=renewed))
        self.term.refresh()
        if offer is None:
            show_text(self._caption, tr("The price appears when a row has a due date."))
            for widget in (self.total, self._budget, self.month, self.prices_link):
                widget.hide()
            return
        show_text(self._caption, price_caption(offer.years))
        show_text(self.total, format_amount(offer.total_net, offer.assessment))
        has_budget = offer.assessment.budget_net is not None
        show_text(self._budget, describe_budget_gap(offer.total_net, offer.assessment) if has_budget else "")
        show_text(self.month, localise(describe_price_month(offer)))
        has_ended = has_ended_subscriptions(offer)
        set_style_property(self.month, "level", "warning" if has_ended else "")
        self.prices_link.setVisible(has_ended)

    def _open_prices(self) -> None:
        open_subscription_form(self._session, self)
