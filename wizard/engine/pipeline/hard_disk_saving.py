"""Hard disks for the file servers that are on flash only because the project names no medium for them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from wizard.engine.requirements.guests import summarise_guests
from wizard.engine.requirements.storage_media import groups_to_offer_hard_disks
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.project import Project
from wizard.model.labels.names import abbreviate_vm_groups
from wizard.model.results.change_pricing import Change
from wizard.model.results.scenario import Scenario
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

MEDIUM_KEY: Final = "workload.groups.storage"
ON_HARD_DISKS: Final = Text("Large VMs on hard disks")


class _Move(NamedTuple):
    names: Text | str
    changes: AnswerChanges


def hard_disk_changes(project: Project, rules: Rulebook) -> Iterator[Change]:
    """Yield the change for a saving hint. Its title still lacks the amount."""
    move = _move_to_hard_disks(project, rules)
    if move is not None:
        text = Text(
            "Hard disks instead of flash would save {less:estimate} {currency}. They are slower, and suit files and "
            "archives, but not databases. Choose them under Workload as the storage of: {names}."
        )
        yield Change.of_answers(MEDIUM_KEY, text.filled(names=move.names), move.changes)


def hard_disk_step(project: Project, rules: Rulebook) -> Scenario | None:
    """Return the step towards a budget. Its title is the trade-off."""
    move = _move_to_hard_disks(project, rules)
    if move is None:
        return None
    text = Text("slower hard disks instead of flash for {names} (not suitable for databases)", names=move.names)
    return Scenario(MEDIUM_KEY, text, move.changes)


def _move_to_hard_disks(project: Project, rules: Rulebook) -> _Move | None:
    groups = project.workload.groups
    moved = groups_to_offer_hard_disks(summarise_guests(groups), rules)
    if not moved:
        return None
    moved_ids = {id(group) for group in moved}
    changed = (group.model_copy(update={"storage": "disk"}) if id(group) in moved_ids else group for group in groups)
    return _Move(abbreviate_vm_groups(moved), {"workload.groups": tuple(changed)})
