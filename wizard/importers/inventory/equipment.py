"""Read host ports and drives from sheets with one row per device."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from fractions import Fraction

from wizard.importers.columns.amounts import MOST_BYTES
from wizard.importers.columns.cells import Sheet, truth
from wizard.model.project import ServerDrives, ServerPorts
from wizard.model.units import GIB, MIB

PORTS = {
    "host": ("host", "hostname"),
    "vcenter": ("visdkuuid", "vcenteruuid", "visdkserver"),
    "device": ("networkdevice", "pnicname"),
    "speed": ("speed", "pnicspeedmbsec", "pnicspeed"),
}
DRIVES = {
    "host": ("host",),
    "name": ("diskname",),
    "model": ("diskmodel",),
    "size": ("diskcapacitymib",),
    "flash": ("ssd",),
}
MOST_THREADS, MOST_SOCKETS = 100_000, 64
_MOST_PARTS = 100
"""The most ports or drives that a project accepts for a server; no real server has more."""
_MBPS = 1000
_LOCAL = re.compile(r"local |t10\.(nvme|ata)", re.IGNORECASE)
_NO_DRIVE = re.compile(r"perc|raid|logical|virtual|boss|ns204|usb|cd-rom|sd.?card|dual sd|idsdm", re.IGNORECASE)
"""Controller volumes and boot devices."""


def installed(memory_bytes: int) -> int:
    """Round reported memory up to whole GiB, restoring the part that the system reserves."""
    return -(-memory_bytes // GIB) * GIB


def together(drives: Iterable[ServerDrives]) -> tuple[ServerDrives, ...]:
    """Group identical drives into entries with a count, largest first."""
    alike = Counter(sorted(drives, key=lambda one: (-one.size, one.kind or ""))[:_MOST_PARTS])
    return tuple(one.model_copy(update={"count": count}) for one, count in alike.items())


def ports_of(sheet: Sheet) -> dict[tuple[str, str], tuple[ServerPorts, ...]]:
    """Return the ports by management server and host. A port without a link has no speed and is skipped."""
    found: dict[tuple[str, str], dict[str | int, Fraction]] = {}
    for row in sheet:
        vcenter, host, device = ((sheet.text(row, one) or "").casefold() for one in ("vcenter", "host", "device"))
        speed = sheet.number(row, "speed") or 0
        if _MBPS <= speed <= _MBPS * _MBPS and "usb" not in device:
            found.setdefault((vcenter, host), {})[device or row.number] = Fraction(speed) / _MBPS
    counted = {host: Counter(sorted(ports.values(), reverse=True)[:_MOST_PARTS]) for host, ports in found.items()}
    return {
        host: tuple(ServerPorts(count=n, gbps=gbps) for gbps, n in alike.items()) for host, alike in counted.items()
    }


def drives_of(sheet: Sheet) -> dict[str, tuple[ServerDrives, ...]]:
    """Return each host's local drives, identified by name because the list also includes array LUNs."""
    found: dict[str, list[ServerDrives]] = {}
    for row in sheet:
        host, name, model = (sheet.text(row, one) or "" for one in ("host", "name", "model"))
        size, flash = round((sheet.number(row, "size") or 0) * MIB), truth(sheet.cell(row, "flash"))
        if GIB <= size <= MOST_BYTES and _LOCAL.match(name) and not _NO_DRIVE.search(f"{name} {model}"):
            drive = ServerDrives(count=1, size=size, kind=None if flash is None else "flash" if flash else "disk")
            found.setdefault(host.casefold(), []).append(drive)
    return {host: together(drives) for host, drives in found.items()}
