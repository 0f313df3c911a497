"""The 3-2-1 backup rule, plus one copy that an intruder cannot delete."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.cluster.backup_storage import BackupMedia
from wizard.engine.requirements.context import Context
from wizard.model.labels.names import join_with_and
from wizard.model.parts.configuration import Configuration
from wizard.model.results.backup import CopyRule, OffsiteCopy, ProviderLine
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text


class BackupCopies(NamedTuple):
    """The copies beside the production data and the first backup."""

    media: BackupMedia
    has_provider: bool
    """Whether a provider holds the backups or a copy of them."""
    remote_servers: int = 0
    has_object_store: bool = False
    is_only_remote: bool = False
    """Whether the provider holds the only backup, which is then no further copy."""


def evaluate_copy_rule(
    plan: BackupPlan, copy: OffsiteCopy | None, line: ProviderLine | None, context: Context, ledger: Ledger
) -> CopyRule:
    """Count the copies, media kinds, off-site copies and offline copies of a backup plan.

    Production data, each backup server, tape, removable sets and the object store count once each. Replicas, RAID and
    snapshots are not copies, and an object store is unreachable across an air gap. Tape and removable disks never count
    as off-site, because the project does not state where they are kept.

    Parameters
    ----------
    plan
        Servers and media on the bill. Every location but the first is off-site, as is a hosting provider.
    copy
        The off-site copy. It does not count if its link is so slow that it falls further behind every day.
    line
        The provider's own line, if ``copy`` goes to a second server.

    References
    ----------
    Proxmox, Scalable Infrastructures; Proxmox Backup Server documentation, Ransomware Protection.
    """
    answers = context.answers
    keeps_up = copy is None or copy.keeps_up
    has_whole_copy = keeps_up and not answers.syncs_standby_only
    provider_keeps_up = keeps_up if line is None else line.keeps_up
    copies = BackupCopies(
        plan.media,
        has_provider=provider_keeps_up and plan.hosted is not None,
        remote_servers=plan.locations - 1 if has_whole_copy else 0,
        has_object_store=answers.backup.s3 and provider_keeps_up and not answers.air_gapped,
    )
    return count_copies(copies, context, ledger)


def count_copies(held: BackupCopies, context: Context, ledger: Ledger) -> CopyRule:
    """Count the copies, media kinds, off-site copies and offline copies of any backup."""
    backup = context.answers.backup
    rules = context.rules
    remote_servers = held.remote_servers
    offsite_servers = remote_servers + 1 if held.has_provider else remote_servers
    servers = 1 if held.is_only_remote else 1 + offsite_servers
    media_copies = {
        "tape": 0 if held.media.tape is None else 1,
        "removable": 0 if held.media.removable is None else 1,
        "object": 1 if held.has_object_store else 0,
    }
    kinds = ("disk", *(name for name, number in media_copies.items() if number))
    pulled = remote_servers if backup.sync == "pull" else 0

    def record_total(key: str, title: Text, unit: str, **parts: int) -> int:
        inputs = {name: (number, unit) for name, number in parts.items()}
        return ledger.record_figure(f"backup.copy_rule.{key}", title, " + ".join(parts), unit, inputs)

    copies = record_total("copies", Text("Copies of the data"), "copies", production=1, servers=servers, **media_copies)
    record_total("media_kinds", Text("Media types"), "kinds", disk=1, **media_copies)
    offsite_copies = record_total(
        "offsite", Text("Off-site copies"), "copies", servers_elsewhere=offsite_servers, object=media_copies["object"]
    )
    offline = record_total(
        "offline",
        Text("Copies an attacker cannot delete"),
        "copies",
        pulled=pulled,
        tape=media_copies["tape"],
        removable=media_copies["removable"],
    )
    result = CopyRule(
        copies=copies,
        copies_wanted=rules.whole("backup.copies"),
        media=kinds,
        media_wanted=rules.whole("backup.media_kinds"),
        offsite=offsite_copies,
        offsite_wanted=rules.whole("backup.offsite_copies"),
        offline=offline,
        offline_wanted=rules.whole("backup.offline_copies"),
        missing=(),
    )
    return replace(result, missing=tuple(gap.text for gap in _copy_rule_gaps(result, context)))


def check_copy_rule(
    rule: CopyRule, central: bool, context: Context, *, has_slow_copy: bool = False
) -> Iterator[Finding]:
    """Yield one finding for all unmet parts of the copy rule. A ``central`` server is off site for the branches.

    With ``has_slow_copy``, an off-site copy is sold, but does not count because of its link.
    """
    site = context.answers.headquarters.name
    causes = []
    for cause in _copy_rule_gaps(rule, context):
        if has_slow_copy and cause.rule == "backup.offsite_copies":
            cause = replace(cause, text=Text("The off-site copy protects you only once its link is faster."))
        elif central and cause.rule == "backup.offsite_copies":
            cause = replace(cause, text=Text("{sites}: {text}", sites=site, text=cause.text))
        causes.append(cause)
    if len(causes) <= 1:
        yield from causes
        return
    offsite_label = Text("an off-site copy for {site}", site=site) if central else Text("an off-site copy")
    if has_slow_copy:
        offsite_label = Text("a faster link for its off-site copy")
    # Any of these also adds to the number of copies, so that is not listed.
    labels = {
        "backup.offsite_copies": offsite_label,
        "backup.offline_copies": Text("a further offline copy") if rule.offline else Text("an offline copy"),
        "backup.media_kinds": Text("a second media type"),
    }
    unmet = {cause.rule for cause in causes}
    missing = join_with_and([label for rule_id, label in labels.items() if rule_id in unmet])
    text = Text("The backup lacks {missing}.", missing=missing)
    yield replace(causes[0], text=text, combined=tuple(causes))


def _copy_rule_gaps(rule: CopyRule, context: Context) -> Iterator[Finding]:
    """Yield a finding for each unmet part of the copy rule."""
    if rule.copies < rule.copies_wanted:
        text = Text(
            "Not counting replicas, the data exists in {n:copy|copies}; common practice is {wanted}. A second backup "
            "server off site, tape or removable disks would add one.",
            n=rule.copies,
            wanted=rule.copies_wanted,
        )
        yield context.advice("limit", "backup.copies/too-few", text)
    if len(rule.media) < rule.media_wanted:
        text = Text("All backups are on disk. We recommend a second medium, such as tape.")
        yield context.advice("limit", "backup.media_kinds", text)
    if rule.offsite < rule.offsite_wanted:
        key = "backup.offsite_copies/too-few"
        text = Text(
            "Common practice is to keep {wanted:off-site copy|off-site copies}. A fire at the backup location "
            "would destroy both the backups and the data there."
        )
        if "tape" in rule.media or "removable" in rule.media:
            key = "backup.offsite_copies/media-on-site"
            media = Text("the tapes") if "tape" in rule.media else Text("the removable disks")
            text = Text("Take {media} off site, and decide who is responsible for that.", media=media)
        yield context.advice("limit", key, text.filled(wanted=rule.offsite_wanted))
    if rule.offline < rule.offline_wanted:
        text = Text(
            "Keep {wanted:copy|copies} out of an attacker’s reach: eject tapes, unmount disks, or have a server with "
            "separate credentials pull the copies.",
            wanted=rule.offline_wanted,
        )
        yield context.advice("limit", "backup.offline_copies", text)


def check_backup_room(configuration: Configuration, context: Context) -> Iterator[Finding]:
    """Warn if the VMs must survive the loss of a site, but all backups stand at one."""
    backup = configuration.backup
    if backup is None or backup.locations > 1 or backup.hosted or context.answers.backup.s3:
        return
    if configuration.spans_sites or context.answers.survive_site_loss:
        text = Text("The only backup server stands in {room}. If that site is lost, so are all backups on it.")
        room = context.answers.headquarters.name
        yield context.finding(Level.WARNING, "backup.offsite_copies/one-room", text.filled(room=room))
