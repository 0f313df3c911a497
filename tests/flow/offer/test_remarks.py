"""Each remark about an offer is made of the offer that it is meant for, and not of the nearest other one.

The offer has one sized part: 10 pieces at 120.00 that cost 100.00 each, with a price until the end of 2027.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest

from tests.documents import sample
from tests.flow.offer.test_sendable import AT_COST, SOLD, WARNING, offered, project
from tests.sentences import unsaid, whole_sentences
from wizard.flow.offer import customer_view, remarks, survey_remarks
from wizard.model.assessment import Assessment
from wizard.model.money import ZERO
from wizard.model.offer import Offer
from wizard.model.project import Topology

D = Decimal
KEY = "nodes/srv-2u"
PART = "01.0010"
END = date(2027, 12, 31)


def sold(**line: object) -> Assessment:
    """Return the assessment with other facts about the price of the part."""
    best = SOLD.best
    bill = (replace(best.design.bill[0], **line),)
    return with_bill(SOLD, Topology.HCI_CEPH, bill)


def with_bill(assessment: Assessment, topology: Topology, bill: tuple[object, ...]) -> Assessment:
    judged = tuple(
        replace(one, design=replace(one.design, bill=bill)) if one.id is topology else one
        for one in assessment.topologies
    )
    return replace(assessment, topologies=judged)


def said(**terms: object) -> Callable[[], Offer]:
    """Return what makes a binding offer with these terms."""
    return lambda: offered(project(**terms))


def of(assessment: Assessment, **terms: object) -> Callable[[], Offer]:
    return lambda: offered(project(**terms), assessment)


def asked(**survey: str) -> Callable[[], Offer]:
    return lambda: offered(project().model_copy(update={"survey": survey}))


def edited(**edit: object) -> Callable[[], Offer]:
    return said(edits=({"key": KEY, **edit},))


def own(**position: object) -> dict[str, object]:
    return {"id": "own-1", "text": "Own", "unit_net": "5.00", **position}


UNPRICED = sold(on_request=True, unit_net=ZERO, net=ZERO, purchase_net=None, list_net=None)
TENDER = {"mode": "tender", "binding_until": END}
LATE = {**TENDER, "binding_until": END + timedelta(days=1)}

PAIRS: list[tuple[str, str, Callable[[], Offer], Callable[[], Offer]]] = [
    (
        "blocker",
        "Your company name is missing: enter it in the offer terms or in the branding.",
        said(vendor=""),
        said(vendor="H"),
    ),
    (
        "blocker",
        "The example terms are still in use: replace them with your own, in the branding or where they appear in the "
        "bill of materials.",
        edited(text=WARNING),
        edited(text="Server"),
    ),
    # --- prices that nobody has promised
    (
        "blocker",
        f"{PART}: price on request. Enter the price in the bill of materials.",
        of(UNPRICED),
        of(UNPRICED, edits=({"key": KEY, "unit_net": "5.00"},)),
    ),
    (
        "blocker",
        "These prices are indicative: a binding offer requires the vendor’s own price list.",
        of(replace(SOLD, catalogue_indicative=True)),
        of(replace(SOLD, catalogue_indicative=True), mode="indication"),
    ),
    (
        "blocker",
        f"{PART}: the price has expired.",
        of(sold(price_valid_until=sample.DAY - timedelta(days=1))),
        of(sold(price_valid_until=sample.DAY)),
    ),
    (
        "note",
        f"{PART}: the price has expired.",
        of(sold(price_valid_until=sample.DAY - timedelta(days=1)), mode="indication"),
        of(sold(price_valid_until=sample.DAY), mode="indication"),
    ),
    (
        "blocker",
        f"{PART}: the price is an estimate, not a quoted price.",
        of(sold(price_estimated=True)),
        of(sold(price_estimated=True), mode="indication"),
    ),
    (
        "blocker",
        f"{PART}: the price is indicative.",
        of(sold(price_indicative=True)),
        of(sold(price_indicative=True), mode="indication"),
    ),
    (
        "blocker",
        "06.0010: the price is missing.",
        said(positions=(own(unit_net="0.00"),)),
        said(positions=(own(unit_net="0.01"),)),
    ),
    (
        "note",
        "06.0010: the price is missing.",
        said(positions=(own(unit_net="0.00"),), mode="indication"),
        said(positions=(own(kind="text", unit_net="0.00"),)),
    ),
    ("note", f"{PART}: the price is missing.", edited(unit_net="0.00"), edited(unit_net="0.01")),
    (
        "blocker",
        f"{PART}: the price is missing.",
        said(edits=({"key": KEY, "unit_net": "0.00"},), **TENDER),
        said(edits=({"key": KEY, "unit_net": "0.01"},), **TENDER),
    ),
    # --- how long it holds
    (
        "blocker",
        f"{PART}: the price expires before the bid validity period ends, and no reason is given.",
        said(**LATE),
        said(**TENDER),
    ),
    ("note", "The bid validity date is missing.", said(mode="tender"), said(**TENDER)),
    (
        "note",
        f"{PART}: the offer is valid for longer than this price. Reason: agreed",
        said(**LATE, validity_reason="agreed"),
        said(**TENDER, validity_reason="agreed"),
    ),
    # --- changes by hand that the sizing left behind
    (
        "note",
        "nodes/gone: no longer part of the sizing; your change is kept.",
        said(edits=({"key": "nodes/gone", "note": "x"},)),
        edited(note="x"),
    ),
    ("note", f"{KEY}: removed manually.", edited(removed=True), edited(removed=False)),
    (
        "note",
        "06.0010: its base item no longer exists.",
        said(positions=(own(kind="alternative", base="nodes/gone"),)),
        said(positions=(own(kind="alternative", base=KEY),)),
    ),
    ("note", f"{PART}: quantity manually set to 9; the sizing requires 10.", edited(quantity=9), edited(quantity=10)),
    (
        "note",
        f"{PART}: quantity manually set to 9; the sizing requires 10.",
        edited(quantity=9, sized_quantity=10),
        edited(quantity=10, sized_quantity=9),
    ),
    (
        "note",
        f"{PART}: quantity manually set to 9. The sizing required 8 at the time and now requires 10.",
        edited(quantity=9, sized_quantity=8),
        edited(quantity=9, sized_quantity=10),
    ),
    # --- costs
    (
        "blocker",
        f"{PART}: only the purchase price is known. Enter a markup or a margin.",
        of(AT_COST),
        of(AT_COST, markup_percent=1),
    ),
    (
        "note",
        "Items without a known purchase price: 1",
        said(positions=(own(),)),
        said(positions=(own(purchase_net="1.00"),)),
    ),
    (
        "blocker",
        f"{PART}: sold at or below its purchase price. Change the price, or record the reason.",
        edited(unit_net="100.00"),
        edited(unit_net="100.01"),
    ),
    (
        "note",
        f"{PART}: sold at or below its purchase price. In a tender this can look like cost shifting.",
        said(edits=({"key": KEY, "unit_net": "100.00"},), margin_reason="agreed"),
        said(edits=({"key": KEY, "unit_net": "100.01"},), margin_reason="agreed"),
    ),
    # 200.00 of 1,200.00 are 16.67 %
    (
        "blocker",
        "The margin of 16.67 % is below the minimum of 16.68 %.",
        said(margin_floor_percent=D("16.68")),
        said(margin_floor_percent=D("16.67")),
    ),
    (
        "note",
        "The margin of 16.67 % is below the minimum of 16.68 %.",
        said(margin_floor_percent=D("16.68"), margin_reason="agreed"),
        said(margin_floor_percent=D("16.67")),
    ),
    (
        "blocker",
        "Selling prices are missing: enter a markup or a margin under Costing (internal view).",
        lambda: offered(project(), AT_COST, "customer"),
        lambda: offered(project(markup_percent=1), AT_COST, "customer"),
    ),
    (
        "blocker",
        "A reason is missing from the costing: open the internal view to see which one and enter it.",
        lambda: offered(project(markup_percent=0), SOLD, "customer"),
        lambda: offered(project(markup_percent=1), SOLD, "customer"),
    ),
    (
        "note",
        "The customer’s files omit comparisons, variants and expansion because only the purchase price is known for "
        "some parts. Enter a markup or a margin for the whole offer.",
        of(with_bill(SOLD, Topology.HCI_CEPH_MESH, AT_COST.best.design.bill)),
        of(SOLD),
    ),
    # --- what the customer said beside the sizing; 2 nodes have 32 cores each
    (
        "note",
        "The customer has no Linux skills: include training in the offer.",
        asked(linux="no"),
        asked(linux="yes"),
    ),
    (
        "note",
        "Per-core licences: the nodes have 64 cores; ask how many are licensed.",
        asked(licences="windows"),
        asked(licences="none"),
    ),
    (
        "note",
        "Per-core licences: the nodes have 64 cores, of which at most 63 are licensed.",
        asked(licences="windows", **{"licensed-cores": "63"}),
        asked(licences="windows", licensed_cores="64"),
    ),
]


def remark_texts(offer: Offer) -> list[tuple[str, str]]:
    return [(one.level, str(one.text)) for one in offer.remarks]


@pytest.mark.parametrize(("level", "sentence", "concerned", "other"), PAIRS)
def test_a_remark_is_made_where_it_applies_and_not_next_to_it(level, sentence, concerned, other) -> None:
    assert remark_texts(concerned()).count((level, sentence)) == 1, remark_texts(concerned())
    anything = re.sub(r"\d+", ".+", re.escape(sentence))
    assert not [text for _, text in remark_texts(other()) if re.fullmatch(anything, text)]


def test_no_remark_is_without_its_pair() -> None:
    modules = (remarks, customer_view, survey_remarks)
    templates = [text.replace("'", "’") for module in modules for text in whole_sentences(module)]
    assert unsaid(templates, [sentence for _, sentence, *_ in PAIRS]) == []
