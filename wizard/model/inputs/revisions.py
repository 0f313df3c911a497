"""What a project's last sent revision still determines: the whole offer, only its hardware, or nothing."""

from __future__ import annotations

from wizard.model.inputs.project import Existing, Project, Revision
from wizard.model.inputs.workload import Workload

NO_REQUIREMENTS = frozenset(
    (
        "title",
        "customer",
        "offer",
        "catalogue_currency",
        "tender",
        "tender_sections",
        "tender_marks",
        "tender_schedule",
        "survey",
        "unknown",
        "customer_answers",
        "handover",
        "inventory",
        "options",
        "unnamed_designs",
        "comparison",
    )
)
"""The fields of a project that ask for no hardware."""
_NO_EFFECT_ON_HARDWARE = NO_REQUIREMENTS | {"revisions", "next_revision", "budget"}
"""A new budget does not replace hardware that was sent."""


def without_revisions(project: Project) -> Project:
    """Return the project without its revisions, VM details and handover data, leaving only the inputs of an offer."""
    inventory = None
    if project.inventory and project.uses_inventory:
        inventory = project.inventory.without_names(project.workload.groups, counts_left_out=False)
    cleared: dict[str, object] = {"revisions": (), "handover": {}, "next_revision": None, "inventory": inventory}
    if project.customer_answers is not None:
        cleared["customer_answers"] = None
    return project.model_copy(update=cleared | ({"unnamed_designs": ()} if project.unnamed_designs else {}))


def is_unchanged_since_sent(project: Project) -> bool:
    """Return whether the project is unchanged since it was last sent, and no next revision was started."""
    if not project.revisions or project.next_revision is not None:
        return False
    asked = project.revisions[-1].asked
    # The program writes the trade-offs and the currency, so they are no change by the user.
    answers = without_revisions(project).with_trade_offs(asked.budget.concessions)
    return answers.model_copy(update={"catalogue_currency": asked.catalogue_currency}) == asked


def revision_to_start_from(project: Project) -> Revision | None:
    """Return the last sent revision, unless the project is sized again."""
    if not project.revisions or project.next_revision == "size-again":
        return None
    return project.revisions[-1]


def continues_an_order(project: Project) -> bool:
    """Return whether the project starts from hardware that the customer has accepted, and so may already have."""
    is_accepted = any(revision.outcome == "accepted" for revision in project.revisions)
    return is_accepted and revision_to_start_from(project) is not None


def revision_with_same_hardware(project: Project) -> Revision | None:
    """Return the revision to start from, if no requirement at all has changed since."""
    if (sent := revision_to_start_from(project)) is None:
        return None
    compared = (name for name in Project.model_fields if name not in _NO_EFFECT_ON_HARDWARE and name != "workload")
    if any(getattr(project, name) != getattr(sent.asked, name) for name in compared):
        return None
    return sent if _has_same_vms(project.workload, sent.asked.workload) else None


def _has_same_vms(one: Workload, other: Workload) -> bool:
    """Return whether two workloads differ at most in the names of their VMs and groups."""
    if one == other:
        return True
    if len(one.groups) != len(other.groups) or one.model_copy(update={"groups": other.groups}) != other:
        return False
    return all(
        first is second or first.model_copy(update={"name": second.name, "members": second.members}) == second
        for first, second in zip(one.groups, other.groups, strict=True)
    )


def keeps_hardware_without_standard(project: Project) -> bool:
    """Return whether the project keeps the hardware of a revision that was sent before there were design standards."""
    sent = revision_with_same_hardware(project)
    return sent is not None and sent.standard is None


def existing_as_sized(project: Project) -> Existing:
    """Return the existing hardware for sizing. Releases without design standards never planned a reinstallation."""
    existing = project.existing
    if existing.kept_storage != existing.storage:
        existing = existing.model_copy(update={"storage": existing.kept_storage})
    if existing.needs_reinstallation and keeps_hardware_without_standard(project):
        return existing.model_copy(update={"hypervisor": "proxmox"})
    return existing


def project_as_sent(project: Project, revision: Revision) -> Project:
    """Return the project as it was just after one of its revisions was sent."""
    earlier = project.revisions[: project.revisions.index(revision) + 1]
    return revision.asked.model_copy(update={"revisions": earlier})
