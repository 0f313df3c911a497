"""Choose the simplest placement and HA rules with which every VM restarts after each planned failure."""

from __future__ import annotations

from collections.abc import Iterator
from enum import IntEnum
from itertools import tee
from typing import NamedTuple

from wizard.engine.compute.restart.layouts import Layout, uneven_layouts
from wizard.engine.compute.restart.nodes_and_failures import LostNodes, RestartCluster
from wizard.engine.compute.restart.replay import VmPlacement, restart_vms
from wizard.engine.compute.restart.vms import Vm
from wizard.model.values.text import Text, VmNames


class Harm(IntEnum):
    """How badly a restart fails."""

    OTHERS_MUST_STOP = 1
    NO_ROOM = 2


class FailedRestart(NamedTuple):
    """A planned failure that a placement does not survive, and the largest VM that it displaces."""

    harm: Harm
    lost: LostNodes
    vm: Vm

    @property
    def text(self) -> Text:
        """What cannot be promised, and why."""
        text = Text(
            "If {n:server fails|servers fail}, not every VM can restart: there is no room for {vm} ({size:size})."
        )
        if self.harm is Harm.OTHERS_MUST_STOP:
            text = Text(
                "If {n:server fails|servers fail}, VMs without HA must be stopped to make room for {vm} ({size:size})."
            )
        return text.filled(n=len(self.lost), vm=VmNames((self.vm.name,)), size=self.vm.configured_bytes)


def plan_placement(cluster: RestartCluster) -> VmPlacement:
    """Return the placement that the drill simulates and the handover sets up.

    The VMs are spread evenly and left to HA's scheduler if that works. Otherwise, node priorities steer all VMs,
    so that each returns after a repair, and if need be some nodes run less.
    If nothing works, the placement with the least harm is returned.
    """
    even = Layout(cluster)
    unsteered = even.placement()
    if even.is_complete and (not cluster.planned.failures or _is_robust(unsteered)):
        return unsteered
    best = unsteered
    least_harm: Harm | None = None
    for placement in _placements(cluster, even):
        failure = find_failed_restart(placement)
        if failure is None:
            return placement
        if least_harm is None or failure.harm < least_harm:
            least_harm = failure.harm
            best = placement
    return best


def find_unavoidable_failure(cluster: RestartCluster) -> FailedRestart | None:
    """Return the failure of :func:`plan_placement`, if it has one, without looking for the simplest placement."""
    mildest = None
    for placement in _placements(cluster, Layout(cluster)):
        failure = find_failed_restart(placement)
        if failure is None:
            return None
        if mildest is None or failure.harm < mildest.harm:
            mildest = failure
    return mildest


def _placements(cluster: RestartCluster, even: Layout) -> Iterator[VmPlacement]:
    """Yield the placements with rules, then those that depend on the scheduler and on the order of the IDs."""
    to_steer, to_leave = tee(_complete_layouts(cluster, even))
    # An administrator follows no rules, and rules for a sample of the failures would not cover the others.
    if cluster.demand.restarts_manually or cluster.has_too_many_failures:
        yield from (layout.placement() for layout in to_leave)
        return
    # A VM that is kept apart gets a strict rule of few nodes, on which its partner could block it. So small ones are
    # left to the scheduler if that works.
    apart = {index for index, vm in enumerate(cluster.vms) if vm.apart is not None}
    small_apart = {index for index in apart if cluster.vms[index].memory_bytes <= cluster.headroom}
    for layout in to_steer:
        if small_apart:
            yield layout.steered_placement(except_for=small_apart)
        yield layout.steered_placement()
    yield from (layout.placement() for layout in to_leave)


def _complete_layouts(cluster: RestartCluster, even: Layout) -> Iterator[Layout]:
    """Yield the layouts in which every VM has a node. An uneven one may overfill disks only as a last resort."""
    if even.is_complete:
        yield even
    for layout in uneven_layouts(cluster):
        if layout.overfills_disks and even.is_complete:
            continue
        if layout.is_complete:
            yield layout


def _is_robust(placement: VmPlacement) -> bool:
    """Return whether the scheduler alone restarts all VMs, even if they get other IDs."""
    if find_failed_restart(placement) is not None:
        return False
    return placement.cluster.has_only_small_vms or find_failed_restart(placement, largest_last=True) is None


def find_failed_restart(placement: VmPlacement, *, largest_last: bool = False) -> FailedRestart | None:
    """Return the first of the most harmful planned failures; None if the placement survives them all."""
    worst = None
    for lost in placement.cluster.planned_failures:
        failure = _replay(placement, lost, largest_last=largest_last)
        if failure is not None and failure.harm is Harm.NO_ROOM:
            return failure
        if worst is None:
            worst = failure
    return worst


def _replay(placement: VmPlacement, lost: LostNodes, *, largest_last: bool) -> FailedRestart | None:
    """Return the harm of one failure. Too few replicas are not counted: no memory would mend that."""
    cluster = placement.cluster
    restart = restart_vms(placement, lost, largest_last=largest_last)
    if restart.overloading or restart.without_node:
        harm = Harm.NO_ROOM
    elif restart.giving_way and not cluster.stops_other_vms:
        harm = Harm.OTHERS_MUST_STOP
    else:
        return None
    displaced = restart.without_node or placement.displaced_by(lost)
    largest = max((cluster.vms[index] for index in displaced), key=lambda vm: vm.memory_bytes)
    return FailedRestart(harm, lost, largest)
