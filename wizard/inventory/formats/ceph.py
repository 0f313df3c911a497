"""Ceph: ``ceph df``, ``ceph osd df tree``, ``ceph osd pool ls detail`` and ``ceph status``, each with ``-f json``.

These outputs list no VMs. They supplement the Proxmox VE list, which has no drives and only a guest's first disk.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from typing import Any, Literal

from wizard.inventory.reading.format_declaration import FormatMatch, InventoryFormat
from wizard.inventory.reading.guests import sanitise_name
from wizard.inventory.reading.merging import AuditNote, InventoryPart
from wizard.model.imported.cluster_report import Cluster, Health, Osd, Pool
from wizard.model.imported.inventory import SourceFile
from wizard.model.parts.servers import ServerDrives
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.model.values.units import KIB
from wizard.tables.columns.byte_sizes import MAX_BYTES
from wizard.tables.files.ceph_text import parse_osd_tree, parse_pool_usage
from wizard.tables.files.json_text import DAMAGED_JSON, extract_json
from wizard.tables.files.proxmox_text import REPORT_MARKER
from wizard.tables.files.tables import ImportSource

_SIGNATURE = re.compile(r'"(?:total_avail_bytes|kb_avail|pg_placement_num|pgmap)"\s*:')
"""A key of Ceph's JSON output, such as ``"total_avail_bytes":``."""
_NON_FINITE = re.compile(r":\s*-?(?:nan|inf)\b")
"""The ``nan`` and ``inf`` values that some releases print for an empty OSD."""
_ERASURE_POOL_TYPE = 3
_DRIVE_KINDS: dict[str, Literal["flash", "disk"]] = {"ssd": "flash", "nvme": "flash", "hdd": "disk"}


def match_source(source: ImportSource) -> FormatMatch:
    """Recognise Ceph output by fields that only Ceph has."""
    return FormatMatch.YES if _SIGNATURE.search(source.text) and REPORT_MARKER not in source.text else FormatMatch.NO


def read_source(source: ImportSource) -> InventoryPart:
    """Read a cluster's stored data and drives.

    Raises
    ------
    FileFault
        If the JSON is damaged.
    """
    data = extract_json(_NON_FINITE.sub(":0", source.text), source.name)
    try:
        data = data.get("data", data) if isinstance(data, dict) else data  # the Proxmox VE API wraps the result
        summaries = list(_summarise_output(data))
        cluster = _parse_cluster(data)
    except (ValueError, RecursionError, LookupError, TypeError, AttributeError) as error:
        raise FileFault(source.name, [DAMAGED_JSON]) from error
    notes = tuple(AuditNote("info", text, source.name) for text in summaries)
    file = SourceFile(name=source.name, format="Ceph")
    return InventoryPart(file, source.digest, None, 0, 0, (), None, notes, cluster=cluster, has_summary=bool(notes))


def _parse_cluster(data: Any) -> Cluster:
    if isinstance(data, list):
        return Cluster(pools=tuple(map(_parse_pool, data)))
    nodes = data.get("nodes", ())
    hosts = {
        child: _clean_name(node["name"]).partition("~")[0]  # the shadow tree of each device class repeats the hosts
        for node in nodes
        if node["type"] == "host"
        for child in node.get("children", ())
    }
    osds = tuple(
        Osd(
            node["id"],
            hosts[node["id"]],
            _parse_drive(node),
        )
        for node in nodes
        if node["type"] == "osd" and node["id"] in hosts and _is_up_and_in(node)
    )
    stored = sum(_bounded_int(pool["stats"].get("stored", 0)) for pool in data.get("pools", ()))
    raw = data.get("stats", {}).get("total_bytes", data.get("pgmap", {}).get("bytes_total"))
    return Cluster(
        osds=osds,
        stored=(stored,) if stored else (),
        raw=() if raw is None else (_bounded_int(raw),),
        health=_parse_health(data),
    )


def _parse_drive(osd: Any) -> ServerDrives:
    device_class = osd.get("device_class")
    size = KIB * _bounded_int(osd["kb"])
    return ServerDrives(count=1, size=size, kind=_DRIVE_KINDS.get(device_class), nvme=device_class == "nvme")


