"""How far example parts yield to the vendor's own: as a last resort, by a handicap on their price, or not at all."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence, Set
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.engine.part_search.catalogue_cache import TOPOLOGY_LISTS, WIRING_LISTS, Handicaps
from wizard.engine.search.vendor_parts import find_unpriced_parts
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue, Drive, Part, Platform
from wizard.model.sales.selling_price import NO_EDIT, selling_price
from wizard.model.values.rulebook import Rulebook

_AVOIDABLE_LISTS: Final = TOPOLOGY_LISTS | WIRING_LISTS | {"controllers"}
"""The lists that a design from own parts can do without, by another topology or other drives."""
_BACKUP_OPTION_LISTS: Final = ("cpus", "memory", "drives", "controllers")


class PartPreference(NamedTuple):
    """How the search treats the parts that the vendor has no price for."""

    last_resorts: frozenset[str]
    """Used only if no complete design exists without them."""
    handicaps: Handicaps
    """The factor on the price at which an example competes with own parts, once it is not a last resort."""
    backup_examples: frozenset[str] = frozenset()
    """The last resorts that compete for the backup, because the vendor lists no backup server with hard disks."""


def part_preference(project: Project, catalogue: Catalogue, rules: Rulebook, on: date) -> PartPreference:
    """Return how a project's search prefers the vendor's parts.

    Own servers and a whole range come first. Beside a few own prices, examples compete with a handicap, unless the
    project asks for own parts only. An example that no own part can replace has no disadvantage.
    """
    unpriced = find_unpriced_parts(project, catalogue, on)
    if not unpriced.ids:
        return PartPreference(frozenset(), frozenset())
    own_come_first = unpriced.has_range or project.preferences.only_own_parts
    last_resorts: set[str] = set()
    handicaps: set[tuple[str, Fraction]] = set()
    for name, parts in catalogue.groups.items():
        lacking = [part for part in parts if part.id in unpriced.ids]
        if not lacking:
            continue
        own = [part for part in parts if part.id not in unpriced.ids]
        if not own:
            if name in _AVOIDABLE_LISTS:
                last_resorts.update(part.id for part in lacking)
            continue
        factor = _handicap(catalogue.price_levels.get(name), own, project.offer, rules)
        for part in _with_own_rival(lacking, own):
            handicaps.add((part.id, factor))
            is_superseded = catalogue.is_listed_by_vendor(part)
            if is_superseded or _yields_to_own_server(part, own) or (own_come_first and name != "platforms"):
                last_resorts.add(part.id)
    if project.preferences.only_own_parts:
        return PartPreference(frozenset(last_resorts), frozenset(handicaps))
    accepted = set(project.offer.accepted_parts)
    last_resorts -= accepted
    handicaps = {(part_id, factor) for part_id, factor in handicaps if part_id not in accepted}
    backup_examples = last_resorts & _backup_examples(catalogue, unpriced.ids)
    return PartPreference(frozenset(last_resorts), frozenset(handicaps), frozenset(backup_examples))


def _backup_examples(catalogue: Catalogue, unpriced: Set[str]) -> set[str]:
    """Return the examples that fill a list's gap for backups. A node full of SSDs can cost three times as much.

    The servers are generic, or of a manufacturer that the vendor sells.
    """
    own_servers = [server for server in catalogue.platforms if server.id not in unpriced]
    servers = [server for server in own_servers if server.is_made_for_backups]
    has_hard_disks = any(_is_hard_disk(drive) for drive in catalogue.drives if drive.id not in unpriced)
    needs_hard_disks = any(server.takes_hard_disks for server in servers)
    if servers and (has_hard_disks or not needs_hard_disks):
        return set()
    makers = {maker for server in own_servers for maker in server.makers}
    parts: list[Part] = [
        server for server in catalogue.platforms if not server.makers or any(map(server.is_made_by, makers))
    ]
    for name in _BACKUP_OPTION_LISTS:
        parts += catalogue.groups[name]
    return {part.id for part in parts if not catalogue.is_listed_by_vendor(part)}


def _with_own_rival(lacking: Iterable[Part], own: Sequence[Part]) -> Iterator[Part]:
    """Yield the parts that an own one could replace. A hard disk cannot replace an SSD."""
    has_only_hard_disks = all(map(_is_hard_disk, own))
    return (part for part in lacking if _is_hard_disk(part) or not has_only_hard_disks)


def _is_hard_disk(part: Part) -> bool:
    return isinstance(part, Drive) and part.kind == "hdd"


def _yields_to_own_server(part: Part, own: Sequence[Part]) -> bool:
    """Return whether a part is a server whose place an own one can take. A backup server cannot replace a node."""
    if not isinstance(part, Platform):
        return False
    if not part.is_node:
        return True
    return any(isinstance(server, Platform) and server.is_node for server in own)


def _handicap(level: Decimal | None, own: Sequence[Part], terms: OfferTerms, rules: Rulebook) -> Fraction:
    """Return the factor on the example prices of a list: the vendor's price level in this offer, plus the margin."""
    with_margin = 1 + rules("choice.own_part_margin")
    if level is None:  # no own part has a bundled class to compare it with
        return with_margin
    # The offer's markup raises all own prices of a list alike, so one of them shows by how much.
    prices = (part.price for part in own if part.price.is_in_range and part.price.net)
    markup = Fraction(1)
    if (price := next(prices, None)) is not None:
        selling = selling_price(NO_EDIT, terms, "nodes", None, price.purchase_net, price.net)
        markup = Fraction(selling.unit_net or price.net) / Fraction(price.net)
    # The offer shows an example at its full price, so a low level must not make it look cheaper.
    offered_level = max(Fraction(1), Fraction(level) * markup)
    return offered_level * with_margin
