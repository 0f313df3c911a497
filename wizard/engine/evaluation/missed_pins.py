"""Compare a cluster with its pins, whichever search proposed it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.part_search.pins import PIN_RULE
from wizard.engine.requirements.context import Context
from wizard.model.inputs.pins import CLUSTER_PINS
from wizard.model.labels.pin_table import PINS, Pin, PinnedHardware, describe_pin
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

_CHECKED_PINS = tuple(name for name in CLUSTER_PINS if name != "vendor")
"""The manufacturer also applies to the backup servers, so it is checked for the whole design."""


def check_pins(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Warn about each pin that a cluster misses. If it has new nodes, pins for nodes concern only these."""
    chunks = cluster.shape.erasure
    hardware = cluster.hardware.changed(erasure=chunks.profile if chunks else None)
    gbps = {need.name: kind.gbps for need, kind in cluster.network.ports}
    new_groups = [group for group in hardware.groups if not group.owned]
    for name, asked in _pinned_values(cluster, context):
        pin = PINS[name]
        groups: Sequence[NodeGroup] = hardware.groups
        if new_groups or pin.scope == "purchase":
            groups = new_groups
        for nodes in groups:
            values = list(pin.read(PinnedHardware(hardware, nodes, gbps)))
            if values and not _is_met(pin, asked, values, context):
                text = _describe_miss(name, asked, values[0], cluster, context)
                yield context.finding(Level.WARNING, f"{PIN_RULE}/{name}", text)


def _pinned_values(cluster: ResolvedCluster, context: Context) -> list[tuple[str, object]]:
    """Return the distinct pins of the project and of the cluster's rooms, each as its name and value."""
    rooms = context.answers.sites[: cluster.shape.sites]
    room_pins = [site.preferences for site in rooms]
    pinned = []
    for pins in (context.answers.pins, *room_pins):
        pinned += [(name, getattr(pins, name)) for name in pins.pinned(_CHECKED_PINS)]
    return list(dict.fromkeys(pinned))


def _is_met(pin: Pin, asked: object, values: Sequence[Any], context: Context) -> bool:
    """Return whether a pin allows one of the hardware's values, or names the class of one of its parts."""
    if any(pin.allows(asked, value) for value in values):
        return True
    for value in values:
        part = context.catalogue.parts.get(value)
        if part is not None and part.class_id == asked:
            return True
    return False


def _describe_miss(name: str, asked: object, value: object, cluster: ResolvedCluster, context: Context) -> Text:
    parts = {**context.catalogue.parts, **Configuration.model_construct(clusters=(cluster.hardware,)).parts()}
    wanted = describe_pin(name, asked, parts)
    if not value:
        return Text("You asked for {asked}; the design does not have that.", asked=wanted)
    offered = describe_pin("nodes_per_site" if name == "max_nodes_per_site" else name, value, parts)
    return Text("You asked for {asked}; the design has {offered}.", asked=wanted, offered=offered)
