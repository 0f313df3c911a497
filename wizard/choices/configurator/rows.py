"""The hardware rows of the configurator: what the offered design has in each, and which can be changed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Any, Final

from wizard.choices.configurator.pin_scope import WHOLE_PROJECT, PinScope
from wizard.engine.compute.chassis import free_bays_by_pool
from wizard.engine.hardware_changes.change import changeable_pins
from wizard.model.inputs.design_parts import DesignPartKind, part_of_pin
from wizard.model.inputs.pins import BACKUP_PINS, HARDWARE_PINS, NODE_PINS
from wizard.model.labels.names import (
    BRIEF_DRIVE_KINDS,
    STORAGE_LABELS,
    join_texts,
    join_with_and,
    short_name,
    short_part_name,
    site_label,
)
from wizard.model.labels.pin_table import backup_values, hardware_values, main_nodes
from wizard.model.parts.catalogue import OPTION_TYPES, Cpu, Drive, Gpu, Part, Platform, Switch
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.parts.erasure import NO_ERASURE
from wizard.model.parts.node_group import Component, NodeGroup, is_quoted, total_count
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.model.values.units import TB


@dataclass(frozen=True, slots=True)
class HardwareRow:
    """One row, with its values, which are named like the pins that describe them."""

    key: str
    label: Text
    pins: tuple[str, ...]

    @property
    def part(self) -> DesignPartKind:
        """The kind of part that the row belongs to."""
        return part_of_pin(self.pins[0], None).kind


HARDWARE_ROWS: Final = (
    HardwareRow("topology", Text("Topology"), ("topology", "single_drive")),
    HardwareRow("nodes", Text("Nodes"), ("nodes_per_site",)),
    HardwareRow("server", Text("Server"), ("platform",)),
    HardwareRow("cpu", Text("Processors"), ("sockets", "cpu")),
    HardwareRow("memory", Text("Memory"), ("memory_per_node",)),
    HardwareRow("gpu", Text("Graphics cards"), ("gpu",)),
    HardwareRow("drives", Text("Drives"), ("drives_per_node", "drive", "drive_kind")),
    HardwareRow("storage", Text("Replicas"), ("copies", "erasure")),
    HardwareRow("network", Text("Network"), ("vm_gbps", "storage_gbps")),
    HardwareRow("switches", Text("Model"), ("switch",)),
    HardwareRow("backup", Text("Backup server"), BACKUP_PINS),
)


def shown_cluster(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> ClusterConfiguration | None:
    """Return the hardware that the rows describe."""
    cluster = scope.cluster_of(design)
    return next(iter(cluster.design.configuration.clusters), None) if cluster else None


def shown_site(design: Design, scope: PinScope) -> tuple[str | None, Design]:
    """Return the name and the design of the fleet's site that the rows describe; otherwise the design itself."""
    cluster = scope.cluster_of(design) if design.per_site else None
    return (None, design) if cluster is None else (cluster.key, cluster.design)


def site_choices(design: Design | None) -> list[tuple[str, str]]:
    """Return the name and label of each site of a fleet that the rows can describe."""
    if design is None or not design.per_site:
        return []
    return [(cluster.key or "", site_label(cluster.name, cluster.count)) for cluster in design.clusters]


