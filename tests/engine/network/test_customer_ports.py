"""A reused server's ports are allocated once, and each cable ends in the type of port that the customer has."""

from pathlib import Path

import pytest

from tests.support.deals import Deal, deal_of
from tests.support.engine.cabled_projects import design_of, reused_servers
from wizard.model.results.ports import OTHER_CONNECTOR_KEY, node_ports
from wizard.persistence.projects import read_project

ISCSI = [{"kind": "iscsi", "usable": "20 TiB", "redundant": True}]
SENT_BY_0_11 = Path(__file__).parents[2] / "data" / "releases" / "d8acc59a" / "sent-shared-ports.rackwright"


def ports_of(design):
    """Return the ports of the first kind of node by network, with “+” before those of a new card."""
    kind, *_ = node_ports(design)
    texts = {ports.network: (str(ports.text).replace("\xa0", " "), ports.connector) for ports in kind.networks}
    return {network: f"+{text} {connector}" if connector else text for network, (text, connector) in texts.items()}


def warning_keys(design):
    return {warning.key for warning in design.warnings}


def connectors_at(design, device):
    parts = design.configuration.parts()
    return {(run.gbps, parts[run.part].connector) for run in design.cabling if run.end.device == device}


def test_fast_ports_run_at_the_speed_of_slower_switches():
    slow = design_of(reused_servers({25: 4, 1: 2}, switch_gbps=10))
    fast = design_of(reused_servers({25: 4, 1: 2}, switch_gbps=25))
    assert (ports_of(slow)["ceph"], ports_of(fast)["ceph"]) == ("2 × 10 Gbit/s", "2 × 25 Gbit/s")
    (ceph,) = (network for network in slow.networks if network.name == "ceph")
    assert ceph.gbps == 10
    assert "Your switches limit" in str(ceph.speed_reason)


@pytest.mark.parametrize(("slots", "corosync"), [(2, "+1 × 1 Gbit/s RJ45"), (0, "shared ports")])
def test_corosync_gets_a_card_or_a_warning(slots, corosync):
    design = design_of(reused_servers({10: 4}, slots=slots, switch_gbps=10))
    assert ports_of(design)["corosync"] == corosync
    assert ("network.corosync_links/shared-ports" in warning_keys(design)) == (slots == 0)


@pytest.mark.parametrize(("slots", "vms"), [(2, "+2 × 10 Gbit/s SFP+"), (0, "shared ports")])
def test_vms_beside_iscsi_get_a_card_or_a_warning(slots, vms):
    design = design_of(reused_servers({10: 2, 1: 2}, slots=slots, has_drives=False, switch_gbps=10, storage=ISCSI))
    assert ports_of(design)["production"] == vms
    assert ("network.production_links/on-iscsi" in warning_keys(design)) == (slots == 0)


@pytest.mark.parametrize(("connector", "ceph"), [("SFP+", "2 × 10 Gbit/s"), ("RJ45", "+2 × 10 Gbit/s SFP+")])
def test_copper_ports_need_a_card_to_reach_new_switches(connector, ceph):
    design = design_of(reused_servers({10: 2, 1: 4}, count=4, switch_gbps=1, switch_connector=connector))
    assert design.configuration.clusters[0].switch_sets
    assert ports_of(design)["ceph"] == ceph


@pytest.mark.parametrize("connector", [None, "SFP+", "RJ45"])
def test_nodes_and_backup_server_get_the_connector_of_the_switches(connector):
    design = deal_of(12, existing__switch_gbps=10, existing__switch_connector=connector).design
    assert connectors_at(design, "lan") - {(1, "RJ45")} == {(10, connector or "SFP+")}


@pytest.mark.parametrize("connector", [None, "RJ45"])
def test_existing_storage_has_ten_gigabit_with_its_own_connector(connector):
    storage = [{**ISCSI[0], "connector": connector}]
    design = deal_of(40, existing__switch_gbps=1, existing__storage=storage).design
    assert connectors_at(design, "array") == {(10, connector or "SFP+")}


@pytest.mark.parametrize("hold", [lambda deal: deal.type_server_price(9000), lambda deal: deal.plus("memory_per_node")])
def test_priced_or_fixed_nodes_keep_their_cards_and_get_a_warning(hold):
    deal = hold(deal_of(12, existing__switch_gbps=10))
    servers = deal.servers
    deal.answer({"existing.switch_connector": "RJ45"})
    assert (deal.servers, OTHER_CONNECTOR_KEY in warning_keys(deal.design)) == (servers, True)


@pytest.mark.parametrize(("slots", "ceph"), [(2, "+2 × 10 Gbit/s RJ45"), (0, "2 × 10 Gbit/s")])
def test_fast_ports_on_copper_switches_get_cards_or_a_warning(slots, ceph):
    project = reused_servers({25: 2, 1: 2}, count=4, slots=slots, switch_gbps=10, switch_connector="RJ45")
    design = design_of(project)
    assert ports_of(design)["ceph"] == ceph
    warnings = [str(found.text) for found in design.warnings if found.key.endswith("/copper-modules")]
    assert ["8 copper SFP modules" in text.replace("\xa0", " ") for text in warnings] == ([] if slots else [True])


def test_storage_with_another_connector_than_the_switches_is_a_prerequisite():
    storage = [{**ISCSI[0], "connector": "SFP+"}]
    deal = deal_of(40, existing__switch_gbps=10, existing__switch_connector="RJ45", existing__storage=storage)
    assert "network.array_ports_per_switch/other-connector" in {finding.key for finding in deal.design.findings}


def test_priced_hardware_gets_a_warning_for_the_connector_of_the_storage():
    deal = deal_of(40, existing__switch_gbps=1, existing__storage=ISCSI).type_server_price(9000)
    assert OTHER_CONNECTOR_KEY not in warning_keys(deal.design)
    deal.answer({"existing.storage.0.connector": "RJ45"})
    assert OTHER_CONNECTOR_KEY in warning_keys(deal.design)


def test_size_again_gives_priced_nodes_the_right_cards():
    deal = deal_of(12, existing__switch_gbps=10).type_server_price(9000).answer({"existing.switch_connector": "RJ45"})
    deal.apply(deal.redesign().project)
    assert OTHER_CONNECTOR_KEY not in warning_keys(deal.design)


def test_hardware_without_prices_follows_the_connector():
    deal = deal_of(12, existing__switch_gbps=10).send().answer({"existing.switch_connector": "RJ45"})
    assert connectors_at(deal.design, "lan") - {(1, "RJ45")} == {(10, "RJ45")}


def test_an_offer_that_an_earlier_release_sent_still_has_shared_ports():
    assert ports_of(Deal(read_project(SENT_BY_0_11)).design)["production"] == "shared ports"
