"""The start page stands before the rest of the program: nothing that is done in that moment is lost."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
from PySide6.QtCore import QMimeData, QPointF, Qt, QUrl
from PySide6.QtGui import QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.ui.fakes import Answers, services
from tests.ui.waiting import wait_while
from wizard.flow.project.examples import PROJECT_TEMPLATES
from wizard.persistence.home import read_text_setting, recent_files, recovery_folder, settings_path
from wizard.persistence.projects import read_project
from wizard.persistence.recovery import RecoveryCopy, write_recovery
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.shell.actions import _SHORTCUTS
from wizard.ui.shell.window import MainWindow
from wizard.ui.theme import Theme

SHOP = PROJECT_TEMPLATES[0].path
Begin = Callable[[], MainWindow]


@pytest.fixture
def begin(theme: Theme) -> Iterator[Begin]:
    """Open a window whose event loop has had no turn yet."""
    made: list[MainWindow] = []

    def make() -> MainWindow:
        behind = services()
        behind.recent.remember(SHOP)
        made.append(MainWindow(behind, theme, Answers(opening=SHOP, leaving=UnsavedChoice.DISCARD), at_start=True))
        made[0].show()
        return made[0]

    yield make
    assert made[0].close()
    made[0].deleteLater()


def drop(window: MainWindow) -> None:
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(SHOP))])
    buttons, keys = Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier
    window.dropEvent(QDropEvent(QPointF(9, 9), Qt.DropAction.CopyAction, data, buttons, keys))


WAYS: dict[str, Callable[[MainWindow], object]] = {
    "tile": lambda window: QTest.mouseClick(window.start_page.tiles[0], Qt.MouseButton.LeftButton),
    "recent": lambda window: QTest.keyClick(window.start_page.recent_list, Qt.Key.Key_Return),
    "menu": lambda window: window.actions_["open"].trigger(),
    "drop": drop,
}


@pytest.mark.parametrize("way", WAYS)
def test_a_project_opens_before_the_rest_is_read(begin: Begin, way: str) -> None:
    window = begin()
    assert window._workbench is None
    WAYS[way](window)
    assert wait_while(lambda: window.at_start)
    title = read_project(SHOP).title
    assert wait_while(lambda: title not in window.top_bar.title.text())


@pytest.mark.parametrize("name", sorted(_SHORTCUTS.keys() - {"menu"}))  # an open menu waits for a choice
def test_each_action_may_be_the_first(begin: Begin, name: str) -> None:
    window = begin()
    window.actions_[name].trigger()
    assert wait_while(lambda: window._preload_scheduler.busy or window._rebuild_scheduler.busy)
    assert not window.dialogs.reports


def test_the_rest_comes_by_itself_and_moves_no_tile(begin: Begin) -> None:
    window = begin()
    assert wait_while(lambda: window._needs_preload)
    tile = window.start_page.tiles[-1]
    place = tile.mapToGlobal(tile.rect().center())
    QTest.mousePress(tile, Qt.MouseButton.LeftButton)
    assert wait_while(lambda: window.findChild(QPushButton, "open-recent") is None)
    assert tile.mapToGlobal(tile.rect().center()) == place
    QTest.mouseRelease(tile, Qt.MouseButton.LeftButton)
    assert not window.at_start


def test_what_a_crash_left_is_there_from_the_first_moment(begin: Begin) -> None:
    write_recovery(
        RecoveryCopy(saved_at=datetime.now(UTC), project=read_project(SHOP)), recovery_folder() / "left.json"
    )
    assert begin().findChild(QPushButton, "recover") is not None


@pytest.mark.parametrize("content", [b"", b"[1]", b"\xff", b"[" * 9999, b'{"recent": "a", "theme": 1}'], ids=len)
def test_broken_settings_are_none(content: bytes) -> None:
    settings_path().parent.mkdir()
    settings_path().write_bytes(content)
    assert (read_text_setting("theme"), recent_files()) == (None, [])


def test_settings_of_an_editor_on_windows_are_read() -> None:
    settings_path().parent.mkdir()
    settings_path().write_text(json.dumps({"theme": "dark", "recent": ["a"]}), encoding="utf-8-sig")
    assert (read_text_setting("theme"), recent_files()) == ("dark", [Path("a")])
