"""Selection of a node's storage controller and boot device."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.model.catalogue import BootDevice, Catalogue, Controller, Drive


def wants_controller(storage: StorageKind, drive: Drive) -> bool:
    """Return whether a drive needs a controller: for hardware RAID, or an HBA for SATA under ZFS or Ceph."""
    return storage is StorageKind.RAID or (storage is not StorageKind.SINGLE and drive.kind != "nvme")


def controller_of(storage: StorageKind, drives: Iterable[tuple[Drive, int]], catalogue: Catalogue) -> Controller | None:
    """Return the cheapest controller for these drives; None if none is needed or available.

    A backplane with more bays than any controller has ports uses an expander on the largest controller.
    """
    wanting = [(drive, number) for drive, number in drives if wants_controller(storage, drive)]
    if not wanting:
        return None
    mode = "raid" if storage is StorageKind.RAID else "hba"
    interfaces = {drive.interface for drive, _ in wanting}
    fitting = [one for one in catalogue.controllers if one.mode == mode and interfaces <= set(one.interfaces)]
    ports = min(sum(number for _, number in wanting), max((one.drives for one in fitting), default=0))
    return min((one for one in fitting if one.drives >= ports), key=lambda one: (one.cents, one.id), default=None)


def boot_of(shape: Shape, catalogue: Catalogue) -> tuple[BootDevice, int] | None:
    """Return the boot device and its quantity: a dedicated mirror, or None for a single-disk node."""
    if shape.storage is StorageKind.SINGLE:
        return None
    return boot_mirror(catalogue)


def boot_mirror(catalogue: Catalogue) -> tuple[BootDevice, int]:
    """Return the cheapest mirrored boot device: two single drives, or one unit that is a mirror itself."""
    offers = [(one, 1 if one.mirrored else 2) for one in catalogue.boot_devices]
    return min(offers, key=lambda offer: (offer[0].cents * offer[1], offer[0].id))
