"""Savings that are possible if unanswered, price-relevant questions get a less strict answer."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction

from wizard.engine.backup.extras import BackupPlan
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.pricing import OfferPrices
from wizard.engine.sizing import size
from wizard.engine.topologies import replicated, single
from wizard.engine.topologies.kind import Kind
from wizard.model.assessment import Assumption, JudgedTopology
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class Milder:
    """The smallest additional topology that becomes feasible when a default answer is relaxed."""

    key: str
    """Path of the unspecified project field."""
    text: Text
    """Message that states the saving; the amount is filled in later from the offer's prices."""
    judged: JudgedTopology


def milder(context: Context, backup: BackupPlan | None) -> tuple[Milder, ...]:
    """Return the topologies that become feasible if some data loss is allowed or HA is dropped."""
    return tuple(_milder(context, backup))


def _milder(context: Context, backup: BackupPlan | None) -> Iterator[Milder]:
    answers, rules = context.answers, context.rules
    if not answers.ha or len(answers.sites) > 1:
        return
    if answers.rpo_stated is None:
        minutes = rules("replication.interval_default")
        found = _first(
            (replicated.TWO_NODES, replicated.CLUSTER), replace(answers, rpo_minutes=minutes), context, backup
        )
        if found is not None:
            text = Text(
                "Acceptable data loss was not specified: allowing {minutes:minute|minutes} saves {less:money} "
                "{currency}.",
                minutes=minutes,
            )
            yield Milder("availability.rpo_minutes", text, found)
    if answers.ha_assumed:
        alone = replace(answers, ha=False, ha_unset=False, node_failures=0, rpo_minutes=answers.rpo_stated)
        found = _first((single.RAID, single.ZFS), alone, context, backup)
        if found is not None:
            text = Text(
                "The need for HA was not specified: a single server without HA costs {less:money} {currency} less."
            )
            yield Milder("availability.ha", text, found)


def _first(
    kinds: Iterable[Kind], answers: Answers, context: Context, backup: BackupPlan | None
) -> JudgedTopology | None:
    """Return the first topology that can be sized with the modified answers."""
    eased = replace(context, answers=answers, demand=demand(answers, Ledger(context.rules)))
    workshop = Workshop(eased)
    sized = (size(kind, workshop, backup) for kind in kinds)
    return next((one for one in sized if one.design is not None), None)


def decisive(
    assumptions: Iterable[Assumption],
    found: Iterable[Milder],
    best: JudgedTopology | None,
    prices: OfferPrices,
    rules: Rulebook,
) -> Iterator[Assumption]:
    """Yield the assumptions, adding to the price-relevant ones the saving from a less strict answer."""
    known = {one.key: one for one in found}
    for assumption in assumptions:
        one = known.get(assumption.key)
        less = None if one is None else _saved(best, prices.judged(one.judged), rules)
        if one is None or less is None:
            yield assumption
            continue
        yield replace(assumption, saves=one.text.filled(less=less, currency=prices.code))


def _saved(best: JudgedTopology | None, other: JudgedTopology, rules: Rulebook) -> Decimal | None:
    """Return the saving of ``other`` over ``best``; None if it is minor or would reveal a purchase price."""
    if best is None or best.design is None or other.design is None:
        return None
    if any(line.at_cost for design in (best.design, other.design) for line in design.bill):
        return None
    price = best.design.price.total_net
    less = price - other.design.price.total_net
    return less if less > 0 and Fraction(less) >= rules("choice.decisive_share") * Fraction(price) else None
