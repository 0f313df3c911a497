"""Detects identical sites in a fleet so that a document describes them only once."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from wizard.documents.wording.formatting import Formatter
from wizard.documents.wording.locations import location_name
from wizard.model.labels.names import abbreviate_names
from wizard.model.results.cabling import CableRun
from wizard.model.results.design import Design
from wizard.model.results.line_keys import base_key, merge_servers
from wizard.model.sales.offer import LineCost, Offer, OfferLine
from wizard.model.values.calculation import Calculation
from wizard.model.values.text import Text

MIN_BRANCHES_TO_MERGE = 3
"""From this count on, separately listed branches share their rows."""
_MIN_ROOMS_TO_MERGE = 2
_COST_TOTALS = ("quantity", "cost_net", "net", "margin_net", "paid_net")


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
    signatures: dict[int, tuple[list[Calculation], list[CableRun]]] = {}
    for number, site in enumerate(design.per_site, start=1):
        cables = [replace(run, site=None) for run in site.design.cabling]
        signature = (by_site.get(number, []), cables)
        first = next((earlier for earlier, known in signatures.items() if known == signature), number)
        if first == number:
            signatures[number] = signature
        representatives[number] = first
    return representatives


def with_equal_sites_merged(offer: Offer, formatter: Formatter, *, is_short: bool) -> Offer:
    """Return the offer with the items of many identical branches as those of the first, with their total quantity.

    The ``location`` of such items is a text that names the branches. The short offer does the same for other locations
    with identical items.
    """
    roles = {location.name: location.role for location in offer.design.locations}
    located = [line for line in offer.lines if line.location is not None and line.location in roles]
    if not located or any(line.kind == "subtotal" for line in offer.lines):
        return offer
    branch_lines = [line for line in located if roles[line.location] == "branch"]
    groups = _equal_sites(branch_lines, offer, MIN_BRANCHES_TO_MERGE)
    if is_short:
        room_lines = [line for line in located if roles[line.location] != "branch"]
        groups += _equal_sites(room_lines, offer, _MIN_ROOMS_TO_MERGE)
    rows: list[tuple[Sequence[OfferLine], str, int]] = []
    for branches in groups:
        counts = [lines[0].location_count for lines in branches.values()]
        sites = sum(counts)
        names = abbreviate_names([location_name(name, formatter) for name in branches], counts)
        if sites > _MIN_ROOMS_TO_MERGE:
            names = Text("{name}, {n:site|sites}", name=names, n=sites)
        title = formatter.render(names)
        rows += ((lines, title, sites) for lines in zip(*branches.values(), strict=True))
    return _with_rows_merged(offer, rows) if rows else offer


def _with_rows_merged(offer: Offer, rows: Sequence[tuple[Sequence[OfferLine], str, int]]) -> Offer:
    """Replace each set of lines by their sum, with a location and the number of sites that it stands for."""
    merged: dict[str, OfferLine] = {}
    costs = _costs_by_position(offer)
    omitted: set[str] = set()
    for (first, *others), title, sites in rows:
        merged[first.position] = replace(
            _summed(first, others, "quantity", "net"),
            location=title,
            location_count=sites,
            merged_sections=tuple(line.section for line in others),
            server=merge_servers([line.server for line in (first, *others)]),
        )
        omitted.update(line.position for line in others)
        if first.position in costs:
            rest = [costs[line.position] for line in others]
            costs[first.position] = _summed(costs[first.position], rest, *_COST_TOTALS)
    groups = []
    for group in offer.groups:
        kept_lines = tuple(merged.get(line.position, line) for line in group.lines if line.position not in omitted)
        groups.append(replace(group, lines=kept_lines))
    costing = offer.costing
    if costing is not None:
        kept_costs = tuple(cost for position, cost in costs.items() if position not in omitted)
        costing = replace(costing, lines=kept_costs)
    return replace(offer, groups=tuple(groups), costing=costing)


def _costs_by_position(offer: Offer) -> dict[str, LineCost]:
    if offer.costing is None:
        return {}
    return {cost.position: cost for cost in offer.costing.lines}


def _equal_sites(candidates: Sequence[OfferLine], offer: Offer, least: int) -> list[dict[str, list[OfferLine]]]:
    """Return the lines of each set of locations whose items differ in nothing but location, key and number."""
    if len({line.location for line in candidates}) < least:
        return []
    identity = _item_identities(candidates, offer)
    by_location = dict[str, list[OfferLine]]()
    for line in candidates:
        by_location.setdefault(line.location or "", []).append(line)
    groups: dict[object, dict[str, list[OfferLine]]] = {}
    for name, lines in by_location.items():
        items = tuple((identity[line.position], line.quantity, line.location_count) for line in lines)
        equal_locations = groups.setdefault(items, {})
        equal_locations[name] = lines
    return [branches for branches in groups.values() if len(branches) >= least]


def _item_identities(lines: Iterable[OfferLine], offer: Offer) -> dict[str, object]:
    """Return by position what lines must share to be merged. An option, or a line with an alternative, never is."""
    with_alternative: set[str] = set()
    for line in offer.lines:
        with_alternative.update(line.bases)
    purchase_prices = {position: cost.purchase_net for position, cost in _costs_by_position(offer).items()}
    ignored_fields = ("position", "location", "location_count", "inherited", "quantity", "net")
    blanks: dict[str, Any] = dict.fromkeys(ignored_fields)
    identities: dict[str, object] = {}
    for line in lines:
        if line.counted and line.position not in with_alternative:
            comparable_line = replace(line, key=base_key(line.key), **blanks)
            identities[line.position] = (comparable_line, purchase_prices.get(line.position))
        else:
            identities[line.position] = line.position  # No other line has this identity.
    return identities


def _summed[Line: (OfferLine, LineCost)](first: Line, others: Sequence[Line], *fields: str) -> Line:
    """Return the first line with the other lines' values added to each named field that it has a value for."""
    totals: dict[str, Any] = {}
    for name in fields:
        first_value = getattr(first, name)
        if first_value is not None:
            totals[name] = sum((getattr(other, name) for other in others), first_value)
    return replace(first, **totals)
