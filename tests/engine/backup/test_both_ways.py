"""Rules that are asked both ways: what a size holds, and the smallest size that holds so much."""

from hypothesis import given
from hypothesis import strategies as st

from wizard.engine.backup.datastore import datastore_usable_bytes, required_pool_bytes
from wizard.engine.backup.media import REMOVABLE_CAPACITY_FORMULA, disks_per_set
from wizard.model.units import TB
from wizard.persistence.rulebook import bundled_rulebook

RULES = bundled_rulebook()
STORED = st.integers(1, 5_000 * TB)


@given(STORED)
def test_the_pool_that_is_needed_is_the_smallest_that_holds_the_backups(stored: int) -> None:
    pool = required_pool_bytes(stored).value(RULES)
    assert datastore_usable_bytes(pool - 1).value(RULES) < stored <= datastore_usable_bytes(pool).value(RULES)


@given(STORED, st.integers(TB, 30 * TB))
def test_a_removable_set_has_the_fewest_disks_that_hold_the_backups(stored: int, disk: int) -> None:
    disks = disks_per_set(stored, disk).value(RULES)
    held = [
        REMOVABLE_CAPACITY_FORMULA(per_set=number, disk=disk, fill=RULES("backup.fill_limit"))
        for number in (disks - 1, disks)
    ]
    assert held[0] < stored <= held[1]
