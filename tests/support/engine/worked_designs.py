"""Designs whose figures and bills were worked out by hand."""

from __future__ import annotations

from fractions import Fraction
from functools import cache

from tests.support.engine.designs import design_from_catalogue
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_project
from tests.support.solver.by_hand import after_kernel
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.values.units import GIB, MIB, TIB

DAILY_BACKUP = {"keep": {"daily": 1}, "daily_change_percent": 12.5}
SINGLE_NODE = {
    "workload": {"groups": [group(count=17, vcpus=2, memory="4 GiB", disk="512 GiB")], "years": 0},
    "availability": {"ha": False},
    "backup": {**DAILY_BACKUP, "tape": True, "offsite": "one-way", "offsite_mbps": 1000, "streams": 6},
    "preferences": {"waived": ["capacity", "memory", "drives"], "subscription": "basic"},
}
"""8.5 TiB compress 1.7 : 1 to 5 TiB; with the changes awaiting garbage collection they take 10 TiB."""
CEPH = {
    "preferences": {"nodes_per_site": 4, "waived": ["memory"]},
    "existing": {"quorum_host": False, "switch_gbps": 10},
}
NFS_PROJECT = {
    "existing": {
        "quorum_host": True,
        "switch_gbps": 10,
        "storage": [{"kind": "nfs", "usable": "60 TiB", "redundant": True}],
    },
    "workload": {"groups": [group(disk="1700 GiB")], "years": 0},
    "backup": {**DAILY_BACKUP, "removable": True, "removable_sets": 3},
}
STRETCH = {"sites": [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}]}
NODE = {"sp6-1u-10n": 1, "epyc-8124p": 1, "boot-m2-480gb": 2, "pve-basic-1": 1}
"""Parts of every node: one socket, a boot mirror and a one-socket subscription."""
BACKUP = {"sp6-1u-10n": 1, "epyc-8124p": 1, "boot-m2-480gb": 2, "pbs-basic": 1}
BONDED = {"nic-10g-2-t": 1, "cable-cat6a-10g-3m": 2}
BILLS = {
    "one node, two backup servers, tape": (
        "single-zfs",
        SINGLE_NODE,
        [
            # 72 GiB for the guests and at most 24 for the host: 4 × 32 GiB, the fewest of 6 channels.
            # 8.5 TiB are 80 % of 11.7 TB: 4 mirrors of 3.84 TB.
            (1, {**NODE, **BONDED, "ram-rdimm-32": 4, "ssd-sata-ri-3.84tb": 8, "hba-9500-16i": 1}),
            # 10 TiB are 80 % of 13.7 TB: 4 drives and 2 of parity. 4 GiB and 1 for each of 14 TiB.
            (2, {**BACKUP, **BONDED, "ram-rdimm-32": 4, "ssd-sata-ri-3.84tb": 6, "hba-9500-16i": 1}),
            # 11 TB are one cartridge, for each of five sets.
            (1, {"tape-lto9-autoloader": 1, "hba-9500-8e": 1, "tape-media-lto9": 5, "tape-cleaning": 1}),
        ],
    ),
    "the same with a controller that makes the RAID": (
        "single-raid",
        {**SINGLE_NODE, "backup": {"wanted": False}},
        [
            # RAID 6: 4 drives of data and 2 of parity.
            (1, {**NODE, **BONDED, "ram-rdimm-32": 4, "ssd-sata-ri-3.84tb": 6, "raid-9560-8i": 1})
        ],
    ),
    "four nodes with Ceph": (
        "hci-ceph",
        CEPH,
        [
            # 4 guests of 16.24 GiB on one of 3 nodes, and 47.2 GiB for kernel and host, fit in 128 GiB.
            (
                4,
                {
                    **NODE,
                    "ram-rdimm-32": 4,
                    "ssd-sata-ri-3.84tb": 4,
                    "hba-9500-16i": 1,
                    "nic-25g-4": 1,
                    "nic-1g-4": 1,
                },
            ),
            (1, {"sw-crs518": 2, "quorum-mini": 1}),
            # Four ports of each node, and two between the switches.
            (1, {"cable-dac-25g-3m": 4 * 4 + 2}),
            # Corosync of each node, the QDevice, and each switch's uplink: this catalogue has no SFP+ cable for it.
            (1, {"cable-cat6a-10g-3m": 4 + 1 + 2}),
        ],
    ),
    "two sites and a tie-breaker": (
        "stretch-ceph",
        STRETCH,
        [
            # 5 guests of 16.24 GiB on one of 2 nodes, and 47.2 GiB for kernel and host, are more than 128 GiB.
            (
                4,
                {
                    **NODE,
                    "ram-rdimm-32": 6,
                    "ssd-sata-ri-3.84tb": 4,
                    "hba-9500-16i": 1,
                    "nic-25g-4": 1,
                    "nic-1g-4": 1,
                },
            ),
            (1, {**NODE, "ram-rdimm-32": 4, "nic-1g-4": 1, "cable-cat6a-10g-3m": 3}),
            (2, {"sw-crs518": 2}),
            # At each site: the ports of two nodes, two between the switches, and one of each to the other site.
            # Corosync and each switch's uplink to the network there are copper.
            (2, {"cable-dac-25g-3m": 2 * 4 + 2 + 2, "cable-cat6a-10g-3m": 2 + 2}),
        ],
    ),
    "two nodes on existing storage": (
        "two-node-shared",
        NFS_PROJECT,
        [
            # Production and storage have two ports each; Corosync has one, and one cable from node to node.
            (2, {**NODE, "ram-rdimm-32": 6, "nic-10g-2-t": 2, "nic-1g-4": 1, "cable-cat6a-10g-3m": 4}),
            (1, {"cable-cat6a-10g-3m": 1}),
            # 20 TiB are 80 % of 27.5 TB: two mirrors of 20 TB, and one for the metadata.
            # 4 GiB and 1 for each of 37 TiB.
            (
                1,
                {
                    "backup-2u-12lff": 1,
                    "epyc-8124p": 1,
                    "ram-rdimm-32": 4,
                    "boot-m2-480gb": 2,
                    "hba-9500-16i": 1,
                    "hdd-20tb": 4,
                    "ssd-nvme-ri-0.96tb": 2,
                    "pbs-basic": 1,
                    **BONDED,
                },
            ),
            # Three sets of two removable disks.
            (3, {"hdd-20tb": 2}),
        ],
    ),
}


