"""Size one topology: find its cheapest design, or the reasons that exclude it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from wizard.engine.backup.extras import AuxiliaryMachines, BackupPlan, choose_quorum_host, with_separate_networks
from wizard.engine.candidate import Candidate
from wizard.engine.choice.cheapest import find_cheapest_design
from wizard.engine.choice.exclusion_reasons import no_design_reason, slow_restart_reason
from wizard.engine.choice.expansion import cheapest_expansion
from wizard.engine.choice.pins import pin_exclusion_reasons, pinned_parts_reason, pinned_shapes
from wizard.engine.choice.ranking import judge_topology
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.compute.anti_affinity import anti_affinity_reason, filter_by_anti_affinity
from wizard.engine.demand.context import Context
from wizard.engine.design import build_design
from wizard.engine.recovery import meets_rto, rto_violation
from wizard.engine.stages import ExpansionStage, expansion_topologies, is_staged, plan_stages
from wizard.engine.storage.arrays import attach_external_storage, no_external_storage_reasons
from wizard.engine.storage.expansion import expand_array
from wizard.engine.tie_breaker import AuxiliaryMachine, cheapest_tie_breaker
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.racks import distribute_over_racks, rack_loss_reason
from wizard.engine.topologies.spec import Shape, StorageKind, TopologySpec
from wizard.model.assessment import JudgedTopology, Reason, Verdict
from wizard.model.project import Topology
from wizard.model.text import Text

_KINDS_BY_ID = {kind.id: kind for kind in TOPOLOGY_SPECS}


class SizedTopology(NamedTuple):
    """A judged topology, and the candidate behind its design if it has one."""

    judged: JudgedTopology
    candidate: Candidate | None = None


def size_topology(kind: TopologySpec, cache: SearchCache, backup: BackupPlan | None) -> JudgedTopology:
    """Size one topology and return its verdict.

    Parameters
    ----------
    kind
        The topology.
    cache
        The search cache, which holds the parts, demand and rules.
    backup
        The project's backup servers, if any.

    Returns
    -------
    JudgedTopology
        Either excluded with reasons, or with the cheapest complete design, built in stages if the project requires it.
    """
    context = cache.context
    pinned = context.answers.pinned
    if pinned is None or kind.id not in expansion_topologies(pinned) or not is_staged(context.rules):
        return size_new_cluster(kind, cache, backup).judged
    planned = plan_stages(context)
    if isinstance(planned, Reason):
        return _excluded_result(kind.id, planned).judged
    first, *intermediate, last = planned
    sized = size_new_cluster(_KINDS_BY_ID[pinned], SearchCache(first.context), first.backup)
    for stage in intermediate:
        sized = size_expansion(sized, (pinned,), stage)
    return size_expansion(sized, (kind.id,), last).judged


def size_new_cluster(kind: TopologySpec, cache: SearchCache, backup: BackupPlan | None) -> SizedTopology:
    """Size a topology from scratch."""
    context: Context = cache.context
    allowed, reasons = possible_shapes(kind, cache)
    if reasons:
        return _excluded_result(kind.id, *reasons)
    shapes = with_separate_networks([shape for shape in allowed if meets_rto(shape, context)], backup, context)
    witness = _tie_breaker_if_needed(shapes, cache)
    search_result = find_cheapest_design(shapes, cache, 0 if witness is None else witness.cents)
    if search_result.candidate is None:
        reason = (
            pinned_parts_reason(shapes[-1], cache) or no_design_reason(search_result, shapes[-1], cache)
            if shapes
            else slow_restart_reason(allowed, context)
        )
        return _excluded_result(kind.id, reason, candidates=search_result.evaluated)
    return _build_and_judge(
        search_result.candidate,
        AuxiliaryMachines(backup, choose_quorum_host(context), witness),
        cache,
        search_result.evaluated,
    )


def size_expansion(base: SizedTopology, topologies: Sequence[Topology], stage: ExpansionStage) -> SizedTopology:
    """Return the cheapest expansion of a design into one of these topologies, or the reason there is none."""
    if base.candidate is None:
        return _excluded_result(topologies[0], *base.judged.reasons)
    results = [_expand_to_topology(base.candidate, _KINDS_BY_ID[topology], stage) for topology in topologies]
    priced = [(result.candidate.cents, result) for result in results if result.candidate is not None]
    return min(priced, key=lambda pair: pair[0])[1] if priced else results[0]


def _expand_to_topology(base: Candidate, kind: TopologySpec, stage: ExpansionStage) -> SizedTopology:
    context, cache = stage.context, SearchCache(stage.context)

    def exclude(text: Text) -> SizedTopology:
        return _excluded_result(kind.id, context.reason("expansion.first_years", text))

    if base.array is not None:
        array = expand_array(base.array, context)
        if array is None:
            return exclude(Text("The storage system is too small or too slow, even with more drives of the same type."))
        cache.arrays = (array,)
    allowed, reasons = possible_shapes(kind, cache)
    if reasons:
        return _excluded_result(kind.id, *reasons)
    large_enough = [shape for shape in allowed if shape.nodes >= base.shape.nodes + stage.more_nodes * shape.sites]
    if not large_enough:
        return exclude(Text("No node can be added."))
    shapes = with_separate_networks(
        [shape for shape in large_enough if meets_rto(shape, context)], stage.backup, context
    )
    if not shapes:
        return _excluded_result(kind.id, slow_restart_reason(large_enough, context))
    expansion = cheapest_expansion(base, shapes, cache)
    if isinstance(expansion, Text):
        return exclude(expansion)
    return _build_and_judge(
        expansion,
        AuxiliaryMachines(stage.backup, choose_quorum_host(context), _tie_breaker_if_needed(shapes, cache)),
        cache,
        len(shapes),
    )


def _tie_breaker_if_needed(shapes: Sequence[Shape], cache: SearchCache) -> AuxiliaryMachine | None:
    return cheapest_tie_breaker(cache) if any(shape.tie_breaker for shape in shapes) else None


def _build_and_judge(
    candidate: Candidate, extras: AuxiliaryMachines, cache: SearchCache, candidates: int
) -> SizedTopology:
    topology, design = candidate.shape.topology, build_design(candidate, extras, cache)
    violation = rto_violation(design.recovery, cache.context)
    if violation is not None:
        return _excluded_result(topology, violation, candidates=candidates)
    judged = judge_topology(topology, design, candidates)
    return SizedTopology(judged, None if judged.design is None else candidate)


def _excluded_result(topology: Topology, *reasons: Reason, candidates: int = 0) -> SizedTopology:
    return SizedTopology(JudgedTopology(topology, Verdict.EXCLUDED, reasons, None, candidates=candidates))


def possible_shapes(kind: TopologySpec, cache: SearchCache) -> tuple[list[Shape], tuple[Reason, ...]]:
    """Return the shapes of a topology that the requirements allow, with storage, or the reasons for none."""
    context = cache.context
    if reasons := kind.exclusion_reasons(context) or pin_exclusion_reasons(kind, context):
        return [], reasons
    all_shapes = list(pinned_shapes(kind, context))
    rack_shapes = list(distribute_over_racks(all_shapes, context))
    if all_shapes and not rack_shapes:
        return [], (rack_loss_reason(all_shapes[-1], context),)
    allowed = filter_by_anti_affinity(rack_shapes, context)
    if rack_shapes and not allowed:
        return [], (anti_affinity_reason(rack_shapes, context),)
    if not allowed or allowed[0].storage is not StorageKind.EXTERNAL:
        return allowed, ()
    with_storage = list(attach_external_storage(allowed, cache.arrays, context))
    return with_storage, () if with_storage else no_external_storage_reasons(allowed[0], context)
