"""Multi-year costs and capacity runway, which the offer prints alongside its price."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Literal

from wizard.model.calculation import Calculation, with_provenance
from wizard.model.runway import Resource
from wizard.model.text import Text

CostKey = Literal[
    "hardware", "services", "subscriptions", "licences", "support", "energy", "replacement", "expansion", "today"
]
ONE_OFF_COST_HEADINGS: Mapping[CostKey, tuple[str, ...]] = {
    "hardware": ("nodes", "network", "quorum", "backup", "other"),
    "services": ("services", "training", "support"),
    "subscriptions": ("subscriptions",),
    "licences": ("licences",),
}
"""The bill headings whose one-off positions go into each cost row."""
RECURRING_COST_HEADINGS: Mapping[CostKey, tuple[str, ...]] = {
    "subscriptions": ("subscriptions",),
    "licences": ("licences",),
    "support": ("nodes", "network", "quorum", "backup", "services", "training", "support", "other"),
}
"""The bill headings whose yearly positions go into each cost row."""


@dataclass(frozen=True, slots=True)
class CostRow:
    """One kind of cost, with a net amount for each year."""

    key: CostKey
    text: Text
    amounts: tuple[Decimal, ...]
    calculation: Calculation | None = None
    """The calculation of the total over all years."""

    @property
    def total(self) -> Decimal:
        """The total over all years."""
        total, calculation = sum(self.amounts, Decimal("0.00")), self.calculation
        return total if calculation is None else with_provenance(total, calculation.unit, calculation.key)


@dataclass(frozen=True, slots=True)
class YearlyCosts:
    """The yearly costs of the offer and, if the customer specified them, of keeping the current system."""

    years: int
    rows: tuple[CostRow, ...]
    today: tuple[CostRow, ...]
    watts: int
    kwh_per_year: int
    """Yearly energy consumption, including the PUE."""
    kwh_price: Decimal
    pue: Decimal
    rise_percent: Decimal
    life_years: int
    """Number of years after which the hardware is replaced."""
    today_watts: int | None
    assumptions: tuple[Text, ...]

    @property
    def calculations(self) -> tuple[Calculation, ...]:
        """The calculation of each row."""
        return tuple(row.calculation for row in (*self.rows, *self.today) if row.calculation is not None)

    @property
    def total(self) -> Decimal:
        """The total cost over all years."""
        return sum((row.total for row in self.rows), Decimal("0.00"))

    @property
    def today_total(self) -> Decimal | None:
        """The total cost of keeping the current system, or None if it is unspecified."""
        return sum((row.total for row in self.today), Decimal("0.00")) if self.today else None

    def in_year(self, rows: tuple[CostRow, ...], year: int) -> Decimal:
        """Return the costs of one year, counted from 0."""
        return sum((row.amounts[year] for row in rows), Decimal("0.00"))


@dataclass(frozen=True, slots=True)
class Runway:
    """The time until one resource runs out at the specified growth. ``months`` is None if it never does."""

    key: Resource
    text: Text
    needed: int
    """Amount needed at the end of the planning period."""
    available: int
    months: int | None
    calculation: Calculation | None = None
    """No longer set: the calculation is among those of the design."""


@dataclass(frozen=True, slots=True)
class ExpansionPart:
    """Identical parts that an expansion adds."""

    text: Text
    quantity: int
    unit_net: Decimal
    net: Decimal
    per: Literal["once", "year"]


@dataclass(frozen=True, slots=True)
class Expansion:
    """The time until the design is full, and the next expansion step."""

    growth_percent: Decimal
    runways: tuple[Runway, ...]
    first: Runway | None
    """The resource that runs out first; None without growth."""
    until: date | None
    parts: tuple[ExpansionPart, ...]
    text: Text
    """Description of the next step, or the reason why none was calculated."""
    remarks: tuple[Text, ...] = ()
    """Side effects of the step."""
    short: tuple[Text, ...] = ()
    """Reasons why the step does not last until the end of the cost comparison period."""

    @property
    def calculations(self) -> tuple[Calculation, ...]:
        """The runway calculation of each resource."""
        return tuple(runway.calculation for runway in self.runways if runway.calculation is not None)

    def sum(self, per: Literal["once", "year"]) -> Decimal:
        """Return the one-off or yearly total of the parts."""
        return sum((part.net for part in self.parts if part.per == per), Decimal("0.00"))
