"""The project in a customer's file gives the same prices as the seller's, and holds no cost or margin."""

import re

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import (
    BOOT_DRIVES,
    CARD,
    MEMORY,
    SERVER,
    SIZER,
    after_days,
    entered,
    line_of,
    offer_of,
    own_list_sizer,
    priced_server,
    sent,
    tiny_project,
)
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answers
from wizard.model.results.assessment import Verdict
from wizard.offer.items.position_edits import add_position, add_spare, change_edit, change_terms

AT_OFFICE = f"{BOOT_DRIVES}@Office"
AT_SHOPS = f"{BOOT_DRIVES}@Shop"
COST_OR_MARGIN = re.compile(r'"(purchase_net|known_cost_net|markup_percent|\w*margin_percent)":(?!null)')
DISCOUNT = re.compile(r'"(selling_)?discount_percent":(?!null)')


def margin_on_a_part():
    return entered(tiny_project("server"), MEMORY, purchase_net=700, margin_percent=30)


def markup_on_a_lump_sum():
    terms = {"kind": "lump-sum", "quantity": 3, "purchase_net": 600, "markup_percent": 25}
    return add_position(tiny_project("server"), "Audit", **terms)


def usual_margin():
    return entered(change_terms(tiny_project("server"), usual_margin_percent=20), MEMORY, purchase_net=700)


def margin_and_discount_on_a_row():
    return entered(priced_server(with_costs=True), SERVER, selling_discount_percent=10, margin_percent=30)


def cost_of_a_whole_server():
    project = change_terms(tiny_project("server"), margin_percent=20)
    return entered(project, SERVER, purchase_net=6000, selling_discount_percent=10)


def server_with_only_a_cost():
    return entered(tiny_project("server"), SERVER, purchase_net=6000)


def server_that_changed_after_it_was_priced():
    project = entered(tiny_project("server"), SERVER, purchase_net=6000, unit_net=9000)
    return with_answers(project, {"preferences.platform": "tower-entry-1s", "preferences.drives_per_node": 4})


def cost_at_one_site():
    return change_edit(tiny_project("branches"), AT_OFFICE, purchase_net=100, margin_percent=50)


def another_margin_at_one_site():
    project = entered(tiny_project("branches"), AT_OFFICE, purchase_net=100, margin_percent=50)
    return change_edit(add_spare(project, line_of(project, AT_SHOPS)), AT_SHOPS, margin_percent=20)


def hidden_discounts():
    project = entered(priced_server(show_discounts=False), CARD, selling_discount_percent=10)
    return entered(add_position(project, "Rack", unit_net=500, discount_percent=20), MEMORY, selling_discount_percent=5)


def hidden_discount_on_a_server():
    return entered(priced_server(show_discounts=False), SERVER, unit_net=9000, selling_discount_percent=10)


def hidden_discount_with_a_price_at_each_site():
    project = change_terms(tiny_project("branches"), show_discounts=False)
    project = entered(project, AT_OFFICE, selling_discount_percent=10)
    return change_edit(change_edit(project, AT_OFFICE, list_net=200), AT_SHOPS, purchase_net=100, margin_percent=50)


DEALS = pytest.mark.parametrize(
    "make_project",
    [
        margin_on_a_part,
        markup_on_a_lump_sum,
        usual_margin,
        margin_and_discount_on_a_row,
        cost_of_a_whole_server,
        server_with_only_a_cost,
        server_that_changed_after_it_was_priced,
        cost_at_one_site,
        another_margin_at_one_site,
        hidden_discounts,
        hidden_discount_on_a_server,
        hidden_discount_with_a_price_at_each_site,
    ],
)


def amounts(project):
    return {line.key: line.net for line in offer_of(project).lines if line.net}


@DEALS
def test_the_shared_project_and_its_revision_have_the_offers_amounts_without_their_derivation(make_project):
    project = make_project()
    shared = offer_of(sent(project), "customer").project
    assert amounts(shared) == amounts(project)
    (revision,) = shared.revisions
    assert not COST_OR_MARGIN.search(shared.model_dump_json())
    for terms in (shared.offer, revision.asked.offer):
        assert terms.show_discounts or not DISCOUNT.search(terms.model_dump_json())
    if not project.offer.server_prices:
        assert amounts(revision.asked) == amounts(project)


def test_a_shown_discount_stays_in_the_shared_project():
    project = entered(priced_server(), CARD, selling_discount_percent=10)
    assert line_of(offer_of(project, "customer").project, CARD).discount_percent == 10
    chassis = offer_of(offer_of(cost_of_a_whole_server(), "customer").project).lines[0]
    assert (chassis.list_net, chassis.discount_percent) == (7500, 10)


def test_no_design_at_the_sellers_cost_reaches_the_customer():
    project = tiny_project("server")
    assessment = own_list_sizer(has_only_costs=True).size(project, DAY)
    assert sum(topology.design is not None for topology in assessment.topologies) > 1
    offer = make_offer(project, assessment, on=DAY)
    assert [topology.id for topology in offer.assessment.topologies if topology.design] == [offer.topology]
    assert not any(line.purchase_net or line.at_cost for line in offer.sized.bill)


@pytest.mark.parametrize("show_budget", [True, False])
def test_the_budget_reaches_the_customer_only_on_request(show_budget):
    project = change_terms(tiny_project("server", budget={"net": 1000}), show_budget=show_budget)
    assessment = make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY).assessment
    mentions = [
        assessment.budget_net is not None,
        any(topology.verdict is Verdict.OVER_BUDGET for topology in assessment.topologies),
    ]
    assert mentions == [show_budget] * 2


@pytest.mark.parametrize(
    ("mode", "end_assumed", "days", "is_shown"),
    [
        ("binding", False, 0, True),
        ("binding", True, 0, False),
        ("binding", True, 21, True),
        ("tender", False, 0, False),
    ],
)
def test_the_customer_sees_a_prices_last_day_unless_it_is_assumed_or_a_bid_replaces_it(
    mode, end_assumed, days, is_shown
):
    project = change_terms(tiny_project("server"), mode=mode)
    line = line_of(project, MEMORY, view="customer", on=after_days(days), sizer=own_list_sizer(end_assumed=end_assumed))
    assert line.price_valid_until == (after_days(20) if is_shown else None)
