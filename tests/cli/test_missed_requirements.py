"""The terminal and the self-assessment begin with a requirement or budget that the design misses."""

from dataclasses import replace
from decimal import Decimal
from math import ceil

import pytest

from tests.support.days import DAY
from tests.support.engine.sites import project_with_sites, servers
from wizard.cli.priced_choices import PricedChoices
from wizard.cli.report import assessment_lines
from wizard.documents.blocks import KeyFigures, NoteBlock
from wizard.documents.offer.document import offer_document
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.self_assessment.result import summarise_offer

pytestmark = pytest.mark.slow

SIZER = bundled_sizer()
ONE_SITE = project_with_sites({"Main": "data"}, [servers(10)], {})
OVER_BUDGET = with_answers(ONE_SITE, {"budget.net": Decimal(3000), "offer.discount_percent": Decimal(10)})
FAR_SITES = project_with_sites(
    {"North": "data", "South": "data", "Gate": "witness"}, [servers(40)], {"survive_site_loss": True}, 30, 1
)


def terminal_text(project):
    return " ".join(" ".join(assessment_lines(project, SIZER.size(project, DAY), ENGLISH, PricedChoices())).split())


def offer_of(project):
    return make_offer(project, SIZER.size(project, DAY), on=DAY)


def expected_miss(project):
    offer = offer_of(project)
    if project is FAR_SITES:
        return str(offer.sized.missed_requirements[0])
    lowest = SIZER.size(project, DAY).budget_relaxation.lowest_total_net
    assert lowest < offer.total_net
    return f"Your requirements exceed the budget by at least {ceil(lowest - 3000):,} EUR"


@pytest.mark.parametrize("project", [OVER_BUDGET, FAR_SITES], ids=["budget", "site"])
def test_terminal_begins_with_the_miss(project):
    text = terminal_text(project)
    assert text.startswith(f"Not met: {expected_miss(project)}")
    assert "meets every requirement" not in text


@pytest.mark.parametrize("project", [OVER_BUDGET, FAR_SITES], ids=["budget", "site"])
def test_self_assessment_states_the_miss_before_any_figure(project):
    offer = offer_of(project)
    offer = replace(offer, assessed_choices=summarise_offer(project, SIZER.size(project, DAY), offer))
    blocks = offer_document(offer, ENGLISH, edition="self-assessment").blocks
    first = next(block for block in blocks if isinstance(block, NoteBlock | KeyFigures))
    if project is OVER_BUDGET:
        assert (first.tone, first.label.endswith("EUR over your budget.")) == ("warning", True)
    else:
        assert (first.label, first.text.replace("\xa0", " ")) == ("Requirement not met", expected_miss(project))


def test_budget_that_the_discounted_offer_meets_is_not_reported():
    project = with_answers(
        OVER_BUDGET, {"budget.net": offer_of(with_answers(OVER_BUDGET, {"budget.net": None})).total_net}
    )
    assert "Not met" not in terminal_text(project)
    assert "close to your budget" in str(offer_document(offer_of(project), ENGLISH, edition="self-assessment").blocks)


def test_sellers_offer_neither_prints_the_budget_nor_claims_to_meet_it():
    text = str(offer_document(offer_of(OVER_BUDGET), ENGLISH, edition="complete").blocks)
    assert "budget of" not in text
    assert "meets every requirement" not in text
