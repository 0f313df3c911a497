"""The selection of Proxmox Backup Server, to the second."""

from datetime import UTC, datetime, timedelta

import pytest

from tests.measured import measured
from wizard.engine.backup.prune import daily_backup_gaps, prune_backups, simulate_history
from wizard.model.project import Keep


@pytest.mark.parametrize("case", measured("pbs-prune"), ids=lambda case: str(case["keep"]))
def test_as_measured(case):
    truth = [datetime.fromisoformat(moment) for moment in case["kept"]]
    step = timedelta(hours=case["hours"])
    assert simulate_history(truth[0], step, timedelta(days=case["days"]) // step, Keep(**case["keep"])) == truth


def test_a_period_that_is_covered_is_not_counted():
    days = [datetime(2026, 3, 31, tzinfo=UTC) - timedelta(days=number) for number in range(60)]
    kept = prune_backups(days, Keep(daily=2, monthly=1))
    assert kept == [days[0], days[1], datetime(2026, 2, 28, tzinfo=UTC)]


def test_without_numbers_everything_stays():
    days = [datetime(2026, 3, 31, tzinfo=UTC) - timedelta(days=number) for number in range(5)]
    assert prune_backups(days, Keep()) == days


def test_gaps_after_a_long_time():
    gaps = daily_backup_gaps(Keep(daily=7, weekly=4), 60)
    assert gaps[:6] == (1,) * 6
    assert gaps[7:] == (7,) * 3
    assert 1 <= gaps[6] <= 7
