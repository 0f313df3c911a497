"""Desktop application start-up: the window, saved settings and the handler for uncaught exceptions."""

from __future__ import annotations

import gc
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QDialog
from pytestqt.qtbot import QtBot

from tests.support.documents import sample
from wizard import app
from wizard.persistence.log import log_path
from wizard.persistence.projects import write_project
from wizard.persistence.settings import read_settings
from wizard.ui.help.bug_report import BugReportDialog
from wizard.ui.shell.window import MainWindow

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _delete_the_applications_window(qapp: QApplication) -> Iterator[None]:
    """The application leaves its window to the end of the process."""
    yield
    for widget in QApplication.topLevelWidgets():
        if isinstance(widget, MainWindow):
            widget.deleteLater()


def _visible_windows() -> list[MainWindow]:
    return [
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, MainWindow) and widget.isVisible()
    ]


def test_the_app_opens_a_project_and_adds_it_to_recent_files(
    qapp: QApplication, qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "one.json"
    write_project(sample.project(), path)
    observed: list[str] = []

    def poll_window() -> None:
        if not _visible_windows():
            QTimer.singleShot(50, poll_window)
            return
        (window,) = _visible_windows()
        if window.session.project.title and not window.session.busy:
            observed.extend([window.session.project.title, window.view.panel.topology.text()])
            window.session.set_language("de")
            # Closing the last window quits the application. A second quit would arrive later and end every subsequent
            # event loop.
            window.close()
        else:
            QTimer.singleShot(50, poll_window)

    monkeypatch.setattr(sys, "excepthook", sys.excepthook)
    QTimer.singleShot(50, poll_window)
    tuning = gc.get_threshold(), sys.getswitchinterval()
    assert app.main(str(path)) == 0
    assert (gc.get_threshold(), sys.getswitchinterval()) == tuning
    assert observed[0] == "VMware replacement 2027"
    assert observed[1]
    assert read_settings().recent == (str(path),)
    assert read_settings().language == "de"


def test_a_bug_ends_in_a_report_not_in_a_traceback(
    qapp: QApplication, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    reports: list[str] = []

    def raise_when_shown() -> None:
        if not _visible_windows():
            QTimer.singleShot(50, raise_when_shown)
            return
        try:
            raise RuntimeError("a bug of the window")
        except RuntimeError as error:
            QTimer.singleShot(50, read_report)
            sys.excepthook(RuntimeError, error, error.__traceback__)
        for window in _visible_windows():
            window.close()

    def read_report() -> None:
        dialog = QApplication.activeModalWidget()
        assert isinstance(dialog, BugReportDialog)
        reports.append(dialog.report_view.toPlainText())
        QDialog.reject(dialog)

    monkeypatch.setattr(sys, "excepthook", sys.excepthook)
    QTimer.singleShot(50, raise_when_shown)
    assert app.main() == 0
    assert "RuntimeError" in reports[0]
    assert "a bug of the window" not in reports[0].replace('raise RuntimeError("a bug of the window")', "")
    assert reports[0] in log_path().read_text(encoding="utf-8")
    assert "Qt 6" in reports[0]
