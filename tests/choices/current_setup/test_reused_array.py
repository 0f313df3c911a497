"""The cards and the bill for reused equipment state nothing as a fact that nobody has entered."""

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.documents.example_documents import document_texts
from tests.support.features import SIZER
from wizard.choices.current_setup.equipment import STORAGE_PATH, with_equipment_row
from wizard.choices.current_setup.hardware_ways import planned_clusters, reusable_clusters
from wizard.choices.current_setup.overview import estate_figures
from wizard.choices.current_setup.way_facts import describe_way, way_hardware
from wizard.choices.current_setup.way_prices import WayPrice, price_way
from wizard.documents.offer.document import offer_document
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.servers import Server
from wizard.model.results.estate import sum_estate
from wizard.model.results.ports import node_ports
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow
SERVERS = [{"count": 3, "cores": 32, "memory": "384 GiB", "ports": [{"count": 2, "gbps": 10}, {"count": 2, "gbps": 1}]}]
ARRAY = {"kind": "iscsi", "usable": "20 TB", "redundant": True}


def deal_with(*arrays, servers=SERVERS, **answers):
    return deal_of(30, existing__servers=servers, existing__storage=arrays, **answers)


def cards(deal):
    [cluster] = reusable_clusters(deal.project)
    prices = {way: price_way(deal.project, cluster, way, SIZER.size, DAY) for way in ("keep", "new-servers")}
    return [str(describe_way(cluster, way, price, prices.values())) for way, price in prices.items()]


def bill(deal):
    return " ".join(document_texts(offer_document(deal.offer, ENGLISH, edition="bill"))).replace("\u00a0", " ")


def test_a_protocol_is_assumed_until_its_row_is_changed():
    deal = deal_with(ARRAY | {"kind": "fc", "assumed_kind": "fc"}, existing__hypervisor="proxmox")
    assert cards(deal) == [
        "Your 3 servers · your 20\u00a0TB, Fibre Channel (assumed)",
        "3 new servers · your 20\u00a0TB, Fibre Channel (assumed) · 1 backup server",
    ]
    text = bill(deal)
    assert "Fibre Channel (assumed)" in text
    assert "so we assume Fibre Channel" in text
    assert "Free ports on your Fibre Channel switches" in text
    assert "× 8 to 32 Gbit/s FC" in text
    assert "This offer is for new servers; your 3 existing servers are not part of it." in text
    [array] = with_equipment_row(deal.project, {"redundant": False}, STORAGE_PATH, 0).existing.storage
    assert not array.is_kind_assumed


@pytest.mark.parametrize(("gbps", "count"), [(1, 1), (10, 0)])
def test_slow_switches_are_named_once_for_each_network(gbps, count):
    deal = deal_with(ARRAY, existing__switch_gbps=gbps, existing__keep_nodes=True)
    text = bill(deal)
    assert text.count("Your switches limit “Storage network” to 1 Gbit/s") == count
    assert text.count("VM network runs at") == count
    [node] = node_ports(deal.design)
    assert [ports.network for ports in node.networks if "multipath" in str(ports.redundancy)] == ["storage"]


def test_cards_name_only_the_purchases_in_which_they_differ():
    kept, new = cards(deal_with(ARRAY, existing__switch_gbps=1))
    assert kept.endswith("iSCSI")
    assert new.endswith("iSCSI · 2 new switches")


@pytest.mark.parametrize("sockets", [None, 2])
def test_assumed_sockets_are_named(sockets):
    deal = deal_with(ARRAY, servers=[SERVERS[0] | {"sockets": sockets}], existing__keep_nodes=True)
    assert ("the subscriptions assume 2 sockets" in bill(deal)) == (sockets is None)


def test_no_array_is_drawn_if_none_is_entered():
    deal = deal_with(existing__keep_nodes=True)
    [cluster] = planned_clusters(deal.project)
    assert not way_hardware(cluster, "keep", WayPrice(design=deal.design)).keeps_array


@pytest.mark.parametrize(
    ("load", "label"), [(None, "Memory used by the VMs"), ({"cpu_percent": 15, "memory_percent": 39}, "Memory")]
)
def test_the_load_of_the_vms_is_not_called_that_of_the_hosts(load, label):
    group = GuestGroup(name="app", vcpus=4, memory="16 GiB", disk="50 GiB", measured={"memory": "8 GiB"})
    estate = sum_estate([Server(**SERVERS[0], load=load)], [], [group])
    assert label in [str(figure.label) for figure in estate_figures(estate, DAY)]


def test_the_title_of_an_extension_counts_the_off_site_backup_server():
    deal = deal_with(ARRAY, existing__keep_nodes=True, backup__offsite="one-way")
    assert "2 backup servers" in str(deal.assessment.existing.extension.title)
