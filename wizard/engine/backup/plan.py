"""The backup plan of a project: proposed by the search, or derived from a stored configuration."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction

from wizard.engine.availability.recovery import RestoreSource
from wizard.engine.backup.datastore import datastore_of, datastore_usable_bytes
from wizard.engine.backup.datastore_usage import estimate_stored_bytes
from wizard.engine.backup.media import BackupMedia, RemovableChoice, TapeChoice, choose_backup_media
from wizard.engine.backup.restore import required_restore_rate
from wizard.engine.backup.server import (
    BackupServer,
    cheapest_backup_server,
    closest_pinned_server,
    lan_card_gbps,
    with_server_ports,
)
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context
from wizard.engine.demand.equality_cache import EqualityCache
from wizard.engine.demand.formula import BoundFormula, Formula
from wizard.engine.demand.horizon import Demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.demand.limits import enforced_limits, standard_limits
from wizard.engine.topologies import networks
from wizard.engine.topologies.spec import NetworkNeed, Shape
from wizard.model.backup import BackupRange
from wizard.model.calculation import Calculation
from wizard.model.catalogue import HostedBackup
from wizard.model.configuration import (
    BackupConfiguration,
    Cartridges,
    ClusterConfiguration,
    HostedUnits,
    TapeDrives,
    TapeSetup,
)
from wizard.model.node_group import Adapters, Drives, total_count
from wizard.model.rulebook import Rulebook
from wizard.model.units import BITS_PER_BYTE, GB, ceil_exact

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
    remote: bool = False
    """Whether the servers are at another site, as with the branches of a fleet."""
    link_mbps: Fraction | None = None
    """Bandwidth of the link to that site, if known [Mbit/s]."""
    hosted: HostedBackup | None = None
    """Storage rented from a provider instead of a second server."""
    is_copy_remote: bool = False
    """Whether the second location is the standby site, and so not a room of the cluster that has the first."""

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


_STORED_CACHE = EqualityCache[tuple[Demand, Answers, Rulebook], tuple[BackupRange, tuple[Calculation, ...]]](maxsize=8)


def stored_backups(context: Context) -> tuple[BackupRange, tuple[Calculation, ...]]:
    """Return the backup data at one location with its calculations. Cached, as it is the same for every topology."""

    def estimate() -> tuple[BackupRange, tuple[Calculation, ...]]:
        ledger = Ledger(context.rules)
        return estimate_stored_bytes(context, ledger), tuple(ledger.calculations)

    return _STORED_CACHE.get_or_compute((context.demand, context.answers, context.rules), estimate)


def plan_backup(search_cache: SearchCache, min_restore_rate: int = 0) -> BackupPlan | None:
    """Size the backup servers, if backups are wanted, at one location or, with an off-site copy, at two.

    The guests are divided equally among several servers if one is too small, or too slow for the standard or
    for ``min_restore_rate`` [bytes/s].

    Returns
    -------
    BackupPlan or None
        If even the maximum number of servers per location is too small, the plan has no server, or the closest one
        with the pinned parts.
    """
    context = search_cache.context
    if not context.answers.backup_wanted:
        return None
    stored_range, calculations = stored_backups(context)
    hosted = _cheapest_hosted_backup(stored_range.typical_bytes, context)
    locations = 1 if context.answers.offsite == "none" or hosted is not None else 2
    empty = BackupPlan(None, locations, 1, stored_range, calculations, hosted=hosted)
    hours = enforced_limits(context.answers, context.rules).restore_hours
    economy_hours = standard_limits(context.answers, context.rules, "economy").restore_hours
    rates = [required_restore_rate(limit, context) for limit in (hours, economy_hours, None)]
    for rate in dict.fromkeys((*(max(rate, min_restore_rate) for rate in rates), *rates)):
        if (plan := _cheapest_servers(empty, rate, search_cache)) is not None:
            return plan
    backup_media = choose_backup_media(stored_range.typical_bytes, context)
    server = closest_pinned_server(stored_range.typical_bytes, search_cache)
    return BackupPlan(server, locations, 1, stored_range, calculations, backup_media, hosted=hosted if server else None)


def _cheapest_servers(empty: BackupPlan, restore_rate: int, search_cache: SearchCache) -> BackupPlan | None:
    """Return the plan whose servers restore at this total rate [bytes/s].

    It has the fewest servers that suffice, unless a few more servers with hard disks cost less than those with flash.
    """
    context, rules = search_cache.context, search_cache.context.rules
    gbps = rules("backup.gbps")
    if not context.answers.backup.own_network:
        gbps = max(gbps, Fraction(context.answers.pins.vm_gbps or enforced_limits(context.answers, rules).vm_gbps))
    fewest = max(1, ceil_exact(restore_rate / (gbps * GB / BITS_PER_BYTE * rules("backup.link_share"))))
    with_disks = ceil_exact(restore_rate / rules("backup.rate_restore_hdd"))
    extra = rules.whole("backup.extra_disk_servers")
    best: BackupPlan | None = None
    for count in range(fewest, rules.whole("backup.servers_of_a_place") + 1):
        if best is None or count == with_disks <= best.servers_per_location + extra:
            plan = _with_server(replace(empty, servers_per_location=count), -(-restore_rate // count), search_cache)
            if plan is not None and (best is None or plan.cents < best.cents):
                best = plan
    return best


def _with_server(plan: BackupPlan, restore_rate: int, search_cache: SearchCache) -> BackupPlan | None:
    media = choose_backup_media(plan.bytes_per_server, search_cache.context)
    server = cheapest_backup_server(plan.bytes_per_server, search_cache, media, restore_rate)
    if server is None and media.removable is not None:  # no server has enough bays for a removable set
        media = replace(media, removable=None)
        server = cheapest_backup_server(plan.bytes_per_server, search_cache, media, restore_rate)
    return None if server is None else replace(plan, server=server, media=media)


def with_ports_of(cluster: ClusterConfiguration, plan: BackupPlan | None, cache: SearchCache) -> BackupPlan | None:
    """Return a proposed plan whose servers have the port type of a cluster's VM network, to share its switches."""
    group = cluster.groups[0]
    if plan is None or plan.server is None or plan.remote or group.connections_to("backup"):
        return plan
    ports = group.connections_to("production")[0]
    is_fast = ports.gbps >= cache.context.rules("backup.gbps")
    server = with_server_ports(plan.server, ports, cache) if is_fast else plan.server
    own = server.machine.connections[0]
    plan = replace(plan, server=server)
    return (
        plan
        if (own.gbps, own.connector) == (ports.gbps, ports.connector)
        else on_existing_switches(plan, cache.context)
    )


