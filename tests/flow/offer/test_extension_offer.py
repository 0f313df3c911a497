"""An offer that only extends reads as one: in its record, its files and its revisions."""

import io
import json
from datetime import date
from decimal import Decimal

import openpyxl
import pytest

from tests.documents.office import recalculated
from tests.flow.offer.test_leaks import opened
from tests.purchases import bought
from wizard.documents.blocks import Derivation, Heading
from wizard.documents.offer.document import offer_document
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.offer import positions
from wizard.flow.offers import make_offer
from wizard.flow.ordering import FILE_KINDS
from wizard.flow.quoting import file_content
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.faults import InputFault
from wizard.model.project import Project
from wizard.model.text import ENGLISH

DAY = date(2026, 11, 22)
SIZER = bundled_sizer()
SERVER = {
    "name": "pve",
    "count": 3,
    "sockets": 2,
    "cores": 32,
    "threads": 64,
    "memory": "256 GiB",
    "memory_type": "DDR4",
    "free_memory_slots": 16,
    "drives": [{"count": 8, "size": "3.84 TB", "kind": "flash"}],
    "ports": [{"count": 4, "gbps": 25}],
    "typical_watts": 400,
}


def asked(guests=60, *, backup=False, offer=None, **existing):
    group = {"name": "server", "count": guests, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
    return Project.model_validate(
        {
            "format": "rackwright-project/1",
            "workload": {"groups": [group]},
            "existing": {"servers": [SERVER], "keep_nodes": True, "subscription": "standard", **existing},
            "backup": {"wanted": backup},
            "offer": {"vendor": "Example Systems", **(offer or {})},
        }
    )


def offered(project, sizer=SIZER, **how):
    return build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY, **how)


def chapters(offer):
    return {block.anchor for block in offer_document(offer, ENGLISH).blocks if isinstance(block, Heading)}


CASES = {"parts": asked(), "nodes": asked(way="nodes"), "check": asked(10), "backup": asked(backup=True, servers=[])}


@pytest.mark.parametrize("view", ["customer", "internal"])
@pytest.mark.parametrize("case", CASES)
def test_every_file_is_written_at_the_price_of_the_extension(case, view):
    offer = offered(CASES[case], view=view)
    files = {kind: file_content(offer, kind, ENGLISH) for kind in FILE_KINDS}
    assert Decimal(json.loads(files["json"])["total_net"]) == offer.extension.price.total_net
    assert "topologies" not in chapters(offer)
    assert "Self-assessment" in offer_document(offer, ENGLISH, edition="self-assessment").title
    derived = [block for block in offer_document(offer, ENGLISH).blocks if isinstance(block, Derivation)]
    assert [one.title for one in derived if one.anchor is None] == [], "a figure would lead to another's calculation"


def test_with_nothing_to_buy_it_is_a_server_check():
    offer = offered(CASES["check"])
    assert offer_document(offer, ENGLISH).title.startswith("Server check")
    assert chapters(offer) & {"servers", "bill", "sums", "scope"} == {"servers"}


def test_what_stays_is_not_sold_but_costs_energy_and_support():
    project = asked(offer={"costs": {"kept_support_net": "900.00"}})
    offer = offered(project)
    (stays,) = (line for line in offer.lines if line.group == "kept")
    assert (stays.quantity, stays.net, stays.price_valid_until) == (3, 0, None)
    assert stays.key not in [remark.key for remark in offer.remarks]
    assert offer.costs.watts == 1200 + offer.extension.power.typical_watts
    assert offer.costs.rows[-1].total == 4500
    with pytest.raises(InputFault, match="not sold"):
        positions.change_position(project, stays, unit_net=Decimal(5))


def test_a_price_on_request_blocks_a_binding_offer_until_it_is_typed():
    project = asked(servers=[SERVER | {"memory_type": "DDR2"}], way="parts", offer={"mode": "binding"})
    offer = offered(project)
    (line,) = (line for line in offer.lines if line.on_request)
    assert [remark.level for remark in offer.remarks if remark.key == line.key] == ["blocker"] * 2, "price, number"
    for kind in FILE_KINDS:
        assert "on request" in " ".join(opened(kind, file_content(offer, kind, ENGLISH)))
    typed = offered(positions.change_position(project, line, unit_net=Decimal(100), number="EX-1"))
    assert typed.total_net == offer.total_net + 100 * line.quantity
    assert typed.lacking is None
    assert line.key not in [remark.key for remark in typed.remarks]


def test_everything_new_says_what_was_found_about_the_servers():
    assessment = SIZER.size(asked(), DAY)
    offer = make_offer(asked(), assessment, on=DAY, topology=assessment.recommended)
    assert offer.total_net == assessment.best.design.price.total_net
    assert str(assessment.existing.because) in str(offer_document(offer, ENGLISH).blocks)


def test_a_bid_is_refused():
    with pytest.raises(InputFault, match="Offer all-new hardware"):
        offered(asked(offer={"mode": "tender"}))


@pytest.mark.parametrize(
    ("first", "then"), [({}, {"way": "nodes"}), ({}, {"keep_nodes": False}), ({"keep_nodes": False}, {})]
)
def test_the_next_revision_says_what_is_offered_instead(first, then):
    before = offered(asked(**first))
    sent = freeze_revision(asked(**first), before, ENGLISH)
    assert offered(sent).revision == "A"
    after = offered(sent.model_copy(update={"existing": asked(**then).existing}))
    (change,) = after.changes
    assert change.net == after.total_net - before.total_net
    assert "instead of" in str(change.effect)


@pytest.mark.parametrize("keep", [True, False])
def test_other_purchase_prices_leave_no_trace_with_the_customer(keep):
    first, second = (
        offered(
            asked(keep_nodes=keep, offer={"markup_percent": markup}),
            Sizer(bought(SIZER.catalogue, tenths), SIZER.rulebook),
        )
        for tenths, markup in ((8, 25), (4, 150))
    )
    assert first.assessment.existing.ways
    assert (first.assessment.existing, first.sized) == (second.assessment.existing, second.sized)


def test_ways_that_have_only_purchase_prices_are_not_compared():
    sizer, project = Sizer(bought(SIZER.catalogue, 8), SIZER.rulebook), asked(way="parts")
    for line in offered(project, sizer).lines:
        if line.quoted:
            project = positions.change_position(project, line, unit_net=Decimal(500))
    offer = offered(project, sizer)
    assert not offer.at_cost
    assert "nodes" not in [way.way for way in offer.assessment.existing.ways]
    assert "ways" in chapters(offered(project, sizer, view="internal")) - chapters(offer)


@pytest.mark.parametrize("guests", [10, 60])
def test_the_formulas_of_the_workbook_give_the_figures_of_the_offer(guests, tmp_path):
    offer = offered(asked(guests, offer={"costs": {"kept_support_net": "900.00", "rise_percent": 3}}), view="internal")
    written = file_content(offer, "xlsx", ENGLISH)
    ours, anew = (
        openpyxl.load_workbook(io.BytesIO(one), data_only=True) for one in (written, recalculated(written, tmp_path))
    )
    for sheet in ours:
        for cell in (cell for row in sheet.iter_rows() for cell in row if isinstance(cell.value, int | float)):
            assert anew[sheet.title][cell.coordinate].value == pytest.approx(cell.value), cell
