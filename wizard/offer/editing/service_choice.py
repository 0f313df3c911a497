"""Installation and migration as one choice beside the budget."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_with_and
from wizard.model.results.design import Design
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.design_total import offered_total
from wizard.offer.items.position_edits import standard_name_key
from wizard.offer.scope.services import (
    has_proposed_services,
    is_edited,
    service_key,
    with_current_services,
    without_proposed_services,
)

_FURTHER_SERVICES = {"design": Text("design"), "acceptance": Text("tests"), "training": Text("training")}
_PROPOSED_FIELDS = {"id", "text", "group", "unit", "quantity", "unit_net", "proposed", "services"}


@dataclass(frozen=True, slots=True)
class ServiceChoice:
    """The proposed services of a design, whether or not the offer has them yet."""

    is_included: bool
    toggled: Project
    """The project after a click."""
    net: Decimal
    """What they add to the offer's total, after its discounts."""
    positions: tuple[OwnPosition, ...]

    @property
    def has_migration(self) -> bool:
        return any(service_key(position) == "migration" for position in self.positions)

    @property
    def title(self) -> Text:
        return Text("Include installation and migration") if self.has_migration else Text("Include installation")

    @property
    def edited_texts(self) -> list[str]:
        """The services that a click would remove together with what the user has changed in them."""
        return [position.text for position in self.positions if self.is_included and _has_user_input(position)]

    def describe(self, currency: str, example_rate: Decimal | None) -> Text:
        """Return the days, their rate and what else they cover. ``example_rate`` is ours, unless the seller set one."""
        days = sum((position.quantity or ZERO for position in self.positions), ZERO)
        rates = {position.unit_net for position in self.positions}
        rate = rates.pop() if len(rates) == 1 else None
        if rate is None:
            text = Text("{days:day|days}")
        elif not rate:
            text = Text("{days:day|days}, still without a day rate")
        elif rate == example_rate:
            text = Text("{days:day|days} at {rate:number} {currency} (example rate)")
        else:
            text = Text("{days:day|days} at {rate:number} {currency}")
        work = text.filled(days=days, rate=rate or ZERO, currency=currency)
        keys = {service_key(position) for position in self.positions}
        further = [name for key, name in _FURTHER_SERVICES.items() if key in keys]
        if not further:
            return Text("{design}.", design=work)
        return Text("{work}, with {further}.", work=work, further=join_with_and(further))


def service_choice(project: Project, proposed: Project, design: Design, on: date) -> ServiceChoice | None:
    """Return the choice for a design; None if there is nothing to install.

    ``proposed`` is the project after “Propose services”. Its budget counts them from the next search on.
    """
    is_included = has_proposed_services(project)
    without = with_answer(without_proposed_services(project), "budget.counts_services", None)
    included = project if is_included else with_answer(proposed, "budget.counts_services", True)
    current = with_current_services(included, design.configuration).offer.positions
    positions = tuple(position for position in current if position.proposed)
    if not positions:
        return None
    net = offered_total(included, on, design) - offered_total(without, on, design)
    return ServiceChoice(is_included, without if is_included else included, net, positions)


def name_missing_services(project: Project, choice: ServiceChoice | None) -> Text | None:
    """Name the work that the total lacks, unless the seller has entered services of their own."""
    has_own_services = any(map(_may_be_installation_or_migration, project.offer.positions))
    if choice is None or choice.is_included or has_own_services:
        return None
    return Text("installation and migration") if choice.has_migration else Text("installation")


def _may_be_installation_or_migration(position: OwnPosition) -> bool:
    services = position.marked_services
    if services is None:
        return position.group == "services"
    return "installation" in services or "migration" in services


def _has_user_input(position: OwnPosition) -> bool:
    """Return whether a service has anything beyond its proposal, such as other days, a cost or a new description."""
    key = service_key(position)
    if key is None or is_edited(position):
        return True
    has_standard_text = standard_name_key(position) == key
    return not has_standard_text or not position.model_dump(exclude_defaults=True).keys() <= _PROPOSED_FIELDS
