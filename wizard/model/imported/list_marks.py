"""What an import finds to check in a hand-kept list: doubtful cells, and rows that it leaves out."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from wizard.model.imported.column_meanings import Question
from wizard.model.inputs.stored_inventory import MarkedField
from wizard.model.values.text import Text

MAX_LIST_ROWS: Final = 200
"""A longer list is grouped by size, apart from this many marked rows."""
MAX_CELL_LENGTH: Final = 80


@dataclass(frozen=True, slots=True)
class FoundMark:
    """A doubtful cell or, without a field, a row that is left out."""

    sheet: str
    row: int
    cell: str
    reason: Text
    """It cites no cell and no name, because customer files may contain it."""
    field: MarkedField | None = None
    heading: str = ""
    value: int | None = None
    """The VM's figure as read; None if it must be estimated."""
    vm_row: int = 0
    """The first row of the VM, which may have further rows for its disks."""
    list_row: str = ""
    """The ``Guest.list_row`` of its VMs."""
    question: Question | None = None

    def describe(self, estimate: int | None = None) -> Text:
        """Return the mark with its original text, and with the figure that was read or estimated."""
        if self.field is None:
            return Text('row {row} left out: "{cell}", {reason}', row=str(self.row), cell=self.cell, reason=self.reason)
        result = self.reason
        if self.value is not None:
            result = Text("sized with {value}: {reason}", value=self._format(self.value), reason=self.reason)
        elif estimate is not None:
            result = Text("assumed {value}", value=self._format(estimate))
        text = Text('row {row}, {heading}: "{cell}", {result}')
        return text.filled(row=str(self.row), heading=self.heading, cell=self.cell, result=result)

    def _format(self, value: int) -> Text:
        return Text("{value:size}", value=value) if self.field in ("memory", "disk") else Text("{value}", value=value)
