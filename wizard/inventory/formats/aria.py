"""vRealize Operations and Aria Operations: a view as CSV, with headings made of ``|``-separated groups."""

from __future__ import annotations

from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.values.text import Text

_STATISTICS = frozenset({"last", "avg", "average", "max", "maximum", "min", "minimum", "current"})


def _strip_heading(heading: str) -> str:
    """Strip the leading object type and the trailing statistic from a heading."""
    parts = [part.strip() for part in heading.split("|")]
    if parts[0].casefold() in ("vm", "virtual machine") and len(parts) > 1:
        parts = parts[1:]
    if parts[-1].casefold() in _STATISTICS and len(parts) > 1:
        parts = parts[:-1]
    return "|".join(parts)


def _keep_latest_rows(sheet: MachineTable, audit: ImportAudit) -> None:
    """Keep the last row of each guest: a view with an interval has one row per hour or day."""
    last = {(machine.name, machine.texts.get("cluster")): machine for machine in sheet.machines}
    repeated = len(sheet.machines) - len(last)
    if repeated:
        sheet.machines = list(last.values())
        text = Text(
            "rows that repeat a VM at another point in time: {count}; the last row for each VM is used", count=repeated
        )
        audit.add("warning", "", text)


FORMAT = build_tool_format(
    ToolProfile(
        name="Aria Operations",
        hypervisor="vmware",
        signature=("Name",),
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
            "site": ("Summary|Parent Datacenter", "Summary|Datacenter"),
            "host": ("Summary|Parent Host", "Summary|Runtime|Host"),
            "os": (
                "Summary|Guest Operating System|Guest OS Full Name",
                "Summary|Guest OS Full Name",
                "Summary|Guest OS",
            ),
        },
        units={"memory": "KB", "disk": "GB", "provisioned": "GB", "used": "GB"},
        heading_separator="|",
        clean_heading=_strip_heading,
        postprocess=_keep_latest_rows,
    ),
    missing_data=Text("the utilisation in the view is not imported: sizing uses the VMs’ allocated resources"),
    extensions=("csv", "xlsx"),
)
