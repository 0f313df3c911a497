"""A window on the offscreen platform, with the shipped fonts, its own settings, and English words."""

from __future__ import annotations

import os

os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
os.environ.setdefault("QT_SCALE_FACTOR", "1")

from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from tests.ui.at_offer import DAY, EXAMPLE
from tests.ui.fakes import Answers, services
from tests.ui.person import Person
from wizard import app, process
from wizard.flow.guided.steps import StepId
from wizard.flow.offer.positions import change_terms
from wizard.model.text import ENGLISH
from wizard.persistence.projects import read_project
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.services import Services
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode, load_fonts
from wizard.ui.widgets import source_label


@pytest.fixture(autouse=True)
def _window_settings(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "settings"))
    yield
    i18n.set_language(ENGLISH)


@pytest.fixture(autouse=True)
def opened_pages(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return what a browser would have been asked for: no test opens one."""
    pages: list[str] = []
    monkeypatch.setattr(source_label, "open_in_browser", pages.append)
    return pages


@pytest.fixture(scope="session", autouse=True)
def _one_process_beside() -> Iterator[None]:
    """Let all windows write their documents in one process: to begin one takes longer than most documents."""
    other = process.WorkerProcess()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(process, "WorkerProcess", lambda: other)
        yield


@pytest.fixture(scope="session")
def theme(qapp: QApplication) -> Theme:
    load_fonts(qapp)
    return Theme(qapp, ThemeMode.LIGHT)


@pytest.fixture
def open_window(qtbot: QtBot, theme: Theme) -> Iterator[Callable[..., Person]]:
    """Open a window and hand it to a person with keyboard and mouse."""
    opened: list[MainWindow] = []

    def make(behind: Services | None = None, answers: Answers | None = None) -> Person:
        window = MainWindow(behind or services(), theme, answers or Answers())
        opened.append(window)
        window.show()
        window.activateWindow()
        qtbot.waitUntil(window.isActiveWindow)
        person = Person(qtbot, window)
        person.rest()
        return person

    yield make
    for window in opened:
        window.session.shut_down()
        window.files.shut_down()
        window.session.open(window.session.project, None)
        window.session.drafts.clear()
        window.session.shut_down()
        window.close()
        window.deleteLater()
    QApplication.sendPostedEvents(None, 0)
    QApplication.processEvents()


@pytest.fixture
def person(open_window: Callable[..., Person], tmp_path: Path) -> Iterator[Person]:
    """A person at the offer page, with the branch shop's project and the real program behind the window."""
    answers = Answers(directory=tmp_path / "out", saving=tmp_path / "project.rackwright.json")
    made = open_window(replace(app.build_services(), today=lambda: DAY), answers)
    made.session.open(change_terms(read_project(EXAMPLE), vendor="Systemhaus Beispiel GmbH"), None)
    made.go(StepId.OFFER)
    made.wait()
    yield made
    made.session.shut_down()
