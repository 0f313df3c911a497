"""Signed differences in the recommended design's figures after the answers changed."""

from __future__ import annotations

from collections.abc import Callable
from decimal import ROUND_HALF_UP, Decimal

from wizard.model.assessment import Assessment, Design, Verdict
from wizard.model.money import ZERO, to_cents
from wizard.model.names import TOPOLOGIES, VERDICTS
from wizard.model.text import Text


def changes(before: Assessment, after: Assessment, more: Decimal | None = None) -> dict[str, Text]:
    """Return the differences between two recommended designs by panel figure; empty if either is missing.

    ``price_delta`` is the increase in the total; it defaults to the difference of the designs' prices.
    """
    first, second = before.best, after.best
    if first is None or second is None or first.design is None or second.design is None:
        return {}
    found = _figures(first.design, second.design)
    if first.id is not second.id:
        found["topology"] = Text("previously: {topology}", topology=TOPOLOGIES[first.id])
    if more is None:
        more = second.design.price.total_net - first.design.price.total_net
    if more and before.currency == after.currency:
        found["price"] = money(more, after.currency)
    return found


def result(assessment: Assessment, total: Decimal, before: tuple[Assessment, Decimal] | None = None) -> Text:
    """Summarise the recommendation in one sentence for screen readers: price, nodes and changes.

    ``total`` is the offer total; ``before`` is the assessment to compare with, and its total.
    """
    best = assessment.best
    if best is None or best.design is None:
        return Text("No topology fits. {why}", why=assessment.recommendation)
    said = Text("{amount:number} {currency}", amount=_whole(total), currency=assessment.currency)
    more = ZERO if before is None or before[0].currency != assessment.currency else _whole(total - before[1])
    if more > 0:
        said = Text("{price}, {amount:number} more", price=said, amount=more)
    elif more:
        said = Text("{price}, {amount:number} less", price=said, amount=-more)
    said = Text("{price}; {n:node|nodes}", price=said, n=compute_nodes(best.design))
    if before is not None and before[0].best is not None and before[0].best.id is not best.id:
        said = Text("{result}; now {topology}", result=said, topology=TOPOLOGIES[best.id])
    if best.verdict is Verdict.OVER_BUDGET:
        said = Text("{result}; {verdict}", result=said, verdict=VERDICTS[best.verdict])
    return said


def _whole(amount: Decimal) -> Decimal:
    return to_cents(amount).to_integral_value(ROUND_HALF_UP)


def money(amount: Decimal, currency: str) -> Text:
    """Format a signed amount in whole units, since differences are only displayed, never summed."""
    return Text("{amount:+number} {currency}", amount=_whole(amount), currency=currency)


def nodes(amount: int) -> Text:
    """Format a signed number of nodes."""
    return Text("{n:+node|nodes}", n=amount)


def number(amount: int) -> Text:
    return Text("{n:+number}", n=amount)


def size(amount: int) -> Text:
    return Text("{size:+size}", size=amount)


def compute_nodes(design: Design) -> int:
    """Return the number of nodes in a design that run guests."""
    return sum(one.count for one in design.nodes if one.role == "compute")


def _figures(old: Design, new: Design) -> dict[str, Text]:
    found: dict[str, Text] = {}
    if compute_nodes(old) != compute_nodes(new):
        found["nodes"] = nodes(compute_nodes(new) - compute_nodes(old))
    pairs: dict[str, tuple[tuple[int, int], tuple[int, int], Callable[[int], Text]]] = {
        "cores": (_cores(old), _cores(new), number),
        "memory": (_memory(old), _memory(new), size),
        "storage": (_storage(old), _storage(new), size),
    }
    for key, ((needed, there), (needed_now, there_now), write) in pairs.items():
        text = _use(needed_now - needed, there_now - there, write)
        if text is not None:
            found[key] = text
    if old.ports_per_node != new.ports_per_node:
        found["ports"] = number(new.ports_per_node - old.ports_per_node)
    rto, rto_now = old.recovery.rto_minutes, new.recovery.rto_minutes
    if rto is not None and rto_now is not None and rto != rto_now:
        found["recovery"] = Text("{change} min", change=number(rto_now - rto))
    if old.power.typical_watts != new.power.typical_watts:
        found["power"] = Text("{change} W", change=number(new.power.typical_watts - old.power.typical_watts))
    return found


def _use(needed: int, there: int, write: Callable[[int], Text]) -> Text | None:
    """Format the change in available capacity or, if there is none, the change in demand."""
    if there:
        return write(there)
    return Text("{needed} required", needed=write(needed)) if needed else None


def _cores(design: Design) -> tuple[int, int]:
    compute = design.compute
    if compute.failures_tolerated:
        return compute.cores_needed_after_failure, compute.cores_after_failure
    return compute.cores_needed, compute.cores_available


def _memory(design: Design) -> tuple[int, int]:
    compute = design.compute
    if compute.failures_tolerated:
        return compute.memory_needed_after_failure_bytes, compute.memory_after_failure_bytes
    return compute.memory_needed_bytes, compute.memory_available_bytes


def _storage(design: Design) -> tuple[int, int]:
    return design.storage.needed_bytes, design.storage.usable_bytes
