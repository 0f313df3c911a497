"""An offer for an extension is presented as such in its record, files and revisions."""

import io
import json
from decimal import Decimal

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.documents.office import recalculate_workbook
from tests.support.offers.extensions import CASES, SERVER, extension_project
from tests.support.offers.secrets import extract_all_texts
from tests.support.prices.purchases import with_purchase_prices
from wizard.documents.blocks import Derivation, Heading
from wizard.documents.offer.document import offer_document
from wizard.flow.export_options import FILE_KINDS
from wizard.flow.offers import make_offer
from wizard.flow.quoting import Paper, file_content
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision

SIZER = bundled_sizer()


def build_offer_for(project, sizer=SIZER, **options):
    return build_full_offer(project, sizer.size(project, DAY, depth="offered"), sizer.size, on=DAY, **options)


def chapter_anchors(offer):
    return {block.anchor for block in offer_document(offer, ENGLISH).blocks if isinstance(block, Heading)}


@pytest.mark.slow
@pytest.mark.thinned
@pytest.mark.parametrize("view", ["customer", "internal"])
@pytest.mark.parametrize("case", CASES)
def test_every_file_is_written_at_the_price_of_the_extension(case, view):
    offer = build_offer_for(CASES[case], view=view)
    files = {kind: file_content(offer, kind, ENGLISH, paper=Paper("complete")) for kind in FILE_KINDS}
    assert Decimal(json.loads(files["json"])["total_net"]) == offer.extension.price.total_net
    assert "topologies" not in chapter_anchors(offer)
    assert "Self-assessment" in offer_document(offer, ENGLISH, edition="self-assessment").title
    derivations = [block for block in offer_document(offer, ENGLISH).blocks if isinstance(block, Derivation)]
    assert [derivation.title for derivation in derivations if derivation.anchor is None] == [], (
        "a figure would lead to another's calculation"
    )


def test_offer_with_nothing_to_buy_is_a_server_check():
    offer = build_offer_for(CASES["check"])
    assert offer_document(offer, ENGLISH).title.startswith("Server check")
    assert chapter_anchors(offer) & {"servers", "bill", "sums", "scope"} == {"servers"}


@pytest.mark.slow
def test_kept_servers_are_not_sold_but_cost_energy_and_support():
    project = extension_project(offer={"costs": {"kept_support_net": "900.00"}})
    offer = build_offer_for(project)
    (kept_line,) = (line for line in offer.lines if line.group == "kept")
    assert (kept_line.quantity, kept_line.net, kept_line.price_valid_until) == (3, 0, None)
    assert kept_line.key not in [remark.key for remark in offer.remarks]
    assert offer.costs.watts == 1200 + offer.extension.power.typical_watts
    assert [row.total for row in offer.costs.rows if row.key == "today"] == [4500]
    with pytest.raises(InputFault, match="not sold"):
        position_edits.change_position(project, kept_line, unit_net=Decimal(5))


@pytest.mark.slow
def test_price_on_request_blocks_a_binding_offer_until_entered():
    project = extension_project(servers=[SERVER | {"memory_type": "DDR2"}], way="parts", offer={"mode": "binding"})
    offer = build_offer_for(project)
    (line,) = (line for line in offer.lines if line.on_request)
    assert [remark.level for remark in offer.remarks if remark.key == line.key] == ["blocker", "note"], "price, number"
    for kind in set(FILE_KINDS) - {"svg", "png"}:
        assert "on request" in " ".join(
            extract_all_texts(kind, file_content(offer, kind, ENGLISH, paper=Paper("complete")))
        )
    priced_offer = build_offer_for(position_edits.change_position(project, line, unit_net=Decimal(100), number="EX-1"))
    assert priced_offer.total_net == offer.total_net + 100 * line.quantity
    assert priced_offer.lacking is None
    assert line.key not in [remark.key for remark in priced_offer.remarks]


def test_all_new_offer_includes_the_verdict_on_existing_servers():
    assessment = SIZER.size(extension_project(), DAY, depth="offered")
    offer = make_offer(extension_project(), assessment, on=DAY, topology=assessment.recommended)
    assert offer.total_net == assessment.best.design.price.total_net
    assert "so we replace them." in str(offer_document(offer, ENGLISH, edition="annex").blocks)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "then"), [({}, {"way": "nodes"}), ({}, {"keep_nodes": False}), ({"keep_nodes": False}, {})]
)
def test_next_revision_names_the_replacement_solution(first, then):
    before = build_offer_for(extension_project(**first))
    sent = freeze_revision(extension_project(**first), before, ENGLISH)
    assert build_offer_for(sent).revision == "A"
    after = build_offer_for(sent.model_copy(update={"existing": extension_project(**then).existing}))
    assert sum(change.net for change in after.changes) == after.total_net - before.total_net
    (nodes,) = (row for row in after.revision_changes.details if str(row.label) == "Nodes")
    sells_nodes = "Not included" not in str(nodes.after)
    assert sells_nodes == bool(then)
    assert (nodes.net > 0) == sells_nodes


@pytest.mark.slow
@pytest.mark.parametrize("keep", [True, False])
def test_purchase_prices_do_not_affect_the_customer_view(keep):
    first, second = (
        build_offer_for(
            extension_project(keep_nodes=keep, offer={"markup_percent": markup}),
            Sizer(with_purchase_prices(SIZER.catalogue, tenths), SIZER.rulebook),
        )
        for tenths, markup in ((8, 25), (4, 150))
    )
    assert first.assessment.existing.ways
    assert (first.assessment.existing, first.sized) == (second.assessment.existing, second.sized)


@pytest.mark.slow
def test_extension_options_with_only_purchase_prices_are_not_compared():
    sizer = Sizer(with_purchase_prices(SIZER.catalogue, 8), SIZER.rulebook)
    project = extension_project(way="parts")
    for line in build_offer_for(project, sizer).lines:
        if line.quoted:
            project = position_edits.change_position(project, line, unit_net=Decimal(500))
    offer = build_offer_for(project, sizer)
    assert not offer.at_cost
    assert "nodes" not in [way.way for way in offer.assessment.existing.ways]
    assert "ways" in chapter_anchors(build_offer_for(project, sizer, view="internal")) - chapter_anchors(offer)


@pytest.mark.slow
@pytest.mark.parametrize("guests", [10, 60])
def test_recalculated_workbook_matches_the_offer(guests, tmp_path):
    offer = build_offer_for(
        extension_project(guests, offer={"costs": {"kept_support_net": "900.00", "rise_percent": 3}}), view="internal"
    )
    content = file_content(offer, "xlsx", ENGLISH, paper=Paper("complete"))
    stored, recomputed = (
        openpyxl.load_workbook(io.BytesIO(data), data_only=True)
        for data in (content, recalculate_workbook(content, tmp_path))
    )
    for sheet in stored:
        for cell in (cell for row in sheet.iter_rows() for cell in row if isinstance(cell.value, int | float)):
            assert recomputed[sheet.title][cell.coordinate].value == pytest.approx(cell.value, rel=1e-6, abs=1e-8), cell
