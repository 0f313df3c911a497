"""A second revision names its parts as the first did."""

import pytest

from tests.support.deals import deal_of
from tests.support.offers.sending import offer_of
from wizard.choices.configurator.part_summary import describe_hardware_changes
from wizard.model.parts.topology import Topology
from wizard.offer.items.item_titles import title_on_bill


def test_a_typed_text_stays():
    assert str(title_on_bill("nodes/nic-100g-2-bcm", "Our card")) == "Our card"


@pytest.mark.slow
def test_an_array_replaces_ceph_with_fast_ports():
    ceph = deal_of(preferences__topology=Topology.HCI_CEPH, preferences__storage_gbps=100).send()
    array = deal_of(preferences__topology=Topology.CLUSTER_SHARED)
    changes = "; ".join(map(str, describe_hardware_changes(ceph.design, array.design)))
    drives = ceph.hardware.clusters[0].groups[0].pools[0].drive_count
    assert f"in the storage system instead of {drives} per node" in changes
    offer = offer_of(array.keep().project.model_copy(update={"revisions": ceph.project.revisions}))
    card = "Network card, 2 × 100 Gbit/s QSFP28, BCM57508/57608"
    assert card in [str(line.text) for line in offer.lines if line.dropped]
    (nodes,) = (row for row in offer.revision_changes.details if str(row.label) == "Nodes")
    assert "× 100" in str(nodes.before)
    assert "× 100" not in str(nodes.after)
