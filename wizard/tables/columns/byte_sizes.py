"""Parse the cells of a column as sizes in bytes, using the unit in the cell or in the heading."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from fractions import Fraction
from functools import cache
from typing import Final

from wizard.model.values.units import GIB, TIB, parse_size_input
from wizard.tables.columns.headings import CELL_KEYWORDS
from wizard.tables.columns.numbers import Number, detect_decimal_mark, parse_cell_number
from wizard.tables.columns.remarks import without_remarks
from wizard.tables.files.tables import Cell

MAX_BYTES: Final = 1 << 60
"""A larger size is a corrupt value, not a real guest."""
_NUMBER: Final = r"\d(?:[\d.,'’ \u00a0\u202f]*\d)?(?:E[+-]\d\d)?"
"""A number in any notation, such as “1.024,5”, “1'024” or “1.5E+03”."""
_SIZE_TERM: Final = re.compile(rf"(?:(\d{{1,3}})\s*[x×*]\s*)?({_NUMBER})\s*([a-zA-Z]{{0,9}})", re.ASCII)
"""The optional count, the number and the unit in “2 x 500 GB”."""
_TERM_SEPARATOR: Final = re.compile(r"(?<![Ee])\+|[,;/\s]\s*(?=[A-Za-z]:)|[\n;|]|(?<=[\dBb]),\s|(?<=[Bb])[, ](?=\d)")
"""What separates the sizes in “100+200”, “100 GB, 200 GB” or “C: 80 D: 200”, but not “1,5” or “1E+03”."""
_DISK_JOINT: Final = re.compile(r"(?<=\d)[, ](?=\d)")
"""A comma or space between digits: it is part of a number unless the column lists several disks per cell."""
_ANNOTATION: Final = re.compile(
    r"\b(?:ca|circa|approx|etwa|about|rund|ram|ssd|hdd|nvme)\b\.?|[~≈{}]|\*$|\((?![kmgt]i?b\))[^\d()]*\)"
    r"|\b(?:hard ?disk|disk|festplatte|platte|scsi|sata|virtio) ?\d{1,2} ?[:=]",
    re.IGNORECASE,
)
"""Annotations around a size that do not change its value.

As in “ca. 100”, “100 GB SSD”, “100 (thin)” or “Disk 1: 100”, but not “100 (GB)”.
"""
_DRIVE_LETTER: Final = re.compile(r"\s*[A-Za-z]:\\?")
"""“C: 60 GB, D: 500 GB” are two disks of one machine."""
_SLASHED: Final = re.compile(r"/\s*\d")
_RANGE: Final = re.compile(r"(\d{1,6}) ?(?:[kmgt]i?b)? ?(?:[-–]|to|bis) ?((\d{1,6}) ?(?:[kmgt]i?b)?)", re.IGNORECASE)
"""Such as “4-8” or “4 GB to 8 GB”, as for dynamic memory."""
_SCIENTIFIC: Final = re.compile(r"\dE\+\d")
_SMALLEST_USUAL_DISK: Final = 20 * GIB
"""Tells which of two units a figure has; it never changes a size whose unit is stated."""
_PLAIN_DIGITS: Final = 16
_ROUNDING_PRECISION: Final = 100_000
_NUMBER_PATTERN: Final = re.compile(_NUMBER)


def is_unknown(cell: Cell) -> bool:
    """Whether a cell is empty or holds a word for “unknown”."""
    return cell == "" or (isinstance(cell, str) and " ".join(cell.casefold().split()) in CELL_KEYWORDS["unknown"])


@cache
def bytes_per_unit(unit: str) -> int | None:
    """Return the bytes per unit. GB is read as GiB, as is usual for memory and virtual disks."""
    parsed = parse_size_input(f"1 {unit}", binary=True)
    return parsed[0] if parsed else None


