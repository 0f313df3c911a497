"""At a package price no file of the customer holds the price of a line; the same offer without it is the check."""

import re
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from tests.documents.helpers import cells
from tests.documents.office import recalculated
from tests.flow.offer.test_leaks import DAY, numbers, opened
from tests.purchases import bought
from wizard.documents.package_price import apply_package_price
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.export.sending import with_sent_revision
from wizard.flow.offer import positions
from wizard.flow.ordering import FILE_KINDS
from wizard.flow.quoting import Paper, file_content
from wizard.flow.sizing import Sizer
from wizard.model.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.projects import read_project
from wizard.persistence.rulebook import bundled_rulebook

SIZER = Sizer(bought(bundled_catalogue(), 7), bundled_rulebook())


def sent(name, *, package):
    project = read_project(Path(f"templates/examples/{name}.json"))
    project = positions.add_position(project, "Work", unit_net=Decimal("1234.57"))
    project = positions.add_position(project, "Care", unit_net=Decimal("765.43"), per="year")
    project = positions.add_position(project, "Nights", unit_net=Decimal("2345.61"), kind="alternative", base="own-1")
    project = positions.change_terms(project, vendor="Haus", markup_percent=Decimal("17.31"), package_price=package)
    offer = build_full_offer(project, SIZER.size(project, DAY), SIZER.size, on=DAY)
    return with_sent_revision(offer, freeze_revision(project, offer, ENGLISH))


def prices_in(offer, kind):
    lines = (*offer.lines, *(offer.expansion.parts if offer.expansion else ()))
    # Small numbers are places on a page too, and the sum of the sized parts is no secret where it has one line.
    amounts = {one for line in lines for one in (line.unit_net, line.net) if one > 900}
    designs = (offer.sized, *(site.design for site in getattr(offer.sized, "per_site", ())))
    amounts -= {one for design in designs for one in (design.price.once_net, design.price.per_year_net)}
    if offer.expansion:
        amounts -= {offer.expansion.sum("once"), offer.expansion.sum("year")}
    text = " ".join(opened(kind, file_content(offer, kind, ENGLISH, paper=Paper("complete"))))
    return {one for one in numbers(*amounts) if one in text and re.search(rf"(?<!\d){re.escape(one)}(?!\d)", text)}


@pytest.mark.parametrize("name", ["small-company-ha", "server-check", "fleet"])
def test_no_file_holds_the_price_of_a_line(name):
    offer = sent(name, package=True)
    for kind in FILE_KINDS:
        assert prices_in(offer, kind) == set(), kind


def test_the_search_finds_them_otherwise():
    offer = sent("server-check", package=False)
    assert all(prices_in(offer, kind) for kind in ("xlsx", "json", "pdf"))


def test_the_vendor_keeps_the_prices_and_the_costs_stay_the_same(tmp_path):
    offer = sent("small-company-ha", package=True)
    assert not apply_package_price(replace(offer, view="internal")).packaged
    assert all(one.unit_net for one in offer.project.revisions[-1].positions)
    assert apply_package_price(offer).costs.total == offer.costs.total
    content, sheet = file_content(offer, "xlsx", ENGLISH), "Cost over the years"
    stored, again = cells(content)[sheet], cells(recalculated(content, tmp_path))[sheet]
    assert again == pytest.approx(stored)
