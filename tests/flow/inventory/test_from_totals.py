"""Totals instead of a guest list: new totals replace the previous ones and are read back as entered."""

from __future__ import annotations

import pytest

from wizard.flow.guided.applications import with_application
from wizard.flow.guided.questions import load_questionnaire
from wizard.flow.guided.steps import new_project
from wizard.flow.inventory.from_totals import WorkloadTotals, infer_totals, keep_totals, with_totals
from wizard.model.faults import InputFault
from wizard.model.units import GIB
from wizard.persistence.languages import language

ENGLISH, GERMAN = language("en"), language("de")
TIB = 1024 * GIB


def test_new_totals_replace_the_previous_ones() -> None:
    project = with_totals(new_project("en"), WorkloadTotals(guests=14, disk=2 * TIB), ENGLISH)
    updated = with_totals(project, WorkloadTotals(guests=10), GERMAN)
    assert [group.count for group in updated.workload.groups] == [10]


@pytest.mark.parametrize(
    "said",
    [
        WorkloadTotals(14, None, None, 2 * TIB),
        WorkloadTotals(7, 21, 100 * GIB, TIB * 3 // 2),
        WorkloadTotals(1),
        WorkloadTotals(),
    ],
)
def test_totals_are_read_back_as_entered(said: WorkloadTotals) -> None:
    project = new_project("en")
    if said.guests:
        project = with_totals(project, said, ENGLISH)
    assert infer_totals(project) == said


def test_chosen_applications_count_towards_the_totals():
    first, second = load_questionnaire().applications[:2]
    chosen = with_application(new_project("en"), first, "large", ENGLISH)
    totals = WorkloadTotals(guests=30, disk=40 * TIB)
    project = with_totals(chosen, totals, ENGLISH)
    assert project.workload.groups[0] == chosen.workload.groups[0]
    extended = keep_totals(project, with_application(project, second, "small", ENGLISH), ENGLISH)
    for result in (project, extended):
        assert sum(group.count for group in result.workload.groups) == 30
        assert infer_totals(result) == totals
    assert with_totals(project, WorkloadTotals(), ENGLISH) == chosen
    with pytest.raises(InputFault, match="already entered"):
        with_totals(chosen, WorkloadTotals(guests=30, disk=GIB), ENGLISH)
