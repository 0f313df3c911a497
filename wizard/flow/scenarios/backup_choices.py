"""The backup and its two copies. Each is chosen or not, and is of one kind that names what is bought."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import Final, Literal

from wizard.engine.evaluation.backup_requests import UNWANTED_KEY
from wizard.engine.hardware_changes.additions import with_requested_backup
from wizard.flow.project.stored_hardware import relaxed_rules
from wizard.flow.scenarios.purchases import Purchase, keeps_nodes, price_purchase
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.pins import BACKUP_PINS
from wizard.model.inputs.project import Backup, Project
from wizard.model.labels.names import BACKUP_TARGET_LABELS
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.values.text import Text

BackupItem = Literal["backup", "offsite", "offline"]

_NO_OFFSITE_COPY: Final = {"backup.offsite": None, "backup.s3": None}
_NO_OFFLINE_COPY: Final = {"backup.tape": None, "backup.removable": None}
_OWN_BACKUP: Final = {"backup.wanted": True, "backup.product": None}


@dataclass(frozen=True, slots=True)
class BackupRow:
    """One of the three decisions."""

    item: BackupItem
    title: Text
    effect: Text
    kinds: tuple[Purchase, ...]
    removal: Purchase


def _is_complete(_before: Design, after: Design) -> bool:
    """Return whether a design has the backup that the answers ask for, and no other."""
    keys = {finding.key for finding in after.findings}
    return UNWANTED_KEY not in keys and not any(finding.omits_request for finding in after.findings)


def _keeps_cluster(before: Design, after: Design) -> bool:
    """Return whether a copy leaves the rest alone. A budget would otherwise pay for it with a weaker cluster."""
    is_same_class = relaxed_rules(before) == relaxed_rules(after)
    return _is_complete(before, after) and is_same_class and _nodes(before) == _nodes(after)


def _nodes(design: Design) -> list[object]:
    return [(cluster.topology, cluster.groups, cluster.array) for cluster in design.configuration.clusters]


def _target_answers(target: str, project: Project, _design: Design) -> AnswerChanges | None:
    """Return the answers for a target, without the copies that it cannot have."""
    backup = project.backup or Backup()
    if target == "server":
        return {**_OWN_BACKUP, "backup.target": None}
    answers: dict[str, object] = {**_OWN_BACKUP, "backup.target": target, **_without_backup_server()}
    if target == "existing":
        offsite = backup.offsite if backup.offsite in ("hosted", "none") else None
        return {**answers, "backup.offsite": offsite, "backup.s3": None}
    return None if project.air_gapped else {**answers, **_NO_OFFSITE_COPY, **_NO_OFFLINE_COPY}


def _without_backup_server() -> AnswerChanges:
    return {"backup.own_network": None, **{f"preferences.{pin}": None for pin in BACKUP_PINS}}


def _provider_copy_answers(project: Project, design: Design) -> AnswerChanges | None:
    if project.air_gapped or not _has_local_backup(design):
        return None
    return {"backup.offsite": "hosted", "backup.s3": None}


def _second_server_answers(_project: Project, design: Design) -> AnswerChanges | None:
    return None if design.backup is None else {"backup.offsite": "one-way", "backup.s3": None}


def _offline_answers(medium: str, _project: Project, design: Design) -> AnswerChanges | None:
    return {**_NO_OFFLINE_COPY, f"backup.{medium}": True} if _has_local_backup(design) else None


def _has_local_backup(design: Design) -> bool:
    outside = design.outside_backup
    return design.backup is not None or (outside is not None and outside.target == "existing")


def _target(target: str) -> Purchase:
    effect = Text("Deleted or damaged data can be restored.")
    answers = partial(_target_answers, target)
    return Purchase(
        f"backup-{target}", BACKUP_TARGET_LABELS[target], effect, answers, with_requested_backup, _is_complete
    )


def _copy(key: str, title: Text, effect: Text, answers: Callable[[Project, Design], AnswerChanges | None]) -> Purchase:
    return Purchase(key, title, effect, answers, with_requested_backup, _keeps_cluster)


def _removal(item: BackupItem, title: Text, answers: AnswerChanges) -> Purchase:
    accepts = _is_complete if item == "backup" else _keeps_cluster
    return Purchase(f"no-{item}", title, title, lambda *_: answers, with_requested_backup, accepts)


_SURVIVES_FIRE: Final = Text("Your data survives a fire or theft.")
_SURVIVES_ATTACK: Final = Text("Neither intruders nor ransomware can reach a copy kept in a safe.")

BACKUP_ROW: Final = BackupRow(
    "backup",
    Text("Backup"),
    Text("Restores files and VMs"),
    (_target("server"), _target("existing"), _target("hosted")),
    _removal(
        "backup",
        Text("No backup"),
        {"backup.wanted": False, **_NO_OFFSITE_COPY, **_NO_OFFLINE_COPY, **_without_backup_server()},
    ),
)
OFFSITE_ROW: Final = BackupRow(
    "offsite",
    Text("Off-site copy"),
    Text("Survives fire and theft"),
    (
        _copy("offsite-hosted", Text("Off-site copy at a provider"), _SURVIVES_FIRE, _provider_copy_answers),
        _copy("offsite-server", Text("Off-site copy on a second server"), _SURVIVES_FIRE, _second_server_answers),
    ),
    _removal("offsite", Text("No off-site copy"), {**_NO_OFFSITE_COPY, "backup.offsite": "none"}),
)
OFFLINE_ROW: Final = BackupRow(
    "offline",
    Text("Offline copy"),
    Text("Survives ransomware"),
    (
        _copy(
            "offline-removable",
            Text("Offline copy on removable disks"),
            _SURVIVES_ATTACK,
            partial(_offline_answers, "removable"),
        ),
        _copy("offline-tape", Text("Offline copy on tape"), _SURVIVES_ATTACK, partial(_offline_answers, "tape")),
    ),
    _removal("offline", Text("No offline copy"), _NO_OFFLINE_COPY),
)
BACKUP_ROWS: Final = (BACKUP_ROW, OFFSITE_ROW, OFFLINE_ROW)


def chosen_kind(row: BackupRow, project: Project, design: Design | None) -> str | None:
    """Return the key of the kind that a project has in a row; None if the row is not chosen."""
    backup = project.backup or Backup()
    if backup.wanted is False or project.backup_product:
        return None
    if design is not None and not (design.includes_backup or project.asks_for_backup):
        return None
    if row.item == "backup":
        return f"backup-{backup.target}"
    if row.item == "offline":
        if backup.tape or backup.removable:
            return "offline-tape" if backup.tape else "offline-removable"
        return None
    is_assumed = backup.offsite is None and design is not None and design.backup_copy == "assumed"
    if is_assumed or backup.offsite in ("one-way", "two-way"):
        return "offsite-server"
    return "offsite-hosted" if backup.offsite == "hosted" or backup.s3 else None


def why_unavailable(row: BackupRow, project: Project, design: Design | None) -> Text | None:
    """Return why a copy cannot be chosen, if that is so."""
    if row.item == "backup":
        return None
    target = chosen_kind(BACKUP_ROW, project, design)
    if target is None:
        return Text("needs a backup")
    if target == "backup-hosted":
        return Text("the backup is off site") if row.item == "offsite" else Text("needs a local backup server")
    return None


def price_row(row: BackupRow, pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield what a click in a row can lead to: each other kind, and doing without it if it is chosen."""
    design = pricer.assessment.chosen
    if design is None:
        return
    chosen = chosen_kind(row, pricer.project, design)
    purchases = [kind for kind in row.kinds if kind.key != chosen]
    if chosen is not None:
        purchases.insert(0, row.removal)
    for purchase in purchases:
        if (change := purchase.change(pricer, design)) is not None:
            yield pricer.price(change)


