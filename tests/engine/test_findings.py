"""Each finding is said of a project that it concerns, with its figures and names, and not of the nearest other one.

In a sentence ``*`` stands for what the catalogue decides. Figures are worked out in the comments.
"""

from __future__ import annotations

import inspect
import pkgutil
import re
from fnmatch import fnmatchcase
from importlib import import_module

import pytest

import wizard.engine
from tests.engine.backup.backup_pairs import BACKUP_PAIRS, TAPE, much
from tests.engine.conftest import group, make_project
from tests.engine.designs import design, made_of
from tests.engine.existing.test_compatibility import MEETING_PAIRS
from tests.engine.storage.storage_pairs import STORAGE_PAIRS
from tests.sentences import unsaid, whole_sentences
from wizard.engine.backup import copy_rule
from wizard.model.assessment import Design, Level
from wizard.model.project import Topology
from wizard.persistence.catalogues import bundled_catalogue

ADVICE, WARNING = Level.ADVICE, Level.WARNING
SITES = [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}]


def guests(*groups, **more):
    return {"workload": {"groups": list(groups), "years": 0, **more}}


def against(kind):
    return guests(group(), obstacles=[{"kind": kind, "guests": ["db", "erp"]}])


USED = {"memory": "5 GiB", "days": 30}
MOVING = [
    (
        "raw-mapping",
        WARNING,
        "Raw device mappings do not migrate with their VMs (db, erp): copy each LUN to a virtual disk first, or keep "
        "the array and connect the VM to it over iSCSI.",
    ),
    (
        "shared-disk",
        WARNING,
        "Several VMs write to the same disk (db, erp): replace the shared disk with application-level replication, or "
        "with a LUN that these VMs access over iSCSI.",
    ),
    (
        "passed-through",
        WARNING,
        "VMs that use host devices (db, erp): install the device in a node, which ties the VM to that node, or access "
        "it over the network, for example through a USB server.",
    ),
    (
        "old-system",
        WARNING,
        "Operating systems without current VirtIO drivers (db, erp): upgrade the system, or run it with an emulated "
        "SATA disk and network card, which are slower.",
    ),
    (
        "snapshot",
        ADVICE,
        "VMs with snapshots (db, erp): remove the snapshots first; only the current state is copied.",
    ),
    (
        "large-disks",
        ADVICE,
        "VMs with more than 4 TiB of disk space (db, erp): copying takes hours. Copy the data in advance, or agree on "
        "longer downtime.",
    ),
    (
        "suspended",
        ADVICE,
        "Suspended VMs (db, erp): resume them and shut them down before migration, or their unsaved data will be lost.",
    ),
]


def lines(rtt=5, gbps=100, **other):
    """Links between all three places; ``other`` is said of those of the third."""
    links = [{"between": ["Wien", "Graz"], "rtt_ms": rtt, "gbps": gbps}]
    links += [{"between": [one, "Linz"], "rtt_ms": 5, **other} for one in ("Wien", "Graz")]
    return {
        "sites": SITES,
        "site_links": links,
        "availability": {"survive_site_loss": True},
        "preferences": {"topology": "stretch-ceph"},
    }


def san(kind="fc", **more):
    storage = {"kind": kind, "usable": "60 TiB", "redundant": True, **more}
    return {"existing": {"quorum_host": True, "storage": [storage]}}


def cluster(nodes, **more):
    return {"preferences": {"nodes_per_site": nodes, "max_nodes_per_site": 40, **more}}


def writing(iops):
    """Return a project of two sites with ten nodes each and ten guests that only write."""
    return {**lines(), **cluster(10, topology="stretch-ceph"), **guests(group(iops=iops, write_percent=100))}


def fleet(*more, **parts):
    return {"sites": SITES[:2], **guests(group(), group(count=3, site="Graz"), *more), **parts}


ALONE = {"availability": {"ha": False}}
REPLICATED = {"availability": {"rpo_minutes": 15}}
SMALL = {"vcpus": 1, "memory": "1 GiB", "disk": "1 GiB"}
WITHOUT = {"backup": {"wanted": False}}
WITH = {"backup": {"wanted": True}}
DONGLE = group(name="dongle", migratable=False)
GPU = group(name="gpu", migratable=False, ha=True)
BASIC, COMMUNITY = ({"preferences": {"subscription": level}} for level in ("basic", "community"))
SATA = {"drive": "ssd-sata-ri-3.84tb"}
NVME = {"preferences": {"drive": "ssd-nvme-ri-3.84tb"}}

ARCHIVE = group(name="archive", count=1, disk="40 TiB", storage="disk")

