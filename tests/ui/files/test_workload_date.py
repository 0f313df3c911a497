"""The window dates the workload figures when it first saves them."""

from datetime import date

import pytest

from tests.support.days import DAY
from wizard.flow.steps import StepId
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow


def save(person):
    assert person.window.files.save()
    person.wait()
    assert not person.session.dirty
    return read_project(person.session.path)


def test_first_save_dates_the_figures_and_an_entered_date_is_kept(person):
    number = person.session.make_offer().number
    assert save(person).workload.as_of == DAY
    assert person.session.make_offer().number == number
    person.go(StepId.WORKLOAD)
    person.fill("workload.as_of", "2026-03-01")
    person.wait()
    assert save(person).workload.as_of == date(2026, 3, 1)


def test_saving_does_not_turn_a_sent_revision_into_a_draft(person):
    sent = freeze_revision(person.session.project, person.session.make_offer(), ENGLISH)
    person.session.open(sent, None)
    person.wait()
    assert save(person) == sent
    assert person.session.make_offer().revision == "A"
