"""What a returned request does to an offer: the steps from the supplier's sum to the new cost, and the new total."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from wizard.choices.configurator.keeping import after_commercial_edit
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue
from wizard.model.results.assessment import Assessment
from wizard.model.sales.offer import Costing, Offer
from wizard.model.sales.selling_price import markup_ratio
from wizard.model.values.money import ZERO, to_cents
from wizard.prices.requests.request_matching import MatchedBlock, MatchedItem
from wizard.prices.requests.returned_request import RequestChoices, SupplierAnswer, with_returned_prices


@dataclass
class CostSteps:
    """Signed amounts over the offer's term, which add up to its new cost."""

    supplier_sum: Decimal = ZERO
    not_offered: Decimal = ZERO
    unused_part_prices: Decimal = ZERO
    """The prices for some parts of a server whose cost does not come from its parts."""
    other_quantities: Decimal = ZERO
    highest_prices: Decimal = ZERO
    """What it adds that equal parts and servers all cost the highest of their prices."""
    other_costs: Decimal = ZERO


class RequestOutcome(NamedTuple):
    """The project and its internal offer as they are once the prices are used."""

    project: Project
    offer: Offer
    costing: Costing
    steps: CostSteps

    @property
    def needs_margin(self) -> bool:
        terms = self.project.offer
        return markup_ratio(terms) is None and terms.usual_margin_percent is None

    @property
    def estimate_net(self) -> Decimal:
        """The part of the total that is our estimate for accessories and warranty."""
        estimates = {line.position for line in self.offer.lines if line.is_estimate and not line.is_array_support}
        return sum((line.paid_net for line in self.costing.lines if line.counted and line.position in estimates), ZERO)


@dataclass(frozen=True)
class RequestPricer:
    """Prices the seller's choices the way the window prices any edit, so that both give the same total."""

    answer: SupplierAnswer
    assessment: Assessment
    """That of the project before the change."""
    internal_offer: Callable[[Project], Offer]
    catalogue: Catalogue
    on: date

    def outcome(self, choices: RequestChoices) -> RequestOutcome:
        """Return the result of using the prices.

        Raises
        ------
        InputFault
            If the margin or an amount is invalid.
        """
        project = with_returned_prices(self.answer, choices, self.catalogue, self.on)
        project = after_commercial_edit(project, self.answer.project, self.assessment)
        offer = self.internal_offer(project)
        assert offer.costing is not None
        steps = _cost_steps(self.answer, choices, _costs_by_key(offer, offer.costing))
        return RequestOutcome(project, offer, offer.costing, steps)


def quoted_amount(items: Iterable[MatchedItem], years: int) -> Decimal:
    """Return what the supplier asks for some items, in the quantities of the file."""
    return sum((item.quoted.amount(years) for item in items if item.quoted is not None), ZERO)


def _designed_amount(items: Iterable[MatchedItem], years: int) -> Decimal:
    amount = ZERO
    for item in items:
        payments = years if item.row.line.per == "year" else 1
        amount += payments * to_cents(item.quantity * (item.price or ZERO))
    return amount


def _costs_by_key(offer: Offer, costing: Costing) -> dict[str, Decimal]:
    keys = {line.position: line.key for line in offer.lines if line.counted}
    costs = {}
    for line in costing.lines:
        if line.counted and line.cost_net is not None:
            payments = offer.years if line.per == "year" else 1
            costs[keys[line.position]] = payments * line.cost_net
    return costs


def _cost_steps(answer: SupplierAnswer, choices: RequestChoices, costs: Mapping[str, Decimal]) -> CostSteps:
    years = answer.offer.years
    steps = CostSteps(other_costs=sum(costs.values(), ZERO))
    for block in answer.match.blocks:
        steps.supplier_sum += quoted_amount(block.items, years)
        single_items = block.items
        if block.is_whole_server or block.cost is not None:
            _count_whole_server(steps, answer, block, costs.get(block.items[0].row.key))
            single_items = [item for item in block.items if not item.per_server]
        for item in single_items:
            if item.price is not None:
                _count_used_prices(steps, [item], costs.get(item.row.key, ZERO), years)
    for extra in answer.extras:
        amount = extra.quoted.amount(years)
        steps.supplier_sum += amount
        # An item that the seller has made optional has no cost in the total either.
        if extra.id in choices.offered and extra.id in costs:
            steps.other_costs -= amount
        else:
            steps.not_offered -= amount
    return steps


def _count_whole_server(steps: CostSteps, answer: SupplierAnswer, block: MatchedBlock, cost: Decimal | None) -> None:
    years = answer.offer.years
    parts = block.parts
    if cost is None or answer.keeps_server_cost(block):
        steps.unused_part_prices -= quoted_amount(parts, years)
    elif block.has_one_price or all(part.price for part in parts):
        _count_used_prices(steps, parts, cost, years)
    else:
        # The rest of this server's cost is not from its own rows, so it stays among the other costs.
        _count_used_prices(steps, parts, _designed_amount(parts, years), years)


def _count_used_prices(steps: CostSteps, items: Sequence[MatchedItem], cost: Decimal, years: int) -> None:
    designed = _designed_amount(items, years)
    steps.other_quantities += designed - quoted_amount(items, years)
    steps.highest_prices += cost - designed
    steps.other_costs -= cost
