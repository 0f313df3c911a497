"""What is said of backups: the sentence, the project that it concerns, and the nearest ones that it does not.

One backup is kept of 17 TiB, compressed 1.7 : 1: that is 10 TiB. With 12.5 % a day the chunks of eight days, which wait
for the garbage collection, are as much again. Over the line go 12.5 % of 10 TiB a day, 1.25 TiB: in 8 hours, with 80 %
of the line, that takes 478 Mbit/s (477.2).
"""

from __future__ import annotations

from tests.engine.conftest import group
from wizard.model.assessment import Level

ADVICE, WARNING = Level.ADVICE, Level.WARNING
WIEN, GRAZ, LINZ = {"name": "Wien"}, {"name": "Graz"}, {"name": "Linz"}


def kept(*sites, **backup):
    """Return a project of 17 TiB with such a backup, its guests at the first site."""
    asked = {"keep": {"daily": 1}, "daily_change_percent": 12.5, **backup}
    return {"workload": {"groups": [group(count=17, disk="1 TiB")], "years": 0}, "backup": asked, "sites": sites}


def much(tebibytes, **backup):
    """Return a project of so much data that never changes."""
    asked = {"keep": {"daily": 1}, "daily_change_percent": 0, **backup}
    storage = [{"kind": "fc", "usable": "100 PiB", "redundant": True}]
    return {
        "workload": {"groups": [group(count=17, disk=f"{tebibytes} TiB")], "years": 0},
        "backup": asked,
        "existing": {"quorum_host": True, "storage": storage},
    }


def slow(change):
    """Return a project of 10 TiB, of which so much [%] changes a day, behind switches of 1 Gbit/s."""
    asked = {"keep": {"daily": 1}, "daily_change_percent": change}
    return {
        "workload": {"groups": [group(disk="1 TiB")], "years": 0},
        "backup": asked,
        "existing": {"quorum_host": True, "switch_gbps": 1},
    }


def spread(*sites, **backup):
    """Return a project of 17 TiB, 7 of them at the first site and the others at the further ones."""
    each = 10 // (len(sites) - 1)
    groups = [group(count=7, disk="1 TiB"), *(group(count=each, disk="1 TiB", site=one["name"]) for one in sites[1:])]
    return {**kept(*sites, **backup), "workload": {"groups": groups, "years": 0}}


SLOW = {"backup": {}, "existing": {"quorum_host": True, "switch_gbps": 1}}
PLAIN = ("hci-ceph", kept())
TAPE = ("hci-ceph", kept(tape=True))
AWAY = ("hci-ceph", kept(offsite="one-way"))
PUSHED = ("hci-ceph", kept(offsite="one-way", sync="push"))
BUCKET = ("hci-ceph", kept(s3=True))
DISKS = ("hci-ceph", kept(removable=True))

