"""A buyer's own words about the prices of a schedule, and what was read from them."""

from __future__ import annotations

from typing import Literal, NamedTuple

from wizard.model.parts.stated_terms import in_heading, in_text
from wizard.model.values.text import Text
from wizard.tables.columns.amounts import named_currency

LineKind = Literal["text", "heading", "format"]


class FormLine(NamedTuple):
    """A sentence, a heading, a label or a number format."""

    text: str
    """Identifies it in a project."""
    kind: LineKind
    sheet: str | None
    """The sheet whose prices it concerns; None stands for all."""
    currencies: tuple[str, ...] = ()
    """The currencies that it states, as they are written."""
    unknown_sign: str | None = None
    is_gross: bool = False
    """Whether it asks for prices including tax."""
    term_months: int | None = None
    warranty_months: int | None = None
    rows: frozenset[int] | None = None
    """The positions that its term or its warranty concerns; None stands for all."""

    @property
    def has_reading(self) -> bool:
        """Whether anything was read from it."""
        return any((self.currencies, self.unknown_sign, self.is_gross, self.term_months, self.warranty_months))

    @property
    def place(self) -> Text:
        if self.kind == "format":
            return Text("the number format “{code}”", code=self.text)
        return in_heading(self.text) if self.kind == "heading" else in_text(self.text)

    def other_currency(self, offered: str) -> str | None:
        """Return the currency that it asks for, unless it allows the bid's."""
        codes = [named_currency(mark, offered) for mark in self.currencies]
        return None if offered in codes else next(iter(codes), None)

    def concerns(self, sheet: str, row: int) -> bool:
        return self.sheet in (None, sheet) and (self.rows is None or row in self.rows)
