"""An offer's costs over the years, alone or as a business case."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from typing import Any, Final, Literal

from wizard.engine.calculation.ledger import build_calculation
from wizard.model.inputs.offer_terms import RunningCosts
from wizard.model.sales.offer import Offer
from wizard.model.sales.running_costs import (
    ONE_OFF_COST_HEADINGS,
    RECURRING_COST_HEADINGS,
    CostBasis,
    CostInput,
    CostRow,
    Payment,
    YearlyCosts,
    weakest_basis,
)
from wizard.model.values.calculation import Calculation, FormulaInputs, traced_input
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.model.values.units import HOURS_PER_DAY, MONTHS_PER_YEAR, months_between
from wizard.offer.business_case.comparison import compare_with_staying, has_business_case
from wizard.offer.business_case.kept_servers import kept_server_assumptions, kept_server_watts
from wizard.offer.business_case.schedule import PaymentSchedule, RowPlan, describe_energy_price, energy, once, yearly
from wizard.offer.currency import convert_kwh_price
from wizard.persistence.rulebook import bundled_rulebook

_DAYS_PER_YEAR = 365
_WATTS_PER_KW = 1000
_OWN_ROWS: Final = (
    RowPlan("hardware", Text("Hardware"), moving=[once("hardware_once")]),
    RowPlan("services", Text("Services and training"), moving=[once("services_once")]),
    RowPlan("subscriptions", Text("Subscriptions"), moving=[yearly("subscriptions_year"), once("subscriptions_once")]),
    RowPlan("licences", Text("Licences"), moving=[yearly("licences_year"), once("licences_once")]),
    RowPlan("support", Text("Support and maintenance"), moving=[yearly("support_year")]),
    RowPlan("today", Text("Support for retained servers"), moving=[yearly("kept")]),
    RowPlan("energy", Text("Energy"), moving=[energy("watts")]),
    RowPlan("replacement", Text("Hardware replacement"), moving=[Payment("life", "hardware_once", "1 + 12 * life")]),
    RowPlan(
        "expansion",
        Text("Expansion for growth"),
        moving=[once("growth_once", "growth_month"), yearly("growth_year", "growth_month")],
    ),
)
_HEADINGS_OF_INPUTS: Final[Mapping[tuple[str, Literal["once", "year"]], tuple[str, ...]]] = {
    **{(key, "once"): headings for key, headings in ONE_OFF_COST_HEADINGS.items()},
    **{(key, "year"): headings for key, headings in RECURRING_COST_HEADINGS.items()},
    ("servers", "once"): ("nodes", "network", "quorum", "other"),
    ("backup", "once"): ("backup",),
    ("backup", "year"): ("backup",),
    ("upkeep", "year"): tuple(heading for heading in RECURRING_COST_HEADINGS["support"] if heading != "backup"),
}


def calculate_yearly_costs(
    offer: Offer, costs: RunningCosts, defaults: Mapping[str, Any], *, with_proposal: bool = False
) -> YearlyCosts:
    """Calculate an offer's costs; with today's costs confirmed, as a business case.

    Amounts are net and after all discounts; an offer-wide discount is allocated in proportion to the heading sums.
    A revision that is rebuilt from its items gets no business case, because today's estimates were not sent.

    Parameters
    ----------
    offer
        The offer with its positions and sums, and its next expansion if that is known.
    costs
        The project's running-cost settings.
    defaults
        Values for unspecified settings (``running`` in the default offer terms).
    with_proposal
        Whether to add an unconfirmed business case as ``proposal``.
    """
    inputs = _parameters(offer, costs, defaults) | _bill_inputs(offer)
    inputs["watts"] = _power_input(offer)
    case = None
    if offer.draft and (costs.is_confirmed or with_proposal) and has_business_case(offer, costs):
        case = _with_calculations(compare_with_staying(offer, costs, defaults, inputs), offer.currency)
    if case is not None and costs.is_confirmed:
        return case
    inputs |= _growth_inputs(offer, costs.years)
    if offer.design.keeps_servers and costs.kept_support_net:
        inputs["kept"] = CostInput(costs.kept_support_net)
    schedule = PaymentSchedule(inputs)
    rows = (schedule.row(plan, plan.moving) for plan in _OWN_ROWS)
    assumptions = (
        *kept_server_assumptions(offer, kept_server_watts(offer)),
        *_describe_parameters(inputs, offer.currency),
        *_describe_growth(offer, inputs),
    )
    own = schedule.yearly_costs(tuple(row for row in rows if row.total), assumptions)
    return _with_calculations(replace(own, proposal=case), offer.currency)


def _parameters(offer: Offer, costs: RunningCosts, defaults: Mapping[str, Any]) -> dict[str, CostInput]:
    def entered_or(value: Decimal | int | None, default: Decimal | int | None) -> CostInput:
        if value is not None:
            return CostInput(value)
        return CostInput(ZERO, "missing") if default is None else CostInput(default, "estimated")

    return {
        "months": CostInput(costs.years * MONTHS_PER_YEAR),
        "price": entered_or(
            costs.kwh_price, convert_kwh_price(offer, Decimal(str(defaults["kwh_price"])), defaults["currency"])
        ),
        "pue": entered_or(costs.pue, Decimal(str(defaults["pue"]))),
        "rise": entered_or(costs.rise_percent, Decimal(str(defaults["rise_percent"]))),
        "life": entered_or(
            costs.life_years, bundled_rulebook().with_changes(offer.project.rules).whole("meeting.age_years")
        ),
    }


def _power_input(offer: Offer) -> CostInput:
    """Return the power draw with that of the retained servers."""
    watts = offer.sized.power.typical_watts
    kept_watts = kept_server_watts(offer)
    # Without kept servers, use the figure itself so that it stays linked to its calculation.
    return CostInput(watts + kept_watts if kept_watts else watts, "estimated")


def _bill_inputs(offer: Offer) -> dict[str, CostInput]:
    """Return the offer's sums, such as ``hardware_once`` and ``subscriptions_year``."""
    bases: set[tuple[str, str, CostBasis]] = {
        (line.group, line.per, "missing" if line.on_request else "estimated")
        for line in offer.lines
        if line.counted and (line.on_request or line.price_estimated or line.price_indicative)
    }
    inputs = {}
    sums = {"once": offer.shared("once"), "year": offer.shared("year")}
    for (key, per), headings in _HEADINGS_OF_INPUTS.items():
        basis = weakest_basis(basis for group, period, basis in bases if group in headings and period == per)
        net = sum((sums[per].get(name, ZERO) for name in headings), ZERO)
        inputs[f"{key}_{per}"] = CostInput(net, basis, headings, per)
    return inputs


