"""The one-line estimate of a self-assessment, and the concessions proposed when it is over budget."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from tests.documents import sample
from wizard.documents.offer.plain_language import PriceRange, approximate_duration, describe_consequences, price_range
from wizard.engine.choice.ranking import apply_budget
from wizard.flow.guided.applications import with_default_applications
from wizard.flow.guided.questions import (
    SurveyQuestion,
    answer_question,
    load_questionnaire,
    selected_option,
    skipped_questions,
)
from wizard.flow.guided.self_assessment import find_concessions, is_over_budget, running_estimate
from wizard.flow.guided.steps import new_project
from wizard.flow.project.answers import with_answer
from wizard.flow.sizing import bundled_sizer
from wizard.model.assessment import Assessment
from wizard.model.project import Project
from wizard.model.text import ENGLISH
from wizard.model.units import TB
from wizard.persistence.languages import language

DAY = date(2026, 11, 22)


def assessment_with_total(total: str, currency: str = "EUR") -> Assessment:
    """Return an assessment whose recommended design costs ``total``."""
    design = sample.design()
    return sample.assessment(replace(design, price=replace(design.price, total_net=Decimal(total), currency=currency)))


@pytest.mark.parametrize(
    ("amount", "low", "high"),
    [
        ("100000.00", 70_000, 130_000),
        ("127345.67", 89_000, 170_000),
        ("2860.00", 2000, 3800),
        ("7.00", 4, 10),
        ("0.00", 0, 0),
    ],
)
def test_price_range_covers_the_tolerance_with_two_significant_digits(amount: str, low: int, high: int) -> None:
    assert price_range(Decimal(amount)) == PriceRange(low, high)


def test_running_estimate_states_how_the_price_changed() -> None:
    current = assessment_with_total("100000.00")
    estimate = str(running_estimate(current))
    assert estimate.endswith("roughly 70,000 to 130,000 EUR")
    assert running_estimate(None) is None
    assert str(running_estimate(current, assessment_with_total("50000.00"))) == f"{estimate}, more than before"
    assert str(running_estimate(current, assessment_with_total("200000.00"))) == f"{estimate}, less than before"
    # A change too small to alter the range is not reported, and different currencies are not compared.
    assert str(running_estimate(assessment_with_total("75010.00"), assessment_with_total("75000.00"))).endswith(
        "52,000 to 98,000 EUR"
    )
    assert str(running_estimate(current, assessment_with_total("50000.00", "CHF"))) == estimate


@pytest.mark.slow
def test_each_concession_is_a_survey_answer_that_meets_the_budget() -> None:
    sizer = bundled_sizer()

    def size(project: Project) -> Assessment:
        return sizer.size(project, DAY)

    project = with_answer(with_default_applications(new_project(), ENGLISH), "budget.net", Decimal("40000.00"))
    downtime = next(question for question in load_questionnaire().questions if question.id == "downtime")
    project = answer_question(project, downtime, downtime.option_by_id("half-day"))
    assert is_over_budget(size(project))
    concessions = find_concessions(project, size).concessions
    assert "downtime" in [concession.question.id for concession in concessions]
    for concession in concessions:
        assert concession.question.negotiable
        assert concession.option is not selected_option(concession.question, project)
        relaxed = size(answer_question(project, concession.question, concession.option))
        assert not is_over_budget(relaxed)
        assert relaxed.best is not None
        assert relaxed.best.design is not None
        assert concession.band == price_range(relaxed.best.design.price.total_net)


def fake_size(project: Project) -> Assessment:
    """Price a project at 60,000, less 20,000 for a long downtime and 10,000 for a three-year horizon."""
    price = Decimal(60_000)
    if selected_option(question_by_id("downtime"), project) == question_by_id("downtime").option_by_id("days"):
        price -= 20_000
    if selected_option(question_by_id("years"), project) == question_by_id("years").option_by_id("3"):
        price -= 10_000
    assessment = assessment_with_total(str(price))
    design = assessment.chosen
    line = replace(design.bill[0], quantity=1, unit_net=price, net=price, per="once")
    topologies = sample.assessment(replace(design, bill=(line,))).topologies
    budget = project.budget.net
    return replace(assessment, budget_net=budget, topologies=tuple(apply_budget(one, budget) for one in topologies))


def question_by_id(question_id: str) -> SurveyQuestion:
    return next(question for question in load_questionnaire().questions if question.id == question_id)


@pytest.mark.parametrize(
    ("limit", "answers", "together", "least"),
    [
        (45_000, ["downtime"], False, None),
        (35_000, ["downtime", "years"], True, None),
        (25_000, ["downtime", "years"], True, PriceRange(21_000, 39_000)),
    ],
)
def test_too_low_a_budget_always_yields_concessions(
    limit: int, answers: list[str], together: bool, least: PriceRange | None
) -> None:
    project = with_answer(with_default_applications(new_project(), ENGLISH), "budget.net", Decimal(limit))
    for question_id, option in (("downtime", "half-day"), ("years", "5")):
        project = answer_question(
            project, question_by_id(question_id), question_by_id(question_id).option_by_id(option)
        )
    result = find_concessions(project, fake_size)
    assert ([concession.question.id for concession in result.concessions], result.together, result.lowest_band) == (
        answers,
        together,
        least,
    )


@pytest.mark.parametrize(
    ("minutes", "words"),
    [
        (3, "about 3 minutes"),
        (150, "about 2 hours"),
        (1380, "about 23 hours"),
        (1440, "about a day"),
        (39 * 60 + 41, "about 40 hours"),
        (59 * 60, "about 59 hours"),
        (3 * 1440, "about 3 days"),
    ],
)
def test_duration_is_approximated_in_a_suitable_unit(minutes: int, words: str) -> None:
    assert str(approximate_duration(minutes)) == words


@pytest.mark.parametrize(
    ("safety", "line", "said"),
    [
        ("elsewhere", "100", "is kept off site, safe from fire"),
        ("elsewhere", "10", "Mbit/s, and your Internet connection provides"),
        ("disks", "10", "Backups that are taken off site"),
        ("no", "100", "would also destroy the backups."),
    ],
)
def test_consequences_state_whether_a_backup_survives_a_fire(safety: str, line: str, said: str) -> None:
    """An off-site copy that the Internet connection cannot carry does not count, even if requested."""
    project = with_default_applications(new_project(), ENGLISH)
    for name, option in (("safety", safety), ("line", line)):
        question = next(candidate for candidate in load_questionnaire().questions if candidate.id == name)
        project = answer_question(project, question, question.option_by_id(option))
    best = bundled_sizer().size(project, DAY).best
    assert best is not None
    assert best.design is not None
    assert said in " ".join(map(str, describe_consequences(best.design)))


def test_skipped_questions_exclude_answered_and_unknown_ones() -> None:
    project = new_project()
    first, second, *_ = load_questionnaire().questions
    assert skipped_questions(project)[:2] == [first, second]
    project = answer_question(
        answer_question(project, first, first.assumed_option, known=False), second, second.visible_options[1]
    )
    assert [question.id for question in skipped_questions(project)][:1] == [load_questionnaire().questions[2].id]


def test_sold_size_uses_decimal_units() -> None:
    assert ENGLISH.sold_size(1_890 * 10**9) == "1.9 TB"
    assert language("de").sold_size(2 * TB) == "2 TB"
    assert ENGLISH.sold_size(600 * 10**9) == "600 GB"
