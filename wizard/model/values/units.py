"""Exact handling of byte sizes, whole counts and shares; inexact input is rejected.

Bytes are integers. TB is 10^12 and TiB is 2^40; a size entered by the user names its unit, so the two are never
confused. Counts (nodes, drives, sockets) come only from :func:`ceil_exact`, which is exact on fractions: ``ceil`` on
floats can give one too many when a demand fits exactly.
"""

import re
from collections.abc import Callable
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Annotated, Any

from pydantic import BeforeValidator, PlainSerializer, ValidationInfo, WithJsonSchema

from wizard.model.values.faults import AMBIGUOUS_VALUE, InputFault, sanitise_line
from wizard.model.values.numerals import parse_numbers
from wizard.model.values.scales import GB as GB
from wizard.model.values.scales import GIB as GIB
from wizard.model.values.scales import KB as KB
from wizard.model.values.scales import KIB as KIB
from wizard.model.values.scales import MB as MB
from wizard.model.values.scales import MIB as MIB
from wizard.model.values.scales import MINUTES_PER_HOUR as MINUTES_PER_HOUR
from wizard.model.values.scales import SECONDS_PER_HOUR as SECONDS_PER_HOUR
from wizard.model.values.scales import SECONDS_PER_MINUTE as SECONDS_PER_MINUTE
from wizard.model.values.scales import TB as TB
from wizard.model.values.scales import TIB as TIB
from wizard.model.values.text import Text

MONTHS_PER_YEAR = 12
DAYS_PER_YEAR = 365
HOURS_PER_DAY = 24
MINUTES_PER_DAY = HOURS_PER_DAY * MINUTES_PER_HOUR
SECONDS_PER_DAY = HOURS_PER_DAY * SECONDS_PER_HOUR
MILLISECONDS_PER_SECOND = 1000
BITS_PER_BYTE = 8
SECTOR_BYTES = 512

SIZE_UNITS = {
    "B": 1,
    "kB": KB,
    "KB": KB,
    "MB": MB,
    "GB": GB,
    "TB": TB,
    "PB": 10**15,
    "KiB": KIB,
    "MiB": MIB,
    "GiB": GIB,
    "TiB": TIB,
    "PiB": 2**50,
}
# "3,84 TB"; the number is checked later.
_SIZE_PATTERN = re.compile(r"\s*([.,]?\d(?:.*\d)?)\s*([a-zA-Z]*)\s*", re.ASCII)
_UNIT_PATTERN = re.compile(r"(?!k$)(?:([kmgtp])(?:ilo|ega|iga|era|eta)?(i?))?(?:b|o|bytes?)?", re.IGNORECASE)
"""Informal units: ``G``, ``GB``, ``GByte`` and French ``Go`` are the same. A lone ``k`` is a thousand."""


def _unit_factor(name: str, *, binary: bool) -> int | None:
    unit = _UNIT_PATTERN.fullmatch(name)
    if unit is None or not name:
        return None
    base = KIB if binary or unit[2] else KB
    return int(base ** " kmgtp".index((unit[1] or " ").casefold()))


def parse_size(value: object, *, binary: bool = False) -> int:
    """Return a size in bytes from an integer of bytes or a text with a unit; with ``binary``, GB means GiB.

    Raises
    ------
    InputFault
        If the value is neither an integer nor a text, is negative or ambiguous, or has a missing or unknown unit.

    Examples
    --------
    >>> parse_size("16 GiB"), parse_size("3.84 TB"), parse_size(512)
    (17179869184, 3840000000000, 512)
    """
    if isinstance(value, bool) or not isinstance(value, int | str):
        raise InputFault(Text('a size must be a whole number of bytes or a string such as "16 GiB" or "3.84 TB"'))
    if isinstance(value, int):
        if value < 0:
            raise InputFault(Text("a size cannot be negative"))
        return value
    match = _SIZE_PATTERN.fullmatch(value)
    numbers = parse_numbers(match[1]) if match is not None else ()
    if match is None or not match[2] or not numbers:
        raise InputFault(
            Text(
                '"{text}" is not a valid size: use a number and a unit, such as "16 GiB" or "3.84 TB"',
                text=sanitise_line(value[:40]),
            )
        )
    factor = _unit_factor(match[2], binary=binary)
    if factor is None:
        raise InputFault(
            Text(
                '"{text}" is not a valid size unit: use MB, GB, TB or MiB, GiB, TiB', text=sanitise_line(match[2][:20])
            )
        )
    # Files use a decimal point, and terabyte values may well have three decimal places.
    if len(numbers) > 1 and ("," in match[1] or factor < TB):
        first = f"{float(numbers[0]):g} {match[2]}"
        second = f"{float(numbers[1]):g} {match[2]}"
        raise InputFault(AMBIGUOUS_VALUE.filled(value=f'"{sanitise_line(value[:40])}"', first=first, second=second))
    return ceil_exact(numbers[-1] * factor)


def parse_size_input(text: str, *, binary: bool = False, default_unit: str = "") -> tuple[int, ...]:
    """Return the possible sizes of user input: none, one, or two with the larger first.

    Parameters
    ----------
    binary
        Whether GB means GiB, as it does for memory and virtual disks. Drives and arrays are sold in GB.
    default_unit
        The unit of a number that has none; empty if a unit is required.

    Examples
    --------
    >>> (parse_size_input("16GB", binary=True) == parse_size_input("16", binary=True, default_unit="GB")
    ...  == parse_size_input("16 GiB") == (16 * GIB,))
    True
    >>> parse_size_input("2.000 GB"), parse_size_input("1.234 TB"), parse_size_input("16")
    ((2000000000000,), (1234000000000000, 1234000000000), ())
    """
    match = _SIZE_PATTERN.fullmatch(text)
    if match is None or (factor := _unit_factor(match[2] or default_unit, binary=binary)) is None:
        return ()
    numbers = parse_numbers(match[1])
    # Thousandths of a gigabyte are implausible, but for terabytes both readings are realistic.
    if factor < TB:
        numbers = numbers[:1]
    return tuple(ceil_exact(number * factor) for number in numbers)


