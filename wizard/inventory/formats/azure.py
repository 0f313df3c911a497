"""Azure Migrate: its CSV import file, and its export workbooks, which list each machine several times."""

from __future__ import annotations

from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.inventory.reading.merging import ImportAudit


def _assume_powered_on(sheet: MachineTable, audit: ImportAudit) -> None:
    """Treat machines without a power state as running, since the file lists measured machines."""
    for machine in sheet.machines:
        machine.texts.setdefault("power", "on")


FORMAT = build_tool_format(
    ToolProfile(
        name="Azure Migrate",
        signature=("Cores", "Memory (in MB)"),
        columns={
            "name": ("Server name", "Machine Name", "Machine"),
            "power": ("Power Stats", "Power Status"),
            "vcpus": ("Cores",),
            "memory": ("Memory",),
            "disk": ("Storage allocated", "Storage"),
            "used": ("Storage in use",),
            "os": ("OS name", "Operating system"),
            "host": ("VM host",),
            "firmware": ("Boot type",),
            "cpu_use": ("CPU utilization percentage", "CPU Utilization (in %)", "CPU usage(%)"),
            "memory_use": ("Memory utilization percentage", "Memory Utilization (in %)", "Memory usage(%)"),
        },
        units={"memory": "MB", "network_mbps": "MB/s"},
        other_headings=("Hypervisor", "Location", "Network adapters"),
        numbered_disk_heading="Disk size",
        postprocess=_assume_powered_on,
    ),
)
