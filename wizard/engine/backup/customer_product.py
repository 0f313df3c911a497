"""Prerequisites and limits of a backup product that the customer keeps."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.requirements.context import Context
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import GB


def check_backup_product(context: Context) -> Iterator[Finding]:
    """Yield what the customer's backup product needs, as advice of rule ``backup.product``, and what it omits."""
    backup = context.answers.backup
    text = Text(
        "{product} needs licences, a version that supports this Proxmox VE release, and a repository outside the "
        "cluster with room for a new full backup of up to {size:size}. Backups use the VM network.",
        product=backup.product,
        size=context.demand.backup_bytes,
    )
    if context.demand.backup_bytes:
        yield context.finding(Level.ADVICE, "backup.product", text)
    if backup.tape or backup.removable or backup.s3 or backup.offsite != "none":
        text = Text("The requested backup copies are not included: {product} must make them.", product=backup.product)
        yield context.finding(Level.WARNING, "backup.product/copies", text)
    if "veeam" in backup.product.casefold():
        yield from _check_veeam(context)


def _check_veeam(context: Context) -> Iterator[Finding]:
    """Yield Veeam's needs. Its workers run only during jobs and need no HA, so they are not part of the demand."""
    rules = context.rules
    text = Text(
        "Veeam needs a worker VM, ideally on every node: {vcpus:vCPU|vCPUs}, {memory} GB of memory and {disk} GB "
        "on file-level storage with snapshots; Ceph RBD or LVM alone is not enough. Workers are not part of the "
        "sizing.",
        vcpus=rules("backup.veeam_worker_vcpus"),
        memory=rules("backup.veeam_worker_memory") / GB,
        disk=rules("backup.veeam_worker_disk") / GB,
    )
    yield context.finding(Level.ADVICE, "backup.product", text)
    text = Text(
        "Veeam connects to each node over IPv4 without NAT, with a password and no second factor. It skips templates, "
        "passed-through disks and directly attached iSCSI disks, and does not restore HA settings."
    )
    yield context.finding(Level.ADVICE, "backup.product", text)
    containers = sum(group.count for group in context.answers.groups if group.kind == "container")
    if containers:
        text = Text(
            "Veeam does not back up containers: plan another backup for {n:container|containers}.", n=containers
        )
        yield context.finding(Level.WARNING, "backup.product/containers", text)
