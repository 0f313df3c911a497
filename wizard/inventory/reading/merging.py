"""The parsed content of one file, and the merging of several into an inventory."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from typing import Literal, NamedTuple

from wizard.inventory.reading.cluster import describe_missing_reports, merge_cluster
from wizard.inventory.reading.datastores import ImportedDatastore, locate_datastores, sum_datastores
from wizard.inventory.reading.hosts import VIRTUAL_MODEL, ImportedHost, group_hosts, group_hosts_by_location
from wizard.inventory.reading.platform import parse_times
from wizard.model.imported.cluster_report import Cluster
from wizard.model.imported.column_meanings import Question, TableInterpretation
from wizard.model.imported.inventory import (
    AuditEntry,
    Excluded,
    Guest,
    Hosts,
    Inventory,
    PlatformContract,
    SourceFile,
    Totals,
    list_questions,
)
from wizard.model.imported.list_marks import FoundMark
from wizard.model.imported.measured import Sample, sum_samples
from wizard.model.inputs.project import Existing
from wizard.model.inputs.stored_inventory import SourceDatastore
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import ENGLISH, Language, Text
from wizard.tables.columns.cells import FieldSheet, format_row_numbers
from wizard.tables.columns.rows import RunningTotals

ExclusionReason = Literal["template", "placeholder", "vcls", "ft_secondary"]
AuditLevel = Literal["info", "warning", "error"]


@dataclass(frozen=True)
class AuditNote:
    """An audit entry that has not yet been rendered in a language."""

    level: AuditLevel
    text: Text
    where: str
    mark: FoundMark | None = None
    question: Question | None = None

    def as_entry(self, language: Language) -> AuditEntry:
        """Return the note in a language."""
        return AuditEntry(
            level=self.level,
            text=self.text.render(language),
            where=self.where,
            message=self.text,
            mark=self.mark,
            question=self.question,
        )


@dataclass
class ImportAudit:
    """Collects the notes shown to the user about one imported file."""

    file: str
    notes: list[AuditNote] = field(default_factory=list)

    def add(
        self,
        level: AuditLevel,
        sheet: str,
        template: Text,
        rows: Iterable[int] = (),
        *,
        question: Question | None = None,
    ) -> None:
        """Add a note about a sheet and, optionally, some of its rows."""
        row_list = format_row_numbers(rows)
        text = Text("{text}; rows {rows}", text=template, rows=row_list) if row_list else template
        self.notes.append(AuditNote(level, text, self._place(sheet), question=question))

    def add_mark(self, mark: FoundMark) -> None:
        """Add a doubtful cell, or a row that is left out."""
        level: AuditLevel = "warning" if mark.field else "info"
        self.notes.append(AuditNote(level, mark.describe(), self._place(mark.sheet), mark, mark.question))

    def _place(self, sheet: str) -> str:
        # Each CSV file is its own sheet, and several may form one source.
        return sheet if sheet in self.file.split(", ") else ", ".join(filter(None, (self.file, sheet)))

    def add_sheet_notes(self, sheet: FieldSheet) -> None:
        """Add a sheet's notes on how its columns were interpreted."""
        for text in sheet.notes:
            self.add("warning", sheet.table.name, text)

    def add_total_rows(self, sheet: str, totals: RunningTotals) -> None:
        """Report that total rows were skipped, and whether they match the rows above them."""
        mismatches = [comparison for comparison in totals.comparisons if not comparison.fits]
        for heading in dict.fromkeys(comparison.heading for comparison in mismatches):
            text = Text(
                "“{heading}”: the total below the list does not match the rows; the rows are used", heading=heading
            )
            self.add(
                "warning", sheet, text, [comparison.row for comparison in mismatches if comparison.heading == heading]
            )
        if totals.rows and not mismatches:
            self.add("info", sheet, Text("skipped: totals below the rows; they match"), totals.rows)


@dataclass(frozen=True, slots=True)
class ImportedGuest:
    """A guest from a named row, with its exclusion reason and identity."""

    guest: Guest
    row: int
    excluded: ExclusionReason | None = None
    reported_used_bytes: int | None = None
    """The used space reported in the file; ``guest.used_bytes`` may come from a fallback."""
    identity: str | None = None
    """An identifier that is stable across files, if there is one."""
    origin: str = ""
    """The management server that issued the identity."""
    rounding_errors: Mapping[str, Fraction] = field(default_factory=dict)
    """The fraction lost by rounding to whole bytes, by field; it is added back in totals."""


