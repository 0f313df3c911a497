"""The VM list exported by the vSphere client, in which each cell has its own unit."""

from __future__ import annotations

from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.model.values.text import Text

FORMAT = build_tool_format(
    ToolProfile(
        name="vSphere Client",
        hypervisor="vmware",
        signature=("Name", "State", "Provisioned Space"),
        # “Host CPU” and “Host Mem” are a guest's current usage, not its allocation.
        columns={
            "name": ("Name",),
            "power": ("State",),
            "vcpus": ("CPUs", "CPU Count"),
            "memory": ("Memory Size",),
            "provisioned": ("Provisioned Space",),
            "used": ("Used Space",),
            "cluster": ("Cluster",),
            "host": ("Host",),
            "os": ("Guest OS",),
        },
        units={"memory": "MB", "provisioned": "GB", "used": "GB"},
    ),
    missing_data=Text("the list includes vCPUs and memory only if the “CPUs” and “Memory Size” columns are shown"),
    extensions=("csv",),
)
