"""Ceph capacity: from OSDs in hosts and sites to the client data that can be stored safely."""

from collections.abc import Sequence
from fractions import Fraction
from functools import lru_cache
from typing import Any

from wizard.engine.capacity import ceph_findings, ceph_report, crush
from wizard.engine.capacity.bounds import Placement, Site, cluster_bound, exact_bound, healing_losses
from wizard.engine.capacity.ceph_terms import BALANCED, equal_cluster, heal_osd_rule, terms_of
from wizard.model.faults import InputFault
from wizard.model.layout import CephCapacity, CephLayout, ErasurePool
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text
from wizard.model.units import whole


def bound(capacities: Sequence[int], copies: int) -> int:
    """Return the most data that any placement could hold with one copy per domain.

    Parameters
    ----------
    capacities
        Capacity of each failure domain, shape (domains,) [bytes].
    copies
        Number of copies, each in a different domain [count].

    Raises
    ------
    ValueError
        If ``copies`` is below one.

    Notes
    -----
    The largest D with sum(min(c, D)) >= copies × D. Its closed form is the minimum, over the j largest domains
    excluded, of the remaining capacity divided by the remaining copies. This is Hall's condition for one copy per
    domain.

    Examples
    --------
    >>> bound([4, 4, 8], 3), bound([10, 10, 10, 20], 3), bound([4, 4, 4, 4, 40], 3), bound([4, 4], 3)
    (4, 15, 8, 0)
    """
    if copies < 1:
        raise ValueError("copies: one or more")
    return whole(exact_bound(capacities, copies))