def read_printed_tables(osd_tree: str, usage: str) -> tuple[Cluster, list[Text]]:
    """Return the drives and data in the text of ``ceph osd df tree`` and ``ceph df``; nothing if it is damaged."""
    try:
        nodes = parse_osd_tree(osd_tree)
        return _parse_cluster({"nodes": nodes, "pools": parse_pool_usage(usage)}), list(_summarise_osds(nodes))
    except ValueError, OverflowError:
        return Cluster(), []


def _parse_pool(pool: Any) -> Pool:
    return Pool(
        _clean_name(pool.get("pool_name", "")),
        pool["type"] == _ERASURE_POOL_TYPE,
        _bounded_int(pool["size"]),
        _bounded_int(pool["min_size"]),
    )


def _parse_health(data: Any) -> tuple[Health, ...]:
    health = data.get("health", {})
    if "status" not in health or "quorum" not in data:
        return ()
    return (
        Health(_clean_name(health["status"]), tuple(map(_clean_name, health.get("checks", ()))), len(data["quorum"])),
    )


def _clean_name(value: Any) -> str:
    return sanitise_name(str(value)[:200])


def _is_up_and_in(osd: Any) -> bool:
    return bool(osd["kb"] and osd.get("reweight", 1) and osd.get("status", "up") == "up")


def _summarise_output(data: Any) -> Iterator[Text]:
    if isinstance(data, list):
        yield from _summarise_pools(data)
    elif "nodes" in data:
        yield from _summarise_osds(data["nodes"])
    elif "pgmap" in data:
        yield _describe_raw_capacity(data["pgmap"]["bytes_total"], data["pgmap"]["bytes_used"])
    else:
        stats = data["stats"]
        pools = [pool["stats"] for pool in data.get("pools", ())]
        yield _describe_raw_capacity(stats["total_bytes"], stats["total_bytes"] - stats["total_avail_bytes"])
        if pools and all("stored" in pool for pool in pools):
            stored = sum(_bounded_int(pool["stored"]) for pool in pools)
            yield Text("the pools store {stored:size} of data, excluding replicas", stored=stored)


def _summarise_osds(nodes: Any) -> Iterator[Text]:
    """Sum the OSDs by class, each once: hosts and roots repeat their sizes, and a second root their entries."""
    classes: dict[str, list[Any]] = {}
    for osd in {node["id"]: node for node in nodes if node["type"] == "osd"}.values():
        classes.setdefault(str(osd.get("device_class") or "–")[:40], []).append(osd)
    for name, osds in classes.items():
        raw = _describe_raw_capacity(
            *(KIB * sum(_bounded_int(osd[field]) for osd in osds) for field in ("kb", "kb_used"))
        )
        yield Text("{n:OSD|OSDs} of class {name}: {raw}", n=len(osds), name=name, raw=raw)
    if idle := sum(not _is_up_and_in(osd) for osds in classes.values() for osd in osds):
        yield Text("OSDs that are down or out, not counted as drives: {n}", n=idle)


def _summarise_pools(pools: Any) -> Iterator[Text]:
    counts = Counter((pool.erasure, pool.size, pool.min_size) for pool in map(_parse_pool, pools))
    for (erasure, size, min_size), count in counts.items():
        erasure_text = Text("erasure-coded pools with size {size} and min_size {least}: {n}")
        text = erasure_text if erasure else Text("replicated pools with size {size} and min_size {least}: {n}")
        yield text.filled(size=size, least=min_size, n=count)


def _describe_raw_capacity(total: Any, used: Any) -> Text:
    return Text(
        "raw capacity {total:size}, of which {used:size} in use", total=_bounded_int(total), used=_bounded_int(used)
    )


def _bounded_int(value: Any) -> int:
    if not 0 <= value <= MAX_BYTES:
        raise ValueError(value)
    return int(value)


FORMAT = InventoryFormat(
    name=Text("Ceph"),
    extensions=("json",),
    match=match_source,
    read=read_source,
    missing_data=Text(
        "Ceph does not list VMs: they come from the Proxmox VE list. Its drives are assessed with the number of "
        "replicas the project requires"
    ),
)
