"""Ceph's usable capacity: the smallest of its limits before a failure, after a host loss and after an OSD loss.

Examples
--------
Five hosts with five drives of 1.92 TB have 48 TB raw. Three copies leave 16 TB, and a failed host four fifths of that:

>>> from wizard.persistence.rulebook import bundled_rulebook
>>> rules = bundled_rulebook()
>>> host = (1_920_000_000_000,) * 5
>>> terms = ceph_capacity_terms([(host,) * 5], CopyPlacement(copies=3, per_site=3), failures=1, rules=rules)
>>> terms.ideal / 1e12, terms.after_host_loss / 1e12
(16.0, 12.8)

The rebuild fills the drives unevenly (0.85) and stops when the first is 90 % full, and BlueStore keeps 1 % for itself.
So 12.8 × 0.85 × 0.9 × 0.99 TB are usable:

>>> terms.limiting_term(balanced=terms.ideal, rules=rules)
'host'
>>> terms.usable_amount(balanced=terms.ideal).value(rules) / 1e12
9.69408
"""

from collections.abc import Sequence
from dataclasses import dataclass

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.capacity.ceph_failure_bounds import (
    CopyPlacement,
    SiteOsds,
    all_hosts,
    all_osds,
    bound_after_host_loss,
    bound_after_osd_loss,
    cluster_capacity_bound,
    recoverable_host_losses,
)
from wizard.engine.capacity.crush import expected_crush_capacity
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import floor_exact

LIMIT_FORMULAS = {
    "nearfull": Formula("nearfull*balance*ideal"),
    "balanced": Formula("nearfull*balanced"),
    "osd": Formula("backfillfull*heal_osd*after_osd"),
    "host": Formula("backfillfull*heal_host*after_host"),
}
"""Capacity limits before a failure and after a drive or host failure; the smallest one applies."""


BALANCED_FORMULA = Formula("ideal*groups*copies*smallest//(groups*copies*smallest+deviation*raw)")
"""Capacity of equal hosts until the first OSD is full."""


def _min_of_limits(*names: str) -> Formula:
    limits = ", ".join(LIMIT_FORMULAS[name].text for name in names)
    return Formula(f"floor((1-reserve)*min({limits}))")


USABLE_FORMULA = _min_of_limits(*LIMIT_FORMULAS)
USABLE_NO_SPARE_HOST_FORMULA = _min_of_limits("nearfull", "balanced", "osd")


@dataclass(frozen=True, slots=True)
class CephCapacityTerms:
    """A cluster's capacity bounds in bytes of client data, and the rules for the share that Ceph reaches."""

    uniformity: str
    """``unequal`` hosts, equal hosts with ``mixed`` OSDs, or ``equal`` hosts and OSDs."""
    ideal: int
    balance_rule: str
    after_host_loss: int | None
    hosts_lost: int
    """Number of lost hosts that ``bound_after_host_loss`` assumes: the recoverable part of the planned failure."""
    host_recovery_rule: str
    after_osd_loss: int
    osd_recovery_rule: str

    def usable_amount(self, balanced: int) -> BoundFormula:
        """Return the usable capacity, given that the first OSD is full at ``balanced`` bytes."""
        sizes = {"ideal": self.ideal, "balanced": balanced, "after_osd": self.after_osd_loss}
        rules = {
            "reserve": "ceph.capacity.bluestore_reserve",
            "nearfull": "ceph.full.nearfull",
            "balance": self.balance_rule,
            "backfillfull": "ceph.full.backfillfull",
            "heal_osd": self.osd_recovery_rule,
        }
        formula = USABLE_NO_SPARE_HOST_FORMULA
        if self.after_host_loss is not None:
            formula = USABLE_FORMULA
            sizes["after_host"] = self.after_host_loss
            rules["heal_host"] = self.host_recovery_rule
        return BoundFormula(formula, {name: (size, "bytes") for name, size in sizes.items()}, **rules)

    def limiting_term(self, balanced: int, rules: Rulebook) -> str:
        """Return the key of the smallest of :data:`LIMIT_FORMULAS`, or ``hosts`` if copies outnumber hosts."""
        if not self.ideal:
            return "hosts"
        inputs = self.usable_amount(balanced).resolve_inputs(rules)
        names = ["nearfull", "osd", "host", "balanced"]
        if self.after_host_loss is None:
            names.remove("host")
        return min(names, key=lambda name: LIMIT_FORMULAS[name].evaluate(inputs))


