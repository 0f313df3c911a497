"""PowerCLI: ``Get-VM`` written by ``Export-Csv``."""

from __future__ import annotations

from wizard.importers.inventory.known_exports import ToolProfile, build_tool_format
from wizard.model.text import Text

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
    ),
    missing_data=Text("the PowerCLI list has no measured IOPS: enter them for I/O-intensive VMs"),
    extensions=("csv",),
)
