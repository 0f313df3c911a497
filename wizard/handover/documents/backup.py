"""Runbook steps for Backup Server: datastores and jobs, an account per writer, and further copies."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from wizard.handover.documents.backup_keys import NEW_KEY_OPTION, encryption_warnings, key_steps
from wizard.handover.documents.drives import zpool_commands
from wizard.handover.documents.steps import (
    RunbookStep,
    ShellCommands,
    StepAction,
    StepWarning,
    interval_schedule,
    join_machine_names,
    prompt_command,
    run_on,
    standby_list_path,
)
from wizard.handover.documents.storage import BLOCK_PROTOCOLS
from wizard.model.delivery.handover import Failover, HandoverPlan, Installation, Machine, Target
from wizard.model.labels.names import describe_retention
from wizard.model.parts.node_group import PoolLayout, total_count
from wizard.model.results.backup import BackupDesign, ObjectCopy, RemovableCopy, TapeCopy
from wizard.model.results.missing_copy import describe_missing_copy
from wizard.model.values.text import Text
from wizard.model.values.units import HOURS_PER_DAY, MINUTES_PER_HOUR

PBS_MANAGER = "proxmox-backup-manager"
_BACKUP_START_HOUR = 21
"""Hour at which the daily backup begins."""
HOURLY = "--schedule hourly"
CREDENTIAL_PROMPTS = (prompt_command("FINGERPRINT"), prompt_command("SECRET", secret=True))
_CREDENTIAL_OPTIONS = '--fingerprint "$FINGERPRINT" --password "$SECRET"'
TOKEN_NOTE = Text(
    "The token can back up and restore, but not delete. Its secret is shown only once, as “value”; the node prompts "
    "for it and for the fingerprint."
)
STORAGES_ARE_ACTIVE = Text(
    "Active on every node: {names}. A size of 0 is correct: the token has rights only on its namespace."
)
EARLIER_JOBS_NOTE = Text("Keep the existing backup jobs until a restore from the new server has been tested.")
JOBS_SUCCEED = Text("Each job ends with TASK OK when started with “Run now” in the web interface.")
_UNKNOWN_VALUE = re.compile(r"\$\{?(BACKUP\d*_(?:ADDRESS|DATASTORE)|NAMESPACE|STORAGE)\b")
"""A shell variable that must be prompted for, such as ``$BACKUP1_ADDRESS`` or ``${NAMESPACE:+/$NAMESPACE}``."""
_UNKNOWN_VALUES_NOTE = Text(
    "The variables ending in _ADDRESS and _DATASTORE are those of the existing backup server with that number. STORAGE "
    "and NAMESPACE are those under which the running cluster backs up to it, as listed in /etc/pve/storage.cfg."
)


class _Datastore(NamedTuple):
    """The shell words for a target's backups on one server; variables where a running server is not known."""

    address: str
    store: str
    namespace: str
    acl_path: str

    @property
    def storage_options(self) -> str:
        return f"--server {self.address} --datastore {self.store} --namespace {self.namespace}"


def _datastore(server: Machine, target: Target) -> _Datastore:
    if not server.running:
        return _Datastore(
            server.address, target.store, target.namespace, f"/datastore/{target.store}/{target.namespace}"
        )
    stem = server.device.upper().replace("-", "")
    address = f'"${stem}_ADDRESS"'
    store = f'"${stem}_DATASTORE"'
    if target.exists:  # its namespace may be the root, which has no name
        return _Datastore(address, store, '"$NAMESPACE"', f"/datastore/{store}${{NAMESPACE:+/$NAMESPACE}}")
    return _Datastore(address, store, target.namespace, f"/datastore/{store}/{target.namespace}")


def _run_with_prompts(machine: Machine, *lines: str) -> ShellCommands:
    """Return commands that first prompt for what they need to know about a running backup server."""
    return run_on(machine, *map(prompt_command, dict.fromkeys(_UNKNOWN_VALUE.findall(" ".join(lines)))), *lines)


def with_variables_explained(actions: Sequence[StepAction]) -> list[StepAction]:
    """Return a step's actions, preceded by a note if they prompt for values of a running backup server."""
    for action in actions:
        if isinstance(action, ShellCommands) and any(map(_UNKNOWN_VALUE.search, action.lines)):
            return [_UNKNOWN_VALUES_NOTE, *actions]
    return list(actions)


