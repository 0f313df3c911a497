"""Walk through a deal in the real window, and print as JSON the CPU seconds from Next until all prices are shown.

This script also runs with the code of the baseline, so it imports only what that has too.
"""

import json
import sys
from pathlib import Path
from time import process_time

from PySide6.QtWidgets import QApplication

from tests.benchmarks.edit_deal import peak_megabytes, run_events
from tests.support.ui.person import has_pending_steps
from wizard.app import _StartupServices
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.projects import read_project
from wizard.ui.runtime.responsiveness import prioritise_gui
from wizard.ui.runtime.worker import Worker
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode, load_fonts

STEPS = (StepId.EXISTING, StepId.SITES, StepId.AVAILABILITY, StepId.BUDGET, StepId.DESIGN)
_POLL_MS = 20
_REST_MS = 650
"""Longer than the pause after which the next step is priced."""


def wait_for_prices(window):
    while True:
        pricers = window.findChildren(BackgroundPricer)
        if not (window.session.busy or has_pending_steps(window) or any(pricer.busy for pricer in pricers)):
            return
        run_events(_POLL_MS)
        while any(pricer.busy for pricer in pricers):
            run_events(_POLL_MS)


def rest(window):
    """Wait until nothing has been calculated or built for a while."""
    workers = [*window.session.findChildren(Worker), *filter(None, [getattr(window.view, "look_ahead", None)])]
    run_events(_REST_MS)
    while any(worker.busy for worker in workers) or has_pending_steps(window):
        run_events(5 * _POLL_MS)


def edit(window, growth):
    """Enter a new growth rate, so that no cached result applies, and return the time until its price."""
    started = process_time()
    session = window.session
    session.apply_change(with_answers(session.project, {"workload.growth_percent_per_year": growth}), Text("Growth"))
    while session.busy:
        run_events(_POLL_MS)
    return process_time() - started


def show(window, step):
    started = process_time()
    window.view.go_to_step(step)
    wait_for_prices(window)
    return process_time() - started


def walk(window, growth, steps):
    show(window, StepId.WORKLOAD)
    edit(window, growth)
    seconds = []
    for step in steps:
        rest(window)
        seconds.append(show(window, step))
    return seconds


def main(path, count):
    application = QApplication([])
    prioritise_gui()
    load_fonts(application)
    i18n.set_language(ENGLISH)
    window = MainWindow(_StartupServices(), Theme(application, ThemeMode.LIGHT))
    window.show()
    window.session.open(read_project(path), None)
    first = walk(window, 11, STEPS[:count])
    later = walk(window, 12, STEPS[:count])
    seconds = {"first visits": sum(first), "later visits": sum(later)}
    show(window, StepId.WORKLOAD)
    edit(window, 13)
    seconds["Current setup without a rest"] = show(window, StepId.EXISTING)
    edit(window, 14)
    show(window, StepId.SITES)
    edits = []
    for growth in range(15, 15 + count):
        run_events(_REST_MS)
        edits.append(edit(window, growth))
        wait_for_prices(window)
    seconds["an edit after a pause"] = min(edits)
    print(json.dumps({"seconds": seconds, "MB": peak_megabytes()}))
    window.workbench.shut_down()


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
