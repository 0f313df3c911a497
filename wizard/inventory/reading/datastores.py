"""Count each imported datastore once, and sum them by source cluster and kind."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal

from wizard.inventory.reading.hosts import ImportedHost, locate_hosts
from wizard.inventory.reading.os_names import has_storage_controller, is_storage_controller
from wizard.model.imported.inventory import Guest
from wizard.model.inputs.stored_inventory import Location, SourceDatastore
from wizard.model.parts.servers import ArrayAccess, Datastore

DatastoreKind = Literal["shared", "local", "hyper-converged"]
_MAX_NAMES: Final = 100
_NOWHERE: Final = Location("", "")


@dataclass(frozen=True)
class ImportedDatastore:
    """One datastore of a file."""

    key: str
    """Tells it from the other datastores of its hosts."""
    is_key_global: bool
    """Whether other hosts and management servers know it by the same key."""
    kind: DatastoreKind
    capacity: int
    used: int | None
    hosts: frozenset[str]
    """The hosts that mount it, as in ``ImportedHost.lookup_name``."""
    location: Location = _NOWHERE
    access: ArrayAccess | None = None
    name: str = ""
    vms: int | None = None
    other_clusters: tuple[str, ...] = ()
    """The other source clusters of its site that mount it."""


def locate_datastores(
    datastores: Iterable[ImportedDatastore], hosts: Sequence[ImportedHost], guests: Sequence[Guest]
) -> list[ImportedDatastore]:
    """Place each datastore of a file with most of its hosts, else where its row says, else where all VMs are."""
    places = dict.fromkeys((guest.host or "", guest.site or "", guest.cluster or "") for guest in guests)
    by_host = {host.casefold(): Location(site, cluster) for host, site, cluster in places}
    by_host.update(zip((host.lookup_name for host in hosts), locate_hosts(hosts, guests), strict=True))
    known = {Location(site, cluster) for _, site, cluster in places} or set(by_host.values())
    access = {host.lookup_name: host.array_access for host in hosts if host.array_access}
    hyper_converged = _clusters_with_controllers(hosts, guests)
    located = []
    for datastore in datastores:
        votes = Counter(by_host[host] for host in sorted(datastore.hosts) if host in by_host)
        location = max(votes, key=votes.__getitem__) if votes else _common_location(known, datastore.location)
        adapters = Counter(access[host] for host in sorted(datastore.hosts) if host in access)
        block_access = adapters.most_common(1)[0][0] if adapters and datastore.kind == "shared" else None
        others = sorted(other.cluster for other in votes if other != location and other.site == location.site)
        other_clusters = tuple(others) if datastore.kind == "shared" else ()
        access_path = datastore.access or block_access
        may_be_own_drives = datastore.kind == "shared" and access_path in ("nfs", None)
        if may_be_own_drives and location in hyper_converged:
            located.append(replace(datastore, location=location, kind="hyper-converged", access=None))
        else:
            located.append(replace(datastore, location=location, access=access_path, other_clusters=other_clusters))
    return located


def _clusters_with_controllers(hosts: Sequence[ImportedHost], guests: Sequence[Guest]) -> set[Location]:
    """Return the clusters whose hosts serve their own drives to each other, which an export shows as a NAS."""
    controllers = [guest for guest in guests if is_storage_controller(guest.name)]
    appliances = [host for host in hosts if has_storage_controller(f"{host.vendor} {host.model}")]
    clusters = {Location(guest.site or "", guest.cluster or "") for guest in controllers}
    return clusters.union(locate_hosts(appliances, guests))


def _common_location(known: set[Location], stated: Location) -> Location:
    """Return what the locations that match the stated one have in common."""
    known = {location for location in known if stated.site and location.site == stated.site} or known
    known = {location for location in known if stated.cluster and location.cluster == stated.cluster} or known
    if len(known) == 1:
        return next(iter(known))
    sites = {location.site for location in known}
    common_site = sites.pop() if len(sites) == 1 else ""
    return Location(site=common_site, cluster="")


def sum_datastores(datastores: Iterable[ImportedDatastore]) -> tuple[SourceDatastore, ...]:
    """Return the totals; of a datastore that is listed several times, the first entry counts."""
    by_key: dict[str, list[ImportedDatastore]] = {}
    groups: dict[tuple[object, ...], list[ImportedDatastore]] = {}
    for datastore in datastores:
        namesakes = by_key.setdefault(datastore.key, [])
        if not any(_is_same(datastore, other) for other in namesakes):
            namesakes.append(datastore)
            key = (datastore.location, datastore.kind, datastore.access, datastore.other_clusters)
            groups.setdefault(key, []).append(datastore)
    return tuple(map(_total, groups.values()))


def _is_same(first: ImportedDatastore, second: ImportedDatastore) -> bool:
    if first.is_key_global:
        return True
    return bool(first.hosts & second.hosts) if first.hosts and second.hosts else first.location == second.location


def _total(members: Sequence[ImportedDatastore]) -> SourceDatastore:
    first = members[0]
    used = [member.used for member in members if member.used is not None]
    shared = members if first.kind == "shared" else ()
    total = Datastore(
        kind=first.kind,
        capacity=sum(member.capacity for member in members),
        used=sum(used) if len(used) == len(members) else None,
        access=first.access,
        vms=sum(member.vms or 0 for member in shared) or None,
    )
    return SourceDatastore(
        site=first.location.site,
        cluster=first.location.cluster,
        datastore=total,
        names=tuple(member.name for member in shared[:_MAX_NAMES] if member.name),
        other_clusters=first.other_clusters,
    )
