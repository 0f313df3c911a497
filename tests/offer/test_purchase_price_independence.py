"""Purchase prices do not affect the customer's documents as long as the selling prices are the same.

Two price lists have different purchase prices, with markups or margins that give the same selling prices. All document
data must then be identical, including the variants and the next expansion.
"""

from __future__ import annotations

import csv
import io
import zipfile
from dataclasses import replace
from decimal import Decimal
from functools import cache

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import group, make_project
from tests.support.offers.secrets import send
from tests.support.prices.costs import COST_ONLY, sizer_with_costs
from wizard.choices.exploration import with_exploration
from wizard.documents.data_files.line_layouts import LAYOUT_FIELDS, lines_csv
from wizard.documents.offer.document import offer_document
from wizard.flow.offers import make_offer
from wizard.flow.opening import open_project
from wizard.flow.quoting import Paper, file_content
from wizard.model.results.line_keys import line_keys
from wizard.offer.items import position_edits
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text
from wizard.sending.preparing import build_full_offer
from wizard.tender.bid.bid_files import build_bid_bundle

D = Decimal
GROUPS = ("nodes", "network", "quorum", "backup", "subscriptions")
PROJECT = make_project(
    workload={"groups": [group(count=12)], "years": 3, "growth_percent_per_year": 20},
    backup={"wanted": True},
    existing={},
    budget={"net": "20000.00"},
    offer={"vendor": "Beispiel & Co", "mode": "indication"},
)


def price_whole_offer(project, sizer, **pricing):
    return position_edits.change_terms(project, **pricing)


def price_each_group(project, sizer, **pricing):
    for name in GROUPS:
        project = position_edits.change_group(project, name, **pricing)
    return project


def price_nodes_group(project, sizer, **pricing):
    return position_edits.change_group(project, "nodes", **pricing)


def price_each_position(project, sizer, **pricing):
    for line in make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY).lines:
        project = position_edits.change_position(project, line, **pricing)
    return project


def price_one_position(project, sizer, **pricing):
    line = make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY).lines[1]
    return position_edits.change_position(project, line, discount_percent=D(3), **pricing)


def build_priced_offer(apply_pricing, tenths, sold, *, explore=False, mode="indication", **pricing):
    sizer = sizer_with_costs(tenths, sold)
    project = apply_pricing(position_edits.change_terms(PROJECT, mode=mode), sizer, **pricing)
    assessment = sizer.size(project, DAY)
    if explore:
        assessment = with_exploration(project, assessment, sizer)
    return build_full_offer(project, assessment, sizer.size, on=DAY)


def without_fingerprint(offer):
    return replace(offer, assessment=replace(offer.assessment, fingerprint=""), number="")


WITH_SELLING_PRICE = True


@pytest.mark.slow
@pytest.mark.parametrize(
    ("way", "sold"),
    [
        (price_whole_offer, COST_ONLY),
        (price_whole_offer, WITH_SELLING_PRICE),
        (price_each_group, COST_ONLY),
        (price_nodes_group, WITH_SELLING_PRICE),
        (price_each_position, COST_ONLY),
        (price_each_position, WITH_SELLING_PRICE),
        (price_one_position, WITH_SELLING_PRICE),
    ],
)
def test_purchase_prices_do_not_affect_the_customer_offer(way, sold):
    high_cost = build_priced_offer(way, 8, sold, markup_percent=D(25))
    low_cost = build_priced_offer(way, 4, sold, margin_percent=D(60))
    assert without_fingerprint(high_cost) == without_fingerprint(low_cost)
    assert high_cost.total_net > 0


@cache
def explored_offers():
    """Return the same offer from two price lists, with alternatives and open assumptions."""
    return (
        build_priced_offer(price_whole_offer, 8, COST_ONLY, explore=True, markup_percent=D(25)),
        build_priced_offer(price_whole_offer, 4, COST_ONLY, explore=True, margin_percent=D(60)),
    )


@pytest.mark.slow
def test_alternatives_and_open_assumptions_do_not_reveal_purchase_prices():
    high_cost, low_cost = explored_offers()
    assert high_cost.assessment.exploration.variants
    assert without_fingerprint(high_cost) == without_fingerprint(low_cost)


