"""Runbook steps for Backup Server: datastores and jobs, an account per writer, and further copies."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.handover.steps import Part, Step, ask, every, run, zpool
from wizard.model.backup import BackupDesign, ObjectCopy, RemovableCopy, TapeCopy
from wizard.model.handover import Installation, Machine, Plan, Target
from wizard.model.text import Text
from wizard.model.units import HOURS_PER_DAY, MINUTES_PER_HOUR

PBS = "proxmox-backup-manager"
_START = 21
"""Hour at which the daily backup begins."""
_TRUST = (ask("FINGERPRINT"), ask("SECRET", secret=True))
_LOGIN = '--fingerprint "$FINGERPRINT" --password "$SECRET"'
_RAN = Text("Each job ends with TASK OK when started with “Run now” in the web interface.")


def backup(plan: Plan) -> Iterator[Step]:
    """Yield the steps of all backup servers."""
    design, servers = plan.offer.design.backup, plan.having("backup")
    if design is None or not servers:
        return
    targets = [one for cluster in plan.installations for one in cluster.targets]
    stores, near = list(dict.fromkeys(one.store for one in targets)), servers[: design.side_by_side]
    yield _datastores(plan, design, stores)
    yield from (_jobs(cluster, design, plan) for cluster in plan.installations)
    copies = [part for n, one in enumerate(targets, 1) if one.copy for part in _sync(f"copy{n}", one, one.copy, design)]
    if copies:
        if design.offsite_copy is not None and design.offsite_copy.ship:
            copies.append(
                Text("The initial copy would take too long over the link: seed it with a removable datastore.")
            )
        yield Step(Text("Copy to the other server"), copies, _RAN)
    elif design.offsite == "hosted":
        yield _hosted(near, stores, sorted({one.namespace for one in targets}), design)
    if design.tape is not None:
        yield _tape(near, stores, design.tape)
    if design.removable is not None:
        yield _removable(near, stores, design.removable, plan)
    if design.object_store is not None:
        yield _objects(near, stores, design.object_store, design, plan)


def _afterwards(design: BackupDesign) -> str:
    """Return the schedule option for jobs that run after the daily backup."""
    return f"--schedule {(_START + 1 + design.backup_window_minutes // MINUTES_PER_HOUR) % HOURS_PER_DAY:02}:00"


def _prune(store: str, plan: Plan) -> str:
    keep = " ".join(f"--keep-{period} {number}" for period, number in plan.keep if number)
    return f"{PBS} prune-job create prune-{store} --store {store} --schedule 12:00 {keep}"


def _datastore(store: str, plan: Plan) -> str:
    weekly = plan.rules("backup.gc_days") >= plan.rules("backup.days_per_week")
    return f"{PBS} datastore create {store} /backup/{store} --gc-schedule '{'sat ' * weekly}13:00'"


def _datastores(plan: Plan, design: BackupDesign, stores: list[str]) -> Step:
    servers = plan.having("backup")
    drives = {one.use: one for one in servers[0].drives}
    lines = list(zpool("backup", design.layout, drives["backup"], drives.get("special"), plan))
    again = f"--ignore-verified true --outdated-after {int(plan.rules('backup.verify_days'))}"
    for store in stores:
        lines += [f"zfs create backup/{store} && {_datastore(store, plan)}", _prune(store, plan)]
        lines.append(f"{PBS} verify-job create verify-{store} --store {store} --schedule 07:00 {again}")
    expected = Text(
        "The pool is ONLINE as {layout}; each datastore has a prune job and a verify job.", layout=design.layout
    )
    check = run(servers, "zpool status backup", f"{PBS} prune-job list", f"{PBS} verify-job list")
    first = [Text("Take out the removable disks first.")] if design.removable else []
    return Step(Text("Create the datastores"), [*first, run(servers, *lines)], expected, [check])


def _namespace(store: str, name: str) -> str:
    return f"proxmox-backup-debug api create /admin/datastore/{store}/namespace --name {name} --output-format json"


def token(user: str, path: str, role: str) -> Iterator[str]:
    """Yield the commands for a passwordless user and its token, whose rights cannot exceed the user's."""
    yield from (f"{PBS} user create {user}@pbs", f"{PBS} user generate-token {user}@pbs api")
    yield from (f"{PBS} acl update {path} {role} --auth-id '{user}@pbs{end}'" for end in ("", "!api"))
    yield f"{PBS} cert info | grep Fingerprint"


