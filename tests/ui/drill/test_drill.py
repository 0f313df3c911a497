"""The failure drill with the real engine. Clicks are sent to the window, which does the hit testing."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QAccessible
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget

from tests.support.days import DAY
from tests.support.paths import DEALS
from tests.support.ui.person import Person
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.documents.drawings.system.picture import site_number
from wizard.flow.drill import build_drill
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.results.failures import ASSUMED_CABLING_NOTICE
from wizard.persistence.projects import read_project
from wizard.ui.drill.tool import DrillTool
from wizard.ui.text import screen_reader
from wizard.ui.widgets.results.device_board import DeviceButton

pytestmark = pytest.mark.slow


class DrillDriver:
    def __init__(self, person: Person, example: str, **preferences: object) -> None:
        self.person = person
        path = DEALS / f"{example}.json"
        answers = {f"preferences.{name}": value for name, value in preferences.items()}
        person.session.open(with_answers(read_project(path), answers), None)
        person.go(StepId.OFFER)
        person.wait()
        person.press("Ctrl+Shift+D")
        tool = person.window.tools.current
        assert isinstance(tool, DrillTool)
        self.tool = tool
        self.wait()

    def wait(self) -> None:
        self.person.wait()
        assert wait_while(lambda: self.tool.busy)
        self.person.rest()

    def device(self, key: str) -> DeviceButton:
        return next(button for button in self.tool.failure_view.board.buttons if button.placement.key == key)

    def click(self, part: QWidget, at: QPoint | None = None) -> None:
        position = part.mapTo(self.tool, at or part.rect().center())
        QTest.mouseClick(self.tool.windowHandle(), Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier, position)
        self.wait()

    def switch(self, *keys: str) -> None:
        for button in map(self.device, keys):
            self.click(button, click_point(button))

    def press(self, *keys: str) -> None:
        for key in keys:
            self.person.press(key)
            self.wait()

    def row(self, title: str) -> int:
        table = self.tool.failure_view.failure_table
        number = next(n for n, record in enumerate(table.records.all_records()) if str(record.title) == title)
        table.scrollTo(index := table.records.index(number, 0))
        self.click(table.viewport(), table.visualRect(index).bottomLeft() + QPoint(40, -10))
        return number

    def words(self) -> str:
        return self.person.words(self.tool)


def click_point(device: DeviceButton) -> QPoint:
    return QPoint(min(8, device.width() // 2), min(12, device.height() // 2))


OpenDrill = Callable[..., DrillDriver]


@pytest.fixture
def play(open_window: Callable[..., Person]) -> OpenDrill:
    return lambda example, **preferences: DrillDriver(
        open_window(replace(build_services(), today=lambda: DAY)), example, **preferences
    )


def test_failures_are_toggled_with_the_mouse(play: OpenDrill) -> None:
    """In a mesh of three nodes, one dual-port card carries all Ceph links of a node."""
    drill = play("vmware-replacement", standard="economy", topology="hci-ceph-mesh", nodes_per_site=3, vm_gbps=1)
    table = drill.tool.failure_view.failure_table
    assert "Nothing has failed." in drill.words()
    assert "Can we keep working?" not in drill.words()
    drill.switch("node-2")
    assert [drill.device(key).isChecked() for key in ("node-1", "node-2")] == [False, True]
    assert drill.device("node-2/drive-1").accessibleDescription() == "is down"
    assert re.match(r"\d+ \+ \d+.VMs", drill.device("node-1").accessibleDescription())
    assert "Yes, after a brief outage" in drill.words()
    assert [str(table.records.all_records()[row].title) for row in table.selected_rows()] == ["One node"]
    drill.click(drill.tool.failure_view.consequences.details_button)
    assert drill.tool.failure.nodes[0].taken_names[-1] in drill.words()
    drill.press("Esc")
    drill.switch("node-3")
    assert drill.tool.failure.state == "stops"
    drill.switch("node-2", "cable-1", "node-1/drive-2")
    assert drill.tool.failure.devices == ("node-3", "cable-1", "node-1/drive-2")
    drill.row("One network card")
    failed = [button.placement for button in drill.tool.failure_view.board.buttons if button.isChecked()]
    assert [placement.key.partition("-")[0] for placement in failed] == ["cable"] * 2
    assert "Power off the affected node" in drill.words()
    drill.row("Backup server")
    assert [button.placement.key for button in drill.tool.failure_view.board.buttons if button.isChecked()] == [
        "backup"
    ]
    drill.press("Esc")
    assert not any(button.isChecked() for button in drill.tool.failure_view.board.buttons)
    assert not table.selected_rows()
    drill.person.press("Esc")
    assert drill.person.window.tools.current is None


def test_keyboard_and_screen_reader(play: OpenDrill, monkeypatch: pytest.MonkeyPatch) -> None:
    drill = play("small-company-ha")
    announcements = []
    monkeypatch.setattr(screen_reader, "announce", lambda text, about="": announcements.append(text))
    table = drill.tool.failure_view.failure_table
    assert (drill.person.focus(), table.selected) == (table, None)
    for row in table.records.all_records():
        drill.press("Down")
        assert announcements[-1].startswith(f"{row.title}. Can we keep working?")
    drill.press("Esc", "Tab")
    assert isinstance(drill.person.focus(), DeviceButton)
    while drill.person.focus().objectName() != "node-1":
        drill.press("Right")
    while drill.person.focus().objectName() != "node-1/drive-1":
        drill.press("Down")
    drill.press("Space")
    assert announcements[-1].startswith("Node 1, drive 1. Can we keep working? Yes.")
    drill.press("Tab")
    assert drill.person.focus() is drill.tool.failure_view.consequences.details_button
    drill.press("Shift+Tab", "Return")
    assert drill.tool.failure.devices == ()
    QAccessible.queryAccessibleInterface(drill.device("node-2")).actionInterface().doAction("Toggle")
    drill.wait()
    assert drill.tool.failure.devices == ("node-2",)
    drill.press("Shift+Tab")
    assert drill.person.focus() is table


@pytest.mark.parametrize("example", ["two-sites", "san-reuse", "fleet"])
def test_every_device_that_can_fail_is_clickable(play: OpenDrill, example: str) -> None:
    drill = play(example)
    session = drill.person.session
    buttons = drill.tool.failure_view.board.buttons
    devices = build_drill(session.project, session.assessment.best.design).devices
    menu = drill.tool.device_menu
    menu.aboutToShow.emit()
    reachable = {button.placement.key for button in buttons} | menu.device_actions.keys()
    assert reachable == {key for key in devices if site_number(key) in (None, 1)}
    key, action = menu.device_actions.popitem()
    action.trigger()
    drill.wait()
    menu.aboutToShow.emit()
    assert (drill.tool.failure.devices, menu.device_actions[key].isChecked()) == ((key,), True)
    drill.press("Esc")
    buttons = drill.tool.failure_view.board.buttons
    for button in buttons:
        assert button.parentWidget().childAt(button.mapToParent(click_point(button))) is button, button.placement
    if example == "fleet":
        drill.row("Branch 1: One node")
        assert drill.device("2:node-1").isChecked()


def test_a_remedy_is_listed(play: OpenDrill) -> None:
    drill = play("branch-shop")
    drill.row("One node")
    assert "Available upgrade\nA second server" in drill.words()
    drill.row("One drive")
    assert "Available upgrade" not in drill.words()


def test_existing_servers_are_drilled_with_assumed_cabling(play: OpenDrill) -> None:
    drill = play("server-check")
    assert str(ASSUMED_CABLING_NOTICE) in drill.words()
    assert drill.tool.failure_view.isVisible()
