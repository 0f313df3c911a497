"""Change the visible design row by row. A change is recorded, and fixes the part that its row belongs to."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property, partial
from typing import Any, Final, NamedTuple

from wizard.choices.configurator.hardware_edits import with_fixed_quantities
from wizard.choices.configurator.keeping import with_hardware
from wizard.choices.configurator.pin_scope import WHOLE_PROJECT, PinScope, with_pins
from wizard.choices.configurator.rows import design_values, editable_pins
from wizard.choices.configurator.topology_sizing import size_for_topology
from wizard.engine.hardware_changes.change import ChangedHardware, changeable_pins, set_value, step_value
from wizard.engine.pipeline.inputs import change_context
from wizard.engine.requirements.context import Context
from wizard.flow.sizing import Sizer
from wizard.model.inputs.design_parts import cluster_parts, part_of_pin
from wizard.model.inputs.pins import BACKUP_PINS, NODE_PINS
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import TradeOffs
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.parts.configuration import Configuration, components_of
from wizard.model.parts.node_group import (
    BootDevices,
    Cables,
    Cards,
    Controllers,
    Subscriptions,
    is_quoted,
)
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.results.hand_changes import parts_to_fix_again
from wizard.model.sales.selling_price import quantity_edits
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.project.hand_changes import with_changed_row
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, with_kept_hardware

_FOLLOWING_PARTS: Final = {
    Cards: Text("network cards"),
    Controllers: Text("controllers"),
    BootDevices: Text("boot drives"),
    Cables: Text("cables"),
    Subscriptions: Text("subscriptions"),
}
_SAME_PART: Final = {"drive": "drive_kind", "drive_kind": "drive"}
"""Pairs of values that describe one part, so that neither is a consequence of the other."""


class _Origin(NamedTuple):
    """The state that a change started from, and the control that made it; ``direction`` is 0 for a chosen value."""

    state: EditState
    cluster: str | None
    pin: str
    direction: int


@dataclass(frozen=True)
class EditState:
    """The project after a change, with what else had to change."""

    project: Project
    hardware: Configuration | None
    """None if the project has no design."""
    cluster: str | None
    values: Mapping[str, Any]
    """The rows' values at that site, which are known before the design is evaluated."""
    required: Mapping[str, Text] = field(default_factory=dict)
    """The values that followed from this and the directly preceding changes, each with its reason."""
    adjusted: tuple[Text, ...] = ()
    """The kinds of parts without a row that followed from this change."""
    origin: _Origin | None = None
    trade_offs: TradeOffs | None = None

    @property
    def newly_required(self) -> dict[str, Text]:
        """The values that followed from this change alone."""
        earlier = self.origin.state.required if self.origin else {}
        return {name: reason for name, reason in self.required.items() if earlier.get(name) != reason}