@dataclass(frozen=True)
class InventoryPart:
    """The parsed content of one file or folder."""

    file: SourceFile
    digest: str
    created: str | None
    rows: int
    unnamed: int
    guests: tuple[ImportedGuest, ...]
    hosts: tuple[ImportedHost, ...] | None
    """None if the file has no host list; empty if the list has no rows."""
    notes: tuple[AuditNote, ...]
    tables: tuple[TableInterpretation, ...] = ()
    """The detected column mappings, for tables whose headings alone do not determine them."""
    cluster: Cluster = field(default_factory=Cluster)
    datastores: tuple[ImportedDatastore, ...] = ()
    contract: PlatformContract | None = None
    has_summary: bool = False
    """Whether the notes state figures of their own, such as the capacity of Ceph."""


def hashed_key(*parts: str) -> str:
    """Return a unique but opaque identifier, since the parts may be addresses and names."""
    return hashlib.sha256("\0".join(parts).encode(errors="surrogatepass")).hexdigest()[:20]


def merge_parts(parts: Sequence[InventoryPart], language: Language = ENGLISH) -> Inventory:
    """Merge several files into one inventory, deduplicating files, guests and hosts."""
    notes: list[AuditNote] = []
    kept = _deduplicate_files(parts, notes)
    guests = _deduplicate_guests(kept, notes)
    _note_removed_guests(kept, notes)
    found_hosts = _deduplicate_hosts(kept, notes)
    sized = [imported for imported in guests if imported.excluded is None]
    found_hosts = found_hosts and _without_virtual_hosts(found_hosts, guests, notes)
    _note_duplicate_names(sized, notes)
    _note_outside_data(sized, notes)
    notes = [note for part in kept for note in part.notes] + notes
    cluster = sum((part.cluster for part in kept), Cluster())
    nodes, assumptions = merge_cluster(Existing(), cluster)
    assumptions += describe_missing_reports(cluster, (imported.guest.host for imported in guests))
    notes += (AuditNote("warning", text, "Proxmox VE") for text in assumptions)
    exclusions = Counter(str(imported.excluded) for imported in guests if imported.excluded is not None)
    all_files = join_first([part.file.name for part in kept], 3)
    tables = tuple(table for part in kept for table in part.tables)
    return Inventory(
        files=tuple(part.file for part in kept),
        totals=_guest_totals(sized, sum(part.rows for part in kept)),
        excluded=Excluded(**exclusions, unnamed=sum(part.unnamed for part in kept)),
        hosts=_host_totals(found_hosts, notes),
        servers=(*group_hosts(found_hosts or ()), *nodes.servers),
        located_servers=group_hosts_by_location(found_hosts or (), [imported.guest for imported in guests]),
        datastores=_merge_datastores(kept, notes),
        cluster=cluster,
        hypervisor="proxmox" if cluster.nodes else next(filter(None, (part.file.hypervisor for part in kept)), None),
        contract=next(filter(None, (part.contract for part in _newest_first(kept))), None),
        exported_at=max((times[0] for part in kept if len(times := parse_times(part.created)) == 1), default=None),
        audit=tuple(replace(note, where=note.where or all_files).as_entry(language) for note in notes),
        guests=tuple(imported.guest for imported in sized),
        questions=list_questions(tables, language),
        tables=tables,
    )


def sum_known(values: Iterable[int | None]) -> int | None:
    """Sum the known values; None if all are unknown, 0 if there are no values."""
    all_values = list(values)
    known = [value for value in all_values if value is not None]
    return sum(known) if known or not all_values else None


def _deduplicate_files(parts: Sequence[InventoryPart], notes: list[AuditNote]) -> list[InventoryPart]:
    kept: dict[str, InventoryPart] = {}
    for part in parts:
        if (first := kept.setdefault(part.digest, part)) is not part:
            text = Text("has the same content as {first} and is counted once", first=first.file.name)
            notes.append(AuditNote("info", text, part.file.name))
    return list(kept.values())


class _KeptGuest(NamedTuple):
    """A guest's position among those kept, and the file it first came from."""

    position: int
    part: InventoryPart


