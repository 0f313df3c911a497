"""The window does what windows do: it fits the screen, keeps its place and the focus, and knows the usual keys."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QGuiApplication, QIcon
from PySide6.QtTest import QTest

from tests.documents import sample
from tests.ui import fakes
from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.persistence.projects import write_project
from wizard.ui.shell import window_behaviour
from wizard.ui.theme import ThemeMode, monochrome_icon

OpenWindow = Callable[..., Person]


class Screen:
    def __init__(self, width: int, height: int) -> None:
        self._area = QRect(0, 0, width, height)

    def availableGeometry(self) -> QRect:
        return self._area


@pytest.mark.parametrize(("screen", "maximised"), [((1366, 768), True), ((1440, 900), True), ((1920, 1040), False)])
def test_it_opens_inside_the_screen(
    open_window: OpenWindow, monkeypatch: pytest.MonkeyPatch, screen: tuple[int, int], maximised: bool
) -> None:
    monkeypatch.setattr(window_behaviour.QGuiApplication, "primaryScreen", lambda: Screen(*screen))
    window = open_window().window
    window.hide()
    window.behaviour.restore_geometry()
    assert window.width() <= screen[0]
    assert window.height() < screen[1]
    assert 0 <= window.y() <= screen[1] - window.height()
    assert bool(window.windowState() & Qt.WindowState.WindowMaximized) is maximised


def test_it_opens_as_it_was_closed(open_window: OpenWindow) -> None:
    behind = fakes.services()
    first = open_window(behind).window
    first.resize(900, 600)
    first.close()
    second = open_window(behind).window
    second.behaviour.restore_geometry()
    room = QGuiApplication.primaryScreen().availableGeometry()
    assert second.width() == min(900, max(room.width(), second.minimumWidth()))
    assert second.width() != 1440


def test_enter_presses_a_tile(open_window: OpenWindow) -> None:
    person = open_window()
    person.window.show_start()
    tile = person.window.start_page.empty_tile
    tile.setFocus()
    QTest.keyClick(tile, Qt.Key.Key_Return)
    assert not person.window.at_start


def test_the_focus_stays_after_an_export(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(answers=fakes.Answers(directory=tmp_path))
    person.session.open(sample.project(), None)
    person.wait()
    button = next(
        made for made in person.window.top_bar.findChildren(window_behaviour.QToolButton) if made.text() == "Export"
    )
    for at in (button, person.line("customer.name")):
        at.setFocus()
        person.press("Ctrl+E")
        person.wait()
        person.qtbot.waitUntil(lambda at=at: person.window.focusWidget() is at)


def test_find_leads_from_place_to_place_and_escape_ends_it(open_window: OpenWindow) -> None:
    person = open_window()
    at = person.line("customer.name")
    at.setFocus()
    person.press("Ctrl+F")
    bar = person.window.content._find_bar
    assert bar is not None
    assert bar.isVisible()
    QTest.keyClicks(bar.search_field, "contact")
    assert bar.result_label.text().startswith("1 of")
    QTest.keyClicks(bar.search_field, "zzz")
    assert bar.result_label.text() == "not found"
    QTest.keyClick(bar.search_field, Qt.Key.Key_Escape)
    assert not bar.isVisible()
    assert person.window.focusWidget() is at


def test_the_offer_is_printed(open_window: OpenWindow) -> None:
    person = open_window(replace(fakes.services(), write_pdf=lambda *asked: b"%PDF-"))
    person.session.open(sample.project(), None)
    person.wait()
    person.press("Ctrl+P")
    person.qtbot.waitUntil(lambda: bool(person.answers.folders))
    assert person.answers.folders[0].read_bytes() == b"%PDF-"


def test_full_screen_and_back(open_window: OpenWindow) -> None:
    person = open_window()
    person.press("F11")
    assert person.window.isFullScreen()
    QTest.keyClick(person.window, Qt.Key.Key_Escape)
    assert not person.window.isFullScreen()


def test_what_can_be_undone_looks_so_in_the_dark(open_window: OpenWindow) -> None:
    person = open_window()

    def strength(mode: QIcon.Mode) -> int:
        image = monochrome_icon("undo").pixmap(16, 16, mode).toImage()
        colours = [image.pixelColor(x, y) for x in range(16) for y in range(16)]
        return max((colour.lightness() for colour in colours if colour.alpha() > 200), default=0)

    theme = person.window._theme
    try:
        theme.set_mode(ThemeMode.DARK)
        assert strength(QIcon.Mode.Normal) > strength(QIcon.Mode.Disabled) + 60
        theme.set_mode(ThemeMode.LIGHT)
        assert strength(QIcon.Mode.Normal) < strength(QIcon.Mode.Disabled) - 60
    finally:
        theme.set_mode(ThemeMode.LIGHT)


def test_the_language_stays_where_it_is(open_window: OpenWindow) -> None:
    person = open_window()
    before = person.window.top_bar.language_button.mapTo(
        person.window, person.window.top_bar.language_button.rect().center()
    )
    person.window.show_start()
    person.window.show_project()
    person.session.set_plain(plain=True)
    person.rest()
    button = person.window.top_bar.language_button
    assert button.mapTo(person.window, button.rect().center()) == before


def test_an_offer_opens_for_who_makes_it(open_window: OpenWindow, tmp_path: Path) -> None:
    asked, offered = tmp_path / "asked.json", tmp_path / "offered.json"
    project = sample.project()
    write_project(project.model_copy(update={"offer": type(project.offer)(), "revisions": (), "tender": ()}), asked)
    terms = type(project.offer)(discount_percent=3)
    write_project(project.model_copy(update={"offer": terms}), offered)
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    for path, plain in ((asked, True), (offered, False)):
        person.window.files.load_project(path)
        person.wait()
        person.rest()
        assert person.session.plain is plain
    person.go(StepId.OFFER)