@dataclass(frozen=True)
class HardwareEditor:
    """Changes one cluster of a project's offered design."""

    project: Project
    design: Design | None
    """The project's design, or None if it has not been sized yet."""
    scope: PinScope
    sizer: Sizer
    on: date
    last: EditState | None = None
    """The result of the previous change, which the opposite step takes back."""

    def step(self, pin: str, direction: int) -> EditState:
        """Return the state with the next larger (+1) or smaller (-1) value.

        Raises
        ------
        InputFault
            With the limit, if there is no such value.
        """
        if (before := self._state_before(pin, -direction)) is not None:
            return before
        if not self._has_hardware_for(pin):
            raise InputFault(Text("There is no design to change yet. Enter VMs, or choose a topology."))
        change = partial(step_value, pin=pin, direction=direction, context=self._context)
        return self._changed(self._state, pin, direction, change)

    def set(self, pin: str, value: Any) -> EditState:
        """Return the state with a value. It replaces a value that was just chosen, with all that followed from that.

        Without hardware to change, the value becomes a pin for the search.

        Raises
        ------
        InputFault
            With the limit that rules the value out.
        """
        start = self._state_before(pin, 0) or self._state
        if not self._has_hardware_for(pin):
            project = with_pins(self.project, {pin: value}, self.scope)
            return EditState(project, None, self.scope.cluster, {**start.values, pin: value})
        if value is None or value == start.values.get(pin):
            return start
        if pin == "topology" and self._is_automatic(start):
            searched = self._with_searched_topology(start, value, self.scope)
            if searched is not None:
                return searched
        return self._changed(start, pin, 0, partial(set_value, pin=pin, value=value, context=self._context))

    def choose_topology(self, topology: Topology) -> EditState:
        """Return the state with a topology for the whole project, and with servers that are sized for the need.

        Unlike the row, this keeps drives only as their capacity: three drives for Ceph would make ZFS a triple mirror.
        """
        state = self._state
        hardware = state.hardware
        is_new_cluster = (
            hardware is not None and hardware.topology is not Topology.FLEET and not hardware.has_owned_nodes
        )
        has_row = is_new_cluster and topology is not Topology.FLEET and "topology" in editable_pins(self.design)
        if has_row and self._has_quoted_servers(state):
            with suppress(InputFault):  # other servers may still allow the topology
                return self.set("topology", topology)
        elif has_row and (not self._has_hardware_for("topology") or self._is_automatic(state)):
            return self.set("topology", topology)
        if (searched := self._with_searched_topology(state, topology, WHOLE_PROJECT)) is not None:
            return searched
        if has_row:
            return self.set("topology", topology)
        raise InputFault(Text("{topology} is not possible at this site.", topology=TOPOLOGY_LABELS[topology]))

    def _has_quoted_servers(self, state: EditState) -> bool:
        assert state.hardware is not None
        return any(is_quoted(group) for cluster in state.hardware.clusters for group in cluster.groups)

    def _is_automatic(self, state: EditState) -> bool:
        """Return whether the search may replace this cluster's hardware."""
        assert state.hardware is not None
        cluster = state.hardware.clusters[self.scope.index_in(state.hardware)]
        if self.scope.cluster is not None and any(group.owned for group in cluster.groups):
            return False
        main = state.project.main_cluster
        return state.project.fixed_parts.isdisjoint(part.at(main) for part in cluster_parts(self.scope.cluster))

    def _with_searched_topology(self, start: EditState, topology: Topology, scope: PinScope) -> EditState | None:
        """Return the state with the servers that the search has for a topology."""
        sized = size_for_topology(start.project, topology, scope, self.sizer.size, self.on)
        if sized is None:
            return None
        design = sized.design
        trade_offs = budget_trade_offs_of(design)
        hardware = offered_hardware(design)
        project = with_kept_hardware(sized.project, hardware, trade_offs, parts_to_fix_again(sized.project, hardware))
        values = design_values(design, PinScope.of(design, scope.cluster))
        reason = Text("needed for {asked}", asked=TOPOLOGY_LABELS[topology])
        changed = (name for name in NODE_PINS if name != "topology" and values.get(name) != start.values.get(name))
        origin = _Origin(start, self.scope.cluster, "topology", 0)
        return EditState(
            project,
            project.configuration,
            self.scope.cluster,
            values,
            dict.fromkeys(changed, reason),
            (),
            origin,
            trade_offs,
        )

    @cached_property
    def _context(self) -> Context:
        return change_context(self.project, self.sizer.catalogue, self.sizer.rulebook, self.on)

    @cached_property
    def _state(self) -> EditState:
        last = self.last
        cluster = self.scope.cluster
        is_current = last is not None and last.project is self.project and last.cluster == cluster
        if last is not None and is_current and (last.hardware is not None or self.design is None):
            return last
        design = self.design
        if design is None and self.project.can_be_sized:
            design = self.sizer.size(self.project, self.on, depth="design").chosen
        if design is None:
            return EditState(self.project, None, cluster, {})
        trade_offs = budget_trade_offs_of(design)
        return EditState(
            self.project, offered_hardware(design), cluster, design_values(design, self.scope), trade_offs=trade_offs
        )

    def _has_hardware_for(self, pin: str) -> bool:
        hardware = self._state.hardware
        return hardware is not None and bool(hardware.backup if pin in BACKUP_PINS else hardware.clusters)

    def _state_before(self, pin: str, direction: int) -> EditState | None:
        """Return the state before the last change, if that was made with this control in this direction."""
        origin = self._state.origin
        return origin.state if origin is not None and origin[1:] == (self.scope.cluster, pin, direction) else None

    def _changed(
        self, start: EditState, pin: str, direction: int, change: Callable[[Configuration, int], ChangedHardware]
    ) -> EditState:
        project = start.project
        before = start.hardware
        if quantity_edits(project.offer):
            project = with_fixed_quantities(project, self.sizer, self.on)
            before = project.configuration
        assert before is not None
        assert start.trade_offs is not None
        index = self.scope.index_in(before)
        if pin not in changeable_pins(before, index):
            raise InputFault(Text("These parts are owned or belong to a configured server, so they stay."))
        after = change(before, index)
        site = before.clusters[index].key if before.clusters else None
        own = (pin, _SAME_PART.get(pin))
        required = {name: reason for name, reason in {**start.required, **after.required}.items() if name not in own}
        if pin not in BACKUP_PINS:
            project = with_changed_row(project, pin, before.clusters[index], after.configuration.clusters[index])
        return EditState(
            with_hardware(project, before, after.configuration, self.scope, start.trade_offs, [part_of_pin(pin, site)]),
            after.configuration,
            self.scope.cluster,
            after.values if pin not in BACKUP_PINS else {**start.values, **after.values},
            required,
            tuple(_adjusted_parts(before, after.configuration)),
            _Origin(start, self.scope.cluster, pin, direction),
            start.trade_offs,
        )


def _adjusted_parts(before: Configuration, after: Configuration) -> Iterator[Text]:
    """Yield the kinds of parts without a row of which other ones are bought."""

    def parts(configuration: Configuration, kind: type) -> Counter[tuple[str, int]]:
        components = (component for component in components_of(configuration) if isinstance(component, kind))
        return Counter((component.part.id, component.count) for component in components)

    has_other_nodes = [cluster.nodes for cluster in before.clusters] != [cluster.nodes for cluster in after.clusters]
    for kind, label in _FOLLOWING_PARTS.items():
        old = parts(before, kind)
        new = parts(after, kind)
        if old != new or (kind is Subscriptions and has_other_nodes and new):
            yield label
    if before.quorum_host != after.quorum_host:
        yield Text("the witness")