def usual_kind(row: BackupRow, priced: Iterable[PricedChange]) -> PricedChange | None:
    """Return the kind that ticking a row buys: a new server for the backup, and the cheapest for a copy."""
    keys = [kind.key for kind in row.kinds]
    possible = [change for change in priced if change.key in keys and is_fully_included(change)]
    if row.item == "backup":
        return next(iter(possible), None)
    return min(possible, key=lambda change: change.total_net or 0, default=None)


def is_fully_included(change: PricedChange) -> bool:
    """Return whether the design after a change has everything that is asked for."""
    design = change.design
    return design is not None and not any(finding.omits_request for finding in design.findings)


def price_tick(row: BackupRow, pricer: ChangePricer) -> PricedChange:
    """Return what ticking a row does. If no kind can be built, the first is asked for, and the design says why not."""
    return usual_kind(row, price_row(row, pricer)) or price_purchase(row.kinds[0], pricer)


def _place_answers(target: str, offsite: str | None, project: Project, design: Design) -> AnswerChanges | None:
    answers = _target_answers(target, project, design)
    if answers is None or (offsite and project.air_gapped):
        return None
    return {**answers, **_NO_OFFLINE_COPY, **_NO_OFFSITE_COPY, "backup.offsite": offsite}


def _place(key: str, title: Text, target: str, offsite: str | None = None) -> Purchase:
    return _copy(key, title, title, partial(_place_answers, target, offsite))


BACKUP_PLACES: Final = (
    _place("backup-hosted", Text("To a provider"), "hosted"),
    _place("backup-server", Text("To a backup server on site"), "server"),
    _place("backup-both", Text("To both"), "server", "hosted"),
)
"""The self-assessment's answers to all three rows at once."""
OTHER_PLACE: Final = "backup-other"


def chosen_place(project: Project, design: Design) -> str:
    """Return the key of the place that a project's backups have."""
    kinds = tuple(filter(None, (chosen_kind(row, project, design) for row in BACKUP_ROWS)))
    if kinds == ("backup-server", "offsite-hosted"):
        return "backup-both"
    return kinds[0] if kinds in (("backup-hosted",), ("backup-server",)) else OTHER_PLACE


def price_place(place: Purchase, pricer: ChangePricer) -> PricedChange | None:
    """Price a place for the backups; None if it is not possible with the offered nodes."""
    priced = price_purchase(place, pricer)
    before = pricer.assessment.chosen
    after = priced.design
    if before is None or after is None or chosen_place(priced.project, after) != place.key:
        return None
    has_same_nodes = keeps_nodes(before, after) and keeps_nodes(after, before)
    return priced if has_same_nodes and _is_complete(before, after) else None
