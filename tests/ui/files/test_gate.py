"""A command that comes in the same turn of the event loop as a click, new prices or a new day writes what is shown."""

import json
import random
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from functools import partial

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QProgressDialog, QPushButton

from tests.support.changing_prices import BUNDLED, renewed, with_own_prices
from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of, machines
from tests.support.documents.reading import pdf_text
from tests.support.ui.at_offer import open_documents
from tests.support.ui.fakes import Answers
from wizard import app
from wizard.flow.drafts.files import size_draft
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.results.change_pricing import Change
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.settings import update_settings
from wizard.self_assessment.choosing import price_choice
from wizard.ui.files.dialogs import Dialogs, UnsavedChoice
from wizard.ui.runtime.worker import MAX_SYNCHRONOUS_ROWS

pytestmark = pytest.mark.slow

GROWTH = "workload.growth_percent_per_year"


def priced_answers(answers, pricer):
    return pricer.price(Change.of_answers("answer", Text("Step"), answers))


class HurriedSeller:
    """Has a saved draft on Documents, and never waits."""

    def __init__(self, open_window, folder, vms=12):
        self.folder = folder
        self.day = DAY
        self.path = folder / "deal.rackwright"
        self.answers = Answers(directory=folder / "out", leaving=UnsavedChoice.SAVE)
        self.select(BUNDLED, "first")
        services = replace(app.build_services(), today=lambda: self.day)
        self.person = open_window(replace(services, size=self._size(services)), self.answers)
        self.window = self.person.window
        self.session = self.person.session
        self.notices = []
        self.session.notice.connect(self.notices.append)
        deal = deal_of(vms, customer__name="Imaginary Instruments Ltd", offer__vendor="Example Systems Ltd")
        write_project(deal.project, self.path)
        self.window.files.load_project(self.path)
        self.person.wait()
        self.session.documents.set_order(kinds=("json",))
        self.tab = open_documents(self.person)

    def _size(self, services):
        """Return a sizing in which the subscriptions cost more from the second day on."""
        tomorrow = replace(SIZER, catalogue=renewed(BUNDLED, 120))
        return lambda project, on, **options: (services.size if on == DAY else tomorrow.size)(project, on, **options)

    def select(self, catalogue, name):
        path = self.folder / f"{name}.json"
        write_catalogue(catalogue, path)
        update_settings(lambda settings: settings.model_copy(update={"catalogue": str(path)}))

    def click(self):
        self.session.choose(partial(priced_answers, {GROWTH: 30}))

    def new_prices(self):
        self.session.services.preferences.get("catalogue")  # waits for the window's own write of the settings
        self.select(with_own_prices(BUNDLED, lambda _: 102), "second")
        own_files = self.session.services.own_files
        self.window.workbench.own_files.checked.emit(own_files.take_up(own_files.look()))

    def new_day(self):
        self.day += timedelta(days=1)

    def settled_total(self):
        self.person.wait()
        self.session.gate.follow_date()
        self.person.wait()
        return self.session.offer_total()

    def exported_total(self):
        (path,) = (*self.folder.glob("*_offer.json"), *self.folder.glob("out/*_offer.json"))
        return Decimal(json.loads(path.read_bytes())["total_net"])


EVENTS = ("click", "new_prices", "new_day")