def backup_steps(plan: HandoverPlan, clusters: Sequence[Installation]) -> Iterator[RunbookStep]:
    """Yield the steps of all backup servers, and those that connect these clusters to them."""
    design = plan.offer.design.backup
    servers = plan.having("backup")
    if design is None or not servers:
        return
    stores = [f"store{domain}" for domain in range(1, design.domains + 1)]
    if plan.to_install("backup"):
        yield _datastores_step(plan, design, stores)
    yield from (*_existing_server_steps(plan), *cluster_backup_steps(plan, clusters))
    if not (local_servers := tuple(server for server in servers[: design.side_by_side] if not server.running)):
        return
    if design.offsite == "hosted" or plan.offer.design.has_provider_copy:
        namespaces = sorted({target.namespace for cluster in plan.installations for target in cluster.targets})
        commands = run_on(local_servers, *hosted_copy_commands(stores, _follow_up_schedule(design)))
        yield hosted_copy_step(commands, namespaces, plan)
    if design.tape is not None:
        yield _tape_step(local_servers, stores, design.tape)
    if design.removable is not None:
        yield _removable_disk_step(local_servers, stores, design.removable, plan)
    if design.object_store is not None:
        yield _object_store_step(local_servers, stores, design.object_store, design, plan)


def cluster_backup_steps(plan: HandoverPlan, clusters: Sequence[Installation]) -> Iterator[RunbookStep]:
    """Yield the steps that create the backup jobs of these clusters and copy their backups to the other server."""
    if (design := plan.offer.design.backup) is None:
        return
    for cluster in clusters:
        if new_targets := _new_targets(cluster):
            yield _backup_jobs_step(cluster, plan)
        yield from key_steps(cluster, [target.name for target in new_targets], plan)
    names = {cluster.name for cluster in clusters}
    copies = list[StepAction]()
    targets = ((cluster, target) for cluster in plan.installations for target in cluster.targets)
    for number, (cluster, target) in enumerate(targets, 1):
        if cluster.name in names and target.copy and _needs_sync_job(cluster, target, plan):
            # A running server may have numbered jobs already.
            is_new = not (target.server.running or target.copy.running)
            job = f"copy{number}" if is_new else f"copy{number}-{target.namespace}"
            copies += _sync_job_actions(job, cluster, target, design, plan)
    if copies and design.offsite_copy is not None and design.offsite_copy.ship:
        copies.append(Text("The initial copy would take too long over the link: seed it with a removable datastore."))
    if copies and (missing_copy := describe_missing_copy(plan.offer.design)) is not None:
        copies.insert(0, StepWarning(missing_copy))
    if copies:
        yield RunbookStep(Text("Copy to the other server"), with_variables_explained(copies), JOBS_SUCCEED)


def _new_targets(cluster: Installation) -> list[Target]:
    return [target for target in cluster.targets if not target.exists]


def _existing_server_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    if not (servers := [server for server in plan.having("backup") if server.running]):
        return
    instructions = Text(
        "The datastores and jobs on {names} stay in place. Check that every node of a running cluster has the backup "
        "storage and that each of its VMs is in a backup job. Add any new media of the offer to the copy jobs.",
        names=join_machine_names(servers, ", "),
    )
    text = Text("For the site RPO, set the backup jobs of the replicated VMs on {name} to the schedule {schedule}.")
    if plan.offer.design.backup_interval_minutes is not None:
        text = Text("Set the backup jobs on {name} to the schedule {schedule}, and run any sync jobs every hour.")
    schedules = (
        text.filled(name=cluster.name, schedule=interval_schedule(minutes).strip("'"))
        for cluster in plan.installations
        if any(target.exists for target in cluster.targets) and (minutes := _frequent_interval(cluster, plan))
    )
    yield RunbookStep(
        Text("Check the existing backup"), [instructions, *_garbage_collection_notes(plan), *schedules], JOBS_SUCCEED
    )


