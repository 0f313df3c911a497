"""The result of a self-assessment: its rounded price, the verdict on the budget, the choices and the options."""

from __future__ import annotations

import random
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.documents import sample
from tests.support.documents.once import pdf
from tests.support.documents.reading import pdf_text
from wizard.choices.availability.failure_levels import price_level
from wizard.choices.configurator.keeping import is_fixed_or_priced, keeping_design
from wizard.choices.purchases import keeps_nodes
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.phrases.plain_language import describe_greater_site_loss, plain_backup
from wizard.flow.offers import make_offer
from wizard.flow.outcome import estimate_price
from wizard.flow.sizing import bundled_sizer
from wizard.flow.steps import PLAIN_STEPS, new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.sales.self_assessment import PriceEstimate
from wizard.model.values.durations import approximate_duration, approximate_period
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB, TB
from wizard.persistence.languages import language
from wizard.project.applications import with_default_applications
from wizard.project.from_totals import WorkloadTotals, infer_totals, sized_totals, with_totals
from wizard.project.site_layout import with_main_layout, with_site_guest_count, with_site_layout
from wizard.self_assessment.questions import (
    answer_question,
    further_answered_questions,
    load_questionnaire,
)
from wizard.self_assessment.result import SelectableResult, assess_choices, branches_restart, running_estimate
from wizard.self_assessment.standby import with_hourly_backups
from wizard.self_assessment.trade_offs import describe_reserves
from wizard.self_assessment.workload import with_staff_size, without_list
from wizard.sending.revisions import freeze_revision

SIZER = bundled_sizer()
TWELVE = with_answers(
    with_totals(new_project(), WorkloadTotals(12), ENGLISH), {"availability.ha": True, "availability.rto_minutes": 15}
)


def choices_for(project: Project) -> SelectableResult:
    assessment = SIZER.size(project, DAY, depth="offered")
    return assess_choices(project, assessment, make_offer(project, assessment, on=DAY), SIZER.size)


def check_selecting_gives_the_shown_price(selectable: SelectableResult) -> None:
    result = selectable.result
    for entry in (*result.choices, *result.cheaper_options, *result.backups):
        project = selectable.projects[entry.key]
        assessment = SIZER.size(project, DAY, depth="offered")
        assert estimate_price(assessment).total_net == entry.estimate.total_net, entry.key
        if entry not in result.backups:
            assert make_offer(project, assessment, on=DAY).price_estimate == entry.estimate, entry.key


@pytest.mark.parametrize(
    ("total", "price", "verdict"),
    [
        ("39333", "39,300", "within"),
        ("39999.40", "40,000", "within"),
        ("40000", "40,000", "within"),
        ("40012", "40,010", "above"),
        ("145149", "145,000", "above"),
    ],
)
def test_the_verdict_follows_from_the_shown_price(total: str, price: str, verdict: str) -> None:
    estimate = PriceEstimate(Decimal(total), "EUR", Decimal(40_000))
    assert str(estimate.price) == f"about {price} EUR"
    assert str(estimate.budget_note) == f"{verdict} your budget of 40,000"


def test_rounding_never_crosses_the_budget() -> None:
    generator = random.Random(1)
    for _ in range(500):
        budget = Decimal(generator.randrange(1_000, 300_000))
        estimate = PriceEstimate(budget + Decimal(generator.randrange(-60_000, 60_000)) / 100, "EUR", budget)
        assert (estimate.rounded <= budget) == estimate.fits


def test_running_estimate_states_how_the_price_changed() -> None:
    def line(before: int, currency: str = "EUR") -> str:
        now = PriceEstimate(Decimal(75_000), "EUR")
        return str(running_estimate(sample.assessment(sample.design()), now, PriceEstimate(Decimal(before), currency)))

    assert line(50_000).endswith("about 75,000 EUR, more than before")
    assert line(90_000).endswith("about 75,000 EUR, less than before")
    assert line(75_010).endswith("about 75,000 EUR")
    assert line(50_000, "CHF").endswith("about 75,000 EUR")


@pytest.mark.slow
def test_the_choices_stay_the_same_whichever_is_selected() -> None:
    first = choices_for(TWELVE)
    assert [(choice.key, choice.machines[0].count) for choice in first.result.choices] == [
        ("basic", 1),
        ("takeover", 2),
        ("lossless", 3),
    ]
    assert "Up to 15 minutes of changes may be lost" in str(first.result.choices[1].failures[0].consequence)
    for key in ("basic", "takeover"):
        after = choices_for(first.projects[key]).result
        assert (after.selected.key, after.choices) == (key, first.result.choices)
        cards = [question.id for question in further_answered_questions(first.projects[key])]
        assert cards == ([] if key == "basic" else ["downtime"]), "no tile shows the stated 15 minutes"


