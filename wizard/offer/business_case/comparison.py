"""Put the lines of a business case together, and find its saving, payback month and break-even price."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import accumulate
from typing import Any

from wizard.model.inputs.offer_terms import RunningCosts
from wizard.model.labels.names import HYPERVISOR_NAMES
from wizard.model.sales.offer import Offer
from wizard.model.sales.running_costs import BusinessCase, CostInput, CostRow, YearlyCosts
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.offer.business_case.contract import contract_lines, is_renewal_guessed
from wizard.offer.business_case.entered import entered_lines
from wizard.offer.business_case.hardware import describe_assumed_purchase, hardware_line
from wizard.offer.business_case.inputs import CaseInputs, current_platform
from wizard.offer.business_case.licences import licence_lines
from wizard.offer.business_case.moving import (
    fee_lines,
    migration_lines,
    services_line,
)
from wizard.offer.business_case.schedule import PaymentSchedule, RowPlan


def has_business_case(offer: Offer, costs: RunningCosts) -> bool:
    """Return whether there is something to compare: VMware, whose price can be estimated, or an entered amount."""
    amounts = (
        costs.contract_net,
        costs.renewal_net,
        costs.refresh_net,
        costs.backup_net,
        costs.host_support_net,
        costs.today_watts,
    )
    if costs.today or any(amount is not None for amount in amounts):
        return True
    return current_platform(offer.project, costs) == "vmware" and offer.design.has_nodes


def compare_with_staying(
    offer: Offer, costs: RunningCosts, defaults: Mapping[str, Any], offered: Mapping[str, CostInput]
) -> YearlyCosts:
    """Return the business case. ``offered`` has the period, the parameters and the sums of the offer's headings."""
    inputs = CaseInputs(offer, costs, defaults, offered)
    # Later lines use the inputs that earlier ones set.
    contract = list(contract_lines(inputs))
    plans = [
        hardware_line(inputs),
        *fee_lines(inputs),
        services_line(),
        *licence_lines(inputs),
        *migration_lines(inputs),
        *contract,
        *entered_lines(inputs),
    ]
    schedule = PaymentSchedule(inputs.values)
    staying = tuple(schedule.row(plan, plan.staying) for plan in plans)
    moving = tuple(schedule.row(plan, plan.moving) for plan in plans)
    case = replace(
        _summarise_case(schedule, staying, moving, _years_avoided(inputs, contract)),
        is_guessed=is_renewal_guessed(inputs),
        platform=HYPERVISOR_NAMES["vmware"] if contract and inputs.platform == "vmware" else "",
        assumed_purchase=describe_assumed_purchase(inputs),
        exclusions=tuple(inputs.exclusions),
    )
    if rise := inputs.value("rise"):
        inputs.notes.append(Text("Recurring costs rise by {rise:number} % a year.", rise=rise))
    return replace(schedule.yearly_costs(moving, inputs.notes), today=staying, case=case)


def _summarise_case(
    schedule: PaymentSchedule, staying: Sequence[CostRow], moving: Sequence[CostRow], years_avoided: Decimal
) -> BusinessCase:
    """Return the cumulative costs of both sides, and what follows from them."""
    stay = _cumulative(schedule, staying)
    move = _cumulative(schedule, moving)
    saving = sum((row.total for row in staying), ZERO) - sum((row.total for row in moving), ZERO)
    if years_avoided <= 0:
        return BusinessCase(stay, move, saving)
    # The saving is linear in the price of the renewal.
    renewal = schedule.evaluate("renewal") - saving / years_avoided
    return BusinessCase(stay, move, saving, break_even_renewal=max(to_cents(renewal), ZERO))


def _years_avoided(inputs: CaseInputs, contract: Sequence[RowPlan]) -> Decimal:
    """Return how many yearly renewals moving avoids: what it saves on a contract that costs 1 a year."""
    schedule = PaymentSchedule(inputs.values | {"renewal": CostInput(1)})
    staying = _cumulative(schedule, [schedule.row(plan, plan.staying) for plan in contract])
    moving = _cumulative(schedule, [schedule.row(plan, plan.moving) for plan in contract])
    return staying[-1] - moving[-1]


def _cumulative(schedule: PaymentSchedule, rows: Sequence[CostRow]) -> tuple[Decimal, ...]:
    payments = [payment for row in rows for payment in row.payments]
    return tuple(round(total / MONTHS_PER_YEAR, 8) for total in accumulate(schedule.monthly(payments)))