PAIRS = [
    # --- hard disks: six of 20 TB in one group, which reads and writes like one of them, at 35 % of 168 and 550
    (
        ADVICE,
        "40 TiB of VM data is on hard disks: each operation takes about 8 ms, and the VMs on them share about 74 "
        "operations per second. This suits files, archives and video, but not databases or system disks.",
        ("single-zfs", {**ALONE, **guests(ARCHIVE)}),
        ("single-zfs", {**ALONE, **guests({**ARCHIVE, "storage": "flash"})}),
    ),
    (
        WARNING,
        "Give each pool a CRUSH rule for its own device class; otherwise Ceph spreads every pool across flash and "
        "hard disks.",
        ("hci-ceph", guests(group(), ARCHIVE)),
        ("hci-ceph", guests(ARCHIVE)),
        ("single-zfs", {**ALONE, **guests(group(), ARCHIVE)}),
    ),
    # Three nodes need 66 disks of 24 TB: with a flash drive for each of 22 a node would need more than its 40 bays
    (
        ADVICE,
        "2 hard disks in a node share one flash drive for DB/WAL: if it fails, all their OSDs are lost. The usable "
        "capacity allows for this.",
        ("hci-ceph", {**guests({**ARCHIVE, "disk": "350 TiB"}), **cluster(3)}),
        ("hci-ceph", guests(ARCHIVE)),
    ),
    # The server with the most bays for hard disks has four for 2.5in: a mirror of three and one of two are too many
    (
        ADVICE,
        "* has too few 2.5in bays, so some drives go in 3.5in bays. Order suitable trays.",
        ("single-zfs", {**ALONE, **guests(group(), {**ARCHIVE, "disk": "150 TiB"})}),
        ("single-zfs", {**ALONE, **guests({**ARCHIVE, "disk": "150 TiB"})}),
    ),
    # 80 % of 20 TB at 40 MB/s
    (
        ADVICE,
        "Rebuilding a failed hard disk (20 TB) takes about 112 hours; during this time, 1 more can fail without data "
        "loss. Keep a spare disk on site.",
        ("single-zfs", {**ALONE, **guests(ARCHIVE)}),
        ("single-zfs", {**ALONE, **guests({**ARCHIVE, "storage": "flash"})}),
    ),
    # --- what may fail
    (
        WARNING,
        "There is only one node: if it fails, everything is down until it is repaired and the VMs are restored.",
        ("single-zfs", {**ALONE, **WITH}),
        ("two-node-replicated", ALONE),
    ),
    (
        WARNING,
        "There is only one node: if it fails, everything is down until it is repaired.",
        ("single-zfs", {**ALONE, **WITHOUT}),
        ("single-zfs", {**ALONE, **WITH}),
    ),
    (
        WARNING,
        "There is only one drive and no backup: if it fails, all data is lost.",
        ("single-disk", {"availability": {"ha": False, "disk_failures": 0}, **WITHOUT}),
        ("single-disk", {"availability": {"ha": False, "disk_failures": 0}, **WITH}),
    ),
    (
        WARNING,
        "There is only one drive: if it fails, everything must be restored from backup.",
        ("single-disk", {"availability": {"ha": False, "disk_failures": 0}, **WITH}),
        ("single-zfs", {"availability": {"ha": False, "disk_failures": 0}}),
    ),
    (
        WARNING,
        "The design does not allow for a node failure: there is no spare memory for HA to restart VMs.",
        ("hci-ceph", {"availability": {"node_failures": 0}}),
        ("hci-ceph", {"availability": {"node_failures": 1}}),
        ("hci-ceph", {"availability": {"ha": False}}),
        ("single-zfs", {"availability": {"ha": False, "node_failures": 0}}),
    ),
    # 300 GiB of guests on each of three nodes: the next larger memory is 384 GiB, and two nodes have less than 900.
    (
        WARNING,
        "After the planned failure, * of memory remains for VMs that need 900 GiB: those without HA may have to be "
        "stopped to make room.",
        ("hci-ceph", guests(group(count=3, memory="100 GiB"), group(count=6, memory="100 GiB", ha=False))),
        ("hci-ceph", guests(group(count=9, memory="100 GiB"))),
    ),
    # --- sized by use
    (
        WARNING,
        "Sized by usage: when migrating, allocate no more than 65 GiB of memory in total to the measured VMs. With "
        "their current allocation, the nodes may be too small.",
        ("hci-ceph", guests(group(measured=USED), size_by="measured")),
        ("hci-ceph", guests(group(measured=USED))),
        ("hci-ceph", guests(group(measured={"cpu_percent": 20}), size_by="measured")),
    ),
    (
        WARNING,
        "VMs are sized by usage, measured over 29 days. This may miss peak days: measure for 30 days before ordering.",
        ("hci-ceph", guests(group(measured={**USED, "days": 29}), size_by="measured")),
        ("hci-ceph", guests(group(measured=USED), size_by="measured")),
    ),
    # --- guests that move
    *(
        (
            level,
            sentence,
            ("hci-ceph", against(kind)),
            ("hci-ceph", against("suspended" if kind != "suspended" else "snapshot")),
        )
        for kind, level, sentence in MOVING
    ),
    (
        ADVICE,
        "Windows Server on 10 VMs needs licences that are not included: Datacenter for * cores, Standard for * cores "
        "or, with Software Assurance, per-VM Standard for 80 cores. Client access licences (CALs) are extra. Ask your "
        "licensing partner to confirm the number.",
        ("hci-ceph", guests(group(software=["windows-server"]), group(count=5))),
        ("hci-ceph", guests(group())),
    ),
    # --- sites
    (
        WARNING,
        "Graz has no VMs, so no VM nodes are planned there.",
        ("hci-ceph", {"sites": SITES[:2]}),
        ("hci-ceph", {"sites": SITES[:1]}),
    ),
    (
        WARNING,
        "The round-trip time between Wien and Graz is unknown; it must be below 5 ms.",
        ("stretch-ceph", lines(rtt=None)),
        ("stretch-ceph", lines()),
    ),
    (
        WARNING,
        "The round-trip time between Graz and Linz is unknown; it must be below 5 ms.",
        ("stretch-ceph", lines(rtt_ms=None)),
        ("stretch-ceph", lines()),
    ),
    (
        WARNING,
        "5.1 ms between Wien and Graz is outside the documented limit of 5 ms: measure and record latency and jitter "
        "over several days.",
        ("stretch-ceph", lines(rtt=5.1)),
        ("stretch-ceph", lines(rtt=5)),
    ),
    # --- replication
    (
        WARNING,
        "Replication is asynchronous: changes since the last run are lost on failover. Monitor the jobs.",
        ("two-node-replicated", REPLICATED),
        ("two-node-shared", san()),
        ("single-zfs", ALONE),
    ),
    (
        WARNING,
        "Bind each VM with a strict node affinity rule to the nodes that hold its replica.",
        ("cluster-replicated", REPLICATED),
        ("two-node-replicated", REPLICATED),
    ),
    # --- Ceph: twelve OSDs at least, four for each of three nodes
    (
        ADVICE,
        "4 OSDs per node: with 6, losing one costs less capacity.",
        ("hci-ceph", cluster(3)),
        ("hci-ceph", cluster(4)),
        # 18 OSDs of 3.84 TB keep 3 copies of about 16 TiB
        ("hci-ceph", {**cluster(3, **SATA), **guests(group(disk="1200 GiB"))}),
    ),
    (
        ADVICE,
        "VMs that need flash: 4 OSDs per node: with 6, losing one costs less capacity.",
        ("hci-ceph", {**cluster(3), **guests(group(), {**ARCHIVE, "disk": "30 TiB"})}),
        ("hci-ceph", cluster(3)),
    ),
    # Two lost nodes may both have a monitor: 2 × 2 + 1
    (
        WARNING,
        "Set up 5 Ceph monitors, each on a separate node: with the usual 3, 2 failed nodes could break monitor quorum "
        "and stop all VMs.",
        ("hci-ceph", {"availability": {"node_failures": 2}}),
        ("hci-ceph", {"availability": {"node_failures": 1}}),
    ),
    (
        ADVICE,
        "Set up 3 Ceph monitors, each on a separate node.",
        ("hci-ceph", {"availability": {"node_failures": 1}}),
        ("hci-ceph", {"availability": {"node_failures": 2}}),
        ("stretch-ceph", lines()),
        ("cluster-shared", san("ceph")),
    ),
    # A tenth of 192 GiB is more than 16 GiB, which are the most
    (
        ADVICE,
        "ZFS mirrors the boot drives and may use up to 16 GiB of memory per node as cache. When VMs need that memory, "
        "it is released only after a delay. Limit the cache (zfs_arc_max): these drives store no VM data.",
        ("hci-ceph", guests(group(count=30))),
        ("two-node-replicated", REPLICATED),
        ("single-disk", {"availability": {"ha": False, "disk_failures": 0}}),
    ),
    # 0.8 ms are 1,250 writes a second: half of 2,502 operations are more, half of 2,500 are not
    (
        WARNING,
        "With writes issued one at a time, Ceph completes about 1,250 per second (0.8 ms each). These VMs write more "
        "often: erp. This works if they write in parallel; a database that waits for each write will be slower than "
        "on local drives. Test before deciding.",
        ("hci-ceph", {**NVME, **guests(group(), group(name="erp", count=1, iops=2502, write_percent=50))}),
        ("hci-ceph", {**NVME, **guests(group(), group(name="erp", count=1, iops=2500, write_percent=50))}),
        ("two-node-replicated", {**REPLICATED, **guests(group(name="erp", count=1, iops=2502, write_percent=50))}),
    ),
    (
        WARNING,
        "A mesh of 4 nodes; switches are recommended above 3.",
        ("hci-ceph-mesh", cluster(4)),
        ("hci-ceph-mesh", cluster(3)),
        ("hci-ceph", cluster(4)),
    ),
    (
        WARNING,
        "Growth is planned: without switches, each additional node needs a port on every other node.",
        (
            "hci-ceph-mesh",
            guests(group(), growth_percent_per_year=1)
            | {"workload": {"groups": [group()], "years": 1, "growth_percent_per_year": 1}},
        ),
        ("hci-ceph-mesh", guests(group(), growth_percent_per_year=1)),
        ("hci-ceph-mesh", {"workload": {"groups": [group()], "years": 1, "growth_percent_per_year": 0}}),
        ("hci-ceph", {"workload": {"groups": [group()], "years": 1, "growth_percent_per_year": 1}}),
    ),
    # --- storage that is there: 10 guests with 120 operations per second
    (
        WARNING,
        "It is not known whether the existing storage delivers 1,200 IOPS: measure it.",
        ("cluster-shared", {**san(), **guests(group(iops=120))}),
        ("cluster-shared", san()),
        ("hci-ceph", {**san(), **guests(group(iops=120))}),
    ),
    *(
        (
            WARNING,
            "LVM on a shared LUN: snapshots are a technology preview, take up the full disk size and do not cover "
            "containers; linked clones are not available.",
            ("cluster-shared", san(kind)),
            ("cluster-shared", san("nfs")),
            ("cluster-shared", san("ceph")),
        )
        for kind in ("fc", "sas", "iscsi")
    ),
    (
        WARNING,
        "The existing storage has no redundant controllers: it is a single point of failure.",
        ("cluster-shared", {**san(redundant=False), **ALONE}),
        ("cluster-shared", {**san(), **ALONE}),
        ("cluster-shared", {**san(redundant=None), **ALONE}),
    ),
    (
        WARNING,
        "The existing storage is not known to have redundant controllers: it may be a single point of failure.",
        ("cluster-shared", san(redundant=None)),
        ("cluster-shared", san()),
        ("cluster-shared", {**san(redundant=False), **ALONE}),
        ("cluster-shared", san("ceph", redundant=None)),
    ),
    # --- votes
    (
        ADVICE,
        "The second Corosync link runs over the bonded production network: set the LACP rate to fast on nodes and "
        "switches so that a failed port is detected within 3 s.",
        ("two-node-replicated", REPLICATED),
        ("single-zfs", ALONE),
    ),
    (
        WARNING,
        "If the QDevice runs on the backup server, the cluster’s root user also has root access there: isolate it or "
        "remove the key after setup (TCP port 5403).",
        ("two-node-replicated", {**REPLICATED, **WITH}),
        ("two-node-replicated", {**REPLICATED, **WITHOUT}),
        ("two-node-replicated", {**REPLICATED, **WITH, "existing": {"quorum_host": False}}),
        ("cluster-replicated", {**REPLICATED, **WITH, **cluster(3)}),
    ),
    (
        ADVICE,
        "The QDevice host must be reachable from every node (TCP port 5403) and must not be a node or VM of this "
        "cluster.",
        ("two-node-replicated", {**REPLICATED, **WITH, "existing": {"quorum_host": False}}),
        ("two-node-replicated", {**REPLICATED, **WITH}),
        ("hci-ceph", cluster(3)),
    ),
    # --- two sites
    *(
        (level, sentence, ("stretch-ceph", lines()), ("hci-ceph", {}))
        for level, sentence in (
            (
                WARNING,
                "Once a site is lost, no further host failure is tolerated: I/O would stop, the cluster would lose "
                "quorum, and nodes with HA VMs would reboot after 60 s. The sites must be equipped identically and "
                "connected over separate, redundant paths; test link failures before going live.",
            ),
            (
                ADVICE,
                "Set up two monitors at each site and one on the tie-breaker, plus a CRUSH rule that selects both "
                "sites and two hosts at each. Then ceph mon set election_strategy connectivity and ceph mon "
                "enable_stretch_mode turn it into a stretch cluster: until then, writes may be stored at one site "
                "only.",
            ),
            (
                ADVICE,
                "Keep VMs off the tie-breaker: HA can place them on any node, so give every HA VM a strict node "
                "affinity rule for the 4 nodes at the two sites.",
            ),
            (
                WARNING,
                "Corosync needs two inter-site links that share no equipment: one dedicated, one over the VM network.",
            ),
            (
                ADVICE,
                "There must be a route in both directions between the tie-breaker’s monitor and the Ceph network at "
                "both sites.",
            ),
            (
                ADVICE,
                "Inter-site ports on the new switches: 4, at * Gbit/s with * (* × *). The included cables reach the "
                "link’s on-site equipment; transceivers for the distance to the other site are not included.",
            ),
        )
    ),
    (
        WARNING,
        "The tie-breaker location is too far away for a cluster node (more than 5 ms): the machine there runs a "
        "QDevice and a Ceph monitor that Proxmox VE does not manage. Agree this setup with Proxmox.",
        ("stretch-ceph", lines(rtt_ms=5.1)),
        ("stretch-ceph", lines(rtt_ms=5)),
    ),
    (
        WARNING,
        "With 2 nodes per site, a failed node’s replicas cannot be rebuilt within its site; that requires 3 nodes.",
        ("stretch-ceph", lines()),
        ("stretch-ceph", {**lines(), **cluster(3, topology="stretch-ceph")}),
    ),
    # 2.2 × (3 + 29 × 0.125) = 14.575 s, and 2.2 × (3 + 29 × 0.65) = 48.07 s
    (
        WARNING,
        "31 nodes: check the Corosync token coefficient, or split into several clusters. After a node failure, the "
        "remaining nodes form the new membership in 14.58 s, or 48.07 s in clusters created before pve-cluster 9.1.0; "
        "the watchdog timeout is 60 s.",
        ("cluster-shared", {**san(), **cluster(31)}),
        ("cluster-shared", {**san(), **cluster(30)}),
    ),
    # The tie-breaker is the 31st node
    (
        WARNING,
        "31 nodes: check the Corosync token coefficient, or split into several clusters. *",
        ("stretch-ceph", {**lines(), **cluster(15, topology="stretch-ceph")}),
        ("stretch-ceph", {**lines(), **cluster(14, topology="stretch-ceph")}),
    ),
    # --- guests
    (
        WARNING,
        "1,001 HA VMs at the end of the planning period: use the basic or dynamic scheduler, not the static one.",
        ("hci-ceph", guests(group(count=1001, **SMALL))),
        ("hci-ceph", guests(group(count=1000, **SMALL))),
        ("hci-ceph", guests(group(count=1000, **SMALL), group(count=1, ha=False, **SMALL))),
        ("single-zfs", {**ALONE, **guests(group(count=1001, **SMALL))}),
    ),
    (
        ADVICE,
        "4 VMs without HA stay down after a node failure until the node is repaired.",
        ("hci-ceph", guests(group(), group(count=4, ha=False))),
        ("hci-ceph", guests(group(), group(count=4))),
        ("hci-ceph", {**ALONE, **guests(group(), group(count=4, ha=False))}),
    ),
    (
        ADVICE,
        "Containers restart when migrated (up to 180 s to shut down): proxy.",
        ("hci-ceph", guests(group(), group(name="proxy", kind="container"))),
        ("hci-ceph", guests(group(), group(name="proxy"))),
        ("single-zfs", {**ALONE, **guests(group(), group(name="proxy", kind="container"))}),
    ),
    (
        WARNING,
        "Each Xeon 6710E core counts as 69 % of a two-thread core: it suits many small VMs, but not databases.",
        ("hci-ceph", {"preferences": {"cpu": "xeon-6710e"}}),
        ("hci-ceph", {"preferences": {"cpu": "xeon-6515p"}}),
    ),
    (
        WARNING,
        "Passthrough devices are not included in the sizing: check slots, lanes, space and power in the node that "
        "will host them.",
        ("hci-ceph", guests(group(), DONGLE)),
        ("hci-ceph", guests(group())),
    ),
    (
        WARNING,
        "Tied to their node, with no live migration and no restart elsewhere if it fails: dongle.",
        ("hci-ceph", guests(group(), DONGLE, GPU)),
        ("hci-ceph", guests(group(), GPU)),
        ("hci-ceph", {}),
    ),
    (
        WARNING,
        "All VMs are tied to their node: they are shut down during node maintenance.",
        ("hci-ceph", guests(DONGLE)),
        ("hci-ceph", guests(group(), DONGLE)),
    ),
    (
        WARNING,
        "No live migration; HA restarts them only if every node has the same device, mapped under the same name: gpu.",
        ("hci-ceph", guests(group(), DONGLE, GPU)),
        ("hci-ceph", guests(group(), DONGLE)),
        ("hci-ceph", {}),
    ),
    (
        ADVICE,
        "Create a negative resource affinity rule for domain: 2 VMs on 3 nodes.",
        ("hci-ceph", {**cluster(3), **guests(group(), group(count=2, apart="domain"))}),
        ("hci-ceph", {**cluster(3), **guests(group(), group(count=2))}),
    ),
    # --- backup
    (
        WARNING,
        "No backup is planned: neither replicas nor HA can replace one.",
        ("hci-ceph", WITHOUT),
        ("hci-ceph", WITH),
    ),
    *(
        (
            WARNING,
            "The project specifies backup copies but no backups, so neither is planned.",
            ("hci-ceph", {"backup": {"wanted": False, **copy}}),
            ("hci-ceph", WITHOUT),
            ("hci-ceph", {"backup": copy}),
        )
        for copy in ({"tape": True}, {"removable": True}, {"s3": True}, {"offsite": "one-way"})
    ),
    # One backup is kept and nothing changes: 17 PiB compressed 1.7 : 1 are 10 PiB, written as TiB
    (
        WARNING,
        "10,240 TiB of backups is more than 8 catalogue servers can store, so no backup server is included.",
        (
            "cluster-shared",
            {
                **san(usable="100 PiB"),
                **guests(group(count=17, disk="1 PiB")),
                "backup": {"keep": {"daily": 1}, "daily_change_percent": 0},
            },
        ),
        (
            "cluster-shared",
            {
                **san(usable="100 PiB"),
                **guests(group(count=17, disk="1 TiB")),
                "backup": {"keep": {"daily": 1}, "daily_change_percent": 0},
            },
        ),
    ),
    # --- new switches and what is there: two for each path
    (
        ADVICE,
        "Cables from the new switches to the existing storage: 4, at 10 Gbit/s with * (2 × *). Check the distance and "
        "that matching ports are free.",
        ("cluster-shared", san("iscsi")),
        ("cluster-shared", san("fc")),
    ),
    (
        ADVICE,
        "Uplinks from the new switches to the existing Ceph cluster’s network: 2, at 25 Gbit/s with * (2 × *), 50 "
        "Gbit/s in total. All nodes share them: measure the load.",
        ("cluster-shared", san("ceph")),
        ("cluster-shared", san("nfs")),
    ),
    # 4 × 10 Gbit/s; 250,000 operations of 16 KiB are 32.768 Gbit/s, which are 80 % of 40.96; 240,000 of 39.3216
    (
        WARNING,
        "The storage system ports on the new switches carry 40 Gbit/s in total, but VM I/O needs 40.96 Gbit/s: use "
        "more of the free ports.",
        ("cluster-shared", {**san("iscsi"), **guests(group(iops=25_000))}),
        ("cluster-shared", {**san("iscsi"), **guests(group(iops=24_000))}),
    ),
    (
        WARNING,
        "200 VMs reach the network over ports of only 1 Gbit/s, the assumed speed of the existing switches. This is "
        "too slow for so many VMs. If the switches support 10 Gbit/s, specify this and the nodes will get matching "
        "cards. If not, switches of that speed should also be purchased.",
        ("hci-ceph-mesh", {**guests(group(count=200)), "existing": {"switch_gbps": None}}),
        ("hci-ceph-mesh", {**guests(group(count=200)), "existing": {"switch_gbps": 10}}),
    ),
    (
        WARNING,
        "These ports must be free in the existing network: *. That network is assumed to run at 1 Gbit/s. RJ45 ports "
        "adapt to this speed; other types need a faster port or a matching transceiver there.",
        ("cluster-replicated", {**REPLICATED, "existing": {"quorum_host": True, "switch_gbps": 1}}),
        ("cluster-replicated", {**REPLICATED, "existing": {"quorum_host": True, "switch_gbps": 25}}),
    ),
    (
        ADVICE,
        "These ports must be free in the existing network: 4 × 10 Gbit/s SFP+.",
        ("two-node-replicated", {**REPLICATED, "existing": {"quorum_host": True, "switch_gbps": 10}}),
        ("two-node-replicated", {**REPLICATED, "existing": {"quorum_host": True}}),
    ),
    (
        ADVICE,
        "These ports must be free on the existing storage or its switches: 6 × 32 Gbit/s FC.",
        ("cluster-shared", {**san("fc"), **cluster(3)}),
        ("cluster-shared", {**san("iscsi"), **cluster(3)}),
    ),
    (
        ADVICE,
        "2 remote management ports (BMC) must be connected to the existing network (1 Gbit/s); cables for this are "
        "not included.",
        ("two-node-replicated", REPLICATED),
        # Switches of 100 Mbit/s carry nothing: a new one also takes these ports.
        ("cluster-replicated", {**REPLICATED, "existing": {"quorum_host": True, "switch_gbps": 0.1}}),
    ),
    (
        ADVICE,
        "Networks with all their ports on a single card in a node: Production. If that card fails, the node loses "
        "these networks. HA responds only if the node also loses quorum; otherwise, VMs cut off from users or disks "
        "need manual intervention.",
        ("two-node-replicated", {**REPLICATED, "existing": {"quorum_host": True}}),
        ("single-zfs", ALONE),
    ),
    # --- traffic: 30 guests of 100 GiB on 3 nodes are 1000 GiB each; 80 % of 25 Gbit/s carry that in 7.2 min
    (
        ADVICE,
        "Evacuating a node by live migration takes at least 8 minutes at 25 Gbit/s.",
        ("hci-ceph", {**cluster(3), **guests(group(count=30, memory="100 GiB"))}),
        ("single-zfs", ALONE),
    ),
    (
        ADVICE,
        "Evacuating a node by live migration takes at least 8 minutes at 25 Gbit/s. No node reserves capacity for "
        "another node’s VMs, so some may have to be stopped.",
        ("hci-ceph", {**cluster(3), **guests(group(count=30, memory="100 GiB")), "availability": {"node_failures": 0}}),
        ("hci-ceph", {**cluster(3), **guests(group(count=30, memory="100 GiB"))}),
    ),
    # 3 copies of 1000 GiB on 4 nodes: 750 GiB. 3 nodes take them with 4 SATA drives of 150 MB/s each: 7.5 min after 10.
    (
        ADVICE,
        "A failed node’s replicas are rebuilt within about 18 min.",
        ("hci-ceph", cluster(4, **SATA)),
        ("hci-ceph", cluster(3, **SATA)),
    ),
    # 4 copies of 1000 GiB on 6 nodes: 667 GiB, which the two others of its site take: 9.9 min
    (
        ADVICE,
        "A failed node’s replicas are rebuilt within about 20 min.",
        ("stretch-ceph", {**lines(), **cluster(3, topology="stretch-ceph", **SATA)}),
        ("stretch-ceph", lines()),
    ),
    (
        None,
        "The other nodes rebuild a failed node’s replicas; the drives limit the speed.",
        ("hci-ceph", cluster(4, **SATA)),
        ("hci-ceph", cluster(3, **SATA)),
    ),
    (
        None,
        "A failed node’s replicas are not rebuilt elsewhere, because every other node at its site already has one. "
        "They are rebuilt once the node is repaired.",
        ("hci-ceph", cluster(3)),
        ("hci-ceph", cluster(4)),
    ),
    (
        None,
        "Once the failed node is repaired, its replicas are sent again.",
        ("two-node-replicated", REPLICATED),
        ("two-node-shared", san()),
    ),
    (
        None,
        "The data is on shared storage: nothing has to be copied after a node failure.",
        ("two-node-shared", san()),
        ("two-node-replicated", REPLICATED),
    ),
    (
        WARNING,
        "The inter-site bandwidth is unknown; 10 Gbit/s is required, over two paths.",
        ("stretch-ceph", lines(gbps=None)),
        ("stretch-ceph", lines(gbps=10)),
    ),
    (
        WARNING,
        "9.9 Gbit/s between the sites is not enough: 10 Gbit/s is required.",
        ("stretch-ceph", lines(gbps=9.9)),
        ("stretch-ceph", lines(gbps=10)),
    ),
    # Each of 160,000 writes of 16 KiB goes to the other site twice: 41.94 Gbit/s, 80 % of 52.43; 150,000 need 49.15
    (
        WARNING,
        "The inter-site ports on the new switches carry 50 Gbit/s in total, but 52.43 Gbit/s is required: use more of "
        "the free ports.",
        ("stretch-ceph", writing(16_000)),
        ("stretch-ceph", writing(15_000)),
    ),
    # --- beside the cluster
    *(
        (level, sentence, ("hci-ceph", {"air_gapped": True}), ("hci-ceph", {}))
        for level, sentence in (
            (
                ADVICE,
                "Air gap: Proxmox Offline Mirror delivers packages and keys to the machines. Its own key is not "
                "included: ask sales@proxmox.com for the price; it may be free if most hosts have Standard or Premium.",
            ),
            (
                ADVICE,
                "Offline Mirror needs a Debian machine with Internet access and 150 GiB for Debian and Proxmox VE. "
                "The file systems of both the machine and the transfer medium must support hard links.",
            ),
            (ADVICE, "Offline keys must be refreshed at least every 365 days."),
        )
    ),
    *(
        (
            WARNING,
            "Keys for machines without Internet access come with Standard and Premium: choose one of these levels, or "
            "ask Proxmox.",
            ("hci-ceph", {"air_gapped": True, "preferences": {"subscription": "basic"}}),
            ("hci-ceph", {"air_gapped": True, "preferences": {"subscription": enough}}),
        )
        for enough in ("standard", "premium")
    ),
    (
        ADVICE,
        "Each mail gateway is a machine or VM with 4 GiB of memory and redundant storage; if it runs as a VM, "
        "enter it with the other VMs.",
        ("hci-ceph", {"mail_gateways": 1}),
        ("hci-ceph", {}),
    ),
    (
        ADVICE,
        "Only one mail gateway: if it fails, mail is delayed until it is back. A second one in a cluster would "
        "provide failover.",
        ("hci-ceph", {"mail_gateways": 1}),
        ("hci-ceph", {"mail_gateways": 2}),
        ("hci-ceph", {}),
    ),
    (
        WARNING,
        "Mail gateways: 2. This catalogue has no price for this subscription level. Request a price; it is not in the "
        "bill of materials.",
        ("hci-ceph", {"mail_gateways": 2}),
        ("hci-ceph", {"mail_gateways": 2, **COMMUNITY}),
        ("hci-ceph", {}),
    ),
    # --- fleets: what concerns some sites names them
    (
        ADVICE,
        "At each of the 2 sites: The second Corosync link *",
        ("fleet", fleet()),
        ("fleet", {"sites": SITES[:2]}),
    ),
    (ADVICE, "Wien: The second Corosync link *", ("fleet", {"sites": SITES[:2]}), ("fleet", fleet())),
    (
        ADVICE,
        "There is no automatic failover between sites: if one is lost, its VMs are restored elsewhere.",
        ("fleet", fleet()),
        ("fleet", fleet(availability={"survive_site_loss": True}, **WITH)),
    ),
    (
        WARNING,
        "There is no automatic failover between sites: if one is lost, its VMs are restored elsewhere.",
        ("fleet", fleet(availability={"survive_site_loss": True}, **WITH)),
        ("fleet", fleet()),
    ),
    (
        ADVICE,
        "Proxmox Datacenter Manager needs 2 cores, 4 GiB of memory and 40 GB of redundant storage.",
        ("fleet", fleet()),
        ("hci-ceph", {}),
    ),
    (
        WARNING,
        "Linz has no VMs, so no VM nodes are planned there.",
        ("fleet", {**fleet(), "sites": [*SITES[:2], {"name": "Linz"}]}),
        ("fleet", fleet()),
    ),
    (
        ADVICE,
        "One machine serves as the QDevice for all clusters (sites using it: 2). Every node must be able to reach it "
        "on TCP port 5403, it must not be one of the nodes, and the clusters need unique names. Ideally, place it at "
        "a separate location.",
        ("fleet", fleet(**REPLICATED, existing={"quorum_host": False})),
        ("fleet", fleet(**REPLICATED)),
    ),
    (
        ADVICE,
        "Basic or higher on 5 of 5 nodes (100 %): the Datacenter Manager enterprise repository is included (from 80 "
        "%).",
        ("fleet", fleet(**BASIC)),
        ("fleet", fleet(**COMMUNITY)),
    ),
    (
        WARNING,
        "Basic or higher on 0 of 6 nodes (0 %): the Datacenter Manager enterprise repository requires 80 %; Community "
        "does not count.",
        ("fleet", fleet(**COMMUNITY)),
        ("fleet", fleet(**BASIC)),
    ),
]


