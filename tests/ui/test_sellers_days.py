"""An unedited draft keeps the hardware that it showed, whatever changes around it."""

import pytest

from tests.support.full_walk import IS_FULL_WALK
from tests.support.ui.sellers_days import KINDS, SellersDays

pytestmark = pytest.mark.slow

_DAYS = 6 if IS_FULL_WALK else 2


@pytest.mark.thinned(first=2)
@pytest.mark.parametrize("seed", range(20))
def test_drafts_keep_their_hardware_through_a_sellers_days(open_window, tmp_path, seed):
    kinds = KINDS[seed % 2 :: 2]
    days = SellersDays(open_window, tmp_path, seed)
    days.walk(kinds, _DAYS)
    assert days.verdicts.total() == _DAYS * (len(kinds) + 2)
