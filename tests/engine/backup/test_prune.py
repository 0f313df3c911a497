"""Pruning keeps exactly the same backups as Proxmox Backup Server."""

from datetime import UTC, datetime, timedelta

import pytest

from tests.support.measured import load_measurements
from wizard.engine.backup.retention import daily_backup_gaps, prune_backups, simulate_history
from wizard.model.inputs.project import Keep


@pytest.mark.sweep
@pytest.mark.parametrize("case", load_measurements("pbs-prune"), ids=lambda case: str(case["keep"]))
def test_prune_matches_measured_history(case):
    expected = [datetime.fromisoformat(moment) for moment in case["kept"]]
    step = timedelta(hours=case["hours"])
    assert simulate_history(expected[0], step, timedelta(days=case["days"]) // step, Keep(**case["keep"])) == expected


def test_a_period_that_is_covered_is_not_counted():
    days = [datetime(2026, 3, 31, tzinfo=UTC) - timedelta(days=number) for number in range(60)]
    kept = prune_backups(days, Keep(daily=2, monthly=1))
    assert kept == [days[0], days[1], datetime(2026, 2, 28, tzinfo=UTC)]


def test_empty_retention_keeps_every_backup():
    days = [datetime(2026, 3, 31, tzinfo=UTC) - timedelta(days=number) for number in range(5)]
    assert prune_backups(days, Keep()) == days


def test_steady_state_gaps_between_backups():
    gaps = daily_backup_gaps(Keep(daily=7, weekly=4), 60)
    assert gaps[:6] == (1,) * 6
    assert gaps[7:] == (7,) * 3
    assert 1 <= gaps[6] <= 7
