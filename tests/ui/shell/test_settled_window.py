"""The window shows the price first. At rest, every figure is that of a full sizing."""

import json
import random
import subprocess
import sys
from dataclasses import replace
from functools import partial
from threading import Event

import pytest

from tests.support.days import DAY
from tests.support.features import HOST, project_with
from tests.support.property_runs import example_count
from tests.support.ui.waiting import has_background_work, wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.model.results.change_pricing import Change
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.projects import write_project
from wizard.ui.shell import look_ahead

pytestmark = pytest.mark.slow

CHECKING = "Checking whether the existing servers are sufficient"
STEPS = (StepId.WORKLOAD, StepId.EXISTING, StepId.AVAILABILITY, StepId.BUDGET, StepId.DESIGN, StepId.OFFER)


def project_with_old_hosts():
    return with_answers(project_with(), {"existing.servers": [{**HOST, "count": 3}]})


def test_the_price_and_the_choices_do_not_wait_for_the_verdict_but_a_file_does(open_window):
    services = build_services()
    may_judge = Event()

    def size(project, on, **options):
        if options.get("depth") == "offered":
            may_judge.wait(60)
        return services.size(project, on, **options)

    person = open_window(replace(services, today=lambda: DAY, size=size))
    session = person.session
    try:
        session.open(project_with_old_hosts(), None)
        assert wait_while(lambda: session.busy)
        total = session.offer_total()
        person.window.show_project(StepId.EXISTING)
        assert wait_while(lambda: CHECKING not in person.words())
        assert wait_while(lambda: not person.window.view.stack.currentWidget().pricer.prices.ways)
        assert session.sizing.awaits_verdict
        was_held = []

        def wait_long(is_behind):
            was_held.append(is_behind())
            may_judge.set()
            return wait_while(is_behind)

        session.gate.wait_long = wait_long
        assert session.gate.catch_up()
    finally:
        may_judge.set()
    person.wait()
    assert was_held == [True]
    assert CHECKING not in person.words()
    assert "Your 3 servers" in person.words() or "your 3 servers" in person.words()
    assert session.offer_total() == total


def price_answers(answers, pricer):
    return pricer.price(Change.of_answers("answers", Text("Answer"), answers))


def random_answers(dice):
    return dice.choice(
        (
            {"workload.groups.0.count": dice.randint(10, 120)},
            {"workload.growth_percent_per_year": dice.randint(0, 25)},
            {"customer.name": f"Imaginary {dice.randint(1, 99)} Ltd"},
            {"existing.keep_nodes": dice.random() < 0.3},
            {"existing.servers.0.count": dice.randint(2, 5)},
            {"backup.offsite": dice.choice(("none", "one-way"))},
            {"offer.discount_percent": dice.randint(0, 8)},
        )
    )


def act(person, dice):
    session = person.session
    action = dice.choice(("edit", "edit", "click", "step", "undo", "wait for the price"))
    if action == "edit":
        session.apply_change(with_answers(session.project, random_answers(dice)), Text("Edit"))
    elif action == "click":
        session.choose(partial(price_answers, random_answers(dice)))
    elif action == "step":
        person.window.show_project(dice.choice(STEPS))
    elif action == "undo":
        session.undo()
    else:
        assert wait_while(lambda: session.busy)


@pytest.mark.thinned(first=2)
@pytest.mark.parametrize("seed", range(example_count(3)))
def test_the_settled_window_has_the_figures_of_a_fresh_sizing(open_window, tmp_path, seed, monkeypatch):
    dice = random.Random(seed)
    monkeypatch.setattr(look_ahead, "_REST_MS", 0)  # Every action then meets idle work.
    person = open_window(replace(build_services(), today=lambda: DAY, looks_ahead=seed % 2 == 1))
    session = person.session
    session.open(project_with_old_hosts(), None)
    for _ in range(12):
        act(person, dice)
    assert wait_while(lambda: session.busy or has_background_work(session))
    person.wait()
    write_project(session.project, tmp_path / "deal.rackwright")
    # Another process has none of this one's caches.
    command = [sys.executable, "-m", "wizard.cli", "size", tmp_path / "deal.rackwright", "--json", "--on", str(DAY)]
    fresh = json.loads(subprocess.run(command, capture_output=True, check=True).stdout)
    shown = ASSESSMENT_ADAPTER.dump_python(session.assessment, mode="json", context={"language": ENGLISH})
    for key in ("price", "bill", "compute", "storage", "findings"):
        assert shown["chosen"][key] == fresh["chosen"][key], key
    for key in ("verdict", "because", "lasts_until", "missing"):
        assert shown["existing"][key] == fresh["existing"][key], key
    assert not session.sizing.is_outdated
    assert CHECKING not in person.words()