@pytest.mark.slow
def test_a_low_budget_gets_the_relaxations_of_expert_mode_on_paper_too() -> None:
    project = with_answers(TWELVE, {"budget.net": 25_000})
    selectable = choices_for(project)
    assessment = SIZER.size(project, DAY, depth="offered")
    result = selectable.result
    assert [choice.estimate.fits for choice in result.choices] == [True, False, False]
    assert result.selected.key == "lossless", "a budget that cannot be met lowers nothing"
    (way,) = result.cheaper_options
    assert str(way.column.title) == "Automatic restart, some data loss, with savings"
    assert str(way.column.price_notes[0]) == "Backups: To a provider.", "a tile of the page comes first"
    check_selecting_gives_the_shown_price(selectable)
    assert [str(problem.text) for problem in PLAIN_STEPS[1].problems(project, assessment)] == ["Budget: not enough"]
    offer = replace(make_offer(project, assessment, on=DAY), assessed_choices=result)
    german = language("de")
    text = " ".join(pdf_text(pdf(offer, german, edition="self-assessment")).split())
    prices = [entry.estimate.price for entry in (*result.choices, *result.cheaper_options)]
    assert all(shown.render(german) in text for shown in (result.shortfall, *prices))
    named = (*result.budget_advice, *way.column.price_notes)
    assert all(shown.render(german) in text for shown in named)


@pytest.mark.slow
def test_the_users_own_hardware_is_shown_as_it_is() -> None:
    small = SIZER.size(with_answers(TWELVE, {"workload.groups.0.count": 2}), DAY, depth="offered").chosen.configuration
    selectable = choices_for(with_answers(TWELVE, {"configuration": small, "workload.groups.0.count": 30}))
    own, automatic = selectable.result.choices
    assert (own is selectable.result.selected, str(own.title)) == (True, "Your own design")
    assert "cannot be promised" in str(own.failures[0].consequence)
    assert selectable.projects[automatic.key].configuration is None
    check_selecting_gives_the_shown_price(selectable)


@pytest.mark.slow
def test_a_sent_revision_is_the_selected_choice_at_its_sent_price() -> None:
    project = with_answers(TWELVE, {"offer.vendor": "Example Systems", "offer.discount_percent": 8})
    offer = make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)
    selectable = choices_for(freeze_revision(project, offer, ENGLISH))
    assert selectable.result.selected.estimate.total_net == offer.total_net
    assert len(selectable.result.choices) > 1
    check_selecting_gives_the_shown_price(selectable)


@pytest.mark.slow
def test_a_binding_offer_gets_no_choice_that_it_cannot_price() -> None:
    hardware = SIZER.size(TWELVE, DAY, depth="offered").chosen.configuration
    selectable = choices_for(with_answers(TWELVE, {"configuration": hardware, "offer.mode": "binding"}))
    check_selecting_gives_the_shown_price(selectable)


def test_the_totals_leave_out_the_branches_and_name_what_is_sized() -> None:
    project = with_site_layout(TWELVE, "branches", ENGLISH)
    project = with_answers(with_site_guest_count(project, 1, 2, ENGLISH), {"sites.1.count": 6})
    assert infer_totals(project) == WorkloadTotals(12)
    assert sized_totals(project) == WorkloadTotals(12, 48, 96 * GIB, 1200 * GIB)
    groups = with_totals(project, WorkloadTotals(1), ENGLISH).workload.groups
    assert [(group.count, group.site) for group in groups] == [(1, None), (2, "Branch")]


def test_unanswered_refinements_are_no_problem() -> None:
    for layout in ("single", "rooms", "standby"):
        project = with_site_layout(TWELVE, layout, ENGLISH)
        assert [problem for step in PLAIN_STEPS for problem in step.problems(project, None)] == []


@pytest.mark.parametrize(
    ("minutes", "words"),
    [
        (3, "about 3 minutes"),
        (149, "about 2 hours"),
        (150, "about 3 hours"),
        (1380, "about 23 hours"),
        (1440, "about a day"),
        (39 * 60 + 41, "about 40 hours"),
        (59 * 60, "about 59 hours"),
        (3 * 1440, "about 3 days"),
    ],
)
def test_duration_is_approximated_in_a_suitable_unit(minutes: int, words: str) -> None:
    assert str(approximate_duration(minutes)) == words
    assert str(approximate_period(minutes)) == f"for {words}"


