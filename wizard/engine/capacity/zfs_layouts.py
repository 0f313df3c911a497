"""Parser for ZFS vdev layouts: mirror, raidz1 to raidz3, and dRAID with data disks and spares."""

import re
from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache
from typing import Literal

from wizard.model.values.faults import FieldFault, InputFault
from wizard.model.values.text import Text

_RAIDZ_PATTERN = re.compile(r"raidz([1-3])?")
"""Matches ``raidz2``, or ``raidz`` for single parity."""
_DRAID_PATTERN = re.compile(r"draid([1-3])?((?::\d+[dcs])*)")
"""Matches ``draid2:8d:24c:2s``; the groups are the parity ``2`` and the options ``:8d:24c:2s``."""
_LAYOUT_HINT = Text('use "mirror", "raidz1", "raidz2", "raidz3" or, for dRAID, a form such as "draid2:8d:24c:2s"')


@dataclass(frozen=True, slots=True)
class Vdev:
    """Shape of one vdev. ``data`` are the data disks of a stripe; ``spares`` are distributed spares of dRAID."""

    kind: Literal["mirror", "raidz", "draid"]
    disks: int
    data: int
    parity: int
    spares: int = 0

    @property
    def data_share(self) -> Fraction:
        """The share of the disks that mirroring, parity and spares leave for data."""
        if self.kind == "mirror":
            return Fraction(1, self.disks)
        return Fraction(self.disks - self.spares, self.disks) * Fraction(self.data, self.data + self.parity)

    @property
    def tolerated_failures(self) -> int:
        """Number of arbitrary drives that may fail without loss of data."""
        return self.disks - 1 if self.kind == "mirror" else self.parity


@lru_cache(maxsize=1024)  # The search asks for the same few layouts with every server and drive.
def parse_vdev(layout: str, disks: int | None) -> Vdev:
    """Parse a vdev layout.

    Parameters
    ----------
    layout
        Layout in the syntax of ``zpool create``.
    disks
        Disks of one vdev [count]; None if a dRAID layout specifies its number of children.

    Raises
    ------
    InputFault
        ``layout: …`` or ``disks: …`` if the syntax or the numbers are invalid.

    Examples
    --------
    >>> parse_vdev("draid2:8d:12c:1s", 12)
    Vdev(kind='draid', disks=12, data=8, parity=2, spares=1)
    """
    if layout == "mirror":
        return Vdev("mirror", disks=disks or 1, data=1, parity=0)
    if match := _RAIDZ_PATTERN.fullmatch(layout):
        parity = int(match[1] or 1)
        width = disks or 0
        if width <= parity:
            raise FieldFault(
                "disks",
                Text(
                    "{layout} has parity level {parity} and needs more than {width:disk|disks}",
                    layout=layout,
                    parity=parity,
                    width=width,
                ),
            )
        return Vdev("raidz", disks=width, data=width - parity, parity=parity)
    if match := _DRAID_PATTERN.fullmatch(layout):
        parity = int(match[1] or 1)
        return _parse_draid(layout, parity, options=match[2], disks=disks)
    raise InputFault(Text("layout: unknown layout “{layout}”: {known}", layout=layout[:40], known=_LAYOUT_HINT))


def _parse_draid(layout: str, parity: int, options: str, disks: int | None) -> Vdev:
    """Parse the dRAID options: data disks per stripe, children and distributed spares."""
    # "8d" becomes {"d": 8}.
    numbers = {option[-1]: int(option[:-1]) for option in options.split(":") if option}
    if len(numbers) != options.count(":"):
        raise InputFault(Text("layout: {layout} specifies an option twice", layout=layout))
    if "d" not in numbers:
        raise InputFault(
            Text(
                "layout: {layout} does not specify the number of data disks per stripe: {known}",
                layout=layout,
                known=_LAYOUT_HINT,
            )
        )
    children = numbers.get("c", disks or 0)
    if disks is not None and children != disks:
        raise FieldFault(
            "disks",
            Text(
                "{layout} specifies {children:child|children}, but {disks:disk is|disks are} present",
                layout=layout,
                children=children,
                disks=disks,
            ),
        )
    data = numbers["d"]
    spares = numbers.get("s", 0)
    if data < 1 or data + parity + spares > children:
        raise InputFault(
            Text(
                "layout: {layout} needs at least {least:disk|disks}, but {children:is|are} present",
                layout=layout,
                least=data + parity + spares,
                children=children,
            )
        )
    return Vdev("draid", children, data, parity, spares)
