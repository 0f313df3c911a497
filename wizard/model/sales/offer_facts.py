"""The facts of an offer: those of its design, with its guests and the services that it sells."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from wizard.model.inputs.revisions import existing_as_sized
from wizard.model.parts.configuration import storage_family
from wizard.model.parts.topology import Topology
from wizard.model.results.deal_facts import DealFacts, Service, design_facts
from wizard.model.results.site_facts import Guests
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.sales.running_costs import ONE_OFF_COST_HEADINGS

_SERVICE_WORDS: Final[dict[Service, re.Pattern[str]]] = {
    "installation": re.compile("install|inbetrieb|commission", re.IGNORECASE),
    "migration": re.compile("migra|umzug", re.IGNORECASE),
    "training": re.compile("training|schulung", re.IGNORECASE),
}
"""A seller may type a service instead of taking the proposed one."""
_PREPARATION_WORDS: Final = re.compile(
    "design|project management|konzept|projektleitung|acceptance|abnahme", re.IGNORECASE
)


def offer_facts(offer: Offer) -> DealFacts:
    """Return the facts of an offer. Those of a sent revision follow from its stored result."""
    facts = design_facts(offer.design, offer.project)
    # The demand also counts the VMs that the design adds, such as mail gateways.
    containers = min(facts.guests.containers, offer.assessment.demand.guests)
    has_new_site = any(not site.reused_servers for site in facts.sites)
    existing = existing_as_sized(offer.project)
    needs_reinstallation = existing.needs_reinstallation
    moves_disks = facts.has_nodes and _changes_storage(existing.topology, offer.design.configuration.topology)
    work = _work_lines(offer)
    return replace(
        facts,
        guests=Guests(offer.assessment.demand.guests - containers, containers),
        services=_services_in(line for line in work if line.counted),
        optional_services=_services_in(line for line in work if not line.counted),
        has_unnamed_work=any(map(_is_unnamed_work, work)),
        needs_migration=has_new_site or not facts.keeps_servers or needs_reinstallation or moves_disks,
        reinstalled_servers=facts.reused_servers if needs_reinstallation else 0,
    )


def _changes_storage(today: Topology | None, offered: Topology | None) -> bool:
    if today is None or offered is None or Topology.FLEET in (today, offered):
        return False
    return storage_family(today) != storage_family(offered)


def _work_lines(offer: Offer) -> list[OfferLine]:
    headings = ONE_OFF_COST_HEADINGS["services"]
    return [line for line in offer.lines if line.priced and line.per == "once" and line.group in headings]


def _services_in(lines: Iterable[OfferLine]) -> frozenset[Service]:
    names = [f"{line.key} {line.text}" for line in lines]
    return frozenset(service for service, words in _SERVICE_WORDS.items() if any(map(words.search, names)))


def _is_unnamed_work(line: OfferLine) -> bool:
    """Return whether an item, such as “Professional services”, may or may not include installation and migration."""
    is_known = _services_in([line]) or _PREPARATION_WORDS.search(f"{line.key} {line.text}")
    return line.counted and line.group == "services" and not is_known


def sells_migration(offer: Offer) -> bool:
    """Return whether the total includes a migration service, proposed or typed."""
    return "migration" in _services_in(line for line in _work_lines(offer) if line.counted)
