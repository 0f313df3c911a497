"""A port's reason explains the speed that is offered."""

import pytest

from tests.support.documents.small_offers import GROUP, offer_for


def reasons(group=GROUP, **answers):
    preferences = {"topology": "hci-ceph", **answers.pop("preferences", {})}
    design = offer_for(workload={"groups": [group]}, preferences=preferences, **answers).design
    return {network.name: (network.gbps, str(network.speed_reason)) for network in design.networks}


def test_the_standard_sets_the_speed_and_the_vm_network_shares_its_switches():
    found = reasons({**GROUP, "count": 100})
    assert found["ceph"][0] == 25
    assert found["ceph"][1].startswith("Our standard for Ceph")
    assert "100 Gbit/s" not in found["ceph"][1]
    assert found["production"][0] == 25
    assert found["production"][1].startswith("10 Gbit/s would be enough, but it shares the switches of “Ceph”.")


def test_a_pinned_speed_is_as_specified():
    gbps, reason = reasons(preferences={"storage_gbps": 100})["ceph"]
    assert (gbps, reason.split(".")[0]) == (100, "As specified")


@pytest.mark.slow
def test_the_stated_load_explains_a_faster_port():
    gbps, reason = reasons(
        {**GROUP, "count": 40, "iops": 2000, "write_percent": 50}, rules={"network.operation_bytes": 262144}
    )["ceph"]
    assert gbps > 25
    assert reason.startswith("The VMs’ I/O needs")
