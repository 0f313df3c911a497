"""Statistical prediction of the capacity of CRUSH with the upmap balancer until the first OSD is full.

CRUSH draws hosts by weight without replacement, then one OSD in each. The number of placement groups on an OSD
therefore scatters around an expected value, and the upmap balancer moves placement groups from OSDs above their share
of the weight to OSDs below it. If every OSD of a host is above its share (a relatively small host or site, or copies
that have no other host to go to), nothing can be moved within that host and the scatter remains. The prediction models
both steps with the mean and the expected extreme of the scatter, so it does not depend on how the hosts happen to be
numbered.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from itertools import chain
from math import exp, sqrt
from statistics import NormalDist

from wizard.engine.capacity.ceph_failure_bounds import CopyPlacement, SiteOsds
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_div

_NORMAL = NormalDist()


@dataclass(frozen=True, slots=True)
class CrushHost:
    """A host's weight in the CRUSH map and the sizes of its OSDs that are ``in`` [bytes]."""

    weight: int
    osds: tuple[int, ...]

    @property
    def size(self) -> int:
        """Total size of the OSDs that are ``in`` [bytes]."""
        return sum(self.osds)


@dataclass(frozen=True, slots=True)
class _OsdClass:
    """Equal OSDs in equal hosts, with their target, drawn and balanced placement group counts."""

    size: int
    osd_count: int
    target_pgs: float
    drawn_pgs: float
    balanced_pgs: float
    stuck_share: float
    """Share of an OSD's placement groups that cannot move, because hosts with room already hold a copy."""
    total_pgs: float

    def fullest_osd_pgs(self, deviations: float) -> float:
        """Return the placement group count of the fullest OSD, ``deviations`` above the mean."""
        scatter = deviations * _binomial_deviation(self.drawn_pgs, self.total_pgs)
        excess = self.drawn_pgs - self.target_pgs
        if excess <= 0:
            balancer_limit = max(self.target_pgs, self.balanced_pgs) + 1
            return min(self.balanced_pgs + scatter, balancer_limit)
        after_moves = self.balanced_pgs + min(1, scatter)
        unmovable = self.stuck_share * (self.balanced_pgs + min(scatter, excess + 1))
        return max(after_moves, unmovable)


def _binomial_deviation(mean: float, draws: float) -> float:
    """Return the standard deviation of a count that has this mean in so many independent draws."""
    return sqrt(max(0.0, mean * (1 - mean / draws)))


def placement_group_count(osds: int, copies: int, rules: Rulebook) -> int:
    """Return a pool's placement group count: a power of two that gives each OSD at least its target.

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> placement_group_count(12, 3, bundled_rulebook()), placement_group_count(768, 3, bundled_rulebook())
    (1024, 32768)
    """
    wanted = ceil_div(osds * rules.whole("ceph.crush.placement_groups_per_osd"), copies)
    next_power_of_two = 1 << max(0, wanted - 1).bit_length()
    return max(rules.whole("ceph.crush.placement_groups"), next_power_of_two)


def inclusion_probabilities(weights: Sequence[float], draws: int, max_states: int) -> list[float]:
    """Return for each host the probability that it is among ``draws`` hosts drawn without replacement by weight.

    Parameters
    ----------
    weights
        Weight of each host, shape (hosts,) [any unit].
    draws
        Hosts drawn [count].
    max_states
        Maximum number of states for the exact calculation; above it the draws are approximated by independent ones with
        the same expectation.

    Notes
    -----
    Weil et al., "CRUSH: Controlled, Scalable, Decentralized Placement of Replicated Data", SC 2006; straw2 buckets.

    Examples
    --------
    A host of 20 beside three of 10 holds one of three copies nine times in ten:

    >>> [round(share, 3) for share in inclusion_probabilities([10, 10, 10, 20], 3, 1000)]
    [0.7, 0.7, 0.7, 0.9]
    """
    positive = [weight for weight in weights if weight > 0]
    if len(positive) <= draws:
        return [1.0 if weight > 0 else 0.0 for weight in weights]
    kinds = sorted(Counter(positive).items())  # each weight with its number of hosts
    # A state of the exact calculation says how many hosts of each weight have been drawn.
    states = 1
    for _, hosts in kinds:
        states *= min(hosts, draws) + 1
    by_weight = _exact_inclusion(kinds, draws) if states <= max_states else _approximate_inclusion(kinds, draws)
    return [by_weight[weight] if weight > 0 else 0.0 for weight in weights]


