"""Build RVTools exports in memory."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from wizard.inventory.formats import rvtools
from wizard.inventory.reading import merging
from wizard.model.imported.inventory import Inventory
from wizard.tables.files.tables import ImportSource, build_table

Rows = list[dict[str, Any]]
GUEST = {
    "VM": "plain",
    "Powerstate": "poweredOn",
    "Template": False,
    "CPUs": 2,
    "Memory": 4096,
    "Provisioned MiB": 51200,
    "In Use MiB": 20480,
}
DISK = {"VM": "plain", "Capacity MiB": 20480, "Path": "[one] plain.vmdk", "Sharing mode": "sharingNone"}
HOST = {"Host": "esx1", "# CPU": 2, "Cores per CPU": 16, "# Cores": 32, "# Memory": 262144}


def build_sheet(name: str, rows: Rows) -> Any:
    header = list(dict.fromkeys(heading for row in rows for heading in row))
    return build_table(name, enumerate([header, *([row.get(heading, "") for heading in header] for row in rows)], 1))


def build_export(
    digest: str = "one", created: str = "", baseline: Mapping[str, Any] = GUEST, **sheets: Rows
) -> merging.InventoryPart:
    """Read an export with the given rows after the baseline rows; other sheets have only their baseline row."""
    rows = {"vinfo": [{**GUEST, **baseline}], "vdisk": [DISK], "vhost": [HOST]}
    for name, extra_rows in sheets.items():
        rows[name] = [*rows.get(name, []), *extra_rows]
    if created:
        rows["vmetadata"] = [{"xlsx creation datetime": created}]
    return rvtools.read_source(
        ImportSource(digest, {name: build_sheet(name, lines) for name, lines in rows.items()}, (), digest)
    )


def merge_exports(*parts: merging.InventoryPart) -> Inventory:
    return merging.merge_parts(parts or [build_export()])