def _deduplicate_guests(parts: Sequence[InventoryPart], notes: list[AuditNote]) -> list[ImportedGuest]:
    """Drop guests that an earlier file has; if both exports are dated, keep the newer data."""
    if len(parts) == 1:
        return list(parts[0].guests)
    kept: list[ImportedGuest] = []
    by_identity: dict[str, list[_KeptGuest]] = {}
    for part in parts:
        repeated: list[int] = []
        earlier = {identity: list(entries) for identity, entries in by_identity.items()}
        for imported in part.guests:
            previous = next(
                (
                    entry
                    for entry in earlier.get(imported.identity or "", ())
                    if _is_same_guest(kept[entry.position], imported)
                ),
                None,
            )
            if previous is None:
                if imported.identity:
                    by_identity.setdefault(imported.identity, []).append(_KeptGuest(len(kept), part))
                kept.append(imported)
                continue
            repeated.append(imported.row)
            if part.created and previous.part.created and part.created > previous.part.created:
                kept[previous.position] = imported
        if repeated:
            text = Text(
                "VMs also found in an earlier file, counted once: {count} (from the newer export if both are dated, "
                "otherwise from the first file); rows {rows}",
                count=len(repeated),
                rows=format_row_numbers(repeated),
            )
            notes.append(AuditNote("warning", text, part.file.name))
    return kept


def _note_removed_guests(parts: Sequence[InventoryPart], notes: list[AuditNote]) -> None:
    """Report guests missing from a newer export of the same server, as they may have been deleted."""
    newest: dict[str, InventoryPart] = {}
    for part in sorted((part for part in parts if part.created), key=lambda part: part.created or ""):
        newest |= dict.fromkeys({imported.origin for imported in part.guests if imported.origin}, part)
    current = {imported.identity for part in newest.values() for imported in part.guests}
    for part in parts:
        removed = [
            imported
            for imported in part.guests
            if imported.excluded is None
            and imported.identity
            and imported.identity not in current
            and part.created
            and newest.get(imported.origin, part) is not part
        ]
        if removed:
            text = Text(
                "VMs missing from the newer export, still counted: {count} ({names})",
                count=len(removed),
                names=join_first([imported.guest.name for imported in removed]),
            )
            notes.append(AuditNote("warning", text, part.file.name))


def _is_same_guest(first: ImportedGuest, second: ImportedGuest) -> bool:
    """Whether guests with one identity are the same. Across servers, only an equal name means a move."""
    if first.origin and first.origin == second.origin:
        return True
    return first.guest.name.casefold() == second.guest.name.casefold()


def _note_duplicate_names(guests: Sequence[ImportedGuest], notes: list[AuditNote]) -> None:
    names = Counter(imported.guest.name.casefold() for imported in guests)
    if len(names) == len(guests):
        return
    duplicates = sorted({imported.guest.name for imported in guests if names[imported.guest.name.casefold()] > 1})
    if duplicates:
        text = Text(
            "names shared by several VMs, all counted: {count} ({names})",
            count=len(duplicates),
            names=join_first(duplicates),
        )
        notes.append(AuditNote("warning", text, ""))


def _note_outside_data(guests: Sequence[ImportedGuest], notes: list[AuditNote]) -> None:
    if outside := [imported.guest for imported in guests if imported.guest.has_outside_data]:
        text = Text(
            "file systems exceed the virtual disks by {size:size} in {n:VM|VMs} ({names}): such volumes are not "
            "planned, so add them to the disks if they move",
            size=sum((guest.file_system_bytes or 0) - (guest.disk_bytes or 0) for guest in outside),
            n=len(outside),
            names=join_first([guest.name for guest in outside]),
        )
        notes.append(AuditNote("warning", text, ""))


def _without_virtual_hosts(
    hosts: tuple[ImportedHost, ...], guests: Sequence[ImportedGuest], notes: list[AuditNote]
) -> tuple[ImportedHost, ...]:
    """Leave out the hosts that are VMs themselves and run none, such as a vSAN witness."""
    virtual = [host for host in hosts if VIRTUAL_MODEL.search(host.model)]
    in_use = {(imported.guest.host or "").casefold() for imported in guests} if virtual else set()
    idle = {host.key for host in virtual if host.name.casefold() not in in_use}
    if not idle or len(virtual) == len(hosts):
        return hosts
    text = Text("virtual hosts without VMs, such as a vSAN witness, left out: {count}", count=len(idle))
    notes.append(AuditNote("info", text, ""))
    return tuple(host for host in hosts if host.key not in idle)


