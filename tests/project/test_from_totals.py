"""Totals instead of a guest list: new totals replace the previous ones and are read back as entered."""

from __future__ import annotations

import random

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answer
from wizard.model.values.faults import InputFault
from wizard.model.values.units import GIB
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text, read_project
from wizard.project.applications import application_group
from wizard.project.from_totals import (
    WorkloadTotals,
    find_doubtful_total,
    infer_totals,
    with_totals,
)
from wizard.project.presets import load_presets

ENGLISH = language("en")
GERMAN = language("de")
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
    first, second = load_presets().applications[:2]
    chosen = with_application(new_project("en"), first, "large")
    totals = WorkloadTotals(guests=30, disk=40 * TIB)
    project = with_totals(chosen, totals, ENGLISH)
    assert project.workload.groups[0] == chosen.workload.groups[0]
    extended = with_totals(with_application(project, second, "small"), totals, ENGLISH)
    for result in (project, extended):
        assert sum(group.count for group in result.workload.groups) == 30
        assert infer_totals(result) == totals
    assert with_totals(project, WorkloadTotals(), ENGLISH) == chosen
    with pytest.raises(InputFault, match="already entered"):
        with_totals(chosen, WorkloadTotals(guests=30, disk=GIB), ENGLISH)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(30))
def test_typed_totals_equal_the_demand_before_growth(seed, tmp_path):
    chance = random.Random(seed)
    project = new_project("en")
    project = project.model_copy(update={"workload": project.workload.model_copy(update={"years": 0})})
    if seed % 2:
        project = with_application(project, load_presets().applications[0], "small")
    for _ in range(2):  # the second totals replace the first
        guests = chance.randint(3, 90)
        step = chance.choice((1, 2**20, GIB))
        memory = chance.randrange(guests * 4 * GIB, guests * 30 * GIB, step)
        typed = (guests, chance.randint(guests + 2, 9 * guests), memory, chance.randrange(2 * TIB, 30 * TIB, step))
        project = with_totals(project, WorkloadTotals(*typed), ENGLISH)
    saved = read_project(tmp_path / "project.json", project_text(project).encode())
    demand = SIZER.size(saved, DAY, depth="offered").demand
    assert (demand.guests, demand.vcpus, demand.memory_bytes, demand.disk_bytes) == typed


def test_totals_are_divided_into_whole_vcpus_and_gib():
    project = with_totals(new_project("en"), WorkloadTotals(35, 150, 600 * GIB, 12 * TIB), ENGLISH)
    sizes = [(group.count, group.vcpus, group.memory / GIB, group.disk / GIB) for group in project.workload.groups]
    assert sizes == [(3, 5, 18, 352), (2, 5, 18, 351), (5, 5, 17, 351), (25, 4, 17, 351)]
    with pytest.raises(InputFault, match="at least 35 vCPUs"):
        with_totals(project, WorkloadTotals(35, 34), ENGLISH)


def test_a_row_with_its_own_settings_survives_new_totals():
    project = with_totals(new_project("en"), WorkloadTotals(10, 45), ENGLISH)
    first, second = project.workload.groups
    edited = second.model_copy(update={"ha": False})
    project = project.model_copy(update={"workload": project.workload.model_copy(update={"groups": (first, edited)})})
    changed = with_totals(project, WorkloadTotals(20, 99), ENGLISH)
    assert edited in changed.workload.groups
    assert infer_totals(changed) == WorkloadTotals(20, 99)


@pytest.mark.parametrize(
    ("sizes", "likelier"),
    [
        ({"disk": 79 * GIB}, 79 * TIB),
        ({"disk": 80 * GIB}, None),
        ({"disk": 4000 * TIB}, 4000 * GIB),
        ({"memory": 2 * GIB}, 2 * TIB),
        ({"memory": 65536 * GIB}, 64 * GIB),
    ],
)
def test_an_implausible_total_is_questioned(sizes, likelier):
    doubt = find_doubtful_total(with_totals(new_project("en"), WorkloadTotals(10, **sizes), ENGLISH))
    assert (doubt and doubt.likelier) == likelier


def with_application(project, application, size):
    group = application_group(application, size, str(application.text))
    return with_answer(project, "workload.groups", (*project.workload.groups, group))
