"""Live Optics: a workbook with sheets for VMs, hosts, their performance and devices, or a CSV file of the VMs."""

from __future__ import annotations

from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format

# The VMs sheet lists only each guest's first disk.
_DISK_COLUMNS = {"name": ("VM Name",), "identity": ("MOB ID",), "disk": ("Capacity",), "used": ("Used",)}
# The memory figures beside these are the active memory.
_CPU_HEADINGS = ("Peak vCPU %", "Average vCPU %")
_LOAD_COLUMNS = {"name": ("VM Name",), "identity": ("MOB ID",), "cpu_use": _CPU_HEADINGS}

FORMAT = build_tool_format(
    ToolProfile(
        name="Live Optics",
        is_reconstructed=True,
        signature=("VM Name", "Virtual CPU"),
        columns={
            "name": ("VM Name",),
            "identity": ("MOB ID",),
            "power": ("Power State", "IsRunning"),
            "template": ("Template",),
            "vcpus": ("Virtual CPU",),
            "memory": ("Provisioned Memory",),
            "disk": ("Virtual Disk Size", "Guest VM Disk Capacity"),
            "used": ("Virtual Disk Used", "Guest VM Disk Used"),
            "file_systems": ("Guest VM Disk Capacity",),
            "file_systems_used": ("Guest VM Disk Used",),
            "cluster": ("Cluster",),
            "host": ("Host",),
            "os": ("VM OS",),
            "memory_used": ("Consumed Memory",),
        },
        units=dict.fromkeys(("memory", "disk", "used", "memory_used", "file_systems", "file_systems_used"), "MiB"),
        extra_sheets=(
            (("VM Name", "Capacity"), _DISK_COLUMNS),
            *((("VM Name", heading), _LOAD_COLUMNS) for heading in (*_CPU_HEADINGS, "Peak IOPS", "Average IOPS")),
        ),
        datastore_signature=("Device Name", "Device Type", "Capacity"),
        host_units={"memory": "MiB"},
        host_sheet=(
            ("Host Name", "CPU Sockets"),
            {
                "name": ("Host Name",),
                "sockets": ("CPU Sockets",),
                "cores": ("CPU Cores",),
                "threads": ("CPU Threads",),
                "site": ("Datacenter",),
                "cluster": ("Cluster",),
                "memory": ("Memory",),
                "model": ("Model",),
                "cpu": ("CPU Model", "CPU Description"),
            },
        ),
    ),
)
