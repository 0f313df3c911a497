"""The comparison of options: one table that the screen, PDF, workbook and terminal all show."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from wizard.model.inputs.project import ComparedDesign
from wizard.model.results.design import Design
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class ComparisonColumn:
    """One of the compared designs."""

    title: Text
    design: ComparedDesign | None
    """The option or standard; None if the design is neither."""
    evaluation: Design | None
    """The design as it would be offered; None if there is none, so that the column has no figures."""
    problem: Text | None
    """Why the column has no design, or else its first blocker."""


@dataclass(frozen=True, slots=True)
class ComparisonCell:
    """A description, an amount of money, or None if the row does not apply to the design."""

    value: Text | Decimal | None
    differs: bool
    """Whether the value differs from that of the offered design."""


@dataclass(frozen=True, slots=True)
class ComparisonRow:
    """One property of the designs, with a cell for each column."""

    key: str
    label: Text
    cells: tuple[ComparisonCell, ...]

    @property
    def is_price(self) -> bool:
        """Whether this is the total or its difference from the offered design."""
        return self.key in ("price", "difference")


@dataclass(frozen=True, slots=True)
class OptionComparison:
    """Designs side by side, the offered one first. It contains only what the customer may see."""

    columns: tuple[ComparisonColumn, ...]
    rows: tuple[ComparisonRow, ...]
    currency: str

    @property
    def problems(self) -> tuple[Text, ...]:
        """A sentence for each design that does not meet the requirements."""
        return tuple(
            Text("“{name}” does not fit: {problem}", name=column.title, problem=column.problem)
            for column in self.columns
            if column.problem is not None
        )
