"""Save a draft in the real window, and print as JSON the CPU seconds of opening it, also after a change of prices.

The peak memory is that after a number of undo steps. This script also runs with the code of the baseline.
"""

import json
import sys
from decimal import Decimal
from pathlib import Path
from random import Random
from time import process_time

from edit_deal import peak_megabytes, run_events
from PySide6.QtWidgets import QApplication

from tests.support.ui.fakes import Answers
from tests.support.ui.person import wait_for_pending_steps
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.values.money import to_cents
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.projects import read_project
from wizard.persistence.settings import update_settings
from wizard.ui.shell.window import MainWindow
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode, load_fonts

_POLL_MS = 5


def wait(window):
    while window.session.busy or window.files.busy:
        run_events(_POLL_MS)
    wait_for_pending_steps(window)


def main(action, path, steps):
    application = QApplication([])
    load_fonts(application)
    i18n.set_language(ENGLISH)
    saved = path.with_name(f"{Path.cwd().name}.rackwright")
    window = MainWindow(build_services(), Theme(application, ThemeMode.LIGHT), Answers(saving=saved))
    window.show()
    session = window.session
    window.show_project(StepId.WORKLOAD)
    wait(window)
    started = process_time()
    if action == "save":
        session.open(read_project(path), None)
    else:
        window.files.load_project(saved)
    wait(window)
    seconds = process_time() - started
    if action == "save":
        window.files.save_as()
    elif action == "change prices":
        change_prices(session.services.sizer().catalogue, path.with_name("catalogue.json"))
    for step in range(steps):
        session.apply_change(with_answers(session.project, {"title": f"Step {step}"}), Text("Title"))
        wait(window)
    print(json.dumps({"seconds": seconds, "MB": peak_megabytes()}))
    session.shut_down()
    window.files.shut_down()
    window.tools.shut_down()


def change_prices(catalogue, path):
    dice = Random(1)

    def moved(price):
        return price.model_copy(update={"net": to_cents(price.net * Decimal(dice.randint(85, 115)) / 100)})

    write_catalogue(catalogue.with_each_price(moved), path)
    update_settings(lambda settings: settings.model_copy(update={"catalogue": str(path)}))


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]), int(sys.argv[3]))
