"""Proxmox VE: ``/cluster/resources``, ``/nodes``, ``/nodes/NAME/status``, ``qm list``, ``pct list``, ``pvereport``."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from fractions import Fraction
from typing import Any

from wizard.inventory.formats.ceph import read_printed_tables
from wizard.inventory.reading.equipment import MAX_SOCKETS, MAX_THREADS, installed_memory
from wizard.inventory.reading.format_declaration import FormatMatch, InventoryFormat
from wizard.inventory.reading.guest_building import expand_to_guests
from wizard.inventory.reading.guests import (
    MachineRow,
    MachineTable,
    note_excluded_rows,
    note_unknown_power_states,
    sanitise_name,
)
from wizard.inventory.reading.hosts import ImportedHost
from wizard.inventory.reading.known_exports import ToolProfile, find_layout, has_headings, read_export
from wizard.inventory.reading.merging import (
    AuditNote,
    ExclusionReason,
    ImportAudit,
    InventoryPart,
    hashed_key,
)
from wizard.inventory.reading.subscriptions import read_subscription
from wizard.inventory.reading.utilisation import SNAPSHOT
from wizard.model.imported.cluster_report import Cluster, Node, Status, Store
from wizard.model.imported.inventory import SourceFile
from wizard.model.parts.servers import Server
from wizard.model.values.faults import FileFault
from wizard.model.values.name_lists import join_first
from wizard.model.values.numerals import parse_quantities
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.tables.columns.byte_sizes import MAX_BYTES, SizeParser
from wizard.tables.columns.headings import split_unit
from wizard.tables.columns.numbers import Number, parse_cell_number
from wizard.tables.files.json_text import extract_json
from wizard.tables.files.proxmox_guests import parse_guests
from wizard.tables.files.proxmox_text import REPORT_MARKER, NodeReport, parse_report
from wizard.tables.files.tables import ImportSource, RawTable, build_table

_NAME = "Proxmox VE"
_GUEST_KINDS = {"qemu": "vm", "lxc": "container"}
_RESOURCE_TYPES = {*_GUEST_KINDS, "", "node", "storage", "pool", "sdn", "network"}
_SIGNATURES = (("vmid", "maxmem"), ("node", "maxcpu"), ("node", "plugintype"), ("cpuinfo", "sockets"))
_GUEST_CONTENT_TYPES = {"images", "rootdir"}
_WINDOWS_TYPES = {
    "win7": "Windows 7 / Server 2008 R2",
    "win8": "Windows 8 / Server 2012",
    "win10": "Windows 10 / Server 2016 / 2019",
    "win11": "Windows 11 / Server 2022 / 2025",
}
"""The values of ``ostype`` that stand for both a desktop and a server edition."""


def _read_cpu_load(sheet: MachineTable, audit: ImportAudit) -> None:
    """Read the column “cpu”, which is a percentage in a printed table and a fraction in an exported one."""
    records = _table_records(sheet.columns.table)
    for machine in sheet.machines:
        load = str(records[machine.row].get("cpu", ""))
        if numbers := parse_quantities(load, "%"):
            is_percent = load.endswith("%")
            machine.cpu_percent = _cpu_percent(numbers[-1] / 100 if is_percent else numbers[-1] or None)


def _cpu_percent(share: object) -> Fraction | None:
    return Fraction(round(10_000 * share), 100) if isinstance(share, float | Fraction) and 0 <= share <= 1 else None


def _name_windows_types(sheet: MachineTable, audit: ImportAudit) -> None:
    """Spell out the Windows types that may be servers, so that the import asks about their licences."""
    machines = [machine for machine in sheet.machines if machine.texts.get("os") in _WINDOWS_TYPES]
    for machine in machines:
        machine.texts["os"] = _WINDOWS_TYPES[machine.texts["os"]]
    if names := [machine.name for machine in machines if machine.excluded is None]:
        text = Text(
            "Proxmox VE does not tell Windows desktops from servers, so these VMs count as Windows Server ({names}): "
            "remove that software from any desktops",
            names=join_first(names),
        )
        audit.add("warning", "", text)


_CLI_LIST = ToolProfile(
    name=_NAME,
    signature=("VMID", "Name", "Status"),
    columns={
        "name": ("Name",),
        "identity": ("VMID",),
        "power": ("Status",),
        "memory": ("MEM",),
        "disk": ("BOOTDISK",),
        "kind": ("Type",),
    },
    units={"memory": "MB", "disk": "GB"},
    is_scripted=True,
    postprocess=_name_windows_types,
)
_RESOURCE_TABLE = ToolProfile(
    name=_NAME,
    signature=("vmid", "maxmem"),
    columns={
        "name": ("name",),
        "identity": ("vmid",),
        "power": ("status",),
        "vcpus": ("maxcpu", "cpus"),
        "memory": ("maxmem",),
        "memory_used": ("mem",),
        "disk": ("maxdisk",),
        "host": ("node",),
        "kind": ("type",),
    },
    units={"memory": "B", "memory_used": "B", "disk": "B"},
    other_headings=("cpu", "disk"),
    is_snapshot=True,
    postprocess=_read_cpu_load,
)
_FIRST_DISK_HEADINGS = ("bootdisk", "maxdisk")
_FIRST_DISK_NOTE = Text("only the first disk of each VM is listed: add the others")


def match_source(source: ImportSource) -> FormatMatch:
    """Recognise the fields of the API or the headings of the command-line lists."""
    if REPORT_MARKER in source.text or any(
        all(f'"{field}"' in source.text for field in signature) for signature in _SIGNATURES
    ):
        return FormatMatch.YES
    return FormatMatch.YES if _find_profile(source) else FormatMatch.NO


def _find_profile(source: ImportSource) -> ToolProfile | None:
    return find_layout((_RESOURCE_TABLE, _CLI_LIST), source)


def read_source(source: ImportSource) -> InventoryPart:
    """Return the guests and nodes of a cluster.

    Raises
    ------
    FileFault
        If the JSON is damaged.
    """
    if REPORT_MARKER in source.text:
        return _read_report(source)
    if profile := _find_profile(source):
        return _read_tables(profile, source)
    audit = ImportAudit(source.name)
    rows = _parse_resources(source)
    guest_rows = [_parse_machine(number, row) for number, row in enumerate(rows, 1) if row.get("vmid") is not None]
    note_excluded_rows(((machine.row, machine.excluded) for machine in guest_rows), "", audit)
    note_unknown_power_states(((machine.row, machine.texts["power"]) for machine in guest_rows), "", audit)
    _note_unknown_types(rows, audit)
    if any(machine.amounts.get("disk") for machine in guest_rows):
        audit.add("warning", "", _FIRST_DISK_NOTE)
    cluster = _parse_cluster(rows, source.name)
    if not guest_rows and cluster == Cluster():
        reason = Text(
            "none of its entries is a VM, a node or a storage of Proxmox VE: import the output of “{command}”",
            command="pvesh get /cluster/resources --output-format json",
        )
        raise FileFault(source.name, [reason])
    return InventoryPart(
        file=SourceFile(name=source.name, format=_NAME),
        digest=source.digest,
        created=None,
        rows=len(guest_rows),
        unnamed=0,
        guests=tuple(expand_to_guests(guest_rows, source.digest)),
        hosts=tuple(map(_node_to_host, cluster.nodes)) or None,
        cluster=cluster,
        notes=tuple(audit.notes),
    )


def _read_tables(profile: ToolProfile, source: ImportSource) -> InventoryPart:
    """Read printed or exported tables; in one of resources, the rows without a VMID are nodes and storages."""
    tables = dict(source.tables)
    others = []
    for key, table in source.tables.items():
        if profile is _RESOURCE_TABLE and has_headings(table, profile.signature):
            records = _table_records(table)
            others += [_with_byte_sizes(record) for record in records.values() if "vmid" not in record]
            tables[key] = replace(table, rows=tuple(row for row in table.rows if "vmid" in records[row[0]]))
    part = read_export(profile, replace(source, tables=tables))
    disks = (column for table in part.tables for column in table.columns if column.field == "disk")
    if [split_unit(column.heading).stem in _FIRST_DISK_HEADINGS for column in disks][-1:] == [True]:
        part = replace(part, notes=(*part.notes, AuditNote("warning", _FIRST_DISK_NOTE, source.name)))
    cluster = _parse_cluster(others, source.name)
    return replace(part, hosts=tuple(map(_node_to_host, cluster.nodes)) or part.hosts, cluster=cluster)


def _read_report(source: ImportSource) -> InventoryPart:
    """Read a ``pvereport``: the guests of one node, its processor, all nodes' threads and memory, and Ceph."""
    report = parse_report(source.text)
    guests = parse_guests(source.text)
    table = build_table(source.name, enumerate(guests.rows, 1))
    if not table.rows and "\n# qm list" not in source.text:
        raise FileFault(source.name, [Text("the report ends before its list of VMs: save all output of pvereport")])
    part = _read_tables(_CLI_LIST, replace(source, tables={source.name.casefold(): table}))
    cluster = replace(_parse_cluster([*report.nodes, _report_status(report)], report.node), reported=(report.node,))
    if (subscription := read_subscription(report.node, report.subscription)) is not None:
        cluster = replace(cluster, subscriptions=(subscription,))
    ceph, summaries = read_printed_tables(report.osd_tree, report.ceph_usage)
    notes = [AuditNote("warning", text, source.name) for text in (*guests.notes, *_describe_report_faults(report))]
    notes += (AuditNote("info", text, source.name) for text in summaries)
    if not cluster.nodes:
        text = Text("the report lists no nodes; it has only the VMs of {names}", names=report.node or "–")
        notes.append(AuditNote("warning", text, source.name))
    elif not ceph.osds:
        notes.append(AuditNote("info", Text("storage other than Ceph is not read: enter the drives"), source.name))
    hosts = tuple(map(_node_to_host, cluster.nodes)) or None
    return replace(part, hosts=hosts, cluster=cluster + ceph, notes=(*part.notes, *notes))


