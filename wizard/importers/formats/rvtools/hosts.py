"""Read the hosts in vHost and check the guests against them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from wizard.importers.columns.cells import Number, Row, Sheet, truth
from wizard.importers.formats.rvtools.rows import Record, mib
from wizard.importers.inventory.equipment import ports_of
from wizard.importers.inventory.guests import plain_name, short_name
from wizard.importers.inventory.merging import Audit, FoundHost, key
from wizard.model.text import Text

VHOST = {
    "name": ("host", "name"),
    "vcenter": ("visdkuuid", "vcenteruuid", "visdkserver"),
    "cluster": ("cluster",),
    "sockets": ("#cpu", "numcpu", "cpusockets", "#sockets"),
    "per_socket": ("corespercpu", "corespersocket"),
    "cores": ("#cores", "numcpucores", "cores"),
    "memory": ("#memory", "memory", "memorysize", "memorymib", "memorymb"),
    "maintenance": ("inmaintenancemode",),
    "cpu": ("cpumodel",),
    "threaded": ("htactive",),
    "model": ("model",),
}
_BYTES_NOT_MIB = 1 << 27
"""A host with that many MiB would have 128 TiB of memory; some exports write bytes here."""


def read_hosts(sheet: Sheet, adapters: Sheet | None, audit: Audit) -> tuple[FoundHost, ...]:
    """Return every listed host, including those without guests or in maintenance mode."""
    hosts: list[FoundHost] = []
    ports = {key("host", *host): found for host, found in ports_of(adapters).items()} if adapters else {}
    notes: dict[str, list[int]] = {name: [] for name in _NOTES}
    for row in sheet:
        name = sheet.text(row, "name")
        if name is None:
            continue
        host = _host(sheet, row, name, notes)
        hosts.append(replace(host, ports=ports.get(host.key) or ports.get(key("host", "", name.casefold()), ())))
        if truth(sheet.cell(row, "maintenance")):
            notes["maintenance"].append(row.number)
    for what, rows in notes.items():
        if rows:
            level = "info" if what == "maintenance" else "warning"
            audit.add(level, "vHost", _NOTES[what].filled(count=len(rows)), rows)  # type: ignore[arg-type]
    return tuple(hosts)


_NOTES = {
    "maintenance": Text("hosts in maintenance mode, counted: {count}"),
    "product": Text(
        "hosts whose core count does not match the total for their sockets: {count}; the reported core count is used"
    ),
    "bytes": Text("hosts reporting memory in bytes: {count}; the values were converted"),
}


def _host(sheet: Sheet, row: Row, name: str, notes: dict[str, list[int]]) -> FoundHost:
    sockets, cores = _whole(sheet.number(row, "sockets")), _whole(sheet.number(row, "cores"))
    each = _whole(sheet.number(row, "per_socket"))
    product = sockets * each if sockets and each else None
    if cores and product and cores != product:
        notes["product"].append(row.number)
    stated = sheet.number(row, "memory")
    memory = mib(stated) or None
    if stated is not None and stated >= _BYTES_NOT_MIB:
        memory = int(stated)
        notes["bytes"].append(row.number)
    vcenter = (sheet.text(row, "vcenter") or "").casefold()
    cores = cores or product
    return FoundHost(
        key("host", vcenter, name.casefold()),
        sockets,
        cores,
        memory,
        threads=cores and _threads(cores, truth(sheet.cell(row, "threaded"))) if sheet.has("threaded") else None,
        cpu=plain_name(sheet.text(row, "cpu") or ""),
        model=plain_name(sheet.text(row, "model") or ""),
    )


def _threads(cores: int, threaded: bool | None) -> int | None:
    """Return a host's thread count: two per core if hyper-threading is active."""
    return None if threaded is None else cores * 2 if threaded else cores


def _whole(value: Number | None) -> int | None:
    """Return a positive count or None: a disconnected host reports zeros, which mean unknown."""
    return int(value) if value is not None and value.denominator == 1 and 0 < value < _BYTES_NOT_MIB else None


def note_missing_hosts(sheet: Sheet, sized: Iterable[Record], audit: Audit) -> None:
    """Report guests whose host is not listed, as the sheet may be partial. They are still counted."""
    names = {(sheet.text(row, "name") or "").casefold() for row in sheet}
    short = {short_name(name).casefold() for name in names}
    strangers = [
        record.row
        for record in sized
        if record.host and record.host.casefold() not in names and short_name(record.host).casefold() not in short
    ]
    if strangers:
        text = Text("VMs on hosts not listed in vHost, counted: {count}", count=len(strangers))
        audit.add("warning", "vInfo", text, strangers)
