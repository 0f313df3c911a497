"""The measured usage that a project keeps of each imported VM.

The hosts' CPU load is divided among their VMs here, so that it follows each VM that is left out or moved to a site.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from functools import cache
from itertools import chain
from typing import Any

from wizard.model.imported.inventory import Guest
from wizard.model.imported.measured import (
    HostCpuLoad,
    Sample,
    host_core_points,
    host_cpu_load,
    round_up_hundredths,
    sum_samples,
)
from wizard.model.inputs.stored_inventory import Location, SourceHosts
from wizard.model.parts.servers import Server
from wizard.model.values.units import percent_to_share
from wizard.persistence.rulebook import bundled_rulebook

Usage = dict[str, Any]
"""The fields of a ``Measured``."""


def measured_usage(guests: Sequence[Guest], hosts: Sequence[SourceHosts]) -> list[Usage | None]:
    """Return the usage of each guest."""
    servers: dict[Location, list[Server]] = {}
    for group in hosts:
        servers.setdefault(group.location, []).append(group.server)
    rows: dict[Location, list[int]] = {}
    for row, guest in enumerate(guests):
        if guest.power not in ("off", "suspended"):
            rows.setdefault(Location(guest.site or "", guest.cluster or ""), []).append(row)
    clusters = [(guest_rows, servers.get(location, [])) for location, guest_rows in rows.items()]
    if servers.keys().isdisjoint(rows):  # only one of the lists names sites and clusters
        all_rows = list(chain.from_iterable(rows.values()))
        clusters = [(all_rows, [group.server for group in hosts])]
    usages: dict[int, Usage | None] = {}
    for guest_rows, cluster_servers in clusters:
        cluster_guests = [guests[row] for row in guest_rows]
        usages.update(zip(guest_rows, _cluster_usage(cluster_guests, cluster_servers), strict=True))
    return [usages.get(row) for row in range(len(guests))]


def _cluster_usage(guests: Sequence[Guest], servers: Sequence[Server]) -> list[Usage | None]:
    points = host_core_points(servers, bundled_rulebook())
    load = host_cpu_load(servers)
    points = points and round_up_hundredths(points)
    own = [_own_usage(guest, points) for guest in guests]
    if load is None or (shares := _shares_of_host_load(guests, load)) is None:
        return own

    @cache
    def fields(percent: Fraction | None) -> Usage:
        factor, even = shares
        cpu: Usage = load.for_vms(even if percent is None or not factor else percent_to_share(percent) * factor, points)
        return cpu | {"cpu_percent": round_up_hundredths(cpu["cpu_percent"])}

    return [(usage or {}) | fields(guest.cpu_percent) for guest, usage in zip(guests, own, strict=True)]


def _shares_of_host_load(guests: Sequence[Guest], load: HostCpuLoad) -> tuple[Fraction, Fraction] | None:
    """Return the factor on the guests' own loads, and the busy share of any other vCPU.

    None if their own loads say more. Of two sums of peaks the lower is right, since peaks do not coincide.
    """
    if not (vcpus := sum(guest.vcpus or 0 for guest in guests)):
        return None
    even = load.busy_cores / vcpus
    measured = (guest for guest in guests if guest.cpu_percent is not None)
    use = sum_samples(
        Sample(1, guest.vcpus, None, guest.cpu_percent, None, None, guest.statistic) for guest in measured
    )
    if use is None or not use.vcpus_busy:
        return Fraction(0), even
    factor = even * use.vcpus / use.vcpus_busy
    peaks = ("p95", "peak")
    return None if use.statistic in peaks and (load.statistic not in peaks or factor >= 1) else (factor, even)


def _own_usage(guest: Guest, core_points: Fraction | None) -> Usage | None:
    usage: Usage = {"memory": guest.memory_used_bytes} if guest.memory_used_bytes else {}
    if guest.cpu_percent is not None:
        percent = round_up_hundredths(guest.cpu_percent)
        usage |= {"cpu_percent": percent, "statistic": guest.statistic, "core_points": core_points}
    return usage | {"days": guest.measured_days} if usage else None
