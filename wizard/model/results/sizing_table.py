"""The table from installed to available to required. Each figure follows from the one above it by one operation."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Final, Literal, NamedTuple, get_args

from wizard.model.results.loads import Resource
from wizard.model.values.scales import round_down, round_up_demand
from wizard.model.values.text import Language, Text
from wizard.model.values.units import GIB, TB, TIB

RowKey = Literal[
    "installed",
    "pool share",
    "parity",
    "erasure",
    "copies",
    "core weight",
    "host",
    "storage software",
    "node failure",
    "drive failure",
    "unequal nodes",
    "uneven fill",
    "fill limit",
    "other data",
    "snapshots",
    "available",
    "today",
    "growth",
    "data growth",
    "overhead",
    "without HA",
    "rounding",
    "required",
    "load",
    "load before failure",
]
"""The rows in the order in which they are shown."""
Operator = Literal["=", "+", "−", "×", "÷", "round up", "result", "load"]
"""``=`` starts with an amount, ``result`` repeats the figure above, and ``load`` is a share."""

SIZING_TITLE: Final = Text("From installed to required")
SIZING_LEGEND: Final = Text(
    "Each figure follows from the one above it; an empty cell changes nothing. 1 TiB is 1.0995 TB."
)
UNITS: Final[dict[Resource, int]] = {"cores": 1, "memory": GIB, "storage": TIB}
_RESULT_ROWS: Final = ("installed", "available", "required")
_DEMAND_ROWS: Final = ("today", "growth", "data growth", "overhead", "without HA", "rounding", "required")
_MAX_COLUMNS: Final = 3
_MAX_TERMS: Final = 2
_FACTOR_PLACES: Final = 4
_SMALL_MEMORY: Final = 100 * GIB


class Term(NamedTuple):
    """A number of equal amounts, such as four nodes with 64 cores each."""

    number: int
    each: Fraction


@dataclass(frozen=True, slots=True)
class SizingStep:
    """One cell: an operation on the figure above, and its result. Amounts are cores or bytes."""

    key: RowKey
    label: Text
    operator: Operator
    value: Fraction
    terms: tuple[Term, ...] = ()
    divisor: Fraction = Fraction(1)

    @property
    def operand(self) -> Fraction:
        """The sum of the terms, over the divisor."""
        return sum((term.number * term.each for term in self.terms), Fraction(0)) / self.divisor

    @property
    def is_factor(self) -> bool:
        """Whether the operand is a plain number, and no amount."""
        return self.operator in ("×", "÷")

    @property
    def is_demand(self) -> bool:
        """Whether the result is an amount that the VMs need."""
        return self.key in _DEMAND_ROWS

    @property
    def counts_drives(self) -> bool:
        """Whether the terms are drives, if this is a step of a storage column."""
        return self.key == "installed" and bool(self.terms)


@dataclass(frozen=True, slots=True)
class SizingColumn:
    """The steps of cores, memory or one storage pool."""

    resource: Resource
    title: Text
    steps: tuple[SizingStep, ...]
    medium: str = ""
    """The medium of a pool, if the cluster has several."""
    is_existing_array: bool = False
    """Whether the steps start with what the customer's storage system provides, which is no raw capacity."""

    @property
    def places(self) -> int:
        """The decimal places of the figures."""
        if self.resource == "storage":
            return 2
        return 0 if self.resource == "memory" and self.steps[0].value >= _SMALL_MEMORY else 1

    def format_value(self, step: SizingStep, language: Language) -> str:
        """Return the result of a step in the column's unit."""
        if step.operator == "load":
            return f"{language.number(step.value * 100, 0)} %"
        amount = self.rounded(step.value / UNITS[self.resource], is_demand=step.is_demand)
        return language.number(amount, self.places, fixed=self.resource != "cores")

    def rounded(self, amount: Fraction, *, is_demand: bool) -> Fraction:
        """Return an amount in the column's unit as it is shown.

        The memory that VMs need is rounded up, so that it is never less than the sum of its parts. Storage is rounded
        down like the sizes in sentences, which state the same amounts.
        """
        if self.resource == "cores":
            return amount
        if self.resource == "storage" or not is_demand:
            return round_down(amount, self.places)
        available = next(step.value for step in self.steps if step.key == "available")
        return round_up_demand(amount, available / UNITS[self.resource], self.places)

    def format_operation(self, step: SizingStep, language: Language) -> str:
        """Return how a step's result comes about, such as ``− 4 × 20`` or ``× 3/4``."""
        if step.operator == "round up":
            return Text("rounded up").render(language)
        if not step.terms or (step.operator == "=" and len(step.terms) > _MAX_TERMS):
            return ""
        terms = step.terms if len(step.terms) == 1 or step.operator == "=" else (Term(1, step.operand),)
        text = " + ".join(self._format_term(step, term, language) for term in terms)
        if step.divisor != 1:
            text += ("/" if step.is_factor else " ÷ ") + language.number(step.divisor)
        if step.operator != "=":
            return f"{step.operator} {text}"
        return f"{text} TB" if self.resource == "storage" else text

    def _format_term(self, step: SizingStep, term: Term, language: Language) -> str:
        if step.is_factor:
            return language.number(term.each, _FACTOR_PLACES)
        unit = TB if self.resource == "storage" and step.counts_drives else UNITS[self.resource]
        amount = language.number(term.each / unit, 1 if self.resource == "memory" else 2)
        return amount if term.number == 1 and step.key != "installed" else f"{language.number(term.number)} × {amount}"


