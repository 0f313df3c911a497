"""Compare a cluster's files with a design, point by point. Missing data never counts as a match."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from wizard.importers.inventory.cluster import LEVELS, named_in
from wizard.model.as_built import HEALTH, OSDS, POOLS, RESOURCES, RESULTS, STATUS, Point
from wizard.model.assessment import Design, NodeSet, Storage
from wizard.model.cluster import Cluster, Node, Status
from wizard.model.existing import Extension
from wizard.model.names import joined
from wizard.model.project import Server
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text

_PLUGINS = {"zfs": "zfspool", "lvm-thin": "lvmthin", "single-disk": "zfspool"}
_NONE = Text("none found")


@dataclass(frozen=True, slots=True)
class _Sold:
    """One sold node; ``db_bytes`` is the flash capacity that Ceph adds to the size of its OSDs."""

    cpu: str
    sockets: int | None
    cores: int
    memory: int
    osds: tuple[int, ...]
    databases: int = 0
    guests: bool = True


def points(sized: Design | Extension, level: str | None, cluster: Cluster, rules: Rulebook) -> tuple[Point, ...]:
    """Return all comparison points, differences first; nodes with identical results share a point."""
    nodes = _nodes(sized)
    found = [_count(nodes, cluster)]
    for one, node in _paired(nodes, cluster):
        own = list(_of_node(one, node, level, cluster, rules))
        if isinstance(sized, Design) and one.guests:
            own.append(_store(sized.storage, len(nodes), node, cluster))
        found += (replace(point, nodes=(node.name,) if node.name else ()) for point in own)
    if any(one.osds for one in nodes):
        found += _ceph(nodes, cluster, rules)
        found += _ceph_design(sized, cluster) if isinstance(sized, Design) else ()
    # Group by displayed text, because identical nodes differ by a few KiB.
    alike: dict[tuple[str, str], list[Point]] = {}
    for point in found:
        alike.setdefault((str(replace(point, nodes=()).said), point.result), []).append(point)
    merged = (replace(same[0], nodes=tuple(name for one in same for name in one.nodes)) for same in alike.values())
    subjects = [one.subject for one in found]
    return tuple(sorted(merged, key=lambda one: (list(RESULTS).index(one.result), subjects.index(one.subject))))


def whose(status: Status, cluster: Cluster) -> str | None:
    """Return the node a status file belongs to: the only node, or the one the file is named after."""
    names = [one.name for one in cluster.nodes]
    return names[0] if len(names) == len(cluster.statuses) == 1 else named_in(status.file, names)


def _nodes(sized: Design | Extension) -> list[_Sold]:
    if isinstance(sized, Extension):
        ceph = "ceph" in (sized.topology or "")
        return [_kept(one, ceph=ceph) for one in (*sized.kept, *sized.added) for _ in range(one.count)]
    # A remote tie-breaker votes as a QDevice and does not appear in the node list.
    members = ("compute",) if sized.quorum.qdevice else ("compute", "tie-breaker")
    return [_new(one) for one in sized.nodes if one.role in members for _ in range(one.count)]


def _kept(server: Server, *, ceph: bool) -> _Sold:
    osds = tuple(one.size for one in server.drives if ceph for _ in range(one.count))
    return _Sold(server.cpu or "", server.sockets, server.cores, server.memory, osds)


def _new(nodes: NodeSet) -> _Sold:
    osds = tuple(one.bytes for one in nodes.drives if one.use == "osd" for _ in range(one.count))
    flash = sum(one.count * one.bytes for one in nodes.drives if one.use == "special")
    return _Sold(nodes.cpu_text, nodes.sockets, nodes.cores, nodes.memory_bytes, osds, flash, nodes.role == "compute")


def _paired(nodes: Sequence[_Sold], cluster: Cluster) -> list[tuple[_Sold, Node]]:
    """Pair sold with built nodes, closest match first, since an offer has no node names."""
    built = cluster.nodes or tuple(Node(name, None, None, "") for name in {one.host for one in cluster.osds})
    osds, left = Counter(one.host for one in cluster.osds), Counter(nodes)

    def distance(pair: tuple[_Sold, Node]) -> tuple[bool, float, str]:
        one, node = pair
        figures = (one.memory, node.memory_bytes), (2 * one.cores, node.threads), (len(one.osds), osds[node.name])
        return not node.memory_bytes, sum(abs(a - b) / max(a, b) for a, b in figures if b), node.name

    pairs: dict[str, tuple[_Sold, Node]] = {}
    for one, node in sorted(((one, node) for one in left for node in built), key=distance):
        if left[one] and node.name not in pairs:
            left[one] -= 1
            pairs[node.name] = one, node
    ordered = [pairs[name] for name in sorted(pairs, key=lambda name: (len(name), name))]
    return ordered or [(one, Node("", None, None, "")) for one in left]


def _point(subject: Text, sold: Text, command: str, seen: tuple[Text, bool] | None) -> Point:
    if seen is None:
        return Point(subject, sold, Text("shown by: {command}", command=command), "unseen")
    return Point(subject, sold, seen[0], "agrees" if seen[1] else "differs")


def _plain(value: object) -> Text:
    return Text("{text}", text=value)


def _size(value: int) -> Text:
    return Text("{size:size}", size=value)


def _count(nodes: Sequence[_Sold], cluster: Cluster) -> Point:
    down = sorted(one.name for one in cluster.nodes if not one.online)
    up = len(cluster.nodes) - len(down)
    words = Text("{n}; offline: {names}", n=up, names=", ".join(down)) if down else _plain(up)
    seen = (words, up == len(nodes) and not down) if cluster.nodes else None
    return _point(Text("Nodes online"), _plain(len(nodes)), RESOURCES, seen)


def _of_node(one: _Sold, node: Node, level: str | None, cluster: Cluster, rules: Rulebook) -> Iterator[Point]:
    yield _processor(one, node, cluster)
    least = one.memory * (1 - rules("built.memory_share")) - rules("built.memory_fixed")
    memory = node.memory_bytes
    seen = (_size(memory), least <= memory <= one.memory) if memory else None
    yield _point(Text("Memory"), _size(one.memory), RESOURCES, seen)
    if level:
        has = LEVELS.get(node.level)
        seen = (_plain(has.title()) if has else _NONE, has == level) if memory else None
        yield _point(Text("Subscription"), _plain(level.title()), RESOURCES, seen)
    if one.osds:
        sizes = sorted({osd.id: osd.drive.size for osd in cluster.osds if osd.host == node.name}.values())
        same = len(sizes) == len(one.osds) and all(
            _near(found, size, one.databases, rules)
            for found, size in (*zip(sizes, sorted(one.osds), strict=True), (sum(sizes), sum(one.osds)))
        )
        yield _point(Text("OSDs up and in"), _drives(one.osds), OSDS, (_drives(sizes), same) if cluster.osds else None)


def _processor(one: _Sold, node: Node, cluster: Cluster) -> Point:
    def said(of: _Sold | Server) -> Text:
        model = " × ".join(str(part) for part in (of.sockets, of.cpu) if part and of.cpu)
        return joined((*([_plain(model)] if model else []), Text("{n:core|cores}", n=of.cores)))

    seen = None
    if has := next((each.server for each in cluster.statuses[::-1] if whose(each, cluster) == node.name), None):
        # Vendor wording varies between sources; the model number does not.
        model = re.search(r"\w*\d{3}\w*", one.cpu.casefold())
        same = model is None or model[0] in re.findall(r"\w+", (has.cpu or "").casefold())
        seen = said(has), same and has.cores == one.cores and one.sockets in (None, has.sockets)
    elif node.threads and node.threads not in (one.cores, 2 * one.cores):
        seen = Text("{n:thread|threads}", n=node.threads), False
    return _point(Text("Processor"), said(one), STATUS, seen)


def _near(found: int, sold: int, more: int, rules: Rulebook) -> bool:
    slack = sold * rules("built.drive_share")
    return sold - slack <= found <= sold + slack + more


def _drives(sizes: Iterable[int]) -> Text:
    alike = sorted(Counter(sizes).items())
    return joined(Text("{n} × {size:size}", n=n, size=size) for size, n in alike) if alike else _NONE


def _store(storage: Storage, nodes: int, node: Node, cluster: Cluster) -> Point:
    """Check that a node sees the promised capacity: all shared storage, or its share of the local pools."""
    plugin = "rbd" if storage.kind.startswith("ceph") else _PLUGINS.get(storage.kind)
    local = storage.kind in _PLUGINS
    wanted = storage.usable_bytes * storage.copies // nodes if local else storage.usable_bytes
    stores = sorted((one for one in cluster.stores if one.node == node.name and one.size), key=lambda one: -one.size)
    fitting = [one for one in stores if (one.plugin == plugin if plugin else one.shared)]
    # Entries on the same pool or volume report the same free space; volume groups are always distinct.
    fitting = list({one.name if "lvm" in one.plugin else one.size - one.used: one for one in fitting}.values())
    fitting = fitting[: len(storage.pools) or 1] if plugin else fitting
    words = [
        Text("{name} ({plugin}): {size:size}", name=one.name, plugin=one.plugin, size=one.size)
        for one in fitting or stores
    ]
    seen = (joined(words) if words else _NONE, sum(one.size for one in fitting) >= wanted)
    sold = Text("{kind}, at least {size:size}", kind=plugin or Text("shared storage"), size=wanted)
    return _point(Text("VM storage"), sold, RESOURCES, seen if cluster.stores and node.memory_bytes else None)


def _ceph(nodes: Sequence[_Sold], cluster: Cluster, rules: Rulebook) -> Iterator[Point]:
    raw, more = sum(sum(one.osds) for one in nodes), sum(one.databases for one in nodes)
    found = cluster.raw[-1] if cluster.raw else sum({one.id: one.drive.size for one in cluster.osds}.values())
    seen = (_size(found), _near(found, raw, more, rules)) if cluster.raw or cluster.osds else None
    yield _point(Text("Ceph raw capacity"), _size(raw), HEALTH, seen)
    seen = next(
        ((_plain(", ".join((one.status, *one.checks))), one.status == "HEALTH_OK") for one in cluster.health), None
    )
    yield _point(Text("Ceph health"), _plain("HEALTH_OK"), HEALTH, seen)


def _ceph_design(design: Design, cluster: Cluster) -> Iterator[Point]:
    monitors, storage = design.quorum.monitors, design.storage
    seen = next(((_plain(one.monitors), one.monitors == monitors) for one in cluster.health), None)
    yield _point(Text("Monitors in quorum"), _plain(monitors), HEALTH, seen)
    copies = Text("size {size}, min_size {least}")
    sold = copies.filled(size=storage.copies, least=storage.min_size)
    pools = [one for one in cluster.pools if one.has_data]
    for pool in pools:
        found = Text("erasure coding") if pool.erasure else copies.filled(size=pool.size, least=pool.min_size)
        yield _point(Text("Pool {name}", name=pool.name), sold, POOLS, (found, found == sold))
    if len(pools) < (len(storage.pools) or 1):
        subject = Text("Additional VM pool") if pools else Text("VM pool")
        yield _point(subject, sold, POOLS, (_NONE, False) if cluster.pools else None)
