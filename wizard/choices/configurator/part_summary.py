"""The parts of the offered design as the Design step shows them: state, subtotal, and what an action changed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any, Final

from wizard.choices.configurator.pin_scope import PinScope
from wizard.choices.configurator.rows import brief_part_name, design_values
from wizard.engine.evaluation.backup_requests import describe_items, items_in
from wizard.engine.requirements.design_standard import subscription_level
from wizard.engine.violations.assembly import part_text
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, DesignPartKind, parts_of
from wizard.model.inputs.pins import BACKUP_PINS
from wizard.model.labels.names import TOPOLOGY_LABELS, abbreviate_names
from wizard.model.labels.pin_table import backup_values, main_nodes
from wizard.model.parts.catalogue import Part
from wizard.model.parts.configuration import ClusterConfiguration, Configuration
from wizard.model.parts.node_group import Modules
from wizard.model.results.bill import BillLine
from wizard.model.results.design import Design
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

_CHANGED_VALUES: Final = {
    "subscription": Text("Subscription"),
    "topology": Text("Topology"),
    "nodes_per_site": Text("Nodes"),
    "platform": Text("Server"),
    "sockets": Text("Processors"),
    "cpu": Text("Processor"),
    "memory_per_node": Text("Memory"),
    "gpu": Text("Graphics card"),
    "drives_per_node": Text("Drives"),
    "drive": Text("Drive"),
    "copies": Text("Replicas"),
    "vm_gbps": Text("VM network"),
    "storage_gbps": Text("Storage network"),
    "switch": Text("Switch"),
    "backup_platform": Text("Backup server"),
    "backup_drive": Text("Backup drive"),
}


def shown_part(kind: DesignPartKind, design: Design, scope: PinScope) -> DesignPart:
    """Return the part of a kind that belongs to the shown cluster."""
    hardware = design.configuration
    if kind == "backup" or not hardware.clusters:
        return DesignPart(kind)
    return DesignPart(kind, hardware.clusters[scope.index_in(hardware)].key)


def part_subtotals(design: Design) -> dict[DesignPart, Decimal]:
    """Return the price of each part over the term, with its subscriptions. Together they are the design's price."""
    hardware = design.configuration
    totals = dict.fromkeys(parts_of(hardware), ZERO)
    for line in design.bill:
        net = line.net * design.price.years if line.per == "year" else line.net
        parts = list(parts_of_line(line, hardware)) or [_part_without_source(line, design)]
        counts = [source.machines * source.count for source in line.sources] or [1]
        for part, count in zip(parts, counts, strict=True):
            totals[part] += net * count / (sum(counts) or 1)
    return totals


def _part_without_source(line: BillLine, design: Design) -> DesignPart:
    """Return the part that an estimate, a licence or a UPS counts with."""
    clusters = design.configuration.clusters
    if line.supported_array:
        return DesignPart("servers", clusters[int(line.supported_array[1])].key)
    is_on_backup_server = line.server is not None and line.server.role == "backup"
    if not clusters or line.group == "backup" or is_on_backup_server or line.part.startswith("pbs-"):
        return BACKUP_PART
    name = line.server.cluster if line.server else None
    matching = (cluster for cluster in clusters if line.location in (cluster.site, None) and cluster.name == name)
    return DesignPart("servers", next(matching, design.main_configuration).key)


def describe_hardware_changes(before: Design, after: Design) -> list[Text]:
    """Return what differs between two designs, each value as “old → new”."""
    old = before.configuration
    new = after.configuration
    # The budget may change the level unasked, so it comes first and is never among the changes left unnamed.
    changes = list(_changed_values(_subscription_value(old), _subscription_value(new), {}))
    are_single_clusters = len(old.clusters) == len(new.clusters) == 1
    pairs = [(0, 0)] if are_single_clusters else list(_same_sites(before, after))
    parts = old.parts() | new.parts()
    for old_index, new_index in pairs:
        site = new.clusters[new_index].key if len(new.clusters) > 1 else None
        old_values = _cluster_values(before, old_index)
        new_values = _cluster_values(after, new_index)
        if main_nodes(old.clusters[old_index]).owned != main_nodes(new.clusters[new_index]).owned:
            # One side describes the existing servers, and the other those that are added.
            old_values = _only_counts(old_values)
            new_values = _only_counts(new_values)
        if (old.clusters[old_index].array is None) != (new.clusters[new_index].array is None):
            old_values = _with_drive_location(old_values, old.clusters[old_index])
            new_values = _with_drive_location(new_values, new.clusters[new_index])
        texts = _changed_values(old_values, new_values, parts)
        changes.extend(Text("{site}: {reason}", site=site, reason=text) if site else text for text in texts)
    paired_old = {old_index for old_index, _ in pairs}
    paired_new = {new_index for _, new_index in pairs}
    added = [cluster.key or "" for index, cluster in enumerate(new.clusters) if index not in paired_new]
    removed = [cluster.key or "" for index, cluster in enumerate(old.clusters) if index not in paired_old]
    if added:
        changes.append(Text("Servers added: {sites}", sites=abbreviate_names(added)))
    if removed:
        changes.append(Text("Servers removed: {sites}", sites=abbreviate_names(removed)))
    if old.backup is not None and new.backup is not None:
        changes.extend(_changed_values(backup_values(old), backup_values(new), parts))
    if items := _backup_items(after) - _backup_items(before):
        changes.append(Text("Added: {parts}", parts=describe_items(items)))
    if items := _backup_items(before) - _backup_items(after):
        changes.append(Text("Removed: {parts}", parts=describe_items(items)))
    return changes


