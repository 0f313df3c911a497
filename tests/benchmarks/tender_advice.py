"""Open a buyer's list and answer a row. Print as JSON the CPU seconds until the proposal, and the peak memory.

This script also runs with the code of the baseline, so it imports only what that has too.
"""

import json
import resource
import sys
from pathlib import Path
from time import process_time

from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from tests.support.ui.person import wait_for_pending_steps
from tests.support.ui.screenshots import dispose_window
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.persistence.projects import read_project
from wizard.ui.shell.window import MainWindow
from wizard.ui.tender import tool as tender_tool
from wizard.ui.theme import Theme, ThemeMode

TIMEOUT_MS = 120_000


def names_no_hardware(answer):
    return answer.status is None and not (answer.is_understood or answer.hinted or answer.lacking)


def main(project_path, list_path):
    # The documents follow after a pause. Their time would count for whichever proposal comes later.
    tender_tool._DEBOUNCE_MS = TIMEOUT_MS
    app = QApplication([])
    window = MainWindow(build_services(), Theme(app, ThemeMode.LIGHT))
    window.show()
    window.session.open(read_project(project_path), None)
    wait_for_pending_steps(window)
    assert wait_while(lambda: window.session.busy)
    seconds = {}
    started = process_time()
    window.tools.open_requirement_list(list_path)
    tool = window.tools.current
    assert wait_while(lambda: not tool.is_ready or tool.advisor.advice.proposal is None, TIMEOUT_MS)
    seconds["Proposal for a new list"] = process_time() - started
    tool.answers.table.select_where(names_no_hardware)
    assert wait_while(lambda: tool.busy, TIMEOUT_MS)
    advice = tool.advisor.advice
    started = process_time()
    QTest.keyClick(tool.answers.table, "y")
    assert wait_while(lambda: tool.advisor.advice is advice or tool.advisor.advice.proposal is None, TIMEOUT_MS)
    seconds["Proposal after an answer"] = process_time() - started
    assert tool.advisor.advice.proposal.total_net == advice.proposal.total_net
    print(json.dumps({"seconds": seconds, "MiB": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024}))
    tool.reject()
    window.tools.shut_down()
    dispose_window(window)


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
