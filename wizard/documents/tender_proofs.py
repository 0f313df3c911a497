"""The figures that a design proves to a buyer, with the wording shared by the bid and the answers.

The bid prints them in a separate chapter, so that a reviewer finds an answer's figure on the cited page.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from fractions import Fraction
from typing import Any

from wizard.model.assessment import Design, Network, NodeSet, PortSet
from wizard.model.backup import BackupDesign
from wizard.model.names import STORAGES
from wizard.model.offer import Offer
from wizard.model.project import Keep
from wizard.model.selling import edited_lines, sold_quantity
from wizard.model.tender import Amount, Bound, Proof, Scope
from wizard.model.text import Text
from wizard.model.units import HOURS_PER_DAY, MINUTES_PER_HOUR, SECONDS_PER_HOUR, SECONDS_PER_MINUTE

_HA_VOTES = 3
"""With fewer votes there is no majority after a failure, so HA restarts nothing."""
_ALWAYS: tuple[Scope, ...] = ("total", "failed", "guests")
_DAY = HOURS_PER_DAY * SECONDS_PER_HOUR
_MONTHS = 12


def proofs(offer: Offer) -> tuple[Proof, ...]:
    """Return the proofs for an offer's design in bid chapter order; none if other hardware is sold."""
    if not offer.matches_design:
        return ()
    nodes = [one for one in offer.design.nodes if one.role == "compute"]
    guests = (
        _machines(offer, nodes),
        _compute(offer.design, nodes),
        _storage(offer.design, nodes),
        _network(nodes),
        _failures(offer),
    )
    parts = (*(guests if nodes else ()), _backup(offer), _running(offer))
    return tuple(proof for part in parts for proof in part)


def _count(number: int) -> Text:
    return Text("{n:number}", n=number)


def _counted(subject: str, chapter: str, label: Text, number: int, bound: Bound = "at least", **more: Any) -> Proof:
    return Proof(subject, chapter, label, _count(number), Amount("count", number), bound, **more)


def _sized(subject: str, chapter: str, label: Text, size: int, **more: Any) -> Proof:
    return Proof(subject, chapter, label, Text("{size:size}", size=size), Amount("bytes", size), **more)


def _machines(offer: Offer, nodes: list[NodeSet]) -> Iterator[Proof]:
    design = offer.design
    count = sum(one.count for one in nodes)
    alike = frozenset(("identical",)) if len({_build(one) for one in nodes}) == 1 else frozenset[str]()
    yield _counted("servers", "compute", Text("Servers for VMs"), count, "at least", kinds=alike)
    guests = offer.assessment.demand.guests
    yield _counted("guests", "compute", Text("Current VMs covered by the sizing"), guests)
    every = sum(one.count for one in design.nodes)
    yield _counted("servers", "compute", Text("All servers, including backup and quorum servers"), every, "at most")


def _build(nodes: NodeSet) -> tuple[object, ...]:
    return nodes.platform, nodes.cpu, nodes.sockets, nodes.memory_modules, nodes.drives, nodes.ports


def _compute(design: Design, nodes: list[NodeSet]) -> Iterator[Proof]:
    yield from _cores(design, nodes)
    yield from _memory(design, nodes)


