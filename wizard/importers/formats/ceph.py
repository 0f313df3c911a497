"""Ceph: ``ceph df``, ``ceph osd df tree``, ``ceph osd pool ls detail`` and ``ceph status``, each with ``-f json``.

These outputs list no VMs. They supplement the Proxmox VE list, which has no drives and only a guest's first disk.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from typing import Any, Literal

from wizard.importers.columns.amounts import MOST_BYTES
from wizard.importers.files.json_text import DAMAGED, json_in
from wizard.importers.files.tables import Source
from wizard.importers.formats import Format, Match
from wizard.importers.inventory.guests import plain_name
from wizard.importers.inventory.merging import Note, Part
from wizard.model.cluster import Cluster, Health, Osd, Pool
from wizard.model.faults import FileFault
from wizard.model.inventory import SourceFile
from wizard.model.project import ServerDrives
from wizard.model.text import Text
from wizard.model.units import KIB

_SIGNS = re.compile(r'"(?:total_avail_bytes|kb_avail|pg_placement_num|pgmap)"\s*:')
_NO_NUMBER = re.compile(r":\s*-?(?:nan|inf)\b")
"""The ``nan`` and ``inf`` values that some releases print for an empty OSD."""
_ERASURE = 3
_KINDS: dict[str, Literal["flash", "disk"]] = {"ssd": "flash", "nvme": "flash", "hdd": "disk"}


def match(source: Source) -> Match:
    """Recognise Ceph output by fields that only Ceph has."""
    return Match.YES if _SIGNS.search(source.text) else Match.NO


def read(source: Source) -> Part:
    """Read a cluster's stored data and drives.

    Raises
    ------
    FileFault
        If the JSON is damaged.
    """
    found = json_in(_NO_NUMBER.sub(":0", source.text), source.name)
    try:
        found = found.get("data", found) if isinstance(found, dict) else found  # the Proxmox VE API wraps the result
        said, cluster = list(_said(found)), _cluster(found)
    except (ValueError, RecursionError, LookupError, TypeError, AttributeError) as error:
        raise FileFault(source.name, [DAMAGED]) from error
    notes = tuple(Note("info", text, source.name) for text in said)
    return Part(
        SourceFile(name=source.name, format="Ceph"), source.digest, None, 0, 0, (), None, notes, cluster=cluster
    )


def _cluster(found: Any) -> Cluster:
    if isinstance(found, list):
        return Cluster(pools=tuple(map(_pool, found)))
    nodes = found.get("nodes", ())
    hosts = {
        child: _name(node["name"]).partition("~")[0]  # the shadow tree of each device class repeats the hosts
        for node in nodes
        if node["type"] == "host"
        for child in node.get("children", ())
    }
    osds = tuple(
        Osd(
            node["id"],
            hosts[node["id"]],
            ServerDrives(count=1, size=KIB * _whole(node["kb"]), kind=_KINDS.get(node.get("device_class"))),
        )
        for node in nodes
        if node["type"] == "osd" and node["id"] in hosts and _works(node)
    )
    stored = sum(_whole(pool["stats"].get("stored", 0)) for pool in found.get("pools", ()))
    raw = found.get("stats", {}).get("total_bytes", found.get("pgmap", {}).get("bytes_total"))
    return Cluster(
        osds=osds, stored=(stored,) if stored else (), raw=() if raw is None else (_whole(raw),), health=_health(found)
    )


def _pool(pool: Any) -> Pool:
    return Pool(
        _name(pool.get("pool_name", "")), pool["type"] == _ERASURE, _whole(pool["size"]), _whole(pool["min_size"])
    )


def _health(found: Any) -> tuple[Health, ...]:
    health = found.get("health", {})
    if "status" not in health or "quorum" not in found:
        return ()
    return (Health(_name(health["status"]), tuple(map(_name, health.get("checks", ()))), len(found["quorum"])),)


def _name(value: Any) -> str:
    return plain_name(str(value)[:200])


def _works(osd: Any) -> bool:
    return bool(osd["kb"] and osd.get("reweight", 1) and osd.get("status", "up") == "up")


def _said(found: Any) -> Iterator[Text]:
    if isinstance(found, list):
        yield from _pools(found)
    elif "nodes" in found:
        yield from _osds(found["nodes"])
    elif "pgmap" in found:
        yield _raw(found["pgmap"]["bytes_total"], found["pgmap"]["bytes_used"])
    else:
        stats, pools = found["stats"], [pool["stats"] for pool in found.get("pools", ())]
        yield _raw(stats["total_bytes"], stats["total_bytes"] - stats["total_avail_bytes"])
        if pools and all("stored" in pool for pool in pools):
            stored = sum(_whole(pool["stored"]) for pool in pools)
            yield Text("the pools store {stored:size} of data, excluding replicas", stored=stored)


def _osds(nodes: Any) -> Iterator[Text]:
    """Sum the OSDs by class, each once: hosts and roots repeat their sizes, and a second root their entries."""
    classes: dict[str, list[Any]] = {}
    for osd in {node["id"]: node for node in nodes if node["type"] == "osd"}.values():
        classes.setdefault(str(osd.get("device_class") or "–")[:40], []).append(osd)
    for name, osds in classes.items():
        raw = _raw(*(KIB * sum(_whole(osd[field]) for osd in osds) for field in ("kb", "kb_used")))
        yield Text("{n:OSD|OSDs} of class {name}: {raw}", n=len(osds), name=name, raw=raw)
    if idle := sum(not _works(osd) for osds in classes.values() for osd in osds):
        yield Text("OSDs that are down or out, not counted as drives: {n}", n=idle)


def _pools(pools: Any) -> Iterator[Text]:
    alike = Counter((pool.erasure, pool.size, pool.min_size) for pool in map(_pool, pools))
    for (erasure, size, least), number in alike.items():
        coded = Text("erasure-coded pools with size {size} and min_size {least}: {n}")
        text = coded if erasure else Text("replicated pools with size {size} and min_size {least}: {n}")
        yield text.filled(size=size, least=least, n=number)


def _raw(total: Any, used: Any) -> Text:
    return Text("raw capacity {total:size}, of which {used:size} in use", total=_whole(total), used=_whole(used))


def _whole(value: Any) -> int:
    if not 0 <= value <= MOST_BYTES:
        raise ValueError(value)
    return int(value)


FORMAT = Format(
    name=Text("Ceph"),
    endings=("json",),
    match=match,
    read=read,
    lacks=Text(
        "Ceph does not list VMs: they come from the Proxmox VE list. Its drives are assessed with the number of "
        "replicas the project requires"
    ),
)
