"""Divide a storage system among the clusters that use it. Each gets a LUN or export of its own."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from fractions import Fraction

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.horizon import project_demand
from wizard.model.inputs.project import ExternalStorage
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import floor_exact


def holds_data(storage: ExternalStorage, disk_bytes: int) -> bool:
    """Return whether a storage system can hold some VM disks, if need be above its fill limit."""
    return disk_bytes + (storage.other_data or 0) <= storage.usable


def planned_disk_bytes(answers: Answers, rules: Rulebook) -> int:
    """Return the VM disks of a cluster at the end of the planning period [bytes]."""
    return int(project_demand(answers, Ledger(rules)).disk_bytes)


def with_divided_arrays(clusters: Sequence[Answers], rules: Rulebook) -> list[Answers]:
    """Return the answers of a site's clusters, in which a system that several of them use is only their share."""
    divided = list(clusters)
    systems = Counter(storage.system for answers in clusters for storage in answers.storage if storage.system)
    for system in (name for name, users in systems.items() if users > 1):
        rows = {
            number: storage
            for number, answers in enumerate(clusters)
            for storage in answers.storage
            if storage.system == system
        }
        needs = {number: planned_disk_bytes(clusters[number], rules) for number in rows}
        for number, share in _shares(next(iter(rows.values())), needs).items():
            whole = rows[number]
            other_data = whole.other_data and floor_exact(whole.other_data * share)
            part = whole.model_copy(
                update={"usable": max(1, floor_exact(whole.usable * share)), "other_data": other_data}
            )
            storage = tuple(part if row is whole else row for row in divided[number].storage)
            divided[number] = replace(divided[number], storage=storage)
    return divided


def _shares(storage: ExternalStorage, needs: Mapping[int, int]) -> dict[int, Fraction]:
    """Divide a system by the data of the clusters that fit on it together, taking them in order.

    A cluster that does not fit gets what the others leave, so that its design can say how much is missing.
    """
    served: dict[int, int] = {}
    for number, needed in needs.items():
        if holds_data(storage, sum(served.values()) + needed):
            served[number] = needed
    total = sum(served.values())
    left = max(Fraction(0), 1 - Fraction(total, storage.usable))
    shares = dict.fromkeys(needs, left)
    for number, needed in served.items():
        shares[number] = Fraction(needed, total) if total else Fraction(1, len(served))
    return shares
