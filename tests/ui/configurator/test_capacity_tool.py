"""The capacity calculator, from the start page to a project."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox

from tests.support.ui.person import Person
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.ui.configurator.capacity_calculator import CapacityTool

pytestmark = pytest.mark.slow
MAX_INPUTS = 6
EXPECTED = "Storage: 8.2 TiB usable of 41.9 TiB raw"


@pytest.fixture
def user(open_window: Callable[..., Person]) -> Person:
    person = open_window(build_services())
    person.window.show_start()
    return person


def settled_tool(person: Person) -> CapacityTool:
    tool = person.window.tools.current
    assert isinstance(tool, CapacityTool)
    assert wait_while(lambda: tool.busy)
    person.rest()
    return tool


def type_hardware(person: Person, nodes: str, drives: str, size: str) -> int:
    """Open the calculator and enter every value by keyboard; return the number of keys and typed values."""
    press = person.press
    write = person.write
    inputs = [(press, "Ctrl+K"), (write, nodes), (press, "Tab"), (write, drives), (press, "Tab"), (write, size)]
    for action, text in inputs:
        action(text)
        settled_tool(person)
    return len(inputs)


def choose_by_mouse(person: Person, combo: QComboBox, text: str) -> None:
    arrow = combo.rect().center()
    arrow.setX(combo.width() - 10)
    QTest.mouseClick(combo, Qt.MouseButton.LeftButton, pos=arrow)
    view = combo.view()
    index = combo.model().index(combo.findText(text), 0)
    assert view.isVisible()
    view.scrollTo(index)
    person.qtbot.wait(450)  # a popup ignores a release within the double-click interval
    QTest.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, pos=view.visualRect(index).center())
    settled_tool(person)


def test_keyboard_alone_gives_the_capacity_within_six_inputs(user: Person) -> None:
    assert type_hardware(user, "3", "4", "3.84") <= MAX_INPUTS
    assert settled_tool(user).card.heading.text() == EXPECTED


def test_mouse_alone_gives_the_capacity_within_six_inputs(user: Person) -> None:
    user.window.actions_["capacity"].trigger()
    tool = settled_tool(user)
    clicks = 1
    for field, text in ((tool.nodes, "3"), (tool.drives, "4"), (tool.drive_size, "3.84 TB")):
        if field.combo.currentText() != text:
            choose_by_mouse(user, field.combo, text)
            clicks += 2
    assert (tool.card.heading.text(), clicks <= MAX_INPUTS) == (EXPECTED, True)
    assert tool.card.rows[3].accessibleName() == "Storage, TiB: Reserve for a drive failure × 3/4 = 10.37"
    assert tool.card.rows[-1].name.text() == "Usable"
    choose_by_mouse(user, tool.drive_size.combo, "7.68 TB")
    assert tool.card.heading.text().startswith("Storage: 16.4 TiB usable")


def test_one_click_continues_to_a_project_with_the_same_capacity(user: Person) -> None:
    type_hardware(user, "5", "6", "7.68")
    tool = settled_tool(user)
    usable = tool.capacity.storage.usable_bytes
    assert not tool.difference.text()
    user.click(tool.continue_button)
    user.wait()
    pins = user.session.project.preferences
    assert (pins.topology, pins.nodes_per_site, pins.drives_per_node, pins.copies) == ("hci-ceph", 5, 6, 3)
    assert not user.session.project.workload.groups
    assert (user.window.at_start, user.window.view.step) == (False, StepId.DESIGN)
    assert user.session.assessment.chosen.storage.usable_bytes == usable


def test_continuing_during_a_calculation_uses_the_last_input(user: Person) -> None:
    type_hardware(user, "3", "4", "3.84")
    tool = settled_tool(user)
    tool.nodes.combo.setEditText("7")
    tool.continue_button.click()
    assert wait_while(lambda: user.window.at_start)
    assert user.session.project.preferences.nodes_per_site == 7


@pytest.mark.parametrize("typed", [("0", "4", "1"), ("3", "x", "1"), ("3", "999", "1"), ("3", "4", "3840")])
def test_invalid_input_is_marked_and_leaves_no_figure(user: Person, typed: tuple[str, str, str]) -> None:
    type_hardware(user, *typed)
    tool = settled_tool(user)
    assert sum(bool(field.message) for field in (tool.nodes, tool.drives, tool.drive_size)) == 1
    assert (tool.no_result.isVisible(), tool.card.isVisible(), tool.continue_button.isEnabled()) == (True, False, False)
    assert not user.answers.reports
