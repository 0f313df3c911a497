"""The proposal of services, and their day rate."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.offer.scope.services import (
    DAY_RATE_CURRENCY_SETTING,
    DAY_RATE_SETTING,
    ProposedServices,
    default_day_rate,
    estimate_service_days,
    propose_services,
    proposed_day_rate,
    saved_day_rate,
    usual_day_rate,
    with_day_rate,
)
from wizard.persistence.rulebook import bundled_rulebook
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr


class ServiceProposals:
    """Proposes the services of the shown offer, at the day rate that the seller typed last."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self.offer: Offer | None = None

    @property
    def day_rate(self) -> Decimal | None:
        """The rate of the proposed services, if there are any."""
        return proposed_day_rate(self._session.project)

    def _rules(self) -> Rulebook:
        return self._session.services.rulebook().with_changes(self._session.project.rules)

    def _default_rate(self) -> Decimal:
        if self.offer is None:
            return ZERO
        return usual_day_rate(self.offer, self._rules(), self._session.services.preferences.get)

    def _has_saved_rate(self) -> bool:
        # Without an exchange rate, the saved rate gives no amount in this offer.
        return saved_day_rate(self._session.services.preferences.get) is not None and bool(self._default_rate())

    def enter_rate(self, rate: Decimal | None) -> Project:
        """Return the project with a typed rate, and save that for later offers."""
        services = self._session.services
        if rate is None:
            return with_day_rate(self._session.project, self._default_rate(), is_own=self._has_saved_rate())
        project = with_day_rate(self._session.project, rate, is_own=True)
        if rate and project.offer.currency is None:
            services.preferences.set(DAY_RATE_SETTING, f"{rate:.2f}")
            services.preferences.set(DAY_RATE_CURRENCY_SETTING, services.currency())
        return project

    @property
    def example_rate(self) -> Decimal | None:
        """Our example for the day rate, in the currency of the offer."""
        return None if self.offer is None else default_day_rate(self.offer, None, bundled_rulebook())

    def _days(self) -> dict[str, Decimal]:
        if self.offer is None:
            return {}
        return estimate_service_days(self._session.project, self.offer.design.configuration, self._rules())

    def proposed(self) -> ProposedServices:
        """Return the project with the services that the design needs."""
        project = self._session.project
        rate = self._default_rate() if self.day_rate is None else self.day_rate
        language = self._session.services.language(project.customer.language)
        result = propose_services(project, self._days(), rate, language)
        if self.day_rate is None and self._has_saved_rate():
            return replace(result, project=with_day_rate(result.project, rate, is_own=True))
        return result

    def propose(self) -> str:
        """Add the services that the design needs, or update their days. Return what the new rows do not show."""
        session = self._session
        project = session.project
        if self.offer is None:
            return ""
        result = self.proposed()
        proposed = result.project
        messages = []
        if not self._days():
            messages.append(tr("There is nothing to install."))
        elif not proposed_day_rate(proposed):
            messages.append(tr("Enter your day rate in {currency}.", currency=self.offer.currency))
        if result.kept_edits:
            messages.append(tr("Your changes are kept: {items}.", items="; ".join(result.kept_edits)))
        if proposed != project:
            session.apply_change(proposed, Text("Propose services"))
        return " ".join(messages)