def only(field, *ids):
    """Return a change of a catalogue that leaves these parts of one kind."""
    return lambda catalogue: catalogue.model_copy(
        update={field: tuple(one for one in getattr(catalogue, field) if one.id in ids)}
    )


def apart(catalogue):
    """Return a catalogue whose switches do not act as one."""
    alone = tuple(one.model_copy(update={"mlag": False}) for one in catalogue.switches)
    return catalogue.model_copy(update={"switches": alone})


def alike(catalogue):
    """Return a catalogue that says of no core what it is worth."""
    return catalogue.model_copy(
        update={"cpus": tuple(one.model_copy(update={"core_share": 1}) for one in catalogue.cpus)}
    )


def silent(catalogue):
    """Return a catalogue that says neither what its machines cool nor which slots one processor opens."""
    unknown = {"maximum_cpu_watts": None, "pcie_slots_one_cpu": None, "ocp_slots_one_cpu": None, "supply_watts": ()}
    machines = tuple(one.model_copy(update=unknown) for one in catalogue.platforms)
    return catalogue.model_copy(update={"platforms": machines})


SMALL_CORES = {"preferences": {"cpu": "xeon-6710e"}}

OTHER_PARTS = [
    (
        ADVICE,
        "A node draws up to * W: check that each of its two power supplies can carry that load alone.",
        silent,
        ("hci-ceph", {"preferences": {"platform": "sr645-v3"}}),
    ),
    (
        WARNING,
        "The cores of the Xeon 6710E have no second thread, and the catalogue does not rate their performance: "
        "compare their throughput.",
        alike,
        ("hci-ceph", SMALL_CORES),
    ),
    (
        WARNING,
        "The catalogue does not specify which processors * can cool: check that it supports * W.",
        silent,
        ("hci-ceph", {}),
    ),
    (
        WARNING,
        "The catalogue does not specify which slots in * work with one processor: check that the cards can be fitted.",
        silent,
        ("hci-ceph", {"preferences": {"platform": "sr645-v3"}}),
    ),
    (
        WARNING,
        "Tape was requested, but this catalogue has no tape drive with matching cartridges and card, so none is "
        "included.",
        only("tape_drives"),
        TAPE,
    ),
    # Seven of eight slots are for data: 100 TiB are 110 TB and fill seven cartridges to 95 %, 110 TiB eight
    (
        WARNING,
        "A tape set has 8 cartridges, more than the device has slots: they must be changed manually.",
        only("tape_drives", "tape-lto9-autoloader"),
        ("cluster-shared", much(11, tape=True)),
    ),
    (
        ADVICE,
        "* does not support MLAG: the bonds are active-backup, not LACP.",
        apart,
        ("hci-ceph", {}),
    ),
    # 16 ports are too few for 20 nodes with a port for production and one for Ceph at each of a pair
    (
        WARNING,
        "* pairs of switches at one site: the cables between the pairs limit the traffic between them; a larger "
        "switch would avoid this limit.",
        only("switches", "sw-1g-48", "sw-crs518"),
        ("hci-ceph", cluster(20)),
    ),
]


