"""Wizard steps and undo history, without a GUI."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest
from pydantic import ValidationError

from tests.support.documents import sample
from wizard.flow.steps import WIZARD_STEPS, StepId, new_project, step_for_field, workload_totals
from wizard.model.inputs.project import Keep, Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.results.loads import used_share
from wizard.model.values.text import Text
from wizard.persistence.languages import language
from wizard.project.answers import (
    get_answer,
    is_answered,
    propose_site_link,
    remove_sites,
    rename_site,
    validated_copy,
    with_answer,
)
from wizard.project.history import UndoHistory

_STEPS_BY_ID = {step.id: step for step in WIZARD_STEPS}


def problem_texts(step: StepId, project: Project) -> list[str]:
    return [str(problem.text) for problem in _STEPS_BY_ID[step].problems(project, None)]


def test_nine_steps_edit_every_part_of_the_project_once() -> None:
    assert [step.id for step in WIZARD_STEPS] == list(StepId)
    parts = [part for step in WIZARD_STEPS for part in step.sections]
    assert sorted(parts) == sorted(set(Project.model_fields) - {"format"})
    assert {step_for_field(part) for part in parts} == {step.id for step in WIZARD_STEPS if step.sections}
    assert step_for_field("workload.groups.3.memory: too small") is StepId.WORKLOAD


def test_subtitles_show_the_key_figure_of_each_step() -> None:
    project = sample.project()
    assessment = sample.assessment(sample.design())
    subtitles = {step.id: str(step.subtitle(project, assessment)) for step in WIZARD_STEPS}
    assert subtitles[StepId.WORKLOAD] == "255 VMs"
    assert subtitles[StepId.SITES] == "3 sites"
    assert subtitles[StepId.EXISTING] == "1 storage system"
    assert subtitles[StepId.AVAILABILITY] == "N+1 redundancy"
    assert subtitles[StepId.BUDGET] == "150,000 EUR"
    assert subtitles[StepId.DESIGN] == "4 nodes with Ceph"
    subtitle = _STEPS_BY_ID[StepId.BUDGET].subtitle(project, assessment)
    assert subtitle is not None
    assert subtitle.render(language("de")) == "150.000 EUR"


def test_only_missing_guests_block_a_new_project() -> None:
    blocking = [
        problem.field for step in WIZARD_STEPS for problem in step.problems(new_project(), None) if problem.blocking
    ]
    assert blocking == ["workload.groups"]
    assert new_project("de").customer.language == "de"


@pytest.mark.parametrize(
    ("step", "path", "value", "good", "words"),
    [
        (StepId.AVAILABILITY, "backup.keep", Keep(), Keep(daily=1), "Retention: no backups would be kept"),
    ],
)
def test_problems_name_their_field(step: StepId, path: str, value: object, good: object, words: str) -> None:
    assert words in problem_texts(step, with_answer(sample.project(), path, value))
    assert words not in problem_texts(step, with_answer(sample.project(), path, good))
    assert step_for_field(path) is step


def test_a_single_data_site_needs_no_link() -> None:
    single_site = remove_sites(sample.project(), {1})  # a data site and a witness
    assert problem_texts(StepId.SITES, with_answer(single_site, "site_links", ())) == []


def test_a_witness_site_cannot_host_guests() -> None:
    witness = remove_sites(sample.project(), {0, 1})
    assert problem_texts(StepId.SITES, witness) == ["Sites: none can run VMs"]
    assert problem_texts(StepId.SITES, remove_sites(witness, {0})) == [], "one place needs no row"


@pytest.mark.parametrize(
    ("step", "changes", "words"),
    [
        (StepId.OFFER, {"customer.name": ""}, None),
        (StepId.WORKLOAD, {"workload.groups": ()}, "none entered"),
        (StepId.WORKLOAD, {"workload.groups": (GuestGroup(vcpus=1, memory=1, disk=1),)}, "1 VM"),
        (StepId.SITES, {"site_links": (), "sites": ()}, "1 site"),
        (StepId.AVAILABILITY, {"availability": None}, "N+1 redundancy"),
        (StepId.AVAILABILITY, {"availability.node_failures": None}, "N+1 redundancy"),
        (StepId.AVAILABILITY, {"availability.node_failures": 2}, "N+2 redundancy"),
        (StepId.AVAILABILITY, {"availability.ha": False}, "no high availability"),
        (StepId.AVAILABILITY, {"availability.ha": False, "workload.groups.1.ha": True}, "HA for some VMs"),
        (StepId.EXISTING, {"existing.storage": ()}, "none entered"),
        (StepId.AVAILABILITY, {"backup.product": "Veeam"}, "N+1 redundancy, Veeam"),
        (StepId.AVAILABILITY, {"backup.wanted": False}, "N+1 redundancy, no backup"),
        (StepId.BUDGET, {"budget.net": None}, "no limit"),
    ],
)
def test_subtitles_follow_the_answers(step: StepId, changes: dict[str, object], words: str | None) -> None:
    project = sample.project()
    for path, value in changes.items():
        project = with_answer(project, path, value)
    subtitle = _STEPS_BY_ID[step].subtitle(project, None)
    assert (None if subtitle is None else str(subtitle)) == words


def test_surviving_site_loss_needs_rooms_or_a_standby_site() -> None:
    project = with_answer(sample.project(), "availability.survive_site_loss", True)
    assert problem_texts(StepId.AVAILABILITY, project) == []
    without_witness = remove_sites(project, {2})
    assert problem_texts(StepId.AVAILABILITY, without_witness) == ["Site failure: no witness"]
    single_site = remove_sites(project, {1})
    assert problem_texts(StepId.AVAILABILITY, single_site) == ["Site failure: needs a second site"]
    assert single_site.site_links == ()


def test_the_steps_report_a_short_budget_and_a_missing_design() -> None:
    assessment = sample.assessment(sample.design())
    over_budget = replace(assessment, budget_net=assessment.offer_total_net - Decimal("5837.04"))
    step = _STEPS_BY_ID[StepId.BUDGET]
    assert [str(problem.text) for problem in step.problems(sample.project(), over_budget)] == ["5,837 EUR over budget"]
    step = _STEPS_BY_ID[StepId.DESIGN]
    no_recommendation = replace(assessment, recommended=None)
    assert [str(problem.text) for problem in step.problems(sample.project(), no_recommendation)] == [
        "No design meets every requirement"
    ]


def test_answers_are_read_and_replaced_by_path() -> None:
    project = new_project()
    assert get_answer(project, "availability.rpo_minutes") is None
    project = with_answer(project, "availability.rpo_minutes", 5)
    assert get_answer(project, "availability.rpo_minutes") == 5
    assert is_answered(project, "availability.rpo_minutes")
    assert not is_answered(project, "availability.ha")
    project = with_answer(project, "backup.keep.daily", 14)
    assert get_answer(project, "backup.keep.daily") == 14
    # Clearing the last answer of a section resets the section to unspecified.
    project = with_answer(with_answer(project, "availability.rpo_minutes", None), "backup.keep.daily", None)
    assert project == new_project()
    with pytest.raises(ValidationError):
        with_answer(project, "availability.node_failures", 17)


def test_sites_are_renamed_with_links_and_guests() -> None:
    project = with_answer(sample.project(), "workload.groups.0.site", "Vienna")
    renamed = rename_site(project, 0, "Wien")
    assert renamed.site_links[0].between == ("Wien", "Graz")
    assert renamed.workload.groups[0].site == "Wien"
    assert remove_sites(renamed, {0}).workload.groups[0].site is None
    link = propose_site_link(renamed)
    assert link is not None
    assert link.between == ("Wien", "Linz")
    assert propose_site_link(new_project()) is None


def test_totals_keep_unknown_iops_unknown() -> None:
    project = sample.project()
    assert workload_totals(project)["iops"] == 255 * 120
    without_iops = tuple(validated_copy(group, iops=None) for group in project.workload.groups)
    assert workload_totals(with_answer(project, "workload.groups", without_iops))["iops"] is None
    assert used_share(1, 0) is None


def test_history_merges_edits_of_one_field_until_the_step_is_sealed() -> None:
    history = UndoHistory(new_project())
    for text in ("M", "Mu", "Mus"):
        assert history.record_change(with_answer(history.value, "title", text), Text("Title"), "title")
    assert not history.record_change(history.value, Text("Title"), "title")
    history.seal_step()
    history.record_change(with_answer(history.value, "title", "Muster"), Text("Title"), "title")
    assert history.undo()
    assert history.value.title == "Mus"
    assert history.undo()
    assert history.value.title == ""
    assert not history.undo()
    assert not history.dirty
    assert str(history.redo_name) == "Title"
    assert history.redo()
    history.mark_saved()
    assert not history.dirty
    assert history.redo()
    assert history.dirty
    assert not history.redo()


def test_history_drops_an_edit_that_restores_the_original_value() -> None:
    history = UndoHistory(new_project())
    history.record_change(with_answer(history.value, "title", "M"), Text("Title"), "title")
    history.record_change(with_answer(history.value, "title", None), Text("Title"), "title")
    assert not history.dirty
    assert history.undo_name is None


def test_only_the_unfinished_step_of_a_field_is_cancelled() -> None:
    history = UndoHistory(0)
    history.record_change(5, Text("Discount"), "discount")
    history.seal_step()
    for keystrokes in ((1, 12), (55, 5)):
        for value in keystrokes:
            history.record_change(value, Text("Discount"), "discount")
        assert not history.cancel_step("margin")
        history.cancel_step("discount")
        assert (history.value, history.step_count, history.redo_name) == (5, 1, None)


def test_a_new_edit_clears_the_redo_stack() -> None:
    history = UndoHistory(new_project())
    history.record_change(with_answer(history.value, "title", "A"), Text("Title"), None)
    history.undo()
    history.record_change(with_answer(history.value, "title", "B"), Text("Title"), None)
    assert history.redo_name is None
    history.mark_unsaved()
    assert history.dirty
