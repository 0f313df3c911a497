"""The VMs of a tender: on a sheet of the buyer's workbook, or in a file that a requirement refers to."""

from __future__ import annotations

import re
from collections.abc import Iterable
from pathlib import Path
from typing import Final, NamedTuple

from wizard.inventory.importing import read_inventory
from wizard.inventory.machine_lists import read_machine_list
from wizard.model.inputs.tender import Requirement, RequirementList
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH, Text

_VMS: Final = re.compile(r"\bvms?\b|virtual (machine|server)|workload|virtuelle\w* (maschine|server|system)")
_ELSEWHERE: Final = re.compile(
    r"appendix|annex|attach|enclos|schedule \w\b|inventory|rvtools|vm[- ]list|\blisted\b|"
    r"anlage\b|anhang|beigefügt|beiliegend|aufgeführt|inventar|tabellenblatt|"
    r"\b(existing|current|bestehende\w*|vorhandene\w*|bisherige\w*) (\S+ )?(vms|virtu|workload)"
)
"""Such as “listed in Appendix B”, “gemäß Anlage 2” or “all existing VMs”."""


class VmSheets(NamedTuple):
    """The sheets of a buyer's workbook that list VMs."""

    names: tuple[str, ...]
    vms: int

    def describe(self) -> Text:
        """Return what the workbook lists, and why that matters."""
        text = Text("The sheet “{sheet}” lists {n:VM|VMs}, but the project has none.")
        return text.filled(sheet=", ".join(self.names), n=self.vms)


def find_vm_sheets(path: Path, listed: RequirementList | None) -> VmSheets | None:
    """Return the sheets from which an import of the buyer's file would take VMs."""
    if listed is None or not listed.vm_sheets:
        return None
    try:
        machines = read_machine_list(path.name, lambda overrides: read_inventory([path], ENGLISH, overrides))
    except FileFault:
        return None
    return VmSheets(listed.vm_sheets, machines.machine_count) if machines.machine_count else None


def row_with_vms_elsewhere(requirements: Iterable[Requirement]) -> Requirement | None:
    """Return the first row that speaks of VMs which the list itself does not describe."""
    for requirement in requirements:
        text = requirement.full_text.casefold()
        if _VMS.search(text) and _ELSEWHERE.search(text):
            return requirement
    return None


def ask_for_vms(requirement: Requirement) -> Text:
    """Return why nothing is proposed for a list that refers to VMs."""
    return Text(
        "Requirement {name} refers to the buyer’s VMs, and the list does not size the servers. "
        "Enter or import these VMs first.",
        name=requirement.name,
    )
