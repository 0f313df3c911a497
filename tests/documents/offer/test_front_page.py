"""Page 1 for any number of sites: a picture, the total, one row for each kind of item, and short key facts."""

import random
from decimal import Decimal
from functools import partial

import pytest

from tests.support.deals import deal_of
from tests.support.documents.reading import flatten, pdf_pages
from tests.support.documents.scenes import assert_valid_layout, labels_of, picture_of
from wizard.choices.sites.site_choices import row_change
from wizard.documents.blocks import Figure, KeyFigures
from wizard.documents.drawings.scene import Line
from wizard.documents.drawings.system.picture import View
from wizard.documents.offer.commercial.bill_overview import overview_table
from wizard.documents.offer.document import offer_document, offer_source
from wizard.documents.offer.summary.front_facts import describe_further_facts, front_facts
from wizard.documents.offer.summary.key_facts import key_facts
from wizard.documents.pdf.document import _fits_first_page, load_brand_style, render_pdf
from wizard.documents.wording.formatting import Formatter
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language
from wizard.project.site_count import with_branch_count

pytestmark = pytest.mark.slow
ROWS = ("three", "rooms", "pair", "daily", "mirror")


def deal_at_sites(vms, row=None, branches=0, locale=ENGLISH, **answers):
    deal = deal_of(vms, **answers)
    if row is not None:
        deal.apply(row_change(row, locale).apply(deal.project))
    if branches:
        deal.apply(with_branch_count(deal.project, branches, locale))
    return deal


def seeded_deal(seed, locale):
    dice = random.Random(seed)
    answers = {"customer__language": locale.code, "workload__growth_percent_per_year": dice.choice((0, 10))}
    vms = dice.choice((6, 14, 40, 90))
    if seed % 2:
        return deal_at_sites(vms, dice.choice(ROWS), dice.choice((0, 0, 2, 9)), locale, **answers)
    deal = deal_of(vms, backup__offsite=dice.choice(("none", "one-way", "hosted")), **answers)
    return deal.propose_services() if dice.random() < 0.5 else deal


@pytest.mark.parametrize("seed", range(30))
def test_page_one_has_its_picture_its_total_and_rows_that_add_up(seed):
    locale = language("de" if seed % 4 < 2 else "en")
    offer = seeded_deal(seed, locale).offer
    fits = partial(_fits_first_page, locale, load_brand_style(None))
    document = offer_document(offer, locale, edition="offer" if seed % 3 == 0 else "bill", fits=fits)
    figure = next(block for block in flatten(document.blocks) if isinstance(block, Figure))
    (facts,) = [block for block in document.blocks if isinstance(block, KeyFigures) and block.are_statements]
    page = "".join(pdf_pages(render_pdf(document))[0].split())
    assert len(facts.figures) <= 4
    assert "".join(labels_of(figure.scene)[-1].split()) in page, "the picture's last label"
    assert "".join(Formatter(locale, offer.currency).money(offer.total_net).split()) in page
    rows = [row for row in overview_table(offer_source(offer, locale)).rows if row.role == "body"]
    once, yearly = (sum(cell for row in rows if isinstance(cell := row.cells[n], Decimal)) for n in (2, 3))
    assert once + offer.years * yearly == offer.total_net
    assert len({row.cells[0] for row in rows}) == len(rows)


@pytest.mark.parametrize("detail", ["low", "page", "overview"])
@pytest.mark.parametrize(("row", "routes"), [("rooms", 2), ("pair", 2), ("three", 3)])
def test_the_drawn_links_are_those_that_the_prerequisites_demand(row, routes, detail):
    design = deal_at_sites(40, row).design
    links = [link for location in design.locations for link in location.links if link.purpose == "cluster"]
    assert sum(len(link.to) * (1 if link.is_in_ring else 2) for link in links) == routes
    scene = picture_of(design, View(detail)).scene
    assert_valid_layout(scene)
    thick = [shape for shape in scene.shapes if isinstance(shape, Line) and shape.width == 3]
    # The link that closes a ring has a gap for its label, and two upright ends.
    assert len(thick) == routes + 3 * (row == "three")
    (bandwidth,) = {f"{link.mbps_needed // 1000} Gbit/s" for link in links}
    assert any(label.startswith(("min.", "3 links")) and bandwidth in label for label in labels_of(scene))


def test_the_bill_of_three_sites_names_them_all_and_asks_for_routing_around_the_ring():
    offer = deal_at_sites(40, "three", 2).offer
    text = str(offer_document(offer, ENGLISH, edition="bill").blocks)
    assert "your network must carry its traffic over the other two" in text
    assert "the other two take over" in text
    assert "(Site 1 + Site 2 + Site 3)" in text
    assert "and 1 more" not in text


def test_nodes_are_one_row_unless_they_are_a_branchs_or_stand_by():
    rows = overview_table(offer_source(deal_at_sites(40, "daily", 4).offer, ENGLISH)).rows
    assert {"3 nodes", "4 branch nodes", "1 standby node", "2 backup servers"} <= {row.cells[0] for row in rows}
    assert overview_table(offer_source(deal_at_sites(40, "three").offer, ENGLISH)).rows[0].cells[0] == "3 nodes"


def test_what_page_one_leaves_out_is_said_under_sizing():
    offer = deal_at_sites(40, "daily", 4, workload__growth_percent_per_year=10).offer
    capacity = next(fact for fact in key_facts(offer) if fact.subject == "capacity")
    assert capacity not in front_facts(offer)
    assert set(capacity.details) <= set(describe_further_facts(offer))


def test_the_fact_on_an_off_site_copy_gives_the_time_of_its_restore():
    *_, fact = front_facts(deal_of(40, backup__offsite="one-way").offer)
    assert str(fact.brief_note).startswith("A restore over the link takes about 11")


def test_a_node_in_each_room_is_said_to_stand_in_rooms():
    deal = deal_at_sites(12, "pair")
    vms, *_, failure = front_facts(deal.offer)
    assert (str(vms.note).replace("\xa0", " "), str(failure.label)) == ("They run in 2 rooms.", "If a room fails")
    deal.apply(row_change("three", ENGLISH).apply(deal.project))
    assert [site.name for site in deal.project.sites] == ["Site 1", "Site 2", "Site 3"]
