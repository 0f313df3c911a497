"""One confirmation settles accessories, warranty and subscriptions."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.prices.configured_servers import configured, offer_of
from wizard.flow.offer.confirmation import confirm_prices
from wizard.flow.offer.order_checks import is_at_list_price, is_cable
from wizard.flow.offer.position_edits import change_position, change_terms
from wizard.flow.offer.send_checks import group_remarks_by_reason
from wizard.flow.offer.server_prices import has_example_prices


@pytest.fixture(scope="module")
def priced():
    project = change_terms(configured(), vendor="Example Ltd", warranty="3 years", mode="binding")
    offer = offer_of(project)
    for line in offer.lines:
        if offer.has_example_price(line) and not line.is_estimate and not is_at_list_price(line, offer):
            project = change_position(project, line, unit_net=Decimal(100))
    return project


def test_one_sentence_blocks_until_it_is_confirmed(priced):
    offer = offer_of(priced)
    (server,) = (line for line in offer.lines if line.group == "nodes")
    (blocker,) = group_remarks_by_reason(remark for remark in offer.remarks if remark.level == "blocker")
    assert server.needs_warranty
    assert str(server.text) in str(blocker)
    assert has_example_prices(offer.assessment, priced.offer)
    project = confirm_prices(priced, offer, DAY)
    confirmed = offer_of(project)
    assert confirmed.sendable
    assert not confirmed.indicative
    assert not has_example_prices(confirmed.assessment, project.offer)


def test_cables_do_not_block_a_bid(priced):
    offer = offer_of(change_terms(priced, mode="tender"))
    cables = {line.key for line in offer.lines if is_cable(line, offer)}
    assert cables
    assert cables.isdisjoint(remark.key for remark in offer.remarks if remark.level == "blocker")
