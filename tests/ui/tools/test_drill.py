"""The failure drill, played with the real engine. Clicks go to the window, which finds what is under the pointer."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QAccessible
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton, QWidget

from tests.ui.at_offer import DAY
from tests.ui.person import Person
from tests.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.guided.steps import StepId
from wizard.flow.project.examples import PROJECT_TEMPLATES
from wizard.flow.results.drill import build_drill
from wizard.model.failures import NO_DRILL_NOTICE
from wizard.persistence.projects import read_project
from wizard.ui.drill.board import DeviceButton
from wizard.ui.drill.layout import site_number
from wizard.ui.text import screen_reader
from wizard.ui.tools.drill import DrillTool


class Player:
    def __init__(self, person: Person, example: str) -> None:
        self.person = person
        person.session.open(read_project(next(one.path for one in PROJECT_TEMPLATES if one.path.stem == example)), None)
        person.go(StepId.CUSTOMER)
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
        return next(one for one in self.tool.failure_view.board.buttons if one.placement.key == key)

    def click(self, part: QWidget, at: QPoint | None = None) -> None:
        place = part.mapTo(self.tool, at or part.rect().center())
        QTest.mouseClick(self.tool.windowHandle(), Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier, place)
        self.wait()

    def switch(self, *keys: str) -> None:
        for one in map(self.device, keys):
            self.click(one, handle(one))

    def press(self, *keys: str) -> None:
        for one in keys:
            self.person.press(one)
            self.wait()

    def row(self, title: str) -> int:
        matrix = self.tool.failure_view.failure_table
        number = next(n for n, one in enumerate(matrix.records.all_records()) if str(one.title) == title)
        matrix.scrollTo(index := matrix.records.index(number, 0))
        self.click(matrix.viewport(), matrix.visualRect(index).center())
        return number

    def words(self) -> str:
        return self.person.words(self.tool)


def handle(device: DeviceButton) -> QPoint:
    way = device.placement.route
    return way[0] + QPoint(0, 4 if way[1].y() > way[0].y() else -4) if way else QPoint(8, 12)


Play = Callable[[str], Player]


@pytest.fixture
def play(open_window: Callable[..., Person]) -> Play:
    return lambda example: Player(open_window(replace(build_services(), today=lambda: DAY)), example)


def test_a_hundred_guests_with_the_mouse(play: Play) -> None:
    me = play("vmware-replacement")
    matrix = me.tool.failure_view.failure_table
    assert "100 VMs keep running." in me.words()
    me.switch("node-2")
    assert [me.device(key).is_off for key in ("node-1", "node-2", "node-2/drive-1")] == [False, True, True]
    assert "failed over" in me.device("node-1").accessibleDescription()
    assert "Yes, after a brief outage" in me.words()
    assert [str(matrix.records.all_records()[row].title) for row in matrix.selected_rows()] == ["One node"]
    me.click(me.tool.failure_view.consequences.details_button)
    assert me.tool.failure.nodes[0].taken_names[-1] in me.words()
    me.press("Esc")
    me.switch("node-3")
    assert me.tool.failure.state == "stops"
    me.switch("node-2", "cable-1", "node-1/drive-2")
    assert me.tool.failure.devices == ("node-3", "cable-1", "node-1/drive-2")
    me.row("One network card")
    cut = [one.placement for one in me.tool.failure_view.board.buttons if one.isChecked()]
    assert [one.network for one in cut] == ["ceph"] * 3
    assert "Power off the affected node" in me.words()
    me.row("Backup server")
    assert [one.placement.key for one in me.tool.failure_view.board.buttons if one.isChecked()] == ["backup"]
    me.press("Esc")
    assert not any(one.is_off for one in me.tool.failure_view.board.buttons)
    assert not matrix.selected_rows()
    me.person.press("Esc")
    assert me.person.window.tools.current is None


def test_keyboard_and_screen_reader(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    me, said = play("small-company-ha"), []
    monkeypatch.setattr(screen_reader, "announce", lambda words, about="": said.append(words))
    me.press("Right", "Right", "Right", "Down", "Space")
    assert said[-1].startswith("Node 1, drive 1. Can we keep working? Yes.")
    me.press("Tab")
    assert me.person.focus() is me.tool.failure_view.consequences.details_button
    me.press("Shift+Tab", "Return")
    assert me.tool.failure.devices == ()
    QAccessible.queryAccessibleInterface(me.device("node-2")).actionInterface().doAction("Toggle")
    me.wait()
    assert me.tool.failure.devices == ("node-2",)
    me.press("Shift+Tab")
    assert me.person.focus().objectName() == "close-drill"


@pytest.mark.parametrize("example", ["two-sites", "san-reuse", "fleet"])
def test_everything_that_can_fail_can_be_hit(play: Play, example: str) -> None:
    me = play(example)
    session, buttons = me.person.session, me.tool.failure_view.board.buttons
    devices = build_drill(session.project, session.assessment.best.design).devices
    assert {one.placement.key for one in buttons} == {key for key in devices if site_number(key) in (None, 1)}
    for one in buttons:
        assert one.parentWidget().childAt(one.mapToParent(handle(one))) is one, one.placement
        assert ("cable" in one.placement.key) == bool(one.placement.route)
    if example == "fleet":
        me.row("Branch 1: One node")
        assert me.device("2:node-1").is_off


def test_a_standstill_has_its_price_and_its_minutes(play: Play) -> None:
    me = play("branch-shop")
    assert "Failover cluster: " in me.tool.failure_view.failure_table.records.index(me.row("One node"), 5).data()
    me.click(me.person.found(QPushButton, "tab-downtime"))
    page = me.tool.downtime_page
    before = page.range_label.text()
    me.click(page.rules.edits["downtime.node_failures"])
    me.press("Ctrl+A")
    me.person.write("0.5")
    me.wait()
    assert me.person.session.project.rules == {"downtime.node_failures": 0.5}
    assert page.range_label.text() != before
    me.press("Ctrl+Z")
    assert page.range_label.text() == before


def test_existing_servers_are_not_shown_as_new_ones(play: Play) -> None:
    me = play("server-check")
    assert str(NO_DRILL_NOTICE) in me.words()
    assert not me.tool.failure_view.isVisible()
