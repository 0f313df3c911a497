"""Update a project from a newer inventory. A VM is identified by its name, and keeps what the user decided about it."""

from __future__ import annotations

from typing import NamedTuple

from wizard.inventory.importing import (
    add_import,
    merge_existing_servers,
    store_inventory,
    with_contract,
    within_stored_limit,
)
from wizard.inventory.regrouping import with_exceptions_of, with_inventory
from wizard.inventory.source_vms import as_import_note
from wizard.model.imported.inventory import Inventory
from wizard.model.imported.vm_proposals import planned_rules
from wizard.model.imported.vm_rules import list_apart_rules
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import ImportChoices, StoredInventory
from wizard.model.labels.names import abbreviate_names
from wizard.model.values.text import Language, Text

_COMPARED = ("vcpus", "memory", "disk", "provisioned", "power", "rules")
"""What makes a VM a changed one. Used space and load differ in every export."""


class InventoryChanges(NamedTuple):
    """The names of the VMs in which two inventories differ."""

    new: tuple[str, ...]
    gone: tuple[str, ...]
    changed: tuple[str, ...]

    def describe(self) -> Text:
        """Return how many VMs are new, gone and changed."""
        counts = {"new": len(self.new), "gone": len(self.gone), "changed": len(self.changed)}
        return Text("{new} new, {gone} gone, {changed} changed", **counts)


def compare_inventories(earlier: StoredInventory, newer: StoredInventory) -> InventoryChanges:
    """Return how a newer inventory differs from an earlier one."""
    before = earlier.vms_by_name()
    after = newer.vms_by_name()
    changed = (
        name
        for name, vm in after.items()
        if name in before and any(getattr(vm, field) != getattr(before[name], field) for field in _COMPARED)
    )
    return InventoryChanges(
        tuple(name for name in after if name not in before),
        tuple(name for name in before if name not in after),
        tuple(changed),
    )


def update_from_import(project: Project, inventory: Inventory, choices: ImportChoices, language: Language) -> Project:
    """Return the project with the VMs and hosts of a newer import. Edits, exclusions and typed rows stay.

    Raises
    ------
    MissingFigureFault
        If no VM has a value for a figure and the choices supply none.
    """
    earlier = project.inventory or StoredInventory()
    newer = with_exceptions_of(store_inventory(inventory), earlier)
    changes = compare_inventories(earlier, newer)
    notes = [as_import_note(Text("Update: {changes}", changes=changes.describe()))]
    for template, names in zip(_NAME_TEMPLATES, changes, strict=True):
        if names:
            notes.append(as_import_note(template.filled(names=abbreviate_names(names))))
    if lost := _lost_rules(earlier, newer):
        text = Text("anti-affinity rules that the newer inventory lacks are no longer planned: {names}")
        notes.append(as_import_note(text.filled(names=", ".join(lost)), is_doubt=True))
    first, *others = newer.file_notes
    fields = {
        "choices": choices,
        "file_notes": (first, *notes, *others),
        # A list of VMs alone says nothing about the hosts and their storage.
        "hosts": newer.hosts or earlier.hosts,
        "datastores": newer.datastores or earlier.datastores,
    }
    stored = newer.model_copy(update=fields)
    project = with_contract(project, inventory)
    if newer.hosts and not earlier.hosts:
        return add_import(project, inventory, stored, language)
    # The hosts of other formats follow from the stored inventory, with what the user has entered for them.
    existing = merge_existing_servers(project.existing, inventory) if inventory.cluster.nodes else project.existing
    return within_stored_limit(with_inventory(project.model_copy(update={"existing": existing}), stored, language))


def _lost_rules(earlier: StoredInventory, newer: StoredInventory) -> list[str]:
    """Return the names of the kept rules that are gone. The newer file may come from a tool that exports none."""
    if earlier.choices.anti_affinity != "keep":
        return []
    remaining = {rule.name for rule in list_apart_rules(newer.vms)}
    return [rule.name for rule in planned_rules(earlier) if rule.name not in remaining]


_NAME_TEMPLATES = (Text("New: {names}"), Text("Gone: {names}"), Text("Changed: {names}"))
