"""Without VMs, only a stated standard applies, and it sets the class of the parts but no size."""

import pytest

from tests.support.deals import Deal
from wizard.choices.configurator.tabs import design_tabs
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.labels.pin_table import main_nodes
from wizard.model.values.units import GIB

pytestmark = pytest.mark.slow
FOUR_NODES = {"preferences.nodes_per_site": 4, "preferences.memory_per_node": 256 * GIB}


def specified(answers):
    return Deal(with_answers(new_project(), answers))


def choose(deal, standard):
    tab = next(tab for tab in design_tabs(deal.project, deal.assessment) if tab.key == standard)
    return deal.apply(tab.select(deal.project))


def test_a_stated_standard_replaces_the_mesh_and_economy_brings_it_back():
    deal = specified(FOUR_NODES)
    cheapest = deal.hardware
    assert deal.design.topology == "hci-ceph-mesh"
    assert [tab.key for tab in design_tabs(deal.project, deal.assessment) if tab.is_offered] == ["economy"]
    nodes = main_nodes(choose(deal, "standard").hardware.clusters[0])
    assert (deal.design.topology, nodes.count, nodes.memory_bytes) == ("hci-ceph", 4, 256 * GIB)
    assert deal.design.deviations == ()
    assert choose(deal, "economy").hardware == cheapest


def test_a_standard_keeps_servers_that_were_changed_by_hand():
    deal = specified(FOUR_NODES | {"preferences.standard": "standard"}).plus("drives_per_node")
    servers = deal.hardware.clusters[0].groups
    assert choose(deal, "economy").hardware.clusters[0].groups == servers


def test_a_standard_adds_no_backup_headroom_and_no_cluster_network_to_one_server():
    deal = specified({"preferences.topology": "single-zfs", "availability.ha": False, "backup.min_capacity": "60 TB"})
    total = deal.total
    assert choose(deal, "standard").total == total


def test_a_yes_to_backups_alone_buys_no_server():
    assert specified(FOUR_NODES | {"preferences.standard": "standard", "backup.wanted": True}).design.backup is None
