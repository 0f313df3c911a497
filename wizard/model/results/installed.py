"""The sentence on hardware that a project knows part by part, usually from an earlier sale."""

from __future__ import annotations

from collections import Counter

from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text


def describe_installed_hardware(project: Project) -> Text | None:
    """Return the nodes and backup servers of ``existing.configuration``, and the offer that sold them."""
    configuration = project.existing.configuration
    if configuration is None or not configuration.clusters:
        return None
    branches = {site.name: site.count for site in project.sites}
    # Nodes that were bought at different times are separate groups, even if they have the same size.
    counts = Counter[tuple[str | None, int, int]]()
    for cluster in configuration.clusters:
        for group in cluster.groups:
            kind = group.site or cluster.site, group.cores, group.memory_bytes
            counts[kind] += group.count * branches.get(cluster.site or "", 1)
    machines = []
    for (site, cores, memory), count in counts.items():
        nodes = Text("{n:node|nodes}, {cores:core|cores} and {memory:size} each", n=count, cores=cores, memory=memory)
        machines.append(nodes if site is None else Text("{what} at {site}", what=nodes, site=site))
    if configuration.backup is not None:
        machines.append(Text("{n:backup server|backup servers}", n=configuration.backup.server_count))
    hardware = join_texts(machines, "; ")
    if (sale := project.existing.sold_with) is None:
        return Text("Already installed: {hardware}", hardware=hardware)
    text = Text("Sold with {number}, revision {revision}: {hardware}")
    return text.filled(number=sale.number, revision=sale.revision, hardware=hardware)
