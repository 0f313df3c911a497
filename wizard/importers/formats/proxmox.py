"""Proxmox VE: ``pvesh get /cluster/resources --output-format json``, ``qm list`` and ``pct list``."""

from __future__ import annotations

import json
from fractions import Fraction
from typing import Any

from wizard.importers.columns import Number, number_of
from wizard.importers.formats import Format, Match
from wizard.importers.listing import Machine, guests, machines, note_left_out
from wizard.importers.merging import Audit, FoundHost, Part, Reason, key
from wizard.importers.tables import Source
from wizard.importers.tools import Tool, columns_of
from wizard.model.faults import FileFault
from wizard.model.inventory import SourceFile
from wizard.model.text import Text

_NAME = "Proxmox VE"
_KINDS = {"qemu": "vm", "lxc": "container"}
_MOST_NUMBER = 1 << 60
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
    """Know the fields of the API, and the headings of the lists."""
    if '"vmid"' in source.text and '"maxmem"' in source.text:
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
    if any(one.figures.get("disk") for one in found):
        audit.add("warning", "", Text("only the first disk of each VM is stated: add the others"))
    return Part(
        file=SourceFile(name=source.name, format=_NAME),
        digest=source.digest,
        created=None,
        rows=len(found),
        unnamed=0,
        guests=tuple(guests(found, source.digest)),
        hosts=tuple(_host(row) for row in rows if row.get("type") == "node") or None,
        notes=tuple(audit.notes),
    )


def _resources(source: Source) -> list[dict[str, Any]]:
    """Return the records, which the API wraps in ``data``."""
    try:
        found = json.loads(source.text.lstrip("\ufeff"))
    except (ValueError, RecursionError) as error:
        raise FileFault(source.name, [Text("is damaged or incomplete JSON: export it again")]) from error
    listed = found.get("data") if isinstance(found, dict) else found
    return [row for row in listed if isinstance(row, dict)] if isinstance(listed, list) else []


def _machine(number: int, row: dict[str, Any]) -> Machine:
    texts = {"power": str(row.get("status", "")), "host": str(row.get("node", "")), "identity": str(row["vmid"])}
    if isinstance(busy := row.get("cpu"), float) and 0 < busy <= 1:
        texts["cpu_use"] = f"{100 * busy:.2f}"
    texts["kind"] = _KINDS.get(str(row.get("type")), "vm")
    excluded: Reason | None = "template" if row.get("template") in (1, "1", True) else None
    # “disk” is what is used, and always 0 for a VM.
    figures: dict[str, Number | None] = {
        "vcpus": _whole(row, "maxcpu") or _whole(row, "cpus"),
        "memory": _whole(row, "maxmem"),
    }
    figures |= {"disk": _whole(row, "maxdisk"), "memory_used": _whole(row, "mem")}
    return Machine(number, str(row.get("name") or row["vmid"])[:200], texts, figures, excluded, days=0)


def _host(row: dict[str, Any]) -> FoundHost:
    # “maxcpu” of a node counts threads: its cores are not known.
    return FoundHost(key("host", str(row.get("node", "")).casefold()), None, None, _whole(row, "maxmem"))


def _whole(row: dict[str, Any], name: str) -> int | None:
    value = row.get(name)
    value = number_of(value, ".") if isinstance(value, str) else value
    return int(value) if isinstance(value, int | float | Fraction) and 0 < value < _MOST_NUMBER else None


FORMAT = Format(
    name=Text("Proxmox VE"),
    endings=("json", "txt"),
    match=match,
    read=read,
    lacks=Text("the lists of Proxmox VE measure no IOPS: enter them where the storage is busy"),
)
