"""Live Optics: its workbooks for VMware, for other hypervisors and for single servers, or a CSV file of the VMs."""

from __future__ import annotations

from dataclasses import replace

from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.hosts import VIRTUAL_MODEL
from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text

_KEY_COLUMNS = {"name": ("VM Name", "Guest VM Name"), "identity": ("MOB ID",)}
# The sheet “VM Disks” lists mounted file systems, so it lacks raw disks and may repeat a volume.
_FILE_SYSTEM_COLUMNS = {"file_systems": ("Capacity",), "file_systems_used": ("Used", "Used Capacity")}
# The memory figures beside these are the active memory.
_CPU_HEADINGS = ("Peak vCPU %", "Average vCPU %")
_LOAD_COLUMNS = _KEY_COLUMNS | {"cpu_use": _CPU_HEADINGS}
_HOST_COLUMNS = {
    "name": ("Host Name", "Server Name"),
    "sockets": ("CPU Sockets",),
    "cores": ("CPU Cores",),
    "threads": ("CPU Threads",),
    "site": ("Datacenter",),
    "cluster": ("Cluster",),
    "memory": ("Memory",),
    "model": ("Model",),
    "cpu": ("CPU Model", "CPU Description"),
}


def _note_server_limits(sheet: MachineTable, audit: ImportAudit) -> None:
    """Say what the workbook of single servers cannot tell."""
    audit.add("info", sheet.name, Text("the sheet has no power states, so all servers are planned as running"))
    physical = [machine for machine in sheet.machines if not VIRTUAL_MODEL.search(machine.texts.get("model", ""))]
    if physical:
        text = Text(
            "servers that may be physical are planned as VMs ({names}): leave out those that are hosts",
            names=join_first([machine.name for machine in physical]),
        )
        audit.add("warning", sheet.name, text, [machine.row for machine in physical])


_VMWARE = ToolProfile(
    name="Live Optics",
    is_reconstructed=True,
    signature=("VM Name", "Virtual CPU"),
    columns=_KEY_COLUMNS
    | {
        "power": ("Power State", "IsRunning"),
        "template": ("Template",),
        "vcpus": ("Virtual CPU",),
        "memory": ("Provisioned Memory",),
        "disk": ("Virtual Disk Size", "Guest VM Disk Capacity"),
        "used": ("Virtual Disk Used", "Guest VM Disk Used"),
        "file_systems": ("Guest VM Disk Capacity",),
        "file_systems_used": ("Guest VM Disk Used",),
        "cluster": ("Cluster",),
        "host": ("Host", "Hypervisor"),
        "os": ("VM OS", "Guest VM OS"),
        "memory_used": ("Consumed Memory",),
    },
    units=dict.fromkeys(("memory", "disk", "used", "memory_used", "file_systems", "file_systems_used"), "MiB"),
    extra_sheets=(
        (("VM Name", "Capacity"), _KEY_COLUMNS | _FILE_SYSTEM_COLUMNS),
        *((("VM Name", heading), _LOAD_COLUMNS) for heading in (*_CPU_HEADINGS, "Peak IOPS", "Average IOPS")),
    ),
    datastore_signature=("Device Name", "Device Type", "Capacity"),
    host_units={"memory": "MiB"},
    host_sheet=(("Host Name", "CPU Sockets"), _HOST_COLUMNS),
)
_HYPERVISORS = replace(
    _VMWARE,
    signature=("Guest VM Name", "Virtual CPU"),
    datastore_sheet="Cluster Disks",
    host_sheet=(("Server Name", "CPU Sockets", "Guest VM Count"), _HOST_COLUMNS),
)
_SERVERS = ToolProfile(
    name="Live Optics",
    is_reconstructed=True,
    signature=("Server Name", "CPU Cores", "Peak CPU Percentage", "Local Capacity"),
    host_heading="Guest VM Count",
    columns={
        "name": ("Server Name",),
        "vcpus": ("CPU Cores",),
        "memory": ("Memory",),
        "disk": ("Local Capacity",),
        "used": ("Used Capacity",),
        "os": ("OS",),
        "model": ("Model",),
        "cpu_use": ("Peak CPU Percentage",),
    },
    other_headings=("CPU Sockets",),
    extra_sheets=((("Server Name", "Device Name", "Capacity"), {"name": ("Server Name",)} | _FILE_SYSTEM_COLUMNS),),
    postprocess=_note_server_limits,
)

FORMAT = build_tool_format(_VMWARE, other_layouts=(_HYPERVISORS, _SERVERS))