BACKUP_PAIRS = [
    # --- the 3-2-1 rule: a copy whose line is too slow falls further behind every day, and is none
    *(
        (
            WARNING,
            "Copies of the data: 2 of 3 (3-2-1 rule). A second server off site, tape or removable disks would add one.",
            concerned,
            TAPE,
            DISKS,
            BUCKET,
            AWAY,
            ("hci-ceph", kept(offsite="one-way", offsite_mbps=478)),
        )
        for concerned in (PLAIN, ("hci-ceph", kept(offsite="one-way", offsite_mbps=477)))
    ),
    *(
        (
            WARNING,
            "Media types: 1 of 2 (3-2-1 rule). Tape, removable disks or an object store would add one.",
            concerned,
            TAPE,
            DISKS,
            BUCKET,
        )
        for concerned in (PLAIN, AWAY)
    ),
    (
        WARNING,
        "Off-site copies: 0 of 1 (3-2-1 rule). A fire at the backup location would destroy both the backups and the "
        "data there.",
        PLAIN,
        TAPE,
        AWAY,
        BUCKET,
    ),
    *(
        (
            WARNING,
            "Off-site copies: 0 of 1 (3-2-1 rule). Take the ejected media off site, and decide who is responsible.",
            concerned,
            PLAIN,
            ("hci-ceph", kept(tape=True, offsite="one-way")),
        )
        for concerned in (TAPE, DISKS)
    ),
    *(
        (
            WARNING,
            "Copies out of an attacker’s reach: 0 of 1. Eject tapes, unmount disks, or have a server with separate "
            "credentials pull the copies.",
            concerned,
            TAPE,
            DISKS,
            AWAY,
        )
        for concerned in (PLAIN, PUSHED, BUCKET)
    ),
    # 31 daily backups have 30 days between the first and the last
    (
        WARNING,
        "The oldest backup is 29 days old: malware that goes unnoticed for 30 days would be in every backup.",
        ("hci-ceph", kept(keep={"daily": 30})),
        ("hci-ceph", kept(keep={"daily": 31})),
    ),
    # --- servers
    (
        ADVICE,
        "No server in the catalogue can store 1,000 TiB of backups, so a site’s VMs are split across * servers, about "
        "* each. Assign each VM to one server in its backup job; deduplication does not span servers.",
        ("cluster-shared", much(100)),
        ("cluster-shared", much(1)),
    ),
    # 88 % of 1 Gbit/s carry 110 MB/s: 10 TiB take 27.8 hours, 86.4 % of them 23.99
    (
        WARNING,
        "A daily backup takes 28 hours: it does not finish before the next one starts.",
        ("hci-ceph", slow(100)),
        ("hci-ceph", slow(86.4)),
    ),
    (
        WARNING,
        "A daily backup takes 25 hours: it does not finish before the next one starts.",
        ("hci-ceph", slow(86.5)),
        ("hci-ceph", slow(86.4)),
    ),
    (
        ADVICE,
        "5 nodes can back up at the same time, but the server is sized for 4 streams: stagger the jobs.",
        ("hci-ceph", {**kept(), "preferences": {"nodes_per_site": 5}}),
        ("hci-ceph", {**kept(), "preferences": {"nodes_per_site": 4}}),
        ("hci-ceph", {**kept(streams=5), "preferences": {"nodes_per_site": 5}}),
    ),
    (
        ADVICE,
        "Verify new backups daily and all backups every 30 days (takes *); test restores to a new VM.",
        PLAIN,
        ("hci-ceph", {"backup": {"wanted": False}}),
    ),
    # --- another place
    (
        WARNING,
        "The bandwidth of the off-site link is unknown. The copy needs 478 Mbit/s for 8 hours a day; the initial copy "
        "is 10 TiB.",
        AWAY,
        ("hci-ceph", kept(offsite="one-way", offsite_mbps=478)),
        PLAIN,
    ),
    (
        WARNING,
        "The daily copy needs 478 Mbit/s for 8 hours a day; the link provides only 477 Mbit/s.",
        ("hci-ceph", kept(offsite="one-way", offsite_mbps=477)),
        ("hci-ceph", kept(offsite="one-way", offsite_mbps=478)),
    ),
    # Graz and Linz have 5 of 17 TiB each: 477.2 × 10 / 17 = 280.7
    (
        ADVICE,
        "Where the links from all sites converge, 281 Mbit/s is required for 8 hours a day.",
        ("fleet", spread(WIEN, GRAZ, LINZ, offsite="many-to-one")),
        ("fleet", spread(WIEN, GRAZ, offsite="many-to-one")),
    ),
    # 80 % of 181 Mbit/s are 18.1 MB/s: 10 TiB take 168.7 hours, and 167.8 with 182 Mbit/s; a week has 168
    (
        ADVICE,
        "The initial copy takes 8 days over the link, running around the clock: use a removable datastore or tape "
        "instead.",
        ("hci-ceph", kept(offsite="one-way", offsite_mbps=181)),
        ("hci-ceph", kept(offsite="one-way", offsite_mbps=182)),
    ),
    (
        ADVICE,
        "One namespace for each of 2 sites; each sync job transfers only its own site’s namespace, so copies are not "
        "sent back.",
        ("hci-ceph", kept(WIEN, GRAZ, offsite="two-way")),
        ("hci-ceph", kept(WIEN, GRAZ, offsite="one-way")),
        AWAY,
    ),
    (
        ADVICE,
        "One namespace for each of 2 sites: VMs with the same VMID are kept separate, and deduplication still covers "
        "all of them.",
        ("hci-ceph", kept(WIEN, GRAZ, offsite="one-way")),
        ("hci-ceph", kept(WIEN, GRAZ, offsite="two-way")),
        AWAY,
    ),
    (
        ADVICE,
        "Even at 10 Gbit/s, restoring all VMs takes *: decide which to restore first.",
        ("cluster-shared", much(10, own_network=True)),
        ("cluster-shared", much(0.5, own_network=True)),
    ),
    (
        ADVICE,
        "Graz: Backups go over the link to headquarters, so there is no backup network.",
        ("fleet", spread(WIEN, GRAZ, own_network=True)),
        ("fleet", spread(WIEN, GRAZ)),
    ),
    (
        ADVICE,
        "Daily backup uses up to 0.88 of 1 Gbit/s (Production). This leaves 0.12 Gbit/s for: VMs, Management, Second "
        "Corosync link. If that traffic is affected, limit the transfer to 50*% of the port; it will then take "
        "longer. While the first Corosync link is down, this load can cause nodes to reboot.",
        ("hci-ceph-mesh", SLOW),
        ("hci-ceph-mesh", {**SLOW, "backup": {"own_network": True}}),
    ),
    # 200 guests of 100 GiB at 88 % of 1 Gbit/s take 54.2 h, 20 of them 5.4 h
    (
        WARNING,
        "At 1 Gbit/s on the existing network, restoring all VMs takes more than a day. The backup server has 10 "
        "Gbit/s ports: switches of that speed would shorten the restore. A separate backup network includes them.",
        ("hci-ceph", {**SLOW, "workload": {"groups": [group(count=200, vcpus=1, memory="1 GiB")], "years": 0}}),
        ("hci-ceph", {**SLOW, "workload": {"groups": [group(count=20, vcpus=1, memory="1 GiB")], "years": 0}}),
    ),
    (
        ADVICE,
        "Each site backs up with its own API token, which has the DatastoreBackup role on the site’s namespace and no "
        "prune permission.",
        ("fleet", spread(WIEN, GRAZ, offsite="many-to-one")),
        ("fleet", spread(WIEN, GRAZ, offsite="one-way")),
        BUCKET,
    ),
    (
        ADVICE,
        "Pull: the target’s account on the source has only the DatastoreReader role; the job’s user has Remote.Read "
        "and Datastore.Backup, plus Datastore.Modify unless it is itself the job’s owner. Prune on the target and "
        "leave remove-vanished off.",
        AWAY,
        PUSHED,
        PLAIN,
        BUCKET,
    ),
    (
        WARNING,
        "Push: the source’s account on the target, one per job, has only the DatastoreBackup role; the job’s user has "
        "RemoteDatastore.Backup there, and Datastore.Read and Datastore.Audit on the source. Prune on the target. A "
        "pull by a server that the source cannot log in to is safer.",
        PUSHED,
        AWAY,
        PLAIN,
        ("hci-ceph", kept(s3=True, sync="push")),
    ),
    # --- tape: 20 TiB are 22 TB, and 95 % of 18 TB go onto a cartridge: two for each of five sets
    (ADVICE, "A restore from tape needs every cartridge in the set and goes through a datastore first.", TAPE, PLAIN),
    (
        ADVICE,
        "Each new cartridge is optimised for up to 120 minutes before first use; new cartridges: 10.",
        TAPE,
        PLAIN,
    ),
    # A job writes 300 MB/s, in 84 hours 82.51 TiB
    (
        WARNING,
        "A tape set takes 85 hours to write, more than the planned 84.",
        ("cluster-shared", much(8.3, tape=True)),
        ("cluster-shared", much(8.25, tape=True)),
    ),
    (
        WARNING,
        "A tape set takes 169 hours to write, more than the planned 84. Each job writes to one drive. To use all 2, "
        "split the VMs with group filters into one job and one media pool per drive.",
        ("cluster-shared", much(16.6, tape=True)),
        ("cluster-shared", much(8.3, tape=True)),
    ),
    # --- disks that are taken out
    (
        ADVICE,
        "Removable datastores use ext4 or xfs. Mounting one starts the sync job, and it is unmounted when the job "
        "ends. 2 sets are in rotation, with one always off site; disks per set: *, each a separate datastore.",
        DISKS,
        PLAIN,
    ),
    (
        WARNING,
        "Removable disks were requested, but no server in this catalogue has bays for a set, so none are included.",
        ("cluster-shared", much(40, removable=True)),
        ("cluster-shared", much(1, removable=True)),
        ("cluster-shared", much(40)),
    ),
    # --- object store
    (
        WARNING,
        "Object store: 20 TiB at the provider, who charges for storage, requests and retrieval; none of this "
        "is in the bill of materials.",
        BUCKET,
        PLAIN,
    ),
    (
        WARNING,
        "Object lock must stay off because garbage collection deletes data: the object store is not an immutable copy.",
        BUCKET,
        PLAIN,
    ),
    (
        ADVICE,
        "Only one backup server may use the bucket. Create the bucket first, and connect to it over HTTPS.",
        BUCKET,
        PLAIN,
        ("hci-ceph", {**kept(s3=True), "air_gapped": True}),
    ),
    (
        WARNING,
        "The machines have no Internet access, so they cannot reach a provider’s object store.",
        ("hci-ceph", {**kept(s3=True), "air_gapped": True}),
        BUCKET,
        ("hci-ceph", {**kept(), "air_gapped": True}),
    ),
    # --- keys: half of the disks is written, 5 TiB; at a deduplication of 2 : 1 one datastore keeps half of them, four
    # keys all
    (
        WARNING,
        "Keep the encryption key on paper and outside the systems being backed up: without it, nothing can be "
        "restored.",
        ("hci-ceph", kept(encrypted=True)),
        PLAIN,
    ),
    (
        WARNING,
        "For encrypted backups the server checks only the CRC-32, not the SHA-256: test restores.",
        ("hci-ceph", kept(encrypted=True)),
        PLAIN,
    ),
    (
        ADVICE,
        "4 separate keys or datastores share no chunks: together they use 2.5 TiB more than a single one, at the "
        "planned cross-VM deduplication ratio of 2.",
        ("hci-ceph", {**kept(domains=4), "rules": {"backup.dedup": 2, "backup.used_share": 0.5}}),
        ("hci-ceph", {**kept(domains=1), "rules": {"backup.dedup": 2, "backup.used_share": 0.5}}),
    ),
]