def _jobs(cluster: Installation, design: BackupDesign, plan: Plan) -> Step:
    first, several = cluster.nodes[0], len(cluster.targets) > 1
    minutes = MINUTES_PER_HOUR if plan.keep.hourly else int(plan.rules("recovery.backup_interval_minutes"))
    schedule = f"{_START}:00" if minutes >= HOURS_PER_DAY * MINUTES_PER_HOUR else every(minutes)
    work: list[Part] = [
        Text(
            "The token can back up and restore, but not delete. Its secret is shown only once, as “value”; the node "
            "prompts for it and for the fingerprint."
        )
    ]
    for one in cluster.targets:
        user, path = f"{one.namespace}-{one.store}", f"/datastore/{one.store}/{one.namespace}"
        where = f"--server {one.server.address} --datastore {one.store} --namespace {one.namespace}"
        add = f"pvesm add pbs {one.name} {where} --username '{user}@pbs!api' {_LOGIN}"
        job = f"pvesh create /cluster/backup --id {one.name} --storage {one.name} --mode snapshot --schedule {schedule}"
        jobs = [f"pveum pool add {one.name}", f"{job} --pool {one.name}"] if several else [f"{job} --all 1"]
        work.append(run(one.server, _namespace(one.store, one.namespace), *token(user, path, "DatastoreBackup")))
        work.append(run(first, *_TRUST, add + " --encryption-key autogen" * design.encrypted, *jobs))
    if several:
        work.append(
            Text(
                "Each job backs up the resource pool of the same name. guests.sh populates the pools; edit it if a VM "
                "belongs in another datastore. Every VM created later must be added to a pool."
            )
        )
    if design.encrypted:
        work.append(Text("No backup can be read without its key. Store the key in the safe and print it:"))
        work.append(
            run(
                first,
                *(
                    f"proxmox-backup-client key paperkey /etc/pve/priv/storage/{one.name}.enc --output-format text"
                    for one in cluster.targets
                ),
            )
        )
    expected = Text("Active on every node: {names}.", names=", ".join(one.name for one in cluster.targets))
    return Step(Text("{name}: set up backups", name=cluster.name), work, expected, [run(cluster.nodes, "pvesm status")])


def _sync(job: str, target: Target, copy: Machine, design: BackupDesign) -> Iterator[Part]:
    """Yield the actions that sync one namespace. Backups deleted at the source are kept on the replica."""
    store, space = target.store, target.namespace
    path, way = f"/datastore/{store}/{space}", "pull" if design.offsite_copy is None else design.offsite_copy.sync
    ends = [(copy, "DatastoreBackup"), (target.server, "DatastoreReader")]
    (starter, own), (other, given) = ends if way == "pull" else ends[::-1]
    operator = "RemoteSyncOperator" if way == "pull" else "RemoteSyncPushOperator"
    both = f"--store {store} --ns {space} --remote {job} --remote-store {store} --remote-ns {space}"
    yield run(copy, _namespace(store, space))
    yield run(other, *token(job, path, given))
    yield run(
        starter,
        *_TRUST,
        f"{PBS} remote create {job} --host {other.address} --auth-id '{job}@pbs!api' {_LOGIN}",
        f"{PBS} user create {job}@pbs",
        f"{PBS} acl update {path} {own} --auth-id {job}@pbs",
        f"{PBS} acl update /remote/{job}/{store} {operator} --auth-id {job}@pbs",
        f"{PBS} sync-job create {job} {both} --owner {job}@pbs --sync-direction {way} {_afterwards(design)}",
    )