class SizeParser:
    """Parser for the sizes in one column; the decimal mark is detected from all of its cells.

    With ``lists_disks``, “100,700” and “100 700” are two disks instead of one number. Figures between
    slashes are added if there are at least ``slashed_disks``. Else the largest counts, as in “19.5 / 32 GB”.
    With ``skips_remarks``, any words beside the figures are ignored; the caller must mark such cells.
    """

    def __init__(
        self,
        cells: Iterable[Cell],
        unit: str,
        *,
        lists_disks: bool = False,
        decimal_mark: str = "",
        slashed_disks: int | None = None,
        skips_remarks: bool = False,
    ) -> None:
        self._skips_remarks = skips_remarks
        self._slashed_disks = slashed_disks
        self.unit = unit
        self._lists_disks = lists_disks
        texts = (cell for cell in dict.fromkeys(cells) if isinstance(cell, str) and not cell.isdigit())
        terms = (term for text in texts for term in split_disks(text, lists_disks=lists_disks))
        numbers = [number for term in terms for number in _NUMBER_PATTERN.findall(term)]
        self._decimal_mark = (
            decimal_mark or detect_decimal_mark([re.sub(r"[\s'’]", "", number) for number in numbers])[0]
        )
        self._cache: dict[str, Number | None] = {}

    def parse_bytes(self, cell: Cell) -> Number | None:
        """Return a cell's size in exact bytes, or None if it is empty or not a size."""
        if not isinstance(cell, str):
            return self._parse_uncached(cell)
        if cell not in self._cache:  # most sizes occur in many rows
            size = self._parse_uncached(cell)
            if size is None and self._skips_remarks:
                size = self._parse_without_remarks(cell)
            self._cache[cell] = size
        return self._cache[cell]

    def _parse_without_remarks(self, cell: str) -> Number | None:
        figures = without_remarks(cell, lists_disks=self._slashed_disks is not None)
        if not self.unit and figures != cell and figures[-1:].isdigit():  # no plain number has told the column's unit
            figures += " GB"
        return self._parse_uncached(figures)

    def _parse_uncached(self, cell: Cell) -> Number | None:
        if isinstance(cell, bool) or is_unknown(cell):
            return None
        if not isinstance(cell, str):
            number = parse_cell_number(cell, ".")
            unit_bytes = bytes_per_unit(self.unit)
            return None if number is None or unit_bytes is None else _size_if_plausible(number * unit_bytes)
        if cell.isascii() and cell.isdigit() and len(cell) < _PLAIN_DIGITS:
            return self._parse_uncached(int(cell))
        cell = _ANNOTATION.sub("", cell).strip()
        if (bounds := _RANGE.fullmatch(cell)) and int(bounds[1]) < int(bounds[3]):
            cell = bounds[2]
        disks = [_split_figures(disk) for disk in split_disks(cell, lists_disks=self._lists_disks)]
        last = _SIZE_TERM.fullmatch(disks[-1][-1])
        if last is None:
            return None
        total = Fraction(0)
        for figures in disks:
            size = self._parse_figures(figures, last)
            if size is None:
                return None
            total += size
        return _size_if_plausible(_restore_rounded_gib(total) if _SCIENTIFIC.search(cell) else total)

    def _parse_figures(self, figures: Sequence[str], last: re.Match[str]) -> Fraction | None:
        sizes = []
        for term in map(_SIZE_TERM.fullmatch, figures):
            size = term and self._parse_term(term, term[3] or self._implied_unit(term, last))
            if term is None or size is None:
                return None
            sizes.append(size * int(term[1] or 1))
        if self._slashed_disks and len(sizes) >= self._slashed_disks:
            return sum(sizes, Fraction(0))
        return max(sizes)

    def _implied_unit(self, term: re.Match[str], last: re.Match[str]) -> str:
        """Return the unit of a figure without one: that of the cell's last figure, unless the column's fits better.

        Under “Disk (GB)”, “2 + 4 TB” are two disks in TB, but “300 + 1TB” begins with a system disk in GB.
        """
        if not last[3]:
            return self.unit
        column_bytes = bytes_per_unit(self.unit)
        last_bytes = bytes_per_unit(last[3])
        number = parse_cell_number(term[2], self._decimal_mark)
        last_number = parse_cell_number(last[2], self._decimal_mark)
        if not (column_bytes and last_bytes and number and last_number):
            return last[3]
        if column_bytes < last_bytes:
            fits_column = number > last_number and number * column_bytes >= _SMALLEST_USUAL_DISK
        else:  # “1 + 500 GB” under “Disk (TB)”
            fits_column = column_bytes >= TIB and number * last_bytes < _SMALLEST_USUAL_DISK
        return self.unit if fits_column else last[3]

    def _parse_term(self, term: re.Match[str], unit: str) -> Fraction | None:
        unit_bytes = bytes_per_unit(unit)
        number = parse_cell_number(term[2], self._decimal_mark)
        if number is not None and unit_bytes is not None and unit_bytes >= TIB and number >= 1000:
            number = parse_cell_number(
                term[2], "," if "," in term[2] else "."
            )  # thousands of terabytes are implausible
        return None if number is None or unit_bytes is None else Fraction(number) * unit_bytes


