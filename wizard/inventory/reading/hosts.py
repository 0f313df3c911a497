"""Imported hosts, and their grouping into existing servers with a mean load."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Final

from wizard.inventory.reading.equipment import MAX_SOCKETS, MAX_THREADS, round_up_to_gib
from wizard.model.imported.inventory import Guest
from wizard.model.imported.measured import mean_load
from wizard.model.inputs.stored_inventory import Location, SourceHosts
from wizard.model.parts.servers import ArrayAccess, HostLoad, Server, ServerDrives, ServerPorts, Statistic

VIRTUAL_MODEL: Final = re.compile(r"virtu|vmware|qemu|kvm|standard pc", re.IGNORECASE)
"""The hardware model of a VM, such as “VMware7,1” or “Standard PC (Q35 + ICH9, 2009)”."""


@dataclass(frozen=True)
class ImportedHost:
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
    name: str = ""
    """The name as in ``Guest.host``."""
    site: str = ""
    cluster: str = ""
    load: HostLoad | None = None
    lookup_name: str = ""
    """The name or address by which other sheets refer to it."""
    array_access: ArrayAccess | None = None
    """How it reaches block storage."""
    vendor: str = ""


def build_host_load(
    cpu_percent: Fraction | None, memory_percent: Fraction | None, statistic: Statistic, days: int | None
) -> HostLoad | None:
    """Return the load of a host, or None if it has only the zeros that a disconnected host reports."""
    if not (cpu_percent or memory_percent):
        return None
    return HostLoad(cpu_percent=cpu_percent, memory_percent=memory_percent or None, statistic=statistic, days=days)


def group_hosts(hosts: Iterable[ImportedHost]) -> tuple[Server, ...]:
    """Convert the hosts to existing servers, grouping identical models."""
    groups: dict[Server, list[HostLoad | None]] = {}
    for host in hosts:
        if host.cores and host.cores <= MAX_THREADS and host.memory_bytes:
            server = Server(
                name=host.model,
                count=1,
                cpu=host.cpu or None,
                sockets=host.sockets if (host.sockets or 0) <= MAX_SOCKETS else None,
                cores=host.cores,
                threads=host.threads if host.cores <= (host.threads or 0) <= MAX_THREADS else None,
                memory=round_up_to_gib(host.memory_bytes),
                ports=host.ports,
                drives=host.drives,
            )
            groups.setdefault(server, []).append(host.load)
    return tuple(
        server.model_copy(update={"count": len(loads), "load": mean_load(loads)}) for server, loads in groups.items()
    )


def locate_hosts(hosts: Sequence[ImportedHost], guests: Sequence[Guest]) -> list[Location]:
    """Return each host's site and cluster; what its row lacks is taken from its guests or its cluster's."""
    if not hosts:
        return []
    places = dict.fromkeys((guest.host, guest.site or "", guest.cluster or "") for guest in guests)
    by_host = {host.casefold(): Location(site, cluster) for host, site, cluster in places if host}
    by_cluster = {cluster: Location(site, cluster) for _, site, cluster in places if cluster}
    locations = []
    for host in hosts:
        known = by_host.get(host.name.casefold()) or by_cluster.get(host.cluster) or Location("", "")
        locations.append(Location(host.site or known.site, host.cluster or known.cluster))
    return locations


def group_hosts_by_location(hosts: Sequence[ImportedHost], guests: Sequence[Guest]) -> tuple[SourceHosts, ...]:
    """Group the identical hosts of each site and cluster."""
    groups: dict[Location, list[ImportedHost]] = {}
    for host, location in zip(hosts, locate_hosts(hosts, guests), strict=True):
        groups.setdefault(location, []).append(host)
    return tuple(
        SourceHosts(site=location.site, cluster=location.cluster, server=server)
        for location, members in groups.items()
        for server in group_hosts(members)
    )
