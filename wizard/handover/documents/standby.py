"""Runbook steps that set up the replication to another site, and the files of its script ``standby.sh``."""

from __future__ import annotations

from collections.abc import Iterator
from math import ceil

from wizard.handover.documents.backup import read_only_storage_actions, with_variables_explained
from wizard.handover.documents.ceph import device_class_of, pool_create_commands
from wizard.handover.documents.steps import (
    HANDOVER_DIR,
    GuideLink,
    RunbookStep,
    RunbookTable,
    ShellCommands,
    StepAction,
    prompt_command,
    run_on,
    standby_list_path,
    template_lines,
)
from wizard.model.delivery.handover import Failover, HandoverPlan, Installation, Pool
from wizard.model.parts.standby import REPLICATION_LABELS, Standby
from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_HOUR

MIRROR_SERVICE = "ceph-rbd-mirror@rbd-mirror.$(hostname -s)"
_ROOMS_NOTE = Text(
    "The standby site must reach every monitor and OSD of {name}, in all rooms and on any tie-breaker. The gateway of "
    "that Ceph network and the line must survive the loss of a room, or the mirroring stops with it."
)
_MAX_FULL_POOLS = 2
"""With more sources, pools of the default size could exceed the placement groups that the standby's OSDs allow."""
_TEMPLATES = {"zsync": "standby-zsync", "backup-sync": "standby-backup"}


def _script_dir(failover: Failover) -> str:
    """Return the folder of the script, its list and the VM settings, which all nodes of the standby share."""
    return f"/etc/pve/standby-{failover.source.name}"


def run_script(failover: Failover, *actions: str) -> ShellCommands:
    """Return the commands that run actions of ``standby.sh`` on the nodes that take over."""
    return run_on(failover.target.nodes, *(f"bash {_script_dir(failover)}/standby.sh {action}" for action in actions))


def standby_list_lines(failover: Failover) -> Iterator[str]:
    """Yield the lines of ``standby.txt``: each replicated guest with its node and storage at the other site.

    A guest that must not be started there has "off" as its last word.
    """
    for guest in failover.guests:
        kind = "vm" if guest.group.kind == "vm" else "ct"
        line = f"{guest.id} {kind} {guest.nodes[0].name} {guest.pool or '-'}"
        if guest.stays_off:
            line += " off"
        yield line


def standby_script_lines(failover: Failover, standby: Standby, plan: HandoverPlan) -> Iterator[str]:
    """Yield the lines of ``standby.sh``: the plan's values, the common part, and the part for the method."""
    source = failover.source
    target = failover.target
    addresses = " ".join(node.address for node in source.nodes if not node.running)
    yield from ("#!/bin/bash", f"SOURCE={source.name}", f"STANDBY={target.name}", f'SOURCE_NODES="{addresses}"')
    rpo_minutes = ceil(plan.offer.design.recovery.site_rpo_minutes or standby.interval_minutes)
    yield f"RPO_MINUTES={rpo_minutes}"
    if standby.mirrors_rbd:
        yield f"MIRROR_MODE={standby.method.removeprefix('rbd-')}"
        yield f"SNAPSHOT_RPO_MINUTES={max(rpo_minutes, _snapshot_rpo_minutes(standby, plan))}"
    elif standby.method == "backup-sync":
        yield f"BACKUP_STORAGE={next((entry.name for entry in target.targets[:1] if not entry.exists), '')}"
    else:
        pools = source.pools if len(source.pools) > 1 and target.pools else ()
        yield f'STORAGES="{" ".join(f"{pool.name}={_like_pool(pool, target).name}" for pool in pools)}"'
    for name in ("standby", "standby-actions", _TEMPLATES.get(standby.method, "standby-rbd")):
        yield from ("", *template_lines(name))
    yield from ("", 'main "$@"')


def _snapshot_rpo_minutes(standby: Standby, plan: HandoverPlan) -> int:
    """Return the data loss of a disk that is mirrored by snapshots, as some are even if the others use a journal."""
    return ceil(standby.interval_minutes * plan.rules("standby.intervals_lost"))


def _like_pool(pool: Pool, cluster: Installation) -> Pool:
    """Return a cluster's pool on the same medium and with the same protection, as far as it has one."""
    held = pool.held
    return min(
        cluster.pools,
        key=lambda other: (other.held.medium != held.medium, bool(other.held.erasure) != bool(held.erasure)),
    )


