"""Site pairs of a stretch cluster and their links, including the tie-breaker's location."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction
from itertools import combinations

from wizard.engine.demand.context import Context
from wizard.model.project import Site, SiteLink


@dataclass(frozen=True, slots=True)
class Pair:
    """Two sites and the link specified between them, if any."""

    one: Site
    other: Site
    link: SiteLink | None

    @property
    def rtt(self) -> Fraction | None:
        """Round-trip time [ms], if specified."""
        return None if self.link is None else self.link.rtt_ms


def pairs(context: Context) -> tuple[Pair, ...]:
    """Return all pairs among the data sites and the tie-breaker's site; Corosync needs low latency on each."""
    witness = tie_breaker_site(context)
    places = (*context.answers.sites, *(() if witness is None else (witness,)))
    return _pairs(combinations(places, 2), context)


def _pairs(places: Iterable[tuple[Site, Site]], context: Context) -> tuple[Pair, ...]:
    """Attach its link to each pair of sites, preferring the first link with a known round-trip time."""
    stated: dict[frozenset[str], SiteLink] = {}
    for link in context.answers.links:
        before = stated.setdefault(frozenset(link.between), link)
        if before.rtt_ms is None and link.rtt_ms is not None:
            stated[frozenset(link.between)] = link
    return tuple(Pair(one, other, stated.get(frozenset((one.name, other.name)))) for one, other in places)


def tie_breaker_site(context: Context) -> Site | None:
    """Return the third location nearest to both sites; one with unknown round-trip times ranks last."""

    def distance(witness: Site) -> tuple[bool, Fraction]:
        times = [pair.rtt for pair in _pairs(((site, witness) for site in context.answers.sites), context)]
        known = [time for time in times if time is not None]
        return len(known) < len(times), max(known, default=Fraction(0))

    return min(context.answers.witnesses, key=distance, default=None)


def data_pairs(context: Context) -> tuple[Pair, ...]:
    """Return the pairs of sites with guests."""
    return _pairs(combinations(context.answers.sites, 2), context)


def witness_pairs(context: Context) -> tuple[Pair, ...]:
    """Return the pairs of each data site with the tie-breaker's site."""
    witness = tie_breaker_site(context)
    return () if witness is None else _pairs(((site, witness) for site in context.answers.sites), context)


def link_between(context: Context) -> SiteLink | None:
    """Return the link between the two data sites, preferring one with a specified bandwidth."""
    names = {site.name for site in context.answers.sites}
    stated = [link for link in context.answers.links if set(link.between) == names]
    return next(iter([*(link for link in stated if link.gbps is not None), *stated]), None)
