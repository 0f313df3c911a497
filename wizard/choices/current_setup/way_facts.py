"""What the Current setup step says about a way of reusing hardware."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from wizard.choices.current_setup.arrays import datastore_names, find_arrays, imported_arrays, is_unedited
from wizard.choices.current_setup.hardware_ways import (
    WAYS_WITH_REUSED_ARRAY,
    WAYS_WITH_REUSED_SERVERS,
    PlannedCluster,
    planned_clusters,
)
from wizard.choices.current_setup.way_prices import WayPrice
from wizard.flow.outcome import count_new_switches
from wizard.inventory.places import Place
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.labels.names import TOPOLOGY_LABELS, abbreviate_names, join_texts, protocol_label
from wizard.model.results.design import Design
from wizard.model.results.pools import describe_room
from wizard.model.values.text import Text


class WayHardware(NamedTuple):
    """The machines of a way."""

    kept_servers: int
    new_servers: int
    keeps_array: bool
    has_new_array: bool = False


def way_hardware(cluster: PlannedCluster, way: HardwareWay, price: WayPrice | None) -> WayHardware:
    """Return the machines of a way's design. Without one, the cluster is taken to stay as large as it is."""
    design = price.design if price else None
    if design is None:
        count = sum(server.count for server in cluster.servers) or 1
        kept = count if way in WAYS_WITH_REUSED_SERVERS else 0
        return WayHardware(kept, count - kept, keeps_array=bool(cluster.arrays) and way in WAYS_WITH_REUSED_ARRAY)
    return WayHardware(
        kept_servers=sum(nodes.count for nodes in design.cluster_nodes if nodes.owned),
        new_servers=sum(nodes.count for nodes in design.cluster_nodes if not nodes.owned),
        keeps_array=design.storage.existing and design.storage.specified,
        has_new_array=design.storage_system is not None,
    )


def describe_way(
    cluster: PlannedCluster, way: HardwareWay, price: WayPrice, compared: Iterable[WayPrice] = ()
) -> Text | None:
    """Return a way's servers, storage and what not all compared ways buy, or why it has no design."""
    if price.design is None:
        return price.obstacle
    hardware = way_hardware(cluster, way, price)
    facts: list[Text | None] = []
    if hardware.kept_servers == 1:
        facts.append(Text("Your server"))
    elif hardware.kept_servers:
        facts.append(Text("Your {n:server|servers}", n=hardware.kept_servers))
    if hardware.new_servers:
        facts.append(Text("{n:new server|new servers}", n=hardware.new_servers))
    facts.append(_describe_storage(cluster, price.design))
    if missing := price.design.array_expansion_bytes:
        facts.append(Text("{size:size} more needed, not in the price", size=missing))
    others = [_further_purchases(other.design) for other in compared if other.design is not None]
    for purchase in _further_purchases(price.design):
        if any(purchase not in purchases for purchases in others):
            facts.append(purchase)
    facts.append(price.effect_on_hand_changes)
    return join_texts(filter(None, facts), " · ")


def _further_purchases(design: Design) -> list[Text]:
    purchases = []
    if switches := count_new_switches(design):
        purchases.append(Text("{n:new switch|new switches}", n=switches))
    if servers := design.new_backup_servers:
        purchases.append(Text("{n:backup server|backup servers}", n=servers))
    return purchases


def _describe_storage(cluster: PlannedCluster, design: Design) -> Text | None:
    if not design.storage.specified:
        return Text("your present storage")
    if design.storage.existing and cluster.arrays:
        array = max(cluster.arrays, key=lambda array: array.usable)
        protocol = protocol_label(array.kind, is_assumed=array.is_kind_assumed)
        storage = Text("your {size:entered}, {kind}", size=array.usable, kind=protocol)
        return Text("{storage}, shared with other clusters", storage=storage) if array.system else storage
    if design.storage_system is not None:
        return Text("New array, {room} usable", room=describe_room(design.storage))
    return TOPOLOGY_LABELS[design.topology] if design.topology else None


def way_title(cluster: PlannedCluster, way: HardwareWay, price: WayPrice | None) -> Text:
    """Return the name of a way. It does not promise to keep an array that the priced design replaces."""
    design = price.design if price else None
    if way == "keep" and design is not None and not (design.storage.existing and design.storage.specified):
        return Text("Keep servers")
    return cluster.title(way)


def unlisted_datastores(project: Project) -> Iterator[tuple[Text, Place | None]]:
    """Yield the datastores that are no existing storage system, each with the cluster that could keep it."""
    clusters = {cluster.place: cluster for cluster in planned_clusters(project)}
    imported = imported_arrays(project)
    for array in find_arrays(project):
        protocol = protocol_label(array.access, is_assumed=array.stated_access is None)
        text = Text("Array of {size:size}, {kind}: not kept", size=array.usable, kind=protocol)
        if names := datastore_names(project, array):
            text = Text("{text} ({names})", text=text, names=abbreviate_names(names))
        for cluster in (clusters[place] for place in array.places if place in clusters):
            rows = [row for row in cluster.arrays if is_unedited(row, imported) and row.usable == array.usable]
            if any(row in project.existing.storage for row in rows):
                continue
            located = Text("{location}: {text}", location=cluster.label, text=text) if len(clusters) > 1 else text
            yield located, cluster.place if rows else None
    local = sum(datastore.capacity for datastore in project.existing.datastores if datastore.kind != "shared")
    if local:
        text = Text("{size:size} on the hosts’ own drives: enter the drives with the servers to reuse them", size=local)
        yield text, None
