"""Screen reader support: changes are announced, and input from assistive technology is accepted."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QAbstractScrollArea, QLineEdit, QPlainTextEdit, QPushButton, QTextBrowser
from pytestqt.qtbot import QtBot

from tests.support.deals import deal_of
from tests.support.heavy_tools import need_screen_reader
from tests.support.paths import DEALS, SUPPORT
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.model.values.text import Text
from wizard.ui.availability.row import Figures
from wizard.ui.models.records import RecordColumn
from wizard.ui.text import screen_reader
from wizard.ui.widgets.scroll import ScrollArea, ScrollPage
from wizard.ui.widgets.tables import table_view
from wizard.ui.widgets.tables.records import RecordsTable

EXAMPLE = DEALS / "vmware-replacement.json"
OpenWindow = Callable[..., Person]


@pytest.mark.slow
def test_screen_reader_announces_the_effect_of_a_change(tmp_path: Path) -> None:
    """After raising node failures from one to two, the announced figures match the displayed ones."""
    project = shutil.copy(EXAMPLE, tmp_path / "heard.json")
    command = [*need_screen_reader(), str(SUPPORT / "ui" / "screen_reader.py"), sys.executable, str(project)]
    environment = {**os.environ, "RACKWRIGHT_CONFIG": str(tmp_path)}
    result = subprocess.run(command, capture_output=True, encoding="utf-8", check=False, env=environment)
    # A crash writes its stack to the program's log, not to standard error.
    log = tmp_path / "rackwright.log"
    crash_log = log.read_text(encoding="utf-8", errors="replace") if log.exists() else "no log"
    assert result.returncode == 0, f"{result.stderr[-3000:]}\n--- rackwright.log ---\n{crash_log}"
    # The bus daemons also print to stdout.
    heard = json.loads(result.stdout.splitlines()[-1].replace("\\u00a0", " "))
    price = heard["seen"]
    displayed = re.fullmatch(r"Price over 3 years, net ([\d,]+) EUR \+(.+) EUR", price)
    before = re.fullmatch(r"Price over 3 years, net (.+) EUR", heard["before"])
    assert displayed is not None
    assert before is not None
    assert re.match(rf"{displayed[1]} EUR, {displayed[2]} more; \d+ nodes", heard["more"])
    # An older reader without announcement events receives it too.
    assert heard["undone"].startswith(f"Undone: Node failures. {before[1]} EUR")
    assert heard["saved"].startswith("Saved: heard.json.")
    assert heard["title"] == "What needs to run?"
    # The first cell, its neighbour, the cell below, and that cell again when the focus returns.
    assert heard["cells"] == [["Name", "application servers"], ["Count", "40"], ["Count", "12"], ["Count", "12"]]
    assert heard["menus"] == ["New …", "Use the system’s theme"]


@pytest.mark.parametrize("kind", [ScrollArea, ScrollPage, QPlainTextEdit, QTextBrowser])
def test_scroll_area_children_stay_valid_after_hiding(qtbot: QtBot, kind: type[QAbstractScrollArea]) -> None:
    """A reader counts the children, the page is hidden, and the reader then requests the last child."""
    area = kind()
    qtbot.addWidget(area)
    area.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
    area.show()
    interface = QAccessible.queryAccessibleInterface(area)
    count = interface.childCount()
    area.hide()
    # Qt's own scroll area fails here, before the calls that would crash the process.
    assert interface.childCount() == count
    assert interface.child(count - 1).isValid()
    assert not any(interface.child(number) for number in (-1, count, 10**8))


@pytest.mark.slow
def test_checkbox_toggled_without_a_click_updates_the_project(open_window: OpenWindow) -> None:
    """Qt calls ``toggle`` when a screen reader changes a checkbox."""
    person = open_window()
    person.go(StepId.EXISTING)
    box = person.field("existing.keep_nodes").checkbox  # type: ignore[attr-defined]
    box.toggle()
    assert person.session.project.existing.keep_nodes is True
    box.toggle()
    assert not person.session.project.existing.keep_nodes


@pytest.mark.slow
def test_text_set_without_keystrokes_updates_the_project(open_window: OpenWindow) -> None:
    person = open_window()
    QLineEdit.setText(person.line("title"), "Dictated")
    assert person.session.project.title == "Dictated"


@pytest.mark.slow
def test_plain_mode_answer_can_be_selected_without_a_click(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    person.go(StepId.AVAILABILITY)
    for name in ("level-basic", "staff-small", "layout-standby"):
        before = person.session.project
        unchecked = person.found(QPushButton, name)
        unchecked.toggle()
        person.wait()
        assert person.session.project != before
        assert unchecked.isChecked()


@pytest.mark.slow
def test_tab_order_is_field_then_glossary_button_then_next_field(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.AVAILABILITY)
    person.line("availability.node_failures").setFocus()
    stops = []
    for _ in range(3):
        stops.append(person.focus().accessibleName())
        person.press("Tab")
    assert stops == ["Node failures", "Definitions: Node, Node failures", "Drive failures"]


@pytest.mark.slow
def test_a_field_is_described_with_its_unit(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.AVAILABILITY)
    assert person.line("availability.rpo_minutes").accessibleDescription().startswith("minutes. ")


@pytest.mark.slow
def test_page_title_is_announced_before_its_first_control(open_window: OpenWindow) -> None:
    """Orca announces the layered panes around the focused widget; none may carry a previous page's name."""
    person = open_window()
    for step in (StepId.AVAILABILITY, StepId.AVAILABILITY, StepId.AVAILABILITY):
        person.go(step)
    names = []
    ancestor = person.focus().parentWidget()
    while ancestor is not None:
        interface = QAccessible.queryAccessibleInterface(ancestor)
        if interface.role() is QAccessible.Role.LayeredPane:
            names.append(interface.text(QAccessible.Text.Name))
        ancestor = ancestor.parentWidget()
    assert [name for name in names if name] == ["What level of protection is required?"]