def standby_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps that replicate each source site."""
    if (standby := plan.offer.design.standby) is None or not plan.failovers:
        return
    if any(failover.source.running and failover.target.running for failover in plan.failovers):
        instructions = Text(
            "If the sites already replicate, do not set this up again. Use the following steps only to add the new "
            "nodes and VMs: routes, SSH access, the cron job, SOURCE_NODES in standby.sh, and standby.txt."
        )
        expected = Text("It is known which steps are still needed.")
        yield RunbookStep(Text("Check the existing replication"), [instructions], expected)
    if standby.mirrors_rbd:
        yield _mirror_daemons_step(plan)
    for failover in plan.failovers:
        if standby.mirrors_rbd:
            yield _mirror_peers_step(failover, standby, is_one_of_many=len(plan.failovers) > _MAX_FULL_POOLS)
        elif standby.method == "backup-sync":
            yield _backup_access_step(failover, plan)
        yield _replication_step(failover, standby, plan)


def _mirror_daemons_step(plan: HandoverPlan) -> RunbookStep:
    clusters = {end.name: end for failover in plan.failovers for end in (failover.source, failover.target)}
    hosts = [cluster.first_node for cluster in clusters.values()]
    user = "client.rbd-mirror.$(hostname -s)"
    unit = "ceph-rbd-mirror@.service"
    rows = [(route.subnet.title, str(route.destination), route.gateway) for route in plan.routes]
    actions: list[StepAction] = [
        GuideLink("Proxmox VE wiki, Ceph RBD Mirroring"),
        Text(
            "Route the Ceph networks of the sites to each other over a private or encrypted line, and allow TCP 3300, "
            "6789 and 6800 to 7568. The interfaces files of new nodes contain the routes; add them on existing nodes."
        ),
        *(_ROOMS_NOTE.filled(name=name) for name, cluster in clusters.items() if cluster.design.rooms),
    ]
    if rows:
        actions.append(RunbookTable(((Text("Network"), 2), (Text("To"), 1), (Text("Gateway"), 1)), rows))
    actions += [
        Text("Each site runs a mirror daemon: the standby site for replication, the other for failback."),
        run_on(
            hosts,
            "apt install rbd-mirror",
            f"ceph auth get-or-create {user} mon 'profile rbd-mirror' osd 'profile rbd' "
            f"-o /etc/pve/priv/ceph.{user}.keyring",
            # Only root can read /etc/pve/priv.
            f"sed 's/--setuser ceph --setgroup ceph/--setuser root --setgroup root/' /usr/lib/systemd/system/{unit} "
            f"> /etc/systemd/system/{unit}",
            "systemctl daemon-reload && systemctl enable ceph-rbd-mirror.target",
            f'systemctl enable --now "{MIRROR_SERVICE}"',
        ),
    ]
    expected = Text("The daemon is active, and each node can ping the Ceph addresses of the other site.")
    check = run_on(hosts, f'systemctl is-active "{MIRROR_SERVICE}"')
    return RunbookStep(Text("Install the RBD mirror daemons"), actions, expected, [check])


def _has_unknown_pools(cluster: Installation) -> bool:
    return cluster.keeps_storage or not cluster.pools


def _missing_pool_commands(failover: Failover, loop: str, *, starts_small: bool) -> Iterator[str]:
    """Yield the commands that give the standby cluster a pool of the same name for each pool of the source."""
    source = failover.source
    target = failover.target
    if not target.pools:
        return
    if _has_unknown_pools(source) or target.keeps_storage:
        yield loop
        yield "do ceph osd pool ls | grep -qx $p && continue"
        rule = ""
        if target.keeps_storage or len(target.pools) > 1:
            yield 'echo "$p needs one of these rules:"; ceph osd crush rule ls'
            yield prompt_command("RULE")
            rule = '"$RULE"'
        (create,) = pool_create_commands(target.pools[0], "$p", rule, starts_small=starts_small)
        yield f"{create}; done"
        return
    for pool in source.pools:
        if all(pool.name != other.name for other in target.pools):
            like = _like_pool(pool, target)
            if pool.held.erasure and like.held.erasure:
                drives = device_class_of(like, target)
                yield from pool_create_commands(like, pool.name, starts_small=starts_small, device_class=drives)
                continue
            yield from pool_create_commands(like, pool.ceph_name, starts_small=starts_small)
            if pool.held.erasure:  # the VMs' settings name the storage, not its pool
                yield f"pvesm remove {pool.ceph_name}"
                yield f"pvesm add rbd {pool.name} --pool {pool.ceph_name} --content images,rootdir"


def _mirror_peers_step(failover: Failover, standby: Standby, *, is_one_of_many: bool) -> RunbookStep:
    source = failover.source
    target = failover.target
    prompts = []
    notes = []
    loop = f"for p in {' '.join(pool.ceph_name for pool in source.pools)}"
    if _has_unknown_pools(source):
        prompts = [prompt_command("POOLS")]
        loop = "for p in $POOLS"
        note = Text(
            "POOLS are the Ceph pools with the replicated VMs of {source}, separated by spaces; no other site may "
            "mirror a pool of the same name. If a storage there is not named after its pool, add the pool to {standby} "
            "under that storage name too."
        )
        notes = [note.filled(source=source.name, standby=target.name)]
    prepare = (
        "do rbd mirror pool enable $p image",
        f"rbd mirror snapshot schedule add --pool $p {standby.interval_minutes}m",
    )
    peer = "rbd mirror pool peer bootstrap"
    actions: list[StepAction] = [
        Text(
            "A mirrored pool and its storage have the same name at both sites. The first block prints a secret token "
            "for each pool; the second prompts for them in the same order."
        ),
        *notes,
    ]
    if standby.method == "rbd-journal":
        actions.append(Text("Leave KRBD off in the storage settings: it cannot use a journal."))
    actions += [
        run_on(source.first_node, *prompts, loop, *prepare, f"{peer} create --site-name {source.name} $p; done"),
        run_on(
            target.first_node,
            *prompts,
            *_missing_pool_commands(failover, loop, starts_small=is_one_of_many),
            loop,
            *prepare,
            prompt_command("TOKEN", secret=True),
            f'{peer} import --site-name {target.name} --direction rx-tx $p - <<<"$TOKEN"; done',
        ),
    ]
    check = run_on((source.first_node, target.first_node), *prompts, loop, "do rbd mirror pool info $p; done")
    title = Text("{name}: connect the Ceph pools", name=source.name)
    return RunbookStep(title, actions, Text("Each site lists the other as its peer, with direction rx-tx."), [check])


def _backup_access_step(failover: Failover, plan: HandoverPlan) -> RunbookStep:
    source = failover.source
    target = failover.target
    actions: list[StepAction] = [
        Text("Each cluster gets read-only access to the other’s backups: for failover, and for failback.")
    ]
    for entry in source.targets:
        server = failover.restore_server(entry)
        actions += read_only_storage_actions(f"from-{source.name}", target, entry, server, plan)
    for entry in target.targets[:1]:
        actions += read_only_storage_actions(f"back-{target.name}", source, entry, entry.server, plan)
    if any(entry.exists for entry in target.targets[:1]):
        actions.append(Text("In standby.sh, enter the STORAGE of {name} as BACKUP_STORAGE.", name=target.name))
    check = run_on((source.first_node, target.first_node), "pvesm status")
    title = Text("{name}: connect the backups", name=source.name)
    return RunbookStep(title, with_variables_explained(actions), Text("Every node and storage is online."), [check])


def _cron_schedule(standby: Standby, plan: HandoverPlan) -> str:
    """Return the script's schedule. Only pve-zsync depends on it; otherwise it just copies settings and monitors."""
    minutes = standby.interval_minutes
    if standby.method != "zsync":
        minutes = max(minutes, plan.rules.whole("standby.interval_default"))
    return f"*/{minutes} * * * *" if minutes < MINUTES_PER_HOUR else "0 * * * *"