def ceil_exact(amount: int | Fraction | Decimal) -> int:
    """Round ``amount`` up to a whole number using exact arithmetic.

    Examples
    --------
    >>> ceil_exact(Fraction(440, 4)), ceil_exact(Fraction(441, 4))
    (110, 111)
    """
    if isinstance(amount, float):
        raise TypeError("ceil_exact() needs an int, a Fraction or a Decimal, not a float")
    exact = Fraction(amount) if isinstance(amount, Decimal) else amount
    return -(-exact.numerator // exact.denominator)


def ceil_div(dividend: int, divisor: int) -> int:
    """Divide whole numbers and round up, without the error of floating point.

    Examples
    --------
    >>> ceil_div(8, 4), ceil_div(9, 4)
    (2, 3)
    """
    return -(-dividend // divisor)


def floor_exact(amount: int | Fraction | Decimal) -> int:
    """Round ``amount`` down to a whole number using exact arithmetic, as needed for capacities."""
    if isinstance(amount, float):
        raise TypeError("floor_exact() needs an int, a Fraction or a Decimal, not a float")
    exact = Fraction(amount) if isinstance(amount, Decimal) else amount
    return exact.numerator // exact.denominator


def find_smallest(low: int, high: int, suffices: Callable[[int], bool]) -> int | None:
    """Return the smallest number from ``low`` to ``high`` that satisfies a monotonic predicate, if any.

    Examples
    --------
    >>> find_smallest(1, 24, lambda drives: drives * 4 >= 33), find_smallest(1, 8, lambda drives: drives * 4 >= 33)
    (9, None)
    """
    step = 1
    while low <= high and not suffices(min(low + step - 1, high)):  # the result is usually close to low
        low = low + step
        step = 2 * step
    if low > high:
        return None
    high = min(low + step - 1, high)
    while low < high:
        middle = (low + high) // 2
        low, high = (low, middle) if suffices(middle) else (middle + 1, high)
    return low


def percent_to_share(percent: int | Fraction | Decimal) -> Fraction:
    """Return ``percent`` as a fraction of one."""
    return Fraction(percent) / 100


def _validate_size(value: Any) -> int:
    return parse_size(value)


Size = Annotated[
    int,
    BeforeValidator(_validate_size),
    WithJsonSchema(
        {"anyOf": [{"type": "integer", "minimum": 0}, {"type": "string", "examples": ["16 GiB", "3.84 TB"]}]},
        mode="validation",
    ),
]
"""A size in bytes; a project file may give it as a string with a unit."""


USER_FILE_CONTEXT = {"by hand": True}
"""Validation context for user-written files, in which a size may be missing its unit."""


def _reject_missing_unit(value: Any, info: ValidationInfo) -> Any:
    if info.context == USER_FILE_CONTEXT and type(value) is int and 0 < value < MIB:
        unit = "GiB" if value < 1024 else "MiB"
        raise InputFault(
            Text(
                'could mean {value} bytes or {value} {unit}: enter it with its unit, such as "{value} {unit}"',
                value=str(value),
                unit=unit,
            )
        )
    return value


CapacitySize = Annotated[Size, BeforeValidator(_reject_missing_unit)]
"""A memory or disk size. A value below 1 MiB needs a unit in a file, since one was probably forgotten."""


def _read_as_binary(value: Any) -> Any:
    return f"{parse_size(value, binary=True)} B" if isinstance(value, str) else value


ModuleMemorySize = Annotated[CapacitySize, BeforeValidator(_read_as_binary)]
"""A size that memory modules must add up to, so that "256GB" can only mean 256 GiB."""


def _to_json_number(value: Fraction) -> int | float:
    return int(value) if value.denominator == 1 else float(value)


def _to_fraction(value: Any) -> Any:
    if isinstance(value, float):
        return Fraction(str(value))
    if isinstance(value, int | Decimal) and not isinstance(value, bool):
        return Fraction(value)
    return value


Exact = Annotated[
    Fraction,
    BeforeValidator(_to_fraction),
    PlainSerializer(_to_json_number, return_type=float),
    WithJsonSchema({"type": "number"}),
]
"""A number stored as the exact fraction that was entered: 1.1 stays eleven tenths."""


IntOrUnknown = Annotated[int, WithJsonSchema({"anyOf": [{"type": "integer"}, {"type": "null"}]})]
"""A figure that JSON gives as null for a design whose hardware is unknown."""


def months_between(start: date, end: date) -> int:
    """Return the number of calendar months from one date to another, ignoring the days."""
    return (end.year - start.year) * MONTHS_PER_YEAR + end.month - start.month


def rounded_up_to_tenths(value: Fraction) -> Fraction:
    """Round up to one decimal, so that a need is never understated."""
    return Fraction(ceil_exact(value * 10), 10)


def whole_tib(size: int) -> int:
    """Round a size up to whole TiB, in which an array's capacity is ordered [bytes]."""
    return ceil_div(size, TIB) * TIB
