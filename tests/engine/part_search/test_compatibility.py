"""The parts of every design are compatible according to the catalogue."""

from collections import Counter

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import make_project
from tests.support.engine.topology_projects import EXTRA_PROJECTS, PROJECTS
from tests.support.solver.by_hand import card_slots, cpu_fits_platform
from wizard.engine.assess import assess
from wizard.model.parts.catalogue import Adapter, Cable, Controller, Cpu, MemoryModule, Platform, Switch
from wizard.model.parts.port_types import onboard_ports_of

SLOWER_UPLINKS = {(100, 25), (100, 10), (25, 10), (25, 1), (10, 1)}
"""The speed of a switch's port, and that of an uplink which it runs with another cable or a module."""


@pytest.fixture(params={**PROJECTS, **EXTRA_PROJECTS}, scope="module")
def found(request, catalogue, rules):
    return assess(make_project(**{**PROJECTS, **EXTRA_PROJECTS}[request.param]), catalogue, rules, DAY)


def site_designs(assessment):
    for judged in assessment.topologies:
        if judged.design is not None:
            yield from [entry.design for entry in judged.design.per_site] or [judged.design]


@pytest.mark.slow
def test_machines_fit_together(found, catalogue):
    for design in site_designs(found):
        for nodes in design.nodes:
            if nodes.role != "qdevice":
                assert_machine_parts_fit(nodes, catalogue)


def assert_machine_parts_fit(nodes, catalogue):
    parts = catalogue.parts
    platform = parts[nodes.platform]
    cpu = parts[nodes.cpu]
    assert isinstance(platform, Platform)
    assert isinstance(cpu, Cpu)
    assert cpu_fits_platform(cpu, platform)
    assert nodes.sockets <= min(platform.sockets, cpu.maximum_sockets)
    assert nodes.cores == nodes.sockets * cpu.cores
    number, _, name = nodes.memory_modules.partition(" × ")
    module = next(dimm for dimm in catalogue.memory if dimm.name == name and dimm.type == platform.memory_type)
    assert isinstance(module, MemoryModule)
    assert int(number) * module.size == nodes.memory_bytes
    assert int(number) <= platform.dimm_slots * nodes.sockets // platform.sockets
    assert int(number) % nodes.sockets == 0
    assert nodes.memory_bytes <= min(platform.maximum_memory, cpu.maximum_memory * nodes.sockets)
    bays = Counter()
    for drives in nodes.drives:
        if drives.use != "boot":
            drive = parts[drives.part]
            bays[drive.form, drive.interface] += drives.count
            forms = {drive.form, "3.5in"} if drive.form == "2.5in" else {drive.form}  # with a tray
            available = sum(
                bay.count for bay in platform.bays if bay.form in forms and drive.interface in bay.interfaces
            )
            assert bays[drive.form, drive.interface] <= available


@pytest.mark.slow
def test_cards_fit_into_slots_and_lanes(found, catalogue):
    for design in site_designs(found):
        nodes = next(entry for entry in design.nodes if entry.role == "compute")
        count = sum(entry.count for entry in design.nodes if entry.role == "compute" and entry.site == nodes.site)
        platform = catalogue.parts[nodes.platform]
        cards = Counter()
        lanes = 0
        for line in (line for line in design.bill if line.location in (None, nodes.site)):
            part = None if line.is_estimate else catalogue.parts[line.part]
            if line.group == "nodes" and isinstance(part, Adapter | Controller):
                assert line.quantity % count == 0
                cards[part.slots] += line.quantity // count
                lanes += part.lanes * line.quantity // count
        lanes += sum(
            4 * drives.count
            for drives in nodes.drives
            if drives.use != "boot" and catalogue.parts[drives.part].kind == "nvme"
        )
        pcie, ocp = card_slots(platform, nodes.sockets)
        assert sum(cards.values()) <= pcie + ocp
        assert cards["pcie",] <= pcie
        assert cards["ocp",] <= ocp
        assert lanes <= platform.nvme_lanes * nodes.sockets // platform.sockets


@pytest.mark.slow
def test_every_port_is_on_a_card_or_the_board(found, catalogue):
    for design in site_designs(found):
        nodes = next(entry for entry in design.nodes if entry.role == "compute")
        count = sum(entry.count for entry in design.nodes if entry.role == "compute")
        offered = Counter(onboard_ports_of(catalogue.parts[nodes.platform]))
        for line in design.bill:
            part = None if line.is_estimate else catalogue.parts[line.part]
            if line.group == "nodes" and isinstance(part, Adapter):
                offered[part.ports.gbps, part.ports.connector] += part.ports.count * line.quantity // count
        required = Counter()
        for ports in nodes.ports:
            kind = (ports.gbps, ports.connector)
            if kind == (10, "SFP+") and not offered[kind]:
                kind = (25, "SFP28")  # such a port also runs at 10 Gbit/s
            if kind == (1, "RJ45") and not offered[kind]:
                kind = (10, "RJ45")  # copper ports negotiate down
            required[kind] += ports.count
        assert all(offered[kind] >= number for kind, number in required.items())


@pytest.mark.slow
def test_switch_ports_and_cable_connectors_match_the_links(found, catalogue):
    for design in site_designs(found):
        cables = Counter()
        ports = Counter()
        for line in design.bill:
            part = None if line.is_estimate else catalogue.parts[line.part]
            if isinstance(part, Cable):
                cables[part.connector] += line.quantity
            if isinstance(part, Switch):
                for port_group in part.ports:
                    ports[port_group.gbps, port_group.connector] += port_group.count * line.quantity
        used = Counter()
        for link in design.links:
            switch = next((catalogue.parts[end.rpartition("-")[0]] for end in link.ends if end.startswith("sw-")), None)
            if switch is not None:
                used[
                    next(
                        (port_group.gbps, port_group.connector)
                        for port_group in switch.ports
                        if port_group.gbps == link.gbps
                        or (link.network == "uplink" and (port_group.gbps, link.gbps) in SLOWER_UPLINKS)
                    )
                ] += link.count
        assert all(ports[kind] >= number for kind, number in used.items())
        for network in design.networks:
            assert cables[network.connector] > 0


def test_one_vendor_in_a_cluster(found, catalogue):
    for design in site_designs(found):
        assert len({catalogue.parts[nodes.cpu].vendor for nodes in design.nodes if nodes.role == "compute"}) == 1


def test_a_subscription_for_every_node(found, catalogue):
    for design in site_designs(found):
        members = [nodes for nodes in design.nodes if nodes.role in ("compute", "tie-breaker")]
        sold = sum(line.quantity for line in design.bill if line.part.startswith("pve-"))
        assert sold == sum(nodes.count for nodes in members)
        for line in design.bill:
            if line.part.startswith("pve-"):
                assert line.per == "year"
                assert catalogue.parts[line.part].sockets >= min(nodes.sockets for nodes in members)
