"""Recognise the units of data rates. Unlike other units, they depend on case: MBps is eight times Mbps."""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction
from typing import Final, NamedTuple

_PREFIXES: Final = {"": 1, "K": 10**3, "M": 10**6, "G": 10**9, "Ki": 2**10, "Mi": 2**20, "Gi": 2**30}
MBPS_PER_UNIT: Final[Mapping[str, Fraction]] = {
    f"{prefix}{unit}/s": Fraction(factor * bits, 10**6)
    for prefix, factor in _PREFIXES.items()
    for unit, bits in (("bit", 1), ("B", 8))
}
COMMON_RATE_UNITS: Final = ("Mbit/s", "Gbit/s", "Kbit/s", "MB/s", "KB/s")
_WORD_START: Final = r"(?:(?<![^\W\d_])|(?<=[a-z])(?=[A-Z]))"
_PER_SECOND: Final = r"(?:ps|[ _]?(?:/|_|per|pro|je)[ _]?(?:second|sekunde|sec|sek|s))"
_UNIT: Final = re.compile(
    rf"{_WORD_START}(?i:(?P<prefix>[kmg]i?)?(?:(?P<amount>bits?|bytes?|b){_PER_SECOND}|(?<=[kmg])bits?))(?![^\W\d_])"
)
"""As in “100 Mbit”, “Network (MB/s)”, “NetUsageKBps” or “MB per second”."""
_BITS_OR_BYTES: Final = re.compile(r"[KMG]?BPS|[kmg]b[/_]s(?:ec)?")
"""Spellings in one case that are in use for both, such as “MBPS” and “mb/s”."""


class SplitRate(NamedTuple):
    """A text without its unit of a data rate, and that unit."""

    rest: str
    unit: str | None
    """A key of ``MBPS_PER_UNIT``; empty if it may be bits or bytes, and None if the text names no rate."""


def split_rate_unit(text: str) -> SplitRate:
    """Take the unit of a data rate out of a heading or cell.

    Examples
    --------
    >>> [split_rate_unit(text).unit for text in ("5 Mbps", "NetKBps", "1 GBit", "In (MBPS)", "GB/Server", "64 bit")]
    ['Mbit/s', 'KB/s', 'Gbit/s', '', None, None]
    """
    match = _UNIT.search(text)
    if match is None or not match[0].isascii():
        return SplitRate(text, None)
    rest = text[: match.start()] + text[match.end() :]
    if _BITS_OR_BYTES.fullmatch(match[0]):
        return SplitRate(rest, "")
    prefix = (match["prefix"] or "").capitalize()
    amount = match["amount"] or "bit"
    is_bytes = amount == "B" or amount.casefold().startswith("byte")
    return SplitRate(rest, f"{prefix}B/s" if is_bytes else f"{prefix}bit/s")
