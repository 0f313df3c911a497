"""Detects identical sites in a fleet so that a document describes them only once."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, TypeVar

from wizard.documents.formatting import Formatter
from wizard.documents.locations import location_name
from wizard.model.assessment import Design
from wizard.model.cabling import CableRun
from wizard.model.calculation import Calculation
from wizard.model.names import abbreviate_names
from wizard.model.offer import LineCost, Offer, OfferLine
from wizard.model.shares import base_key
from wizard.model.text import Text

MIN_BRANCHES_TO_MERGE = 3
"""From this count on, separately listed branches share their rows."""
_COST_TOTALS = ("quantity", "cost_net", "net", "margin_net", "paid_net")
_Line = TypeVar("_Line", OfferLine, LineCost)


def split_site_key(key: str) -> tuple[int | None, str]:
    """Split a calculation key into its site number (``None`` if it has none) and the rest."""
    number, _, rest = key.partition(".")
    return (int(number), rest) if number.isdecimal() else (None, key)


def find_representative_sites(design: Design) -> dict[int, int]:
    """Map each site number to the first site with the same calculations and cables."""
    by_site: dict[int, list[Calculation]] = {}
    for calculation in design.calculations:
        number, rest = split_site_key(calculation.key)
        if number is not None:
            by_site.setdefault(number, []).append(replace(calculation, key=rest))
    representatives: dict[int, int] = {}
    kinds: list[tuple[int, list[Calculation], list[CableRun]]] = []
    for number, site in enumerate(design.per_site, start=1):
        cables = [replace(run, site=None) for run in site.design.cabling]
        signature = (by_site.get(number, []), cables)
        first = next((n for n, *other in kinds if tuple(other) == signature), number)
        if first == number:
            kinds.append((number, *signature))
        representatives[number] = first
    return representatives


def with_equal_branches_merged(offer: Offer, formatter: Formatter) -> Offer:
    """Return the offer with the items of many identical branches as those of the first, with their total quantity.

    The ``location`` of such items is a text that names the branches.
    """
    groups = _equal_branches(offer)
    if not groups:
        return offer
    merged: dict[str, OfferLine] = {}
    costs = {cost.position: cost for cost in (offer.costing.lines if offer.costing else ())}
    omitted: set[str] = set()
    for branches in groups:
        sites = sum(lines[0].location_count for lines in branches.values())
        names = abbreviate_names([location_name(name, formatter) for name in branches])
        title = formatter.render(Text("{n:site|sites}: {sites}", n=sites, sites=names))
        for first, *others in zip(*branches.values(), strict=True):
            merged[first.position] = replace(
                _summed(first, others, "quantity", "net"), location=title, location_count=sites
            )
            omitted.update(line.position for line in others)
            if first.position in costs:
                rest = [costs[line.position] for line in others]
                costs[first.position] = _summed(costs[first.position], rest, *_COST_TOTALS)
    bill = tuple(
        replace(group, lines=tuple(merged.get(one.position, one) for one in group.lines if one.position not in omitted))
        for group in offer.groups
    )
    kept_costs = tuple(cost for position, cost in costs.items() if position not in omitted)
    return replace(offer, groups=bill, costing=offer.costing and replace(offer.costing, lines=kept_costs))


def _equal_branches(offer: Offer) -> list[dict[str, list[OfferLine]]]:
    """Return the lines of each set of branches whose items differ in nothing but location, key and number."""
    names = {location.name for location in offer.design.locations if location.role == "branch"}
    lines = offer.lines
    if len(names) < MIN_BRANCHES_TO_MERGE or any(line.kind == "subtotal" for line in lines):
        return []
    replaced = {position for line in lines for position in line.bases}
    purchase = {cost.position: cost.purchase_net for cost in (offer.costing.lines if offer.costing else ())}
    by_location: dict[str, list[OfferLine]] = {}
    for line in lines:
        if line.location is not None and line.location in names:
            by_location.setdefault(line.location, []).append(line)
    groups: dict[object, dict[str, list[OfferLine]]] = {}
    for name, own in by_location.items():
        if all(line.counted and line.position not in replaced for line in own):
            items = tuple(
                (
                    replace(line, position="", key=base_key(line.key), location=None, inherited=None),
                    purchase.get(line.position),
                )
                for line in own
            )
            groups.setdefault(items, {})[name] = own
    return [branches for branches in groups.values() if len(branches) >= MIN_BRANCHES_TO_MERGE]


def _summed(first: _Line, others: Sequence[_Line], *fields: str) -> _Line:
    totals: dict[str, Any] = {
        name: sum((getattr(other, name) for other in others), value)
        for name in fields
        if (value := getattr(first, name)) is not None
    }
    return replace(first, **totals)
