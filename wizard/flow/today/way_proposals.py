"""Which of today's hardware is preselected to stay. Its age and the verdict on it decide."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from functools import partial
from typing import NamedTuple

from wizard.engine.requirements.cluster_requests import plan_clusters
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.shared_arrays import holds_data, planned_disk_bytes
from wizard.flow.costs.current_hosts import is_due_soon
from wizard.flow.inventory.places import Place
from wizard.flow.project.planning_rules import project_rules
from wizard.flow.server_decision import describe_age
from wizard.flow.today.cluster_places import ClusterPlaces
from wizard.flow.today.hardware_ways import PlannedCluster, planned_clusters, with_ways
from wizard.flow.today.way_prices import design_of
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.labels.names import join_texts
from wizard.model.results.change_pricing import Change, SizeFunction, price_change
from wizard.model.results.scenario import design_sizer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


class WayProposal(NamedTuple):
    """The way that is proposed for a planned cluster."""

    way: HardwareWay
    reason: Text


def propose_ways(project: Project, size: SizeFunction, on: date) -> dict[Place, WayProposal]:
    """Keep the hosts that are young enough and not to be replaced, and else an array that holds the VMs.

    An array is taken to be as old as its hosts. Only young hosts need a sizing, one for all clusters.
    """
    clusters = planned_clusters(project)
    ages = {cluster.place: describe_age(cluster.servers, project, on) for cluster in clusters}
    young = [cluster for cluster in clusters if ages[cluster.place] is None]
    kept = _kept_by_verdict(project, young, size, on)
    usable = [cluster for cluster in clusters if cluster.arrays and not is_due_soon(cluster.servers, project, on)]
    on_arrays = _held_by_arrays(project, usable)
    proposals = {}
    for cluster in clusters:
        place = cluster.place
        if place in kept:
            proposals[place] = WayProposal("keep", Text("The hosts are young enough, and can run the VMs."))
            continue
        why = Text("they cannot run the VMs for less than new ones cost")
        if age := ages[place]:
            why = Text("they are {age}", age=age)
        reasons = [Text("The hosts are not kept: {why}.", why=why)]
        if cluster in usable and place not in on_arrays:
            reasons.append(Text("The array is too small for the VMs."))
        proposals[place] = WayProposal("new-servers" if place in on_arrays else "new", join_texts(reasons, " "))
    return proposals


def _kept_by_verdict(project: Project, clusters: Sequence[PlannedCluster], size: SizeFunction, on: date) -> set[Place]:
    if not clusters:
        return set()
    ways: dict[Place, HardwareWay] = {cluster.place: "keep" for cluster in clusters}
    change = Change("keep", Text("Keep servers"), partial(with_ways, ways=ways))
    priced = price_change(project, change, design_sizer(size, on))
    if priced.design is None:
        return set()
    designs = {cluster.place: design_of(cluster, priced.design, priced.project) for cluster in clusters}
    return {place for place, design in designs.items() if design is not None and design.keeps_servers}


def _held_by_arrays(project: Project, clusters: Sequence[PlannedCluster]) -> set[Place]:
    """Return the clusters whose VMs fit on their array, by the rule that the sizing applies."""
    if not clusters:
        return set()
    rules = project_rules(project)
    changed = with_ways(project, {cluster.place: "new-servers" for cluster in clusters})
    places = ClusterPlaces(changed)
    held = set()
    with suppress(InputFault):  # The sizing reports it.
        for request in plan_clusters(resolve_answers(changed, rules), rules):
            needed = planned_disk_bytes(request.answers, rules) if request.answers.storage else 0
            if any(holds_data(storage, needed) for storage in request.answers.storage):
                held.add(places.of(Place(request.site, request.name)))
    return held & {cluster.place for cluster in clusters}
