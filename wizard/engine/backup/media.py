"""Parts for copies on tape, on removable disks and in an object store, chosen before the server."""

from __future__ import annotations

from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Amount, Formula
from wizard.model.catalogue import Adapter, Drive, TapeDrive, TapeMedia
from wizard.model.units import MB, SECONDS_PER_HOUR

CARTRIDGES = Formula("ceil(stored / (native * fill))")
DISKS = Formula("ceil(stored / (disk * fill))")
HELD = Formula("floor(per_set * disk * fill)")
"""Capacity of a removable set: the inverse of :data:`REMOVABLE_DISKS_FORMULA`."""


@dataclass(frozen=True, slots=True)
class TapeChoice:
    """A tape device with its cartridges and host adapter."""

    device: TapeDrive
    media: TapeMedia
    cleaning: TapeMedia | None
    adapter: Adapter
    adapters: int
    per_set: int
    sets: int

    @property
    def cartridges(self) -> int:
        """Number of cartridges in all sets."""
        return self.per_set * self.sets

    @property
    def by_hand(self) -> bool:
        """Whether a set has more cartridges than the device has data slots."""
        return self.per_set > data_slots(self.device)

    @property
    def cents(self) -> int:
        """Total price of the device, adapters and cartridges [cents]."""
        cleaning = 0 if self.cleaning is None else self.cleaning.cents
        return self.device.cents + self.adapters * self.adapter.cents + self.cartridges * self.media.cents + cleaning


@dataclass(frozen=True, slots=True)
class RemovableChoice:
    """Rotating sets of removable disks, used in free bays of the backup server."""

    drive: Drive
    per_set: int
    sets: int

    @property
    def cents(self) -> int:
        """Price of all sets [cents]."""
        return self.drive.cents * self.per_set * self.sets


@dataclass(frozen=True, slots=True)
class Media:
    """Media of a backup server in addition to its datastore. ``cache`` is for an object store [bytes]."""

    tape: TapeChoice | None = None
    removable: RemovableChoice | None = None
    cache: int = 0

    @property
    def feed(self) -> int:
        """Read rate that the datastore must sustain to keep the tape streaming [bytes/s]."""
        return 0 if self.tape is None else self.tape.device.mb_s * MB

    @property
    def slots(self) -> int:
        """Number of server slots used by tape adapters."""
        return 0 if self.tape is None else self.tape.adapters

    def bays(self, drive: Drive) -> int:
        """Return the number of bays of this drive's form factor that removable disks occupy."""
        taken = self.removable
        return taken.per_set if taken is not None and taken.drive.form == drive.form else 0

    @property
    def cents(self) -> int:
        """Price of all media [cents]."""
        return sum(one.cents for one in (self.tape, self.removable) if one is not None)


def media(stored: int, context: Context) -> Media:
    """Choose the cheapest parts for the requested copies.

    Parameters
    ----------
    stored
        Typical size of the backups in the datastore [bytes].
    context
        Answers, parts and rules.
    """
    asked = context.answers.backup
    return Media(
        tape(stored, context) if asked.tape else None,
        removable(stored, context) if asked.removable else None,
        context.rules.whole("s3.cache") if asked.s3 else 0,
    )


def data_slots(device: TapeDrive) -> int:
    """Return the number of data slots; a device with several slots reserves one for cleaning."""
    return max(1, device.slots - 1)


def cartridges_per_set(stored: int, native: int) -> Amount:
    """Return the cartridges per media set, at native capacity because backups are already compressed.

    References
    ----------
    Proxmox Backup Server documentation, Tape Backup.
    """
    return Amount(CARTRIDGES, {"stored": (stored, "bytes"), "native": (native, "bytes")}, fill="tape.fill")


def disks_per_set(stored: int, disk: int) -> Amount:
    """Return the number of removable disks per set."""
    return Amount(DISKS, {"stored": (stored, "bytes"), "disk": (disk, "bytes")}, fill="backup.fill_limit")


def tape(stored: int, context: Context) -> TapeChoice | None:
    """Return the cheapest device that writes a set unattended and in time, or else the closest match.

    A tape job writes with one drive, however many the device has. Internal drives are excluded, because they need a bay
    that no platform specifies.
    """
    choices = [
        choice
        for device in context.catalogue.tape_drives
        if device.mount != "internal" and (choice := _with_media(device, stored, context)) is not None
    ]
    hours = context.rules("tape.window_hours")

    def order(choice: TapeChoice) -> tuple[bool, bool, int, str]:
        seconds = Fraction(stored, choice.device.mb_s * MB)
        late = seconds > hours * SECONDS_PER_HOUR
        return choice.by_hand, late, choice.cents, choice.device.id

    return min(choices, key=order, default=None)


def _with_media(device: TapeDrive, stored: int, context: Context) -> TapeChoice | None:
    parts, sets = context.catalogue, context.answers.backup.tape_sets
    fitting = [one for one in parts.tape_media if one.use == "data" and one.generation == device.generation]
    adapters = [one for one in parts.adapters if one.ports.connector == "SAS"]
    if not fitting or not adapters or sets is None:
        return None

    def price(media: TapeMedia) -> tuple[int, str]:
        return cartridges_per_set(stored, media.native_bytes).value(context.rules) * media.cents, media.id

    chosen = min(fitting, key=price)
    adapter = min(adapters, key=lambda one: (-(-device.drives // one.ports.count) * one.cents, one.id))
    cleaning = min(
        (one for one in parts.tape_media if one.use == "cleaning"), key=lambda one: (one.cents, one.id), default=None
    )
    per_set = cartridges_per_set(stored, chosen.native_bytes).value(context.rules)
    return TapeChoice(device, chosen, cleaning, adapter, -(-device.drives // adapter.ports.count), per_set, sets)


def removable(stored: int, context: Context) -> RemovableChoice | None:
    """Return the cheapest removable sets; each disk is a separate datastore for a share of the guests."""
    sets = context.answers.backup.removable_sets
    if sets is None:
        return None
    choices = [
        RemovableChoice(drive, disks_per_set(stored, drive.bytes).value(context.rules), sets)
        for drive in context.catalogue.drives
        if drive.kind == "hdd"
    ]
    return min(choices, key=lambda choice: (choice.cents, choice.drive.id), default=None)
