"""Findings on storage systems, racks and third votes: a project that each concerns, and the nearest other."""

from wizard.model.assessment import Level

ADVICE, WARNING = Level.ADVICE, Level.WARNING
RACKS = {"availability": {"survive_rack_loss": True}}
HOSTED = {"backup": {"wanted": True, "offsite": "hosted"}}
VOTING = {"backup": {"wanted": True, "qdevice": True}}
SITES = [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}]
STRETCHED = {
    "sites": SITES,
    "site_links": [
        {"between": pair, "rtt_ms": 2, "gbps": 100} for pair in (["Wien", "Graz"], ["Wien", "Linz"], ["Graz", "Linz"])
    ],
    "availability": {"survive_site_loss": True},
}


def kept(kind, usable="60 TiB", **more):
    return "cluster-shared", {"existing": {"storage": [{"kind": kind, "usable": usable, "redundant": True, **more}]}}


def bought(protocol):
    return "cluster-shared", {"preferences": {"array": protocol}}


def growing(topology, memory=8, disk=10, growth=1, **pins):
    """Ten guests of so many GiB, on machines with six slots for modules and ten bays."""
    guests = {
        "name": "app",
        "count": 10,
        "vcpus": 1,
        "memory": f"{memory} GiB",
        "disk": f"{disk} GiB",
        "storage": "flash",
    }
    return topology, {
        "workload": {"groups": [guests], "growth_percent_per_year": growth, "years": 1},
        "availability": {"rpo_minutes": 60},
        "preferences": {"platform": "sp6-1u-10n", **pins},
    }


PAIR, NVME, TWO = "two-node-replicated", {"drive": "ssd-nvme-ri-1.92tb"}, {"max_nodes_per_site": 2}
ARRAY = {"platform": None, "array": "iscsi"}
FULL, LAST = growing(PAIR, 48, 600, **NVME), growing(PAIR, 48, 600, **NVME, **TWO)
ROOMY = growing(PAIR, 6, **NVME)

STORAGE_PAIRS = [
    (
        ADVICE,
        "Each node has room for 3 more memory modules, up to 192 GiB.",
        ROOMY,
        FULL,
        growing(PAIR, 6, growth=0),
    ),
    (ADVICE, "Each node has 8 free bays for more drives of the same type.", ROOMY, FULL),
    (
        ADVICE,
        "No PCIe lanes are left for the free bays: no NVMe drives can be added.",
        (
            PAIR,
            growing(PAIR, 6, platform="am5-1u", **NVME)[1] | {"availability": {"rpo_minutes": 60, "disk_failures": 2}},
        ),
        ROOMY,
    ),
    (ADVICE, "The memory slots are full: adding memory means adding nodes.", FULL, LAST, ROOMY),
    (ADVICE, "The memory slots are full: adding memory means replacing the modules.", LAST, FULL),
    (ADVICE, "The drive bays are full: adding capacity means adding nodes.", FULL, LAST, ROOMY),
    (ADVICE, "The drive bays are full: adding capacity means replacing the drives.", LAST, FULL),
    (ADVICE, "The storage system has * free bays.", growing("cluster-shared", **ARRAY), ROOMY),
    (
        ADVICE,
        "The storage system’s bays are full: adding capacity means a second system.",
        growing("cluster-shared", disk=5750, **ARRAY),
        growing("cluster-shared", **ARRAY),
    ),
    (
        WARNING,
        "The storage plugin comes from the storage manufacturer, not from Proxmox: have it confirmed for each new "
        "Proxmox VE version. The design assumes Ethernet, with all nodes seeing the same disks.",
        kept("plugin"),
        kept("nfs"),
    ),
    (
        WARNING,
        "The existing storage does not support snapshots.",
        kept("plugin", snapshots=False),
        kept("plugin", live_migration=False),
    ),
    (
        WARNING,
        "It is not known whether the plugin supports live migration: ask the manufacturer.",
        kept("plugin"),
        kept("plugin", live_migration=True),
        kept("nfs"),
    ),
    (
        ADVICE,
        "The plugin supports snapshots, as specified in the project.",
        kept("plugin", snapshots=True),
        kept("plugin"),
    ),
    (
        ADVICE,
        "A SAS enclosure without controllers is not a storage system*. A new one is included.",
        kept("sas-enclosure"),
        kept("sas"),
    ),
    (
        ADVICE,
        "The storage system has two controllers: if one fails, the other takes over after a brief pause. All VMs "
        "depend on this one device, so it needs a support contract. Bays used: * of *.",
        bought("iscsi"),
        kept("iscsi"),
    ),
    (
        ADVICE,
        "The nodes are cabled directly to the storage system, which has ports for 4.",
        bought("sas"),
        bought("nfs"),
    ),
    (
        WARNING,
        "Mount 1 node in each of 3 racks with separate power feeds, and the two switches of a pair in different "
        "racks. A QDevice must not be in any of these racks. Check the cable lengths.",
        ("hci-ceph", RACKS),
        ("hci-ceph", {}),
    ),
    (
        WARNING,
        "Ceph needs a CRUSH rule with rack as the failure domain, and monitors spread evenly across the racks. While "
        "a rack is down, its replicas are not rebuilt.",
        ("hci-ceph", RACKS),
        ("two-node-replicated", {"availability": {"survive_rack_loss": True, "rpo_minutes": 15}}),
    ),
    (
        ADVICE,
        "Run a Ceph manager alongside each monitor: one is active, the others are on standby.",
        ("hci-ceph", {}),
        kept("ceph"),
    ),
    (
        WARNING,
        "The QDevice runs on the backup server (TCP port 5403). Setup gives the cluster root access to it: remove "
        "that key afterwards. The QDevice must never run on a node or in a VM of this cluster.",
        ("two-node-shared", VOTING),
        ("two-node-shared", {"backup": {"wanted": False, "qdevice": True}}),
    ),
    (
        ADVICE,
        "The backup server cannot provide the third vote here: it would be lost along with its site.",
        ("stretch-ceph", {**STRETCHED, **VOTING}),
        ("stretch-ceph", STRETCHED),
    ),
    (
        ADVICE,
        "The backup server pushes its copy to the provider using an account without delete permission. Encrypt the "
        "backups on the nodes, and agree data protection terms and restore costs with the provider.",
        ("hci-ceph", HOSTED),
        ("hci-ceph", {"backup": {"wanted": True, "offsite": "one-way"}}),
    ),
    (
        WARNING,
        "A copy at a provider requires Internet access and a catalogue price: a second server is planned instead.",
        ("hci-ceph", {**HOSTED, "air_gapped": True}),
        ("hci-ceph", HOSTED),
    ),
    (
        ADVICE,
        "A node draws up to * W: order it with two power supplies of at least * W each.",
        ("hci-ceph", {"preferences": {"platform": "sr645-v3"}}),
    ),
    (
        ADVICE,
        "The SATA drives connect to the onboard controller, without a card: order its cables and set it to AHCI.",
        ("hci-ceph", {"preferences": {"drive": "ssd-sata-mu-1.92tb", "platform": "sr635-v3"}}),
        kept("nfs"),
    ),
]
