"""Maps each figure to its source cell, so that other cells can refer to it.

Calculation rows are assigned before they are written, so that earlier sheets can refer to them.
"""

from __future__ import annotations

from dataclasses import dataclass

from wizard.documents.offer.source import Source
from wizard.model.calculation import Calculation, Known
from wizard.model.text import Text

HEAD = 2
"""Counted from 0."""
RESULT = 1
"""Column of results and inputs."""
SHEET = Text("Calculations")


@dataclass(frozen=True, slots=True)
class Place:
    """A calculation and its row."""

    calculation: Calculation
    row: int


class Plan:
    """Assigns rows on the calculations sheet: each calculation, followed by its inputs."""

    def __init__(self, source: Source) -> None:
        self.places: list[Place] = []
        self._first: dict[str, Place] = {}
        self._elsewhere: dict[str, str] = {}
        """Cells on other sheets that hold calculation inputs, by key."""
        self._sheet = source.voice.say(SHEET)[:31].replace("'", "''")
        row = HEAD + 1
        for each in source.calculations:
            place = Place(each, row)
            self.places.append(place)
            self._first.setdefault(each.key, place)
            row += 1 + len(each.inputs)
        self.end = row

    def put(self, figure: object, cell: str) -> None:
        """Record that an input figure is on another sheet; ``cell`` may be a formula."""
        if isinstance(figure, Known):
            self._elsewhere[figure.key] = cell

    def cell(self, figure: object) -> str | None:
        """Return a figure's reference for use on the calculations sheet, if it has one."""
        if not isinstance(figure, Known):
            return None
        found = self._first.get(figure.key)
        return self._elsewhere.get(figure.key) if found is None else f"${chr(ord('A') + RESULT)}${found.row + 1}"

    def link(self, figure: object) -> str | None:
        """Return the sheet-qualified reference to a calculation's result, if it has one."""
        here = isinstance(figure, Known) and figure.key in self._first
        return f"'{self._sheet}'!{self.cell(figure)}" if here else None

    def first(self, place: Place) -> bool:
        """Return whether an entry is the first with its calculation key."""
        return self._first[place.calculation.key] is place
