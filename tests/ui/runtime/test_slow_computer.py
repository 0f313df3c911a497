"""Prices and previews arrive even if every timer fires before its page is built."""

import time

import pytest
from PySide6.QtWidgets import QLabel

from tests.support.deals import deal_of
from tests.support.ui.at_offer import open_documents
from tests.support.ui.waiting import wait_while
from wizard.flow.steps import StepId
from wizard.ui.runtime.scheduler import StepScheduler
from wizard.ui.runtime.worker import Worker
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.widgets.graphics.preview import PdfPreview

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _delayed_event_loop(monkeypatch):
    """Make each step of building a page take longer than the timers wait."""
    run_next_step = StepScheduler._run_next_step

    def run_slowly(scheduler):
        run_next_step(scheduler)
        time.sleep(0.005)

    monkeypatch.setattr(StepScheduler, "_run_next_step", run_slowly)
    monkeypatch.setattr("wizard.ui.state.pricer._DELAY_MS", 1)
    monkeypatch.setattr("wizard.ui.widgets.graphics.preview._DEBOUNCE_MS", 1)


def settle(person):
    person.wait()
    kinds = (BackgroundPricer, PdfPreview, Worker, StepScheduler)
    assert wait_while(lambda: any(child.busy for kind in kinds for child in person.window.findChildren(kind)))
    assert person.answers.reports == []


def test_the_customers_choices_arrive(person):
    person.session.open(deal_of(4).project, None)
    settle(person)
    person.session.set_plain(plain=True)
    settle(person)
    person.go(StepId.DESIGN)
    settle(person)
    assert not person.window.view.pages[StepId.DESIGN].shown.pending


@pytest.mark.parametrize("step", [StepId.EXISTING, StepId.SITES, StepId.AVAILABILITY, StepId.BUDGET, StepId.DESIGN])
def test_a_steps_prices_arrive_also_after_a_rebuild(person, step):
    person.session.open(deal_of(4, budget__net=30_000).project, None)
    person.wait()
    person.go(step)
    settle(person)
    first_visit = person.words()
    person.session.catalogue_saved.emit("")
    settle(person)
    rebuilt = person.words()
    # On a page that is already built, no timer can come too early.
    person.session.request_sizing()
    settle(person)
    assert first_visit == rebuilt == person.words()


@pytest.mark.parametrize(("signal", "values"), [("catalogue_saved", [""]), ("language_changed", [])])
def test_the_preview_arrives_after_a_rebuild(person, signal, values):
    open_documents(person)
    getattr(person.session, signal).emit(*values)
    settle(person)
    assert any(page.isVisible() for page in person.window.findChildren(QLabel, "preview-page"))
