"""Read host ports and drives from sheets with one row per device."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from fractions import Fraction
from typing import Final, Literal

from wizard.model.parts.servers import ServerDrives, ServerPorts
from wizard.model.values.units import GIB, MIB, ceil_div
from wizard.tables.columns.byte_sizes import MAX_BYTES
from wizard.tables.columns.cells import FieldSheet, parse_bool

PORT_COLUMNS = {
    "host": ("host", "hostname", "servername"),
    "vcenter": ("visdkuuid", "vcenteruuid", "visdkserver"),
    "device": ("networkdevice", "pnicname"),
    "speed": ("speed", "pnicspeedmbsec", "pnicspeed"),
}
DRIVE_COLUMNS = {
    "host": ("host", "hostname", "servername"),
    "name": ("diskname",),
    "model": ("diskmodel",),
    "size": ("diskcapacitymib",),
    "flash": ("ssd",),
}
MAX_THREADS = 100_000
MAX_SOCKETS = 64
_MAX_DEVICES = 100
"""The most ports or drives that a project accepts for a server; no real server has more."""
_MEMORY_SIZE_BITS = 5
"""Significant binary digits of an installed memory size. The last is worth 3 to 6 %, more than a kernel keeps."""
_MBPS_PER_GBPS = 1000
_DRIVE_KINDS: Final[Mapping[bool | None, Literal["flash", "disk"] | None]] = {True: "flash", False: "disk", None: None}
_LOCAL_DRIVE = re.compile(r"local |t10\.(nvme|ata)", re.IGNORECASE)
_NOT_A_DATA_DRIVE = re.compile(r"perc|raid|logical|virtual|boss|ns204|usb|cd-rom|sd.?card|dual sd|idsdm", re.IGNORECASE)
"""Controller volumes and boot devices, such as “PERC H730P” or “Internal Dual SD”."""


def round_up_to_gib(memory_bytes: int) -> int:
    """Round a size up to whole GiB."""
    return ceil_div(memory_bytes, GIB) * GIB


def installed_memory(reported_bytes: int) -> int:
    """Return the installed memory of a Linux host, which reports it less the part that kernel and firmware keep.

    Installed sizes are round binary numbers, so this rounds up to the next one: 251.5 GiB become 256 GiB.
    """
    step = max(GIB, 1 << max(0, reported_bytes.bit_length() - _MEMORY_SIZE_BITS))
    return ceil_div(reported_bytes, step) * step


def group_drives(drives: Iterable[ServerDrives]) -> tuple[ServerDrives, ...]:
    """Group identical drives into entries with a count, largest first."""
    counts = Counter(sorted(drives, key=lambda drive: (-drive.size, drive.kind or ""))[:_MAX_DEVICES])
    return tuple(drive.model_copy(update={"count": count}) for drive, count in counts.items())


def read_host_ports(sheet: FieldSheet) -> dict[tuple[str, str], tuple[ServerPorts, ...]]:
    """Return the ports by management server and host. A port without a link has no speed and is skipped."""
    speeds: dict[tuple[str, str], dict[str | int, Fraction]] = {}
    for row in sheet:
        vcenter = (sheet.text(row, "vcenter") or "").casefold()
        host = (sheet.text(row, "host") or "").casefold()
        device = (sheet.text(row, "device") or "").casefold()
        speed = sheet.number(row, "speed") or 0
        if _MBPS_PER_GBPS <= speed <= _MBPS_PER_GBPS * _MBPS_PER_GBPS and "usb" not in device:
            speeds.setdefault((vcenter, host), {})[device or row.number] = Fraction(speed) / _MBPS_PER_GBPS
    return {host: _group_ports(ports.values()) for host, ports in speeds.items()}


def _group_ports(speeds: Iterable[Fraction]) -> tuple[ServerPorts, ...]:
    """Return the ports of one host by speed, fastest first."""
    fastest = sorted(speeds, reverse=True)[:_MAX_DEVICES]
    return tuple(ServerPorts(count=count, gbps=gbps) for gbps, count in Counter(fastest).items())


def read_host_drives(sheet: FieldSheet) -> dict[str, tuple[ServerDrives, ...]]:
    """Return each host's local drives, identified by name because the list also includes array LUNs."""
    drives_by_host: dict[str, list[ServerDrives]] = {}
    for row in sheet:
        host = sheet.text(row, "host") or ""
        name = sheet.text(row, "name") or ""
        model = sheet.text(row, "model") or ""
        size = round((sheet.number(row, "size") or 0) * MIB)
        flash = parse_bool(sheet.cell(row, "flash"))
        if GIB <= size <= MAX_BYTES and _LOCAL_DRIVE.match(name) and not _NOT_A_DATA_DRIVE.search(f"{name} {model}"):
            drive = ServerDrives(count=1, size=size, kind=_DRIVE_KINDS[flash], nvme="nvme" in name.casefold())
            drives_by_host.setdefault(host.casefold(), []).append(drive)
    return {host: group_drives(drives) for host, drives in drives_by_host.items()}
