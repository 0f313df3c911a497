"""Runbook steps for the keys of encrypted backups, wherever the backups are stored."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from wizard.handover.documents.steps import Checklist, RunbookStep, StepAction, StepWarning, prompt_command, run_on
from wizard.model.delivery.handover import HandoverPlan, Installation
from wizard.model.results.backup_facts import backup_facts
from wizard.model.values.text import Text

NEW_KEY_OPTION: Final = "--encryption-key autogen"
_EXISTING_STORAGE: Final = '"$STORAGE"'


def _key_path(storage: str) -> str:
    return f"/etc/pve/priv/storage/{storage}.enc"


def encryption_warnings(plan: HandoverPlan) -> Iterator[StepWarning]:
    """Warn if the offer has readable copies outside the premises, while encryption can still be set up."""
    if not plan.encrypts_backups and backup_facts(plan.offer.design).leaves_premises:
        yield StepWarning(
            Text(
                "The backups are not encrypted: whoever holds a copy, at a provider or on removable media, can read "
                "all VM data. Unless the customer accepts this, have encryption turned on in Rackwright and the "
                "folder regenerated before you continue."
            )
        )


def key_steps(cluster: Installation, new_storages: Sequence[str], plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps that give the customer the key of each of a cluster's backup storages."""
    if not plan.encrypts_backups:
        return
    if new_storages:
        yield _hand_over_step(Text("{name}: hand over the encryption key", name=cluster.name), cluster, new_storages)
    if any(target.exists for target in cluster.targets):
        title = Text("{name}: encrypt the existing backup", name=cluster.name)
        yield _hand_over_step(title, cluster, [_EXISTING_STORAGE], _existing_storage_actions(cluster))


def _existing_storage_actions(cluster: Installation) -> list[StepAction]:
    # A new key would replace the one that the earlier backups need.
    add_key = f"[ -e {_key_path(_EXISTING_STORAGE)} ] || pvesm set {_EXISTING_STORAGE} {NEW_KEY_OPTION}"
    return [
        StepWarning(
            Text(
                "With a new key, the next backup is a full one that shares no data with the earlier backups: check "
                "that the datastore has space for it. The earlier backups stay readable without a key, so keep them "
                "out of every copy that leaves the premises."
            )
        ),
        Text(
            "STORAGE is the cluster’s Backup Server storage; repeat this step if there are several. A storage that "
            "already has a key keeps it."
        ),
        run_on(cluster.first_node, prompt_command("STORAGE"), add_key),
    ]


def _hand_over_step(
    title: Text, cluster: Installation, storages: Sequence[str], preparation: Sequence[StepAction] = ()
) -> RunbookStep:
    print_keys = (f"proxmox-backup-client key paperkey {_key_path(name)} --output-format text" for name in storages)
    tasks = [
        Text("Print the output, and write the name of the cluster and the storage on it."),
        Text("Save the key in the customer’s password safe, which must not depend on this cluster."),
        Text("Give the printout to the customer, who stores it off site and apart from the backups."),
    ]
    actions = [
        *preparation,
        Text("No backup can be restored without its key, so it must also be kept outside the cluster. Display it:"),
        run_on(cluster.first_node, *print_keys),
        Checklist(tasks),
        Text("To restore on a new cluster, add the backup storage there and upload this key under Encryption."),
    ]
    check = run_on(cluster.first_node, *(f"pvesh get /storage/{name}" for name in storages))
    expected = Text(
        "The value of “encryption-key” matches the fingerprint on the printout. The customer has confirmed receipt of "
        "the printout."
    )
    return RunbookStep(title, actions, expected, [check])