def bound_erasure(hosts: Sequence[Sequence[int]], data: int, coding: int, chunks_per_host: int = 1) -> int:
    """Return the most data that an erasure-coded pool could hold.

    Parameters
    ----------
    hosts
        OSD sizes of each host, shape (hosts, OSDs of the host) [bytes].
    data, coding
        Chunks of a block [count].
    chunks_per_host
        Chunks per host, each on a different OSD [count]; one unless the CRUSH rule specifies otherwise.

    Examples
    --------
    Four data and two coding chunks on three hosts, two in each:

    >>> bound_erasure([[4, 4, 4, 4]] * 3, 4, 2, chunks_per_host=2)
    32
    """
    if chunks_per_host == 1:
        return whole(data * exact_bound([sum(host) for host in hosts], data + coding))
    inside = [exact_bound(host, chunks_per_host) for host in hosts]
    return whole(data * exact_bound(inside, (data + coding) // chunks_per_host))


def bound_sites(sites: Sequence[Sequence[int]], copies_per_site: int, copies: int) -> int:
    """Return the most data that a pool with a number of copies in each site could hold.

    Parameters
    ----------
    sites
        Host capacities of each site, shape (sites, hosts of the site) [bytes].
    copies_per_site, copies
        Copies in each site that holds the block, and in total [count].

    Examples
    --------
    One large host in a site adds no capacity. Hosts of 8 and 24 in one site, 16 and 16 in the other, two copies in
    each:

    >>> bound_sites([[8, 24], [16, 16]], 2, 4)
    8
    """
    return whole(exact_bound([exact_bound(site, copies_per_site) for site in sites], copies // copies_per_site))


@lru_cache(maxsize=65536)
def homogeneous(
    hosts: int, osds: int, osd_bytes: int, copies: int, sites: int, rules: Rulebook, failures: int = 1
) -> int:
    """Return the usable capacity of identical hosts [bytes]; the search's fast path for :func:`ceph_capacity`.

    Parameters
    ----------
    hosts
        Hosts of all sites together [count].
    osds
        OSDs of each host [count].
    osd_bytes
        Size of an OSD [bytes].
    copies
        Copies of the pool in all sites together [count].
    sites
        Sites or racks that each hold the same share of the copies; 2 for a stretch pool [count].
    rules
        Rulebook.
    failures
        Hosts of a site whose loss is planned for [count].

    Raises
    ------
    ValueError
        If hosts or copies do not divide into the sites.

    Examples
    --------
    Three hosts with four OSDs keep 0.90 × 0.92 × 3/4 of the nominal capacity, less 1 % for BlueStore:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> homogeneous(3, 4, 10**12, 3, 1, bundled_rulebook())
    2459160000000
    """
    if hosts % sites or copies % sites:
        raise ValueError("hosts: hosts and copies divide into equal sites")
    if not osds:
        return 0
    every = (((osd_bytes,) * osds,) * (hosts // sites),) * sites
    placement = Placement(copies, copies // sites)
    terms = terms_of(every, placement, failures, rules)
    balanced = equal_balanced(terms.ideal, hosts * osds, copies, osd_bytes, hosts * osds * osd_bytes, rules)
    return int(terms.usable(balanced).value(rules))


@lru_cache(maxsize=4096)
def usable_share(hosts: int, copies: int, sites: int, rules: Rulebook, failures: int) -> Fraction:
    """Return an upper bound on :func:`homogeneous_usable_bytes` as a share of raw space, for any OSDs."""
    here, kept = hosts // sites, copies // sites
    if here < kept:
        return Fraction(0)
    backfill = rules("ceph.full.backfillfull")
    left = Fraction(here - healing_losses(here, kept, failures), here)
    most = min(
        rules("ceph.full.nearfull") * rules("ceph.balance.equal"),
        backfill * rules(heal_osd_rule(here == kept, True)),
        backfill * rules("ceph.heal.host_equal") * left if left < 1 else Fraction(1),
    )
    return (1 - rules("ceph.capacity.bluestore_reserve")) * most / copies


def equal_balanced(ideal: int, osds: int, copies: int, smallest: int, raw: int, rules: Rulebook) -> int:
    """Return the capacity of equal hosts, with the smallest OSD about one placement group above its share."""
    groups, deviation = crush.placement_groups(osds, copies, rules), rules.whole("ceph.crush.deviation")
    return int(BALANCED(ideal=ideal, groups=groups, copies=copies, smallest=smallest, deviation=deviation, raw=raw))


def capacity(layout: CephLayout, rules: Rulebook) -> CephCapacity:
    """Return the capacity of any Ceph cluster, with its limiting factor, findings and calculations.

    Parameters
    ----------
    layout
        Hosts with OSD sizes [bytes], one pool, and the lost hosts and OSDs.
    rules
        Rulebook.

    Raises
    ------
    ValueError
        ``field.path: reason`` if the layout contradicts itself.

    Notes
    -----
    Ceph documentation, Monitor Config Reference, "Storage Capacity"; CRUSH (Weil et al., SC 2006).

    Examples
    --------
    >>> from wizard.model.layout import LAYOUT
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> hosts = [{"name": name, "osds": [size] * 4} for name, size in (("a", 25), ("b", 25), ("c", 25), ("d", 50))]
    >>> layout = LAYOUT.validate_python({"format": "rackwright-layout/1", "storage": "ceph", "hosts": hosts})
    >>> answer = capacity(layout, bundled_rulebook())
    >>> answer.raw_bytes, answer.nominal_bytes, answer.ideal_bytes
    (500, 166, 150)
    """
    placement = placement_of(layout)
    installed, left = clusters(layout)
    sites = tuple(tuple(host.osds for host in site if host.osds) for site in left)
    sites = tuple(site for site in sites if site)
    ideal = whole(cluster_bound(sites, placement))
    balanced, equal = _balanced(layout, installed, left, sites, ideal, placement, rules)
    figures = ceph_report.Figures(
        layout=layout,
        placement=placement,
        sites=sites,
        raw=sum(osd for host in layout.hosts for osd in host.osds),
        left=sum(osd for site in sites for host in site for osd in host),
        ideal=ideal,
        balanced=balanced,
        equal=equal,
        terms=terms_of(sites, placement, layout.host_failures, rules),
    )
    calculations = ceph_report.calculations(figures, rules)
    made: dict[str, Any] = {one.key: one.result for one in calculations}
    return CephCapacity(
        raw_bytes=made["storage.raw"],
        nominal_bytes=made["storage.nominal"],
        ideal_bytes=ideal,
        balanced_bytes=balanced,
        nearfull_bytes=made["storage.nearfull"],
        usable_bytes=made["storage.usable"],
        limited_by=ceph_report.limit(figures, rules),
        findings=ceph_findings.findings(figures, rules),
        calculations=calculations,
    )


def placement_of(layout: CephLayout) -> Placement:
    """Return how the pool places the copies or chunks of each block.

    Raises
    ------
    ValueError
        If the copies do not divide into the sites, or copies per site are requested and a host has no site.
    """
    pool = layout.pool
    if isinstance(pool, ErasurePool):
        return Placement(pool.data + pool.coding, pool.data + pool.coding, pool.data)
    if pool.copies_per_site is None:
        return Placement(pool.copies, pool.copies)
    if pool.copies % pool.copies_per_site:
        raise InputFault(
            Text(
                "pool.copies_per_site: {copies:replica|replicas} cannot be split into {each} per site",
                copies=pool.copies,
                each=pool.copies_per_site,
            )
        )
    for number, host in enumerate(layout.hosts):
        if host.site is None:
            words = Text("hosts.{n}.site: the pool places replicas by site, but this host has no site", n=str(number))
            raise InputFault(words)
    return Placement(pool.copies, pool.copies_per_site)


def clusters(layout: CephLayout) -> tuple[tuple[Site, ...], tuple[tuple[crush.Host, ...], ...]]:
    """Return the hosts by site, both as installed and without the lost hosts and OSDs.

    Raises
    ------
    ValueError
        If two hosts share a name, or a lost host or OSD does not exist.
    """
    names = [host.name for host in layout.hosts]
    for number, name in enumerate(names):
        if name in names[:number]:
            raise InputFault(Text("hosts.{n}.name: “{name}” appears twice", n=str(number), name=name))
    for number, name in enumerate(layout.lost.hosts):
        if name not in names:
            raise InputFault(Text("lost.hosts.{n}: there is no host “{name}”", n=str(number), name=name))
    gone: set[tuple[str, int]] = set()
    for number, (name, position) in enumerate(layout.lost.osds):
        if name not in names:
            raise InputFault(Text("lost.osds.{n}: there is no host “{name}”", n=str(number), name=name))
        if not 0 <= position < len(layout.hosts[names.index(name)].osds):
            raise InputFault(
                Text(
                    "lost.osds.{n}: host “{name}” has no OSD number {position}",
                    n=str(number),
                    name=name,
                    position=position,
                )
            )
        gone.add((name, position))
    by_site = isinstance(layout.pool, ErasurePool) or layout.pool.copies_per_site is None
    installed: dict[str | None, list[tuple[int, ...]]] = {}
    left: dict[str | None, list[crush.Host]] = {}
    for host in layout.hosts:
        site = None if by_site else host.site
        whole_host = host.name not in layout.lost.hosts
        rest = tuple(osd for i, osd in enumerate(host.osds) if whole_host and (host.name, i) not in gone)
        installed.setdefault(site, []).append(host.osds)
        left.setdefault(site, []).append(crush.Host(sum(host.osds), rest))
    return tuple(map(tuple, installed.values())), tuple(map(tuple, left.values()))


def _balanced(
    layout: CephLayout,
    installed: tuple[Site, ...],
    left: tuple[tuple[crush.Host, ...], ...],
    sites: tuple[Site, ...],
    ideal: int,
    placement: Placement,
    rules: Rulebook,
) -> tuple[int, bool]:
    """Return the capacity that the balancer reaches, and whether the closed form for equal hosts was used.

    If full redundancy cannot be kept after a loss, return the capacity with the copies that can still be placed,
    provided that the pool accepts writes with them.
    """
    every = [osd for site in sites for host in site for osd in host]
    lost = len(every) < sum(len(host) for site in installed for host in site)
    if not lost and equal_cluster(sites, placement):
        return equal_balanced(ideal, len(every), placement.copies, min(every), sum(every), rules), True
    if not ideal and not (lost and _writable(layout, sites, placement)):
        return 0, False
    held = whole(crush.predict(left, placement, isinstance(layout.pool, ErasurePool), rules))
    return (min(held, ideal) if ideal else held), False


def _writable(layout: CephLayout, sites: tuple[Site, ...], placement: Placement) -> bool:
    """Return whether enough copies can be placed for writes; erasure coding needs data + 1 chunks if it can."""
    placed = sum(sorted((min(len(site), placement.per_site) for site in sites), reverse=True)[: placement.sites])
    pool = layout.pool
    if isinstance(pool, ErasurePool):
        return placed >= pool.data + (1 if pool.coding > 1 else 0)
    return placed >= pool.min_size
