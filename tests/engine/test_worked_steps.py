"""Intermediate calculations and fleet totals of the worked designs, derived independently."""

from __future__ import annotations

from collections import Counter
from decimal import Decimal
from fractions import Fraction
from operator import attrgetter

import pytest

from tests.support.engine.designs import design_from_catalogue
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_project
from tests.support.engine.worked_designs import BILLS, CEPH, DAILY_BACKUP, FIGURES, NFS_PROJECT, SSD, worked_design
from tests.support.solver.by_hand import after_kernel
from wizard.engine.storage.bays_and_boot_drives import cheapest_boot_mirror
from wizard.model.parts.topology import Topology
from wizard.model.values.units import GIB, MIB, TIB

STEPS = {
    "one node, two backup servers, tape": {
        "power.node_watts": 293,  # 125 + 60 × 1.15 + 4 × 6 + 8 × 4 + 14 + 2 × 8 + 13
        "backup.snapshots_kept": 1,
        "backup.oldest_days": 0,
        "backup.gbps": 10,
        "contention.backup.load_gbps": Fraction("5.6"),  # a stream of 700 MB/s
        "contention.backup.left_gbps": Fraction("4.4"),
        "contention.restore.load_gbps": Fraction("8.8"),  # flash is faster than 88 % of the port
        "contention.restore.left_gbps": Fraction("1.2"),
        "backup.side_by_side": 1,
        "backup.stored.low_bytes": 10 * TIB,  # one backup has no older one to differ from
        "backup.stored.high_bytes": 10 * TIB,
        "backup.domains_cost_bytes": 0,
        "backup.offsite_copy.all_bytes": 640 * GIB,
        "backup.offsite_copy.mbps_everything": 239,
        "backup.tape.per_set": 1,
        "backup.tape.cartridges": 5,
        "backup.copy_rule.media_kinds": 2,
        "compute.cores_needed_after_failure": 0,
        "compute.memory_needed_after_failure_bytes": 0,
        "ports_per_node": 2,
    },
    "four nodes with Ceph": {
        "compute.reserved_threads": 2 + 4 * 2 + 1 + 1,  # host, OSDs, monitor, manager
        "compute.guest_cores_per_node": 10,  # 20 threads
        "compute.reserved_memory": (2 + 4 * 8 + 4 + 4) * GIB,
        "compute.kernel_memory": 5_583_457_485,  # 2.5 % of 128 GiB, and 2 GiB
        "compute.guest_memory_per_node": after_kernel(128 * GIB) - 42 * GIB,
        "compute.memory_needed_after_failure_bytes": 10 * (16 * GIB + 250 * MIB),
        "traffic.evacuation_gbps": 25,
        "traffic.evacuation_minutes": 1,  # 43 GB at 2.5 GB/s
        # 10 guests of 50 IOPS with 16 KiB; 30 % are writes, which go to three copies; three nodes remain
        "traffic.io_gbps": Fraction((350 + 150 * 3) * 16 * 1024 * 8, 3 * 10**9),
        "traffic.rebuild_link_rate": 3_140_625_000,  # 67 % × 50 % of three ports of 3.125 GB/s
        "traffic.rebuild_drive_rate": 1_800_000_000,  # 12 × 150 MB/s
        "contention.rebuild.left_gbps": Fraction("20.2"),  # each of three takes 600 MB/s
        "contention.migration.load_gbps": 20,
        "contention.migration.left_gbps": 5,
        "recovery.release_seconds": 120,
        "recovery.master_seconds": 60,
        "recovery.rounds_seconds": 30,
        "recovery.start_seconds": 20,
        "quorum.monitors": 3,
        "ports_per_node": 5,
    },
    "two sites and a tie-breaker": {
        # 10 guests of 50 IOPS with 16 KiB: 30 % writes cross the link twice, and half of the reads once
        "traffic.site_load_gbps": Fraction((150 * 2 + 175) * 16 * 1024 * 8, 10**9),
        "recovery.site_rpo_minutes": 0,
        "recovery.site_rto_minutes": 4,
        "traffic.site_gbps_needed": 10,
        "quorum.needed": 3,
        "quorum.node_failures_tolerated": 2,
        "quorum.node_failures_without_witness": 1,
        "quorum.reform_seconds": Fraction("7.425"),  # 2.2 × (3 + 3 × 0.125)
        "recovery.start_seconds": 20,  # 3 guests on each of two nodes
    },
    "two nodes on existing storage": {
        "storage.raw_bytes": 60 * TIB,
        "storage.nominal_bytes": 60 * TIB,
        "storage.needed_bytes": 17_000 * GIB,
        "backup.cores_needed": 4,
        "contention.backup_migration.load_gbps": Fraction("10.56"),  # four disks of 80 MB/s, and 80 % of the port
        "contention.backup_migration.left_gbps": 0,
        "backup.removable.usable_bytes": 32_006_226_876_825,  # 80 % of two disks of 20,003,891,798,016 bytes
        "traffic.evacuation_bytes": 80 * GIB,
        "traffic.evacuation_gbps": 10,
        "traffic.evacuation_minutes": 2,  # 86 GB at 1 GB/s
        "quorum.votes": 3,
        "quorum.needed": 2,
        "quorum.node_failures_tolerated": 1,
        "quorum.node_failures_without_witness": 0,
        "quorum.reform_seconds": Fraction("6.6"),
        "recovery.start_seconds": 40,
    },
}
"""Expected intermediate results for each worked design."""

