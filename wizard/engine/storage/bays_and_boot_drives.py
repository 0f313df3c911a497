"""A machine's bays: its storage controller, its boot device and what a design standard leaves free."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.requirements.design_standard import Limits
from wizard.model.inputs.standard import Advised
from wizard.model.parts.catalogue import BootDevice, Catalogue, Controller, Drive, Platform
from wizard.model.parts.node_group import BootDevices, Controllers, NodeGroup
from wizard.model.parts.server_options import options_for
from wizard.model.values.text import Text


def needs_controller(storage: StorageKind, drive: Drive) -> bool:
    """Return whether a drive needs a controller: for hardware RAID, or an HBA for SATA under ZFS or Ceph."""
    if storage is StorageKind.RAID:
        return True
    return storage is not StorageKind.SINGLE and drive.kind != "nvme"


def count_sata_drives(storage: StorageKind, group: NodeGroup) -> int:
    """Return the number of a machine's drives that need a port on a controller or the mainboard."""
    return sum(number for drive, number in drive_counts(group) if needs_controller(storage, drive))


def fits_onboard_ports(storage: StorageKind, drives: Iterable[tuple[Drive, int]], ports: int) -> bool:
    """Return whether a mainboard's SATA ports connect all drives that need a port; they take no SAS drive."""
    connected = [(drive, number) for drive, number in drives if needs_controller(storage, drive)]
    return sum(number for _, number in connected) <= ports and not any(drive.sas for drive, _ in connected)


def drive_counts(group: NodeGroup) -> list[tuple[Drive, int]]:
    """Return each drive model in a machine's bays with its number."""
    counts = []
    for pool in group.pools:
        counts += [(drives.part, drives.count) for drives in pool.components]
    return counts


def cheapest_controller(
    storage: StorageKind, drives: Iterable[tuple[Drive, int]], catalogue: Catalogue
) -> Controller | None:
    """Return the cheapest controller for these drives; None if none is needed or available.

    A backplane with more bays than any controller has ports uses an expander on the largest controller.
    """
    connected = [(drive, number) for drive, number in drives if needs_controller(storage, drive)]
    if not connected:
        return None
    mode = "raid" if storage is StorageKind.RAID else "hba"
    interfaces = {drive.interface for drive, _ in connected}
    fitting = [card for card in catalogue.controllers if card.mode == mode and interfaces <= set(card.interfaces)]
    drive_count = sum(number for _, number in connected)
    most_ports = max((card.drives for card in fitting), default=0)
    required_ports = min(drive_count, most_ports)
    large_enough = (card for card in fitting if card.drives >= required_ports)
    return min(large_enough, key=lambda card: (card.cents, card.id), default=None)


def with_controller(group: NodeGroup, storage: StorageKind, catalogue: Catalogue) -> NodeGroup:
    """Return a machine with the cheapest controller if it has none and its mainboard has too few ports."""
    if group.controller or group.chassis is None:
        return group
    drives = drive_counts(group)
    if fits_onboard_ports(storage, drives, group.chassis.part.sata_ports):
        return group
    controller = cheapest_controller(storage, drives, options_for(catalogue, group.model))
    return group.changed(controller=None if controller is None else Controllers(part=controller))


class BootMirror(NamedTuple):
    """A boot device and how many of it make a mirror."""

    device: BootDevice
    quantity: int

    @property
    def cents(self) -> int:
        """The price of the mirror [cents]."""
        return self.device.cents * self.quantity


def choose_boot_device(shape: Shape, catalogue: Catalogue) -> BootMirror | None:
    """Return the boot device and its quantity: a dedicated mirror, or None for a single-disk node."""
    if shape.storage is StorageKind.SINGLE:
        return None
    return cheapest_boot_mirror(catalogue)


def cheapest_boot_mirror(catalogue: Catalogue) -> BootMirror:
    """Return the cheapest mirrored boot device: two single drives, or one unit that is a mirror itself."""
    return _cheapest_mirror(catalogue.boot_devices)


def boot_mirror_for(platform: Platform, catalogue: Catalogue) -> BootMirror | None:
    """Return the cheapest mirrored boot device that a server takes; None if the catalogue has none."""
    options = options_for(catalogue, platform).boot_devices
    devices = [device for device in options if platform.takes_boot_device(device)]
    return _cheapest_mirror(devices) if devices else None


def _cheapest_mirror(devices: Iterable[BootDevice]) -> BootMirror:
    options = [BootMirror(device, 1 if device.mirrored else 2) for device in devices]
    return min(options, key=lambda option: (option.cents, option.device.id))


def with_fitting_boot_device(group: NodeGroup, catalogue: Catalogue) -> NodeGroup:
    """Return a machine with a mirror kit in place of single boot drives that its server does not take."""
    if group.chassis is None or group.boot is None or group.boot.owned:
        return group
    platform = group.chassis.part
    if platform.takes_boot_device(group.boot.part):
        return group
    boot = boot_mirror_for(platform, catalogue)
    if boot is None:
        return group
    return group.changed(boot=BootDevices(part=boot.device, count=boot.quantity))


def missed_drive_sizes(machine: NodeGroup, limits: Limits) -> Iterator[Text]:
    """Yield a text for each pool of a machine that has too many small drives."""
    for pool in machine.pools:
        if not pool.drives:
            continue
        smallest = min((drives.part for drives in pool.drives), key=lambda drive: drive.bytes)
        max_drives = limits.max_drives_of(smallest)
        if max_drives is not None and pool.drive_count > max_drives:
            missed = Advised(
                Text("A server has {n} small drives of {size:sold}"),
                Text("we recommend at most {most}, or larger ones"),
            )
            yield missed.filled(n=pool.drive_count, size=smallest.bytes, most=max_drives)
