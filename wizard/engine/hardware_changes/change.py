"""Set or step one property of a configuration. The properties are named like the pins that describe them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import partial
from typing import Any, NamedTuple

from pydantic import ValidationError

from wizard.engine.hardware_changes import drives, machines
from wizard.engine.hardware_changes.backup import set_backup_part
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit, Reasons
from wizard.engine.hardware_changes.gpus import set_gpu
from wizard.engine.hardware_changes.network import has_new_network, set_network
from wizard.engine.hardware_changes.topology import (
    ChosenValues,
    set_node_count,
    set_topology,
)
from wizard.engine.requirements.context import Context
from wizard.engine.violations.cluster import hardware_violations
from wizard.model.inputs.hand_changes import AMOUNTS
from wizard.model.inputs.pins import BACKUP_PINS, PORT_PINS
from wizard.model.labels.pin_table import backup_values, data_pools, main_nodes
from wizard.model.parts.catalogue import Cpu, Drive, Gpu, Part, Platform
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, storage_family
from wizard.model.parts.node_group import PoolLayout, StorageMedium, is_quoted
from wizard.model.parts.topology import Topology, cluster_key
from wizard.model.results.hand_changes import is_met
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

_SEARCHED_ROWS = (
    "nodes_per_site",
    "memory_per_node",
    "drive",
    "drive_kind",
    "drives_per_node",
    "gpu",
    "cpu",
    "sockets",
    *PORT_PINS,
    "platform",
)
"""The rows whose values a search in another topology keeps, the most important first."""
_ROW_OF_SUBJECT = {"nodes": "nodes_per_site", "capacity": "drives_per_node"}
_PARTS_OF_SUBJECT = {"cores": ("cpu", "sockets"), "capacity": ("drive",)}
"""The rows that give servers without a record their size."""


class ChangedHardware(NamedTuple):
    """The hardware after a change."""

    configuration: Configuration
    values: Mapping[str, Any]
    """The values of the changed cluster or backup servers."""
    required: Reasons
    """The other properties that changed, each with the reason; a part's maker or type is implied by the part."""


def changeable_pins(configuration: Configuration, index: int) -> frozenset[str]:
    """Return the properties of a cluster and of the backup servers that can be changed; owned parts cannot."""
    pins: set[str] = set()
    backup = configuration.backup
    if backup is not None and not backup.servers.owned:
        pins.update(BACKUP_PINS)
    if configuration.clusters:
        cluster = configuration.clusters[index]
        pins.update(_changeable_storage_pins(cluster))
        pins.update(_changeable_node_pins(cluster))
        pins.update(_changeable_cluster_pins(cluster))
    return frozenset(pins)


def _changeable_storage_pins(cluster: ClusterConfiguration) -> Iterator[str]:
    nodes = main_nodes(cluster)
    pools = data_pools(cluster)
    if pools and (cluster.array is not None or not nodes.owned):
        yield "drives_per_node"
    if nodes.owned:
        return
    if cluster.copies > 1:
        yield "copies"
    if storage_family(cluster.topology) == "ceph":
        yield "erasure"
    if pools and cluster.topology is Topology.SINGLE_DISK:
        yield "single_drive"


def _changeable_node_pins(cluster: ClusterConfiguration) -> Iterator[str]:
    nodes = main_nodes(cluster)
    has_one_module_model = len({modules.part.id for modules in nodes.memory}) == 1
    if not nodes.owned and nodes.chassis is not None and has_one_module_model:
        yield "memory_per_node"
    if machines.is_built_to_order(nodes):
        yield from ("platform", "cpu", "sockets")
        if nodes.pools and not any(_has_owned_components(pool) for pool in nodes.pools):
            yield from ("drive", "drive_kind")
    if all(group.chassis for group in cluster.groups) and not any(cards.owned for cards in cluster.gpus):
        yield "gpu"


def _has_owned_components(pool: PoolLayout) -> bool:
    return any(drives.owned for drives in pool.components)


def _changeable_cluster_pins(cluster: ClusterConfiguration) -> Iterator[str]:
    nodes = main_nodes(cluster)
    yield "nodes_per_site"
    if has_new_network(cluster):
        yield from PORT_PINS
        if not any(part.owned for part in nodes.components()):
            yield "topology"
    if is_quoted(nodes) and not any(group.owned for group in cluster.groups):
        yield "topology"


def set_value(configuration: Configuration, index: int, pin: str, value: Any, context: Context) -> ChangedHardware:
    """Return the hardware with one value changed, and with what must follow so that it can still be built.

    The result may be too small for the VMs; the evaluation reports that.

    Parameters
    ----------
    configuration
        The hardware.
    index
        The cluster to change.
    pin
        One of :func:`changeable_pins`.
    value
        A value of that pin.
    context
        The project's context, with the catalogue from which parts follow.

    Raises
    ------
    InputFault
        With the limit that rules the value out.
    """
    if pin not in BACKUP_PINS:
        return _result(edit := ClusterEdit.of(configuration, index, context), changed_cluster(edit, pin, value), pin)
    _part(value, Part, context)
    changed, reasons = set_backup_part(configuration, pin, value, context)
    before = backup_values(configuration)
    after = backup_values(changed)
    return ChangedHardware(changed, after, _reasons_for_differences(before, after, reasons, pin))


def step_value(configuration: Configuration, index: int, pin: str, direction: int, context: Context) -> ChangedHardware:
    """Return the hardware with the next larger (+1) or smaller (-1) value that can be built; see :func:`set_value`."""
    edit = ClusterEdit.of(configuration, index, context)
    return _result(edit, stepped_cluster(edit, pin, direction), pin)


