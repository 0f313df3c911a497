"""Machines of a design other than its compute nodes: backup servers, QDevice host and tie-breaker."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction

from wizard.engine.backup.media import Media, media
from wizard.engine.backup.server import BackupServer, cheapest_server
from wizard.engine.backup.stored import stored
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.demand.ledger import Ledger
from wizard.engine.recovery import RestoreSource
from wizard.engine.tie_breaker import Machine
from wizard.engine.topologies import networks
from wizard.engine.topologies.kind import NetworkNeed, Shape
from wizard.model.backup import BackupRange
from wizard.model.calculation import Calculation
from wizard.model.catalogue import HostedBackup, QuorumHost

HOSTED = Formula("max(1, ceil(stored / each))")


@dataclass(frozen=True, slots=True)
class BackupPlan:
    """The backup servers of a project, the same for every topology."""

    server: BackupServer | None
    places: int
    """Number of backup locations: one, or two with an off-site server."""
    each: int
    """Identical servers per location; the guests are divided among them."""
    stored: BackupRange
    """Backup data stored at one location."""
    calculations: tuple[Calculation, ...]
    media: Media = field(default_factory=Media)
    """Additional media of each server at the first location: tape, removable disks, object store cache."""
    elsewhere: bool = False
    """Whether another part of the design is billed for the servers, as with the sites of a fleet."""
    remote: bool = False
    """Whether the servers are at another site, as with the branches of a fleet."""
    line_mbps: Fraction | None = None
    """Bandwidth of the link to that site, if known [Mbit/s]."""
    hosted: HostedBackup | None = None
    """Storage rented from a provider instead of a second server."""

    @property
    def servers(self) -> int:
        """Number of servers at all locations."""
        return self.places * self.each

    @property
    def share(self) -> int:
        """Typical backup data stored on one server [bytes]."""
        typical = self.stored.typical_bytes
        return typical if self.each == 1 else -(-typical // self.each)

    @property
    def cents(self) -> int:
        """Price of the servers, including subscriptions for the whole term [cents]."""
        return 0 if self.server is None else self.servers * self.server.cents + self.each * self.media.cents


def backup_plan(workshop: Workshop) -> BackupPlan | None:
    """Size the backup servers, if backups are wanted, at one location or, with an off-site copy, at two.

    Data that exceeds one machine is divided equally among the fewest servers that hold it.

    Returns
    -------
    BackupPlan or None
        The plan has no server if even the maximum number of servers per location is too small.
    """
    context = workshop.context
    if not context.answers.backup_wanted:
        return None
    ledger = Ledger(context.rules)
    kept = stored(context, ledger)
    hosted = _hosted(kept.typical_bytes, context)
    places = 1 if context.answers.offsite == "none" or hosted is not None else 2
    for each in range(1, context.rules.whole("backup.servers_of_a_place") + 1):
        plan = BackupPlan(None, places, each, kept, tuple(ledger.calculations), hosted=hosted)
        copies = media(plan.share, context)
        server = cheapest_server(plan.share, workshop, copies)
        if server is None and copies.removable is not None:  # no server has enough bays for a removable set
            copies = replace(copies, removable=None)
            server = cheapest_server(plan.share, workshop, copies)
        if server is not None:
            return replace(plan, server=server, media=copies)
    return BackupPlan(None, places, 1, kept, tuple(ledger.calculations), media(kept.typical_bytes, context))


def own_networks(shape: Shape, plan: BackupPlan | None, context: Context) -> tuple[NetworkNeed, ...]:
    """Return the requested separate networks; a backup network only at a site with backup servers."""
    found = networks.management(context)
    if not context.answers.backup.own_network or plan is None or plan.server is None or plan.remote:
        return found
    ((_, kind),) = plan.server.network.ports
    return (networks.backup(context, kind.gbps, kind.connector, plan.each, shape.sites), *found)


def with_own_networks(shapes: Sequence[Shape], plan: BackupPlan | None, context: Context) -> Sequence[Shape]:
    """Return the shapes of one topology with their :func:`separate_networks` added."""
    own = own_networks(shapes[0], plan, context) if shapes else ()
    return [replace(shape, networks=(*shape.networks, *own)) for shape in shapes] if own else shapes


def hosted_units(stored: int, part: HostedBackup) -> Amount:
    """Return the number of storage units to rent from a provider for ``stored_bytes``."""
    return Amount(HOSTED, {"stored": (stored, "bytes"), "each": (part.bytes, "bytes")})


def _hosted(stored: int, context: Context) -> HostedBackup | None:
    if context.answers.offsite != "hosted" or context.answers.air_gapped:
        return None
    offers = context.catalogue.hosted_backups
    return min(offers, key=lambda one: one.cents * hosted_units(stored, one).value(context.rules), default=None)


def quorum_host(context: Context) -> QuorumHost | None:
    """Return the cheapest QDevice host for the bill, or None if the customer already has one."""
    if context.answers.quorum_host:
        return None
    return min(context.catalogue.quorum_hosts, key=lambda host: (host.cents, host.id), default=None)


@dataclass(frozen=True, slots=True)
class Extras:
    """Machines that a design needs in addition to its compute nodes."""

    backup: BackupPlan | None = None
    quorum_host: QuorumHost | None = None
    tie_breaker: Machine | None = None

    @property
    def own_backup(self) -> BackupPlan | None:
        """The backup plan, if its servers are on this design's bill."""
        if self.backup is None or self.backup.server is None or self.backup.elsewhere:
            return None
        return self.backup

    def restore_source(self, node_gbps: int | None, target: int | None) -> RestoreSource | None:
        """Return the restore source for nodes with this port speed and drive write rate [bytes/s].

        Return None if there is no backup server.
        """
        if self.backup is None or self.backup.server is None:
            return None
        plan, server = self.backup, self.backup.server
        own = min(kind.gbps for _, kind in server.network.ports)
        gbps = own if node_gbps is None else min(own, node_gbps)
        return RestoreSource(
            server.store.drive.kind != "hdd", server.store.drives, gbps, plan.remote, plan.line_mbps, target
        )
