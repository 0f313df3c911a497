"""Rename the sites and servers that a configuration refers to."""

from __future__ import annotations

from collections.abc import Callable

from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.servers import Placed, Server

Renamer = Callable[[str, str], str]
"""Returns the replacement for a name; the first argument is the kind of object named."""


def rename_server(server: Server, rename: Renamer) -> Server:
    """Return a server with its name and its site renamed."""
    return server.model_copy(update={"name": rename("server", server.name), **renamed_place(server, rename)})


def renamed_place(item: Placed, rename: Renamer) -> dict[str, str | None]:
    """Return the renamed ``site`` and ``cluster`` of servers, storage or VMs."""
    return {
        "site": item.site and rename("site", item.site),
        "cluster": item.cluster and rename("cluster", item.cluster),
    }


def rename_configuration(configuration: Configuration, rename: Renamer) -> Configuration:
    def renamed(group: NodeGroup) -> NodeGroup:
        server = group.server and rename_server(group.server, rename)
        return group.changed(site=group.site and rename("site", group.site), server=server)

    clusters = tuple(
        cluster.changed(
            site=None if cluster.site is None else rename("site", cluster.site),
            name=cluster.name and rename("cluster", cluster.name),
            groups=tuple(map(renamed, cluster.groups)),
            tie_breaker=cluster.tie_breaker and renamed(cluster.tie_breaker),
        )
        for cluster in configuration.clusters
    )
    if (backup := configuration.backup) is not None:
        offsite = backup.offsite and backup.offsite.changed(servers=renamed(backup.offsite.servers))
        backup = backup.changed(servers=renamed(backup.servers), offsite=offsite)
    return configuration.changed(clusters=clusters, backup=backup)
