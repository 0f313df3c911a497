"""Costs over the years (purchase, recurring, energy and replacement), compared with the status quo."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from decimal import ROUND_HALF_UP, Decimal

from wizard.engine.demand.ledger import calculated
from wizard.flow.offer.kept_costs import kept_assumptions, kept_watts
from wizard.model.calculation import Calculation, Given, given
from wizard.model.commercial import RunningCosts
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import Offer
from wizard.model.running import BOUGHT, RECURRING, CostKey, CostRow, Expansion, YearlyCosts
from wizard.model.text import Text
from wizard.model.units import HOURS_PER_DAY

_DAYS = 365
_WATTS = 1000
_MONTHS = 12


def yearly_costs(offer: Offer, costs: RunningCosts, defaults: Mapping[str, object]) -> YearlyCosts:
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
    price, pue, rise, life = _assumed(costs, defaults)
    stays = kept_watts(offer)
    # Without kept servers, use the figure itself so that it stays linked to its calculation.
    watts = offer.sized.power.typical_watts + stays if stays else offer.sized.power.typical_watts
    if stays and costs.today_watts is None and not offer.project.existing.retire:
        costs = costs.model_copy(update={"today_watts": stays})
    kwh = Decimal(watts) * HOURS_PER_DAY * _DAYS / _WATTS * pue
    factors = [(1 + rise / 100) ** year for year in range(costs.years)]
    rows = list(_rows(offer, factors, kwh * price, life))
    if offer.extension is not None and costs.kept_support_net:
        rows.append(CostRow("today", Text("Support for retained servers"), _rising(costs.kept_support_net, factors)))
    found = YearlyCosts(
        years=costs.years,
        rows=tuple(row for row in rows if row.total),
        today=tuple(_today(costs, factors, price, pue)),
        watts=watts,
        kwh_per_year=int(kwh.quantize(Decimal(1), ROUND_HALF_UP)),
        kwh_price=price,
        pue=pue,
        rise_percent=rise,
        life_years=life,
        today_watts=costs.today_watts,
        assumptions=(*kept_assumptions(offer), *_assumptions(costs, offer.currency, price, pue, rise, life)),
    )
    return _explained(found, offer.currency)


def _rows(offer: Offer, factors: list[Decimal], energy: Decimal, life: int) -> Iterator[CostRow]:
    once, yearly, years = offer.shared("once"), offer.shared("year"), range(len(factors))
    titles: dict[CostKey, Text] = {
        "hardware": Text("Hardware"),
        "services": Text("Services and training"),
        "subscriptions": Text("Subscriptions"),
        "support": Text("Support and maintenance"),
    }
    for key, title in titles.items():
        first, *later = _rising(_of(yearly, RECURRING.get(key, ())), factors)
        yield CostRow(key, title, (first + _of(once, BOUGHT.get(key, ())), *later))
    yield CostRow("energy", Text("Energy"), _rising(energy, factors))
    again = tuple(_of(once, BOUGHT["hardware"]) if year and year % life == 0 else ZERO for year in years)
    yield CostRow("replacement", Text("Hardware replacement"), again)


def with_expansion(costs: YearlyCosts, found: Expansion, currency: str) -> YearlyCosts:
    """Add the cost of an expansion that falls within the period; omitting it would overstate the savings.

    The expansion is paid for in the year in which the first resource runs out.
    """
    months = None if found.first is None else found.first.months
    if months is None or found.until is None or months >= costs.years * _MONTHS:
        return costs
    if not found.parts:
        words = Text(
            "From {month}, growth exceeds the capacity offered; the resulting cost is not included in this comparison.",
            month=f"{found.until:%m/%Y}",
        )
        return replace(costs, assumptions=(*costs.assumptions, words))
    due = months // _MONTHS
    factors = [(1 + costs.rise_percent / 100) ** year if year >= due else ZERO for year in range(costs.years)]
    amounts = list(_rising(found.sum("year"), factors))
    amounts[due] += found.sum("once")
    words = Text(
        "Growth requires an expansion in year {n}, which is included in these costs at current prices.", n=due + 1
    )
    row = CostRow("expansion", Text("Expansion for growth"), tuple(amounts))
    whole = replace(costs, rows=(*costs.rows, row), assumptions=(*costs.assumptions, words, *found.short))
    return _explained(whole, currency)


def _explained(costs: YearlyCosts, currency: str) -> YearlyCosts:
    """Attach to each row the calculation of its total over the years."""

    def explained(row: CostRow, key: str, watts: int | None) -> CostRow:
        made = _energy(costs, row, key, watts, currency) if row.key == "energy" else _sum(row, key, currency)
        return replace(row, calculation=made)

    return replace(
        costs,
        rows=tuple(explained(row, f"costs.{row.key}", costs.watts) for row in costs.rows),
        today=tuple(explained(row, f"costs.today.{n}", costs.today_watts) for n, row in enumerate(costs.today)),
    )


def _sum(row: CostRow, key: str, currency: str) -> Calculation:
    years = [given(amount, currency, f"{key}.{year}") for year, amount in enumerate(row.amounts)]
    return calculated(key, row.text, "sum(years)", currency, {"years": (years, currency)})


def _energy(costs: YearlyCosts, row: CostRow, key: str, watts: int | None, currency: str) -> Calculation:
    energy: Given = {
        "watts": given(watts, "watts", f"{key}.watts"),
        "hours": (HOURS_PER_DAY, "hours"),
        "days": (_DAYS, "days"),
        "kilo": (_WATTS, ""),
        "pue": given(costs.pue, "", "costs.pue"),
        "price": given(costs.kwh_price, f"{currency}/kWh", "costs.price"),
        "rise": given(1 + costs.rise_percent / 100, "", "costs.rise"),
    }
    base = "watts * hours * days / kilo * pue * price"
    formula = " + ".join(f"round(100 * {base} * rise ** {year})" for year in range(costs.years))
    return calculated(key, row.text, f"({formula}) / 100", currency, energy)


def _assumed(costs: RunningCosts, defaults: Mapping[str, object]) -> tuple[Decimal, Decimal, Decimal, int]:
    def taken(value: Decimal | int | None, name: str) -> Decimal:
        return Decimal(str(defaults[name])) if value is None else Decimal(value)

    return (
        taken(costs.kwh_price, "kwh_price"),
        taken(costs.pue, "pue"),
        taken(costs.rise_percent, "rise_percent"),
        int(taken(costs.life_years, "life_years")),
    )


def _of(sums: Mapping[str, Decimal], keys: Iterable[str]) -> Decimal:
    return sum((sums.get(key, ZERO) for key in keys), ZERO)


def _rising(amount: Decimal, factors: Iterable[Decimal]) -> tuple[Decimal, ...]:
    return tuple(to_cents(amount * factor) for factor in factors)


def _today(costs: RunningCosts, factors: list[Decimal], price: Decimal, pue: Decimal) -> Iterator[CostRow]:
    for item in costs.today:
        amounts = list(_rising(item.per_year_net, factors))
        if item.once_net and item.in_year <= costs.years:
            amounts[item.in_year - 1] += to_cents(item.once_net)
        yield CostRow("today", Text("{name}", name=item.name), tuple(amounts))
    if costs.today and costs.today_watts:
        kwh = Decimal(costs.today_watts) * HOURS_PER_DAY * _DAYS / _WATTS * pue
        yield CostRow("energy", Text("Energy"), _rising(kwh * price, factors))


def _assumptions(
    costs: RunningCosts, currency: str, price: Decimal, pue: Decimal, rise: Decimal, life: int
) -> Iterator[Text]:
    words = (
        Text("Energy costs {price} {currency} per kWh.", price=price, currency=currency)
        if costs.kwh_price is not None
        else Text("Energy is assumed to cost {price} {currency} per kWh.", price=price, currency=currency)
    )
    yield words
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
