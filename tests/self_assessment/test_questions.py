"""The self-assessment without a GUI: each answer updates the project, and unknown answers stay open."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.documents import sample
from wizard.documents.offer.phrases.plain_language import describe_topology_plainly
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.defaults import resolve_answers
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.flow.steps import WIZARD_STEPS, StepId, new_project
from wizard.model.inputs.project import Backup, Preferences, Project
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB, TB
from wizard.offer.items.position_edits import add_service
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text, read_project
from wizard.persistence.rulebook import bundled_rulebook
from wizard.project.answers import validated_copy, with_answer
from wizard.project.applications import application_size, with_default_applications
from wizard.project.from_totals import WorkloadTotals, estimate_guest_count, with_totals
from wizard.project.presets import load_presets
from wizard.project.site_layout import with_site_layout
from wizard.self_assessment.questions import (
    SurveyQuestion,
    answer_question,
    further_answered_questions,
    has_custom_answer,
    is_applicable,
    is_marked_unknown,
    load_questionnaire,
    open_question_problems,
    open_questions,
    selected_option,
    selected_options,
    survey_answers,
    toggle_option,
)

QUESTIONS = load_questionnaire().questions


def question_by_id(question_id):
    return next(question for question in load_questionnaire().questions if question.id == question_id)


def project_with_unknown_answers() -> Project:
    """Return a project in which every applicable question is answered with "I don't know"."""
    project = with_default_applications(new_project(), ENGLISH)
    for question in QUESTIONS:
        if is_applicable(question, project):
            project = answer_question(project, question, question.assumed_option, known=False)
    return project


def offer_remarks(project: Project, sizer: Sizer) -> list[str]:
    """Return the texts of the offer's remarks to the vendor."""
    return [
        str(remark.text) for remark in make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY).remarks
    ]


@pytest.mark.parametrize("one", QUESTIONS, ids=lambda question: question.id)
def test_each_answer_is_read_back_from_the_project(one: SurveyQuestion) -> None:
    start = with_site_layout(project_with_unknown_answers(), "standby", ENGLISH)
    start = toggle_option(
        start, question_by_id("licences"), question_by_id("licences").option_by_id("windows"), selected=True
    )
    for option in one.visible_options:
        project = answer_question(start, one, option)
        assert selected_option(one, project) is option
        assert not is_marked_unknown(one, project)
        assert not has_custom_answer(one, project)
        # Answering one question does not change the answer to another.
        for other in QUESTIONS:
            if other is not one and other.id != "distance" and is_applicable(other, project):
                assert selected_option(other, project) is selected_option(other, start), other.id


def test_unknown_answers_use_defaults_and_are_listed_as_open(tmp_path) -> None:
    project = project_with_unknown_answers()
    assert [question.id for question, _ in open_questions(project)] == [
        question.id for question in QUESTIONS if is_applicable(question, project)
    ]
    assert project.workload == with_default_applications(new_project(), ENGLISH).workload
    assert (project.availability, project.backup) == (None, None)
    path = tmp_path / "self.json"
    path.write_text(project_text(project), encoding="utf-8")
    assert read_project(path) == project


@pytest.mark.parametrize(
    "one",
    [question for question in QUESTIONS if not question.key.startswith("survey.")],
    ids=lambda question: question.id,
)
def test_unknown_and_unanswered_questions_resolve_to_the_assumed_option(one: SurveyQuestion) -> None:
    start = with_default_applications(new_project(), ENGLISH)
    if one.depends_on is not None:
        start = with_site_layout(start, "standby", ENGLISH)

    def sizing_answers(project: Project) -> Answers:
        # The RTO only decides whether HA is needed, and the record of stated answers is not a sizing input.
        answers = resolve_answers(project, bundled_rulebook())
        stated = {"rpo_stated": None, "ha_assumed": False, "has_own_subscription_levels": False}
        return replace(answers, assumptions=(), backup=Backup(), rto_minutes=None, **stated)

    assert sizing_answers(answer_question(start, one, one.assumed_option, known=False)) == sizing_answers(start)
    assert sizing_answers(answer_question(start, one, one.assumed_option)) == sizing_answers(start)