def _follow_up_schedule(design: BackupDesign) -> str:
    """Return the schedule option for jobs that copy each backup after it has run."""
    if design.interval_minutes is not None:
        return HOURLY
    return (
        f"--schedule "
        f"{(_BACKUP_START_HOUR + 1 + design.backup_window_minutes // MINUTES_PER_HOUR) % HOURS_PER_DAY:02}:00"
    )


def _frequent_interval(cluster: Installation, plan: HandoverPlan) -> int | None:
    """Return the minutes between a cluster's backups, if they are taken and copied more often than daily."""
    standby = plan.offer.design.standby
    if (minutes := plan.offer.design.backup_interval_minutes) is not None:
        return minutes
    # An older stored result has the interval only in its standby site.
    if standby is None or standby.method != "backup-sync" or _failover_of(cluster, plan) is None:
        return None
    return standby.interval_minutes if standby.interval_minutes < HOURS_PER_DAY * MINUTES_PER_HOUR else None


def _has_frequent_backups(plan: HandoverPlan) -> bool:
    return bool(plan.keep.hourly) or any(_frequent_interval(cluster, plan) for cluster in plan.installations)


def _garbage_collection_notes(plan: HandoverPlan) -> Iterator[Text]:
    """Yield what frequent backups need of a datastore that the runbook does not create."""
    if _has_frequent_backups(plan):
        yield Text("Backups run several times a day, so garbage collection must run daily there.")


def _failover_of(cluster: Installation, plan: HandoverPlan) -> Failover | None:
    return next((failover for failover in plan.failovers if failover.source is cluster), None)


def _needs_sync_job(cluster: Installation, target: Target, plan: HandoverPlan) -> bool:
    if target.exists and target.copy is not None and target.copy.running:
        return False
    return not plan.syncs_standby_only or cluster.is_standby or _failover_of(cluster, plan) is not None


def read_only_storage_actions(
    prefix: str, reader: Installation, target: Target, server: Machine, plan: HandoverPlan
) -> Iterator[StepAction]:
    """Yield the actions that let a cluster restore another's backups from a server, as storage PREFIX.TARGET."""
    user = f"{prefix}-{target.name}-{reader.name}"
    datastore = _datastore(server, target)
    storage = f'{prefix}."$STORAGE"' if target.exists else f"{prefix}.{target.name}"
    add = f"pvesm add pbs {storage} {datastore.storage_options} --username '{user}@pbs!api' {_CREDENTIAL_OPTIONS}"
    yield _run_with_prompts(server, *api_token_commands(user, datastore.acl_path, "DatastoreReader"))
    prompts = list(CREDENTIAL_PROMPTS)
    if plan.encrypts_backups:
        path = f"/etc/pve/priv/storage/{'STORAGE' if target.exists else target.name}.enc"
        yield Text("KEY_FILE is a copy of {path} from the other cluster. Delete the copy afterwards.", path=path)
        prompts.append(prompt_command("KEY_FILE"))
        add += ' --encryption-key "$KEY_FILE"'
    yield _run_with_prompts(reader.first_node, *prompts, add)


def prune_job_command(store: str, plan: HandoverPlan) -> str:
    """Return the command that applies the offer's retention to a datastore."""
    keep = " ".join(f"--keep-{period} {number}" for period, number in plan.keep if number)
    return f"{PBS_MANAGER} prune-job create prune-{store} --store {store} --schedule 12:00 {keep}"


def create_datastore_command(store: str, plan: HandoverPlan, directory: str = "/backup") -> str:
    """Return the command that creates a datastore below a directory, with its garbage collection."""
    rule = "backup.gc_days_frequent" if _has_frequent_backups(plan) else "backup.gc_days"
    weekly = plan.rules(rule) >= plan.rules("backup.days_per_week")
    schedule = "sat 13:00" if weekly else "13:00"
    return f"{PBS_MANAGER} datastore create {store} {directory}/{store} --gc-schedule '{schedule}'"


