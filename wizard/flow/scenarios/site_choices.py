"""The site layouts as changes, each of which replaces the present one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Final

from wizard.flow.project.branch_standby import branch_rows, covers_branches, with_branches_covered
from wizard.flow.project.site_layout import MainLayout, main_layout, with_main_layout
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.values.text import Language, Text

LAYOUT_TITLES: Final[Mapping[MainLayout, Text]] = {
    "single": Text("One site"),
    "rooms": Text("Two sites, one cluster"),
    "standby": Text("Two sites, one on standby"),
}
BRANCH_COVER_KEY: Final = "standby-branches"
BRANCH_COVER_TITLE: Final = Text("The standby site takes over the branches too")


def layout_change(layout: MainLayout, language: Language) -> Change:
    """Return what a click on a layout does."""
    return Change(layout, LAYOUT_TITLES[layout], partial(with_main_layout, layout=layout, language=language))


def price_layouts(pricer: ChangePricer, language: Language) -> Iterator[PricedChange]:
    """Yield the layouts other than the project's."""
    for layout in LAYOUT_TITLES:
        if layout != main_layout(pricer.project):
            yield pricer.price(layout_change(layout, language))


def price_branch_cover(pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield what a click on the tick for the branches' VMs does, if the project has that choice."""
    if branch_rows(pricer.project):
        toggle = partial(with_branches_covered, is_covered=not covers_branches(pricer.project))
        yield pricer.price(Change(BRANCH_COVER_KEY, BRANCH_COVER_TITLE, toggle))
