"""Build the complete design of a candidate, recording the calculation of every figure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Literal

from wizard.engine.backup.design import backup_link_gbps, build_backup_design
from wizard.engine.backup.extras import AuxiliaryMachines, BackupPlan
from wizard.engine.backup.findings import check_backup
from wizard.engine.bill import backup_items, build_bill, node_items, quorum_host_items, tie_breaker_items
from wizard.engine.candidate import Candidate
from wizard.engine.checks import check_design, sort_by_severity
from wizard.engine.choice.cheapest import find_unplaced_guest
from wizard.engine.choice.power_supplies import peak_power_draw
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.companion_products import check_companion_products, companion_items
from wizard.engine.compute.anti_affinity import record_anti_affinity_nodes
from wizard.engine.compute.figures import build_compute_figures
from wizard.engine.compute.licences import record_licence_cores
from wizard.engine.compute.migration import check_migration_obstacles
from wizard.engine.demand.context import Context
from wizard.engine.demand.findings import check_workload_age
from wizard.engine.demand.ledger import Ledger
from wizard.engine.network.cabling import describe_redundancy
from wizard.engine.network.contention import calculate_contention, check_bandwidth_contention
from wizard.engine.network.links import diagram_links
from wizard.engine.network.patching import build_cable_runs
from wizard.engine.network.port_findings import check_cable_runs, check_existing_array_ports
from wizard.engine.network.traffic import calculate_traffic, check_traffic
from wizard.engine.power import estimate_power
from wizard.engine.pricing import total_bill
from wizard.engine.recovery import compute_recovery
from wizard.engine.storage.figures import build_storage_figures, build_storage_system, redundancy_groups
from wizard.engine.storage.options import restore_write_rate
from wizard.engine.tie_breaker import AuxiliaryMachine
from wizard.engine.topologies.quorum import calculate_quorum
from wizard.engine.topologies.site_pairs import tie_breaker_site
from wizard.engine.topologies.spec import NetworkNeed, StorageKind
from wizard.model.assessment import BillLine, Design, DriveSet, Network, NodeSet, PortSet
from wizard.model.calculation import traced_input
from wizard.model.catalogue import QuorumHost
from wizard.model.names import short_part_name
from wizard.model.text import Text


def build_design(candidate: Candidate, extras: AuxiliaryMachines, cache: SearchCache) -> Design:
    """Build the complete design of a candidate.

    Parameters
    ----------
    candidate
        The result of the search.
    extras
        Backup servers, QDevice host and tie-breaker.
    cache
        The search cache, which holds the answers, demand, parts and rules.

    Returns
    -------
    Design
        The design, priced from its bill.
    """
    context = cache.context
    ledger = Ledger(context.rules)
    shape = candidate.shape
    storage_design, layout_findings = build_storage_figures(candidate, context, ledger)
    gbps = backup_link_gbps({need.name: kind.gbps for need, kind in candidate.network.ports}, context, shape.sites)
    restore_rate = restore_write_rate(shape, candidate.storage, context)
    plan = extras.billed_backup
    backup = None if plan is None else build_backup_design(plan, context, ledger, gbps, target_rate=restore_rate)
    lines = _build_design_bill(candidate, extras, context)
    figures = build_compute_figures(candidate, find_unplaced_guest(candidate, cache), context, ledger)
    record_anti_affinity_nodes(shape, context, ledger)
    record_licence_cores(candidate, context, ledger)
    ledger.record_amount(
        "power.node_watts", Text("Maximum power draw of a node’s components"), peak_power_draw(candidate), "watts"
    )
    network_traffic = calculate_traffic(candidate, context, ledger)
    link_contention = calculate_contention(
        candidate, network_traffic, extras.restore_source(gbps, restore_rate), backup, ledger
    )
    machines = _build_node_sets(candidate, extras, context)
    runs = build_cable_runs(candidate, extras, context)
    # The order of evaluation determines the order of the recorded calculations.
    return Design(
        nodes=machines,
        compute=figures,
        storage=storage_design,
        quorum=calculate_quorum(shape, ledger),
        recovery=compute_recovery(shape, extras.restore_source(gbps, restore_rate), context, ledger),
        power=estimate_power(lines, context.catalogue, ledger),
        price=total_bill(lines, context.catalogue.currency, context.answers.subscription_years, ledger),
        networks=_describe_networks(candidate),
        ports_per_node=_count_ethernet_ports(candidate, ledger),
        storage_system=None if candidate.array is None else build_storage_system(candidate.array),
        drive_groups=redundancy_groups(candidate),
        backup=backup,
        bill=lines,
        findings=sort_by_severity(
            (
                *check_design(candidate, extras, context),
                *layout_findings,
                *check_traffic(candidate, network_traffic, context),
                *check_bandwidth_contention(link_contention, context),
                *check_cable_runs(runs, machines, context),
                *(check_existing_array_ports(runs, context) if candidate.array is None else ()),
                *check_backup(plan, backup, shape.nodes, context),
                *check_companion_products(context),
                *check_migration_obstacles(context),
                *check_workload_age(context),
            )
        ),
        links=diagram_links(runs, qdevice=candidate.shape.qdevice),
        traffic=network_traffic,
        contention=link_contention,
        cabling=runs,
        racks=shape.racks,
        topology=shape.topology,
        calculations=tuple(ledger.calculations),
    )


def _count_ethernet_ports(candidate: Candidate, ledger: Ledger) -> int:
    return ledger.record_figure(
        "ports_per_node",
        Text("Ethernet ports per node, excluding the BMC"),
        "sum(links)",
        "ports",
        {
            "links": (
                [_ports_per_network(need) for need in candidate.shape.networks if need.medium == "ethernet"],
                "ports",
            )
        },
    )


def _ports_per_network(need: NetworkNeed) -> int:
    """Return the number of ports per node that a network uses."""
    links: int = traced_input(need.links, "ports", f"links.{need.name}")
    return links


def _build_design_bill(candidate: Candidate, extras: AuxiliaryMachines, context: Context) -> tuple[BillLine, ...]:
    sites = context.answers.sites
    site_suffix = Text(" at {site}", site=sites[0].name) if len(sites) == 1 and sites[0].name else Text("")
    items = node_items(candidate, context, site_suffix)
    if candidate.shape.qdevice and extras.quorum_host is not None:
        items += quorum_host_items(extras.quorum_host, context)
    if candidate.shape.tie_breaker and extras.tie_breaker is not None:
        items += tie_breaker_items(extras.tie_breaker, far=candidate.shape.far_tie_breaker)
    if extras.billed_backup is not None:
        items += backup_items(extras.billed_backup, context)
    items += companion_items(context)
    return build_bill(items, context)


_DRIVE_USE = {
    StorageKind.CEPH: "osd",
    StorageKind.ZFS: "zfs",
    StorageKind.RAID: "raid",
    StorageKind.SINGLE: "single",
}


def _describe_networks(candidate: Candidate) -> tuple[Network, ...]:
    return tuple(
        Network(
            need.name,
            _ports_per_network(need),
            kind.gbps,
            need.dedicated,
            describe_redundancy(need, candidate.network),
            kind.connector,
            need.rationale,
            need.fallback,
        )
        for need, kind in candidate.network.ports
    )


def _build_node_sets(candidate: Candidate, extras: AuxiliaryMachines, context: Context) -> tuple[NodeSet, ...]:
    shape = candidate.shape
    sites = context.answers.sites
    node_sets = [
        _compute_node_set(candidate, shape.nodes // shape.sites, sites[index].name or None)
        for index in range(shape.sites)
    ]
    if shape.tie_breaker and extras.tie_breaker is not None:
        witness_site = tie_breaker_site(context)
        node_sets.append(
            machine_node_set(extras.tie_breaker, "tie-breaker", 1, None if witness_site is None else witness_site.name)
        )
    if shape.qdevice:
        node_sets += qdevice_node_sets(extras.quorum_host)
    if extras.billed_backup is not None:
        node_sets += backup_node_sets(extras.billed_backup, [site.name or None for site in sites])
    return tuple(node_sets)


def _compute_node_set(candidate: Candidate, count: int, site: str | None) -> NodeSet:
    option, shape = candidate.storage, candidate.shape
    drives = []
    if option.boot is not None:
        drives.append(
            DriveSet(option.boot.id, short_part_name(option.boot), "boot", option.boot_count, option.boot.bytes)
        )
    for pool in option.pools:
        use = _DRIVE_USE[shape.storage]
        drives.append(DriveSet(pool.drive.id, short_part_name(pool.drive), use, pool.drives, pool.drive.bytes))
        if pool.special is not None:
            drives.append(
                DriveSet(
                    pool.special.id, short_part_name(pool.special), "special", pool.special_count, pool.special.bytes
                )
            )
    return NodeSet(
        site=site,
        role="compute",
        count=count,
        platform=candidate.variant.platform.id,
        platform_text=short_part_name(candidate.variant.platform),
        cpu=candidate.cpu.id,
        cpu_text=candidate.cpu.name,
        sockets=candidate.variant.sockets,
        cores=candidate.cpu.cores * candidate.variant.sockets,
        memory_bytes=candidate.memory.bytes,
        memory_modules=f"{candidate.memory.count} × {short_part_name(candidate.memory.module)}",
        drives=tuple(drives),
        ports=tuple(
            PortSet(need.name, need.links, kind.gbps, kind.connector) for need, kind in candidate.network.ports
        ),
        guest_cores=candidate.guest_cores,
        guest_memory_bytes=candidate.guest_memory,
        drive_groups=redundancy_groups(candidate) if option.pools else (),
    )


def machine_node_set(
    machine: AuxiliaryMachine, role: Literal["tie-breaker", "backup"], count: int, site: str | None
) -> NodeSet:
    """Return a node set of identical machines that run no guests."""
    variant = machine.variant
    return NodeSet(
        site=site,
        role=role,
        count=count,
        platform=variant.platform.id,
        platform_text=short_part_name(variant.platform),
        cpu=machine.cpu.id,
        cpu_text=machine.cpu.name,
        sockets=variant.sockets,
        cores=machine.cpu.cores * variant.sockets,
        memory_bytes=machine.memory.bytes,
        memory_modules=f"{machine.memory.count} × {short_part_name(machine.memory.module)}",
        drives=(
            DriveSet(machine.boot.id, short_part_name(machine.boot), "boot", machine.boot_count, machine.boot.bytes),
        ),
        ports=tuple(PortSet(need.name, need.links, kind.gbps, kind.connector) for need, kind in machine.network.ports),
    )


def qdevice_node_sets(host: QuorumHost | None) -> tuple[NodeSet, ...]:
    """Return the node set of the QDevice host, if there is one."""
    if host is None:
        return ()
    return (NodeSet(None, "qdevice", 1, host.id, short_part_name(host), None, "", 0, 0, 0, "", (), ()),)


def backup_node_sets(plan: BackupPlan, sites: Sequence[str | None]) -> tuple[NodeSet, ...]:
    """Return one node set per backup server, assigned to the sites in order; any further ones have no site."""
    server = plan.server
    if server is None:
        return ()
    drives = [
        DriveSet(
            server.store.drive.id,
            short_part_name(server.store.drive),
            "backup",
            server.store.drive_count,
            server.store.drive.bytes,
        )
    ]
    if server.store.special is not None:
        special = server.store.special
        drives.append(
            DriveSet(special.id, short_part_name(special), "special", server.store.special_count, special.bytes)
        )
    machine = AuxiliaryMachine(
        server.variant, server.cpu, server.memory, server.boot, server.boot_count, server.network, {}
    )
    node_sets = []
    for number in range(plan.server_count):
        site_index = number // plan.servers_per_location
        site = sites[site_index] if site_index < len(sites) else None
        node_set = machine_node_set(machine, "backup", 1, site)
        node_sets.append(replace(node_set, drives=(*node_set.drives, *drives)))
    return tuple(node_sets)
