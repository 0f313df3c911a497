"""Price lists in other currencies: nothing is relabelled, and a rate is asked for only when an offer uses one."""

import json
from decimal import Decimal
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.support.days import DAY
from tests.support.features import project_with
from tests.support.prices.makers import mixed_rows, write_list
from wizard.documents.data_files.bill_files import bill_json
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.exchange import MissingRateFault
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.offer.scope.services import default_day_rate
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, write_catalogue
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.catalogue.part_edits import confirm_subscription_prices, edit_part
from wizard.prices.currencies import with_rate
from wizard.prices.price_lists.price_list_import import import_price_list

BUNDLED = bundled_catalogue()
RULES = bundled_rulebook()
MODULE = "ram-rdimm-64"
CPU = "epyc-4245p"
BINDING = change_terms(project_with(), mode="binding")
SUBSCRIPTIONS = [("Proxmox", part.id, part.name, int(part.price.net)) for part in BUNDLED.subscriptions]


def import_text(text, catalogue=BUNDLED, **mapping):
    with TemporaryDirectory() as folder:
        (path := Path(folder) / "list.csv").write_text(text, encoding="utf-8")
        return import_price_list(path, catalogue, DAY, mapping=PriceMapping(markup_percent=25, **mapping))


@cache
def dollars(*, with_subscriptions=False):
    with TemporaryDirectory() as folder:
        path = write_list(Path(folder) / "list.csv", mixed_rows() + SUBSCRIPTIONS * with_subscriptions, "USD")
        imported = import_price_list(path, BUNDLED, DAY, mapping=PriceMapping(markup_percent=25), accept=True)
    return confirm_subscription_prices(imported.catalogue, DAY, ENGLISH)


def offer_for(project, catalogue):
    return make_offer(project, Sizer(catalogue, RULES).size(project, DAY), on=DAY, view="internal")


def rated(catalogue, rate="2"):
    return with_rate(catalogue, "EUR", Decimal(rate), DAY)


@pytest.mark.parametrize(
    ("heading", "cell", "assumed", "currency"),
    [
        ("Purchase price;Currency", "1500;USD", None, "USD"),
        ("Purchase price (GBP)", "1500", None, "GBP"),
        ("Purchase price (SEK)", "17000", None, "SEK"),
        ("Purchase price", "$1500", None, "USD"),
        ("Purchase price", "$1500", "CAD", "CAD"),
        ("Purchase price", "260000", "JPY", "JPY"),
        ("Purchase price", "600000", "HUF", "HUF"),
    ],
)
def test_the_first_list_sets_the_currency_and_other_prices_stay_in_euros(heading, cell, assumed, currency):
    catalogue, report, _ = import_text(f"Part;{heading}\n{MODULE};{cell}\n", currency=assumed)
    assert (catalogue.currency, catalogue.parts[MODULE].price.currency, report.problems) == (currency, None, ())
    for part in (catalogue.parts[CPU], catalogue.subscriptions[0]):
        assert (part.price.currency, part.price.net) == ("EUR", BUNDLED.parts[part.id].price.net)


def test_a_misread_price_in_another_currency_is_still_queried():
    catalogue, report, _ = import_text(f"Part;Purchase price\n{MODULE};600\n", currency="HUF")
    assert [problem.kind for problem in report.problems] == ["queried"]
    assert catalogue is BUNDLED


def test_a_later_list_keeps_its_currency_and_is_stored_with_the_rates(tmp_path):
    first = import_text(f"Part;Purchase price\n{MODULE};1500\n").catalogue
    assert "rates" not in first.model_dump()
    assert set(first.parts[CPU].price.model_dump()).isdisjoint({"currency", "converted_from"})
    second = import_text(f"Part;Purchase price\n{CPU};200\n", first, currency="GBP").catalogue
    write_catalogue(with_rate(second, "GBP", Decimal("1.15"), DAY), tmp_path / "own.json")
    stored = read_catalogue(tmp_path / "own.json")
    assert (stored.currency, stored.parts[CPU].price.currency, stored.parts[CPU].price.net) == ("EUR", "GBP", 250)
    assert stored.rates.between("EUR", "GBP").rate == Decimal("1.15")


def test_an_amount_typed_over_an_example_price_is_in_the_catalogues_currency():
    catalogue = import_text(f"Part;Purchase price\n{MODULE};1500\n", currency="USD").catalogue
    price = edit_part(catalogue, CPU, "purchase_net", Decimal(300), DAY, ENGLISH).parts[CPU].price
    assert (price.currency, price.net, price.at_cost) == (None, 300, True)


@pytest.mark.parametrize(("code", "rate"), [("SEK", "1"), ("EUR", "0.09"), ("EUR", "0"), ("EUR", "NaN"), ("XYZ", "1")])
def test_a_rate_that_cannot_be_right_is_refused(code, rate):
    with pytest.raises(InputFault):
        with_rate(BUNDLED.model_copy(update={"currency": "SEK"}), code, Decimal(rate), DAY)


