"""Azure Migrate: the CSV file that it imports, and the workbooks of its export, in which machines stand many times."""

from __future__ import annotations

from wizard.importers.files.tables import Source
from wizard.importers.inventory.guests import Machine
from wizard.importers.inventory.known_exports import Tool, tool_format
from wizard.importers.inventory.merging import Audit
from wizard.model.text import Text


def _running(found: list[Machine], source: Source, audit: Audit) -> None:
    """Take machines for running where the file has no power state: it lists what was measured."""
    for machine in found:
        machine.texts.setdefault("power", "on")


FORMAT = tool_format(
    Tool(
        name="Azure Migrate",
        signs=("Cores", "Memory (in MB)"),
        columns={
            "name": ("Server name", "Machine Name", "Machine"),
            "power": ("Power Stats", "Power Status"),
            "vcpus": ("Cores",),
            "memory": ("Memory",),
            "disk": ("Storage allocated", "Storage"),
            "used": ("Storage in use",),
            "os": ("OS name", "Operating system"),
            "host": ("VM host",),
            "cpu_use": ("CPU utilization percentage", "CPU Utilization (in %)", "CPU usage(%)"),
            "memory_use": ("Memory utilization percentage", "Memory Utilization (in %)", "Memory usage(%)"),
        },
        units={"memory": "MB"},
        numbered="Disk size",
        finish=_running,
    ),
    lacks=Text("IOPS from Azure Migrate are not imported: enter them for I/O-intensive VMs"),
)
