"""Store hardware in a project, so that a later edit changes only the part that it is about; and release it again."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.model.inputs.answers import validated_copy, with_answers
from wizard.model.inputs.design_parts import DesignPart, cluster_parts, parts_of
from wizard.model.inputs.part_requirements import record_requirements
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import revision_with_same_hardware
from wizard.model.inputs.standard import TradeOffs
from wizard.model.parts.configuration import ClusterConfiguration, Configuration
from wizard.model.results.design import Design
from wizard.model.results.hand_changes import parts_to_fix_again
from wizard.project.hand_changes import with_unrecorded_changes, without_hand_changes


def without_stored_hardware(project: Project) -> Project:
    """Return the project without fixed and kept hardware; that of a sent revision still counts."""
    return with_answers(project, dict.fromkeys(("kept_for", "automatic", "configuration")))


def with_hardware_of(source: Project, project: Project) -> Project:
    """Return a project with the fixed and kept hardware of another state of it."""
    return validated_copy(
        project, configuration=source.configuration, automatic=source.automatic, kept_for=source.kept_for
    )


def release_parts(project: Project, parts: Iterable[DesignPart]) -> Project:
    """Return the project in which some parts are searched again. Servers keep their changes by hand."""
    main = project.main_cluster
    released = {part.at(main) for part in parts}
    hardware = project.configuration
    if hardware is None or not released:
        return project
    project = with_unrecorded_changes(project, released)
    fixed = project.fixed_parts - released
    kept_for = project.kept_for
    if kept_for is not None:
        kept_for = kept_for.only(lambda name: DesignPart.named(name).at(main) not in released)
        earlier = kept_for.single_site_cluster if released.isdisjoint(cluster_parts(main)) else None
        kept_for = validated_copy(kept_for, single_site_cluster=earlier)
    if not fixed and not (kept_for and kept_for.requirements):
        return without_stored_hardware(project)
    automatic = tuple(part.name for part in parts_of(hardware) if part.at(main) not in fixed)
    return validated_copy(project, automatic=automatic, kept_for=kept_for)


def reset_parts(project: Project, parts: Iterable[DesignPart]) -> Project:
    """Return the project in which some parts follow the answers alone, without their changes by hand."""
    parts = tuple(parts)
    return without_hand_changes(release_parts(project, parts), parts)


def budget_trade_offs_of(design: Design) -> TradeOffs:
    """Return the rules that the budget lowered for a design."""
    for_budget = [missed for missed in design.deviations if missed.cause == "budget"]
    to_economy = dict.fromkeys(missed.rule for missed in for_budget if missed.lowered_to == "economy")
    to_standard = dict.fromkeys(missed.rule for missed in for_budget if missed.lowered_to == "standard")
    return TradeOffs(
        tuple(to_economy),
        tuple(to_standard),
        allows_data_loss=design.replicates_for_budget,
        drops_backup_copy=design.backup_copy == "dropped",
    )


def offered_hardware(design: Design) -> Configuration:
    """Return a design's hardware before the quantities in the bill reduce it."""
    return design.unedited or design.configuration


def with_kept_hardware(
    project: Project, hardware: Configuration, trade_offs: TradeOffs, fix: Iterable[DesignPart] = ()
) -> Project:
    """Return the project with this hardware.

    The parts in ``fix`` and those that were fixed stay whatever the answers. The others remain automatic: each keeps
    this hardware until its own requirements change. ``trade_offs`` are the rules that the budget lowered for it.
    """
    if project.configuration is not None and project.automatic is None:
        return validated_copy(project, configuration=hardware)
    main = project.main_cluster
    fix = {part.at(main) for part in fix}
    fixed = project.fixed_parts | fix
    automatic = [part for part in parts_of(hardware) if part.at(main) not in fixed]
    kept_for = record_requirements(project, automatic)
    # Going back to one site must not undo a later change by hand.
    if fix.isdisjoint(cluster_parts(main)):
        kept_for = kept_for.model_copy(update={"single_site_cluster": single_site_cluster(project)})
    names = tuple(part.name for part in automatic)
    return validated_copy(
        project, configuration=hardware, automatic=names, kept_for=kept_for.with_trade_offs(trade_offs)
    )


def with_released_parts_fixed(project: Project, design: Design | None) -> Project:
    """Return the project that fixes the parts which its design has sized again with their changes by hand."""
    if design is None or not project.released_parts or project.existing.renewal_only:
        return project
    hardware = offered_hardware(design)
    parts = parts_to_fix_again(project, hardware)
    # Sent hardware that is offered again has not been sized.
    if not parts or revision_with_same_hardware(project) is not None:
        return project
    return with_kept_hardware(project, hardware, budget_trade_offs_of(design), parts)


def with_chosen_hardware(project: Project) -> Project:
    """Return the project whose kept parts the user has asked for, so that they outlast a change of the workload."""
    if project.kept_for is None:
        return project
    return project.model_copy(update={"kept_for": project.kept_for.model_copy(update={"is_chosen": True})})


def single_site_cluster(project: Project) -> ClusterConfiguration | None:
    """Return the main cluster as the user had configured it, if it has been adapted to a second site since."""
    return None if project.kept_for is None else project.kept_for.single_site_cluster


def without_part_marks(project: Project, clusters: set[str | None]) -> Project:
    """Return the project without the marks of some clusters, given by their keys."""

    def stays(name: str) -> bool:
        return DesignPart.named(name).cluster not in clusters

    changes: dict[str, object] = {}
    if project.automatic is not None:
        changes["automatic"] = tuple(filter(stays, project.automatic))
    if project.kept_for is not None:
        changes["kept_for"] = project.kept_for.only(stays)
    return validated_copy(project, **changes)
