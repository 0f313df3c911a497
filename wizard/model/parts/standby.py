"""A standby site: how the VMs are replicated to it, and what that achieves."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, Literal, NamedTuple

from pydantic import Field

from wizard.model.values.input_model import InputModel
from wizard.model.values.text import Text
from wizard.model.values.units import Exact

ReplicationMethod = Literal["rbd-snapshot", "rbd-journal", "zsync", "backup-sync"]
REPLICATION_LABELS: dict[ReplicationMethod, Text] = {
    "rbd-snapshot": Text("Ceph RBD mirroring with snapshots"),
    "rbd-journal": Text("Ceph RBD mirroring with a journal"),
    "zsync": Text("ZFS replication by pve-zsync"),
    "backup-sync": Text("Backup sync with standby nodes"),
}
MANUAL_FAILOVER_NOTICE = Text("Failover is manual: an administrator decides and starts the VMs at the other site.")
_STANDBY_WORDS = ("standby", "ausweich")
"""A site keeps its name in every language, so these are not translated."""


class SiteReplication(InputModel):
    """How the VMs of the other sites reach a standby cluster."""

    method: ReplicationMethod
    """Ceph RBD mirroring with snapshots or a journal, pve-zsync, or a sync between two backup servers."""
    interval_minutes: Annotated[int, Field(ge=1, le=1440)]
    """Minutes between two snapshots or backups; a journal is replayed continuously."""


@dataclass(frozen=True, slots=True)
class StandbyLink:
    """The replication traffic from one site to the standby site."""

    site: str
    daily_bytes: int
    """Data that changes per day in the replicated VMs."""
    mbps_needed: int
    mbps_stated: Exact | None
    first_copy_hours: int
    """Duration of the first copy at the stated bandwidth, or else at the required one."""
    count: int = 1
    """Number of identical branches, each with such a link."""


@dataclass(frozen=True, slots=True)
class Standby:
    """Manual failover to another site. Its data loss and recovery time are in the design's ``recovery``."""

    site: str | None
    """The standby site; null if each data site stands in for the others."""
    method: ReplicationMethod
    interval_minutes: int
    guests: int
    """Number of today's VMs that can be started there."""
    unprotected_guests: int
    links: tuple[StandbyLink, ...]
    unprotected_sites: tuple[str, ...] = ()
    """The sites of the VMs that cannot be started there."""
    unprotected_at_backup_site: int | None = None
    """How many of those VMs run at the same site as their backup server. Null in an older stored result."""
    syncs_standby_only: bool | None = None
    """Whether the backup sync leaves out the VMs that cannot be started there. Null in an older stored result."""
    has_witness: bool = False
    """Whether the QDevice stands at the standby site, because the cluster there needs it."""

    @property
    def mirrors_rbd(self) -> bool:
        """Whether the method is Ceph RBD mirroring of either kind."""
        return self.method in ("rbd-snapshot", "rbd-journal")

    @property
    def needs_backups(self) -> bool:
        """Whether only VMs with a backup can be taken over."""
        return self.method == "backup-sync"


class VmCoverage(NamedTuple):
    """The numbers of VMs that are taken over and left out, counting every branch."""

    covered: int
    left_out: int

    def describe(self) -> Text:
        """Return how many of the VMs the standby site takes over."""
        total = self.covered + self.left_out
        if self.left_out or total == 1:
            return Text("The standby site takes over {n:number} of {total:VM|VMs}.", n=self.covered, total=total)
        return Text("The standby site takes over all {n:VM|VMs}.", n=total)


def describe_interval(standby: Standby) -> Text:
    """Return how often the changes are sent to the other site."""
    if standby.method == "rbd-journal":
        return Text("continuously")
    return Text("every {interval:minutes}", interval=standby.interval_minutes)


def describe_replication(standby: Standby) -> Text:
    """Return the method with its interval."""
    return Text("{method}, {interval}", method=REPLICATION_LABELS[standby.method], interval=describe_interval(standby))


def describe_coverage(standby: Standby) -> Text:
    """Return how many VMs can be started at the other site, and how many cannot."""
    if standby.unprotected_guests:
        return Text("{n:VM|VMs} covered, {others} not covered", n=standby.guests, others=standby.unprotected_guests)
    return Text("{n:VM|VMs} covered", n=standby.guests)


def describe_bandwidth(link: StandbyLink) -> Text:
    """Return the required and the stated bandwidth of a link."""
    if link.mbps_stated is None:
        return Text(
            "{needed:number} Mbit/s for replication; the link’s bandwidth is not stated", needed=link.mbps_needed
        )
    text = Text("{needed:number} Mbit/s for replication, {stated:number} Mbit/s available")
    return text.filled(needed=link.mbps_needed, stated=link.mbps_stated)


def standby_site_label(name: str | Text) -> Text:
    """Return the name of the standby site, marked as such unless the name says so."""
    if any(word in str(name).casefold() for word in _STANDBY_WORDS):
        return Text("{name}", name=name)
    return Text("{site} (standby)", site=name)
