"""Exact upper bounds on the data that any placement of copies over hosts and sites can hold.

A cluster is a tuple of sites, a site a tuple of hosts, a host a tuple of OSD sizes in bytes. A pool without copies
per site sees all hosts as one site.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from fractions import Fraction
from math import lcm

Host = tuple[int, ...]
Site = tuple[Host, ...]


@dataclass(frozen=True, slots=True)
class Placement:
    """Redundancy of a pool: ``copies`` per block, ``per_site`` of them in each site, ``data`` data chunks."""

    copies: int
    per_site: int
    data: int = 1

    @property
    def sites(self) -> int:
        """Number of sites that hold copies of one block."""
        return self.copies // self.per_site


def exact_bound(capacities: Iterable[int | Fraction], copies: int) -> Fraction:
    """Return the largest D such that sum(min(c, D)) reaches copies × D, with one copy per failure domain."""
    common = lcm(*range(1, copies + 1))  # with a common denominator only the minimum is divided
    return Fraction(min((rest * (common // left) for rest, left in terms(capacities, copies)), default=0), common)


def terms(capacities: Iterable[int | Fraction], copies: int) -> list[tuple[int | Fraction, int]]:
    """Return (remaining capacity, remaining copies) for each number of largest domains excluded.

    The smallest quotient is the bound. The list is empty if there are fewer domains than copies.
    """
    ordered = sorted(capacities, reverse=True)
    if len(ordered) < copies:
        return []
    rest: int | Fraction = sum(ordered)
    result = []
    for taken in range(copies):
        result.append((rest, copies - taken))
        rest -= ordered[taken]
    return result


def cluster_bound(sites: Sequence[Site], placement: Placement) -> Fraction:
    """Return the most client data that any placement could hold [bytes, exact]."""
    return _of_totals(_totals(sites), placement)


def _of_totals(totals: Sequence[Sequence[int]], placement: Placement) -> Fraction:
    inside = [exact_bound(hosts, placement.per_site) for hosts in totals]
    return placement.data * (inside[0] if placement.sites == len(inside) == 1 else exact_bound(inside, placement.sites))


def _totals(sites: Sequence[Site]) -> list[list[int]]:
    return [[sum(host) for host in site] for site in sites]


def healing_losses(hosts: int, kept: int, failures: int) -> int:
    """Return how many planned host failures a site can recover from while keeping a host per copy."""
    return max(0, min(failures, hosts - kept))


def after_host_loss(sites: Sequence[Site], placement: Placement, failures: int) -> Fraction | None:
    """Return the bound after the worst recoverable host loss in one site; None if no site has a spare host.

    Within a site, losing the largest hosts is always the worst case.
    """
    totals = _totals(sites)
    worst: Fraction | None = None
    for number, hosts in enumerate(totals):
        lost = healing_losses(len(hosts), placement.per_site, failures)
        if not lost:
            continue
        left = [*totals[:number], sorted(hosts)[:-lost], *totals[number + 1 :]]
        bound = _of_totals(left, placement)
        worst = bound if worst is None else min(worst, bound)
    return worst


def after_osd_loss(sites: Sequence[Site], placement: Placement) -> Fraction:
    """Return the bound after the worst single OSD loss: the largest OSD of the most affected host.

    Losing a host's only OSD loses the host. If no other host can take its copies, nothing is rebuilt and no other OSD
    fills up.
    """
    totals = _totals(sites)
    worst: Fraction | None = None
    for number, site in enumerate(sites):
        seen: set[tuple[int, int]] = set()
        for index, host in enumerate(site):
            if (kind := (sum(host), max(host))) in seen:
                continue
            seen.add(kind)
            hosts = list(totals[number])
            if len(host) > 1 or healing_losses(len(site), placement.per_site, 1):
                hosts[index] = sum(host) - max(host)
            bound = _of_totals([*totals[:number], hosts, *totals[number + 1 :]], placement)
            worst = bound if worst is None else min(worst, bound)
    return Fraction(0) if worst is None else worst
