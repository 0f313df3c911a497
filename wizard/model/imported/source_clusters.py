"""The totals of each imported cluster, the target that is proposed for it, and the one that was chosen."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from wizard.model.imported.guest_software import software_of
from wizard.model.imported.inventory import MAX_PLAUSIBLE_GUEST_BYTES
from wizard.model.imported.vm_proposals import sql_edition_of
from wizard.model.inputs.licences import Software
from wizard.model.inputs.stored_inventory import (
    ClusterTarget,
    ImportChoices,
    Location,
    SourceCluster,
    SourceVm,
    StoredInventory,
)
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, ceil_div

TARGET_LABELS: Final[Mapping[ClusterTarget, Text]] = {
    "main": Text("Main cluster"),
    "own": Text("Own cluster"),
    "standby": Text("Standby site"),
    "branch": Text("Branch"),
    "exclude": Text("Leave out"),
}
# Whole words in a cluster's name: "DMZ-01" and "cl_pci", but not "Scotland".
_SEPARATE_NAME: Final = re.compile(r"(?<![a-z])(dmz|pci|ot|perimeter|extranet)(?![a-z])", re.IGNORECASE)
# "DR-Cluster", "Notfallsystem"
_RECOVERY_NAME: Final = re.compile(
    r"(?<![a-z])(dr|standby|recovery|failover|notfall\w*|ausweich\w*)(?![a-z])", re.IGNORECASE
)


def source_label(location: Location) -> Text:
    """Return the display name of a source cluster."""
    name = " / ".join(filter(None, location))
    return Text("{place}", place=name) if name else Text("not stated")


def chosen_targets(choices: ImportChoices) -> dict[Location, ClusterTarget]:
    """Return the targets that the user has chosen or accepted."""
    chosen: dict[Location, ClusterTarget] = {choice.location: choice.target for choice in choices.targets}
    return chosen | dict.fromkeys((place.location for place in choices.excluded), "exclude")


def summarise_clusters(inventory: StoredInventory) -> tuple[SourceCluster, ...]:
    """Return the totals of each source cluster with VMs or hosts, the one with the most running memory first."""
    by_location: dict[Location, list[SourceVm]] = {}
    for vm in inventory.vms:
        by_location.setdefault(vm.location, []).append(vm)
    if by_location:
        for hosts in inventory.hosts:
            by_location.setdefault(hosts.location, [])
    targets = chosen_targets(inventory.choices)
    clusters = [
        SourceCluster(
            site=location.site,
            cluster=location.cluster,
            target=targets.get(location, "main"),
            groups=_summarise_vms(vms, inventory.choices),
            replicas=sum(vm.looks_like == "replica" for vm in vms),
            servers=tuple(hosts.server for hosts in inventory.hosts if hosts.location == location),
        )
        for location, vms in sorted(by_location.items())
    ]
    return tuple(sorted(clusters, key=lambda cluster: (is_recovery(cluster), -running_memory(cluster.groups))))


def source_clusters(inventory: StoredInventory) -> tuple[SourceCluster, ...]:
    """Return the stored totals, or those of the VMs in a project from before they were stored."""
    return inventory.clusters or summarise_clusters(inventory)


class _Figures(NamedTuple):
    """Identical VMs, as far as the totals tell them apart."""

    number: int
    memory: int
    disk: int
    used: int


_Kind = tuple[int, bool, tuple[Software, ...]]
"""The vCPUs of some VMs, whether they are off, and their software."""


def _summarise_vms(vms: Sequence[SourceVm], choices: ImportChoices) -> tuple[GuestGroup, ...]:
    """Return the VMs in a few groups. A replica counts as running, since its hosts must be able to start it."""
    by_kind: dict[_Kind, list[_Figures]] = {}
    for vm in vms:
        software = () if vm.looks_like == "replica" else software_of(vm.system, sql_edition_of(vm, choices))
        kind = (vm.vcpus or choices.assumed_vcpus or 1, vm.is_stopped and vm.looks_like != "replica", software)
        disk = vm.disk or vm.provisioned or vm.used or choices.assumed_disk or 0
        disk = min(disk, MAX_PLAUSIBLE_GUEST_BYTES)
        figures = _Figures(1, vm.memory or choices.assumed_memory or GIB, disk, min(vm.used or disk, disk))
        by_kind.setdefault(kind, []).append(figures)
    return _averaged(by_kind)


def summarise_groups(groups: Iterable[GuestGroup]) -> tuple[GuestGroup, ...]:
    """Return typed groups in the same form as the totals of a source cluster."""
    by_kind: dict[_Kind, list[_Figures]] = {}
    for group in groups:
        used = group.disk if group.disk_used is None else min(group.disk_used, group.disk)
        kind = (group.vcpus, group.disks_only or group.stopped, tuple(sorted(group.software)))
        by_kind.setdefault(kind, []).append(_Figures(group.count, group.memory, group.disk, used))
    return _averaged(by_kind)


def _averaged(by_kind: Mapping[_Kind, Sequence[_Figures]]) -> tuple[GuestGroup, ...]:
    groups = []
    for (vcpus, is_off, software), members in sorted(by_kind.items()):
        count = sum(member.number for member in members)
        groups.append(
            GuestGroup.model_construct(
                count=count,
                vcpus=vcpus,
                memory=ceil_div(sum(member.number * member.memory for member in members), count),
                disk=ceil_div(sum(member.number * member.disk for member in members), count),
                disk_used=ceil_div(sum(member.number * member.used for member in members), count),
                disks_only=is_off,
                software=software,
            )
        )
    return tuple(groups)


def running_memory(groups: Iterable[GuestGroup]) -> int:
    """Return the memory of the VMs that run [bytes]."""
    return sum(group.count * group.memory for group in groups if not group.disks_only)


def vm_count(cluster: SourceCluster) -> int:
    """Return the number of a source cluster's VMs, including its replicas."""
    return sum(group.count for group in cluster.groups)


