"""The workload page of a project with imported VMs, as it is after reopening: without the files."""

import pytest
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QPushButton

from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.small_estate import estate, group_of
from wizard.flow.steps import StepId
from wizard.model.inputs.stored_inventory import ImportNote
from wizard.ui.inventory.import_report import ImportReport


@pytest.fixture
def page(person):
    person.session.open(draft_project(estate()), None)
    person.go(StepId.WORKLOAD)
    person.wait()
    return person.window.view.stack.currentWidget()


def listed(page):
    return [row.vm.name for row in page.vm_list.table.records.all_records()]


def choose_target(person, row, target):
    row.targets.setCurrentIndex(row.targets.findData(target))
    row.targets.activated.emit(row.targets.currentIndex())
    person.rest()


def click(person, name):
    person.click(person.found(QPushButton, name))
    person.wait()


@pytest.mark.slow
def test_the_filter_finds_a_vm_inside_a_group(person, page):
    page.table.filter_edit.setFocus()
    person.write("kiwi-b")
    assert page.table.count_label.text() == "1 of 3 rows"
    assert (page.vm_list.is_open, listed(page)) == (True, ["kiwi-b"])
    click(person, "vms-own-row")
    assert group_of(person.session.project, "kiwi-b").name == "kiwi-b"
    page.findChild(QAction, "vms-exclude").trigger()
    person.wait()
    assert person.session.assessment.demand.guests == 6
    page.findChild(QAction, "vms-follow").trigger()
    person.wait()
    assert person.session.assessment.demand.guests == 7


@pytest.mark.slow
def test_the_list_follows_the_selected_row_and_a_duplicate_is_anonymous(person, page):
    click(person, "show-vms")
    person.select_row("workload.groups", 0)
    assert listed(page) == ["kiwi-erp"]
    person.use_table_menu(page.table, "Duplicate")
    assert [len(group.members) for group in person.session.project.workload.groups] == [1, 1, 5, 0]


@pytest.mark.slow
def test_sites_and_doubts_are_open_until_answered(person, page):
    assert person.step(StepId.WORKLOAD).note == "Import: 1 point to check"
    click(person, "workload-import")
    assert "“Zebra GB” is not read for kiwi-a, kiwi-b (vInfo)" in person.words()
    click(person, "settle-doubt")
    person.go(StepId.EXISTING)
    assert person.step(StepId.EXISTING).note == "2 open questions"
    rows = list(person.window.view.stack.currentWidget().estate.plan.rows.values())
    assert [row.targets.currentData() for row in rows] == [None, None]
    choose_target(person, rows[1], "branch")
    assert person.step(StepId.WORKLOAD).note == "7 VMs"
    assert [site.name for site in person.session.project.sites] == ["Hamburg", "Lisbon"]
    choose_target(person, rows[1], "exclude")
    assert (person.step(StepId.WORKLOAD).note, person.session.project.sites) == ("5 VMs", ())
    assert not rows[0].targets.model().item(rows[0].targets.findData("exclude")).isEnabled()


@pytest.mark.slow
def test_unreadable_input_moves_with_its_row_when_a_choice_changes(person, page):
    person.cell("workload.groups", 2, 2, "many")
    person.go(StepId.EXISTING)
    person.answer_proposal("powered_off", "exclude")
    assert list(person.session.rejected_inputs) == ["workload.groups.1.vcpus"]


@pytest.mark.slow
def test_folded_doubts_are_counted(person, page):
    project = person.session.project
    notes = tuple(ImportNote(text={"en": f"note {number}"}, is_doubt=number < 4) for number in range(6))
    inventory = project.inventory.model_copy(update={"file_notes": notes, "choice_notes": ()})
    person.session.open(project.model_copy(update={"inventory": inventory}), None)
    person.go(StepId.WORKLOAD)
    click(person, "workload-import")
    assert "1 more point to check, 2 notes" in person.window.findChild(ImportReport).notes.button.text()
