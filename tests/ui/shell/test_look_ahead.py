"""After a rest, the next step finds its sizings done. Idle work gives way to any other, and it ends."""

import threading
import traceback
from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of, own_price_sizer
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.checkpoint import checkpoint
from wizard.choices.remembered_sizings import RememberedSizings
from wizard.flow.steps import WIZARD_STEPS, StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import Text
from wizard.ui.runtime.worker import IdleWorker, Worker


@pytest.fixture
def sizings():
    return []


@pytest.fixture
def open_deal(open_window, sizings):
    def open_(project, size=None):
        services = build_services()
        size = size or services.size

        def counted(project, on, **options):
            is_idle = any(frame.name == "_run_all" for frame in traceback.extract_stack())
            sizings.append("idle" if is_idle else "asked")
            return size(project, on, **options)

        person = open_window(replace(services, size=counted, today=lambda: DAY, looks_ahead=True))
        person.window.resize(1366, 768)
        person.session.open(project, None)
        return person

    return open_


def rest(person):
    person.wait()
    assert wait_while(lambda: person.window.view.look_ahead.busy)
    person.wait()


def count_sizings_of(person, step, sizings):
    sizings.clear()
    person.go(step)
    person.wait()
    return sizings.count("asked")


@pytest.mark.slow
@pytest.mark.parametrize("features", [(), ("vmware",)], ids=["typed", "with servers"])
def test_after_a_rest_the_next_step_needs_no_sizing(open_deal, sizings, features):
    person = open_deal(deal_of(12, *features).project)
    person.go(StepId.WORKLOAD)
    counts = {}
    for step in WIZARD_STEPS[1:]:
        rest(person)
        counts[step.id] = count_sizings_of(person, step.id, sizings)
    assert counts == dict.fromkeys(counts, 0)


@pytest.mark.slow
def test_only_the_neighbours_are_priced_and_the_previous_one_only_after_an_edit(open_deal, sizings):
    person = open_deal(deal_of(12).project)
    for step in (StepId.SITES, StepId.AVAILABILITY):
        person.go(step)
    person.session.apply_change(with_answers(person.session.project, {"workload.years": 4}), Text("Years"))
    rest(person)
    assert count_sizings_of(person, StepId.SITES, sizings) == 0
    assert count_sizings_of(person, StepId.BUDGET, sizings) == 0
    assert count_sizings_of(person, StepId.DESIGN, sizings) > 0


@pytest.mark.slow
def test_other_prices_replace_the_remembered_sizings(open_deal):
    sizers = [own_price_sizer(1)]
    person = open_deal(deal_of(12).project, lambda *args, **options: sizers[-1].size(*args, **options))
    person.go(StepId.SITES)
    rest(person)
    before = person.session.sizing.change_pricer().completed().assessment.offer_total_net
    sizers.append(own_price_sizer(2))
    person.session.request_sizing()
    person.wait()
    after = person.session.sizing.change_pricer().completed().assessment.offer_total_net
    assert before != after == sizers[-1].size(person.session.project, DAY).offer_total_net


def test_a_sizing_is_repeated_only_for_equal_arguments():
    calls = []
    size = RememberedSizings(lambda *arguments, **options: calls.append(arguments) or len(calls))
    asked = [("one", DAY, {}), ("two", DAY, {}), ("one", DAY.replace(year=2030), {})]
    asked += (
        ("one", DAY, {name: value})
        for name, value in (("depth", "design"), ("fit_budget", True), ("adding", 1), ("admitted", ("a",)))
    )
    for _ in range(2):
        assert [size(project, on, **options) for project, on, options in asked] == list(range(1, 8))


def test_idle_work_stops_while_another_worker_has_a_task(qapp):
    is_idle_running = threading.Event()
    has_stopped = threading.Event()
    results = []

    def idle_task():
        is_idle_running.set()
        try:
            while not has_stopped.wait(0.001):
                checkpoint()
        finally:
            has_stopped.set()

    idle = IdleWorker(())
    other = Worker(())
    idle.result_ready.connect(results.append)
    idle.submit(idle_task)
    assert is_idle_running.wait(60)
    other.submit(lambda: has_stopped.wait(60) or has_stopped.set())
    assert wait_while(lambda: idle.busy or other.busy, 120_000)
    assert [result.stopped for result in results] == [True]