@cache
def worked_design(name: str) -> Design:
    topology, parts, _ = BILLS[name]
    return design_from_catalogue(catalogue_for_case(name), Topology(topology), make_project(**parts))


def catalogue_for_case(name: str) -> Catalogue:
    if BILLS[name][1] is NFS_PROJECT:
        return minimal_catalogue(drives=("ssd-nvme-ri-0.96tb", "hdd-20tb"))
    if BILLS[name][1] is SINGLE_NODE:  # its backup is worked out on flash
        return minimal_catalogue(drives=("ssd-sata-ri-3.84tb",))
    return minimal_catalogue()


SSD = 3_840_755_982_336
"""Size of a 3.84 TB drive in bytes."""
FIGURES = {
    "one node, two backup servers, tape": {
        "compute.cores_needed": 9,  # 34 vCPUs / 4
        "compute.cores_available": 15,  # 30 of 32 threads
        "compute.memory_needed_bytes": 17 * (4096 + 218 + 2 * 8) * MIB,
        "storage.raw_bytes": 8 * SSD,
        "storage.nominal_bytes": 4 * SSD,
        "storage.needed_bytes": 17 * 512 * GIB,
        "recovery.rpo_minutes": 1440,
        "recovery.rto_minutes": 1440 + 142,  # 9.346 TB at 88 % of 10 Gbit/s, 1.1 GB/s: 141.6 min
        # Processors 375 × 0.6, boards 180 × 0.85, memory 12 × 3.9, drives 20 × 2.7, controllers 3 × 10, boot 6 × 4.75,
        # cards 3 × 9, tape 45 + 9: 618.3, plus 7 % lost in the power supplies.
        "power.typical_watts": 665,
        # 375 + 180 × 1.15 + 12 × 6 + 20 × 4 + 3 × 14 + 6 × 8 + 3 × 13 + 6 × 0.1 + 90 + 13 = 966.6 W
        "power.maximum_watts": 1040,
        "power.heat_btu_per_hour": 3549,  # 1040 × 3.412
        "power.rack_units": 3 + 2,
        "backup.stored.typical_bytes": 10 * TIB,
        "backup.backup_window_minutes": 18,  # 12.5 % of 9.346 TB at 1.1 GB/s: 17.7
        "backup.restore_largest_minutes": 9,  # 512 GiB: 8.3
        "backup.restore_all_minutes": 142,
        "backup.verify_minutes": 92,  # 11 TB from 4 drives of 500 MB/s, as parity adds no speed: 91.6
        "backup.cores_needed": 4 + 2,
        "backup.memory_needed_bytes": (4 + 14) * GIB,
        "backup.offsite_copy.daily_bytes": 640 * GIB,  # 12.5 % of 5 TiB
        "backup.offsite_copy.mbps_needed": 239,  # 687.2 GB in 8 hours at 80 % of the link: 238.6
        "backup.offsite_copy.daily_minutes": 115,  # 80 % of 1000 Mbit/s are 100 MB/s: 114.5
        "backup.offsite_copy.seed_bytes": 5 * TIB,
        "backup.offsite_copy.seed_hours": 16,  # 15.3
        "backup.offsite_copy.own_transfer_minutes": 917,  # 5.498 TB at 100 MB/s: 916.3
        "backup.offsite_copy.restore_largest_minutes": 54,  # 323.4 GB: 53.9
        "backup.tape.job_hours": 11,  # 11 TB at 300 MB/s: 10.2
        "backup.copy_rule.copies": 4,  # production data, two servers, tape
        "backup.copy_rule.offsite": 1,
        "backup.copy_rule.offline": 2,  # tape, and the server that pulls
    },
    "the same with a controller that makes the RAID": {
        "storage.raw_bytes": 6 * SSD,
        "storage.nominal_bytes": 4 * SSD,
        "storage.usable_bytes": 12_262_931_352_780,  # 80 % of 4 drives less twice 16 GiB of metadata
        "compute.memory_available_bytes": after_kernel(128 * GIB) - 2 * GIB,
        "power.rack_units": 1,
    },
    "four nodes with Ceph": {
        "compute.cores_needed": 10,
        "compute.cores_available": 4 * 10,  # 32 threads less 2, 4 × 2 and 2 for Ceph's daemons
        "compute.cores_after_failure": 3 * 10,
        "compute.cores_needed_after_failure": 10,
        "compute.memory_available_bytes": 4 * (after_kernel(128 * GIB) - 42 * GIB),  # 2, 4 × 8 and twice 4
        "compute.memory_after_failure_bytes": 3 * (after_kernel(128 * GIB) - 42 * GIB),
        "storage.raw_bytes": 16 * SSD,
        # After the loss of a node 12 drives hold 3 copies, 4 drives each one: 90 % × 85 % × 99 % of them.
        "storage.usable_bytes": 11_635_186_172_888,
        "recovery.rpo_minutes": 0,
        "recovery.rto_minutes": 4,  # 120 s, 60 s for a lost master, 30 s, and one start of 20 s: 3 guests on 3 nodes
        # 500 × 0.6 + 240 × 0.85 + 16 × 3.9 + 16 × 2.7 + 4 × 10 + 8 × 4.75 + 4 × (15 + 4) + 2 × 50 + 15 + 20 × 0.1
        "power.typical_watts": 947,  # 880.6 / 0.93
        "power.maximum_watts": 1486,
        "power.heat_btu_per_hour": 5071,
        "power.rack_units": 4 + 2 + 1,
        "quorum.votes": 5,
        "quorum.needed": 3,
        "quorum.node_failures_tolerated": 2,
        "quorum.node_failures_without_witness": 1,
        "quorum.reform_seconds": Fraction("7.15"),  # 2.2 × (3 + 2 × 0.125)
        "traffic.evacuation_bytes": 40 * GIB,
        "traffic.rebuild_bytes": 750 * GIB,
        "traffic.rebuild_minutes": 18,  # 10, and 805 GB onto 12 drives of 150 MB/s
        "traffic.rebuild_gbps": Fraction("4.8"),  # 4 × 150 MB/s
        "traffic.rebuild_link_share": Fraction("0.192"),
        "traffic.write_limit_bytes_per_second": 4_545_454_545,  # 4 × 3.125 GB/s / (3/4 + 2)
    },
    "two sites and a tie-breaker": {
        "compute.failures_tolerated": 2,
        "compute.memory_after_failure_bytes": 2 * (after_kernel(192 * GIB) - 42 * GIB),
        # Two copies on two hosts per site: limited by a host that lost a drive, 90 % × 92 % × 99 % of 3 drives.
        "storage.usable_bytes": 9_445_033_481_521,
        "power.typical_watts": 1240,
        "power.maximum_watts": 1952,
        "power.rack_units": 5 + 4,
        "quorum.votes": 5,
        "traffic.write_limit_bytes_per_second": 3_125_000_000,  # two ports of 25 Gbit/s carry each copy twice
    },
    "two nodes on existing storage": {
        "compute.memory_after_failure_bytes": after_kernel(192 * GIB) - 2 * GIB,
        "storage.usable_bytes": 60 * TIB,
        "recovery.rto_minutes": 5,  # 5 guests in two rounds: 250 s
        "power.rack_units": 2 + 2,
        "backup.stored.typical_bytes": 20_000 * GIB,
        "backup.backup_window_minutes": 119,  # 2.28 TB onto 4 disks of 80 MB/s
        "backup.restore_all_minutes": 951,
        "backup.restore_largest_minutes": 96,
        "backup.verify_minutes": 1119,
        "backup.removable.per_set": 2,  # 21.5 TB are more than 80 % of 20 TB
        "backup.copy_rule.copies": 3,
        "backup.copy_rule.offsite": 0,
        "backup.copy_rule.offline": 1,
    },
}
