"""The sentences below each backup row: what its choice means for this design."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.choices.availability.backup_choices import (
    NEW_SERVER,
    NO_BACKUP,
    NO_OFFLINE,
    NO_OFFSITE,
    ONLY_PROVIDER,
    OWN_PRODUCT,
    PROVIDER_COPY,
    SECOND_SERVER,
)
from wizard.choices.availability.options import describe_standby_copy
from wizard.choices.availability.side_effects import describe_removed_copies, removed_copies
from wizard.choices.availability.state import BackupState
from wizard.model.inputs.project import Keep
from wizard.model.results.design import Design
from wizard.model.results.missing_copy import MISSING_COPY_KEY, describe_missing_copy
from wizard.model.values.scales import MINUTES_PER_HOUR
from wizard.model.values.sentence import Sentence
from wizard.model.values.text import Text
from wizard.project.planning_rules import project_rules


def describe_target(state: BackupState, *, compares_entries: bool = False) -> Iterator[Sentence]:
    """Say how the backups run. Once the list has been opened, also say which copies another entry would remove."""
    yield from _describe_backups(state)
    if compares_entries:
        yield from map(Sentence, describe_removed_copies(state))


def _describe_backups(state: BackupState) -> Iterator[Sentence]:
    if state.target is NO_BACKUP:
        yield Sentence(Text("Deleted or damaged data cannot be restored."), is_warning=True)
    if not state.wants_backup or state.lacks_vms:
        return
    if state.is_omitted:
        yield Sentence(Text("The backup could not be included. The Design step says why."), is_warning=True)
    elif state.target is ONLY_PROVIDER:
        text = Text("The backups require {mbps:number} Mbit/s of bandwidth for {hours:hour|hours} a day.")
        yield from _describe_link(state, text)
    else:
        yield Sentence(_describe_schedule(state))
        if state.has_branches:
            yield Sentence(Text("The branches back up over their site links."))


def _describe_schedule(state: BackupState) -> Text:
    percent = state.answers.daily_change_percent
    if percent is None:
        percent = project_rules(state.project)("default.change_percent")
    if state.design is None:
        # The interval is a result of the sizing.
        return Text("Backups are sized for a daily change rate of {percent:number} %.", percent=percent)
    interval = state.design.backup_interval_minutes
    if interval is None:
        text = Text("Backups run daily, and are sized for a daily change rate of {percent:number} %.")
    elif interval == MINUTES_PER_HOUR:
        text = Text("Backups run hourly, and are sized for a daily change rate of {percent:number} %.")
    else:
        text = Text("Backups run every {time:minutes}, and are sized for a daily change rate of {percent:number} %.")
        return text.filled(time=interval, percent=percent)
    return text.filled(percent=percent)


def _describe_link(state: BackupState, requirement: Text) -> Iterator[Sentence]:
    link = state.link
    if link is None:
        return
    yield Sentence(requirement.filled(mbps=link.mbps_needed, hours=link.window_hours))
    if not link.keeps_up:
        yield Sentence(Text("Only {mbps:number} Mbit/s is available.", mbps=link.mbps_stated), is_warning=True)


def describe_product(state: BackupState) -> Iterator[Sentence]:
    """Say what the offer states about the customer's own backup."""
    if state.project.backup_product:
        yield Sentence(
            Text("The offer lists its prerequisites. It includes no backup server and promises no restore time.")
        )
    elif state.reuses_servers:
        yield Sentence(Text("The reused servers keep their current backup. The product’s name is optional."))
    else:
        yield Sentence(Text("Enter the product’s name to apply this choice."), is_warning=True)
        if (copies := removed_copies(state, OWN_PRODUCT)) is not None:
            yield Sentence(Text("This removes {copies}.", copies=copies), is_warning=True)


def describe_capacity(state: BackupState) -> Iterator[Sentence]:
    """Say what sizes a backup without VMs."""
    if state.lacks_capacity:
        yield Sentence(Text("The offer includes no backup until you enter its usable capacity."), is_warning=True)
    else:
        yield Sentence(Text("There are no VMs, so the backup and its copies are sized for this usable capacity."))


