"""What stands against sending an offer, and what it says to do about it."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from tests.documents import sample
from wizard.flow.offer import positions
from wizard.flow.offers import make_offer
from wizard.flow.quoting import write_quote
from wizard.model.article import Article
from wizard.model.commercial import Particulars
from wizard.model.faults import InputFault
from wizard.model.offer import Offer, OfferView
from wizard.model.project import Project
from wizard.model.text import ENGLISH

D = Decimal
WARNING = "These terms are an example. Replace them by your own before you send anything."


def priced(**price: object) -> object:
    """An assessment with one part, of which this is known."""
    design = sample.design(2)
    line = replace(
        design.bill[0],
        quantity=10,
        price_valid_until=date(2027, 12, 31),
        price_indicative=False,
        article=Article("EX-1"),
        price_estimated=False,
        price_confidence="A",
        **price,
    )
    return replace(sample.assessment(replace(design, bill=(line,))), catalogue_indicative=False)


SOLD = priced(unit_net=D(120), net=D(1200), list_net=D(120), purchase_net=D(100))
AT_COST = priced(unit_net=D(100), net=D(1000), purchase_net=D(100), at_cost=True)


def project(**terms: object) -> Project:
    return positions.change_terms(sample.project(), **{"vendor": "Beispiel GmbH", "mode": "binding", **terms})


def offered(made: Project, assessment: object = SOLD, view: OfferView = "internal", **more: object) -> Offer:
    return make_offer(made, assessment, on=sample.DAY, view=view, **more)  # type: ignore[arg-type]


def against(offer: Offer) -> str:
    assert offer.sendable is not any(one.level == "blocker" for one in offer.remarks)
    return " ".join(str(one.text) for one in offer.remarks if one.level == "blocker")


def test_a_whole_offer_may_go_out() -> None:
    assert against(offered(project())) == ""


def test_a_missing_company_blocks() -> None:
    assert "enter it in the offer terms" in against(offered(project(vendor=" ")))
    assert against(offered(project(vendor=None), usual=Particulars(vendor="Haus & Co"))) == ""
    own = {"vendor": None, "mode": "indication", "self_assessment": True}
    assert against(offered(project(**own))) == "", "who sizes for himself sells nothing"


@pytest.mark.parametrize(
    "kept",
    [
        WARNING,
        "## Unsere Bedingungen\n\nDiese Bedingungen sind ein\u00a0Beispiel.\n\nZahlbar sofort.",
        "  **ERSETZEN Sie sie durch Ihre eigenen,\nbevor Sie etwas versenden.**",
        "Terms\n> Replace them by your own before\n> you send anything",
    ],
)
def test_example_terms_block_however_they_were_copied(kept: str) -> None:
    assert "replace them with your own" in against(offered(project(), words=("Guten Tag", kept)))
    noted = positions.add_position(project(), "Terms", kind="text", note=kept)
    assert "replace them with your own" in against(offered(noted))


def test_terms_of_ones_own_do_not() -> None:
    own = "This offer contains an example layout. We replace broken drives within a day."
    assert against(offered(project(), words=(own,))) == ""


@pytest.mark.parametrize(
    "terms",
    [
        {"discount_percent": D("16.67")},  # 1,200.00 less 200.04
        {"groups": ({"group": "nodes", "discount_percent": 20},)},
        {"edits": ({"key": "nodes/srv-2u", "unit_net": "100.00"},)},
        {"edits": ({"key": "nodes/srv-2u", "discount_percent": "25"},)},
        {"markup_percent": D(0)},
    ],
)
def test_a_part_at_or_below_its_purchase_price_needs_a_reason(terms: dict[str, object]) -> None:
    low = project(**terms)
    assert "sold at or below its purchase price" in against(offered(low))
    assert "A reason is missing from the costing" in against(offered(low, view="customer")), (
        "in words that a customer may see"
    )
    assert against(offered(positions.change_terms(low, margin_reason="Zielkunde"))) == ""


def test_a_discount_that_leaves_a_margin_needs_none() -> None:
    assert against(offered(project(discount_percent=D("16.6")))) == ""


@pytest.mark.parametrize("mode", ["indication", "binding"])
def test_no_customer_gets_a_paper_at_purchase_prices(mode: str, tmp_path) -> None:  # type: ignore[no-untyped-def]
    at_cost = project(mode=mode, margin_reason="any")
    assert "Enter a markup or a margin" in against(offered(at_cost, AT_COST))
    offer = offered(at_cost, AT_COST, "customer")
    assert "enter a markup or a margin" in against(offer)
    with pytest.raises(InputFault, match="only the purchase price is known"):
        write_quote(offer, tmp_path, ENGLISH)
    assert not list(tmp_path.iterdir())
    sold = offered(positions.change_terms(at_cost, margin_percent=D(20)), AT_COST)
    assert (against(sold), sold.once_net) == ("", D("1250.00"))


def test_a_discount_does_not_make_a_selling_price() -> None:
    less = project(mode="indication", edits=({"key": "nodes/srv-2u", "discount_percent": "5"},))
    assert "Enter a markup or a margin" in against(offered(less, AT_COST))


@pytest.mark.parametrize(
    ("terms", "until"),
    [
        ({"mode": "tender", "binding_until": date(2027, 6, 30)}, date(2027, 6, 30)),
        ({"mode": "tender", "binding_until": date(2026, 1, 1)}, sample.DAY),
        ({"mode": "tender"}, date(2026, 12, 22)),  # 30 days after 22 November
        ({"binding_until": date(2027, 6, 30), "valid_days": 8}, date(2026, 11, 30)),
        ({"mode": "tender", "binding_until": date(2028, 1, 31)}, date(2027, 12, 31)),  # as long as its price
        ({"mode": "tender", "binding_until": date(2028, 1, 31), "validity_reason": "any"}, date(2028, 1, 31)),
    ],
)
def test_an_offer_holds_as_long_as_the_tender_or_the_vendor_wants_and_its_prices_allow(terms, until) -> None:  # type: ignore[no-untyped-def]
    offer = offered(project(**terms))
    assert offer.valid_until == until
    assert offer.validity_limited_by == ("srv-2u" if until == date(2027, 12, 31) else None)


@pytest.mark.parametrize(
    ("discounts", "sold"),
    [
        ({"groups": ({"group": "services", "discount_percent": 50},)}, D(1200)),
        ({"groups": ({"group": "nodes", "discount_percent": 10},)}, D(1080)),
        ({"groups": ({"group": "services", "discount_percent": 50},), "discount_percent": 10}, D(1080)),
    ],
)
def test_a_discount_lessens_the_margin_of_what_it_is_on(discounts: dict[str, object], sold: Decimal) -> None:
    """Nobody knows what a service for 1,800.00 costs; 10 servers for 1,200.00 cost 1,000.00."""
    work = {"id": "work", "text": "Work", "unit_net": "1800.00"}
    costing = offered(project(positions=(work,), **discounts)).costing
    assert costing is not None
    assert (costing.net, costing.cost_net, costing.margin_net) == (sold, D(1000), sold - 1000)
