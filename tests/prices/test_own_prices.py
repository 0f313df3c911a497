"""The vendor's discounts, prices, dates and warranty decide the offer; those of the examples do not."""

import json
import random
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import cache

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal
from tests.support.features import project_with, seeded_triples
from tests.support.prices.makers import NEUTRAL, OPTIONS, SERVERS, import_rows, rows_of, sizer_for
from wizard.choices.design.warranty_price import price_warranty
from wizard.cli import main
from wizard.documents.offer.document import offer_document
from wizard.flow.offers import make_offer
from wizard.flow.quoting import file_content
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.offer_terms import Particulars
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import add_position, change_position, change_terms, enter_value
from wizard.persistence.catalogues import read_catalogue, write_catalogue
from wizard.persistence.projects import project_text, write_project
from wizard.prices.catalogue.part_edits import confirm_subscription_prices, edit_part, extend_prices

MARCH = date(2027, 3, 15)
EXAMPLES = bundled_sizer()
BINDING = change_terms(project_with(), mode="binding")
WITH_DELL = with_answer(BINDING, "preferences.vendor", "Dell")
ACCESSORIES = [
    ("Server warranty 1 year, next business day on site", 90),
    ("Server warranty 3 years, bring-in", 200),
    ("Server warranty 3 years, next business day on site", 420),
    ("Server warranty 5 years, next business day on site", 890),
    ("Standard heatsink for CPU up to 200 W", 25),
    ("Performance heatsink for CPU up to 400 W", 70),
]
ROWS = [*rows_of("Acme", NEUTRAL), *rows_of("Dell", [*SERVERS["Dell"], *OPTIONS, *ACCESSORIES])]


@cache
def partner():
    return sizer_for(ROWS)


def offer_of(project, sizer=EXAMPLES, on=DAY, view="internal"):
    return make_offer(project, sizer.size(project, on, depth="offered"), on=on, view=view)


def blockers(offer, word):
    return [remark for remark in offer.remarks if remark.level == "blocker" and word in str(remark.text)]


def memory(offer):
    return next(line for line in offer.lines if line.part.startswith("ram-"))


def discounted(project, line, percent):
    return enter_value(project, line, "selling_discount_percent", percent, DAY)


def test_a_discount_comes_off_the_selling_price_and_replaces_the_one_before():
    line = memory(offer_of(BINDING))
    project = change_position(BINDING, line, purchase_net="712.33", list_net="1424.66", markup_percent=18)
    from_list = change_position(project, line, discount_percent=5)
    assert memory(offer_of(from_list)).unit_net == Decimal("1353.43")
    project = from_list
    for percent, expected in ((5, "798.52"), (10, "756.50"), (None, "840.55")):
        project = discounted(project, line, percent)
        assert memory(offer_of(project)).unit_net == Decimal(expected)


@pytest.mark.parametrize("names", [(), *(pytest.param(names, marks=pytest.mark.slow) for names in seeded_triples(6))])
def test_a_first_discount_never_raises_the_total(names):
    rng = random.Random(str(names))
    project = project_with(*names)
    assessment = EXAMPLES.size(project, DAY, depth="offered")
    lines = [line for line in make_offer(project, assessment, on=DAY).lines if line.quoted and line.unit_net]
    for line in rng.sample(lines, min(5, len(lines))):
        listed = change_position(project, line, list_net=line.unit_net * rng.randint(1, 3))
        before = make_offer(listed, assessment, on=DAY)
        after = make_offer(discounted(listed, line, rng.randint(1, 100)), assessment, on=DAY)
        assert after.total_net < before.total_net


def test_a_credit_takes_no_discount():
    project = add_position(BINDING, "Trade-in", unit_net="-500.00")
    with pytest.raises(InputFault, match="would raise the total"):
        discounted(project, offer_of(project).lines[-1], 5)


def test_a_hidden_discount_stays_out_of_the_customers_project():
    project = change_terms(discounted(BINDING, memory(offer_of(BINDING)), 7), show_discounts=False)
    offer = offer_of(project, view="customer")
    assert not any(edit.has_discount for edit in offer.project.offer.edits)
    assert offer_of(offer.project).total_net == offer.total_net


def test_prices_typed_over_expired_examples_give_the_usual_validity():
    project = change_terms(BINDING, warranty="3 years on site")
    for line in offer_of(project, on=MARCH).lines:
        project = enter_value(project, line, "unit_net", line.unit_net, MARCH)
    offer = offer_of(project, on=MARCH + timedelta(days=2))
    assert not blockers(offer, "price") + blockers(offer, "warranty")
    assert {line.price_date for line in offer.lines} == {MARCH}
    assert (offer.valid_until, offer.example_price_note) == (date(2027, 4, 16), None)


def test_a_cost_without_a_markup_leaves_the_example_price():
    offer = offer_of(change_position(BINDING, memory(offer_of(BINDING)), purchase_net="100.00"))
    assert offer.has_example_price(memory(offer))


def test_a_confirmed_or_typed_catalogue_price_starts_on_that_day():
    day = date(2026, 12, 29)
    confirmed = confirm_subscription_prices(EXAMPLES.catalogue, day, ENGLISH).subscriptions[0]
    typed = edit_part(EXAMPLES.catalogue, "quorum-mini", "net", Decimal(500), day, ENGLISH).parts["quorum-mini"]
    for part in (confirmed, typed):
        assert (part.price.date, part.price.valid_until) == (day, date(2027, 1, 28))


def test_only_a_stated_end_shortens_the_offer():
    day = DAY + timedelta(days=28)
    assert offer_of(BINDING, partner(), day).valid_until == day + timedelta(days=30)
    stated = replace(EXAMPLES, catalogue=import_rows(ROWS, valid_days=30).catalogue)
    assert offer_of(BINDING, stated, day).valid_until == day + timedelta(days=2)


