"""Enter a server's cost in the real window for each line of input, and print the seconds until Prices is up to date."""

import sys
from time import perf_counter, process_time

from PySide6.QtWidgets import QApplication

from tests.benchmarks.gui import wait_for_sizing
from tests.benchmarks.typist import inventory_project
from tests.support.ui.person import wait_for_pending_steps
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.offer.editing.grid import GridRow
from wizard.ui.shell.window import MainWindow
from wizard.ui.theme import Theme, ThemeMode


def open_prices(window):
    answers = {"budget.net": None, "offer.margin_percent": 20}
    window.session.open(with_answers(inventory_project(30, 30), answers), None)
    window.show()
    window.view.go_to_step(StepId.OFFER)
    wait_for_sizing(window)
    wait_for_pending_steps(window)
    page = window.view.stack.currentWidget()
    page.show_tab("prices")
    wait_for_pending_steps(window)
    tab = page.tabs["prices"]
    if not window.session.shows_costs:
        tab.costs_switch.click()
    wait_while(lambda: not tab.model.top_rows)
    return tab.model


def enter_cost(window, model, cost):
    row = next(number for number, row in enumerate(model.shown_rows()) if isinstance(row, GridRow) and row.parts)
    columns = [column.key for column in model.columns]

    def price():
        return model.index(row, columns.index("unit_net")).data()

    before = price()
    assert model.setData(model.index(row, columns.index("purchase_net")), str(cost))
    wait_while(lambda: price() == before)
    wait_for_sizing(window)
    wait_for_pending_steps(window)


def main():
    application = QApplication([])
    window = MainWindow(build_services(), Theme(application, ThemeMode.LIGHT))
    model = open_prices(window)
    for cost, _ in enumerate(sys.stdin, start=9_000):
        started = perf_counter()
        cpu_before = process_time()
        enter_cost(window, model, cost)
        print([perf_counter() - started, process_time() - cpu_before], flush=True)
    window.session.shut_down()
    window.files.shut_down()
    window.tools.shut_down()


if __name__ == "__main__":
    main()
