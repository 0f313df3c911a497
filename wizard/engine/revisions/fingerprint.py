"""The digest that identifies the inputs of an assessment."""

from __future__ import annotations

from pydantic import TypeAdapter

from wizard.checkpoint import batches_with_checkpoints
from wizard.engine.part_search.catalogue_cache import catalogue_cache_for
from wizard.engine.requirements.backup_copy import assumes_backup_copy
from wizard.model.inputs.backup_encryption import encrypts_backups
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import StoredInventory
from wizard.model.inputs.vm_aliases import imported_names, vm_aliases, with_vm_aliases
from wizard.model.inputs.workload import GuestGroup, Workload
from wizard.model.parts.catalogue import Catalogue
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.rulebook import Rulebook

UNCOVERED_FIELDS = (
    "offer",
    "revisions",
    "tender",
    "tender_sections",
    "tender_marks",
    "tender_schedule",
    "customer_answers",
    "handover",
    "inventory",
    "options",
    "unnamed_designs",
    "comparison",
    "next_revision",
    "kept_for",
    "hand_changes",
    "catalogue_currency",
)
"""The fields of a project that the digest leaves out."""
_GROUP_JSON_CACHE = EqualityCache[tuple[GuestGroup, ...], bytes](maxsize=64)
"""JSON of the guest groups, cached in chunks so that a keystroke re-serialises only one chunk."""
_ALIAS_CACHE = EqualityCache[tuple[Workload, StoredInventory | None], dict[str, str]](maxsize=2)


def project_vm_aliases(project: Project) -> dict[str, str]:
    """Return the aliases of a project's imported VM names."""
    return _ALIAS_CACHE.get_or_compute(
        (project.workload, project.inventory), lambda: vm_aliases(project.workload, imported_names(project))
    )


def fingerprint(project: Project, catalogue: Catalogue, rules: Rulebook) -> str:
    """Return a digest of the customer-visible inputs of an assessment, excluding the dates.

    Offer terms, purchase prices and imported VM names are left out, because guesses could be tested against the digest.
    """
    cache = catalogue_cache_for(catalogue, rules)
    workload = with_vm_aliases(project.workload, project_vm_aliases(project))
    without_groups = project.model_copy(update={"workload": workload.model_copy(update={"groups": ()})})
    if project.backup is not None:
        # Offer numbers derive from the digest, which has always had these defaults written out.
        backup = project.backup.model_copy(update={"encrypted": encrypts_backups(project)})
        if backup.offsite is None and not assumes_backup_copy(project):
            backup = backup.model_copy(update={"offsite": "none"})
        without_groups = without_groups.model_copy(update={"backup": backup})
    # User text cannot match this marker, because JSON escapes its quotation marks.
    before, marker, after = without_groups.model_dump_json(
        exclude={**dict.fromkeys(UNCOVERED_FIELDS, True), "workload": {"as_of"}, "budget": {"concessions"}}
    ).partition('"groups":[]')
    digest = cache.catalogue_digest.copy()
    digest.update(f'"project":{before}{marker[:-1]}'.encode())
    for index, chunk in enumerate(batches_with_checkpoints(workload.groups)):
        if index > 0:
            digest.update(b",")
        digest.update(_serialise_groups(chunk))
    digest.update(f']{after},"rules":{cache.rules_text}}}'.encode())
    return digest.hexdigest()


_GROUPS_ADAPTER = TypeAdapter(tuple[GuestGroup, ...])


def _serialise_groups(groups: tuple[GuestGroup, ...]) -> bytes:
    """Return the JSON of guest groups as it appears in the project, without the enclosing brackets."""
    without_names = {"__all__": {"members"}}
    return _GROUP_JSON_CACHE.get_or_compute(
        groups, lambda: _GROUPS_ADAPTER.dump_json(groups, exclude=without_names)[1:-1]
    )
