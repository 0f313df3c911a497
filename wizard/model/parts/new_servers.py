"""The servers that a configuration buys, and who makes them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Literal, NamedTuple

from wizard.model.parts.catalogue import Platform
from wizard.model.parts.configuration import ClusterConfiguration, Configuration
from wizard.model.parts.node_group import NodeGroup


class NewServers(NamedTuple):
    """Equal servers that are bought."""

    role: Literal["compute", "tie-breaker", "backup"]
    cluster: ClusterConfiguration | None
    """None for backup servers."""
    quantity: int
    model: Platform


def new_servers(hardware: Configuration) -> Iterator[NewServers]:
    """Yield the new nodes, witness servers and backup servers. A QDevice or storage system is not a server."""
    for cluster in hardware.clusters:
        for group in cluster.groups:
            if (model := _bought_model(group)) is not None:
                yield NewServers("compute", cluster, group.count, model)
        if cluster.tie_breaker is not None and (model := _bought_model(cluster.tie_breaker)) is not None:
            yield NewServers("tie-breaker", cluster, 1, model)
    if hardware.backup is None:
        return
    for build in hardware.backup.builds:
        if (model := _bought_model(build.servers)) is not None:
            yield NewServers("backup", None, build.count, model)


def _bought_model(servers: NodeGroup) -> Platform | None:
    if servers.owned or servers.chassis is None or servers.chassis.owned:
        return None
    return servers.chassis.part
