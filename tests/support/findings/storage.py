"""Finding cases for storage systems, racks and third votes: a triggering project and the closest others."""

from wizard.model.values.judgement import Level

ADVICE = Level.ADVICE
WARNING = Level.WARNING
RACKS = {"availability": {"survive_rack_loss": True}}
HOSTED = {"backup": {"wanted": True, "offsite": "hosted"}}
QDEVICE_ON_STORAGE = {"existing": {"qdevice_on_storage": True}}
ONE_DRIVE = {"availability": {"ha": False, "disk_failures": 0}}
LVM_THIN = {"preferences": {"single_drive": "lvm-thin"}}
QDEVICE_ON_BACKUP = {"backup": {"wanted": True, "qdevice": True}}
SITES = [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}]
STRETCHED = {
    "sites": SITES,
    "site_links": [
        {"between": pair, "rtt_ms": 2, "gbps": 100} for pair in (["Wien", "Graz"], ["Wien", "Linz"], ["Graz", "Linz"])
    ],
    "availability": {"survive_site_loss": True},
}


def existing_storage_case(kind, usable="60 TiB", **overrides):
    return "cluster-shared", {
        "existing": {"storage": [{"kind": kind, "usable": usable, "redundant": True, **overrides}]}
    }


def new_array_case(protocol):
    return "cluster-shared", {"preferences": {"array": protocol}}


def growth_case(topology, memory=8, disk=10, growth=1, **pins):
    """Return a case of ten guests (sizes in GiB) on machines with six memory slots and ten bays."""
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


PAIR = "two-node-replicated"
NVME = {"drive": "ssd-nvme-ri-1.92tb"}
MAX_TWO_NODES = {"max_nodes_per_site": 2}
ARRAY = {"platform": None, "array": "iscsi"}
FULL = growth_case(PAIR, 24, 600, memory_per_node="384 GiB", **NVME)
FULL_AT_NODE_LIMIT = growth_case(PAIR, 24, 600, memory_per_node="384 GiB", **NVME, **MAX_TWO_NODES)
ROOMY = growth_case(PAIR, 8, standard="economy", **NVME)


def two_pool_case(flash_kind):
    """Return a case on machines with twelve bays for SATA drives and four for NVMe."""
    groups = [
        {"name": "app", "count": 10, "vcpus": 1, "memory": "4 GiB", "disk": "50 GiB"},
        {"name": "files", "vcpus": 1, "memory": "4 GiB", "disk": "15 TiB"},
    ]
    return "hci-ceph", {
        "workload": {"groups": groups, "growth_percent_per_year": 1, "years": 1},
        "preferences": {"platform": "backup-2u-12lff", "drive_kind": flash_kind, "standard": "economy"},
    }