@pytest.mark.slow
def test_customer_view_omits_designs_without_selling_prices():
    sizer = sizer_with_costs(8, COST_ONLY)
    project = price_each_position(PROJECT, sizer, markup_percent=D(25))
    assessment = replace(sizer.size(project, DAY), exploration=explored_offers()[0].assessment.exploration)
    internal_offer, customer_offer = (
        make_offer(project, assessment, on=DAY, view=view) for view in ("internal", "customer")
    )
    assert internal_offer.assessment.exploration is not None
    assert customer_offer.assessment.exploration is None
    assert [str(remark.text) for remark in internal_offer.remarks if "omit comparisons" in str(remark.text)]
    sized = [topology for topology in internal_offer.assessment.topologies if topology.design is not None]
    # Only the offered positions have a markup, so another design has a price only if it needs no other part.
    priced_keys = {line.key for line in internal_offer.lines}
    priced = [topology.id for topology in sized if set(line_keys(topology.design.bill)) <= priced_keys]
    assert customer_offer.topology in priced
    assert len(priced) < len(sized)
    assert [topology.id for topology in customer_offer.assessment.topologies if topology.design is not None] == priced


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
def test_every_file_is_identical_for_both_price_lists(code):
    """A PDF is compared through its document and embedded project, a workbook part by part."""
    locale = language(code)
    high_cost, low_cost = (
        replace(offer, assessment=replace(offer.assessment, fingerprint="0" * 64)) for offer in explored_offers()
    )
    high_cost, low_cost = (replace(offer, number="AN-1") for offer in (high_cost, low_cost))
    for edition in ("complete", "offer", "annex", "self-assessment"):
        assert offer_document(high_cost, locale, edition=edition) == offer_document(low_cost, locale, edition=edition)
    assert project_text(high_cost.project) == project_text(low_cost.project)
    assert any(line.per_server for line in high_cost.lines)
    layout = ("all\n" + " ".join(f"{{{name}}}" for name in LAYOUT_FIELDS)).encode()
    assert lines_csv(high_cost, locale, layout) == lines_csv(low_cost, locale, layout)
    for kind in ("csv", "json"):
        assert file_content(high_cost, kind, locale, paper=Paper("complete")) == file_content(
            low_cost, kind, locale, paper=Paper("complete")
        )
    assert zip_members(file_content(high_cost, "xlsx", locale, paper=Paper("complete"))) == zip_members(
        file_content(low_cost, "xlsx", locale, paper=Paper("complete"))
    )


def zip_members(content):
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        return {name: package.read(name) for name in package.namelist()}


@pytest.mark.slow
def test_bid_is_identical_for_both_price_lists_and_omits_the_budget(tmp_path):
    list_path = tmp_path / "list.csv"
    with list_path.open("w", newline="", encoding="utf-8") as file:
        csv.writer(file).writerows([("Nr.", "Anforderung", "Erfüllt"), ("1", "Mindestens 2 Server", "")])
    offers = []

    def capture_offer(work, progress):
        offers.append(work.args[0])
        return work(progress)

    for tenths, pricing in ((8, {"markup_percent": D(25)}), (4, {"margin_percent": D(60)})):
        sizer = sizer_with_costs(tenths, COST_ONLY)
        build_bid_bundle(
            price_whole_offer(PROJECT, sizer, **pricing), list_path, sizer.size, DAY, language("de"), run=capture_offer
        )
    high_cost, low_cost = offers
    assert without_fingerprint(high_cost) == without_fingerprint(low_cost)
    assert high_cost.mode == "tender"
    texts = repr(offer_document(high_cost, language("de")).blocks).casefold()
    assert "budget" not in texts
    assert "20.000,00" not in texts


def over_budget_document(project, sizer, **terms):
    """Return the customer document of an over-budget offer, including the exploration, as a string."""
    project = position_edits.change_terms(project, markup_percent=D(25), **terms)
    assessment = replace(sizer.size(project, DAY), exploration=explored_offers()[0].assessment.exploration)
    assert assessment.best.missing_net > 0
    offer = make_offer(project, assessment, on=DAY)
    return repr(offer_document(offer, language("de"), edition="offer").blocks)


@pytest.mark.slow
def test_offer_mentions_the_budget_only_if_enabled():
    sizer = sizer_with_costs(8, COST_ONLY)
    without_budget = over_budget_document(PROJECT, sizer)
    assert "Budget" not in without_budget
    assert "20.000,00" not in without_budget
    with_budget = over_budget_document(PROJECT, sizer, show_budget=True)
    assert "über dem Budget" in with_budget
    assert "20.000,00" in with_budget
    assert "Budget" not in over_budget_document(PROJECT, sizer, show_budget=True, mode="tender")


@pytest.mark.slow
def test_sent_files_are_identical_for_both_price_lists(tmp_path, monkeypatch):
    monkeypatch.setattr("wizard.engine.pipeline.record.fingerprint", lambda *_: "0" * 64)

    def sent_files(tenths, **pricing):
        project = position_edits.change_terms(PROJECT, number="AN-1", **pricing)
        saved, contents = send(project, sizer_with_costs(tenths, COST_ONLY), tmp_path / str(tenths))
        return saved.revisions[0].result, contents

    high_result, high_cost = sent_files(8, markup_percent=D(25))
    low_result, low_cost = sent_files(4, margin_percent=D(60))
    assert high_result != low_result
    assert [name for name in high_cost | low_cost if high_cost[name] != low_cost[name]] == []
    (revision,) = open_project(next((tmp_path / "8").glob("*.pdf"))).revisions
    assert (revision.label, revision.result) == ("A", "")
