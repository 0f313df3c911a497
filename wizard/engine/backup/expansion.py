"""Expansion of sold backup servers: more drive groups in free bays, or more identical servers."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

from wizard.engine.backup.datastore import Datastore, min_drive_groups, required_pool_bytes, required_special_bytes
from wizard.engine.backup.datastore_usage import estimate_stored_bytes
from wizard.engine.backup.extras import BackupPlan, plan_backup
from wizard.engine.backup.media import BackupMedia, choose_backup_media
from wizard.engine.backup.server import BackupServer, backup_server_shape, build_backup_server
from wizard.engine.capacity import zfs
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.compute.memory import larger_memory_sets
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.storage.expansion import restrict_catalogue
from wizard.engine.storage.pools import BayKind, bay_kind_of
from wizard.model.assessment import Reason
from wizard.model.text import Text


def expand_backup(sold: BackupPlan, search_cache: SearchCache) -> BackupPlan | None:
    """Return the cheapest backup plan for a later demand that keeps all sold parts, or None."""
    if sold.server is None:
        return plan_backup(search_cache)
    context = search_cache.context
    ledger = Ledger(context.rules)
    future_plan = replace(sold, stored=estimate_stored_bytes(context, ledger), calculations=tuple(ledger.calculations))
    plans = []
    for per_location in range(sold.servers_per_location, context.rules.whole("backup.servers_of_a_place") + 1):
        plan = replace(future_plan, servers_per_location=per_location)
        backup_media = _expand_media(sold.media, plan.bytes_per_server, context)
        server = _expand_server(sold.server, plan.bytes_per_server, backup_media, search_cache)
        if server is not None:
            plans.append(replace(plan, server=server, media=backup_media))
    return min(plans, key=lambda plan: plan.cents, default=None)


def backup_full_reason(context: Context) -> Reason:
    """Return the reason to report when :func:`expand_backup` finds no plan."""
    max_servers = context.rules.whole("backup.servers_of_a_place")
    text = Text("The backups do not fit on {n:backup server|backup servers} of this type.", n=max_servers)
    return context.reason("backup.servers_of_a_place", text)


def _expand_media(sold: BackupMedia, stored_bytes: int, context: Context) -> BackupMedia:
    tape, disks = sold.tape, sold.removable
    restricted = restrict_catalogue(
        context,
        tape_drives=() if tape is None else (tape.device,),
        tape_media=() if tape is None else (tape.media, tape.cleaning),
        drives=() if disks is None else (disks.drive,),
    )
    return choose_backup_media(stored_bytes, restricted)


def _expand_server(
    sold: BackupServer, stored_bytes: int, backup_media: BackupMedia, search_cache: SearchCache
) -> BackupServer | None:
    """Return a sold server with enough drive groups and memory for ``stored_bytes``, or None."""
    sold_store, variant, rules = sold.store, sold.variant, search_cache.context.rules
    max_groups = (variant.bays_for(sold_store.drive) - backup_media.occupied_bays(sold_store.drive)) // sold_store.width
    pool_bytes = max(sold_store.pool_bytes, required_pool_bytes(stored_bytes + backup_media.cache).value(rules))
    groups = min_drive_groups(
        pool_bytes,
        sold_store.drive,
        sold_store.layout,
        sold_store.width,
        max_groups,
        backup_media.tape_feed_rate,
        rules,
    )
    store = None if groups is None else _expand_datastore(sold_store, groups, search_cache.context)
    if store is None or not variant.has_bays_for(_count_required_bays(store, backup_media)):
        return None
    variant = replace(
        variant, memories=larger_memory_sets(sold.memory, variant.platform, variant.sockets, sold.cpu, rules)
    )
    server = build_backup_server(
        store,
        variant,
        sold.cpu,
        backup_media,
        search_cache.wiring_for(backup_server_shape(search_cache.context)),
        search_cache.context,
    )
    keeps_sold_parts = (
        server is not None and server.network == sold.network and sold.controller in (None, server.controller)
    )
    return server if keeps_sold_parts else None


def _expand_datastore(store: Datastore, groups: int, context: Context) -> Datastore:
    """Return the datastore with ``groups`` drive groups and enough metadata mirrors for them."""
    rules = context.rules
    pool_bytes = zfs.empty_pool_space(store.layout, store.width, groups, store.drive.bytes, rules).pool_bytes
    if store.special is None:
        return replace(store, groups=groups, pool_bytes=pool_bytes)
    needed = (
        required_special_bytes(size, context.answers.backup.domains).value(rules)
        for size in (store.pool_bytes, pool_bytes)
    )
    before, after = (-(-size // store.special.bytes) for size in needed)
    return replace(
        store, groups=groups, pool_bytes=pool_bytes, special_count=store.special_count * max(1, after) // max(1, before)
    )


def _count_required_bays(store: Datastore, backup_media: BackupMedia) -> Counter[BayKind]:
    disks = () if backup_media.removable is None else ((backup_media.removable.drive, backup_media.removable.per_set),)
    return Counter(bay_kind_of(drive) for drive, number in (*store.drive_quantities, *disks) for _ in range(number))
