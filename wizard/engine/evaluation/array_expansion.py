"""The capacity that the customer must add to an imported array, and when."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.evaluation.runway import array_runway
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import reserve_on_disks
from wizard.engine.topologies.preconditions import existing_capacity, expansion_bytes
from wizard.model.results.findings import ARRAY_EXPANSION_KEY, Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text


def check_array_expansion(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Warn of the missing capacity, which the offer lists as not included."""
    array = cluster.external
    if array is None or not array.may_have_more:
        return
    missing = expansion_bytes(array, context)
    if not missing:
        return
    until = array_runway(existing_capacity(array, context).usable_bytes, context).until
    if until is not None and reserve_on_disks(context.answers):
        when = Text("its datastores hold the data and the planned reserve until {day:month}", day=until)
    elif until is not None:
        when = Text("its datastores last until {day:month}, without a reserve", day=until)
    elif reserve_on_disks(context.answers):
        when = Text("its datastores hold today’s data, but already lack part of the planned reserve")
    else:
        when = Text("its datastores are too small from the start")
    text = Text("The existing storage needs {size:size} more: {when}. Check whether it has unassigned space.")
    exclusion = Text("{size:size} more capacity on your storage system: {when}", size=missing, when=when)
    warning = context.finding(Level.WARNING, ARRAY_EXPANSION_KEY, text.filled(size=missing, when=when))
    yield replace(warning, exclusion=exclusion)
