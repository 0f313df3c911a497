"""A copy whose link is too slow is a question for the seller before the offer is sent."""

import pytest

from tests.support.deals import deal_of
from wizard.cli import main
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.open_points import open_points, with_link_upgrade_accepted
from wizard.persistence.projects import read_project, write_project

pytestmark = pytest.mark.slow


def link_questions(deal):
    return [point for point in open_points(deal.offer) if str(point.action) == "Decide on the slow link"]


@pytest.mark.parametrize(
    "answers", [{"backup__offsite": "hosted"}, {"backup__offsite": "one-way"}, {"backup__target": "hosted"}]
)
def test_the_question_names_both_bandwidths_until_it_is_answered(answers):
    deal = deal_of(12, backup__offsite_mbps=3, **answers)
    link = deal.design.outside_backup.line if deal.design.backup is None else deal.design.backup.offsite_copy
    (question,) = link_questions(deal)
    assert f"needs {link.mbps_needed} Mbit/s" in str(question.reasons[0])
    assert " 3" in str(question.reasons[0])
    assert not link_questions(deal.apply(with_link_upgrade_accepted(deal.project, deal.offer, ENGLISH)))


def test_a_link_that_is_fast_enough_raises_no_question():
    assert not link_questions(deal_of(12, backup__offsite="hosted", backup__offsite_mbps=1000))


def test_the_terminal_asks_the_same_question(tmp_path, capsys):
    path = tmp_path / "deal.rackwright"
    write_project(deal_of(12, backup__offsite="hosted", backup__offsite_mbps=3, offer__vendor="Haus").project, path)
    command = ["quote", str(path), "--send", "--formats", "csv", "--out", str(tmp_path / "out")]
    assert main(command) == 2
    errors = capsys.readouterr().err
    assert (errors.count("the link provides only 3 Mbit/s"), errors.count("--accept link")) == (1, 1)
    assert main([*command, "--accept", "link"]) == 0
    assert len(read_project(path).revisions) == 1
