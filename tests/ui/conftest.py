"""UI fixtures: an offscreen window with the bundled fonts, isolated settings and the English locale."""

from __future__ import annotations

import os

os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
os.environ.setdefault("QT_SCALE_FACTOR", "1")

from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from tests.support.days import DAY
from tests.support.ui.at_offer import EXAMPLE
from tests.support.ui.fakes import Answers, services
from tests.support.ui.person import Person
from wizard import app, process
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Project
from wizard.model.values.exchange import DEFAULTS_CURRENCY
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.services import Services
from wizard.ui.text import i18n
from wizard.ui.text.parsers import set_amount_currency
from wizard.ui.theme import Theme, ThemeMode, load_fonts
from wizard.ui.widgets import source_label


@pytest.fixture(autouse=True)
def _no_window_is_left() -> Iterator[None]:
    """A window that outlives its test is frozen before the next one. It is then never collected, but still restyled."""
    yield
    if QApplication.instance() is None:
        return
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    loose = [widget for widget in QApplication.topLevelWidgets() if widget.parent() is None]
    left = [widget.windowTitle() for widget in loose if isinstance(widget, MainWindow)]
    for widget in loose:
        widget.deleteLater()
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    assert left == [], "whoever opens a window must delete it"


@pytest.fixture(autouse=True)
def _window_settings(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "settings"))
    yield
    i18n.set_language(ENGLISH)
    set_amount_currency(DEFAULTS_CURRENCY)
    # The shared worker process keeps the settings folder of the test that started it.
    (tmp_path / "settings" / "settings.json").unlink(missing_ok=True)


@pytest.fixture(autouse=True)
def _crashes_stay_visible(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep the traceback of a native crash in pytest's output. Starting the application would send it to a log."""
    monkeypatch.setattr(app, "enable_crash_log", lambda: None)


@pytest.fixture(autouse=True)
def opened_pages(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Record the URLs that would be opened, so that no test starts a browser."""
    pages: list[str] = []
    monkeypatch.setattr(source_label, "open_in_browser", pages.append)
    return pages


@pytest.fixture(scope="session", autouse=True)
def _one_process_beside() -> Iterator[None]:
    """Share one worker process among all windows: starting one takes longer than rendering most documents."""
    shared_process = process.WorkerProcess()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(process, "WorkerProcess", lambda: shared_process)
        yield


@pytest.fixture(scope="session")
def theme(qapp: QApplication) -> Theme:
    load_fonts(qapp)
    return Theme(qapp, ThemeMode.LIGHT)


@pytest.fixture
def open_window(qtbot: QtBot, theme: Theme) -> Iterator[Callable[..., Person]]:
    """Return a function that opens a window and returns a simulated user for it."""
    windows: list[MainWindow] = []

    def create_window(
        behind: Services | None = None, answers: Answers | None = None, *, at_offer: Project | None = None
    ) -> Person:
        window = MainWindow(behind or services(), theme, answers or Answers())
        windows.append(window)
        if at_offer is not None:  # This spares building the first page.
            window.session.open(at_offer, None)
            window.show_project(StepId.OFFER)
        window.show()
        window.activateWindow()
        qtbot.waitUntil(window.isActiveWindow)
        person = Person(qtbot, window)
        person.rest()
        return person

    yield create_window
    for window in windows:
        window.session.shut_down()
        window.files.shut_down()
        window.session.open(window.session.project, None)
        window.session.rejected_inputs.clear()
        window.session.shut_down()
        window.close()
        window.deleteLater()
    QApplication.sendPostedEvents(None, 0)
    QApplication.processEvents()


@pytest.fixture
def person(open_window: Callable[..., Person], tmp_path: Path) -> Iterator[Person]:
    """Return a simulated user on the offer page of the branch shop example, backed by the real services."""
    answers = Answers(directory=tmp_path / "out", saving=tmp_path / "project.rackwright.json")
    project = change_terms(read_project(EXAMPLE), vendor="Systemhaus Beispiel GmbH")
    user = open_window(replace(app.build_services(), today=lambda: DAY), answers, at_offer=project)
    user.wait()
    yield user
    user.session.shut_down()
