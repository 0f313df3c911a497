"""A long sizing shows its progress and can be cancelled."""

import io
from dataclasses import replace
from time import sleep

import openpyxl
import pytest

from tests.support.engine.site_designs import DAY, size
from tests.support.engine.sites import shops, unequal_sites
from tests.support.ui.fakes import Answers
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.checkpoint import checkpoint
from wizard.documents.workbook.cell_index import MAX_CALCULATED_SITES
from wizard.documents.workbook.document import workbook
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answer
from wizard.model.values.progress import report_progress, track_progress
from wizard.model.values.text import ENGLISH, Text
from wizard.ui.state import sizing as sizing_module

pytestmark = pytest.mark.slow


def test_the_sites_of_a_fleet_report_progress():
    reported = []
    with track_progress(reported.append):
        size(unequal_sites(4, seed=31))
    assert reported == [25, 50, 75]


def test_cancelling_leaves_no_result_until_the_next_change(open_window, monkeypatch):
    monkeypatch.setattr(sizing_module, "_PROGRESS_DELAY_SECONDS", 0)

    def size_until_cancelled(project, on, **options):
        while project.title == "Long":
            report_progress(0.4)
            checkpoint()
            sleep(0.01)
        return size(project)

    person = open_window(replace(build_services(), size=size_until_cancelled), Answers())
    session = person.session
    bar = person.window.busy_bar
    session.open(with_answer(shops({}), "title", "Long"), None)
    wait_while(lambda: not bar.isVisible())
    assert bar.progress.value() == 40
    bar.cancel_button.click()
    wait_while(lambda: session.busy)
    assert (session.assessment, bar.isVisible()) == (None, False)
    assert "cancelled" in session.sizing.error_text()
    session.apply_change(with_answer(session.project, "title", "Short"), Text("Title"))
    wait_while(lambda: session.busy)
    assert session.assessment is not None


def test_the_workbook_of_a_large_fleet_says_which_calculations_it_omits():
    project = shops({}, MAX_CALCULATED_SITES)
    content = workbook(make_offer(project, size(project), on=DAY), ENGLISH, edition="complete")
    book = openpyxl.load_workbook(io.BytesIO(content))
    assert book["Calculations"]["A2"].value.startswith("Sites after the first 30")
    numbers = {name.split("_")[1] for name in book.defined_names if name.startswith("Calc_")}
    assert {"30", "31"} & numbers == {"30"}
