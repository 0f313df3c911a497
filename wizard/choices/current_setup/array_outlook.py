"""How far each cluster's array would reach if it were kept, by the rules of the sizing but without a search."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from wizard.choices.current_setup.cluster_places import ClusterPlaces
from wizard.choices.current_setup.hardware_ways import PlannedCluster, reusable_clusters, with_ways
from wizard.engine.requirements.cluster_requests import plan_clusters
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.shared_arrays import holds_data, is_expandable, is_worth_keeping, planned_disk_bytes
from wizard.inventory.places import Place
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.project.planning_rules import project_rules


class ArrayOutlook(NamedTuple):
    """The places of the clusters, by what is known about their arrays."""

    worth_keeping: set[Place]
    short: set[Place]
    """The array can be kept, but the customer must expand it within the planning period."""


def assess_arrays(project: Project, clusters: Sequence[PlannedCluster]) -> ArrayOutlook:
    """Return the outlook if all these clusters keep their arrays."""
    outlook = ArrayOutlook(set(), set())
    asked = [cluster.place for cluster in clusters if cluster.arrays]
    if not asked:
        return outlook
    changed = with_ways(project, dict.fromkeys(asked, "new-servers"))
    places = ClusterPlaces(changed)
    with suppress(InputFault):  # The sizing reports it.
        rules = project_rules(project)
        for request in plan_clusters(resolve_answers(changed, rules), rules):
            place = places.of(Place(request.site, request.name))
            if place not in asked:
                continue
            answers = request.answers
            if any(is_worth_keeping(array, answers, rules) for array in answers.storage):
                outlook.worth_keeping.add(place)
            needed = planned_disk_bytes(answers, rules)
            suffices = any(holds_data(array, needed) for array in answers.storage)
            if not suffices and any(is_expandable(array, answers) for array in answers.storage):
                outlook.short.add(place)
    return outlook


def clusters_to_decide(project: Project) -> list[PlannedCluster]:
    """Return the clusters of Current setup. One with a short array has the further way of replacing only that."""
    clusters = reusable_clusters(project)
    short = assess_arrays(project, [cluster for cluster in clusters if not cluster.is_running]).short
    return [replace(cluster, has_short_array=cluster.place in short) for cluster in clusters]
