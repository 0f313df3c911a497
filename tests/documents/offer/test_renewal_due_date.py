"""A renewal asks for an order by its due date only if it can be ordered until then."""

from datetime import timedelta

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal
from tests.support.renewals import NODE_KEYS, renewal_project
from wizard.documents.offer.pages.renewal import describe_renewal


@pytest.mark.parametrize(
    ("mode", "days", "request_text"),
    [
        ("indication", 10, ""),
        ("indication", -10, ""),
        ("binding", 60, ""),
        ("binding", 10, "To avoid a gap, please order before that day."),
        ("binding", -10, "Please order as soon as possible."),
    ],
)
def test_only_a_binding_offer_that_is_still_valid_asks_for_the_order(mode, days, request_text):
    project = renewal_project(NODE_KEYS | {"due": DAY + timedelta(days)}, renewal_only=True)
    text = str(describe_renewal(Deal(project).terms(mode=mode).offer))
    _, due, request = text.split(".", 2)
    assert due.startswith(" The renewal is due on" if days > 0 else " The renewal is already due")
    assert request.strip() == request_text
