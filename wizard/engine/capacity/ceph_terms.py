"""Terms of Ceph's usable capacity: before a failure, after a host loss and after an OSD loss."""

from collections.abc import Sequence
from dataclasses import dataclass

from wizard.engine.capacity.bounds import (
    Placement,
    Site,
    after_host_loss,
    after_osd_loss,
    cluster_bound,
    healing_losses,
)
from wizard.engine.capacity.crush import expected
from wizard.engine.demand.formula import Amount, Formula
from wizard.model.rulebook import Rulebook
from wizard.model.units import whole

LIMITS = {
    "nearfull": Formula("nearfull*balance*ideal"),
    "balanced": Formula("nearfull*balanced"),
    "osd": Formula("backfillfull*heal_osd*after_osd"),
    "host": Formula("backfillfull*heal_host*after_host"),
}
"""Capacity limits before a failure and after a drive or host failure; the smallest one applies."""


BALANCED = Formula("ideal*groups*copies*smallest//(groups*copies*smallest+deviation*raw)")
"""Capacity of equal hosts until the first OSD is full."""


def _least(*names: str) -> Formula:
    return Formula(f"floor((1-reserve)*min({', '.join(LIMITS[name].text for name in names)}))")


USABLE, USABLE_UNHEALED = _least(*LIMITS), _least("nearfull", "balanced", "osd")


@dataclass(frozen=True, slots=True)
class Terms:
    """A cluster's capacity bounds in bytes of client data, and the rules for the share that Ceph reaches."""

    counted: str
    """``unequal`` hosts, equal hosts with ``mixed`` OSDs, or ``equal`` hosts and OSDs."""
    ideal: int
    balance: str
    after_host: int | None
    hosts_lost: int
    """Number of lost hosts that ``after_host_loss`` assumes: the recoverable part of the planned failure."""
    heal_host: str
    after_osd: int
    heal_osd: str

    def usable(self, balanced: int) -> Amount:
        """Return the usable capacity, given that the first OSD is full at ``balanced`` bytes."""
        given = {"ideal": self.ideal, "balanced": balanced, "after_osd": self.after_osd}
        rules = {
            "reserve": "ceph.capacity.bluestore_reserve",
            "nearfull": "ceph.full.nearfull",
            "balance": self.balance,
            "backfillfull": "ceph.full.backfillfull",
            "heal_osd": self.heal_osd,
        }
        if self.after_host is not None:
            given["after_host"], rules["heal_host"] = self.after_host, self.heal_host
        formula = USABLE_UNHEALED if self.after_host is None else USABLE
        return Amount(formula, {name: (size, "bytes") for name, size in given.items()}, **rules)

    def limit(self, balanced: int, rules: Rulebook) -> str:
        """Return the key of the smallest of :data:`LIMIT_FORMULAS`, or ``hosts`` if copies outnumber hosts."""
        if not self.ideal:
            return "hosts"
        inputs = self.usable(balanced).inputs(rules)
        names = ["nearfull", "osd", *(["host"] if "after_host" in inputs else []), "balanced"]
        return min(names, key=lambda name: LIMITS[name].of(inputs))


def equal_cluster(sites: Sequence[Site], placement: Placement) -> bool:
    """Return whether hosts are equal in size, sites are equal in host count, and there are enough of both."""
    return (
        bool(sites)
        and len(sites) == placement.sites
        and len({len(site) for site in sites}) == 1
        and len(sites[0]) >= placement.per_site
        and len({sum(host) for site in sites for host in site}) == 1
    )


def terms_of(sites: Sequence[Site], placement: Placement, failures: int, rules: Rulebook) -> Terms:
    """Return the capacity terms of a cluster, allowing for Ceph's poor balance on unequal hosts.

    Parameters
    ----------
    sites
        OSD sizes by site and host [bytes].
    placement
        Copies in total and per site.
    failures
        Hosts whose loss is planned for [count].
    rules
        Rulebook.

    Notes
    -----
    An unequal cluster gets less usable capacity than the largest equal cluster it contains: the balancer cannot even it
    out, and only adjusted CRUSH weights would. A larger host can therefore lower the result.

    References
    ----------
    Measured placements of Ceph 19.2.3; hosts within a tenth of each other balance like equal ones.
    """
    if not _nearly_equal(sites, rules):
        return _terms(sites, placement, "unequal", failures, rules)
    sizes = {osd for site in sites for host in site for osd in host}
    return _terms(sites, placement, "mixed" if len(sizes) > 1 else "equal", failures, rules)


def _nearly_equal(sites: Sequence[Site], rules: Rulebook) -> bool:
    totals = [sum(host) for site in sites for host in site]
    alike = bool(totals) and len({len(site) for site in sites}) == 1
    return alike and max(totals) <= min(totals) * rules("ceph.balance.unequal_hosts")


def _terms(sites: Sequence[Site], placement: Placement, counted: str, failures: int, rules: Rulebook) -> Terms:
    ideal = cluster_bound(sites, placement)
    unequal = counted == "unequal"
    if unequal:
        ideal = min(ideal, expected(sites, placement, rules))
    host = after_host_loss(sites, placement, failures)
    return Terms(
        counted=counted,
        ideal=whole(ideal),
        balance="ceph.balance.unequal" if unequal else "ceph.balance.equal",
        after_host=None if host is None else whole(host),
        hosts_lost=max((healing_losses(len(site), placement.per_site, failures) for site in sites), default=0),
        heal_host="ceph.heal.host_unequal" if unequal else "ceph.heal.host_equal",
        after_osd=whole(after_osd_loss(sites, placement)),
        heal_osd=heal_osd_rule(all(len(site) == placement.per_site for site in sites), counted == "equal"),
    )


def heal_osd_rule(copies_equal_hosts: bool, equal_osds: bool) -> str:
    """Return the id of the rule for the fill share reached after the loss of one OSD."""
    if copies_equal_hosts:
        return "ceph.heal.osd_copies_equal_hosts"
    return "ceph.heal.osd" if equal_osds else "ceph.heal.osd_mixed"