class SizingRow(NamedTuple):
    """A row with the step of each column; None where the column has none."""

    key: RowKey
    label: Text
    steps: tuple[SizingStep | None, ...]

    @property
    def is_result(self) -> bool:
        """Whether the row is one of the three that the table leads through."""
        return self.key in _RESULT_ROWS


@dataclass(frozen=True, slots=True)
class SizingTable:
    """Up to three columns side by side."""

    columns: tuple[SizingColumn, ...]

    @property
    def rows(self) -> Iterator[SizingRow]:
        """The rows in which any column has a step."""
        by_key = [{step.key: step for step in column.steps} for column in self.columns]
        for key in get_args(RowKey):
            steps = tuple(column_steps.get(key) for column_steps in by_key)
            if first := next(filter(None, steps), None):
                yield SizingRow(key, first.label, steps)

    def format_row(self, row: SizingRow, language: Language) -> list[str]:
        """Return a row's label, and then the operation and the result in each column."""
        cells = [row.label.render(language)]
        for column, step in zip(self.columns, row.steps, strict=True):
            if step is None:
                cells += ("", "")
            else:
                cells += (column.format_operation(step, language), column.format_value(step, language))
        return cells


def tables_of(columns: Sequence[SizingColumn]) -> tuple[SizingTable, ...]:
    """Return the columns in tables that fit a page; further storage pools get a table of their own."""
    starts = range(0, len(columns), _MAX_COLUMNS)
    return tuple(SizingTable(tuple(columns[start : start + _MAX_COLUMNS])) for start in starts)


class StepList:
    """Collects the steps of a column. A step that changes nothing is left out."""

    def __init__(self) -> None:
        self.steps: list[SizingStep] = []

    @property
    def value(self) -> Fraction:
        """The result of the last step."""
        return self.steps[-1].value

    def start(self, key: RowKey, label: Text, value: int | Fraction, terms: Sequence[Term] = ()) -> None:
        """Begin with an amount."""
        self.steps.append(SizingStep(key, label, "=", Fraction(value), tuple(terms)))

    def subtract(self, key: RowKey, label: Text, terms: Sequence[Term]) -> None:
        """Deduct some amounts; a negative sum is added."""
        amount = sum((term.number * term.each for term in terms), Fraction(0))
        if amount > 0:
            self.steps.append(SizingStep(key, label, "−", self.value - amount, tuple(terms)))
        elif amount < 0:
            self.steps.append(SizingStep(key, label, "+", self.value - amount, (Term(1, -amount),)))

    def change_to(self, key: RowKey, label: Text, value: int | Fraction) -> None:
        """Add or deduct the difference to a value."""
        self.subtract(key, label, [Term(1, self.value - value)])

    def multiply(self, key: RowKey, label: Text, factor: int | Fraction, divisor: int = 1) -> None:
        """Multiply by a factor, or by the ratio of two counts."""
        if factor != divisor:
            value = self.value * factor / divisor
            self.steps.append(SizingStep(key, label, "×", value, (Term(1, Fraction(factor)),), Fraction(divisor)))

    def divide(self, key: RowKey, label: Text, divisor: int | Fraction) -> None:
        """Divide by a number."""
        if divisor != 1:
            self.steps.append(SizingStep(key, label, "÷", self.value / divisor, (Term(1, Fraction(divisor)),)))

    def conclude(self, key: RowKey, label: Text, value: int | Fraction, operator: Operator = "result") -> None:
        """State a result."""
        self.steps.append(SizingStep(key, label, operator, Fraction(value)))
