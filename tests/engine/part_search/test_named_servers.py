"""A server with a real model's name can be ordered with the boot device, cards and drives that a design lists."""

import re
from collections import Counter

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from tests.support.deals import SIZER, Deal
from tests.support.engine.strategies import property_settings
from tests.support.property_runs import example_count
from wizard.model.inputs.project import Project
from wizard.model.parts.node_group import BootDevices

PLATFORMS = SIZER.catalogue.platforms
NAMED_SERVERS = [platform for platform in PLATFORMS if not platform.generic]
MIRROR_KIT = "boot-mirror-480gb"


def deal_with(count=3, disk_gib=60, *, ha=True, **preferences):
    vms = {"name": "Servers", "count": count, "vcpus": 2, "memory": "4 GiB", "disk": f"{disk_gib} GiB"}
    data = {"workload": {"groups": [vms]}, "availability": {"ha": ha}, "preferences": preferences}
    return Deal(Project.model_validate({"format": "rackwright-project/1", **data}))


def nodes_of(deal):
    return deal.hardware.clusters[0].groups[0]


def drives_of(machine):
    return [drives.part for pool in machine.pools for drives in pool.components for _ in range(drives.count)]


def assert_that_drives_fit(machine):
    """Seat each drive in the least versatile bay that takes it, beginning with NVMe and 3.5-inch drives."""
    bays = [bay for bay in machine.chassis.part.bays for _ in range(bay.count)]
    bays.sort(key=lambda bay: (bay.form == "3.5in", len(bay.interfaces)))
    for drive in sorted(drives_of(machine), key=lambda drive: (drive.interface != "nvme", drive.form != "3.5in")):
        forms = {"2.5in", "3.5in"} if drive.form == "2.5in" else {drive.form}
        suitable = [bay for bay in bays if bay.form in forms and drive.interface in bay.interfaces]
        assert suitable, f"no bay for {drive.id}"
        bays.remove(suitable[0])


def assert_that_cards_fit(machine):
    server = machine.chassis.part
    pcie_slots = server.pcie_slots
    ocp_slots = server.ocp_slots
    if machine.cpus.count == 1 and server.pcie_slots_one_cpu is not None:
        pcie_slots = server.pcie_slots_one_cpu
    if machine.cpus.count == 1 and server.ocp_slots_one_cpu is not None:
        ocp_slots = server.ocp_slots_one_cpu
    cards = Counter()
    for card in machine.expansion_cards:
        if card is machine.controller and server.controller_slot:
            continue
        cards[card.part.slots] += card.count * card.part.width
    assert cards.total() <= pcie_slots + ocp_slots
    assert cards[("pcie",)] <= pcie_slots
    assert cards[("ocp",)] <= ocp_slots


def assert_that_everything_fits(machine):
    assert machine.boot.part.mirrored or machine.chassis.part.boot == "m.2"
    assert_that_drives_fit(machine)
    assert_that_cards_fit(machine)
    if machine.controller is None:
        sata_drives = [drive for drive in drives_of(machine) if drive.interface != "nvme"]
        assert len(sata_drives) <= machine.chassis.part.sata_ports


@pytest.mark.slow
@pytest.mark.parametrize("server", PLATFORMS, ids=lambda server: server.id)
@settings(property_settings, max_examples=example_count(2))
@given(count=st.integers(4, 20), disk_gib=st.integers(20, 1500), ha=st.booleans())
@example(count=3, disk_gib=60, ha=False)
def test_boot_device_cards_and_drives_fit_together(server, count, disk_gib, ha):
    is_node = "compute" in server.roles
    pin = "platform" if is_node else "backup_platform"
    deal = deal_with(count, disk_gib, ha=ha, **{pin: server.id})
    if deal.design is None or deal.design.blockers:
        assert count > 3, "every model must serve the smallest project"
        return
    machine = nodes_of(deal) if is_node else deal.hardware.backup.servers
    assert machine.chassis.part.id == server.id
    assert_that_everything_fits(machine)


@pytest.mark.slow
def test_a_dl145_gets_at_most_two_drives():
    nodes = nodes_of(deal_with(ha=False, vendor="HPE", cpu_vendor="AMD", drives_per_node=2))
    assert nodes.chassis.part.id == "dl145-g11"
    with_four_drives = deal_with(ha=False, platform="dl145-g11", drives_per_node=4).design
    assert with_four_drives is None or with_four_drives.blockers


@pytest.mark.slow
def test_an_sr250_gets_one_card_beside_its_boot_device():
    nodes = nodes_of(deal_with(ha=False, platform="sr250-v3"))
    assert (sum(cards.count for cards in nodes.cards), nodes.boot.part.id) == (1, MIRROR_KIT)
    in_cluster = nodes_of(deal_with(vendor="Lenovo"))
    assert in_cluster.chassis.part.id != "sr250-v3" or sum(cards.count for cards in in_cluster.cards) == 1


@pytest.mark.slow
def test_nodes_and_backup_servers_from_dell_boot_from_a_mirror_kit():
    deal = deal_with(vendor="Dell")
    for machine in (nodes_of(deal), deal.hardware.backup.servers):
        assert (machine.boot.part.id, machine.boot.count) == (MIRROR_KIT, 1)


@pytest.mark.slow
def test_the_boot_device_follows_a_server_that_is_chosen_by_hand():
    deal = deal_with(20)
    assert not nodes_of(deal).boot.part.mirrored
    deal.apply(deal.editor().set("platform", "r7715").project)
    assert nodes_of(deal).boot.part.id == MIRROR_KIT
    assert not deal.design.blockers


@pytest.mark.slow
def test_single_boot_drives_block_a_server_that_needs_a_mirror_kit():
    deal = deal_with(ha=False, vendor="Dell")
    boot = BootDevices(part=SIZER.catalogue.parts["boot-m2-480gb"], count=2)
    cluster = deal.hardware.clusters[0].changed(groups=(nodes_of(deal).changed(boot=boot),))
    project = deal.project.model_copy(update={"configuration": deal.hardware.changed(clusters=(cluster,))})
    (blocker,) = Deal(project).design.blockers
    assert "boots only from a mirror kit" in str(blocker.text)


@pytest.mark.parametrize("server", NAMED_SERVERS, ids=lambda server: server.id)
def test_the_short_name_lists_the_bays(server):
    listed = re.findall(r"(\d+) ([A-Za-z/]+) bays \((\d\.\d) in\)", server.short_name)
    named_bays = [(int(count), set(names.lower().split("/")), f"{size}in") for count, names, size in listed]
    assert named_bays == [(bay.count, set(bay.interfaces), bay.form) for bay in server.bays]


def test_a_product_class_has_no_estimated_values():
    for platform in PLATFORMS:
        if platform.generic:
            assert not platform.estimated, platform.id
