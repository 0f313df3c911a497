"""Proxmox VE: ``/cluster/resources``, ``/nodes`` and ``/nodes/NAME/status`` as JSON, ``qm list`` and ``pct list``."""

from __future__ import annotations

import re
from fractions import Fraction
from typing import Any

from wizard.importers.columns.amounts import MOST_BYTES
from wizard.importers.columns.cells import Number, number_of
from wizard.importers.files.json_text import json_in
from wizard.importers.files.tables import Source
from wizard.importers.formats import Format, Match
from wizard.importers.inventory.equipment import MOST_SOCKETS, MOST_THREADS, installed
from wizard.importers.inventory.guests import Machine, guests, machines, note_left_out, plain_name
from wizard.importers.inventory.known_exports import Tool, columns_of
from wizard.importers.inventory.merging import Audit, FoundHost, Part, Reason, key
from wizard.model.cluster import Cluster, Node, Status, Store
from wizard.model.inventory import SourceFile
from wizard.model.project import Server
from wizard.model.text import Text
from wizard.model.units import GIB

_NAME = "Proxmox VE"
_KINDS = {"qemu": "vm", "lxc": "container"}
_TYPES = {*_KINDS, "", "node", "storage", "pool", "sdn", "network"}
_SIGNS = (("vmid", "maxmem"), ("node", "maxcpu"), ("node", "plugintype"), ("cpuinfo", "sockets"))
_OF_GUESTS = {"images", "rootdir"}
_LIST = Tool(
    name=_NAME,
    signs=("VMID", "Name", "Status"),
    columns={
        "name": ("Name",),
        "identity": ("VMID",),
        "power": ("Status",),
        "memory": ("MEM",),
        "disk": ("BOOTDISK",),
    },
    units={"memory": "MB", "disk": "GB"},
)


def match(source: Source) -> Match:
    """Recognise the fields of the API or the headings of the command-line lists."""
    if any(all(f'"{sign}"' in source.text for sign in signs) for signs in _SIGNS):
        return Match.YES
    return Match.YES if _LIST.main(source) else Match.NO


def read(source: Source) -> Part:
    """Return the guests and nodes of a cluster.

    Raises
    ------
    FileFault
        If the JSON is damaged.
    """
    audit = Audit(source.name)
    table = _LIST.main(source)
    rows = _resources(source) if table is None else []
    if table is None:
        found = [_machine(number, row) for number, row in enumerate(rows, 1) if row.get("vmid") is not None]
    else:
        found = machines(columns_of(table, _LIST), audit).machines
    note_left_out(((one.row, one.excluded) for one in found), "", audit)
    _note_types(rows, audit)
    if any(one.figures.get("disk") for one in found):
        audit.add("warning", "", Text("only the first disk of each VM is listed: add the others"))
    cluster = _cluster(rows, source.name)
    return Part(
        file=SourceFile(name=source.name, format=_NAME),
        digest=source.digest,
        created=None,
        rows=len(found),
        unnamed=0,
        guests=tuple(guests(found, source.digest)),
        hosts=tuple(map(_host, cluster.nodes)) or None,
        cluster=cluster,
        notes=tuple(audit.notes),
    )


def _resources(source: Source) -> list[dict[str, Any]]:
    """Return the resource records, unwrapping the API's ``data`` envelope."""
    found = json_in(source.text, source.name)
    listed = found.get("data", found) if isinstance(found, dict) else found
    return [row for row in (listed if isinstance(listed, list) else [listed]) if isinstance(row, dict)]


def _note_types(rows: list[dict[str, Any]], audit: Audit) -> None:
    unknown = [(number, row) for number, row in enumerate(rows, 1) if _text(row, "type") not in _TYPES]
    for guest, words in (
        (False, Text("skipped because the type “{name}” is unknown")),
        (True, Text("counted as VMs, although the type “{name}” is unknown")),
    ):
        if types := {number: _text(row, "type") for number, row in unknown if (row.get("vmid") is not None) == guest}:
            audit.add("warning", "", words.filled(name=", ".join(sorted(set(types.values())))[:200]), types)