def _deduplicate_hosts(parts: Sequence[InventoryPart], notes: list[AuditNote]) -> tuple[ImportedHost, ...] | None:
    host_lists = [part.hosts for part in parts if part.hosts is not None]
    if not host_lists:
        return None
    hosts: dict[str, ImportedHost] = {}
    repeated = 0
    for host in (host for part in host_lists for host in part):
        repeated += host.key in hosts
        hosts.setdefault(host.key, host)
    if repeated:
        notes.append(AuditNote("info", Text("hosts listed more than once, counted once: {count}", count=repeated), ""))
    loads = {host.key: host.load for part in reversed(_newest_first(parts)) for host in part.hosts or () if host.load}
    if 0 < len(loads) < len(hosts):
        text = Text("hosts without a measured load: {count}; the mean of identical hosts applies, if there are any")
        notes.append(AuditNote("warning", text.filled(count=len(hosts) - len(loads)), ""))
    return tuple(replace(host, load=loads.get(key)) for key, host in hosts.items())


def _newest_first(parts: Sequence[InventoryPart]) -> list[InventoryPart]:
    return sorted(parts, key=lambda part: part.created or "", reverse=True)


def _merge_datastores(parts: Sequence[InventoryPart], notes: list[AuditNote]) -> tuple[SourceDatastore, ...]:
    located: list[ImportedDatastore] = []
    for part in _newest_first(parts):
        if part.datastores:
            located += locate_datastores(
                part.datastores, part.hosts or (), [imported.guest for imported in part.guests]
            )
    if totals := sum_datastores(located):
        size = sum(total.datastore.capacity for total in totals)
        notes.append(AuditNote("info", Text("datastores read: {size:size}, counting shared ones once", size=size), ""))
    return totals


def _host_totals(hosts: Sequence[ImportedHost] | None, notes: list[AuditNote]) -> Hosts:
    if hosts is None:
        return Hosts()
    columns = {
        "sockets": [host.sockets for host in hosts],
        "cores": [host.cores for host in hosts],
        "memory_bytes": [host.memory_bytes for host in hosts],
    }
    for name, values in columns.items():
        unknown = values.count(None)
        if 0 < unknown < len(values):
            text = Text(
                "hosts that do not report their {what}: {unknown} of {count}; the total covers only the others",
                unknown=unknown,
                count=len(values),
                what=_FIELD_LABELS[name],
            )
            notes.append(AuditNote("warning", text, ""))
    return Hosts(count=len(hosts), **{name: sum_known(values) if values else None for name, values in columns.items()})


_FIELD_LABELS = {"sockets": Text("sockets"), "cores": Text("cores"), "memory_bytes": Text("memory")}


def _guest_totals(guests: Sequence[ImportedGuest], rows: int) -> Totals:
    power = Counter(imported.guest.power for imported in guests)
    has_power_states = not guests or len(power) > (None in power)

    def total(name: str, values: Iterable[int | None]) -> int | None:
        known = sum_known(values)
        rounding_error = sum(imported.rounding_errors[name] for imported in guests if name in imported.rounding_errors)
        return None if known is None else known + round(rounding_error)

    return Totals(
        rows=rows,
        guests=len(guests),
        powered_on=power["on"] if has_power_states else None,
        powered_off=power["off"] if has_power_states else None,
        suspended=power["suspended"] if has_power_states else None,
        vcpus=sum_known(imported.guest.vcpus for imported in guests),
        memory_bytes=total("memory", (imported.guest.memory_bytes for imported in guests)),
        provisioned_bytes=total("provisioned", (imported.guest.provisioned_bytes for imported in guests)),
        used_bytes=total("used", (imported.reported_used_bytes for imported in guests)),
        measured=sum_samples(_utilisation_samples(guests)),
    )


def _utilisation_samples(guests: Iterable[ImportedGuest]) -> Iterator[Sample]:
    for guest in (imported.guest for imported in guests):
        if (guest.cpu_percent is not None and guest.vcpus) or (
            guest.memory_used_bytes is not None and guest.memory_bytes
        ):
            allocated = (guest.vcpus, guest.memory_bytes)
            used = (guest.cpu_percent, guest.memory_used_bytes)
            yield Sample(1, *allocated, *used, guest.measured_days, guest.statistic)