def runs_out_within(offer: Offer, years: int) -> bool:
    """Return whether the offered capacity runs out within some years."""
    months = _months_until_full(offer)
    return months is not None and months < years * MONTHS_PER_YEAR


def _months_until_full(offer: Offer) -> int | None:
    until = offer.expansion.until if offer.expansion else offer.lasts_until
    return None if until is None else max(months_between(offer.date, until), 0)


def _growth_inputs(offer: Offer, years: int) -> dict[str, CostInput]:
    """Return the next expansion, if the capacity runs out within the period."""
    expansion = offer.expansion
    months = _months_until_full(offer)
    if months is None or not runs_out_within(offer, years):
        return {}
    inputs = {"growth_month": CostInput(months + 1, "estimated")}
    if expansion is None or not expansion.parts:
        return inputs | {"growth_once": CostInput(ZERO, "missing")}
    return inputs | {f"growth_{per}": CostInput(expansion.sum(per), "estimated") for per in ("once", "year")}


def _describe_growth(offer: Offer, inputs: Mapping[str, CostInput]) -> Iterator[Text]:
    if (expansion := offer.expansion) is None or "growth_month" not in inputs:
        return
    if expansion.parts:
        yield Text(
            "Growth requires an expansion in year {n}, which is included in these costs at current prices.",
            n=(inputs["growth_month"].value - 1) // MONTHS_PER_YEAR + 1,
        )
        yield from expansion.short
    else:
        yield Text(
            "From {month}, growth exceeds the capacity offered; the resulting cost is not included in this comparison.",
            month=f"{expansion.until:%m/%Y}",
        )


def _with_calculations(costs: YearlyCosts, currency: str) -> YearlyCosts:
    """Attach to each row the calculation of its total over the years."""

    def with_calculations(rows: tuple[CostRow, ...], prefix: str) -> Iterator[CostRow]:
        entered = 0
        for row in rows:
            # Workbooks name their cells after these keys: today's energy has the number after the entered rows.
            is_numbered = row.key == "entered" or (row.key == "energy" and rows is costs.today)
            key = f"{prefix}.{entered if is_numbered else row.key}"
            if row.key == "renewal" and rows is costs.today:  # Its cell has the name of the offer's counterpart.
                key = f"{prefix}.subscriptions"
            entered += row.key == "entered"
            if row.key == "energy" and costs.case is None:
                yield replace(row, calculation=_energy_calculation(costs, row, key, currency))
            else:
                yield replace(row, calculation=_sum_calculation(row, key, currency)) if any(row.amounts) else row

    return replace(
        costs,
        rows=tuple(with_calculations(costs.rows, "costs")),
        today=tuple(with_calculations(costs.today, "costs.today")),
    )


def _sum_calculation(row: CostRow, key: str, currency: str) -> Calculation:
    years = [traced_input(amount, currency, f"{key}.{year}") for year, amount in enumerate(row.amounts)]
    return build_calculation(key, row.text, "sum(years)", currency, {"years": (years, currency)})


def _energy_calculation(costs: YearlyCosts, row: CostRow, key: str, currency: str) -> Calculation:
    energy: FormulaInputs = {
        "watts": traced_input(costs.watts, "watts", f"{key}.watts"),
        "hours": (HOURS_PER_DAY, "hours"),
        "days": (_DAYS_PER_YEAR, "days"),
        "kilo": (_WATTS_PER_KW, ""),
        "pue": traced_input(costs.pue, "", "costs.pue"),
        "price": traced_input(costs.kwh_price, f"{currency}/kWh", "costs.price"),
        "rise": traced_input(1 + costs.rise_percent / 100, "", "costs.rise"),
    }
    base = "watts * hours * days / kilo * pue * price"
    formula = " + ".join(f"round(100 * {base} * rise ** {year})" for year in range(costs.years))
    return build_calculation(key, row.text, f"({formula}) / 100", currency, energy)


def _describe_parameters(inputs: Mapping[str, CostInput], currency: str) -> Iterator[Text]:
    yield from describe_energy_price(inputs, currency)
    rise = inputs["rise"].value
    life = inputs["life"].value
    rising = Text("Recurring costs rise by {rise:number} % a year.", rise=rise)
    yield rising if rise else Text("Recurring costs remain constant.")
    if life * MONTHS_PER_YEAR < inputs["months"].value:
        yield Text("The hardware is replaced after {life:year|years}, at current prices.", life=life)
