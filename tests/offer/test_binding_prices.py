"""What the seller must settle before prices bind them, and for how long they then do."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import (
    CABLES,
    CARD,
    CHASSIS,
    ESTIMATE,
    MEMORY,
    PROCESSOR,
    SERVER,
    SIZER,
    SUBSCRIPTION,
    after_days,
    changed,
    entered,
    line_of,
    offer_of,
    own_list_sizer,
    priced_server,
    sent,
    tiny_project,
    with_services,
)
from tests.support.prices.configured_servers import recognise, with_quoted_nodes
from tests.support.prices.server_quotes import quote
from wizard.model.inputs.answers import with_answers
from wizard.model.values.faults import InputFault
from wizard.offer.checks.open_points import open_points
from wizard.offer.editing.confirmation import confirm_prices, price_questions
from wizard.offer.editing.target_price import with_target_price
from wizard.offer.editing.usual_terms import with_usual_margin
from wizard.offer.items.position_edits import add_position, change_terms, remove_position
from wizard.offer.items.subscription_list import bundled_subscription_lines, has_ended_subscriptions
from wizard.offer.items.validity import price_age_warnings
from wizard.offer.revision_labels import is_renewable

BINDING = {"mode": "binding", "warranty": "3 years"}
LIST_END = SIZER.catalogue.parts["pve-basic-1"].price.valid_until
AFTER_LIST_END = after_days((LIST_END - DAY).days + 1)


def confirmed(project, on=DAY, **options):
    return confirm_prices(project, offer_of(project, on=on), on, **options)


def ready(**terms):
    """Return a binding offer of the single server that can be sent."""
    return confirmed(priced_server(**BINDING | terms))


def blockers(project, **options):
    """Return the item or, without one, the subject of each blocker."""
    return {
        remark.key or remark.subject for remark in offer_of(project, **options).remarks if remark.level == "blocker"
    }


def actions(project, **options):
    return [str(point.action) for point in open_points(offer_of(project, **options))]


def test_list_prices_need_one_confirmation_which_changes_no_amount():
    project = priced_server(**BINDING)
    assert (blockers(project), actions(project)) == ({SUBSCRIPTION}, ["Confirm the list prices"])
    (answer,) = price_questions(offer_of(project))["subscriptions"].answers
    offer = offer_of(confirmed(project))
    assert (offer.sendable, offer.indicative, price_questions(offer)) == (True, False, {})
    assert (offer.total_net, answer.difference_net) == (offer_of(project).total_net, 0)
    assert price_questions(offer_of(priced_server())) == {}


def test_a_confirmation_does_not_make_an_example_price_of_hardware_the_sellers():
    project = confirmed(changed(priced_server(**BINDING), CARD, unit_net=None))
    assert (blockers(project), actions(project)) == ({CARD}, ["Complete the items"])


@pytest.mark.parametrize("keeps_estimates", [True, False])
def test_either_answer_on_the_estimate_costs_what_it_says(keeps_estimates):
    project = changed(priced_server(**BINDING, discount_percent=10), ESTIMATE, unit_net=None)
    before = offer_of(project)
    estimate = line_of(project, ESTIMATE).net
    answers = price_questions(before)["accessories"].answers
    (answer,) = (answer for answer in answers if answer.keeps_estimates == keeps_estimates)
    assert answer.difference_net == (0 if keeps_estimates else -estimate * Decimal("0.9"))
    project = confirmed(project, keeps_estimates=keeps_estimates)
    assert offer_of(project).total_net == before.total_net + answer.difference_net
    assert not blockers(project)
    # Only without the item does the chassis itself promise the accessories.
    assert ("cords" in line_of(project, CHASSIS).article.includes) != keeps_estimates


def test_a_kept_estimate_is_charged_at_every_site():
    project = change_terms(tiny_project("rooms"), **BINDING)
    kept = offer_of(confirmed(project, keeps_estimates=True))
    assert kept.total_net == offer_of(project).total_net
    assert not any(line.is_estimate for line in kept.lines)


def test_a_price_for_the_whole_server_asks_again_about_an_estimate_that_was_kept():
    kept = confirmed(change_terms(tiny_project("server"), **BINDING), keeps_estimates=True)
    priced = entered(kept, SERVER, unit_net=9000)
    assert actions(priced) == ["Confirm what the prices include"]
    assert actions(confirmed(priced)) == []


def test_what_a_servers_price_includes_is_asked_only_once_it_has_a_price():
    with_cost = entered(change_terms(tiny_project("server"), **BINDING), SERVER, purchase_net=5000)
    assert "accessories" not in price_questions(offer_of(with_cost))
    assert CHASSIS in blockers(confirmed(with_cost))
    with_price = entered(with_cost, SERVER, unit_net=9000)
    assert len(price_questions(offer_of(with_price))["accessories"].answers) == 1
    assert not blockers(confirmed(with_price))


def test_a_better_warranty_has_to_be_confirmed_again():
    project = confirmed(entered(change_terms(tiny_project("server"), **BINDING), SERVER, unit_net=9000))
    assert not blockers(change_terms(project, warranty="2 years"))
    better = change_terms(project, warranty="5 years")
    assert blockers(better) == {CHASSIS}
    assert CHASSIS in blockers(change_terms(better, mode="tender"))
    assert not blockers(confirmed(better))
    assert not blockers(changed(better, CHASSIS, support="5 years by the manufacturer"))


def test_a_quoted_server_promises_more_than_its_suppliers_warranty_only_after_a_confirmation():
    server = recognise(quote(count=1, warranty="3 years"), SIZER.catalogue)
    project = with_quoted_nodes(change_terms(tiny_project("server"), **BINDING), server, SIZER, DAY)

    def warranty(project):
        line = offer_of(project).lines[0]
        return line.article.warranty, line.needs_warranty

    assert warranty(project) == ("3 years", False)
    longer = change_terms(project, warranty="5 years")
    assert warranty(longer) == ("3 years", True)
    assert warranty(confirmed(longer)) == ("5 years", False)
    assert warranty(change_terms(confirmed(longer), warranty="2 years")) == ("3 years", False)


def test_a_missing_warranty_blocks_a_binding_offer():
    project = ready(warranty="")
    assert (blockers(project), actions(project)) == ({CHASSIS}, ["Enter the warranty"])
    assert not blockers(changed(project, CHASSIS, support="3 years on site"))


def test_a_bid_names_its_products_and_its_last_day():
    bid = change_terms(ready(), mode="tender", binding_until=DAY)
    generic = {line.key for line in offer_of(bid).lines if line.article.of_class} - {CABLES}
    assert blockers(bid) == generic != set()
    for key in generic:
        bid = changed(bid, key, number="EX-1", text="Example product")
    assert (blockers(bid), actions(bid)) == (set(), [])
    assert (
        actions(bid, on=after_days(1)) == actions(change_terms(bid, binding_until=None)) == ["Enter the binding date"]
    )


@pytest.mark.parametrize(
    ("price", "is_blocked"),
    [({}, True), ({"unit_net": 0}, False), ({"unit_net": 900, "selling_discount_percent": 100}, False)],
    ids=str,
)
def test_an_item_without_a_price_blocks_unless_it_is_given_away(price, is_blocked):
    assert bool(blockers(add_position(ready(), "Workshop", **price))) == is_blocked


def test_services_that_were_proposed_without_a_day_rate_are_not_given_away():
    assert "service.migration" in blockers(with_services(ready(), Decimal(0)))


@pytest.mark.parametrize(("discount", "expected"), [(Decimal("19.99"), set()), (20, {"margin"})])
def test_a_discount_on_the_whole_offer_may_not_take_an_item_down_to_its_cost(discount, expected):
    project = ready(with_costs=True, discount_percent=discount)
    assert blockers(project) == expected
    assert actions(project) == (["Check the prices"] if expected else [])
    assert not blockers(change_terms(project, margin_reason="A reference customer"))
    assert not blockers(change_terms(project, mode="indication"))


def test_only_the_known_costs_of_a_server_block_its_price():
    project = changed(ready(with_costs=True), CARD, purchase_net=None)
    # 4,560 of the cost are known, and the card counts at its price of 300.
    assert "margin" in blockers(entered(project, SERVER, unit_net=4560))
    assert "margin" not in blockers(entered(project, SERVER, unit_net=4561))


def test_an_offer_ends_with_its_first_price_that_has_not_yet_expired():
    project = changed(changed(ready(), MEMORY, valid_until=after_days(12)), PROCESSOR, valid_until=after_days(5))
    project = add_position(project, "Rack", unit_net=500, valid_until=after_days(8))
    project = add_position(project, "Remark", kind="text", valid_until=after_days(1))
    days = (0, 5, 6, 8, 9)
    assert [offer_of(project, on=after_days(day)).valid_until for day in days] == [
        after_days(day) for day in (5, 5, 8, 8, 12)
    ]
    assert [blockers(project, on=after_days(day)) for day in (5, 8, 9)] == [set(), {PROCESSOR}, {PROCESSOR, "own-1"}]
    assert [len(list(price_age_warnings(offer_of(project, on=after_days(day))))) for day in (5, 6)] == [0, 1]


def test_an_assumed_end_of_a_price_limits_only_a_bid_with_a_binding_date():
    sizer = own_list_sizer(end_assumed=True)
    project = tiny_project("server")
    for terms in ({"binding_until": after_days(60)}, {"mode": "tender"}):
        assert offer_of(change_terms(project, **terms), sizer=sizer).valid_until == after_days(30)
    bid = change_terms(project, mode="tender", binding_until=after_days(60))
    assert offer_of(bid, sizer=sizer).valid_until == after_days(20)
    assert offer_of(changed(project, MEMORY, valid_until=after_days(9)), sizer=sizer).valid_until == after_days(9)


def test_a_bid_may_outlast_a_price_only_with_a_reason():
    def state(project):
        offer = offer_of(project)
        return offer.valid_until, any(
            remark.subject == "terms" and remark.level == "blocker" for remark in offer.remarks
        )

    bid = changed(ready(mode="tender", binding_until=after_days(40)), MEMORY, valid_until=after_days(12))
    assert state(bid) == (after_days(12), True)
    assert state(change_terms(bid, validity_reason="In stock")) == (after_days(40), False)
    assert state(change_terms(bid, binding_until=None)) == (after_days(12), False)


def test_confirming_a_price_from_the_sellers_list_does_not_extend_it():
    sizer = own_list_sizer()
    listed = line_of(tiny_project("server"), MEMORY).unit_net
    project = changed(tiny_project("server"), MEMORY, confirmed_net=listed, confirmed_on=DAY)
    assert line_of(project, MEMORY, sizer=sizer).price_valid_until == after_days(20)


@pytest.mark.parametrize("key", [MEMORY, SERVER])
def test_a_cost_without_a_last_day_is_confirmed_again_after_thirty_days(key):
    project = confirmed(entered(ready(), key, purchase_net=700, unit_net=9000))
    assert price_questions(offer_of(project, on=after_days(30))) == {}
    assert len(price_questions(offer_of(project, on=after_days(31)))["costs"].details) == 1
    assert price_questions(offer_of(confirmed(project, after_days(31)), on=after_days(31))) == {}
    # A confirmation of other things leaves the cost as old as it is.
    assert price_questions(offer_of(confirmed(project, after_days(20)), on=after_days(31)))


def test_the_cost_of_a_whole_server_replaces_the_old_costs_of_its_parts():
    later = after_days(31)
    project = entered(ready(with_costs=True), SERVER, on=later, unit_net=9000)
    assert price_questions(offer_of(confirmed(project), on=later))["costs"]
    project = entered(project, SERVER, on=later, purchase_net=5000)
    assert price_questions(offer_of(confirmed(project), on=later)) == {}


def test_subscriptions_from_an_ended_list_stay_open_until_the_seller_prices_them():
    def is_asked(project):
        return any(remark.kind == "ended-list-price" for remark in offer_of(project, on=AFTER_LIST_END).remarks)

    project = confirmed(priced_server(**BINDING), LIST_END)
    assert [has_ended_subscriptions(offer_of(project, on=day)) for day in (LIST_END, AFTER_LIST_END)] == [False, True]
    assert is_asked(project)
    assert is_asked(confirmed(project, AFTER_LIST_END))
    listed = line_of(project, SUBSCRIPTION).unit_net
    assert is_asked(entered(project, SUBSCRIPTION, unit_net=listed))
    assert not is_asked(entered(project, SUBSCRIPTION, on=AFTER_LIST_END, unit_net=listed))
    assert not is_asked(entered(project, SUBSCRIPTION, unit_net=listed + 20))


def test_a_subscription_leaves_the_bundled_list_only_with_another_price():
    def is_listed(project):
        return bool(bundled_subscription_lines(offer_of(project)))

    project = priced_server(margin_percent=20)
    assert is_listed(entered(project, SUBSCRIPTION, purchase_net=300, selling_discount_percent=5))
    assert not is_listed(remove_position(project, line_of(project, SUBSCRIPTION)))
    overtaken = entered(project, SUBSCRIPTION, purchase_net=400)
    assert (line_of(overtaken, SUBSCRIPTION).unit_net, is_listed(overtaken)) == (500, False)
    assert any(remark.key == SUBSCRIPTION and remark.subject == "costs" for remark in offer_of(overtaken).remarks)


def test_a_sent_offer_asks_nothing_and_is_renewed_only_after_its_last_day():
    project = sent(with_answers(priced_server(**BINDING), {"customer.name": ""}))
    assert (price_questions(offer_of(project)), actions(project)) == ({}, [])
    assert [is_renewable(project, after_days(day)) for day in (30, 31)] == [False, True]


def test_a_target_price_lies_between_a_cent_and_the_sum_of_the_items():
    def total_of(project):
        return offer_of(project).total_net

    project = add_position(priced_server(), "Manual", group="other", unit_net=10, vat_percent=7)
    full = total_of(project)
    assert with_target_price(project, full, total_of) == project
    for target in (Decimal(0), full + Decimal("0.01")):
        with pytest.raises(InputFault):
            with_target_price(project, target, total_of)
    # What the percentage leaves over comes off the large amount, and not off the manual at another rate of tax.
    offer = offer_of(with_target_price(project, Decimal(7000), total_of))
    assert (offer.total_net, [bool(discount.rest_net) for discount in offer.discounts]) == (7000, [False, True])


def test_the_saved_margin_goes_only_into_a_project_without_one():
    project = with_usual_margin(tiny_project("server"), "20")
    assert line_of(entered(with_usual_margin(project, "50"), CARD, purchase_net=80), CARD).unit_net == 100
