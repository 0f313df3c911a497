"""Every total says from when its example prices are, and warns once they are old."""

from datetime import date

import pytest

from tests.support.deals import SIZER, deal_of
from tests.support.documents.passages import offer_passages
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.items.validity import price_age_warnings
from wizard.sending.revisions import freeze_revision

WARNING = "The example prices of September 2026 are old, and may have changed considerably."
OLD_DAY = date(2028, 1, 20)


def offer_on(day, project=None, **answers):
    project = with_answers(project or deal_of(30).project, answers)
    return make_offer(project, SIZER.size(project, day, depth="design"), on=day)


def plain(text):
    return str(text).replace("\xa0", " ")


@pytest.mark.parametrize(
    ("day", "is_old"),
    [(date(2026, 11, 22), False), (date(2027, 3, 31), False), (date(2027, 4, 1), True), (OLD_DAY, True)],
)
def test_example_prices_are_old_six_months_after_their_month(day, is_old):
    offer = offer_on(day, **{"offer.vendor": "Example IT"})
    assert (plain(offer.price_age.label), offer.price_age.is_old) == ("example prices of September 2026", is_old)
    assert (WARNING in map(plain, price_age_warnings(offer))) == is_old
    assert (WARNING in plain(offer.caveat)) == is_old
    assert offer.sendable


def test_a_package_price_does_not_change_the_month():
    offer = offer_on(date(2026, 11, 22), **{"offer.package_price": True})
    assert (offer.view, offer.price_age) == ("customer", (date(2026, 9, 1), False))


@pytest.mark.slow
def test_an_offer_prints_the_warning():
    assert any(WARNING in plain(passage.text) for passage in offer_passages(offer_on(OLD_DAY), ENGLISH))


@pytest.mark.parametrize(("day", "is_old"), [(date(2027, 3, 1), False), (OLD_DAY, True)])
def test_a_self_assessment_at_old_prices_does_not_reassure(day, is_old):
    offer = offer_on(day, **{"offer.self_assessment": True, "budget.net": 900_000})
    estimate = offer.price_estimate
    sentence = plain(estimate.describe(offer.years))
    assert "within your budget" in sentence
    assert sentence.startswith("At the prices of September 2026, which may have changed considerably") == is_old
    assert estimate.is_reassuring != is_old
    assert ("within your budget" in plain(estimate.describe_term(offer.years))) != is_old


def test_a_sent_revision_keeps_its_words_when_its_prices_grow_old():
    offer = offer_on(date(2027, 3, 20), **{"offer.vendor": "Example IT"})
    sent = offer_on(date(2027, 4, 10), freeze_revision(offer.project, offer, ENGLISH))
    assert (sent.draft, sent.caveat) == (False, None)
