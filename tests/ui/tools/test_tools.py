"""Typing, dropping files and cancelling while a tool is still being built."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import cast

import pytest
from PySide6.QtCore import QMimeData, QPoint, Qt, QUrl
from PySide6.QtGui import QAccessible, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from tests.support.ui import fakes
from tests.support.ui.at_offer import EXAMPLE
from tests.support.ui.person import Person, has_pending_steps
from tests.support.ui.tool_scenes import PRICE_LIST_CSV, REQUIREMENTS_CSV
from wizard.app import build_services
from wizard.persistence.projects import read_project
from wizard.ui.branding.tool import BrandingTool
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.prices.tool import PricesTool
from wizard.ui.tender.tool import TenderTool
from wizard.ui.tools.tool import ToolDialog

OpenWindow = Callable[..., Person]
TITLES_BY_SHORTCUT = {"P": "Prices and parts", "B": "Branding", "T": "Tender"}


def start_opening_tool(person: Person, letter: str) -> ToolDialog:
    """Open a tool by its shortcut and wait only until it has the keyboard focus."""
    person.window.activateWindow()
    person.qtbot.waitUntil(person.window.isActiveWindow)
    person.window.setFocus()
    QTest.keyClick(person.focus(), letter, Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.ShiftModifier)
    tool = person.window.tools.current
    assert tool is not None
    while not tool.isActiveWindow():
        QApplication.processEvents()
    assert not tool.is_ready
    return tool


def wait_until_idle(person: Person, tool: ToolDialog) -> None:
    person.qtbot.waitUntil(lambda: not tool.busy and not tool.waiting, timeout=60_000)
    person.rest()


def drop_file(tool: ToolDialog, path: Path) -> None:
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(path))])
    buttons = Qt.MouseButton.LeftButton
    modifiers = Qt.KeyboardModifier.NoModifier
    tool.dropEvent(QDropEvent(QPoint(9, 9).toPointF(), Qt.DropAction.CopyAction, data, buttons, modifiers))


@pytest.mark.slow
def test_keys_typed_while_a_tool_is_built_reach_its_first_field(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    prices = cast("PricesTool", start_opening_tool(person, "P"))
    QTest.keyClicks(person.focus(), "4245")
    for _ in range(3):
        assert not prices.is_ready
        QTest.keyClick(person.focus(), Qt.Key.Key_F, Qt.KeyboardModifier.ControlModifier)
        QTest.keyClick(person.focus(), Qt.Key.Key_Z, Qt.KeyboardModifier.ControlModifier)
        QApplication.processEvents()
    QTest.keyClicks(person.focus(), "px")
    QTest.keyClick(person.focus(), Qt.Key.Key_Backspace)
    QTest.keyClick(person.focus(), Qt.Key.Key_Tab)
    wait_until_idle(person, prices)
    assert prices.parts.search.text() == "4245p"
    assert prices.parts.model.rowCount() == 1
    assert person.focus() is prices.parts.filter_combo, "Tab leads on from the field"
    person.press("Esc")
    branding = cast("BrandingTool", start_opening_tool(person, "B"))
    QTest.keyClicks(person.focus(), "Example")
    QTest.keyClick(person.focus(), Qt.Key.Key_Z, Qt.KeyboardModifier.ControlModifier)
    QTest.keyClicks(person.focus(), "Ltd")
    wait_until_idle(person, branding)
    assert branding.editor.brand.name == "Ltd", "undo comes in its order"
    assert person.focus() is branding.appearance.company


@pytest.mark.slow
@pytest.mark.thinned
@pytest.mark.parametrize("letter", TITLES_BY_SHORTCUT)
@pytest.mark.parametrize("turns", [0, 1, 3, 6])
def test_escape_closes_a_tool_that_is_being_built(open_window: OpenWindow, letter: str, turns: int) -> None:
    person = open_window()
    tool = start_opening_tool(person, letter)
    for _ in range(turns):
        QApplication.processEvents()
    QTest.keyClick(person.focus(), Qt.Key.Key_Escape)
    assert person.window.tools.current is None
    assert not tool.isVisible()
    assert person.answers.asked == 0
    person.wait()
    reopened = start_opening_tool(person, letter)
    wait_until_idle(person, reopened)
    assert reopened.is_ready
    person.press("Esc")
    assert person.window.tools.current is None
    assert not person.answers.reports


@pytest.mark.slow
@pytest.mark.parametrize("letter", TITLES_BY_SHORTCUT)
def test_the_window_closes_while_a_tool_is_being_built(open_window: OpenWindow, letter: str) -> None:
    person = open_window()
    tool = start_opening_tool(person, letter)
    QApplication.processEvents()
    person.window.close()
    assert not has_pending_steps(person.window)
    assert not tool.is_ready
    QApplication.processEvents()
    assert not person.answers.reports


@pytest.mark.slow
@pytest.mark.parametrize(("letter", "title"), TITLES_BY_SHORTCUT.items())
def test_a_screen_reader_gets_the_title_then_the_initial_control(
    open_window: OpenWindow, letter: str, title: str
) -> None:
    person = open_window()
    tool = start_opening_tool(person, letter)
    assert tool.windowTitle() == tool.accessibleName() == title
    accessible = QAccessible.queryAccessibleInterface(person.focus())
    assert accessible.text(QAccessible.Text.Name) == title
    wait_until_idle(person, tool)
    assert person.focus() is tool.initial_focus
    assert tool.initial_focus.isVisible()


@pytest.mark.slow
def test_a_list_dropped_while_the_prices_tool_is_built_is_read(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window()
    path = tmp_path / "list.csv"
    path.write_text(PRICE_LIST_CSV, encoding="utf-8")
    tool = cast("PricesTool", start_opening_tool(person, "P"))
    drop_file(tool, path)
    wait_until_idle(person, tool)
    assert tool.price_list.isVisible()
    assert tool.price_list.report.table.model().rowCount() == 9
    tool.handle_files([path])
    assert tool.busy
    person.press("Esc")  # It ends the import, and returns to the parts.
    assert not tool.price_list.isVisible()
    person.press("Esc")
    assert person.window.tools.current is None


@pytest.mark.slow
def test_a_list_dropped_while_the_tender_tool_is_built_is_read(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(build_services())
    path = tmp_path / "criteria.csv"
    person.session.open(read_project(EXAMPLE), None)
    person.wait()
    path.write_text(REQUIREMENTS_CSV, encoding="utf-8")
    tool = cast("TenderTool", start_opening_tool(person, "T"))
    drop_file(tool, path)
    person.qtbot.waitUntil(lambda: tool.opened_list is not None, timeout=20_000)
    person.rest()
    assert len(tool.shown.answers) == 5
    tool.cancel()
