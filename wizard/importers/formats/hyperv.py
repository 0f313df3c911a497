"""Hyper-V: ``Get-VM`` written by ``Export-Csv``, in bytes."""

from __future__ import annotations

from wizard.importers.columns.cells import truth
from wizard.importers.files.tables import Source
from wizard.importers.inventory.guests import Machine
from wizard.importers.inventory.known_exports import Tool, tool_format
from wizard.importers.inventory.merging import Audit
from wizard.model.text import Text
from wizard.model.units import TIB


def _dynamic(found: list[Machine], source: Source, audit: Audit) -> None:
    """Size a guest with dynamic memory at its maximum, if one is configured."""
    unset = []
    for machine in found:
        most = machine.figures.get("most_memory")
        if not most or not truth(machine.texts.get("dynamic", "")):
            continue
        if most >= TIB:  # the unchanged default
            unset.append(machine.row)
        else:
            machine.figures["memory"] = most
    if unset:
        text = Text("VMs with dynamic memory and no limit: {count}; sized on their startup memory", count=len(unset))
        audit.add("warning", "", text, unset)


FORMAT = tool_format(
    Tool(
        name="Hyper-V",
        signs=("ProcessorCount", "MemoryStartup"),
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
        finish=_dynamic,
    ),
    lacks=Text("Get-VM does not list disks: enter their size"),
    endings=("csv",),
)
