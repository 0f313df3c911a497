"""Compatibility checks for retained servers: processors, versions, age and support."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from wizard.engine.requirements.context import Context
from wizard.engine.requirements.findings import check_workload_age
from wizard.model.inputs.known_hardware import CPU_TYPE_PREFIX, Hardware
from wizard.model.inputs.project import Existing
from wizard.model.labels.names import join_texts
from wizard.model.parts.servers import Server
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import LOOKED_UP_RULE, Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

_CEPH_TOPOLOGIES = (Topology.HCI_CEPH, Topology.HCI_CEPH_MESH, Topology.STRETCH_CEPH)


def check_compatibility(
    existing: Existing, added: Sequence[Server], hardware: Hardware, context: Context, upgraded: Sequence[Server] = ()
) -> Iterator[Finding]:
    """Yield findings on the retained servers, alone or combined with new nodes.

    Parameters
    ----------
    existing
        Contains the retained servers as the user specified them.
    added
        The new nodes, with the names of their processors.
    upgraded
        The retained servers for which parts are sold.
    """
    if not existing.servers:
        return
    yield from _check_looked_up_values(existing.servers, upgraded, hardware, context)
    yield from _check_processors(existing.servers, added, hardware, context)
    yield from _check_versions(existing, added, context)
    yield from _check_age(existing.servers, hardware, context)
    yield from _check_support(existing.servers, context)
    yield from check_workload_age(context)


def _join_server_names(servers: Iterable[Server]) -> Text:
    names = (
        Text("{name}", name=server.name) if server.name else Text("Servers with {n:core|cores}", n=server.cores)
        for server in servers
    )
    return join_texts(dict.fromkeys(names))


def _check_looked_up_values(
    servers: Sequence[Server], upgraded: Sequence[Server], hardware: Hardware, context: Context
) -> Iterator[Finding]:
    """Report the details that are guessed from a model. They concern the customer only if parts rely on them."""
    # The upgraded servers have the guessed details filled in, so they do not equal the stated ones.
    with_parts = {(server.name, server.cores) for server in upgraded}
    servers_by_assumption: dict[Text, list[Server]] = {}
    for server in servers:
        completed = hardware.completed(server)
        descriptions = {
            "sockets": Text("{n:processor|processors}", n=completed.sockets),
            "threads": Text("{n:thread|threads}", n=completed.threads),
            "memory_type": Text("{name}", name=completed.memory_type),
            "memory_modules": Text("{n:memory module|memory modules}", n=completed.memory_modules),
            "free_memory_slots": Text("{n:free memory slot|free memory slots}", n=completed.free_memory_slots),
            "free_pcie_slots": Text("{n:free PCIe slot|free PCIe slots}", n=completed.free_pcie_slots),
            "year": Text("built in {year} or later", year=str(completed.year)),
        }
        if filled := [text for name, text in descriptions.items() if getattr(server, name) != getattr(completed, name)]:
            servers_by_assumption.setdefault(join_texts(filled), []).append(server)
    for assumption, affected in servers_by_assumption.items():
        text = Text(
            "Assumed for {name}, based on its model or processor: {what}. Check this before ordering parts.",
            name=_join_server_names(affected),
            what=assumption,
        )
        gets_parts = any((server.name, server.cores) in with_parts for server in affected)
        yield replace(context.finding(Level.ADVICE, LOOKED_UP_RULE, text), seller_only=not gets_parts)


def _check_processors(
    kept: Sequence[Server], added: Sequence[Server], hardware: Hardware, context: Context
) -> Iterator[Finding]:
    servers = (*kept, *added)
    rules = context.rules
    generations = dict.fromkeys(map(hardware.generation, servers))
    known = sorted(filter(None, generations), key=lambda generation: generation.year)
    if len(set(map(hardware.vendor, servers)) - {None}) > rules("meeting.vendors"):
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
            names=", ".join(generation.name for generation in known),
            type=min(generation.cpu_type for generation in known),
        )
        yield context.finding(Level.ADVICE, "meeting.generations", text)
    minimum_type = f"{CPU_TYPE_PREFIX}{rules('meeting.cpu_level')}"
    if outdated := [generation.name for generation in known if generation.cpu_type < minimum_type]:
        text = Text(
            "Processors without {type} ({names}): systems that require it, such as Red Hat Enterprise Linux 10, do "
            "not boot on them.",
            type=minimum_type,
            names=", ".join(outdated),
        )
        yield context.finding(Level.WARNING, "meeting.cpu_level", text)


def _check_versions(existing: Existing, added: Sequence[Server], context: Context) -> Iterator[Finding]:
    major = re.search(r"\d\d?", existing.version or "")
    current = context.rules.whole("meeting.version")
    if major and int(major[0]) < current:
        text = Text(
            "Proxmox VE {old} no longer receives updates: upgrade the servers to version {new}, one major version at "
            "a time, before any node joins.",
            old=major[0],
            new=current,
        )
        yield context.finding(Level.WARNING, "meeting.version", text)
        if existing.topology in _CEPH_TOPOLOGIES:
            ceph = context.rules.whole("meeting.ceph_version")
            text = Text(
                "Ceph must be at version {ceph} before the upgrade to Proxmox VE {new}.", ceph=ceph, new=current
            )
            yield context.finding(Level.ADVICE, "meeting.ceph_version", text)
    elif added and (major or existing.topology):
        text = Text("All nodes must run the same versions: update the existing servers before a new node joins.")
        yield context.finding(Level.ADVICE, "meeting.version", text)


def _check_age(servers: Sequence[Server], hardware: Hardware, context: Context) -> Iterator[Finding]:
    end_year = context.on.year + context.answers.years
    max_age = context.rules("meeting.age_years")
    if old := [
        (server, end_year - year)
        for server in servers
        if (year := hardware.completed(server).year) and end_year - year > max_age
    ]:
        text = Text(
            "{names}: up to {age:year|years} old at the end of the planning period. Beyond {most:year|years}, support "
            "and spare parts are hard to get.",
            names=_join_server_names(server for server, _ in old),
            age=max(age for _, age in old),
            most=max_age,
        )
        yield context.finding(Level.WARNING, "meeting.age_years/age", text)


def _check_support(servers: Sequence[Server], context: Context) -> Iterator[Finding]:
    today = context.on
    for day in sorted({server.support_until for server in servers if server.support_until}):
        names = _join_server_names(server for server in servers if server.support_until == day)
        if day < today:
            text = Text("{names}: support ended on {day}. Renew it or stock spare parts.", names=names, day=day)
            yield context.finding(Level.WARNING, "meeting.age_years/support-ended", text)
        elif (day.year - context.answers.years, day.month, day.day) < (today.year, today.month, today.day):
            text = Text(
                "{names}: support ends on {day}, within the planning period. Ask for the price of a renewal.",
                names=names,
                day=day,
            )
            yield context.finding(Level.ADVICE, "meeting.age_years", text)