def _describe_report_faults(report: NodeReport) -> Iterator[Text]:
    for command in report.failed_commands:
        yield Text("“{command}” failed, so its data is missing or incomplete: create the report again", command=command)
    threads = _int_field(report.cpu, "CPU(s)")
    listed = next((_int_field(node, "maxcpu") for node in report.nodes if node.get("node") == report.node), None)
    if threads and listed and threads != listed:
        yield Text(
            "the threads of {node} differ between “lscpu” ({threads}) and the cluster’s list of nodes ({listed}): "
            "check its processors",
            node=report.node,
            threads=threads,
            listed=listed,
        )


def _report_status(report: NodeReport) -> dict[str, Any]:
    """Return the report's own node in the form of ``/nodes/NAME/status``."""
    sockets = _int_field(report.cpu, "Socket(s)") or 0
    cores_per_socket = _int_field(report.cpu, "Core(s) per socket") or 0
    memory = next((node.get("maxmem") for node in report.nodes if node.get("node") == report.node), None)
    return {
        "cpuinfo": {
            "model": report.cpu.get("Model name"),
            "cpus": report.cpu.get("CPU(s)"),
            "sockets": sockets,
            "cores": sockets * cores_per_socket,
        },
        "memory": {"total": memory},
        "pveversion": report.packages.get("pve-manager"),
    }


