"""Classification of guests by storage medium: flash or hard disk."""

from __future__ import annotations

from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.demand.guests import Guests
from wizard.engine.demand.remembered import Remembered
from wizard.model.project import GuestGroup
from wizard.model.rulebook import Rulebook
from wizard.model.units import share


@dataclass(frozen=True, slots=True)
class Media:
    """Guest groups by storage medium. ``assumed`` are the ``disk`` groups that did not specify one."""

    flash: tuple[GuestGroup, ...]
    disk: tuple[GuestGroup, ...]
    assumed: tuple[GuestGroup, ...]
    unsaid: bool
    """Whether any group leaves the medium unspecified."""


_REMEMBERED = Remembered[tuple[tuple[GuestGroup, ...], int, int], Media](maxsize=8)


def media(groups: tuple[GuestGroup, ...], rules: Rulebook) -> Media:
    """Split groups by medium; flash is for those that request it, or are unspecified and small or busy."""
    large, busy = rules.whole("storage.disk_from"), rules.whole("storage.disk_iops")
    return _REMEMBERED.answer((groups, large, busy), lambda: _sorted(groups, large, busy))


def _sorted(groups: tuple[GuestGroup, ...], large: int, busy: int) -> Media:
    assumed = tuple(
        group for group in groups if group.storage is None and group.disk >= large and (group.iops or 0) <= busy
    )
    unsaid = any(group.storage is None for group in groups)
    if not assumed and all(group.storage != "disk" for group in groups):
        return Media(groups, (), (), unsaid)
    slow = {id(group) for group in (*assumed, *(group for group in groups if group.storage == "disk"))}
    flash = tuple(group for group in groups if id(group) not in slow)
    return Media(flash, tuple(group for group in groups if id(group) in slow), assumed, unsaid)


def write_share(guests: Guests, rules: Rulebook) -> Fraction:
    """Return the share of writes in all stated IOPS, using the default for groups that specify none."""
    usual, stated = share(rules("default.write_percent")), guests.operations
    if not stated:
        return usual
    written = sum(
        (number * (usual if percent is None else share(percent)) for percent, number in stated.items()), Fraction(0)
    )
    return written / sum(stated.values())
