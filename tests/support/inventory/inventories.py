"""Build inventories without a file."""

from __future__ import annotations

from typing import Any

from wizard.model.imported.inventory import Excluded, Guest, Hosts, Inventory, SourceFile, Totals
from wizard.model.inputs.project import Project
from wizard.model.values.units import GIB


def notes(project: Project) -> list[str]:
    return [str(note.message()) for note in project.inventory.assumptions]


def build_guest(
    name: str = "g",
    *,
    vcpus: int | None = 2,
    memory: int | None = 4 * GIB,
    disk: int | None = 10 * GIB,
    provisioned: int | None = None,
    used: int | None = None,
    power: str = "on",
    **details: Any,
) -> Guest:
    return Guest.model_validate(
        {
            "name": name,
            "key": name,
            "power": power,
            "vcpus": vcpus,
            "memory_bytes": memory,
            "disk_bytes": disk,
            "provisioned_bytes": provisioned,
            "used_bytes": used,
            **details,
        }
    )


def build_inventory(*guests: Guest) -> Inventory:
    totals = Totals(
        rows=len(guests),
        guests=len(guests),
        powered_on=0,
        powered_off=0,
        suspended=0,
        vcpus=None,
        memory_bytes=None,
        provisioned_bytes=None,
        used_bytes=None,
    )
    return Inventory(
        files=(SourceFile(name="estate.xlsx", format="RVTools"),),
        totals=totals,
        excluded=Excluded(),
        hosts=Hosts(),
        audit=(),
        guests=guests,
    )
