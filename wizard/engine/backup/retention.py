"""Backup retention: the prune algorithm of Proxmox Backup Server and the history it leaves."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Sequence
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from itertools import pairwise

from wizard.model.inputs.project import Keep
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import MINUTES_PER_DAY, ceil_div

_PERIODS: tuple[tuple[str, Callable[[datetime], Hashable]], ...] = (
    ("last", lambda timestamp: timestamp),
    ("hourly", lambda timestamp: (timestamp.date(), timestamp.hour)),
    ("daily", lambda timestamp: timestamp.date()),
    ("weekly", lambda timestamp: timestamp.isocalendar()[:2]),
    ("monthly", lambda timestamp: (timestamp.year, timestamp.month)),
    ("yearly", lambda timestamp: timestamp.year),
)
"""Keep options in processing order, each with the function that maps a backup time to its period."""


def prune_backups(timestamps: Sequence[datetime], keep: Keep) -> list[datetime]:
    """Return the backups that one prune run keeps, newest first.

    Parameters
    ----------
    timestamps
        Times of the backups, newest first.
    keep
        Number of backups to keep per period. If no number is set, all are kept.

    Notes
    -----
    Options are processed from last to yearly; the newest backup of each period is kept; a period that an earlier
    option covers is skipped and not counted.

    References
    ----------
    Proxmox Backup Server documentation, Maintenance Tasks, Pruning; source pbs-datastore, prune.rs.
    """
    if not any(keep.model_dump().values()):
        return list(timestamps)
    kept: dict[datetime, bool] = {}
    for name, period in _PERIODS:
        limit = getattr(keep, name)
        if limit:
            _mark_newest_per_period(timestamps, kept, limit, period)
    return [timestamp for timestamp in timestamps if kept.get(timestamp)]


def _mark_newest_per_period(
    timestamps: Iterable[datetime], kept: dict[datetime, bool], limit: int, period: Callable[[datetime], Hashable]
) -> None:
    covered = {period(timestamp) for timestamp, is_kept in kept.items() if is_kept}
    chosen: set[Hashable] = set()
    for timestamp in timestamps:
        if timestamp in kept:
            continue
        period_key = period(timestamp)
        if period_key in covered:
            continue
        if period_key in chosen:
            kept[timestamp] = False
        elif len(chosen) >= limit:
            return
        else:
            chosen.add(period_key)
            kept[timestamp] = True


def simulate_history(end: datetime, step: timedelta, runs: int, keep: Keep) -> list[datetime]:
    """Return the backups left after ``runs`` backups, each followed by a prune, newest first.

    Parameters
    ----------
    end
        Time of the last backup.
    step
        Time between two backups.
    runs
        Number of backups taken.
    keep
        Number of backups to keep per period.
    """
    kept: list[datetime] = []
    for runs_left in reversed(range(runs)):
        kept = prune_backups([end - runs_left * step, *kept], keep)
    return kept


@lru_cache(maxsize=64)
def daily_backup_gaps(keep: Keep, days: int) -> tuple[int, ...]:
    """Return the days between each kept backup and the next older one, newest first, with one backup a day.

    Parameters
    ----------
    keep
        Number of backups to keep per period.
    days
        Days of history: long enough for the oldest backup that is kept.
    """
    first = datetime.min.replace(tzinfo=UTC)
    kept = simulate_history(first + timedelta(days=days), timedelta(days=1), days, keep)
    return tuple((newer - older).days for newer, older in pairwise(kept))


def retention_gaps_days(keep: Keep, rules: Rulebook, interval: int | None = None) -> tuple[int, ...]:
    """Return the days between the kept backups of different days, in the steady state.

    With an ``interval`` of less than a day [minutes], the last and the hourly backups cover fewer days.
    """
    if interval is not None:
        last_days = ceil_div(keep.last * interval, MINUTES_PER_DAY)
        hourly_days = ceil_div(keep.hourly * interval, MINUTES_PER_DAY)
        keep = keep.model_copy(update={"last": last_days, "hourly": hourly_days})
    year = rules.whole("backup.days_per_year")
    # Every year after the second is identical, so only two are simulated.
    simulated = keep.model_copy(update={"yearly": min(keep.yearly, 2)})
    span = (
        1
        + keep.last
        + keep.hourly
        + keep.daily
        + (1 + keep.weekly) * rules.whole("backup.days_per_week")
        + (1 + keep.monthly) * rules.whole("backup.days_per_month")
        + simulated.yearly * year
    )
    further_years = keep.yearly - simulated.yearly
    return daily_backup_gaps(simulated, span) + (year,) * further_years
