"""An example with its offer."""

from datetime import date
from functools import cache
from pathlib import Path

from wizard.flow.sizing import bundled_sizer
from wizard.handover.sold_design import find_sold_offer
from wizard.persistence.projects import read_project

DAY = date(2026, 12, 1)
SIZER = bundled_sizer()


@cache
def example_with_offer(name="two-sites"):
    project = read_project(Path(f"tests/data/deals/{name}.json"))
    return project, find_sold_offer(project, SIZER, DAY).offer