def test_an_expired_list_keeps_the_design_and_is_extended_in_one_step():
    expired = offer_of(BINDING, partner(), MARCH)
    assert expired.sized.configuration == offer_of(BINDING, partner()).sized.configuration
    assert blockers(expired, "has expired")
    extended = offer_of(BINDING, replace(EXAMPLES, catalogue=extend_prices(partner().catalogue, MARCH)), MARCH)
    assert not blockers(extended, "has expired")
    assert (extended.total_net, extended.valid_until) == (expired.total_net, date(2027, 4, 14))


def test_the_command_extends_own_prices_only(tmp_path):
    path = tmp_path / "catalogue.json"
    write_catalogue(partner().catalogue, path)
    assert main(["prices", "--extend", "--valid-days", "60", "--catalogue", str(path), "--on", str(MARCH)]) == 0
    for part in read_catalogue(path).parts.values():
        assert (part.price.valid_until == date(2027, 5, 14)) == (not part.price.indicative)


@pytest.mark.slow
def test_a_bid_states_no_date_of_a_supplier():
    project = change_terms(BINDING, mode="tender", binding_until=MARCH, validity_reason="Agreed by phone")
    offer = offer_of(project, replace(EXAMPLES, catalogue=import_rows(ROWS, valid_days=20).catalogue), view="customer")
    assert "12 December 2026" not in str(offer_document(offer, ENGLISH, edition="complete").blocks)
    assert b"2026-12-12" not in file_content(offer, "json", ENGLISH)


@pytest.mark.slow
def test_documents_and_terminal_date_the_example_prices(tmp_path, capsys):
    offer = offer_of(project_with(), on=MARCH, view="customer")
    for edition in ("offer", "complete"):
        assert str(offer_document(offer, ENGLISH, edition=edition).blocks).count("Hardware prices are indicative") in (
            1,
            2,
        )
    write_project(project_with(), tmp_path / "project.json")
    for command in (["size"], ["quote", "--formats", "csv", "--out", str(tmp_path)]):
        assert main([*command, str(tmp_path / "project.json"), "--on", str(MARCH)]) == 0
        assert "".join(capsys.readouterr()).count("Hardware prices are indicative") == 1


def billed(offer, kind):
    return {line.unit_net for line in offer.lines if line.article.provides == kind and line.group == "nodes"}


@pytest.mark.parametrize(
    ("promise", "cost"),
    [("", 90), ("24 months", 200), ("3 years on site", 420), ("drei Jahre vor Ort", 420), ("4Y NBD", 890)],
)
def test_the_billed_warranty_covers_the_promised_one(promise, cost):
    offer = offer_of(change_terms(WITH_DELL, warranty=promise), partner())
    assert billed(offer, "warranty") == {cost * Decimal("1.25")}
    assert not blockers(offer, "less than the promised warranty")


@pytest.mark.slow
def test_the_amount_of_an_entered_warranty_is_what_it_adds_to_the_total():
    deal = Deal(with_answer(project_with(), "preferences.vendor", "Dell"), partner())
    assert list(price_warranty(deal.pricer)) == [0]
    total = deal.total
    deal.terms(warranty="5 years on site")
    assert deal.total > total
    assert list(price_warranty(deal.pricer)) == [deal.total - total]


def test_the_warranty_of_the_branding_is_billed():
    sizer = partner().with_usual_terms(lambda language: Particulars(warranty="5 years"))
    assert billed(offer_of(WITH_DELL, sizer), "warranty") == {Decimal("1112.50")}


@pytest.mark.parametrize("promise", ["7 years", "3 years on site within 4 hours"])
def test_a_promise_that_no_listed_warranty_keeps_blocks_sending(promise):
    assert blockers(offer_of(change_terms(WITH_DELL, warranty=promise), partner()), "less than the promised")


@pytest.mark.parametrize(("cpu", "watts", "cost"), [("epyc-9135", 200, 25), ("epyc-9355", 280, 70)])
def test_a_heat_sink_covers_its_processor(cpu, watts, cost):
    offer = offer_of(with_answer(BINDING, "preferences.cpu", cpu), partner())
    assert partner().catalogue.parts[cpu].tdp_watts == watts
    assert billed(offer, "heat-sinks") == {cost * Decimal("1.25")}


@pytest.mark.parametrize(
    ("terms", "is_blocked"),
    [
        ({}, True),
        ({"unit_net": "0.00", "proposed": {"quantity": 1, "unit_net": "0.00"}}, True),
        ({"unit_net": "0.00"}, False),
        ({"unit_net": "900.00", "discount_percent": 100}, False),
        ({"unit_net": "900.00", "purchase_net": "500.00", "selling_discount_percent": 100}, False),
    ],
)
def test_an_item_may_be_free_but_not_without_a_price(terms, is_blocked):
    offer = offer_of(add_position(BINDING, "Workshop", **terms))
    assert bool(blockers(offer, str(offer.lines[-1].text))) == is_blocked


def test_a_tax_rate_keeps_its_third_decimal():
    project = Project.model_validate_json(project_text(change_terms(BINDING, vat_percent="8.875")))
    offer = offer_of(project, view="customer")
    assert abs(offer.vat.vat - offer.total_net * Decimal("0.08875")) <= Decimal("0.005")
    assert json.loads(file_content(offer, "json", ENGLISH))["vat"][0]["percent"] == "8.875"
    text = str(offer_document(offer, ENGLISH, edition="offer").blocks)
    assert "8.875" in text
    assert "8.88" not in text


def test_a_mistaken_country_code_gets_the_right_one():
    with pytest.raises(InputFault, match="did you mean GB"):
        offer_of(with_answer(BINDING, "customer.country", "UK"))