@pytest.mark.parametrize(
    ("level", "sentence", "change", "concerned"), OTHER_PARTS, ids=[one[1][:50] for one in OTHER_PARTS]
)
def test_a_finding_about_parts_is_said_where_the_catalogue_lacks_them(level, sentence, change, concerned):
    assert matching(*concerned, level, sentence) == 0
    topology, parts = concerned
    changed = made_of(change(bundled_catalogue()), Topology(topology), make_project(**parts))
    assert [one for one, text in said(changed) if fnmatchcase(text, sentence)] == [level], said(changed)


def test_a_set_that_just_fits_is_changed_by_nobody():
    few = only("tape_drives", "tape-lto9-autoloader")(bundled_catalogue())
    found = made_of(few, Topology.CLUSTER_SHARED, make_project(**much(10, tape=True)))
    assert (found.backup.tape.per_set, found.backup.tape.by_hand) == (7, False)
    assert not any("manual" in text.lower() for _, text in said(found))


def said(of: Design) -> list[tuple[Level | None, str]]:
    """Return what is said of a design: its findings, and the sentence about its traffic."""
    found: list[tuple[Level | None, str]] = [(one.level, str(one.text)) for one in of.findings]
    if of.traffic is not None:
        found.append((None, str(of.traffic.text)))
    return found


