"""The blockers that prevent sending an offer, and the fixes that they suggest."""

from datetime import date
from decimal import Decimal

import pytest

from tests.support.documents import sample
from tests.support.offers.single_part import (
    AT_COST_ASSESSMENT,
    EXAMPLE_TERMS_WARNING,
    D,
    binding_project_with,
    build_single_part_offer,
)
from wizard.flow.quoting import write_quote
from wizard.model.inputs.offer_terms import Particulars
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits


def blocker_text(offer: Offer) -> str:
    assert offer.sendable is not any(remark.level == "blocker" for remark in offer.remarks)
    return " ".join(str(remark.text) for remark in offer.remarks if remark.level == "blocker")


def test_a_complete_offer_is_sendable() -> None:
    assert blocker_text(build_single_part_offer(binding_project_with())) == ""


def test_a_missing_company_blocks() -> None:
    assert "enter it in the offer terms" in blocker_text(build_single_part_offer(binding_project_with(vendor=" ")))
    assert (
        blocker_text(build_single_part_offer(binding_project_with(vendor=None), usual=Particulars(vendor="Haus & Co")))
        == ""
    )
    self_assessment_terms = {"vendor": None, "mode": "indication", "self_assessment": True}
    assert blocker_text(build_single_part_offer(binding_project_with(**self_assessment_terms))) == "", (
        "who sizes for himself sells nothing"
    )


@pytest.mark.parametrize(
    "kept",
    [
        EXAMPLE_TERMS_WARNING,
        "## Unsere Bedingungen\n\nDiese Bedingungen sind ein\u00a0Beispiel.\n\nZahlbar sofort.",
        "  **ERSETZEN Sie sie durch Ihre eigenen,\nbevor Sie etwas versenden.**",
        "Terms\n> Replace them by your own before\n> you send anything",
    ],
)
def test_example_terms_block_however_they_were_copied(kept: str) -> None:
    assert "replace them with your own" in blocker_text(
        build_single_part_offer(binding_project_with(), words=("Guten Tag", kept))
    )
    noted = position_edits.add_position(binding_project_with(), "Terms", kind="text", note=kept)
    assert "replace them with your own" in blocker_text(build_single_part_offer(noted))


def test_custom_terms_do_not_block() -> None:
    custom_terms = "This offer contains an example layout. We replace broken drives within a day."
    assert blocker_text(build_single_part_offer(binding_project_with(), words=(custom_terms,))) == ""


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
    underpriced = binding_project_with(**terms)
    assert "sold at or below its purchase price" in blocker_text(build_single_part_offer(underpriced))
    assert "The costing blocks sending" in blocker_text(build_single_part_offer(underpriced, view="customer")), (
        "in words that a customer may see"
    )
    assert (
        blocker_text(build_single_part_offer(position_edits.change_terms(underpriced, margin_reason="Zielkunde"))) == ""
    )


def test_a_discount_that_leaves_a_margin_needs_no_reason() -> None:
    assert blocker_text(build_single_part_offer(binding_project_with(discount_percent=D("16.6")))) == ""


@pytest.mark.parametrize("mode", ["indication", "binding"])
def test_no_customer_document_is_written_at_purchase_prices(mode: str, tmp_path) -> None:  # type: ignore[no-untyped-def]
    at_cost = binding_project_with(mode=mode, margin_reason="any")
    assert "Enter a markup or a margin" in blocker_text(build_single_part_offer(at_cost, AT_COST_ASSESSMENT))
    offer = build_single_part_offer(at_cost, AT_COST_ASSESSMENT, "customer")
    assert "enter a markup or a margin" in blocker_text(offer)
    with pytest.raises(InputFault, match="only the purchase price is known"):
        write_quote(offer, tmp_path, ENGLISH)
    assert not list(tmp_path.iterdir())
    with_margin = build_single_part_offer(
        position_edits.change_terms(at_cost, margin_percent=D(20)), AT_COST_ASSESSMENT
    )
    assert (blocker_text(with_margin), with_margin.once_net) == ("", D("1250.00"))


def test_a_discount_does_not_count_as_a_selling_price() -> None:
    discounted = binding_project_with(mode="indication", edits=({"key": "nodes/srv-2u", "discount_percent": "5"},))
    assert "Enter a markup or a margin" in blocker_text(build_single_part_offer(discounted, AT_COST_ASSESSMENT))


@pytest.mark.parametrize(
    ("terms", "until"),
    [
        ({"mode": "tender", "binding_until": date(2027, 6, 30)}, date(2027, 6, 30)),
        ({"mode": "tender", "binding_until": date(2026, 1, 1)}, sample.DAY),
        ({"mode": "tender"}, date(2026, 12, 22)),  # 30 days after 22 November
        ({"binding_until": date(2027, 6, 30), "valid_days": 8}, date(2026, 11, 30)),
        ({"mode": "tender", "binding_until": date(2028, 1, 31)}, date(2027, 12, 31)),  # price expires
        ({"mode": "tender", "binding_until": date(2028, 1, 31), "validity_reason": "any"}, date(2028, 1, 31)),
    ],
)
def test_validity_follows_the_terms_and_is_capped_by_price_expiry(terms, until) -> None:  # type: ignore[no-untyped-def]
    offer = build_single_part_offer(binding_project_with(**terms))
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
def test_a_discount_reduces_only_the_margin_of_the_discounted_lines(
    discounts: dict[str, object], sold: Decimal
) -> None:
    """The 1,800.00 service has no purchase price; 10 servers sell for 1,200.00 and cost 1,000.00."""
    work = {"id": "work", "text": "Work", "unit_net": "1800.00"}
    costing = build_single_part_offer(binding_project_with(positions=(work,), **discounts)).costing
    assert costing is not None
    assert (costing.net, costing.cost_net, costing.margin_net) == (sold, D(1000), sold - 1000)
