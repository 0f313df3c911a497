"""The table of planning rules: values in force, search, overrides and reset."""

import pytest
from PySide6.QtCore import Qt

from tests.support.documents import sample
from wizard.flow.sizing import bundled_sizer
from wizard.flow.steps import StepId
from wizard.project.answers import with_answer
from wizard.project.planning_rules import planning_rules, rule_area

pytestmark = pytest.mark.slow


@pytest.fixture
def person(open_window):
    person = open_window()
    person.session.open(sample.project(), None)
    return person


def search(person, words):
    card = person.open_rules().rules
    person.write(words)
    return card


def rows(card):
    model = card.model
    return [[model.index(row, column).data() for column in range(5)] for row in range(model.rowCount())]


def enter(person, text):
    person.write(text)
    person.press("Return")
    person.wait()


def test_a_rule_is_found_overridden_and_reset_with_the_keyboard(person):
    card = search(person, "default planning period")
    assert [row[:4] for row in rows(card)] == [["Defaults", "Default planning period in years.", "3\u00a0years", ""]]
    person.press("Tab")
    person.press("Tab")
    enter(person, "five")
    assert (person.step(StepId.BUDGET).state, person.session.project.rules) == ("wrong", {})
    enter(person, "4")
    assert person.session.project.rules == {"default.years": 4}
    assert rows(card)[0][2:4] == ["4\u00a0years", "3\u00a0years"]
    person.press("Tab")
    assert person.focus() is card.reset_button
    person.press("Space")
    assert person.session.project.rules == {}
    person.press("Ctrl+Z")
    assert person.session.project.rules == {"default.years": 4}


def test_a_share_is_edited_as_a_percentage_with_the_mouse(person):
    card = search(person, "highest memory utilisation today")
    assert [(row[0], row[2]) for row in rows(card)] == [("Design limits: Standard", "85\u00a0%")]
    cell = card.table.visualRect(card.model.index(0, 2)).center()
    person.qtbot.mouseClick(card.table.viewport(), Qt.MouseButton.LeftButton, pos=cell)
    enter(person, "70")
    assert person.session.project.rules == {"standard.memory_fill_today.standard": 0.7}
    card.search_edit.clear()
    card.changed_box.setChecked(True)
    assert len(rows(card)) == 1
    person.click(card.reset_button)
    assert (person.session.project.rules, rows(card)) == ({}, [])


def test_search_uses_the_language_of_the_window(person):
    person.session.set_language("de")
    person.wait()
    card = search(person, "planungszeitraum")
    assert "default.years" in [card.model.record(row).id for row in range(card.model.rowCount())]


def test_rules_follow_the_design_standard_and_each_has_an_area():
    project = with_answer(sample.project(), "preferences.standard", "performance")
    rules = {rule.id: rule for rule in planning_rules(project, bundled_sizer().rulebook)}
    assert "standard.memory_fill.performance" in rules
    assert "standard.memory_fill.standard" not in rules
    assert [id for id, rule in rules.items() if str(rule_area(rule)) == "Other"] == []
