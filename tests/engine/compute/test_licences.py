"""Windows Server licences per host, checked against resellers' worked examples."""

import pytest
from wizard.engine.compute.licences import DATACENTER_FORMULA, STANDARD_FORMULA

from tests.engine.conftest import group
from tests.engine.designs import design_for

RULES = {"host_least": 16, "socket_least": 8, "pack": 2}


@pytest.mark.parametrize(
    ("sockets", "cores", "licensed"),
    [(1, 4, 16), (1, 16, 16), (2, 6, 16), (2, 8, 16), (2, 9, 18), (1, 17, 18), (2, 12, 24), (1, 24, 24), (2, 32, 64)],
)
def test_licensed_cores_have_a_minimum_and_come_in_pairs(sockets, cores, licensed):
    assert DATACENTER_FORMULA(nodes=1, sockets=sockets, cores=cores, **RULES) == licensed


def test_standard_edition_counts_guests_after_failover():
    machine = {"nodes": 3, "sockets": 2, "cores": 32, **RULES}
    assert DATACENTER_FORMULA(**machine) == 192
    # 30 guests on the two surviving nodes are 15 each: 8 sets of 64 cores, on three nodes.
    assert STANDARD_FORMULA(**machine, guests=30, survivors=2, per_set=2) == 1536
    assert STANDARD_FORMULA(**{**machine, "nodes": 1}, guests=10, survivors=1, per_set=2) == 320


def test_the_calculations_are_in_the_design():
    workload = {"groups": [group(software=["windows-server"]), group(count=5)], "years": 0}
    calculations = {
        calculation.key: calculation for calculation in design_for("hci-ceph", {"workload": workload}).calculations
    }
    assert calculations["licences.standard_cores"].inputs["guests"] == 10
    assert "licences.standard_cores" not in {calculation.key for calculation in design_for("hci-ceph").calculations}
