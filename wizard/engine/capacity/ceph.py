"""Ceph capacity: from OSDs in hosts and sites to the client data that can be stored safely."""

from collections.abc import Sequence
from fractions import Fraction
from functools import lru_cache
from typing import Any

from wizard.engine.capacity import ceph_findings, ceph_report, crush
from wizard.engine.capacity.ceph_failure_bounds import (
    CopyPlacement,
    SiteOsds,
    all_osds,
    cluster_capacity_bound,
    exact_capacity_bound,
    recoverable_host_losses,
)
from wizard.engine.capacity.ceph_usable import (
    BALANCED_FORMULA,
    ceph_capacity_terms,
    is_homogeneous_cluster,
    osd_recovery_rule_id,
)
from wizard.model.results.layout import CephCapacity, CephLayout, ErasurePool
from wizard.model.values.faults import InputFault
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import floor_exact


def replicated_bound(capacities: Sequence[int], copies: int) -> int:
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
    >>> (replicated_bound([4, 4, 8], 3), replicated_bound([10, 10, 10, 20], 3),
    ...  replicated_bound([4, 4, 4, 4, 40], 3), replicated_bound([4, 4], 3))
    (4, 15, 8, 0)
    """
    if copies < 1:
        raise ValueError("copies: one or more")
    return floor_exact(exact_capacity_bound(capacities, copies))


@lru_cache(maxsize=65536)
def homogeneous_usable_bytes(
    hosts: int, osds: int, osd_bytes: int, copies: int, sites: int, rules: Rulebook, failures: int = 1, data: int = 1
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
    data
        Data chunks of an erasure-coded pool, whose ``copies`` are all its chunks [count].

    Raises
    ------
    ValueError
        If hosts or copies do not divide into the sites.

    Examples
    --------
    Three hosts with four OSDs keep 0.90 × 0.88 × 3/4 of the nominal capacity, less 1 % for BlueStore:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> homogeneous_usable_bytes(3, 4, 10**12, 3, 1, bundled_rulebook())
    2352240000000
    """
    if hosts % sites or copies % sites:
        raise ValueError("hosts: hosts and copies divide into equal sites")
    if not osds:
        return 0
    host = (osd_bytes,) * osds
    site = (host,) * (hosts // sites)
    cluster = (site,) * sites
    placement = CopyPlacement(copies, copies // sites, data)
    terms = ceph_capacity_terms(cluster, placement, failures, rules)
    osd_count = hosts * osds
    balanced = balanced_bytes_equal_hosts(terms.ideal, osd_count, copies, osd_bytes, osd_count * osd_bytes, rules)
    return int(terms.usable_amount(balanced).value(rules))


@lru_cache(maxsize=4096)
def max_usable_share(hosts: int, copies: int, sites: int, rules: Rulebook, failures: int) -> Fraction:
    """Return an upper bound on :func:`homogeneous_usable_bytes` as a share of raw space, for any OSDs."""
    site_hosts = hosts // sites
    site_copies = copies // sites
    if site_hosts < site_copies:
        return Fraction(0)
    backfill = rules("ceph.full.backfillfull")
    before_failure = rules("ceph.full.nearfull") * rules("ceph.balance.equal")
    osd_rule = osd_recovery_rule_id(
        site_copies, copies_equal_hosts=site_hosts == site_copies, equal_osds=True, rules=rules
    )
    after_osd_loss = backfill * rules(osd_rule)
    after_host_loss = Fraction(1)
    lost_hosts = recoverable_host_losses(site_hosts, site_copies, failures)
    if lost_hosts:
        surviving_share = Fraction(site_hosts - lost_hosts, site_hosts)
        after_host_loss = backfill * rules("ceph.heal.host_equal") * surviving_share
    max_fill = min(before_failure, after_osd_loss, after_host_loss)
    return (1 - rules("ceph.capacity.bluestore_reserve")) * max_fill / copies


def balanced_bytes_equal_hosts(ideal: int, osds: int, copies: int, smallest_osd: int, raw: int, rules: Rulebook) -> int:
    """Return the capacity of equal hosts, with the smallest OSD about one placement group above its share."""
    groups = crush.placement_group_count(osds, copies, rules)
    deviation = rules.whole("ceph.crush.deviation")
    return int(
        BALANCED_FORMULA(ideal=ideal, groups=groups, copies=copies, smallest=smallest_osd, deviation=deviation, raw=raw)
    )


def ceph_capacity(layout: CephLayout, rules: Rulebook) -> CephCapacity:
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
    >>> from wizard.model.results.layout import LAYOUT_ADAPTER
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> hosts = [{"name": name, "osds": [size] * 4} for name, size in (("a", 25), ("b", 25), ("c", 25), ("d", 50))]
    >>> layout = LAYOUT_ADAPTER.validate_python({"format": "rackwright-layout/1", "storage": "ceph", "hosts": hosts})
    >>> answer = ceph_capacity(layout, bundled_rulebook())
    >>> answer.raw_bytes, answer.nominal_bytes, answer.ideal_bytes
    (500, 166, 150)
    """
    placement = copy_placement_of(layout)
    installed, remaining = group_hosts_by_site(layout)
    sites = _remaining_osds(remaining)
    ideal = floor_exact(cluster_capacity_bound(sites, placement))
    balanced, is_homogeneous = _balanced_capacity(layout, installed, remaining, sites, ideal, placement, rules)
    figures = ceph_report.CephFigures(
        layout=layout,
        placement=placement,
        sites=sites,
        raw=sum(all_osds(installed)),
        remaining=sum(all_osds(sites)),
        ideal=ideal,
        balanced=balanced,
        is_homogeneous=is_homogeneous,
        terms=ceph_capacity_terms(sites, placement, layout.host_failures, rules),
    )
    calculations = ceph_report.build_calculations(figures, rules)
    results: dict[str, Any] = {calculation.key: calculation.result for calculation in calculations}
    return CephCapacity(
        raw_bytes=results["storage.raw"],
        nominal_bytes=results["storage.nominal"],
        ideal_bytes=ideal,
        balanced_bytes=balanced,
        nearfull_bytes=results["storage.nearfull"],
        usable_bytes=results["storage.usable"],
        limited_by=ceph_report.describe_limit(figures, rules),
        findings=ceph_findings.check_ceph_layout(figures, rules),
        calculations=calculations,
    )


def _remaining_osds(remaining: Sequence[Sequence[crush.CrushHost]]) -> tuple[SiteOsds, ...]:
    """Return the OSD sizes by site and host, without the hosts and sites that have none left."""
    sites = []
    for hosts in remaining:
        site = tuple(host.osds for host in hosts if host.osds)
        if site:
            sites.append(site)
    return tuple(sites)


def copy_placement_of(layout: CephLayout) -> CopyPlacement:
    """Return how the pool places the copies or chunks of each block.

    Raises
    ------
    ValueError
        If the copies do not divide into the sites, or copies per site are requested and a host has no site.
    """
    pool = layout.pool
    if isinstance(pool, ErasurePool):
        chunks = pool.data + pool.coding
        return CopyPlacement(copies=chunks, per_site=chunks, data=pool.data)
    if pool.copies_per_site is None:
        return CopyPlacement(copies=pool.copies, per_site=pool.copies)
    if pool.copies % pool.copies_per_site:
        raise InputFault(
            Text(
                "pool.copies_per_site: {copies:replica|replicas} cannot be split into {each} per site",
                copies=pool.copies,
                each=pool.copies_per_site,
            )
        )
    for index, host in enumerate(layout.hosts):
        if host.site is None:
            message = Text("hosts.{n}.site: the pool places replicas by site, but this host has no site", n=str(index))
            raise InputFault(message)
    return CopyPlacement(copies=pool.copies, per_site=pool.copies_per_site)


def group_hosts_by_site(layout: CephLayout) -> tuple[tuple[SiteOsds, ...], tuple[tuple[crush.CrushHost, ...], ...]]:
    """Return the hosts by site, both as installed and without the lost hosts and OSDs.

    Raises
    ------
    ValueError
        If two hosts share a name, or a lost host or OSD does not exist.
    """
    _check_references(layout)
    lost_osds = set(layout.lost.osds)
    ignores_sites = isinstance(layout.pool, ErasurePool) or layout.pool.copies_per_site is None
    installed: dict[str | None, list[tuple[int, ...]]] = {}
    remaining: dict[str | None, list[crush.CrushHost]] = {}
    for host in layout.hosts:
        site = None if ignores_sites else host.site
        live_osds: tuple[int, ...] = ()
        if host.name not in layout.lost.hosts:
            live_osds = tuple(osd for position, osd in enumerate(host.osds) if (host.name, position) not in lost_osds)
        installed.setdefault(site, []).append(host.osds)
        remaining.setdefault(site, []).append(crush.CrushHost(weight=sum(host.osds), osds=live_osds))
    installed_sites = tuple(tuple(hosts) for hosts in installed.values())
    remaining_sites = tuple(tuple(hosts) for hosts in remaining.values())
    return installed_sites, remaining_sites


def _check_references(layout: CephLayout) -> None:
    """Raise an input fault if two hosts share a name, or a lost host or OSD does not exist."""
    names = [host.name for host in layout.hosts]
    for index, name in enumerate(names):
        if name in names[:index]:
            raise InputFault(Text("hosts.{n}.name: “{name}” appears twice", n=str(index), name=name))
    for index, name in enumerate(layout.lost.hosts):
        if name not in names:
            raise InputFault(Text("lost.hosts.{n}: there is no host “{name}”", n=str(index), name=name))
    for index, (name, position) in enumerate(layout.lost.osds):
        if name not in names:
            raise InputFault(Text("lost.osds.{n}: there is no host “{name}”", n=str(index), name=name))
        host = layout.hosts[names.index(name)]
        if not 0 <= position < len(host.osds):
            raise InputFault(
                Text(
                    "lost.osds.{n}: host “{name}” has no OSD number {position}",
                    n=str(index),
                    name=name,
                    position=position,
                )
            )


def _balanced_capacity(
    layout: CephLayout,
    installed: tuple[SiteOsds, ...],
    remaining: tuple[tuple[crush.CrushHost, ...], ...],
    sites: tuple[SiteOsds, ...],
    ideal: int,
    placement: CopyPlacement,
    rules: Rulebook,
) -> tuple[int, bool]:
    """Return the capacity that the balancer reaches, and whether the closed form for equal hosts was used.

    If full redundancy cannot be kept after a loss, return the capacity with the copies that can still be placed,
    provided that the pool accepts writes with them.
    """
    osds = all_osds(sites)
    is_degraded = len(osds) < len(all_osds(installed))
    if not is_degraded and is_homogeneous_cluster(sites, placement):
        return balanced_bytes_equal_hosts(ideal, len(osds), placement.copies, min(osds), sum(osds), rules), True
    if not ideal:
        runs_degraded = is_degraded and _accepts_writes(layout, sites, placement)
        if not runs_degraded:
            return 0, False
    is_erasure = isinstance(layout.pool, ErasurePool)
    predicted = floor_exact(crush.predict_balanced_capacity(remaining, placement, is_erasure, rules))
    if ideal:
        predicted = min(predicted, ideal)
    return predicted, False


def _accepts_writes(layout: CephLayout, sites: tuple[SiteOsds, ...], placement: CopyPlacement) -> bool:
    """Return whether enough copies can be placed for writes; erasure coding needs data + 1 chunks if it can."""
    copies_by_site = [min(len(site), placement.per_site) for site in sites]
    copies_by_site.sort(reverse=True)
    placed = sum(copies_by_site[: placement.site_count])
    pool = layout.pool
    if isinstance(pool, ErasurePool):
        min_size = pool.data + 1 if pool.coding > 1 else pool.data
        return placed >= min_size
    return placed >= pool.min_size
