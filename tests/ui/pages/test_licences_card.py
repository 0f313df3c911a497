"""Marking VMs as licensed, and choosing how they are licensed."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QWidget

from tests.support.days import DAY
from tests.support.engine.projects import group, make_project
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.ui.pages.self_assessment_result import PlainResultPage
from wizard.ui.widgets.base import ComboBox
from wizard.ui.widgets.licences import LicencesCard

pytestmark = pytest.mark.slow


def test_the_card_appears_with_licensed_software_and_the_cost_beside_the_price(open_window):
    person = open_window(replace(build_services(), today=lambda: DAY))
    person.session.open(make_project(workload={"groups": [group(software=["sql-server-standard"])]}), None)
    person.go(StepId.WORKLOAD)
    card = person.window.findChild(LicencesCard)
    view = person.table("workload.groups").view
    assert not card.findChild(QWidget, "licences.windows").isVisibleTo(card)

    def choose_software(before, after):
        index = view.model().index(0, view.model().columnCount() - 1)
        view.setCurrentIndex(index)
        view.edit(index)
        combo = view.indexWidget(index)
        assert isinstance(combo, ComboBox)
        assert combo.currentText() == before
        combo.setCurrentText(after)
        combo.activated.emit(combo.currentIndex())
        person.wait()

    choose_software("Linux + SQL Standard", "Windows Server")
    assert person.session.project.workload.groups[0].software == ("windows-server",)
    assert card.findChild(QWidget, "licences.windows").findChild(ComboBox).currentText() == "cheapest"
    assert "Windows Server is licensed per VM, for 9,833\xa0EUR in all; per host, it would cost" in person.words()
    person.choose("licences.windows", "per host")
    person.wait()
    assert "per VM, it would cost 9,833\xa0EUR." in person.words()
    person.choose("licences.windows", "per VM")
    person.fill("licences.owned.windows_standard", "60")
    person.wait()
    assert "2,458\xa0EUR" in person.words(person.window.view.panel)
    choose_software("Windows Server", "Linux or other")
    assert not card.isVisible()
    assert "subject to confirmation" not in person.words(person.window)


def test_the_guided_result_states_the_licence_cost_beside_the_price(open_window):
    person = open_window(replace(build_services(), today=lambda: DAY))
    workload = {"groups": [group(software=["windows-server"])]}
    person.session.open(make_project(workload=workload, licences={"windows": "per-vm"}), None)
    person.session.set_plain(plain=True)
    person.go(StepId.DESIGN)
    person.wait()
    note = person.window.findChild(PlainResultPage).price_note
    assert "Plus an estimated 9,832.80\u00a0EUR for Microsoft licences over 3 years." in note.text()
    person.session.open(make_project(workload={"groups": [group()]}), None)
    person.session.set_plain(plain=True)
    person.go(StepId.DESIGN)
    person.wait()
    assert "Without tax" in note.text()
    assert "Microsoft licences" not in note.text()
