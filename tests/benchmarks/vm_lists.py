"""Rows of large VM lists."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

HEADINGS = """VM,Powerstate,Template,SRM Placeholder,Config status,DNS Name,Connection state,Guest state,Heartbeat,
Consolidation Needed,PowerOn,Suspended To Memory,Suspend time,Suspend Interval,Creation date,Change Version,CPUs,
Overall Cpu Readiness,Memory,Active Memory,NICs,Disks,Total disk capacity MiB,Fixed Passthru HotPlug,
min Required EVC Mode Key,Latency Sensitivity,Op Notification Timeout,EnableUUID,CBT,Primary IP Address,Network #1,
Network #2,Network #3,Network #4,Network #5,Network #6,Network #7,Network #8,Num Monitors,Video Ram KiB,Resource pool,
Folder ID,Folder,vApp,DAS protection,FT State,FT Role,FT Latency,FT Bandwidth,FT Sec. Latency,Vm Failover In Progress,
Provisioned MiB,In Use MiB,Unshared MiB,HA Restart Priority,HA Isolation Response,HA VM Monitoring,Cluster rule(s),
Cluster rule name(s),Boot Required,Boot delay,Boot retry delay,Boot retry enabled,Boot BIOS setup,Reboot PowerOff,
EFI Secure boot,Firmware,HW version,HW upgrade status,HW upgrade policy,HW target,Path,Log directory,Snapshot directory,
Suspend directory,Annotation,Datacenter,Cluster,Host,OS according to the configuration file,
OS according to the VMware Tools,Customization Info,Guest Detailed Data,VM ID,SMBIOS UUID,VM UUID,VI SDK Server type,
VI SDK API Version,VI SDK Server,VI SDK UUID""".replace("\n", "").split(",")
"""The vInfo column headings of RVTools 4."""


def guest_row(headings: Sequence[str], index: int) -> list[Any]:
    values = {
        "VM": f"vm{index}",
        "Powerstate": "poweredOn",
        "Template": False,
        "CPUs": 1 + index % 8,
        "Disks": 1,
        "VM ID": f"vm-{index}",
        "VM UUID": f"4203{index:028x}",
        "Path": f"[store-{index % 9}] vm{index}/vm{index}.vmx",
        "VI SDK UUID": "one",
        **dict.fromkeys(("Memory", "Size MiB"), 1024 * (1 + index % 16)),
        **dict.fromkeys(("Total disk capacity MiB", "Capacity MiB", "Provisioned MiB"), 20_480 + index),
        "In Use MiB": 9_000 + index,
        **dict.fromkeys(("Cluster rule(s)", "Cluster rule name(s)"), ""),
    }
    return [
        values.get(heading, (f"{heading[:9]} {index % 40}", index % 90, False)[len(heading) % 3])
        for heading in headings
    ]
