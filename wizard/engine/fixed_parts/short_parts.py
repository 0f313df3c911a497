"""Give the servers of an offer enough memory or drives: more of their own, or others that cost much less."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from itertools import chain, takewhile

from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.memory import larger_memory_sets, modules_for
from wizard.engine.fixed_parts.surcharge import added_unless_too_dear, is_too_dear
from wizard.engine.hardware_changes.change import changeable_pins, with_more_drives
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.drives import set_drive
from wizard.engine.hardware_changes.machines import first_fault, is_built_to_order
from wizard.engine.hardware_changes.topology import catalogue_cents
from wizard.engine.storage.node_pools import is_allowed_by_pins
from wizard.model.labels.pin_table import data_pools
from wizard.model.parts.catalogue import Drive, Part
from wizard.model.parts.node_group import Modules, NodeGroup, PoolLayout, StorageMedium, total_count
from wizard.model.parts.server_options import options_for
from wizard.model.values.faults import InputFault
from wizard.model.values.units import ceil_div

Sufficient = Callable[[ClusterEdit], bool]


@dataclass(frozen=True)
class Replacements:
    """Which parts may take the place of a module or drive that was offered."""

    are_allowed: bool
    """False for hardware that the customer has ordered."""
    own: frozenset[str]
    """The parts with a price of the seller's, which no example price replaces."""

    def allow(self, offered: Part, other: Part) -> bool:
        """Return whether another part may be offered instead."""
        if not self.are_allowed or other.id in (offered.id, offered.class_id):
            return False
        return other.id in self.own or self.own.isdisjoint((offered.id, offered.class_id))

    def drives_for(self, offered: Drive, listed: Iterable[Drive]) -> Iterator[Drive]:
        """Yield the drives that may replace one: those of its kind that are fit for a server."""
        for drive in listed:
            if drive.kind != offered.kind or not self.allow(offered, drive):
                continue
            if drive.kind == "hdd" or drive.power_loss_protection:
                yield drive


def with_enough_memory(edit: ClusterEdit, suffices: Sufficient, replacements: Replacements) -> ClusterEdit | None:
    """Return the same servers with enough memory; None if they cannot have it."""
    added = _first_sufficient(edit, _with_more_modules(edit), suffices)
    if added is edit or "memory_per_node" not in changeable_pins(edit.configuration, edit.index):
        return added
    others = []
    for start in _with_other_modules(edit, replacements):
        other = _first_sufficient(start, _with_more_modules(start), suffices)
        if other is None or first_fault(other.nodes, other) is not None:
            continue
        if added is None or _modules_per_channel(other) <= _modules_per_channel(added):
            others.append(other)
    return added_unless_too_dear(added, others, lambda option: _cents(option, option.nodes.memory), edit.context.rules)


def with_enough_drives(
    edit: ClusterEdit, medium: StorageMedium, suffices: Sufficient, replacements: Replacements
) -> ClusterEdit | None:
    """Return the same servers with enough drives in one pool; None if they cannot have them."""
    added = _first_sufficient(edit, _with_more_drives(edit, medium), suffices)
    if added is edit or "drive" not in changeable_pins(edit.configuration, edit.index):
        return added

    def cents(option: ClusterEdit) -> int:
        return _cents(option, (_pool(option, medium), option.nodes.controller))

    rules = edit.context.rules
    others = []
    for drive in _other_drives(edit, medium, replacements):
        least_cents = _pool(edit, medium).drive_count * drive.cents
        if added is not None and not is_too_dear(cents(added), least_cents, rules):
            continue
        with suppress(InputFault):
            start = set_drive(edit, drive)
            if servers_of(start) != servers_of(edit):
                continue
            other = _first_sufficient(start, _with_more_drives(start, medium), suffices)
            most = edit.limits.max_drives_of(drive)
            if other is not None and (most is None or _pool(other, medium).drive_count <= most):
                others.append(other)
    return added_unless_too_dear(added, others, cents, rules)


def servers_of(edit: ClusterEdit) -> object:
    """Return what no extension replaces: the servers' model and processors, and the kind of their modules."""
    modules = {modules.part.id for modules in edit.nodes.memory}
    return modules, [edit.values.get(pin) for pin in ("platform", "cpu", "sockets")]


def _cents(edit: ClusterEdit, parts: object) -> int:
    return catalogue_cents(parts, edit.context.catalogue)


def _first_sufficient(edit: ClusterEdit, larger: Iterator[ClusterEdit], suffices: Sufficient) -> ClusterEdit | None:
    return next(filter(suffices, chain([edit], larger)), None)


def _with_other_modules(edit: ClusterEdit, replacements: Replacements) -> Iterator[ClusterEdit]:
    """Yield the servers with each other module. No channel that was filled becomes empty."""
    nodes = edit.nodes
    if not is_built_to_order(nodes):
        return
    assert nodes.chassis is not None
    for module in modules_for(nodes.chassis.part, edit.context.catalogue, edit.context.rules):
        if replacements.allow(nodes.memory[0].part, module):
            yield _with_modules(edit, Modules(part=module, count=total_count(nodes.memory)))


def _modules_per_channel(edit: ClusterEdit) -> int:
    """Return the most modules on one memory channel. A second one lowers the memory's speed."""
    nodes = edit.nodes
    assert nodes.chassis is not None
    return ceil_div(total_count(nodes.memory), nodes.chassis.part.channels_per_socket * (nodes.sockets or 1))


def _with_more_modules(edit: ClusterEdit) -> Iterator[ClusterEdit]:
    if "memory_per_node" not in changeable_pins(edit.configuration, edit.index):
        return
    for memory in larger_memory_sets(edit.nodes, edit.context.rules):
        if memory.bytes > edit.nodes.memory_bytes:
            yield _with_modules(edit, edit.nodes.memory[0].changed(count=memory.count))


def _with_modules(edit: ClusterEdit, modules: Modules) -> ClusterEdit:
    def with_memory(group: NodeGroup) -> NodeGroup:
        return group.changed(memory=(modules,)) if group == edit.nodes else group

    return edit.with_new_nodes(with_memory)


def _pool(edit: ClusterEdit, medium: StorageMedium) -> PoolLayout:
    return next(pool for pool in data_pools(edit.cluster) if pool.medium == medium)


def _with_more_drives(edit: ClusterEdit, medium: StorageMedium) -> Iterator[ClusterEdit]:
    return takewhile(lambda option: servers_of(option) == servers_of(edit), with_more_drives(edit, medium))


def _other_drives(edit: ClusterEdit, medium: StorageMedium, replacements: Replacements) -> Iterator[Drive]:
    context = edit.context
    offered = _pool(edit, medium).drives[-1].part
    # A pool for large, quiet data may consist of flash drives, but choosing such a drive would change the other pool.
    if (offered.kind == "hdd") != (medium == "disk"):
        return
    is_ceph = edit.resolved.shape.storage is StorageKind.CEPH
    listed = options_for(context.catalogue, edit.nodes.model).drives
    for drive in replacements.drives_for(offered, listed):
        if drive.kind == "hdd":
            # The pool keeps its layout, which may tolerate too few failures for disks that rebuild slowly.
            is_fit = not offered.bytes < context.rules("storage.disk_two_failures") <= drive.bytes
        else:
            is_fit = edit.limits.allows_flash(drive, is_ceph=is_ceph)
        if is_fit and is_allowed_by_pins(drive, medium, context):
            yield drive
