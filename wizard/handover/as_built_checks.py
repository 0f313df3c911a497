"""Compare a cluster's files with a design, point by point. Missing data never counts as a match."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from fractions import Fraction

from wizard.inventory.reading.cluster import node_named_in
from wizard.inventory.reading.subscriptions import SUBSCRIPTION_LEVELS
from wizard.model.delivery.as_built import (
    HEALTH_COMMAND,
    OSDS_COMMAND,
    POOLS_COMMAND,
    RESOURCES_COMMAND,
    RESULT_LABELS,
    STATUS_COMMAND,
    ComparisonPoint,
)
from wizard.model.imported.cluster_report import Cluster, Node, Pool, Status
from wizard.model.labels.names import join_texts
from wizard.model.parts.erasure import chunks_of
from wizard.model.results.bill import NodeSet
from wizard.model.results.design import Design
from wizard.model.results.pools import Storage
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

_PLUGINS = {"zfs": "zfspool", "lvm-thin": "lvmthin", "single-disk": "zfspool", "single-lvm": "lvmthin"}
_NONE_FOUND = Text("none")


def compare_cluster(sized: Design, level: str | None, cluster: Cluster, rules: Rulebook) -> tuple[ComparisonPoint, ...]:
    """Return all comparison points, differences first; nodes with identical results share a point."""
    nodes = _sold_nodes(sized)
    points = [_compare_node_count(nodes, cluster)]
    for sold, node in _pair_nodes(nodes, cluster):
        node_points = list(_compare_node(sold, node, level, cluster, rules))
        if sold.role == "compute" and sized.storage.specified:
            node_points.append(_compare_storage(sized.storage, _storage_share(sold, nodes), node, cluster))
        points += (replace(point, nodes=(node.name,) if node.name else ()) for point in node_points)
    if any(_drive_sizes(sold, "osd") for sold in nodes):
        points += _compare_ceph_status(nodes, cluster, rules)
        points += _compare_ceph_config(sized, cluster)
    # Group by displayed text, because identical nodes differ by a few KiB.
    groups: dict[tuple[str, str], list[ComparisonPoint]] = {}
    for point in points:
        groups.setdefault((str(replace(point, nodes=()).said), point.result), []).append(point)
    merged = (
        replace(group[0], nodes=tuple(name for point in group for name in point.nodes)) for group in groups.values()
    )
    subjects = [point.subject for point in points]
    return tuple(
        sorted(merged, key=lambda point: (list(RESULT_LABELS).index(point.result), subjects.index(point.subject)))
    )


def node_for_status(status: Status, cluster: Cluster) -> str | None:
    """Return the node a status file belongs to: the only node, or the one the file is named after."""
    names = [node.name for node in cluster.nodes]
    return names[0] if len(names) == len(cluster.statuses) == 1 else node_named_in(status.file, names)


def _sold_nodes(design: Design) -> list[NodeSet]:
    """Return the node set of each cluster member. A remote tie-breaker votes as a QDevice and is not one."""
    members = ("compute",) if design.quorum.qdevice else ("compute", "tie-breaker")
    return [node_set for node_set in design.nodes if node_set.role in members for _ in range(node_set.count)]


def _drive_sizes(node: NodeSet, use: str) -> list[int]:
    return [drive.bytes for drive in node.drives if drive.use == use for _ in range(drive.count)]


def _pair_nodes(nodes: Sequence[NodeSet], cluster: Cluster) -> list[tuple[NodeSet, Node]]:
    """Pair sold with built nodes, closest match first, since an offer has no node names."""
    built = cluster.nodes or tuple(Node(name, None, None, "") for name in {osd.host for osd in cluster.osds})
    osds = Counter(osd.host for osd in cluster.osds)
    unpaired = Counter(nodes)

    def distance(pair: tuple[NodeSet, Node]) -> tuple[bool, float, str]:
        sold, node = pair
        figures = (
            (sold.memory_bytes, node.memory_bytes),
            (2 * sold.cores, node.threads),
            (len(_drive_sizes(sold, "osd")), osds[node.name]),
        )
        return not node.memory_bytes, sum(abs(a - b) / max(a, b) for a, b in figures if b), node.name

    pairs: dict[str, tuple[NodeSet, Node]] = {}
    for sold, node in sorted(((sold, node) for sold in unpaired for node in built), key=distance):
        if unpaired[sold] and node.name not in pairs:
            unpaired[sold] -= 1
            pairs[node.name] = sold, node
    ordered = [pairs[name] for name in sorted(pairs, key=lambda name: (len(name), name))]
    return ordered or [(sold, Node("", None, None, "")) for sold in unpaired]


def _build_point(subject: Text, sold: Text, command: str, observed: tuple[Text, bool] | None) -> ComparisonPoint:
    if observed is None:
        return ComparisonPoint(subject, sold, Text("shown by: {command}", command=command), "unseen")
    found, agrees = observed
    return ComparisonPoint(subject, sold, found, "agrees" if agrees else "differs")


def _plain_text(value: object) -> Text:
    return Text("{text}", text=value)


def _size_text(value: int) -> Text:
    return Text("{size:size}", size=value)


def _compare_node_count(nodes: Sequence[NodeSet], cluster: Cluster) -> ComparisonPoint:
    down = sorted(node.name for node in cluster.nodes if not node.online)
    up = len(cluster.nodes) - len(down)
    text = Text("{n}; offline: {names}", n=up, names=", ".join(down)) if down else _plain_text(up)
    observed = (text, up == len(nodes) and not down) if cluster.nodes else None
    return _build_point(Text("Nodes online"), _plain_text(len(nodes)), RESOURCES_COMMAND, observed)


def _compare_node(
    sold: NodeSet, node: Node, level: str | None, cluster: Cluster, rules: Rulebook
) -> Iterator[ComparisonPoint]:
    yield _compare_cpu(sold, node, cluster)
    minimum = sold.memory_bytes * (1 - rules("built.memory_share")) - rules("built.memory_fixed")
    memory = node.memory_bytes
    observed = (_size_text(memory), minimum <= memory <= sold.memory_bytes) if memory else None
    yield _build_point(Text("Memory"), _size_text(sold.memory_bytes), RESOURCES_COMMAND, observed)
    if level:
        actual = SUBSCRIPTION_LEVELS.get(node.level)
        found = _plain_text(actual.title()) if actual else _NONE_FOUND
        observed = (found, actual == level) if memory else None
        yield _build_point(Text("Subscription"), _plain_text(level.title()), RESOURCES_COMMAND, observed)
    sold_sizes = _drive_sizes(sold, "osd")
    if sold_sizes:
        size_by_osd = {osd.id: osd.drive.size for osd in cluster.osds if osd.host == node.name}
        sizes = sorted(size_by_osd.values())
        agrees = _osd_sizes_agree(sizes, sorted(sold_sizes), sum(_drive_sizes(sold, "special")), rules)
        observed = (_describe_drives(sizes), agrees) if cluster.osds else None
        yield _build_point(Text("OSDs up and in"), _describe_drives(sold_sizes), OSDS_COMMAND, observed)


def _osd_sizes_agree(sizes: Sequence[int], sold_sizes: Sequence[int], db_bytes: int, rules: Rulebook) -> bool:
    """Return whether a node's OSDs are as sold, both singly and in total. Both lists are sorted."""
    if len(sizes) != len(sold_sizes):
        return False
    for size, sold_size in zip(sizes, sold_sizes, strict=True):
        if not _within_tolerance(size, sold_size, db_bytes, rules):
            return False
    return _within_tolerance(sum(sizes), sum(sold_sizes), db_bytes, rules)