def _split_figures(text: str) -> list[str]:
    """Return the known figures between slashes, without a drive letter."""
    figures = [figure.strip() for figure in _DRIVE_LETTER.sub("", text, count=1).split("/")]
    return [figure for figure in figures if not is_unknown(figure)] or figures


def _restore_rounded_gib(amount: Fraction) -> Fraction:
    """Restore whole GiB that a spreadsheet rounded to six digits: 137438953472 is saved as 1,37439E+11."""
    rounded = round(amount / GIB) * GIB
    return Fraction(rounded) if abs(rounded - amount) * _ROUNDING_PRECISION < amount else amount


def _size_if_plausible(amount: Number) -> Number | None:
    if not 0 <= amount <= MAX_BYTES:
        return None
    return amount.numerator if amount.denominator == 1 else amount


def has_several_figures(cell: Cell) -> bool:
    """Whether a cell is a range, or has figures between slashes."""
    return isinstance(cell, str) and bool(_RANGE.fullmatch(cell.strip()) or _SLASHED.search(cell))


def has_unit(cell: Cell) -> bool:
    """Whether a cell is a size with its own unit."""
    return isinstance(cell, str) and not unitless_numbers([cell]) and SizeParser([], "").parse_bytes(cell) is not None


def split_disks(cell: str, *, lists_disks: bool) -> list[str]:
    """Split a cell into the disks that it lists."""
    return _TERM_SEPARATOR.split(_DISK_JOINT.sub("+", cell) if lists_disks else cell)


def unitless_numbers(cells: Sequence[Cell]) -> list[Fraction]:
    """Return the numbers of a column that have no unit."""
    texts = [cell for cell in cells if isinstance(cell, str) and _NUMBER_PATTERN.fullmatch(cell.strip())]
    mark, _ = detect_decimal_mark([re.sub(r"[\s'’]", "", text) for text in texts])
    numeric = [cell for cell in cells if not isinstance(cell, str | bool)]
    return [Fraction(number) for cell in (*numeric, *texts) if (number := parse_cell_number(cell, mark))]


def infer_unit(field: str, numbers: Sequence[Fraction]) -> str | None:
    """Infer the unit of a column's unitless numbers from their magnitude; None if it is ambiguous.

    Machines with 100 MB of memory do not occur in practice, and machines with terabytes of it are rare.

    Examples
    --------
    >>> [infer_unit("memory", [Fraction(n) for n in found]) for found in ([8, 64], [4096, 512], [512, 1024], [2**33])]
    ['GB', 'MB', None, 'B']
    >>> [infer_unit("disk", [Fraction(n) for n in found]) for found in ([100, 2304], [102400, 1536000], [1, 2])]
    ['GB', 'MB', None]
    """
    if not numbers:
        return ""
    low = min(numbers)
    high = max(numbers)
    if high >= 1 << 28:
        return "B"
    if field == "memory":
        if high > 2048:
            return "MB"
        return "GB" if low < 128 else None
    if high > 1 << 17:
        return "MB"
    return "GB" if low < 4096 and high > 16 else None