@pytest.mark.parametrize(
    ("safety", "line", "said"),
    [
        ("elsewhere", "100", "survive a fire"),
        ("elsewhere", "10", "Mbit/s, and your Internet connection provides"),
        ("disks", "10", "Backups that are taken off site"),
        ("no", "100", "destroys data and backups."),
    ],
)
def test_consequences_state_whether_a_backup_survives_a_fire(safety: str, line: str, said: str) -> None:
    """An off-site copy that the Internet connection cannot carry does not count, even if requested."""
    project = with_default_applications(new_project(), ENGLISH)
    for name, option in (("safety", safety), ("line", line)):
        question = next(candidate for candidate in load_questionnaire().questions if candidate.id == name)
        project = answer_question(project, question, question.option_by_id(option))
    best = bundled_sizer().size(project, DAY, depth="offered").best
    assert best is not None
    assert best.design is not None
    assert said in str(plain_backup(best.design).fire)


def test_sold_size_uses_decimal_units() -> None:
    assert ENGLISH.sold_size(1_890 * 10**9) == "1.9 TB"
    assert language("de").sold_size(2 * TB) == "2 TB"
    assert ENGLISH.sold_size(600 * 10**9) == "600 GB"


@pytest.mark.slow
def test_a_short_budget_is_told_the_lowest_price_of_its_choice() -> None:
    selectable = choices_for(with_answers(TWELVE, {"budget.net": 20_000}))
    result = selectable.result
    assert str(result.shortfall) == "Your choice is about 19,300 EUR over your budget."
    assert list(map(str, result.budget_advice)) == [
        "With smaller reserves, it costs about 38,500 EUR.",
        "“No automatic restart” comes close to your budget with trade-offs.",
    ]
    assert [str(note) for note in result.selected.price_notes] == ["From 38,500 with smaller reserves"]
    raised = choices_for(selectable.projects["cheapest"]).result.selected
    assert (raised.key, raised.estimate.total_net) == ("lossless", result.selected.lowest.estimate.total_net)
    assert raised.estimate.fits
    assert raised.estimate.budget_net % 100 == 0


@pytest.mark.slow
def test_a_cheaper_backup_leaves_money_for_the_full_servers() -> None:
    unlimited = choices_for(choices_for(TWELVE).projects["takeover"])
    reduced = choices_for(with_answers(unlimited.projects["takeover"], {"budget.net": 32_000}))
    assert str(reduced.result.selected.note) == "Because of your budget: smaller reserves"
    hosted = choices_for(reduced.projects["backup-hosted"])
    assert keeps_nodes(reduced.result.selected.design, hosted.result.selected.design)
    assert hosted.result.upgrade.estimate.total_net == unlimited.result.backups[0].estimate.total_net
    assert [choice.note for choice in choices_for(hosted.projects["upgrade"]).result.choices[:2]] == [None, None]


@pytest.mark.slow
@pytest.mark.parametrize("partner", ["fixed", "margin", "sent"])
def test_a_backup_choice_keeps_the_hardware_of_a_partner(partner: str) -> None:
    answers = {"budget.net": 30_000, "availability.rpo_minutes": 15, "offer.vendor": "Example Systems"}
    deal = Deal(with_answers(TWELVE, answers))
    if partner == "fixed":
        project = with_answers(deal.project, {"configuration": deal.hardware})
    elif partner == "margin":
        project = with_answers(keeping_design(deal.project, deal.assessment), {"offer.margin_percent": 20})
    else:
        project = freeze_revision(deal.project, make_offer(deal.project, deal.assessment, on=DAY), ENGLISH)
    assert is_fixed_or_priced(project)
    for place in choices_for(project).result.backups:
        assert keeps_nodes(place.design, deal.design)
        assert place.consequence is None


@pytest.mark.slow
def test_a_dearer_and_less_safe_choice_is_shown_only_if_it_is_selected() -> None:
    project = with_main_layout(with_totals(new_project(), WorkloadTotals(60), ENGLISH), "rooms", ENGLISH)
    assert [choice.key for choice in choices_for(project).result.choices] == ["smaller", "lossless"]
    chosen = choices_for(price_level("takeover", Deal(project).pricer).project).result
    assert [choice.key for choice in chosen.choices] == ["smaller", "takeover", "lossless"]
    assert str(chosen.selected.advice) == "“Smaller reserves” costs less and protects you better."


