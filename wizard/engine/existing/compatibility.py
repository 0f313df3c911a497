"""Compatibility checks for retained servers: processors, versions, age and support."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from wizard.engine.demand.context import Context
from wizard.model.findings import Finding
from wizard.model.hardware import CPU_TYPE, Hardware
from wizard.model.judgement import Level
from wizard.model.names import joined
from wizard.model.project import Existing, Server, Topology
from wizard.model.text import Text

_CEPH = (Topology.HCI_CEPH, Topology.HCI_CEPH_MESH, Topology.STRETCH_CEPH)


def meeting(existing: Existing, added: Sequence[Server], hardware: Hardware, context: Context) -> Iterator[Finding]:
    """Yield findings on the retained servers, alone or combined with new nodes.

    Parameters
    ----------
    existing
        Contains the retained servers as the user specified them.
    added
        The new nodes, with the names of their processors.
    """
    if not existing.servers:
        return
    yield from _looked_up(existing.servers, hardware, context)
    yield from _processors(existing.servers, added, hardware, context)
    yield from _versions(existing, added, context)
    yield from _age(existing.servers, hardware, context)
    yield from _support(existing.servers, context)


def _names(servers: Iterable[Server]) -> Text:
    names = (
        Text("{name}", name=one.name) if one.name else Text("Servers with {n:core|cores}", n=one.cores)
        for one in servers
    )
    return joined(dict.fromkeys(names))


def _looked_up(servers: Sequence[Server], hardware: Hardware, context: Context) -> Iterator[Finding]:
    alike: dict[Text, list[Server]] = {}
    for server in servers:
        whole = hardware.completed(server)
        free, size = hardware.free_memory(server) or (None, None)
        words = {
            "sockets": Text("{n:processor|processors}", n=whole.sockets),
            "threads": Text("{n:thread|threads}", n=whole.threads),
            "memory_type": Text("{name}", name=whole.memory_type),
            "free_memory_slots": Text(
                "{n:free memory slot|free memory slots} if {size:size} modules are fitted", n=free, size=size
            ),
            "free_pcie_slots": Text("{n:free PCIe slot|free PCIe slots}", n=whole.free_pcie_slots),
            "year": Text("built in {year} or later", year=str(whole.year)),
        }
        if filled := [text for name, text in words.items() if getattr(server, name) != getattr(whole, name)]:
            alike.setdefault(joined(filled), []).append(server)
    for what, whose in alike.items():
        text = Text(
            "Assumed for {name}, based on its model or processor: {what}. Check this before ordering parts.",
            name=_names(whose),
            what=what,
        )
        yield context.finding(Level.ADVICE, "meeting.looked_up", text)


def _processors(
    kept: Sequence[Server], added: Sequence[Server], hardware: Hardware, context: Context
) -> Iterator[Finding]:
    every, rules = (*kept, *added), context.rules
    found = dict.fromkeys(map(hardware.generation, every))
    known = sorted(filter(None, found), key=lambda one: one.year)
    if len(set(map(hardware.vendor, every)) - {None}) > rules("meeting.vendors"):
        text = Text(
            "The cluster mixes AMD and Intel processors: live migration between them is not reliable. Shut VMs down "
            "to migrate them."
        )
        yield context.finding(Level.WARNING, "meeting.vendors", text)
    if added and not all(map(hardware.generation, kept)):
        text = Text(
            "Not all existing processors are known. VMs can be live-migrated to new nodes only if the vendor is the "
            "same and the oldest processor supports their CPU type."
        )
        yield context.finding(Level.ADVICE, "meeting.vendors", text)
    elif len(known) > rules("meeting.generations"):
        text = Text(
            "The cluster mixes processor generations ({names}): set the VMs’ CPU type to {type} instead of host so "
            "that every node can run them. The change requires a restart of each VM.",
            names=", ".join(one.name for one in known),
            type=min(one.cpu_type for one in known),
        )
        yield context.finding(Level.ADVICE, "meeting.generations", text)
    least = f"{CPU_TYPE}{rules('meeting.cpu_level')}"
    if old := [one.name for one in known if one.cpu_type < least]:
        text = Text(
            "Processors without {type} ({names}): systems that require it, such as Red Hat Enterprise Linux 10, do "
            "not boot on them.",
            type=least,
            names=", ".join(old),
        )
        yield context.finding(Level.WARNING, "meeting.cpu_level", text)


def _versions(existing: Existing, added: Sequence[Server], context: Context) -> Iterator[Finding]:
    major, new = re.search(r"\d\d?", existing.version or ""), context.rules.whole("meeting.version")
    if major and int(major[0]) < new:
        text = Text(
            "Proxmox VE {old} no longer receives updates: upgrade the servers to version {new}, one major version at "
            "a time, before any node joins.",
            old=major[0],
            new=new,
        )
        yield context.finding(Level.WARNING, "meeting.version", text)
        if existing.topology in _CEPH:
            ceph = context.rules.whole("meeting.ceph_version")
            text = Text("Ceph must be at version {ceph} before the upgrade to Proxmox VE {new}.", ceph=ceph, new=new)
            yield context.finding(Level.ADVICE, "meeting.ceph_version", text)
    elif added and (major or existing.topology):
        text = Text("All nodes must run the same versions: update the existing servers before a new node joins.")
        yield context.finding(Level.ADVICE, "meeting.version", text)


def _age(servers: Sequence[Server], hardware: Hardware, context: Context) -> Iterator[Finding]:
    end, most = context.on.year + context.answers.years, context.rules("meeting.age_years")
    if old := [(one, end - year) for one in servers if (year := hardware.completed(one).year) and end - year > most]:
        text = Text(
            "{names}: up to {age:year|years} old at the end of the planning period. Beyond {most:year|years}, support "
            "and spare parts are hard to get.",
            names=_names(one for one, _ in old),
            age=max(age for _, age in old),
            most=most,
        )
        yield context.finding(Level.WARNING, "meeting.age_years", text)


def _support(servers: Sequence[Server], context: Context) -> Iterator[Finding]:
    on = context.on
    for day in sorted({one.support_until for one in servers if one.support_until}):
        names = _names(one for one in servers if one.support_until == day)
        if day < on:
            text = Text("{names}: support ended on {day}. Renew it or stock spare parts.", names=names, day=day)
            yield context.finding(Level.WARNING, "meeting.age_years", text)
        elif (day.year - context.answers.years, day.month, day.day) < (on.year, on.month, on.day):
            text = Text(
                "{names}: support ends on {day}, within the planning period. Ask for the price of a renewal.",
                names=names,
                day=day,
            )
            yield context.finding(Level.ADVICE, "meeting.age_years", text)