def _cores(design: Design, nodes: list[NodeSet]) -> Iterator[Proof]:
    each, total = min(one.cores for one in nodes), sum(one.count * one.cores for one in nodes)
    free, threads = design.compute.cores_available, _threads(design)
    yield _counted("cores", "compute", Text("Physical cores per server"), each, scopes=("each",))
    yield _counted("cores", "compute", Text("Total physical cores"), total)
    label = Text("Cores for VMs, excluding host overhead")
    yield _counted("cores", "compute", label, free, scopes=("guests",))
    if threads:
        every = sum(one.count for one in nodes) * threads
        yield _counted("threads", "compute", Text("Threads per server"), threads, scopes=("each",))
        yield _counted("threads", "compute", Text("Total threads"), every)
    sockets = min(one.sockets for one in nodes)
    own = min(one.cores // max(one.sockets, 1) for one in nodes)
    yield _counted("processor cores", "compute", Text("Physical cores per processor"), own, scopes=("each",))
    yield _counted("processors", "compute", Text("Processors per server"), sockets, scopes=("each",))


def _memory(design: Design, nodes: list[NodeSet]) -> Iterator[Proof]:
    """Yield the memory proofs, then the cores and memory that remain after a failure."""
    compute = design.compute
    checked = frozenset(word.casefold() for word in ("ECC", "DDR5") if all(word in one.memory_modules for one in nodes))
    kind = Text("Error-correcting (ECC) memory per server") if "ecc" in checked else Text("Memory per server")
    sizes: tuple[tuple[Text, int, Scope], ...] = (
        (kind, min(one.memory_bytes for one in nodes), "each"),
        (Text("Total memory of all servers"), sum(one.count * one.memory_bytes for one in nodes), "total"),
        (Text("Memory for VMs, excluding host overhead"), compute.memory_available_bytes, "guests"),
    )
    for label, size, scope in sizes:
        yield _sized("memory", "compute", label, size, scopes=(scope,), kinds=checked)
    if lost := _planned(design):
        cores, memory = (
            (Text("Cores for VMs after a server failure"), Text("Memory for VMs after a server failure"))
            if lost == 1
            else (
                Text("Cores for VMs after the failure of {n:server|servers}", n=lost),
                Text("Memory for VMs after the failure of {n:server|servers}", n=lost),
            )
        )
        yield _counted("cores", "compute", cores, compute.cores_after_failure, scopes=("failed",))
        size = compute.memory_after_failure_bytes
        yield _sized("memory", "compute", memory, size, scopes=("failed",), kinds=checked)


def _planned(design: Design) -> int:
    """Return the number of server failures that the design tolerates; for a fleet, at every site."""
    if design.per_site:
        return min(_planned(one.design) for one in design.per_site)
    planned, storage = design.compute.failures_tolerated if design.compute.plans_failure else 0, design.storage
    # A whole rack or site may fail, but not as many arbitrary servers: each could hold a different copy.
    return planned if storage.min_size is None else min(planned, storage.copies - storage.min_size)


def _threads(design: Design) -> int:
    """Return a node's threads from its calculation; 0 for a fleet, whose sites have their own."""
    found = (one.inputs.get("threads") for one in design.calculations if one.key == "compute.guest_cores_per_node")
    threads = next(found, None)
    return threads if isinstance(threads, int) else 0


def _storage(design: Design, nodes: list[NodeSet]) -> Iterator[Proof]:
    storage = design.storage
    kinds, medium = _medium(design, nodes)
    usable, raw = storage.usable_bytes, storage.raw_bytes
    yield _sized(
        "capacity",
        "storage",
        Text("Usable storage for VMs, after redundancy, reserve and fill limit"),
        usable,
        scopes=_ALWAYS,
        kinds=kinds,
    )
    if not storage.existing:
        yield _sized("raw", "storage", Text("Raw storage: all VM drives"), raw, kinds=kinds)
    if medium is not None:
        yield Proof("drives", "storage", Text("Drive type for VMs"), medium, kinds=kinds)
    if storage.existing and not design.per_site:
        name = STORAGES.get(storage.layout, Text("{name}", name=storage.layout))
        yield Proof("reuse", "storage", Text("Existing storage retained"), name, kinds=frozenset((storage.layout,)))
    if storage.kind == "external" and not design.per_site:
        yield from (_paths(network, storage.layout) for network in design.networks if network.name == "storage")


def _paths(network: Network, layout: str) -> Proof:
    """Return the proof of the storage paths; the redundancy text determines whether they are separate."""
    apart = "separate switches" in network.redundancy.template
    value = Text("{n} ({how})", n=network.links, how=network.redundancy)
    return Proof(
        "paths",
        "storage",
        Text("Paths from each server to the storage system"),
        value,
        Amount("count", network.links),
        scopes=("each", "total"),
        kinds=frozenset((layout, "separate") if apart else (layout,)),
    )


def _medium(design: Design, nodes: list[NodeSet]) -> tuple[frozenset[str], Text | None]:
    """Return the drive type shared by all guest drives, judging by their names."""
    if design.storage.kind == "external":
        return frozenset(), None
    names = [f"{drive.part} {drive.text}".casefold() for one in nodes for drive in one.drives if drive.use != "boot"]
    if names and all("nvme" in name for name in names):
        return frozenset(("local", "flash", "ssd", "nvme")), Text("SSD, NVMe")
    if names and all("ssd" in name for name in names):
        return frozenset(("local", "flash", "ssd")), Text("SSD")
    return frozenset(("local",)), None


def _network(nodes: list[NodeSet]) -> Iterator[Proof]:
    """Yield the ports common to all servers, by speed and connector; Fibre Channel is not Ethernet."""

    def of(one: NodeSet, like: PortSet) -> int:
        same = (port.count for port in one.ports if (port.gbps, port.connector) == (like.gbps, like.connector))
        return sum(same)

    kinds = {(port.gbps, port.connector): port for one in nodes for port in one.ports}
    for port in kinds.values():
        count = min(of(one, port) for one in nodes)
        fibre = port.connector == "FC"
        label = Text("Fibre Channel ports per server") if fibre else Text("Ethernet ports per server")
        value = Text("{n} × {gbps} Gbit/s {connector}", n=count, gbps=port.gbps, connector=port.connector)
        if count:
            yield Proof(
                "ports",
                "network",
                label,
                value,
                Amount("count", count),
                scopes=("each",),
                speed=port.gbps,
                kinds=frozenset(("fc" if fibre else "ethernet", port.connector.casefold())),
            )
    ethernet = min(sum(port.count for port in one.ports if port.connector != "FC") for one in nodes)
    if ethernet:
        yield _counted(
            "ports",
            "network",
            Text("Ethernet ports in use per server, all speeds"),
            ethernet,
            scopes=("each",),
            kinds=frozenset(("ethernet",)),
        )


def _failures(offer: Offer) -> Iterator[Proof]:
    design, groups = offer.design, offer.project.workload.groups
    everyone = all(group.ha is not False and group.migratable for group in groups)
    if lost := _planned(design):
        # Guests without HA stay down, so the failure is planned for but not survived.
        subject, label = (
            ("failures", Text("Server failures tolerated with capacity for all VMs"))
            if everyone
            else ("planned", Text("Server failures tolerated with capacity for all HA VMs"))
        )
        yield _counted(subject, "failure", label, lost, scopes=_ALWAYS)
    yield from _restart(design, everyone=everyone)
    if (lost_minutes := design.recovery.rpo_minutes) is not None:
        yield _lasting("loss", "failure", Text("Maximum data loss on server failure"), lost_minutes)
    if design.traffic is not None and design.traffic.evacuation_bytes and everyone:
        label = Text("Minimum time to live-migrate all VMs off a server")
        time, amount = _minutes(design.traffic.evacuation_minutes)
        yield Proof("move", "failure", label, time, amount, scopes=_ALWAYS, kinds=frozenset(("live",)))
    if design.recovery.site_loss_survived:
        yield Proof("site", "failure", Text("Tolerates the loss of a site"), Text("yes"))
    drives = [one.state for one in design.failures if one.what == "drive"]
    if set(drives) == {"runs"} and not any(one.design.storage.existing for one in design.per_site):
        yield Proof("drive failure", "failure", Text("All VMs keep running when a drive fails"), Text("yes"))


def _restart(design: Design, *, everyone: bool) -> Iterator[Proof]:
    minutes = design.recovery.rto_minutes
    if design.quorum.votes >= _HA_VOTES and not design.per_site:
        label, lost = Text("Server failures tolerated without loss of quorum"), design.quorum.node_failures_tolerated
        yield _counted("quorum", "failure", label, lost, scopes=_ALWAYS)
        if minutes is not None and design.compute.plans_failure and everyone:
            label = Text("Time until VMs restart automatically on other servers after a failure")
            yield _lasting("restart", "failure", label, minutes, kinds=frozenset(("automatic",)))
    elif minutes is not None:
        yield _lasting("restart", "failure", Text("VM recovery time after a server failure"), minutes)


def _lasting(subject: str, chapter: str, label: Text, minutes: int | Fraction, **more: Any) -> Proof:
    return Proof(subject, chapter, label, *_minutes(minutes), "at most", _ALWAYS, **more)


def _minutes(minutes: int | Fraction) -> tuple[Text, Amount]:
    amount = Amount("seconds", Fraction(minutes) * SECONDS_PER_MINUTE)
    if minutes < 2 * MINUTES_PER_HOUR:
        return Text("{n:number} min", n=minutes), amount
    hours, rest = divmod(round(minutes), MINUTES_PER_HOUR)
    return (Text("{hours} h {minutes} min", hours=hours, minutes=rest) if rest else Text("{n} h", n=hours)), amount


def _backup(offer: Offer) -> Iterator[Proof]:
    backup = offer.design.backup
    if backup is None:
        return
    keep = _keep(offer)
    kinds = frozenset(word for word, true in (("daily", keep.daily), ("encrypted", backup.encrypted)) if true)
    rhythm = Text("daily") if keep.daily else Text("yes")
    yield Proof("backup", "backup", Text("Backup of all VMs"), rhythm, scopes=_ALWAYS, kinds=kinds)
    if backup.encrypted:
        yield Proof("backup", "backup", Text("Backups are encrypted"), Text("yes"), kinds=kinds)
    yield _counted("backup servers", "backup", Text("Backup servers"), backup.servers)
    yield _sized("backup space", "backup", Text("Usable backup capacity"), backup.usable_bytes)
    yield from _kept(keep, backup)
    for subject, label, minutes in (
        ("window", Text("Nightly backup duration"), backup.backup_window_minutes),
        ("restore one", Text("Restore of the largest VM"), backup.restore_largest_minutes),
        ("restore all", Text("Restore of all VMs"), backup.restore_all_minutes),
    ):
        yield _lasting(subject, "backup", label, minutes)
    yield from _copies(backup)


def _keep(offer: Offer) -> Keep:
    """Return the backup retention; if it is unspecified, the default recorded in the calculation."""
    asked = offer.project.backup
    if asked is not None and asked.keep is not None:
        return asked.keep
    found = (one.inputs.get("periods") for one in offer.design.calculations if one.key == "backup.snapshots_kept")
    periods = next(found, None)
    return Keep(daily=int(periods[0])) if isinstance(periods, list | tuple) and periods else Keep()


def _kept(keep: Keep, backup: BackupDesign) -> Iterator[Proof]:
    """Yield the retention periods; daily backups go back only as many days as are kept."""
    if keep.daily:
        yield Proof(
            "kept",
            "backup",
            Text("Retention of daily backups, in days"),
            _count(keep.daily),
            Amount("seconds", keep.daily * _DAY),
            kinds=frozenset(("daily",)),
        )
    if keep.monthly:
        yield Proof(
            "kept",
            "backup",
            Text("Retention of monthly backups, in months"),
            _count(keep.monthly),
            Amount("months", keep.monthly),
            kinds=frozenset(("monthly",)),
        )
    if backup.oldest_days:
        yield Proof(
            "oldest",
            "backup",
            Text("Age of the oldest backup, in days"),
            _count(backup.oldest_days),
            Amount("seconds", backup.oldest_days * _DAY),
        )


def _copies(backup: BackupDesign) -> Iterator[Proof]:
    if backup.tape is not None and (found := re.search(r"LTO-?(\d+)", backup.tape.device_text)) is not None:
        yield Proof(
            "tape",
            "backup",
            Text("Tape backups"),
            Text("LTO-{n}", n=int(found[1])),
            Amount("generation", int(found[1])),
            "exactly",
        )
    if (rule := backup.copy_rule) is not None:
        for subject, label, number in (
            ("elsewhere", Text("Off-site backup copies"), rule.offsite),
            ("out of reach", Text("Copies an attacker cannot delete"), rule.offline),
        ):
            if number:
                yield _counted(subject, "backup", label, number)


def _running(offer: Offer) -> Iterator[Proof]:
    power = offer.design.power
    watts, heat = Text("{n:number} W", n=power.maximum_watts), power.heat_btu_per_hour
    peak, typical = Amount("watts", power.maximum_watts), Amount("watts", power.typical_watts)

    def drawn(label: Text, value: Text, amount: Amount, *kinds: str, subject: str = "power") -> Proof:
        return Proof(subject, "running", label, value, amount, "at most", kinds=frozenset(kinds))

    usual = Text("{n:number} W", n=power.typical_watts)
    yield drawn(Text("Total power draw, maximum"), watts, peak, "peak")
    yield drawn(Text("Total power draw, typical"), usual, typical, "typical")
    btu = Text("{n:number} BTU/h", n=heat)
    yield drawn(Text("Maximum heat output"), btu, Amount("btu", heat), subject="heat")
    yield drawn(Text("Same heat output in watts"), watts, peak, subject="heat")
    units = Text("{n} U", n=power.rack_units)
    yield drawn(Text("Rack space"), units, Amount("units", power.rack_units), subject="height")
    keys = [line for line in offer.sized.bill if line.group == "subscriptions" and line.per == "year"]
    if keys and all(
        sold_quantity(line, edit) >= line.quantity for line, edit in edited_lines(keys, offer.project.offer)
    ):
        yield _years("subscription", Text("Years of Proxmox subscription included"), offer.years)
    if years := _support_years(offer):
        yield _years("support", Text("Years of support for every device"), years)


def _years(subject: str, label: Text, years: int) -> Proof:
    return Proof(subject, "running", label, _count(years), Amount("months", years * _MONTHS))


def _support_years(offer: Offer) -> int:
    known: Iterable[int | None] = [
        line.support_years for line in offer.lines if line.counted and line.group in ("nodes", "backup", "network")
    ]
    years = [one or 0 for one in known]
    return min(years, default=0)
