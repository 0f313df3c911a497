"""The figures below the backup rows. They come from the records that the offer prints."""

from __future__ import annotations

from decimal import Decimal
from typing import NamedTuple

from wizard.choices.availability.backup_choices import NO_OFFLINE, NO_OFFSITE
from wizard.choices.availability.state import BackupState
from wizard.choices.sites.site_choices import RowKey
from wizard.choices.sites.site_rows import recovery_cells
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.design import Design
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text
from wizard.project.stored_hardware import budget_trade_offs_of


class BackupFigure(NamedTuple):
    """A figure with its caption."""

    label: Text
    value: Text
    level: str = ""


def backup_figures(state: BackupState, removal: PricedChange | None) -> list[BackupFigure]:
    """Return what the backup provides and costs; ``removal`` is None until doing without it has been priced."""
    design = state.design
    if design is None or not design.includes_backup or not state.wants_backup:
        return []
    figures = [_capacity(state, design)]
    if not state.lacks_vms:
        figures += [_restore_time(design), _fire_loss(state, design)]
    if not state.has_own_price:
        return figures
    has_copies = state.shows_copies and (state.offsite is not NO_OFFSITE or state.offline is not NO_OFFLINE)
    label = Text("Price, including copies") if has_copies else Text("Price")
    if removal is None:
        figures.append(BackupFigure(label, Text.of("…")))
    elif (amount := _included_net(removal, design)) is not None and removal.assessment is not None:
        price = Text("{amount:number} {currency}", amount=round(amount), currency=removal.assessment.currency)
        figures.append(BackupFigure(label, price))
    return figures


def _capacity(state: BackupState, design: Design) -> BackupFigure:
    if design.backup is not None:
        label = Text("Usable capacity")
        size = design.backup.usable_bytes * design.backup.side_by_side
    else:
        outside = design.outside_backup
        assert outside is not None
        label = Text("Datastore required") if outside.target == "existing" else Text("Stored at the provider")
        size = outside.capacity_bytes
    # A minimum is usually stated in TB, so the figure in TiB alone would seem to miss it.
    text = Text("{size:sold} ({size:size})") if state.answers.min_capacity else Text("{size:size}")
    return BackupFigure(label, text.filled(size=size))


def _restore_time(design: Design) -> BackupFigure:
    time = Text("unknown") if design.backup is None else approximate_duration(design.backup.restore_all_minutes)
    label = Text("Time for a full restore") if design.vms_without_backup else Text("Time to restore all VMs")
    return BackupFigure(label, time)


def _fire_loss(state: BackupState, design: Design) -> BackupFigure:
    row: RowKey = "rooms" if design.failover_rooms else "single"
    lost, _ = recovery_cells(row, design, state.project)
    is_partial = state.has_partial_standby and not design.failover_rooms
    label = Text("Data loss in a fire (standby VMs)") if is_partial else Text("Data loss in a fire")
    if design.vms_without_backup and not (is_partial or design.failover_rooms):
        label = Text("Data loss in a fire (backed-up VMs)")
    return BackupFigure(label, lost.text, lost.level)


def _included_net(removal: PricedChange, design: Design) -> Decimal | None:
    """Return what the backup adds to the total; None if doing without it saves nothing or changes the trade-offs."""
    if removal.design is None or budget_trade_offs_of(removal.design) != budget_trade_offs_of(design):
        return None
    if removal.difference_net is None or removal.difference_net >= 0:
        return None
    return -removal.difference_net
