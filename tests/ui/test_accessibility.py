"""Accessibility: control names and roles, tables for screen readers, no clipped or untranslated text."""

from __future__ import annotations

import os
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from dataclasses import replace
from itertools import chain, groupby
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QPushButton, QWidget

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.at_configurator import configurator
from tests.support.ui.look import find_visual_defects
from tests.support.ui.person import Person
from tests.support.ui.tool_scenes import show_tool_states
from tests.support.ui.window_scenes import show_standby_dialog, show_step_views
from wizard.flow.steps import StepId, shown_steps
from wizard.model.imported.inventory import Inventory
from wizard.model.inputs.answers import with_answer

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]
_ROLES_NEEDING_NAMES = {
    QAccessible.Role.Button,
    QAccessible.Role.PushButton,
    QAccessible.Role.CheckBox,
    QAccessible.Role.RadioButton,
    QAccessible.Role.ComboBox,
    QAccessible.Role.EditableText,
    QAccessible.Role.Table,
    QAccessible.Role.List,
    QAccessible.Role.ButtonMenu,
    QAccessible.Role.ProgressBar,
    QAccessible.Role.Tree,
}


def accessible_interfaces(widget: QWidget) -> Iterator[Any]:
    """Yield the visible accessible interfaces of a widget tree, except the rows of tables and lists."""
    pending = [QAccessible.queryAccessibleInterface(widget)]
    while pending:
        interface = pending.pop()
        if interface is None or not interface.isValid() or interface.state().invisible:
            continue
        yield interface
        if interface.role() not in (QAccessible.Role.Table, QAccessible.Role.List, QAccessible.Role.ComboBox):
            pending += [interface.child(number) for number in range(interface.childCount())]


@pytest.mark.parametrize("plain", [False, True])
def test_every_control_has_an_accessible_name_and_role(open_window: OpenWindow, plain: bool) -> None:
    person = open_window()
    person.session.set_plain(plain=plain)
    person.session.open(sample.project(), None)
    person.wait()
    roles = set()
    for step in shown_steps(plain=plain):
        person.go(step.id)
        person.wait()
        for view in show_step_views(person.window):
            for control in accessible_interfaces(person.window):
                roles.add(control.role())
                if control.role() in _ROLES_NEEDING_NAMES:
                    owner = control.object()
                    is_qt_internal = owner is not None and owner.objectName().startswith("qt_")
                    name = control.text(QAccessible.Text.Name)
                    assert name or is_qt_internal, (step.id, view, control.role(), owner)
    assert len(roles & _ROLES_NEEDING_NAMES) >= 4
    for name, tool in chain(show_tool_states(person.window), show_standby_dialog(person.window)):
        for control in accessible_interfaces(tool):
            if control.role() in _ROLES_NEEDING_NAMES:
                owner = control.object()
                is_qt_internal = owner is not None and owner.objectName().startswith("qt_")
                assert control.text(QAccessible.Text.Name) or is_qt_internal, (name, control.role(), owner)
    person.window.show_start()
    names = [
        control.text(QAccessible.Text.Name)
        for control in accessible_interfaces(person.window.start_page)
        if control.role() in _ROLES_NEEDING_NAMES
    ]
    assert {"Self-assessment", "Examples …", "An example with 100 VMs"} <= set(names)
    assert all(names)


def test_table_exposes_its_cells_and_column_headers(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.go(StepId.WORKLOAD)
    view = person.table("workload.groups").view
    table = QAccessible.queryAccessibleInterface(view)
    assert table.role() is QAccessible.Role.Table
    assert table.text(QAccessible.Text.Name) == "VMs"
    children = [table.child(number) for number in range(table.childCount())]
    titles = [child.text(QAccessible.Text.Name) for child in children if child.role() is QAccessible.Role.ColumnHeader]
    assert titles[:5] == ["Name", "Count", "vCPU", "Memory / VM", "Disk / VM"]
    cells = [child for child in children if child.role() is QAccessible.Role.Cell]
    columns = len(titles)
    assert len(cells) == 6 * columns
    assert cells[2 * columns + 1].text(QAccessible.Text.Name) == "42"


def test_no_text_is_clipped_or_untranslated(open_window: OpenWindow) -> None:
    person = open_window()
    assert find_visual_defects(person.window, 1366, 768) == []


@pytest.mark.parametrize(("scale", "width", "height"), [("1.5", 1280, 720), ("2", 1024, 700)])
def test_no_text_is_clipped_at_higher_scale_factors(scale: str, width: int, height: int, tmp_path: Path) -> None:
    """Full HD at 150 % leaves 1280×720 for the window; a laptop screen at 200 % leaves less."""
    code = f"import sys; from tests.support.ui.look import main; sys.exit(main({width}, {height}))"
    environment = {
        **os.environ,
        "QT_SCALE_FACTOR": scale,
        "QT_QPA_PLATFORM": "offscreen",
        "PYTHONPATH": str(Path.cwd()),
        "RACKWRIGHT_CONFIG": str(tmp_path),
    }
    result = subprocess.run(
        [sys.executable, "-c", code], env=environment, capture_output=True, encoding="utf-8", check=False
    )
    assert result.returncode == 0, result.stdout[-3000:] + result.stderr[-2000:]


def test_import_shows_progress_and_can_be_cancelled(open_window: OpenWindow, tmp_path: Path) -> None:
    gate = threading.Event()

    def slow_import(paths: Any, language: Any, given: Any) -> Inventory:
        gate.wait(10)
        return fakes.read_inventory(paths, language)

    services = replace(fakes.services(), read_inventory=slow_import)
    person = open_window(services, fakes.Answers(importing=[tmp_path / "large.xlsx"]))
    person.fill("title", "Kept")
    person.go(StepId.WORKLOAD)
    person.press("Ctrl+I")
    assert person.window.busy_bar.isVisible()
    assert person.window.busy_bar.progress.maximum() == 0
    person.click(person.found(QPushButton, "cancel-work"))
    assert not person.window.busy_bar.isVisible()
    assert person.window.view.status.text() == "Cancelled. Nothing was changed."
    gate.set()
    person.wait()
    person.qtbot.wait(50)
    assert person.session.project.workload.groups == ()
    assert person.session.project.title == "Kept"
    person.press("Ctrl+I")
    person.wait()
    assert person.session.project.workload.groups[-1].name == "4 vCPU, 16 GiB"


def test_configurator_tab_order_runs_from_the_heading_to_picture_hardware_and_load(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    person.go(StepId.DESIGN)
    page = configurator(person)
    visited = []
    page.price.setFocus()
    while page.isAncestorOf(person.focus()) and person.focus() not in visited:
        visited.append(person.focus())
        person.press("Tab")
    blocks = (page.head, page.views.row, page.tabs, page.picture, page.hardware, page.load)
    visited = [widget for widget in visited if any(block.isAncestorOf(widget) for block in blocks)]
    owners = [next(n for n, block in enumerate(blocks) if block.isAncestorOf(widget)) for widget in visited]
    assert [number for number, _ in groupby(owners)] == list(range(len(blocks)))
    names = [widget.accessibleName() for widget in visited]
    start = names.index("Nodes per site")
    assert names[start + 1 : start + 4] == ["Server", "Processor", "Memory per node"]


def test_releasing_a_pin_leaves_the_focus_in_its_row(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(with_answer(sample.project(), "preferences.nodes_per_site", 5), None)
    person.go(StepId.DESIGN)
    person.wait()
    person.found(QPushButton, "release-nodes").setFocus()
    person.press("Space")
    assert person.session.project.preferences.nodes_per_site is None
    assert person.focus() is person.line("preferences.nodes_per_site")
