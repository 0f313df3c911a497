"""Measure how long single actions block the real window."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from PySide6.QtCore import QEventLoop, QTimer
from PySide6.QtWidgets import QApplication

from tests.benchmarks.gui import StallMonitor, wait_for_sizing
from tests.benchmarks.scale import scaled
from tests.support.ui.person import has_pending_steps
from wizard.flow.steps import StepId
from wizard.ui.pages.page import Page
from wizard.ui.runtime.responsiveness import mark_gui_busy
from wizard.ui.shell.window import MainWindow
from wizard.ui.widgets.graphics.preview import PdfPreview
from wizard.ui.widgets.tables.table import RowsTable

_OBSERVE_MS = scaled(250, 1)


@dataclass
class ActionTimer:
    """Performs one action at a time and records how long each blocks the GUI thread."""

    window: MainWindow
    held: dict[str, list[tuple[float, float]]]

    def do(self, name: str, action: Callable[[], Any]) -> None:
        """Run an action in the event loop and measure stalls until all resulting work is done."""
        self.rest()
        monitor = StallMonitor()
        loop = QEventLoop()

        def act() -> None:
            # Two timers that start together may fire in either order, so the observation starts here.
            QTimer.singleShot(_OBSERVE_MS, loop.quit)
            mark_gui_busy()  # as a real click or key press would
            action()

        QTimer.singleShot(20, act)
        loop.exec()
        self.rest()
        monitor.stop()
        self.held.setdefault(name, []).append((max(monitor.gaps), max(monitor.work)))

    def rest(self) -> None:
        """Wait until all loading, sizing and saving has finished."""
        window = self.window
        # A change of language replaces the previews, so they are looked up on every turn.
        while (
            any(worker.busy for worker in (window.session, window.files, *window.findChildren(PdfPreview)))
            or has_pending_steps(window)
            or (window.tools.current is not None and window.tools.current.busy)
        ):
            QApplication.processEvents(QEventLoop.ProcessEventsFlag.AllEvents, 20)
        wait_for_sizing(window)

    def page_at[PageT: Page](self, step: StepId, kind: type[PageT]) -> PageT:
        """Go to a step and return its page."""
        self.window.view.go_to_step(step)
        self.rest()
        page = self.window.view.stack.currentWidget()
        assert isinstance(page, kind)
        return page

    @property
    def table(self) -> RowsTable:
        page = self.window.view.stack.currentWidget()
        return page.table  # type: ignore[attr-defined,no-any-return]

    def print(self) -> None:
        print(f"\n{'action':<44}{'held [ms]':>10}{'of that own work':>18}")
        for name, pairs in self.held.items():
            wall_ms, cpu_ms = min(pairs)
            print(f"{name:<44}{wall_ms:>10.1f}{cpu_ms:>18.1f}{'  more than 50' if wall_ms > 50 else ''}")
