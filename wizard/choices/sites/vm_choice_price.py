"""What a choice of VMs for the standby site or the backup costs, and what else follows from it."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final, NamedTuple

from wizard.choices.redesign import describe_lost_price, meets_budget
from wizard.choices.sites.site_choices import selected_rows
from wizard.choices.sites.site_loss import layout_obstacle
from wizard.inventory.vm_choice import TickField, VmKey, with_vms_left_out
from wizard.model.inputs.answers import get_answer
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.results.backup_coverage import describe_vms_without_backup, full_restore_title
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.missing_copy import describe_missing_copy
from wizard.model.results.site_loss import site_failovers
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Language, Text
from wizard.project.site_layout import SITE_RTO_PATH

VM_CHOICE_TITLES: Final = {"standby": Text("VMs for the standby site"), "backup": Text("VMs for the backup")}


class VmChoicePrice(NamedTuple):
    """A priced choice in words. With an obstacle, it has no other text."""

    left_out: frozenset[VmKey]
    change: PricedChange
    obstacle: Text | None = None
    total: Text | None = None
    recovery: Text | None = None
    warnings: tuple[Text, ...] = ()
    other_changes: Text | None = None


def price_vm_choice(
    pricer: ChangePricer, left_out: frozenset[VmKey], language: Language, field: TickField = "standby"
) -> VmChoicePrice:
    """Price the project whose standby site or backup covers all VMs but these."""
    apply = partial(with_vms_left_out, left_out=left_out, language=language, field=field)
    change = pricer.price(Change(f"{field}-vms", VM_CHOICE_TITLES[field], apply))
    design = change.design
    row = selected_rows(change.project, design)[-1]
    obstacle = layout_obstacle(change, is_mirror=row == "mirror")
    if design is None or obstacle is not None:
        return VmChoicePrice(left_out, change, obstacle)
    return VmChoicePrice(
        left_out,
        change,
        total=_describe_total(change, pricer),
        recovery=_describe_restore(design) if field == "backup" else _describe_recovery(design, change.project),
        warnings=tuple(_list_warnings(change, design)),
        other_changes=_describe_other_changes(change, pricer.assessment.chosen),
    )


def _describe_total(change: PricedChange, pricer: ChangePricer) -> Text:
    total = Text("{amount:estimate} {currency}", amount=change.total_net, currency=pricer.assessment.currency)
    if change.project is pricer.project:
        return Text("Current total: {total}", total=total)
    if change.difference_net is None:
        return Text("New total: {total}", total=total)
    if not change.difference_net:
        return Text("The total stays at {total}.", total=total)
    return Text("New total: {total} ({difference:+number})", total=total, difference=round(change.difference_net))


def _describe_restore(design: Design) -> Text | None:
    if design.backup is None:
        return None
    time = approximate_duration(design.backup.restore_all_minutes)
    return Text("{place}: {message}.", place=full_restore_title(bool(design.vms_without_backup)), message=time)


def _describe_recovery(design: Design, project: Project) -> Text | None:
    failovers = site_failovers(design)
    if not failovers:
        return None
    minutes = failovers[-1].rto_minutes
    required = get_answer(project, SITE_RTO_PATH)
    if required is not None and minutes > required:
        return Text("Recovery time (RTO): {time:minutes} (required: {limit:minutes}).", time=minutes, limit=required)
    return Text("Recovery time (RTO): {time}.", time=approximate_duration(minutes))


def _list_warnings(change: PricedChange, design: Design) -> Iterator[Text]:
    yield from filter(None, (describe_missing_copy(design), describe_vms_without_backup(design.vms_without_backup)))
    yield from (finding.text for finding in design.findings if finding.key == "fleet.failover/no-backup")
    if not meets_budget(change):
        yield Text("This total is over budget.")


def _describe_other_changes(change: PricedChange, before: Design | None) -> Text | None:
    if before is None:
        return None
    sentences = list(filter(None, (change.describe_side_changes(), *describe_lost_price(change, before))))
    return join_texts(sentences, " ") if sentences else None
