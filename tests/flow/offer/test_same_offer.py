"""What a part costs the vendor changes nothing that a customer gets, as long as the offered prices are the same.

Two lists with other purchase prices, and markups or margins that lead to the same prices: all that documents are made
of is then the same to the last figure, the variants and the next expansion included.
"""

from __future__ import annotations

import csv
import io
import zipfile
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cache

import pytest

from tests.engine.conftest import group, make_project
from tests.purchases import bought
from wizard.documents.offer.document import offer_document
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.export.sending import with_sent_revision
from wizard.flow.offer import positions
from wizard.flow.offers import make_offer
from wizard.flow.quoting import file_content
from wizard.flow.sizing import Sizer
from wizard.flow.tender.bundle import build_bid_bundle
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text
from wizard.persistence.rulebook import bundled_rulebook

DAY = date(2026, 11, 22)
D = Decimal
HEADINGS = ("nodes", "network", "quorum", "backup", "subscriptions")
PROJECT = make_project(
    workload={"groups": [group(count=12)], "years": 3, "growth_percent_per_year": 20},
    backup={"wanted": True},
    existing={},
    budget={"net": "20000.00"},
    offer={"vendor": "Beispiel & Co", "mode": "indication"},
)


@cache
def sizer(tenths, sold):
    return Sizer(bought(bundled_catalogue(), tenths, sold=sold), bundled_rulebook())


def whole(project, tool, **pricing):
    return positions.change_terms(project, **pricing)


def by_heading(project, tool, **pricing):
    for name in HEADINGS:
        project = positions.change_group(project, name, **pricing)
    return project


def nodes_alone(project, tool, **pricing):
    return positions.change_group(project, "nodes", **pricing)


def by_position(project, tool, **pricing):
    for line in make_offer(project, tool.size(project, DAY), on=DAY).lines:
        project = positions.change_position(project, line, **pricing)
    return project


def one_position(project, tool, **pricing):
    line = make_offer(project, tool.size(project, DAY), on=DAY).lines[1]
    return positions.change_position(project, line, discount_percent=D(3), **pricing)


def offer_of(way, tenths, sold, *, explore=False, mode="indication", **pricing):
    tool = sizer(tenths, sold)
    project = way(positions.change_terms(PROJECT, mode=mode), tool, **pricing)
    assessment = tool.size(project, DAY)
    if explore:
        assessment = tool.explore(project, assessment)
    return build_full_offer(project, assessment, tool.size, on=DAY)


def without_print(offer):
    return replace(offer, assessment=replace(offer.assessment, fingerprint=""), number="")


ALONE, SOLD = False, True


@pytest.mark.parametrize(
    ("way", "sold"),
    [
        (whole, ALONE),
        (whole, SOLD),
        (by_heading, ALONE),
        (nodes_alone, SOLD),
        (by_position, ALONE),
        (by_position, SOLD),
        (one_position, SOLD),
    ],
)
def test_what_a_part_costs_changes_nothing_for_the_customer(way, sold):
    dear = offer_of(way, 8, sold, markup_percent=D(25))
    cheap = offer_of(way, 4, sold, margin_percent=D(60))
    assert without_print(dear) == without_print(cheap)
    assert dear.total_net > 0


@cache
def explored():
    """The same offer from two lists, with variants and what moves the price."""
    return (
        offer_of(whole, 8, ALONE, explore=True, markup_percent=D(25)),
        offer_of(whole, 4, ALONE, explore=True, margin_percent=D(60)),
    )


def test_variants_and_what_moves_the_price_tell_nothing_either():
    dear, cheap = explored()
    assert dear.assessment.exploration.variants
    assert without_print(dear) == without_print(cheap)


