"""Cores and memory of a chosen design, before and after the planned failure, with their calculations."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.candidate import Candidate
from wizard.engine.compute.cores import GUEST_CORES, reserved_threads
from wizard.engine.compute.memory import GUEST_MEMORY, reserved_memory
from wizard.engine.compute.placement import Unplaced
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import Demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.topologies.kind import Shape
from wizard.model.assessment import Compute
from wizard.model.text import Text

ALL_PLACED = Text("every guest placed")
HA_PLACED = Text("every guest with HA placed")
"""Guests without HA stay down with their node, or are stopped to free room on the surviving nodes."""


def compute_figures(candidate: Candidate, left: Unplaced | None, context: Context, ledger: Ledger) -> Compute:
    """Return the available and required cores and memory, and whether every guest can be placed.

    ``unplaced_guest`` is the first guest that does not fit after the planned failure.
    """
    shape = candidate.shape
    demand = context.demand
    cores = _guest_cores(candidate, ledger)
    size = _guest_memory(candidate, ledger)

    def cores_needed(key: str, title: Text, vcpus: int) -> int:
        inputs = {"vcpus": (vcpus, "vcpus"), "ratio": (demand.vcpus_per_core, "vcpus/core")}
        return ledger.figure(f"compute.{key}", title, "ceil(vcpus / ratio)", "cores", inputs)

    def memory_needed(key: str, title: Text, amount: int) -> int:
        return ledger.figure(f"compute.{key}", title, "memory", "bytes", {"memory": (amount, "bytes")})

    def given(key: str, title: Text, formula: str, unit: str, each: int) -> int:
        inputs = {"nodes": (shape.nodes, "nodes"), "failures": (shape.failures, "nodes"), "each": (each, unit)}
        return ledger.figure(f"compute.{key}", title, formula, unit, inputs)

    every, surviving = "nodes * each", "(nodes - failures) * each"
    after = _after(planned=shape.failures > 0 and demand.surviving_vcpus > 0)
    return Compute(
        failures_tolerated=shape.failures,
        cores_needed=cores_needed("cores_needed", Text("Cores required by all VMs"), demand.counted_vcpus),
        cores_available=given("cores_available", Text("Cores for VMs"), every, "cores", cores),
        cores_after_failure=given("cores_after_failure", after[0], surviving, "cores", cores),
        memory_needed_bytes=memory_needed(
            "memory_needed_bytes", Text("Memory required by all VMs"), demand.memory_bytes
        ),
        memory_available_bytes=given("memory_available_bytes", Text("Memory for VMs"), every, "bytes", size),
        memory_after_failure_bytes=given("memory_after_failure_bytes", after[1], surviving, "bytes", size),
        cores_needed_after_failure=cores_needed("cores_needed_after_failure", after[2], demand.surviving_vcpus),
        memory_needed_after_failure_bytes=memory_needed(
            "memory_needed_after_failure_bytes", after[3], demand.surviving_memory_bytes
        ),
        placement_after_failure=_placement(left, shape, demand),
    )


def _after(*, planned: bool) -> tuple[Text, Text, Text, Text]:
    """Return the titles for available and required cores and memory after a planned or unplanned failure."""
    if planned:
        return (
            Text("Cores for VMs after the planned failure"),
            Text("Memory for VMs after the planned failure"),
            Text("Cores required by the surviving VMs"),
            Text("Memory required by the surviving VMs"),
        )
    return (
        Text("Cores for VMs; no failover reserve"),
        Text("Memory for VMs; no failover reserve"),
        Text("Cores required by VMs after a failure; no failover reserve"),
        Text("Memory required by VMs after a failure; no failover reserve"),
    )


def _placement(left: Unplaced | None, shape: Shape, demand: Demand) -> Text:
    if left is None:
        return HA_PLACED if shape.failures and demand.waiting_guests else ALL_PLACED
    return Text("no capacity for {guest}", guest=left.name)


def full_cores(cores: int, share: int | Fraction, key: str, ledger: Ledger) -> int | Fraction:
    """Return the cores of a node with each efficiency core counted as a share of one [cores]."""
    if share == 1:
        return cores
    title = Text("Cores per node, as two-thread core equivalents")
    return ledger.exact(key, title, "cores * share", "cores", {"cores": (cores, "cores"), "share": (share, "share")})


def _guest_cores(candidate: Candidate, ledger: Ledger) -> int:
    option, cpu, sockets = candidate.storage, candidate.cpu, candidate.variant.sockets
    reserved = ledger.amount(
        "compute.reserved_threads",
        Text("Threads reserved for the host, per node"),
        reserved_threads(candidate.shape.storage, [(pool.drive, pool.drives) for pool in option.pools]),
        "threads",
    )
    cores = full_cores(cpu.cores * sockets, cpu.core_share, "compute.full_cores", ledger)
    return ledger.figure(
        "compute.guest_cores_per_node",
        Text("Cores for VMs per node"),
        GUEST_CORES,
        "cores",
        {
            "threads": (cpu.threads * sockets, "threads"),
            "cores": (cores, "cores"),
            "reserved": reserved,
        },
    )


def _guest_memory(candidate: Candidate, ledger: Ledger) -> int:
    option, size = candidate.storage, candidate.memory.bytes
    reserved = ledger.amount(
        "compute.reserved_memory",
        Text("Memory reserved for the host, per node"),
        reserved_memory(candidate.shape.storage, *option.sums, size),
        "bytes",
    )
    return ledger.figure(
        "compute.guest_memory_per_node",
        Text("Memory for VMs per node"),
        GUEST_MEMORY,
        "bytes",
        {"memory": (size, "bytes"), "reserved": reserved},
    )