def design_values(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> dict[str, Any]:
    """Return the value that a design has for each pin; a pin that does not apply to it is missing."""
    if design is None or not design.configuration.clusters:
        return {} if design is None else backup_values(design.configuration)
    site = shown_site(design, scope)[1]
    speeds = {network.name: network.gbps for network in site.networks}
    values = hardware_values(design.configuration, scope.index_in(design.configuration), speeds)
    return values | {"erasure": site.storage.erasure_profile or NO_ERASURE} if "erasure" in values else values


def existing_part_names(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> dict[str, str]:
    """Return the names of the nodes' parts by pin, for an existing server whose parts are in no catalogue."""
    if design is None or (cluster := shown_cluster(design, scope)) is None:
        return {}
    nodes = main_nodes(cluster)
    models = (machines.platform_text for machines in shown_site(design, scope)[1].nodes if machines.owned)
    drives = (drives.part.name for pool in nodes.pools for drives in pool.drives)
    return {"platform": next(models, ""), "cpu": nodes.cpu_name, "drive": next(drives, "")}


def editable_pins(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> frozenset[str]:
    """Return the pins whose rows can be changed. Without nodes, their rows set pins for the search."""
    if design is None:
        return frozenset(HARDWARE_PINS)
    hardware = design.unedited or design.configuration
    return changeable_pins(hardware, scope.index_in(hardware)).union(() if hardware.clusters else NODE_PINS)


def unused_rows(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> list[HardwareRow]:
    """Return the rows that cannot be changed. Those of a supplier's configured server still say what is bought."""
    cluster = shown_cluster(design, scope)
    shown_pins = editable_pins(design, scope)
    if cluster is not None and not any(group.owned for group in cluster.groups):
        shown_pins |= {pin for pin, value in design_values(design, scope).items() if value is not None}
    return [row for row in HARDWARE_ROWS if shown_pins.isdisjoint(row.pins)]


def explain_locked_rows(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> Text | None:
    """Return why the rows of owned or configured servers cannot be changed, and what can be changed instead."""
    if (cluster := shown_cluster(design, scope)) is None:
        return None
    nodes = main_nodes(cluster)
    if nodes.owned:
        return Text("The nodes are the existing servers. Add a node here, or edit them in Current setup.")
    existing = [group for group in cluster.groups if group.owned]
    if any(bought_parts(group) for group in existing):
        return Text("The fields describe the added nodes. Choose another extension in Current setup.")
    if existing:
        return Text("The rows describe the added nodes. The existing servers stay as they are.")
    if is_quoted(nodes):
        return Text("This is a configured server. You can add nodes, memory and drives.")
    return None


def bought_parts(group: NodeGroup) -> list[Component[Part]]:
    """Return the new hardware in each of a group's machines."""
    new = (component for component in group.components() if not component.owned)
    return [component for component in new if isinstance(component.part, OPTION_TYPES)]


def row_reasons(required: Mapping[str, Text]) -> dict[str, Text]:
    """Return by row why it had to change."""
    return {row.key: required[pin] for row in HARDWARE_ROWS for pin in row.pins if pin in required}


def describe_consequences(reasons: Mapping[str, Text], adjusted: Sequence[Text]) -> Text | None:
    """Return the rows that had to change, each with its reason, and then the other parts that did."""
    rows: dict[Text, list[Text]] = {}
    for row in (row for row in HARDWARE_ROWS if row.key in reasons):
        rows.setdefault(reasons[row.key], []).append(row.label)
    parts = [Text("{rows} ({reason})", rows=join_with_and(labels), reason=reason) for reason, labels in rows.items()]
    return Text("Also changed: {parts}.", parts=join_texts((*parts, *adjusted))) if parts or adjusted else None


def brief_part_name(part: Part, *, with_vendor: bool = False, is_alone: bool = True) -> Text:
    """Return a name that fits a row: the model without its description, or the main figures of a product class.

    A drive that does not stand alone, but beside its type, is named by its size.
    """
    if isinstance(part, Drive):
        size = Text("{size:number} TB", size=Fraction(part.bytes, TB))
        return Text("{name} {detail}", name=size, detail=BRIEF_DRIVE_KINDS[part.kind]) if is_alone else size
    if isinstance(part, Gpu):
        return Text("{name}", name=short_part_name(part, with_vendor=True))
    if isinstance(part, Cpu):
        return Text("{name}, {n:core|cores}", name=short_part_name(part), n=part.cores)
    if part.vendor == "generic" and not part.sold_as and isinstance(part, Platform) and part.has_known_bays:
        text = Text("Tower, {n:bay|bays}") if part.form == "tower" else Text("{units}U server, {n:bay|bays}")
        return text.filled(units=part.rack_units, n=part.bay_count)
    ports = part.main_ports if isinstance(part, Switch) else None
    figures = ports and Text("{n} × {gbps} Gbit/s", n=ports.count, gbps=ports.gbps)
    if part.vendor == "generic" and not part.sold_as and figures:
        return figures
    model = Text("{name}", name=short_name(short_part_name(part, with_vendor=with_vendor)))
    return Text("{name}, {detail}", name=model, detail=figures) if figures else model


def row_details(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> dict[str, Text]:
    """Return a short remark for some rows, by their key."""
    cluster = shown_cluster(design, scope)
    shown = scope.cluster_of(design)
    if cluster is None or shown is None:
        return {}
    nodes = main_nodes(cluster)
    details = {}
    if shown.design.retained_nodes:
        details["nodes"] = Text("{n:retained|retained}", n=shown.design.retained_nodes)
    elif shown.count > 1:
        details["nodes"] = Text("at each of {n:site|sites}", n=shown.count)
    elif cluster.topology == "stretch-ceph" or cluster.rooms > 1:
        details["nodes"] = Text("per site")
    if nodes.server is None and len(nodes.memory) == 1:
        details["memory"] = Text("{n} × {size:size}", n=total_count(nodes.memory), size=nodes.memory[0].part.size)
    if shown.design.gpu is not None:
        details["gpu"] = shown.design.gpu.placement
    if cluster.array is not None:
        spares = sum(total_count(pool.spares) for pool in cluster.array.pools)
        details["drives"] = Text("+ {n:hot spare|hot spares}", n=spares) if spares else Text("in the array")
        array = cluster.array.chassis.part
        text = Text("{name}, {kind}, {n:drive|drives}", name=brief_part_name(array, with_vendor=True))
        details["array"] = text.filled(kind=STORAGE_LABELS[array.protocol], n=cluster.array.occupied_bays)
    elif pools := free_bays_by_pool(nodes):
        # The row changes the drives of the first pool.
        details["drives"] = Text("{n:bay|bays} free", n=pools[0].free)
    switch_sets = [switch_set for switch_set in cluster.switch_sets if switch_set.networks != ("corosync",)]
    if switch_sets:
        switches = sum(total_count(switch_set.switches) for switch_set in switch_sets)
        details["switches"] = Text("{n:switch|switches}", n=switches)
    backup = None if design is None else design.configuration.backup
    if design is not None and design.backup is not None and backup is not None:
        text = Text("{n:drive|drives}, {size:size}", n=backup.servers.pools[0].drive_count)
        details["backup"] = text.filled(size=design.backup.usable_bytes)
    return details
