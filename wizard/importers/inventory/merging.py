"""The parsed content of one file, and the merging of several into an inventory."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from typing import Literal

from wizard.importers.columns.cells import Sheet, rows_text
from wizard.importers.inventory.cluster import with_cluster
from wizard.importers.inventory.equipment import MOST_SOCKETS, MOST_THREADS, installed
from wizard.model.cluster import Cluster
from wizard.model.inventory import AuditEntry, Excluded, Guest, Hosts, Inventory, SourceFile, Totals
from wizard.model.measured import Sample, sum_of
from wizard.model.project import Existing, Server, ServerDrives, ServerPorts
from wizard.model.text import ENGLISH, Language, Text
from wizard.model.understood import Understood

Reason = Literal["template", "placeholder", "vcls", "ft_secondary"]
Level = Literal["info", "warning", "error"]


@dataclass(frozen=True)
class Note:
    """An audit entry that has not yet been rendered in a language."""

    level: Level
    text: Text
    where: str


@dataclass
class Audit:
    """Collects the notes shown to the user about one imported file."""

    file: str
    notes: list[Note] = field(default_factory=list)

    def add(self, level: Level, sheet: str, template: Text, rows: Iterable[int] = ()) -> None:
        """Add a note about a sheet and, optionally, some of its rows."""
        listed = rows_text(rows)
        # Each CSV file is its own sheet, and several may form one source.
        where = sheet if sheet in self.file.split(", ") else ", ".join(filter(None, (self.file, sheet)))
        self.notes.append(
            Note(level, Text("{text}; rows {rows}", text=template, rows=listed) if listed else template, where)
        )

    def take(self, sheet: Sheet) -> None:
        """Add a sheet's notes on how its columns were interpreted."""
        for text in sheet.notes:
            self.add("warning", sheet.table.name, text)


@dataclass(frozen=True, slots=True)
class FoundGuest:
    """A guest from a named row, with its exclusion reason and identity."""

    guest: Guest
    row: int
    excluded: Reason | None = None
    used_stated: int | None = None
    """The used space reported in the file; ``guest.used_bytes`` may come from a fallback."""
    identity: str | None = None
    """An identifier that is stable across files, if there is one."""
    origin: str = ""
    """The management server that issued the identity."""
    rounded: Mapping[str, Fraction] = field(default_factory=dict)
    """The fraction lost by rounding to whole bytes, by field; it is added back in totals."""


@dataclass(frozen=True)
class FoundHost:
    """A machine that runs guests."""

    key: str
    sockets: int | None
    cores: int | None
    memory_bytes: int | None
    threads: int | None = None
    cpu: str = ""
    model: str = ""
    ports: tuple[ServerPorts, ...] = ()
    drives: tuple[ServerDrives, ...] = ()


@dataclass(frozen=True)
class Part:
    """The parsed content of one file or folder."""

    file: SourceFile
    digest: str
    created: str | None
    rows: int
    unnamed: int
    guests: tuple[FoundGuest, ...]
    hosts: tuple[FoundHost, ...] | None
    """None if the file has no host list; empty if the list has no rows."""
    notes: tuple[Note, ...]
    tables: tuple[Understood, ...] = ()
    """The detected column mappings, for tables whose headings alone do not determine them."""
    cluster: Cluster = field(default_factory=Cluster)


def key(*parts: str) -> str:
    """Return a unique but opaque identifier, since the parts may be addresses and names."""
    return hashlib.sha256("\0".join(parts).encode(errors="surrogatepass")).hexdigest()[:20]


def merge(parts: Sequence[Part], language: Language = ENGLISH) -> Inventory:
    """Merge several files into one inventory, deduplicating files, guests and hosts."""
    notes: list[Note] = []
    kept = _each_file_once(parts, notes)
    guests = _each_guest_once(kept, notes)
    _note_gone(kept, notes)
    found_hosts = _each_host_once(kept, notes)
    sized = [found for found in guests if found.excluded is None]
    _note_same_names(sized, notes)
    notes = [note for part in kept for note in part.notes] + notes
    cluster = sum((part.cluster for part in kept), Cluster())
    nodes, assumed = with_cluster(Existing(), cluster)
    notes += (Note("warning", text, "Proxmox VE") for text in assumed)
    left_out = Counter(str(found.excluded) for found in guests if found.excluded is not None)
    return Inventory(
        files=tuple(part.file for part in kept),
        totals=_totals(sized, sum(part.rows for part in kept)),
        excluded=Excluded(**left_out, unnamed=sum(part.unnamed for part in kept)),
        hosts=_hosts(found_hosts, notes),
        servers=(*_servers(found_hosts or ()), *nodes.servers),
        cluster=cluster,
        audit=tuple(AuditEntry(level=n.level, text=n.text.render(language), where=n.where) for n in notes),
        guests=tuple(found.guest for found in sized),
        tables=tuple(table for part in kept for table in part.tables),
    )


def known_sum(values: Iterable[int | None]) -> int | None:
    """Sum the known values; None if all are unknown, 0 if there are no values."""
    listed = list(values)
    known = [value for value in listed if value is not None]
    return sum(known) if known or not listed else None


def _each_file_once(parts: Sequence[Part], notes: list[Note]) -> list[Part]:
    kept: dict[str, Part] = {}
    for part in parts:
        if (first := kept.setdefault(part.digest, part)) is not part:
            text = Text("has the same content as {first} and is counted once", first=first.file.name)
            notes.append(Note("info", text, part.file.name))
    return list(kept.values())


