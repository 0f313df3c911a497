"""The self-assessment without a window: every answer writes the project, what is not known stays open."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from pathlib import Path

import pytest

from tests.documents import sample
from wizard.documents.offer.plain_language import describe_consequences, describe_topology_plainly, price_range
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.defaults import resolve_answers
from wizard.flow.guided.applications import application_size, with_application, with_default_applications
from wizard.flow.guided.questions import (
    SurveyQuestion,
    answer_question,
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
from wizard.flow.guided.steps import WIZARD_STEPS, StepId, new_project
from wizard.flow.inventory.from_totals import WorkloadTotals, estimate_guest_count, with_totals
from wizard.flow.offer.positions import STANDARD_SERVICES, add_service
from wizard.flow.offers import make_offer
from wizard.flow.project.answers import validated_copy, with_answer
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.assessment import Design
from wizard.model.faults import InputFault
from wizard.model.project import Backup, Preferences, Project, Topology
from wizard.model.text import ENGLISH
from wizard.model.units import GIB, MIB, TB
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text, read_project
from wizard.persistence.rulebook import bundled_rulebook

DAY = date(2026, 11, 22)
QUESTIONS = load_questionnaire().questions


def question(name: str) -> SurveyQuestion:
    return next(one for one in QUESTIONS if one.id == name)


def all_unknown() -> Project:
    """Answer everything with "I don't know", as section 15 of the practice asks to try."""
    project = with_default_applications(new_project(), ENGLISH)
    for one in QUESTIONS:
        if is_applicable(one, project):
            project = answer_question(project, one, one.assumed_option, known=False)
    return project


def notes(project: Project, sizer: Sizer) -> list[str]:
    """Return what the vendor is told of the offer."""
    return [str(remark.text) for remark in make_offer(project, sizer.size(project, DAY), on=DAY).remarks]


@pytest.mark.parametrize("one", QUESTIONS, ids=lambda one: one.id)
def test_each_answer_is_what_the_project_says(one: SurveyQuestion) -> None:
    start = answer_question(all_unknown(), question("site-loss"), question("site-loss").option_by_id("yes"))
    start = toggle_option(start, question("licences"), question("licences").option_by_id("windows"), selected=True)
    for option in one.visible_options:
        project = answer_question(start, one, option)
        assert selected_option(one, project) is option
        assert not is_marked_unknown(one, project)
        assert not has_custom_answer(one, project)
        # Nothing of it changes an answer to another question.
        for other in QUESTIONS:
            if other is not one and other.id != "distance" and is_applicable(other, project):
                assert selected_option(other, project) is selected_option(other, start), other.id


def test_not_known_is_assumed_and_noted(tmp_path) -> None:
    project = all_unknown()
    assert [one.id for one, _ in open_questions(project)] == [
        one.id for one in QUESTIONS if is_applicable(one, project)
    ]
    assert project.workload == with_default_applications(new_project(), ENGLISH).workload
    assert (project.availability, project.backup) == (None, None)
    path = tmp_path / "self.json"
    path.write_text(project_text(project), encoding="utf-8")
    assert read_project(path) == project


@pytest.mark.parametrize("one", [one for one in QUESTIONS if not one.key.startswith("survey.")], ids=lambda one: one.id)
def test_not_known_and_not_answered_are_computed_as_the_page_says(one: SurveyQuestion) -> None:
    start = with_default_applications(new_project(), ENGLISH)
    if one.depends_on is not None:
        start = answer_question(start, question("site-loss"), question("site-loss").option_by_id("yes"))

    def computed(project: Project) -> Answers:
        # How long guests may stand still decides only whether HA is needed, and what was stated is no figure.
        answers = resolve_answers(project, bundled_rulebook())
        return replace(answers, assumptions=(), backup=Backup(), rto_minutes=None, rpo_stated=None, ha_assumed=False)

    assert computed(answer_question(start, one, one.assumed_option, known=False)) == computed(start)
    assert computed(answer_question(start, one, one.assumed_option)) == computed(start)


def test_a_file_that_holds_what_was_assumed_before_keeps_it() -> None:
    growth = question("growth")
    older = new_project().model_copy(update={"unknown": (growth.key,)})
    older = validated_copy(older, workload=validated_copy(older.workload, growth_percent_per_year=20))
    assert open_questions(older) == [(growth, growth.option_by_id("normal"))]
    assert open_questions(answer_question(older, growth, growth.assumed_option, known=False)) == [
        (growth, growth.option_by_id("none"))
    ]


def test_a_run_without_any_knowledge_gives_a_plausible_range() -> None:
    assessment = bundled_sizer().size(all_unknown(), DAY)
    best = assessment.best
    assert best is not None
    assert isinstance(best.design, Design)
    band = price_range(best.design.price.total_net)
    total = best.design.price.total_net
    assert band.low <= total * Decimal("0.7") < total < total * Decimal("1.3") <= band.high
    assert band.low % 1000 == band.high % 1000 == 0
    words = " ".join(map(str, describe_consequences(best.design)))
    assert "Your applications run on" in words
    assert "If a server fails" in words


def test_the_partner_sees_open_questions_at_their_steps_and_closes_them() -> None:
    project = all_unknown()
    (problem,) = [one for one in open_question_problems(project, StepId.WORKLOAD) if one.field.endswith("per_year")]
    assert "fast is your data growing" in str(problem.text)
    assert not problem.blocking
    project = with_answer(project, "workload.growth_percent_per_year", Fraction(15))
    assert "workload.growth_percent_per_year" not in project.unknown
    assert has_custom_answer(question("growth"), project)
    for step in WIZARD_STEPS:
        for one in open_question_problems(project, step.id):
            assert one.field != "workload.growth_percent_per_year"


def test_what_changes_no_figure_is_kept_for_the_partner() -> None:
    project = answer_question(new_project(), question("premises"), question("premises").option_by_id("office"))
    assert project.survey == {"premises": "office"}
    assert [(str(text), str(answer)) for text, answer in survey_answers(project)] == [
        ("Where will the servers be?", "in an office")
    ]


@pytest.mark.parametrize("one", [one for one in QUESTIONS if one.multiple], ids=lambda one: one.id)
def test_several_answers_can_be_true_at_once(one: SurveyQuestion, tmp_path: Path) -> None:
    assert one.key.startswith("survey.")
    alone = next(option for option in one.options if option.exclusive)
    named = [option for option in one.visible_options if not option.exclusive]
    project = toggle_option(new_project(), one, alone, selected=True)
    assert selected_options(one, project) == (alone,)
    for option in reversed(named):
        project = toggle_option(project, one, option, selected=True)
    assert selected_options(one, project) == tuple(named)
    ((text, answers),) = survey_answers(project)
    assert text == one.text
    assert str(answers) == ", ".join(str(option.text) for option in named)
    path = tmp_path / "several.json"
    path.write_text(project_text(project), encoding="utf-8")
    assert selected_options(one, read_project(path)) == tuple(named)
    project = answer_question(project, one, one.assumed_option, known=False)
    assert is_marked_unknown(one, project)
    project = toggle_option(project, one, named[0], selected=True)
    assert selected_options(one, project) == (named[0],)
    assert not is_marked_unknown(one, project)
    assert toggle_option(project, one, named[0], selected=False) == new_project()


def test_what_can_be_true_at_once_is_asked_so() -> None:
    assert {one.id for one in QUESTIONS if one.multiple} == {"rules", "special", "keep", "licences"}


def test_an_answer_in_plain_words_keeps_the_details_of_the_expert() -> None:
    project = sample.project()
    for one in QUESTIONS:
        if is_applicable(one, project):
            project = answer_question(project, one, one.assumed_option)
    assert project.sites == sample.project().sites
    assert project.workload.groups == sample.project().workload.groups


def test_two_places_in_the_readers_language() -> None:
    yes = question("site-loss").option_by_id("yes")
    project = answer_question(new_project(), question("site-loss"), yes, language=language("de"))
    assert [site.name for site in project.sites] == ["Standort A", "Standort B", "Standort C"]
    assert project.site_links[0].between == ("Standort A", "Standort B")
    assert project.site_links[0].rtt_ms is None
    assert is_applicable(question("distance"), project)
    assert not is_applicable(question("distance"), new_project())


def test_the_kind_of_organisation_decides_what_is_usual() -> None:
    asked = question("organisation")
    names = {}
    for option in asked.visible_options:
        project = with_default_applications(answer_question(new_project(), asked, option), ENGLISH)
        names[option.id] = {group.name for group in project.workload.groups}
    assert names["office"] == {"Shared files", "Users and passwords (directory)", "Database"}
    assert all(names["office"] < others for kind, others in names.items() if kind != "office")
    assert len({frozenset(each) for each in names.values()}) == len(names)


def test_without_linux_skills_the_offer_asks_for_a_training() -> None:
    asked, sizer = question("linux"), bundled_sizer()
    lacking = answer_question(with_default_applications(new_project(), ENGLISH), asked, asked.option_by_id("no"))
    assert any("training" in note for note in notes(lacking, sizer))
    assert not any(
        "training" in note for note in notes(answer_question(lacking, asked, asked.option_by_id("yes")), sizer)
    )
    number = next(at for at, (group, _, _) in enumerate(STANDARD_SERVICES) if group == "training")
    trained = add_service(lacking, number, ENGLISH)
    assert not any("training" in note for note in notes(trained, sizer))


def test_licences_are_held_against_the_cores_of_the_design() -> None:
    sizer, licences, cores = bundled_sizer(), question("licences"), question("licensed-cores")
    start = with_default_applications(new_project(), ENGLISH).model_copy(
        update={"preferences": Preferences(nodes_per_site=3)}
    )
    assert not is_applicable(cores, start)
    assert not any("cores" in note for note in notes(start, sizer))
    licensed = toggle_option(start, licences, licences.option_by_id("windows"), selected=True)
    assert is_applicable(cores, licensed)
    best = sizer.size(licensed, DAY).best
    assert best is not None
    assert best.design is not None
    there = sum(nodes.count * nodes.cores for nodes in best.design.nodes if nodes.role == "compute")
    (note,) = [note for note in notes(licensed, sizer) if "cores" in note]
    assert f"{there} cores" in note
    assert "ask" in note
    (note,) = [
        note for note in notes(answer_question(licensed, cores, cores.option_by_id("16")), sizer) if "cores" in note
    ]
    assert f"{there} cores, of which at most 16" in note
    assert not any(
        "cores" in note for note in notes(answer_question(licensed, cores, cores.option_by_id("128")), sizer)
    )
    told = answer_question(licensed, cores, cores.assumed_option, known=False)
    assert cores.id in {one.id for one, _ in open_questions(told)}
    # Without such licences it is no open question any more.
    gone = toggle_option(told, licences, licences.option_by_id("none"), selected=True)
    assert cores.id not in {one.id for one, _ in open_questions(gone)}


def test_programs_are_rows_of_the_workload() -> None:
    files = next(one for one in load_questionnaire().applications if one.id == "files")
    project = with_application(sample.project(), files, "medium", language("de"))
    assert len(project.workload.groups) == len(sample.project().workload.groups) + 1
    assert project.workload.groups[-1].name == "Gemeinsame Dateien"
    assert project.workload.groups[-1].disk == 2048 * GIB
    # The window may speak another language by now.
    project = with_application(project, files, "large", ENGLISH)
    assert application_size(project, files) == "large"
    row = len(project.workload.groups) - 1
    assert application_size(with_answer(project, f"workload.groups.{row}.vcpus", 7), files) == "own"
    assert with_application(project, files, None, ENGLISH).workload.groups == sample.project().workload.groups


def test_sums_become_guests_of_average_size_and_nothing_is_missing() -> None:
    def average_group(totals):
        return with_totals(new_project("en"), totals, ENGLISH).workload.groups[0]

    group = average_group(WorkloadTotals(guests=7, vcpus=20, memory=100 * GIB, disk=5 * TB))
    assert group.count * group.vcpus >= 20
    assert 0 <= group.count * group.memory - 100 * GIB < 7 * MIB
    assert 0 <= group.count * group.disk - 5 * TB < 7 * MIB
    usual = average_group(WorkloadTotals(guests=3))
    assert (usual.vcpus, usual.memory, usual.disk) == (4, 8 * GIB, 100 * GIB)
    with pytest.raises(InputFault, match="at least the count"):
        average_group(WorkloadTotals(disk=TB))


def test_the_number_of_servers_follows_from_the_number_of_people() -> None:
    assert estimate_guest_count(new_project()) is None
    project = answer_question(new_project(), question("people"), question("people").option_by_id("25"))
    assert estimate_guest_count(project) == 5


@pytest.mark.parametrize("topology", list(Topology))
def test_every_topology_has_a_sentence_without_a_term(topology: Topology) -> None:
    words = str(describe_topology_plainly(topology))
    assert not {"Ceph", "HA", "node", "cluster", "ZFS", "quorum"} & set(words.replace(".", " ").split())
