"""Costs over the years (purchase, recurring, energy and replacement), compared with the status quo."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from decimal import ROUND_HALF_UP, Decimal

from wizard.engine.demand.ledger import build_calculation
from wizard.flow.offer.currency import convert_kwh_price
from wizard.flow.offer.kept_costs import kept_server_assumptions, kept_server_watts, retires_servers
from wizard.model.calculation import Calculation, FormulaInputs, traced_input
from wizard.model.commercial import RunningCosts
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import Offer
from wizard.model.running import (
    ONE_OFF_COST_HEADINGS,
    RECURRING_COST_HEADINGS,
    CostKey,
    CostRow,
    Expansion,
    YearlyCosts,
)
from wizard.model.text import Text
from wizard.model.units import HOURS_PER_DAY, MONTHS_PER_YEAR

_DAYS_PER_YEAR = 365
_WATTS_PER_KW = 1000


def calculate_yearly_costs(offer: Offer, costs: RunningCosts, defaults: Mapping[str, object]) -> YearlyCosts:
    """Calculate an offer's costs year by year.

    Amounts are net and after all discounts; an offer-wide discount is allocated in proportion to the heading sums.

    Parameters
    ----------
    offer
        The offer with its positions and sums.
    costs
        The project's running-cost settings.
    defaults
        Values for unspecified settings (``running`` in the default offer terms).
    """
    price, pue, rise, life = _resolve_parameters(costs, defaults)
    if costs.kwh_price is None:
        price = convert_kwh_price(price, offer.exchange)
    existing_watts = kept_server_watts(offer)
    # Without kept servers, use the figure itself so that it stays linked to its calculation.
    watts = offer.sized.power.typical_watts + existing_watts if existing_watts else offer.sized.power.typical_watts
    if existing_watts and costs.today_watts is None and not retires_servers(offer):
        costs = costs.model_copy(update={"today_watts": existing_watts})
    kwh = Decimal(watts) * HOURS_PER_DAY * _DAYS_PER_YEAR / _WATTS_PER_KW * pue
    factors = [(1 + rise / 100) ** year for year in range(costs.years)]
    rows = list(_cost_rows(offer, factors, kwh * price, life))
    if offer.design.keeps_servers and costs.kept_support_net:
        rows.append(CostRow("today", Text("Support for retained servers"), _escalate(costs.kept_support_net, factors)))
    result = YearlyCosts(
        years=costs.years,
        rows=tuple(row for row in rows if row.total),
        today=tuple(_status_quo_rows(costs, factors, price, pue)),
        watts=watts,
        kwh_per_year=int(kwh.quantize(Decimal(1), ROUND_HALF_UP)),
        kwh_price=price,
        pue=pue,
        rise_percent=rise,
        life_years=life,
        today_watts=costs.today_watts,
        assumptions=(
            *kept_server_assumptions(offer),
            *_describe_assumptions(costs, offer.currency, price, pue, rise, life),
        ),
    )
    return _with_calculations(result, offer.currency)


def _cost_rows(offer: Offer, factors: list[Decimal], energy: Decimal, life: int) -> Iterator[CostRow]:
    once, yearly, years = offer.shared("once"), offer.shared("year"), range(len(factors))
    titles: dict[CostKey, Text] = {
        "hardware": Text("Hardware"),
        "services": Text("Services and training"),
        "subscriptions": Text("Subscriptions"),
        "licences": Text("Licences"),
        "support": Text("Support and maintenance"),
    }
    for key, title in titles.items():
        first, *later = _escalate(_sum_of_keys(yearly, RECURRING_COST_HEADINGS.get(key, ())), factors)
        yield CostRow(key, title, (first + _sum_of_keys(once, ONE_OFF_COST_HEADINGS.get(key, ())), *later))
    yield CostRow("energy", Text("Energy"), _escalate(energy, factors))
    replacements = tuple(
        _sum_of_keys(once, ONE_OFF_COST_HEADINGS["hardware"]) if year and year % life == 0 else ZERO for year in years
    )
    yield CostRow("replacement", Text("Hardware replacement"), replacements)


def with_expansion_costs(
    costs: YearlyCosts, expansion: Expansion, currency: str, *, elapsed_months: int = 0
) -> YearlyCosts:
    """Add the cost of an expansion that falls within the period; omitting it would overstate the savings.

    The expansion is paid for in the year in which the first resource runs out. ``elapsed_months`` is the age of the
    workload figures on the offer date.
    """
    months = None if expansion.first is None else expansion.first.months
    months = None if months is None else max(months - elapsed_months, 0)
    if months is None or expansion.until is None or months >= costs.years * MONTHS_PER_YEAR:
        return costs
    if not expansion.parts:
        note = Text(
            "From {month}, growth exceeds the capacity offered; the resulting cost is not included in this comparison.",
            month=f"{expansion.until:%m/%Y}",
        )
        return replace(costs, assumptions=(*costs.assumptions, note))
    due = months // MONTHS_PER_YEAR
    factors = [(1 + costs.rise_percent / 100) ** year if year >= due else ZERO for year in range(costs.years)]
    amounts = list(_escalate(expansion.sum("year"), factors))
    amounts[due] += expansion.sum("once")
    note = Text(
        "Growth requires an expansion in year {n}, which is included in these costs at current prices.", n=due + 1
    )
    row = CostRow("expansion", Text("Expansion for growth"), tuple(amounts))
    updated = replace(costs, rows=(*costs.rows, row), assumptions=(*costs.assumptions, note, *expansion.short))
    return _with_calculations(updated, currency)


def _with_calculations(costs: YearlyCosts, currency: str) -> YearlyCosts:
    """Attach to each row the calculation of its total over the years."""

    def with_calculation(row: CostRow, key: str, watts: int | None) -> CostRow:
        calculation = (
            _energy_calculation(costs, row, key, watts, currency)
            if row.key == "energy"
            else _sum_calculation(row, key, currency)
        )
        return replace(row, calculation=calculation)

    return replace(
        costs,
        rows=tuple(with_calculation(row, f"costs.{row.key}", costs.watts) for row in costs.rows),
        today=tuple(with_calculation(row, f"costs.today.{n}", costs.today_watts) for n, row in enumerate(costs.today)),
    )


def _sum_calculation(row: CostRow, key: str, currency: str) -> Calculation:
    years = [traced_input(amount, currency, f"{key}.{year}") for year, amount in enumerate(row.amounts)]
    return build_calculation(key, row.text, "sum(years)", currency, {"years": (years, currency)})


def _energy_calculation(costs: YearlyCosts, row: CostRow, key: str, watts: int | None, currency: str) -> Calculation:
    energy: FormulaInputs = {
        "watts": traced_input(watts, "watts", f"{key}.watts"),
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


def _resolve_parameters(costs: RunningCosts, defaults: Mapping[str, object]) -> tuple[Decimal, Decimal, Decimal, int]:
    def value_or_default(value: Decimal | int | None, name: str) -> Decimal:
        return Decimal(str(defaults[name])) if value is None else Decimal(value)

    return (
        value_or_default(costs.kwh_price, "kwh_price"),
        value_or_default(costs.pue, "pue"),
        value_or_default(costs.rise_percent, "rise_percent"),
        int(value_or_default(costs.life_years, "life_years")),
    )


def _sum_of_keys(sums: Mapping[str, Decimal], keys: Iterable[str]) -> Decimal:
    return sum((sums.get(key, ZERO) for key in keys), ZERO)


def _escalate(amount: Decimal, factors: Iterable[Decimal]) -> tuple[Decimal, ...]:
    return tuple(to_cents(amount * factor) for factor in factors)


def _status_quo_rows(costs: RunningCosts, factors: list[Decimal], price: Decimal, pue: Decimal) -> Iterator[CostRow]:
    for item in costs.today:
        amounts = list(_escalate(item.per_year_net, factors))
        if item.once_net and item.in_year <= costs.years:
            amounts[item.in_year - 1] += to_cents(item.once_net)
        yield CostRow("today", Text("{name}", name=item.name), tuple(amounts))
    if costs.today and costs.today_watts:
        kwh = Decimal(costs.today_watts) * HOURS_PER_DAY * _DAYS_PER_YEAR / _WATTS_PER_KW * pue
        yield CostRow("energy", Text("Energy"), _escalate(kwh * price, factors))


def _describe_assumptions(
    costs: RunningCosts, currency: str, price: Decimal, pue: Decimal, rise: Decimal, life: int
) -> Iterator[Text]:
    energy_note = (
        Text("Energy costs {price} {currency} per kWh.", price=price, currency=currency)
        if costs.kwh_price is not None
        else Text("Energy is assumed to cost {price} {currency} per kWh.", price=price, currency=currency)
    )
    yield energy_note
    yield Text(
        "The server room, including cooling, draws {pue:number} times as much power as the equipment (PUE).", pue=pue
    )
    rising = Text("Recurring costs rise by {rise:number} % a year.", rise=rise)
    yield rising if rise else Text("Recurring costs remain constant.")
    if life < costs.years:
        yield Text("The hardware is replaced after {life:year|years}, at current prices.", life=life)
    if costs.today:
        yield Text("The status quo costs are the customer’s own figures.")
        if costs.today_watts is None:
            yield Text(
                "The power draw of the existing hardware is unknown; its energy costs are not included in the "
                "comparison."
            )
