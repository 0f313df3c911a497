"""Which of today's hardware is preselected to stay. Its age and the verdict on it decide."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from functools import partial
from typing import NamedTuple

from wizard.choices.current_setup.array_outlook import assess_arrays
from wizard.choices.current_setup.hardware_ways import planned_clusters, with_ways
from wizard.choices.current_setup.way_prices import design_of
from wizard.inventory.places import Place
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.labels.names import join_texts
from wizard.model.results.change_pricing import Change, SizeFunction, design_sizer, price_change
from wizard.model.values.text import Text
from wizard.offer.business_case.current_hosts import is_due_soon
from wizard.offer.server_decision import describe_age

_SMALL_ARRAY = Text("The array is too small for the VMs.")


class WayProposal(NamedTuple):
    """The way that is proposed for a planned cluster."""

    way: HardwareWay
    reason: Text


def propose_ways(
    project: Project, size: SizeFunction, on: date, *, is_applied: bool = True
) -> dict[Place, WayProposal]:
    """Keep the hosts that are young enough and not to be replaced, and else an array that lasts.

    An array is taken to be as old as its hosts. Only young hosts need a sizing, one for all clusters. The search
    for new storage on kept hosts is slow, so its price is checked only for a proposal that ``is_applied``.
    """
    clusters = planned_clusters(project)
    ages = {cluster.place: describe_age(cluster.servers, project, on) for cluster in clusters}
    young = [cluster for cluster in clusters if ages[cluster.place] is None]
    usable = [cluster for cluster in clusters if cluster.arrays and not is_due_soon(cluster.servers, project, on)]
    on_arrays, short = assess_arrays(project, usable)
    outgrown = short - on_arrays
    trial: dict[Place, HardwareWay] = {}
    for cluster in young:
        trial[cluster.place] = "new-storage" if is_applied and cluster.place in outgrown else "keep"
    kept = _kept_by_verdict(project, trial, size, on)
    proposals = {}
    for cluster in clusters:
        place = cluster.place
        if place in kept:
            proposals[place] = _propose_keeping(replaces_array=place in outgrown)
            continue
        why = Text("they cannot run the VMs for less than new ones cost")
        if age := ages[place]:
            why = Text("they are {age}", age=age)
        reasons = [Text("The hosts are not kept: {why}.", why=why)]
        if cluster in usable and place not in on_arrays:
            reasons.append(_SMALL_ARRAY)
        proposals[place] = WayProposal("new-servers" if place in on_arrays else "new", join_texts(reasons, " "))
    return proposals


def _propose_keeping(*, replaces_array: bool) -> WayProposal:
    reason = Text("The hosts are recent enough to reuse and can run the VMs.")
    if replaces_array:
        return WayProposal("new-storage", join_texts((reason, _SMALL_ARRAY), " "))
    return WayProposal("keep", reason)


def _kept_by_verdict(project: Project, ways: Mapping[Place, HardwareWay], size: SizeFunction, on: date) -> set[Place]:
    if not ways:
        return set()
    clusters = [cluster for cluster in planned_clusters(project) if cluster.place in ways]
    change = Change("keep", Text("Keep servers"), partial(with_ways, ways=ways))
    priced = price_change(project, change, design_sizer(size, on))
    if priced.design is None:
        return set()
    designs = {cluster.place: design_of(cluster, priced.design, priced.project) for cluster in clusters}
    return {place for place, design in designs.items() if design is not None and design.keeps_servers}
