"""The ways to an offer for prescribed hardware, which has no VMs."""

import re

import pytest
from PySide6.QtWidgets import QLineEdit, QPushButton

from wizard.flow.steps import StepId, new_project
from wizard.ui.tender.tool import TenderTool

pytestmark = pytest.mark.slow


def click(person, name):
    person.click(person.found(QPushButton, name))
    person.wait()


def test_specified_hardware_shows_what_remains_after_a_failure_and_leads_to_the_backup(person):
    person.window.show_start()
    click(person, "start-hardware")
    design = person.session.assessment.chosen
    assert (person.session.project.preferences.standard, design.node_count) == ("standard", 3)
    assert "Available for VMs, with 1 node down" in person.words()
    cores = person.window.view.pages[StepId.DESIGN].load.buttons["cores"]
    assert cores.value.text() == str(2 * design.nodes[0].guest_cores)
    assert person.field("preferences.switch").isVisible()
    click(person, "backup-capacity")
    person.write("60")
    person.wait()
    assert person.session.assessment.chosen.backup.usable_bytes >= 60 * 10**12
    for step in StepId:
        person.go(step)
        assert person.step(step).state == "done", step
        assert not re.search(r"\b0\s(VMs|of|MiB)", person.words(person.window) + person.step(step).note), step


def test_totals_of_physical_cores_lead_to_the_hardware_in_the_open_project(person):
    person.session.open(new_project().model_copy(update={"title": "Lot 1"}), None)
    person.go(StepId.WORKLOAD)
    person.click(person.found(QLineEdit, "sum-vcpus"))
    person.write("96")
    click(person, "totals-hardware")
    project = person.session.project
    assert (project.title, project.workload.groups, project.preferences.standard) == ("Lot 1", (), "standard")
    assert (person.window.view.step, person.session.rejected_inputs) == (StepId.DESIGN, {})


def test_the_tender_tile_opens_the_tool_on_a_project_with_a_standard(person):
    person.window.show_start()
    click(person, "start-tender")
    assert isinstance(person.window.tools.current, TenderTool)
    assert (person.session.project.preferences.standard, person.session.project.can_be_sized) == ("standard", False)
