"""Standard window behaviour: fitting the screen, keeping geometry and focus, and common shortcuts."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QGuiApplication, QIcon
from PySide6.QtTest import QTest

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.persistence.projects import write_project
from wizard.ui.shell import window_behaviour
from wizard.ui.theme import ThemeMode, monochrome_icon

OpenWindow = Callable[..., Person]


class FakeScreen:
    def __init__(self, width: int, height: int) -> None:
        self._area = QRect(0, 0, width, height)

    def availableGeometry(self) -> QRect:
        return self._area


@pytest.mark.slow
@pytest.mark.parametrize(("screen", "maximised"), [((1366, 768), True), ((1440, 900), True), ((1920, 1040), False)])
def test_the_window_opens_inside_the_screen(
    open_window: OpenWindow, monkeypatch: pytest.MonkeyPatch, screen: tuple[int, int], maximised: bool
) -> None:
    monkeypatch.setattr(window_behaviour.QGuiApplication, "primaryScreen", lambda: FakeScreen(*screen))
    window = open_window().window
    window.hide()
    window.behaviour.restore_geometry()
    assert window.width() <= screen[0]
    assert window.height() < screen[1]
    assert 0 <= window.y() <= screen[1] - window.height()
    assert bool(window.windowState() & Qt.WindowState.WindowMaximized) is maximised


@pytest.mark.slow
def test_the_window_restores_its_last_size(open_window: OpenWindow) -> None:
    services = fakes.services()
    first = open_window(services).window
    first.resize(900, 600)
    first.close()
    second = open_window(services).window
    second.behaviour.restore_geometry()
    available = QGuiApplication.primaryScreen().availableGeometry()
    assert second.width() == min(900, max(available.width(), second.minimumWidth()))
    assert second.width() != 1440


@pytest.mark.slow
def test_enter_presses_a_tile(open_window: OpenWindow) -> None:
    person = open_window()
    person.window.show_start()
    tile = person.window.start_page.main_button
    tile.setFocus()
    QTest.keyClick(tile, Qt.Key.Key_Return)
    assert not person.window.at_start


@pytest.mark.slow
def test_the_focus_stays_after_an_export(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(answers=fakes.Answers(directory=tmp_path))
    person.session.open(sample.project(), None)
    person.wait()
    button = next(
        tool_button
        for tool_button in person.window.top_bar.findChildren(window_behaviour.QToolButton)
        if tool_button.text() == "Export"
    )
    person.open_document()
    for widget in (button, person.line("customer.name")):
        widget.setFocus()
        person.press("Ctrl+E")
        person.wait()
        person.qtbot.waitUntil(lambda widget=widget: person.window.focusWidget() is widget)


@pytest.mark.slow
def test_the_offer_is_printed(open_window: OpenWindow) -> None:
    person = open_window(replace(fakes.services(), write_pdf=lambda *args: b"%PDF-"))
    person.session.open(sample.project(), None)
    person.wait()
    person.press("Ctrl+P")
    person.qtbot.waitUntil(lambda: bool(person.answers.folders))
    assert person.answers.folders[0].read_bytes() == b"%PDF-"


@pytest.mark.slow
def test_full_screen_and_back(open_window: OpenWindow) -> None:
    person = open_window()
    person.press("F11")
    assert person.window.isFullScreen()
    QTest.keyClick(person.window, Qt.Key.Key_Escape)
    assert not person.window.isFullScreen()


@pytest.mark.slow
def test_enabled_and_disabled_icons_differ_in_both_themes(open_window: OpenWindow) -> None:
    person = open_window()

    def max_lightness(mode: QIcon.Mode) -> int:
        image = monochrome_icon("undo").pixmap(16, 16, mode).toImage()
        colours = [image.pixelColor(x, y) for x in range(16) for y in range(16)]
        return max((colour.lightness() for colour in colours if colour.alpha() > 200), default=0)

    theme = person.window._theme
    try:
        theme.set_mode(ThemeMode.DARK)
        assert max_lightness(QIcon.Mode.Normal) > max_lightness(QIcon.Mode.Disabled) + 60
        theme.set_mode(ThemeMode.LIGHT)
        assert max_lightness(QIcon.Mode.Normal) < max_lightness(QIcon.Mode.Disabled) - 60
    finally:
        theme.set_mode(ThemeMode.LIGHT)


@pytest.mark.slow
def test_the_language_button_does_not_move(open_window: OpenWindow) -> None:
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


@pytest.mark.slow
def test_a_project_with_offer_terms_opens_in_expert_mode(open_window: OpenWindow, tmp_path: Path) -> None:
    without_offer = tmp_path / "asked.json"
    with_offer = tmp_path / "offered.json"
    project = sample.project()
    write_project(
        project.model_copy(update={"offer": type(project.offer)(), "revisions": (), "tender": ()}), without_offer
    )
    terms = type(project.offer)(discount_percent=3)
    write_project(project.model_copy(update={"offer": terms}), with_offer)
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    for path, plain in ((without_offer, True), (with_offer, False)):
        person.window.files.load_project(path)
        person.wait()
        person.rest()
        assert person.session.plain is plain
    person.go(StepId.OFFER)


@pytest.mark.slow
def test_ctrl_f_goes_to_the_filter_of_a_long_table(open_window: OpenWindow) -> None:
    person = open_window()
    project = sample.project()
    person.session.open(with_answer(project, "workload.groups", project.workload.groups * 6), None)
    person.wait()
    person.press("Ctrl+F")
    assert person.focus() is person.table("workload.groups").row_filter.search_edit
