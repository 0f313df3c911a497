"""Add the scope of work to a new offer. A sent revision keeps the one that it stores."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.model.labels.names import join_texts
from wizard.model.results.site_facts import Guests
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import offer_facts, sells_migration
from wizard.model.sales.work_scope import VmSection, WorkScope
from wizard.model.values.text import Text
from wizard.offer.scope.service_scope import services_with_own_extent, sold_services
from wizard.offer.scope.services import count_guests, migrated_groups, offer_rules
from wizard.offer.scope.vm_table import vm_sections


def with_work_scope(offer: Offer) -> Offer:
    """Return a summed offer with its scope of work. Its project must still have the imported VMs."""
    if offer.self_assessment or offer.check_only or offer.is_renewal_only:
        return offer
    sold = sold_services(offer)
    with_own_extent = services_with_own_extent(sold)
    migrates_all = sells_migration(offer) and "migration" not in with_own_extent
    migrated = migrated_groups(offer) if migrates_all else []
    sections = vm_sections(offer, {group.site for group in migrated})
    services = tuple(service.scope() for service in sold if service.is_listed)
    terms = Text(
        "A day of service is {n:hour|hours}, within normal business hours. Work at other times, and work that is not "
        "listed here, is agreed and charged separately.",
        n=offer_rules(offer)("services.day_hours"),
    )
    summary = _summarise_vms(offer, sections, count_guests(migrated).containers)
    return replace(offer, work_scope=WorkScope(terms, services, summary, sections, with_own_extent))


def _summarise_vms(offer: Offer, sections: Sequence[VmSection], migrated_containers: int) -> Text:
    migrated = sum(section.count for section in sections if section.fate == "migrated")
    planned = sum(section.count for section in sections if section.fate == "planned")
    facts = offer_facts(offer)
    sentences = [Text("The system is sized for {n:running VM|running VMs}.", n=migrated + planned)]
    if containers := facts.guests.containers:
        guests = Guests(migrated + planned - containers, containers)
        sentences = [Text("The system is sized for {guests}.", guests=guests.describe())]
    if migrated and planned:
        moved = Guests(migrated - migrated_containers, migrated_containers)
        sentences.append(Text("The price includes the migration of {guests}.", guests=moved.describe()))
    elif planned and "migration" in facts.services:
        sentences.append(Text("The price includes migration work only as described for that service."))
    elif planned and facts.needs_migration and offer.unmarked_work:
        sentences.append(Text("Migration is not included, except for the items listed."))
    elif planned and facts.needs_migration:
        sentences.append(Text("Migration is not included."))
    if offer.has_assumed_sizes:
        sentences.append(Text("Sizes that you have not stated are our assumption."))
    return join_texts(sentences, " ")
