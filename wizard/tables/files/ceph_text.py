"""Read the printed tables of ``ceph osd df tree`` and ``ceph df`` in the form of their JSON output."""

from __future__ import annotations

import re
from typing import Any, Final

from wizard.model.values.units import GIB, KIB, MIB, TIB

_SIZE: Final = r"([\d.]+) ?([KMGTP]i)?B"
_HOST: Final = re.compile(r"^ *-\d+ .* host (\S+) *$")
"""Such as ``-3  13.97  -  14 TiB  …  host pve1``."""
_OSD: Final = re.compile(rf"^ *(\d+) +([a-z]\S*)? *([\d.]+) +([\d.]+) +{_SIZE} +{_SIZE} .* (\w+) +osd\.\d+ *$")
"""Such as ``0  nvme  3.49309  1.00000  3.5 TiB  2.2 TiB  …  up  osd.0``: class, weights, size, use and status."""
_POOL: Final = re.compile(rf"^\S+ +\d+ +\d+ +{_SIZE} ")
"""Such as ``ceph-vm  2  512  8.7 TiB  …``: id, placement groups and stored data."""
_UNITS: Final = {None: 1, "Ki": KIB, "Mi": MIB, "Gi": GIB, "Ti": TIB, "Pi": KIB * TIB}
_MAX_ROUNDING: Final = 0.05
"""Ceph prints a size with two or three digits."""


def parse_osd_tree(text: str) -> list[dict[str, Any]]:
    """Return the hosts and OSDs as ``nodes``."""
    nodes: list[dict[str, Any]] = []
    children: list[int] = []
    for line in text.splitlines():
        if host := _HOST.match(line):
            children = []
            nodes.append({"type": "host", "name": host[1], "children": children})
        elif osd := _OSD.match(line):
            children.append(int(osd[1]))
            nodes.append(_osd_record(osd))
    return nodes


def _osd_record(osd: re.Match[str]) -> dict[str, Any]:
    size = _size_bytes(osd[5], osd[6])
    # The CRUSH weight is the size in TiB with more digits, unless someone has changed it.
    weight = float(osd[3]) * TIB
    if abs(weight - size) <= _MAX_ROUNDING * size:
        size = round(weight)
    return {
        "type": "osd",
        "id": int(osd[1]),
        "device_class": osd[2],
        "reweight": float(osd[4]),
        "kb": size // KIB,
        "kb_used": _size_bytes(osd[7], osd[8]) // KIB,
        "status": osd[9],
    }


def parse_pool_usage(text: str) -> list[dict[str, Any]]:
    """Return the data that each pool stores as ``pools``."""
    matches = map(_POOL.match, text.partition("POOLS")[2].splitlines())
    return [{"stats": {"stored": _size_bytes(pool[1], pool[2])}} for pool in matches if pool]


def _size_bytes(number: str, unit: str | None) -> int:
    return round(float(number) * _UNITS[unit])
