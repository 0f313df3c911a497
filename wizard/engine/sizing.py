"""Size one topology: find its cheapest design, or the reasons that exclude it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from wizard.engine.backup.extras import BackupPlan, Extras, quorum_host, with_own_networks
from wizard.engine.candidate import Candidate
from wizard.engine.choice.adding import added
from wizard.engine.choice.cheapest import cheapest
from wizard.engine.choice.obstacles import too_slow, why_not
from wizard.engine.choice.pins import against as against_pins
from wizard.engine.choice.pins import obstacle, pinned_shapes
from wizard.engine.choice.ranking import judge
from wizard.engine.choice.workshop import Workshop
from wizard.engine.compute.apart import kept_apart, too_close
from wizard.engine.demand.context import Context
from wizard.engine.design import build
from wizard.engine.recovery import in_time, too_late
from wizard.engine.stages import Stage, becomes, in_stages, stages
from wizard.engine.storage.adding import array_added
from wizard.engine.storage.arrays import attached, none_serves
from wizard.engine.tie_breaker import Machine, tie_breaker
from wizard.engine.topologies import ALL
from wizard.engine.topologies.kind import Kind, Shape, StorageKind
from wizard.engine.topologies.racks import in_one_rack, over_racks
from wizard.model.assessment import JudgedTopology, Reason, Verdict
from wizard.model.project import Topology
from wizard.model.text import Text

_KINDS = {kind.id: kind for kind in ALL}


class Sized(NamedTuple):
    """A judged topology, and the candidate behind its design if it has one."""

    judged: JudgedTopology
    candidate: Candidate | None = None


def size(kind: Kind, workshop: Workshop, backup: BackupPlan | None) -> JudgedTopology:
    """Size one topology and return its verdict.

    Parameters
    ----------
    kind
        The topology.
    workshop
        The search cache, which holds the parts, demand and rules.
    backup
        The project's backup servers, if any.

    Returns
    -------
    JudgedTopology
        Either excluded with reasons, or with the cheapest complete design, built in stages if the project requires it.
    """
    context = workshop.context
    pinned = context.answers.pinned
    if pinned is None or kind.id not in becomes(pinned) or not in_stages(context.rules):
        return anew(kind, workshop, backup).judged
    planned = stages(context)
    if isinstance(planned, Reason):
        return _excluded(kind.id, planned).judged
    first, *between, last = planned
    found = anew(_KINDS[pinned], Workshop(first.context), first.backup)
    for stage in between:
        found = expanded(found, (pinned,), stage)
    return expanded(found, (kind.id,), last).judged


def anew(kind: Kind, workshop: Workshop, backup: BackupPlan | None) -> Sized:
    """Size a topology from scratch."""
    context: Context = workshop.context
    roomy, reasons = possible_shapes(kind, workshop)
    if reasons:
        return _excluded(kind.id, *reasons)
    shapes = with_own_networks([shape for shape in roomy if in_time(shape, context)], backup, context)
    witness = _witness(shapes, workshop)
    found = cheapest(shapes, workshop, 0 if witness is None else witness.cents)
    if found.candidate is None:
        reason = (
            obstacle(shapes[-1], workshop) or why_not(found, shapes[-1], workshop)
            if shapes
            else too_slow(roomy, context)
        )
        return _excluded(kind.id, reason, candidates=found.judged)
    return _built(found.candidate, Extras(backup, quorum_host(context), witness), workshop, found.judged)


def expanded(sold: Sized, topologies: Sequence[Topology], stage: Stage) -> Sized:
    """Return the cheapest expansion of a design into one of these topologies, or the reason there is none."""
    if sold.candidate is None:
        return _excluded(topologies[0], *sold.judged.reasons)
    found = [_expanded(sold.candidate, _KINDS[one], stage) for one in topologies]
    priced = [(one.candidate.cents, one) for one in found if one.candidate is not None]
    return min(priced, key=lambda pair: pair[0])[1] if priced else found[0]


def _expanded(sold: Candidate, kind: Kind, stage: Stage) -> Sized:
    context, workshop = stage.context, Workshop(stage.context)

    def cannot(text: Text) -> Sized:
        return _excluded(kind.id, context.reason("expansion.first_years", text))

    if sold.array is not None:
        array = array_added(sold.array, context)
        if array is None:
            return cannot(Text("The storage system is too small or too slow, even with more drives of the same type."))
        workshop.arrays = (array,)
    every, reasons = possible_shapes(kind, workshop)
    if reasons:
        return _excluded(kind.id, *reasons)
    roomy = [shape for shape in every if shape.nodes >= sold.shape.nodes + stage.more_nodes * shape.sites]
    if not roomy:
        return cannot(Text("No node can be added."))
    shapes = with_own_networks([shape for shape in roomy if in_time(shape, context)], stage.backup, context)
    if not shapes:
        return _excluded(kind.id, too_slow(roomy, context))
    found = added(sold, shapes, workshop)
    if isinstance(found, Text):
        return cannot(found)
    return _built(found, Extras(stage.backup, quorum_host(context), _witness(shapes, workshop)), workshop, len(shapes))


def _witness(shapes: Sequence[Shape], workshop: Workshop) -> Machine | None:
    return tie_breaker(workshop) if any(shape.tie_breaker for shape in shapes) else None


def _built(candidate: Candidate, extras: Extras, workshop: Workshop, candidates: int) -> Sized:
    topology, design = candidate.shape.topology, build(candidate, extras, workshop)
    late = too_late(design.recovery, workshop.context)
    if late is not None:
        return _excluded(topology, late, candidates=candidates)
    judged = judge(topology, design, candidates)
    return Sized(judged, None if judged.design is None else candidate)


def _excluded(topology: Topology, *reasons: Reason, candidates: int = 0) -> Sized:
    return Sized(JudgedTopology(topology, Verdict.EXCLUDED, reasons, None, candidates=candidates))


def possible_shapes(kind: Kind, workshop: Workshop) -> tuple[list[Shape], tuple[Reason, ...]]:
    """Return the shapes of a topology that the requirements allow, with storage, or the reasons for none."""
    context = workshop.context
    if reasons := kind.against(context) or against_pins(kind, context):
        return [], reasons
    every = list(pinned_shapes(kind, context))
    spread = list(over_racks(every, context))
    if every and not spread:
        return [], (in_one_rack(every[-1], context),)
    roomy = kept_apart(spread, context)
    if spread and not roomy:
        return [], (too_close(spread, context),)
    if not roomy or roomy[0].storage is not StorageKind.EXTERNAL:
        return roomy, ()
    served = list(attached(roomy, workshop.arrays, context))
    return served, () if served else none_serves(roomy[0], context)