def stepped_cluster(edit: ClusterEdit, pin: str, direction: int) -> ClusterEdit:
    """Return the edit one step further; raise InputFault with the limit if there is no such step."""
    limit = None
    for value in _steps(edit, pin, direction):
        try:
            return changed_cluster(edit, pin, value)
        except InputFault as fault:
            limit = limit or fault
    if limit is None and direction > 0:
        text = Text("No server that can be chosen here takes more than {size:size}.", size=edit.nodes.memory_bytes)
        raise InputFault(text)
    raise limit or InputFault(Text("Less memory would leave too many memory channels of this server empty."))


def _steps(edit: ClusterEdit, pin: str, direction: int) -> Iterable[int]:
    if pin == "memory_per_node":
        return machines.memory_steps(edit, direction)
    if pin == "drives_per_node":
        return drives.drive_steps(edit, direction)
    return [edit.values.get(pin, 1) + direction]


def changed_cluster(edit: ClusterEdit, pin: str, value: Any) -> ClusterEdit:
    """Return the edit with a value; raise InputFault if the cluster could be built before and no longer can."""
    return _buildable(edit, pin, partial(_dispatch, edit, pin, value))


def _buildable(edit: ClusterEdit, pin: str, change: Callable[[], ClusterEdit]) -> ClusterEdit:
    try:
        changed = change()
    except ValidationError as error:
        raise InputFault(Text("No cluster can be built with this value.")) from error
    fault = next(hardware_violations(changed.resolved, changed.context), None)
    if fault is not None and pin != "topology" and not any(hardware_violations(edit.resolved, edit.context)):
        raise InputFault(fault.text)
    return changed


def chosen_values(edit: ClusterEdit) -> ChosenValues:
    """Return the values of a cluster's rows that the user has changed by hand."""
    main = cluster_key(edit.project.answers.main_site.name)
    # The hardware itself marks the port speeds that were set, also in a file without a record.
    speeds = {"vm_gbps": edit.cluster.chosen_vm_gbps, "storage_gbps": edit.cluster.chosen_storage_gbps}
    values: dict[str, Any] = {row: gbps for row, gbps in speeds.items() if gbps is not None}
    raised = set()
    for change in edit.project.hand_changes:
        is_own = change.part(main).cluster == (edit.cluster.key or main)
        if not is_own or change.is_taken_back or not is_met(change, edit.cluster):
            continue
        rows = [_ROW_OF_SUBJECT.get(change.subject, change.subject)]
        if change.sized is None:
            rows += _PARTS_OF_SUBJECT.get(change.subject, ())
        values |= {row: edit.values[row] for row in rows if row in edit.values and row in _SEARCHED_ROWS}
        if change.subject in AMOUNTS and not change.is_maximum:
            raised.add(rows[0])
    return ChosenValues({row: values[row] for row in _SEARCHED_ROWS if row in values}, frozenset(raised))


def _dispatch(edit: ClusterEdit, pin: str, value: Any) -> ClusterEdit:
    context = edit.context
    cpus = edit.nodes.cpus
    if pin in PORT_PINS:
        return set_network(edit, pin, _part(value, Part, context).id if pin == "switch" else value)
    if pin == "topology":
        return set_topology(edit, value, chosen_values(edit))
    if pin == "platform":
        return machines.set_platform(edit, _part(value, Platform, context))
    if pin == "gpu":
        return set_gpu(edit, _part(value, Gpu, context))
    if pin == "drive":
        return drives.set_sufficient_drives(edit, _part(value, Drive, context))
    if pin in ("cpu", "sockets") and cpus is not None:
        if pin == "sockets" and value < 1:
            raise InputFault(Text("A server needs at least 1 processor."))
        model, count = (_part(value, Cpu, context), cpus.count) if pin == "cpu" else (cpus.part, value)
        return machines.set_processors(edit, pin, model, count)
    return _SETTERS[pin](edit, value)


_SETTERS: Mapping[str, Callable[[ClusterEdit, Any], ClusterEdit]] = {
    "nodes_per_site": set_node_count,
    "memory_per_node": machines.set_memory,
    "drives_per_node": drives.set_drive_count,
    "drive_kind": drives.set_drive_kind,
    "copies": drives.set_copies,
    "erasure": drives.set_erasure,
    "single_drive": drives.set_single_drive,
}


def _part[PartT: Part](part_id: str, kind: type[PartT], context: Context) -> PartT:
    if not isinstance(part := context.catalogue.parts.get(part_id), kind):
        raise InputFault(Text("The catalogue has no part “{name}”.", name=part_id))
    return part


def _result(before: ClusterEdit, after: ClusterEdit, pin: str) -> ChangedHardware:
    required = _reasons_for_differences(before.values, after.values, after.required, pin)
    return ChangedHardware(after.configuration, after.values, required)


def _reasons_for_differences(
    before: Mapping[str, Any], after: Mapping[str, Any], reasons: Reasons, pin: str
) -> dict[str, Text]:
    return {name: reason for name, reason in reasons.items() if name != pin and before.get(name) != after.get(name)}


def larger_clusters(edit: ClusterEdit, pin: str) -> Iterator[ClusterEdit]:
    """Yield the edit with ever larger values of a property, up to its limit."""
    with suppress(InputFault):
        while pin in changeable_pins(edit.configuration, edit.index):
            yield (edit := stepped_cluster(edit, pin, 1))


def with_more_drives(edit: ClusterEdit, medium: StorageMedium) -> Iterator[ClusterEdit]:
    """Yield the edit with ever more drives in one of its pools, up to its limit."""
    with suppress(InputFault):
        while "drives_per_node" in changeable_pins(edit.configuration, edit.index):
            count = next(drives.drive_steps(edit, 1, medium))
            edit = _buildable(edit, "drives_per_node", partial(drives.set_drive_count, edit, count, medium))
            yield edit