@pytest.mark.slow
def test_the_standby_site_gets_hourly_backups_unless_someone_has_decided() -> None:
    deal = Deal(with_main_layout(TWELVE, "standby", ENGLISH))
    _, hourly = with_hourly_backups(deal.project, deal.assessment, SIZER.size, DAY)
    assert (hourly.offer_total_net, hourly.chosen.recovery.site_rpo_minutes) == (deal.total, 180)
    for answers in ({"availability.site_rpo_minutes": 2_880}, {"configuration": deal.hardware}):
        decided = Deal(with_answers(deal.project, answers))
        assert with_hourly_backups(decided.project, decided.assessment, SIZER.size, DAY)[0] is decided.project

    def size_at_a_higher_price(project, on, **options):
        return replace(SIZER.size(project, on, **options), offer_total_net=deal.total + 1)

    assert with_hourly_backups(deal.project, deal.assessment, size_at_a_higher_price, DAY)[0] is deal.project


@pytest.mark.slow
def test_the_report_of_two_rooms_names_their_link() -> None:
    deal = Deal(with_main_layout(TWELVE, "rooms", ENGLISH))
    offer = replace(
        make_offer(deal.project, deal.assessment, on=DAY), assessed_choices=choices_for(deal.project).result
    )
    text = str(offer_document(offer, ENGLISH, edition="self-assessment").blocks).replace("\\xa0", " ")
    for words in ("two separate cable routes", "of the link between the sites", "unless it affects both sites"):
        assert words in text
    assert "Your Internet line must send" not in text
    assert "(chosen)" not in text, "the protection is only assumed"


@pytest.mark.slow
def test_a_small_practice_chooses_its_size_and_its_backup():
    first = choices_for(with_staff_size(new_project(), "small", ENGLISH))
    assert str(first.result.workload).startswith("For up to 25 staff, we assume 3 virtual servers")
    pair = choices_for(first.projects["takeover"])
    assert min(other.estimate.rounded for other in pair.result.backups) == 21_600
    check_selecting_gives_the_shown_price(pair)
    for project in (first.projects["lossless"], pair.projects["backup-hosted"]):
        offer = make_offer(project, Deal(project).assessment, on=DAY)
        offer = replace(offer, assessed_choices=choices_for(project).result)
        text = pdf_text(pdf(offer, ENGLISH, edition="self-assessment"))
        assert text.index("Your answers") < text.index("Next step"), "both are on page 1"


def test_a_size_replaces_a_count_and_leaves_no_open_question_behind():
    by_size = with_staff_size(TWELVE, "small", ENGLISH)
    assert sized_totals(by_size).guests == 3
    assert with_totals(by_size, WorkloadTotals(12), ENGLISH) == TWELVE
    assert without_list(by_size, ENGLISH).unknown == ()


@pytest.mark.slow
@pytest.mark.parametrize("edition", ["bill", "offer"])
def test_sizes_are_called_assumed_until_they_are_entered(edition):
    entered = with_totals(TWELVE, WorkloadTotals(12, 30, 100 * GIB, 2000 * GIB), ENGLISH)
    for project in (TWELVE, entered):
        text = str(offer_document(Deal(project).offer, ENGLISH, edition=edition).blocks)
        assert ("we assumed the sizes of the VMs" in text) == (project is TWELVE)


@pytest.mark.slow
def test_the_restart_in_branches_is_bought_and_given_up_at_the_shown_price():
    deal = deal_of(10, "branches")
    for _ in range(2):
        selectable = choices_for(deal.project)
        after = Deal(selectable.projects["branches"])
        assert after.total == selectable.result.branch_restart.estimate.total_net
        assert branches_restart(after.design) != branches_restart(deal.design)
        deal = after


@pytest.mark.slow
def test_a_dearer_choice_that_loses_more_with_a_site_is_marked() -> None:
    choices = choices_for(with_main_layout(TWELVE, "standby", ENGLISH)).result.choices
    cheapest, *_, dearest = sorted(choices, key=lambda choice: choice.estimate.total_net)
    assert cheapest.design.recovery.site_rpo_minutes < dearest.design.recovery.site_rpo_minutes
    assert describe_greater_site_loss(dearest, choices) is not None
    assert describe_greater_site_loss(cheapest, choices) is None


@pytest.mark.slow
def test_a_choice_says_that_the_budget_has_dropped_its_backup_copy() -> None:
    deal = deal_of(6, "standby", availability__rpo_minutes=15, availability__site_rpo_minutes=30)
    deal.answer({"budget.net": int(deal.total) - 8_000})
    assert deal.design.backup_copy == "dropped"
    assert "no second copy of the backups" in str(describe_reserves(deal.project, deal.assessment, deal.design))


@pytest.mark.slow
def test_a_standby_site_gets_the_better_method_at_the_same_price() -> None:
    eight = with_answers(with_totals(new_project(), WorkloadTotals(8), ENGLISH), {"availability.ha": False})
    single = with_main_layout(eight, "standby", ENGLISH)
    assert SIZER.size(single, DAY, depth="offered").chosen.standby.method == "zsync"