def test_older_file_keeps_its_previously_assumed_value() -> None:
    growth = question_by_id("growth")
    older = new_project().model_copy(update={"unknown": (growth.key,)})
    older = validated_copy(older, workload=validated_copy(older.workload, growth_percent_per_year=20))
    assert open_questions(older) == [(growth, growth.option_by_id("normal"))]
    assert open_questions(answer_question(older, growth, growth.assumed_option, known=False)) == [
        (growth, growth.option_by_id("none"))
    ]


def test_all_unknown_answers_give_a_design() -> None:
    assessment = bundled_sizer().size(project_with_unknown_answers(), DAY, depth="offered")
    best = assessment.best
    assert best is not None
    assert isinstance(best.design, Design)
    assert not best.design.blockers
    assert best.design.compute.plans_failure


def test_open_question_is_shown_at_its_step_until_answered() -> None:
    project = project_with_unknown_answers()
    (problem,) = [
        candidate
        for candidate in open_question_problems(project, StepId.WORKLOAD)
        if candidate.field.endswith("per_year")
    ]
    assert "fast are your IT needs growing" in str(problem.text)
    assert not problem.blocking
    project = with_answer(project, "workload.growth_percent_per_year", Fraction(15))
    assert "workload.growth_percent_per_year" not in project.unknown
    assert has_custom_answer(question_by_id("growth"), project)
    for step in WIZARD_STEPS:
        for remaining in open_question_problems(project, step.id):
            assert remaining.field != "workload.growth_percent_per_year"


def test_answer_without_effect_on_sizing_is_kept_in_the_survey() -> None:
    project = answer_question(
        new_project(), question_by_id("premises"), question_by_id("premises").option_by_id("office")
    )
    assert project.survey == {"premises": "office"}
    assert [(str(text), str(answer)) for text, answer in survey_answers(project)] == [
        ("Where will the servers be?", "in an office")
    ]


@pytest.mark.parametrize(
    "one", [question for question in QUESTIONS if question.multiple], ids=lambda question: question.id
)
def test_multiple_choice_question_accepts_several_options(one: SurveyQuestion, tmp_path: Path) -> None:
    assert one.key.startswith("survey.")
    exclusive = next(option for option in one.options if option.exclusive)
    combinable = [option for option in one.visible_options if not option.exclusive]
    project = toggle_option(new_project(), one, exclusive, selected=True)
    assert selected_options(one, project) == (exclusive,)
    for option in reversed(combinable):
        project = toggle_option(project, one, option, selected=True)
    assert selected_options(one, project) == tuple(combinable)
    ((text, answers),) = survey_answers(project)
    assert text == one.text
    assert str(answers) == ", ".join(str(option.text) for option in combinable)
    path = tmp_path / "several.json"
    path.write_text(project_text(project), encoding="utf-8")
    assert selected_options(one, read_project(path)) == tuple(combinable)
    project = answer_question(project, one, one.assumed_option, known=False)
    assert is_marked_unknown(one, project)
    project = toggle_option(project, one, combinable[0], selected=True)
    assert selected_options(one, project) == (combinable[0],)
    assert not is_marked_unknown(one, project)
    assert toggle_option(project, one, combinable[0], selected=False) == new_project()


def test_expected_questions_are_multiple_choice() -> None:
    assert {question.id for question in QUESTIONS if question.multiple} == {"rules", "special", "keep", "licences"}


def test_survey_answers_keep_detailed_sites_and_guest_groups() -> None:
    project = sample.project()
    for question in QUESTIONS:
        if is_applicable(question, project):
            project = answer_question(project, question, question.assumed_option)
    assert project.sites == sample.project().sites
    assert project.workload.groups == sample.project().workload.groups


def test_site_loss_answer_creates_sites_with_localised_names() -> None:
    project = with_site_layout(new_project(), "rooms", language("de"))
    assert selected_option(question_by_id("site-loss"), project).id == "yes"
    assert [site.name for site in project.sites] == ["Standort 1", "Standort 2", "Standort 3"]
    assert project.site_links[0].between == ("Standort 1", "Standort 2")
    assert project.site_links[0].rtt_ms is None
    assert is_applicable(question_by_id("distance"), project)
    assert not is_applicable(question_by_id("distance"), new_project())


def test_organisation_type_determines_the_default_applications() -> None:
    question = question_by_id("organisation")
    names = {}
    for option in question.visible_options:
        project = with_default_applications(answer_question(new_project(), question, option), ENGLISH)
        names[option.id] = {group.name for group in project.workload.groups}
    assert names["office"] == {"Shared files", "Users and passwords (directory)", "Database"}
    assert all(names["office"] < others for kind, others in names.items() if kind != "office")
    assert len({frozenset(group_names) for group_names in names.values()}) == len(names)


