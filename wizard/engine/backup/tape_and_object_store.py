"""Parts for copies on tape, on removable disks and in an object store, chosen before the server."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.cluster.backup_storage import BackupMedia, RemovableChoice, TapeChoice
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Adapter, TapeDrive, TapeMedia
from wizard.model.values.units import MB, SECONDS_PER_HOUR, ceil_div

CARTRIDGES_FORMULA = Formula("ceil(stored / (native * fill))")
REMOVABLE_DISKS_FORMULA = Formula("ceil(stored / (disk * fill))")
REMOVABLE_CAPACITY_FORMULA = Formula("floor(per_set * disk * fill)")
"""Capacity of a removable set: the inverse of :data:`REMOVABLE_DISKS_FORMULA`."""


def choose_backup_media(stored_bytes: int, context: Context) -> BackupMedia:
    """Choose the cheapest parts for the requested copies.

    Parameters
    ----------
    stored_bytes
        Typical size of the backups in the datastore [bytes].
    context
        Answers, parts and rules.
    """
    backup = context.answers.backup
    return BackupMedia(
        tape=choose_tape(stored_bytes, context) if backup.tape else None,
        removable=choose_removable_disks(stored_bytes, context) if backup.removable else None,
        cache=context.rules.whole("s3.cache") if backup.s3 else 0,
    )


def cartridges_per_set(stored_bytes: int, native_bytes: int) -> BoundFormula:
    """Return the cartridges per media set, at native capacity because backups are already compressed.

    References
    ----------
    Proxmox Backup Server documentation, Tape Backup.
    """
    return BoundFormula(
        CARTRIDGES_FORMULA, {"stored": (stored_bytes, "bytes"), "native": (native_bytes, "bytes")}, fill="tape.fill"
    )


def disks_per_set(stored_bytes: int, disk_bytes: int) -> BoundFormula:
    """Return the number of removable disks per set."""
    return BoundFormula(
        REMOVABLE_DISKS_FORMULA,
        {"stored": (stored_bytes, "bytes"), "disk": (disk_bytes, "bytes")},
        fill="backup.fill_limit",
    )


def choose_tape(stored_bytes: int, context: Context) -> TapeChoice | None:
    """Return the cheapest device that writes a set unattended and in time, or else the closest match.

    A tape job writes with one drive, however many the device has. Internal drives are excluded, because they need a bay
    that no platform specifies.
    """
    choices = []
    for device in context.catalogue.tape_drives:
        if device.mount == "internal" or (context.answers.backup.tape_library and device.slots <= 1):
            continue
        choice = _build_tape_choice(device, stored_bytes, context)
        if choice is not None:
            choices.append(choice)
    window_hours = context.rules("tape.window_hours")

    def sort_key(choice: TapeChoice) -> tuple[bool, bool, int, str]:
        seconds = Fraction(stored_bytes, choice.device.mb_s * MB)
        late = seconds > window_hours * SECONDS_PER_HOUR
        return choice.needs_manual_change, late, choice.cents, choice.device.id

    return min(choices, key=sort_key, default=None)


def _build_tape_choice(device: TapeDrive, stored_bytes: int, context: Context) -> TapeChoice | None:
    catalogue = context.catalogue
    sets = context.answers.backup.tape_sets
    fitting = [
        cartridge
        for cartridge in catalogue.tape_media
        if cartridge.use == "data" and cartridge.generation == device.generation
    ]
    adapters = [card for card in catalogue.adapters if card.ports.connector == "SAS"]
    if not fitting or not adapters or sets is None:
        return None

    def set_price(cartridge: TapeMedia) -> tuple[int, str]:
        count = cartridges_per_set(stored_bytes, cartridge.native_bytes).value(context.rules)
        return count * cartridge.cents, cartridge.id

    def cards_needed(card: Adapter) -> int:
        return ceil_div(device.drives, card.ports.count)

    chosen = min(fitting, key=set_price)
    adapter = min(adapters, key=lambda card: (cards_needed(card) * card.cents, card.id))
    cleaning = min(
        (cartridge for cartridge in catalogue.tape_media if cartridge.use == "cleaning"),
        key=lambda cartridge: (cartridge.cents, cartridge.id),
        default=None,
    )
    per_set = cartridges_per_set(stored_bytes, chosen.native_bytes).value(context.rules)
    return TapeChoice(
        device=device,
        media=chosen,
        cleaning=cleaning,
        adapter=adapter,
        adapter_count=cards_needed(adapter),
        per_set=per_set,
        sets=sets,
    )


def choose_removable_disks(stored_bytes: int, context: Context) -> RemovableChoice | None:
    """Return the cheapest removable sets; each disk is a separate datastore for a share of the guests."""
    sets = context.answers.backup.removable_sets
    if sets is None:
        return None
    choices = [
        RemovableChoice(drive, disks_per_set(stored_bytes, drive.bytes).value(context.rules), sets)
        for drive in context.catalogue.drives
        if drive.kind == "hdd"
    ]
    return min(choices, key=lambda choice: (choice.cents, choice.drive.id), default=None)
