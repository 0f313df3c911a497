"""Which tax an offer charges, and when the seller is asked about it."""

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import offer_of, priced_server, with_services
from wizard.model.inputs.answers import with_answers
from wizard.model.values.faults import InputFault
from wizard.offer.checks.tax_question import check_tax, tax_choices
from wizard.offer.design_total import offered_total, services_total
from wizard.offer.items.position_edits import change_terms

SWISS_SELLER = "CHE-123.456.789"
NO_KNOWN_RATE = "BR"


def sold_to(country, **terms):
    return with_answers(priced_server(**terms), {"customer.country": country})


@pytest.mark.parametrize(
    ("country", "terms", "percent"),
    [(NO_KNOWN_RATE, {"vat_percent": 17}, 17), (NO_KNOWN_RATE, {"reverse_charge": True}, 0), ("US", {}, 0)],
    ids=str,
)
def test_a_country_without_a_known_rate_gets_the_stated_tax(country, terms, percent):
    offer = offer_of(sold_to(country, **terms))
    assert (offer.vat.percent, offer.vat.vat) == (percent, offer.total_net * percent / 100)


def test_an_unknown_rate_stops_the_offer_but_not_the_net_sums_of_its_design():
    known = with_services(priced_server())
    project = with_answers(known, {"customer.country": NO_KNOWN_RATE})
    with pytest.raises(InputFault, match="no tax rate is known"):
        offer_of(project)
    offer = offer_of(known)
    assert offered_total(project, DAY, offer.design) == offer.total_net
    assert services_total(project, DAY, offer.design) == 8500


@pytest.mark.parametrize(
    ("country", "terms", "levels"),
    [
        ("CH", {"tax_number": SWISS_SELLER, "mode": "binding"}, []),
        ("DE", {"tax_number": SWISS_SELLER, "mode": "binding"}, ["blocker"]),
        (None, {"tax_number": SWISS_SELLER, "mode": "tender"}, ["blocker"]),
        ("DE", {"tax_number": SWISS_SELLER}, ["note"]),
        ("AT", {"mode": "binding"}, ["note"]),
        (None, {"mode": "binding"}, []),
        ("US", {"mode": "binding"}, []),
        ("AT", {"self_assessment": True}, []),
    ],
    ids=str,
)
def test_the_tax_for_a_customer_abroad_blocks_a_binding_offer_of_a_seller_whose_country_is_known(
    country, terms, levels
):
    assert [remark.level for remark in check_tax(offer_of(sold_to(country, **terms)))] == levels


@pytest.mark.parametrize(
    ("country", "tax_number", "rates"),
    [("AT", SWISS_SELLER, "0 0 8.1 20"), (None, SWISS_SELLER, "0 0 8.1 19"), ("AT", "", "0 0 19 20")],
)
def test_each_answer_settles_the_question_with_its_rate(country, tax_number, rates):
    project = sold_to(country, tax_number=tax_number)
    offers = [offer_of(change_terms(project, **terms)) for _, terms in tax_choices(offer_of(project))]
    assert [float(offer.vat.percent) for offer in offers] == [float(rate) for rate in rates.split()]
    assert not any(remark for offer in offers for remark in check_tax(offer))
