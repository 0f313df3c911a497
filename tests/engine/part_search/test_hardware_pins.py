"""Pins for any hardware: they are kept exactly, and hardware that does not fit is shown with its blockers."""

import re
from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import assess_topologies, group, make_project
from tests.support.engine.random_pins import broken_pins, random_project
from tests.support.solver.choices import TWO_SITES
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.values.faults import InputFault
from wizard.model.values.units import GIB

CEPH = {"topology": "hci-ceph"}
THREE_NODES = {**CEPH, "nodes_per_site": 3}
BACKUP = {"backup": {"wanted": True}}


@pytest.fixture
def size(catalogue, rules):
    def size_with(pins, parts=catalogue, **fields):
        project = make_project(preferences=pins, **fields)
        assessment = assess_topologies(project, parts, rules, DAY)
        assert broken_pins(project.preferences, assessment.chosen.configuration) == []
        return assessment

    return size_with


def first_nodes(assessment):
    return assessment.chosen.configuration.clusters[0].groups[0]


def blocker_texts(assessment):
    return [str(blocker.text).replace("\u00a0", " ") for blocker in assessment.chosen.blockers]


@pytest.mark.slow
@pytest.mark.parametrize(
    "pins",
    [
        {"sockets": 2},
        {"memory_per_node": "768 GiB"},
        {"memory_per_node": "160 GiB"},
        {"drives_per_node": 2},
        {"drives_per_node": 7},
        {"drive_kind": "nvme"},
        {"vm_gbps": 1},
        {"vm_gbps": 100},
        {"storage_gbps": 10},
        {"storage_gbps": 100},
        {"switch": "sw-25g-48"},
        {"switch": "sw-crs326"},
        {"vendor": "hpe"},
        {"backup_platform": "sr665-v3"},
        {"backup_drive": "hdd-24tb"},
    ],
    ids=str,
)
def test_the_search_keeps_a_pin(size, pins):
    assessment = size({**CEPH, **pins}, **BACKUP)
    assert assessment.configured is None
    assert assessment.recommended is Topology.HCI_CEPH


def test_pinning_what_the_search_chose_keeps_the_price(size):
    unpinned = size(CEPH)
    nodes = first_nodes(unpinned)
    cluster = unpinned.chosen.configuration.clusters[0]
    pins = {
        "sockets": nodes.sockets,
        "memory_per_node": nodes.memory_bytes,
        "drives_per_node": nodes.pools[0].drive_count,
        "drive_kind": nodes.pools[0].drives[0].part.kind,
        "vm_gbps": nodes.connections_to("production")[0].gbps,
        "storage_gbps": nodes.connections_to("ceph")[0].gbps,
        "switch": next(switches.model.id for switches in cluster.switch_sets if "ceph" in switches.networks),
    }
    assert size({**CEPH, **pins}).chosen.price == unpinned.chosen.price


@pytest.mark.slow
@pytest.mark.parametrize(("drives", "layout", "width"), [(2, "mirror", 2), (3, "mirror", 3), (5, "raidz2", 5)])
def test_zfs_uses_exactly_the_pinned_drives(size, drives, layout, width):
    assessment = size({"topology": "single-zfs", "drives_per_node": drives}, availability={"ha": False})
    (pool,) = first_nodes(assessment).pools
    assert (pool.layout, pool.width, blocker_texts(assessment)) == (layout, width, [])


@pytest.mark.slow
def test_faster_vm_ports_than_the_existing_switches_add_switches(size):
    pins = {"topology": "single-zfs"}
    single = {"availability": {"ha": False}}
    assert not size({**pins, "vm_gbps": 10}, **single).chosen.configuration.clusters[0].switch_sets
    assert size({**pins, "vm_gbps": 25}, **single).chosen.configuration.clusters[0].switch_sets


@pytest.mark.slow
def test_every_site_of_a_fleet_keeps_the_pins(size):
    workload = {"groups": [group(site="A"), group(site="B", count=30)], "years": 0}
    fleet = {"topology": "fleet", "nodes_per_site": 3, "sockets": 2}
    assert not blocker_texts(size({**fleet, "memory_per_node": "512 GiB"}, sites=TWO_SITES, workload=workload))
    (blocker,) = blocker_texts(size({**fleet, "memory_per_node": "128 GiB"}, sites=TWO_SITES, workload=workload))
    assert re.match(r"B: Short of .* of memory with 1 node down", blocker)


