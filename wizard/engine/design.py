"""Build the complete design of a candidate, recording the calculation of every figure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Literal

from wizard.engine import bill as billing
from wizard.engine.backup.design import backup_design, meeting_gbps
from wizard.engine.backup.extras import BackupPlan, Extras
from wizard.engine.backup.findings import backup_findings
from wizard.engine.candidate import Candidate
from wizard.engine.checks import by_gravity, check
from wizard.engine.choice.cheapest import unplaced
from wizard.engine.choice.supplies import drawn
from wizard.engine.choice.workshop import Workshop
from wizard.engine.companion_products import companion_findings, companion_items
from wizard.engine.compute.apart import apart_figures
from wizard.engine.compute.figures import compute_figures
from wizard.engine.compute.licences import licence_figures
from wizard.engine.compute.moving import moving
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.network.cabling import redundancy
from wizard.engine.network.links import links
from wizard.engine.network.patching import cable_runs
from wizard.engine.network.plugs import array_ports, plug_findings
from wizard.engine.network.sharing import contention, starved
from wizard.engine.network.traffic import traffic, traffic_findings
from wizard.engine.power import power
from wizard.engine.pricing import price
from wizard.engine.recovery import recovery
from wizard.engine.storage.figures import drive_groups, storage, storage_system
from wizard.engine.storage.options import write_rate
from wizard.engine.tie_breaker import Machine
from wizard.engine.topologies.kind import NetworkNeed, StorageKind
from wizard.engine.topologies.pairs import tie_breaker_site
from wizard.engine.topologies.quorum import quorum
from wizard.model.assessment import BillLine, Design, DriveSet, Network, NodeSet, PortSet
from wizard.model.calculation import given
from wizard.model.catalogue import QuorumHost
from wizard.model.names import called
from wizard.model.text import Text


def build(candidate: Candidate, extras: Extras, workshop: Workshop) -> Design:
    """Build the complete design of a candidate.

    Parameters
    ----------
    candidate
        The result of the search.
    extras
        Backup servers, QDevice host and tie-breaker.
    workshop
        The search cache, which holds the answers, demand, parts and rules.

    Returns
    -------
    Design
        The design, priced from its bill.
    """
    context = workshop.context
    ledger = Ledger(context.rules)
    shape = candidate.shape
    held, layout_findings = storage(candidate, context, ledger)
    gbps = meeting_gbps({need.name: kind.gbps for need, kind in candidate.network.ports}, context, shape.sites)
    takes = write_rate(shape, candidate.storage, context)
    plan = extras.own_backup
    backup = None if plan is None else backup_design(plan, context, ledger, gbps, target=takes)
    lines = _bill(candidate, extras, context)
    figures = compute_figures(candidate, unplaced(candidate, workshop), context, ledger)
    apart_figures(shape, context, ledger)
    licence_figures(candidate, context, ledger)
    ledger.amount("power.node_watts", Text("Maximum power draw of a node’s components"), drawn(candidate), "watts")
    moved = traffic(candidate, context, ledger)
    shared = contention(candidate, moved, extras.restore_source(gbps, takes), backup, ledger)
    machines = _nodes(candidate, extras, context)
    runs = cable_runs(candidate, extras, context)
    # The order of evaluation determines the order of the recorded calculations.
    return Design(
        nodes=machines,
        compute=figures,
        storage=held,
        quorum=quorum(shape, ledger),
        recovery=recovery(shape, extras.restore_source(gbps, takes), context, ledger),
        power=power(lines, context.catalogue, ledger),
        price=price(lines, context.catalogue.currency, context.answers.subscription_years, ledger),
        networks=_networks(candidate),
        ports_per_node=_ports(candidate, ledger),
        storage_system=None if candidate.array is None else storage_system(candidate.array),
        drive_groups=drive_groups(candidate),
        backup=backup,
        bill=lines,
        findings=by_gravity(
            (
                *check(candidate, extras, context),
                *layout_findings,
                *traffic_findings(candidate, moved, context),
                *starved(shared, context),
                *plug_findings(runs, machines, context),
                *(array_ports(runs, context) if candidate.array is None else ()),
                *backup_findings(plan, backup, shape.nodes, context),
                *companion_findings(context),
                *moving(context),
            )
        ),
        links=links(runs, qdevice=candidate.shape.qdevice),
        traffic=moved,
        contention=shared,
        cabling=runs,
        racks=shape.racks,
        calculations=tuple(ledger.calculations),
    )


def _ports(candidate: Candidate, ledger: Ledger) -> int:
    return ledger.figure(
        "ports_per_node",
        Text("Ethernet ports per node, excluding the BMC"),
        "sum(links)",
        "ports",
        {"links": ([_links(need) for need in candidate.shape.networks if need.medium == "ethernet"], "ports")},
    )


def _links(need: NetworkNeed) -> int:
    """Return the number of ports per node that a network uses."""
    links: int = given(need.links, "ports", f"links.{need.name}")
    return links


def _bill(candidate: Candidate, extras: Extras, context: Context) -> tuple[BillLine, ...]:
    sites = context.answers.sites
    place = Text(" at {site}", site=sites[0].name) if len(sites) == 1 and sites[0].name else Text("")
    items = billing.node_items(candidate, context, place)
    if candidate.shape.qdevice and extras.quorum_host is not None:
        items += billing.quorum_host_items(extras.quorum_host, context)
    if candidate.shape.tie_breaker and extras.tie_breaker is not None:
        items += billing.tie_breaker_items(extras.tie_breaker, far=candidate.shape.far_tie_breaker)
    if extras.own_backup is not None:
        items += billing.backup_items(extras.own_backup, context)
    items += companion_items(context)
    return billing.bill(items, context)


_DRIVE_USE = {
    StorageKind.CEPH: "osd",
    StorageKind.ZFS: "zfs",
    StorageKind.RAID: "raid",
    StorageKind.SINGLE: "single",
}


def _networks(candidate: Candidate) -> tuple[Network, ...]:
    return tuple(
        Network(
            need.name,
            _links(need),
            kind.gbps,
            need.dedicated,
            redundancy(need, candidate.network),
            kind.connector,
            need.because,
            need.fallback,
        )
        for need, kind in candidate.network.ports
    )


def _nodes(candidate: Candidate, extras: Extras, context: Context) -> tuple[NodeSet, ...]:
    shape = candidate.shape
    sites = context.answers.sites
    sets = [
        _compute_nodes(candidate, shape.nodes // shape.sites, sites[place].name or None) for place in range(shape.sites)
    ]
    if shape.tie_breaker and extras.tie_breaker is not None:
        place = tie_breaker_site(context)
        sets.append(machine_nodes(extras.tie_breaker, "tie-breaker", 1, None if place is None else place.name))
    if shape.qdevice:
        sets += quorum_nodes(extras.quorum_host)
    if extras.own_backup is not None:
        sets += backup_nodes(extras.own_backup, [site.name or None for site in sites])
    return tuple(sets)


def _compute_nodes(candidate: Candidate, count: int, site: str | None) -> NodeSet:
    option, shape = candidate.storage, candidate.shape
    drives = []
    if option.boot is not None:
        drives.append(DriveSet(option.boot.id, called(option.boot), "boot", option.boots, option.boot.bytes))
    for pool in option.pools:
        use = _DRIVE_USE[shape.storage]
        drives.append(DriveSet(pool.drive.id, called(pool.drive), use, pool.drives, pool.drive.bytes))
        if pool.special is not None:
            drives.append(DriveSet(pool.special.id, called(pool.special), "special", pool.specials, pool.special.bytes))
    return NodeSet(
        site=site,
        role="compute",
        count=count,
        platform=candidate.variant.platform.id,
        platform_text=called(candidate.variant.platform),
        cpu=candidate.cpu.id,
        cpu_text=candidate.cpu.name,
        sockets=candidate.variant.sockets,
        cores=candidate.cpu.cores * candidate.variant.sockets,
        memory_bytes=candidate.memory.bytes,
        memory_modules=f"{candidate.memory.count} × {called(candidate.memory.module)}",
        drives=tuple(drives),
        ports=tuple(
            PortSet(need.name, need.links, kind.gbps, kind.connector) for need, kind in candidate.network.ports
        ),
    )


def machine_nodes(machine: Machine, role: Literal["tie-breaker", "backup"], count: int, site: str | None) -> NodeSet:
    """Return a node set of identical machines that run no guests."""
    variant = machine.variant
    return NodeSet(
        site=site,
        role=role,
        count=count,
        platform=variant.platform.id,
        platform_text=called(variant.platform),
        cpu=machine.cpu.id,
        cpu_text=machine.cpu.name,
        sockets=variant.sockets,
        cores=machine.cpu.cores * variant.sockets,
        memory_bytes=machine.memory.bytes,
        memory_modules=f"{machine.memory.count} × {called(machine.memory.module)}",
        drives=(DriveSet(machine.boot.id, called(machine.boot), "boot", machine.boots, machine.boot.bytes),),
        ports=tuple(PortSet(need.name, need.links, kind.gbps, kind.connector) for need, kind in machine.network.ports),
    )


def quorum_nodes(host: QuorumHost | None) -> tuple[NodeSet, ...]:
    """Return the node set of the QDevice host, if there is one."""
    if host is None:
        return ()
    return (NodeSet(None, "qdevice", 1, host.id, called(host), None, "", 0, 0, 0, "", (), ()),)


def backup_nodes(plan: BackupPlan, sites: Sequence[str | None]) -> tuple[NodeSet, ...]:
    """Return one node set per backup server, assigned to the sites in order; any further ones have no site."""
    server = plan.server
    if server is None:
        return ()
    drives = [
        DriveSet(
            server.store.drive.id, called(server.store.drive), "backup", server.store.drives, server.store.drive.bytes
        )
    ]
    if server.store.special is not None:
        special = server.store.special
        drives.append(DriveSet(special.id, called(special), "special", server.store.specials, special.bytes))
    machine = Machine(server.variant, server.cpu, server.memory, server.boot, server.boots, server.network, {})
    found = []
    for number in range(plan.servers):
        place = number // plan.each
        site = sites[place] if place < len(sites) else None
        plain = machine_nodes(machine, "backup", 1, site)
        found.append(replace(plain, drives=(*plain.drives, *drives)))
    return tuple(found)
