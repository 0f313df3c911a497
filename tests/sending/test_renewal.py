"""A sent revision keeps its dates; renewing an expired one makes the next revision."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.offers.revisions import (
    SIZER,
    offer_on,
    sent,  # noqa: F401 - a fixture
)
from wizard.flow.offers import make_offer
from wizard.model.sales.conditions import CONDITIONS_TITLE
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.sending.revisions import freeze_revision
from wizard.sending.status import offer_state, with_revision_outcome

pytestmark = pytest.mark.slow
PRICES_EXPIRED = date(2029, 3, 1)


def all_prices_expired(offer):
    return all(line.price_stale for line in offer.lines if line.priced and not line.is_estimate)


@pytest.mark.parametrize(("on", "state"), [(DAY + timedelta(3), "sent"), (PRICES_EXPIRED, "expired")])
def test_unchanged_revision_is_the_same_offer_on_any_day(sent, on, state):  # noqa: F811
    offer = offer_on(sent, on)
    assert (offer.revision, offer.date, offer.valid_until) == ("A", DAY, sent.revisions[0].valid_until)
    assert not all_prices_expired(offer)
    assert offer == offer_on(sent, DAY)
    assert offer_state(offer, on) == state


def test_recorded_validity_applies_even_if_it_would_be_calculated_differently(sent):  # noqa: F811
    until = DAY + timedelta(2)
    older = sent.revisions[0].model_copy(update={"valid_until": until, "result": ""})
    project = sent.model_copy(update={"revisions": (older,)})
    offer = make_offer(project, SIZER.size(project, PRICES_EXPIRED), on=PRICES_EXPIRED)
    assert (offer.date, offer.valid_until) == (DAY, until)


def test_changed_offer_is_dated_today(sent):  # noqa: F811
    discounted = offer_on(change_terms(sent, discount_percent=Decimal(2)), PRICES_EXPIRED, renew=True)
    assessment = SIZER.size(sent, DAY)
    other = next(judged.id for judged in assessment.topologies if judged.design and judged is not assessment.best)
    other_topology = offer_on(sent, PRICES_EXPIRED, topology=other)
    for offer in (discounted, other_topology):
        assert (offer.revision, offer.date, all_prices_expired(offer)) == ("B", PRICES_EXPIRED, True)
        assert "Valid until" not in [str(row.label) for row in offer.revision_changes.summary]


def test_renewal_is_the_next_revision_at_todays_price_validity(sent):  # noqa: F811
    renewal = offer_on(sent, PRICES_EXPIRED, renew=True)
    assert (renewal.revision, renewal.date, all_prices_expired(renewal)) == ("B", PRICES_EXPIRED, True)
    assert (renewal.number, renewal.total_net) == (sent.revisions[0].number, sent.revisions[0].total_net)
    assert [str(row.label) for row in renewal.revision_changes.summary] == ["Valid until", str(CONDITIONS_TITLE)]
    renewed = freeze_revision(sent, renewal, ENGLISH)
    again = offer_on(renewed, PRICES_EXPIRED + timedelta(5))
    assert (again.revision, again.date, again.valid_until) == ("B", PRICES_EXPIRED, renewal.valid_until)


@pytest.mark.parametrize(("days_late", "outcome"), [(0, None), (1, "accepted"), (1, "declined")])
def test_valid_or_answered_revision_is_not_renewed(sent, days_late, outcome):  # noqa: F811
    project = with_revision_outcome(sent, "A", outcome)
    offer = offer_on(project, sent.revisions[0].valid_until + timedelta(days_late), renew=True)
    with pytest.raises(InputFault, match="nothing has changed"):
        freeze_revision(project, offer, ENGLISH)
