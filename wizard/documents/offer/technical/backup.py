"""The backup chapter: servers, durations, the 3-2-1 rule, off-site copies and other media."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from wizard.documents.blocks import UNKNOWN_MARK, Block, Cell, Column, Fact, FactList, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import truncate_line
from wizard.model.labels.names import BACKUP_MEDIA_LABELS, OFFSITE_LABELS
from wizard.model.results.backup import BackupDesign, CopyRule, OffsiteCopy, OffsiteServers, ProviderLine
from wizard.model.results.backup_coverage import full_restore_title, largest_restore_title
from wizard.model.results.sizing_basis import states_retention
from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_HOUR

_MAX_TEXT_LENGTH = 200
RULES_ANCHOR = "rules"
"""Anchor of the chapter on rules and their sources."""


def backup_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield what the sizing and the prerequisites do not say about the backup servers."""
    backup = source.offer.sized.backup
    if backup is None:
        return
    render = source.formatter.render
    yield Heading(1, render(Text("Backup")), "backup")
    yield _unstated_facts(backup_server_facts(backup, source), source)
    if backup.stored.high_bytes > backup.usable_bytes * backup.side_by_side:
        note = Text(
            "Capacity is sized for the typical case. If the change rate is high, keep fewer backups or add capacity."
        )
        yield Paragraph(render(note), "small")
    if backup.has_vms:
        yield Heading(2, render(Text("Estimated durations")), "backup-times")
        yield _unstated_facts(backup_duration_facts(backup, source), source)
    if backup.copy_rule is not None and not source.is_brief:
        yield from _copy_rule_section(backup, backup.copy_rule, source)
    if backup.offsite_copy is not None:
        is_from_sites = backup.offsite_copy.mode == "many-to-one"
        title = Text("Backups from the other sites") if is_from_sites else Text("The off-site copy")
        yield Heading(2, render(title), "offsite")
        yield _unstated_facts(offsite_facts(backup, source), source)
    media = _unstated_facts(media_facts(backup, source), source)
    if media.facts:
        yield Heading(2, render(Text("Tape, removable disks, object store")), "media")
        yield media


def _unstated_facts(facts: Iterable[Fact], source: DocumentSource) -> FactList:
    """Return the facts whose values are known; in a brief document, without the details."""
    known = [fact for fact in facts if fact.value != UNKNOWN_MARK]
    return FactList(tuple(fact for fact in known if not (source.is_brief and fact.is_detail)))


def _detail(fact: Fact) -> Fact:
    """Mark what the parts, the sizing or the prerequisites say already, or what only the installer needs."""
    return replace(fact, is_detail=True)


def _copy_rule_section(backup: BackupDesign, rule: CopyRule, source: DocumentSource) -> Iterable[Block]:
    render = source.formatter.render
    yield Heading(2, render(Text("Three copies, two media types, one off site")), "copies")
    yield _copy_rule_table(rule, source)
    if backup.central:
        note = Text(
            "Figures are for the backup server’s site. For the other sites, it serves as the off-site location."
        )
        yield Paragraph(render(note))


def backup_server_facts(backup: BackupDesign, source: DocumentSource) -> Iterable[Fact]:
    """Yield facts about the backup servers, their retention and their capacity."""
    stored = backup.stored
    formatter = source.formatter
    render = source.formatter.render
    servers = source.linked_fact(Text("Backup servers"), formatter.number(backup.servers), backup.servers)
    yield _detail(replace(servers, link=source.link_to(backup.side_by_side)))
    if left_out := source.offer.design.vms_without_backup:
        yield Fact(render(Text("VMs without a backup")), formatter.number(left_out))
    if states_retention(source.offer.project, source.offer.sized):
        yield source.linked_fact(
            Text("Backups kept per VM"), formatter.number(backup.snapshots_kept), backup.snapshots_kept
        )
        if backup.oldest_days is not None:
            days = formatter.quantity(backup.oldest_days, "days")
            yield source.linked_fact(Text("Age of the oldest backup"), days, backup.oldest_days)
    if backup.has_vms:
        yield _size_fact(Text("Space used, at best"), stored.low_bytes, source)
        yield _detail(_size_fact(Text("Space used, typical"), stored.typical_bytes, source))
        yield _size_fact(Text("Space used, at worst"), stored.high_bytes, source)
    yield _detail(_size_fact(Text("Usable backup capacity"), backup.usable_bytes, source))
    yield _detail(Fact(render(Text("Layout")), truncate_line(formatter.drive_layout(backup.layout), _MAX_TEXT_LENGTH)))
    yield from map(_detail, _server_requirement_facts(backup, source))
    offsite = formatter.label_for(OFFSITE_LABELS, backup.offsite)
    if source.offer.design.syncs_standby_only:
        offsite = render(Text("on an off-site server (standby VMs only)"))
    yield Fact(render(Text("Off-site copy")), offsite)
    if backup.offsite_servers is not None:
        yield from _offsite_server_facts(backup.offsite_servers, source)
    if backup.encrypted:
        yield Fact(render(Text("Encrypted by the nodes")), formatter.yes_no(backup.encrypted))
    if backup.domains > 1:
        cost = backup.domains_cost_bytes
        with_overhead = Text("{n}, using an extra {cost:size}", n=backup.domains, cost=cost)
        value = render(with_overhead) if cost else formatter.number(backup.domains)
        yield source.linked_fact(Text("Separate keys or datastores"), value, cost)