def _datastore_commands(stores: list[str], pool: PoolLayout, plan: HandoverPlan) -> Iterator[str]:
    # A verify job has one reader by default, but its planned duration counts on all drives.
    readers = min(total_count(pool.drives), plan.rules.whole("backup.verify_readers_maximum"))
    reverify = f"--ignore-verified true --outdated-after {int(plan.rules('backup.verify_days'))}"
    options = f"--schedule 07:00 {reverify} --read-threads {readers}"
    for store in stores:
        yield f"zfs create backup/{store} && {create_datastore_command(store, plan)}"
        yield prune_job_command(store, plan)
        yield f"{PBS_MANAGER} verify-job create verify-{store} --store {store} {options}"


def _datastores_step(plan: HandoverPlan, design: BackupDesign, stores: list[str]) -> RunbookStep:
    servers = plan.to_install("backup")
    by_pool: dict[PoolLayout, list[Machine]] = {}
    for server in servers:
        assert server.group is not None
        by_pool.setdefault(server.group.pools[0], []).append(server)
    expected = Text("The pool is ONLINE as {layout}; each datastore has a prune job and a verify job.")
    layouts = {server.name: design.layout for server in plan.having("backup")[: design.side_by_side]}
    second = design.offsite_servers.layout if design.offsite_servers else design.layout
    installed = list(dict.fromkeys(layouts.get(server.name, second) for server in servers))
    layout: str | Text = installed[0]
    if len(installed) > 1:
        layout = Text("{main}, off site {second}", main=design.layout, second=second)
    commands = (
        run_on(same, *zpool_commands("backup", pool, plan), *_datastore_commands(stores, pool, plan))
        for pool, same in by_pool.items()
    )
    check = run_on(servers, "zpool status backup", f"{PBS_MANAGER} prune-job list", f"{PBS_MANAGER} verify-job list")
    preparation = [Text("Take out the removable disks first.")] if design.removable else []
    return RunbookStep(
        Text("Create the datastores"), [*preparation, *commands], expected.filled(layout=layout), [check]
    )


def create_namespace_command(store: str, namespace: str) -> str:
    """Return the command that creates a namespace in a datastore."""
    return f"proxmox-backup-debug api create /admin/datastore/{store}/namespace --name {namespace} --output-format json"


def api_token_commands(user: str, path: str, role: str) -> Iterator[str]:
    """Yield the commands for a passwordless user and its token, whose rights cannot exceed the user's."""
    yield from (f"{PBS_MANAGER} user create {user}@pbs", f"{PBS_MANAGER} user generate-token {user}@pbs api")
    yield from (f"{PBS_MANAGER} acl update {path} {role} --auth-id '{user}@pbs{suffix}'" for suffix in ("", "!api"))
    yield f"{PBS_MANAGER} cert info | grep Fingerprint"


def uses_backup_pools(cluster: Installation) -> bool:
    """Return whether each backup job covers a resource pool instead of all guests."""
    omits_guests = bool(cluster.targets) and not all(guest.group.backup for guest in cluster.guests)
    return len(cluster.targets) > 1 or omits_guests


def add_storage_command(name: str, options: str, plan: HandoverPlan) -> str:
    """Return the command that adds a backup storage to a cluster, with a new key if the backups are encrypted."""
    command = f"pvesm add pbs {name} {options} {_CREDENTIAL_OPTIONS}"
    return f"{command} {NEW_KEY_OPTION}" if plan.encrypts_backups else command


def backup_job_command(storage: str, cluster: Installation, plan: HandoverPlan) -> str:
    """Return the command that creates a cluster's backup job, without the option that selects the VMs."""
    minutes = MINUTES_PER_HOUR if plan.keep.hourly else int(plan.rules("recovery.backup_interval_minutes"))
    minutes = min(minutes, _frequent_interval(cluster, plan) or minutes)
    schedule = f"{_BACKUP_START_HOUR}:00" if minutes >= HOURS_PER_DAY * MINUTES_PER_HOUR else interval_schedule(minutes)
    command = f"pvesh create /cluster/backup --id {storage} --storage {storage} --mode snapshot --schedule {schedule}"
    cache = _fleecing_storage(cluster)
    return command if cache is None else f"{command} --fleecing enabled=1,storage={cache}"


def fleecing_notes(cluster: Installation) -> Iterator[Text]:
    """Yield what the fleecing option of a cluster's backup job does, if it has one."""
    if (cache := _fleecing_storage(cluster)) is not None:
        yield Text("Fleecing buffers old data on “{pool}”, so a slow backup does not slow the VMs.", pool=cache)


