"""The digests that 0.10.0 and 0.11.0 stored with a seller's introduction: the figures of their key facts.

This selection of figures is frozen, whatever page 1 says today. No new introduction uses it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from fractions import Fraction

from wizard.documents.drawings.system.words import describe_usable_size
from wizard.documents.offer.phrases.loss_words import (
    describe_local_loss,
    describe_uncovered_vms,
    omits_vms_of_covered_sites,
    takes_over_main_site_only,
)
from wizard.documents.offer.phrases.site_names import at_any_cluster, short_site_name
from wizard.documents.offer.phrases.storage_summary import describe_pools, describe_unknown_storage
from wizard.documents.offer.summary.introduction_basis import plain_basis
from wizard.documents.offer.summary.opening import (
    describe_contract_end,
    describe_lifetime,
    describe_other_vms,
    needs_thin_provisioning,
)
from wizard.documents.offer.summary.proposal import describe_proposal
from wizard.documents.offer.technical.existing_servers import describe_decision, describe_support_end
from wizard.model.inputs.part_requirements import digest_of
from wizard.model.labels.names import lost_time
from wizard.model.results.backup_coverage import describe_vms_without_backup
from wizard.model.results.deal_facts import DealFacts, FailureGroup
from wizard.model.results.pools import stated_pools
from wizard.model.results.site_loss import SiteFailover, describe_either_room
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text

_Fact = tuple[str, list[object]]
"""A kind of answer, with its numbers and the phrases that hold further ones."""


def earlier_basis(offer: Offer, text: str) -> dict[str, str]:
    """Return what those releases would store for an introduction to this offer."""
    design = offer.design
    facts = offer_facts(offer)
    solution = [
        _figures(describe_proposal(offer)),
        [cluster.topology for cluster in design.configuration.clusters],
        [bool(design.retained_nodes), offer.project.existing.hypervisor],
        _figures(describe_contract_end(offer)),
    ]
    basis = {**plain_basis(offer, facts, text), "solution": digest_of(solution)}
    if not facts.has_nodes:
        return basis
    by_subject = {
        "vms": _guest_facts(offer, facts),
        "capacity": _capacity_facts(offer, facts),
        "existing": _existing_facts(offer, facts),
    }
    if facts.is_sound:
        by_subject |= {"node": _node_facts(facts), "site": _site_facts(facts)}
    for subject, found in by_subject.items():
        if figures := [[kind, _figures(values)] for kind, values in found]:
            basis[subject] = digest_of(figures)
    return basis


def _figures(values: Iterable[object]) -> list[str]:
    """Return some numbers, names and dates, and those within phrases, in an order that no wording decides."""
    figures = []
    for value in values:
        if isinstance(value, Text):
            figures += _figures(inner for _, inner in value.values)
        elif isinstance(value, date):
            figures.append(f"{value:%Y-%m}")
        else:
            figures.append(str(value))
    return sorted(figures)


def _loss(minutes: Fraction | int | None) -> list[object]:
    return [lost_time(minutes)] if minutes else []


def _guest_facts(offer: Offer, facts: DealFacts) -> Iterator[_Fact]:
    if not facts.guests.total:
        return
    values: list[object] = list(describe_other_vms(offer))
    states_place = not (values or offer.has_assumed_sizes)
    if states_place and facts.site_count > 1:
        values.append(facts.site_count)
    elif states_place and facts.layout == "clusters":
        values.append(sum(site.cluster.count for site in facts.sites))
    yield "count", [facts.guests.total, *values]


def _capacity_facts(offer: Offer, facts: DealFacts) -> Iterator[_Fact]:
    storage = offer.design.main.design.storage
    if storage.specified and storage.usable_bytes:
        pools = stated_pools(storage)
        size = describe_usable_size(sum(pool.usable_bytes for pool in pools), has_vms=bool(storage.needed_bytes))
        details: list[object] = list(describe_lifetime(offer, facts))
        if len(pools) > 1 or (storage.existing and storage.usable_bytes < storage.needed_bytes):
            details.append(describe_pools(storage))
        elif storage.existing:
            details.append(storage.needed_bytes)
        if details:
            yield "qualified", [size, *details]
        else:
            yield "plain", [size, *filter(None, [storage.raw_bytes])]
    if (unknown := describe_unknown_storage(offer.design)) is not None:
        yield "unknown", [unknown]


def _node_facts(facts: DealFacts) -> Iterator[_Fact]:
    if facts.shortfall is not None:
        yield "short", [facts.shortfall]
        return
    for group in facts.server_failures:
        if group.failure.has_reserve:
            kind, values = _restart_fact(facts, group)
        else:
            kind = "repair"
            values = _loss(max(site.server_failure.lost_minutes or 0 for site in group.sites))
        if len(facts.server_failures) > 1:
            values.append(at_any_cluster(group.clusters))
        yield kind, values


def _restart_fact(facts: DealFacts, group: FailureGroup) -> _Fact:
    failure = group.failure
    values = _loss(failure.lost_minutes)
    if (local_loss := describe_local_loss(facts)) is not None:
        values = [local_loss]
    if failure.is_manual:
        return "manual", values
    if failure.outage_minutes is not None:
        values.append(approximate_duration(failure.outage_minutes))
    if facts.tolerated_failures > 1 and not failure.spans_sites:
        values.append(facts.tolerated_failures)
    return "critical" if group.vms_without_ha else "restart", values


def _site_facts(facts: DealFacts) -> Iterator[_Fact]:
    yield from (_failover_fact(facts, failover) for failover in facts.failovers)
    if not facts.failovers:
        yield from _backup_facts(facts)
    left_out = facts.backup.vms_left_out
    if (without_backup := describe_vms_without_backup(left_out)) is not None:
        yield "partial-backup", [left_out, without_backup]


def _failover_fact(facts: DealFacts, failover: SiteFailover) -> _Fact:
    loss = _loss(failover.rpo_minutes)
    if failover.rooms:
        return "rooms", [describe_either_room(tuple(map(short_site_name, failover.rooms))), *loss]
    if failover.is_automatic:
        return "automatic", loss
    uncovered = list(describe_uncovered_vms(facts))
    if takes_over_main_site_only(facts) and not omits_vms_of_covered_sites(facts):
        del uncovered[:1]
    return "manual", [approximate_duration(failover.rto_minutes), *loss, *uncovered]


def _backup_facts(facts: DealFacts) -> Iterator[_Fact]:
    backup = facts.backup
    if backup.kind == "customer":
        yield "own-backup", []
    elif backup.kind == "none":
        yield "no-backup", []
    if backup.slow_link is not None:
        yield "slow-link", [backup.slow_link.needed_mbps, backup.slow_link.stated_mbps]
        if backup.slow_link.carries != "branches":
            return
    loss = facts.worst_site_loss
    if loss is None:
        return
    if loss.outcome == "restore" and loss.lost_minutes is not None:
        yield "offsite", _loss(loss.lost_minutes)
    elif loss.outcome == "backups-lost":
        yield "one-site" if facts.has_several_locations else "no-copy", []


def _existing_facts(offer: Offer, facts: DealFacts) -> Iterator[_Fact]:
    if facts.reused_servers:
        yield "servers", [*describe_decision(offer), *describe_support_end(offer)]
    if missing := offer.design.array_expansion_bytes:
        yield "expansion", [missing]
    elif needs_thin_provisioning(offer.design):
        yield "thin", []
