"""The parts that the offered design adds to existing servers, as rows of the Design step."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from wizard.choices.configurator.pin_scope import WHOLE_PROJECT, PinScope
from wizard.choices.configurator.rows import bought_parts, brief_part_name, shown_cluster
from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import Adapter, BootDevice, Controller, Cpu, Drive, Gpu, MemoryModule, Part
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.design import Design
from wizard.model.values.text import Text

_LABELS: Final[Mapping[type[Part], Text]] = {
    Cpu: Text("Processors"),
    MemoryModule: Text("Memory"),
    Drive: Text("Drives"),
    BootDevice: Text("Boot drives"),
    Controller: Text("Controller"),
    Adapter: Text("Cards"),
    Gpu: Text("Graphics cards"),
}


class AddedRow(NamedTuple):
    """The parts of one kind that each server gets."""

    label: Text
    parts: Text


class AddedParts(NamedTuple):
    """What goes into a group of identical existing servers."""

    heading: Text
    rows: tuple[AddedRow, ...]


def added_parts(design: Design | None, scope: PinScope = WHOLE_PROJECT) -> Iterator[AddedParts]:
    """Yield the new parts of each group of existing servers in the shown cluster."""
    cluster = shown_cluster(design, scope)
    if cluster is None:
        return
    existing = [group for group in cluster.groups if group.owned]
    for group in existing:
        rows = tuple(_rows_of(group))
        if rows:
            yield AddedParts(_heading(group, is_only_group=len(existing) == 1), rows)


def _heading(group: NodeGroup, *, is_only_group: bool) -> Text:
    if is_only_group:
        return Text("Added to each existing server")
    if group.server is not None and group.server.name:
        return Text("Added to each {name} ({n:server|servers})", name=group.server.name, n=group.count)
    return Text("Added to {n:existing server|existing servers}, per server", n=group.count)


def _rows_of(group: NodeGroup) -> Iterator[AddedRow]:
    bought = bought_parts(group)
    for kind, label in _LABELS.items():
        of_kind = [component for component in bought if isinstance(component.part, kind)]
        if not of_kind:
            continue
        parts = join_texts(Text("{n} × {part}", n=added.count, part=_name(added.part)) for added in of_kind)
        if kind is MemoryModule and group.replaces_memory:
            parts = Text("{parts}, replacing {n:module|modules}", parts=parts, n=group.replaced_modules)
        yield AddedRow(label, parts)


def _name(part: Part) -> Text:
    if isinstance(part, MemoryModule):
        return Text("{size:size}", size=part.size)
    if isinstance(part, Adapter):
        return Text("{gbps} Gbit/s, {n:port|ports}", gbps=part.ports.gbps, n=part.ports.count)
    return brief_part_name(part)