def _exact_inclusion(kinds: list[tuple[float, int]], draws: int) -> dict[float, float]:
    """Return exact inclusion probabilities, tracking how many hosts of each weight have been drawn."""
    total = sum(weight * hosts for weight, hosts in kinds)
    states: dict[tuple[int, ...], float] = {(0,) * len(kinds): 1.0}
    for _ in range(draws):
        next_states: dict[tuple[int, ...], float] = {}
        for taken, probability in states.items():
            remaining_weight = total - sum(weight * used for (weight, _), used in zip(kinds, taken, strict=True))
            for index, (weight, hosts) in enumerate(kinds):
                if taken[index] < hosts:
                    after = (*taken[:index], taken[index] + 1, *taken[index + 1 :])
                    step = probability * weight * (hosts - taken[index]) / remaining_weight
                    next_states[after] = next_states.get(after, 0.0) + step
        states = next_states
    drawn = [0.0] * len(kinds)
    for taken, probability in states.items():
        for index, used in enumerate(taken):
            drawn[index] += probability * used
    return {weight: drawn[index] / hosts for index, (weight, hosts) in enumerate(kinds)}


def _approximate_inclusion(kinds: list[tuple[float, int]], draws: int) -> dict[float, float]:
    """Approximate inclusion by independent draws, at the rate that gives ``draws`` hosts on average."""

    def expected_hosts(rate: float) -> float:
        return sum(hosts * (1 - exp(-weight * rate)) for weight, hosts in kinds)

    low = 0.0
    high = 1.0 / min(weight for weight, _ in kinds)
    while expected_hosts(high) < draws:
        high *= 2
    # Bisect until no float lies between the two ends.
    middle = (low + high) / 2
    while low < middle < high:
        if expected_hosts(middle) < draws:
            low = middle
        else:
            high = middle
        middle = (low + high) / 2
    return {weight: 1 - exp(-weight * high) for weight, _ in kinds}


def expected_crush_capacity(sites: Sequence[SiteOsds], placement: CopyPlacement, rules: Rulebook) -> Fraction:
    """Return the mean capacity of plain CRUSH, ignoring scatter [bytes].

    Parameters
    ----------
    sites
        OSD sizes by site and host [bytes].
    placement
        Copies in total and per site.
    rules
        Rulebook.

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> hosts = (((10,), (20,), (30,)),)
    >>> round(float(expected_crush_capacity(hosts, CopyPlacement(2, 2), bundled_rulebook())), 2)
    24.0
    """
    minimum: float | None = None
    for site in sites:
        sizes = [float(sum(host)) for host in site]
        if len(sizes) < placement.per_site:
            return Fraction(0)
        shares = inclusion_probabilities(sizes, placement.per_site, rules.whole("ceph.crush.exact_states"))
        site_capacity = min(size / share for size, share in zip(sizes, shares, strict=True) if share)
        minimum = site_capacity if minimum is None else min(minimum, site_capacity)
    if minimum is None or len(sites) < placement.site_count:
        return Fraction(0)
    return placement.data * Fraction(minimum)


def predict_balanced_capacity(
    sites: Sequence[Sequence[CrushHost]], placement: CopyPlacement, erasure: bool, rules: Rulebook
) -> Fraction:
    """Return the client data that CRUSH and the upmap balancer hold before the first OSD is full [bytes].

    Parameters
    ----------
    sites
        Hosts by site; lost OSDs are excluded from :attr:`CrushHost.osds` but not from :attr:`CrushHost.weight`.
    placement
        Copies in total and per site.
    erasure
        Whether the pool is erasure-coded, in which case CRUSH retries a host with lost OSDs before choosing another.
    rules
        Rulebook.

    Returns
    -------
    Fraction
        Zero if no OSD remains. With fewer hosts than copies, the capacity with the copies that can be placed.

    Notes
    -----
    Weil et al., "CRUSH", SC 2006; Ceph OSDMap::calc_pg_upmaps. Compared with placements of Ceph 19.2.3 over many host
    numberings, the result is within 1 % of the mean for equal hosts and within a few per cent otherwise; two numberings
    of the same unequal hosts differ by more than that.

    Examples
    --------
    A host twice as large as the other two: the bound is 4, of which about nine tenths are reached.

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> hosts = tuple(CrushHost(4 * osds, (4,) * osds) for osds in (4, 4, 8))
    >>> round(float(predict_balanced_capacity((hosts,), CopyPlacement(3, 3), False, bundled_rulebook())) / 16, 2)
    0.93
    """
    hosts = list(chain.from_iterable(sites))
    osd_count = sum(len(host.osds) for host in hosts)
    if not osd_count:
        return Fraction(0)
    pgs = placement_group_count(osd_count, placement.copies, rules)
    pgs_per_byte = pgs * placement.copies / sum(host.size for host in hosts)
    site_weights = []
    for site in sites:
        site_weights.append(float(sum(host.size for host in site)))
    site_shares = inclusion_probabilities(site_weights, placement.site_count, rules.whole("ceph.crush.exact_states"))
    osd_classes: list[_OsdClass] = []
    for site, share in zip(sites, site_shares, strict=True):
        osd_classes += _site_osd_classes(tuple(site), placement.per_site, erasure, pgs * share, pgs_per_byte, rules)
    # The pool is full as soon as the fullest OSD of any class is.
    capacities = []
    for osd_class in osd_classes:
        if osd_class.drawn_pgs:
            deviations = _expected_max_deviations(osd_class.osd_count, rules)
            capacities.append(osd_class.size * pgs / osd_class.fullest_osd_pgs(deviations))
    capacity_bytes = min(capacities)
    return placement.data * Fraction(capacity_bytes)


