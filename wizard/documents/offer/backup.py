"""The backup chapter: servers, durations, the 3-2-1 rule, off-site copies and other media."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from wizard.documents.blocks import Block, Cell, Column, Fact, Facts, Heading, Paragraph, Row, Table, cut
from wizard.documents.offer.source import Source
from wizard.model.backup import BackupDesign, CopyRule, OffsiteCopy
from wizard.model.names import MEDIA, OFFSITE
from wizard.model.text import Text
from wizard.model.units import MINUTES_PER_HOUR

_LONG = 200
RULES = "rules"
"""Anchor of the chapter on rules and their sources."""


def backup_chapter(source: Source) -> Iterable[Block]:
    """Yield the backup chapter."""
    backup, say = source.offer.sized.backup, source.voice.say
    yield Heading(1, say(Text("Backup")), "backup")
    if backup is None:
        yield Paragraph(say(Text("This offer does not include backup.")))
        return
    yield Facts(tuple(kept_facts(backup, source)))
    if backup.stored.high_bytes > backup.usable_bytes * backup.side_by_side:
        words = Text(
            "Capacity is sized for the typical case. If the change rate is high, keep fewer backups or add capacity."
        )
        yield Paragraph(say(words), "small")
    yield Heading(2, say(Text("Durations")), "backup-times")
    yield Facts(tuple(time_facts(backup, source)))
    if backup.copy_rule is not None:
        yield Heading(2, say(Text("Three copies, two media types, one off site")), "copies")
        yield _copies(backup.copy_rule, source)
        if backup.central:
            words = Text(
                "Figures are for the backup server’s site. For the other sites, it serves as the off-site location."
            )
            yield Paragraph(say(words))
        if backup.copy_rule.missing:
            words = Text("The warnings and advice explain what is missing and how to fix it.")
            at_findings = Text("The warnings and advice in the offer explain what is missing and how to fix it.")
            yield Paragraph(say(at_findings if source.edition == "annex" else words), "small")
    if backup.offsite_copy is not None:
        yield Heading(2, say(Text("The off-site copy")), "offsite")
        yield Facts(tuple(offsite_facts(backup.offsite_copy, source)))
    media = tuple(media_facts(backup, source))
    if media:
        yield Heading(2, say(Text("Tape, removable disks, object store")), "media")
        yield Facts(media)


def kept_facts(backup: BackupDesign, source: Source) -> Iterable[Fact]:
    """Yield facts about the backup servers, their retention and their capacity."""
    stored, voice, say = backup.stored, source.voice, source.voice.say
    beside = source.link(backup.side_by_side)
    yield replace(source.fact(Text("Backup servers"), voice.number(backup.servers), backup.servers), link=beside)
    yield source.fact(Text("Backups kept per VM"), voice.number(backup.snapshots_kept), backup.snapshots_kept)
    if backup.oldest_days is not None:
        days = voice.counted(backup.oldest_days, "days")
        yield source.fact(Text("Age of the oldest backup"), days, backup.oldest_days)
    for title, size in (
        (Text("Space used, low change rate"), stored.low_bytes),
        (Text("Space used, typical"), stored.typical_bytes),
        (Text("Space used, high change rate"), stored.high_bytes),
        (Text("Usable backup capacity"), backup.usable_bytes),
    ):
        yield source.fact(title, voice.size(size), size)
    yield Fact(say(Text("Layout")), cut(voice.layout(backup.layout), _LONG))
    yield from _machine(backup, source)
    yield Fact(say(Text("Off-site copy")), voice.name(OFFSITE, backup.offsite))
    if backup.encrypted:
        yield Fact(say(Text("Encrypted by the nodes")), voice.yes(backup.encrypted))
    if backup.domains > 1:
        cost = backup.domains_cost_bytes
        more = Text("{n}, using an extra {cost:size}", n=backup.domains, cost=cost)
        words = say(more) if cost else voice.number(backup.domains)
        yield source.fact(Text("Separate keys or datastores"), words, cost)


def time_facts(backup: BackupDesign, source: Source) -> Iterable[Fact]:
    """Yield the durations of backup, restore and verification."""
    for title, minutes in (
        (Text("Nightly backup duration"), backup.backup_window_minutes),
        (Text("Restore of the largest VM"), backup.restore_largest_minutes),
        (Text("Restore of all VMs"), backup.restore_all_minutes),
        (Text("Verification of all backups"), backup.verify_minutes),
    ):
        if minutes is not None:
            yield source.fact(title, source.voice.minutes(minutes), minutes)


def _machine(backup: BackupDesign, source: Source) -> Iterable[Fact]:
    voice = source.voice
    if backup.cores_needed is not None:
        yield source.fact(Text("Cores required per server"), voice.number(backup.cores_needed), backup.cores_needed)
    for title, size in (
        (Text("Memory required per server"), backup.memory_needed_bytes),
        (
            Text("Minimum metadata mirror for the hard disks"),
            backup.special_needed_bytes,
        ),
    ):
        if size is not None:
            yield source.fact(title, voice.size(size), size)


def copy_rows(rule: CopyRule, source: Source) -> Iterable[tuple[Cell, ...]]:
    """Yield a row for each part of the 3-2-1 rule: required count, actual count and whether it is met."""
    voice, say = source.voice, source.voice.say
    kinds = ", ".join(voice.name(MEDIA, kind) for kind in rule.media)
    for name, wanted, there, note in (
        (Text("Copies of the data, including the original"), rule.copies_wanted, rule.copies, ""),
        (Text("Media types"), rule.media_wanted, len(rule.media), kinds),
        (Text("Off-site copies"), rule.offsite_wanted, rule.offsite, ""),
        (Text("Copies an attacker cannot delete"), rule.offline_wanted, rule.offline, ""),
    ):
        yield say(name), wanted, there, voice.yes(there >= wanted), note or "–"


def copy_titles() -> tuple[Text, ...]:
    """Return the column headings of the 3-2-1 table."""
    return Text("3-2-1 rule"), Text("Recommended"), Text("Available"), Text("Met"), Text("Detail")


def _copies(rule: CopyRule, source: Source) -> Table:
    first, wanted, there, met, which = (source.voice.say(title) for title in copy_titles())
    columns = (
        Column(first, weight=2.4),
        Column(wanted, "number"),
        Column(there, "number"),
        Column(met),
        Column(which, weight=1.6),
    )
    kinds = source.calculation("backup.copy_rule.media_kinds")  # Media kinds are counted from their names.
    found = (Row(cells, links=(None, RULES, source.link(cells[2]) or kinds)) for cells in copy_rows(rule, source))
    return Table(columns, tuple(found))


def offsite_facts(copy: OffsiteCopy, source: Source) -> Iterable[Fact]:
    """Yield the data volumes, bandwidth and durations of the off-site copy."""
    voice, say = source.voice, source.voice.say

    if copy.mode != "object":
        pull = copy.sync == "pull"
        way = say(Text("the target server (pull)") if pull else Text("the source server (push)"))
        yield Fact(say(Text("Initiated by")), way)
    if copy.namespaces > 1:
        yield Fact(say(Text("Namespaces, one per site")), voice.number(copy.namespaces))
    daily = voice.size(copy.daily_bytes)
    yield source.fact(Text("Daily data over the busiest link"), daily, copy.daily_bytes)
    yield from _lines(copy, source)
    yield source.fact(Text("Daily copy duration"), voice.minutes(copy.daily_minutes), copy.daily_minutes)
    yield source.fact(Text("Initial copy"), voice.size(copy.seed_bytes), copy.seed_bytes)
    seed = None if copy.seed_hours is None else copy.seed_hours * MINUTES_PER_HOUR
    yield source.fact(Text("Initial copy over the specified link"), voice.minutes(seed), copy.seed_hours)
    largest = copy.restore_largest_minutes
    yield source.fact(Text("Transfer time for the largest VM over that link"), voice.minutes(largest), largest)


def _lines(copy: OffsiteCopy, source: Source) -> Iterable[Fact]:
    """Yield the required and the specified WAN bandwidth."""
    voice, say = source.voice, source.voice.say
    needed, everything = copy.mbps_needed, copy.mbps_everything
    window = say(Text("{mbps} Mbit/s for {hours:hour|hours} a day", mbps=needed, hours=copy.window_hours))
    yield source.fact(Text("Required bandwidth"), window, needed)
    if everything != needed:
        whole = f"{voice.number(everything)}\u00a0Mbit/s"
        yield source.fact(Text("Bandwidth where all links converge"), whole, everything)
    stated = "–" if copy.mbps_stated is None else f"{voice.number(copy.mbps_stated)}\u00a0Mbit/s"
    yield Fact(say(Text("Specified bandwidth")), stated, "request")


def media_facts(backup: BackupDesign, source: Source) -> Iterable[Fact]:
    """Yield facts about tape, removable disks and the object store."""
    voice, say = source.voice, source.voice.say
    tape, removable, store = backup.tape, backup.removable, backup.object_store
    if tape is not None:
        yield Fact(say(Text("Tape device")), cut(voice.part(tape.device_text), _LONG))
        sets = Text(
            "{sets:set|sets} of {n} × {media}",
            sets=tape.sets,
            n=tape.per_set,
            media=cut(voice.part(tape.media_text), _LONG),
        )
        yield source.fact(Text("Tape sets"), say(sets), tape.per_set)
        hours = voice.minutes(tape.job_hours * MINUTES_PER_HOUR)
        yield source.fact(Text("Time to write a tape set"), hours, tape.job_hours)
        yield Fact(say(Text("Manual cartridge changes during a job")), voice.yes(tape.by_hand))
    if removable is not None:
        name = cut(voice.part(removable.part_text), _LONG)
        sets = Text("{sets:set|sets} of {n} × {media}", sets=removable.sets, n=removable.per_set, media=name)
        yield source.fact(Text("Removable disk sets"), say(sets), removable.per_set)
        held = removable.usable_bytes
        yield source.fact(Text("Backup capacity per removable disk set"), voice.size(held), held)
    if store is not None:
        size = voice.size(store.stored_bytes)
        yield source.fact(Text("In the object store, at the provider’s rates"), size, store.stored_bytes)
        cache, beside = voice.size(store.cache_bytes), source.link(backup.side_by_side)
        yield Fact(say(Text("Local object store cache")), cache, beside)