def explain_dearer_reduction(before: Design, after: Design) -> Text | None:
    """Return why less memory or storage has raised the price; None unless the smaller size has needed other parts."""
    for old_index, new_index in _same_sites(before, after):
        old = main_nodes(before.configuration.clusters[old_index])
        new = main_nodes(after.configuration.clusters[new_index])
        if old.count != new.count or not (old.memory and new.memory):
            continue
        if new.memory_bytes < old.memory_bytes and new.memory[0].part != old.memory[0].part:
            text = Text("Less memory costs more here, because it needs dearer modules: {new} instead of {old}.")
            return text.filled(new=_modules_text(new.memory[0]), old=_modules_text(old.memory[0]))
        for old_pool, new_pool in zip(old.pools, new.pools, strict=False):
            old_drive = old_pool.drives[-1].part
            new_drive = new_pool.drives[-1].part
            if new_pool.raw_bytes < old_pool.raw_bytes and new_drive != old_drive:
                text = Text("Less storage costs more here, because {new} has a higher price than {old}.")
                return text.filled(new=part_text(new_drive), old=part_text(old_drive))
    return None


def _modules_text(modules: Modules) -> Text:
    return Text("{n} × {size:size}", n=modules.count, size=modules.part.size)


def _subscription_value(hardware: Configuration) -> dict[str, str]:
    level = subscription_level(hardware)
    return {} if level is None else {"subscription": level.title()}


def _backup_items(design: Design) -> set[str]:
    """Return the backup server and the copies of a design, also those of a backup on the customer's machine."""
    outside = design.outside_backup
    if outside is None:
        return items_in(design.configuration.backup)
    items: set[str] = {medium for medium in ("tape", "removable") if medium in outside.copy_rule.media}
    if outside.target == "existing" and outside.line is not None:
        items.add("hosted")
    return items


def _same_sites(before: Design, after: Design) -> Iterator[tuple[int, int]]:
    """Yield the indices of each cluster that both designs have; the only cluster is a fleet's main one."""

    def keys(design: Design) -> dict[str | None, int]:
        if not design.configuration.clusters:
            return {}
        clusters = design.clusters
        return {None if cluster.role == "main" else cluster.key: index for index, cluster in enumerate(clusters)}

    old = keys(before)
    return ((old[key], index) for key, index in keys(after).items() if key in old)


def _cluster_values(design: Design, index: int) -> dict[str, Any]:
    values = design_values(design, PinScope.of(design, design.configuration.clusters[index].key))
    return {name: value for name, value in values.items() if name not in BACKUP_PINS}


def _with_drive_location(values: dict[str, Any], cluster: ClusterConfiguration) -> dict[str, Any]:
    """Return the values with what the number of drives counts: those of one node, or of the storage system."""
    count = values.get("drives_per_node")
    if not count:
        return values
    text = Text("{n} per node") if cluster.array is None else Text("{n} in the storage system")
    return values | {"drives_per_node": text.filled(n=count)}


def _only_counts(values: Mapping[str, Any]) -> dict[str, Any]:
    return {name: values.get(name) for name in ("topology", "nodes_per_site")}


def _changed_values(old: Mapping[str, Any], new: Mapping[str, Any], parts: Mapping[str, Part]) -> Iterator[Text]:
    for name, label in _CHANGED_VALUES.items():
        if old.get(name) != new.get(name):
            values = {"old": _short_value(name, old.get(name), parts), "new": _short_value(name, new.get(name), parts)}
            if values["old"] == values["new"] and old.get(name) in parts and new.get(name) in parts:
                # Two models with the same figures.
                values = {"old": part_text(parts[old[name]]), "new": part_text(parts[new[name]])}
            text = Text("{label}: {new} instead of {old}")
            if not old.get(name):
                text = Text("{label}: {new}, added")
            elif not new.get(name):
                text = Text("{label}: {old}, removed")
            yield text.filled(label=label, **values)


def _short_value(name: str, value: Any, parts: Mapping[str, Part]) -> Text:
    if not value:
        return Text("none")
    if isinstance(value, Text):
        return value
    if name == "topology":
        return TOPOLOGY_LABELS[value]
    if name == "memory_per_node":
        return Text("{size:size}", size=value)
    if name.endswith("_gbps"):
        return Text("{gbps} Gbit/s", gbps=value)
    return brief_part_name(parts[value]) if value in parts else Text("{name}", name=str(value))


def parts_of_line(line: BillLine, hardware: Configuration) -> Iterator[DesignPart]:
    """Yield the parts of a design that an item belongs to. Small shared machines count with the first servers."""
    for source in line.sources:
        head, *rest = source.path
        if head == "backup" or not hardware.clusters:
            yield BACKUP_PART
        elif head == "clusters":
            kind: DesignPartKind = "switches" if rest[1] in ("switch_sets", "cables") else "servers"
            yield DesignPart(kind, hardware.clusters[int(rest[0])].key)
        else:
            yield DesignPart("servers", hardware.clusters[0].key)
