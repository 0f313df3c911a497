"""Runbook steps for a backup without a new server: on the customer's machine, or only at a provider."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from wizard.handover.documents.backup import (
    CREDENTIAL_PROMPTS,
    EARLIER_JOBS_NOTE,
    HOURLY,
    JOBS_SUCCEED,
    PBS_MANAGER,
    STORAGES_ARE_ACTIVE,
    TOKEN_NOTE,
    add_storage_command,
    api_token_commands,
    backup_job_command,
    create_datastore_command,
    create_namespace_command,
    fleecing_notes,
    hosted_copy_commands,
    hosted_copy_step,
    provider_account_notes,
    prune_job_command,
    retention_text,
)
from wizard.handover.documents.backup_keys import encryption_warnings, key_steps
from wizard.handover.documents.steps import RunbookStep, ShellCommands, StepAction, prompt_command, run_on
from wizard.model.delivery.handover import HandoverPlan, Installation
from wizard.model.results.backup import OutsideBackup
from wizard.model.results.backup_facts import backup_facts
from wizard.model.values.text import Text

_STORE: Final = "vm-backups"
"""A datastore of its own keeps the prune job and the copies away from the customer's other backups."""
_STORAGE: Final = "pbs-backup"


def outside_backup_steps(plan: HandoverPlan, clusters: Sequence[Installation]) -> Iterator[RunbookStep]:
    """Yield the steps that prepare the datastore, connect these clusters to it, and copy its backups."""
    backup = plan.offer.design.outside_backup
    if backup is None:
        return
    namespaces = [cluster.name for cluster in plan.installations]
    if backup.target == "hosted":
        yield _provider_step(namespaces, plan)
    else:
        yield _datastore_step(backup, plan)
    yield from outside_cluster_steps(plan, clusters)
    facts = backup_facts(plan.offer.design)
    if facts.remote_copy is not None:
        # The duration of a backup on this machine is not known, so the copy looks for new ones every hour.
        yield hosted_copy_step(_on_customer_server(*hosted_copy_commands([_STORE], HOURLY)), namespaces, plan)
    if "tape" in facts.media:
        text = Text(
            "Connect the tape device to the customer’s backup server. Under Tape Backup, create a media pool and a "
            "weekly job for the datastore “{store}”. Protect each set until it is reused, and store it off site.",
            store=_STORE,
        )
        yield RunbookStep(Text("Copy to tape"), [text], JOBS_SUCCEED)
    if "removable" in facts.media:
        text = Text(
            "On the customer’s backup server, set up each removable disk as a removable datastore. Give it a sync job "
            "from the datastore “{store}”, and a prune job with this retention: {retention}.",
            store=_STORE,
            retention=retention_text(plan),
        )
        yield RunbookStep(Text("Copy to removable disks"), [text], JOBS_SUCCEED)


def outside_cluster_steps(plan: HandoverPlan, clusters: Sequence[Installation]) -> Iterator[RunbookStep]:
    """Yield the steps that create the backup job of each of these clusters, and hand over its key."""
    backup = plan.offer.design.outside_backup
    if backup is None:
        return
    for cluster in clusters:
        yield _backup_job_step(cluster, backup, plan)
        yield from key_steps(cluster, [_STORAGE], plan)


def _on_customer_server(*lines: str) -> ShellCommands:
    return run_on((), *lines, label=Text("On the customer’s backup server"))


def _provider_step(namespaces: Sequence[str], plan: HandoverPlan) -> RunbookStep:
    expected = Text("The prune job at the provider has this retention: {retention}.", retention=retention_text(plan))
    return RunbookStep(Text("Set up the datastore at the provider"), provider_account_notes(namespaces, plan), expected)


def _datastore_step(backup: OutsideBackup, plan: HandoverPlan) -> RunbookStep:
    instructions = Text(
        "The customer’s machine must run Proxmox Backup Server. DIRECTORY is a directory on its redundant drives with "
        "{size:size} of free space.",
        size=backup.capacity_bytes,
    )
    commands = _on_customer_server(
        prompt_command("DIRECTORY"),
        create_datastore_command(_STORE, plan, '"$DIRECTORY"'),
        prune_job_command(_STORE, plan),
    )
    expected = Text("The prune job of “{store}” has this retention: {retention}.")
    expected = expected.filled(store=_STORE, retention=retention_text(plan))
    check = _on_customer_server(f"{PBS_MANAGER} prune-job list")
    return RunbookStep(Text("Create the datastore"), [instructions, commands], expected, [check])


def _backup_job_step(cluster: Installation, backup: OutsideBackup, plan: HandoverPlan) -> RunbookStep:
    actions: list[StepAction] = [*encryption_warnings(plan), *fleecing_notes(cluster)]
    if backup.target == "hosted":
        actions.append(Text("SERVER, LOGIN, DATASTORE, FINGERPRINT and SECRET come from the provider."))
        variables = ["SERVER", "LOGIN", "DATASTORE"]
        account = '--datastore "$DATASTORE" --username "$LOGIN"'
    else:
        user = f"{cluster.name}-{_STORE}"
        token = api_token_commands(user, f"/datastore/{_STORE}/{cluster.name}", "DatastoreBackup")
        actions += [TOKEN_NOTE, _on_customer_server(create_namespace_command(_STORE, cluster.name), *token)]
        actions.append(Text("SERVER is the address of the customer’s backup server."))
        variables = ["SERVER"]
        account = f"--datastore {_STORE} --username '{user}@pbs!api'"
    add = add_storage_command(_STORAGE, f'--server "$SERVER" {account} --namespace {cluster.name}', plan)
    job = f"{backup_job_command(_STORAGE, cluster, plan)} --all 1"
    actions.append(run_on(cluster.first_node, *map(prompt_command, variables), *CREDENTIAL_PROMPTS, add, job))
    actions += _job_notes(cluster, plan)
    title = Text("{name}: set up backups", name=cluster.name)
    check = run_on(cluster.nodes, "pvesm status")
    return RunbookStep(title, actions, STORAGES_ARE_ACTIVE.filled(names=_STORAGE), [check])


def _job_notes(cluster: Installation, plan: HandoverPlan) -> Iterator[Text]:
    if cluster.running is not None:
        yield EARLIER_JOBS_NOTE
    if left_out := plan.offer.design.vms_without_backup:
        yield Text("Exclude the {n:VM|VMs} that the offer leaves out of the backup.", n=left_out)
    requirements = plan.offer.project.backup
    if requirements is not None and requirements.domains > 1:
        yield Text(
            "The offer has {n} separate keys or datastores. Repeat the steps for each under another name, and divide "
            "the VMs among their jobs.",
            n=requirements.domains,
        )
