"""Findings about guests that cannot migrate, have no HA or need anti-affinity."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from wizard.engine.candidate import Candidate
from wizard.engine.compute.apart import labels
from wizard.engine.demand.context import Context
from wizard.model.assessment import Finding, Level
from wizard.model.measured import measured_use
from wizard.model.names import listed
from wizard.model.text import Text

if TYPE_CHECKING:
    from wizard.engine.backup.extras import Extras


def guests(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Report guests that need special handling when a node fails or is evacuated."""
    yield from _smaller(context)
    classes = context.demand.classes
    if candidate.shape.nodes == 1:
        return
    waiting = context.demand.waiting_guests
    if context.answers.ha and waiting:
        text = Text(
            "{n:VM without HA stays|VMs without HA stay} down after a node failure until the node is repaired.",
            n=waiting,
        )
        yield context.finding(Level.ADVICE, "recovery.repair_minutes", text)
    containers = [name for one in classes if one.container for name in one.names]
    if containers:
        text = Text(
            "Containers restart when migrated (up to {seconds} s to shut down): {names}.",
            seconds=context.rules("cluster.container_restart_s"),
            names=listed(containers),
        )
        yield context.finding(Level.ADVICE, "cluster.container_restart_s", text)
    fixed = [one for one in classes if not one.migratable]
    if fixed:
        text = Text(
            "Passthrough devices are not included in the sizing: check slots, lanes, space and power in the node that "
            "will host them."
        )
        yield context.finding(Level.WARNING, "cluster.local_resources", text)
    if lost := [name for one in fixed if not one.ha for name in one.names]:
        text = Text(
            "Tied to their node, with no live migration and no restart elsewhere if it fails: {names}.",
            names=listed(lost),
        )
        yield context.finding(Level.WARNING, "cluster.local_resources", text)
    if stated := [name for one in fixed if one.ha for name in one.names]:
        text = Text(
            "No live migration; HA restarts them only if every node has the same device, mapped under the same name: "
            "{names}.",
            names=listed(stated),
        )
        yield context.finding(Level.WARNING, "cluster.local_resources", text)
    yield from _apart(candidate, context)
    yield from _give_way(candidate, context)


def _smaller(context: Context) -> Iterator[Finding]:
    """Warn that sizing by usage requires smaller guest memory and a long enough measurement."""
    use = measured_use(context.answers.groups)
    if context.answers.reserve_percent is None or use is None:
        return
    if use.memory_bytes:
        text = Text(
            "Sized by usage: when migrating, allocate no more than {sized:size} of memory in total to the measured "
            "VMs. With their current allocation, the nodes may be too small.",
            sized=use.memory_bytes,
        )
        yield context.finding(Level.WARNING, "default.reserve_percent", text)
    least = context.rules("measured.days")
    if use.days is None or use.days < least:
        text = Text(
            "VMs are sized by usage, {period}. This may miss peak days: measure for {least:day|days} before ordering.",
            period=use.period,
            least=least,
        )
        yield context.finding(Level.WARNING, "measured.days", text)


def _apart(candidate: Candidate, context: Context) -> Iterator[Finding]:
    for label in labels(context):
        text = Text(
            "Create a negative resource affinity rule for {label}: {guests:VM|VMs} on {nodes:node|nodes}.",
            label=label.name,
            guests=label.guests,
            nodes=candidate.shape.nodes,
        )
        yield context.finding(Level.ADVICE, "cluster.apart_guests_per_node", text)


def _give_way(candidate: Candidate, context: Context) -> Iterator[Finding]:
    """Warn if guests without HA, which keep running on surviving nodes, may have to be stopped for room."""
    left = candidate.shape.survivors * candidate.guest_memory
    if candidate.shape.failures and context.demand.memory_bytes > left:
        text = Text(
            "After the planned failure, {left:size} of memory remains for VMs that need {all:size}: those without HA "
            "may have to be stopped to make room.",
            left=left,
            all=context.demand.memory_bytes,
        )
        yield context.finding(Level.WARNING, "default.node_failures", text)
