"""Backup finding cases: level, message, a project that triggers it and the closest ones that do not.

One backup of 17 TiB is kept, compressed 1.7 : 1 to 10 TiB. At a daily change of 12.5 %, the eight days of chunks
awaiting garbage collection take the same space again. The link carries 12.5 % of 10 TiB a day, 1.25 TiB: in 8 hours at
80 % utilisation, that needs 478 Mbit/s (477.2).
"""

from __future__ import annotations

from tests.support.engine.projects import group
from wizard.model.values.judgement import Level

ADVICE = Level.ADVICE
WARNING = Level.WARNING
WIEN = {"name": "Wien"}
GRAZ = {"name": "Graz"}
LINZ = {"name": "Linz"}
ANY_RESTORE_TIME = {"standard.restore_hours.standard": 10_000}
"""Rules under which capacity alone decides the backup servers."""
NO_ROOM_FOR_FREQUENT_BACKUPS = "Backups every 60 min would meet the site RPO, but need more backup capacity."
"""Only given servers cause this finding; see ``test_recovery_targets``."""
WITHOUT_VMS = {"workload": {"groups": []}, "preferences": {"nodes_per_site": 3}}
ONE_SERVER = {**ANY_RESTORE_TIME, "backup.servers_of_a_place": 1}


def backup_project(*sites, **backup):
    """Return a 17 TiB project with the given backup settings and all guests at the first site."""
    settings = {"keep": {"daily": 1}, "daily_change_percent": 12.5, **backup}
    return {"workload": {"groups": [group(count=17, disk="1 TiB")], "years": 0}, "backup": settings, "sites": sites}


def static_data_project(tebibytes, **backup):
    """Return a project with 17 guests of `tebibytes` TiB each, whose data never changes."""
    settings = {"keep": {"daily": 1}, "daily_change_percent": 0, **backup}
    storage = [{"kind": "fc", "usable": "100 PiB", "redundant": True}]
    return {
        "workload": {"groups": [group(count=17, disk=f"{tebibytes} TiB")], "years": 0},
        "backup": settings,
        "existing": {"quorum_host": True, "storage": storage},
        "rules": ANY_RESTORE_TIME,
    }


def slow_network_project(change_percent):
    """Return a 10 TiB project with the given daily change and 1 Gbit/s switches."""
    settings = {"keep": {"daily": 1}, "daily_change_percent": change_percent}
    return {
        "workload": {"groups": [group(disk="1 TiB")], "years": 0},
        "backup": settings,
        "existing": {"quorum_host": True, "switch_gbps": 1},
        "preferences": {"vm_gbps": 1},
    }


def multi_site_project(*sites, **backup):
    """Return a 17 TiB project with 7 TiB at the first site and the rest split across the others."""
    per_site = 10 // (len(sites) - 1)
    groups = [
        group(count=7, disk="1 TiB"),
        *(group(count=per_site, disk="1 TiB", site=site["name"]) for site in sites[1:]),
    ]
    return {**backup_project(*sites, **backup), "workload": {"groups": groups, "years": 0}}


def site_rpo_case(minutes, **backup):
    return "hci-ceph", backup_project(offsite="one-way", **backup) | {"availability": {"site_rpo_minutes": minutes}}


SLOW_NETWORK = {"backup": {}, "existing": {"quorum_host": True, "switch_gbps": 1}, "preferences": {"vm_gbps": 1}}
BASELINE = ("hci-ceph", backup_project())
TAPE = ("hci-ceph", backup_project(tape=True))
OFFSITE_PULL = ("hci-ceph", backup_project(offsite="one-way"))
OFFSITE_PUSH = ("hci-ceph", backup_project(offsite="one-way", sync="push"))
OBJECT_STORE = ("hci-ceph", backup_project(s3=True))
REMOVABLE = ("hci-ceph", backup_project(removable=True))
VEEAM, OTHER_PRODUCT = (("hci-ceph", backup_project(product=name)) for name in ("VEEAM 13", "Acme Safe"))
CONTAINERS = {"groups": [{"count": 5, "vcpus": 1, "memory": "1 GiB", "disk": "10 GiB", "kind": "container"}]}


def slow_network_with_card(vms):
    """Return a project whose backup server has no onboard ports."""
    preferences = {**SLOW_NETWORK.get("preferences", {}), "backup_platform": "backup-2u-12lff"}
    workload = {"groups": [group(count=vms, vcpus=1, memory="1 GiB")], "years": 0}
    return {**SLOW_NETWORK, "preferences": preferences, "workload": workload}