def _backup_jobs_step(cluster: Installation, plan: HandoverPlan) -> RunbookStep:
    first = cluster.first_node
    uses_pools = uses_backup_pools(cluster)
    actions: list[StepAction] = [*encryption_warnings(plan), TOKEN_NOTE, *fleecing_notes(cluster)]
    for target in _new_targets(cluster):
        user = f"{target.namespace}-{target.store}"
        datastore = _datastore(target.server, target)
        add = add_storage_command(target.name, f"{datastore.storage_options} --username '{user}@pbs!api'", plan)
        job = backup_job_command(target.name, cluster, plan)
        jobs = [f"{job} --all 1"]
        if uses_pools:
            jobs = [f"pveum pool add {target.name}", f"{job} --pool {target.name}"]
        token = api_token_commands(user, datastore.acl_path, "DatastoreBackup")
        namespace = create_namespace_command(datastore.store, datastore.namespace)
        actions.append(_run_with_prompts(target.server, namespace, *token))
        actions.append(_run_with_prompts(first, *CREDENTIAL_PROMPTS, add, *jobs))
    actions += _after_job_creation_actions(cluster, uses_pools=uses_pools)
    expected = STORAGES_ARE_ACTIVE.filled(names=", ".join(target.name for target in _new_targets(cluster)))
    title = Text("{name}: set up backups", name=cluster.name)
    check = run_on(cluster.nodes, "pvesm status")
    return RunbookStep(title, with_variables_explained(actions), expected, [check])


def _fleecing_storage(cluster: Installation) -> str | None:
    """Return a thin-provisioned storage with a known name. On thick LVM, fleecing would reserve each whole disk."""
    if cluster.keeps_storage or not cluster.pools or cluster.design.storage.layout in BLOCK_PROTOCOLS:
        return None
    return cluster.pools[0].name


def _after_job_creation_actions(cluster: Installation, *, uses_pools: bool) -> Iterator[StepAction]:
    """Yield the notes on earlier jobs and resource pools."""
    if cluster.running is not None:
        yield EARLIER_JOBS_NOTE
    if uses_pools and cluster.running is not None:
        yield Text("Each job backs up the resource pool of the same name: add its VMs to that pool.")
    elif uses_pools:
        yield Text(
            "Each job backs up the resource pool of the same name. guests.sh populates the pools; edit it if a VM "
            "belongs in another datastore. Every VM created later must be added to a pool."
        )
    if left_out := sum(not guest.group.backup for guest in cluster.guests):
        text = Text("{n:VM is|VMs are} left out of the backup as agreed, and in no job’s pool.", n=left_out)
        yield StepWarning(text)


