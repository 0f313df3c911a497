"""The site layouts as changes, each of which replaces the present one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Final

from wizard.flow.project.site_layout import MainLayout, main_layout, with_main_layout
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.values.text import Language, Text

LAYOUT_TITLES: Final[Mapping[MainLayout, Text]] = {
    "single": Text("One site"),
    "rooms": Text("Two sites, one cluster"),
    "standby": Text("Two sites, one on standby"),
}


def layout_change(layout: MainLayout, language: Language) -> Change:
    """Return what a click on a layout does."""
    return Change(layout, LAYOUT_TITLES[layout], partial(with_main_layout, layout=layout, language=language))


def price_layouts(pricer: ChangePricer, language: Language) -> Iterator[PricedChange]:
    """Yield the layouts other than the project's."""
    for layout in LAYOUT_TITLES:
        if layout != main_layout(pricer.project):
            yield pricer.price(layout_change(layout, language))