def _each_guest_once(parts: Sequence[Part], notes: list[Note]) -> list[FoundGuest]:
    """Drop guests that an earlier file has; if both exports are dated, keep the newer data."""
    if len(parts) == 1:
        return list(parts[0].guests)
    kept: list[FoundGuest] = []
    at: dict[str, list[tuple[int, Part]]] = {}
    for part in parts:
        repeated: list[int] = []
        before = {identity: list(places) for identity, places in at.items()}
        for found in part.guests:
            place = next((p for p in before.get(found.identity or "", ()) if _same(kept[p[0]], found)), None)
            if place is None:
                if found.identity:
                    at.setdefault(found.identity, []).append((len(kept), part))
                kept.append(found)
                continue
            repeated.append(found.row)
            if part.created and place[1].created and part.created > place[1].created:
                kept[place[0]] = found
        if repeated:
            text = Text(
                "VMs also found in an earlier file, counted once: {count} (from the newer export if both are dated, "
                "otherwise from the first file); rows {rows}",
                count=len(repeated),
                rows=rows_text(repeated),
            )
            notes.append(Note("warning", text, part.file.name))
    return kept


def _note_gone(parts: Sequence[Part], notes: list[Note]) -> None:
    """Report guests missing from a newer export of the same server, as they may have been deleted."""
    newest: dict[str, Part] = {}
    for part in sorted((part for part in parts if part.created), key=lambda one: one.created or ""):
        newest |= dict.fromkeys({found.origin for found in part.guests if found.origin}, part)
    there = {found.identity for part in newest.values() for found in part.guests}
    for part in parts:
        gone = [
            found
            for found in part.guests
            if found.excluded is None
            and found.identity
            and found.identity not in there
            and part.created
            and newest.get(found.origin, part) is not part
        ]
        if gone:
            text = Text(
                "VMs missing from the newer export, still counted: {count} ({names})",
                count=len(gone),
                names=", ".join(found.guest.name[:60] for found in gone[:8]),
            )
            notes.append(Note("warning", text, part.file.name))


def _same(one: FoundGuest, other: FoundGuest) -> bool:
    """Whether guests with one identity are the same. Across servers, only an equal name means a move."""
    if one.origin and one.origin == other.origin:
        return True
    return one.guest.name.casefold() == other.guest.name.casefold()


def _note_same_names(guests: Sequence[FoundGuest], notes: list[Note]) -> None:
    names = Counter(found.guest.name.casefold() for found in guests)
    doubled = sorted({found.guest.name for found in guests if names[found.guest.name.casefold()] > 1})
    if doubled:
        text = Text(
            "names shared by several VMs, all counted: {count} ({names})",
            count=len(doubled),
            names=", ".join(name[:60] for name in doubled[:8]),
        )
        notes.append(Note("warning", text, ""))


def _each_host_once(parts: Sequence[Part], notes: list[Note]) -> tuple[FoundHost, ...] | None:
    listed = [part.hosts for part in parts if part.hosts is not None]
    if not listed:
        return None
    hosts: dict[str, FoundHost] = {}
    repeated = 0
    for host in (host for part in listed for host in part):
        repeated += host.key in hosts
        hosts.setdefault(host.key, host)
    if repeated:
        notes.append(Note("info", Text("hosts listed more than once, counted once: {count}", count=repeated), ""))
    return tuple(hosts.values())


def _servers(hosts: Iterable[FoundHost]) -> tuple[Server, ...]:
    """Convert the hosts to existing servers, grouping identical models."""
    alike = Counter(
        Server(
            name=host.model,
            count=1,
            cpu=host.cpu or None,
            sockets=host.sockets if (host.sockets or 0) <= MOST_SOCKETS else None,
            cores=host.cores,
            threads=host.threads if host.cores <= (host.threads or 0) <= MOST_THREADS else None,
            memory=installed(host.memory_bytes),
            ports=host.ports,
            drives=host.drives,
        )
        for host in hosts
        if host.cores and host.cores <= MOST_THREADS and host.memory_bytes
    )
    return tuple(server.model_copy(update={"count": number}) for server, number in alike.items())


def _hosts(hosts: Sequence[FoundHost] | None, notes: list[Note]) -> Hosts:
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
                what=_WHAT[name],
            )
            notes.append(Note("warning", text, ""))
    return Hosts(count=len(hosts), **{name: known_sum(values) if values else None for name, values in columns.items()})


_WHAT = {"sockets": Text("sockets"), "cores": Text("cores"), "memory_bytes": Text("memory")}


def _totals(guests: Sequence[FoundGuest], rows: int) -> Totals:
    power = Counter(found.guest.power for found in guests)
    says_power = not guests or len(power) > (None in power)

    def total(name: str, values: Iterable[int | None]) -> int | None:
        known = known_sum(values)
        lost = sum(found.rounded[name] for found in guests if name in found.rounded)
        return None if known is None else known + round(lost)

    return Totals(
        rows=rows,
        guests=len(guests),
        powered_on=power["on"] if says_power else None,
        powered_off=power["off"] if says_power else None,
        suspended=power["suspended"] if says_power else None,
        vcpus=known_sum(found.guest.vcpus for found in guests),
        memory_bytes=total("memory", (found.guest.memory_bytes for found in guests)),
        provisioned_bytes=total("provisioned", (found.guest.provisioned_bytes for found in guests)),
        used_bytes=total("used", (found.used_stated for found in guests)),
        measured=sum_of(_samples(guests)),
    )


def _samples(guests: Iterable[FoundGuest]) -> Iterator[Sample]:
    for guest in (found.guest for found in guests):
        if guest.cpu_percent is not None or guest.memory_used_bytes is not None:
            given, used = (guest.vcpus, guest.memory_bytes), (guest.cpu_percent, guest.memory_used_bytes)
            yield Sample(1, *given, *used, guest.measured_days)
