"""Bring the digests of kept hardware that earlier versions wrote up to date.

Versions up to 0.10.0 wrote no digests without the workload. They are added for each part whose requirements are still
those that it was kept for.

Without a named site, version 0.4.0 left the VMs out of the digest. Such servers count as kept for the VMs that the
project has when it is opened: they stay for now, and follow the next change.
"""

from __future__ import annotations

from wizard.model.inputs.design_parts import DesignPart, KeptFor
from wizard.model.inputs.part_requirements import (
    digest_of,
    digests_without_workload,
    part_requirements,
    requirement_digests,
)
from wizard.model.inputs.project import Project, UnnamedDesign


def with_current_digests(project: Project) -> Project:
    """Return a project that was just read, with today's digests of its kept hardware."""
    changes: dict[str, object] = {}
    if (kept_for := _current(project.kept_for, project)) != project.kept_for:
        changes["kept_for"] = kept_for
    designs = tuple(_current_design(design, project) for design in project.unnamed_designs)
    if designs != project.unnamed_designs:
        changes["unnamed_designs"] = designs
    # A project is its sent revision only while it equals the one that the revision stores.
    revisions = tuple(sent.model_copy(update={"asked": with_current_digests(sent.asked)}) for sent in project.revisions)
    if revisions != project.revisions:
        changes["revisions"] = revisions
        # The draft's VMs may have changed since. Undoing that must lead back to the revision.
        if project.kept_for is not None and project.kept_for == project.revisions[-1].asked.kept_for:
            changes["kept_for"] = _with_digests_of(revisions[-1].asked.kept_for, kept_for)
    return project.model_copy(update=changes) if changes else project


def _current_design(design: UnnamedDesign, project: Project) -> UnnamedDesign:
    existing = project.existing.model_copy(update={"keep_nodes": design.keep_nodes, "way": design.way})
    selected = project.model_copy(update={"preferences": design.preferences, "existing": existing})
    return design.model_copy(update={"kept_for": _current(design.kept_for, selected)})


def _with_digests_of(sent: KeptFor | None, kept_for: KeptFor | None) -> KeptFor | None:
    if sent is None or kept_for is None:
        return kept_for
    return kept_for.model_copy(update={"besides_workload": kept_for.besides_workload | sent.besides_workload})


def _current(kept_for: KeptFor | None, project: Project) -> KeptFor | None:
    if kept_for is None or kept_for.besides_workload:
        return kept_for
    return _with_digests_without_workload(_with_vms(kept_for, project), project)


def _with_digests_without_workload(kept_for: KeptFor, project: Project) -> KeptFor:
    digests = requirement_digests(project)
    others = digests_without_workload(project)
    besides_workload = {}
    for name, stored in kept_for.requirements.items():
        part = DesignPart.named(name).at(project.main_cluster)
        if stored == digests.get(part):
            besides_workload[name] = others[part]
    return kept_for.model_copy(update={"besides_workload": besides_workload})


def _with_vms(kept_for: KeptFor, project: Project) -> KeptFor:
    # Only 0.4.0 wrote the field ``search``.
    if not kept_for.search or project.sites:
        return kept_for
    requirements = part_requirements(project)
    digests = dict(kept_for.requirements)
    for name, stored in kept_for.requirements.items():
        part = DesignPart.named(name).at(project.main_cluster)
        if part.kind != "servers" or part not in requirements:
            continue
        shared, own = requirements[part]
        if stored == digest_of(shared, own | {"sites": []}):
            digests[name] = digest_of(shared, own)
    return kept_for.model_copy(update={"requirements": digests})
