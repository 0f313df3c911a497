"""How the CPU load of hosts is divided among their VMs, and when the VMs' own measurements count instead."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.model.imported.measured import (
    STATISTIC_LABELS,
    HostCpuLoad,
    MeasuredUse,
    Sample,
    host_core_points,
    host_cpu_load,
    sum_samples,
    total_measured_use,
)
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count, default_site_name, with_site_settings_in_groups
from wizard.model.inputs.workload import GuestGroup, Measured
from wizard.model.parts.servers import Server, Statistic, server_model
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import percent_to_share

PEAK_STATISTICS: Final = ("p95", "peak")


class OwnLoad(NamedTuple):
    """The vCPUs of a VM or a group, and what was measured of them."""

    vcpus: int
    percent: Fraction | None = None
    statistic: Statistic | None = None


class Division(NamedTuple):
    """How the hosts' load is divided among their VMs."""

    factor: Fraction
    """The factor on a VM's own load; 0 if none has one."""
    even: Fraction
    """The busy share of any other vCPU."""

    def share(self, percent: Fraction | None) -> Fraction:
        """Return the busy share of the vCPUs of a VM with this load of its usage."""
        return self.even if percent is None or not self.factor else percent_to_share(percent) * self.factor


def divide_host_load(load: HostCpuLoad, vms: Sequence[OwnLoad]) -> Division | None:
    """Return how VMs share the load of their hosts; None if their own loads say more.

    Of two sums of peaks the lower is right, since peaks do not coincide.
    """
    if not (vcpus := sum(vm.vcpus for vm in vms)):
        return None
    even = load.busy_cores / vcpus
    measured = [vm for vm in vms if vm.percent is not None]
    use = sum_samples(Sample(1, vm.vcpus, None, vm.percent, None, None, vm.statistic) for vm in measured)
    if use is None or not use.vcpus_busy:
        return Division(Fraction(0), even)
    factor = even * use.vcpus / use.vcpus_busy
    if use.statistic in PEAK_STATISTICS and (load.statistic not in PEAK_STATISTICS or factor >= 1):
        return None
    busiest = max(vm.percent or 0 for vm in measured)
    if load.statistic != "snapshot" and percent_to_share(busiest) * factor > 1:
        # A vCPU cannot be more than busy, so these proportions would lose a part of the load.
        return Division(Fraction(0), even)
    return Division(factor, even)


class _SiteLoad(NamedTuple):
    hosts: list[Server]
    groups: list[GuestGroup]
    load: HostCpuLoad
    """That of all identical branches."""


def groups_with_host_load(project: Project, rules: Rulebook | None) -> tuple[GuestGroup, ...]:
    """Return the groups with the stated period of their measurement, and with the entered load of their site's hosts.

    The groups must already include the VMs of all identical branches. Without ``rules``, no core's speed is known.
    """
    changed: dict[int, GuestGroup] = {}
    for site in _site_loads(project):
        if (division := _divide_entered_load(project, site)) is None:
            continue
        points = None if rules is None else host_core_points(site.hosts, rules)
        for group in site.groups:
            measured = group.measured or Measured()
            fields = site.load.for_vms(division.share(measured.cpu_percent), points)
            changed[id(group)] = group.model_copy(update={"measured": measured.model_copy(update=fields)})
    groups = project.workload.groups
    if changed:
        groups = tuple(changed.get(id(group), group) for group in groups)
    days = project.workload.measured_days
    return groups if days is None else tuple(_with_period(group, days) for group in groups)


def lacks_period(measured: Measured | None) -> bool:
    """Return whether a load is a percentile or a peak, but its period is not known."""
    return measured is not None and measured.statistic in PEAK_STATISTICS and measured.days is None


def _with_period(group: GuestGroup, days: int) -> GuestGroup:
    if group.measured is None or not lacks_period(group.measured):
        return group
    return group.model_copy(update={"measured": group.measured.model_copy(update={"days": days})})


def _site_loads(project: Project) -> Iterator[_SiteLoad]:
    groups = project.workload.groups
    servers = project.existing.servers
    if not any(server.load for server in servers):
        return
    default_site = default_site_name(project)
    occupied = {group.site for group in groups}
    separate_sites = {site.name for site in project.sites if site.name in occupied or site.role != "data"}

    def site_of(name: str | None) -> str | None:
        return name if name in separate_sites else default_site

    for site in {site_of(server.site) for server in servers}:
        hosts = [server for server in servers if site_of(server.site) == site]
        running = [group for group in groups if site_of(group.site) == site and not group.disks_only]
        if running and (load := host_cpu_load(hosts)) is not None:
            yield _SiteLoad(hosts, running, load._replace(busy_cores=load.busy_cores * branch_count(project, site)))


def _divide_entered_load(project: Project, site: _SiteLoad) -> Division | None:
    """Return how a site's groups share its hosts' load; None if they have it already, or a better one."""
    measured = [group.measured for group in site.groups if group.measured and group.measured.cpu_percent is not None]
    if measured:
        # An import has divided the load that it brought. A load without a statistic is the one to plan for.
        if site.load.statistic in _imported_statistics(project) or any(usage.statistic is None for usage in measured):
            return None
        ranks = list(STATISTIC_LABELS)
        weakest = min(ranks.index(usage.statistic) for usage in measured if usage.statistic)
        if ranks.index(site.load.statistic or "snapshot") <= weakest:
            return None
    return divide_host_load(site.load, [_own_load(group) for group in site.groups])


def _own_load(group: GuestGroup) -> OwnLoad:
    measured = group.measured or Measured()
    return OwnLoad(group.count * group.vcpus, measured.cpu_percent, measured.statistic)


def _imported_statistics(project: Project) -> set[Statistic]:
    if (inventory := project.inventory) is None:
        return set()
    servers = [hosts.server for hosts in inventory.hosts]
    servers += (server for cluster in inventory.clusters for server in cluster.servers)
    return {server.load.statistic for server in servers if server.load}


def imported_model_of(project: Project, row: Server) -> tuple[object, ...] | None:
    """Return the imported model that a row of the existing servers stands for, even if the user has corrected it."""
    imported = {server_model(hosts.server) for hosts in project.inventory.hosts} if project.inventory else set()
    if server_model(row) in imported:
        return server_model(row)
    listed = set(map(server_model, project.existing.servers))
    missing = imported - listed
    is_only_correction = len(missing) == len(listed - imported) == 1
    return missing.pop() if is_only_correction else None


def hosts_with_unused_load(project: Project) -> list[Server]:
    """Return the hosts whose load sizes nothing, because the VMs of their site have measurements of their usage."""
    project = with_site_settings_in_groups(project)
    has_vms = project.inventory is not None and bool(project.inventory.vms)
    unused: list[Server] = []
    for site in _site_loads(project):
        measured = [group.measured for group in site.groups if group.measured]
        # Projects that were stored without ``from_hosts`` have it only after the next change of the load.
        may_follow = any(usage.from_hosts or usage.statistic not in PEAK_STATISTICS for usage in measured)
        if _divide_entered_load(project, site) is None:
            unused += (host for host in site.hosts if not (has_vms and may_follow and imported_model_of(project, host)))
    return unused


def measured_use_of(project: Project) -> MeasuredUse | None:
    """Return the usage that the VMs are sized with, if any of them was measured."""
    project = with_site_settings_in_groups(project)
    if total_measured_use(project.workload.groups) is None:
        return None
    return total_measured_use(groups_with_host_load(project, None))