def matching(topology: str, parts: dict, level: Level | None, sentence: str) -> int:
    return sum(one == level and fnmatchcase(text, sentence) for one, text in said(design(topology, parts)))


@pytest.mark.parametrize(
    ("level", "sentence", "concerned", "others"),
    [(one[0], one[1], one[2], one[3:]) for one in [*PAIRS, *BACKUP_PAIRS, *STORAGE_PAIRS]],
    ids=[one[1][:50] for one in [*PAIRS, *BACKUP_PAIRS, *STORAGE_PAIRS]],
)
def test_a_finding_is_said_where_it_applies_and_not_next_to_it(level, sentence, concerned, others):
    assert matching(*concerned, level, sentence) == 1, said(design(*concerned))
    whatever = re.sub(r"\d[\d,.]*", "*", sentence)  # a wrong number is no better than the right one
    for other in others:
        assert matching(*other, level, whatever) == 0, other


def test_no_finding_is_without_its_pair():
    every = [import_module(found.name) for found in pkgutil.walk_packages(wizard.engine.__path__, "wizard.engine.")]
    every = [one for one in every if ".existing." not in one.__name__]  # these are of no design: see its own tests
    made = [one for one in every if "context.finding(" in inspect.getsource(one)]
    templates = [text for module in (copy_rule, *made) for text in whole_sentences(module)]
    assert len(templates) > 80
    templates = unsaid(templates, [sentence.removeprefix("Graz: ") for _, sentence, *_ in BACKUP_PAIRS])  # of a site
    templates = unsaid(templates, [sentence for _, sentence, *_ in MEETING_PAIRS])
    assert (
        unsaid(templates, [sentence for _, sentence, *_ in [*PAIRS, *BACKUP_PAIRS, *STORAGE_PAIRS, *OTHER_PARTS]]) == []
    )