BACKUP_PAIRS = [
    # --- hourly backups
    (
        ADVICE,
        "Hourly backups are kept. Their copies use the off-site link for up to 24 hours a day, also in working hours.",
        ("hci-ceph", backup_project(offsite="one-way", keep={"hourly": 1})),
        ("hci-ceph", backup_project(keep={"hourly": 1})),
    ),
    (
        ADVICE,
        "Backups run every 60 min. The planned capacity requires a daily garbage collection on every backup server, "
        "including existing ones and those of a provider.",
        ("hci-ceph", backup_project(offsite="hosted", keep={"hourly": 1})),
        ("hci-ceph", backup_project(offsite="hosted")),
    ),
    # --- a backup product that the customer keeps
    (
        ADVICE,
        "Acme Safe needs licences, a version that supports this Proxmox VE release, and a repository outside the "
        "cluster with room for a new full backup of up to *. Backups use the VM network.",
        OTHER_PRODUCT,
        BASELINE,
    ),
    (
        WARNING,
        "The requested backup copies are not included: Acme Safe must make them.",
        ("hci-ceph", backup_project(product="Acme Safe", tape=True)),
        OTHER_PRODUCT,
    ),
    (
        ADVICE,
        "Veeam needs a worker VM, ideally on every node: 6 vCPUs, 6 GB of memory and 100 GB on file-level storage "
        "with snapshots; Ceph RBD or LVM alone is not enough. Workers are not part of the sizing.",
        VEEAM,
        OTHER_PRODUCT,
    ),
    (
        ADVICE,
        "Veeam connects to each node over IPv4 without NAT, with a password and no second factor. It skips templates, "
        "passed-through disks and directly attached iSCSI disks, and does not restore HA settings.",
        VEEAM,
        OTHER_PRODUCT,
    ),
    (
        WARNING,
        "Veeam does not back up containers: plan another backup for 5 containers.",
        ("hci-ceph", {**VEEAM[1], "workload": CONTAINERS}),
        ("hci-ceph", {**OTHER_PRODUCT[1], "workload": CONTAINERS}),
        VEEAM,
    ),
    # --- the 3-2-1 rule: a copy over a link that is too slow falls further behind every day and does not count
    *(
        (
            ADVICE,
            "Not counting replicas, the data exists in 2 copies; common practice is 3. A second backup server off"
            " site, tape or removable disks would add one.",
            trigger,
            TAPE,
            REMOVABLE,
            OBJECT_STORE,
            OFFSITE_PULL,
            ("hci-ceph", backup_project(offsite="one-way", offsite_mbps=478)),
        )
        for trigger in (BASELINE, ("hci-ceph", backup_project(offsite="one-way", offsite_mbps=477)))
    ),
    *(
        (
            ADVICE,
            "All backups are on disk. We recommend a second medium, such as tape.",
            trigger,
            TAPE,
            REMOVABLE,
            OBJECT_STORE,
        )
        for trigger in (BASELINE, OFFSITE_PULL)
    ),
    (
        ADVICE,
        "Common practice is to keep 1 off-site copy. A fire at the backup location would destroy both the "
        "backups and the data there.",
        BASELINE,
        TAPE,
        OFFSITE_PULL,
        OBJECT_STORE,
    ),
    *(
        (
            ADVICE,
            f"Take the {'tapes' if trigger is TAPE else 'removable disks'} off site, "
            "and decide who is responsible for that.",
            trigger,
            BASELINE,
            ("hci-ceph", backup_project(tape=True, offsite="one-way")),
        )
        for trigger in (TAPE, REMOVABLE)
    ),
    *(
        (
            ADVICE,
            "Keep 1 copy out of an attacker’s reach: eject tapes, unmount disks, or have a server with separate "
            "credentials pull the copies.",
            trigger,
            TAPE,
            REMOVABLE,
            OFFSITE_PULL,
        )
        for trigger in (BASELINE, OFFSITE_PUSH, OBJECT_STORE)
    ),
    (
        ADVICE,
        "The backup lacks an off-site copy, an offline copy and a second media type.",
        BASELINE,
        TAPE,
        OFFSITE_PUSH,
    ),
    (ADVICE, "The backup lacks an offline copy and a second media type.", OFFSITE_PUSH, OFFSITE_PULL),
    # 31 daily backups have 30 days between the first and the last
    (
        WARNING,
        "The oldest backup is 29 days old: malware that goes unnoticed for 30 days would be in every backup.",
        ("hci-ceph", backup_project(keep={"daily": 30})),
        ("hci-ceph", backup_project(keep={"daily": 31})),
    ),
    # --- servers
    (
        ADVICE,
        "One server is too small or too slow for 1,000 TiB of backups, so a site’s VMs are split across * servers, "
        "about * each. Assign each VM to one server in its backup job; deduplication does not span servers.",
        ("cluster-shared", static_data_project(100)),
        ("cluster-shared", static_data_project(1)),
    ),
    # 88 % of 1 Gbit/s is 110 MB/s: 10 TiB take 27.8 hours, and 86.4 % of that takes 23.99 hours
    (
        WARNING,
        "A daily backup takes 28 hours: it does not finish before the next one starts.",
        ("hci-ceph", slow_network_project(100)),
        ("hci-ceph", slow_network_project(86.4)),
    ),
    (
        WARNING,
        "A daily backup takes 25 hours: it does not finish before the next one starts.",
        ("hci-ceph", slow_network_project(86.5)),
        ("hci-ceph", slow_network_project(86.4)),
    ),
    (
        ADVICE,
        "5 nodes can back up at the same time, but the server is sized for 4 streams: stagger the jobs.",
        ("hci-ceph", {**backup_project(), "preferences": {"nodes_per_site": 5}}),
        ("hci-ceph", {**backup_project(), "preferences": {"nodes_per_site": 4}}),
        ("hci-ceph", {**backup_project(streams=5), "preferences": {"nodes_per_site": 5}}),
    ),
    (
        ADVICE,
        "Verify new backups daily and all backups every 30 days (takes *); test restores to a new VM.",
        BASELINE,
        ("hci-ceph", {"backup": {"wanted": False}}),
    ),
    # --- off-site copy
    (
        ADVICE,
        "The off-site copy needs a link of 478 Mbit/s for 8 hours a day. The first copy is 10 TiB.",
        OFFSITE_PULL,
        ("hci-ceph", backup_project(offsite="one-way", offsite_mbps=478)),
        BASELINE,
    ),
    (
        WARNING,
        "The daily copy needs 478 Mbit/s for 8 hours a day; the link provides only 477 Mbit/s. "
        "The copy does not count as protection until the link is faster or the sync window is longer.",
        ("hci-ceph", backup_project(offsite="one-way", offsite_mbps=477)),
        ("hci-ceph", backup_project(offsite="one-way", offsite_mbps=478)),
    ),
    # Graz and Linz have 5 of 17 TiB each: 477.2 × 10 / 17 = 280.7
    (
        ADVICE,
        "Where the links from all sites converge, 281 Mbit/s is required for 8 hours a day.",
        ("fleet", multi_site_project(WIEN, GRAZ, LINZ, offsite="many-to-one")),
        ("fleet", multi_site_project(WIEN, GRAZ, offsite="many-to-one")),
    ),
    # 80 % of 181 Mbit/s are 18.1 MB/s: 10 TiB take 168.7 hours, and 167.8 with 182 Mbit/s; a week has 168
    (
        ADVICE,
        "The initial copy takes 8 days over the link, running around the clock: use a removable datastore or tape "
        "instead.",
        ("hci-ceph", backup_project(offsite="one-way", offsite_mbps=181)),
        ("hci-ceph", backup_project(offsite="one-way", offsite_mbps=182)),
    ),
    (
        ADVICE,
        "One namespace for each of 2 sites; each sync job transfers only its own site’s namespace, so copies are not "
        "sent back.",
        ("hci-ceph", backup_project(WIEN, GRAZ, offsite="two-way")),
        ("hci-ceph", backup_project(WIEN, GRAZ, offsite="one-way")),
        OFFSITE_PULL,
    ),
    (
        ADVICE,
        "One namespace for each of 2 sites: VMs with the same VMID are kept separate, and deduplication still covers "
        "all of them.",
        ("hci-ceph", backup_project(WIEN, GRAZ, offsite="one-way")),
        ("hci-ceph", backup_project(WIEN, GRAZ, offsite="two-way")),
        OFFSITE_PULL,
    ),
    (
        ADVICE,
        "Even at 10 Gbit/s, a full restore takes *: decide which VMs to restore first.",
        ("cluster-shared", static_data_project(10, own_network=True)),
        ("cluster-shared", static_data_project(0.5, own_network=True)),
    ),
    (
        ADVICE,
        "Graz: Backups go over the link to headquarters, so there is no backup network.",
        ("fleet", multi_site_project(WIEN, GRAZ, own_network=True)),
        ("fleet", multi_site_project(WIEN, GRAZ)),
    ),
    (
        ADVICE,
        "Daily backup uses up to 0.88 of 1 Gbit/s (VM network). This leaves 0.12 Gbit/s for: VMs, Management, Second "
        "Corosync link. If that traffic is affected, limit the transfer to 50*% of the port; it will then take "
        "longer. While the first Corosync link is down, this load can cause nodes to reboot.",
        ("hci-ceph-mesh", SLOW_NETWORK),
        ("hci-ceph-mesh", {**SLOW_NETWORK, "backup": {"own_network": True}}),
    ),
    # 200 guests of 100 GiB at 88 % of 1 Gbit/s take 54.2 h, 20 of them 5.4 h
    (
        WARNING,
        "At 1 Gbit/s on the existing network, a full restore takes more than a day. The backup server has 10 "
        "Gbit/s ports: switches of that speed would shorten the restore. A separate backup network includes them.",
        ("hci-ceph", slow_network_with_card(200)),
        ("hci-ceph", slow_network_with_card(20)),
    ),
    (
        ADVICE,
        "Each site backs up with its own API token, which has the DatastoreBackup role on the site’s namespace and no "
        "prune permission.",
        ("fleet", multi_site_project(WIEN, GRAZ, offsite="many-to-one")),
        ("fleet", multi_site_project(WIEN, GRAZ, offsite="one-way")),
        OBJECT_STORE,
    ),
    (
        ADVICE,
        "Pull: the target’s account on the source has only the DatastoreReader role; the job’s user has Remote.Read "
        "and Datastore.Backup, plus Datastore.Modify unless it is itself the job’s owner. Prune on the target and "
        "leave remove-vanished off.",
        OFFSITE_PULL,
        OFFSITE_PUSH,
        BASELINE,
        OBJECT_STORE,
    ),
    (
        ADVICE,
        "Push: the source’s account on the target, one per job, has only the DatastoreBackup role; the job’s user has "
        "RemoteDatastore.Backup there, and Datastore.Read and Datastore.Audit on the source. Prune on the target. A "
        "pull by a server that the source cannot log in to is safer.",
        OFFSITE_PUSH,
        OFFSITE_PULL,
        BASELINE,
        ("hci-ceph", backup_project(s3=True, sync="push")),
    ),
    # --- tape: 20 TiB is 22 TB, and a cartridge holds 95 % of 18 TB: two cartridges for each of five sets
    (ADVICE, "Each tape drive needs an external SAS cable to the adapter. It is not included.", TAPE, BASELINE),
    (
        ADVICE,
        "A restore from tape needs every cartridge in the set and goes through a datastore first.",
        TAPE,
        BASELINE,
    ),
    (
        ADVICE,
        "Each new cartridge is optimised for up to 120 minutes before first use; new cartridges: 10.",
        TAPE,
        BASELINE,
    ),
    # A job writes 300 MB/s, or 82.51 TiB in 84 hours
    (
        WARNING,
        "A tape set takes 85 hours to write, more than the planned 84.",
        ("cluster-shared", static_data_project(8.3, tape=True)),
        ("cluster-shared", static_data_project(8.25, tape=True)),
    ),
    (
        WARNING,
        "A tape set takes 169 hours to write, more than the planned 84. Each job writes to one drive. To use all 2, "
        "split the VMs with group filters into one job and one media pool per drive.",
        ("cluster-shared", static_data_project(16.6, tape=True)),
        ("cluster-shared", static_data_project(8.3, tape=True)),
    ),
    # --- removable disks
    (
        ADVICE,
        "Removable datastores use ext4 or xfs. Mounting one starts the sync job, and it is unmounted when the job "
        "ends. 2 sets are in rotation, with one always off site; disks per set: *, each a separate datastore.",
        REMOVABLE,
        BASELINE,
    ),
    (
        Level.BLOCKER,
        "Removable disks were requested but are not included. They need hard disks from the catalogue, and a backup "
        "server with free bays for a set.",
        ("cluster-shared", static_data_project(40, removable=True) | {"rules": ONE_SERVER}),
        ("cluster-shared", static_data_project(40, removable=True)),
        ("cluster-shared", static_data_project(1, removable=True)),
        ("cluster-shared", static_data_project(40)),
    ),
    # --- without VMs
    (
        ADVICE,
        "The bandwidth for the off-site copy depends on the VMs, which are not specified.",
        ("hci-ceph", backup_project(offsite="one-way", min_capacity="40 TB") | WITHOUT_VMS),
        ("hci-ceph", backup_project(offsite="one-way", min_capacity="40 TB")),
    ),
    (
        WARNING,
        "Without VMs, the backup cannot be sized. Enter its usable capacity under Availability.",
        ("hci-ceph", backup_project(wanted=True) | WITHOUT_VMS),
        ("hci-ceph", backup_project(wanted=True, min_capacity="40 TB") | WITHOUT_VMS),
    ),
    # --- site RPO: the daily changes take up to 3 hours to back up
    (
        ADVICE,
        "To meet the site RPO, backups run every 12 h. Their copies use the off-site link for up to 16 hours a day, "
        "also in working hours.",
        site_rpo_case(1440),
        site_rpo_case(2100),
    ),
    (
        ADVICE,
        "Backups every 6 h would meet the site RPO, but need a link of 637 Mbit/s.",
        site_rpo_case(900, offsite_mbps=636),
        site_rpo_case(900, offsite_mbps=637),
    ),
    (
        ADVICE,
        "Even the most frequent backups lose up to 3 h of data with a site. Allow that, or add a standby site.",
        site_rpo_case(179),
        site_rpo_case(180),
    ),
    (
        WARNING,
        "To meet the site RPO, backups run every 12 h. Their copies use the off-site link for up to 16 hours a day, "
        "also in working hours. This exceeds the specified 8 hours a day.",
        site_rpo_case(1440, offsite_window_hours=8),
        site_rpo_case(1440),
    ),
    # --- object store
    (
        WARNING,
        "The backup to the provider needs 478 Mbit/s; your line has 477.",
        ("hci-ceph", backup_project(offsite="one-way", s3=True, offsite_mbps=477)),
        ("hci-ceph", backup_project(offsite="one-way", s3=True, offsite_mbps=478)),
    ),
    (
        WARNING,
        "Object store: 20 TiB at the provider, who charges for storage, requests and retrieval; none of this "
        "is in the bill of materials.",
        OBJECT_STORE,
        BASELINE,
    ),
    (
        ADVICE,
        "Object lock must stay off because garbage collection deletes data: the object store is not an immutable copy.",
        OBJECT_STORE,
        BASELINE,
    ),
    (
        ADVICE,
        "Only one backup server may use the bucket. Create the bucket first, and connect to it over HTTPS.",
        OBJECT_STORE,
        BASELINE,
        ("hci-ceph", {**backup_project(s3=True), "air_gapped": True}),
    ),
    (
        Level.BLOCKER,
        "The machines have no Internet access, so they cannot reach a provider’s object store.",
        ("hci-ceph", {**backup_project(s3=True), "air_gapped": True}),
        OBJECT_STORE,
        ("hci-ceph", {**backup_project(), "air_gapped": True}),
    ),
    # --- keys: the disks are half used, 5 TiB; at 2 : 1 deduplication one datastore stores half of that, while four
    # keys store all of it
    (
        ADVICE,
        "Keep the encryption key on paper and outside the systems being backed up: without it, nothing can be "
        "restored.",
        ("hci-ceph", backup_project(encrypted=True)),
        BASELINE,
    ),
    (
        ADVICE,
        "The backup server cannot fully verify encrypted backups, so test restores regularly.",
        ("hci-ceph", backup_project(encrypted=True)),
        BASELINE,
    ),
    (
        ADVICE,
        "4 separate keys or datastores share no chunks: together they use 2.5 TiB more than a single one, at the "
        "planned cross-VM deduplication ratio of 2.",
        ("hci-ceph", {**backup_project(domains=4), "rules": {"backup.dedup": 2, "backup.used_share": 0.5}}),
        ("hci-ceph", {**backup_project(domains=1), "rules": {"backup.dedup": 2, "backup.used_share": 0.5}}),
    ),
]
