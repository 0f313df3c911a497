"""The unit factors and the rounding that texts are formatted with.

Other code takes them from ``units`` and ``money``. Those word their errors as texts, so ``text`` cannot import them.
"""

from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from math import ceil

KIB = 2**10
MIB = 2**20
GIB = 2**30
TIB = 2**40
KB = 10**3
MB = 10**6
GB = 10**9
TB = 10**12
MINUTES_PER_HOUR = 60
SECONDS_PER_MINUTE = 60
SECONDS_PER_HOUR = MINUTES_PER_HOUR * SECONDS_PER_MINUTE
CENT = Decimal("0.01")
_WHOLE_BYTE_ERROR = Fraction(1, 10**9)
"""Sizes are stored in whole bytes, so three typed 1.2 TiB fall this little short of 3.6, and must not become 3.5."""


def to_cents(amount: Decimal | int | Fraction) -> Decimal:
    """Return ``amount`` rounded to whole cents, half up: the rounding rule of every line and every total."""
    if isinstance(amount, Fraction):
        amount = Decimal(amount.numerator) / Decimal(amount.denominator)
    return Decimal(amount).quantize(CENT, rounding=ROUND_HALF_UP)


def round_to_whole(amount: Decimal | int) -> int:
    """Return ``amount`` in whole currency units, rounded half up."""
    return int(Decimal(amount).to_integral_value(ROUND_HALF_UP))


def round_down(amount: Fraction, places: int) -> Fraction:
    """Return a size in its unit, cut off after ``places`` decimals, so that no capacity is overstated."""
    steps = 10**places
    return Fraction(int(amount * (1 + _WHOLE_BYTE_ERROR) * steps), steps)


def round_up_demand(amount: Fraction, available: Fraction, places: int) -> Fraction:
    """Return a required size in its unit, rounded up. If it fits, it never exceeds the rounded ``available``.

    Examples
    --------
    >>> [int(round_up_demand(Fraction("43.5"), Fraction(available), 0)) for available in ("64", "43.8", "40")]
    [44, 43, 44]
    """
    steps = 10**places
    rounded = Fraction(ceil(amount * (1 - _WHOLE_BYTE_ERROR) * steps), steps)
    if amount <= available:
        return min(rounded, round_down(available, places))
    return rounded
