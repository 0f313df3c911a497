"""The measured usage that a project keeps of each imported VM.

The hosts' CPU load is divided among their VMs here, so that it follows each VM that is left out or moved to a site.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import cache
from typing import Any

from wizard.model.imported.host_loads import OwnLoad, divide_host_load
from wizard.model.imported.inventory import Guest
from wizard.model.imported.measured import (
    HostCpuLoad,
    host_core_points,
    host_cpu_load,
    round_up_hundredths,
)
from wizard.model.inputs.stored_inventory import Location, SourceHosts, SourceVm
from wizard.model.inputs.workload import Measured
from wizard.model.parts.servers import Server, Statistic, server_model
from wizard.model.values.units import percent_to_share
from wizard.persistence.rulebook import bundled_rulebook

Usage = dict[str, Any]
"""The fields of a ``Measured``."""


_COPY_TOLERANCE = Fraction(1, 100)
"""The part by which the rounded shares of a load may miss it."""


def measured_usage(guests: Sequence[Guest], hosts: Sequence[SourceHosts]) -> list[Usage | None]:
    """Return the usage of each guest."""
    running = {
        row: Location(guest.site or "", guest.cluster or "")
        for row, guest in enumerate(guests)
        if guest.power not in ("off", "suspended")
    }
    usages: dict[int, Usage | None] = {}
    for rows, servers in _clusters(running, hosts):
        cluster_guests = [guests[row] for row in rows]
        points = _core_points(servers)
        own_loads = [OwnLoad(guest.vcpus or 0, guest.cpu_percent, guest.statistic) for guest in cluster_guests]
        shares = _shares_of_host_load(own_loads, servers)
        for number, (row, guest) in enumerate(zip(rows, cluster_guests, strict=True)):
            own = _own_usage(guest, points)
            usages[row] = own if shares is None else (own or {}) | shares[number]
    return [usages.get(row) for row in range(len(guests))]


def vms_with_host_load(
    vms: Sequence[SourceVm], before: Sequence[SourceHosts], after: Sequence[SourceHosts]
) -> tuple[SourceVm, ...]:
    """Return the stored VMs, of which those on hosts with another load share that one."""
    running = {row: vm.location for row, vm in enumerate(vms) if not vm.is_stopped}
    changed = list(vms)
    for (rows, old_servers), (_, servers) in zip(_clusters(running, before), _clusters(running, after), strict=True):
        if servers == old_servers:
            continue
        members = _without_host_load([vms[row] for row in rows], old_servers)
        own_loads = [OwnLoad(vm.vcpus or 0, usage.cpu_percent, usage.statistic) for vm, usage in members]
        shares = _shares_of_host_load(own_loads, servers)
        for number, (row, (vm, usage)) in enumerate(zip(rows, members, strict=True)):
            measured = usage if shares is None else usage.model_copy(update=shares[number])
            is_measured = measured.cpu_percent is not None or measured.memory is not None
            changed[row] = vm.model_copy(update={"measured": measured if is_measured else None})
    return tuple(changed)


def hosts_with_longer_loads(newer: Sequence[SourceHosts], earlier: Sequence[SourceHosts]) -> tuple[SourceHosts, ...]:
    """Return the hosts of a newer export. Its single sample does not replace the load of a period."""
    loads = {(hosts.location, server_model(hosts.server)): hosts.server.load for hosts in earlier}
    kept = []
    for hosts in newer:
        load = loads.get((hosts.location, server_model(hosts.server)))
        is_sample = hosts.server.load is None or hosts.server.load.statistic == "snapshot"
        if is_sample and load is not None and load.statistic != "snapshot":
            hosts = hosts.model_copy(update={"server": hosts.server.model_copy(update={"load": load})})
        kept.append(hosts)
    return tuple(kept)


def _without_host_load(vms: Sequence[SourceVm], servers: Sequence[Server]) -> list[tuple[SourceVm, Measured]]:
    """Return each VM with its own measurement. What a share of the hosts' load replaced counts as a single sample."""
    is_copy = _is_unmarked_copy(vms, host_cpu_load(servers))
    members = []
    for vm in vms:
        own = vm.measured or Measured()
        if own.from_hosts or is_copy:
            percent = own.own_percent if own.from_hosts else own.cpu_percent
            statistic: Statistic | None = None if percent is None else "snapshot"
            own = Measured(
                cpu_percent=percent, memory=own.memory, days=0, statistic=statistic, core_points=own.core_points
            )
        members.append((vm, own))
    return members


def _is_unmarked_copy(vms: Sequence[SourceVm], load: HostCpuLoad | None) -> bool:
    """Return whether the VMs' loads add up to that of their hosts, as in a project stored without ``from_hosts``."""
    busy = Fraction(0)
    for vm in vms:
        if load is None or vm.measured is None or vm.measured.statistic != load.statistic:
            return False
        busy += (vm.vcpus or 0) * percent_to_share(vm.measured.cpu_percent or 0)
    return load is not None and abs(busy - load.busy_cores) <= _COPY_TOLERANCE * load.busy_cores


def _clusters(running: Mapping[int, Location], hosts: Sequence[SourceHosts]) -> list[tuple[list[int], list[Server]]]:
    """Return the rows of the running VMs of each source cluster, with its hosts."""
    servers: dict[Location, list[Server]] = {}
    for group in hosts:
        servers.setdefault(group.location, []).append(group.server)
    rows: dict[Location, list[int]] = {}
    for row, location in running.items():
        rows.setdefault(location, []).append(row)
    if servers.keys().isdisjoint(rows):  # only one of the lists names sites and clusters
        return [(list(running), [group.server for group in hosts])]
    return [(cluster_rows, servers.get(location, [])) for location, cluster_rows in rows.items()]


def _core_points(servers: Sequence[Server]) -> Fraction | None:
    points = host_core_points(servers, bundled_rulebook())
    return points and round_up_hundredths(points)


def _shares_of_host_load(vms: Sequence[OwnLoad], servers: Sequence[Server]) -> list[Usage] | None:
    """Return each VM's share of the hosts' load; None if they have none, or the VMs' own loads say more."""
    load = host_cpu_load(servers)
    if load is None or (division := divide_host_load(load, vms)) is None:
        return None
    points = _core_points(servers)

    @cache
    def fields(percent: Fraction | None) -> Usage:
        cpu: Usage = load.for_vms(division.share(percent), points)
        own_percent = None if percent is None else round_up_hundredths(percent)
        return cpu | {"cpu_percent": round_up_hundredths(cpu["cpu_percent"]), "own_percent": own_percent}

    return [fields(vm.percent) for vm in vms]


def _own_usage(guest: Guest, core_points: Fraction | None) -> Usage | None:
    usage: Usage = {"memory": guest.memory_used_bytes} if guest.memory_used_bytes else {}
    if guest.cpu_percent is not None:
        percent = round_up_hundredths(guest.cpu_percent)
        usage |= {"cpu_percent": percent, "statistic": guest.statistic, "core_points": core_points}
    return usage | {"days": guest.measured_days} if usage else None
