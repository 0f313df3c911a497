"""The imported VMs folded by role and licensed software, for an overview. The sizing uses the groups."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from wizard.inventory.reading.os_names import guess_role
from wizard.model.inputs.licences import Software
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text

ROLE_LABELS: Final = {
    "db": Text("Databases"),
    "dc": Text("Directory services"),
    "mail": Text("Mail"),
    "erp": Text("Business software"),
    "ts": Text("Terminal servers and desktops"),
    "file": Text("File servers"),
    "backup": Text("Backup"),
    "print": Text("Print servers"),
    "web": Text("Web servers"),
    "net": Text("Network services"),
    "monitor": Text("Monitoring"),
    "test": Text("Test and development"),
    "app": Text("Application servers"),
    "vm": Text("Other VMs"),
    "off": Text("Disks only"),
}
_WITHOUT_NUMBERS: Final = str.maketrans("123456789", "0" * 9)
_role_of = lru_cache(maxsize=1 << 16)(guess_role)


@dataclass
class RoleTotals:
    """The VMs of one role with the same software."""

    role: str
    software: tuple[Software, ...]
    vms: int = 0
    vcpus: int = 0
    memory_bytes: int = 0
    disk_bytes: int = 0


def totals_by_role(project: Project) -> list[RoleTotals]:
    """Return the totals of each role that the VMs' names suggest, the one with the most memory first."""
    roles: dict[tuple[str, tuple[Software, ...]], RoleTotals] = {}
    for group in project.workload.groups:
        members = group.members[: group.count]
        software = tuple(sorted(set(group.software), reverse=True))
        for name, count in (*((name, 1) for name in members), (group.name, group.count - len(members))):
            key = ("off", ()) if group.disks_only else (_role_of(name.translate(_WITHOUT_NUMBERS)), software)
            if count:
                totals = roles.get(key) or roles.setdefault(key, RoleTotals(*key))
                totals.vms += count
                totals.vcpus += 0 if group.disks_only else count * group.vcpus
                totals.memory_bytes += 0 if group.disks_only else count * group.memory
                totals.disk_bytes += count * group.disk
    return sorted(roles.values(), key=lambda totals: -totals.memory_bytes)