def _table_records(table: RawTable) -> dict[int, dict[str, Any]]:
    """Return the filled cells of each row by heading, by row number."""
    keys = [split_unit(heading).stem for heading in table.header]
    return {
        number: {key: cell for key, cell in zip(keys, cells, strict=False) if cell != ""}
        for number, cells in table.rows
    }


def _with_byte_sizes(record: dict[str, Any]) -> dict[str, Any]:
    sizes = {key: record[key] for key in ("maxmem", "maxdisk", "disk") if key in record}
    return record | {key: SizeParser([cell], "B").parse_bytes(cell) for key, cell in sizes.items()}


def _parse_resources(source: ImportSource) -> list[dict[str, Any]]:
    """Return the resource records, unwrapping the API's ``data`` envelope."""
    data = extract_json(source.text, source.name)
    records = data.get("data", data) if isinstance(data, dict) else data
    if not isinstance(records, list):
        records = [records]
    return [record for record in records if isinstance(record, dict)]


def _note_unknown_types(rows: list[dict[str, Any]], audit: ImportAudit) -> None:
    unknown = [(number, row) for number, row in enumerate(rows, 1) if _text_field(row, "type") not in _RESOURCE_TYPES]
    for is_guest, message in (
        (False, Text("skipped because the type “{type}” is unknown")),
        (True, Text("counted as VMs, although the type “{type}” is unknown")),
    ):
        if types := {
            number: _text_field(row, "type") for number, row in unknown if (row.get("vmid") is not None) == is_guest
        }:
            audit.add("warning", "", message.filled(type=", ".join(sorted(set(types.values())))[:200]), types)


