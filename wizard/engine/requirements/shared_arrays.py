"""Divide a storage system among the clusters that use it. Each gets a LUN or export of its own."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from fractions import Fraction

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.design_standard import reserve_on_disks, stored_bytes
from wizard.engine.requirements.grown_demand import project_demand
from wizard.model.inputs.project import ExternalStorage
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_exact, floor_exact


def holds_data(storage: ExternalStorage, disk_bytes: int) -> bool:
    """Return whether a storage system can hold some VM disks, if need be above its fill limit."""
    return disk_bytes + (storage.other_data or 0) <= storage.usable


def is_expandable(storage: ExternalStorage, answers: Answers) -> bool:
    """Return whether the customer is to provide what a storage lacks: it is imported, and holds today's data."""
    return storage.may_have_more and holds_data(storage, stored_bytes(answers))


def planned_disk_bytes(answers: Answers, rules: Rulebook) -> int:
    """Return the VM disks of a cluster at the end of the planning period [bytes]."""
    return int(project_demand(answers, Ledger(rules)).disk_bytes)


def is_worth_keeping(storage: ExternalStorage, answers: Answers, rules: Rulebook) -> bool:
    """Return whether a storage lasts long enough to be preselected. Our own reserve is no reason to replace it."""
    if not is_expandable(storage, answers):
        return holds_data(storage, planned_disk_bytes(answers, rules))
    planned = planned_disk_bytes(replace(answers, years=rules.whole("existing.array_years")), rules)
    return holds_data(storage, ceil_exact(planned / (1 + reserve_on_disks(answers))))


def with_divided_arrays(clusters: Sequence[Answers], rules: Rulebook) -> list[Answers]:
    """Return the answers of a site's clusters, in which a system that several of them use is only their share."""
    divided = list(clusters)
    user_counts = Counter[str]()
    for answers in clusters:
        user_counts.update(storage.system for storage in answers.storage if storage.system)
    shared_systems = [system for system, users in user_counts.items() if users > 1]
    for system in shared_systems:
        rows = _rows_by_cluster(system, clusters)
        needs = {number: planned_disk_bytes(clusters[number], rules) for number in rows}
        first_row = next(iter(rows.values()))
        if first_row.may_have_more and not holds_data(first_row, sum(needs.values())):
            # Each cluster keeps the room for today's data, and reports what it lacks beyond that.
            needs = {number: stored_bytes(clusters[number]) for number in rows}
        for number, share in _shares(first_row, needs).items():
            whole = rows[number]
            part = _part_of(whole, share)
            storage = tuple(part if row is whole else row for row in divided[number].storage)
            divided[number] = replace(divided[number], storage=storage)
    return divided


def _rows_by_cluster(system: str, clusters: Sequence[Answers]) -> dict[int, ExternalStorage]:
    """Return the rows that describe a storage system, by the index of the cluster that uses each."""
    rows = {}
    for number, answers in enumerate(clusters):
        for storage in answers.storage:
            if storage.system == system:
                rows[number] = storage
    return rows


def _part_of(storage: ExternalStorage, share: Fraction) -> ExternalStorage:
    usable = max(1, floor_exact(storage.usable * share))
    other_data = storage.other_data
    if other_data:
        other_data = floor_exact(other_data * share)
    imported_size = usable if storage.may_have_more else None
    return storage.model_copy(update={"usable": usable, "imported_size": imported_size, "other_data": other_data})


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
