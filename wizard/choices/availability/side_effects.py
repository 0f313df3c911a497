"""What another entry of the Backup list does to the copies and to a standby site."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.choices.availability.backup_choices import NO_BACKUP, OWN_MACHINE, BackupPurchase
from wizard.choices.availability.state import BackupState
from wizard.model.inputs.answers import get_answer
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.results.change_pricing import PricedChange
from wizard.model.values.text import Text

_COPY_NAMES: Final = {
    "backup.offsite": Text("the off-site copy"),
    "backup.s3": Text("the S3 copy"),
    "backup.tape": Text("the offline copy"),
    "backup.removable": Text("the offline copy"),
}


def removed_copies(state: BackupState, target: BackupPurchase) -> Text | None:
    """Return the names of the chosen copies that an entry removes."""
    answers = target.answers(state.project, None) or {}
    names = []
    for path, name in _COPY_NAMES.items():
        is_chosen = get_answer(state.project, path) not in (None, False, "none")
        is_cleared = path in answers and answers[path] is None
        if is_chosen and is_cleared and name not in names:
            names.append(name)
    return join_with_and(names) if names else None


def describe_removed_copies(state: BackupState) -> Iterator[Text]:
    """Say which entries remove copies."""
    if not state.shows_copies:
        return
    # The provider and the customer's product remove the same copies as doing without a backup.
    if (copies := removed_copies(state, NO_BACKUP)) is not None:
        yield Text("Switching to a provider, the customer’s product or no backup removes {copies}.", copies=copies)
    if state.target is not OWN_MACHINE and (copies := removed_copies(state, OWN_MACHINE)) is not None:
        yield Text("Switching to the customer’s machine removes {copies}.", copies=copies)


def describe_side_effects(change: PricedChange) -> Text | None:
    """Say what else a choice changes, starting with what a standby site needs in place of the backups."""
    side_changes = change.describe_side_changes()
    before = None if change.basis is None else change.basis.assessment.chosen
    standby = None if change.design is None else change.design.standby
    if before is None or not before.configuration.syncs_backups:
        return side_changes
    if standby is None or standby.method == "backup-sync":
        return side_changes
    method = Text("Ceph mirroring") if standby.mirrors_rbd else Text("ZFS replication")
    reason = Text("The standby site would need {method} instead of the backup copy.", method=method)
    return join_texts(filter(None, (reason, side_changes)), " ")
