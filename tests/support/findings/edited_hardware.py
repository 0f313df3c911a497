"""Changes of a configuration that cause each finding."""

from functools import cache

from tests.support.engine.designs import design_for
from tests.support.engine.projects import group, make_context, make_project
from wizard.engine.evaluation.evaluate import evaluate
from wizard.model.parts.configuration import Configuration
from wizard.persistence.catalogues import bundled_catalogue

BACKUP = {"backup": {"wanted": True}}
NO_HA = {"availability": {"ha": False, "disk_failures": 0}}
FLEET = {"sites": [{"name": "A"}, {"name": "B"}], "workload": {"groups": [group(), group(site="B")], "years": 0}}
NEW_NETWORK = {"existing": {"quorum_host": False, "switch_gbps": 1}}
PINS = {"platform": "sr635-v3", "cpu": "epyc-9354p", "drive": "ssd-sata-ri-1.92tb", "nodes_per_site": 3}
PROJECTS = {
    "ceph": (
        "hci-ceph",
        {"workload": {"groups": [group(count=40)], "years": 0}, "preferences": PINS, **NEW_NETWORK, **BACKUP},
    ),
    "raid": ("single-raid", NO_HA),
    "pair": ("two-node-replicated", {"availability": {"rpo_minutes": 15}, **NEW_NETWORK}),
    "array": ("cluster-shared", {"preferences": {"array": "sas"}}),
    "tape": ("single-zfs", {**NO_HA, "backup": {"wanted": True, "tape": True}}),
    "fleet": ("fleet", FLEET | BACKUP),
    "archive": ("hci-ceph", {"workload": {"groups": [group(count=1, disk="15 TiB")], "years": 0}}),
}
NODE = "clusters.0.groups.0."


@cache
def proposed(name):
    return design_for(*PROJECTS[name])


def edited(name, changes, answers=None):
    """Evaluate a proposed configuration after changing its JSON by dotted paths; ``@id`` is a catalogue part."""
    data = proposed(name).configuration.model_dump(mode="json")
    for path, value in changes.items():
        *parents, last = (int(key) if key.isdigit() else key for key in path.split("."))
        target = data
        for key in parents:
            target = target[key]
        is_part = isinstance(value, str) and value.startswith("@")
        target[last] = bundled_catalogue().parts[value[1:]].model_dump(mode="json") if is_part else value
    context = make_context(make_project(**PROJECTS[name][1] | (answers or {})))
    return evaluate(Configuration.model_validate(data), context)


def workload(**guests):
    return {"workload": {"groups": [group(**guests)], "years": 0}}