def describe_preset(state: BackupState) -> Iterator[Sentence]:
    """Say which backups a preset retains. A custom retention shows its fields instead."""
    keep = state.keep
    if keep == Keep():
        yield Sentence(Text("No backups would be retained."), is_warning=True)
    if state.retention is None:
        return
    text = Text("{daily} daily and {weekly} weekly backups are retained.")
    if keep.monthly:
        text = Text("{daily} daily, {weekly} weekly and {monthly} monthly backups are retained.")
    yield Sentence(text.filled(daily=keep.daily, weekly=keep.weekly, monthly=keep.monthly))


def describe_offsite(state: BackupState) -> Iterator[Sentence]:
    """Say where the off-site copy is, what it requires, and which VMs it leaves out."""
    design = state.design
    missing = None if design is None else _describe_left_out(design)
    requirement = Text("The copy requires {mbps:number} Mbit/s of bandwidth for {hours:hour|hours} a day.")
    if state.feeds_standby:
        yield Sentence(describe_standby_copy(state))
        if state.offsite is PROVIDER_COPY:
            requirement = Text("The provider’s copy requires {mbps:number} Mbit/s of Internet bandwidth.")
        else:
            requirement = Text("It requires {mbps:number} Mbit/s of bandwidth.")
    elif state.offsite is SECOND_SERVER and state.project.has_recovery_site:
        yield Sentence(Text("The second server is at the other site."))
    if state.feeds_standby or state.offsite is not NO_OFFSITE:
        yield from _describe_link(state, requirement)
    elif missing is None and state.target is NEW_SERVER:
        yield Sentence(Text("An off-site copy would protect the backups against fire and theft."))
    if state.answers.s3:
        yield Sentence(Text("The object store’s fees are not included."))
    if missing is not None:
        yield Sentence(missing, is_warning=True)
    yield from _describe_site_link(state)


def _describe_left_out(design: Design) -> Text | None:
    """Return the warning, which adds the bandwidth for all VMs. An older stored result has no such warning."""
    warnings = (finding.text for finding in design.findings if finding.key == MISSING_COPY_KEY)
    return next(warnings, describe_missing_copy(design))


def _describe_site_link(state: BackupState) -> Iterator[Sentence]:
    """Name the stated bandwidth where it may limit the copy to a standby site, and say where it is entered."""
    design = state.design
    if design is None or design.standby is None or not state.feeds_standby:
        return
    text = Text("The site link has {mbps:number} Mbit/s; you can change that under Sites.")
    if state.answers.offsite_mbps is not None and state.offsite is not PROVIDER_COPY:
        text = Text("The site link has {mbps:number} Mbit/s; you can change that under Details.")
    for link in design.standby.links:
        if link.mbps_stated is not None and (design.syncs_standby_only or link.mbps_stated < link.mbps_needed):
            yield Sentence(text.filled(mbps=link.mbps_stated))


def describe_offline(state: BackupState) -> Iterator[Sentence]:
    """Say which media are used in rotation."""
    if state.offline is NO_OFFLINE:
        yield Sentence(Text("An offline copy would protect the backups against ransomware."))
        return
    if state.answers.tape and state.answers.removable:
        yield Sentence(Text("Both tape and removable disks are requested."))
    backup = None if state.design is None else state.design.backup
    if backup is None:
        yield Sentence(state.offline.effect)
        return
    if backup.tape is not None:
        text = Text("The rotation uses {sets:set|sets} of {n:cartridge|cartridges}.")
        yield Sentence(text.filled(sets=backup.tape.sets, n=backup.tape.per_set))
    if backup.removable is not None:
        text = Text("The rotation uses {sets:set|sets} of {n:removable disk|removable disks}.")
        yield Sentence(text.filled(sets=backup.removable.sets, n=backup.removable.per_set))
    if backup.tape is None and backup.removable is None:
        omission = Sentence(Text("The copy could not be included. The Design step says why."), is_warning=True)
        yield omission if state.is_sized else Sentence(state.offline.effect)
