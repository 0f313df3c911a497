"""Compare the changes by hand with hardware, and name those that a choice does not keep."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final, NamedTuple

from wizard.model.inputs.design_parts import DesignPart, parts_of
from wizard.model.inputs.hand_changes import AMOUNTS, HandChange, Subject
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.labels.pin_table import PinnedHardware, data_pools, describe_pin, main_nodes, pin_values
from wizard.model.parts.catalogue import Part
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, components_of, storage_family
from wizard.model.parts.node_group import is_quoted
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.values.text import Text

_SIZE_OF_SERVERS: Final[tuple[Subject, ...]] = (
    "storage",
    "nodes",
    "cores",
    "memory_per_node",
    "capacity",
    "array_capacity",
)
_OF_EACH_NODE: Final = ("cores", "memory_per_node", "capacity")
"""Beside the customer's servers, only the new nodes get these."""
_PHRASES: Final = {
    "nodes": Text("{value:node|nodes}"),
    "cores": Text("{value:core|cores} per node"),
    "capacity": Text("{value:capacity} of raw capacity per node"),
    "array_capacity": Text("{value:capacity} of raw capacity in the storage system"),
}


def with_port_speeds(cluster: ClusterConfiguration) -> PinnedHardware:
    """Return a cluster in the form from which pins are read."""
    nodes = main_nodes(cluster)
    return PinnedHardware(cluster, nodes, {ports.network: ports.gbps for ports in nodes.connections})


def subject_values(cluster: ClusterConfiguration) -> dict[str, Any]:
    """Return the value that a cluster has for each subject that applies to it."""
    values = pin_values(with_port_speeds(cluster))
    values |= {"nodes": cluster.nodes, "cores": main_nodes(cluster).cores}
    if pools := data_pools(cluster):
        values["capacity" if cluster.array is None else "array_capacity"] = pools[0].raw_bytes
    if not uses_existing_equipment(cluster):
        values["storage"] = cluster.topology
    return values


def uses_existing_equipment(cluster: ClusterConfiguration) -> bool:
    """Return whether the customer's servers or storage system decide a cluster's kind of storage."""
    if any(group.owned for group in cluster.groups):
        return True
    if storage_family(cluster.topology) != "external":
        return False
    return cluster.array is None or cluster.array.chassis.owned


def is_met(change: HandChange, cluster: ClusterConfiguration) -> bool:
    """Return whether a cluster has what a change asks for."""
    if change.is_taken_back:
        return True
    value = subject_values(cluster).get(change.subject)
    if value is None:
        return False
    if change.subject == "storage":
        return storage_family(value) == storage_family(Topology(str(change.value)))
    if change.subject not in AMOUNTS:
        # The seller's product takes the place of the example part that it stands for.
        classes = {component.part.class_id for component in components_of(cluster) if component.part.id == value}
        return value == change.value or change.value in classes
    return bool(value <= change.value if change.is_maximum else value >= change.value)


def change_of(cluster: ClusterConfiguration, project: Project, subject: Subject, sized: Any = None) -> HandChange:
    """Return the change that asks for a value of this cluster."""
    value = subject_values(cluster)[subject]
    site = None if cluster.site in ("", project.main_site) else cluster.site
    return HandChange(subject=subject, value=value, sized=sized, site=site, cluster=cluster.name)


def changes_for_unrecorded(project: Project, parts: Iterable[DesignPart]) -> Iterator[HandChange]:
    """Yield the size of those of some parts that are fixed new servers without a record, as in an earlier file."""
    if project.configuration is None:
        return
    main = project.main_cluster
    recorded = {change.part(main) for change in project.hand_changes}
    unrecorded = project.fixed_parts.intersection(part.at(main) for part in parts) - recorded
    for cluster in project.configuration.clusters:
        if DesignPart("servers", cluster.key).at(main) not in unrecorded:
            continue
        if any(group.owned for group in cluster.groups):
            continue  # Their size was the customer's, and not the user's choice.
        values = subject_values(cluster)
        yield from (change_of(cluster, project, subject) for subject in _SIZE_OF_SERVERS if values.get(subject))


def all_hand_changes(project: Project) -> tuple[HandChange, ...]:
    """Return the recorded changes, and those that stand for fixed servers without a record."""
    return (*project.hand_changes, *changes_for_unrecorded(project, project.fixed_parts))


