"""Parse numbers with a decimal point or comma, thousands separators, or a suffix as in ``30k``.

Parsing is the same for every language, because user input and tables often do not follow the language of the interface.
A text that could mean thousands or a fraction has two readings; the caller picks one or asks the user.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction

from wizard.model.values.data_rates import MBPS_PER_UNIT, split_rate_unit

_MAX_LENGTH = 100
_SPACE_IN_FIGURE = re.compile(r"(?<=\d) (?=[×%]|Gbit|[GT]i?B|m\b)|(?<=×) |(?<=, \d) ")
"""The spaces in “4 × 8 TB” and “3 m”, and the one after a small count in a list, as in “Basic, 1 year”."""
_SPACES = "\t\u00a0\u2007\u2008\u2009\u200a\u202f"
_ASCII_EQUIVALENTS = {
    ord(char): replacement
    for chars, replacement in ((_SPACES, " "), ("’‘`\u00b4", "'"), ("−–—", "-"))
    for char in chars
}
_SUFFIX_FACTORS = {"k": 10**3, "tsd": 10**3, "tausend": 10**3, "thousand": 10**3, "mio": 10**6, "million": 10**6}
# "80k", "1,2 Mio."
_SUFFIXED_NUMBER = re.compile(rf"(.*\d)\s*({'|'.join(_SUFFIX_FACTORS)})(?:en|s|\.)?", re.IGNORECASE | re.ASCII)
# "1,234,567.8" or "1'234": one separator for all thousands, and another for the decimals.
_GROUPED_NUMBER = re.compile(r"[+-]?[1-9]\d{0,2}([ '.,])\d{3}(?:\1\d{3})*(?:(?!\1)[.,]\d+)?", re.ASCII)
_PLAIN_NUMBER = re.compile(r"[+-]?(?:\d+[.,]?\d*|[.,]\d+)", re.ASCII)
# "1,5E+12"
_SCIENTIFIC_NUMBER = re.compile(r"([+-]?\d(?:[.,]\d+)?)[Ee]([+-]\d{1,2})", re.ASCII)
"""Scientific notation, as spreadsheets write large numbers."""
_DASH_FOR_CENTS = re.compile(r"(.*\d)[.,]-{1,2}", re.ASCII)
"""A dash in place of the cents, as in ``30,-``."""


def parse_numbers(text: str) -> tuple[Fraction, ...]:
    """Return the possible values of a text: none, one, or the thousands reading followed by the fraction.

    Examples
    --------
    >>> [str(number) for text in ("1.5", "1,5", "1'200.50", "30k") for number in parse_numbers(text)]
    ['3/2', '3/2', '2401/2', '30000']
    >>> [int(number) for number in parse_numbers("30.000")], parse_numbers("30.00.0")
    ([30000, 30], ())
    """
    normalised = text.strip().translate(_ASCII_EQUIVALENTS)
    factor = 1
    if (
        normalised.isdecimal() and normalised.isascii() and len(normalised) <= _MAX_LENGTH
    ):  # fast path for nearly every number in a list
        return (Fraction(int(normalised)),)
    if len(normalised) > _MAX_LENGTH:
        return ()
    if scientific := _SCIENTIFIC_NUMBER.fullmatch(normalised):
        return (Fraction(scientific[1].replace(",", ".")) * Fraction(10) ** int(scientific[2]),)
    if suffixed := _SUFFIXED_NUMBER.fullmatch(normalised):
        normalised = suffixed[1]
        factor = _SUFFIX_FACTORS[suffixed[2].casefold()]
    dashed = _DASH_FOR_CENTS.fullmatch(normalised)
    normalised = dashed[1] if dashed else normalised
    candidates = []
    if grouped := _GROUPED_NUMBER.fullmatch(normalised):
        candidates.append(normalised.replace(grouped[1], ""))
    if _PLAIN_NUMBER.fullmatch(normalised) and not (dashed and candidates):
        candidates.append(normalised)
    return tuple(Fraction(candidate.replace(",", ".").rstrip(".")) * factor for candidate in candidates)


def _unit_spellings(factor: int | Fraction, *spellings: str) -> dict[str, Fraction]:
    return dict.fromkeys(spellings, Fraction(factor))


_MINUTE_FACTORS = (
    _unit_spellings(1, "minutes", "minute", "minuten", "mins", "min.", "min", "m")
    | _unit_spellings(60, "hours", "hour", "stunden", "stunde", "std.", "std", "h")
    | _unit_spellings(24 * 60, "days", "day", "tage", "tag", "d")
)
_DAY_FACTORS = (
    _unit_spellings(1, "days", "day", "tage", "tag", "d")
    | _unit_spellings(7, "weeks", "week", "wochen", "woche")
    | _unit_spellings(Fraction(365, 12), "months", "month", "monate", "monat")
    | _unit_spellings(365, "years", "year", "jahre", "jahr", "yrs")
)
_KILOMETRE_FACTORS = (
    _unit_spellings(1, "kilometres", "kilometers", "kilometer", "km")
    | _unit_spellings(Fraction(1, 1000), "metres", "meters", "meter", "m")
    | _unit_spellings(Fraction("1.609344"), "miles", "mile")
)
_MEGABIT_FACTORS = _unit_spellings(1, "mbps") | _unit_spellings(1000, "gbps", "gbe", "gig")
"""The spellings that ``split_rate_unit`` leaves open; in a field for bits, “MBPS” means bits."""
_UNIT_SUFFIXES: Mapping[str, Mapping[str, Fraction]] = {
    "%": _unit_spellings(1, "%", "percent", "prozent"),
    "ms": _unit_spellings(1, "ms", "msec"),
    "min": _MINUTE_FACTORS,
    "h": {suffix: factor / 60 for suffix, factor in _MINUTE_FACTORS.items()},
    "days": _DAY_FACTORS,
    "km": _KILOMETRE_FACTORS,
    "years": _unit_spellings(1, "years", "year", "jahre", "jahren", "jahr", "yrs", "a")
    | _unit_spellings(Fraction(1, 12), "months", "monate"),
    "Mbit/s": _MEGABIT_FACTORS,
    "Gbit/s": {suffix: factor / 1000 for suffix, factor in _MEGABIT_FACTORS.items()},
    "vCPU": _unit_spellings(1, "vcpus", "vcpu", "cpus", "cpu", "cores", "core", "kerne", "kern"),
    "IOPS": _unit_spellings(1, "iops", "io/s"),
}
"""The accepted suffixes of each unit, with their conversion factors to that unit."""


def parse_quantities(text: str, unit: str) -> tuple[Fraction, ...]:
    """Return the possible values, in ``unit``, of a number with an optional suffix for a compatible unit.

    Examples
    --------
    >>> [str(number) for text in ("15 min", "2 Stunden", "15") for number in parse_quantities(text, "min")]
    ['15', '120', '15']
    """
    if unit in MBPS_PER_UNIT:
        rate = split_rate_unit(text)
        if rate.unit:
            return tuple(number * MBPS_PER_UNIT[rate.unit] / MBPS_PER_UNIT[unit] for number in parse_numbers(rate.rest))
    normalised = text.strip().casefold()
    for suffix, factor in _UNIT_SUFFIXES.get(unit, {}).items():
        if normalised.endswith(suffix) and (numbers := parse_numbers(normalised.removesuffix(suffix))):
            return tuple(number * factor for number in numbers)
    return parse_numbers(normalised)


def keep_figures_together(text: str) -> str:
    """Return the text with no-break spaces, so that a line does not end between a number and its unit.

    >>> keep_figures_together("Cable 3 m, 4 × 8 TB, 1 year").replace("\\u00a0", "_")
    'Cable 3_m, 4_×_8_TB, 1_year'
    """
    return _SPACE_IN_FIGURE.sub("\u00a0", text)
