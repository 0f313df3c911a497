"""Parse the cells of a column as sizes in bytes, using the unit in the cell or in the heading."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from fractions import Fraction
from functools import cache
from typing import Final

from wizard.importers.columns.cells import Number, decimal_mark, number_of
from wizard.importers.columns.headings import CELLS
from wizard.importers.files.tables import Cell
from wizard.model.units import GIB, TIB, sizes

MOST_BYTES: Final = 1 << 60
"""A larger size is a corrupt value, not a real guest."""
_NUMBER: Final = r"\d(?:[\d.,'’ \u00a0\u202f]*\d)?(?:E[+-]\d\d)?"
_PIECE: Final = re.compile(rf"(?:(\d{{1,3}})\s*[x×*]\s*)?({_NUMBER})\s*([a-zA-Z]{{0,9}})", re.ASCII)
_PLUS: Final = re.compile(r"(?<![Ee])\+|[,;/\s]\s*(?=[A-Za-z]:)|\n|(?<=[Bb]),\s")
_ASIDE: Final = re.compile(
    r"\b(?:ca|circa|approx|etwa|about|rund|ram|ssd|hdd|nvme)\b\.?|[~≈]|\*$|\((?![kmgt]i?b\))[^\d()]*\)", re.IGNORECASE
)
"""Annotations around a size that do not change its value."""
_DRIVE: Final = re.compile(r"\s*[A-Za-z]:\\?")
"""“C: 60 GB, D: 500 GB” are two disks of one machine."""
_PAIR: Final = re.compile(r"(\d{1,9})\s*/\s*(\d{1,9})\s*[a-zA-Z]*")
_SHORTENED: Final = re.compile(r"\dE\+\d")
_KEPT: Final = 100_000
_STATED: Final = re.compile(_NUMBER)


def is_unknown(cell: Cell) -> bool:
    """Whether a cell is empty or holds a word for “unknown”."""
    return cell == "" or (isinstance(cell, str) and " ".join(cell.casefold().split()) in CELLS["unknown"])


@cache
def factor(unit: str) -> int | None:
    """Return the bytes per unit. GB is read as GiB, as is usual for memory and virtual disks."""
    found = sizes(f"1 {unit}", binary=True)
    return found[0] if found else None


class Sizes:
    """Parser for the sizes in one column; the decimal mark is detected from all of its cells."""

    def __init__(self, cells: Iterable[Cell], unit: str) -> None:
        self.unit = unit
        written = [number for cell in cells if isinstance(cell, str) for number in _STATED.findall(cell)]
        self._mark, _ = decimal_mark([re.sub(r"[\s'’]", "", number) for number in written])
        self._read: dict[str, Number | None] = {}

    def bytes(self, cell: Cell) -> Number | None:
        """Return a cell's size in exact bytes, or None if it is empty or not a size."""
        if not isinstance(cell, str):
            return self._bytes(cell)
        if cell not in self._read:  # most sizes occur in many rows
            self._read[cell] = self._bytes(cell)
        return self._read[cell]

    def _bytes(self, cell: Cell) -> Number | None:
        if isinstance(cell, bool) or is_unknown(cell):
            return None
        if not isinstance(cell, str):
            number = number_of(cell, ".")
            bare = factor(self.unit)
            return None if number is None or bare is None else _plausible(Fraction(number) * bare)
        cell = _ASIDE.sub("", cell).strip()
        if (pair := _PAIR.fullmatch(cell)) and int(pair[1]) > int(pair[2]):
            return None  # two disks, or a size and its free space
        # “19.5 / 32 GB” gives the used space, then the size.
        disks = (_DRIVE.sub("", piece, count=1).rpartition("/")[2].strip() for piece in _PLUS.split(cell))
        pieces = [_PIECE.fullmatch(disk) for disk in disks]
        last = pieces[-1]
        if last is None:
            return None
        total = Fraction(0)
        for piece in pieces:
            each = piece and self._piece(piece, piece[3] or last[3] or self.unit)
            if piece is None or each is None:
                return None
            total += each * int(piece[1] or 1)
        return _plausible(_before_shortening(total) if _SHORTENED.search(cell) else total)

    def _piece(self, piece: re.Match[str], unit: str) -> Fraction | None:
        bare = factor(unit)
        number = number_of(piece[2], self._mark)
        if number is not None and bare is not None and bare >= TIB and number >= 1000:
            number = number_of(piece[2], "," if "," in piece[2] else ".")  # thousands of terabytes are implausible
        return None if number is None or bare is None else Fraction(number) * bare


def _before_shortening(amount: Fraction) -> Fraction:
    """Restore whole GiB that a spreadsheet rounded to six digits: 137438953472 is saved as 1,37439E+11."""
    whole = round(amount / GIB) * GIB
    return Fraction(whole) if abs(whole - amount) * _KEPT < amount else amount


def _plausible(amount: Fraction) -> Number | None:
    if not 0 <= amount <= MOST_BYTES:
        return None
    return amount.numerator if amount.denominator == 1 else amount


def bare_numbers(cells: Sequence[Cell]) -> list[Fraction]:
    """Return the numbers of a column that have no unit."""
    texts = [cell for cell in cells if isinstance(cell, str) and _STATED.fullmatch(cell.strip())]
    mark, _ = decimal_mark([re.sub(r"[\s'’]", "", text) for text in texts])
    plain = [cell for cell in cells if not isinstance(cell, str | bool)]
    return [Fraction(number) for cell in (*plain, *texts) if (number := number_of(cell, mark))]


def unit_by_size(field: str, numbers: Sequence[Fraction]) -> str | None:
    """Infer the unit of a column's unitless numbers from their magnitude; None if it is ambiguous.

    Machines with 100 MB of memory do not occur in practice, and machines with terabytes of it are rare.

    Examples
    --------
    >>> [unit_by_size("memory", [Fraction(n) for n in found]) for found in ([8, 64], [4096, 512], [512, 1024], [2**33])]
    ['GB', 'MB', None, 'B']
    >>> [unit_by_size("disk", [Fraction(n) for n in found]) for found in ([100, 2304], [102400, 1536000], [1, 2])]
    ['GB', 'MB', None]
    """
    if not numbers:
        return ""
    low, high = min(numbers), max(numbers)
    if high >= 1 << 28:
        return "B"
    if field == "memory":
        return "MB" if high > 2048 else "GB" if low < 128 else None
    return "MB" if high > 1 << 17 else "GB" if low < 4096 and high > 16 else None
