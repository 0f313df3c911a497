"""Edit a project of 2,000 VMs in the real window: one measured key for each line of input, answered in JSON.

This script also runs with the code of the baseline, so it imports only what that has too.
"""

from __future__ import annotations

import json
import random
import sys
from fractions import Fraction
from itertools import count
from time import perf_counter, process_time

from PySide6.QtCore import QEvent, QEventLoop, QObject, Qt, QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLineEdit, QWidget

from tests.benchmarks.gui import StallMonitor, wait_for_sizing
from tests.support.ui.person import wait_for_pending_steps
from wizard.app import build_services
from wizard.flow.steps import WIZARD_STEPS, StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH, Text
from wizard.ui.runtime.responsiveness import prioritise_gui
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode, load_fonts
from wizard.ui.widgets.fields.form import FormField

GUESTS = 2_000
_PAUSE_MS = 120
"""Pause between keys, as for a fast typist."""


def inventory_project(groups: int = GUESTS, guests: int = GUESTS) -> Project:
    """Return a project of many guests as from an inventory, each with its own name and disk size."""
    rng = random.Random(4)
    rows = [
        {
            "name": f"vm{number:04}",
            "count": max(guests // groups, 1),
            "vcpus": rng.choice([1, 2, 2, 4, 4, 8]),
            "memory": f"{rng.choice([2, 4, 8, 8, 16, 32])} GiB",
            "disk": f"{rng.randint(20, 400)} GiB",
        }
        for number in range(groups)
    ]
    return Project.model_validate(
        {
            "format": "rackwright-project/1",
            "title": "2,000 guests",
            "workload": {"groups": rows, "growth_percent_per_year": 10, "years": 3},
            "availability": {"node_failures": 1},
            "backup": {"wanted": True},
            "budget": {"net": "2500000"},
        }
    )


class Typist(QObject):
    """Presses keys in a running event loop and measures the time until the final figures are painted.

    Every measured key produces a project that has not been sized before.
    """

    def __init__(self, window: MainWindow, target: QWidget, start: str) -> None:
        super().__init__()
        self.window = window
        self.target = target
        self.start = start
        self.milliseconds: list[float] = []
        self.work: list[float] = []
        """CPU time of all threads per key [ms]."""
        self.other_figures: dict[str, float] = {}
        self.numbers = (number for number in count(11) if number % 10)
        self.key = Qt.Key.Key_0
        self._pressed = self._worked = 0.0
        self._assessed = self._armed = False
        self._loop = QEventLoop()
        self._guard = QTimer(self, singleShot=True, interval=60_000)
        self._guard.timeout.connect(self._loop.quit)
        window.session.assessed.connect(self._on_assessed)
        self.price = window.view.panel.price
        self.price.installEventFilter(self)

    def press(self) -> None:
        """Type all but the last key, then press it and run the event loop until the result is displayed."""
        self.prepare(next(self.numbers))
        wait_for_sizing(self.window)
        self._assessed = False
        QTimer.singleShot(_PAUSE_MS, self._press)
        self._guard.start()
        self._loop.exec()
        self._guard.stop()

    def prepare(self, number: int) -> None:
        assert isinstance(self.target, QLineEdit)
        self.target.selectAll()
        *first, last = f"{self.start}.{number}"
        self.write("".join(first))
        self.key = Qt.Key(ord(last))

    def write(self, text: str) -> None:
        """Type one character at a time, processing events in between as with real typing."""
        for letter in text:
            QTest.keyClicks(self.target, letter)
            QApplication.processEvents()

    def _press(self) -> None:
        self._armed = True
        self._pressed = perf_counter()
        self._worked = process_time()
        QTest.keyClick(self.target, self.key)

    def _on_assessed(self) -> None:
        session = self.window.session
        if not self._armed or session.assessed_project is not session.project:
            return
        if self.window.view.stack.currentWidget().scheduler.busy:
            # A page stays dimmed until its last refresh step.
            QTimer.singleShot(0, self._on_assessed)
            return
        self._assessed = True
        self.price.update()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Paint and self._assessed:
            self._assessed = self._armed = False
            # The rest of the panel is painted in the same pass as the price.
            QTimer.singleShot(0, self._on_drawn)
        return False

    def _on_drawn(self) -> None:
        self.milliseconds.append((perf_counter() - self._pressed) * 1000)
        self.work.append((process_time() - self._worked) * 1000)
        self._loop.quit()


class CellTypist(Typist):
    """Types memory into one row of the table after another; the measured key is Enter."""

    def __init__(self, window: MainWindow) -> None:
        self.table = window.view.stack.currentWidget().table.view  # type: ignore[attr-defined]
        self.column = [column.key for column in self.table.model().columns].index("memory")
        super().__init__(window, self.table, "")
        self.key = Qt.Key.Key_Return

    def prepare(self, number: int) -> None:
        self.table.setFocus()
        self.table.setCurrentIndex(self.table.model().index(number, self.column))
        QTest.keyClick(self.table, Qt.Key.Key_F2)
        editor = next(line for line in self.table.findChildren(QLineEdit) if line.property("cell"))
        editor.selectAll()
        self.target = editor
        self.write(f"{number} GiB")


class PlusClicker(Typist):
    """Clicks plus on the number of nodes of the configurator."""

    def __init__(self, window: MainWindow) -> None:
        self.page = window.view.stack.currentWidget()
        super().__init__(window, self.page.hardware.fields["nodes_per_site"].plus_button, "")
        self.price = self.page.price.value
        self.price.installEventFilter(self)

    def prepare(self, number: int) -> None:
        """Return to the search with a growth that has not been sized before, and time a full assessment of another."""
        session = self.window.session
        growth = "workload.growth_percent_per_year"
        changes = {"configuration": None, "preferences.nodes_per_site": None, "budget.net": None}
        project = with_answers(session.project, {**changes, growth: 3 + Fraction(number, 100)})
        for pricer in self.window.findChildren(BackgroundPricer):
            pricer.discard()
        started = perf_counter()
        session.services.size(with_answers(project, {growth: 2 + Fraction(number, 100)}), session.services.today())
        self.other_figures = {"full assessment": (perf_counter() - started) * 1000}
        session.apply_change(project, Text("Nodes"))

    def _press(self) -> None:
        self._armed = True
        self._pressed = perf_counter()
        self._worked = process_time()
        QTest.mouseClick(self.target, Qt.MouseButton.LeftButton)


def create_typist(window: MainWindow, step: StepId, path: str, start: str) -> Typist:
    window.view.go_to([spec.id for spec in WIZARD_STEPS].index(step))
    wait_for_pending_steps(window)
    if path == "workload.groups":
        return CellTypist(window)
    if path == "preferences.nodes_per_site":
        wait_for_sizing(window)
        wait_for_pending_steps(window)
        return PlusClicker(window)
    line = window.findChild(FormField, path).findChild(QLineEdit)
    line.setFocus()
    return Typist(window, line, start)


def main(guests: str, step: str, path: str, start: str) -> None:
    application = QApplication([])
    load_fonts(application)
    i18n.set_language(ENGLISH)
    prioritise_gui()
    window = MainWindow(build_services(), Theme(application, ThemeMode.LIGHT))
    window.session.open(inventory_project(int(guests), int(guests)), None)
    window.show()
    typist = create_typist(window, StepId(step), path, start)
    for _ in sys.stdin:
        monitor = StallMonitor()
        typist.press()
        monitor.stop()
        figures = {"time": typist.milliseconds.pop(), "CPU": typist.work.pop(), "longest stall": max(monitor.gaps)}
        print(json.dumps(figures | typist.other_figures), flush=True)
    window.session.shut_down()
    window.files.shut_down()
    window.tools.shut_down()


if __name__ == "__main__":
    main(*sys.argv[1:])
