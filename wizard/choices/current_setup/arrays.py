"""The arrays that today's shared datastores stand for."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from wizard.choices.current_setup.cluster_places import ClusterPlaces
from wizard.inventory.places import Place
from wizard.model.inputs.project import ExternalStorage, Project
from wizard.model.inputs.stored_inventory import StoredInventory
from wizard.model.parts.servers import ArrayAccess, Datastore

_ASSUMED_ACCESS: Final = "iscsi"


class ImportedArray(NamedTuple):
    """The block or the file datastores that some clusters of a site mount."""

    datastores: tuple[Datastore, ...]
    places: tuple[Place, ...]

    @property
    def usable(self) -> int:
        """The capacity of all its datastores [bytes]."""
        return sum(datastore.capacity for datastore in self.datastores)

    @property
    def stated_access(self) -> ArrayAccess | None:
        """How the hosts reach its largest datastore, if the export says so."""
        return max(self.datastores, key=lambda datastore: datastore.capacity).access

    @property
    def access(self) -> ArrayAccess:
        """The stated protocol, or else the assumed one."""
        return self.stated_access or _ASSUMED_ACCESS


def find_arrays(project: Project) -> list[ImportedArray]:
    """Return the arrays, those with the most VMs first. Block and file storage are never added."""
    places = ClusterPlaces(project)
    arrays: list[ImportedArray] = []
    for datastore in _datastores_that_stay(project):
        others = (places.of(Place(datastore.site, name or None)) for name in datastore.other_clusters)
        mounting = (places.of(datastore), *others)
        members: tuple[Datastore, ...] = (datastore,)
        for array in list(arrays):
            is_same_kind = array.datastores[0].is_file_storage == datastore.is_file_storage
            if is_same_kind and not set(array.places).isdisjoint(mounting):
                arrays.remove(array)
                members = (*array.datastores, *members)
                mounting = (*array.places, *mounting)
        arrays.append(ImportedArray(members, tuple(dict.fromkeys(mounting))))
    return sorted(arrays, key=_importance, reverse=True)


def _importance(array: ImportedArray) -> tuple[int, int, int]:
    vms = sum(datastore.vms or 0 for datastore in array.datastores)
    return vms, sum(datastore.used or 0 for datastore in array.datastores), array.usable


def imported_arrays(project: Project) -> list[ExternalStorage]:
    """Return for each cluster the array with the most VMs among those that it mounts."""
    rows: dict[Place, ExternalStorage] = {}
    for number, array in enumerate(find_arrays(project), start=1):
        system = f"{array.access} {number}" if len(array.places) > 1 else None
        for place in array.places:
            row = ExternalStorage(
                kind=array.access,
                assumed_kind=None if array.stated_access else _ASSUMED_ACCESS,
                usable=array.usable,
                imported_size=array.usable,
                system=system,
                **place._asdict(),
            )
            rows.setdefault(place, row)
    return list(rows.values())


def is_unedited(row: ExternalStorage, imported: Sequence[ExternalStorage]) -> bool:
    """Return whether a row is one of the imported arrays, kept or not."""
    # Earlier releases stored neither the imported size nor the assumed protocol.
    kept = row.model_copy(update={"keep": True, "imported_size": row.usable})
    return any(kept.model_copy(update={"assumed_kind": array.assumed_kind}) == array for array in imported)


def datastore_names(project: Project, array: ImportedArray) -> list[str]:
    """Return the names that the export gives the datastores of an array."""
    sizes = {(datastore.capacity, datastore.access) for datastore in array.datastores}
    imported = (project.inventory or StoredInventory()).datastores
    return [
        name
        for source in imported
        if (source.datastore.capacity, source.datastore.access) in sizes
        for name in source.names
    ]


def _datastores_that_stay(project: Project) -> Iterator[Datastore]:
    """Yield the shared datastores, except those in a data centre whose VMs join the main cluster elsewhere."""
    inventory = project.inventory or StoredInventory()
    merged = [cluster.site for cluster in inventory.clusters if cluster.target == "main"]
    remaining = {*merged[:1], *(cluster.site for cluster in inventory.clusters if cluster.target != "main")}
    given_up = set(merged) - remaining - {""}
    left = Counter(source.datastore.capacity for source in inventory.datastores if source.location.site in given_up)
    for datastore in project.existing.datastores:
        # A further cluster may have a datastore of the same size, which stays.
        if left[datastore.capacity] and not datastore.cluster:
            left[datastore.capacity] -= 1
        elif datastore.kind == "shared":
            yield datastore