@pytest.mark.slow
def test_dominated_parts_stay_available_to_pins(size, catalogue):
    def dearer_copy(part_id, **fields):
        part = catalogue.parts[part_id]
        return part.at(part.price.net + 1).model_copy(update={"id": f"{part_id}-copy", **fields})

    parts = catalogue.replaced(
        {
            "platforms": (*catalogue.platforms, dearer_copy("sp6-1u-10n", sold_as="Examplex R1")),
            "switches": (*catalogue.switches, dearer_copy("sw-s5224f")),
            "drives": (*catalogue.drives, dearer_copy("ssd-sata-ri-3.84tb")),
        }
    )
    pins = {"vendor": "EXAMPLEX", "switch": "sw-s5224f-copy", "backup_drive": "ssd-sata-ri-3.84tb-copy"}
    assert not blocker_texts(size({**CEPH, **pins}, parts, **BACKUP))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pins", "blocker"),
    [
        ({"memory_per_node": "64 GiB"}, r"Short of \d.* GiB of memory with 1 node down"),
        ({"platform": "sr635-v3", "memory_per_node": "208 GiB"}, "13 memory modules for 12 slots"),
        ({"platform": "sr635-v3", "cpu": "xeon-6530p"}, "Xeon 6530P does not fit"),
        ({"platform": "sr635-v3", "sockets": 2}, "2 processors for 1 socket"),
        ({"platform": "sr635-v3", "drives_per_node": 11}, "11 drives for 10 suitable bays"),
        ({"drive": "ssd-sata-ri-0.48tb", "drives_per_node": 2}, r"Short of \d.* of usable storage"),
        ({"switch": "sw-crs326", "storage_gbps": 25}, "has no suitable ports for: .*Ceph"),
        ({"storage_gbps": 1}, "Ceph needs 2 × 10 Gbit/s"),
    ],
    ids=str,
)
def test_hardware_that_does_not_fit_has_only_its_own_blocker(size, pins, blocker):
    assessment = size({**THREE_NODES, **pins})
    assert assessment.judged(Topology.HCI_CEPH).design is None
    (found,) = blocker_texts(assessment)
    assert re.search(blocker, found)


def test_the_last_bay_can_be_filled(size):
    assert not blocker_texts(size({**THREE_NODES, "platform": "sr635-v3", "drives_per_node": 10}))


@pytest.mark.slow
def test_a_backup_server_that_is_too_small_is_filled_and_blocks(size):
    pins = {"backup_platform": "dl380-g12", "backup_drive": "ssd-sata-ri-0.48tb"}
    assessment = size(pins, workload={"groups": [group(disk="8 TiB")], "years": 0}, **BACKUP)
    (blocker,) = blocker_texts(assessment)
    assert blocker.startswith("The backup server is short of")
    assert assessment.chosen.configuration.backup.servers.pools[0].drive_count == 8


@pytest.mark.slow
def test_an_excluded_pinned_topology_is_chosen_while_another_is_recommended(size):
    assessment = size({"topology": "single-zfs"})
    assert assessment.recommended not in (None, Topology.SINGLE_ZFS)
    assert any(text.startswith("HA needs") for text in blocker_texts(assessment))


@pytest.mark.parametrize(
    ("pins", "message"),
    [
        ({"vendor": "Lenvo"}, "preferences.vendor: .*“Lenovo”"),
        ({"switch": "sw-crs581"}, "preferences.switch: .*“sw-crs518”"),
        ({"backup_platform": "sr665-v4"}, "preferences.backup_platform: .*“sr665-v3”"),
        ({"backup_drive": "hdd-24t"}, "preferences.backup_drive: .*“hdd-24tb”"),
        ({"memory_per_node": "100 GiB"}, r"preferences.memory_per_node: .*96\sGiB"),
        ({"vm_gbps": 40}, "preferences.vm_gbps: .*nearest is 25"),
        ({"vendor": "HPE", "platform": "sr635-v3"}, "preferences.vendor: .*preferences.platform"),
        ({"drive_kind": "nvme", "drive": "hdd-20tb"}, "preferences.drive_kind: .*preferences.drive"),
    ],
    ids=str,
)
def test_an_impossible_value_names_the_field_and_the_nearest_value(size, pins, message):
    with pytest.raises(InputFault, match=message):
        size(pins)


