"""Projects created from inventories."""

from __future__ import annotations

from wizard.inventory.importing import add_import, store_inventory
from wizard.model.imported.inventory import Inventory
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import ImportChoices, StoredInventory
from wizard.model.values.text import ENGLISH, Language
from wizard.project.site_layout import with_main_layout


def draft_project(
    inventory: Inventory,
    choices: ImportChoices | None = None,
    *,
    memory_in_gib: bool = False,
    language: Language = ENGLISH,
) -> Project:
    """Return a new project whose workload is the VMs of an inventory; see :func:`add_import`."""
    stored = store_inventory(
        inventory, StoredInventory(choices=choices or ImportChoices()), memory_in_gib=memory_in_gib
    )
    return add_import(Project(format="rackwright-project/1"), inventory, stored, language)


def project_with_standby(inventory: Inventory) -> Project:
    """Return a project with the sites of an inventory and a standby site."""
    return with_main_layout(draft_project(inventory, ImportChoices(sites="separately")), "standby", ENGLISH)
