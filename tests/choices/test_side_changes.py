"""The words beside a price say what else the click does."""

import pytest

from tests.support.deals import deal_of
from tests.support.prices.partner_files import WHOLE_QUOTE
from wizard.choices.budget.budget_answer import answer_budget
from wizard.choices.budget.budget_ways import find_budget_ways
from wizard.model.parts.node_group import is_quoted
from wizard.model.parts.topology import Topology
from wizard.model.results.change_pricing import Change
from wizard.model.results.side_changes import side_changes
from wizard.model.values.scales import GIB
from wizard.model.values.text import Text
from wizard.sending.changes.revision_changes import with_changes_since_revision

pytestmark = pytest.mark.slow


def test_a_new_backup_server_has_none_of_the_quoted_parts_and_says_so(tmp_path):
    deal = deal_of(60).use_quote(tmp_path, WHOLE_QUOTE[:2])
    quoted = set(deal.hardware.backup.servers.included_parts()) - deal.sizer.catalogue.parts.keys()
    deal.answer({"backup.keep": {"daily": 90, "monthly": 60, "yearly": 10}, "backup.daily_change_percent": 20})
    fix = next(fix for fix in deal.buttons().values() if not is_quoted(fix.design.configuration.backup.servers))
    assert str(fix.describe_side_changes()) == "This drops the quoted backup server."
    assert quoted.isdisjoint(component.part.id for component in fix.design.configuration.backup.servers.components())


def test_leaving_the_array_is_named_also_where_the_topology_is_shown():
    deal = deal_of(30, existing__storage=[{"kind": "fc", "usable": "40 TiB", "redundant": True}])
    change = deal.pricer.price(Change.of_answers("ceph", Text("Ceph"), {"preferences.topology": "hci-ceph"}))
    assert list(side_changes(deal.design, change.design)) == ["topology", "array"]
    assert str(change.describe_side_changes(shows_topology=True)) == "This leaves the existing storage system unused."


def test_after_sending_a_new_search_that_fits_is_the_only_way():
    deal = deal_of(60).send()
    deal.answer({"budget.net": int(deal.total * 9 / 10)})
    assert [way.change.key for way in find_budget_ways(deal.pricer)] == ["fit-budget"]


def test_budget_shows_an_offer_that_is_neither_recommended_nor_cheapest():
    deal = deal_of(45).type_server_price(30_000).answer({"workload.groups.0.count": 20, "budget.net": 20_000})
    *_, answer = answer_budget(deal.pricer)
    assert deal.total in (answer.totals.recommended_net, answer.cards[0].change.total_net)


def test_a_revision_says_what_changed_in_a_server():
    deal = deal_of(30).type_server_price(20_000).send()
    before = deal.hardware.clusters[0].groups[0].memory_bytes // GIB
    after = deal.plus("memory_per_node").hardware.clusters[0].groups[0].memory_bytes // GIB
    first = with_changes_since_revision(deal.offer, deal.project).change_summary[0]
    effect = str(first.effect).replace("\xa0", " ")
    assert (str(first.cause), effect) == ("3 nodes, each", f"{after} GiB of memory (before: {before} GiB of memory)")


def test_a_new_topology_at_one_of_several_sites_names_that_site():
    deal = deal_of(30, "branch")
    before = deal.design
    deal.apply(deal.editor(None).set("topology", Topology.CLUSTER_REPLICATED).project)
    assert str(side_changes(before, deal.design)["topology"]).endswith(f"” at {deal.project.main_site}")
