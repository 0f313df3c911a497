"""The figures of one failure, each with its calculation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.calculation.formula import BoundFormula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.drill.cluster_model import ClusterModel
from wizard.engine.drill.outcome import FailureOutcome
from wizard.engine.drill.pool_state import pool_fill, recovery_time
from wizard.engine.topologies.restart_time import GUEST_STARTS_FORMULA, start_duration
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_MINUTE, ceil_div, percent_to_share


@dataclass(frozen=True, slots=True)
class FailureFigures:
    """Figures for the matching fields of :class:`~wizard.model.results.failures.Failure`."""

    votes: int
    copies: int
    fill_percent: int | None
    recovery_minutes: int | None
    seconds: int | None
    seconds_at_most: int | None


def compute_failure_figures(model: ClusterModel, outcome: FailureOutcome, ledger: Ledger) -> FailureFigures:
    """Calculate the votes, copies, fill and outage times of one cluster."""

    def record_remaining(unit: str, title: Text, total: int, remaining: int) -> int:
        inputs = {unit: (int(total), unit), "lost": (total - remaining, unit)}
        return ledger.record_figure(f"failure.{unit}_left", title, f"{unit} - lost", unit, inputs)

    def record_maximum(key: str, title: Text, amounts: Sequence[BoundFormula | None], unit: str) -> int | None:
        worst = max(filter(None, amounts), key=lambda amount: Fraction(amount.value(model.rules)), default=None)
        return None if worst is None else ledger.record_amount(key, title, worst, unit)

    design = model.design
    copies = min(pool.copies for pool in outcome.pools)
    votes = record_remaining("votes", Text("Remaining votes"), design.quorum.votes, outcome.connectivity.votes)
    copies = record_remaining("copies", Text("Remaining replicas of the worst-affected data"), model.copies, copies)
    title = Text("Fill level at the end of the planning period, after any rebuild")
    max_fill = record_maximum("failure.fill", title, [pool_fill(model, pool) for pool in outcome.pools], "share")
    if max_fill is not None:
        inputs = {"fill": (max_fill, "share"), "percent": (percent_to_share(Fraction(1)), "share")}
        max_fill = ledger.record_figure("failure.fill_percent", title, "ceil(fill / percent)", "percent", inputs)
    times = [recovery_time(model, pool) for pool in outcome.pools if outcome.monitor_quorum]
    minutes = record_maximum("failure.refill_minutes", Text("Time for Ceph to rebuild the replicas"), times, "minutes")
    return FailureFigures(votes, copies, max_fill, minutes, *_outage_seconds(model, outcome, minutes, ledger))


def _outage_seconds(
    model: ClusterModel, outcome: FailureOutcome, recovery_minutes: int | None, ledger: Ledger
) -> tuple[int | None, int | None]:
    if outcome.state == "stops":
        return None, None
    if not outcome.awaits_recovery and not outcome.failover.moved:
        return 0, 0
    if outcome.awaits_recovery:
        inputs = {"rebuild": (recovery_minutes, "minutes"), "minute": (SECONDS_PER_MINUTE, "s")}
        pause = ledger.record_figure("failure.seconds", Text("VM downtime"), "rebuild * minute", "s", inputs)
        return pause, pause
    if model.restarts_manually:
        guests = ceil_div(model.demand.surviving_guests * len(outcome.lost), len(model.nodes))
        title = Text("Manual restart on another node")
        minutes = ledger.record_amount("failure.restart_minutes", title, start_duration(guests), "minutes")
        inputs = {"minutes": (minutes, "minutes"), "minute": (SECONDS_PER_MINUTE, "s")}
        pause = ledger.record_figure("failure.seconds", Text("VM downtime"), "minutes * minute", "s", inputs)
        return pause, pause
    title = Text("Time until the first VM starts on another node")
    first = ledger.record_figure("failure.seconds", title, "first", "s", first="recovery.first_start_s")
    last = ledger.record_figure(
        "failure.seconds_at_most",
        Text("Time until a failed node’s VMs are running again"),
        f"ceil(release + master + rounds + {GUEST_STARTS_FORMULA.text})",
        "s",
        {
            "guests": (model.demand.surviving_guests, "guests"),
            "failures": (len(outcome.lost), "nodes"),
            "nodes": (len(model.nodes), "nodes"),
            "survivors": (len(model.nodes) - len(outcome.lost), "nodes"),
        },
        release="recovery.release_s",
        master="recovery.master_s",
        rounds="recovery.rounds_s",
        start="recovery.guest_start_s",
        workers="recovery.workers",
    )
    return first, last


def remaining_compute(outcomes: Sequence[tuple[ClusterModel, FailureOutcome]], ledger: Ledger) -> tuple[int, int]:
    """Return the cores and memory [bytes] still available to guests across all clusters."""

    def record_remaining(key: str, title: Text, unit: str, attribute: str) -> int:
        before = sum(getattr(node_set, attribute) for model, _ in outcomes for node_set in model.node_sets.values())
        lost = sum(getattr(model.node_sets[node], attribute) for model, outcome in outcomes for node in outcome.lost)
        return ledger.record_figure(key, title, "before - lost", unit, {"before": (before, unit), "lost": (lost, unit)})

    return (
        record_remaining("failure.cores_left", Text("Remaining cores for VMs"), "cores", "guest_cores"),
        record_remaining("failure.memory_left_bytes", Text("Remaining memory for VMs"), "bytes", "guest_memory_bytes"),
    )