TESTED_ELSEWHERE = (
    "price.",
    "power.sites.",
    "storage.",
    "backup.usable_bytes",
    "backup.special_needed_bytes",
    "runway.backup_bytes",
)
"""Prices are checked against the sum of the parts, drive capacity in the capacity tests, and limits in their own."""


@pytest.mark.parametrize("name", STEPS)
def test_intermediate_results_match_the_worked_example(name):
    results = {calculation.key: calculation.result for calculation in worked_design(name).calculations}
    assert {key: results.get(key) for key in STEPS[name]} == STEPS[name]


def test_every_calculation_has_an_expected_value():
    worked_out = {key for table in (FIGURES, STEPS) for figures in table.values() for key in figures}
    units = {calculation.key: calculation.unit for name in BILLS for calculation in worked_design(name).calculations}
    assert {key for key in units if not key.startswith(TESTED_ELSEWHERE)} <= worked_out
    for ending in ("bytes", "minutes", "hours", "watts"):
        assert {unit for key, unit in units.items() if key.endswith(f"_{ending}")} == {ending}


BRANCHES = {
    "sites": [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "branch"}],
    "workload": {"groups": [group(), group(count=3, site="Graz"), group(count=2, site="Linz", ha=False)], "years": 0},
    "backup": {**DAILY_BACKUP, "offsite": "many-to-one"},
    "preferences": {"array": "none", "waived": ["memory"]},
}
FLEET_TOTALS = {
    "compute.failures_tolerated": 0,  # Linz has one node
    "compute.cores_needed": 10 + 3 + 2,
    "compute.cores_available": 3 * 10 + 3 * 10 + 15,
    "compute.cores_after_failure": 2 * 10 + 2 * 10,
    "compute.cores_needed_after_failure": 10 + 3,
    "compute.memory_needed_bytes": 15 * (16 * GIB + 250 * MIB),
    "compute.memory_after_failure_bytes": 2 * (after_kernel(192 * GIB) + after_kernel(128 * GIB) - 2 * 42 * GIB),
    "compute.memory_needed_after_failure_bytes": 13 * (16 * GIB + 250 * MIB),
    "storage.kind": "mixed",
    "storage.copies": 1,
    "storage.needed_bytes": 1500 * GIB,
    "storage.raw_bytes": (12 + 12 + 2) * SSD,
    "storage.nominal_bytes": (4 + 4 + 1) * SSD,
    "recovery.rpo_minutes": (24 + 8) * 60,  # a day between two backups, and their window on the link
    "recovery.rto_minutes": None,  # the speed of the link to Linz is unknown
    "power.rack_units": 7 + 2 * 2 + 1,
    "ports_per_node": 5,
    # Compressed 1.7 : 1, 12.5 % of 300 GiB come from Graz every day, and of 500 GiB from both: 8.2 and 13.7 Mbit/s
    "backup.offsite_copy.daily_bytes": 23_685_481_412,
    "backup.offsite_copy.mbps_needed": 9,
    "backup.offsite_copy.mbps_everything": 14,
    "backup.offsite_copy.seed_bytes": 189_483_851_295,
    "backup.offsite_copy.namespaces": 3,
}


