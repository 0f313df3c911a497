"""Record and forget the changes by hand."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from typing import Final, cast

from wizard.model.inputs.design_parts import DesignPart, cluster_parts
from wizard.model.inputs.hand_changes import HandChange, Subject
from wizard.model.inputs.project import Project
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.results.hand_changes import change_of, changes_for_unrecorded, is_met, subject_values

_SUBJECTS_OF_ROW: Final[Mapping[str, tuple[Subject, ...]]] = {
    "nodes_per_site": ("nodes",),
    "cpu": ("cpu", "cores"),
    "sockets": ("sockets", "cores"),
    "drive": ("drive", "capacity"),
    "drives_per_node": ("capacity", "array_capacity"),
}
"""Other servers may take other processors and drives, so these rows also record what they give."""
_DEPEND_ON_STORAGE: Final = frozenset(
    ("nodes", "drive", "drive_kind", "capacity", "array_capacity", "copies", "erasure", "storage_gbps")
)
"""Three nodes were chosen as three Ceph nodes, whereas more memory suits any storage."""
_SUBJECTS_OF_BUTTON: Final[tuple[Subject, ...]] = (
    "topology",
    "nodes",
    "cores",
    "memory_per_node",
    "capacity",
    "array_capacity",
    "storage_gbps",
)


def with_changed_row(project: Project, pin: str, before: ClusterConfiguration, after: ClusterConfiguration) -> Project:
    """Return the project that records a change of one row. It must still have the hardware from before."""
    return _with_recorded(project, _SUBJECTS_OF_ROW.get(pin, (cast(Subject, pin),)), before, after)


def with_changed_size(project: Project, before: ClusterConfiguration, after: ClusterConfiguration) -> Project:
    """Return the project that records what a fix or an upgrade has changed in a cluster."""
    old = subject_values(before)
    new = subject_values(after)
    subjects = [subject for subject in _SUBJECTS_OF_BUTTON if old.get(subject) != new.get(subject)]
    if not subjects and old.get("platform") != new.get("platform"):
        subjects = ["platform"]  # Otherwise the model has only followed the size.
    return _with_recorded(project, subjects, before, after) if subjects else project


def _with_recorded(
    project: Project, subjects: Iterable[Subject], before: ClusterConfiguration, after: ClusterConfiguration
) -> Project:
    main = project.main_cluster
    parts = [part.at(main) for part in cluster_parts(after.key)]
    project = with_unrecorded_changes(project, parts)
    earlier = {change.subject: change for change in project.hand_changes if change.part(main) in parts}
    old = subject_values(before)
    new = subject_values(after)
    recorded: dict[Subject, HandChange] = {}
    for subject in filter(new.get, subjects):
        sized = old.get(subject)
        if subject in earlier and earlier[subject].value == sized:
            sized = earlier[subject].sized or sized  # Two steps up and one down are still an increase.
        recorded[subject] = change_of(after, project, subject, sized)
    if "storage" in new and not _DEPEND_ON_STORAGE.isdisjoint(recorded):
        recorded["storage"] = change_of(after, project, "storage")
    overruled = [
        change
        for subject, change in earlier.items()
        if subject in recorded or (is_met(change, before) and not is_met(change, after))
    ]
    others = (change for change in project.hand_changes if change not in overruled)
    return project.model_copy(update={"hand_changes": (*others, *recorded.values())})


def with_unrecorded_changes(project: Project, parts: Iterable[DesignPart]) -> Project:
    """Return the project that records the size of those of some fixed servers that have no record."""
    added = tuple(changes_for_unrecorded(project, parts))
    return project.model_copy(update={"hand_changes": (*project.hand_changes, *added)}) if added else project


def without_hand_changes(
    project: Project, parts: Iterable[DesignPart] | None = None, subjects: Container[Subject] | None = None
) -> Project:
    """Return the project that has forgotten its changes by hand, or only those of some parts and subjects."""
    main = project.main_cluster
    named = None if parts is None else {part.at(main) for part in parts}

    def is_forgotten(change: HandChange) -> bool:
        return (named is None or change.part(main) in named) and (subjects is None or change.subject in subjects)

    remaining = tuple(change for change in project.hand_changes if not is_forgotten(change))
    return project if remaining == project.hand_changes else project.model_copy(update={"hand_changes": remaining})