def _hosted(servers: tuple[Machine, ...], stores: list[str], spaces: list[str], design: BackupDesign) -> Step:
    words = Text(
        "The provider supplies the host, account and datastore. Ask for the same retention there, and for an account "
        "that cannot delete. Such an account cannot create namespaces either, so request these: {names}.",
        names=", ".join(spaces),
    )
    lines = [*map(ask, ("SERVER", "LOGIN", "DATASTORE")), *_TRUST]
    lines.append(f'{PBS} remote create provider --host "$SERVER" --auth-id "$LOGIN" {_LOGIN}')
    there = f'--remote provider --remote-store "$DATASTORE" --sync-direction push {_afterwards(design)}'
    lines += (f"{PBS} sync-job create provider-{store} --store {store} {there}" for store in stores)
    return Step(Text("Copy to the provider"), [words, run(servers, *lines)], _RAN)


def _tape(servers: tuple[Machine, ...], stores: list[str], tape: TapeCopy) -> Step:
    words = Text(
        "Connect the {name:part}. Weekly sets: {sets}, with {n:cartridge|cartridges} each. Under Tape Backup, label "
        "the cartridges for the pool “weekly”, and store written sets off site. Leave CHANGER_PATH empty if the scan "
        "finds no changer.",
        name=tape.device_text,
        sets=tape.sets,
        n=tape.per_set,
    )
    lines = ["proxmox-tape changer scan", ask("CHANGER_PATH")]
    lines += [
        '[ -z "$CHANGER_PATH" ] || proxmox-tape changer create library --path "$CHANGER_PATH"',
        "proxmox-tape drive scan",
    ]
    for number in range(tape.drives):
        changer = f"${{CHANGER_PATH:+--changer library --changer-drivenum {number}}}"
        lines += [ask("DRIVE_PATH"), f'proxmox-tape drive create drive{number} --path "$DRIVE_PATH" {changer}']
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
    return Step(Text("Copy to tape"), [words, run(servers, *lines), offline, *spare], _RAN)


def _removable(servers: tuple[Machine, ...], stores: list[str], disks: RemovableCopy, plan: Plan) -> Step:
    words = Text(
        "Under Storage / Disks > Directory, set up each removable disk as a removable ext4 datastore: disk1, disk2 "
        "and so on. Run the commands for each NUMBER. Sets: {sets}, with {n:disk|disks} each; if a set has several "
        "disks, split the VMs between them using the jobs’ group filters.",
        sets=disks.sets,
        n=disks.per_set,
    )
    disk = "disk$NUMBER"
    lines = [ask("NUMBER"), f"{PBS} datastore update {disk} --gc-on-unmount true", _prune(disk, plan)]
    lines += (
        f"{PBS} sync-job create {disk}-{one} --store {disk} --remote-store {one} "
        "--run-on-mount true --unmount-on-done true"
        for one in stores
    )
    prune = Text("A disk is pruned only while mounted: run its prune job before it fills up.")
    return Step(Text("Copy to removable disks"), [words, run(servers, *lines), prune], _RAN)


def _objects(
    servers: tuple[Machine, ...], stores: list[str], copy: ObjectCopy, design: BackupDesign, plan: Plan
) -> Step:
    words = Text(
        "Each server needs its own empty bucket, with no object lock and no dot in its name. ENDPOINT is the host "
        "name only, without https://. Add --port to the command if the port is not 443, and --fingerprint for a "
        "self-signed certificate."
    )
    access = '--endpoint "$ENDPOINT" --region "$REGION" --access-key "$ACCESS_KEY" --secret-key "$SECRET"'
    lines = [
        *map(ask, ("ENDPOINT", "REGION", "BUCKET", "ACCESS_KEY")),
        ask("SECRET", secret=True),
        f"{PBS} s3 endpoint create objects {access} --path-style true",
        f"zfs create -o quota={copy.cache_bytes} backup/objects",
        f'{_datastore("objects", plan)} --backend "type=s3,client=objects,bucket=$BUCKET"',
        _prune("objects", plan),
        *(
            f"{PBS} sync-job create objects-{one} --store objects --remote-store {one} {_afterwards(design)}"
            for one in stores
        ),
    ]
    return Step(Text("Copy to the object store"), [words, run(servers, *lines)], _RAN)
