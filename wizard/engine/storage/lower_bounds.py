"""Lower bounds on storage price and host memory, with which the search prunes expensive shapes."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.compute.memory import host_memory_reserve
from wizard.engine.requirements.context import Context
from wizard.engine.storage.bays_and_boot_drives import choose_boot_device
from wizard.engine.storage.drive_selection import min_guest_drives
from wizard.engine.storage.node_pools import min_raw_bytes
from wizard.model.parts.catalogue import Drive


def min_storage_cents(shape: Shape, context: Context) -> int:
    """Return a lower bound on the price of all nodes' drives [cents].

    It is the greater of the raw space for all copies at the best price per byte and the minimum number of the cheapest
    drive, plus the boot drives.
    """
    boot = choose_boot_device(shape, context.catalogue)
    boot_cents = 0 if boot is None else shape.nodes * boot.cents
    if shape.storage is StorageKind.EXTERNAL:
        return boot_cents
    per_byte, per_drive = _min_drive_prices(context.catalogue.drives, allow_hdd=context.demand.disk is not None)
    by_size = min_raw_bytes(shape, context) * per_byte.numerator // per_byte.denominator
    by_count = shape.nodes * min_guest_drives(shape, context) * per_drive
    return boot_cents + max(by_size, by_count)


def _min_drive_prices(all_drives: tuple[Drive, ...], *, allow_hdd: bool) -> tuple[Fraction, int]:
    """Return the lowest price per byte and per drive among the drives allowed for guests [cents]."""
    drives = [drive for drive in all_drives if allow_hdd or drive.kind != "hdd"]
    best = min(drives, key=lambda drive: drive.cents / drive.bytes, default=None)
    per_byte = Fraction(0) if best is None else Fraction(best.cents, best.bytes)
    return per_byte, min((drive.cents for drive in drives), default=0)


def min_host_memory(shape: Shape, context: Context) -> int:
    """Return a lower bound on the host's memory reserve, assuming the fewest and smallest drives [bytes]."""
    drives = min_guest_drives(shape, context)
    return host_memory_reserve(shape.storage, drives, 0, context.rules).min_bytes
