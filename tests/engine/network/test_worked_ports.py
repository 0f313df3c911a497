"""Ports, cables and speeds, worked by hand."""

from dataclasses import replace

import pytest

from tests.support.engine.projects import group, make_context, make_project
from wizard.engine.cluster.network import PortClass
from wizard.engine.cluster.shape import Fabric
from wizard.engine.network.cable_selection import cheapest_cable
from wizard.engine.network.port_speeds import load_need, with_ceph_port_speed
from wizard.engine.network.switch_selection import stack_layouts, stack_request
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.engine.topologies.networks import corosync_network, production_network
from wizard.model.parts.topology import Topology


def ceph_shape(context, nodes):
    return SPEC_BY_TOPOLOGY[Topology.HCI_CEPH].build_shape(context, Topology.HCI_CEPH, nodes)


def test_the_management_switch_has_a_port_for_corosync_and_one_for_the_bmc():
    context = make_context(make_project())
    needs = [corosync_network(context, Fabric.MANAGEMENT)]
    request = stack_request(ceph_shape(context, 4), PortClass(1, "RJ45"), needs, context.rules)
    assert (request.width, request.ports_per_node) == (1, 2)


@pytest.mark.parametrize(("backup_servers", "pairs"), [(0, 1), (1, 2)])
def test_the_backup_server_takes_a_port_of_each_switch(catalogue, backup_servers, pairs):
    """Of 24 ports, one is the uplink and 23 serve 23 nodes. The peer links use the faster ports."""
    context = make_context(make_project())
    switch = next(one for one in catalogue.switches if [(p.count, p.gbps) for p in one.ports][:1] == [(24, 25)])
    need = production_network(context, Fabric.PAIR)._replace(backup_servers=backup_servers)
    request = stack_request(ceph_shape(context, 23), PortClass(25, "SFP28"), [need], context.rules)
    assert request.uplinks == (("lan", 1),)
    assert [stack.sets for stack in stack_layouts(request, switch) if stack.peer_port.gbps == 100] == [pairs]


def test_a_cheaper_cable_that_is_too_slow_is_not_used(catalogue):
    fast = cheapest_cable(PortClass(25, "SFP28"), catalogue)
    slow = fast.at(fast.price.net / 2).model_copy(update={"id": "slow", "gbps": 10})
    both = catalogue.model_copy(update={"cables": (slow, fast)})
    assert cheapest_cable(PortClass(25, "SFP28"), both) == fast
    assert cheapest_cable(PortClass(10, "SFP28"), both) == slow


@pytest.mark.parametrize(("nodes", "survivors"), [(4, 3), (7, 6)])
def test_the_surviving_nodes_carry_all_ceph_traffic(nodes, survivors):
    vms = group(count=10, iops=300_000, write_percent=50)
    context = make_context(make_project(workload={"groups": [vms], "years": 0}))
    shape = ceph_shape(context, nodes)
    # Half of 3 million operations are writes, and each of those is sent three times.
    operations = 1_500_000 + 3 * 1_500_000
    gbps = operations * context.rules("network.operation_bytes") * 8 / 10**9 / context.rules("network.link_share")
    assert load_need(shape.find_network("ceph"), shape, context).gbps == gbps / survivors


@pytest.mark.parametrize(("has_standard", "drives", "gbps"), [(True, 8, 25), (False, 8, 100), (False, 2, 25)])
def test_only_hardware_without_a_design_standard_gets_faster_ports_for_its_nvme_drives(has_standard, drives, gbps):
    """That is hardware which was sent before there were standards. A standard sets the speed by the workload."""
    context = make_context(make_project())
    if not has_standard:
        context = replace(context, answers=replace(context.answers, standard=None))
    assert with_ceph_port_speed(ceph_shape(context, 4), drives, context).find_network("ceph").gbps == gbps
