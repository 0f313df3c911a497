"""PowerCLI: ``Get-VM`` written by ``Export-Csv``."""

from __future__ import annotations

from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.inventory.reading.merging import ImportAudit


def _strip_vm_names(sheet: MachineTable, audit: ImportAudit) -> None:
    """Remove the VM's name, which the “Guest” property puts before the operating system."""
    for machine in sheet.machines:
        if "os" in machine.texts:
            machine.texts["os"] = machine.texts["os"].removeprefix(f"{machine.name}:")


FORMAT = build_tool_format(
    ToolProfile(
        name="PowerCLI",
        hypervisor="vmware",
        signature=("Name", "NumCpu"),
        columns={
            "name": ("Name",),
            "identity": ("PersistentId", "Id"),
            "power": ("PowerState",),
            "vcpus": ("NumCpu",),
            "memory": ("Memory",),
            "provisioned": ("ProvisionedSpace",),
            "used": ("UsedSpace",),
            "host": ("VMHost",),
            "os": ("GuestFullName", "OperatingSystem", "Guest"),
        },
        units={"memory": "GB", "provisioned": "GB", "used": "GB"},
        is_scripted=True,
        other_headings=("CoresPerSocket", "BootDelayMillisecond"),
        postprocess=_strip_vm_names,
    ),
    extensions=("csv",),
)
