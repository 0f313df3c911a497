"""Azure Migrate: its CSV import file, and its export workbooks, which list each machine several times."""

from __future__ import annotations

from wizard.importers.files.tables import Source
from wizard.importers.inventory.guests import Machine
from wizard.importers.inventory.known_exports import Tool, tool_format
from wizard.importers.inventory.merging import Audit
from wizard.model.text import Text


def _running(found: list[Machine], source: Source, audit: Audit) -> None:
    """Treat machines without a power state as running, since the file lists measured machines."""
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
