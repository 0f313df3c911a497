"""The list of virtual machines that the vSphere client exports; each cell has its own unit."""

from __future__ import annotations

from wizard.importers.inventory.known_exports import Tool, tool_format
from wizard.model.text import Text

FORMAT = tool_format(
    Tool(
        name="vSphere Client",
        signs=("Name", "State", "Provisioned Space"),
        # “Host CPU” and “Host Mem” are what a guest uses at the moment, not what it has.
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
    lacks=Text("the list includes vCPUs and memory only if the “CPUs” and “Memory Size” columns are shown"),
    endings=("csv",),
)