def is_recovery(cluster: SourceCluster) -> bool:
    """Return whether a cluster holds mostly replicas."""
    return 2 * cluster.replicas > vm_count(cluster)


class TargetProposal(NamedTuple):
    """The target that is proposed for a source cluster."""

    cluster: SourceCluster
    target: ClusterTarget
    reason: Text


def propose_targets(inventory: StoredInventory) -> list[TargetProposal]:
    """Return a target for each source cluster; nothing for an estate with only one."""
    clusters = source_clusters(inventory)
    if len(clusters) < 2:
        return []
    main = next((cluster for cluster in clusters if not _SEPARATE_NAME.search(cluster.cluster)), clusters[0])
    databases = Counter[Location]()
    for vm in inventory.vms:
        databases[vm.location] += vm.likely_sql is not None
    return [
        TargetProposal(cluster, *_propose_target(cluster, main, databases[cluster.location])) for cluster in clusters
    ]


def _propose_target(cluster: SourceCluster, main: SourceCluster, databases: int) -> tuple[ClusterTarget, Text]:
    vms = vm_count(cluster)
    is_elsewhere = bool(cluster.site and main.site) and cluster.site != main.site
    if cluster is main:
        return "main", Text("It is the largest cluster.")
    if is_recovery(cluster):
        return "standby", Text("{n} of its {vms:VM|VMs} are replicas.", n=cluster.replicas, vms=vms)
    if _RECOVERY_NAME.search(f"{cluster.site} {cluster.cluster}") and 2 * vms < vm_count(main):
        return "standby", Text("Its name suggests disaster recovery, and it runs few VMs.")
    if is_elsewhere and not vms:
        return "exclude", Text("It has no VMs.")
    if is_elsewhere:
        return "branch", Text("It is in another data centre.")
    if vms and _SEPARATE_NAME.search(cluster.cluster):
        return "own", Text("Its name suggests a separate security zone.")
    if 2 * databases > vms and sum(server.count for server in cluster.servers) > 1:
        return "own", Text("It runs mostly SQL Server, whose licences a small cluster limits.")
    return "main", Text("It is in the same data centre, and one cluster needs fewer spare servers.")