def _expected_max_deviations(samples: int, rules: Rulebook) -> float:
    """Return how many deviations the largest of ``samples`` normal draws lies above the mean, after Blom."""
    offset = float(rules("ceph.crush.blom"))
    return max(0.0, _NORMAL.inv_cdf((samples - offset) / (samples + 1 - 2 * offset)))


def _site_osd_classes(
    site: tuple[CrushHost, ...], draws: int, erasure: bool, pgs: float, pgs_per_byte: float, rules: Rulebook
) -> Iterator[_OsdClass]:
    """Yield a site's OSD classes, by size and kind of host, with their placement groups after balancing."""
    tries = rules.whole("ceph.crush.leaf_tries") if erasure else 1
    weights = [_effective_weight(host, tries) for host in site]
    probabilities = inclusion_probabilities(weights, draws, rules.whole("ceph.crush.exact_states"))
    drawn = [pgs * probability for probability in probabilities]
    targets = [host.size * pgs_per_byte for host in site]
    balanced, stuck_share = _simulate_upmap(site, drawn, targets, pgs, float(rules("ceph.crush.tolerance")))
    equal_hosts = Counter(zip(site, drawn, balanced, strict=True))
    osd_counts: Counter[tuple[int, float, float]] = Counter()
    for (host, host_drawn, host_balanced), host_count in equal_hosts.items():
        for size, osds_per_host in Counter(host.osds).items():
            share_of_host = size / host.size
            osd_counts[size, host_drawn * share_of_host, host_balanced * share_of_host] += host_count * osds_per_host
    for (size, drawn_pgs, balanced_pgs), osd_count in osd_counts.items():
        yield _OsdClass(
            size=size,
            osd_count=osd_count,
            target_pgs=size * pgs_per_byte,
            drawn_pgs=drawn_pgs,
            balanced_pgs=balanced_pgs,
            stuck_share=stuck_share,
            total_pgs=pgs,
        )


def _effective_weight(host: CrushHost, tries: int) -> float:
    """Return a host's weight times the probability that one of ``tries`` draws in it finds an OSD that is ``in``."""
    if not host.weight:
        return 0.0
    lost_share = 1 - host.size / host.weight
    return host.weight * (1 - lost_share**tries)


def _simulate_upmap(
    site: tuple[CrushHost, ...], drawn: list[float], targets: list[float], pgs: float, tolerance: float
) -> tuple[list[float], float]:
    """Move placement groups from OSDs above their share to those below, at most one copy per host.

    Return the resulting count per host, and the share of a full OSD's groups that could not move. If a host cannot take
    its share because it would need two copies of a group, the rest stays in place.
    """
    deficits = []
    excesses = []
    deficit_cache = {}
    for host, mean, target in zip(site, drawn, targets, strict=True):
        key = (host, mean)
        if key not in deficit_cache:
            deficit_cache[key] = _expected_deficit(host, mean, target, pgs)
        deficit = deficit_cache[key]
        groups_without_copy = max(0.0, pgs - mean)
        deficits.append(min(deficit, groups_without_copy))
        excesses.append(deficit + mean - target)
    moved = min(sum(deficits), sum(excesses))
    if moved <= 0:
        return drawn, 1.0
    filled_share = moved / sum(deficits)
    emptied_share = moved / sum(excesses)
    balanced = [
        mean + filled_share * deficit - emptied_share * excess
        for mean, deficit, excess in zip(drawn, deficits, excesses, strict=True)
    ]
    if emptied_share < 1 - tolerance:
        return balanced, 1.0
    # A group cannot move to a host with room if that host already holds one of its copies.
    held_shares = [after / pgs for mean, target, after in zip(drawn, targets, balanced, strict=True) if mean < target]
    return balanced, max(held_shares, default=0.0)


def _expected_deficit(host: CrushHost, mean: float, host_target: float, pgs: float) -> float:
    """Return the expected placement group deficit of a host's OSDs, each scattering around its mean."""
    deficit = 0.0
    for osd, number in Counter(host.osds).items():
        expectation = mean * osd / host.size
        target = host_target * osd / host.size
        deviation = _binomial_deviation(expectation, pgs)
        if not deviation:
            deficit += number * max(0.0, target - expectation)
            continue
        # The mean shortfall of a normal distribution below the target, which lies ``distance`` deviations above it.
        distance = (target - expectation) / deviation
        deficit += number * deviation * (_NORMAL.pdf(distance) + distance * _NORMAL.cdf(distance))
    return deficit
