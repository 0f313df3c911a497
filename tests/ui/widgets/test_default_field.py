"""An empty field shows the default value that the sizing uses."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal

import pytest

from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Backup, Keep
from wizard.project.answers import with_answer
from wizard.ui.widgets.fields.form import LineField

OpenWindow = Callable[..., Person]

DEFAULTS_BY_STEP = {
    StepId.WORKLOAD: {"workload.growth_percent_per_year": "0", "workload.years": "3", "workload.vcpus_per_core": "4"},
    StepId.AVAILABILITY: {
        "availability.node_failures": "1",
        "availability.disk_failures": "1",
        "availability.rpo_minutes": "0",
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
}


def placeholder_text(person: Person, path: str) -> str:
    return person.found(LineField, path).edit.placeholderText()


@pytest.mark.slow
def test_every_field_shows_its_default(open_window: OpenWindow) -> None:
    person = open_window()
    copies = Backup(offsite="one-way", tape=True, removable=True)
    person.session.apply_change(with_answer(person.session.project, "backup", copies), None)
    person.go(StepId.AVAILABILITY)
    person.choose_backup("retention-custom")
    for step, fields in DEFAULTS_BY_STEP.items():
        person.go(step)
        assert {path: placeholder_text(person, path) for path in fields} == fields


@pytest.mark.slow
def test_defaults_follow_other_answers_and_project_rules(open_window: OpenWindow) -> None:
    person = open_window()
    project = with_answer(with_answer(person.session.project, "availability.ha", False), "backup.keep.daily", 14)
    person.session.apply_change(with_answer(project, "rules", {"default.growth_percent": 12.5}), None)
    person.go(StepId.WORKLOAD)
    assert placeholder_text(person, "workload.growth_percent_per_year") == "12.5"
    person.go(StepId.AVAILABILITY)
    assert placeholder_text(person, "availability.rpo_minutes") == "a restore from backup"
    person.go(StepId.AVAILABILITY)
    assert placeholder_text(person, "backup.keep.weekly") == "0"


@pytest.mark.slow
def test_a_budget_is_reformatted_and_an_ambiguous_number_is_rejected(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.BUDGET)
    person.fill("budget.net", "30.000")
    assert person.session.project.budget.net == Decimal(30_000)
    person.press("Tab")
    assert person.line("budget.net").text() == "30,000"
    person.go(StepId.AVAILABILITY)
    person.choose_backup("offsite-server")
    person.fill("backup.offsite_mbps", "1.000")
    assert "“1.000” could mean 1000 or 1: enter one of them" in person.words()
    assert "backup.offsite_mbps" in person.session.rejected_inputs


@pytest.mark.slow
def test_monthly_backups_are_added_to_the_assumed_ones(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.AVAILABILITY)
    person.choose_backup("retention-custom")
    person.fill("backup.keep.monthly", "12")
    assert person.session.project.backup.keep == Keep(daily=7, weekly=4, monthly=12)
    person.fill("backup.keep.weekly", "0")
    assert person.session.project.backup.keep == Keep(daily=7, monthly=12)
