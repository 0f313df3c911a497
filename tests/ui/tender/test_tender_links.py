"""The tender tool with pasted text: a stored link to a figure, and using an earlier answer."""

from __future__ import annotations

import pytest
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest

from tests.support.tender.links import link_to
from tests.support.ui.person import Person
from tests.support.ui.tender_tool import (  # noqa: F401 - a fixture
    cell_text,
    choose_status,
    current_tool,
    person,
    select_row,
    short_debounce,
    wait_until_idle,
    write_draft,
)
from wizard.model.values.text import Text
from wizard.tender.answering.answers import change_bidder_answer
from wizard.ui.tender.tool import TenderTool

pytestmark = pytest.mark.slow


def paste(person: Person, text: str) -> TenderTool:  # noqa: F811
    QGuiApplication.clipboard().setText(text)
    current_tool(person).paste_button.click()
    wait_until_idle(person)
    return current_tool(person)


def test_a_linked_row_is_rechecked_when_the_design_changes(person: Person) -> None:  # noqa: F811
    guests = sum(group.count for group in person.session.project.workload.groups)
    tool = paste(person, f"Mandatory requirements\n- Frobnicates at least {guests} VMs\n- ISO 9001")
    assert str(tool.bundle.files[-1].title) == "Answer sheet"
    link = link_to(next(proof for proof in tool.draft.proofs if proof.subject == "guests"), "at least", guests)
    linked = change_bidder_answer(person.session.project, tool.draft.proposed[0].requirement, link=link)
    person.session.apply_change(linked, Text("Answer"))
    wait_until_idle(person)
    assert cell_text(tool, 0, "status") == "Proven"
    project = person.session.project
    workload = project.workload.model_copy(update={"groups": project.workload.groups[1:]})
    person.session.apply_change(project.model_copy(update={"workload": workload}), Text("Answer"))
    wait_until_idle(person)
    assert cell_text(tool, 0, "status") == "Not met"
    assert f"at least {guests} required" in tool.answers.card.strip.label.text()
    menu = tool.answers.card.menu
    menu.aboutToShow.emit()
    next(action for action in menu.actions() if action.text() == "Remove link").trigger()
    assert person.session.project.tender == ()


def test_an_earlier_answer_is_applied_only_on_request_and_can_be_forgotten(person: Person) -> None:  # noqa: F811
    tool = paste(person, "- Certified to ISO 9001\n- Certified to ISO 27001")
    tool.columns.accept()
    QTest.keyClicks(tool.answers.card.fields["comment"], "Enclosed.")
    choose_status(person, 0, "fulfilled")
    assert "“9001” then, “27001” now" in person.words(tool.answers.card)
    QTest.keyClick(tool.answers.table, "e")
    assert [cell_text(tool, 1, key) for key in ("status", "offered")] == ["Still open", "“Enclosed.”"]
    write_draft(person)
    wait_until_idle(person)
    person.session.apply_change(person.session.project.model_copy(update={"tender": ()}), Text("Answer"))
    paste(person, "- ISO 27001 certified")
    assert tool.answers.card.earlier.isVisible()
    person.answers.agrees = True
    tool.forget_action.trigger()
    wait_until_idle(person)
    assert not tool.answers.card.earlier.isVisible()
    paste(person, " ")
    assert person.answers.shown_faults
    assert len(tool.shown.answers) == 1
