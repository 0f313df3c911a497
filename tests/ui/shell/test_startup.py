"""The start page appears before the rest of the application is loaded; no early user action is lost."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
from PySide6.QtCore import QMimeData, QPointF, Qt, QUrl
from PySide6.QtGui import QAction, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.ui.fakes import Answers, services
from tests.support.ui.waiting import wait_while
from wizard.persistence.home import read_text_setting, recent_files, recovery_folder, settings_path
from wizard.persistence.projects import read_project
from wizard.persistence.recovery import RecoveryCopy, write_recovery
from wizard.project.examples import PROJECT_TEMPLATES
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.shell.actions import _SHORTCUTS
from wizard.ui.shell.window import MainWindow
from wizard.ui.theme import Theme

EXAMPLE_PATH = PROJECT_TEMPLATES[0].path
StartWindow = Callable[[], MainWindow]


@pytest.fixture
def begin(theme: Theme) -> Iterator[StartWindow]:
    """Open a window whose event loop has not run yet."""
    windows: list[MainWindow] = []

    def create_window() -> MainWindow:
        fake_services = services()
        fake_services.recent.remember(EXAMPLE_PATH)
        windows.append(
            MainWindow(
                fake_services, theme, Answers(opening=EXAMPLE_PATH, leaving=UnsavedChoice.DISCARD), at_start=True
            )
        )
        windows[0].show()
        return windows[0]

    yield create_window
    assert windows[0].close()
    windows[0].deleteLater()


def drop_example(window: MainWindow) -> None:
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(EXAMPLE_PATH))])
    buttons = Qt.MouseButton.LeftButton
    modifiers = Qt.KeyboardModifier.NoModifier
    window.dropEvent(QDropEvent(QPointF(9, 9), Qt.DropAction.CopyAction, data, buttons, modifiers))


def open_first_example(window: MainWindow) -> None:
    window.findChild(QAction, "start-examples").trigger()
    window.findChild(QPushButton, "template-branch-shop").click()


OPEN_ACTIONS: dict[str, Callable[[MainWindow], object]] = {
    "tile": open_first_example,
    "menu": lambda window: window.actions_["open"].trigger(),
    "drop": drop_example,
}


@pytest.mark.slow
@pytest.mark.parametrize("way", OPEN_ACTIONS)
def test_a_project_opens_before_preloading_has_finished(begin: StartWindow, way: str) -> None:
    window = begin()
    assert window._workbench is None
    OPEN_ACTIONS[way](window)
    assert wait_while(lambda: window.at_start)
    title = read_project(EXAMPLE_PATH).title
    assert wait_while(lambda: title not in window.top_bar.title.text())


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted(_SHORTCUTS.keys() - {"menu"}))  # an open menu waits for a choice
def test_each_action_works_immediately_after_startup(begin: StartWindow, name: str) -> None:
    window = begin()
    window.actions_[name].trigger()
    assert wait_while(lambda: window._preload_scheduler.busy or window._rebuild_scheduler.busy)
    assert not window.dialogs.reports


@pytest.mark.slow
def test_preloading_starts_automatically_and_moves_no_tile(begin: StartWindow) -> None:
    window = begin()
    assert wait_while(lambda: window._needs_preload)
    tile = window.start_page.main_button
    position = tile.mapToGlobal(tile.rect().center())
    QTest.mousePress(tile, Qt.MouseButton.LeftButton)
    assert wait_while(lambda: not window.start_page.foot.title.text())
    assert tile.mapToGlobal(tile.rect().center()) == position
    QTest.mouseRelease(tile, Qt.MouseButton.LeftButton)
    assert not window.at_start


@pytest.mark.slow
def test_crash_recovery_is_offered_immediately(begin: StartWindow) -> None:
    write_recovery(
        RecoveryCopy(saved_at=datetime.now(UTC), project=read_project(EXAMPLE_PATH)), recovery_folder() / "left.json"
    )
    assert begin().findChild(QPushButton, "recover") is not None


@pytest.mark.parametrize("content", [b"", b"[1]", b"\xff", b"[" * 9999, b'{"recent": "a", "theme": 1}'], ids=len)
def test_corrupt_settings_are_ignored(content: bytes) -> None:
    settings_path().parent.mkdir()
    settings_path().write_bytes(content)
    assert (read_text_setting("theme"), recent_files()) == (None, [])


def test_settings_with_a_byte_order_mark_are_read() -> None:
    settings_path().parent.mkdir()
    settings_path().write_text(json.dumps({"theme": "dark", "recent": ["a"]}), encoding="utf-8-sig")
    assert (read_text_setting("theme"), recent_files()) == ("dark", [Path("a")])
