"""Exceptions in Qt's paint and layout handlers never terminate the application."""

from __future__ import annotations

import ast
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtGui import QPainter, QPaintEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

import wizard.ui
from tests.support.documents import sample
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.ui.pages.budget import BudgetPage
from wizard.ui.runtime.exception_guard import guard_exceptions

OpenWindow = Callable[..., Person]
_QT_HANDLERS = ("showEvent", "hideEvent", "paintEvent", "resizeEvent")


@pytest.mark.slow
def test_every_paint_and_layout_handler_is_guarded() -> None:
    folder = Path(wizard.ui.__file__).parent
    unguarded = []
    handler_count = 0
    for path in folder.rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.FunctionDef) and node.name in _QT_HANDLERS:
                handler_count += 1
                names = [decorator.id for decorator in node.decorator_list if isinstance(decorator, ast.Name)]
                if "guard_exceptions" not in names:
                    unguarded.append(f"{path.name}: {node.name}")
    assert handler_count > 10
    assert unguarded == []


class RaisingWidget(QWidget):
    """A widget whose event handlers raise exceptions."""

    @guard_exceptions
    def showEvent(self, event: QShowEvent) -> None:
        raise ValueError("while it is shown")

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        raise ValueError("while it is resized")

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.drawLine(0, 0, 9, 9)
        raise ValueError("while it is painted")


def test_exception_is_reported_once_and_the_widget_survives(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    reported: list[str] = []
    monkeypatch.setattr(sys, "excepthook", lambda kind, error, trace: reported.append(str(error)))
    widget = RaisingWidget()
    qtbot.addWidget(widget)
    widget.show()
    for width in (200, 300, 400):
        widget.resize(width, 100)
        widget.repaint()
        QApplication.processEvents()
    qtbot.waitUntil(lambda: len(reported) == 3)
    assert set(reported) == {"while it is shown", "while it is resized", "while it is painted"}
    assert not widget.grab().isNull()


@pytest.mark.slow
def test_page_refresh_error_is_reported_and_the_window_survives(
    open_window: OpenWindow, monkeypatch: pytest.MonkeyPatch
) -> None:
    reported: list[str] = []
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()

    def failing_refresh(self: Any) -> None:
        raise RuntimeError("no figures")

    with monkeypatch.context() as patch:
        patch.setattr(sys, "excepthook", lambda kind, error, trace: reported.append(str(error)))
        person.fill("customer.name", "Other Ltd")
        patch.setattr(BudgetPage, "refresh_in_steps", failing_refresh)
        person.window.view.go_to(list(StepId).index(StepId.BUDGET))
        QApplication.processEvents()
        person.qtbot.waitUntil(lambda: "no figures" in reported)
    person.go(StepId.OFFER)
    assert person.line("customer.name").text() == "Other Ltd"
