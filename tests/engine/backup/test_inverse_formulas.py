"""Inverse formulas agree: the capacity of a size, and the smallest size with a given capacity."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from wizard.engine.backup.datastore_drives import datastore_usable_bytes, required_pool_bytes
from wizard.engine.backup.tape_and_object_store import REMOVABLE_CAPACITY_FORMULA, disks_per_set
from wizard.model.values.units import TB
from wizard.persistence.rulebook import bundled_rulebook

RULES = bundled_rulebook()
STORED_BYTES = st.integers(1, 5_000 * TB)


@pytest.mark.slow
@given(STORED_BYTES)
def test_required_pool_is_the_smallest_that_holds_the_backups(stored: int) -> None:
    pool = required_pool_bytes(stored).value(RULES)
    assert datastore_usable_bytes(pool - 1).value(RULES) < stored <= datastore_usable_bytes(pool).value(RULES)


@pytest.mark.slow
@given(STORED_BYTES, st.integers(TB, 30 * TB))
def test_removable_set_has_the_fewest_sufficient_disks(stored: int, disk: int) -> None:
    disks = disks_per_set(stored, disk).value(RULES)
    capacities = [
        REMOVABLE_CAPACITY_FORMULA(per_set=number, disk=disk, fill=RULES("backup.fill_limit"))
        for number in (disks - 1, disks)
    ]
    assert capacities[0] < stored <= capacities[1]
