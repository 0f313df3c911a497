"""XenServer and XCP-ng: ``xe vm-list`` with its parameters, in bytes."""

from __future__ import annotations

from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.values.text import Text
from wizard.tables.columns.cells import parse_bool


def _drop_other_objects(sheet: MachineTable, audit: ImportAudit) -> None:
    """Leave out the hosts' control domains and the snapshots, which are listed like VMs."""
    rows = {
        machine.row
        for machine in sheet.machines
        if machine.name.startswith("Control domain on host")
        or any(parse_bool(machine.texts.get(flag, "")) for flag in ("control_domain", "snapshot"))
    }
    if rows:
        sheet.machines = [machine for machine in sheet.machines if machine.row not in rows]
        audit.add("info", sheet.name, Text("excluded: control domains and snapshots ({count})", count=len(rows)))


FORMAT = build_tool_format(
    ToolProfile(
        name="XenServer",
        signature=("name-label", "memory-static-max"),
        columns={
            "name": ("name-label",),
            "identity": ("uuid",),
            "power": ("power-state",),
            "vcpus": ("VCPUs-max", "VCPUs-number"),
            "memory": ("memory-static-max",),
            "template": ("is-a-template",),
            "control_domain": ("is-control-domain",),
            "snapshot": ("is-a-snapshot",),
        },
        units={"memory": "B"},
        other_headings=("platform", "networks"),
        postprocess=_drop_other_objects,
    ),
    missing_data=Text("xe vm-list does not list disks: enter their size"),
    extensions=("txt",),
)
