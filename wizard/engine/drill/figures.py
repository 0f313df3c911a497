"""The figures of one failure, each with its calculation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.demand.formula import Amount
from wizard.engine.demand.ledger import Ledger
from wizard.engine.drill.copies import fill, refill
from wizard.engine.drill.outcome import Outcome
from wizard.engine.drill.plant import Plant
from wizard.engine.topologies.restart import STARTS
from wizard.model.text import Text
from wizard.model.units import SECONDS_PER_MINUTE, share


@dataclass(frozen=True, slots=True)
class Figures:
    """Figures for the matching fields of :class:`~wizard.model.failures.Failure`."""

    votes: int
    copies: int
    fill: int | None
    refill: int | None
    seconds: int | None
    seconds_at_most: int | None


def figures(plant: Plant, now: Outcome, ledger: Ledger) -> Figures:
    """Calculate the votes, copies, fill and outage times of one cluster."""

    def rest(unit: str, title: Text, every: int, left: int) -> int:
        given = {unit: (int(every), unit), "lost": (every - left, unit)}
        return ledger.figure(f"failure.{unit}_left", title, f"{unit} - lost", unit, given)

    def most(key: str, title: Text, amounts: Sequence[Amount | None], unit: str) -> int | None:
        worst = max(filter(None, amounts), key=lambda one: Fraction(one.value(plant.rules)), default=None)
        return None if worst is None else ledger.amount(key, title, worst, unit)

    design, copies = plant.design, min(one.copies for one in now.pools)
    votes = rest("votes", Text("Remaining votes"), design.quorum.votes, now.reach.votes)
    copies = rest("copies", Text("Remaining replicas of the worst-affected data"), design.storage.copies, copies)
    title = Text("Fill level at the end of the planning period, after any rebuild")
    filled = most("failure.fill", title, [fill(plant, one) for one in now.pools if one.copies], "share")
    if filled is not None:
        given = {"fill": (filled, "share"), "percent": (share(Fraction(1)), "share")}
        filled = ledger.figure("failure.fill_percent", title, "ceil(fill / percent)", "percent", given)
    times = [refill(plant, one) for one in now.pools if now.watched]
    minutes = most("failure.refill_minutes", Text("Time for Ceph to rebuild the replicas"), times, "minutes")
    return Figures(votes, copies, filled, minutes, *_seconds(plant, now, minutes, ledger))


def _seconds(plant: Plant, now: Outcome, refilled: int | None, ledger: Ledger) -> tuple[int | None, int | None]:
    if now.state == "stops":
        return None, None
    if not now.waits and not now.fates.moved:
        return 0, 0
    if now.waits:
        given = {"rebuild": (refilled, "minutes"), "minute": (SECONDS_PER_MINUTE, "s")}
        pause = ledger.figure("failure.seconds", Text("VM downtime"), "rebuild * minute", "s", given)
        return pause, pause
    title = Text("Time until the first VM starts on another node")
    first = ledger.figure("failure.seconds", title, "first", "s", first="recovery.first_start_s")
    last = ledger.figure(
        "failure.seconds_at_most",
        Text("Time until a failed node’s VMs are running again"),
        f"ceil(release + master + rounds + {STARTS.text})",
        "s",
        {
            "guests": (plant.demand.surviving_guests, "guests"),
            "failures": (len(now.lost), "nodes"),
            "nodes": (len(plant.nodes), "nodes"),
            "survivors": (len(plant.nodes) - len(now.lost), "nodes"),
        },
        release="recovery.release_s",
        master="recovery.master_s",
        rounds="recovery.rounds_s",
        start="recovery.guest_start_s",
        workers="recovery.workers",
    )
    return first, last


def compute_left(every: Sequence[tuple[Plant, Outcome]], ledger: Ledger) -> tuple[int, int]:
    """Return the cores and memory [bytes] still available to guests across all clusters."""

    def left(key: str, title: Text, unit: str, name: str) -> int:
        sizes = [getattr(plant.design.compute, name) for plant, _ in every]
        lost = sum(size // len(plant.nodes) * len(now.lost) for size, (plant, now) in zip(sizes, every, strict=True))
        return ledger.figure(key, title, "before - lost", unit, {"before": (sum(sizes), unit), "lost": (lost, unit)})

    return (
        left("failure.cores_left", Text("Remaining cores for VMs"), "cores", "cores_available"),
        left("failure.memory_left_bytes", Text("Remaining memory for VMs"), "bytes", "memory_available_bytes"),
    )
