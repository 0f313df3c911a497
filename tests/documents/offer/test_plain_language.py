"""Plain-language consequences of a design: each sentence is tested with its nearest contrasting case."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction

import pytest

from tests.support.documents import sample
from tests.support.documents.blocks import BACKUP
from wizard.documents.offer.plain_language import describe_consequences

DESIGN = sample.design()
BACKUP_WITHOUT_MEDIA = replace(BACKUP, copy_rule=None, tape=None, removable=None)


def consequence_texts(**changes: object) -> list[str]:
    return [str(text) for text in describe_consequences(replace(DESIGN, **changes))]


def test_sample_design_consequences() -> None:
    assert consequence_texts() == [
        "Your applications run on 4 servers.",
        "If a server fails, work resumes after about 3 minutes.",
        "No saved data is lost.",
        "A fire would also destroy the backups.",
        "There is room for 32.7 TiB of data.",
        "In total, the equipment uses about 2,100 watts.",
    ]
    assert consequence_texts(nodes=sample.nodes(1))[0] == "Your applications run on one server."


def test_data_loss_sentence_depends_on_the_rpo() -> None:
    recovery = replace(DESIGN.recovery, rto_minutes=None, rpo_minutes=None)
    assert consequence_texts(recovery=recovery)[1] == "Anything entered since the last backup is then lost."
    assert consequence_texts(recovery=replace(recovery, rpo_minutes=Fraction(15)))[1] == (
        "Up to 15 minutes of work is lost."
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
        (
            {"backup": replace(BACKUP_WITHOUT_MEDIA, offsite_copy=replace(BACKUP.offsite_copy, mbps_stated=169))},
            "A fire would also destroy the backups: an off-site copy needs an upload speed of 170 Mbit/s, and your "
            "Internet connection provides 169.",
        ),
        (
            {"backup": replace(BACKUP_WITHOUT_MEDIA, offsite_copy=replace(BACKUP.offsite_copy, mbps_stated=170))},
            "A fire would also destroy the backups.",
        ),
    ],
)
def test_fire_sentence_depends_on_offsite_protection(changes: dict[str, object], words: str) -> None:
    assert consequence_texts(**changes)[3] == words
