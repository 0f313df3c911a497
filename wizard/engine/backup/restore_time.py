"""The restore time that a design standard limits: that of all guests on flash."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Drive
from wizard.model.results.backup import BackupDesign
from wizard.model.values.units import MINUTES_PER_HOUR, SECONDS_PER_MINUTE, ceil_exact, floor_exact


def flash_restore_hours(backup: BackupDesign, context: Context) -> Fraction:
    """Return the share of a full restore that the guests on flash take [h]."""
    return context.demand.backup_flash_share * int(backup.restore_all_minutes) / MINUTES_PER_HOUR


def required_restore_rate(hours: Fraction | None, context: Context) -> int:
    """Return the rate of all backup servers together that keeps :func:`flash_restore_hours` in time [bytes/s]."""
    if hours is None:
        return 0
    share = context.demand.backup_flash_share
    if not share:
        return 0
    minutes = max(1, floor_exact(hours * MINUTES_PER_HOUR / share))
    return ceil_exact(Fraction(context.demand.backup_bytes, minutes * SECONDS_PER_MINUTE))


def restore_rate_rule(drive: Drive) -> str:
    """Return the id of the rule for the highest rate at which a server with these drives restores."""
    return "backup.rate_restore_hdd" if drive.kind == "hdd" else "backup.rate_restore_flash"