def test_a_fleet_is_the_sum_of_its_sites():
    fleet = design_from_catalogue(minimal_catalogue(), Topology.FLEET, make_project(**BRANCHES))
    assert {path: attrgetter(path)(fleet) for path in FLEET_TOTALS} == FLEET_TOTALS
    calculations = {calculation.key: calculation for calculation in fleet.calculations}
    summed = {
        key: calculations[key]
        for key in FLEET_TOTALS
        if key.startswith(("compute.", "storage.")) and key in calculations
    }
    assert {key: calculation.result for key, calculation in summed.items()} == {
        key: FLEET_TOTALS[key] for key in summed
    }
    assert {calculation.unit for key, calculation in summed.items() if key.endswith("_bytes")} == {"bytes"}
    assert {calculation.unit for key, calculation in summed.items() if not key.endswith("_bytes")} == {"cores"}
    assert [(nodes.site, nodes.role, nodes.count) for nodes in fleet.nodes] == [
        ("Wien", "compute", 3),
        ("Graz", "compute", 3),
        ("Linz", "compute", 1),
        ("Wien", "backup", 1),
    ]
    bought = Counter[str]()
    for line in fleet.bill:
        bought[line.part] += line.quantity
    assert (bought["sp6-1u-10n"], bought["ram-rdimm-32"], bought["pve-basic-1"]) == (8, 3 * 6 + 3 * 4 + 4 + 4, 7)


def test_a_qdevice_is_linked_once():
    """One link, whether the QDevice machine is new or existing; three nodes need no QDevice."""
    parts = minimal_catalogue(drives=("ssd-nvme-ri-0.96tb", "hdd-20tb"))
    existing_host = design_from_catalogue(parts, Topology.TWO_NODE_SHARED, make_project(**NFS_PROJECT))
    three_nodes = design_from_catalogue(minimal_catalogue(), Topology.HCI_CEPH, make_project(existing=CEPH["existing"]))
    linked = [
        [link.count for link in design.links if "qdevice" in link.ends]
        for design in (worked_design("four nodes with Ceph"), existing_host, three_nodes)
    ]
    assert linked == [[1], [1], []]


REASONS = {
    "one node, two backup servers, tape": {
        "1 server for the VMs",
        "15 cores per node for VMs, 2 threads for the host",
        "128 GiB per node, including 23.01 GiB for the host",  # 5.2, 2 and 2, and one for each of 13.81 TiB
        "8 per node; 10.98 TiB usable in total for VM data",
        "Connects the drives directly, without hardware RAID",
        "Mirrored boot drives, separate from VM data",
        "Ports for: VM network",
        "Cables for: VM network",
        "Backup server with 11.06 TiB of backup capacity",
        "For the backups, as RAIDZ2 of 6 drives",
        "Tape copies",
        "Connects the tape drives",
        "5 sets of 1 cartridge, without compression",
        "Cleans the tape drives",
        "One key per node, for 1 socket",
    },
    "four nodes with Ceph": {
        "4 servers for the VMs",
        "10 cores per node for VMs, 12 threads for the host",
        "128 GiB per node, including 47.2 GiB for the host",
        "4 per node; 10.58 TiB usable in total for VM data",
        "Connects the drives directly, without hardware RAID",
        "Mirrored boot drives, separate from VM data",
        "Ports for: VM network, Ceph",
        "Ports for: Corosync",
        "Cables for: VM network, Ceph, Switch to switch",
        "Cables for: Corosync, Uplink",
        "Witness: decides which node continues if they lose contact",
        "One key per node, for 1 socket",
    },
    "two nodes on existing storage": {
        "2 servers for the VMs",
        "15 cores per node for VMs, 2 threads for the host",
        "192 GiB per node, including 8.8 GiB for the host",
        "Mirrored boot drives, separate from VM data",
        "Ports for: VM network, Storage network",
        "Ports for: Corosync",
        "Cables for: VM network, Corosync, Storage network",
        "Backup server with 29 TiB of backup capacity",
        "For the backups, mirrored",
        "Metadata mirror for the hard disks",
        "Connects the drives directly, without hardware RAID",
        "3 sets of 2 removable disks",
        "One key per node, for 1 socket",
    },
}


@pytest.mark.parametrize("name", REASONS)
def test_bill_states_the_purpose_of_each_part(name):
    assert {str(line.because) for line in worked_design(name).bill} == REASONS[name]


