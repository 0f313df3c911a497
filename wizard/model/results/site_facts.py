"""What runs at one site, on which servers, and what a failure does there."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple

from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import default_site_name, with_site_settings_in_groups
from wizard.model.results.backup_facts import BackupFacts
from wizard.model.results.design import ClusterDesign, Design, SiteDesign
from wizard.model.results.server_failure import ServerFailure
from wizard.model.results.site_loss import SiteFailover
from wizard.model.values.text import Text
from wizard.model.values.units import Exact

LossOutcome = Literal["automatic", "manual", "restore", "portable", "unchecked", "backups-lost", "no-backup"]
"""From the best to the worst: a failover, a restore to new servers, one from media that someone has taken off site,
the customer's own backup, and the loss of the data with or without its backups."""


class Guests(NamedTuple):
    """Numbers of running guests, counting every branch."""

    vms: int = 0
    containers: int = 0

    @property
    def total(self) -> int:
        """The VMs and the containers."""
        return self.vms + self.containers

    def describe_kinds(self) -> Text:
        """Return what they are, without their numbers."""
        if not self.containers:
            return Text("VMs")
        return Text("VMs and containers") if self.vms else Text("containers")

    def describe(self) -> Text:
        """Return the numbers, such as “8 VMs and 20 containers”."""
        if not self.containers:
            return Text("{n:VM|VMs}", n=self.vms)
        if not self.vms:
            return Text("{n:container|containers}", n=self.containers)
        return Text("{n:VM|VMs} and {containers:container|containers}", n=self.vms, containers=self.containers)


class SiteLoss(NamedTuple):
    """What the loss of a site does to its VMs. A time is None if it is not known."""

    outcome: LossOutcome
    lost_minutes: Exact | None = None
    recovery_minutes: int | None = None

    @property
    def has_failover(self) -> bool:
        """Whether another site takes over."""
        return self.outcome in ("automatic", "manual")


@dataclass(frozen=True, slots=True)
class SiteFacts:
    """One cluster or single server that runs VMs in normal operation; it stands for all identical branches."""

    cluster: SiteDesign
    """For its name, role and number."""
    is_branch: bool
    guests: Guests
    vms_without_ha: int
    new_servers: int
    reused_servers: int
    server_failure: ServerFailure
    site_loss: SiteLoss
    has_backup_server: bool


def site_facts(
    design: Design, backup: BackupFacts, failovers: Sequence[SiteFailover], project: Project | None
) -> Iterator[SiteFacts]:
    """Yield the facts of each cluster but those of the standby site. Without the project, no guests are counted."""
    guests = _count_guests(project)
    branches = {site.name for site in project.sites if site.role == "branch"} if project else set()
    for cluster in design.clusters:
        if design.is_standby_site(cluster.site):
            continue
        names = cluster.rooms or (cluster.site,)
        own_guests = guests[None]
        if design.per_site:
            own_guests = sum((guests.get((name, cluster.cluster), Counter()) for name in names), Counter[str]())
        has_backup_server = backup.kind == "server" and (backup.site is None or backup.site in names)
        reused = cluster.design.retained_nodes
        yield SiteFacts(
            cluster=SiteDesign(
                cluster.site or "", cluster.topology, cluster.design, cluster.count, cluster.role, cluster.cluster
            ),
            is_branch=cluster.role != "main" and cluster.site in branches,
            guests=Guests(own_guests["vm"], own_guests["container"]),
            vms_without_ha=own_guests["without HA"],
            new_servers=cluster.count * (cluster.design.node_count - reused),
            reused_servers=cluster.count * reused,
            server_failure=ServerFailure.of(design, [cluster.design]),
            site_loss=_failover_of(cluster, design, failovers) or _restore_of(cluster, backup, has_backup_server),
            has_backup_server=has_backup_server,
        )


def _count_guests(project: Project | None) -> dict[tuple[str | None, str | None] | None, Counter[str]]:
    """Count the running guests by site and further cluster, and all of them under None."""
    counts: dict[tuple[str | None, str | None] | None, Counter[str]] = {None: Counter()}
    if project is None:
        return counts
    default_site = default_site_name(project)
    for group in with_site_settings_in_groups(project).workload.groups:
        if group.disks_only:
            continue
        for place in (None, (group.site or default_site, group.cluster)):
            of_place = counts.setdefault(place, Counter())
            of_place[group.kind] += group.count
            if group.ha is False:
                of_place["without HA"] += group.count
    return counts


def _failover_of(cluster: ClusterDesign, design: Design, failovers: Sequence[SiteFailover]) -> SiteLoss | None:
    for failover in failovers:
        if failover.is_automatic and cluster.design.recovery.site_loss_survived:
            return SiteLoss("automatic", failover.rpo_minutes, failover.rto_minutes)
        if not failover.is_automatic and _is_replicated(cluster, design):
            return SiteLoss("manual", failover.rpo_minutes, failover.rto_minutes)
    return None


def _is_replicated(cluster: ClusterDesign, design: Design) -> bool:
    """Return whether another site takes over at least some VMs of a cluster's site."""
    standby = design.standby
    if standby is None or cluster.site not in standby.unprotected_sites:
        return True
    return any(link.site in (cluster.site, *cluster.rooms) for link in standby.links)


def _restore_of(cluster: ClusterDesign, backup: BackupFacts, has_backup_server: bool) -> SiteLoss:
    if backup.kind == "server" and not has_backup_server:
        # Its backups are at another site anyway. A single server loses as much as in any other failure.
        has_reserve = cluster.design.compute.plans_failure
        own_loss = None if has_reserve else cluster.design.recovery.rpo_minutes or None
        return SiteLoss("restore", own_loss or backup.lost_minutes)
    return loss_without_failover(backup)


def loss_without_failover(backup: BackupFacts) -> SiteLoss:
    """Return what the loss of the site with the first backup does, unless another site takes over."""
    if backup.kind == "customer":
        return SiteLoss("unchecked")
    if backup.kind == "none":
        return SiteLoss("no-backup")
    if backup.survives_site:
        return SiteLoss("restore", backup.lost_minutes)
    return SiteLoss("portable" if backup.media else "backups-lost")
