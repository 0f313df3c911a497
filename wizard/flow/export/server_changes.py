"""What is different inside the servers since the last revision, in the figures that a customer knows."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.labels.part_kinds import drive_type_name
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.sales.offer import OfferChange
from wizard.model.values.money import ZERO
from wizard.model.values.scales import GIB, TB
from wizard.model.values.text import Text


def server_changes(
    sent: Configuration, offered: Configuration, before: Project, after: Project
) -> Iterator[OfferChange]:
    """Yield a row for each kind of server with other cores, memory or drives. Its items have the amounts."""
    # The main cluster stays the same one when other sites join or leave, or when its site gets a name.
    main_name = after.main_cluster if len(offered.clusters) > 1 else None
    earlier = _new_servers(sent, before, main_name)
    for title, servers in _new_servers(offered, after, main_name).items():
        if title in earlier and (differences := list(server_differences(earlier[title], servers))):
            yield OfferChange(title, join_texts(differences, "; "), ZERO)


def _new_servers(hardware: Configuration, project: Project, main_name: str | None) -> dict[Text, NodeGroup]:
    servers = {}
    main = hardware.cluster_at(project.main_cluster)
    for cluster in hardware.clusters:
        title = Text("Each new node") if any(group.owned for group in cluster.groups) else Text("Each node")
        name = main_name if cluster is main else cluster.key
        if name:
            title = Text("{role} ({cluster})", role=title, cluster=name)
        servers[title] = main_nodes(cluster)
    if hardware.backup is not None:
        servers[Text("Backup server")] = hardware.backup.servers
    return {title: group for title, group in servers.items() if not group.owned}


def server_differences(old: NodeGroup, new: NodeGroup) -> Iterator[Text]:
    """Yield how the cores, the memory and the drives of two servers differ."""
    if new.cores != old.cores:
        yield Text("{now} instead of {was:core|cores}", now=new.cores, was=old.cores)
    yield from filter(None, (describe_memory_change(old, new), describe_drive_change(old, new)))


def describe_memory_change(old: NodeGroup, new: NodeGroup) -> Text | None:
    """Return the new and the old amount of memory, if they differ."""
    if new.memory_bytes == old.memory_bytes:
        return None
    text = Text("{now:number} instead of {was:number} GiB of memory")
    return text.filled(now=new.memory_bytes // GIB, was=old.memory_bytes // GIB)


def describe_drive_change(old: NodeGroup, new: NodeGroup) -> Text | None:
    """Return the new and the old data drives, if they differ."""
    if not old.pools or not new.pools or _drives(new) == _drives(old):
        return None
    return Text("{now} instead of {was}", now=_drives(new), was=_drives(old))


def _drives(servers: NodeGroup) -> Text:
    texts = []
    for pool in servers.pools:
        for drives in pool.drives:
            text = Text("{n} × {size:number} TB {kind}")
            texts.append(
                text.filled(n=drives.count, size=Fraction(drives.part.bytes, TB), kind=drive_type_name(drives.part))
            )
    return join_texts(texts, " + ")
