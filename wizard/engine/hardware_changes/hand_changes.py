"""Apply the changes by hand to servers that were sized again, as the same clicks would."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import chain

from wizard.checkpoint import checkpoint
from wizard.engine.hardware_changes.change import changeable_pins, changed_cluster, larger_clusters, stepped_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.topology import cluster_cents, searched_cluster, with_searched_cluster
from wizard.engine.violations.cluster import violations
from wizard.model.inputs.hand_changes import HandChange
from wizard.model.inputs.pins import CLUSTER_PINS, NODE_PINS
from wizard.model.labels.pin_table import PINS, data_pools
from wizard.model.parts.configuration import storage_family
from wizard.model.parts.server_options import options_for
from wizard.model.parts.topology import Topology
from wizard.model.results.hand_changes import is_met, uses_existing_equipment, with_port_speeds
from wizard.model.values.faults import InputFault
from wizard.model.values.units import ceil_div


def with_hand_changes(edit: ClusterEdit, changes: Sequence[HandChange]) -> ClusterEdit:
    """Return a cluster with each of its changes that is possible and adds no blocker.

    Parameters
    ----------
    edit
        The cluster as the search has found it.
    changes
        Its changes, in the order in which the user made them.
    """
    repeated = _repeated(edit, changes)
    met = [change for change in changes if is_met(change, repeated.cluster)]
    memory = next((change for change in met if change.subject == "memory_per_node"), None)
    if memory is None or is_met(memory, edit.cluster):
        return repeated
    # The search's server may reach that memory only with far dearer modules, which another model does not need.
    for searched in _searched(edit, repeated.cluster.topology, memory_per_node=memory.value):
        other = _repeated(searched, changes)
        limit = cluster_cents(other) * (1 + edit.context.rules("kept.hand_surcharge"))
        if cluster_cents(repeated) > limit and all(is_met(change, other.cluster) for change in met):
            return other
    return repeated


def _repeated(edit: ClusterEdit, changes: Sequence[HandChange]) -> ClusterEdit:
    for change in changes:
        if change.subject == "storage":
            edit = _with_kind_of_storage(edit, change)
    rows = [change for change in changes if change.subject != "storage"]
    # One change may need another, as fewer nodes need more memory, so they are first judged together.
    with_all = edit
    for change in rows:
        with_all = next(_candidates(with_all, change), with_all)
    if not _adds_blocker(edit, with_all):
        return with_all
    for change in sorted(rows, key=lambda change: (change.subject != "nodes", change.is_maximum)):
        candidates = chain(_candidates(edit, change), _with_fewer_but_larger_nodes(edit, change))
        edit = _first_without_new_blocker(edit, candidates)
    return edit


def _first_without_new_blocker(edit: ClusterEdit, candidates: Iterator[ClusterEdit]) -> ClusterEdit:
    return next((changed for changed in candidates if not _adds_blocker(edit, changed)), edit)


def _adds_blocker(before: ClusterEdit, after: ClusterEdit) -> bool:
    if after is before:
        return False
    broken = {reason.rule for reason in violations(after.resolved, after.context)}
    return bool(broken) and not broken <= {reason.rule for reason in violations(before.resolved, before.context)}


def _candidates(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    """Yield the clusters that have a change and keep the pins, the closest first."""
    if is_met(change, edit.cluster):
        yield edit
        return
    with suppress(InputFault):
        for changed in _WAYS.get(change.subject, _with_value)(edit, change):
            checkpoint()
            if is_met(change, changed.cluster) and _kept_pins(edit) <= _kept_pins(changed):
                yield changed


def _kept_pins(edit: ClusterEdit) -> set[str]:
    """Return the pins that a cluster meets. A pin is the later choice, since a change releases those against it."""
    pins = edit.context.answers.pins
    hardware = with_port_speeds(edit.cluster)
    kept = set()
    for name in pins.pinned(CLUSTER_PINS):
        values = list(PINS[name].read(hardware))
        if not values or any(PINS[name].allows(getattr(pins, name), value) for value in values):
            kept.add(name)
    return kept


def _with_row(edit: ClusterEdit, pin: str, value: object) -> Iterator[ClusterEdit]:
    """Yield the cluster with a value in a row, if it has that row and can be built."""
    if pin in changeable_pins(edit.configuration, edit.index):
        with suppress(InputFault):
            yield changed_cluster(edit, pin, value)


def _with_value(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    if change.subject in edit.values or change.subject == "switch":
        yield from _with_row(edit, change.subject, change.value)


def _with_topology(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    if not uses_existing_equipment(edit.cluster):
        yield from _with_row(edit, "topology", Topology(str(change.value)))


def _nodes_per_room(edit: ClusterEdit, change: HandChange) -> int:
    nodes = int(change.value)
    return nodes // edit.cluster.rooms if change.is_maximum else ceil_div(nodes, edit.cluster.rooms)


def _with_nodes(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    return _with_row(edit, "nodes_per_site", _nodes_per_room(edit, change))


def _stepped(edit: ClusterEdit, pin: str, change: HandChange) -> Iterator[ClusterEdit]:
    """Yield the first step of a row that meets a change."""
    steps = _smaller_clusters(edit, pin) if change.is_maximum else larger_clusters(edit, pin)
    for changed in chain([edit], steps):
        if is_met(change, changed.cluster):
            yield changed
            return


def _smaller_clusters(edit: ClusterEdit, pin: str) -> Iterator[ClusterEdit]:
    with suppress(InputFault):
        while pin in changeable_pins(edit.configuration, edit.index):
            edit = stepped_cluster(edit, pin, -1)
            yield edit


def _with_memory(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    # Another server may have other memory channels, which the steps fill evenly.
    return _stepped(edit, "memory_per_node", change)


def _with_capacity(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    """Yield the cluster with another number of its drives, and then with larger drives of the same kind."""
    is_array = edit.cluster.array is not None
    pools = data_pools(edit.cluster)
    if not pools or is_array != (change.subject == "array_capacity"):
        return
    yield from _stepped(edit, "drives_per_node", change)
    if change.is_maximum or "drive" not in changeable_pins(edit.configuration, edit.index):
        return
    own = pools[0].drives[-1].part
    drives = options_for(edit.context.catalogue, edit.nodes.model).drives
    larger = (drive for drive in drives if drive.kind == own.kind and drive.bytes > own.bytes)
    for drive in sorted(larger, key=lambda drive: drive.cents):
        for changed in _with_drive_model(edit, drive.id):
            yield from _stepped(changed, "drives_per_node", change)


def _with_drive(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    return _with_drive_model(edit, str(change.value))


def _with_drive_model(edit: ClusterEdit, drive: str) -> Iterator[ClusterEdit]:
    """Yield the nodes with as few drives of a model as hold their capacity. More are a change of their own."""
    for changed in _with_row(edit, "drive", drive):
        fewest = changed
        for smaller in _smaller_clusters(changed, "drives_per_node"):
            if smaller.nodes.pools[0].raw_bytes < edit.nodes.pools[0].raw_bytes or _adds_blocker(fewest, smaller):
                break
            fewest = smaller
        yield fewest


def _with_cores(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    """Yield the nodes with other processors that their server takes: the nearest number of cores, then the cheapest."""
    nodes = edit.nodes
    if nodes.cpus is None or nodes.chassis is None or "cpu" not in changeable_pins(edit.configuration, edit.index):
        return
    platform = nodes.chassis.part
    listed = options_for(edit.context.catalogue, nodes.model).cpus
    cpus = [cpu for cpu in listed if cpu.family in platform.cpu_families and edit.limits.allows_cpu(cpu)]
    for sockets in dict.fromkeys((nodes.cpus.count, platform.sockets)):
        surplus = {cpu.id: cpu.cores * sockets - int(change.value) for cpu in cpus}
        sign = -1 if change.is_maximum else 1
        fitting = (cpu for cpu in cpus if sign * surplus[cpu.id] >= 0 and sockets <= cpu.maximum_sockets)
        for cpu in sorted(fitting, key=lambda cpu: (abs(surplus[cpu.id]), cpu.cents)):
            for changed in _with_row(edit, "cpu", cpu.id):
                if changed.nodes.sockets == sockets:
                    yield changed
                else:
                    yield from _with_row(changed, "sockets", sockets)
    if not change.is_maximum:
        yield from _with_processor_of_other_server(edit, int(change.value))


def _with_processor_of_other_server(edit: ClusterEdit, cores: int) -> Iterator[ClusterEdit]:
    sockets = edit.nodes.sockets or 1
    vendor = edit.context.answers.pins.cpu_vendor
    allowed = (cpu for cpu in edit.context.catalogue.cpus if edit.limits.allows_cpu(cpu))
    large = (cpu for cpu in allowed if cpu.cores * sockets >= cores and vendor in (None, cpu.vendor))
    for cpu in sorted(large, key=lambda cpu: (cpu.cores, cpu.cents)):
        yield from _with_row(edit, "cpu", cpu.id)


_WAYS: Mapping[str, Callable[[ClusterEdit, HandChange], Iterator[ClusterEdit]]] = {
    "topology": _with_topology,
    "nodes": _with_nodes,
    "cores": _with_cores,
    "memory_per_node": _with_memory,
    "drive": _with_drive,
    "capacity": _with_capacity,
    "array_capacity": _with_capacity,
}


def _searched(edit: ClusterEdit, topology: Topology, **values: object) -> Iterator[ClusterEdit]:
    """Yield the search's cluster of a topology with some values beside the project's pins, if there is one."""
    if uses_existing_equipment(edit.cluster) or topology not in edit.request.topologies:
        return
    pins = edit.context.answers.pins
    own = {name: getattr(pins, name) for name in pins.pinned(NODE_PINS)}
    if own.get("topology", topology) is not topology or not own.keys().isdisjoint(values):
        return
    if (found := searched_cluster(edit, topology, own | values)) is not None:
        with suppress(InputFault):
            yield with_searched_cluster(edit, found)


def _with_fewer_but_larger_nodes(edit: ClusterEdit, change: HandChange) -> Iterator[ClusterEdit]:
    if change.subject != "nodes" or not change.is_maximum or not (count := _nodes_per_room(edit, change)):
        return
    for topology in _with_same_storage(edit.cluster.topology, edit):
        yield from _searched(edit, topology, nodes_per_site=count)


def _with_kind_of_storage(edit: ClusterEdit, change: HandChange) -> ClusterEdit:
    if is_met(change, edit.cluster):
        return edit
    topologies = _with_same_storage(Topology(str(change.value)), edit)
    return _first_without_new_blocker(edit, chain.from_iterable(_searched(edit, topology) for topology in topologies))


def _with_same_storage(first: Topology, edit: ClusterEdit) -> list[Topology]:
    """Return a topology, and after it the cluster's others with its kind of storage."""
    alike = (topology for topology in edit.request.topologies if storage_family(topology) == storage_family(first))
    return list(dict.fromkeys((first, *alike)))
