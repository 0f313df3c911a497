"""Offscreen windows, and the checkout that the sizing benchmarks compare with."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication

from tests.benchmarks.action_timer import ActionTimer
from tests.benchmarks.checkouts import BASELINE_COMMIT, ROOT
from tests.benchmarks.typist import inventory_project
from wizard.app import build_services
from wizard.model.values.text import ENGLISH
from wizard.ui.runtime.responsiveness import prioritise_gui
from wizard.ui.shell.window import MainWindow
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode, load_fonts

os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
os.environ.setdefault("QT_SCALE_FACTOR", "1")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--against", type=Path, metavar="CHECKOUT", help="the baseline of the sizing benchmarks")
    parser.addoption("--tiny", action="store_true", help="run each benchmark once on a tiny input")


@pytest.fixture(scope="session")
def baseline(pytestconfig: pytest.Config, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the checkout named with ``--against``, or else a copy of the baseline commit."""
    if (checkout := pytestconfig.getoption("against", None)) is not None:
        # Python would otherwise import the installed package, and compare it with itself.
        if not (checkout / "wizard" / "__init__.py").is_file():
            pytest.fail(f"{checkout} is not a checkout of Rackwright", pytrace=False)
        return checkout.resolve()
    archive = subprocess.run(["git", "archive", BASELINE_COMMIT], cwd=ROOT, capture_output=True, check=False)
    if archive.returncode:
        pytest.skip(f"needs the git history with {BASELINE_COMMIT}")
    checkout = tmp_path_factory.mktemp(BASELINE_COMMIT, numbered=False)
    subprocess.run(["tar", "-x"], cwd=checkout, input=archive.stdout, check=True)
    return checkout


@pytest.fixture
def hand(qapp: QApplication, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[ActionTimer]:
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "settings"))
    load_fonts(qapp)
    i18n.set_language(ENGLISH)
    restore = prioritise_gui()
    window = MainWindow(build_services(), Theme(qapp, ThemeMode.LIGHT))
    window.show()
    yield ActionTimer(window, {})
    window.session.open(inventory_project(10), None)
    window.session.shut_down()
    window.files.shut_down()
    window.close()
    window.deleteLater()
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    QApplication.processEvents()
    restore()