def resting_changes(project: Project, hardware: Configuration) -> list[HandChange]:
    """Return the changes that the clusters of some hardware lack. A supplier's quote has superseded them."""
    main = project.main_cluster
    clusters = {cluster.key or main: cluster for cluster in hardware.clusters}
    resting = []
    for change in project.hand_changes:
        cluster = clusters.get(change.part(main).cluster or main)
        if cluster is not None and not is_quoted(main_nodes(cluster)) and not is_met(change, cluster):
            resting.append(change)
    return resting


def parts_to_fix_again(project: Project, hardware: Configuration) -> set[DesignPart]:
    """Return the released parts that some hardware has found again for their changes by hand."""
    main = project.main_cluster
    found = {part.at(main) for part in parts_of(hardware)}
    # A mesh has no switches for the chosen model, and must still get some when it grows.
    lacking = {change.part(main) for change in resting_changes(project, hardware) if change.subject == "switch"}
    return (found - lacking) & project.released_parts


def name_changes(changes: Iterable[HandChange], parts: Mapping[str, Part]) -> Text | None:
    """List some changes. The kind of storage only goes with them, and a change of topology is named anyway."""
    names = []
    for change in changes:
        if change.is_taken_back or change.subject == "storage":
            continue
        if change.subject in _PHRASES:
            name = _PHRASES[change.subject].filled(value=change.value)
        else:
            name = describe_pin(change.subject, change.value, parts)
        if place := change.cluster or change.site:
            name = Text("{role} ({cluster})", role=name, cluster=place)
        names.append(name)
    return join_with_and(names) if names else None


def name_hand_changes(project: Project, of: Iterable[DesignPart], parts: Mapping[str, Part]) -> Text | None:
    """List the changes that were made to some parts of the design."""
    main = project.main_cluster
    named = {part.at(main) for part in of}
    return name_changes((change for change in project.hand_changes if change.part(main) in named), parts)


def _describe_forgotten(before: Project, after: Project, parts: Mapping[str, Part]) -> Text | None:
    """Name the changes that a changed project no longer records."""
    remaining = {(change.site, change.cluster, change.subject) for change in after.hand_changes}
    forgotten = (
        change for change in before.hand_changes if (change.site, change.cluster, change.subject) not in remaining
    )
    names = name_changes(forgotten, parts)
    return None if names is None else Text("This discards your changes by hand: {changes}.", changes=names)


def describe_resting(project: Project, design: Design, parts: Mapping[str, Part]) -> Text | None:
    """Name the changes that a project's design does not have."""
    names = name_changes(resting_changes(project, design.unedited or design.configuration), parts)
    if names is None:
        return None
    text = Text("This design lacks your choice of {changes}, which applies again once the hardware allows it.")
    return text.filled(changes=names)


class SizedProject(NamedTuple):
    """A project with its offered design."""

    project: Project
    design: Design | None


def describe_effect_on_changes(before: SizedProject, after: SizedProject) -> Text | None:
    """Name the changes that a choice forgets, takes over from fixed servers, or cannot apply."""
    if before.design is None or after.design is None:
        return None
    parts = before.design.configuration.parts()
    sentences = [_describe_forgotten(before.project, after.project, parts)]
    added = [change for change in after.project.hand_changes if change not in before.project.hand_changes]
    resting = resting_changes(after.project, after.design.unedited or after.design.configuration)
    rested = resting_changes(before.project, before.design.unedited or before.design.configuration)
    taken_over = (change for change in added if change.sized is None and change not in resting)
    if (names := name_changes(taken_over, parts)) is not None:
        sentences.append(Text("These minimums stay as your changes by hand: {changes}.", changes=names))
    if (names := name_changes((change for change in resting if change not in rested), parts)) is not None:
        sentences.append(Text("This cannot keep your choice of {changes}.", changes=names))
    keeps_servers_now = after.design.configuration.has_owned_nodes and not before.design.configuration.has_owned_nodes
    applied = (change for change in after.project.hand_changes if change.subject in _OF_EACH_NODE)
    if keeps_servers_now and (names := name_changes((change for change in applied if change not in resting), parts)):
        sentences.append(Text("The customer’s servers may have less than your choice of {changes}.", changes=names))
    return join_texts(filter(None, sentences), " ") if any(sentences) else None