@pytest.mark.slow
def test_exactly_the_missing_rate_is_asked_for_and_then_shown():
    with pytest.raises(MissingRateFault, match=r"1 EUR = … USD\) is needed for .*the Proxmox subscriptions\."):
        offer_for(BINDING, dollars())
    with pytest.raises(MissingRateFault) as fault:
        Sizer(dollars(), RULES).size(BINDING, DAY)
    assert [rate.source for rate in fault.value.rates] == ["EUR"]
    offer = offer_for(BINDING, rated(dollars()))
    for line in (line for line in offer.lines if line.part in BUNDLED.parts and line.group == "subscriptions"):
        assert line.unit_net == 2 * BUNDLED.parts[line.part].price.net
    shown = json.loads(bill_json(offer, ENGLISH))
    assert shown["exchange_rates"] == [{"source": "EUR", "target": "USD", "rate": "2", "date": DAY.isoformat()}]


@pytest.mark.slow
def test_a_list_that_prices_everything_needs_no_rate_and_no_default_is_relabelled():
    catalogue = dollars(with_subscriptions=True)
    offer = offer_for(BINDING, catalogue)
    assert (offer.currency, offer.exchange_rates) == ("USD", ())
    assert not any(line.converted_from for one in offer.assessment.topologies if one.design for line in one.design.bill)
    assert (offer.costs.kwh_price, default_day_rate(offer, None, RULES)) == (0, None)
    offer = offer_for(BINDING, rated(catalogue))
    assert (offer.costs.kwh_price, default_day_rate(offer, None, RULES)) == (Decimal("0.56"), 2500)
    assert all(line.is_estimate or line.price_indicative for line in offer.design.bill if line.converted_from)
    with pytest.raises(MissingRateFault, match="for the budget"):
        offer_for(with_answer(BINDING, "budget.net", Decimal(200_000)), catalogue)


@pytest.mark.slow
def test_a_cheaper_part_without_a_rate_is_used_only_once_it_has_one():
    catalogue = dollars(with_subscriptions=True)
    drive = next(line.part for line in offer_for(BINDING, catalogue).lines if line.part.startswith("ssd"))
    price = catalogue.parts[drive].price.model_copy(update={"net": Decimal(100), "currency": "GBP"})
    twin = catalogue.parts[drive].model_copy(update={"id": "twin", "price": price})
    catalogue = catalogue.replaced({"drives": (*catalogue.drives, twin)})
    assert "twin" not in {line.part for line in offer_for(BINDING, catalogue).lines}
    offer = offer_for(BINDING, with_rate(catalogue, "GBP", Decimal("1.3"), DAY))
    assert {line.unit_net for line in offer.lines if line.part == "twin"} == {130}


@pytest.mark.slow
def test_the_offers_own_rate_is_not_asked_for_again():
    offer = offer_for(change_terms(BINDING, currency={"code": "EUR", "rate": "0.85", "date": DAY}), dollars())
    line = next(line for line in offer.lines if line.group == "subscriptions")
    assert (offer.currency, line.unit_net, offer.exchange_rates) == ("EUR", BUNDLED.parts[line.part].price.net, ())


@pytest.mark.slow
@pytest.mark.parametrize("features", [("running short", "pin"), ("branch", "licences"), ("budget",)], ids="+".join)
def test_example_prices_at_a_rate_give_the_euro_design_at_converted_prices(features):
    project = project_with(*features)
    forints = BUNDLED.with_each_price(lambda price: price.model_copy(update={"currency": "EUR"}))
    forints = forints.model_copy(update={"currency": "HUF"})
    with pytest.raises(MissingRateFault):
        offer_for(project, forints)
    before = offer_for(project, BUNDLED).sized
    after = offer_for(project, rated(forints, "400")).sized
    assert after.configuration == before.configuration
    assert abs(after.comparison_net / before.comparison_net / 400 - 1) < Decimal("0.0001")


@pytest.mark.slow
def test_a_configured_server_needs_no_rate_for_the_proposals_that_it_replaces():
    project = change_terms(project_with("configured"), mode="binding")
    bill = Sizer(BUNDLED, RULES).size(project, DAY, depth="offered").chosen.bill
    rows = "".join(f"{part};1000\n" for part in {line.part for line in bill} & BUNDLED.parts.keys())
    catalogue = import_text(f"Part;Selling price\n{rows}", currency="USD", confirmed=tuple(BUNDLED.parts)).catalogue
    assessment = Sizer(catalogue, RULES).size(project, DAY)
    assert assessment.chosen.price.currency == "USD"
    assert not any(line.lacks_rate for one in assessment.topologies if one.design for line in one.design.shown_lines)