def _size_fact(title: Text, size: int, source: DocumentSource) -> Fact:
    return source.linked_fact(title, source.formatter.size(size), size)


def _offsite_server_facts(servers: OffsiteServers, source: DocumentSource) -> Iterable[Fact]:
    formatter = source.formatter
    render = source.formatter.render
    count = Text("{n}, sized to hold the copy", n=servers.count)
    yield source.linked_fact(Text("Off-site servers"), render(count), servers.count)
    capacity = formatter.size(servers.usable_bytes)
    yield source.linked_fact(Text("Backup capacity per off-site server"), capacity, servers.usable_bytes)
    layout = truncate_line(formatter.drive_layout(servers.layout), _MAX_TEXT_LENGTH)
    yield source.linked_fact(Text("Layout off site"), layout, servers.usable_bytes)


def backup_duration_facts(backup: BackupDesign, source: DocumentSource) -> Iterable[Fact]:
    """Yield the durations of backup, restore and verification."""
    is_partial = bool(source.offer.design.vms_without_backup)
    window_title = Text("Daily backup duration") if backup.interval_minutes else Text("Nightly backup duration")

    def known(title: Text, minutes: int | None) -> Iterable[Fact]:
        if minutes:  # Without VMs, there is nothing to time.
            yield source.linked_fact(title, source.formatter.minutes(minutes), minutes)

    yield from known(Text("Time between backups"), backup.interval_minutes)
    yield from known(window_title, backup.backup_window_minutes)
    yield from known(largest_restore_title(is_partial), backup.restore_largest_minutes)
    yield from map(_detail, known(full_restore_title(is_partial), backup.restore_all_minutes))
    yield from known(Text("Verification of all backups"), backup.verify_minutes)


def _server_requirement_facts(backup: BackupDesign, source: DocumentSource) -> Iterable[Fact]:
    formatter = source.formatter
    if backup.cores_needed is not None:
        yield source.linked_fact(
            Text("Cores required per server"), formatter.number(backup.cores_needed), backup.cores_needed
        )
    for title, size in (
        (Text("Memory required per server"), backup.memory_needed_bytes),
        (Text("Minimum metadata mirror for the hard disks"), backup.special_needed_bytes),
    ):
        if size is not None:
            yield _size_fact(title, size, source)


def copy_rule_rows(rule: CopyRule, source: DocumentSource) -> Iterable[tuple[Cell, ...]]:
    """Yield a row for each part of the 3-2-1 rule: required count, actual count and whether it is met."""
    formatter = source.formatter
    render = source.formatter.render
    kinds = ", ".join(formatter.label_for(BACKUP_MEDIA_LABELS, kind) for kind in rule.media)
    replicas = render(Text("Replicas do not count"))
    for name, required, actual, note in (
        (Text("Copies of the data, including the original"), rule.copies_wanted, rule.copies, replicas),
        (Text("Media types"), rule.media_wanted, len(rule.media), kinds),
        (Text("Off-site copies"), rule.offsite_wanted, rule.offsite, ""),
        (Text("Copies an attacker cannot delete"), rule.offline_wanted, rule.offline, ""),
    ):
        yield render(name), required, actual, formatter.yes_no(actual >= required), note or "–"


def copy_rule_headings() -> tuple[Text, ...]:
    """Return the column headings of the 3-2-1 table."""
    return Text("3-2-1 rule"), Text("Recommended"), Text("Available"), Text("Met"), Text("Detail")


def _copy_rule_table(rule: CopyRule, source: DocumentSource) -> Table:
    criterion, required, actual, met, detail = copy_rule_headings()
    render = source.formatter.render
    columns = (
        Column(render(criterion), weight=2.4),
        Column(render(required), "number"),
        Column(render(actual), "number"),
        Column(render(met)),
        Column(render(detail), weight=1.6),
    )
    kinds_link = source.calculation_link("backup.copy_rule.media_kinds")  # Media kinds are counted from their names.
    rows = []
    for cells in copy_rule_rows(rule, source):
        actual_count = cells[2]
        rows.append(Row(cells, links=(None, RULES_ANCHOR, source.link_to(actual_count) or kinds_link)))
    return Table(columns, tuple(rows))


