"""Hyper-V: ``Get-VM`` written by ``Export-Csv``, in bytes."""

from __future__ import annotations

from wizard.importers.columns.cells import parse_bool
from wizard.importers.files.tables import ImportSource
from wizard.importers.inventory.guests import MachineRow
from wizard.importers.inventory.known_exports import ToolProfile, build_tool_format
from wizard.importers.inventory.merging import ImportAudit
from wizard.model.text import Text
from wizard.model.units import TIB


def _apply_dynamic_memory(machines: list[MachineRow], source: ImportSource, audit: ImportAudit) -> None:
    """Size a guest with dynamic memory at its maximum, if one is configured."""
    unset = []
    for machine in machines:
        maximum = machine.amounts.get("most_memory")
        if not maximum or not parse_bool(machine.texts.get("dynamic", "")):
            continue
        if maximum >= TIB:  # the unchanged default
            unset.append(machine.row)
        else:
            machine.amounts["memory"] = maximum
    if unset:
        text = Text("VMs with dynamic memory and no limit: {count}; sized on their startup memory", count=len(unset))
        audit.add("warning", "", text, unset)


FORMAT = build_tool_format(
    ToolProfile(
        name="Hyper-V",
        hypervisor="hyper-v",
        signature=("ProcessorCount", "MemoryStartup"),
        columns={
            "name": ("VMName", "Name"),
            "identity": ("VMId", "Id"),
            "power": ("State",),
            "vcpus": ("ProcessorCount",),
            "memory": ("MemoryStartup",),
            "most_memory": ("MemoryMaximum",),
            "dynamic": ("DynamicMemoryEnabled",),
            "host": ("ComputerName",),
        },
        units={"memory": "B", "most_memory": "B"},
        postprocess=_apply_dynamic_memory,
    ),
    missing_data=Text("Get-VM does not list disks: enter their size"),
    extensions=("csv",),
)
