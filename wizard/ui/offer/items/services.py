"""The proposal of services, and their day rate."""

from __future__ import annotations

import re
from decimal import Decimal

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.offer.services import (
    default_day_rate,
    estimate_service_days,
    propose_services,
    proposed_day_rate,
    with_day_rate,
)
from wizard.model.inputs.offer_terms import DAY_RATE_PATTERN
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import MoneyCodec
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.fields.form import FieldGrid, LineField, ValueAccessor

_DAY_RATE_PREFERENCE = "day_rate"
_CURRENCY_PREFERENCE = "day_rate_currency"


class ServiceProposalPanel(QWidget):
    """The result of the last proposal, and the day rate once services are proposed."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._offer: Offer | None = None
        self._message_project: Project | None = None
        hint = tr("Days for installation, migration and training. They are our judgement: check them.")
        self.rate = LineField(
            session,
            "offer.day_rate",
            Text("Day rate"),
            MoneyCodec(),
            hint=Text("For the proposed services; saved for future offers."),
            accessor=ValueAccessor(proposed_day_rate, self._with_rate),
        )
        self.rate.edit.textEdited.connect(self._remember_rate)
        self.message = create_label("", wrap=True)
        self._grid = FieldGrid()
        self._grid.add(self.rate)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(create_label(hint, "caption", wrap=True))
        column.addWidget(self.message)
        column.addWidget(self._grid)
        self._grid.hide()

    def show_offer(self, offer: Offer) -> None:
        """Show the day rate if services were proposed, and the last result until the project changes."""
        self._offer = offer
        self.rate.refresh()
        self._grid.setVisible(self.has_rate)
        if self._session.project != self._message_project:
            self.message.clear()

    @property
    def has_rate(self) -> bool:
        """Whether the offer has proposed services, whose rate can be changed."""
        return proposed_day_rate(self._session.project) is not None or self.rate.path in self._session.drafts

    def _rules(self) -> Rulebook:
        return self._session.services.rulebook().with_changes(self._session.project.rules)

    def _default_rate(self) -> Decimal:
        """Return the saved or usual day rate; 0 if it is in another currency that no rate converts."""
        preferences = self._session.services.preferences
        saved = preferences.get(_DAY_RATE_PREFERENCE) or ""
        currency = preferences.get(_CURRENCY_PREFERENCE) or ""
        own = Decimal(saved) if re.fullmatch(DAY_RATE_PATTERN, saved) else None
        return (self._offer and default_day_rate(self._offer, own, self._rules(), currency)) or ZERO

    def _with_rate(self, project: Project, rate: Decimal | None) -> Project:
        return with_day_rate(project, self._default_rate() if rate is None else rate)

    def _remember_rate(self) -> None:
        project = self._session.project
        if project.offer.currency is None and (rate := proposed_day_rate(project)):
            self._session.services.preferences.set(_DAY_RATE_PREFERENCE, f"{rate:.2f}")
            self._session.services.preferences.set(_CURRENCY_PREFERENCE, self._session.services.currency())

    def propose(self) -> None:
        """Add the services that the design needs, or update their days."""
        session = self._session
        project = self._session.project
        if self._offer is None:
            return
        days = estimate_service_days(project, self._offer.design.configuration, self._rules())
        rate = proposed_day_rate(project)
        language = session.services.language(project.customer.language)
        result = propose_services(project, days, self._default_rate() if rate is None else rate, language)
        message = tr("There is nothing to install.")
        if days:
            message = tr("Days proposed, in our judgement: {n:number}.", n=sum(days.values()))
        if days and not proposed_day_rate(result.project):
            message += " " + tr("Enter your day rate in {currency}.", currency=self._offer.currency)
        if result.kept_edits:
            message += " " + tr("Your changes are kept: {items}.", items="; ".join(result.kept_edits))
        self.message.setText(message)
        self._message_project = result.project
        if result.project != project:
            session.apply_change(result.project, Text("Propose services"))
        self.show_offer(self._offer)
