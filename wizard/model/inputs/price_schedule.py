"""What a project stores about a buyer's price schedule. It holds no prices: those stay with the items of the bid."""

from __future__ import annotations

from operator import not_
from typing import Annotated, Literal

from pydantic import Field

from wizard.model.inputs.tender import MAX_ANSWERS, MAX_REQUIREMENT_LENGTH
from wizard.model.values.input_model import InputModel

ScheduleField = Literal[
    "position", "description", "quantity", "unit", "term", "unit_price", "one_off", "yearly", "monthly", "amount"
]
"""The possible meanings of a column of a price schedule."""
BuyerUnit = Literal["piece", "lump", "day", "hour", "month", "year", "node-month", "node-year"]
MAX_TERM_MONTHS = 240
NoPrice = Literal["no-charge", "empty"]
BlockKey = Annotated[str, Field(min_length=1, max_length=1000)]
_Line = Annotated[str, Field(max_length=MAX_REQUIREMENT_LENGTH)]
_Heading = Annotated[str, Field(max_length=1000)]


class ScheduleEntry(InputModel):
    """The bidder's decisions on one position of the buyer's price schedule."""

    sheet: Annotated[str, Field(max_length=200)] = ""
    """The sheet of the position."""
    row: Annotated[int, Field(ge=1)]
    """Its row. If the buyer amends the file, the entry moves to the row with the same text."""
    number: Annotated[str, Field(max_length=MAX_REQUIREMENT_LENGTH)] = ""
    """The buyer's number, which tells apart positions with the same text."""
    text: Annotated[str, Field(max_length=MAX_REQUIREMENT_LENGTH)]
    """The buyer's description."""
    blocks: Annotated[tuple[BlockKey, ...], Field(max_length=MAX_ANSWERS, exclude_if=not_)] = ()
    """The blocks of the bid that it includes, such as ``nodes``, ``switches`` or the ID of a custom item.

    A yearly block can be in several positions, one year each.
    """
    unit_of: BlockKey | None = None
    """For an option: the block of which it costs one unit."""
    unit: BuyerUnit | None = Field(default=None, exclude_if=not_)
    """Set by the program for such an option: the unit that the buyer asks for."""
    unit_months: Annotated[int, Field(ge=1)] | None = Field(default=None, exclude_if=not_)
    """Set by the program for such an option: the months of yearly costs in its price. Default: the bid's term."""
    term_months: Annotated[int, Field(ge=1, le=MAX_TERM_MONTHS)] | None = Field(default=None, exclude_if=not_)
    """The term that the buyer asks for in this position, as the bidder has entered it."""
    is_option: bool | None = Field(default=None, exclude_if=lambda is_option: is_option is None)
    """Whether the position is an option, as the bidder has marked it. Default: as the form says."""
    no_price: NoPrice | None = None
    """Whether the position is offered at ``no-charge``, or stays ``empty``."""
    divides: Annotated[str, Field(max_length=200)] | None = None
    """Set by the program: the difference in quantity that the bidder has accepted. Another difference asks again."""

    @property
    def is_decided(self) -> bool:
        """Whether it holds anything worth storing."""
        return bool(self.blocks or self.no_price or self.term_months) or self.is_option is not None


class ScheduleChoices(InputModel):
    """How the bid goes into a buyer's price schedule."""

    entries: Annotated[tuple[ScheduleEntry, ...], Field(max_length=MAX_ANSWERS, exclude_if=not_)] = ()
    """The positions on which the bidder has decided."""
    unassigned: Annotated[tuple[BlockKey, ...], Field(max_length=MAX_ANSWERS, exclude_if=not_)] = ()
    """The blocks that the bidder has taken out of a position, so that they are not proposed again."""
    summaries: Annotated[tuple[_Heading, ...], Field(max_length=MAX_ANSWERS, exclude_if=not_)] = ()
    """The sheets that only repeat the totals of others, so that their rows are no positions."""
    misread: Annotated[tuple[_Line, ...], Field(max_length=MAX_ANSWERS, exclude_if=not_)] = ()
    """The lines of the form that do not state the currency, tax, term or warranty that was read from them."""
    confirmed: bool = Field(default=False, exclude_if=not_)
    """Whether a final bid gets the filled schedule."""
    by_hand: bool = Field(default=False, exclude_if=not_)
    """Whether the bidder fills in the schedule without Rackwright."""
    columns: dict[_Heading, _Heading] = Field(default_factory=dict, max_length=MAX_ANSWERS, exclude_if=not_)
    """The heading of each corrected column, by ``SHEET/FIELD``."""


NO_CHOICES = ScheduleChoices()