def _parse_machine(number: int, row: dict[str, Any]) -> MachineRow:
    texts = {"power": str(row.get("status", "")), "host": str(row.get("node", "")), "identity": str(row["vmid"])}
    texts["kind"] = _GUEST_KINDS.get(str(row.get("type")), "vm")
    excluded: ExclusionReason | None = "template" if row.get("template") in (1, "1", True) else None
    # “disk” is the used space and is always 0 for a VM.
    figures: dict[str, Number | None] = {
        "vcpus": _int_field(row, "maxcpu") or _int_field(row, "cpus"),
        "memory": _int_field(row, "maxmem"),
    }
    figures |= {"disk": _int_field(row, "maxdisk"), "memory_used": _int_field(row, "mem")}
    return MachineRow(
        number,
        str(row.get("name") or row["vmid"])[:200],
        texts,
        figures,
        excluded,
        cpu_percent=_cpu_percent(row.get("cpu") or None),
        measurement=SNAPSHOT,
    )


def _node_to_host(node: Node) -> ImportedHost:
    # A node's “maxcpu” counts threads, so its core count is unknown.
    return ImportedHost(hashed_key("host", node.name.casefold()), None, None, node.memory_bytes)


def _parse_cluster(rows: list[dict[str, Any]], file: str) -> Cluster:
    nodes = (row for row in rows if row.get("type", "node") == "node" and "node" in row and "vmid" not in row)
    return Cluster(
        nodes=tuple(map(_parse_node, nodes)),
        statuses=tuple(filter(None, (_parse_status(row, file) for row in rows))),
        stores=tuple(filter(None, (_parse_storage(row) for row in rows if row.get("type") == "storage"))),
    )


def _parse_node(row: dict[str, Any]) -> Node:
    sizes = _int_field(row, "maxcpu", MAX_THREADS), _int_field(row, "maxmem")
    return Node(
        _text_field(row, "node"), *sizes, _text_field(row, "level"), online=row.get("status", "online") == "online"
    )


def _parse_status(row: dict[str, Any], file: str) -> Status | None:
    cpu = row.get("cpuinfo")
    memory = row.get("memory")
    if not isinstance(cpu, dict) or not isinstance(memory, dict):
        return None
    # “cores” is the total over all sockets.
    cores = _int_field(cpu, "cores", MAX_THREADS)
    total = _int_field(memory, "total")
    if not cores or not total:
        return None
    server = Server(
        count=1,
        cpu=_text_field(cpu, "model") or None,
        sockets=_int_field(cpu, "sockets", MAX_SOCKETS),
        cores=cores,
        threads=_int_field(cpu, "cpus", MAX_THREADS),
        memory=installed_memory(total),
    )
    version = re.search(r"\d+(\.\d+)*", _text_field(row, "pveversion"))
    return Status(file, server, tuple(map(int, version[0].split("."))) if version else ())


def _parse_storage(row: dict[str, Any]) -> Store | None:
    content = set(_text_field(row, "content").split(","))
    plugin = _text_field(row, "plugintype")
    # An iSCSI target stores no guests itself, but identifies the backing of a shared volume group.
    if not content & _GUEST_CONTENT_TYPES and plugin != "iscsi":
        return None
    size = _int_field(row, "maxdisk") or 0
    used = _int_field(row, "disk") or 0
    size = size if size >= GIB else 0  # anything smaller cannot hold a guest
    return Store(
        _text_field(row, "storage"),
        _text_field(row, "node"),
        plugin,
        bool(_int_field(row, "shared")),
        size,
        used,
        content <= _GUEST_CONTENT_TYPES,
    )


def _text_field(row: dict[str, Any], name: str) -> str:
    return sanitise_name(str(row.get(name) or "")[:200])


def _int_field(row: dict[str, Any], name: str, maximum: int = MAX_BYTES) -> int | None:
    value = row.get(name)
    value = parse_cell_number(value, ".") if isinstance(value, str) else value
    return int(value) if isinstance(value, int | float | Fraction) and 1 <= value <= maximum else None


FORMAT = InventoryFormat(
    name=Text("Proxmox VE"),
    extensions=("json", "txt"),
    match=match_source,
    read=read_source,
)
