"""A link that shares the port of another network is no second cable."""

from dataclasses import replace

import pytest

from tests.support.deals import deal_of
from wizard.engine.drill.simulation import build_cluster_models
from wizard.engine.requirements.defaults import resolve_answers
from wizard.persistence.rulebook import bundled_rulebook

pytestmark = pytest.mark.slow


def test_a_shared_link_fails_with_the_cable_that_carries_it():
    drives = [{"count": 4, "size": "3.84 TB", "kind": "flash"}]
    ports = [{"count": 2, "gbps": 25}]
    server = {"count": 4, "cores": 32, "memory": "512 GiB", "drives": drives, "ports": ports, "free_pcie_slots": 0}
    existing = {"servers": [server], "keep_nodes": True, "hypervisor": "vmware", "switch_gbps": 1}
    deal = deal_of(20, existing=existing, preferences__topology="hci-ceph")
    host = next(run for run in deal.design.cabling if (run.network, run.start.device) == ("ceph", "node-1"))
    shared = replace(host, number=999, network="production", part="", shares="ceph")
    design = replace(deal.design, assumed_cabling=(shared,))
    rules = bundled_rulebook()
    [(_, model)] = build_cluster_models(design, resolve_answers(deal.project, rules), rules)
    assert [(link.key, link.network) for link in model.assumed_cables] == [(f"cable-{host.number}", "production")]