STORAGE_PAIRS = [
    (
        ADVICE,
        "Flash: The drive bays are full: adding capacity means adding nodes. Hard disks: Each node has 6 free bays for "
        "more drives of the same type.",
        two_pool_case("nvme"),
        two_pool_case("sata-ssd"),
    ),
    (
        ADVICE,
        "* The two pools share free bays, so these numbers do not add up.",
        two_pool_case("sata-ssd"),
        two_pool_case("nvme"),
    ),
    (
        ADVICE,
        "Each node has room for 2 more memory modules, up to 192 GiB.",
        ROOMY,
        FULL,
        growth_case(PAIR, 6, growth=0),
    ),
    (ADVICE, "Each node has 8 free bays for more drives of the same type.", ROOMY, FULL),
    (
        ADVICE,
        "No PCIe lanes are left for the free bays: no NVMe drives can be added.",
        (
            PAIR,
            growth_case(PAIR, 6, platform="am5-1u", **NVME)[1]
            | {"availability": {"rpo_minutes": 60, "disk_failures": 2}},
        ),
        ROOMY,
    ),
    (
        ADVICE,
        "The memory slots are full: adding memory means replacing the modules or adding nodes.",
        FULL,
        FULL_AT_NODE_LIMIT,
        ROOMY,
    ),
    (ADVICE, "The memory slots are full: adding memory means replacing the modules.", FULL_AT_NODE_LIMIT, FULL),
    (ADVICE, "The drive bays are full: adding capacity means adding nodes.", FULL, FULL_AT_NODE_LIMIT, ROOMY),
    (ADVICE, "The drive bays are full: adding capacity means replacing the drives.", FULL_AT_NODE_LIMIT, FULL),
    (ADVICE, "The storage system has * free bays.", growth_case("cluster-shared", **ARRAY), ROOMY),
    (
        ADVICE,
        "The storage system’s bays are full: adding capacity means a second system.",
        growth_case("cluster-shared", disk=5750, standard="economy", **ARRAY),
        growth_case("cluster-shared", **ARRAY),
    ),
    (
        WARNING,
        "The storage plugin comes from the storage manufacturer, not from Proxmox: have it confirmed for each new "
        "Proxmox VE version. The design assumes Ethernet, with all nodes seeing the same disks.",
        existing_storage_case("plugin"),
        existing_storage_case("nfs"),
    ),
    (
        WARNING,
        "The existing storage does not support snapshots.",
        existing_storage_case("plugin", snapshots=False),
        existing_storage_case("plugin", live_migration=False),
    ),
    (
        WARNING,
        "It is not known whether the plugin supports live migration: ask the manufacturer.",
        existing_storage_case("plugin"),
        existing_storage_case("plugin", live_migration=True),
        existing_storage_case("nfs"),
    ),
    (
        ADVICE,
        "The plugin supports snapshots, as specified in the project.",
        existing_storage_case("plugin", snapshots=True),
        existing_storage_case("plugin"),
    ),
    (
        ADVICE,
        "A SAS enclosure without controllers is not a storage system*. A new one is included.",
        existing_storage_case("sas-enclosure"),
        existing_storage_case("sas"),
    ),
    (
        ADVICE,
        "The storage system has two controllers: if one fails, the other takes over after a brief pause. All VMs "
        "depend on this one device, so it needs a support contract. Bays used: * of *.",
        new_array_case("iscsi"),
        existing_storage_case("iscsi"),
    ),
    (
        ADVICE,
        "The nodes are cabled directly to the storage system, which has ports for 4.",
        new_array_case("sas"),
        new_array_case("nfs"),
    ),
    (
        ADVICE,
        "Mount 1 node in each of 3 racks with separate power feeds, and the two switches of a pair in different "
        "racks. A witness must not be in any of these racks. Check the cable lengths.",
        ("hci-ceph", RACKS),
        ("hci-ceph", {}),
    ),
    (
        ADVICE,
        "Ceph needs a CRUSH rule with rack as the failure domain, and monitors spread evenly across the racks. While "
        "a rack is down, its replicas are not rebuilt.",
        ("hci-ceph", RACKS),
        ("two-node-replicated", {"availability": {"survive_rack_loss": True, "rpo_minutes": 15}}),
    ),
    (
        ADVICE,
        "Run a Ceph manager alongside each monitor: one is active, the others are on standby.",
        ("hci-ceph", {}),
        existing_storage_case("ceph"),
    ),
    (
        ADVICE,
        "The witness runs on the backup server (TCP port 5403). Setup gives the cluster root access to it: remove "
        "that key afterwards. The witness must never run on a node or in a VM of this cluster.",
        ("two-node-shared", QDEVICE_ON_BACKUP),
        ("two-node-shared", {"backup": {"wanted": False, "qdevice": True}}),
    ),
    (
        ADVICE,
        "The backup server cannot be the witness here: it would be lost along with its site.",
        ("stretch-ceph", {**STRETCHED, **QDEVICE_ON_BACKUP}),
        ("stretch-ceph", STRETCHED),
    ),
    (
        ADVICE,
        "The storage system cannot be the witness here: Ceph needs a monitor at the third site.",
        ("stretch-ceph", {**STRETCHED, **QDEVICE_ON_STORAGE}),
        ("stretch-ceph", STRETCHED),
    ),
    (
        ADVICE,
        "The witness runs on the existing storage system, in a Debian VM or container with its own address (TCP port "
        "5403). Ask the manufacturer whether this is supported. While the system restarts, its vote is missing: never "
        "update it and a node at the same time.",
        ("two-node-shared", QDEVICE_ON_STORAGE),
        ("two-node-shared", {**QDEVICE_ON_STORAGE, **QDEVICE_ON_BACKUP}),
    ),
    (
        WARNING,
        "The witness does not run on the storage system as requested: the design has another host for it.",
        ("two-node-shared", {**QDEVICE_ON_STORAGE, **QDEVICE_ON_BACKUP}),
        ("two-node-shared", QDEVICE_ON_STORAGE),
    ),
    (
        ADVICE,
        "LVM-thin has snapshots and needs no memory for a cache. Unlike ZFS, it neither detects corrupted data nor "
        "compresses it, and its VMs cannot be replicated to another node.",
        ("single-disk", {**ONE_DRIVE, **LVM_THIN}),
        ("single-disk", ONE_DRIVE),
    ),
    (
        ADVICE,
        "The choice of storage on a single drive has no effect with this topology.",
        ("hci-ceph", LVM_THIN),
        ("single-disk", {**ONE_DRIVE, **LVM_THIN}),
    ),
    (
        ADVICE,
        "The backup server pushes its copy to the provider using an account without delete permission. Agree "
        "data protection terms and restore costs with the provider.",
        ("hci-ceph", HOSTED),
        ("hci-ceph", {"backup": {"wanted": True, "offsite": "one-way"}}),
    ),
    (
        Level.BLOCKER,
        "A copy at a provider needs Internet access and hosted backup storage in the catalogue. Add that, or choose a "
        "second backup server for the off-site copy.",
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
        existing_storage_case("nfs"),
    ),
]