def _machine(number: int, row: dict[str, Any]) -> Machine:
    texts = {"power": str(row.get("status", "")), "host": str(row.get("node", "")), "identity": str(row["vmid"])}
    if isinstance(busy := row.get("cpu"), float) and 0 < busy <= 1:
        texts["cpu_use"] = f"{100 * busy:.2f}"
    texts["kind"] = _KINDS.get(str(row.get("type")), "vm")
    excluded: Reason | None = "template" if row.get("template") in (1, "1", True) else None
    # “disk” is the used space and is always 0 for a VM.
    figures: dict[str, Number | None] = {
        "vcpus": _whole(row, "maxcpu") or _whole(row, "cpus"),
        "memory": _whole(row, "maxmem"),
    }
    figures |= {"disk": _whole(row, "maxdisk"), "memory_used": _whole(row, "mem")}
    return Machine(number, str(row.get("name") or row["vmid"])[:200], texts, figures, excluded, days=0)


def _host(node: Node) -> FoundHost:
    # A node's “maxcpu” counts threads, so its core count is unknown.
    return FoundHost(key("host", node.name.casefold()), None, None, node.memory_bytes)


def _cluster(rows: list[dict[str, Any]], file: str) -> Cluster:
    nodes = (row for row in rows if row.get("type", "node") == "node" and "node" in row and "vmid" not in row)
    return Cluster(
        nodes=tuple(map(_node, nodes)),
        statuses=tuple(filter(None, (_status(row, file) for row in rows))),
        stores=tuple(filter(None, (_store(row) for row in rows if row.get("type") == "storage"))),
    )


def _node(row: dict[str, Any]) -> Node:
    sizes = _whole(row, "maxcpu", MOST_THREADS), _whole(row, "maxmem")
    return Node(_text(row, "node"), *sizes, _text(row, "level"), online=row.get("status", "online") == "online")


def _status(row: dict[str, Any], file: str) -> Status | None:
    cpu, memory = row.get("cpuinfo"), row.get("memory")
    if not isinstance(cpu, dict) or not isinstance(memory, dict):
        return None
    # “cores” is the total over all sockets.
    cores, total = _whole(cpu, "cores", MOST_THREADS), _whole(memory, "total")
    if not cores or not total:
        return None
    server = Server(
        count=1,
        cpu=_text(cpu, "model") or None,
        sockets=_whole(cpu, "sockets", MOST_SOCKETS),
        cores=cores,
        threads=_whole(cpu, "cpus", MOST_THREADS),
        memory=installed(total),
    )
    version = re.search(r"\d+(\.\d+)*", _text(row, "pveversion"))
    return Status(file, server, tuple(map(int, version[0].split("."))) if version else ())


def _store(row: dict[str, Any]) -> Store | None:
    content, plugin = set(_text(row, "content").split(",")), _text(row, "plugintype")
    # An iSCSI target stores no guests itself, but identifies the backing of a shared volume group.
    if not content & _OF_GUESTS and plugin != "iscsi":
        return None
    size, used = _whole(row, "maxdisk") or 0, _whole(row, "disk") or 0
    size = size if size >= GIB else 0  # anything smaller cannot hold a guest
    return Store(
        _text(row, "storage"),
        _text(row, "node"),
        plugin,
        bool(_whole(row, "shared")),
        size,
        used,
        content <= _OF_GUESTS,
    )


def _text(row: dict[str, Any], name: str) -> str:
    return plain_name(str(row.get(name) or "")[:200])


def _whole(row: dict[str, Any], name: str, most: int = MOST_BYTES) -> int | None:
    value = row.get(name)
    value = number_of(value, ".") if isinstance(value, str) else value
    return int(value) if isinstance(value, int | float | Fraction) and 1 <= value <= most else None


FORMAT = Format(
    name=Text("Proxmox VE"),
    endings=("json", "txt"),
    match=match,
    read=read,
    lacks=Text("Proxmox VE lists have no measured IOPS: enter them for I/O-intensive VMs"),
)
