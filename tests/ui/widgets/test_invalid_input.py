"""An invalid entry changes no value, is undone in its turn, and is named before an export."""

import pytest
from PySide6.QtWidgets import QLineEdit, QPushButton

from tests.support.deals import deal_of, vm_groups
from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.values.units import GIB
from wizard.ui.state.step_status import step_problems

GROUPS = "workload.groups"
GROWTH = "workload.growth_percent_per_year"
VCPU_COLUMN = 2
MEMORY_COLUMN = 3


@pytest.fixture
def typist(open_window, tmp_path) -> Person:
    person = open_window(answers=fakes.Answers(directory=tmp_path))
    person.session.open(sample.project(), None)
    person.go(StepId.WORKLOAD)
    person.wait()
    return person


@pytest.mark.slow
def test_undo_takes_back_a_later_change_before_an_earlier_typo(typist: Person) -> None:
    session = typist.session
    before = session.project
    typist.cell(GROUPS, 0, VCPU_COLUMN, "eight")
    typist.fill(GROWTH, "17")
    assert str(session.undo_name) == "Growth per year"
    typist.press("Ctrl+Z")
    assert (session.project, len(session.rejected_inputs)) == (before, 1)
    assert str(session.undo_name) == "vCPU, row 1"
    typist.press("Ctrl+Z")
    assert (session.rejected_inputs, session.undo_name) == ({}, None)


@pytest.mark.slow
def test_an_invalid_discount_leaves_the_one_from_before(person: Person) -> None:
    session = person.session
    person.fill("offer.discount_percent", "5")
    person.press("Tab")
    before = session.project
    person.fill("offer.discount_percent", "120")
    person.wait()
    assert session.project is before
    assert person.line("offer.discount_percent").text() == "120"
    person.press("Backspace")
    assert (session.project.offer.discount_percent, session.rejected_inputs) == (12, {})
    person.write("0")
    person.press("Ctrl+Z")
    person.wait()
    assert person.line("offer.discount_percent").text() == "5"


@pytest.mark.slow
def test_an_invalid_total_leaves_the_one_from_before(open_window) -> None:
    person = open_window()
    person.go(StepId.WORKLOAD)
    person.click(person.found(QPushButton, "workload-totals"))
    guests = person.found(QLineEdit, "sum-guests")
    guests.setFocus()
    person.write("20")
    person.press("Tab")
    before = person.session.project
    guests.setFocus()
    person.press("Ctrl+A")
    person.write("35x")
    assert (person.session.project, guests.text()) == (before, "35x")


@pytest.mark.slow
@pytest.mark.parametrize("agrees", [False, True])
def test_export_names_invalid_entries_and_writes_only_on_request(typist: Person, agrees: bool) -> None:
    typist.cell(GROUPS, 0, VCPU_COLUMN, "eight")
    typist.wait()
    typist.answers.agrees = agrees
    typist.save_document()
    ((_, lines),) = typist.answers.confirmed
    assert "Workload: vCPU, row 1: “eight” is not a number" in lines
    assert (typist.window.exports.written_files is not None) == agrees


@pytest.mark.slow
def test_memory_typed_in_mib_is_questioned_and_corrected(open_window) -> None:
    person = open_window(build_services())
    person.session.open(deal_of(workload__groups=vm_groups((5, 2, 8, 80), (2, 2, 8, 100))).project, None)
    person.go(StepId.WORKLOAD)
    person.cell(GROUPS, 1, MEMORY_COLUMN, "8192")
    person.wait()
    assert "Group 2: 8 TiB of memory per VM is unusual. Did you mean 8 GiB?" in person.words()
    step = person.step(StepId.WORKLOAD).step
    assert [str(problem.text) for problem in step_problems(person.session, step)] == ["Sizes: check the unit"]
    assert "The largest VM (Group 2) has 8 TiB of memory" in str(person.session.assessment.recommendation)
    person.click(person.found(QPushButton, "list-correct"))
    person.wait()
    assert person.session.project.workload.groups[1].memory == 8 * GIB
    assert "Did you mean" not in person.words()
