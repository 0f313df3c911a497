"""What a choice changes besides its subject: the topology, the use of the customer's array, or a quoted server."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator
from typing import Literal

from wizard.model.labels.names import TOPOLOGY_LABELS, join_with_and
from wizard.model.labels.site_phrases import at_site
from wizard.model.parts.node_group import NodeGroup, is_quoted
from wizard.model.parts.topology import ClusterRole, Topology
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.design_names import cluster_headline
from wizard.model.values.text import Text

SideChange = Literal["topology", "array", "quoted-nodes", "quoted-backup"]


def side_changes(
    before: Design | None, after: Design | None, shown_roles: Container[ClusterRole] = ()
) -> dict[SideChange, Text]:
    """Return a phrase for each such difference between two designs, except for the topologies of ``shown_roles``."""
    if before is None or after is None:
        return {}
    changes: dict[SideChange, Text] = {}
    pairs = list(_same_clusters(before, after))
    unseen = [(old, new) for old, new in pairs if new.role not in shown_roles]
    if rebuilt := list(_describe_topologies(unseen, names_site=len(after.clusters) > 1)):
        changes["topology"] = join_with_and(rebuilt)
    if any(old.design.storage.existing and not new.design.storage.existing for old, new in pairs):
        changes["array"] = Text("leaves the existing storage system unused")
    elif any(new.design.storage.existing and not old.design.storage.existing for old, new in pairs):
        changes["array"] = Text("uses the existing storage system")
    nodes = [group for cluster in before.configuration.clusters for group in cluster.groups]
    if _drops_quote(nodes, after):
        changes["quoted-nodes"] = Text("drops the quoted nodes")
    backup = before.configuration.backup
    if backup is not None and _drops_quote([backup.servers], after):
        changes["quoted-backup"] = Text("drops the quoted backup server")
    return changes


def _describe_topologies(pairs: Iterable[tuple[ClusterDesign, ClusterDesign]], *, names_site: bool) -> Iterator[Text]:
    """Yield a phrase for each change of topology, with its site if it concerns only one of several."""
    sites: dict[tuple[Topology, bool], list[ClusterDesign]] = {}
    branches: dict[Text, list[ClusterDesign]] = {}
    for old, new in pairs:
        if new.topology is old.topology:
            continue
        was = cluster_headline(old.design)
        now = cluster_headline(new.design)
        if new.role == "branch" and was != now:
            # The number of nodes explains the price, which the name of a topology does not.
            branches.setdefault(Text("{now} instead of {was}", now=now, was=was), []).append(new)
        else:
            is_recabled = (old.topology, new.topology) == (Topology.HCI_CEPH_MESH, Topology.HCI_CEPH)
            sites.setdefault((new.topology, is_recabled), []).append(new)
    for (topology, is_recabled), changed in sites.items():
        site = changed[0].name if names_site and len(changed) == 1 else ""
        if is_recabled and site:
            yield Text("changes Ceph {where} from direct cables to switches", where=at_site(site))
        elif is_recabled:
            yield Text("changes Ceph from direct cables to switches")
        elif site and changed[0].role == "further":
            text = Text("changes the cluster {name} to “{topology}”")
            yield text.filled(name=site, topology=TOPOLOGY_LABELS[topology])
        elif site:
            yield Text("changes to “{topology}” {where}", topology=TOPOLOGY_LABELS[topology], where=at_site(site))
        else:
            yield Text("changes to “{topology}”", topology=TOPOLOGY_LABELS[topology])
    for hardware, clusters in branches.items():
        yield _describe_branches(hardware, clusters)


def _describe_branches(hardware: Text, clusters: list[ClusterDesign]) -> Text:
    count = sum(cluster.count for cluster in clusters)
    if count == 1:
        return Text("uses {hardware} {where}", hardware=hardware, where=at_site(clusters[0].name or ""))
    return Text("uses {hardware} at each of {n:branch|branches}", hardware=hardware, n=count)


def _same_clusters(before: Design, after: Design) -> Iterator[tuple[ClusterDesign, ClusterDesign]]:
    """Pair the clusters that stay. The main one has no key while it is the only one."""
    earlier = {"" if cluster.role == "main" else cluster.key: cluster for cluster in before.clusters}
    for cluster in after.clusters:
        key = "" if cluster.role == "main" else cluster.key
        if key in earlier:
            yield earlier[key], cluster


def _drops_quote(servers: Iterable[NodeGroup], after: Design) -> bool:
    return any(is_quoted(group) and group.chassis_id not in after.configuration.parts() for group in servers)


def describe_side_changes(
    before: Design | None,
    after: Design | None,
    *,
    shows_topology: bool = False,
    shown_roles: Container[ClusterRole] = (),
) -> Text | None:
    """Return those differences as one sentence. ``shows_topology`` says that a title or picture has that already."""
    changes = side_changes(before, after, shown_roles)
    if shows_topology:
        changes.pop("topology", None)
    return Text("This {changes}.", changes=join_with_and(list(changes.values()))) if changes else None
