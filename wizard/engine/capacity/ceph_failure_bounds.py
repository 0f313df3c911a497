"""Exact upper bounds on the data that any placement of copies over hosts and sites can hold.

A cluster is a tuple of sites, a site a tuple of hosts, a host a tuple of OSD sizes in bytes. A pool without copies
per site sees all hosts as one site.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from fractions import Fraction
from itertools import chain
from math import lcm

HostOsds = tuple[int, ...]
SiteOsds = tuple[HostOsds, ...]


@dataclass(frozen=True, slots=True)
class CopyPlacement:
    """Redundancy of a pool: ``copies`` per block, ``per_site`` of them in each site, ``data`` data chunks."""

    copies: int
    per_site: int
    data: int = 1

    @property
    def site_count(self) -> int:
        """Number of sites that hold copies of one block."""
        return self.copies // self.per_site


def all_hosts(sites: Sequence[SiteOsds]) -> list[HostOsds]:
    """Return the hosts of all sites."""
    return list(chain.from_iterable(sites))


def all_osds(sites: Sequence[SiteOsds]) -> list[int]:
    """Return the sizes of the OSDs of all sites [bytes]."""
    return list(chain.from_iterable(all_hosts(sites)))


def exact_capacity_bound(capacities: Iterable[int | Fraction], copies: int) -> Fraction:
    """Return the largest D such that sum(min(c, D)) reaches copies × D, with one copy per failure domain."""
    denominator = lcm(*range(1, copies + 1))  # with a common denominator only the minimum is divided
    numerators = (rest * (denominator // copies_left) for rest, copies_left in bound_terms(capacities, copies))
    return Fraction(min(numerators, default=0), denominator)


def bound_terms(capacities: Iterable[int | Fraction], copies: int) -> list[tuple[int | Fraction, int]]:
    """Return (remaining capacity, remaining copies) for each number of largest domains excluded.

    The smallest quotient is the bound. The list is empty if there are fewer domains than copies.
    """
    ordered = sorted(capacities, reverse=True)
    if len(ordered) < copies:
        return []
    rest: int | Fraction = sum(ordered)
    terms = []
    for excluded in range(copies):
        terms.append((rest, copies - excluded))
        rest -= ordered[excluded]
    return terms


def cluster_capacity_bound(sites: Sequence[SiteOsds], placement: CopyPlacement) -> Fraction:
    """Return the most client data that any placement could hold [bytes, exact]."""
    return _bound_from_host_totals(_host_totals(sites), placement)


def _bound_from_host_totals(totals: Sequence[Sequence[int]], placement: CopyPlacement) -> Fraction:
    site_bounds = [exact_capacity_bound(hosts, placement.per_site) for hosts in totals]
    if placement.site_count == 1 and len(site_bounds) == 1:
        return placement.data * site_bounds[0]
    return placement.data * exact_capacity_bound(site_bounds, placement.site_count)


def _host_totals(sites: Sequence[SiteOsds]) -> list[list[int]]:
    """Return the size of each host, by site [bytes]."""
    return [list(map(sum, site)) for site in sites]


def recoverable_host_losses(hosts: int, copies: int, failures: int) -> int:
    """Return how many planned host failures a site can recover from while keeping a host per copy."""
    return max(0, min(failures, hosts - copies))


def bound_after_host_loss(sites: Sequence[SiteOsds], placement: CopyPlacement, failures: int) -> Fraction | None:
    """Return the bound after the worst recoverable host loss in one site; None if no site has a spare host.

    Within a site, losing the largest hosts is always the worst case.
    """
    totals = _host_totals(sites)
    worst: Fraction | None = None
    for site_index, hosts in enumerate(totals):
        lost = recoverable_host_losses(len(hosts), placement.per_site, failures)
        if not lost:
            continue
        remaining = list(totals)
        remaining[site_index] = sorted(hosts)[:-lost]
        bound = _bound_from_host_totals(remaining, placement)
        worst = bound if worst is None else min(worst, bound)
    return worst


def bound_after_osd_loss(sites: Sequence[SiteOsds], placement: CopyPlacement) -> Fraction:
    """Return the bound after the worst single OSD loss: the largest OSD of the most affected host.

    Losing a host's only OSD loses the host. If no other host can take its copies, nothing is rebuilt and no other OSD
    fills up.
    """
    totals = _host_totals(sites)
    worst: Fraction | None = None
    for site_index, site in enumerate(sites):
        seen: set[tuple[int, int]] = set()
        for index, host in enumerate(site):
            host_bytes = sum(host)
            largest_osd = max(host)
            if (host_bytes, largest_osd) in seen:  # such a host gives the same bound
                continue
            seen.add((host_bytes, largest_osd))
            hosts = list(totals[site_index])
            if len(host) > 1 or recoverable_host_losses(len(site), placement.per_site, 1):
                hosts[index] = host_bytes - largest_osd
            remaining = list(totals)
            remaining[site_index] = hosts
            bound = _bound_from_host_totals(remaining, placement)
            worst = bound if worst is None else min(worst, bound)
    return Fraction(0) if worst is None else worst