def offsite_facts(backup: BackupDesign, source: DocumentSource) -> Iterable[Fact]:
    """Yield the data volumes, bandwidth and durations of the off-site copies."""
    if backup.offsite_copy is not None:
        yield from _copy_facts(backup.offsite_copy, source)
    if backup.provider_line is not None and backup.has_vms:
        yield _required_bandwidth_fact(Text("Bandwidth required to the provider"), backup.provider_line, source)


def _required_bandwidth_fact(title: Text, link: OffsiteCopy | ProviderLine, source: DocumentSource) -> Fact:
    text = Text("{mbps} Mbit/s for {hours:hour|hours} a day", mbps=link.mbps_needed, hours=link.window_hours)
    return _detail(source.linked_fact(title, source.formatter.render(text), link.mbps_needed))


def _copy_facts(copy: OffsiteCopy, source: DocumentSource) -> Iterable[Fact]:
    formatter = source.formatter
    render = source.formatter.render

    if copy.mode != "object":
        initiator = Text("the target server (pull)") if copy.sync == "pull" else Text("the source server (push)")
        yield Fact(render(Text("Initiated by")), render(initiator))
    if copy.namespaces > 1:
        yield _detail(Fact(render(Text("Namespaces, one per site")), formatter.number(copy.namespaces)))
    if not copy.seed_bytes:
        yield Fact(render(Text("Bandwidth")), render(Text("depends on the VMs")))
        return
    daily = formatter.size(copy.daily_bytes)
    yield source.linked_fact(Text("Daily data over the busiest link"), daily, copy.daily_bytes)
    yield from _bandwidth_facts(copy, source)
    yield source.linked_fact(Text("Daily copy duration"), formatter.minutes(copy.daily_minutes), copy.daily_minutes)
    yield source.linked_fact(Text("Initial copy"), formatter.size(copy.seed_bytes), copy.seed_bytes)
    seed_minutes = None if copy.seed_hours is None else copy.seed_hours * MINUTES_PER_HOUR
    yield source.linked_fact(
        Text("Initial copy over the specified link"), formatter.minutes(seed_minutes), copy.seed_hours
    )
    largest = copy.restore_largest_minutes
    yield source.linked_fact(
        Text("Transfer time for the largest VM over that link"), formatter.minutes(largest), largest
    )


def _bandwidth_facts(copy: OffsiteCopy, source: DocumentSource) -> Iterable[Fact]:
    """Yield the required and the specified WAN bandwidth."""
    formatter = source.formatter
    render = source.formatter.render
    needed = copy.mbps_needed
    total_mbps = copy.mbps_everything
    yield _required_bandwidth_fact(Text("Required bandwidth"), copy, source)
    if total_mbps != needed:
        total_text = f"{formatter.number(total_mbps)}\u00a0Mbit/s"
        yield source.linked_fact(Text("Bandwidth where all links converge"), total_text, total_mbps)
    stated = "–" if copy.mbps_stated is None else f"{formatter.number(copy.mbps_stated)}\u00a0Mbit/s"
    yield _detail(Fact(render(Text("Specified bandwidth")), stated, link="request"))


def media_facts(backup: BackupDesign, source: DocumentSource) -> Iterable[Fact]:
    """Yield facts about tape, removable disks and the object store."""
    formatter = source.formatter
    render = source.formatter.render
    tape = backup.tape
    removable = backup.removable
    store = backup.object_store
    if tape is not None:
        yield _detail(
            Fact(render(Text("Tape device")), truncate_line(formatter.part_name(tape.device_text), _MAX_TEXT_LENGTH))
        )
        sets = Text(
            "{sets:set|sets} of {n} × {media}",
            sets=tape.sets,
            n=tape.per_set,
            media=truncate_line(formatter.part_name(tape.media_text), _MAX_TEXT_LENGTH),
        )
        yield _detail(source.linked_fact(Text("Tape sets"), render(sets), tape.per_set))
        hours = formatter.minutes(tape.job_hours * MINUTES_PER_HOUR)
        yield source.linked_fact(Text("Time to write a tape set"), hours, tape.job_hours)
        yield Fact(render(Text("Manual cartridge changes during a job")), formatter.yes_no(tape.by_hand))
    if removable is not None:
        name = truncate_line(formatter.part_name(removable.part_text), _MAX_TEXT_LENGTH)
        sets = Text("{sets:set|sets} of {n} × {media}", sets=removable.sets, n=removable.per_set, media=name)
        yield _detail(source.linked_fact(Text("Removable disk sets"), render(sets), removable.per_set))
        capacity = removable.usable_bytes
        yield source.linked_fact(Text("Backup capacity per removable disk set"), formatter.size(capacity), capacity)
    if store is not None:
        size = formatter.size(store.stored_bytes)
        yield source.linked_fact(Text("In the object store, at the provider’s rates"), size, store.stored_bytes)
        cache = formatter.size(store.cache_bytes)
        servers_link = source.link_to(backup.side_by_side)
        yield Fact(render(Text("Local object store cache")), cache, servers_link)
