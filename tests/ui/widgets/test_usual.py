"""An empty field shows the value that the sizing takes."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal

from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.flow.project.answers import with_answer
from wizard.ui.widgets.fields.form import LineField

OpenWindow = Callable[..., Person]

USUAL = {
    StepId.WORKLOAD: {"workload.growth_percent_per_year": "0", "workload.years": "3", "workload.vcpus_per_core": "4"},
    StepId.AVAILABILITY: {
        "availability.node_failures": "1",
        "availability.disk_failures": "1",
        "availability.rpo_minutes": "0",
    },
    StepId.BACKUP: {
        "backup.daily_change_percent": "3",
        "backup.keep.last": "0",
        "backup.keep.daily": "7",
        "backup.keep.weekly": "4",
        "backup.keep.monthly": "0",
        "backup.offsite_window_hours": "8",
        "backup.streams": "4",
        "backup.tape_sets": "5",
        "backup.removable_sets": "2",
    },
    StepId.BUDGET: {"budget.subscription_years": "3"},
}


def shown(person: Person, path: str) -> str:
    return person.found(LineField, path).edit.placeholderText()


def test_every_field_says_what_is_usual(open_window: OpenWindow) -> None:
    person = open_window()
    for step, fields in USUAL.items():
        person.go(step)
        assert {path: shown(person, path) for path in fields} == {
            path: f"default: {value}" for path, value in fields.items()
        }


def test_what_is_usual_follows_the_other_answers_and_the_rules_of_the_project(open_window: OpenWindow) -> None:
    person = open_window()
    project = with_answer(with_answer(person.session.project, "availability.ha", False), "backup.keep.daily", 14)
    person.session.apply_change(with_answer(project, "rules", {"default.growth_percent": 12.5}), None)
    person.go(StepId.WORKLOAD)
    assert shown(person, "workload.growth_percent_per_year") == "default: 12.5"
    person.go(StepId.AVAILABILITY)
    assert shown(person, "availability.rpo_minutes") == "default: a restore from backup"
    person.go(StepId.BACKUP)
    assert shown(person, "backup.keep.weekly") == "default: 0"


def test_a_budget_of_30_000_is_shown_as_such_and_two_readings_are_asked(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.BUDGET)
    person.fill("budget.net", "30.000")
    assert person.session.project.budget.net == Decimal(30_000)
    person.press("Tab")
    assert person.line("budget.net").text() == "30,000.00"
    person.go(StepId.BACKUP)
    person.fill("backup.offsite_mbps", "1.000")
    assert "“1.000” could mean 1000 or 1: enter one of them" in person.words()
    assert "backup.offsite_mbps" in person.session.drafts