def test_offer_suggests_training_without_linux_skills() -> None:
    question = question_by_id("linux")
    sizer = bundled_sizer()
    without_skills = answer_question(
        with_default_applications(new_project(), ENGLISH), question, question.option_by_id("no")
    )
    assert any("training" in note for note in offer_remarks(without_skills, sizer))
    assert not any(
        "training" in note
        for note in offer_remarks(answer_question(without_skills, question, question.option_by_id("yes")), sizer)
    )
    trained = add_service(without_skills, "training", ENGLISH)
    assert not any("include training" in note for note in offer_remarks(trained, sizer))


def test_licensed_cores_are_compared_with_the_cores_of_the_design() -> None:
    sizer = bundled_sizer()
    licences = question_by_id("licences")
    cores = question_by_id("licensed-cores")
    start = with_default_applications(new_project(), ENGLISH).model_copy(
        update={"preferences": Preferences(nodes_per_site=3)}
    )
    assert not is_applicable(cores, start)
    assert not any("cores" in note for note in offer_remarks(start, sizer))
    licensed = toggle_option(start, licences, licences.option_by_id("windows"), selected=True)
    assert is_applicable(cores, licensed)
    best = sizer.size(licensed, DAY, depth="offered").best
    assert best is not None
    assert best.design is not None
    core_count = sum(nodes.count * nodes.cores for nodes in best.design.nodes if nodes.role == "compute")
    (note,) = [note for note in offer_remarks(licensed, sizer) if "cores" in note]
    assert f"{core_count} cores" in note
    assert "ask" in note
    (note,) = [
        note
        for note in offer_remarks(answer_question(licensed, cores, cores.option_by_id("16")), sizer)
        if "cores" in note
    ]
    assert f"{core_count} cores, of which at most 16" in note
    assert not any(
        "cores" in note for note in offer_remarks(answer_question(licensed, cores, cores.option_by_id("128")), sizer)
    )
    cores_unknown = answer_question(licensed, cores, cores.assumed_option, known=False)
    assert cores.id in {question.id for question, _ in open_questions(cores_unknown)}
    # Without per-core licences, the question is no longer open.
    unlicensed = toggle_option(cores_unknown, licences, licences.option_by_id("none"), selected=True)
    assert cores.id not in {question.id for question, _ in open_questions(unlicensed)}


def test_applications_become_workload_rows() -> None:
    files = load_presets().applications[0]
    project = with_default_applications(new_project(), language("de"))
    assert (project.workload.groups[0].name, project.workload.groups[0].disk) == ("Dateiablage", 2048 * GIB)
    assert application_size(project, files) == "medium"
    assert application_size(with_answer(project, "workload.groups.0.vcpus", 7), files) == "own"


def test_a_further_question_appears_only_with_a_stored_answer() -> None:
    assert further_answered_questions(new_project()) == []
    stored = new_project().model_copy(update={"survey": {"when": "half"}, "unknown": ("backup.keep.daily",)})
    project = with_answer(stored, "backup.offsite", "hosted")
    assert [question.id for question in further_answered_questions(project)] == ["retention", "safety", "when"]


def test_totals_need_only_the_count() -> None:
    def average_group(totals):
        return with_totals(new_project("en"), totals, ENGLISH).workload.groups[0]

    default_group = average_group(WorkloadTotals(guests=3))
    assert (default_group.vcpus, default_group.memory, default_group.disk) == (4, 8 * GIB, 100 * GIB)
    with pytest.raises(InputFault, match="at least the count"):
        average_group(WorkloadTotals(disk=TB))


def test_guest_count_is_estimated_from_the_number_of_people() -> None:
    assert estimate_guest_count(new_project()) is None
    project = answer_question(new_project(), question_by_id("people"), question_by_id("people").option_by_id("25"))
    assert estimate_guest_count(project) == 5


@pytest.mark.parametrize("topology", list(Topology))
def test_every_topology_has_a_description_without_jargon(topology: Topology) -> None:
    text = str(describe_topology_plainly(topology))
    assert not {"Ceph", "HA", "node", "cluster", "ZFS", "quorum"} & set(text.replace(".", " ").split())
