"""What the failure of a server does to its VMs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction

from wizard.model.labels.names import join_texts, lost_time
from wizard.model.results.backup_coverage import describe_vms_without_backup
from wizard.model.results.design import Design
from wizard.model.values.durations import approximate_duration, approximate_period
from wizard.model.values.text import Text


def describe_lost_work(minutes: Fraction | int) -> Text:
    """Return the data loss of a failure as a sentence."""
    if minutes:
        return Text("Up to {time} of changes may be lost.", time=lost_time(minutes))
    return Text("No saved data is lost.")


@dataclass(frozen=True, slots=True)
class ServerFailure:
    """The worst case among some clusters. A time is None if it has no known limit."""

    has_reserve: bool
    is_manual: bool
    spans_sites: bool
    outage_minutes: int | None
    lost_minutes: Fraction | int | None
    has_backup: bool
    unprotected_vms: int = 0
    """The VMs without a backup, on servers whose failure needs a restore."""
    restore_mbps: Fraction | int | None = None
    """The bandwidth that the time assumes, if the VMs are restored from another site."""
    needs_restore: bool = False
    """Whether the VMs come back from a backup, as no other server has their disks."""

    @classmethod
    def of(cls, design: Design, clusters: Sequence[Design] = ()) -> ServerFailure:
        """Return the failure in some clusters of a design; by default, in its main one."""
        clusters = clusters or [design.main.design]
        recoveries = [cluster.recovery for cluster in clusters]
        outages = [recovery.rto_minutes for recovery in recoveries]
        losses = [recovery.rpo_minutes for recovery in recoveries]
        restored = [
            cluster for cluster in clusters if not cluster.compute.plans_failure and cluster.recovery.rpo_minutes != 0
        ]
        has_backup = design.includes_backup or design.relies_on_existing_backup
        return cls(
            has_reserve=all(cluster.compute.plans_failure for cluster in clusters),
            is_manual=any(recovery.manual_restart for recovery in recoveries),
            spans_sites=any(recovery.site_loss_survived for recovery in recoveries),
            outage_minutes=None if None in outages else max(minutes or 0 for minutes in outages),
            lost_minutes=None if None in losses else max(minutes or 0 for minutes in losses),
            has_backup=has_backup,
            unprotected_vms=sum(cluster.vms_without_backup for cluster in restored),
            restore_mbps=min(filter(None, map(_restore_mbps, restored)), default=None),
            needs_restore=has_backup and any(cluster.node_count == 1 for cluster in restored),
        )

    @property
    def restarts(self) -> bool:
        """Whether the VMs restart by themselves."""
        return self.has_reserve and not self.is_manual

    @property
    def downtime(self) -> Text:
        """What happens to the server's VMs, as a sentence."""
        if self.outage_minutes is None and self.needs_restore:
            return Text("Its VMs are down until it is repaired and they are restored.")
        if self.outage_minutes is None:
            return Text("Its VMs are down until it is repaired.")
        time = approximate_duration(self.outage_minutes)
        if self.is_manual:
            return Text("An administrator starts its VMs on another server; this takes {time}.", time=time)
        if self.spans_sites:  # The time is that of a whole site.
            return Text("Its VMs restart on another server within {time}.", time=time)
        if self.has_reserve:
            return Text("Its VMs restart on another server in {time}.", time=time)
        if self.restore_mbps is not None:
            text = Text("It is repaired, and work resumes after {time} if its link has {mbps:number} Mbit/s.")
            return text.filled(time=time, mbps=self.restore_mbps)
        return Text("It is repaired, and work resumes after {time}.", time=time)

    @property
    def duration(self) -> Text:
        """How long work stops, in a few words."""
        if self.outage_minutes is None:
            return Text("until it is repaired")
        return approximate_period(self.outage_minutes)

    @property
    def work_stops(self) -> Text:
        """How long work stops, as a sentence."""
        return Text("Work stops {duration}.", duration=self.duration)

    @property
    def data_loss(self) -> Text:
        """What is lost, in sentences."""
        without_backup = describe_vms_without_backup(self.unprotected_vms)
        if without_backup is None:
            return self._loss_with_backup
        return join_texts((self._loss_with_backup, without_backup), " ")

    @property
    def _loss_with_backup(self) -> Text:
        if self.lost_minutes is not None:
            return describe_lost_work(self.lost_minutes)
        if self.has_backup:
            return Text("Anything entered since the last backup is then lost.")
        return Text("Without a backup, its data may be lost.")

    @property
    def lost_work(self) -> Text:
        """What is lost, in a few words."""
        if self.unprotected_vms:
            return Text("possibly all")
        if self.lost_minutes is None:
            return Text("all since the last backup") if self.has_backup else Text("possibly all")
        if self.lost_minutes:
            return Text("up to {time}", time=lost_time(self.lost_minutes))
        return Text("only what was not saved")


def _restore_mbps(cluster: Design) -> Fraction | None:
    times = (figure for figure in cluster.calculations if figure.key == "recovery.rto_minutes")
    return next((Fraction(figure.inputs["mbps"]) for figure in times if "mbps" in figure.inputs), None)


def tolerated_failures(design: Design) -> int:
    """Return the number of server failures that the design tolerates; for a fleet, at every active site."""
    if design.per_site:
        return min(tolerated_failures(site.design) for site in design.active_sites)
    restarts = design.compute.plans_failure and design.recovery.shortfall is None
    planned = design.compute.failures_tolerated if restarts else 0
    storage = design.storage
    if design.quorum.tie_breaker and planned > (site_copies := storage.copies // 2):
        return site_copies - 1  # stretch mode needs a copy at each site that still has a node
    if not storage.is_ceph and (design.rooms or design.racks > 1):
        return min(planned, 2)  # the restart is checked for a whole room or rack, and for any two nodes
    # A whole rack or site may fail, but not as many arbitrary servers: each could hold a different copy.
    pools = (pool for pool in (storage, *storage.pools) if pool.min_size is not None)
    return min([planned, *(pool.copies - (pool.min_size or 0) for pool in pools)])
