"""What the Today step says about a way of reusing hardware."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.flow.inventory.places import Place
from wizard.flow.today.arrays import datastore_names, find_arrays, imported_arrays
from wizard.flow.today.hardware_ways import PlannedCluster, planned_clusters
from wizard.flow.today.way_prices import WayPrice
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.labels.names import STORAGE_LABELS, TOPOLOGY_LABELS, abbreviate_names, join_texts
from wizard.model.results.pools import describe_room
from wizard.model.values.text import Text


def describe_way(cluster: PlannedCluster, way: HardwareWay, price: WayPrice | None) -> Iterator[tuple[Text, Text]]:
    """Yield the servers and the storage of a way, as far as they are known before it is sized."""
    design = price.design if price else None
    pending = Text("{text}", text="…" if price is None else "–")
    owned = sum(server.count for server in cluster.servers) if way == "keep" else 0
    nodes = sum(node_set.count for node_set in design.cluster_nodes) if design else owned
    kept = [Text("{n} existing", n=min(owned, nodes))] if owned else []
    added = [Text("{n} new", n=nodes - owned)] if nodes > owned else []
    yield Text("Servers"), join_texts((*kept, *added)) if nodes else pending
    storage = pending
    if design is not None and not design.storage.specified:
        storage = Text("Not in the price: your storage, not checked")
    elif design is not None and design.storage.existing and cluster.arrays:
        array = max(cluster.arrays, key=lambda array: array.usable)
        storage = Text("{size:size} existing, {kind}", size=array.usable, kind=STORAGE_LABELS[array.kind])
        if array.system:
            storage = Text("{storage}, shared with other clusters", storage=storage)
    elif design is not None and design.storage_system is not None:
        storage = Text("New array, {room} usable", room=describe_room(design.storage))
    elif design is not None and design.topology:
        storage = TOPOLOGY_LABELS[design.topology]
    yield Text("Storage"), storage


def way_title(cluster: PlannedCluster, way: HardwareWay, price: WayPrice | None) -> Text:
    """Return the name of a way. It does not promise to keep an array that the priced design replaces."""
    design = price.design if price else None
    if way == "keep" and design is not None and not design.storage.existing:
        return Text("Keep servers")
    return cluster.title(way)


def unlisted_datastores(project: Project) -> Iterator[tuple[Text, Place | None]]:
    """Yield the datastores that are no existing storage system, each with the cluster that could keep it."""
    clusters = {cluster.place: cluster for cluster in planned_clusters(project)}
    imported = imported_arrays(project)
    for array in find_arrays(project):
        text = Text("Array of {size:size}, {kind}: not kept", size=array.usable, kind=STORAGE_LABELS[array.access])
        if names := datastore_names(project, array):
            text = Text("{text} ({names})", text=text, names=abbreviate_names(names))
        for cluster in (clusters[place] for place in array.places if place in clusters):
            rows = [row for row in cluster.arrays if row in imported and row.usable == array.usable]
            if any(row in project.existing.storage for row in rows):
                continue
            located = Text("{location}: {text}", location=cluster.label, text=text) if len(clusters) > 1 else text
            yield located, cluster.place if rows else None
    local = sum(datastore.capacity for datastore in project.existing.datastores if datastore.kind != "shared")
    if local:
        text = Text("{size:size} on the hosts’ own drives: enter the drives with the servers to reuse them", size=local)
        yield text, None
