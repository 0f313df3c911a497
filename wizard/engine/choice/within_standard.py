"""Search one topology within the design standard, and lower only those limits that no design can keep."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import cache

from wizard.engine.capacity.external import BLOCK_KINDS
from wizard.engine.choice.cheapest import SearchResult
from wizard.engine.demand.context import Context
from wizard.engine.demand.limits import LOOSEST_LIMITS, NO_LIMITS, Limits, enforced_limits, standard_limits
from wizard.engine.storage.rebuild import can_self_heal
from wizard.engine.topologies.limits import missed_node_limits
from wizard.engine.topologies.spec import Shape, StorageKind
from wizard.model.catalogue import Array
from wizard.model.standard import STANDARD_RULES

_SEARCH_RULES = tuple(rule for rule in STANDARD_RULES if rule not in ("subscription", "restore"))
"""The rules that limit a cluster's hardware."""


def search_closest_to_standard(
    search: Callable[[Limits], SearchResult], wanted: Limits, context: Context
) -> tuple[SearchResult, Limits]:
    """Return the cheapest design within the limits, or else within as many rules as can be kept, with those limits.

    Wide nodes and the assumed IOPS are kept first, then the rules from the most important to the least. A rule that
    cannot be kept is lowered to economy, and dropped only if that is impossible too.
    """
    search, kept = cache(search), LOOSEST_LIMITS
    if search(wanted).candidate is not None:
        return search(wanted), wanted
    if search(kept).candidate is None:
        return search(kept), kept
    trials: Iterable[Limits] = (NO_LIMITS, replace(kept, wide_nodes=True), replace(kept, assumed_iops=True))
    kept = next((trial for trial in trials if search(trial).candidate is not None), kept)
    economy = standard_limits(context.answers, context.rules, "economy")
    for rule in reversed(_SEARCH_RULES):
        trials = (kept.with_rule(rule, source) for source in (wanted, economy))
        kept = next((trial for trial in trials if search(trial).candidate is not None), kept)
    return search(kept), kept


def topology_limits(shapes: Sequence[Shape], context: Context) -> Limits:
    """Return the limits to search within, without those that rule out all these shapes of a topology."""
    limits = enforced_limits(context.answers, context.rules)
    if shapes[0].storage is StorageKind.EXTERNAL:
        limits = replace(limits, entry_array=limits.entry_array or _has_only_entry_arrays(context))
    if limits.max_mesh_nodes == 0:
        limits = replace(limits, max_mesh_nodes=None)
    if all(any(missed_node_limits(shape, limits, context)) for shape in reversed(shapes)):
        limits = limits.with_rule("nodes", NO_LIMITS)
    return limits


def _has_only_entry_arrays(context: Context) -> bool:
    return all(array.grade != "data-centre" for array in context.catalogue.arrays)


def has_avoidable_warning(shape: Shape, context: Context) -> bool:
    """Return whether a shape brings a warning that another shape of its topology may not have.

    Ceph without a spare node cannot rebuild a failed one, and snapshots on a shared LUN are a technology preview.
    """
    array = context.catalogue.parts.get(shape.array or "")
    if isinstance(array, Array):
        return array.protocol in BLOCK_KINDS
    return shape.storage is StorageKind.CEPH and shape.sites == 1 and not can_self_heal(shape)
