"""One button that names the subscriptions with their amount, and opens their three lists."""

from __future__ import annotations

from contextlib import suppress

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.choices.design.subscription_choices import subscription_total
from wizard.project.subscriptions import SUBSCRIPTION_PATHS, offered_level
from wizard.ui.budget.subscription_term import SubscriptionTermField
from wizard.ui.budget.subscriptions import SubscriptionField
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.collapsible import LinkedSection
from wizard.ui.widgets.glossary import GLOSSARY_BUTTON_SIZE
from wizard.ui.widgets.responsive_columns import ResponsiveColumns


def labelled(title: str, control: QWidget) -> QWidget:
    """Return a control below its label, in line with the fields beside it."""
    label = create_label(title, "label")
    label.setMinimumHeight(GLOSSARY_BUTTON_SIZE)
    box = QWidget()
    column = QVBoxLayout(box)
    column.setContentsMargins(0, 0, 0, 0)
    column.setSpacing(4)
    column.addWidget(label)
    column.addWidget(control)
    column.addStretch(1)
    return box


class SubscriptionSection(LinkedSection):
    """Its owner places the button."""

    def __init__(self, session: Session) -> None:
        super().__init__("", name="subscriptions", has_arrow=True)
        self._session = session
        self.button.setProperty("role", "")
        self.button.setAccessibleDescription(tr("Subscriptions, included"))
        self._levels = [SubscriptionField(session, product) for product in SUBSCRIPTION_PATHS]
        self._term = SubscriptionTermField(session)
        self._fields = ResponsiveColumns(3, 150, gaps=(20, 6), skips_hidden=True)
        for field in (*self._levels, self._term):
            self._fields.add(field)
        self.body.addWidget(self._fields)

    def refresh(self) -> None:
        """Show the levels, the term and what they cost."""
        for field in (*self._levels, self._term):
            field.refresh()
        _, backup = self._levels
        backup.setVisible(backup.has_subscriptions)
        self._fields.arrange_widgets()
        self.set_title(self._summarise())

    def _summarise(self) -> str:
        offer = None
        with suppress(*self._session.services.faults):  # The Offer step says why there is no offer.
            offer = self._session.make_offer()
        levels = [] if offer is None else [offered_level(offer.sized, product) for product in SUBSCRIPTION_PATHS]
        level = next(filter(None, levels), None)
        if offer is None or level is None:
            return tr("Level and term")
        total = sum(subscription_total(offer, product) for product in SUBSCRIPTION_PATHS)
        text = tr("{level}, {n:year|years}", level=level.title(), n=offer.years)
        return f"{text} · {tr('{total:estimate} {currency}', total=total, currency=offer.currency)}"
