"""System Center Virtual Machine Manager: ``Get-SCVirtualMachine`` written by ``Export-Csv``."""

from __future__ import annotations

from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.model.values.text import Text

FORMAT = build_tool_format(
    ToolProfile(
        name="SCVMM",
        hypervisor="hyper-v",
        signature=("CPUCount", "Memory", "Name"),
        columns={
            "name": ("Name",),
            "identity": ("VMId", "ID"),
            "power": ("VirtualMachineState", "Status"),
            "vcpus": ("CPUCount",),
            "memory": ("Memory",),
            "disk": ("TotalSize",),
            "host": ("VMHost", "HostName"),
            "os": ("OperatingSystem",),
        },
        units={"memory": "MB", "disk": "B"},
        is_scripted=True,
        other_headings=(
            "Location",
            "CPUMax",
            "CPUReserve",
            "CPUUtilization",
            "ExpectedCPUUtilization",
            "NetworkUtilization",
            "QuotaPoint",
        ),
    ),
    missing_data=Text("SCVMM usually lists no disks: enter their size"),
    extensions=("csv",),
)
