"""vRealize Operations and Aria Operations: a view as CSV, with headings made of ``|``-separated groups."""

from __future__ import annotations

from wizard.importers.files.tables import Source
from wizard.importers.inventory.guests import Machine
from wizard.importers.inventory.known_exports import Tool, tool_format
from wizard.importers.inventory.merging import Audit
from wizard.model.text import Text

_STATISTICS = frozenset({"last", "avg", "average", "max", "maximum", "min", "minimum", "current"})


def _written(heading: str) -> str:
    """Strip the leading object type and the trailing statistic from a heading."""
    parts = [part.strip() for part in heading.split("|")]
    if parts[0].casefold() in ("vm", "virtual machine") and len(parts) > 1:
        parts = parts[1:]
    if parts[-1].casefold() in _STATISTICS and len(parts) > 1:
        parts = parts[:-1]
    return "|".join(parts)


def _newest(found: list[Machine], source: Source, audit: Audit) -> None:
    """Keep the last row of each guest: a view with an interval has one row per hour or day."""
    last = {(machine.name, machine.texts.get("cluster")): machine for machine in found}
    repeated = len(found) - len(last)
    if repeated:
        found[:] = last.values()
        text = Text(
            "rows that repeat a VM at another point in time: {count}; the last row for each VM is used", count=repeated
        )
        audit.add("warning", "", text)


FORMAT = tool_format(
    Tool(
        name="Aria Operations",
        signs=("Name",),
        columns={
            "name": ("Name", "Object Name"),
            "vcpus": (
                "CPU|Number of vCPUs",
                "CPU|Number of CPUs",
                "CPU|Provisioned vCPUs",
                "Configuration|Hardware|Number of vCPUs",
                "Configuration|Hardware|Number of CPUs (vCPUs)",
                "Configuration|Hardware|Number of CPUs",
                "Summary|Number of vCPUs",
            ),
            "memory": (
                "Memory|Total Capacity",
                "Memory|Provisioned Memory",
                "Memory|Guest Configured Memory",
                "Configuration|Hardware|Memory",
                "Configuration|Hardware|Memory Size",
            ),
            "disk": (
                "Virtual Disk|Configured",
                "Virtual Disk:Aggregate of all instances|Configured",
                "Virtual Disk|Configured Size",
                "Configuration|Hardware|Disk Space",
            ),
            "provisioned": (
                "Disk Space|Provisioned Space for VM",
                "Disk Space|Provisioned",
                "Disk Space|Provisioned Space",
            ),
            "used": ("Disk Space|Virtual Machine used", "Disk Space|Used Space"),
            "power": ("Summary|Power State", "System|Power State", "System|Powered ON", "Summary|Runtime|Power State"),
            "cluster": ("Summary|Parent Cluster", "Summary|Cluster"),
            "host": ("Summary|Parent Host", "Summary|Runtime|Host"),
            "os": (
                "Summary|Guest Operating System|Guest OS Full Name",
                "Summary|Guest OS Full Name",
                "Summary|Guest OS",
            ),
        },
        units={"memory": "KB", "disk": "GB", "provisioned": "GB", "used": "GB"},
        between="|",
        written=_written,
        finish=_newest,
    ),
    lacks=Text("the utilisation in the view is not imported: sizing uses the VMs’ allocated resources"),
    endings=("csv", "xlsx"),
)