BLOCKER_CASES = [
    ("pair", {NODE + "pools.0.drives.0.count": 1}, {}, "*: 1 drive for a drive group of *."),
    ("pair", {"quorum_cable": None}, {}, "The witness has no network cable."),
    ("ceph", {NODE + "boot.count": 1}, {}, "*: 1 boot drive, although a drive failure must be tolerated."),
    ("ceph", {NODE + "memory.0.count": 3}, {}, "Short of * GiB of memory with 1 node down."),
    ("ceph", {NODE + "cpus.part": "@epyc-9124"}, {}, "Short of * cores with 1 node down."),
    ("ceph", {NODE + "pools.0.drives.0.count": 2}, {}, "Short of * of usable storage."),
    ("ceph", {NODE + "pools": []}, {}, "Short of 3.9 TiB of usable storage."),
    ("ceph", {NODE + "memory.0.count": 16}, {}, "*SR635 V3*: 16 memory modules for 12 slots."),
    ("ceph", {NODE + "memory.0.part": "@ram-udimm-48"}, {}, "*: *48 GB* does not fit."),
    ("ceph", {NODE + "cpus.count": 2}, {}, "*: 2 processors for 1 socket."),
    ("ceph", {NODE + "cpus.count": 2}, {}, "*: 2 processors with a subscription for 1 socket."),
    (
        "ceph",
        {NODE + "cpus.count": 2, NODE + "chassis.part": "@sr665-v3"},
        {},
        "*: 2 × *9354P, but a server takes only 1.",
    ),
    ("ceph", {NODE + "cpus.part": "@epyc-8324p"}, {}, "*: *8324P does not fit."),
    ("ceph", {NODE + "chassis.part.maximum_cpu_watts": 200}, {}, "*: a processor of 280 W with cooling for 200 W."),
    ("ceph", {NODE + "chassis.part.maximum_memory": "256 GiB"}, {}, "*: * of memory with a maximum of 256 GiB."),
    ("ceph", {NODE + "chassis.part.supply_watts": [300]}, {}, "*: * W for a power supply of 300 W."),
    ("ceph", {NODE + "chassis.part.nvme_lanes": 4}, {}, "*: drives and cards need * PCIe lanes, 4 are available."),
    ("ceph", {NODE + "chassis.part.sata_ports": 2}, {}, "*: * SATA drives for 2 onboard ports and no HBA."),
    ("ceph", {NODE + "pools.0.drives.0.count": 11}, {}, "*: 11 drives for 10 suitable bays."),
    ("ceph", {NODE + "cards.0.count": 9}, {}, "*: * cards for 4 suitable slots."),
    ("ceph", {NODE + "cards": []}, {}, "*: the networks need * × 25 Gbit/s SFP28, the cards have 0."),
    ("ceph", {NODE + "boot": None}, {}, "*: no boot drive."),
    ("ceph", {NODE + "cpus": None}, {}, "Each server needs 1 chassis, a processor and memory."),
    ("ceph", {NODE + "connections": []}, {}, "Ceph needs 2 × 10 Gbit/s per node; 3 servers have too few such ports."),
    ("ceph", {NODE + "count": 2}, {}, "2 nodes; this topology meets the requirements with 3 to *."),
    ("ceph", {NODE + "count": 5}, {}, "Cables: * × * are needed; the configuration has *."),
    ("ceph", {"clusters.0.switch_sets": []}, {}, "Ceph needs 10 Gbit/s; the switches provide 1."),
    ("ceph", {"clusters.0.switch_sets.0.switches.0.count": 1}, {}, "*: 2 × * are needed; the configuration has 1."),
    ("ceph", {"clusters.0.switch_sets.0.switches.0.part": "@sw-fc-32g-8"}, {}, "* has no suitable ports for: *."),
    ("ceph", {"clusters.0.copies": 1}, {}, "1 replica; the planned failures require 3."),
    ("ceph", {"clusters.0.copies": 4}, {}, "4 replicas; at most 3 are possible on these nodes."),
    (
        "ceph",
        {"backup.servers.pools.0.drives.0.part": "@ssd-sata-ri-0.48tb"},
        {},
        "The backup server is short of * of backup capacity.",
    ),
    ("ceph", {"backup.servers.memory": []}, {}, "The backup server is short of * of memory."),
    ("ceph", {}, workload(count=1, vcpus=65), "A VM has 65 vCPUs; the largest remaining server for it has 64 threads."),
    (
        "ceph",
        {},
        workload(count=3, memory="250 GiB"),  # a node has 424 GiB for VMs
        "Total capacity is sufficient, but a VM cannot be split: with 2 *",
    ),
    ("ceph", {}, workload(iops=100_000), "The drives are sized for * IOPS; the VMs need 1,000,000."),
    ("ceph", {}, workload(count=3, apart="db"), "3 VMs must not share a node*"),
    ("ceph", {}, {"preferences": {"rebuild_hours": 1}}, "A failed node’s replicas must be rebuilt*"),
    (
        "ceph",
        {NODE + "count": 4},
        {"preferences": {"rebuild_hours": 0.2}},
        "A rebuild within 0.2 h needs * OSDs per node.",
    ),
    (
        "ceph",
        {NODE + "count": 4},
        {"preferences": {"rebuild_hours": 0.2}},
        "A rebuild within 0.2 h needs * Gbit/s; the *",
    ),
    ("raid", {NODE + "controller": None}, {}, "*: * drives without a RAID controller."),
    ("raid", {}, {"availability": {"ha": True}}, "HA needs*"),
    ("raid", {}, {"availability": {"ha": False, "disk_failures": 3}}, "Drive failures to be tolerated per node: 3*"),
    ("pair", {"quorum_host": None}, {}, "After the planned failure, only half of the votes remain*"),
    ("pair", {}, {"availability": {"rpo_minutes": 0}}, "Data loss must not exceed*"),
    ("array", {"clusters.0.array.pools.0.drives.0.count": 30}, {}, "*: 31 drives for * suitable bays."),
    ("array", {NODE + "count": 5}, {}, "*: 5 nodes for 4 ports per controller."),
    ("tape", {"backup.tape.cartridges.0.count": 1}, {}, "Backup copies: * × * are needed; the configuration has 1."),
    (
        "fleet",
        {},
        {"sites": [{"name": n} for n in "ABC"], "workload": {"groups": [group(site=n) for n in "ABC"]}},
        "C has 10 VMs, but no servers.",
    ),
]
WARNING_CASES = [
    (
        "archive",
        {NODE + "pools.0.width": 4, NODE + "pools.0.special.0.count": 1},
        {},
        "One failed database SSD takes down 4 of a node’s 4 hard disks. Spread their databases over at least 2 SSDs.",
    ),
    (
        "ceph",
        {NODE + "memory.0.count": 11},
        {},
        "Vendors do not list 11 memory modules on 12 channels as a supported population: check the server’s manual.",
    ),
    (
        "ceph",
        {},
        workload(count=1, vcpus=33),
        "application has 33 vCPUs, but may run on a node with 32 cores: under load, it slows down the host and the "
        "other VMs.",
    ),
    (
        "array",
        {"clusters.0.array.chassis.part.iops": 499},
        {},
        "The storage is sized for 499 IOPS; with the assumed 50 per VM, 500 are needed. Measure the load.",
    ),
    ("ceph", {"backup": None}, {}, "No backup server is included: the VMs still need a backup."),
    ("ceph", {NODE + "connections.2.gbps": 10}, {}, "Ceph runs at 10 Gbit/s; 25 Gbit/s is recommended."),
    (
        "ceph",
        {},
        {"preferences": {"management_network": True}},
        "The separate network “*” is not included: the nodes have no ports for it.",
    ),
    (
        "raid",
        {},
        {"preferences": {"new_switches": True}},
        "New switches for the VM network were requested but are not included.",
    ),
    (
        "ceph",
        {"backup": None},
        {"backup": {"own_network": True}},
        "The backup network is not included: it is planned only together with a backup server.",
    ),
    (
        "ceph",
        {"clusters": []},
        {"backup": {"own_network": True}},
        "Separate networks are not included: specify the existing servers, which need ports for them.",
    ),
    (
        "raid",
        {"mirror_medium": {"part": {"id": "stick", "vendor": "generic", "name": "USB stick", "bytes": "64 GB"}}},
        {"air_gapped": True},
        "Portable drive is too small for Offline Mirror, which needs * GiB.",
    ),
]
EDITED_CASES = [*BLOCKER_CASES, *WARNING_CASES]