def _access_commands(source: Installation) -> Iterator[str]:
    if any(node.running for node in source.nodes):
        yield prompt_command("ADDRESSES")
        addresses = "$ADDRESSES"
    else:
        addresses = " ".join(node.address for node in source.nodes)
    yield f"for a in {addresses}"
    yield "do ssh-copy-id root@$a; done"


def _replication_step(failover: Failover, standby: Standby, plan: HandoverPlan) -> RunbookStep:
    source = failover.source
    target = failover.target
    folder = _script_dir(failover)
    files = f"{HANDOVER_DIR}/clusters/{source.name}/standby.sh {standby_list_path(source)}"
    job = f"{_cron_schedule(standby, plan)} root bash {folder}/standby.sh replicate"
    setup = []
    if standby.method == "zsync":
        setup.append("apt install pve-zsync")
    setup += _access_commands(source)
    setup.append(f"echo '{job}' > /etc/cron.d/standby-{source.name}")
    actions: list[StepAction] = [
        Text(
            "{method}, from {source} to {standby}. standby.txt lists the replicated VMs: ID, vm or ct, and the node "
            "and storage at the other site. Add a row in {folder} for each later VM that needs a replica. VM IDs must "
            "be unique across the sites, and the VM VLANs must exist at both.",
            method=REPLICATION_LABELS[standby.method],
            source=source.name,
            standby=target.name,
            folder=folder,
        ),
        run_on(target.first_node, f"mkdir -p {folder}", f"cp -n {files} {folder}"),
        *_replication_notes(failover, standby, plan),
        Text("These nodes get root access to {name}: protect them equally well.", name=source.name),
        run_on(target.nodes, *setup),
        Text(
            "The job also copies the VM settings. It sends a notification for each disk that cannot be replicated or "
            "has no complete replica within the site RPO, as is the case until the first copy ends, and for each ISO "
            "image that the other site lacks. Monitor these nodes too: if one is off, it reports nothing."
        ),
    ]
    site_links = [link for link in standby.links if link.site == source.site]
    hours = max(link.first_copy_hours for link in site_links or standby.links)
    expected = Text("After the first copy (about {hours:number} h), every VM is listed as ok.", hours=hours)
    title = Text("{name}: replicate and monitor", name=source.name)
    return RunbookStep(title, actions, expected, [run_script(failover, "status")])


