"""Parse numbers with a decimal point or comma, thousands separators, or a suffix as in ``30k``.

Parsing is the same for every language, because user input and tables often do not follow the language of the interface.
A text that could mean thousands or a fraction has two readings; the caller picks one or asks the user.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction

_LONGEST = 100
_SPACES = "\t\u00a0\u2007\u2008\u2009\u200a\u202f"
_SIGNS = {ord(sign): plain for signs, plain in ((_SPACES, " "), ("’‘`\u00b4", "'"), ("−–—", "-")) for sign in signs}
_FACTORS = {"k": 10**3, "tsd": 10**3, "tausend": 10**3, "thousand": 10**3, "mio": 10**6, "million": 10**6}
_SHORT = re.compile(rf"(.*\d)\s*({'|'.join(_FACTORS)})(?:en|s|\.)?", re.IGNORECASE | re.ASCII)
_GROUPED = re.compile(r"[+-]?[1-9]\d{0,2}([ '.,])\d{3}(?:\1\d{3})*(?:(?!\1)[.,]\d+)?", re.ASCII)
_PLAIN = re.compile(r"[+-]?(?:\d+[.,]?\d*|[.,]\d+)", re.ASCII)
_POWER = re.compile(r"([+-]?\d(?:[.,]\d+)?)[Ee]([+-]\d{1,2})", re.ASCII)
"""Scientific notation, as spreadsheets write large numbers."""
_DASH = re.compile(r"(.*\d)[.,]-{1,2}", re.ASCII)
"""A dash in place of the cents, as in ``30,-``."""


def readings(text: str) -> tuple[Fraction, ...]:
    """Return the possible values of a text: none, one, or the thousands reading followed by the fraction.

    Examples
    --------
    >>> [str(number) for text in ("1.5", "1,5", "1'200.50", "30k") for number in readings(text)]
    ['3/2', '3/2', '2401/2', '30000']
    >>> [int(number) for number in readings("30.000")], readings("30.00.0")
    ([30000, 30], ())
    """
    plain, factor = text.strip().translate(_SIGNS), 1
    if plain.isdecimal() and plain.isascii() and len(plain) <= _LONGEST:  # fast path for nearly every number in a list
        return (Fraction(int(plain)),)
    if len(plain) > _LONGEST:
        return ()
    if power := _POWER.fullmatch(plain):
        return (Fraction(power[1].replace(",", ".")) * Fraction(10) ** int(power[2]),)
    if short := _SHORT.fullmatch(plain):
        plain, factor = short[1], _FACTORS[short[2].casefold()]
    whole = _DASH.fullmatch(plain)
    plain = whole[1] if whole else plain
    found = []
    if grouped := _GROUPED.fullmatch(plain):
        found.append(plain.replace(grouped[1], ""))
    if _PLAIN.fullmatch(plain) and not (whole and found):
        found.append(plain)
    return tuple(Fraction(one.replace(",", ".").rstrip(".")) * factor for one in found)


def _alike(factor: int | Fraction, *words: str) -> dict[str, Fraction]:
    return dict.fromkeys(words, Fraction(factor))


_MINUTES = (
    _alike(1, "minutes", "minute", "minuten", "min.", "min", "m")
    | _alike(60, "hours", "hour", "stunden", "stunde", "std.", "std", "h")
    | _alike(24 * 60, "days", "day", "tage", "tag", "d")
)
_MEGABITS = _alike(1, "mbit/s", "mbits", "mbit", "mbps") | _alike(1000, "gbit/s", "gbits", "gbit", "gbps", "gbe")
_SPELLINGS: Mapping[str, Mapping[str, Fraction]] = {
    "%": _alike(1, "%", "percent", "prozent"),
    "ms": _alike(1, "ms", "msec"),
    "min": _MINUTES,
    "h": {word: factor / 60 for word, factor in _MINUTES.items()},
    "years": _alike(1, "years", "year", "jahre", "jahren", "jahr", "yrs", "a"),
    "Mbit/s": _MEGABITS,
    "Gbit/s": {word: factor / 1000 for word, factor in _MEGABITS.items()},
    "vCPU": _alike(1, "vcpus", "vcpu", "cpus", "cpu", "cores", "core", "kerne", "kern"),
    "IOPS": _alike(1, "iops", "io/s"),
}
"""The accepted suffixes of each unit, with their conversion factors to that unit."""


def measures(text: str, unit: str) -> tuple[Fraction, ...]:
    """Return the possible values, in ``unit``, of a number with an optional suffix for a compatible unit.

    Examples
    --------
    >>> [str(number) for text in ("15 min", "2 Stunden", "15") for number in measures(text, "min")]
    ['15', '120', '15']
    """
    plain = text.strip().casefold()
    for word, factor in _SPELLINGS.get(unit, {}).items():
        if plain.endswith(word) and (found := readings(plain.removesuffix(word))):
            return tuple(number * factor for number in found)
    return readings(plain)
