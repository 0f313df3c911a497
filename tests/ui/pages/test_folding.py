"""Each step shows its deciding questions and folds the others, without hiding what is set or wrong."""

import pytest
from PySide6.QtWidgets import QAbstractButton

from tests.support.documents import sample
from wizard.flow.steps import StepId, new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.labels.field_table import FIELDS
from wizard.ui.widgets.fields.form import FormField

pytestmark = pytest.mark.slow


def fold(person):
    return person.found(QAbstractButton, "more-answers").parent()


def test_steps_start_with_few_fields_and_none_is_amber(open_window):
    person = open_window()
    person.session.open(with_answers(new_project(), {"workload": sample.project().workload}), None)
    person.go(StepId.WORKLOAD)
    person.wait()
    assert [person.step(step).state for step in StepId] == ["done"] + ["open"] * 6
    for step, most in ((StepId.EXISTING, 8), (StepId.AVAILABILITY, 6), (StepId.BUDGET, 4)):
        person.go(step)
        fields = person.window.view.stack.currentWidget().findChildren(FormField)
        assert sum(field.isVisible() for field in fields) <= most
        assert "Specified:" not in person.words()
        assert person.step(step).state == "done"
    person.go(StepId.OFFER)
    assert person.step(StepId.OFFER).state == "done", "a bill needs no customer"


def test_a_fold_names_its_answers_and_opens_for_a_problem(open_window):
    person = open_window()
    answers = {"backup.tape_sets": 7, "backup.sync": "pull", "availability.disk_failures": 1}
    answers |= {"availability.survive_site_loss": False, "existing.quorum_host": True}
    person.session.open(with_answers(new_project(), answers), None)
    person.go(StepId.EXISTING)
    assert fold(person).summary.text() == "Specified: Witness, if one is needed"
    person.go(StepId.AVAILABILITY)
    assert fold(person).summary.text() == f"Specified: {FIELDS['backup.tape_sets'].name}"

    person.fill("backup.streams", "many")
    details = person.found(QAbstractButton, "details-backup")
    person.click(details)
    assert "Specified: Concurrent VM backups" in person.words()
    person.go(StepId.BUDGET)
    person.go(StepId.AVAILABILITY)
    assert details.isChecked()
    assert person.focus() is person.line("backup.streams")


def test_the_offer_keeps_its_tab_and_starts_at_its_first_input(open_window):
    person = open_window()
    person.go(StepId.OFFER)
    assert person.focus().objectName() == "to-missing"
    person.open_document()
    person.go(StepId.BUDGET)
    person.go(StepId.OFFER)
    assert person.focus().objectName() == "row-customer"
