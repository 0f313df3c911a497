"""Compare a backup that the user fixed with the answers: what it lacks, and what is no longer wanted."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.sites import has_mutual_standby
from wizard.model.labels.names import join_texts
from wizard.model.parts.configuration import BackupConfiguration, Configuration
from wizard.model.results.design import Design
from wizard.model.results.findings import Finding
from wizard.model.values.text import Text

_LABELS = {
    "backup": Text("Backup server"),
    "offsite": Text("Off-site backup server"),
    "hosted": Text("Backup copy at a provider"),
    "tape": Text("Backup to tape"),
    "removable": Text("Backup to removable disks"),
}
UNWANTED_KEY = "backup.copies/no-longer-wanted"


def items_in(backup: BackupConfiguration | None) -> set[str]:
    """Return the optional items that some hardware has."""
    if backup is None:
        return set()
    has = {"offsite": backup.locations > 1, "hosted": backup.hosted, "tape": backup.tape, "removable": backup.removable}
    return {"backup", *(item for item, is_there in has.items() if is_there)}


def requested_items(answers: Answers) -> set[str]:
    """Return the optional items that the answers ask for."""
    if not answers.backup_wanted:
        return set()
    # Without Internet access, a second server takes the provider's place.
    is_hosted = answers.offsite == "hosted" and not answers.air_gapped
    wanted = {
        "offsite": answers.offsite not in ("none", "many-to-one") and not is_hosted,
        "hosted": is_hosted,
        "tape": answers.backup.tape,
        "removable": answers.backup.removable,
    }
    return {"backup", *(item for item, is_wanted in wanted.items() if is_wanted)}


def missing_items(backup: BackupConfiguration | None, answers: Answers) -> set[str]:
    """Return the requested items that some hardware lacks; without a server, only that."""
    missing = requested_items(answers) - items_in(backup)
    return {"backup"} if "backup" in missing else missing


def unwanted_items(hardware: Configuration, answers: Answers) -> set[str]:
    """Return the items that are bought although neither an answer nor a second site needs them."""
    backup = hardware.backup
    if backup is None or backup.servers.owned:
        return set()
    unwanted = items_in(backup) - requested_items(answers)
    if answers.assumes_backup_copy:
        unwanted -= {"offsite"}
    if hardware.syncs_backups or has_mutual_standby(answers):
        unwanted -= {"backup", "offsite"}
    return {"backup"} if "backup" in unwanted else unwanted


def without_items(backup: BackupConfiguration, items: set[str]) -> BackupConfiguration | None:
    """Return backup hardware without some optional items."""
    if "backup" in items:
        return None
    if "offsite" in items:
        servers = backup.servers.changed(count=backup.servers_per_location)
        backup = backup.changed(servers=servers, added_servers=0, locations=1, offsite=None)
    emptied = {"hosted": (), "tape": None, "removable": ()}
    return backup.changed(**{item: value for item, value in emptied.items() if item in items})


def describe_items(items: set[str]) -> Text:
    """Return the names of some optional items."""
    return join_texts(label for item, label in _LABELS.items() if item in items)


def with_backup_requests_checked(design: Design, context: Context, *, expects_backup: bool) -> Design:
    """Return a design with a finding for each difference between its fixed backup and the answers.

    ``expects_backup`` is false where the backup is only a default that does not apply, as for an extension.
    """
    hardware = design.configuration
    missing: set[str] = set()
    if expects_backup or hardware.backup:
        missing = missing_items(hardware.backup, context.answers)
    unwanted = unwanted_items(hardware, context.answers)
    added = list(_findings(missing, unwanted, context))
    if not added:
        return design
    # The evaluation's own findings about these items look for the cause in the catalogue.
    replaced = {finding.key for finding in added}
    kept = [finding for finding in design.findings if finding.key not in replaced]
    return replace(design, findings=sort_by_severity(added + kept))


def _findings(missing: set[str], unwanted: set[str], context: Context) -> Iterator[Finding]:
    if "backup" in missing:
        yield context.omission("backup.copies/not-included", *_texts_of("backup"))
    if "offsite" in missing:
        yield context.omission("backup.offsite_copies/not-included", *_texts_of("offsite"))
    if "hosted" in missing:
        yield context.omission("backup.offsite_copies/no-provider", *_texts_of("hosted"))
    if "tape" in missing:
        yield context.omission("tape.fill/not-included", *_texts_of("tape"))
    if "removable" in missing:
        yield context.omission("removable.filesystems", *_texts_of("removable"))
    if unwanted:
        text = Text("No longer requested, but still part of the fixed backup: {items}.", items=describe_items(unwanted))
        yield context.seller_warning(UNWANTED_KEY, text)


def _texts_of(missing: str) -> tuple[Text, Text]:
    """Return the finding about a missing item, and its name among the offer's exclusions."""
    label = _LABELS[missing]
    return Text("Requested, but not part of the fixed backup: {item}.", item=label), label
