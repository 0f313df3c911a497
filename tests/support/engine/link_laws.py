"""What holds for every cable of a design. Each law yields its violations."""

from collections import Counter

from wizard.model.parts.catalogue import Adapter, Cable, Switch
from wizard.model.results.ports import groups_in_cabling_order, ports_by_group

_CAGE_TAKES = {"SFP28": "SFP+"}


def _cluster_designs(design):
    """Return each design that has cables of its own, with the number of its copies."""
    clusters = [(cluster.design, cluster.count) for cluster in design.clusters]
    return [*clusters, (design, 1)] if design.per_site else clusters


def _all_runs(design):
    return (*design.cabling, *design.assumed_cabling)


def _nodes(design):
    groups = [] if design.per_site else groups_in_cabling_order(design)
    machines = [group for group in groups for _ in range(group.count)]
    return {f"node-{number}": group for number, group in enumerate(machines, start=1)}


def _port_at(end, nodes, parts):
    """Return the speed and connector of a bought port; None for any other end of a cable."""
    device = end.device.rpartition(":")[2]
    switch = parts.get(device.rpartition("-")[0])
    if isinstance(switch, Switch):
        return [(ports.gbps, ports.connector) for ports in switch.ports for _ in range(ports.count)][end.port - 1]
    if device not in nodes or end.card is None:
        return None
    if end.card == 0:
        return nodes[device].onboard_ports[end.port - 1]
    ports = nodes[device].adapters[end.card - 1].ports
    assert end.port <= ports.count
    return ports.gbps, ports.connector


def cables_fit_the_bought_ports(project, design):
    parts = design.configuration.parts()
    names_modules = any("module" in finding.key for finding in design.findings)
    for cluster, _ in _cluster_designs(design):
        nodes = _nodes(cluster)
        used = Counter()
        for run in cluster.cabling:
            cable = parts[run.part]
            if cable.gbps < run.gbps:
                yield f"{cable.id} is too slow for {run.network}"
            for end in (run.start, run.end):
                if (port := _port_at(end, nodes, parts)) is None:
                    continue
                used[end] += 1
                gbps, connector = port
                fits = cable.connector in (connector, _CAGE_TAKES.get(connector)) and run.gbps <= gbps
                is_uplink = end.device not in nodes and run.end.device in ("lan", "array", "pool", "site")
                if not fits and not (is_uplink and names_modules):
                    yield f"{cable.id} does not fit {end}"
        yield from (f"{end} has {count} cables" for end, count in used.items() if count > 1)


def the_bill_has_the_cables_and_cards(project, design):
    parts = design.configuration.parts()
    billed = Counter()
    for line in design.bill:
        billed[line.part] += line.quantity
    needed = Counter()
    for cluster, copies in _cluster_designs(design):
        for run in cluster.cabling:
            needed[run.part] += copies
        for group in _nodes(cluster).values():
            for cards in group.cards:
                needed[cards.part.id] += 0 if cards.owned else cards.count * copies
    for part in billed | needed:
        # Backup servers have further cards.
        lacks_cards = isinstance(parts.get(part), Adapter) and billed[part] < needed[part]
        if lacks_cards or (isinstance(parts.get(part), Cable) and billed[part] != needed[part]):
            yield f"{billed[part]} × {part} are billed, and {needed[part]} needed"


def the_table_of_ports_reads_the_links(project, design):
    for cluster in design.clusters:
        number = 1
        for group, rows in ports_by_group(cluster.design):
            device = f"node-{number}"
            number += group.count
            runs = [run for run in _all_runs(cluster.design) if device in (run.start.device, run.end.device)]
            for network in cluster.design.networks:
                own_rows = [row for row in rows if row.network == network.name]
                if any(row.count is None for row in own_rows):
                    continue
                links = Counter(run.gbps for run in runs if run.network == network.name and not run.shares)
                listed = Counter(row.gbps for row in own_rows for _ in range(row.count))
                if listed != links:
                    yield f"{device}, {network.name}: the table has {listed}, and the cabling {links}"
                if listed and network.gbps > min(listed):
                    yield f"{device}, {network.name}: the times assume {network.gbps} Gbit/s"
            for run in runs:
                host_speeds = [other.gbps for other in runs if other.network == run.shares]
                if run.shares and run.gbps > max(host_speeds, default=0):
                    yield f"{device}, {run.network} is faster than the ports that it shares"


def risky_sharing_has_a_warning(project, design):
    keys = {warning.key for warning in design.warnings}
    for cluster in design.clusters:
        multipath = {network.name for network in cluster.design.networks if "multipath" in (network.scheme or "")}
        for run in cluster.design.assumed_cabling:
            if run.shares and run.network == "corosync" and "network.corosync_links/shared-ports" not in keys:
                yield "Corosync shares its port"
            has_vms_on_paths = run.shares in multipath and run.network == "production"
            if has_vms_on_paths and "network.production_links/on-iscsi" not in keys:
                yield "the VMs share the paths to the storage"


def a_restore_uses_the_cabled_speed(project, design):
    runs = [run for cluster, _ in _cluster_designs(design) for run in _all_runs(cluster)]
    speeds = [run.gbps for run in runs if run.start.device in ("backup", "backup-1")]
    if speeds and design.backup is not None and design.backup.gbps > min(speeds):
        yield f"the restore assumes {design.backup.gbps} Gbit/s"


def cables_fit_the_customers_ports(project, design):
    """The offer states both exceptions.

    A switch of 100 Gbit/s above copper ports needs transceivers. Beside nodes with 1 Gbit/s, a backup server keeps its
    copper card, which also runs at that speed.
    """
    existing = project.existing
    parts = design.configuration.parts()
    branches = [cluster.design for cluster in design.clusters if cluster.role == "branch"]
    clusters = [cluster for cluster, _ in _cluster_designs(design) if not any(cluster is other for other in branches)]
    asks_for_transceivers = any(finding.key.endswith("/slower-network") for finding in design.findings)
    has_own_storage = bool(existing.storage) and design.main.design.storage.array is None
    link_gbps = design.main.design.traffic and design.main.design.traffic.site_gbps
    for run in (run for cluster in clusters for run in _all_runs(cluster)):
        far_end = run.end.device
        is_exception = run.gbps == 100 and asks_for_transceivers
        if far_end == "lan" and run.gbps > (existing.switch_gbps or run.gbps) and not is_exception:
            yield f"{run.network} is faster than the switches"
        if far_end == "array" and has_own_storage and run.gbps in (25, 100):
            yield f"the existing storage needs {run.gbps} Gbit/s"
        if far_end == "site" and run.gbps > (link_gbps or run.gbps):
            yield "a cable is faster than the room link"
        is_at_customer = far_end == "lan" or (far_end == "array" and has_own_storage)
        is_backup_alone = run.network == "backup" and design.main.design.networks[0].gbps == 1
        is_bought = bool(run.part) and run.gbps == 10 and is_at_customer and not is_backup_alone
        if is_bought and parts[run.part].connector != (existing.switch_connector or "SFP+"):
            yield f"{run.start.device}, {run.network}: {run.part} has the wrong connector"


LAWS = (
    cables_fit_the_bought_ports,
    the_bill_has_the_cables_and_cards,
    the_table_of_ports_reads_the_links,
    risky_sharing_has_a_warning,
    a_restore_uses_the_cabled_speed,
    cables_fit_the_customers_ports,
)
