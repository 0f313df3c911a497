"""Expansion of sold backup servers: more drive groups in free bays, or more identical servers."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

from wizard.engine.backup.datastore import Datastore, fewest_groups, pool_needed, special_needed
from wizard.engine.backup.extras import BackupPlan, backup_plan
from wizard.engine.backup.media import Media, media
from wizard.engine.backup.server import BackupServer, around, server_shape
from wizard.engine.backup.stored import stored
from wizard.engine.capacity import zfs
from wizard.engine.choice.workshop import Workshop
from wizard.engine.compute.memory import filled_further
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.storage.adding import only
from wizard.engine.storage.pools import BayKind, bay_of
from wizard.model.assessment import Reason
from wizard.model.text import Text


def backup_added(sold: BackupPlan, workshop: Workshop) -> BackupPlan | None:
    """Return the cheapest backup plan for a later demand that keeps all sold parts, or None."""
    if sold.server is None:
        return backup_plan(workshop)
    context = workshop.context
    ledger = Ledger(context.rules)
    later = replace(sold, stored=stored(context, ledger), calculations=tuple(ledger.calculations))
    found = []
    for each in range(sold.each, context.rules.whole("backup.servers_of_a_place") + 1):
        plan = replace(later, each=each)
        copies = _media(sold.media, plan.share, context)
        server = _server(sold.server, plan.share, copies, workshop)
        if server is not None:
            found.append(replace(plan, server=server, media=copies))
    return min(found, key=lambda one: one.cents, default=None)


def backup_full(context: Context) -> Reason:
    """Return the reason to report when :func:`expand_backup` finds no plan."""
    most = context.rules.whole("backup.servers_of_a_place")
    text = Text("The backups do not fit on {n:backup server|backup servers} of this type.", n=most)
    return context.reason("backup.servers_of_a_place", text)


def _media(sold: Media, share: int, context: Context) -> Media:
    tape, disks = sold.tape, sold.removable
    same = only(
        context,
        tape_drives=() if tape is None else (tape.device,),
        tape_media=() if tape is None else (tape.media, tape.cleaning),
        drives=() if disks is None else (disks.drive,),
    )
    return media(share, same)


def _server(sold: BackupServer, share: int, copies: Media, workshop: Workshop) -> BackupServer | None:
    """Return a sold server with enough drive groups and memory for ``stored_bytes``, or None."""
    old, variant, rules = sold.store, sold.variant, workshop.context.rules
    most = (variant.bays(old.drive) - copies.bays(old.drive)) // old.width
    pool = max(old.pool, pool_needed(share + copies.cache).value(rules))
    groups = fewest_groups(pool, old.drive, old.layout, old.width, most, copies.feed, rules)
    store = None if groups is None else _larger(old, groups, workshop.context)
    if store is None or not variant.holds(_bays(store, copies)):
        return None
    variant = replace(variant, memories=filled_further(sold.memory, variant.platform, variant.sockets, sold.cpu, rules))
    found = around(store, variant, sold.cpu, copies, workshop.wiring(server_shape(workshop.context)), workshop.context)
    kept = found is not None and found.network == sold.network and sold.controller in (None, found.controller)
    return found if kept else None


def _larger(old: Datastore, groups: int, context: Context) -> Datastore:
    """Return the datastore with ``groups`` drive groups and enough metadata mirrors for them."""
    rules = context.rules
    pool = zfs.pool(old.layout, old.width, groups, old.drive.bytes, rules).pool_bytes
    if old.special is None:
        return replace(old, groups=groups, pool=pool)
    needed = (special_needed(one, context.answers.backup.domains).value(rules) for one in (old.pool, pool))
    before, after = (-(-one // old.special.bytes) for one in needed)
    return replace(old, groups=groups, pool=pool, specials=old.specials * max(1, after) // max(1, before))


def _bays(store: Datastore, copies: Media) -> Counter[BayKind]:
    disks = () if copies.removable is None else ((copies.removable.drive, copies.removable.per_set),)
    return Counter(bay_of(drive) for drive, number in (*store.parts, *disks) for _ in range(number))
