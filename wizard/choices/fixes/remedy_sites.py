"""Name the sites of a remedy that changes the hardware at only some of them."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from wizard.choices.fixes.equal_hardware import parts_by_location
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.results.design import Design
from wizard.model.sales.remedy import Remedy, RemedyKey
from wizard.model.values.text import Text

_FOR_ALL_SITES: Final[tuple[RemedyKey, ...]] = ("backup", "offsite", "offline", "history", "failover")
"""A site in their title would suggest that the other sites remain unprotected."""


def with_sites_named(remedy: Remedy, before: Design, after: Design) -> Remedy:
    """Return a remedy that names the sites whose hardware it changes, unless these are all sites with nodes."""
    sites = list(dict.fromkeys(nodes.site for nodes in before.nodes if nodes.role == "compute" and nodes.site))
    old = parts_by_location(before)
    new = parts_by_location(after)
    locations = {location for location, _part in (old - new) + (new - old)}
    changed = [site for site in sites if site in locations]
    if not changed or changed == sites:
        return remedy
    if len(changed) == 1 and remedy.key not in _FOR_ALL_SITES:
        return replace(remedy, title=Text("{site}: {option}", site=changed[0], option=remedy.title))
    names = join_with_and([Text("{name}", name=site) for site in changed])
    place = Text("The hardware for this is located at {sites}.", sites=names)
    return replace(remedy, effect=join_texts((remedy.effect, place), " "))
