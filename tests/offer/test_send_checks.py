"""Each remark appears for an offer that it applies to, and not for a nearly identical offer.

The offer has one sized part: 10 units at 120.00 with a purchase price of 100.00 each, valid until the end of 2027.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest

from tests.support.documents import sample
from tests.support.offers.single_part import (
    AT_COST_ASSESSMENT,
    EXAMPLE_TERMS_WARNING,
    SELLING_PRICE_ASSESSMENT,
    binding_project_with,
    build_single_part_offer,
)
from tests.support.sentences import sentence_templates, uncovered_templates
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.offer import customer_view
from wizard.offer.checks import send_checks, survey_remarks

D = Decimal
KEY = "nodes/srv-2u"
ITEM = "2U server, 24 × NVMe, 1 socket"
PRICE_EXPIRY = date(2027, 12, 31)


def assessment_with_line(**line_changes: object) -> Assessment:
    """Return the sample assessment with changed price fields on its only bill line."""
    best = SELLING_PRICE_ASSESSMENT.best
    bill = (replace(best.design.bill[0], **line_changes),)
    return with_bill(SELLING_PRICE_ASSESSMENT, Topology.HCI_CEPH, bill)


def with_bill(assessment: Assessment, topology: Topology, bill: tuple[object, ...]) -> Assessment:
    topologies = tuple(
        replace(candidate, design=replace(candidate.design, bill=bill)) if candidate.id is topology else candidate
        for candidate in assessment.topologies
    )
    return replace(assessment, topologies=topologies)


def case_with_terms(**terms: object) -> Callable[[], Offer]:
    """Return a factory for a binding offer with these terms."""
    return lambda: build_single_part_offer(binding_project_with(**terms))


def case_with_assessment(assessment: Assessment, **terms: object) -> Callable[[], Offer]:
    return lambda: build_single_part_offer(binding_project_with(**terms), assessment)


def case_with_survey(**survey: str) -> Callable[[], Offer]:
    return lambda: build_single_part_offer(binding_project_with().model_copy(update={"survey": survey}))


def case_with_edit(**edit: object) -> Callable[[], Offer]:
    return case_with_terms(edits=({"key": KEY, **edit},))


def custom_position(**overrides: object) -> dict[str, object]:
    return {"id": "own-1", "text": "Own", "unit_net": "5.00", **overrides}


UNPRICED = assessment_with_line(on_request=True, unit_net=ZERO, net=ZERO, purchase_net=None, list_net=None)
EXTEND = "Import a new price list, or extend this one (prices --extend)."
TENDER = {"mode": "tender", "binding_until": PRICE_EXPIRY}
TENDER_PAST_EXPIRY = {**TENDER, "binding_until": PRICE_EXPIRY + timedelta(days=1)}

REMARK_CASES: list[tuple[str, str, Callable[[], Offer], Callable[[], Offer]]] = [
    (
        "blocker",
        "Your company name is missing: enter it in the offer terms or in the branding.",
        case_with_terms(vendor=""),
        case_with_terms(vendor="H"),
    ),
    (
        "blocker",
        "The example terms are still in use: replace them with your own, in the branding or where they appear in the "
        "bill of materials.",
        case_with_edit(text=EXAMPLE_TERMS_WARNING),
        case_with_edit(text="Server"),
    ),
    # --- prices that are not firm
    (
        "blocker",
        f"{ITEM} (price on request): enter the price under Prices.",
        case_with_assessment(UNPRICED),
        case_with_assessment(UNPRICED, edits=({"key": KEY, "unit_net": "5.00"},)),
    ),
    (
        "blocker",
        f"{ITEM}: the price is an example. Enter your own, or load a quote or a price list.",
        case_with_assessment(replace(SELLING_PRICE_ASSESSMENT, catalogue_indicative=True)),
        case_with_assessment(replace(SELLING_PRICE_ASSESSMENT, catalogue_indicative=True), mode="indication"),
    ),
    (
        "blocker",
        f"{ITEM}: the price has expired.",
        case_with_edit(valid_until=sample.DAY - timedelta(days=1)),
        case_with_edit(valid_until=sample.DAY),
    ),
    (
        "blocker",
        f"{ITEM}: the price has expired. {EXTEND}",
        case_with_assessment(assessment_with_line(price_valid_until=sample.DAY - timedelta(days=1))),
        case_with_assessment(assessment_with_line(price_valid_until=sample.DAY)),
    ),
    (
        "note",
        "1 price has expired. Ask your supplier again.",
        case_with_terms(mode="indication", edits=({"key": KEY, "valid_until": sample.DAY - timedelta(days=1)},)),
        case_with_terms(mode="indication", edits=({"key": KEY, "valid_until": sample.DAY},)),
    ),
    (
        "note",
        f"1 price has expired. {EXTEND}",
        case_with_assessment(assessment_with_line(price_valid_until=sample.DAY - timedelta(days=1)), mode="indication"),
        case_with_assessment(assessment_with_line(price_valid_until=sample.DAY), mode="indication"),
    ),
    (
        "blocker",
        f"{ITEM}: the price is an estimate, not a quoted price.",
        case_with_assessment(assessment_with_line(price_estimated=True)),
        case_with_assessment(assessment_with_line(price_estimated=True), mode="indication"),
    ),
    (
        "blocker",
        f"{ITEM}: the price is an example. Enter your own, or load a quote or a price list.",
        case_with_assessment(assessment_with_line(price_indicative=True)),
        case_with_assessment(assessment_with_line(price_indicative=True), mode="indication"),
    ),
    (
        "blocker",
        "Own: the price is missing.",
        case_with_terms(positions=(custom_position(unit_net=None),)),
        case_with_terms(positions=(custom_position(unit_net="0.01"),)),
    ),
    (
        "note",
        "Own: the price is missing.",
        case_with_terms(positions=(custom_position(unit_net=None),), mode="indication"),
        case_with_terms(positions=(custom_position(kind="text", unit_net="0.00"),)),
    ),
    (
        "note",
        f"{ITEM}: free of charge, at your own cost.",
        case_with_edit(unit_net="0.00"),
        case_with_edit(unit_net="0.01"),
    ),
    (
        "blocker",
        f"{ITEM}: the price is missing.",
        case_with_assessment(assessment_with_line(unit_net=ZERO, net=ZERO, purchase_net=None), **TENDER),
        case_with_terms(edits=({"key": KEY, "unit_net": "0.01"},), **TENDER),
    ),
    # --- validity
    (
        "blocker",
        f"Your price for “{ITEM}” expires on 31 December 2027, but the bid is binding until 1 January 2028. "
        "Say why you accept that risk.",
        case_with_terms(**TENDER_PAST_EXPIRY),
        case_with_terms(**TENDER),
    ),
    ("note", "The bid validity date is missing.", case_with_terms(mode="tender"), case_with_terms(**TENDER)),
    (
        "note",
        f"{ITEM}: the offer is valid for longer than this price. Reason: agreed",
        case_with_terms(**TENDER_PAST_EXPIRY, validity_reason="agreed"),
        case_with_terms(**TENDER, validity_reason="agreed"),
    ),
    # --- manual edits that differ from the sizing
    (
        "note",
        "Items that you priced or edited are no longer offered. Check what replaced them.",
        case_with_terms(edits=({"key": "nodes/gone", "note": "x"},)),
        case_with_edit(note="x"),
    ),
    (
        "note",
        "You removed this item: 2U server, 24 × NVMe, 1 socket",
        case_with_edit(removed=True),
        case_with_edit(removed=False),
    ),
    (
        "note",
        "Own: its base item no longer exists.",
        case_with_terms(positions=(custom_position(kind="alternative", base="nodes/gone"),)),
        case_with_terms(positions=(custom_position(kind="alternative", base=KEY),)),
    ),
    (
        "note",
        f"{ITEM}: quantity manually set to 9; the sizing requires 10.",
        case_with_edit(quantity=9),
        case_with_edit(quantity=10),
    ),
    (
        "note",
        f"{ITEM}: quantity manually set to 9; the sizing requires 10.",
        case_with_edit(quantity=9, sized_quantity=10),
        case_with_edit(quantity=10, sized_quantity=9),
    ),
    (
        "note",
        f"{ITEM}: quantity manually set to 9. The sizing required 8 at the time and now requires 10.",
        case_with_edit(quantity=9, sized_quantity=8),
        case_with_edit(quantity=9, sized_quantity=10),
    ),
    # --- costs
    (
        "blocker",
        f"{ITEM}: only the purchase price is known. Enter a markup or a margin.",
        case_with_assessment(AT_COST_ASSESSMENT),
        case_with_assessment(AT_COST_ASSESSMENT, markup_percent=1),
    ),
    (
        "note",
        "Items without a known purchase price: 1",
        case_with_terms(positions=(custom_position(),)),
        case_with_terms(positions=(custom_position(purchase_net="1.00"),)),
    ),
    (
        "blocker",
        f"{ITEM}: sold at or below its purchase price. Change the price, or record the reason.",
        case_with_edit(unit_net="100.00"),
        case_with_edit(unit_net="100.01"),
    ),
    (
        "note",
        f"{ITEM}: sold at or below its purchase price.",
        case_with_terms(edits=({"key": KEY, "unit_net": "100.00"},), margin_reason="agreed"),
        case_with_terms(edits=({"key": KEY, "unit_net": "100.01"},), margin_reason="agreed"),
    ),
    # 200.00 of 1,200.00 is 16.67 %
    (
        "blocker",
        "The margin of 16.67 % is below the minimum of 16.68 %.",
        case_with_terms(margin_floor_percent=D("16.68")),
        case_with_terms(margin_floor_percent=D("16.67")),
    ),
    (
        "note",
        "The margin of 16.67 % is below the minimum of 16.68 %.",
        case_with_terms(margin_floor_percent=D("16.68"), margin_reason="agreed"),
        case_with_terms(margin_floor_percent=D("16.67")),
    ),
    (
        "blocker",
        "Selling prices are missing: enter a markup or a margin (offer.margin_percent).",
        lambda: build_single_part_offer(binding_project_with(), AT_COST_ASSESSMENT, "customer"),
        lambda: build_single_part_offer(binding_project_with(markup_percent=1), AT_COST_ASSESSMENT, "customer"),
    ),
    (
        "blocker",
        "The costing blocks sending; “Show costs” (--view internal) shows why. Change the prices, or enter a "
        "reason (offer.margin_reason).",
        lambda: build_single_part_offer(binding_project_with(markup_percent=0), SELLING_PRICE_ASSESSMENT, "customer"),
        lambda: build_single_part_offer(binding_project_with(markup_percent=1), SELLING_PRICE_ASSESSMENT, "customer"),
    ),
    (
        "note",
        "The customer’s files omit comparisons, variants and expansion because only the purchase price is known for "
        "some parts. Enter a markup or a margin for the whole offer.",
        case_with_assessment(
            with_bill(SELLING_PRICE_ASSESSMENT, Topology.HCI_CEPH_MESH, AT_COST_ASSESSMENT.best.design.bill)
        ),
        case_with_assessment(SELLING_PRICE_ASSESSMENT),
    ),
    # --- survey answers; the 2 nodes have 32 cores each
    (
        "note",
        "The customer has no Linux skills: include training in the offer.",
        case_with_survey(linux="no"),
        case_with_survey(linux="yes"),
    ),
    (
        "note",
        "Per-core licences: the nodes have 64 cores; ask how many are licensed.",
        case_with_survey(licences="windows"),
        case_with_survey(licences="none"),
    ),
    (
        "note",
        "Per-core licences: the nodes have 64 cores, of which at most 63 are licensed.",
        case_with_survey(licences="windows", **{"licensed-cores": "63"}),
        case_with_survey(licences="windows", licensed_cores="64"),
    ),
]


def remark_texts(offer: Offer) -> list[tuple[str, str]]:
    return [(remark.level, str(remark.text)) for remark in offer.remarks]


@pytest.mark.parametrize(("level", "sentence", "concerned", "other"), REMARK_CASES)
def test_remark_appears_only_where_it_applies(level, sentence, concerned, other) -> None:
    assert remark_texts(concerned()).count((level, sentence)) == 1, remark_texts(concerned())
    pattern = re.sub(r"\d+", ".+", re.escape(sentence))
    assert not [text for _, text in remark_texts(other()) if re.fullmatch(pattern, text)]


def test_every_remark_has_a_test_case() -> None:
    modules = (send_checks, customer_view, survey_remarks)
    templates = [text.replace("'", "’") for module in modules for text in sentence_templates(module)]
    # These need a server with its parts: see test_server_prices.py and test_server_costs.py.
    of_servers = (
        "the server has",
        "of this server",
        "and {n} more",
        "another server model",
        "only some servers",
        "estimated cost",
        "cost shifting",
        "reached the list price",
    )
    templates = [text for text in templates if "Not in the total" not in text]  # no remark: the terminal prints it
    templates = [text for text in templates if not any(words in text for words in of_servers)]
    templates = [text for text in templates if "binds you" not in text]  # a cable: see test_confirmation.py
    # See test_own_licences_and_ups.py.
    templates = [text for text in templates if "estimates the licences" not in text]
    assert uncovered_templates(templates, [sentence for _, sentence, *_ in REMARK_CASES]) == []