def is_homogeneous_cluster(sites: Sequence[SiteOsds], placement: CopyPlacement) -> bool:
    """Return whether hosts are equal in size, sites are equal in host count, and there are enough of both."""
    if not sites or len(sites) != placement.site_count:
        return False
    if not _have_equal_host_counts(sites) or len(sites[0]) < placement.per_site:
        return False
    host_sizes = {sum(host) for host in all_hosts(sites)}
    return len(host_sizes) == 1


def _have_equal_host_counts(sites: Sequence[SiteOsds]) -> bool:
    return len({len(site) for site in sites}) == 1


def ceph_capacity_terms(
    sites: Sequence[SiteOsds], placement: CopyPlacement, failures: int, rules: Rulebook
) -> CephCapacityTerms:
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
    if not _hosts_nearly_equal(sites, rules):
        return _build_terms(sites, placement, "unequal", failures, rules)
    osd_sizes = set(all_osds(sites))
    uniformity = "mixed" if len(osd_sizes) > 1 else "equal"
    return _build_terms(sites, placement, uniformity, failures, rules)


def _hosts_nearly_equal(sites: Sequence[SiteOsds], rules: Rulebook) -> bool:
    host_sizes = [sum(host) for host in all_hosts(sites)]
    if not host_sizes or not _have_equal_host_counts(sites):
        return False
    return max(host_sizes) <= min(host_sizes) * rules("ceph.balance.unequal_hosts")


def _build_terms(
    sites: Sequence[SiteOsds], placement: CopyPlacement, uniformity: str, failures: int, rules: Rulebook
) -> CephCapacityTerms:
    ideal = cluster_capacity_bound(sites, placement)
    is_unequal = uniformity == "unequal"
    if is_unequal:
        ideal = min(ideal, expected_crush_capacity(sites, placement, rules))
    host_loss_bound = bound_after_host_loss(sites, placement, failures)
    hosts_lost = max((recoverable_host_losses(len(site), placement.per_site, failures) for site in sites), default=0)
    copies_equal_hosts = all(len(site) == placement.per_site for site in sites)
    equal_osds = uniformity == "equal"
    return CephCapacityTerms(
        uniformity=uniformity,
        ideal=floor_exact(ideal),
        balance_rule="ceph.balance.unequal" if is_unequal else "ceph.balance.equal",
        after_host_loss=None if host_loss_bound is None else floor_exact(host_loss_bound),
        hosts_lost=hosts_lost,
        host_recovery_rule="ceph.heal.host_unequal" if is_unequal else "ceph.heal.host_equal",
        after_osd_loss=floor_exact(bound_after_osd_loss(sites, placement)),
        osd_recovery_rule=osd_recovery_rule_id(placement.per_site, copies_equal_hosts, equal_osds, rules),
    )


def osd_recovery_rule_id(copies: int, copies_equal_hosts: bool, equal_osds: bool, rules: Rulebook) -> str:
    """Return the id of the rule for the fill share reached after losing one OSD; ``copies`` are per site."""
    if copies_equal_hosts and copies == rules.whole("ceph.capacity.min_copies"):
        return "ceph.heal.osd_three_hosts"
    if copies_equal_hosts:
        return "ceph.heal.osd_copies_equal_hosts"
    return "ceph.heal.osd" if equal_osds else "ceph.heal.osd_mixed"
