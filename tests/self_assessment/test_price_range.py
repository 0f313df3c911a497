"""A self-assessment promises no fit that rests on example prices."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.documents.reading import pdf_text
from wizard.cli.priced_choices import PricedChoices
from wizard.cli.report import assessment_lines
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.sales.self_assessment import DesignChoice, LowestPrice, PricedOption, PriceEstimate, SelfAssessment
from wizard.model.values.text import ENGLISH, Text
from wizard.self_assessment.result import with_self_assessment

SIZER = bundled_sizer()


def estimate(total, margin=4_000):
    return PriceEstimate(Decimal(total), "EUR", Decimal(40_000), Decimal(margin))


def choice(title, price, **fields):
    return DesignChoice(title, Text("{text}", text=title), None, price, (), (), **fields)


def sized(**fields):
    groups = [{"count": 12, "vcpus": 4, "memory": "8 GiB", "disk": "100 GiB"}]
    data = {"format": "rackwright-project/1", "workload": {"groups": groups}, "offer": {"self_assessment": True}}
    project = Project.model_validate(data | fields)
    assessment = SIZER.size(project, DAY, depth="offered")
    return project, assessment, make_offer(project, assessment, on=DAY)


@pytest.mark.parametrize(
    ("total", "margin", "shown", "verdict"),
    [
        (36_000, 4_000, "36,000 to 40,000 EUR", "within"),
        (36_010, 4_000, "36,000 to 40,010 EUR", "close to"),
        (40_000, 4_000, "40,000 to 44,000 EUR", "close to"),
        (40_010, 4_000, "40,010 to 44,000 EUR", "above"),
        (40_000, 0, "about 40,000 EUR", "within"),
    ],
)
def test_only_a_range_that_fits_as_a_whole_is_within_the_budget(total, margin, shown, verdict):
    price = estimate(total, margin)
    assert (str(price.price_range), str(price.budget_note)) == (shown, f"{verdict} your budget of 40,000")


def test_no_advice_promises_that_a_close_price_fits():
    dear = choice("Dear", estimate(50_000))
    close = choice("Close", estimate(39_000))
    reducible = choice("Cut", estimate(45_000), lowest=LowestPrice(estimate(39_000), Text("simpler parts")))
    upgrade = PricedOption("upgrade", Text("Choose better equipment"), estimate(39_000))
    sentences = (
        *SelfAssessment(dear, (close, dear)).budget_advice,
        *SelfAssessment(dear, (reducible, dear)).budget_advice,
        SelfAssessment(close, (close,), upgrade=upgrade).upgrade_note,
    )
    assert ["close to your budget" in str(sentence) for sentence in sentences] == [True] * 3


def test_the_rule_adds_to_the_example_hardware_alone():
    *_, offer = sized(rules={"estimate.example_price_margin": 0.5})
    subscriptions = sum(line.net for line in offer.lines if line.counted and line.group == "subscriptions")
    hardware = offer.total_net - offer.years * subscriptions
    assert subscriptions > 0
    assert offer.price_estimate.margin_net == hardware / 2


def test_the_sellers_own_prices_give_one_figure():
    *_, offer = sized()
    groups = tuple(
        replace(group, lines=tuple(replace(line, price_entered=True, price_indicative=False) for line in group.lines))
        for group in offer.groups
    )
    price = replace(offer, groups=groups).price_estimate
    assert price.price_range == price.price


@pytest.mark.slow
def test_the_report_the_other_documents_and_the_terminal_give_the_same_range():
    *_, free = sized()
    project, assessment, offer = sized(budget={"net": int(free.total_net) + 100})
    assert offer.total_net == free.total_net, "the margin cuts no hardware"
    price = offer.price_estimate
    texts = [" ".join(assessment_lines(project, assessment, ENGLISH, PricedChoices()))]
    assessed = with_self_assessment(offer, project, assessment, SIZER.size)
    for edition in ("self-assessment", "offer", "complete"):
        (content,) = order_contents(assessed, ENGLISH, Order(kinds=("pdf",), edition=edition)).values()
        texts.append(pdf_text(content))
    for text in texts:
        words = " ".join(text.split())
        assert str(price.price_range) in words
        assert "close to your budget" in words
        assert "within the budget" not in words
