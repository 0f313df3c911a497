"""Name each cell of a buyer's form that the bid leaves empty."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.tender.buyer_files.calculator import CellId
from wizard.tender.schedule.pricing import PricedSchedule
from wizard.tender.schedule.writer import written_cells


def describe_empty_cells(schedule: PricedSchedule) -> Text | None:
    """Return the fields that are left to the bidder, each empty cell of the tables with its address."""
    form = schedule.form
    written = written_cells(schedule)
    fields = [Text("{words}", words=label) for label in form.remaining]
    refusals = form.refusals
    for sheet, label, cells in form.open_cells:
        empty = [cell for cell in cells if cell not in written]
        if empty and sheet not in refusals:
            addresses = ", ".join(_ranges(empty))
            if len(form.sheets) > 1:
                addresses = f"{sheet}: {addresses}"
            fields.append(Text("{name} ({details})", name=label, details=addresses))
    return Text("Fill in yourself: {fields}.", fields=join_texts(fields, "; ")) if fields else None


def _ranges(cells: Sequence[CellId]) -> Iterator[str]:
    """Yield addresses, with a run of rows as one range.

    Examples
    --------
    >>> list(_ranges([CellId("", row, 5) for row in (2, 3, 4, 7, 8)]))
    ['F2:F4', 'F7', 'F8']
    """
    for _, numbered in groupby(enumerate(cells), key=lambda pair: (pair[1].column, pair[1].row - pair[0])):
        run = [cell.name for _, cell in numbered]
        yield from [f"{run[0]}:{run[-1]}"] if len(run) > 2 else run
