"""The limits of a design standard that the backup servers do not keep."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.backup.restore import flash_restore_hours
from wizard.engine.demand.context import Context
from wizard.engine.demand.limits import Limits
from wizard.model.backup import BackupDesign
from wizard.model.configuration import Configuration
from wizard.model.standard import StandardRule
from wizard.model.text import Text
from wizard.model.units import MINUTES_PER_HOUR, ceil_exact


def missed_backup_limits(
    configuration: Configuration, backup: BackupDesign, limits: Limits, context: Context
) -> Iterator[tuple[StandardRule, Text]]:
    """Yield each missed rule with what the servers have and what the standard asks for."""
    # Branches restore over their site links, which the design does not choose.
    hours = None if len(configuration.clusters) > 1 else flash_restore_hours(backup, context)
    if hours is not None and limits.restore_hours is not None and hours > limits.restore_hours:
        text = Text("A full restore takes {time:minutes}; the standard allows {most:number} h.")
        yield "restore", text.filled(time=ceil_exact(hours * MINUTES_PER_HOUR), most=limits.restore_hours)
