"""Every file of a deal has the same parts, capacities, ports and prerequisites."""

import io
import re
import zipfile
from functools import cache

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.documents.blocks import prerequisites
from tests.support.documents.reading import screen_reader_lines, workbook_cells
from tests.support.features import SIZER
from wizard.documents.blocks import Figure, PageBreak, Paragraph, SideBySide
from wizard.documents.offer.document import offer_document, offer_source
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import TIB


@cache
def offer_of(guests=30, *features, **answers):
    project = deal_of(guests, *features, **answers).project
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)


def squeezed(text):
    return re.sub(r"\s", "", text)


def file_text(name, content):
    if name.endswith(".pdf"):
        return "".join(screen_reader_lines(content))
    if name.endswith(".docx"):
        return re.sub(r"<[^>]+>", "", zipfile.ZipFile(io.BytesIO(content)).read("word/document.xml").decode())
    values = [value for sheet in workbook_cells(content).values() for value in sheet.values()]
    return "|".join(f"{value:.2f}" if isinstance(value, float) else str(value) for value in values)


def blocks_of(offer, edition, fits=None):
    return offer_document(offer, ENGLISH, edition=edition, fits=fits).blocks


@pytest.mark.slow
@pytest.mark.parametrize("features", [(), ("rooms",)])
def test_every_file_has_the_same_facts(features):
    offer = offer_of(30, *features)
    design = offer.design
    titles = offer_source(offer, ENGLISH).bill_titles
    facts = [titles.item(line).description for line in offer.lines]
    facts += (f"{size * 100 // TIB / 100:.2f}" for size in (design.storage.raw_bytes, design.storage.usable_bytes))
    facts += (f"{network.links} × {network.gbps} Gbit/s {network.connector}" for network in design.networks)
    facts += (text for row in prerequisites(offer).values() for text in row)
    for edition in ("bill", "offer", "annex"):
        for name, content in order_contents(offer, ENGLISH, Order(("pdf", "xlsx", "docx"), edition)).items():
            text = squeezed(file_text(name, content))
            assert [fact for fact in facts if squeezed(fact) not in text] == [], name
            assert ("EUR" in text) == (edition != "annex"), name


def test_free_ports_include_the_bmcs_in_the_list_and_in_the_finding():
    offer = offer_of()
    # Three nodes and a backup server have two ports and a BMC each, and each node one port for Corosync.
    ports = "8 × 10 Gbit/s SFP+, 7 × 1 Gbit/s RJ45 (including 4 for management, supplied without cables)"
    assert prerequisites(offer)["Free switch ports"] == (ports,)
    assert any(squeezed(ports) in squeezed(str(finding.text)) for finding in offer.findings)


def test_a_tower_has_no_rack_units():
    offer = offer_of(3, availability__ha=False, backup__wanted=False, preferences__platform="tower-entry-1s")
    assert offer.design.power.rack_units == 0
    assert prerequisites(offer)["Space"] == ("1 tower server",)


def test_a_bond_to_the_customers_switches_needs_no_mlag():
    design = offer_of(60, preferences__topology="cluster-shared").design
    assert not design.configuration.clusters[0].switch_sets
    assert design.networks[0].scheme == "lan-bond"


def first_page(blocks):
    return blocks[: next(index for index, block in enumerate(blocks) if isinstance(block, PageBreak))]


def test_a_crowded_offer_moves_its_lists_before_its_picture():
    blocks = blocks_of(offer_of(), "offer", fits=lambda page: not {Figure, SideBySide} <= set(map(type, page)))
    page = first_page(blocks)
    assert Figure in map(type, page)
    assert Paragraph("The next page lists what you get, and what is not included.") in page
    assert isinstance(blocks[len(page) + 1], SideBySide)


@pytest.mark.parametrize("edition", ["bill", "offer"])
def test_the_fullest_first_page_keeps_the_storage_and_moves_the_whole_picture(edition):
    crowded = blocks_of(offer_of(), edition, fits=lambda page: False)
    storage = {
        "bill": r"value='[\d.]+.{1,4}TiB usable', note='The drives hold [\d.]+.{1,4}TiB raw",
        "offer": r"'Capacity', value='[\d.]+.{1,4}TiB usable'",
    }
    assert re.search(storage[edition], repr(first_page(crowded)))
    (picture,) = (block for block in blocks_of(offer_of(), edition) if isinstance(block, Figure))
    assert picture in crowded[len(first_page(crowded)) :]


def test_a_bid_has_the_picture_and_does_not_call_open_values_unanswered():
    offer = offer_of(offer__mode="tender")
    assert Figure in map(type, blocks_of(offer, "offer"))
    annex = repr(blocks_of(offer, "annex"))
    assert "50 IOPS" in annex.replace("\\xa0", " ")
    assert not re.search("(?<!Unless )specified|not answered|Calculations|Installation advice", annex)


@pytest.mark.parametrize(
    ("number", "label"),
    [("DE 123456789", "Your VAT ID"), ("ATU12345678", "Your VAT ID"), ("025/123/45678", "Your tax number")],
)
def test_a_vat_id_is_not_called_a_tax_number(number, label):
    opening = blocks_of(offer_of(customer__tax_number=number), "offer")[0]
    assert (opening.facts[-1].label, opening.facts[-1].value) == (label, number)
