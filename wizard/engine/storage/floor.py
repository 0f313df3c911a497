"""Lower bounds on storage price and host memory, with which the search prunes expensive shapes."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.compute.memory import reserve
from wizard.engine.demand.context import Context
from wizard.engine.demand.remembered import Remembered
from wizard.engine.storage.bays import boot_of
from wizard.engine.storage.options import least_raw
from wizard.engine.storage.pools import fewest_drives
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.model.catalogue import Drive
from wizard.model.units import whole


def floor_cents(shape: Shape, context: Context) -> int:
    """Return a lower bound on the price of all nodes' drives [cents].

    It is the greater of the raw space for all copies at the best price per byte and the minimum number of the cheapest
    drive, plus the boot drives.
    """
    boot = boot_of(shape, context.catalogue)
    boots = 0 if boot is None else shape.nodes * boot[1] * boot[0].cents
    if shape.storage is StorageKind.EXTERNAL:
        return boots
    per_byte, per_drive = _least_cents(context.catalogue.drives, disks=context.demand.disk is not None)
    by_size = least_raw(shape, context) * per_byte
    by_count = shape.nodes * fewest_drives(shape, context) * per_drive
    return boots + max(whole(by_size), by_count)


_REMEMBERED = Remembered[tuple[tuple[Drive, ...], bool], tuple[Fraction, int]](maxsize=4)


def _least_cents(every: tuple[Drive, ...], *, disks: bool) -> tuple[Fraction, int]:
    """Return the lowest price per byte and per drive among the drives allowed for guests [cents]."""

    def least() -> tuple[Fraction, int]:
        drives = [drive for drive in every if disks or drive.kind != "hdd"]
        return min(Fraction(one.cents, one.bytes) for one in drives), min(one.cents for one in drives)

    return _REMEMBERED.answer((every, disks), least)


def least_reserve(shape: Shape, context: Context) -> int:
    """Return a lower bound on the host's memory reserve, assuming the fewest and smallest drives [bytes]."""
    return reserve(shape.storage, fewest_drives(shape, context), 0, 0, context.rules).least