def _compare_cpu(sold: NodeSet, node: Node, cluster: Cluster) -> ComparisonPoint:
    def describe(sockets: int | None, cpu: str | None, cores: int) -> Text:
        model = " × ".join(str(part) for part in (sockets, cpu) if part and cpu)
        return join_texts((*([_plain_text(model)] if model else []), Text("{n:core|cores}", n=cores)))

    observed = None
    if actual := next(
        (status.server for status in cluster.statuses[::-1] if node_for_status(status, cluster) == node.name), None
    ):
        # Vendor wording varies between sources; the model number does not.
        model = re.search(r"\w*\d{3}\w*", sold.cpu_text.casefold())
        same = model is None or model[0] in re.findall(r"\w+", (actual.cpu or "").casefold())
        observed = (
            describe(actual.sockets, actual.cpu, actual.cores),
            same and actual.cores == sold.cores and sold.sockets in (0, actual.sockets),
        )
    elif node.threads and node.threads not in (sold.cores, 2 * sold.cores):
        observed = Text("{n:thread|threads}", n=node.threads), False
    return _build_point(Text("Processor"), describe(sold.sockets, sold.cpu_text, sold.cores), STATUS_COMMAND, observed)


def _within_tolerance(actual: int, sold: int, extra: int, rules: Rulebook) -> bool:
    slack = sold * rules("built.drive_share")
    return sold - slack <= actual <= sold + slack + extra


def _describe_drives(sizes: Iterable[int]) -> Text:
    counts = sorted(Counter(sizes).items())
    return join_texts(Text("{n} × {size:size}", n=n, size=size) for size, n in counts) if counts else _NONE_FOUND


