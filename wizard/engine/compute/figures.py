"""Cores and memory of a chosen design, before and after the planned failure, with their calculations."""

from __future__ import annotations

from fractions import Fraction
from typing import NamedTuple

from wizard.engine.candidate import Candidate
from wizard.engine.compute.cores import GUEST_CORES_FORMULA, reserved_threads
from wizard.engine.compute.memory import GUEST_MEMORY_FORMULA, reserved_memory
from wizard.engine.compute.placement import UnplacedGuest
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import Demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.topologies.spec import Shape
from wizard.model.assessment import Compute
from wizard.model.text import Text

ALL_PLACED = Text("every guest placed")
HA_PLACED = Text("every guest with HA placed")
"""Guests without HA stay down with their node, or are stopped to free room on the surviving nodes."""


def build_compute_figures(
    candidate: Candidate, unplaced_guest: UnplacedGuest | None, context: Context, ledger: Ledger
) -> Compute:
    """Return the available and required cores and memory, and whether every guest can be placed.

    ``unplaced_guest`` is the first guest that does not fit after the planned failure.
    """
    shape = candidate.shape
    demand = context.demand
    cores = _record_guest_cores(candidate, ledger)
    memory = _record_guest_memory(candidate, ledger)

    def record_cores(key: str, title: Text, vcpus: int) -> int:
        inputs = {"vcpus": (vcpus, "vcpus"), "ratio": (demand.vcpus_per_core, "vcpus/core")}
        return ledger.record_figure(f"compute.{key}", title, "ceil(vcpus / ratio)", "cores", inputs)

    def record_memory(key: str, title: Text, amount: int) -> int:
        return ledger.record_figure(f"compute.{key}", title, "memory", "bytes", {"memory": (amount, "bytes")})

    def record_total(key: str, title: Text, formula: str, unit: str, per_node: int) -> int:
        inputs = {"nodes": (shape.nodes, "nodes"), "failures": (shape.failures, "nodes"), "each": (per_node, unit)}
        return ledger.record_figure(f"compute.{key}", title, formula, unit, inputs)

    on_all, on_survivors = "nodes * each", "(nodes - failures) * each"
    titles = _after_failure_titles(planned=shape.failures > 0 and demand.surviving_vcpus > 0)
    return Compute(
        failures_tolerated=shape.failures,
        cores_needed=record_cores("cores_needed", Text("Cores required by all VMs"), demand.weighted_vcpus),
        cores_available=record_total("cores_available", Text("Cores for VMs"), on_all, "cores", cores),
        cores_after_failure=record_total("cores_after_failure", titles.cores, on_survivors, "cores", cores),
        memory_needed_bytes=record_memory(
            "memory_needed_bytes", Text("Memory required by all VMs"), demand.memory_bytes
        ),
        memory_available_bytes=record_total("memory_available_bytes", Text("Memory for VMs"), on_all, "bytes", memory),
        memory_after_failure_bytes=record_total(
            "memory_after_failure_bytes", titles.memory, on_survivors, "bytes", memory
        ),
        cores_needed_after_failure=record_cores(
            "cores_needed_after_failure", titles.cores_needed, demand.surviving_vcpus
        ),
        memory_needed_after_failure_bytes=record_memory(
            "memory_needed_after_failure_bytes", titles.memory_needed, demand.surviving_memory_bytes
        ),
        placement_after_failure=_describe_placement(unplaced_guest, shape, demand),
    )


class _AfterFailureTitles(NamedTuple):
    """Titles of the figures after a failure."""

    cores: Text
    memory: Text
    cores_needed: Text
    memory_needed: Text


def _after_failure_titles(*, planned: bool) -> _AfterFailureTitles:
    """Return the titles for available and required cores and memory after a planned or unplanned failure."""
    if planned:
        return _AfterFailureTitles(
            Text("Cores for VMs after the planned failure"),
            Text("Memory for VMs after the planned failure"),
            Text("Cores required by the surviving VMs"),
            Text("Memory required by the surviving VMs"),
        )
    return _AfterFailureTitles(
        Text("Cores for VMs; no failover reserve"),
        Text("Memory for VMs; no failover reserve"),
        Text("Cores required by VMs after a failure; no failover reserve"),
        Text("Memory required by VMs after a failure; no failover reserve"),
    )


def _describe_placement(unplaced_guest: UnplacedGuest | None, shape: Shape, demand: Demand) -> Text:
    if unplaced_guest is None:
        return HA_PLACED if shape.failures and demand.non_ha_guests else ALL_PLACED
    return Text("no capacity for {guest}", guest=unplaced_guest.name)


def record_full_cores(cores: int, share: int | Fraction, key: str, ledger: Ledger) -> int | Fraction:
    """Return the cores of a node with each efficiency core counted as a share of one [cores]."""
    if share == 1:
        return cores
    title = Text("Cores per node, as two-thread core equivalents")
    return ledger.record_fraction(
        key, title, "cores * share", "cores", {"cores": (cores, "cores"), "share": (share, "share")}
    )


def _record_guest_cores(candidate: Candidate, ledger: Ledger) -> int:
    option, cpu, sockets = candidate.storage, candidate.cpu, candidate.variant.sockets
    reserved = ledger.record_amount(
        "compute.reserved_threads",
        Text("Threads reserved for the host, per node"),
        reserved_threads(candidate.shape.storage, [(pool.drive, pool.drives) for pool in option.pools]),
        "threads",
    )
    cores = record_full_cores(cpu.cores * sockets, cpu.core_share, "compute.full_cores", ledger)
    return ledger.record_figure(
        "compute.guest_cores_per_node",
        Text("Cores for VMs per node"),
        GUEST_CORES_FORMULA,
        "cores",
        {
            "threads": (cpu.threads * sockets, "threads"),
            "cores": (cores, "cores"),
            "reserved": reserved,
        },
    )


def _record_guest_memory(candidate: Candidate, ledger: Ledger) -> int:
    option, size = candidate.storage, candidate.memory.bytes
    reserved = ledger.record_amount(
        "compute.reserved_memory",
        Text("Memory reserved for the host, per node"),
        reserved_memory(candidate.shape.storage, *option.drive_totals, size),
        "bytes",
    )
    return ledger.record_figure(
        "compute.guest_memory_per_node",
        Text("Memory for VMs per node"),
        GUEST_MEMORY_FORMULA,
        "bytes",
        {"memory": (size, "bytes"), "reserved": reserved},
    )
