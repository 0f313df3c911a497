"""Site pairs of a cluster that spans sites, and their links, including the tie-breaker's location."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction
from itertools import combinations

from wizard.engine.requirements.context import Context
from wizard.engine.topologies.quorum import has_qdevice_vote
from wizard.model.inputs.project import Site, SiteLink
from wizard.model.parts.configuration import Configuration
from wizard.model.results.location import OFF_SITE, THIRD_SITE


@dataclass(frozen=True, slots=True)
class SitePair:
    """Two sites and the link specified between them, if any."""

    first: Site
    second: Site
    link: SiteLink | None

    @property
    def rtt_ms(self) -> Fraction | None:
        """Round-trip time [ms], if specified."""
        return None if self.link is None else self.link.rtt_ms


def all_site_pairs(context: Context) -> tuple[SitePair, ...]:
    """Return all pairs among the data sites and the tie-breaker's site; Corosync needs low latency on each."""
    sites = list(context.answers.sites)
    witness = tie_breaker_site(context)
    if witness is not None:
        sites.append(witness)
    return _attach_links(combinations(sites, 2), context)


def _attach_links(site_pairs: Iterable[tuple[Site, Site]], context: Context) -> tuple[SitePair, ...]:
    """Attach its link to each pair of sites, preferring the first link with a known round-trip time."""
    links_by_ends: dict[frozenset[str], SiteLink] = {}
    for link in context.answers.links:
        ends = frozenset(link.between)
        earlier = links_by_ends.setdefault(ends, link)
        if earlier.rtt_ms is None and link.rtt_ms is not None:
            links_by_ends[ends] = link
    pairs = []
    for first, second in site_pairs:
        ends = frozenset((first.name, second.name))
        pairs.append(SitePair(first, second, links_by_ends.get(ends)))
    return tuple(pairs)


def _pairs_with(witness: Site, context: Context) -> tuple[SitePair, ...]:
    return _attach_links(((site, witness) for site in context.answers.sites), context)


def tie_breaker_site(context: Context) -> Site | None:
    """Return the third location nearest to both sites; one with unknown round-trip times ranks last."""

    def latency_key(witness: Site) -> tuple[bool, Fraction]:
        times = [pair.rtt_ms for pair in _pairs_with(witness, context)]
        known = [time for time in times if time is not None]
        has_unknown = len(known) < len(times)
        return has_unknown, max(known, default=Fraction(0))

    return min(context.answers.witnesses, key=latency_key, default=None)


def data_site_pairs(context: Context) -> tuple[SitePair, ...]:
    """Return the pairs of sites with guests."""
    return _attach_links(combinations(context.answers.sites, 2), context)


def longest_round_trip(context: Context) -> Fraction:
    """Return the longest specified round-trip time between the sites with guests; 0 if there is none [ms]."""
    return max((pair.rtt_ms for pair in data_site_pairs(context) if pair.rtt_ms is not None), default=Fraction(0))


def witness_site_pairs(context: Context) -> tuple[SitePair, ...]:
    """Return the pairs of each data site with the tie-breaker's site."""
    witness = tie_breaker_site(context)
    return () if witness is None else _pairs_with(witness, context)


def link_gbps(first: str, second: str, context: Context) -> Fraction | None:
    """Return the bandwidth between two sites [Gbit/s], if it is specified."""
    links = (link for link in context.answers.links if set(link.between) == {first, second})
    return next((link.gbps for link in links if link.gbps is not None), None)


def slowest_site_gbps(context: Context) -> Fraction | None:
    """Return the lowest specified bandwidth between the sites with guests [Gbit/s]."""
    names = {site.name for site in context.answers.sites}
    linked = dict.fromkeys(link.between for link in context.answers.links if set(link.between) <= names)
    speeds = [link_gbps(first, second, context) for first, second in linked]
    return min((gbps for gbps in speeds if gbps), default=None)


def witness_location(context: Context) -> str:
    """Return the location of a tie-breaker."""
    site = tie_breaker_site(context)
    if site is None or not site.name:
        return THIRD_SITE
    return site.name


def qdevice_location(configuration: Configuration, context: Context) -> str | None:
    """Return the location of the QDevice: the main one, unless another site must have it."""
    answers = context.answers
    may_share_machine = answers.backup.qdevice or answers.qdevice_on_storage
    shares_machine = may_share_machine and configuration.quorum_host is None
    if answers.witnesses and not shares_machine:
        return witness_location(context)
    if any(cluster.rooms > 1 for cluster in configuration.clusters):
        return witness_location(context)
    # The standby cluster is needed when the main site is lost, so its witness must not be lost with that site.
    if answers.standby is not None and not shares_machine:
        standby_clusters = (cluster for cluster in configuration.clusters if cluster.site == answers.standby.name)
        if any(map(has_qdevice_vote, standby_clusters)):
            return answers.standby.name
    return backup_location(0, context)


def backup_location(index: int, context: Context) -> str | None:
    """Return the first or second location of the backup servers; None for a main site that has no name."""
    sites = context.answers.backup_sites
    return sites[index] if index < len(sites) else OFF_SITE


def is_tie_breaker_distant(context: Context) -> bool:
    """Return whether the tie-breaker's site is known to be too distant for a cluster node."""
    limit = context.rules("cluster.latency_supported_ms")
    return any(pair.rtt_ms is not None and pair.rtt_ms > limit for pair in witness_site_pairs(context))