def _storage_share(node: NodeSet, nodes: Sequence[NodeSet]) -> Fraction:
    """Return a node's share of the drives for VM data."""

    def raw_bytes(node_set: NodeSet) -> int:
        return sum(groups.groups * groups.width * groups.bytes for groups in node_set.drive_groups)

    return Fraction(raw_bytes(node), sum(map(raw_bytes, nodes)) or 1)


def _compare_storage(storage: Storage, share: Fraction, node: Node, cluster: Cluster) -> ComparisonPoint:
    """Check that a node sees the promised capacity: all shared storage, or its share of the local pools."""
    plugin = "rbd" if storage.is_ceph else _PLUGINS.get(storage.kind)
    local = storage.kind in _PLUGINS
    required = int(storage.usable_bytes * storage.copies * share) if local else storage.usable_bytes
    stores = sorted(
        (store for store in cluster.stores if store.node == node.name and store.size), key=lambda store: -store.size
    )
    matching = [store for store in stores if (store.plugin == plugin if plugin else store.shared)]
    # Entries on the same pool or volume report the same free space; volume groups are always distinct.
    matching = list(
        {store.name if "lvm" in store.plugin else store.size - store.used: store for store in matching}.values()
    )
    matching = matching[: len(storage.pools) or 1] if plugin else matching
    texts = [
        Text("{name} ({plugin}): {size:size}", name=store.name, plugin=store.plugin, size=store.size)
        for store in matching or stores
    ]
    observed = (join_texts(texts) if texts else _NONE_FOUND, sum(store.size for store in matching) >= required)
    sold = Text("{kind}, at least {size:size}", kind=plugin or Text("shared storage"), size=required)
    return _build_point(
        Text("VM storage"), sold, RESOURCES_COMMAND, observed if cluster.stores and node.memory_bytes else None
    )


def _compare_ceph_status(nodes: Sequence[NodeSet], cluster: Cluster, rules: Rulebook) -> Iterator[ComparisonPoint]:
    raw = sum(sum(_drive_sizes(node, "osd")) for node in nodes)
    db_bytes = sum(sum(_drive_sizes(node, "special")) for node in nodes)
    observed = None
    if cluster.raw or cluster.osds:
        size_by_osd = {osd.id: osd.drive.size for osd in cluster.osds}
        actual = cluster.raw[-1] if cluster.raw else sum(size_by_osd.values())
        observed = (_size_text(actual), _within_tolerance(actual, raw, db_bytes, rules))
    yield _build_point(Text("Ceph raw capacity"), _size_text(raw), HEALTH_COMMAND, observed)
    observed = None
    if cluster.health:
        health = cluster.health[0]
        found = ", ".join((health.status, *health.checks))
        observed = (_plain_text(found), health.status == "HEALTH_OK")
    yield _build_point(Text("Ceph health"), _plain_text("HEALTH_OK"), HEALTH_COMMAND, observed)


def _compare_ceph_config(design: Design, cluster: Cluster) -> Iterator[ComparisonPoint]:
    monitors = design.quorum.monitors
    storage = design.storage
    observed = next(((_plain_text(health.monitors), health.monitors == monitors) for health in cluster.health), None)
    yield _build_point(Text("Monitors in quorum"), _plain_text(monitors), HEALTH_COMMAND, observed)
    copies = Text("size {size}, min_size {least}")
    sold = copies.filled(size=storage.copies, least=storage.min_size)
    pools = [pool for pool in cluster.pools if pool.has_data]
    if profile := storage.erasure_profile:
        coded = [pool for pool in pools if pool.erasure]
        pools = [pool for pool in pools if not pool.erasure]
        yield from _compare_erasure_pools(profile, coded, cluster)
    for pool in pools:
        actual = Text("erasure coding") if pool.erasure else copies.filled(size=pool.size, least=pool.min_size)
        yield _build_point(Text("Pool {name}", name=pool.name), sold, POOLS_COMMAND, (actual, actual == sold))
    if len(pools) < (len(storage.pools) or 1):
        subject = Text("Additional VM pool") if pools else Text("VM pool")
        yield _build_point(subject, sold, POOLS_COMMAND, (_NONE_FOUND, False) if cluster.pools else None)


def _compare_erasure_pools(profile: str, pools: Sequence[Pool], cluster: Cluster) -> Iterator[ComparisonPoint]:
    chunks = chunks_of(profile)
    text = Text("erasure coding with size {size}, min_size {least}")
    sold = text.filled(size=chunks.total, least=chunks.min_size)
    for pool in pools:
        actual = text.filled(size=pool.size, least=pool.min_size)
        yield _build_point(Text("Pool {name}", name=pool.name), sold, POOLS_COMMAND, (actual, actual == sold))
    if not pools:
        missing = (_NONE_FOUND, False) if cluster.pools else None
        yield _build_point(Text("Erasure-coded pool"), sold, POOLS_COMMAND, missing)
