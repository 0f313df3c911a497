"""Read files, and summarise the result."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from wizard.inventory.read_inventory import import_files
from wizard.model.imported.inventory import Inventory
from wizard.model.values.units import GIB

TOTALS = (2, 8, 36, 600)
"""The VMs, vCPUs, and GiB of memory and disk of ``VMS``, and of most other lists here."""
Files = str | Mapping[str, str]


def write_files(folder: Path, files: Files) -> list[Path]:
    """Write text files; those of one folder are read like the sheets of a workbook, but much faster."""
    named = {"list.txt": files} if isinstance(files, str) else files
    for name, text in named.items():
        (folder / name).write_text(text, encoding="utf-8")
    return [folder / name for name in named]


def read(folder: Path, files: Files, overrides: Mapping[str, str] | None = None) -> Inventory:
    return import_files(write_files(folder, files), overrides=overrides)


def totals(inventory: Inventory | None) -> tuple[int, int, float, float]:
    assert inventory is not None
    disks = sum(guest.disk_bytes or 0 for guest in inventory.guests)
    return inventory.totals.guests, inventory.totals.vcpus or 0, (inventory.totals.memory_bytes or 0) / GIB, disks / GIB


def notes(inventory: Inventory, level: str) -> str:
    return "\n".join(entry.text for entry in inventory.audit if entry.level == level)