@pytest.mark.slow
def test_the_new_nodes_of_an_extension_keep_the_pins(catalogue, rules):
    servers = {
        "count": 3,
        "cores": 32,
        "memory": "128 GiB",
        "drives": [{"count": 4, "size": "3.84 TB", "kind": "flash"}],
    }
    project = make_project(
        workload={"groups": [group(count=40, disk="400 GiB")], "years": 0},
        existing={"servers": [servers], "keep_nodes": True, "way": "nodes", "topology": "hci-ceph"},
        preferences={"sockets": 2, "vendor": "lenovo", "memory_per_node": "768 GiB", "drive_kind": "nvme"},
    )
    (cluster,) = assess_topologies(project, catalogue, rules, DAY).chosen.configuration.clusters
    (new,) = (nodes for nodes in cluster.groups if not nodes.owned)
    assert (new.sockets, new.chassis.part.vendor, new.memory_bytes) == (2, "Lenovo", 768 * GIB)
    assert new.pools[0].drives[0].part.kind == "nvme"


def without_vms(catalogue, rules, **fields):
    return assess_topologies(
        Project.model_validate({"format": "rackwright-project/1", **fields}), catalogue, rules, DAY
    )


@pytest.mark.parametrize("drive", ["ssd-nvme-ri-3.84tb", "hdd-20tb"])
def test_pinned_hardware_is_described_without_vms(catalogue, rules, drive):
    pins = {**THREE_NODES, "drive": drive, "drives_per_node": 4, "memory_per_node": "256 GiB"}
    assessment = without_vms(catalogue, rules, preferences=pins, availability={"rto_minutes": 10}, **BACKUP)
    design = assessment.chosen
    assert (assessment.configured, design.backup, design.blockers) == (None, None, ())
    assert design.storage.raw_bytes == 12 * catalogue.parts[drive].bytes
    assert 0 < design.compute.memory_available_bytes < 3 * 256 * GIB
    assert not any("All VMs" in str(finding.text) for finding in design.findings)
    stored = without_vms(
        catalogue, rules, configuration=design.configuration, availability={"rto_minutes": 10}, **BACKUP
    ).chosen
    assert replace(stored, calculations=(), reasons=()) == replace(design, calculations=(), reasons=())


def test_a_pinned_backup_server_alone_gets_no_nodes(catalogue, rules):
    design = without_vms(catalogue, rules, preferences={"backup_drive": "hdd-20tb"}).chosen
    assert [nodes.role for nodes in design.nodes] == ["backup"]


def test_a_project_needs_vms_or_hardware(catalogue, rules):
    with pytest.raises(InputFault, match=r"workload\.groups"):
        without_vms(catalogue, rules, preferences={"subscription": "basic"})


@pytest.mark.slow
@pytest.mark.thinned(first=10)
@pytest.mark.parametrize("seed", range(60))
def test_random_pins_are_kept_and_blockers_have_figures(catalogue, rules, seed):
    project = random_project(seed, catalogue)
    assessment = assess_topologies(project, catalogue, rules, DAY)
    design = assessment.chosen
    topology = project.preferences.topology
    if design is None:
        assert all(judged.reasons for judged in assessment.topologies)
        return
    # A pinned topology that cannot be formed at all is excluded, and the recommendation is offered instead.
    is_unformable = topology and assessment.configured is None and assessment.judged(topology).design is None
    broken = broken_pins(project.preferences, design.configuration, design.standby and design.standby.site)
    assert broken == (["topology"] if is_unformable else [])
    assert all(re.search(r"\d", str(blocker.text)) for blocker in design.blockers)
