"""Hardware that was changed by hand follows the rows of the Sites step."""

from dataclasses import replace

import pytest

from tests.support.deals import deal_of, with_budget
from tests.support.prices.partner_files import WHOLE_QUOTE
from wizard.choices.sites.site_choices import price_row_click
from wizard.choices.sites.site_hardware import adapted_projects
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


def click(deal, key):
    """Choose a row, and return the main cluster."""
    change = price_row_click(deal.pricer, key, ENGLISH)
    deal.apply(Project.model_validate_json(change.project.model_dump_json()))
    assert (deal.total, deal.design.blockers) == (change.total_net, ())
    return deal.hardware.clusters[0]


def server_of(cluster):
    nodes = cluster.groups[0]
    return nodes.chassis, nodes.cpus, nodes.memory, nodes.pools[0].drives


@pytest.mark.parametrize(
    ("features", "budget_percent", "pin"),
    [((), None, "sockets"), (("branches",), None, "drives_per_node"), ((), 80, "memory_per_node")],
)
def test_a_second_site_keeps_the_server_and_one_site_restores_the_total(features, budget_percent, pin):
    deal = deal_of(25, *features)
    if budget_percent:
        with_budget(deal, budget_percent)
    chosen = deal.plus(pin).hardware.clusters[0]
    total = deal.total
    stretched = click(deal, "rooms")
    assert (stretched.rooms, server_of(stretched)) == (2, server_of(chosen))
    assert server_of(click(deal, "mirror")) == server_of(chosen)
    click(deal, "single")
    assert deal.total == total


def test_no_layout_has_fewer_nodes_than_the_user_set():
    deal = deal_of(8)
    deal.apply(deal.editor().set("nodes_per_site", 5).project)
    assert click(deal, "rooms").nodes == 6
    deal.type_server_price(20_000)
    assert click(deal, "single").nodes == 5


@pytest.mark.parametrize(("pin", "nodes"), [("drives_per_node", 3), ("nodes_per_site", 6)])
def test_one_site_keeps_what_was_changed_at_two(pin, nodes):
    deal = deal_of(25).plus("memory_per_node")
    click(deal, "rooms")
    chosen = deal.plus(pin).hardware.clusters[0]
    single = click(deal, "single")
    assert (single.rooms, single.nodes, server_of(single)) == (1, nodes, server_of(chosen))


def test_a_changed_branch_does_not_keep_the_main_cluster_at_one_site():
    assert click(deal_of(8, "branch").plus("memory_per_node", "Shop"), "rooms").rooms == 2


def test_automatic_and_quoted_servers_are_not_sized_again(tmp_path):
    for deal in (deal_of(8).keep(), deal_of(85).use_quote(tmp_path, WHOLE_QUOTE)):
        assert not list(adapted_projects(deal.project, replace(deal.pricer, size=None), works_as_it_is=False))


@pytest.mark.parametrize("key", ["daily", "hourly"])
def test_a_backup_server_that_was_chosen_by_hand_gets_its_copy_at_the_standby_site(key):
    deal = deal_of(60).fix_backup()
    chosen = deal.hardware.backup.servers
    click(deal, key)
    assert deal.design.standby.method == "backup-sync"
    assert server_of_backup(deal.hardware.backup.servers) == server_of_backup(chosen)


def server_of_backup(servers):
    return servers.chassis, servers.pools


def test_one_node_per_room_gets_the_memory_that_was_chosen_by_hand():
    deal = deal_of(10).plus("memory_per_node")
    (memory,) = (change.value for change in deal.project.hand_changes)
    deal.choose(price_row_click(deal.pricer, "pair", ENGLISH))
    (nodes,) = {nodes.memory_bytes for nodes in deal.design.nodes if nodes.role == "compute"}
    assert (deal.design.topology, deal.design.blockers, nodes >= memory) == ("two-node-replicated", (), True)
    assert deal.project.has_fixed_servers
