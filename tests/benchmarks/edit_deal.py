"""Edit a deal in the real window, and print as JSON the CPU seconds until its price and until all prices are shown.

The peak memory is printed too, where the system reports it.
This script also runs with the code of the baseline, so it imports only what that has too.
"""

import json
import sys
from pathlib import Path
from statistics import median
from time import process_time

from PySide6.QtCore import QEventLoop, QTimer
from PySide6.QtWidgets import QApplication

from tests.support.ui.person import wait_for_pending_steps
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.projects import read_project
from wizard.ui.runtime.worker import Worker
from wizard.ui.shell.window import MainWindow
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode, load_fonts

_POLL_MS = 10
_PRICER_DELAY_MS = 250
"""Longer than the pause after which a page starts to price its choices."""


def run_events(milliseconds):
    """Run the event loop; unlike ``QTest.qWait``, this lets the workers have the interpreter."""
    loop = QEventLoop()
    QTimer.singleShot(milliseconds, loop.quit)
    loop.exec()


def wait_until_priced(window):
    """Return the CPU times at which the price is known, and at which nothing is calculated any more."""
    while window.session.busy:
        run_events(_POLL_MS)
    priced = process_time()
    run_events(_PRICER_DELAY_MS)
    while any(worker.busy for worker in window.session.findChildren(Worker)):
        run_events(_POLL_MS)
    return priced, process_time()


def peak_megabytes():
    """Return the peak resident memory of this process; 0 on other systems than Linux."""
    status = Path("/proc/self/status")
    if not status.exists():
        return 0
    kibibytes = status.read_text(encoding="utf-8").partition("VmHWM:")[2].split()[0]
    return int(kibibytes) * 1024 / 1e6


def main(path, edits):
    application = QApplication([])
    load_fonts(application)
    i18n.set_language(ENGLISH)
    window = MainWindow(build_services(), Theme(application, ThemeMode.LIGHT))
    window.show()
    wait_for_pending_steps(window)
    session = window.session
    session.open(read_project(path), None)
    window.show_project(StepId.AVAILABILITY)
    wait_for_pending_steps(window)
    wait_until_priced(window)
    first = []
    everything = []
    for growth in range(11, 11 + edits):  # a new growth rate, so that no cached result applies
        project = with_answers(session.project, {"workload.growth_percent_per_year": growth})
        started = process_time()
        session.apply_change(project, Text("Growth"))
        priced, finished = wait_until_priced(window)
        first.append(priced - started)
        everything.append(finished - started)
    assert session.assessment.chosen is not None
    seconds = {"the price": median(first), "all prices of Availability": median(everything)}
    print(json.dumps({"seconds": seconds, "MB": peak_megabytes()}))
    session.shut_down()
    window.files.shut_down()
    window.tools.shut_down()


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