def _sync_job_actions(
    job: str, cluster: Installation, target: Target, design: BackupDesign, plan: HandoverPlan
) -> Iterator[StepAction]:
    """Yield the actions that sync one namespace. Backups deleted at the source are kept on the replica."""
    replica = target.copy
    failover = _failover_of(cluster, plan)
    assert replica is not None
    direction = "pull" if design.offsite_copy is None else design.offsite_copy.sync
    if direction == "pull":
        initiator = replica
        initiator_role = "DatastoreBackup"
        remote = target.server
        remote_role = "DatastoreReader"
    else:
        initiator = target.server
        initiator_role = "DatastoreReader"
        remote = replica
        remote_role = "DatastoreBackup"
    here = _datastore(initiator, target)
    there = _datastore(remote, target)
    options = HOURLY if _frequent_interval(cluster, plan) else _follow_up_schedule(design)
    if target.exists:  # the root namespace would include those of the other clusters
        options += " --max-depth 0"
    read_ids = []
    if plan.syncs_standby_only and failover is not None and failover.is_partial:
        yield Text("This job copies only the VMs in standby.txt. Extend its group filter whenever you add one.")
        read_ids = [f"IDS=$(cut -d' ' -f1 {standby_list_path(cluster)} | paste -sd'|')"]
        if cluster.running is not None or initiator.running:
            yield Text("IDS are the IDs of the replicated VMs, separated by “|”.")
            read_ids = [prompt_command("IDS")]
        options += ' --group-filter "regex:^(vm|ct)/($IDS)\\$"'
    operator = "RemoteSyncOperator" if direction == "pull" else "RemoteSyncPushOperator"
    endpoints = f"--store {here.store} --ns {here.namespace} --remote {job}"
    endpoints += f" --remote-store {there.store} --remote-ns {there.namespace}"
    sharing = (
        other
        for other in cluster.targets
        if (other.copy, other.store, other.namespace) == (replica, target.store, target.namespace)
    )
    if next(sharing) is target:  # several servers may copy into one namespace
        copied = _datastore(replica, target)
        yield _run_with_prompts(replica, create_namespace_command(copied.store, copied.namespace))
    yield _run_with_prompts(remote, *api_token_commands(job, there.acl_path, remote_role))
    yield _run_with_prompts(
        initiator,
        *CREDENTIAL_PROMPTS,
        f"{PBS_MANAGER} remote create {job} --host {there.address} --auth-id '{job}@pbs!api' {_CREDENTIAL_OPTIONS}",
        f"{PBS_MANAGER} user create {job}@pbs",
        f"{PBS_MANAGER} acl update {here.acl_path} {initiator_role} --auth-id {job}@pbs",
        f"{PBS_MANAGER} acl update /remote/{job}/{there.store} {operator} --auth-id {job}@pbs",
        *read_ids,
        f"{PBS_MANAGER} sync-job create {job} {endpoints} --owner {job}@pbs --sync-direction {direction} {options}",
    )


def hosted_copy_commands(stores: Sequence[str], schedule: str) -> list[str]:
    """Return the commands with which a backup server pushes its datastores to a provider."""
    lines = [*map(prompt_command, ("SERVER", "LOGIN", "DATASTORE")), *CREDENTIAL_PROMPTS]
    lines.append(f'{PBS_MANAGER} remote create provider --host "$SERVER" --auth-id "$LOGIN" {_CREDENTIAL_OPTIONS}')
    remote_options = f'--remote provider --remote-store "$DATASTORE" --sync-direction push {schedule}'
    lines += (f"{PBS_MANAGER} sync-job create provider-{store} --store {store} {remote_options}" for store in stores)
    return lines


def provider_account_notes(namespaces: Sequence[str], plan: HandoverPlan) -> list[Text]:
    """Return what to ask of a provider. Our account cannot delete, so the provider's prune job sets the retention."""
    account = Text(
        "The provider supplies the host, account and datastore. Ask for an account that cannot delete. Such an "
        "account cannot create namespaces either, so request these: {names}.",
        names=", ".join(namespaces),
    )
    retention = Text(
        "Have a daily prune job set up there with this retention: {retention}. Without it, the rented space fills up.",
        retention=retention_text(plan),
    )
    return [account, retention, *_garbage_collection_notes(plan)]


def retention_text(plan: HandoverPlan) -> Text:
    """Return the retention that the offer was sized for, in words."""
    if not any(number for _, number in plan.keep):
        return Text("no limit")
    return describe_retention(plan.keep)


def hosted_copy_step(commands: ShellCommands, namespaces: Sequence[str], plan: HandoverPlan) -> RunbookStep:
    """Return the step that runs :func:`hosted_copy_commands`."""
    expected = Text(
        "{jobs} The prune job at the provider has this retention: {retention}.",
        jobs=JOBS_SUCCEED,
        retention=retention_text(plan),
    )
    return RunbookStep(Text("Copy to the provider"), [*provider_account_notes(namespaces, plan), commands], expected)