def test_parts_of_other_designs_that_nobody_has_priced_are_left_out():
    tool = sizer(8, ALONE)
    project = by_position(PROJECT, tool, markup_percent=D(25))
    assessment = replace(tool.size(project, DAY), exploration=explored()[0].assessment.exploration)
    ours, theirs = (make_offer(project, assessment, on=DAY, view=view) for view in ("internal", "customer"))
    assert ours.assessment.exploration is not None
    assert theirs.assessment.exploration is None
    assert [str(one.text) for one in ours.remarks if "omit comparisons" in str(one.text)]
    assert sum(one.design is not None for one in ours.assessment.topologies) > 1
    assert [one.id for one in theirs.assessment.topologies if one.design is not None] == [theirs.topology]


@pytest.mark.parametrize("code", ["en", "de"])
def test_every_file_says_the_same(code):
    """A PDF is its document with the project in it; a workbook is compared part by part."""
    speech = language(code)
    dear, cheap = (replace(one, assessment=replace(one.assessment, fingerprint="0" * 64)) for one in explored())
    dear, cheap = (replace(one, number="AN-1") for one in (dear, cheap))
    for edition in ("complete", "offer", "annex", "self-assessment"):
        assert offer_document(dear, speech, edition=edition) == offer_document(cheap, speech, edition=edition)
    assert project_text(dear.project) == project_text(cheap.project)
    for kind in ("csv", "json"):
        assert file_content(dear, kind, speech) == file_content(cheap, kind, speech)
    assert parts_of(file_content(dear, "xlsx", speech)) == parts_of(file_content(cheap, "xlsx", speech))


def parts_of(content):
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        return {name: package.read(name) for name in package.namelist()}


def test_a_bid_says_the_same_and_nothing_of_a_budget(tmp_path):
    listed = tmp_path / "list.csv"
    with listed.open("w", newline="") as file:
        csv.writer(file).writerows([("Nr.", "Anforderung", "Erfüllt"), ("1", "Mindestens 2 Server", "")])
    seen = []

    def run(work, progress):
        seen.append(work.args[0])
        return

    for tenths, pricing in ((8, {"markup_percent": D(25)}), (4, {"margin_percent": D(60)})):
        tool = sizer(tenths, ALONE)
        build_bid_bundle(whole(PROJECT, tool, **pricing), listed, tool.size, DAY, language("de"), run=run)
    dear, cheap = seen
    assert without_print(dear) == without_print(cheap)
    assert dear.mode == "tender"
    texts = repr(offer_document(dear, language("de")).blocks).casefold()
    assert "budget" not in texts
    assert "20.000,00" not in texts


def said(project, tool, **terms):
    """Return the customer's document of an offer above his budget, with what other answers would change."""
    project = positions.change_terms(project, markup_percent=D(25), **terms)
    assessment = replace(tool.size(project, DAY), exploration=explored()[0].assessment.exploration)
    assert assessment.best.missing_net > 0
    offer = make_offer(project, assessment, on=DAY)
    return repr(offer_document(offer, language("de"), edition="offer").blocks)


def test_an_offer_speaks_of_the_budget_only_where_the_vendor_wants_it():
    tool = sizer(8, ALONE)
    silent = said(PROJECT, tool)
    assert "Budget" not in silent
    assert "20.000,00" not in silent
    told = said(PROJECT, tool, show_budget=True)
    assert "Keine Lösung hält das Budget ein" in told
    assert "20.000,00" in told
    assert "Budget" not in said(PROJECT, tool, show_budget=True, mode="tender")


def test_the_project_in_a_sent_pdf_says_the_same():
    def embedded(tenths, **pricing):
        tool = sizer(tenths, ALONE)
        project = positions.change_terms(PROJECT, number="AN-1", **pricing)
        offer = make_offer(project, tool.size(project, DAY), on=DAY)
        sent = with_sent_revision(offer, freeze_revision(project, offer, language("en"))).project
        (revision,) = sent.revisions
        return project_text(sent.model_copy(update={"revisions": (revision.model_copy(update={"fingerprint": ""}),)}))

    assert embedded(8, markup_percent=D(25)) == embedded(4, margin_percent=D(60))
