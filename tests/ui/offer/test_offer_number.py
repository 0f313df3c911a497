"""An offer keeps the number under which it was first exported."""

import pytest

from wizard.flow.steps import StepId
from wizard.ui.files.dialogs import UnsavedChoice

pytestmark = pytest.mark.slow


def export_and_read_number(person):
    person.save_document()
    return person.window.exports.written_files[0].name.partition("_")[0]


def test_the_number_survives_undo_and_later_edits(person):
    person.go(StepId.BUDGET)
    person.fill("budget.net", "90000")
    person.wait()
    number = export_and_read_number(person)
    person.press("Ctrl+Z")
    person.wait()
    assert person.session.project.budget.net != 90000
    assert export_and_read_number(person) == number == person.session.project.offer.draft_number


def test_two_copies_of_one_offer_get_two_numbers(person):
    person.answers.leaving = UnsavedChoice.DISCARD
    original = person.session.project
    numbers = {person.session.make_offer().number}
    for _ in range(2):
        person.session.open(original, None)
        person.window.files.copy_project()
        person.wait()
        numbers.add(person.session.make_offer().number)
    assert len(numbers) == 3
