"""The values that a seller's own introduction was written for.

Projects store their digests, so no sentence may enter them, and a change to a list outdates every stored introduction.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from typing import Final, get_args

from wizard.documents.offer.phrases.loss_words import omits_vms_of_covered_sites
from wizard.documents.offer.summary.opening import needs_thin_provisioning
from wizard.documents.offer.technical.existing_servers import earliest_support_end
from wizard.model.inputs.part_requirements import digest_of
from wizard.model.results.deal_facts import DealFacts, Service
from wizard.model.results.estate import project_estate
from wizard.model.results.pools import stated_pools
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.sales.vm_counts import vm_counts
from wizard.model.values.units import MINUTES_PER_HOUR

FORMAT_KEY: Final = "format"
"""The introductions of 0.10.0 and 0.11.0 lack this key."""


def introduction_basis(offer: Offer, text: str) -> dict[str, str]:
    """Return the facts that a seller's introduction rests on, by subject."""
    facts = offer_facts(offer)
    values = {
        "solution": _solution_values(offer, facts),
        "vms": _guest_values(offer, facts),
        "capacity": _capacity_values(offer, facts),
        "node": _node_values(facts),
        "site": _site_values(facts),
        "existing": _existing_values(offer, facts),
        "models": _model_values(offer),
    }
    digests = {subject: digest_of([str(value) for value in found]) for subject, found in values.items()}
    return {FORMAT_KEY: "2", **plain_basis(offer, facts, text), **digests}


def plain_basis(offer: Offer, facts: DealFacts, text: str) -> dict[str, str]:
    """Return the facts that are stored without a digest. Only a text with a digit can name the total."""
    services = (f"service.{service}" for service in get_args(Service) if service in facts.services)
    basis = {"count": str(offer.assessment.demand.guests), "services": ", ".join(services)}
    if any(character.isdigit() for character in text):
        basis["total"] = f"{offer.total_net:.2f} {offer.currency}"
    return basis


def _solution_values(offer: Offer, facts: DealFacts) -> Iterator[object]:
    project = offer.project
    yield from (facts.layout, facts.servers, facts.site_count, facts.standby_servers, bool(facts.reused_servers))
    yield from (cluster.topology for cluster in offer.design.configuration.clusters)
    yield project.existing.hypervisor
    yield project_estate(project).hosts if project.existing.servers else 0
    contract_end = project.offer.costs.contract_until
    if contract_end is not None and contract_end >= offer.date:
        yield _month(contract_end)


def _model_values(offer: Offer) -> Iterator[object]:
    """Yield the first clause of each model's name. Unlike the short name, it is the same in every release."""
    parts = offer.design.configuration.parts()
    for model in offer.node_models:
        name = parts[model.part].full_name.partition(", ")[0]
        yield name.removesuffix(" class") if model.allows_equal else name


def _guest_values(offer: Offer, facts: DealFacts) -> Iterator[object]:
    counts = vm_counts(offer)
    yield from (facts.guests.total, counts.powered_off, counts.left_out)


def _capacity_values(offer: Offer, facts: DealFacts) -> Iterator[object]:
    if not facts.has_nodes:
        return
    storage = offer.design.main.design.storage
    if storage.specified:
        yield from (int(pool.usable_bytes) for pool in stated_pools(storage))
    for limit in (facts.limits.servers, facts.limits.backup):
        yield None if limit is None else _month(limit.until)


def _node_values(facts: DealFacts) -> Iterator[object]:
    yield from (facts.is_sound, facts.tolerated_failures)
    for group in facts.server_failures:
        failure = group.failure
        yield from (cluster.site for cluster in group.clusters)
        yield from (failure.has_reserve, failure.is_manual, failure.lost_minutes)
        yield from (group.shortfall is not None, bool(group.vms_without_ha))
        if failure.has_reserve:
            yield _rough_minutes(failure.outage_minutes)


def _site_values(facts: DealFacts) -> Iterator[object]:
    backup = facts.backup
    yield from (backup.kind, backup.vms_left_out, backup.slow_link is not None)
    for failover in facts.failovers:
        yield from (failover.is_automatic, *failover.rooms)
        yield from (_rough_minutes(failover.rpo_minutes), _rough_minutes(failover.rto_minutes))
    if facts.standby is not None:
        yield from (facts.standby.unprotected_guests, omits_vms_of_covered_sites(facts))
    if (loss := facts.worst_site_loss) is not None:
        yield from (loss.outcome, _rough_minutes(loss.lost_minutes))


def _existing_values(offer: Offer, facts: DealFacts) -> Iterator[object]:
    design = offer.design
    yield from (facts.reused_servers, int(design.array_expansion_bytes), needs_thin_provisioning(design))
    if not facts.reused_servers:
        return
    yield _month(earliest_support_end(design))
    for nodes in design.cluster_nodes:
        yield from (nodes.owned, int(nodes.count), int(nodes.cores), int(nodes.memory_bytes))


def _month(day: date | None) -> str | None:
    return None if day is None else f"{day:%Y-%m}"


def _rough_minutes(minutes: Fraction | int | None) -> int | None:
    """Round a long time to hours, because its minutes move with every small change of the data."""
    if minutes is None:
        return None
    if minutes < MINUTES_PER_HOUR:
        return round(minutes)
    return round(minutes / MINUTES_PER_HOUR) * MINUTES_PER_HOUR