def _restore_order_note(failover: Failover) -> Text:
    if failover.source.running:
        text = Text(
            "The recovery time assumes that the nodes read from {servers} at once. Divide the VMs evenly among the "
            "backup jobs, and order the rows of standby.txt so that the nodes begin with different backup servers."
        )
    else:
        text = Text(
            "The rows of standby.txt are ordered so that the nodes read from {servers} at once. The recovery time "
            "depends on this order and on each VM’s backup job, so keep both. Add later VMs at the end."
        )
    return text.filled(servers=", ".join(failover.restore_servers))


def _replication_notes(failover: Failover, standby: Standby, plan: HandoverPlan) -> Iterator[Text]:
    source = failover.source
    target = failover.target
    if source.running:
        yield Text(
            "The VMs of {name} are not known. Add a row to standby.txt for each one that needs a replica, such as "
            "“{row}”. Enter the addresses of all its nodes as SOURCE_NODES in standby.sh and as ADDRESSES below.",
            name=source.name,
            row=f"100 vm {target.nodes[0].name} {target.pools[0].name if target.pools else '-'}",
        )
    if target.running:
        yield Text("In standby.txt, use the real names of the nodes and storage of {name}.", name=target.name)
    if standby.needs_backups and len(failover.restore_servers) > 1:
        yield _restore_order_note(failover)
    if standby.mirrors_rbd:
        yield Text("Linked clones and disks outside Ceph are not mirrored: make full clones on a mirrored pool.")
    if standby.method == "rbd-snapshot":
        yield Text(
            "Ceph 16.2 can skip a block if the mirror daemon is killed during a copy; later releases were not tested. "
            "After such a crash, run “rbd mirror image resync” on the replicas that were being copied."
        )
    if standby.method == "rbd-journal":
        text = Text("Containers and TPM states cannot use a journal. Their snapshots are up to {minutes} min old.")
        yield text.filled(minutes=_snapshot_rpo_minutes(standby, plan))
    if standby.method == "zsync":
        yield Text(
            "Each disk goes to the row’s storage, unless STORAGES in standby.sh maps its storage to another one, as in "
            "“bulk=bulk”. A VM with disks on two storages needs that, because their names can be equal."
        )
        yield Text(
            "The disks of a VM are copied one after another and can be minutes apart. The replication’s snapshots "
            "block the rollback of an older VM snapshot. If a job finds no common snapshot after an HA failover, "
            "rename the replica with “zfs rename”: the next run copies the disk again."
        )
