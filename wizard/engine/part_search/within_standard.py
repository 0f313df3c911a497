"""Search one topology within the design standard, and lower only those limits that no design can keep."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cache

from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.part_search.cheapest import SearchResult
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import (
    LOOSEST_LIMITS,
    NO_LIMITS,
    Limits,
    enforced_limits,
    standard_limits,
)
from wizard.engine.storage.node_pools import is_allowed_by_pins
from wizard.engine.topologies.node_counts import missed_node_limits
from wizard.model.inputs.standard import DESIGN_STANDARDS, STANDARD_RULES, DesignStandard, StandardRule

_OTHER_RULES: tuple[StandardRule, ...] = ("subscription", "restore", "zfs")
_SEARCH_RULES = tuple(rule for rule in STANDARD_RULES if rule not in _OTHER_RULES)
"""The rules that limit the hardware of one topology's cluster."""


def search_closest_to_standard(
    search: Callable[[Limits], SearchResult], wanted: Limits, context: Context, floor: Limits | None = None
) -> tuple[SearchResult, Limits]:
    """Return the cheapest design within the limits, or else within as many rules as can be kept, with those limits.

    Wide nodes and the assumed IOPS are kept first, then the rules from the most important to the least. A rule that
    cannot be kept is lowered one standard at a time, and dropped only if not even economy's limit can be kept.
    If a design keeps all of ``floor``, no rule falls below that.
    """
    search = cache(search)

    def has_design(limits: Limits) -> bool:
        return search(limits).candidate is not None

    for rule in _OTHER_RULES:
        wanted = wanted.with_rule(rule, NO_LIMITS)
    if has_design(wanted):
        return search(wanted), wanted
    kept = LOOSEST_LIMITS
    if not has_design(kept):
        return search(kept), kept
    trials = (NO_LIMITS, replace(kept, wide_nodes=True), replace(kept, assumed_iops=True))
    kept = next(filter(has_design, trials), kept)
    levels: tuple[DesignStandard, ...] = ("economy",)
    if context.answers.standard == "performance":
        levels = ("standard", "economy")
    lower_standards = [standard_limits(context.answers, context.rules, level) for level in levels]
    if floor is not None:
        for rule in _OTHER_RULES:
            floor = floor.with_rule(rule, NO_LIMITS)
        if has_design(floor):
            kept = floor
            lower_standards = []
    undecided = [rule for rule in reversed(_SEARCH_RULES) if kept.with_rule(rule, wanted) != kept]
    while undecided:
        # Step n keeps the first n undecided rules, so each step is stricter than the one before.
        steps = [kept]
        for rule in undecided:
            steps.append(steps[-1].with_rule(rule, wanted))
        if has_design(steps[-1]):
            return search(steps[-1]), steps[-1]
        first_failing = bisect_left(steps, True, lo=1, hi=len(undecided), key=lambda limits: not has_design(limits))
        missed = first_failing - 1
        trade_offs = (steps[missed].with_rule(undecided[missed], lower) for lower in lower_standards)
        kept = next(filter(has_design, trade_offs), steps[missed])
        undecided = undecided[missed + 1 :]
    return search(kept), kept


def next_lower_limits(shapes: Sequence[Shape], cache: SearchCache) -> Limits | None:
    """Return the limits that a design from own parts keeps, even if it cannot meet its standard.

    Otherwise one rule of a higher standard could be met at the cost of several of the lower one, and for less money.
    """
    context = cache.context
    rank = DESIGN_STANDARDS.index(context.answers.standard or "economy")
    if rank == 0 or context.catalogue.indicative:
        return None
    return topology_limits(shapes, cache, replace(context.answers, standard=DESIGN_STANDARDS[rank - 1]))


def topology_limits(shapes: Sequence[Shape], cache: SearchCache, answers: Answers | None = None) -> Limits:
    """Return the limits to search within, without those that rule out all these shapes of a topology."""
    context = cache.context
    limits = enforced_limits(answers or context.answers, context.rules)
    if any(shape.array for shape in shapes):
        limits = _attainable_array_limits(limits, cache)
    if limits.max_small_drives is not None and not _may_choose_large_drives(limits, shapes[0], context):
        limits = replace(limits, max_small_drives=None)
    # A topology that the standard does not recommend is still sized within its other limits.
    limits = replace(limits, replication=True)
    if limits.max_mesh_nodes == 0:
        limits = replace(limits, max_mesh_nodes=None)
    if all(any(missed_node_limits(shape, limits, context)) for shape in reversed(shapes)):
        limits = limits.with_rule("nodes", NO_LIMITS)
    return limits


def _attainable_array_limits(limits: Limits, cache: SearchCache) -> Limits:
    """Return the limits, without those on storage systems if none keeps them."""
    context = cache.context
    has_midrange = any(array.grade == "data-centre" for array in context.catalogue.arrays)
    limits = replace(limits, entry_array=limits.entry_array or not has_midrange)
    any_class = limits.with_rule("array", NO_LIMITS)
    trials = (limits, any_class)
    return next((trial for trial in trials if cache.with_limits(trial).arrays), limits)


def _may_choose_large_drives(limits: Limits, shape: Shape, context: Context) -> bool:
    """Return whether the search can avoid many small drives other than by adding nodes or unused capacity."""
    if context.answers.pins.drives_per_node is not None:
        return False
    is_ceph = shape.storage is StorageKind.CEPH
    for drive in context.catalogue.drives:
        is_large_flash = drive.kind != "hdd" and limits.max_drives_of(drive) is None
        if not is_large_flash:
            continue
        if is_allowed_by_pins(drive, "flash", context) and limits.allows_flash(drive, is_ceph=is_ceph):
            return True
    return False
