"""“What you provide” names every port and module that the design needs from the customer."""

from dataclasses import replace

import pytest

from tests.support.deals import deal_of, sizer_without_onboard_ports
from tests.support.documents.condition_laws import table_of
from wizard.documents.blocks import Paragraph, Table
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.technical.prerequisites import prerequisite_blocks
from wizard.model.results.cabling import CableRun, PortEnd
from wizard.model.results.findings import SPEED_GROUPS_KEY
from wizard.model.results.free_ports import count_free_ports
from wizard.model.results.location import FreePorts
from wizard.model.results.ports import node_ports
from wizard.model.values.text import ENGLISH, Text

pytestmark = pytest.mark.slow

ASSUMED_CONNECTOR = "We assume that your 10 Gbit/s ports are SFP+."
ISCSI = [{"kind": "iscsi", "usable": "30 TiB"}]


def provided(deal):
    texts = []
    for block in prerequisite_blocks(offer_source(deal.offer, ENGLISH)):
        if isinstance(block, Table):
            texts += (" ".join(map(str, row.cells)) for row in block.rows)
        elif isinstance(block, Paragraph):
            texts.append(block.text)
    return "\n".join(texts).replace("\u00a0", " ")


def reused(ports, **answers):
    server = {
        "count": 3,
        "cores": 32,
        "memory": "512 GiB",
        "drives": [{"count": 4, "size": "3.84 TB", "kind": "flash"}],
        "ports": [{"count": count, "gbps": gbps} for gbps, count in ports.items()],
    }
    return deal_of(20, existing__servers=[server], existing__keep_nodes=True, **answers)


def test_servers_with_unknown_ports_are_told_what_they_need():
    text = provided(reused({}, existing__topology="hci-ceph"))
    assert "in each server: VM network 2 × 10 Gbit/s; Cluster heartbeat 1 × 1 Gbit/s; Ceph 2 × 10 Gbit/s." in text


def test_a_shared_link_needs_no_port_of_its_own():
    text = provided(reused({10: 2, 1: 4}, existing__topology="hci-ceph"))
    assert "in each server: Cluster heartbeat 1 × 1 Gbit/s; Ceph 2 × 10 Gbit/s." in text
    assert "on your switches: 6 × 10 Gbit/s, 3 × 1 Gbit/s." in text


def test_a_shared_link_is_not_counted_as_a_cable():
    run = CableRun(1, "ceph", 10, "", Text(""), PortEnd("node-1"), PortEnd("lan"))
    shared = replace(run, network="production", shares="ceph")
    assert count_free_ports([run, shared], "lan", {}) == (FreePorts(10, 1),)


def test_new_servers_need_no_ports_of_existing_ones():
    assert "Ports of your servers" not in provided(deal_of(20))


@pytest.mark.parametrize(
    ("answers", "count"),
    [
        ({}, 1),
        ({"existing__switch_gbps": 10}, 1),
        ({"existing__switch_gbps": 10, "existing__switch_connector": "SFP+"}, 0),
        ({"existing__switch_gbps": 10, "existing__switch_connector": "RJ45"}, 0),
    ],
)
def test_an_open_connector_is_stated_as_an_assumption(answers, count):
    deal = deal_of(20, **answers)
    assert ["10 Gbit/s SFP+ on your switches" in row for row in table_of(deal.offer, ENGLISH)].count(True) == count
    assert ASSUMED_CONNECTOR not in provided(deal)
    # A bid has no assumptions among its conditions.
    assert provided(deal.terms(mode="tender")).count(ASSUMED_CONNECTOR) == count


def test_copper_uplinks_count_their_modules():
    answers = {"existing__switch_gbps": 10, "existing__switch_connector": "RJ45", "preferences__new_switches": True}
    text = provided(deal_of(30, preferences__topology="hci-ceph", **answers))
    assert "The uplinks to your switches need 2 copper SFP modules (10GBASE-T)" in text


def test_switches_of_100_gbit_count_their_adapters():
    speeds = {"existing__switch_gbps": 10, "preferences__storage_gbps": 100, "preferences__vm_gbps": 100}
    text = provided(deal_of(30, preferences__topology="hci-ceph", **speeds))
    assert "The uplinks to your switches need 2 QSA adapters (QSFP28 to SFP+)" in text


def test_fibre_channel_names_the_speeds_that_it_negotiates():
    deal = deal_of(20, existing__storage=[{"kind": "fc", "usable": "30 TiB"}], preferences__topology="cluster-shared")
    assert "× 8 to 32 Gbit/s FC" in provided(deal)


def test_storage_on_the_customers_switches_needs_ports_too():
    deal = deal_of(20, existing__storage=ISCSI, existing__switch_gbps=10, preferences__topology="cluster-shared")
    assert "Your storage must be connected to your switches with at least 2 × 10 Gbit/s." in provided(deal)


def test_faster_new_switches_ask_nothing_of_the_storage():
    deal = deal_of(30, existing__storage=ISCSI, existing__switch_gbps=1, preferences__topology="cluster-shared")
    [kind] = node_ports(deal.design)
    [storage] = (ports for ports in kind.networks if ports.network == "storage")
    assert str(storage.reason).endswith("run at 25 Gbit/s. Your storage needs only 10 Gbit/s ports.")
    assert "4 × 10 Gbit/s SFP+" in provided(deal)
    # The links of 1 and of 10 Gbit/s take a group of four ports each.
    [advice] = (finding for finding in deal.design.findings if finding.key == SPEED_GROUPS_KEY)
    assert "takes 8 ports on each switch" in str(advice.text)


@pytest.mark.parametrize(("gbps", "is_slowed"), [(1, True), (10, False)])
def test_a_backup_server_on_slow_switches_says_so(gbps, is_slowed):
    answers = {"existing__topology": "hci-ceph-mesh", "existing__switch_gbps": gbps, "backup__wanted": True}
    text = provided(reused({1: 4, 10: 2}, sizer=sizer_without_onboard_ports(), **answers))
    assert ("10GBASE-T card runs at 1 Gbit/s until the switches are replaced" in text) == is_slowed


def test_a_new_card_does_not_carry_corosync_on_an_existing_port():
    answers = {"existing__storage": ISCSI, "existing__switch_gbps": 10, "existing__hypervisor": "vmware"}
    design = reused({10: 2, 1: 2}, preferences__topology="cluster-shared", **answers).design
    [limit] = (finding for finding in design.findings if finding.key.endswith("/one-card"))
    assert "Corosync" not in str(limit.text)


def test_a_fixed_card_that_does_not_fit_the_switches_is_a_warning():
    deal = deal_of(20, existing__switch_gbps=10).plus("memory_per_node")
    design = deal.answer({"existing.switch_connector": "RJ45"}).design
    assert any("do not fit your RJ45 switch ports" in str(finding.text) for finding in design.warnings)
