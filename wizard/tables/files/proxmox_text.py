"""Convert Proxmox VE shell output to one table: several ``qm list`` and ``pct list``, or a ``pvereport``."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Final, NamedTuple

from wizard.tables.files.record_text import Row, records_to_rows

REPORT_MARKER: Final = "==== general system info ===="
_GUEST_LIST: Final = re.compile(
    r"^ *VMID +(?:NAME +STATUS +MEM|Status +Lock +Name)[^\n]*(?:\n *\d+ [^\n]*)*", re.MULTILINE
)
"""The heading “VMID NAME STATUS MEM(MB)” of a VM list or “VMID Status Lock Name” of containers, with its rows."""
_CONFIG: Final = re.compile(
    r"^[^\n]{0,80}(?:cat /etc/pve/\S*?(?:qemu-server|lxc)/|(?:qm|pct) config )(\d+)[^\n]*\n"
    r"((?:(?:#(?! cat )|\w+:)[^\n]*\n?)*)",
    re.MULTILINE,
)
"""A command and the current configuration that it prints; snapshots follow after a blank line.

For example, the line ``# qm config 100`` and then lines such as ``cores: 4``.
"""
_SETTING: Final = re.compile(r"^(\w+): *(.*)$", re.MULTILINE)
_DISK_KEY: Final = re.compile(r"(?:scsi|sata|ide|virtio|mp)\d+|rootfs")
"""The key of a disk in a guest's configuration, such as “scsi0”, “mp1” or “rootfs”."""
_DISK_SIZE: Final = re.compile(r"\bsize=([\d.]+)([KMGT]?)")
_BRIDGE: Final = re.compile(r"\bbridge=([^,]+)")
_VLAN_TAG: Final = re.compile(r"\btag=(\d+)")
_HOST_NAME: Final = re.compile(r"^# hostname\n([^\s.]+)", re.MULTILINE)
_NODE_LIST: Final = "pvesh get /cluster/resources --type node"
_YAML_ITEM: Final = re.compile(r"^- ", re.MULTILINE)
_PROPERTY: Final = re.compile(r"^ *([^:\n]+): *(.*)$", re.MULTILINE)
_FIRST_DISK = "BOOTDISK(GB)"
_ALL_DISKS = "Disks Total (GB)"
_Record = dict[str, str]


class NodeReport(NamedTuple):
    """What a ``pvereport`` says about hardware. It has every node of the cluster, but only its own in detail."""

    node: str
    nodes: list[_Record]
    cpu: _Record
    """The output of ``lscpu``."""
    packages: _Record
    """The versions of the installed packages."""
    osd_tree: str
    ceph_usage: str
    """The output of ``ceph osd df tree`` and ``ceph df``; empty without Ceph."""
    subscription: _Record
    """The output of ``pvesubscription get``, whose secrets were taken out when the file was read."""


def parse_report(text: str) -> NodeReport:
    """Return the hardware sections of a ``pvereport``."""
    text = _plain_lines(text)
    host = _HOST_NAME.search(text)
    node_items = _YAML_ITEM.split(_command_output(text, _NODE_LIST))[1:]
    return NodeReport(
        node=host[1] if host else "",
        nodes=[_parse_properties(item) for item in node_items],
        cpu=_parse_properties(_command_output(text, "lscpu")),
        packages=_parse_properties(_command_output(text, "pveversion")),
        osd_tree=_command_output(text, "ceph osd df tree"),
        ceph_usage=_command_output(text, "ceph df"),
        subscription=_parse_properties(_command_output(text, "pvesubscription get")),
    )


def _plain_lines(text: str) -> str:
    """Return the text without the blanks that a copy from a terminal or a web page adds."""
    return "".join(f"{line.rstrip()}\n" for line in text.replace("\N{NO-BREAK SPACE}", " ").splitlines())


def _command_output(text: str, command: str) -> str:
    """Return the lines between a command and the next command or section."""
    output = text.partition(f"\n# {command}")[2].partition("\n")[2]
    return output.partition("\n# ")[0].partition("\n==== ")[0]


def _parse_properties(text: str) -> _Record:
    return {key: value.strip().strip("'\"") for key, value in reversed(_PROPERTY.findall(text))}


def parse_guest_lists(text: str, parse_table: Callable[[str], list[Row]]) -> list[Row]:
    """Return one table of all guests, or an empty list if the text has no more than a single plain list."""
    if "VMID" not in text:
        return []
    text = _plain_lines(text)
    lists = _GUEST_LIST.findall(text)
    configs = _CONFIG.findall(text)
    if not lists or (len(lists) == 1 and not configs and REPORT_MARKER not in text):
        return []
    guests = [record for listed in lists for record in _parse_list(parse_table(listed))]
    settings = {vmid: _parse_config(dict(_SETTING.findall(body))) for vmid, body in configs}
    host = _HOST_NAME.search(text)
    for guest in guests:
        guest |= settings.get(guest["VMID"], {}) | ({"Node": host[1]} if host else {})
    rows = records_to_rows(guests)
    if rows and all(guest["VMID"] in settings for guest in guests):
        rows[0] = [_ALL_DISKS if heading == _FIRST_DISK else heading for heading in rows[0]]
    return rows


def _parse_list(rows: Sequence[Row]) -> Iterator[_Record]:
    header = [str(cell).upper() for cell in rows[0]] if rows else []
    for cells in rows[1:]:
        record = {
            heading: str(cell) for heading, cell in zip(header, cells, strict=False) if heading not in ("PID", "LOCK")
        }
        yield {"VMID": "", **record, "Type": "lxc" if "LOCK" in header else "qemu"}


def _parse_config(settings: _Record) -> _Record:
    sizes = (
        _DISK_SIZE.search(value)
        for key, value in settings.items()
        if _DISK_KEY.fullmatch(key) and "media=cdrom" not in value
    )
    is_container = "rootfs" in settings
    # A container without a number of cores may use all of its node's.
    cores = (
        "" if is_container and "cores" not in settings else f"{settings.get('sockets', 1)} x {settings.get('cores', 1)}"
    )
    record = {
        "vCPUs": settings.get("vcpus", cores),
        "MEM(MB)": settings.get("memory", "512").removeprefix("current="),
        _FIRST_DISK: " + ".join(f"{size[1]} {size[2]}B" for size in sizes if size),
        "OS": settings.get("ostype", ""),
        "Firmware": "" if is_container else settings.get("bios", "seabios"),
        "Networks": ", ".join(_network_name(value) for key, value in settings.items() if re.fullmatch(r"net\d+", key)),
        "Template": settings.get("template", ""),
    }
    return {heading: value for heading, value in record.items() if value}


def _network_name(setting: str) -> str:
    return ".".join(match[1] for pattern in (_BRIDGE, _VLAN_TAG) if (match := pattern.search(setting)))
