"""Nutanix Collector: a workbook with the same sheet names as RVTools but different headings."""

from __future__ import annotations

from wizard.importers.inventory.known_exports import Tool, tool_format
from wizard.model.text import Text

_BUSIEST = ("95th Percentile % (recommended)", "95th Percentile %")
_PLACE = {"name": ("VM Name",), "identity": ("MOID",)}

FORMAT = tool_format(
    Tool(
        name="Nutanix Collector",
        signs=("VM Name", "Power State", "MOID"),
        columns=_PLACE
        | {
            "power": ("Power State",),
            "template": ("Template",),
            "vcpus": ("vCPUs", "CPUs"),
            "memory": ("Memory",),
            "disk": ("Capacity",),
            "used": ("Consumed",),
            "cluster": ("Cluster Name",),
            "host": ("Host",),
            "os": ("Guest OS",),
        },
        units={"memory": "MiB", "disk": "MiB", "used": "MiB"},
        beside=(
            (("MOID", "vCPUs"), _PLACE | {"vcpus": ("vCPUs",), "cpu_use": _BUSIEST}),
            (("MOID", "Size"), _PLACE | {"memory": ("Size",), "memory_use": _BUSIEST}),
        ),
    ),
    lacks=Text("IOPS from Nutanix Collector are not imported: enter them for I/O-intensive VMs"),
    endings=("xlsx",),
    sheets=frozenset({"vinfo", "vcpu", "vmemory", "vmlist", "vhosts"}),
)
