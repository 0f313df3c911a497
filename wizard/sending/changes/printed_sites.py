"""The sites of two revisions under common keys, so that naming or renaming a site changes no row."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable
from typing import Final, NamedTuple

from wizard.model.results.design import Design
from wizard.model.results.location import Location, location_label
from wizard.model.values.text import Text
from wizard.sending.changes.printed_rows import RowGroup

ONLY_SITE: Final = Text("Hardware")
_OTHER_HARDWARE: Final = RowGroup("hardware", Text("Other hardware"), is_at_main_site=True)
BRANCHES: Final = RowGroup("branches", Text("Branches"))


class PrintedSite(NamedTuple):
    """A location, with the row of page 1 that its hardware belongs to."""

    key: Hashable
    title: Text
    group: RowGroup
    is_main: bool = False


class PrintedSites:
    """The locations of one design. Those of an ``earlier`` revision lend their keys to branches with new names."""

    def __init__(self, design: Design, earlier: Design | None = None) -> None:
        main_title = Text("For all locations") if design.has_several_locations else ONLY_SITE
        self._main = PrintedSite(("main", 0), main_title, _OTHER_HARDWARE, is_main=True)
        self._by_name: dict[str | None, PrintedSite] = {}
        if not design.has_several_locations:
            return
        old_names = _renamed_branches(design, earlier)
        numbers = Counter[str]()
        for location in design.locations:
            if location.name not in self._by_name:
                self._by_name[location.name] = _printed_site(location, numbers[location.role], old_names)
                numbers[location.role] += 1

    def of(self, name: str | None) -> PrintedSite:
        """Return the site of a line. A line without one serves all locations, and is listed with the main site."""
        return self._by_name.get(name, self._main)


def _printed_site(location: Location, number: int, old_names: dict[str | None, str | None]) -> PrintedSite:
    title = location_label(location.name or "", location.count)
    if location.role == "branch":
        return PrintedSite(("branch", old_names.get(location.name, location.name)), title, BRANCHES)
    key = (location.role, number)
    if key == ("main", 0):
        return PrintedSite(key, title, _OTHER_HARDWARE, is_main=True)
    return PrintedSite(key, title, RowGroup(key, title))


def _renamed_branches(design: Design, earlier: Design | None) -> dict[str | None, str | None]:
    """Pair the branches that only one of the designs has, in their order."""
    if earlier is None:
        return {}
    now = dict.fromkeys(location.name for location in design.locations if location.role == "branch")
    before = dict.fromkeys(location.name for location in earlier.locations if location.role == "branch")
    added = [name for name in now if name not in before]
    return dict(zip(added, (name for name in before if name not in now), strict=False))
