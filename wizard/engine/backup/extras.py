"""Machines of a design other than its compute nodes: backup servers, QDevice host and tie-breaker."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction

from wizard.engine.backup.datastore_usage import estimate_stored_bytes
from wizard.engine.backup.media import BackupMedia, choose_backup_media
from wizard.engine.backup.server import BackupServer, cheapest_backup_server
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import BoundFormula, Formula
from wizard.engine.demand.ledger import Ledger
from wizard.engine.recovery import RestoreSource
from wizard.engine.tie_breaker import AuxiliaryMachine
from wizard.engine.topologies import networks
from wizard.engine.topologies.spec import NetworkNeed, Shape
from wizard.model.backup import BackupRange
from wizard.model.calculation import Calculation
from wizard.model.catalogue import HostedBackup, QuorumHost

HOSTED_UNITS_FORMULA = Formula("max(1, ceil(stored / each))")


@dataclass(frozen=True, slots=True)
class BackupPlan:
    """The backup servers of a project, the same for every topology."""

    server: BackupServer | None
    locations: int
    """Number of backup locations: one, or two with an off-site server."""
    servers_per_location: int
    """Identical servers per location; the guests are divided among them."""
    stored: BackupRange
    """Backup data stored at one location."""
    calculations: tuple[Calculation, ...]
    media: BackupMedia = field(default_factory=BackupMedia)
    """Additional media of each server at the first location: tape, removable disks, object store cache."""
    billed_elsewhere: bool = False
    """Whether another part of the design is billed for the servers, as with the sites of a fleet."""
    remote: bool = False
    """Whether the servers are at another site, as with the branches of a fleet."""
    link_mbps: Fraction | None = None
    """Bandwidth of the link to that site, if known [Mbit/s]."""
    hosted: HostedBackup | None = None
    """Storage rented from a provider instead of a second server."""

    @property
    def server_count(self) -> int:
        """Number of servers at all locations."""
        return self.locations * self.servers_per_location

    @property
    def bytes_per_server(self) -> int:
        """Typical backup data stored on one server [bytes]."""
        typical = self.stored.typical_bytes
        return typical if self.servers_per_location == 1 else -(-typical // self.servers_per_location)

    @property
    def cents(self) -> int:
        """Price of the servers, including subscriptions for the whole term [cents]."""
        return (
            0
            if self.server is None
            else self.server_count * self.server.cents + self.servers_per_location * self.media.cents
        )


def plan_backup(search_cache: SearchCache) -> BackupPlan | None:
    """Size the backup servers, if backups are wanted, at one location or, with an off-site copy, at two.

    Data that exceeds one machine is divided equally among the fewest servers that hold it.

    Returns
    -------
    BackupPlan or None
        The plan has no server if even the maximum number of servers per location is too small.
    """
    context = search_cache.context
    if not context.answers.backup_wanted:
        return None
    ledger = Ledger(context.rules)
    stored_range = estimate_stored_bytes(context, ledger)
    hosted = _cheapest_hosted_backup(stored_range.typical_bytes, context)
    locations = 1 if context.answers.offsite == "none" or hosted is not None else 2
    for per_location in range(1, context.rules.whole("backup.servers_of_a_place") + 1):
        plan = BackupPlan(None, locations, per_location, stored_range, tuple(ledger.calculations), hosted=hosted)
        backup_media = choose_backup_media(plan.bytes_per_server, context)
        server = cheapest_backup_server(plan.bytes_per_server, search_cache, backup_media)
        if server is None and backup_media.removable is not None:  # no server has enough bays for a removable set
            backup_media = replace(backup_media, removable=None)
            server = cheapest_backup_server(plan.bytes_per_server, search_cache, backup_media)
        if server is not None:
            return replace(plan, server=server, media=backup_media)
    return BackupPlan(
        None,
        locations,
        1,
        stored_range,
        tuple(ledger.calculations),
        choose_backup_media(stored_range.typical_bytes, context),
    )


def separate_networks(shape: Shape, plan: BackupPlan | None, context: Context) -> tuple[NetworkNeed, ...]:
    """Return the requested separate networks; a backup network only at a site with backup servers."""
    management_needs = networks.management_networks(context)
    if not context.answers.backup.own_network or plan is None or plan.server is None or plan.remote:
        return management_needs
    ((_, kind),) = plan.server.network.ports
    return (
        networks.backup_network(context, kind.gbps, kind.connector, plan.servers_per_location, shape.sites),
        *management_needs,
    )


def with_separate_networks(shapes: Sequence[Shape], plan: BackupPlan | None, context: Context) -> Sequence[Shape]:
    """Return the shapes of one topology with their :func:`separate_networks` added."""
    separate = separate_networks(shapes[0], plan, context) if shapes else ()
    return [replace(shape, networks=(*shape.networks, *separate)) for shape in shapes] if separate else shapes


def required_hosted_units(stored_bytes: int, part: HostedBackup) -> BoundFormula:
    """Return the number of storage units to rent from a provider for ``stored_bytes``."""
    return BoundFormula(HOSTED_UNITS_FORMULA, {"stored": (stored_bytes, "bytes"), "each": (part.bytes, "bytes")})


def _cheapest_hosted_backup(stored_bytes: int, context: Context) -> HostedBackup | None:
    if context.answers.offsite != "hosted" or context.answers.air_gapped:
        return None
    offers = context.catalogue.hosted_backups
    return min(
        offers,
        key=lambda offer: offer.cents * required_hosted_units(stored_bytes, offer).value(context.rules),
        default=None,
    )


def choose_quorum_host(context: Context) -> QuorumHost | None:
    """Return the cheapest QDevice host for the bill, or None if the customer already has one."""
    if context.answers.quorum_host:
        return None
    return min(context.catalogue.quorum_hosts, key=lambda host: (host.cents, host.id), default=None)


@dataclass(frozen=True, slots=True)
class AuxiliaryMachines:
    """Machines that a design needs in addition to its compute nodes."""

    backup: BackupPlan | None = None
    quorum_host: QuorumHost | None = None
    tie_breaker: AuxiliaryMachine | None = None

    @property
    def billed_backup(self) -> BackupPlan | None:
        """The backup plan, if its servers are on this design's bill."""
        if self.backup is None or self.backup.server is None or self.backup.billed_elsewhere:
            return None
        return self.backup

    def restore_source(self, node_gbps: int | None, target_rate: int | None) -> RestoreSource | None:
        """Return the restore source for nodes with this port speed and drive write rate [bytes/s].

        Return None if there is no backup server.
        """
        if self.backup is None or self.backup.server is None:
            return None
        plan, server = self.backup, self.backup.server
        server_gbps = min(kind.gbps for _, kind in server.network.ports)
        gbps = server_gbps if node_gbps is None else min(server_gbps, node_gbps)
        return RestoreSource(
            server.store.drive.kind != "hdd", server.store.drive_count, gbps, plan.remote, plan.link_mbps, target_rate
        )
