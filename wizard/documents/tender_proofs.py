"""The figures that a design proves to a buyer, with the wording shared by the bid and the answers.

The bid prints them in a separate chapter, so that a reviewer finds an answer's figure on the cited page.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from fractions import Fraction
from typing import Any

from wizard.model.assessment import Design, Network, NodeSet, PortSet
from wizard.model.backup import BackupDesign
from wizard.model.configuration import unowned
from wizard.model.names import STORAGE_LABELS
from wizard.model.node_group import NodeGroup
from wizard.model.offer import Offer
from wizard.model.pools import PoolMedium, stated_pools, with_pool_name
from wizard.model.project import Keep
from wizard.model.selling import missing_subscriptions
from wizard.model.servers import Server, ServerDrives
from wizard.model.tender import Amount, AmountBound, AmountScope, Proof
from wizard.model.text import Text
from wizard.model.units import HOURS_PER_DAY, MINUTES_PER_HOUR, SECONDS_PER_HOUR, SECONDS_PER_MINUTE

_MIN_HA_VOTES = 3
"""With fewer votes there is no majority after a failure, so HA restarts nothing."""
_CLUSTER_SCOPES: tuple[AmountScope, ...] = ("total", "failed", "guests")
_SECONDS_PER_DAY = HOURS_PER_DAY * SECONDS_PER_HOUR
_MONTHS_PER_YEAR = 12


def collect_proofs(offer: Offer) -> tuple[Proof, ...]:
    """Return the proofs for an offer's design in bid chapter order.

    A design with blockers proves nothing. Neither does a figure that assumes something about the customer's servers.
    """
    design = offer.design
    if design.blockers or design.has_items_only:
        return ()
    nodes = [node_set for node_set in design.nodes if node_set.role == "compute"]
    proofs: list[Proof] = []
    if nodes:
        knows_storage = _knows_storage(offer)
        proofs += (*_server_proofs(offer, nodes), *_core_proofs(offer, nodes), *_memory_proofs(design, nodes))
        if knows_storage:
            proofs += _storage_proofs(offer, nodes)
        else:  # the host overhead depends on the storage
            proofs = [proof for proof in proofs if not {"guests", "failed"} & set(proof.scopes)]
        proofs += () if _inventory_servers(design) else _network_proofs(nodes)
        proofs += _failure_proofs(offer) if knows_storage else ()
    return (*proofs, *_backup_proofs(offer), *_operating_proofs(offer))


def _node_groups(design: Design) -> list[NodeGroup]:
    return [group for cluster in design.configuration.clusters for group in cluster.groups]


def _inventory_servers(design: Design) -> list[Server]:
    """Return the retained servers that are known only from an inventory."""
    return [group.server for group in _node_groups(design) if group.server is not None]


def _inventory_drives(design: Design) -> list[ServerDrives]:
    groups = (group for group in _node_groups(design) if group.pools)
    return [drives for group in groups if group.server is not None for drives in group.server.drives]


def _knows_storage(offer: Offer) -> bool:
    """Return whether the VM storage and its redundancy are known, rather than assumed or not described."""
    design = offer.design
    assumes_replicas = bool(design.retained_nodes) and offer.project.existing.replication == "assumed"
    return (
        all(cluster.storage_specified for cluster in design.configuration.clusters)
        and not assumes_replicas
        and not any(drives.assumed for drives in _inventory_drives(design))
    )


def _knows_drive_layout(offer: Offer) -> bool:
    """Return False for a ZFS pool or RAID set that may be in use: the design assumes its most spacious layout."""
    pools = (pool for group in _node_groups(offer.design) if group.server is not None for pool in group.pools)
    return all(pool.layout == "osd" or not any(drives.owned for drives in pool.drives) for pool in pools)


def _per_server_proof(subject: str, chapter: str, label: Text, numbers: list[int], **extra: Any) -> Proof:
    """Return the proof of a count that every server reaches."""
    return _count_proof(subject, chapter, label, min(numbers), scopes=("each",), partial=len(set(numbers)) > 1, **extra)


def _number_text(number: int) -> Text:
    return Text("{n:number}", n=number)


def _count_proof(
    subject: str, chapter: str, label: Text, number: int, bound: AmountBound = "at least", **extra: Any
) -> Proof:
    return Proof(subject, chapter, label, _number_text(number), Amount("count", number), bound, **extra)


def _size_proof(subject: str, chapter: str, label: Text, size: int, **extra: Any) -> Proof:
    return Proof(subject, chapter, label, Text("{size:size}", size=size), Amount("bytes", size), **extra)


def _server_proofs(offer: Offer, nodes: list[NodeSet]) -> Iterator[Proof]:
    design = offer.design
    count = sum(node_set.count for node_set in nodes)
    if retained := design.retained_nodes:
        # A buyer who asks for a number of servers may mean that they are to be delivered.
        label = Text("Servers for VMs, including {n:existing server|existing servers}", n=retained)
        yield Proof("servers", "compute", label, _number_text(count))
        if count > retained:
            yield _count_proof("servers", "compute", Text("New servers for VMs"), count - retained, partial=True)
    else:
        kinds = frozenset(["identical"] * (len({_hardware_key(node_set) for node_set in nodes}) == 1))
        yield _count_proof("servers", "compute", Text("Servers for VMs"), count, "at least", kinds=kinds)
    guests = offer.assessment.demand.guests
    yield _count_proof("guests", "compute", Text("Current VMs covered by the sizing"), guests)
    total = sum(node_set.count for node_set in design.nodes)
    yield _count_proof("servers", "compute", Text("All servers, including backup and quorum servers"), total, "at most")


def _hardware_key(nodes: NodeSet) -> tuple[object, ...]:
    return nodes.platform, nodes.cpu, nodes.sockets, nodes.memory_modules, nodes.drives, nodes.ports


def _core_proofs(offer: Offer, nodes: list[NodeSet]) -> Iterator[Proof]:
    design, groups = offer.design, _node_groups(offer.design)
    stated = offer.project.existing.servers if _inventory_servers(design) else ()
    yield _per_server_proof("cores", "compute", Text("Physical cores per server"), [node.cores for node in nodes])
    total = sum(node_set.count * node_set.cores for node_set in nodes)
    yield _count_proof("cores", "compute", Text("Total physical cores"), total)
    label = Text("Cores for VMs, excluding host overhead")
    yield _count_proof("cores", "compute", label, design.compute.cores_available, scopes=("guests",))
    if groups and all(server.threads for server in (*stated, *_inventory_servers(design))):
        yield _per_server_proof("threads", "compute", Text("Threads per server"), [group.threads for group in groups])
        total = sum(group.count * group.threads for group in groups)
        yield _count_proof("threads", "compute", Text("Total threads"), total)
    if all(server.sockets for server in stated) and all(node_set.sockets for node_set in nodes):
        per_socket = [node_set.cores // node_set.sockets for node_set in nodes]
        yield _per_server_proof("processor cores", "compute", Text("Physical cores per processor"), per_socket)
        sockets = [node_set.sockets for node_set in nodes]
        yield _per_server_proof("processors", "compute", Text("Processors per server"), sockets)


def _memory_proofs(design: Design, nodes: list[NodeSet]) -> Iterator[Proof]:
    """Yield the memory proofs, then the cores and memory that remain after a failure."""
    compute = design.compute
    features = frozenset(
        feature.casefold()
        for feature in ("ECC", "DDR5")
        if all(feature in node_set.memory_modules for node_set in nodes) and not _inventory_servers(design)
    )
    per_server_label = (
        Text("Error-correcting (ECC) memory per server") if "ecc" in features else Text("Memory per server")
    )
    sizes: tuple[tuple[Text, int, AmountScope], ...] = (
        (per_server_label, min(node_set.memory_bytes for node_set in nodes), "each"),
        (
            Text("Total memory of all servers"),
            sum(node_set.count * node_set.memory_bytes for node_set in nodes),
            "total",
        ),
        (Text("Memory for VMs, excluding host overhead"), compute.memory_available_bytes, "guests"),
    )
    for label, size, scope in sizes:
        partial = scope == "each" and len({node_set.memory_bytes for node_set in nodes}) > 1
        yield _size_proof("memory", "compute", label, size, scopes=(scope,), kinds=features, partial=partial)
    if failures := _tolerated_failures(design):
        cores, memory = (
            (Text("Cores for VMs after a server failure"), Text("Memory for VMs after a server failure"))
            if failures == 1
            else (
                Text("Cores for VMs after the failure of {n:server|servers}", n=failures),
                Text("Memory for VMs after the failure of {n:server|servers}", n=failures),
            )
        )
        yield _count_proof("cores", "compute", cores, compute.cores_after_failure, scopes=("failed",))
        size = compute.memory_after_failure_bytes
        yield _size_proof("memory", "compute", memory, size, scopes=("failed",), kinds=features)


def _tolerated_failures(design: Design) -> int:
    """Return the number of server failures that the design tolerates; for a fleet, at every site."""
    if design.per_site:
        return min(_tolerated_failures(site.design) for site in design.per_site)
    planned, storage = design.compute.failures_tolerated if design.compute.plans_failure else 0, design.storage
    if design.quorum.tie_breaker and planned > (site_copies := storage.copies // 2):
        return site_copies - 1  # stretch mode needs a copy at each site that still has a node
    # A whole rack or site may fail, but not as many arbitrary servers: each could hold a different copy.
    return planned if storage.min_size is None else min(planned, storage.copies - storage.min_size)


def _storage_proofs(offer: Offer, nodes: list[NodeSet]) -> Iterator[Proof]:
    design, storage = offer.design, offer.design.storage
    kinds, medium = _drive_medium(design, nodes)
    pools, flash_kinds = stated_pools(storage), _flash_pool_kinds(design, nodes)
    if not all(drives.kind for drives in _inventory_drives(design)):
        kinds, flash_kinds, medium = kinds & {"local"}, flash_kinds & {"local"}, None
    if _knows_drive_layout(offer):
        label = Text("Usable storage for VMs, after redundancy, reserve and fill limit")
        sizes = {pool.medium: pool.usable_bytes for pool in pools}
        yield from _pool_proofs("capacity", label, sizes, kinds, flash_kinds, _CLUSTER_SCOPES)
    if not storage.existing:
        sizes = {pool.medium: pool.raw_bytes for pool in pools if pool.medium != "existing"}
        yield from _pool_proofs("raw", Text("Raw storage: all VM drives"), sizes, kinds, flash_kinds, ("total",))
    if medium is not None:
        yield Proof("drives", "storage", Text("Drive type for VMs"), medium, kinds=kinds)
    if storage.existing and not design.per_site:
        name = STORAGE_LABELS.get(storage.layout, Text("{name}", name=storage.layout))
        yield Proof("reuse", "storage", Text("Existing storage retained"), name, kinds=frozenset((storage.layout,)))
    knows_paths = not any(run.network == "storage" for run in design.assumed_cabling)
    if storage.kind == "external" and not design.per_site and knows_paths:
        yield from (
            _storage_paths_proof(network, storage.layout) for network in design.networks if network.name == "storage"
        )


def _pool_proofs(
    subject: str,
    label: Text,
    sizes: Mapping[PoolMedium, int],
    kinds: frozenset[str],
    flash_kinds: frozenset[str],
    scopes: tuple[AmountScope, ...],
) -> Iterator[Proof]:
    """Yield the capacity of each pool. Pools are never added up, and only the flash pool proves flash."""
    for medium, size in sizes.items():
        proof = _size_proof(subject, "storage", label, size, scopes=scopes, kinds=kinds)
        yield replace(
            proof,
            value=with_pool_name(medium, proof.value),
            kinds=flash_kinds if medium == "flash" else kinds,
            partial=bool(medium),
        )


def _flash_pool_kinds(design: Design, nodes: list[NodeSet]) -> frozenset[str]:
    """Return the attributes of the flash pool of a design that also has hard disks."""
    kinds = frozenset(("flash", "ssd"))
    if any(site.storage.kind == "external" for site in [site.design for site in design.per_site] or [design]):
        return kinds
    names = [name for name in _guest_drive_names(nodes) if "nvme" in name or "ssd" in name]
    return kinds | ({"local", "nvme"} if names and all("nvme" in name for name in names) else {"local"})


def _guest_drive_names(nodes: list[NodeSet]) -> list[str]:
    drives = (drive for node_set in nodes for drive in node_set.drives if drive.use != "boot")
    return [f"{drive.part} {drive.text}".casefold() for drive in drives]


def _storage_paths_proof(network: Network, layout: str) -> Proof:
    """Return the proof of the storage paths; the redundancy text determines whether they are separate."""
    separate = "separate switches" in network.redundancy.template
    value = Text("{n} ({how})", n=network.links, how=network.redundancy)
    return Proof(
        "paths",
        "storage",
        Text("Paths from each server to the storage system"),
        value,
        Amount("count", network.links),
        scopes=("each", "total"),
        kinds=frozenset((layout, "separate") if separate else (layout,)),
    )


def _drive_medium(design: Design, nodes: list[NodeSet]) -> tuple[frozenset[str], Text | None]:
    """Return the drive type shared by all guest drives, judging by their names."""
    if design.storage.kind == "external":
        return frozenset(), None
    has_hard_disks = any(pool.medium == "disk" for pool in stated_pools(design.storage))
    names = [] if has_hard_disks else _guest_drive_names(nodes)
    if names and all("nvme" in name for name in names):
        return frozenset(("local", "flash", "ssd", "nvme")), Text("SSD, NVMe")
    if names and all("ssd" in name for name in names):
        return frozenset(("local", "flash", "ssd")), Text("SSD")
    return frozenset(("local",)), None


def _network_proofs(nodes: list[NodeSet]) -> Iterator[Proof]:
    """Yield the ports common to all servers, by speed and connector; Fibre Channel is not Ethernet."""

    def count_ports(node_set: NodeSet, reference: PortSet) -> int:
        counts = (
            port.count
            for port in node_set.ports
            if (port.gbps, port.connector) == (reference.gbps, reference.connector)
        )
        return sum(counts)

    kinds = {(port.gbps, port.connector): port for node_set in nodes for port in node_set.ports}
    for port in kinds.values():
        count, *others = sorted({count_ports(node_set, port) for node_set in nodes})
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
                partial=bool(others),
                kinds=frozenset(("fc" if fibre else "ethernet", port.connector.casefold())),
            )
    ethernet = [sum(port.count for port in node_set.ports if port.connector != "FC") for node_set in nodes]
    if min(ethernet):
        label = Text("Ethernet ports in use per server, all speeds")
        yield _per_server_proof("ports", "network", label, ethernet, kinds=frozenset(("ethernet",)))


def _failure_proofs(offer: Offer) -> Iterator[Proof]:
    design, groups = offer.design, offer.project.workload.groups
    all_protected = all(group.ha is not False and group.migratable for group in groups)
    if failures := _tolerated_failures(design):
        # Guests without HA stay down, so the failure is planned for but not survived.
        subject, label = (
            ("failures", Text("Server failures tolerated with capacity for all VMs"))
            if all_protected
            else ("planned", Text("Server failures tolerated with capacity for all HA VMs"))
        )
        yield _count_proof(subject, "failure", label, failures, scopes=_CLUSTER_SCOPES)
    yield from _restart_proofs(design, all_protected=all_protected)
    if (lost_minutes := design.recovery.rpo_minutes) is not None:
        yield _duration_proof("loss", "failure", Text("Maximum data loss on server failure"), lost_minutes)
    knows_network = not design.has_assumed_cabling
    if design.traffic is not None and design.traffic.evacuation_bytes and all_protected and knows_network:
        label = Text("Minimum time to live-migrate all VMs off a server")
        time, amount = _duration_value(design.traffic.evacuation_minutes)
        yield Proof("move", "failure", label, time, amount, scopes=_CLUSTER_SCOPES, kinds=frozenset(("live",)))
    if design.recovery.site_loss_survived and knows_network:
        yield Proof("site", "failure", Text("Tolerates the loss of a site"), Text("yes"))
    drive_states = [
        failure.state for failure in design.failures if failure.what == "drive" and _knows_drive_layout(offer)
    ]
    if set(drive_states) == {"runs"} and not any(site.design.storage.existing for site in design.per_site):
        yield Proof("drive failure", "failure", Text("All VMs keep running when a drive fails"), Text("yes"))


def _restart_proofs(design: Design, *, all_protected: bool) -> Iterator[Proof]:
    minutes = design.recovery.rto_minutes
    if design.quorum.votes >= _MIN_HA_VOTES and not design.per_site:
        label, tolerated = (
            Text("Server failures tolerated without loss of quorum"),
            design.quorum.node_failures_tolerated,
        )
        yield _count_proof("quorum", "failure", label, tolerated, scopes=_CLUSTER_SCOPES)
        if minutes is not None and design.compute.plans_failure and all_protected:
            label = Text("Time until VMs restart automatically on other servers after a failure")
            yield _duration_proof("restart", "failure", label, minutes, kinds=frozenset(("automatic",)))
    elif minutes is not None:
        yield _duration_proof("restart", "failure", Text("VM recovery time after a server failure"), minutes)


def _duration_proof(subject: str, chapter: str, label: Text, minutes: int | Fraction, **extra: Any) -> Proof:
    return Proof(subject, chapter, label, *_duration_value(minutes), "at most", _CLUSTER_SCOPES, **extra)


def _duration_value(minutes: int | Fraction) -> tuple[Text, Amount]:
    amount = Amount("seconds", Fraction(minutes) * SECONDS_PER_MINUTE)
    if minutes < 2 * MINUTES_PER_HOUR:
        return Text("{n:number} min", n=minutes), amount
    hours, rest = divmod(round(minutes), MINUTES_PER_HOUR)
    return (Text("{hours} h {minutes} min", hours=hours, minutes=rest) if rest else Text("{n} h", n=hours)), amount


def _backup_proofs(offer: Offer) -> Iterator[Proof]:
    backup = offer.design.backup
    if backup is None:
        return
    keep = _retention(offer)
    kinds = frozenset(kind for kind, applies in (("daily", keep.daily), ("encrypted", backup.encrypted)) if applies)
    frequency = Text("daily") if keep.daily else Text("yes")
    yield Proof("backup", "backup", Text("Backup of all VMs"), frequency, scopes=_CLUSTER_SCOPES, kinds=kinds)
    if backup.encrypted:
        yield Proof("backup", "backup", Text("Backups are encrypted"), Text("yes"), kinds=kinds)
    yield _count_proof("backup servers", "backup", Text("Backup servers"), backup.servers)
    yield _size_proof("backup space", "backup", Text("Usable backup capacity"), backup.usable_bytes)
    yield from _retention_proofs(keep, backup)
    for subject, label, minutes in (
        ("window", Text("Nightly backup duration"), backup.backup_window_minutes),
        ("restore one", Text("Restore of the largest VM"), backup.restore_largest_minutes),
        ("restore all", Text("Restore of all VMs"), backup.restore_all_minutes),
    ):
        yield _duration_proof(subject, "backup", label, minutes)
    yield from _backup_copy_proofs(backup)


def _retention(offer: Offer) -> Keep:
    """Return the backup retention; if it is unspecified, the default recorded in the calculation."""
    requirements = offer.project.backup
    if requirements is not None and requirements.keep is not None:
        return requirements.keep
    values = (
        calculation.inputs.get("periods")
        for calculation in offer.design.calculations
        if calculation.key == "backup.snapshots_kept"
    )
    periods = next(values, None)
    return Keep(daily=int(periods[0])) if isinstance(periods, list | tuple) and periods else Keep()


def _retention_proofs(keep: Keep, backup: BackupDesign) -> Iterator[Proof]:
    """Yield the retention periods; daily backups go back only as many days as are kept."""
    if keep.daily:
        yield Proof(
            "kept",
            "backup",
            Text("Retention of daily backups, in days"),
            _number_text(keep.daily),
            Amount("seconds", keep.daily * _SECONDS_PER_DAY),
            kinds=frozenset(("daily",)),
        )
    if keep.monthly:
        yield Proof(
            "kept",
            "backup",
            Text("Retention of monthly backups, in months"),
            _number_text(keep.monthly),
            Amount("months", keep.monthly),
            kinds=frozenset(("monthly",)),
        )
    if backup.oldest_days:
        yield Proof(
            "oldest",
            "backup",
            Text("Age of the oldest backup, in days"),
            _number_text(backup.oldest_days),
            Amount("seconds", backup.oldest_days * _SECONDS_PER_DAY),
        )


def _backup_copy_proofs(backup: BackupDesign) -> Iterator[Proof]:
    if backup.tape is not None and (match := re.search(r"LTO-?(\d+)", backup.tape.device_text)) is not None:
        yield Proof(
            "tape",
            "backup",
            Text("Tape backups"),
            Text("LTO-{n}", n=int(match[1])),
            Amount("generation", int(match[1])),
            "exactly",
        )
    if (rule := backup.copy_rule) is not None:
        for subject, label, number in (
            ("elsewhere", Text("Off-site backup copies"), rule.offsite),
            ("out of reach", Text("Copies an attacker cannot delete"), rule.offline),
        ):
            if number:
                yield _count_proof(subject, "backup", label, number)


def _operating_proofs(offer: Offer) -> Iterator[Proof]:
    """Yield power, space and terms. They cover only what is bought, so retained hardware leaves them unproven."""
    configuration, power = offer.design.configuration, offer.design.power
    if offer.design.keeps_servers or configuration != unowned(configuration):
        return
    watts, heat = Text("{n:number} W", n=power.maximum_watts), power.heat_btu_per_hour
    peak, typical = Amount("watts", power.maximum_watts), Amount("watts", power.typical_watts)

    def upper_bound(label: Text, value: Text, amount: Amount, *kinds: str, subject: str = "power") -> Proof:
        return Proof(subject, "running", label, value, amount, "at most", kinds=frozenset(kinds))

    typical_text = Text("{n:number} W", n=power.typical_watts)
    yield upper_bound(Text("Total power draw, maximum"), watts, peak, "peak")
    yield upper_bound(Text("Total power draw, typical"), typical_text, typical, "typical")
    btu = Text("{n:number} BTU/h", n=heat)
    yield upper_bound(Text("Maximum heat output"), btu, Amount("btu", heat), subject="heat")
    yield upper_bound(Text("Same heat output in watts"), watts, peak, subject="heat")
    units = Text("{n} U", n=power.rack_units)
    yield upper_bound(Text("Rack space"), units, Amount("units", power.rack_units), subject="height")
    has_subscriptions = any(line.group == "subscriptions" and line.quantity for line in offer.sized.bill)
    if has_subscriptions and not missing_subscriptions(offer.sized.bill, offer.project.offer):
        yield _years_proof("subscription", Text("Years of Proxmox subscription included"), offer.years)
    if years := _support_years(offer):
        yield _years_proof("support", Text("Years of support for every device"), years)


def _years_proof(subject: str, label: Text, years: int) -> Proof:
    return Proof(subject, "running", label, _number_text(years), Amount("months", years * _MONTHS_PER_YEAR))


def _support_years(offer: Offer) -> int:
    terms: Iterable[int | None] = [
        line.support_years for line in offer.lines if line.counted and line.group in ("nodes", "backup", "network")
    ]
    years = [term or 0 for term in terms]
    return min(years, default=0)
