"""Classification of guests by storage medium: flash or hard disk."""

from __future__ import annotations

from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.requirements.guests import GuestSummary, summarise_guests
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_exact, percent_to_share


@dataclass(frozen=True, slots=True)
class GuestsByMedium:
    """Guests by storage medium. ``assumed`` are the groups on ``disk`` that did not specify one."""

    flash: GuestSummary
    disk: GuestSummary
    assumed: tuple[GuestGroup, ...]
    any_unspecified: bool
    """Whether any group leaves the medium unspecified."""
    flash_guests_without_iops: int


def classify_by_medium(guests: GuestSummary, rules: Rulebook) -> GuestsByMedium:
    """Split guests by medium; flash is for those that request it, or are unspecified and small or busy."""
    groups = guests.groups
    assumed = _large_and_quiet(guests, rules.whole("storage.disk_from"), rules)
    disk_ids = {id(group) for group in assumed}
    disk_ids.update(id(group) for group in groups if group.storage == "disk")
    if disk_ids:
        flash = summarise_guests(tuple(group for group in groups if id(group) not in disk_ids))
        disk = summarise_guests(tuple(group for group in groups if id(group) in disk_ids))
    else:
        flash = guests
        disk = summarise_guests(())
    without_iops = sum(group.count for group in flash.groups if group.iops is None and not group.disks_only)
    return GuestsByMedium(
        flash=flash,
        disk=disk,
        assumed=assumed,
        any_unspecified=any(group.storage is None for group in groups),
        flash_guests_without_iops=without_iops,
    )


def groups_with_open_medium(guests: GuestSummary, rules: Rulebook) -> tuple[GuestGroup, ...]:
    """Return the groups that their size alone moves to hard disks, or nearly does."""
    min_bytes = ceil_exact(rules("storage.disk_from") * min(Fraction(1), rules("storage.disk_ask_share")))
    return _large_and_quiet(guests, min_bytes, rules)


def groups_to_offer_hard_disks(guests: GuestSummary, rules: Rulebook) -> tuple[GuestGroup, ...]:
    """Return the large groups that are on flash only by assumption. Those with SQL Server are no file servers."""
    from_bytes = rules("storage.disk_from")
    on_flash = (group for group in groups_with_open_medium(guests, rules) if group.disk < from_bytes)
    return tuple(group for group in on_flash if not _runs_sql_server(group))


def _runs_sql_server(group: GuestGroup) -> bool:
    return any(software.startswith("sql-server") for software in group.software)


def _large_and_quiet(guests: GuestSummary, min_bytes: int, rules: Rulebook) -> tuple[GuestGroup, ...]:
    max_iops = rules.whole("storage.disk_iops")
    if guests.max_disk_bytes < min_bytes:
        return ()
    unspecified = (group for group in guests.groups if group.storage is None)
    return tuple(group for group in unspecified if group.disk >= min_bytes and (group.iops or 0) <= max_iops)


def average_write_share(guests: GuestSummary, rules: Rulebook) -> Fraction:
    """Return the share of writes in all stated IOPS, using the default for groups that specify none."""
    default = percent_to_share(rules("default.write_percent"))
    stated = guests.iops_by_write_percent
    if not stated:
        return default
    write_iops = Fraction(0)
    for percent, iops in stated.items():
        write_share = default if percent is None else percent_to_share(percent)
        write_iops += iops * write_share
    return write_iops / sum(stated.values())
