"""Compare a cluster with its pins, whichever search proposed it."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.part_search.pins import PIN_RULE
from wizard.engine.requirements.context import Context
from wizard.model.inputs.pins import CLUSTER_PINS
from wizard.model.labels.pin_table import PINS, PinnedHardware, describe_pin
from wizard.model.parts.configuration import Configuration
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text


def check_pins(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Warn about each pin that a cluster misses. If it has new nodes, pins for nodes concern only these."""
    chunks = cluster.shape.erasure
    answers = context.answers
    hardware = cluster.hardware.changed(erasure=chunks and chunks.profile)
    rooms = (site.preferences for site in answers.sites[: cluster.shape.sites])
    pinned = dict.fromkeys(
        (name, getattr(pins, name)) for pins in (answers.pins, *rooms) for name in pins.pinned(CLUSTER_PINS)
    )
    gbps = {need.name: kind.gbps for need, kind in cluster.network.ports}
    new = [group for group in hardware.groups if not group.owned]
    for name, asked in pinned:
        pin = PINS[name]
        for nodes in new if new or pin.scope == "purchase" else hardware.groups:
            values = list(pin.read(PinnedHardware(hardware, nodes, gbps)))
            classes = (part.class_id for value in values if (part := context.catalogue.parts.get(value)))
            if values and not any(pin.allows(asked, value) for value in values) and asked not in classes:
                text = _describe_miss(name, asked, values[0], cluster, context)
                yield context.finding(Level.WARNING, f"{PIN_RULE}/{name}", text)


def _describe_miss(name: str, asked: object, value: object, cluster: ResolvedCluster, context: Context) -> Text:
    parts = {**context.catalogue.parts, **Configuration.model_construct(clusters=(cluster.hardware,)).parts()}
    wanted = describe_pin(name, asked, parts)
    if not value:
        return Text("The design does not have what is pinned: {asked}.", asked=wanted)
    offered = describe_pin("nodes_per_site" if name == "max_nodes_per_site" else name, value, parts)
    return Text("The design does not have what is pinned: {asked}. It has: {offered}.", asked=wanted, offered=offered)
