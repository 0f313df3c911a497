"""The catalogue's accessories for a new server: what it needs and its price does not include."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from types import MappingProxyType
from typing import Literal, NamedTuple

from wizard.engine.compute.chassis import BayKind
from wizard.model.parts.article import Accessory
from wizard.model.parts.catalogue import Catalogue, DriveForm, Part, Platform, Price, ServerAccessory
from wizard.model.parts.server_options import options_for
from wizard.model.parts.warranty import Warranty, parse_warranty
from wizard.model.results.bill import ServerEstimate
from wizard.model.results.conversion import rule_price
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_div

_WATTS = re.compile(r"(?<![\w.])(\d{2,3}) ?(?:w|watts?)\b")
"""A power rating in a lower-case name, such as "185w" or "205 watts"; not "1100w"."""
_LOWER_LIMIT = re.compile(r"[>≥]|\b(?:greater|more|higher|above|over|über|ab|größer)\b|w ?\+")
"""Wording that makes a rating a lower limit, such as ">185w", "greater than 185w" or "185w+"."""
_ACCESSORY_RULES: Mapping[Accessory, str] = {
    "supplies": "estimate.supplies_price",
    "rails": "estimate.rails_price",
    "management": "estimate.management_price",
}


class ServerNeeds(NamedTuple):
    """What the accessories of one server must cover."""

    sockets: int
    supply_watts: int = 0
    """The load that each power supply must carry alone."""
    cpu_watts: int = 0
    bays: Mapping[BayKind, int] = MappingProxyType({})
    """The drives that need a cage."""
    warranty: Warranty | None = None
    """The warranty that the offer promises."""


class AccessorySet(NamedTuple):
    """An accessory, and how many units of it one server gets."""

    part: ServerAccessory
    units: int

    @property
    def cents(self) -> int:
        return self.units * self.part.cents


def accessories_for(
    platform: Platform, needs: ServerNeeds, catalogue: Catalogue, rules: Rulebook
) -> Iterator[AccessorySet]:
    """Yield the cheapest accessory for each need of a server, as far as the catalogue has one that fits."""
    listed = options_for(catalogue, platform).accessories
    if not listed:
        return
    supplies = rules.whole("choice.power_supplies")
    pieces = {"supplies": supplies, "cords": supplies, "heat-sinks": needs.sockets}
    for kind in (*platform.article.lacks, "warranty"):
        fitting = [part for part in listed if part.kind == kind]
        if kind == "drive-cage":
            yield from _drive_cages(fitting, needs.bays)
            continue
        if kind == "supplies":
            fitting = [part for part in fitting if part.watts is None or part.watts >= needs.supply_watts]
        elif kind == "heat-sinks":
            fitting = _heat_sinks_for(fitting, needs.cpu_watts)
        elif kind == "warranty":
            fitting = _warranties_for(fitting, platform, needs.warranty)
        needed_pieces = pieces.get(kind, 1)
        best = _best(AccessorySet(part, ceil_div(needed_pieces, part.pieces)) for part in fitting)
        if best is not None:
            yield best


def server_estimates(part: Part, rules: Rulebook, catalogue: Catalogue) -> tuple[ServerEstimate, ...]:
    """Return the estimate for each thing that a server's article does not include; none for any other part."""
    if not isinstance(part, Platform):
        return ()
    prices: dict[Accessory | Literal["warranty"], Price] = {}
    for accessory, rule in _ACCESSORY_RULES.items():
        if accessory in part.article.lacks:
            prices[accessory] = rule_price(rules[rule], catalogue)
    if not part.warranty.strip():
        prices["warranty"] = rule_price(rules["estimate.warranty_price"], catalogue)
    return tuple(
        ServerEstimate(name, price.net, price.converted_from, lacks_rate=price.currency is not None)
        for name, price in prices.items()
        if price.net
    )


def _heat_sinks_for(parts: list[ServerAccessory], cpu_watts: int) -> list[ServerAccessory]:
    """Return the heat sinks that are rated for a processor; else those without a rating, the stronger kind first."""
    rated = []
    unrated = []
    for part in parts:
        name = part.full_name.lower()
        limit = part.watts or _highest_watts_in(name)
        if limit is None:
            unrated.append(part)
        elif limit >= cpu_watts or (part.watts is None and _LOWER_LIMIT.search(name)):
            rated.append(part)
    if rated:
        return rated
    high_performance = [part for part in unrated if "perf" in part.full_name.lower()]
    return high_performance or unrated


def _highest_watts_in(name: str) -> int | None:
    return max((int(watts) for watts in _WATTS.findall(name)), default=None)


def _warranties_for(
    parts: list[ServerAccessory], platform: Platform, promised: Warranty | None
) -> list[ServerAccessory]:
    """Return the warranties that keep the promise best; none if the server's own is enough."""
    has_included = bool(platform.warranty.strip())
    if promised is None:
        return [] if has_included else parts
    included = parse_warranty(platform.warranty)
    if has_included and (included is None or not included.contradicts(promised)):
        return []
    stated = _with_warranty_terms(parts)
    covering = [part for part, terms in stated if terms.covers(promised)]
    if covering:
        return covering
    possible = [part for part, terms in stated if not terms.contradicts(promised)]
    if possible or has_included:
        return possible
    if not stated:
        return parts
    # The offer reports what the longest one lacks.
    longest = max(terms.months for _, terms in stated)
    return [part for part, terms in stated if terms.months == longest]


def _with_warranty_terms(parts: list[ServerAccessory]) -> list[tuple[ServerAccessory, Warranty]]:
    """Return the parts whose warranty can be read, each with its terms."""
    stated = []
    for part in parts:
        terms = parse_warranty(part.article.warranty)
        if terms is not None:
            stated.append((part, terms))
    return stated


def _best(choices: Iterable[AccessorySet]) -> AccessorySet | None:
    """Return the cheapest of those that state their data, and that name the server most exactly."""

    def rank(choice: AccessorySet) -> tuple[bool, bool, bool, int, str]:
        part = choice.part
        return bool(part.assumed), not part.server_models, not part.server_maker, choice.cents, part.id

    return min(choices, key=rank, default=None)


def _drive_cages(cages: list[ServerAccessory], bays: Mapping[BayKind, int]) -> list[AccessorySet]:
    """Return cages for the drives of each form factor; none unless all drives get one."""
    drives: Counter[DriveForm] = Counter()
    for (form, _), count in bays.items():
        drives[form] += count
    chosen = []
    for form, count in drives.items():
        interfaces = {interface for other, interface in bays if other == form}
        fitting = (cage for cage in cages if cage.form in (None, form) and interfaces <= set(cage.interfaces))
        best = _best(AccessorySet(cage, ceil_div(count, cage.bays or count)) for cage in fitting)
        if best is None:
            return []
        chosen.append(best)
    return chosen
