"""A budgetary quote estimates the accessories and the warranty that a new server's price does not include."""

from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER, project_with
from wizard.flow.offers import make_offer
from wizard.model.values.text import ENGLISH
from wizard.offer.design_total import offered_total
from wizard.offer.items import position_edits
from wizard.offer.revision_labels import with_next_revision
from wizard.sending.revisions import freeze_revision

PROJECT = project_with("pin")
PRICES = {
    name: SIZER.rulebook.whole(f"estimate.{name}_price") for name in ("supplies", "rails", "management", "warranty")
}
ALL = sum(PRICES.values())


def offer_for(project, sizer=SIZER, on=DAY, **options):
    return make_offer(project, sizer.size(project, on, depth="offered"), on=on, size=sizer.size, **options)


def node_estimates(project, sizer=SIZER):
    lines = offer_for(project, sizer).lines
    return [(line.quantity, line.unit_net) for line in lines if line.is_estimate and line.group == "nodes"]


def with_platforms(**fields):
    platforms = tuple(part.model_copy(update=fields) for part in SIZER.catalogue.platforms)
    return replace(SIZER, catalogue=SIZER.catalogue.replaced({"platforms": platforms}))


SERVER = offer_for(PROJECT).lines[0]
NODES = SERVER.quantity


def test_each_new_server_has_one_labelled_estimate_that_all_totals_include():
    offer = offer_for(project_with("branches"))
    estimates = [line for line in offer.lines if line.is_estimate]
    assert sum(line.quantity for line in estimates) == sum(n.count for n in offer.design.nodes if n.role != "qdevice")
    assert {str(line.text) for line in estimates} == {
        "Power supplies, rails, BMC licence, warranty (estimate)",
        "Power supplies, BMC licence, warranty (estimate)",  # the branches' towers
    }
    assert not any(line.goods for line in estimates)
    assert offer.total_net == offer.design.price.total_net == offered_total(offer.project, DAY, offer.design)
    sites = sum(site.count * site.design.price.total_net for site in offer.design.per_site)
    assert sites == sum(line.net * (offer.years if line.per == "year" else 1) for line in offer.lines if _in_site(line))


def _in_site(line):
    return line.group in ("nodes", "network") or line.part.startswith("pve-")


def test_what_the_article_includes_is_not_estimated():
    assert node_estimates(PROJECT) == [(NODES, ALL)]
    sizer = with_platforms(includes=("supplies", "management"), warranty="5 years on site")
    assert node_estimates(PROJECT, sizer) == [(NODES, PRICES["rails"])]
    assert not node_estimates(PROJECT, with_platforms(includes=("supplies", "rails", "management"), warranty="1 year"))


def test_what_the_offer_sells_or_promises_is_not_estimated():
    project = position_edits.add_accessory(PROJECT, SERVER, "rails", ENGLISH)
    project = position_edits.change_position(project, SERVER, support="5 years on site")
    assert node_estimates(project) == [(NODES, PRICES["supplies"] + PRICES["management"])]


def test_existing_servers_get_none():
    assert node_estimates(project_with("running short")) == []


def test_an_estimate_blocks_a_binding_offer():
    binding = offer_for(position_edits.change_terms(PROJECT, mode="binding"))
    estimates = {line.key for line in binding.lines if line.is_estimate}
    assert binding.total_net == offer_for(PROJECT).total_net
    assert estimates
    assert estimates <= {remark.key for remark in binding.remarks if remark.level == "blocker"}


def test_a_bid_has_the_design_and_the_total_of_the_window_and_asks_about_the_estimates():
    budgetary = offer_for(PROJECT)
    firm = offer_for(position_edits.change_terms(PROJECT, mode="tender"))
    assert (firm.design.configuration, firm.total_net) == (budgetary.design.configuration, budgetary.total_net)
    assert any("Keep the estimate for accessories" in str(remark.text) for remark in firm.remarks)


def test_the_estimate_follows_the_servers_the_rules_and_the_currency():
    assert node_estimates(position_edits.change_position(PROJECT, SERVER, quantity=NODES - 1)) == [(NODES - 1, ALL)]
    changed = PROJECT.model_copy(update={"rules": {"estimate.warranty_price": 0}})
    assert node_estimates(changed) == [(NODES, ALL - PRICES["warranty"])]
    converted = position_edits.change_terms(PROJECT, currency={"code": "CHF", "rate": "2", "date": DAY})
    assert node_estimates(converted) == [(NODES, 2 * ALL)]


def test_the_price_of_an_estimate_can_be_edited_and_survives_sending():
    estimate = next(line for line in offer_for(PROJECT).lines if line.is_estimate)
    project = position_edits.change_position(PROJECT, estimate, unit_net=Decimal(900))
    offer = offer_for(project, view="internal")
    assert offer.total_net == offer.design.price.total_net == offer_for(PROJECT).total_net - NODES * (ALL - 900)
    sent = freeze_revision(project, offer, ENGLISH)
    rebuilt = sent.model_copy(update={"revisions": (sent.revisions[0].model_copy(update={"result": ""}),)})
    for later in (sent, rebuilt, with_next_revision(sent, "same-hardware")):
        (line,) = (line for line in offer_for(later).lines if line.key == estimate.key)
        assert (line.quantity, line.unit_net, line.is_estimate) == (NODES, 900, False)
        assert offer_for(later).total_net == offer.total_net


@pytest.mark.slow
def test_example_prices_do_not_shorten_the_validity_but_a_partners_do():
    on = date(2026, 12, 26)
    example = offer_for(PROJECT, on=on)
    assert (example.valid_until, example.validity_limited_by) == (on + timedelta(days=30), None)
    assert not any("expired" in str(remark.text) for remark in example.remarks)
    own = replace(SIZER, catalogue=SIZER.catalogue.replaced({}, indicative=False))
    assert offer_for(PROJECT, own, on).valid_until == date(2026, 12, 31)
    dated = position_edits.change_position(PROJECT, SERVER, valid_until=date(2027, 1, 5))
    assert offer_for(dated, on=on).valid_until == date(2027, 1, 5)
