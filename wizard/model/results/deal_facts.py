"""The facts of a deal, from which every document chooses its sentences. No chapter works them out again."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple, get_args

from wizard.model.inputs.project import Project
from wizard.model.labels.site_phrases import are_rooms
from wizard.model.parts.standby import Standby
from wizard.model.results.backup_facts import BackupFacts, backup_facts
from wizard.model.results.design import Design, SiteDesign
from wizard.model.results.findings import NO_REBUILD_RULES
from wizard.model.results.missing_copy import describe_missing_copy
from wizard.model.results.runway import ResourceRunway, first_limit
from wizard.model.results.server_failure import ServerFailure, tolerated_failures
from wizard.model.results.site_facts import (
    Guests,
    LossOutcome,
    SiteFacts,
    SiteLoss,
    loss_without_failover,
    site_facts,
)
from wizard.model.results.site_loss import SiteFailover, site_failovers, survives_loss_of_any_site
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.text import Text

Service = Literal["installation", "migration", "training"]
Layout = Literal["none", "server", "cluster", "rooms", "sites", "clusters"]
"""What runs the VMs: no known server, one server, one cluster in one or several rooms, one cluster or server at each of
several sites, or several clusters at one site."""


class FailureGroup(NamedTuple):
    """The sites with a failover reserve, or those without, and the worst that a server's failure does there."""

    sites: tuple[SiteFacts, ...]
    failure: ServerFailure
    shortfall: Text | None
    """The planned failure after which a VM cannot restart."""
    cannot_rebuild: bool
    """Whether Ceph has no node for the copies of a failed one."""
    failover: SiteLoss | None = None
    """The manual failover to another site, which servers without a reserve can use instead of a repair."""

    @property
    def clusters(self) -> list[SiteDesign]:
        """The clusters, for their names."""
        return [site.cluster for site in self.sites]

    @property
    def vms_without_ha(self) -> int:
        """The VMs that may have to wait for the repair although others restart."""
        return sum(site.vms_without_ha for site in self.sites)


class CapacityLimits(NamedTuple):
    """What runs out first with the planned growth. Each is None if it has no date."""

    servers: ResourceRunway | None = None
    """Cores, memory or storage."""
    is_at_standby_site: bool = False
    backup: ResourceRunway | None = None
    """The backup space, if it is full before that."""


@dataclass(frozen=True, slots=True)
class DealFacts:
    """What an offer runs, sells and promises. It follows from the result, so a sent revision's never changes."""

    layout: Layout
    sites: tuple[SiteFacts, ...]
    site_count: int
    """The sites that run VMs in normal operation, including each room and each identical branch."""
    has_several_locations: bool
    """Whether equipment stands in more than one place, if only a witness or a backup server."""
    guests: Guests
    standby: Standby | None
    standby_servers: int
    reused_servers: int
    """At all sites, including the standby site."""
    keeps_servers: bool
    """Whether VMs stay on the customer's servers, whether these are described or not."""
    is_sound: bool
    """False with a blocker: nothing is then promised about failures or capacity."""
    server_failures: tuple[FailureGroup, ...]
    sites_losing_data: tuple[SiteDesign, ...]
    """The redundant clusters in which a node failure can lose data. Empty if that is so in all of them."""
    tolerated_failures: int
    failovers: tuple[SiteFailover, ...]
    survives_any_site: bool
    """Whether the VMs of every site restart automatically at another one."""
    missing_copy: Text | None
    """How many VMs have neither a replica nor a backup at another site, despite a standby site."""
    backup: BackupFacts
    limits: CapacityLimits
    services: frozenset[Service] = frozenset()
    """Those that the total includes."""
    optional_services: frozenset[Service] = frozenset()
    has_unnamed_work: bool = False
    """Only in a revision sent without marks: whether a service's name did not say what it includes."""
    needs_migration: bool = False
    reinstalled_servers: int = 0
    """The reused servers that run another hypervisor today."""

    @property
    def has_failover(self) -> bool:
        """Whether another node or site takes over any VM."""
        return bool(self.failovers) or any(group.failure.has_reserve for group in self.server_failures)

    @property
    def is_in_rooms(self) -> bool:
        """Whether the only cluster spans rooms, which the texts then do not call sites."""
        return self.layout == "rooms" and are_rooms(self.main_site.cluster.design.rooms)

    @property
    def needs_manager(self) -> bool:
        """Whether the design plans Datacenter Manager for its clusters."""
        return self.layout in ("sites", "clusters")

    @property
    def sells_manager_setup(self) -> bool:
        """Whether the installation includes Datacenter Manager. That of parts alone does not."""
        installs_nodes = bool(self.reinstalled_servers) or any(site.new_servers for site in self.sites)
        return self.needs_manager and "installation" in self.services and installs_nodes

    @property
    def has_nodes(self) -> bool:
        """Whether the servers that run the VMs are known, and not only a backup server."""
        return self.layout != "none"

    @property
    def servers(self) -> int:
        """The servers that run VMs in normal operation."""
        return sum(site.new_servers + site.reused_servers for site in self.sites)

    @property
    def main_site(self) -> SiteFacts:
        """The main cluster, where a branch may come first."""
        return next((site for site in self.sites if site.cluster.role == "main"), self.sites[0])

    @property
    def shortfall(self) -> Text | None:
        """The planned failure after which a VM cannot restart, at any site."""
        return next((group.shortfall for group in self.server_failures if group.shortfall), None)

    @property
    def manual_failover(self) -> SiteFailover | None:
        """The failover to a standby site, or between data sites."""
        return next((failover for failover in self.failovers if not failover.is_automatic), None)

    @property
    def sites_without_failover(self) -> list[SiteFacts]:
        """The sites whose VMs no other site takes over."""
        return [site for site in self.sites if not site.site_loss.has_failover]

    @property
    def worst_site_loss(self) -> SiteLoss | None:
        """What the loss of such a site does at worst; None if every site has a failover."""
        if not self.has_nodes:
            return loss_without_failover(self.backup)
        return max((site.site_loss for site in self.sites_without_failover), key=severity_of, default=None)