def test_the_bill_names_the_only_site_and_the_replicas():
    project = make_project(sites=[{"name": "Wien"}], availability={"rpo_minutes": 15})
    reasons = {
        str(line.because)
        for line in design_from_catalogue(minimal_catalogue(), Topology.TWO_NODE_REPLICATED, project).bill
    }
    assert "2 servers for the VMs at Wien" in reasons
    assert [text for text in reasons if text.endswith(" usable in total for VM data and replicas")]


def test_positions_begin_with_the_number_of_their_heading():
    """Nodes are 01, network 02, backup 03, subscriptions 04; lines count in steps of ten."""
    positions = [line.position for line in worked_design("two nodes on existing storage").bill]
    assert positions == sorted(positions)
    assert [position for position in positions if position.startswith("04")] == ["04.0010", "04.0020"]
    assert {position[:2] for position in positions} == {"01", "02", "03", "04"}


MACHINES = {
    "one node, two backup servers, tape": [
        ("main site", "compute", 1, {"boot": 2, "zfs": 8}, {"production": 2}),
        *((site, "backup", 1, {"boot": 2, "backup": 6}, {"backup": 2}) for site in ("main site", "off-site")),
    ],
    "four nodes with Ceph": [
        (None, "compute", 4, {"boot": 2, "osd": 4}, {"production": 2, "corosync": 1, "ceph": 2}),
        (None, "qdevice", 1, {}, {}),
    ],
    "two sites and a tie-breaker": [
        *(
            (site, "compute", 2, {"boot": 2, "osd": 4}, {"production": 2, "corosync": 1, "ceph": 2})
            for site in ("Wien", "Graz")
        ),
        ("Linz", "tie-breaker", 1, {"boot": 2}, {"production": 2, "corosync": 1}),
    ],
    "two nodes on existing storage": [
        (None, "compute", 2, {"boot": 2}, {"production": 2, "corosync": 1, "storage": 2}),
        (None, "backup", 1, {"boot": 2, "backup": 4, "special": 2}, {"backup": 2}),
    ],
}


@pytest.mark.parametrize("name", MACHINES)
def test_the_machines_of_a_design_have_their_drives_and_ports(name):
    assert [
        (
            nodes.site,
            nodes.role,
            nodes.count,
            {drive.use: drive.count for drive in nodes.drives},
            {port.network: port.count for port in nodes.ports},
        )
        for nodes in worked_design(name).nodes
    ] == MACHINES[name]


def test_usable_capacity_allows_for_every_planned_host_failure():
    """Of eight hosts two may fail: six with four drives hold four copies, 90 % × 85 % × 99 % of them."""
    project = make_project(availability={"node_failures": 2}, preferences={"nodes_per_site": 8})
    storage = design_from_catalogue(minimal_catalogue(), Topology.HCI_CEPH, project).storage
    assert (storage.copies, storage.min_size) == (4, 2)
    assert storage.usable_bytes == int(Fraction(6 * 4 * SSD, 4) * Fraction("0.75735"))


LIMITS = {
    "one node, two backup servers, tape": "50 % of the disk space stores data, and the pool is filled to 80 %",
    "the same with a controller that makes the RAID": "the thin pool is filled to 80 %",
    # Twelve drives hold three copies: 4 × 3.84 TB
    "four nodes with Ceph": "the loss of a host, whose data must fit on the others (at most 13.97 TiB)",
    "two sites and a tie-breaker": "when a drive fails, its data must fit on the other drives in the same host "
    "(at most 10.47 TiB). A failed host’s replicas are not rebuilt until it is repaired or replaced",
    "two nodes on existing storage": "the storage counts at its full size",
}


@pytest.mark.parametrize("name", LIMITS)
def test_limit_on_usable_capacity_is_reported(name):
    assert str(worked_design(name).storage.limited_by) == LIMITS[name]


def test_cheapest_boot_mirror_is_chosen():
    """A mirror needs two single drives, or one unit that is mirrored internally."""
    (single,) = minimal_catalogue().boot_devices
    unit = single.model_copy(update={"id": "unit", "mirrored": True})
    for share, chosen in (("1.99", ("unit", 1)), ("2.01", (single.id, 2))):
        priced_unit = unit.at(single.price.net * Decimal(share))
        boot, number = cheapest_boot_mirror(
            minimal_catalogue().model_copy(update={"boot_devices": (single, priced_unit)})
        )
        assert (boot.id, number) == chosen