def on_existing_switches(plan: BackupPlan, context: Context) -> BackupPlan:
    """Return a proposed plan for servers that share no new switches; it has no server if no card suits the others."""
    is_possible = context.answers.backup.own_network or lan_card_gbps(context) is None
    return plan if is_possible else replace(plan, server=None)


def local_server_count(plan: BackupPlan | None) -> int:
    """Return the number of backup servers at the site of the nodes."""
    return 0 if plan is None or plan.server is None or plan.remote else plan.servers_per_location


def separate_networks(shape: Shape, plan: BackupPlan | None, context: Context) -> tuple[NetworkNeed, ...]:
    """Return the requested separate networks; a backup network only at a site with backup servers."""
    management_needs = networks.management_networks(context)
    if not context.answers.backup.own_network or plan is None or plan.server is None or plan.remote:
        return management_needs
    kind = plan.server.machine.connections[0]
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


def backup_configuration(plan: BackupPlan | None, context: Context) -> BackupConfiguration | None:
    """Return the hardware of a proposed plan, if it has a server."""
    if plan is None or plan.server is None:
        return None
    tape, disks, hosted = plan.media.tape, plan.media.removable, plan.hosted
    units = required_hosted_units(plan.stored.typical_bytes, hosted).value(context.rules) if hosted else None
    return BackupConfiguration(
        servers=plan.server.machine.changed(count=plan.server_count),
        locations=plan.locations,
        tape=TapeSetup(
            device=TapeDrives(part=tape.device),
            adapters=Adapters(part=tape.adapter, count=tape.adapter_count),
            cartridges=(Cartridges(part=tape.media, count=tape.cartridge_count or 1),),
            cleaning=Cartridges(part=tape.cleaning) if tape.cleaning else None,
        )
        if tape
        else None,
        removable=(Drives(part=disks.drive, count=disks.per_set * disks.sets or 1),) if disks else (),
        hosted=(HostedUnits(part=hosted, count=units or 1),) if hosted else (),
    )


def resolve_backup(hardware: BackupConfiguration | None, context: Context) -> BackupPlan | None:
    """Return the plan that stored backup hardware implements."""
    if hardware is None:
        return None
    store = datastore_of(hardware.servers.pools[0], context.rules)
    server = BackupServer(hardware.servers, store, datastore_usable_bytes(store.pool_bytes).value(context.rules))
    return BackupPlan(
        server,
        hardware.locations,
        hardware.servers_per_location,
        *stored_backups(context),
        media=_resolve_media(hardware, context),
        hosted=hardware.hosted[0].part if hardware.hosted else None,
    )


def _resolve_media(hardware: BackupConfiguration, context: Context) -> BackupMedia:
    """Return the media, divided into the project's number of sets."""
    answers, tape, disks = context.answers.backup, hardware.tape, hardware.removable
    tape_sets, disk_sets = answers.tape_sets or 1, answers.removable_sets or 1
    return BackupMedia(
        TapeChoice(
            tape.device.part,
            tape.cartridges[0].part,
            tape.cleaning.part if tape.cleaning else None,
            tape.adapters.part,
            tape.adapters.count,
            total_count(tape.cartridges) // tape_sets,
            tape_sets,
        )
        if tape
        else None,
        RemovableChoice(disks[0].part, total_count(disks) // disk_sets, disk_sets) if disks else None,
        context.rules.whole("s3.cache") if answers.s3 else 0,
    )


def restore_source(plan: BackupPlan | None, node_gbps: int, target_rate: int | None) -> RestoreSource | None:
    """Return the restore source, if any, for nodes with this port speed and drive write rate [bytes/s]."""
    if plan is None or plan.server is None:
        return None
    store, gbps = plan.server.store, min(plan.server.gbps, node_gbps)
    return RestoreSource(store.drive.kind != "hdd", store.drive_count, gbps, plan.remote, plan.link_mbps, target_rate)
