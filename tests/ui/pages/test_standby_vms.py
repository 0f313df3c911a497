"""The dialog that chooses the VMs for the standby site."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

from tests.support.engine.sites import project_with_sites, servers
from tests.support.estates import estate_with_branch
from tests.support.inventory.imported_projects import draft_project, project_with_standby
from tests.support.ui.fakes import Answers
from tests.support.ui.person import displayed_text
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.ui.availability.backup_rows import BackupRows
from wizard.ui.inventory.vm_choice_dialog import VmChoiceDialog
from wizard.ui.inventory.vm_choice_line import VmChoiceLine

pytestmark = pytest.mark.slow


def open_dialog(person):
    line = VmChoiceLine(person.session)
    line.setParent(person.window)
    line.refresh()
    line.button.click()
    dialog = person.window.findChild(VmChoiceDialog)
    dialog.activateWindow()
    assert wait_while(lambda: not dialog.isActiveWindow())
    return line, dialog


def test_vms_are_chosen_by_keyboard_priced_and_undone_in_one_step(open_window):
    project = project_with_standby(estate_with_branch())
    person = open_window(build_services(), Answers())
    person.session.open(project, None)
    person.wait()
    line, dialog = open_dialog(person)
    assert displayed_text(line.label) == "The standby site takes over 6 of 9 VMs."
    dialog.untick_all.click()
    assert dialog.summary.text() == "Tick at least one VM."
    assert not dialog.apply_button.isEnabled()
    QTest.keyClicks(dialog.focusWidget(), "line")
    dialog.tick_all.click()
    for key in (Qt.Key.Key_Return, Qt.Key.Key_Return, Qt.Key.Key_Right, Qt.Key.Key_Space):
        QTest.keyClick(dialog.focusWidget(), key)
    dialog.filter_edit.clear()
    QTest.mouseClick(dialog.table.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(14, 16))
    assert displayed_text(dialog.summary) == "3 of 9 VMs are ticked."
    for row, entry in enumerate(dialog.table.ticks.all_records()):
        spoken = dialog.table.ticks.index(row, 0).data(Qt.ItemDataRole.AccessibleTextRole)
        assert spoken.endswith(", ticked" if dialog.table.ticks.is_checked(entry) else ", not ticked")
    assert dialog.total.text() == "…"
    assert wait_while(lambda: dialog.total.text() == "…")
    total = dialog.total.text()
    assert "Recovery time (RTO): about" in dialog.summary.text()
    assert person.session.project == project
    dialog.apply_button.setFocus()
    QTest.keyClick(dialog.apply_button, Qt.Key.Key_Return)
    person.wait()
    assert f"{round(person.session.offer_total()):,}" in total
    assert displayed_text(line.label) == "The standby site takes over 3 of 9 VMs."
    person.session.undo()
    assert person.session.project == project


def test_a_choice_is_applied_before_its_price_is_known(person):
    person.session.open(project_with_standby(estate_with_branch()), None)
    line, dialog = open_dialog(person)
    dialog.tick_all.click()
    dialog.apply_button.click()
    assert displayed_text(line.label) == "The standby site takes over all 9 VMs."
    person.session.open(draft_project(estate_with_branch()), None)
    line.refresh()
    assert line.isHidden()


def test_vms_are_left_out_of_the_backup_at_the_price_that_the_dialog_shows(open_window):
    groups = [servers(2, name="Recorders", disk="20 TiB"), servers(6, name="Servers")]
    person = open_window(build_services(), Answers())
    person.session.open(project_with_sites({"Main": "data"}, groups, {}), None)
    person.wait()
    person.go(StepId.AVAILABILITY)
    line = person.window.findChild(BackupRows).vms
    assert displayed_text(line.label) == "The backup covers all 8 VMs."
    before = person.session.offer_total()
    line.button.click()
    dialog = person.window.findChild(VmChoiceDialog)
    dialog.table.ticks.toggle(dialog.table.ticks.all_records()[0])
    assert wait_while(lambda: dialog.total.text() == "…")
    total = dialog.total.text()
    assert displayed_text(dialog.warnings).startswith("2 VMs have no backup")
    dialog.apply_button.click()
    person.wait()
    assert person.session.offer_total() < before
    assert f"{round(person.session.offer_total()):,}" in total
    assert displayed_text(line.label) == "The backup covers 6 of 8 VMs."
