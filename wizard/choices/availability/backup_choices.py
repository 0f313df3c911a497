"""What can be bought for the backup, its retention and its two copies, and what each choice costs."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from typing import Final, Literal

from wizard.choices.purchases import Purchase, keeps_nodes, price_purchase
from wizard.engine.evaluation.backup_requests import UNWANTED_KEY
from wizard.engine.hardware_changes.additions import with_requested_backup
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.inputs.pins import BACKUP_PINS
from wizard.model.inputs.project import Backup, Keep, Project
from wizard.model.labels.names import BACKUP_TARGET_LABELS
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.persistence.rulebook import bundled_rulebook
from wizard.project.stored_hardware import budget_trade_offs_of

BackupItem = Literal["backup", "offsite", "offline"]
_Answers = Callable[[Project, Design | None], AnswerChanges | None]

_NO_OFFSITE_COPY: Final = {"backup.offsite": None, "backup.s3": None}
_NO_OFFLINE_COPY: Final = {"backup.tape": None, "backup.removable": None}
_OWN_BACKUP: Final = {"backup.wanted": True, "backup.product": None}


@dataclass(frozen=True, slots=True)
class BackupPurchase(Purchase):
    """A purchase whose answers can also be stored while there is no design."""

    answers: _Answers


@dataclass(frozen=True, slots=True)
class BackupRow:
    """The backup or one of its copies: the kinds that can be bought, and doing without it."""

    item: BackupItem
    kinds: tuple[BackupPurchase, ...]
    removal: BackupPurchase


def _has_asked_backup(design: Design) -> bool:
    """Return whether a design has the backup that the answers ask for, and no other."""
    keys = {finding.key for finding in design.findings}
    return UNWANTED_KEY not in keys and not any(finding.omits_request for finding in design.findings)


def _is_complete(_before: Design, after: Design) -> bool:
    return _has_asked_backup(after)


def _keeps_cluster(before: Design, after: Design) -> bool:
    """Return whether a copy leaves the rest alone. A budget would otherwise pay for it with a weaker cluster."""
    is_same_class = budget_trade_offs_of(before) == budget_trade_offs_of(after)
    return _is_complete(before, after) and is_same_class and _nodes(before) == _nodes(after)


def _nodes(design: Design) -> list[object]:
    return [(cluster.topology, cluster.groups, cluster.array) for cluster in design.configuration.clusters]


def _target_answers(target: str, project: Project, _design: Design | None) -> AnswerChanges | None:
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


def _provider_copy_answers(project: Project, design: Design | None) -> AnswerChanges | None:
    if project.air_gapped or _lacks_local_backup(design):
        return None
    return {"backup.offsite": "hosted", "backup.s3": None}


def _second_server_answers(_project: Project, design: Design | None) -> AnswerChanges | None:
    if design is not None and design.backup is None:
        return None
    return {"backup.offsite": "one-way", "backup.s3": None}


def _offline_answers(medium: str, _project: Project, design: Design | None) -> AnswerChanges | None:
    return None if _lacks_local_backup(design) else {**_NO_OFFLINE_COPY, f"backup.{medium}": True}


def _lacks_local_backup(design: Design | None) -> bool:
    if design is None or design.backup is not None:
        return False
    return design.outside_backup is None or design.outside_backup.target != "existing"


def _target(target: str) -> BackupPurchase:
    effect = Text("Deleted or damaged data can be restored.")
    answers = partial(_target_answers, target)
    return BackupPurchase(
        f"backup-{target}", BACKUP_TARGET_LABELS[target], effect, answers, with_requested_backup, _is_complete
    )


def _copy(key: str, title: Text, effect: Text, answers: _Answers) -> BackupPurchase:
    return BackupPurchase(key, title, effect, answers, with_requested_backup, _keeps_cluster)


def _added_copy(key: str, title: Text, effect: Text, answers: _Answers) -> BackupPurchase:
    """Return a copy that an offer lists as an optional addition, which it can only do if no part is replaced."""
    return replace(_copy(key, title, effect, answers), keeps_sent_hardware=True)


def _removal(item: BackupItem, title: Text, answers: AnswerChanges) -> BackupPurchase:
    accepts = _is_complete if item == "backup" else _keeps_cluster
    return BackupPurchase(f"no-{item}", title, title, lambda *_: answers, with_requested_backup, accepts)


_SURVIVES_FIRE: Final = Text("Your backups survive a fire or theft.")
_SURVIVES_ATTACK: Final = Text("Neither intruders nor ransomware can reach a copy kept in a safe.")

WITHOUT_BACKUP: Final = {"backup.wanted": False, **_NO_OFFSITE_COPY, **_NO_OFFLINE_COPY, **_without_backup_server()}
"""The answers that take the backup and its copies out of the offer."""

NEW_SERVER: Final = _target("server")
OWN_MACHINE: Final = _target("existing")
ONLY_PROVIDER: Final = _target("hosted")
NO_BACKUP: Final = _removal("backup", Text("No backup"), {**WITHOUT_BACKUP, "backup.product": None})
OWN_PRODUCT: Final = replace(
    _removal("backup", Text("The customer keeps their backup product"), WITHOUT_BACKUP), key="backup-product"
)
PROVIDER_COPY: Final = _added_copy(
    "offsite-hosted", Text("Off-site copy at a provider"), _SURVIVES_FIRE, _provider_copy_answers
)
SECOND_SERVER: Final = _added_copy(
    "offsite-server", Text("Off-site copy on a second server"), _SURVIVES_FIRE, _second_server_answers
)
NO_OFFSITE: Final = _removal("offsite", Text("No off-site copy"), {**_NO_OFFSITE_COPY, "backup.offsite": "none"})
DISKS: Final = _added_copy(
    "offline-removable",
    Text("Offline copy on removable disks"),
    _SURVIVES_ATTACK,
    partial(_offline_answers, "removable"),
)
TAPE: Final = _added_copy(
    "offline-tape", Text("Offline copy on tape"), _SURVIVES_ATTACK, partial(_offline_answers, "tape")
)
NO_OFFLINE: Final = _removal("offline", Text("No offline copy"), _NO_OFFLINE_COPY)

BACKUP_ROW: Final = BackupRow("backup", (NEW_SERVER, OWN_MACHINE, ONLY_PROVIDER), NO_BACKUP)
OFFSITE_ROW: Final = BackupRow("offsite", (PROVIDER_COPY, SECOND_SERVER), NO_OFFSITE)
OFFLINE_ROW: Final = BackupRow("offline", (DISKS, TAPE), NO_OFFLINE)
BACKUP_ROWS: Final = (BACKUP_ROW, OFFSITE_ROW, OFFLINE_ROW)


def _retention_answers(monthly: int, _project: Project, _design: Design | None) -> AnswerChanges:
    # A project's own defaults do not apply, because a preset must last as long as its name says.
    rules = bundled_rulebook()
    keep = Keep(daily=rules.whole("default.keep_daily"), weekly=rules.whole("default.keep_weekly"), monthly=monthly)
    return {"backup.keep": keep}


def _retention(key: str, title: Text, monthly: int) -> BackupPurchase:
    return _copy(key, title, title, partial(_retention_answers, monthly))


ONE_MONTH: Final = _retention("retention-month", Text("Retention of 1 month"), monthly=0)
SIX_MONTHS: Final = _retention("retention-half-year", Text("Retention of 6 months"), monthly=6)
ONE_YEAR: Final = _retention("retention-year", Text("Retention of 1 year"), monthly=12)
RETENTIONS: Final = (ONE_MONTH, SIX_MONTHS, ONE_YEAR)


def price_choice(purchase: BackupPurchase, pricer: ChangePricer) -> PricedChange:
    """Return what a click on a choice does. Without a design, it only stores the answers."""
    design = pricer.assessment.chosen
    if purchase is NO_OFFSITE and design is not None and design.configuration.syncs_backups:
        purchase = replace(purchase, title=Text("Off-site copy of the standby VMs only"))
    # As a purchase, a longer retention would replace the backup server that the user has fixed.
    keeps_server = purchase in RETENTIONS and BACKUP_PART in pricer.project.fixed_parts
    if keeps_server or design is None:
        answers = purchase.answers(pricer.project, None) or {}
        return pricer.price(Change.of_answers(purchase.key, purchase.title, answers))
    return price_purchase(purchase, pricer)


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


def allows_copies(project: Project, design: Design | None) -> bool:
    """Return whether there is a backup on site, from which copies can be made."""
    return chosen_kind(BACKUP_ROW, project, design) in (NEW_SERVER.key, OWN_MACHINE.key)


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


def is_fully_included(change: PricedChange) -> bool:
    """Return whether the design after a change has everything that is asked for."""
    design = change.design
    return design is not None and not any(finding.omits_request for finding in design.findings)


def price_tick(row: BackupRow, pricer: ChangePricer) -> PricedChange:
    """Price the cheapest kind of a copy. If none can be built, the first is asked for, and the design says why not."""
    kinds = (change for change in price_row(row, pricer) if change.key != row.removal.key)
    cheapest = min(filter(is_fully_included, kinds), key=lambda change: change.total_net or 0, default=None)
    return cheapest or price_purchase(row.kinds[0], pricer)


def _place_answers(target: str, offsite: str | None, project: Project, design: Design | None) -> AnswerChanges | None:
    answers = _target_answers(target, project, design)
    if answers is None or (offsite and project.air_gapped):
        return None
    return {**answers, **_NO_OFFLINE_COPY, **_NO_OFFSITE_COPY, "backup.offsite": offsite}


def _place(key: str, title: Text, target: str, offsite: str | None = None) -> BackupPurchase:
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


def has_place(change: PricedChange, place: Purchase) -> bool:
    """Return whether the design after a change has its backups in a place, and nowhere else."""
    design = change.design
    return design is not None and chosen_place(change.project, design) == place.key and _has_asked_backup(design)


def price_place(place: Purchase, pricer: ChangePricer) -> PricedChange | None:
    """Price a place for the backups; None if it is not possible with the offered nodes."""
    priced = price_purchase(place, pricer)
    before = pricer.assessment.chosen
    after = priced.design
    if before is None or after is None or not has_place(priced, place):
        return None
    return priced if keeps_nodes(before, after) and keeps_nodes(after, before) else None
