"""Answer rows of a long tender by key, and print the median CPU seconds of the window's thread until it is drawn.

This script also runs with the code of the baseline, so it imports only what that has too.
"""

import sys
from pathlib import Path
from statistics import median
from time import thread_time

from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QTableView

from tests.support.deals import deal_of
from tests.support.ui.person import wait_for_pending_steps
from tests.support.ui.screenshots import dispose_window
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.ui.shell.window import MainWindow
from wizard.ui.theme import Theme, ThemeMode


def main(path, keys):
    app = QApplication([])
    window = MainWindow(build_services(), Theme(app, ThemeMode.LIGHT))
    window.show()
    window.session.open(deal_of(30).project, None)
    wait_for_pending_steps(window)
    window.tools.open_requirement_list(path)
    tool = window.tools.current
    wait_while(lambda: tool.busy or tool.bundle is None, 120_000)
    seconds = []
    for _ in range(keys):
        started = thread_time()
        QTest.keyClick(tool.findChild(QTableView, "requirements"), "y")
        wait_for_pending_steps(window)
        app.processEvents()
        seconds.append(thread_time() - started)
    assert len(window.session.project.tender) == keys
    print(median(seconds), flush=True)
    tool.reject()
    window.tools.shut_down()
    dispose_window(window)


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
