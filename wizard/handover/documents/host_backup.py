"""Runbook steps that save the servers' own configuration, which VM backups do not contain.

Sources: Proxmox Backup Server documentation, Backup Client Usage; Proxmox VE Administration Guide, Proxmox Cluster File
System, Recovery.
"""

from __future__ import annotations

from collections.abc import Iterator

from wizard.handover.documents.steps import HANDOVER_DIR, RunbookStep, StepAction, prompt_command, run_on
from wizard.model.delivery.handover import HandoverPlan, Installation, Machine
from wizard.model.values.text import Text

_SCRIPT = "/usr/local/sbin/backup-host"
_KEY = "/etc/pve/priv/host-backup.key"
_CRON_SCHEDULE = "30 20 * * *"
"""Shortly before the daily VM backup, so that its copy jobs include this one."""
_RECOVERY = Text(
    "After the loss of a node, reinstall it and take single files from its backup, such as the network settings. A "
    "cluster node gets /etc/pve back by joining. For a single node, add the backup storage again and put the key "
    "back; to restore all of /etc/pve, stop pve-cluster and replace /var/lib/pve-cluster/config.db (mode 0600)."
)


def backed_up_hosts(cluster: Installation) -> tuple[Machine, ...]:
    """Return the newly installed cluster members that can back up their configuration to Backup Server."""
    return tuple(host for host in cluster.members if cluster.targets and not host.running)


def host_backup_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the daily backup of each cluster's new nodes, and a one-time archive of the other new servers."""
    yield from (_daily_backup_step(cluster) for cluster in plan.installations if backed_up_hosts(cluster))
    covered = {host.name for cluster in plan.installations for host in backed_up_hosts(cluster)}
    if others := [host for host in plan.to_install("compute", "tie-breaker", "backup") if host.name not in covered]:
        yield _archive_step(others)


def _daily_backup_step(cluster: Installation) -> RunbookStep:
    hosts = backed_up_hosts(cluster)
    target = cluster.targets[0]
    if target.exists:
        prompt = [prompt_command("STORAGE")]
        storage = "$STORAGE"
        argument = '"$STORAGE"'
    else:
        prompt = []
        storage = target.name
        argument = target.name
    actions: list[StepAction] = [
        Text(
            "VM backups do not contain the settings of the nodes. The script backs them up daily, encrypted, with the "
            "retention of the VMs; a failure is mailed to root. Store its key in the safe and print it:"
        ),
        run_on(hosts, f"install -m 755 {HANDOVER_DIR}/backup-host {_SCRIPT}"),
        run_on(hosts[0], "backup-host create-key", f"proxmox-backup-client key paperkey {_KEY} --output-format text"),
    ]
    if target.exists:
        actions.append(
            Text("STORAGE is the cluster’s Backup Server storage. Repeat this on the existing nodes if they lack it.")
        )
    actions += [
        run_on(
            hosts,
            *prompt,
            f'echo "{_CRON_SCHEDULE} root {_SCRIPT} backup {storage}" > /etc/cron.d/backup-host',
            f"backup-host backup {argument} && backup-host list {argument}",
        ),
        _RECOVERY,
    ]
    check = run_on(
        hosts[0],
        *prompt,
        prompt_command("SNAPSHOT"),
        f'backup-host restore {argument} "$SNAPSHOT" /root/restored',
        "ls /root/restored/{etc/network/interfaces,pve/storage.cfg,state/config.db} && rm -r /root/restored",
    )
    expected = Text("Each node lists a snapshot host/NAME/TIME, and the restored one contains the three files.")
    return RunbookStep(Text("{name}: back up the node settings", name=cluster.name), actions, expected, [check])


def _archive_step(hosts: list[Machine]) -> RunbookStep:
    instructions = Text(
        "VM backups do not contain the settings of the servers. Move each archive to the password safe, as it holds "
        "keys, and repeat this after every change."
    )
    # /etc/pve is a file system of its own, which tar includes.
    archive = "(umask 077 && tar -czf /root/settings-$(hostname -s).tar.gz -C / etc)"
    return RunbookStep(
        Text("Save the server settings"),
        [instructions, run_on(hosts, archive)],
        Text("Each archive contains etc/pve or etc/proxmox-backup, and is stored outside these servers."),
    )
