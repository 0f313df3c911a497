"""Plain-language consequences of a design: each sentence is tested with its nearest contrasting case."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction

import pytest

from tests.support.documents import sample
from tests.support.documents.blocks import BACKUP
from wizard.documents.offer.phrases.plain_language import plain_backup
from wizard.model.results.server_failure import ServerFailure

DESIGN = sample.design()
BACKUP_WITHOUT_MEDIA = replace(BACKUP, copy_rule=None, tape=None, removable=None)


@pytest.mark.parametrize(
    ("outage", "lost", "stops", "loss"),
    [
        (3, 0, "for about 3 minutes", "No saved data is lost."),
        (3, Fraction(15), "for about 3 minutes", "Up to 15 minutes of changes may be lost."),
        (None, None, "until it is repaired", "Anything entered since the last backup is then lost."),
    ],
)
def test_a_servers_failure_is_worded_from_its_recovery(outage, lost, stops, loss):
    recovery = replace(DESIGN.recovery, rto_minutes=outage, rpo_minutes=lost)
    failure = ServerFailure.of(replace(DESIGN, recovery=recovery))
    assert (str(failure.duration), str(failure.data_loss)) == (stops, loss)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"backup": None}, "There are no backups: deleted data cannot be recovered."),
        ({"backup": BACKUP}, "The backups survive a fire or theft."),
        (
            {"backup": replace(BACKUP, copy_rule=replace(BACKUP.copy_rule, offsite=0))},
            "Backups that are taken off site are safe from fire.",
        ),
        (
            {"backup": replace(BACKUP_WITHOUT_MEDIA, offsite_copy=replace(BACKUP.offsite_copy, mbps_stated=169))},
            "A fire would also destroy the backups: an off-site copy needs an upload speed of 170 Mbit/s, and your "
            "Internet connection provides 169.",
        ),
        (
            {"backup": replace(BACKUP_WITHOUT_MEDIA, offsite_copy=replace(BACKUP.offsite_copy, mbps_stated=170))},
            "A fire or theft destroys data and backups.",
        ),
    ],
)
def test_fire_sentence_depends_on_offsite_protection(changes: dict[str, object], words: str) -> None:
    assert str(plain_backup(replace(DESIGN, **changes)).fire) == words
