"""Findings about the layout of a Ceph cluster."""

from collections.abc import Iterator
from fractions import Fraction

from wizard.engine.capacity.ceph_report import Figures
from wizard.model.assessment import Finding, Level
from wizard.model.layout import ErasurePool, ReplicatedPool
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text
from wizard.model.units import whole

Remark = tuple[Level, str, Text]


def findings(figures: Figures, rules: Rulebook) -> tuple[Finding, ...]:
    """Return blockers first, then warnings, then advice, each with its rule and source."""
    found = [*_pool(figures, rules), *_hosts(figures, rules), *_balance(figures, rules), *_osds(figures, rules)]
    order = list(Level)
    found.sort(key=lambda remark: order.index(remark[0]))
    return tuple(Finding(level, rule, text, rules[rule].source) for level, rule, text in found)


def _pool(figures: Figures, rules: Rulebook) -> Iterator[Remark]:
    pool = figures.layout.pool
    if isinstance(pool, ErasurePool):
        if pool.coding < rules("ceph.capacity.min_coding"):
            yield (
                Level.BLOCKER,
                "ceph.capacity.min_coding",
                Text(
                    "{coding} coding chunk: a second failure during recovery causes data loss; use {least} or more",
                    coding=pool.coding,
                    least=rules.whole("ceph.capacity.min_coding"),
                ),
            )
        return
    yield from _replicas(pool, rules)


def _replicas(pool: ReplicatedPool, rules: Rulebook) -> Iterator[Remark]:
    least = rules.whole("ceph.capacity.min_copies")
    if pool.copies < least:
        yield (
            Level.BLOCKER,
            "ceph.capacity.min_copies",
            Text(
                "{copies:replica|replicas}: one failure leaves {left}; use {least}",
                copies=pool.copies,
                left=pool.copies - 1,
                least=least,
            ),
        )
    floor = rules.whole("ceph.capacity.min_min_size")
    if pool.min_size < floor:
        yield (
            Level.BLOCKER,
            "ceph.capacity.min_min_size",
            Text(
                "min_size {min_size}: writes accepted with so few replicas can be lost; set it to at least {least}",
                min_size=pool.min_size,
                least=floor,
            ),
        )
    if pool.min_size > pool.copies:
        yield (
            Level.BLOCKER,
            "ceph.capacity.min_min_size",
            Text(
                "min_size {min_size} exceeds the {copies:replica|replicas}: no writes would be accepted",
                min_size=pool.min_size,
                copies=pool.copies,
            ),
        )


def _hosts(figures: Figures, rules: Rulebook) -> Iterator[Remark]:
    placement = figures.placement
    if not figures.ideal:
        yield (
            Level.BLOCKER,
            "ceph.capacity.spare_hosts",
            Text(
                "{hosts:host remains|hosts remain} at {sites:site|sites} for {copies:replica|replicas} or chunks "
                "({per_site} per site): full redundancy cannot be maintained",
                hosts=figures.hosts,
                sites=len(figures.sites),
                copies=placement.copies,
                per_site=placement.per_site,
            ),
        )
        return
    needed = placement.per_site + rules.whole("ceph.capacity.spare_hosts")
    short = [site for site in figures.sites if len(site) < needed]
    if short:
        yield (
            Level.WARNING,
            "ceph.capacity.spare_hosts",
            Text(
                "A failed host’s replicas are not rebuilt until it is repaired or replaced. Rebuilding them on other "
                "hosts would require {needed:host|hosts}; {hosts:is|are} planned.",
                needed=needed,
                hosts=min(len(site) for site in short),
            ),
        )
    else:
        yield from _marked_out(figures, rules)


def _marked_out(figures: Figures, rules: Rulebook) -> Iterator[Remark]:
    out = whole((1 - rules("ceph.heal.min_in_ratio")) * sum(len(h) for site in figures.sites for h in site)) + 1
    largest = max(len(host) for site in figures.sites for host in site)
    if largest > out:
        yield (
            Level.WARNING,
            "ceph.heal.min_in_ratio",
            Text(
                "The monitors mark only {out:OSD|OSDs} out automatically, but the largest host has {largest}: if it "
                "fails, the rest must be marked out manually",
                out=out,
                largest=largest,
            ),
        )


def _balance(figures: Figures, rules: Rulebook) -> Iterator[Remark]:
    ratio = rules("ceph.balance.unequal_hosts")
    for site in figures.sites:
        sizes = [sum(host) for host in site]
        if max(sizes) > ratio * min(sizes):
            yield (
                Level.WARNING,
                "ceph.balance.unequal_hosts",
                Text(
                    "Host sizes range from {least:size} to {most:size}: the balancer cannot even them out; propose "
                    "equal hosts or suitable CRUSH weights",
                    least=min(sizes),
                    most=max(sizes),
                ),
            )
    if figures.placement.sites > 1:
        totals = [sum(sum(host) for host in site) for site in figures.sites]
        if len(set(totals)) > 1:
            yield (
                Level.WARNING,
                "ceph.balance.unequal",
                Text(
                    "Unequal sites, {least:size} and {most:size}: the smaller one limits the capacity, and its "
                    "OSDs fill unevenly",
                    least=min(totals),
                    most=max(totals),
                ),
            )
    elif figures.ideal:
        yield from _never_used(figures)


def _never_used(figures: Figures) -> Iterator[Remark]:
    cap = figures.ideal // figures.placement.data
    unused = sum(max(0, sum(host) - cap) for site in figures.sites for host in site)
    if unused:
        yield (
            Level.WARNING,
            "ceph.balance.unequal",
            Text(
                "{unused:size} can never be used: a host stores one replica of each block, at most {cap:size}",
                unused=unused,
                cap=cap,
            ),
        )


def _osds(figures: Figures, rules: Rulebook) -> Iterator[Remark]:
    share = rules("ceph.capacity.osd_share_of_host")
    worst = max(
        ((max(host), sum(host)) for site in figures.sites for host in site), key=lambda h: h[0] / h[1], default=None
    )
    if worst is not None and worst[0] > share * worst[1]:
        yield (
            Level.WARNING,
            "ceph.capacity.osd_share_of_host",
            Text(
                "One {osd:size} OSD is {share:percent} of its host; above {most:percent}, losing it overfills the "
                "others",
                osd=worst[0],
                share=Fraction(*worst),
                most=share,
            ),
        )
    every = [osd for site in figures.sites for host in site for osd in host]
    if every and max(every) > rules("ceph.capacity.osd_size_ratio") * min(every):
        yield (
            Level.WARNING,
            "ceph.capacity.osd_size_ratio",
            Text(
                "OSD sizes range from {least:size} to {most:size}: the largest carry several times the load",
                least=min(every),
                most=max(every),
            ),
        )