@pytest.mark.thinned
@pytest.mark.parametrize("event", EVENTS)
@pytest.mark.parametrize("command", ["save", "export", "print", "finalise"])
def test_a_file_has_what_the_window_shows_once_it_has_settled(open_window, tmp_path, command, event):
    seller = HurriedSeller(open_window, tmp_path, random.Random(f"{command} {event}").randint(10, 30))
    before = seller.session.offer_total()
    getattr(seller, event)()
    if command == "finalise":
        seller.tab.footer.main_button.click()
    else:
        seller.window.actions_[command].trigger()
    total = seller.settled_total()
    assert total != before
    if command == "save":
        shown = size_draft(seller.path, seller.session.services.sizer(), DAY)
        assert json.loads(seller.path.read_bytes())["shown"]["total_net"] == str(total)
        assert machines(shown.assessment.chosen.configuration) == machines(
            seller.session.assessment.chosen.configuration
        )
        assert not seller.session.dirty
    elif command == "print":
        assert f"{total:,.2f}" in pdf_text(seller.answers.folders[-1].read_bytes())
    elif command == "export" or event == "click":
        assert seller.exported_total() == total
    else:
        ((_, reasons),) = seller.answers.shown_faults
        assert reasons[0] == f"At today’s prices, the total is {total:,.2f} EUR instead of {before:,.2f} EUR."
        assert read_project(seller.path).revisions == ()
        open_documents(seller.person).footer.main_button.click()
        assert seller.settled_total() == read_project(seller.path).revisions[0].total_net == total


def test_a_waiting_click_is_unsaved_and_can_be_undone(open_window, tmp_path):
    seller = HurriedSeller(open_window, tmp_path)
    before = seller.session.offer_total()
    seller.click()
    assert seller.session.dirty
    seller.window.actions_["undo"].trigger()
    assert (seller.settled_total(), seller.session.dirty) == (before, False)
    seller.click()
    assert seller.window.close()
    assert (seller.answers.asked, read_project(seller.path).workload.growth_percent_per_year) == (1, 30)


def test_a_change_that_arrives_during_a_slow_save_stays_unsaved(open_window, tmp_path):
    seller = HurriedSeller(open_window, tmp_path)
    session = seller.session
    QTimer.singleShot(0, lambda: session.apply_change(with_answers(session.project, {GROWTH: 30}), Text("Step")))
    assert seller.window.files.save()
    seller.person.wait()
    assert (read_project(seller.path).workload.growth_percent_per_year, session.dirty) == (None, True)


def test_saving_waits_for_a_long_paste(open_window, tmp_path):
    seller = HurriedSeller(open_window, tmp_path)
    seller.person.go(StepId.WORKLOAD)
    rows = [f"vm{number}\t1\t2\t20" for number in range(MAX_SYNCHRONOUS_ROWS + 1)]
    seller.person.table("workload.groups").controller.paste("\n".join(["Name\tvCPU\tRAM GB\tDisk GB", *rows]))
    assert seller.session.dirty
    assert seller.window.files.save()
    assert sum(group.count for group in read_project(seller.path).workload.groups) == 12 + len(rows)


def test_the_report_has_a_tile_that_was_clicked_before_its_price(open_window, tmp_path):
    seller = HurriedSeller(open_window, tmp_path)
    seller.answers.directory = tmp_path
    before = seller.session.offer_total()
    seller.session.set_plain(plain=True)
    seller.person.wait()
    seller.session.choose(partial(price_choice, "backup-both"))
    seller.window.exports.export()
    total = seller.settled_total()
    assert total > before
    assert f"{round(total, -2):,.0f}" in pdf_text(next(tmp_path.glob("*.pdf")).read_bytes())


def test_a_click_that_cannot_be_applied_says_so(open_window, tmp_path):
    def refuse(_pricer):
        raise InputFault(Text("It is not possible with your other answers."))

    seller = HurriedSeller(open_window, tmp_path)
    seller.session.choose(refuse)
    seller.person.wait()
    assert seller.notices == ["Your choice was not applied: It is not possible with your other answers."]


@pytest.mark.parametrize("cancels", [False, True])
def test_a_long_wait_can_be_cancelled(open_window, cancels):
    window = open_window().window
    is_behind = [True]

    def end_waiting():
        if cancels:
            window.findChild(QProgressDialog).findChild(QPushButton).click()
        is_behind[0] = cancels

    QTimer.singleShot(0, end_waiting)
    assert Dialogs(window.session.services.preferences).wait_while(window, lambda: is_behind[0]) is not cancels
