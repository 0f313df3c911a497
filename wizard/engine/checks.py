"""Run the design checks of all engine packages; each finding carries its rule and source."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from wizard.engine.backup import findings as backup
from wizard.engine.backup.extras import Extras
from wizard.engine.candidate import Candidate
from wizard.engine.choice import findings as choice
from wizard.engine.compute import findings as compute
from wizard.engine.compute import licences
from wizard.engine.demand.context import Context
from wizard.engine.network import findings as network
from wizard.engine.storage import findings as storage
from wizard.engine.topologies import findings as topologies
from wizard.model.assessment import Finding, Level

Check = Callable[[Candidate, Extras, Context], Iterator[Finding]]


def check(candidate: Candidate, extras: Extras, context: Context) -> tuple[Finding, ...]:
    """Return all findings of a design, most severe first."""
    return by_gravity(finding for one in _CHECKS for finding in one(candidate, extras, context))


def by_gravity(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Return the findings sorted most severe first."""
    order = list(Level)
    return tuple(sorted(findings, key=lambda finding: order.index(finding.level)))


_CHECKS: tuple[Check, ...] = (
    topologies.redundancy,
    topologies.racks,
    topologies.empty_sites,
    topologies.latency,
    storage.replication,
    storage.ceph,
    storage.one_busy_guest,
    storage.system_drives,
    storage.device_classes,
    storage.trays,
    topologies.mesh,
    storage.existing_storage,
    storage.new_array,
    storage.onboard,
    network.slow_production,
    network.corosync,
    topologies.qdevice,
    topologies.monitors,
    topologies.stretch,
    topologies.size,
    compute.guests,
    choice.chassis,
    choice.supplies,
    choice.room,
    licences.licences,
    choice.processors,
    network.uplinks,
    backup.missing_backup,
)
