"""Price schedules of a few rows, and a bid whose round amounts can be added up in one's head."""

import csv
from functools import cache

from tests.support.tender.schedules import PROJECT, block_named, offer_of, read_form, row_named, write_form
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.tender.schedule.choices import assign_block
from wizard.tender.schedule.pricing import price_schedule
from wizard.tender.schedule.writer import written_cells

HEAD = "Item | Description | Qty | Unit price | Total"
AMOUNT = "=C{r}*D{r}"
RACKS = "1.1 | Rack | 2"
SHELVES = "1.2 | Shelf | 3"
CONSOLE = "2.1 | Console | 1"
ITEMS = [
    {"id": "rack", "text": "Rack", "group": "other", "quantity": 2, "unit_net": 100},
    {"id": "shelf", "text": "Shelf", "group": "other", "quantity": 3, "unit_net": 1000},
    {"id": "console", "text": "Console", "group": "other", "quantity": 1, "unit_net": 40_000},
    {"id": "hotline", "text": "Hotline", "group": "support", "per": "year", "quantity": 1, "unit_net": 1200},
    {"id": "rental", "text": "Rental", "group": "other", "unit": "month", "quantity": 24, "unit_net": 50},
    {"id": "setup", "text": "Installation", "unit": "day", "quantity": 4, "unit_net": 900},
]
"""The racks cost 200, the shelves 3,000 and the console 40,000, so a sum shows what it includes."""
DESIGN_BLOCKS = ("nodes", "switches", "cables", "backup-server", "ups", "pve", "pbs")
WHOLE_BID = with_answers(PROJECT, {"budget.subscription_years": 3, "offer.positions": ITEMS})
"""Three nodes with two switches, a backup server, a UPS and these items, for three years."""
BID = with_answers(WHOLE_BID, {"tender_schedule.unassigned": DESIGN_BLOCKS})
"""The same, of which only the items are proposed for a position."""
RACK_BID = with_answers(BID, {"offer.positions": ITEMS[:1]})
"""A form's only position gets all items of a bid, so this one has only the racks."""


def cells_of(line):
    texts = (text.strip() for text in line.split("|"))
    return [int(text) if text.isdigit() else text or None for text in texts]


def write_sheets(folder, sheets, **options):
    """Write a workbook with lines by sheet name. A bar separates the cells of a line."""
    rows = {name: [cells_of(line) for line in lines] for name, lines in sheets.items()}
    return write_form(folder / "form.xlsx", rows, **options)


def form_of(folder, *lines, columns=None, **options):
    """Return the form with these lines. One without formulas is a CSV file, which is quicker to write and read."""
    if options or any("=" in line for line in lines):
        return read_form(write_sheets(folder, {"Form": lines}, **options), columns)
    rows = [cells_of(line) for line in lines]
    width = max(map(len, rows))
    path = folder / "form.csv"
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(row + [None] * (width - len(row)) for row in rows)
    return read_form(path, columns)


@cache
def _offer_for(text):
    return offer_of(Project.model_validate_json(text))


def schedule_of(form, project=BID):
    return price_schedule(form, _offer_for(project.model_dump_json(by_alias=True)), project.tender_schedule)


def written(form, project=BID):
    """Return the numbers that the bid writes into the form, by address."""
    return {cell.name: amount for cell, amount in written_cells(schedule_of(form, project)).items()}


def contents(form, project=BID):
    """Return the keys of the blocks in each position."""
    return [[block.key for block in row.blocks] for row in schedule_of(form, project).rows]


def decide(form, project, action, name, *arguments):
    """Return the project after one of the bidder's actions on a position."""
    schedule = schedule_of(form, project)
    return action(project, schedule, row_named(schedule, name), *arguments)


def assign(form, project, key, name):
    schedule = schedule_of(form, project)
    return assign_block(project, schedule, block_named(schedule, key), row_named(schedule, name).position)
