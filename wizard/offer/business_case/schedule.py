"""Payments as formulas over named inputs, and their sums month by month. The workbook uses the same formulas."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.engine.calculation.formula import compile_formula
from wizard.model.sales.running_costs import (
    CostBasis,
    CostInput,
    CostKey,
    CostRow,
    Payment,
    YearlyCosts,
    weakest_basis,
)
from wizard.model.values.money import ZERO, round_to_whole, to_cents
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR

KWH_PER_WATT: Final = "24 * 365 / 1000 * pue"


class RowPlan(NamedTuple):
    """The payments of one row on each side. A payment applies if all its inputs are given."""

    key: CostKey
    text: Text
    staying: Sequence[Payment] = ()
    moving: Sequence[Payment] = ()
    note: Text | None = None


def once(amount: str, month: str = "1") -> Payment:
    """Return a payment that is due in one month."""
    return Payment("once", amount, month, month)


def yearly(amount: str, first: str = "1", last: str = "months") -> Payment:
    """Return a yearly amount that is paid in twelfths."""
    return Payment("year", amount, first, last)


def energy(watts: str, first: str = "1", last: str = "months") -> Payment:
    """Return the cost of a power draw."""
    return yearly(f"{watts} * {KWH_PER_WATT} * price", first, last)


def describe_energy_price(inputs: Mapping[str, CostInput], currency: str) -> Iterator[Text]:
    """Yield the assumptions behind the cost of energy."""
    price = inputs["price"]
    if price.basis == "missing":
        yield Text("Energy is not included: no price per kWh in {currency} is known.", currency=currency)
    elif price.basis == "quoted":
        yield Text("Energy costs {price} {currency} per kWh.", price=price.value, currency=currency)
    else:
        yield Text("Energy is assumed to cost {price} {currency} per kWh.", price=price.value, currency=currency)
    text = Text("The server room, including cooling, draws {pue:number} times as much power as the equipment (PUE).")
    yield text.filled(pue=inputs["pue"].value)


class PaymentSchedule:
    """Spreads payments over the months. Monthly amounts are multiplied by twelve, which keeps them exact."""

    def __init__(self, inputs: Mapping[str, CostInput]) -> None:
        self.inputs = inputs
        self.values: dict[str, int | Fraction] = {}
        for name, cost_input in inputs.items():
            value = cost_input.value
            self.values[name] = value if isinstance(value, int) else Fraction(value)
        self.months = int(self.values["months"])
        self.factors = [
            (1 + Decimal(inputs["rise"].value) / 100) ** year for year in range(self.months // MONTHS_PER_YEAR)
        ]

    def evaluate(self, formula: str) -> Decimal:
        """Return the value of a formula over the inputs."""
        exact: Fraction | int = compile_formula(formula).evaluate(self.values)
        return Decimal(exact.numerator) / exact.denominator

    def row(self, plan: RowPlan, planned: Sequence[Payment]) -> CostRow:
        """Return one side of a row, year by year."""
        payments = tuple(filter(None, map(self._evaluated, planned)))
        if not payments:
            return CostRow(plan.key, plan.text, (ZERO,) * len(self.factors), note=plan.note)
        monthly = self.monthly(payments)
        years = (monthly[start : start + MONTHS_PER_YEAR] for start in range(0, self.months, MONTHS_PER_YEAR))
        amounts = tuple(to_cents(sum(year, ZERO) / MONTHS_PER_YEAR) for year in years)
        basis = weakest_basis(basis for payment in payments for basis in self._bases(payment))
        if plan.key == "replacement":
            basis = "estimated"
        return CostRow(plan.key, plan.text, amounts, None, basis, payments, plan.note)

    def yearly_costs(self, rows: tuple[CostRow, ...], assumptions: Iterable[Text]) -> YearlyCosts:
        """Return some rows with the inputs that they were calculated from."""
        inputs = self.inputs
        watts = inputs["watts"].value
        assert isinstance(watts, int)
        return YearlyCosts(
            years=len(self.factors),
            rows=rows,
            today=(),
            watts=watts,
            kwh_per_year=round_to_whole(self.evaluate(f"watts * {KWH_PER_WATT}")),
            kwh_price=Decimal(inputs["price"].value),
            pue=Decimal(inputs["pue"].value),
            rise_percent=Decimal(inputs["rise"].value),
            life_years=int(inputs["life"].value),
            today_watts=int(inputs["today"].value) if "today" in inputs else None,
            assumptions=tuple(assumptions),
            inputs=dict(inputs),
        )

    def monthly(self, payments: Sequence[Payment]) -> list[Decimal]:
        """Return twelve times what is due in each month."""
        sums = [ZERO] * self.months
        for payment in payments:
            amount, _, _ = payment.values
            for month in self._due_months(payment):
                sums[month] += amount * (
                    self.factors[month // MONTHS_PER_YEAR] if payment.per == "year" else MONTHS_PER_YEAR
                )
        return sums

    def _due_months(self, payment: Payment) -> range:
        _, first, last = payment.values
        step = int(self.values["life"]) * MONTHS_PER_YEAR if payment.per == "life" else 1
        return range(first - 1, min(last, self.months), step)

    def _evaluated(self, payment: Payment) -> Payment | None:
        formulas = (payment.amount, payment.first, payment.last)
        for formula in formulas:
            if any(name not in self.values for name in compile_formula(formula).names):
                return None
        names = compile_formula(payment.amount).names
        for name in names:
            cost_input = self.inputs[name]
            if cost_input.headings and not cost_input.value and cost_input.basis != "missing":
                return None
        amount, first, last = map(self.evaluate, formulas)
        return replace(payment, names=names, values=(amount, int(first), int(last)))

    def _bases(self, payment: Payment) -> Iterator[CostBasis]:
        """Yield the bases of a payment that is due. A quoted rate over an assumed time gives an estimate."""
        if self._due_months(payment):
            dates = compile_formula(f"{payment.first} + {payment.last}").names if payment.per == "year" else ()
            yield from (self.inputs[name].basis for name in (*payment.names, *dates))
