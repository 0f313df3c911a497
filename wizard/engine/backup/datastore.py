"""The datastore of a backup server: drives, capacity, and metadata drives for hard disks."""

from __future__ import annotations

from dataclasses import dataclass

from wizard.engine.capacity import zfs
from wizard.engine.choice.platforms import Variant
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Amount, Formula
from wizard.model.catalogue import Drive
from wizard.model.rulebook import Rulebook
from wizard.model.units import smallest

SPECIAL = Formula("domains * base + ceil(pool * share)")
USABLE = Formula("floor(pool * fill_limit)")
POOL = Formula("ceil(stored / fill_limit)")
"""Inverse of the usable size: the smallest pool that holds the stored bytes."""


@dataclass(frozen=True, slots=True)
class Datastore:
    """A ZFS pool of identical drive groups. ``special`` drives hold the metadata of a hard disk pool."""

    drive: Drive
    layout: str
    width: int
    groups: int
    pool: int
    """Size of the empty pool as ``zfs list`` shows it [bytes]."""
    special: Drive | None
    specials: int

    @property
    def drives(self) -> int:
        """Number of data drives, excluding metadata drives."""
        return self.width * self.groups

    @property
    def parts(self) -> tuple[tuple[Drive, int], ...]:
        """Each drive model with its quantity, including metadata drives."""
        own = (self.drive, self.drives)
        return (own,) if self.special is None else (own, (self.special, self.specials))

    @property
    def cents(self) -> int:
        """Price of all drives [cents]."""
        return sum(number * drive.cents for drive, number in self.parts)


def layouts(rules: Rulebook) -> list[tuple[str, int]]:
    """Return the permitted vdev layouts, each with its width in drives."""
    widths = range(rules.whole("backup.raidz_width_minimum"), rules.whole("backup.raidz_width_maximum") + 1)
    return [("mirror", 2), *(("raidz2", width) for width in widths)]


def datastore(
    drive: Drive, layout: str, width: int, groups: int, variant: Variant, context: Context
) -> Datastore | None:
    """Build a datastore for a platform; None if a hard disk pool has no bays for its metadata mirror."""
    pool = zfs.pool(layout, width, groups, drive.bytes, context.rules).pool_bytes
    if drive.kind != "hdd":
        return Datastore(drive, layout, width, groups, pool, None, 0)
    mirror = 2 if layout == "mirror" else context.rules.whole("backup.special_drives")
    special = _special(pool, mirror, variant, context)
    return None if special is None else Datastore(drive, layout, width, groups, pool, special, mirror)


def fewest_groups(
    needed: int, drive: Drive, layout: str, width: int, most: int, feed: int, rules: Rulebook
) -> int | None:
    """Return the fewest drive groups whose pool is large enough and keeps tape drives streaming.

    Parameters
    ----------
    needed
        Required pool size [bytes].
    most
        Number of groups that fit in the available bays.
    feed
        Read rate that the pool must sustain [bytes/s].
    """
    if most < 1 or not (drive.power_loss_protection or drive.kind == "hdd"):
        return None

    def serves(groups: int) -> bool:
        fast = not feed or groups * width * rules(chunk_rule(drive)) >= feed
        return fast and zfs.pool(layout, width, groups, drive.bytes, rules).pool_bytes >= needed

    # A group holds less than its raw size, which gives a lower bound to start from.
    return smallest(max(1, -(-needed // (width * drive.bytes))), most, serves)


def chunk_rule(drive: Drive) -> str:
    """Return the id of the rule for the rate at which a datastore drive reads or writes chunks."""
    return "backup.rate_chunk_hdd" if drive.kind == "hdd" else "backup.rate_chunk_flash"


def usable_bytes(pool: int) -> Amount:
    """Return the backup capacity of a pool within the fill limit [bytes]."""
    return Amount(USABLE, {"pool": (pool, "bytes")}, fill_limit="backup.fill_limit")


def pool_needed(stored: int) -> Amount:
    """Return the smallest pool size that holds ``stored_bytes`` within the fill limit [bytes]."""
    return Amount(POOL, {"stored": (stored, "bytes")}, fill_limit="backup.fill_limit")


def special_needed(pool: int, domains: int) -> Amount:
    """Return the special device size for a pool with ``domains`` datastores [bytes]."""
    given = {"domains": (domains, ""), "pool": (pool, "bytes")}
    return Amount(SPECIAL, given, base="backup.special_base", share="backup.special_share")


def _special(pool: int, number: int, variant: Variant, context: Context) -> Drive | None:
    """Return the cheapest flash drive that holds the pool's metadata and has enough bays for its mirror."""
    needed = special_needed(pool, context.answers.backup.domains).value(context.rules)
    fitting = [
        one
        for one in context.catalogue.drives
        if one.kind != "hdd" and one.power_loss_protection and one.bytes >= needed and variant.bays(one) >= number
    ]
    return min(fitting, key=lambda one: (one.cents, one.id), default=None)
