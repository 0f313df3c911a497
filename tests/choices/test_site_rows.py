"""The rows of the Sites step, and what a budget does with a second site."""

import pytest

from tests.support.deals import Deal, deal_of
from tests.support.documents.reading import pdf_pages
from wizard.choices.alternatives.budget_range import find_range
from wizard.choices.budget.budget_ways import find_ways_out
from wizard.choices.configurator.tabs import design_tabs
from wizard.choices.sites.site_choices import price_site_rows, row_change, selected_rows
from wizard.choices.sites.site_rows import describe_other_changes, site_row, title_without_design
from wizard.documents.pdf.document import pdf
from wizard.model.results.site_loss import site_failovers
from wizard.model.sales.server_price_changes import describe_unused_price
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


def chosen(key, guests=25, **answers):
    deal = deal_of(guests, **answers)
    return deal.apply(row_change(key, ENGLISH).apply(deal.project))


def rows_of(deal):
    *_, rows = price_site_rows(deal.pricer, ENGLISH)
    return {key: price for key, price in rows.items() if price}


@pytest.mark.parametrize("guests", [5, 25, 85, 300])
def test_each_row_has_the_figures_of_its_offer(guests):
    deal = deal_of(guests)
    rows = rows_of(deal)
    assert {"single", "copy", "mirror", "rooms"} <= rows.keys()
    for key, price in rows.items():
        if key == "pair" and price.obstacle is not None and guests == 300:
            continue
        after = Deal(deal.project).apply(price.project)
        _, nodes, lost, resumes, line, total = [" ".join(str(cell.text).split()) for cell in site_row(key, price)]
        text = " ".join(" ".join(pdf_pages(pdf(after.offer, ENGLISH, edition="offer"))).split())
        assert total == f"{after.total:,.0f}"
        assert sum(map(int, nodes.split("+"))) == after.design.node_count
        assert selected_rows(after.project, after.design) == [key.replace("copy", "single")]
        loss = {"all data": "Both data and backups are lost", "no loss": "No saved data is lost"}
        assert loss.get(lost, f"Up to {lost} of changes may be lost") in text
        assert line == "none" or line in text
        assert not resumes.startswith("in ") or resumes[3:] in text


def test_a_slow_line_is_named_and_kept():
    deal = chosen("daily", 60).answer({"site_links.0.gbps": "0.06"})
    mirror = rows_of(deal)["mirror"]
    assert str(site_row("mirror", mirror).line.remark) == "available: 60"
    assert mirror.project.site_links == deal.project.site_links


def test_an_array_with_another_backup_product_names_both_causes():
    rows = rows_of(deal_of(25, preferences__topology="cluster-shared", backup__wanted=False, backup__product="Veeam"))
    assert "you back up with Veeam" in str(rows["daily"].obstacle)
    assert "topology that the project specifies" in str(rows["mirror"].obstacle)
    assert "copy" not in rows


def test_a_restart_time_below_the_assumed_minutes_gets_the_fastest_design_and_both_kinds_of_way():
    deal = chosen("daily", workload__growth_percent_per_year=0).answer({"availability.site_rto_minutes": 60})
    assert (deal.design.recovery.site_rto_minutes, deal.design.blockers) == (85, ())
    assert "We assume 60" in str(deal.design.missed_requirements[0])
    deal.answer({"budget.net": round(deal.total / 3)})
    faster, cheaper, *_ = find_ways_out(deal.pricer)
    assert faster.design.recovery.site_rto_minutes < 60
    assert cheaper.total_net <= deal.assessment.budget_net


@pytest.mark.parametrize("key", ["daily", "rooms"])
@pytest.mark.parametrize(
    ("answers", "sentence"),
    [
        ({}, "you restore the off-site backup"),
        ({"backup__wanted": False, "backup__product": "Veeam"}, "you must provide an off-site copy"),
        ({"backup__wanted": False}, "its data is lost"),
    ],
)
def test_a_budget_for_one_site_gets_a_way_that_says_what_survives(key, answers, sentence):
    one_site = deal_of(60, **(answers or {"backup__offsite": "one-way"}))
    deal = chosen(key, 60, **answers).answer({"budget.net": find_range(one_site.pricer).cheapest_net})
    way = next(way for way in find_ways_out(deal.pricer) if not site_failovers(way.design))
    assert sentence in str(way.details)
    assert (str(way.title) == "No standby servers") == (not answers)


def test_a_row_says_if_it_drops_a_typed_server_price():
    deal = deal_of(25).type_server_price(20_000)
    performance = next(tab for tab in design_tabs(deal.project, deal.pricer.assessment) if tab.key == "performance")
    deal.apply(performance.select(deal.project))
    rows = rows_of(deal)
    dropping = {key for key, row in rows.items() if describe_unused_price(deal.project.offer, row.change.design.bill)}
    assert dropping
    assert {
        key for key, row in rows.items() if "gives up your prices" in str(describe_other_changes(key, row))
    } == dropping


def test_a_row_that_a_pinned_topology_rules_out_points_to_design():
    row = rows_of(deal_of(17, preferences__topology="hci-ceph"))["rooms"]
    assert str(row.obstacle) == "It does not work with the hardware that you chose under Design."


@pytest.mark.parametrize(("offsite", "title"), [("one-way", "Off-site copy"), (None, "No off-site copy")])
def test_a_row_without_a_design_still_names_the_chosen_copy(offsite, title):
    project = deal_of(3, backup__offsite=offsite).project
    assert str(title_without_design("single", project)) == title


@pytest.mark.parametrize("rpo", [None, 0, 15])
def test_one_node_in_each_room_is_a_row_of_its_own_that_the_other_rows_undo(rpo):
    deal = deal_of(12, availability__rpo_minutes=rpo)
    before = rows_of(deal)
    deal.apply(before["pair"].project)
    assert (deal.design.node_count, len(deal.design.failover_rooms), deal.design.quorum.qdevice) == (2, 2, True)
    after = rows_of(deal)
    for key in ("single", "mirror", "rooms"):
        assert after[key].change.total_net == before[key].change.total_net
    assert after["rooms"].change.design.recovery.site_rpo_minutes == 0


def test_two_nodes_that_cannot_run_the_vms_give_the_reason_instead_of_another_designs_price():
    assert rows_of(deal_of(900))["pair"].obstacle is not None
