"""Reused servers show only the ports that they have."""

import pytest

from tests.support.deals import deal_of
from wizard.model.results.ports import node_ports, nodes_lacking_ports

pytestmark = pytest.mark.slow


def design_with(ports, **answers):
    server = {
        "count": 3,
        "cores": 32,
        "memory": "512 GiB",
        "drives": [{"count": 4, "size": "3.84 TB", "kind": "flash"}],
        "ports": [{"count": count, "gbps": gbps} for gbps, count in ports.items()],
    }
    return deal_of(20, existing__servers=[server], existing__keep_nodes=True, **answers).design


@pytest.mark.parametrize(
    ("ports", "topology", "expected"),
    [
        ({10: 4, 1: 2}, "hci-ceph", ["2 × 10 Gbit/s", "1 × 1 Gbit/s", "2 × 10 Gbit/s"]),
        ({10: 2, 1: 4}, "hci-ceph", ["shared ports", "1 × 1 Gbit/s", "2 × 10 Gbit/s"]),
        ({10: 2, 1: 4}, "hci-ceph-mesh", ["2 × 1 Gbit/s", "1 × 1 Gbit/s", "2 × 10 Gbit/s"]),
        ({}, "hci-ceph", ["not known", "not known", "not known"]),
    ],
)
def test_each_port_is_listed_once(ports, topology, expected):
    design = design_with(ports, existing__topology=topology)
    [kind] = node_ports(design)
    texts = {ports.network: str(ports.text) for ports in kind.networks}
    assert [texts["production"], texts["corosync"], texts["ceph"]] == expected
    assert any(nodes_lacking_ports(design)) == ("Gbit/s" not in texts["production"])


@pytest.mark.parametrize(
    ("answers", "role"),
    [({"existing__hypervisor": "vmware"}, "prerequisite"), ({"existing__topology": "hci-ceph"}, None)],
)
def test_a_new_pool_requires_drives_without_hardware_raid(answers, role):
    design = design_with({10: 4}, **answers)
    assert [finding.role for finding in design.findings if "without hardware RAID" in str(finding.text)] == [role]
