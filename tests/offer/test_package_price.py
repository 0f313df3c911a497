"""With a package price, no customer file contains a line price; an itemised offer is the control."""

import re
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.documents.office import recalculate_workbook
from tests.support.documents.reading import workbook_cells
from tests.support.offers.secrets import amount_spellings, extract_all_texts
from tests.support.prices.purchases import with_purchase_prices
from wizard.documents.package_price import apply_package_price
from wizard.flow.export_options import FILE_KINDS
from wizard.flow.offers import make_offer
from wizard.flow.quoting import Paper, file_content
from wizard.flow.sizing import Sizer
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.projects import read_project
from wizard.persistence.rulebook import bundled_rulebook
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow


SIZER = Sizer(with_purchase_prices(bundled_catalogue(), 7), bundled_rulebook())


def build_sent_offer(name, *, package):
    project = read_project(Path(f"tests/data/deals/{name}.json"))
    project = position_edits.add_position(project, "Work", unit_net=Decimal("1234.57"))
    project = position_edits.add_position(project, "Care", unit_net=Decimal("765.43"), per="year")
    project = position_edits.add_position(
        project, "Nights", unit_net=Decimal("2345.61"), kind="alternative", base="own-1"
    )
    project = position_edits.change_terms(
        project, vendor="Haus", markup_percent=Decimal("17.31"), package_price=package
    )
    offer = build_full_offer(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, on=DAY)
    return make_offer(freeze_revision(project, offer, ENGLISH), offer.assessment, on=DAY)


def find_line_prices(offer, kind):
    lines = (*offer.lines, *(offer.expansion.parts if offer.expansion else ()))
    # Small numbers also occur as page coordinates, and the total of the sized parts is public even if it equals a
    # single line.
    amounts = {amount for line in lines for amount in (line.unit_net, line.net) if amount > 900}
    designs = (offer.sized, *(site.design for site in getattr(offer.sized, "per_site", ())))
    amounts -= {amount for design in designs for amount in (design.price.once_net, design.price.per_year_net)}
    if offer.expansion:
        amounts -= {offer.expansion.sum("once"), offer.expansion.sum("year")}
    text = " ".join(extract_all_texts(kind, file_content(offer, kind, ENGLISH, paper=Paper("complete"))))
    return {
        spelling
        for spelling in amount_spellings(*amounts)
        if spelling in text and re.search(rf"(?<!\d){re.escape(spelling)}(?!\d)", text)
    }


@pytest.mark.parametrize("name", ["small-company-ha", "server-check", "fleet"])
def test_no_file_contains_a_line_price(name):
    offer = build_sent_offer(name, package=True)
    for kind in FILE_KINDS:
        assert find_line_prices(offer, kind) == set(), kind


def test_line_prices_are_detected_without_a_package_price():
    offer = build_sent_offer("server-check", package=False)
    assert all(find_line_prices(offer, kind) for kind in ("xlsx", "json", "pdf"))


def test_the_vendor_keeps_the_prices_and_the_costs_stay_the_same(tmp_path):
    offer = build_sent_offer("small-company-ha", package=True)
    assert not apply_package_price(replace(offer, view="internal")).packaged
    assert all(position.unit_net for position in offer.project.revisions[-1].positions)
    assert apply_package_price(offer).costs.total == offer.costs.total
    content = file_content(offer, "xlsx", ENGLISH, paper=Paper("complete"))
    sheet = "Cost over the years"
    stored = workbook_cells(content)[sheet]
    recomputed = workbook_cells(recalculate_workbook(content, tmp_path))[sheet]
    assert recomputed == pytest.approx(stored)
