"""A revision without a stored result, as in a customer's file or from an early release, keeps what was sent."""

import pytest

from tests.support.offers.tiny_deals import (
    CHASSIS,
    ESTIMATE,
    MEMORY,
    PART_PRICES,
    entered,
    line_of,
    offer_of,
    own_list_sizer,
    priced_server,
    sent,
    tiny_project,
)
from wizard.model.inputs.answers import with_answers
from wizard.offer.items.position_edits import add_position, add_spare, change_terms


def without_result(project, **position_fields):
    (revision,) = project.revisions
    positions = tuple(position.model_copy(update=position_fields) for position in revision.positions)
    revision = revision.model_copy(update={"result": "", "positions": positions})
    return project.model_copy(update={"revisions": (revision,)})


def stated(offer):
    return [(line.key, line.quantity, line.unit_net, line.net) for line in offer.lines]


@pytest.mark.parametrize("has_terms", [True, False])
def test_sent_prices_stay_when_the_list_changes(has_terms):
    project = add_position(tiny_project("server"), "Audit", kind="lump-sum", quantity=3, unit_net=900)
    project = entered(add_spare(project, line_of(project, MEMORY)), CHASSIS, selling_discount_percent=10)
    as_sent = offer_of(project)
    project = without_result(sent(project), **({} if has_terms else {"terms": None}))
    rebuilt = offer_of(project, sizer=own_list_sizer(has_only_costs=True, factor=2))
    assert (rebuilt.draft, rebuilt.at_cost, stated(rebuilt)) == (False, False, stated(as_sent))
    # Today's list price must not stand beside the sent price.
    assert rebuilt.lines[0].list_net == (as_sent.lines[0].list_net if has_terms else None)
    assert not any(line.on_request for line in rebuilt.lines)


def with_shares():
    """Return a server whose price of 7,000 is divided among its parts, as release 0.4.0 stored it."""
    prices = {**PART_PRICES, ESTIMATE: 1000}
    edits = [{"key": key, "unit_net": price, "divided": ["unit_net"]} for key, price in prices.items()]
    return change_terms(tiny_project("server"), edits=edits)


def test_shares_of_a_servers_price_are_confirmed_again_once_its_contents_differ_from_those_sent():
    project = sent(with_shares())
    unchanged = line_of(change_terms(project, valid_days=10), CHASSIS)
    assert (unchanged.unit_net, unchanged.price_estimated) == (7000, False)
    pins = {"platform": "tower-entry-1s", "drive": "ssd-sata-ri-1.92tb", "cpu": "xeon-6353p", "drives_per_node": 4}
    larger = with_answers(project, {f"preferences.{pin}": value for pin, value in pins.items()})
    assert line_of(larger, CHASSIS).price_estimated


def test_a_revision_is_rebuilt_with_one_price_or_with_shares_as_it_was_sent():
    whole = without_result(sent(with_shares()))
    assert line_of(whole, CHASSIS).is_whole_server
    (by_parts,) = sent(priced_server()).revisions
    divided = whole.model_copy(
        update={"revisions": (whole.revisions[0].model_copy(update={"positions": by_parts.positions}),)}
    )
    assert (line_of(divided, CHASSIS).is_whole_server, line_of(divided, MEMORY).is_included) == (False, False)
