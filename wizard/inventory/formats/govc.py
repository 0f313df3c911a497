"""govc: the output of ``vm.info``, which has the storage only with ``-r``."""

from __future__ import annotations

import re
from typing import Final

from wizard.inventory.reading.guests import MachineTable
from wizard.inventory.reading.known_exports import ToolProfile, build_tool_format
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.values.text import Text

_DATACENTER: Final = re.compile(r"/([^/]+)/vm/")
"""The inventory path of a VM leads through the folder “vm” of its datacenter."""


def _adjust_rows(sheet: MachineTable, audit: ImportAudit) -> None:
    """Derive the provisioned space: the committed space is in use, and the uncommitted is what disks can still take."""
    has_own_disks = sheet.columns.is_mapped_by_user("disk")
    for machine in sheet.machines:
        amounts = machine.amounts
        texts = machine.texts
        if (used := amounts.get("used")) is not None and not has_own_disks:
            amounts["provisioned"] = used + (amounts.get("uncommitted") or 0)
        if "site" not in texts and (datacenter := _DATACENTER.search(texts.get("path", ""))):
            texts["site"] = datacenter[1]
        if texts.get("host") == "<unavailable>":
            texts["host"] = ""


FORMAT = build_tool_format(
    ToolProfile(
        name="govc",
        hypervisor="vmware",
        signature=("Name", "Guest name", "Power state", "Boot time"),
        columns={
            "name": ("Name",),
            "path": ("Path",),
            "identity": ("UUID",),
            "os": ("Guest name",),
            "memory": ("Memory",),
            "vcpus": ("CPU",),
            "power": ("Power state",),
            "host": ("Host",),
            "used": ("Storage committed",),
            "uncommitted": ("Storage uncommitted",),
            "networks": ("Network",),
        },
        other_headings=("Storage", "Storage unshared"),
        postprocess=_adjust_rows,
    ),
    missing_data=Text(
        "govc vm.info lists storage only with -r, rounded to one decimal, and templates as powered-off VMs"
    ),
    extensions=("txt",),
)
