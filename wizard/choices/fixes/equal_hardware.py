"""Remedies that buy the same hardware. They have each other's effects, and share one optional item."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
from wizard.model.sales.remedy import Remedy
from wizard.offer.items.remedy_options import RemedyTrial


def parts_by_location(design: Design) -> Counter[tuple[str | None, str]]:
    """Return how many of each part a design buys, by location and part."""
    counts = Counter[tuple[str | None, str]]()
    for line in design.bill:
        counts[line.location, line.part] += line.quantity
    return counts


def changes_hardware(trial: RemedyTrial) -> bool:
    """Return whether a remedy adds or removes any part."""
    return parts_by_location(trial.before.sized) != parts_by_location(trial.after.sized)


def with_shared_effects(trials: Sequence[RemedyTrial]) -> Iterator[RemedyTrial]:
    """Yield each trial with the effects and the optional item of those that buy the same hardware."""
    for trial in trials:
        equals = [other for other in trials if other is not trial and _buys_the_same(trial, other)]
        if equals:
            remedy = _combined(trial.remedy, equals)
            yield replace(trial, remedy=remedy, same_hardware=tuple(other.remedy.key for other in equals))
        else:
            yield trial


def _buys_the_same(trial: RemedyTrial, other: RemedyTrial) -> bool:
    is_equal = parts_by_location(trial.after.sized) == parts_by_location(other.after.sized)
    return is_equal and changes_hardware(trial)


def _combined(remedy: Remedy, equals: Sequence[RemedyTrial]) -> Remedy:
    # What else changes is the same for all of them, and this remedy's effect already says it.
    benefits = [other.benefit for other in equals]
    remedy = replace(remedy, effect=join_texts((remedy.effect, *benefits), " "))
    for other in equals:
        option = other.remedy
        if remedy.positions:
            remedy = replace(remedy, repeated_positions=(*remedy.repeated_positions, *option.positions))
        elif option.positions:
            remedy = replace(
                remedy, once_net=option.once_net, per_year_net=option.per_year_net, positions=option.positions
            )
    return remedy


def distinct_remedies(trials: Iterable[RemedyTrial]) -> Iterator[Remedy]:
    """Yield one remedy for each purchase of hardware: the one that has the optional item, or else the first."""
    by_key = {trial.remedy.key: trial for trial in trials}
    for trial in by_key.values():
        equals = [other for key, other in by_key.items() if key == trial.remedy.key or key in trial.same_hardware]
        listed = next((other for other in equals if other.has_own_option), equals[0])
        if listed is trial:
            mends = dict.fromkeys(finding for other in equals for finding in other.remedy.mends)
            yield replace(trial.remedy, mends=tuple(mends))
