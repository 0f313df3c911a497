"""Formulas for unavailability, the share of time in which something is down.

Examples
--------
A part that runs for 1,000 h and is repaired in 10 h (tl-garden.com, Reliability Guide):

>>> from fractions import Fraction
>>> round(float(1 - UNAVAILABILITY(failures=Fraction(8760, 1010), repair=600, year=MINUTES_PER_YEAR)), 4)
0.9901

Two of three parts must work, each is down 0.1 % of the time, and 5 % of failures have a common cause (FTA Studio
guide). The result is 19 times better than a single part, not 1,000 times.

>>> down = Fraction("0.001")
>>> both = Formula(excess_failures_formula(1, 3))(down=down) + Formula(COMMON_CAUSE)(common=Fraction("0.05"), down=down)
>>> f"{float(both):.1e}", round(down / both)
('5.3e-05', 19)
"""

from __future__ import annotations

from collections.abc import Iterable
from math import comb

from wizard.engine.calculation.formula import Formula
from wizard.model.values.units import DAYS_PER_YEAR, HOURS_PER_DAY, MINUTES_PER_HOUR

MINUTES_PER_YEAR = DAYS_PER_YEAR * HOURS_PER_DAY * MINUTES_PER_HOUR
UNAVAILABILITY = Formula("min(1, max(0, failures * repair / year))")
COMMON_CAUSE = "min(1, max(0, common * down))"


def excess_failures_formula(tolerated: int, parts: int) -> str:
    """Return the formula for the share of time in which more than ``tolerated`` identical parts are down.

    Examples
    --------
    >>> excess_failures_formula(1, 3)
    '(1 - (1 - down) ** 3 - 3 * down ** 1 * (1 - down) ** 2)'
    """
    terms = (f" - {comb(parts, n)} * down ** {n} * (1 - down) ** {parts - n}" for n in range(1, tolerated + 1))
    return f"(1 - (1 - down) ** {parts}{''.join(terms)})"


def any_down_formula(shares: Iterable[str]) -> str:
    """Return the formula for the share of time in which at least one of the parts is down.

    Examples
    --------
    A part with 50,000 h between failures and a 5 h repair, in series with one of 20,000 h and 2 h (pixelbeat.org,
    Reliability Calculator), in minutes per year:

    >>> round(MINUTES_PER_YEAR * Formula(any_down_formula(["5 / 50005", "2 / 20002"]))())
    105

    Eight services of 99.9 to 99.995 % (Azure, Reliable Web App Pattern, SLA calculation):

    >>> down = Formula(any_down_formula(f"{n} / 100000" for n in (10, 10, 50, 100, 5, 100, 10, 100)))()
    >>> f"{float(1 - down):.3%}"
    '99.616%'
    """
    return f"(1 - {' * '.join(f'(1 - {share})' for share in shares)})"
