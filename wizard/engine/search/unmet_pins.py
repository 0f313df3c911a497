"""Size a project around pins that nothing fits.

The rest of the design follows the one that the project gets without those pins, so that they change nothing else.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from operator import itemgetter

from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.evaluation.design import as_blockers
from wizard.engine.requirements.cluster_requests import ClusterRequest
from wizard.engine.search.closest_cluster import shortfall_rank
from wizard.engine.search.layout import Layout, SizedLayout
from wizard.engine.search.project_search import ProjectSearch
from wizard.engine.search.standby_replication import ALL_METHODS, size_layout
from wizard.engine.search.topologies import fleet_exclusion_reason, fleet_layouts, has_site_failover
from wizard.model.inputs.pins import HARDWARE_PINS, NODE_PINS, PORT_PINS, SIZE_PINS
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.design import Design

_SIZE_PINS_BESIDES_PORTS = tuple(name for name in SIZE_PINS if name not in PORT_PINS)
"""Released first, since port pins seldom make a cluster too small."""


def design_for_pins(judged: Sequence[JudgedTopology], search: ProjectSearch) -> Design | None:
    """Return the closest design that keeps every pin; None if a sized topology keeps them, or none can be formed.

    In a project without guests that pins only the backup server, the design is that server alone.
    """
    context = search.context
    answers = search.context.answers
    if not answers.has_pins(HARDWARE_PINS):
        return None
    if not answers.groups and not answers.has_pins(NODE_PINS):
        has_backup_server = search.backup is not None and search.backup.server is not None
        return search.design_of([]) if has_backup_server else None
    if any(topology.design is not None and answers.pinned in (None, topology.id) for topology in judged):
        return None
    design = size_closest(pinned_layouts(search), search).design
    if design is None or not design.per_site or design.recovery.site_loss_survived:
        return design
    exclusion = fleet_exclusion_reason(context, has_site_failover(judged))
    blockers = as_blockers([] if exclusion is None else [exclusion])
    return replace(design, findings=sort_by_severity((*design.findings, *blockers)))


def pinned_layouts(search: ProjectSearch) -> list[Layout]:
    """Return the layouts that the pinned topology allows."""
    context = search.cache.context
    answers = context.answers
    layouts = []
    if answers.pinned is not Topology.FLEET:
        layouts.append(Layout.of(answers, context.rules, is_fleet=False))
    if answers.pinned in (None, Topology.FLEET) and answers.may_form_fleet:
        layouts.extend(fleet_layouts(context))
    return layouts


def size_closest(layouts: Sequence[Layout], search: ProjectSearch) -> SizedLayout:
    """Return the design that keeps the pins, with its blockers, or the reasons for none."""
    closest = replace(search, accepts_closest=True)
    # Without VMs, the pins are all that describes the cluster, so there is no design to follow.
    if search.context.answers.groups:
        for pins in _pins_to_release(layouts):
            for layout, reference in _ranked_without(pins, layouts, search):
                if not reference.fits:
                    continue
                sized = _size_like(reference, layout, closest)
                if sized.design is not None:
                    return sized
    results = [size_layout(layout, closest) for layout in layouts]
    ranked = [(shortfall_rank(sized.design, search.context), sized) for sized in results if sized.design is not None]
    if ranked:
        _, best = min(ranked, key=itemgetter(0))
        return best
    return results[0] if results else SizedLayout(None)


def _pins_to_release(layouts: Sequence[Layout]) -> list[tuple[str, ...]]:
    """Return the sets of pins to do without, the smaller one first."""
    for layout in layouts:
        if any(request.answers.pins.pinned(PORT_PINS) for request in layout.requests):
            return [_SIZE_PINS_BESIDES_PORTS, SIZE_PINS]
    return [SIZE_PINS]


def _ranked_without(
    pins: tuple[str, ...], layouts: Sequence[Layout], search: ProjectSearch
) -> list[tuple[Layout, SizedLayout]]:
    """Return each layout that has any of these pins, with its design without them; the best comes first."""
    references = []
    for layout in layouts:
        released = layout.changed(partial(_released, pins=pins))
        if released != layout:
            references.append((layout, size_layout(released, search)))
    return sorted(references, key=lambda pair: pair[1].rank)


def _released(request: ClusterRequest, pins: tuple[str, ...]) -> ClusterRequest:
    if request.answers.pins.pinned(pins):
        return replace(request, answers=request.answers.with_pins(**dict.fromkeys(pins)))
    return request


def _size_like(reference: SizedLayout, layout: Layout, search: ProjectSearch) -> SizedLayout:
    """Size a layout with the reference's topologies as the preferred ones, and with its replication if possible."""
    chosen = {request.key: (proposal.cluster.topology,) for request, proposal in reference.clusters if proposal.cluster}

    def preferring_chosen(request: ClusterRequest) -> ClusterRequest:
        return replace(request, preferred=(*chosen.get(request.key, ()), *request.preferred))

    layout = layout.changed(preferring_chosen)
    if reference.design is None or reference.design.standby is None:
        return size_layout(layout, search)
    same = size_layout(layout, search, [reference.design.standby.method])
    if same.fits:
        return same
    other = size_layout(layout, search, ALL_METHODS)
    is_replicated = any(proposal.cluster and proposal.cluster.replication for _, proposal in same.clusters)
    return same if is_replicated and not other.fits else other
