"""Nutanix Collector: a workbook with the same sheet names as RVTools but different headings."""

from __future__ import annotations

from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format

_LOAD_HEADINGS = ("95th Percentile % (recommended)", "95th Percentile %", "Peak %", "Average %")
_KEY_COLUMNS = {"name": ("VM Name",), "identity": ("MOID",)}
_VM_COLUMNS = _KEY_COLUMNS | {
    "power": ("Power State",),
    "template": ("Template",),
    "vcpus": ("vCPUs", "CPUs"),
    "memory": ("Memory",),
    "disk": ("Capacity",),
    "used": ("Consumed",),
    "cluster": ("Cluster Name",),
    "host": ("Host", "Host Name"),
    "os": ("Guest OS",),
}

FORMAT = build_tool_format(
    ToolProfile(
        name="Nutanix Collector",
        is_reconstructed=True,
        signature=("VM Name", "Power State", "MOID"),
        columns=_VM_COLUMNS,
        units=dict.fromkeys(("memory", "disk", "used", "file_systems", "file_systems_used"), "MiB"),
        extra_sheets=(
            # The sheet vmList usually has no MOID, and is then joined by name.
            (("VM Name", "vCPUs", "Consumed"), _VM_COLUMNS),
            (
                ("MOID", "VM Name", "Consumed"),
                _KEY_COLUMNS | {"file_systems": ("Capacity",), "file_systems_used": ("Consumed",)},
            ),
            (("MOID", "VM Name", "Capacity"), _KEY_COLUMNS | {"disk": ("Capacity",)}),
            (("MOID", "vCPUs"), _KEY_COLUMNS | {"vcpus": ("vCPUs",), "cpu_use": _LOAD_HEADINGS}),
            (("MOID", "Size"), _KEY_COLUMNS | {"memory": ("Size",), "memory_use": _LOAD_HEADINGS}),
            *((("MOID", "VM Name", heading), _KEY_COLUMNS) for heading in ("95th Percentile IOPS", "Guest OS")),
        ),
        host_sheet=(
            ("CPUs", "CPU Cores", "Memory Size"),
            {
                "name": ("Host Name", "Host", "Name", "MOID"),
                "sockets": ("CPUs",),
                "cores": ("CPU Cores",),
                "cores_per_socket": ("Cores per CPU",),
                "memory": ("Memory Size",),
                "cluster": ("Cluster Name",),  # “Cluster” holds an identifier
                "model": ("Model",),
                "cpu": ("CPU Model",),
                "cpu_use": ("CPU Usage",),
                "memory_use": ("Memory Usage",),
            },
        ),
        host_units={"memory": "GiB"},
        datastore_signature=("Datastore Name", "Datastore Type", "Capacity"),
    ),
    extensions=("xlsx",),
    sheets=frozenset({"vinfo", "vcpu", "vmemory", "vdisk", "vpartition", "vmlist", "vhosts", "metadata", "datastore"}),
)
