"""What a supplier's file says about all its prices: their currency, their tax and their last day."""

from __future__ import annotations

import datetime
import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from wizard.model.parts.price_mapping import PriceField
from wizard.model.values.text import Text

Term = Literal["currency", "tax_percent", "valid_until"]
"""Each term is named like the field of ``PriceMapping`` that settles it."""
_MAX_LISTED = 3
_MAX_EXCERPT_LENGTH = 80


class Doubt(NamedTuple):
    """A term that the user has to settle, and why."""

    term: Term
    reason: Text


class SupplierLine(NamedTuple):
    """A sentence of the file's text that belongs to no item."""

    text: str
    sheet: str = ""
    """Set if a workbook has the line elsewhere than beside the prices that are read."""
    is_about_prices: bool = False
    unread: tuple[Term, ...] = ()
    """The terms that the line may state, but that were not read from it."""
    currencies: tuple[str, ...] = ()
    """The currencies that it mentions, by their code if that is known."""
    suggests_other_dollar: bool = False
    """Whether it points to a country in which “$” is not the US dollar."""


class TermInUse(NamedTuple):
    """The value that an import will use for a term, and where it comes from."""

    term: Term
    value: Text
    origin: Text
    certainty: Literal["stated", "assumed", "partly-assumed", "unclear"] = "stated"
    """A term that the user has entered counts as stated."""


class TermsInUse(NamedTuple):
    """What every import shows: its three terms, and the file's text with the lines about prices first."""

    terms: tuple[TermInUse, ...] = ()
    lines: tuple[SupplierLine, ...] = ()
    omitted_lines: int = 0


@dataclass(frozen=True, slots=True)
class StatedTerms:
    """Each stated value, with the place that states it."""

    currencies: dict[str, Text] = field(default_factory=dict)
    """By code, or by a sign such as “kr” that stands for several currencies."""
    last_days: dict[datetime.date, Text] = field(default_factory=dict)
    gross: Text | None = None
    """The place that suggests gross prices."""
    gross_fields: tuple[PriceField, ...] = ()
    """The columns that this concerns."""
    net: Text | None = None
    """The place that says that the prices are net."""
    lines: tuple[SupplierLine, ...] = ()
    """The file's text outside its items, with the lines about prices first."""
    omitted_lines: int = 0
    """The number of further lines, none of which is about prices."""

    @property
    def currency(self) -> str | None:
        """The currency on which all places agree."""
        if len(self.currencies) != 1:
            return None
        (code,) = self.currencies
        return code if re.fullmatch("[A-Z]{3}", code) else None

    @property
    def last_day(self) -> datetime.date | None:
        """The earliest of the stated days."""
        return min(self.last_days, default=None)

    @property
    def doubts(self) -> tuple[Doubt, ...]:
        """The terms that the file leaves open. A term that it does not mention is not among them."""
        doubts = []
        if self.currencies and self.currency is None:
            text = Text("The currency is unclear: {statements}.", statements=self.describe_currencies())
            doubts.append(Doubt("currency", text))
        if self.gross is not None:
            doubts.append(
                Doubt("tax_percent", Text("The prices may include tax, according to {place}.", place=self.gross))
            )
        if len(self.last_days) > 1:
            text = Text("The last day of the prices is unclear: {statements}.", statements=self.describe_last_days())
            doubts.append(Doubt("valid_until", text))
        return tuple(doubts)

    def describe_currencies(self) -> Text:
        return _list_statements(self.currencies.items())

    def describe_last_days(self) -> Text:
        return _list_statements((day, self.last_days[day]) for day in sorted(self.last_days))


def in_heading(heading: str) -> Text:
    """Name a heading as the place of a statement."""
    return Text("the heading “{heading}”", heading=_excerpt(heading))


def in_number_format(heading: str) -> Text:
    """Name the number format of a column as the place of a statement."""
    return Text("the number format of the column “{heading}”", heading=_excerpt(heading))


def in_text(line: str) -> Text:
    """Name a line of text as the place of a statement."""
    return Text("the text “{line}”", line=_excerpt(line))


def on_sheet(place: Text, sheet: str) -> Text:
    """Add the sheet to the place of a statement."""
    return Text("{place} on the sheet “{sheet}”", place=place, sheet=sheet)


def _excerpt(text: str) -> str:
    text = " ".join(text.split()).removesuffix(".")
    return text if len(text) <= _MAX_EXCERPT_LENGTH else f"{text[:_MAX_EXCERPT_LENGTH]} …"


def _list_statements(statements: Iterable[tuple[str | datetime.date, Text]]) -> Text:
    listed = list(statements)[:_MAX_LISTED]
    texts = [Text("{value} according to {place}", value=value, place=place) for value, place in listed]
    joined = texts[0]
    for text in texts[1:]:
        joined = Text("{first} and {last}", first=joined, last=text)
    return joined
