"""What a design means in everyday words: each sentence where it is true, and the nearest case where another one is."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction

import pytest

from tests.documents import sample
from tests.documents.offer.test_known_offer import BACKUP
from wizard.documents.offer.plain_language import describe_consequences

DESIGN = sample.design()
NO_RULE = replace(BACKUP, copy_rule=None)
NO_MEDIA = replace(NO_RULE, tape=None, removable=None)


def said(**changes: object) -> list[str]:
    return [str(text) for text in describe_consequences(replace(DESIGN, **changes))]


def test_a_design_has_its_consequences() -> None:
    assert said() == [
        "Your applications run on 4 servers.",
        "If a server fails, work resumes after about 3 minutes.",
        "Saved data is not lost.",
        "A fire would also destroy the backups.",
        "There is room for 36 TB of data, enough for the whole planning period including growth.",
        "In total, the equipment uses about 2,100 watts and takes up 14 rack units (4.45 cm each) in a server rack.",
    ]
    assert said(nodes=sample.nodes(1))[0] == "Your applications run on one server."


def test_what_is_lost_and_when_work_goes_on() -> None:
    recovery = replace(DESIGN.recovery, rto_minutes=None, rpo_minutes=None)
    assert said(recovery=recovery)[1] == "Anything entered since the last backup is then lost."
    assert said(recovery=replace(recovery, rpo_minutes=Fraction(15)))[1] == (
        "The most recent changes are lost: at most about 15 minutes of work."
    )


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        (
            {"recovery": replace(DESIGN.recovery, site_loss_survived=True)},
            "Even if a whole site is lost, work is only briefly interrupted.",
        ),
        ({"backup": None}, "There are no backups: deleted data cannot be recovered."),
        ({"backup": BACKUP}, "A copy of the backups is kept off site, safe from fire."),
        (
            {"backup": replace(BACKUP, copy_rule=replace(BACKUP.copy_rule, offsite=0))},
            "Backups that are taken off site are safe from fire.",
        ),
        ({"backup": replace(NO_RULE, tape=None)}, "Backups that are taken off site are safe from fire."),
        ({"backup": replace(NO_RULE, removable=None)}, "Backups that are taken off site are safe from fire."),
        (
            {"backup": replace(NO_MEDIA, offsite_copy=replace(BACKUP.offsite_copy, mbps_stated=169))},
            "A fire would also destroy the backups: an off-site copy needs an upload speed of 170 Mbit/s, and your "
            "Internet connection provides 169.",
        ),
        (
            {"backup": replace(NO_MEDIA, offsite_copy=replace(BACKUP.offsite_copy, mbps_stated=170))},
            "A fire would also destroy the backups.",
        ),
    ],
)
def test_what_a_fire_leaves(changes: dict[str, object], words: str) -> None:
    assert said(**changes)[3] == words
