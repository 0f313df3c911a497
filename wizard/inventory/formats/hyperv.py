"""Hyper-V: ``Get-VM`` written by ``Export-Csv``, in bytes."""

from __future__ import annotations

from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.values.text import Text
from wizard.model.values.units import TIB
from wizard.tables.columns.cells import parse_bool

_NUMBERED_STATES = {"2": "running", "3": "off", "6": "saved", "9": "paused"}
"""The power states as ``ConvertTo-Json`` writes them."""


def _adjust_rows(sheet: MachineTable, audit: ImportAudit) -> None:
    for machine in sheet.machines:
        if state := _NUMBERED_STATES.get(machine.texts.get("power", "")):
            machine.texts["power"] = state
    _apply_dynamic_memory(sheet, audit)
    if not any(machine.amounts.get("disk") for machine in sheet.machines):
        audit.add("info", "", Text("Get-VM does not list disks: enter their size"))


def _apply_dynamic_memory(sheet: MachineTable, audit: ImportAudit) -> None:
    """Size a guest with dynamic memory at its maximum if one is configured, else at what it has been assigned."""
    if sheet.columns.is_mapped_by_user("memory"):
        return
    unlimited = []
    for machine in sheet.machines:
        startup = machine.amounts.get("memory") or 0
        assigned = machine.amounts.get("assigned_memory") or 0
        maximum = machine.amounts.get("most_memory") or 0
        is_dynamic = parse_bool(machine.texts.get("dynamic", ""))
        if is_dynamic and 0 < maximum < TIB:  # 1 TiB is the unchanged default
            machine.amounts["memory"] = maximum
        elif (is_dynamic and maximum) or assigned > startup > 0:
            machine.amounts["memory"] = max(startup, assigned) or None
            unlimited.append(machine.row)
    if unlimited:
        text = Text(
            "VMs with dynamic memory and no limit: {count}; sized on their startup or assigned memory, whichever is "
            "larger",
            count=len(unlimited),
        )
        audit.add("warning", "", text, unlimited)


FORMAT = build_tool_format(
    ToolProfile(
        name="Hyper-V",
        hypervisor="hyper-v",
        signature=("MemoryStartup",),
        columns={
            "name": ("VMName", "Name"),
            "identity": ("VMId", "Id"),
            "power": ("State",),
            "vcpus": ("ProcessorCount",),
            "memory": ("MemoryStartup",),
            "most_memory": ("MemoryMaximum",),
            "assigned_memory": ("MemoryAssigned",),
            "dynamic": ("DynamicMemoryEnabled",),
            "host": ("ComputerName", "Host Name"),
        },
        units={"memory": "B", "most_memory": "B", "assigned_memory": "B", "disk": "B", "used": "B"},
        is_scripted=True,
        extra_sheets=(
            (("VMName", "VhdType", "Size"), {"name": ("VMName",), "disk": ("Size",), "used": ("FileSize",)}),
        ),
        other_headings=(
            "SizeOfSystemFiles",
            "LowMemoryMappedIoSpace",
            "HighMemoryMappedIoSpace",
            "NumaNodesCount",
            "NumaSocketCount",
        ),
        postprocess=_adjust_rows,
    ),
    extensions=("csv",),
)
