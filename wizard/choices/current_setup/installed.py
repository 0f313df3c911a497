"""The sentence on hardware that a project knows part by part, usually from an earlier sale."""

from __future__ import annotations

from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text


def describe_installed_hardware(project: Project) -> Text | None:
    """Return the nodes and backup servers of ``existing.configuration``, and the offer that sold them."""
    configuration = project.existing.configuration
    if configuration is None or not configuration.clusters:
        return None
    branches = {site.name: site.count for site in project.sites}
    machines = []
    for cluster in configuration.clusters:
        for group in cluster.groups:
            count = group.count * branches.get(cluster.site or "", 1)
            text = Text("{n:node|nodes}, {cores:core|cores} and {memory:size} each")
            nodes = text.filled(n=count, cores=group.cores, memory=group.memory_bytes)
            site = group.site or cluster.site
            machines.append(nodes if site is None else Text("{what} at {site}", what=nodes, site=site))
    if configuration.backup is not None:
        machines.append(Text("{n:backup server|backup servers}", n=configuration.backup.server_count))
    hardware = join_texts(machines, "; ")
    return Text("Already installed: {hardware}", hardware=hardware)