def _tape_step(servers: tuple[Machine, ...], stores: list[str], tape: TapeCopy) -> RunbookStep:
    instructions = Text(
        "Connect the {name:part}. Weekly sets: {sets}, with {n:cartridge|cartridges} each. Under Tape Backup, label "
        "the cartridges for the pool “weekly”, and store written sets off site. Leave CHANGER_PATH empty if the scan "
        "finds no changer.",
        name=tape.device_text,
        sets=tape.sets,
        n=tape.per_set,
    )
    lines = ["proxmox-tape changer scan", prompt_command("CHANGER_PATH")]
    lines += [
        '[ -z "$CHANGER_PATH" ] || proxmox-tape changer create library --path "$CHANGER_PATH"',
        "proxmox-tape drive scan",
    ]
    for number in range(tape.drives):
        changer = f"${{CHANGER_PATH:+--changer library --changer-drivenum {number}}}"
        lines += [
            prompt_command("DRIVE_PATH"),
            f'proxmox-tape drive create drive{number} --path "$DRIVE_PATH" {changer}',
        ]
    # A set is protected from the start of the next one and must be free on the day before it is reused.
    retention = f"{(tape.sets - 1) * 7 - 1}d" if tape.sets > 1 else "overwrite"
    lines.append(f"proxmox-tape pool create weekly --allocation sat --retention {retention}")
    job = "--pool weekly --drive drive0"
    for store in stores:
        # Only the last job exports: a job that finds the set's cartridge gone starts a new set.
        when = "'sat 09:00' --export-media-set true" if store == stores[-1] else "'sat 08:00'"
        lines.append(f"proxmox-tape backup-job create tape-{store} --store {store} {job} --schedule {when}")
    offline = Text(
        "The job tape-{store} ejects the cartridge or moves the set to the changer’s import/export slots. Remove the "
        "whole set every week, including cartridges in other slots: an attacker can erase any cartridge left in a "
        "changer.",
        store=stores[-1],
    )
    spare = [Text("Jobs write to drive0 only; the other drives are free for restores.")] if tape.drives > 1 else []
    return RunbookStep(Text("Copy to tape"), [instructions, run_on(servers, *lines), offline, *spare], JOBS_SUCCEED)


def _removable_disk_step(
    servers: tuple[Machine, ...], stores: list[str], disks: RemovableCopy, plan: HandoverPlan
) -> RunbookStep:
    instructions = Text(
        "Under Storage / Disks > Directory, set up each removable disk as a removable ext4 datastore: disk1, disk2 "
        "and so on. Run the commands for each NUMBER. Sets: {sets}, with {n:disk|disks} each; if a set has several "
        "disks, split the VMs between them using the jobs’ group filters.",
        sets=disks.sets,
        n=disks.per_set,
    )
    disk = "disk$NUMBER"
    lines = [
        prompt_command("NUMBER"),
        f"{PBS_MANAGER} datastore update {disk} --gc-on-unmount true",
        prune_job_command(disk, plan),
    ]
    lines += (
        f"{PBS_MANAGER} sync-job create {disk}-{store} --store {disk} --remote-store {store} "
        "--run-on-mount true --unmount-on-done true"
        for store in stores
    )
    prune = Text("A disk is pruned only while mounted: run its prune job before it fills up.")
    return RunbookStep(Text("Copy to removable disks"), [instructions, run_on(servers, *lines), prune], JOBS_SUCCEED)


def _object_store_step(
    servers: tuple[Machine, ...], stores: list[str], copy: ObjectCopy, design: BackupDesign, plan: HandoverPlan
) -> RunbookStep:
    instructions = Text(
        "Each server needs its own empty bucket, with no object lock and no dot in its name. ENDPOINT is the host "
        "name only, without https://. Add --port to the command if the port is not 443, and --fingerprint for a "
        "self-signed certificate."
    )
    access = '--endpoint "$ENDPOINT" --region "$REGION" --access-key "$ACCESS_KEY" --secret-key "$SECRET"'
    lines = [
        *map(prompt_command, ("ENDPOINT", "REGION", "BUCKET", "ACCESS_KEY")),
        prompt_command("SECRET", secret=True),
        f"{PBS_MANAGER} s3 endpoint create objects {access} --path-style true",
        f"zfs create -o quota={copy.cache_bytes} backup/objects",
        f'{create_datastore_command("objects", plan)} --backend "type=s3,client=objects,bucket=$BUCKET"',
        prune_job_command("objects", plan),
        *(
            f"{PBS_MANAGER} sync-job create objects-"
            f"{store} --store objects --remote-store {store} {_follow_up_schedule(design)}"
            for store in stores
        ),
    ]
    return RunbookStep(Text("Copy to the object store"), [instructions, run_on(servers, *lines)], JOBS_SUCCEED)
