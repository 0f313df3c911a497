"""One confirmation settles accessories, warranty and subscriptions."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.prices.configured_servers import configured, offer_of
from wizard.flow.offers import make_offer
from wizard.model.inputs.offer_terms import Particulars
from wizard.model.sales.offer import Remark
from wizard.model.values.text import ENGLISH, Text
from wizard.offer.checks.order_checks import is_at_list_price, is_cable
from wizard.offer.checks.send_checks import describe_binding_examples, group_remarks_by_reason
from wizard.offer.editing.confirmation import confirm_prices
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.editing.server_prices import has_example_prices
from wizard.offer.items.position_edits import change_position, change_terms
from wizard.prices.catalogue.typed_prices import with_typed_fields


@pytest.fixture(scope="module")
def priced():
    project = change_terms(configured(), vendor="Example Ltd", warranty="3 years", mode="binding")
    offer = offer_of(project)
    for line in offer.lines:
        if offer.has_example_price(line) and not line.is_estimate and not is_at_list_price(line, offer):
            project = change_position(project, line, unit_net=Decimal(100))
    return project


def test_one_confirmation_settles_all_that_is_named(priced):
    offer = offer_of(priced)
    (server,) = (line for line in offer.lines if line.group == "nodes")
    blockers = group_remarks_by_reason(remark for remark in offer.remarks if remark.level == "blocker")
    assert server.needs_warranty
    assert "the promised warranty, or add items for that: Node" in str(blockers[0])
    assert "at list price" in str(blockers[-1])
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


def test_a_confirmation_names_every_item():
    texts = [Text.of("Confirm the rails: {item}.", item=Text.of(name)) for name in "ABCD"]
    (request,) = group_remarks_by_reason(Remark("blocker", text, kind="unconfirmed-scope") for text in texts)
    assert str(request).endswith("A; B; C; D.")


def test_only_the_seller_learns_that_binding_cable_prices_are_examples(priced):
    unconfirmed = offer_of(priced)
    cables = {line.key for line in unconfirmed.lines if is_cable(line, unconfirmed)}
    project = confirm_prices(priced, unconfirmed, DAY)
    edits = tuple(edit for edit in project.offer.edits if edit.key not in cables)
    offer = replace(offer_of(change_terms(project, edits=edits)), view="customer")
    assert offer.indicative
    assert offer.example_price_note is None
    assert not offer.example_items.is_mixed
    assert "binds you" in " ".join(map(str, describe_binding_examples(offer)))
    blocker = Remark("blocker", Text("not answered"))
    for change in ({"view": "internal"}, {"mode": "indication"}, {"sendable": False}, {"remarks": (blocker,)}):
        assert replace(offer, **change).example_price_note is not None


def test_a_longer_warranty_needs_a_new_confirmation(priced):
    unstated = change_terms(priced, warranty="")
    assessment = offer_of(unstated).assessment

    def branded(project, warranty):
        return make_offer(project, assessment, on=DAY, view="internal", usual=Particulars(warranty=warranty))

    project = confirm_prices(unstated, branded(unstated, "3 years"), DAY)
    assert branded(project, "36 Monate").sendable
    assert not branded(change_terms(project, warranty="5 years"), "3 years").sendable
    longer = branded(project, "5 years")
    assert not longer.sendable
    assert branded(confirm_prices(project, longer, DAY), "5 years").sendable
    unrecorded = tuple(edit.model_copy(update={"confirmed_warranty": None}) for edit in project.offer.edits)
    assert branded(change_terms(project, edits=unrecorded), "5 years").sendable


@pytest.mark.slow
def test_promising_more_than_the_quoted_warranty_needs_a_confirmation():
    project = configured(warranty="36 months on site")
    for promised, is_asked in (("3 years", False), ("5 years", True)):
        offer = offer_of(change_terms(project, warranty=promised))
        assert any(line.needs_warranty for line in offer.lines) == is_asked
    confirmed = offer_of(confirm_prices(change_terms(project, warranty="5 years"), offer, DAY))
    assert [line.article.warranty for line in confirmed.lines if line.article.contents] == ["5 years"]


def test_saving_a_server_price_promises_no_warranty_for_another_build():
    first = deal_of(8).terms(mode="binding", warranty="3 years NBD")
    rows = grid_rows(first.offer)
    first.apply(enter_in_row(first.project, rows[0], rows, "unit_net", Decimal(15_000), DAY))
    first.apply(confirm_prices(first.project, first.offer, DAY))
    before = first.sizer.catalogue
    saved = with_typed_fields(before, first.offer, DAY, ENGLISH)
    chassis = rows[0].line.part
    assert [price.unit_net for price in saved.server_prices] == [15_000]
    assert saved.parts[chassis].article == before.parts[chassis].article
