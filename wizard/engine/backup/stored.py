"""Long-term datastore usage, estimated from used disk space, change rate and retention."""

from __future__ import annotations

from decimal import Decimal, DefaultContext, localcontext
from fractions import Fraction
from functools import lru_cache

from wizard.engine.backup.prune import daily_gaps
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Formula
from wizard.engine.demand.ledger import Ledger
from wizard.model.backup import BackupRange
from wizard.model.project import Keep
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text
from wizard.model.units import count

_PLACES = Decimal("0.000001")
STORED = Formula("ceil(data / compression * (1 / max(1, dedup / domains) + sum(changed) + change * (gc_days + 1)))")


def gaps_days(keep: Keep, rules: Rulebook) -> tuple[int, ...]:
    """Return the days between consecutive kept backups, in the steady state with one backup a day."""
    year = rules.whole("backup.days_per_year")
    # Every year after the second is identical, so only two are simulated.
    lived = keep.model_copy(update={"yearly": min(keep.yearly, 2)})
    span = (
        1
        + keep.last
        + keep.hourly
        + keep.daily
        + (1 + keep.weekly) * rules.whole("backup.days_per_week")
        + (1 + keep.monthly) * rules.whole("backup.days_per_month")
        + lived.yearly * year
    )
    return (*daily_gaps(lived, span), *(keep.yearly - lived.yearly) * (year,))


@lru_cache(maxsize=4096)
def changed_share(change: Fraction, days: int, spread: Fraction) -> Fraction:
    """Return the share of the data that differs between two backups, to six decimals.

    Parameters
    ----------
    change
        Share of the data that changes per day.
    days
        Days between the two backups.
    spread
        0 if the same blocks are written again each day, 1 if each day's changes are independent.

    Examples
    --------
    >>> [float(changed_share(Fraction(3, 100), 7, Fraction(spread))) for spread in (0, 1)]
    [0.03, 0.192017]
    """
    exponent = 1 + spread * (days - 1)
    with localcontext(DefaultContext):
        kept = (1 - Decimal(change.numerator) / Decimal(change.denominator)) ** (
            Decimal(exponent.numerator) / Decimal(exponent.denominator)
        )
    return Fraction((1 - kept).quantize(_PLACES))


def used_bytes(context: Context) -> int:
    """Return the used space on the guests' disks [bytes]; unused space takes no room in a backup."""
    disks, share = context.demand.disk_bytes, context.rules("backup.used_share")
    return disks if share == 1 else count(disks * share)


def stored(context: Context, ledger: Ledger) -> BackupRange:
    """Estimate datastore usage at the planning horizon for low, typical and high change [bytes].

    Returns
    -------
    BackupRange
        Monthly retention widens the range; a measured change rate narrows it.
    """
    keep, change = context.answers.keep, context.answers.daily_change
    spans = gaps_days(keep, context.rules)
    figures = []
    for name, title in (
        ("low", Text("Backup space used, low change rate")),
        ("typical", Text("Backup space used, typical")),
        ("high", Text("Backup space used, high change rate")),
    ):
        spread = context.rules(f"backup.spread_{name}")
        changed = [changed_share(change, days, spread) for days in spans]
        data = used_bytes(context)
        figures.append(
            ledger.figure(
                f"backup.stored.{name}_bytes",
                title,
                STORED,
                "bytes",
                {
                    "data": (data, "bytes"),
                    "change": (change, "share"),
                    "changed": (changed, "share"),
                    "domains": (context.answers.backup.domains, ""),
                },
                compression="backup.compression",
                gc_days="backup.gc_days",
                dedup="backup.dedup",
            )
        )
    return BackupRange(*figures)
