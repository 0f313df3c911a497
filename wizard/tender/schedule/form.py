"""A price schedule as the buyer wrote it: its positions, their price cells, and what its formulas make of them."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from fractions import Fraction
from pathlib import Path
from typing import Final, NamedTuple

from wizard.model.imported.column_meanings import TableInterpretation
from wizard.model.inputs.price_schedule import BuyerUnit
from wizard.model.inputs.tender import SHEET_SEPARATOR
from wizard.model.values.text import Text
from wizard.tender.buyer_files.calculator import Amount, BuyerFormulas, Calculator, CellId
from wizard.tender.reading.schedule_columns import Period
from wizard.tender.schedule.form_lines import FormLine

PositionKey = tuple[str, int]
"""A position's sheet and row."""
ITEM_PREFIX: Final = "schedule-"
"""Starts the ID of an item that was added for a position."""


def is_added_item(key: str) -> bool:
    return key.startswith(ITEM_PREFIX)


class PriceCell(NamedTuple):
    """An empty cell for a price."""

    cell: CellId
    period: Period
    is_amount: bool
    """Whether its heading asks for the price of the whole quantity."""
    factor: Fraction = Fraction(1)
    """What the buyer's total multiplies it by."""


@dataclass(frozen=True, slots=True)
class Position:
    """A row that the bidder has to price."""

    sheet: str
    row: int
    number: str
    text: str
    quantity: Fraction | None
    unit_words: str
    unit: BuyerUnit
    cells: tuple[PriceCell, ...]
    heading: str = ""
    """The title of its section."""
    is_option: bool = False
    """Whether the buyer's total leaves it out."""
    is_alternate: bool = False
    """Whether it is an option only because the form speaks of alternates."""
    amount_cell: CellId | None = None
    """The cell of its row that has its whole amount, with the buyer's rounding."""
    names_sheet: bool = False
    """Whether another sheet has a position with the same number."""
    entered_months: int | None = None
    """The term that the bidder has entered for it."""
    form_months: int | None = None
    """The term that the text around the table states."""

    @property
    def key(self) -> PositionKey:
        return self.sheet, self.row

    @property
    def label(self) -> Text:
        """The buyer's number or else the row, after the sheet if it is ambiguous."""
        name = Text("{words}", words=self.number) if self.number else Text("row {n}", n=str(self.row))
        return Text("{sheet}/{name}", sheet=self.sheet, name=name) if self.names_sheet else name

    @property
    def name(self) -> str:
        """The label in English."""
        return str(self.label)

    @property
    def title(self) -> Text:
        """The label at the start of a sentence."""
        if self.number:
            return Text("Position {name}", name=self.label)
        if self.names_sheet:
            return Text("Row {n} of “{sheet}”", n=str(self.row), sheet=self.sheet)
        return Text("Row {n}", n=str(self.row))

    @property
    def address(self) -> str:
        """The sheet with the first price cell, which no other position has."""
        return self.on_sheet(self.cells[0].cell.name)

    def on_sheet(self, name: str) -> str:
        return f"{self.sheet}{SHEET_SEPARATOR}{name}" if self.sheet else name


class OpenCells(NamedTuple):
    """The empty cells of a column of the positions, or of a total's row, under the buyer's heading or label."""

    sheet: str
    label: str
    cells: tuple[CellId, ...]


@dataclass(frozen=True, slots=True)
class FormCalculation:
    """The buyer's formulas, and ours for the amounts and totals that have none."""

    book: BuyerFormulas
    implied: Mapping[CellId, str] = field(default_factory=dict)
    affected: frozenset[CellId] = frozenset()
    """The buyer's formulas that depend on a price."""
    implied_totals: Mapping[CellId, frozenset[PositionKey]] = field(default_factory=dict)
    """The positions that each of our totals adds."""

    def with_prices(self, prices: Mapping[CellId, Amount | None]) -> Calculator:
        return Calculator(self.book, prices, self.implied, self.affected)


@dataclass(frozen=True, slots=True)
class ScheduleForm:
    """The price schedule of one file. It has no positions if none was found."""

    path: Path
    columns: Mapping[str, str]
    """The corrected columns that it was read with."""
    tables: tuple[TableInterpretation, ...]
    """The columns of each sheet of the file."""
    calculation: FormCalculation
    positions: tuple[Position, ...] = ()
    faults: Mapping[str, Text] = field(default_factory=dict)
    """The sheets that stay empty whatever the bidder says, each with the reason."""
    remaining: tuple[str, ...] = ()
    """The labels of the fields outside the table that the bidder fills in."""
    open_cells: tuple[OpenCells, ...] = ()
    """All empty cells of the positions and totals, whether the bid fills them or not."""
    tax_cells: tuple[CellId, ...] = ()
    """The buyer's formulas for the tax and the gross totals."""
    hidden: tuple[Position, ...] = ()
    """The positions in hidden rows, which get no price."""
    doubtful_headings: tuple[str, ...] = ()
    """The headings of price columns that ask to include something that may be a tax."""
    lines: tuple[FormLine, ...] = ()
    """What the file says about its prices."""
    misread: frozenset[str] = frozenset()
    """The lines that do not mean what was read from them, according to the bidder."""
    sheet_names: Mapping[str, str] = field(default_factory=dict)
    """The name of each sheet of the file, by its case-folded name."""

    def with_misread(self, lines: Collection[str]) -> ScheduleForm:
        return self if self.misread == frozenset(lines) else replace(self, misread=frozenset(lines))

    @property
    def binding_lines(self) -> list[FormLine]:
        """The lines that the bid has to follow."""
        return [line for line in self.lines if line.has_reading and line.text not in self.misread]

    @property
    def refusals(self) -> dict[str, Text]:
        """The sheets that stay empty, each with the reason."""
        refusals = dict(self.faults)
        for line in self.lines:
            if line.is_gross and line.text not in self.misread:
                reason = Text("{place} asks for prices including tax, and Rackwright fills in only net prices")
                for sheet in dict.fromkeys(position.sheet for position in self.positions):
                    if line.sheet in (None, sheet):
                        refusals.setdefault(sheet, reason.filled(place=line.place))
        return refusals

    @property
    def sheets(self) -> tuple[str, ...]:
        """The sheets that belong to the schedule."""
        return tuple(dict.fromkeys((*(position.sheet for position in self.positions), *self.faults)))

    @property
    def is_fillable(self) -> bool:
        """Whether any position can be filled in."""
        refusals = self.refusals
        return any(position.sheet not in refusals for position in self.positions)