@pytest.mark.slow
def test_qt_scroll_areas_are_not_used_directly() -> None:
    """A screen reader can crash the application in Qt's scroll areas; use ``ScrollArea``."""
    pattern = re.compile(r"class \w+\(.*\bQ(Abstract)?ScrollArea\b|\bQScrollArea\(")
    sources = (Path(__file__).parents[2] / "wizard").rglob("*.py")
    assert not [path.name for path in sources if pattern.search(path.read_text(encoding="utf-8"))]


@pytest.fixture
def announced(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    messages: list[str] = []
    monkeypatch.setattr(screen_reader, "announce", lambda message, _topic="": messages.append(message))
    return messages


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="Only Orca needs this.")
def test_a_new_page_names_its_heading_and_first_field_once(open_window: OpenWindow, announced: list[str]) -> None:
    person = open_window()
    person.go(StepId.BUDGET)
    assert announced[announced.index("Budget, net") - 1] == "What is the budget?"
    announced.clear()
    person.go(StepId.AVAILABILITY)
    person.go(StepId.BUDGET)
    person.rest()
    assert "Budget, net" not in announced


@pytest.mark.slow
def test_a_backup_figure_is_heard_with_its_label(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(deal_of(12).project, None)
    person.wait()
    person.go(StepId.AVAILABILITY)
    figures = person.window.findChild(Figures)
    person.qtbot.waitUntil(lambda: bool(figures.values[0].text()))
    assert figures.labels[0].accessibleName() == f"Usable capacity: {figures.values[0].text()}."


def test_a_table_announces_through_its_current_cell(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    table = RecordsTable("VMs", [RecordColumn(Text("Name"), str)])
    qtbot.addWidget(table)
    table.show_records(["web", "erp"])
    table.selectRow(1)
    heard = []

    def hear(event):
        cell = QAccessible.queryAccessibleInterface(table).child(event.child())
        heard.append((cell.text(QAccessible.Text.Name), cell.text(QAccessible.Text.Description)))

    listener = SimpleNamespace(Event=QAccessible.Event, isActive=lambda: False, updateAccessibility=hear)
    monkeypatch.setattr(table_view, "QAccessible", listener)
    assert table.announce_in_cell("1 of 2 VMs are ticked.")
    assert heard == [("erp", "1 of 2 VMs are ticked.")]
    assert table.currentIndex().data(Qt.ItemDataRole.AccessibleDescriptionRole) is None
