"""What the import of a price list has found so far."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from functools import cached_property

from wizard.model.imported.price_list import PartQuestion, PriceList, PriceRow, ProblemKind, RowProblem, TakenPrice
from wizard.model.parts.catalogue import Catalogue, Part, Price
from wizard.model.values.text import Text
from wizard.prices.parts.products import ClassMatcher


@dataclass
class ImportState:
    """The state of a price list import."""

    catalogue: Catalogue
    prices: PriceList
    on: date
    new_prices: dict[str, Price] = field(default_factory=dict)
    articles: dict[str, dict[str, object]] = field(default_factory=dict)
    products: dict[str, Part] = field(default_factory=dict)
    """The parts that rows became, by id."""
    new_lists: dict[str, str] = field(default_factory=dict)
    """The catalogue list of each of those parts that has no class."""
    questions: list[PartQuestion] = field(default_factory=list)
    aliases: dict[str, str] = field(default_factory=dict)
    """The accepted rows that took the place of their class."""
    rows: list[TakenPrice] = field(default_factory=list)
    problems: list[RowProblem] = field(default_factory=list)

    @cached_property
    def matcher(self) -> ClassMatcher:
        return ClassMatcher(self.catalogue)

    def add_problem(self, row: PriceRow, kind: ProblemKind, text: Text, *, taken: bool = False) -> None:
        """Record a problem with a row."""
        self.problems.append(RowProblem(row.number, row.part, kind, text, taken))