def severity_of(loss: SiteLoss) -> tuple[int, bool, float]:
    """Return a key that is greater for a worse outcome. An unknown data loss is worse than any known one."""
    return get_args(LossOutcome).index(loss.outcome), loss.lost_minutes is None, float(loss.lost_minutes or 0)


def design_facts(design: Design, project: Project | None = None) -> DealFacts:
    """Return the facts that follow from a design. The guests and the branches are known only with its project."""
    # Every chapter and condition asks again. Identity is quicker to compare, and the key keeps both objects alive.
    key = (id(design), id(project), design, project)
    return _FACTS_CACHE.get_or_compute(key, lambda: _derive_facts(design, project))


_FACTS_CACHE = EqualityCache[tuple[object, ...], DealFacts](maxsize=4)


def _derive_facts(design: Design, project: Project | None) -> DealFacts:
    backup = backup_facts(design)
    failovers = tuple(site_failovers(design))
    sites = tuple(site_facts(design, backup, failovers, project)) if design.has_nodes else ()
    return DealFacts(
        layout=_layout(design),
        sites=sites,
        site_count=design.active_site_count,
        has_several_locations=design.has_several_locations,
        guests=Guests(sum(site.guests.vms for site in sites), sum(site.guests.containers for site in sites)),
        standby=design.standby,
        standby_servers=sum(nodes.count for nodes in design.standby_nodes),
        reused_servers=design.retained_nodes,
        keeps_servers=design.keeps_servers,
        is_sound=not design.blockers,
        server_failures=tuple(_failure_groups(design, sites)),
        sites_losing_data=design.sites_losing_data,
        tolerated_failures=tolerated_failures(design) if sites else 0,
        failovers=failovers,
        survives_any_site=survives_loss_of_any_site(design),
        missing_copy=describe_missing_copy(design),
        backup=backup,
        limits=_capacity_limits(design),
    )


def _layout(design: Design) -> Layout:
    if not design.has_nodes:
        return "none"
    if design.has_further_clusters:
        return "clusters"
    if design.is_fleet:
        return "sites"
    if design.failover_rooms:
        return "rooms"
    return "server" if sum(nodes.count for nodes in design.active_nodes) == 1 else "cluster"


def _failure_groups(design: Design, sites: Sequence[SiteFacts]) -> Iterator[FailureGroup]:
    for has_reserve in (True, False):
        matching = tuple(site for site in sites if site.server_failure.has_reserve == has_reserve)
        clusters = [site.cluster.design for site in matching]
        if not clusters:
            continue
        shortfall = next((cluster.recovery.shortfall for cluster in clusters if cluster.recovery.shortfall), None)
        cannot_rebuild = any(finding.rule in NO_REBUILD_RULES for cluster in clusters for finding in cluster.findings)
        failover = None
        if not has_reserve and all(site.site_loss.outcome == "manual" for site in matching):
            failover = max((site.site_loss for site in matching), key=severity_of)
        yield FailureGroup(matching, ServerFailure.of(design, clusters), shortfall, cannot_rebuild, failover)


def _capacity_limits(design: Design) -> CapacityLimits:
    pools = [pool for runway in design.runway for pool in runway.stated_pools]
    first = first_limit(pools)
    has_unknown_storage = design.has_nodes and not design.storage.specified  # It may be full long before.
    if first is None or first.until is None or design.blockers or has_unknown_storage:
        return CapacityLimits()
    backup = first if first.resource == "backup" else None
    servers = first_limit(pool for pool in pools if pool.resource != "backup")
    if servers is None or servers.until is None:
        return CapacityLimits(backup=backup)
    active = (pool for site in design.active_sites for runway in site.design.runway for pool in runway.stated_pools)
    is_at_standby_site = bool(design.standby_nodes) and all(pool.until != servers.until for pool in active)
    return CapacityLimits(servers, is_at_standby_site, backup)
