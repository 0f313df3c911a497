"""Reused servers keep two ports for the VM network, or the seller is warned."""

import pytest

from tests.support.deals import Deal
from tests.support.engine.projects import make_project
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.results.ports import node_ports
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow

TWO_FAST_PORTS = ((2, 25), (2, 1))


def reused(ports, count=2, switch_gbps=25, guests=16, **fields):
    server = {
        "count": count,
        "sockets": 2,
        "cores": 32,
        "memory": "256 GiB",
        "year": 2023,
        "drives": [{"count": 4, "size": "1.92 TB"}],
        "ports": [{"count": number, "gbps": gbps} for number, gbps in ports],
        **fields,
    }
    workload = {"groups": [{"name": "servers", "count": guests, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}]}
    existing = {"servers": [server], "keep_nodes": True, "switch_gbps": switch_gbps}
    return Deal(make_project(workload=workload, existing=existing))


def vm_ports(deal):
    (nodes,) = (nodes for nodes in node_ports(deal.design) if nodes.owned)
    return sum(ports.count for ports in nodes.networks if ports.network == "production")


def ports_of(deal, network):
    (nodes,) = (nodes for nodes in node_ports(deal.design) if nodes.owned)
    return next(ports for ports in nodes.networks if ports.network == network)


def corosync_warnings(deal):
    return [str(finding.text) for finding in deal.design.findings if finding.key.endswith("/shared-ports")]


def added_cards(deal):
    return len(deal.hardware.clusters[0].groups[0].adapters)


def port_warnings(deal):
    return [str(finding.text) for finding in deal.design.findings if "no redundant ports" in str(finding.text)]


@pytest.mark.parametrize("ports", [TWO_FAST_PORTS, ((2, 10),), ((1, 10), (1, 1))])
def test_a_card_is_added_if_replication_would_leave_the_vms_one_port(ports):
    deal = reused(ports, free_pcie_slots=2)
    assert vm_ports(deal) == 2
    assert added_cards(deal) == 1
    assert not port_warnings(deal)


def test_without_a_free_slot_the_seller_is_warned():
    deal = reused(TWO_FAST_PORTS, free_pcie_slots=0)
    assert vm_ports(deal) == 1
    assert not added_cards(deal)
    (warning,) = port_warnings(deal)
    assert "No PCIe slot is free" in warning


@pytest.mark.parametrize(("ports", "count"), [(((4, 25),), 2), ((), 2), (TWO_FAST_PORTS, 4)])
def test_sufficient_unknown_or_shared_ports_need_no_card(ports, count):
    deal = reused(ports, count)
    assert not added_cards(deal)
    assert not port_warnings(deal)


def test_a_port_that_leads_to_a_new_node_does_not_count_for_the_vms():
    deal = reused(((1, 10), (2, 1)), count=1)
    (nodes,) = (nodes for nodes in node_ports(deal.design) if nodes.owned)
    (production,) = (ports for ports in nodes.networks if ports.network == "production")
    assert production.count == 2
    assert "card" in str(production.cards)


def test_the_runbook_does_not_call_entered_ports_unknown():
    deal = reused(TWO_FAST_PORTS)
    files = handover_text_files(build_handover_plan(deal.offer, deal.project.handover, deal.sizer), ENGLISH)
    text = " ".join(" ".join(map(str, files.values())).split())
    assert "get no network file" in text
    assert "ports are not known" not in text
    assert "existing servers are not known" not in text


def test_the_last_port_is_listed_with_its_own_speed():
    deal = reused(((2, 10),), switch_gbps=None, guests=12, free_pcie_slots=0)
    production = ports_of(deal, "production")
    assert (production.count, production.gbps, str(production.redundancy)) == (1, 10, "not redundant")
    assert str(ports_of(deal, "corosync").text) == "shared ports"
    files = handover_text_files(build_handover_plan(deal.offer, deal.project.handover, deal.sizer), ENGLISH)
    text = " ".join(" ".join(map(str, files.values())).split())
    assert "10 Gbit/s per port" in text
    assert "1 Gbit/s per port" not in text


@pytest.mark.parametrize(("ports", "shares"), [(((2, 25),), True), (TWO_FAST_PORTS, False)])
def test_the_warning_and_the_table_agree_on_the_corosync_port(ports, shares):
    deal = reused(ports, count=4, free_pcie_slots=0)
    assert (ports_of(deal, "corosync").count == 0) == shares
    assert bool(corosync_warnings(deal)) == shares


def test_corosync_gets_the_spare_port_of_an_added_card():
    deal = reused(((2, 10),), free_pcie_slots=2)
    corosync = ports_of(deal, "corosync")
    assert (added_cards(deal), corosync.count) == (1, 1)
    assert "card" in str(corosync.cards)
    assert not corosync_warnings(deal)
