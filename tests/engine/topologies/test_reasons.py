"""Each reason against a topology is given at the first value that is too much, and not at the last one that will do.

In a sentence ``*`` stands for what the catalogue decides. Figures are worked out in the comments.
"""

from __future__ import annotations

from fnmatch import fnmatchcase

import pytest

from tests.engine.conftest import group
from tests.engine.designs import judged
from tests.sentences import unsaid, whole_sentences
from wizard.engine.topologies import ceph, replicated, requirements, stretch

SITES = [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}]
BACKUP = {"backup": {"wanted": True}}


def guests(**parts):
    return {"workload": {"groups": [group(**parts)], "years": 0}}


def available(**parts):
    return {"availability": parts}


def preferred(**parts):
    return {"preferences": {"max_nodes_per_site": 20, **parts}}


def stored(*sizes):
    return {"existing": {"storage": [{"kind": "fc", "usable": size, "redundant": True} for size in sizes]}}


def apart(rtt=1, gbps=25, witness=1, **parts):
    """Return a project of two sites with a third place, so far apart [ms]."""
    links = [{"between": ["Wien", "Graz"], "rtt_ms": rtt, "gbps": gbps}]
    links += [{"between": [one, "Linz"], "rtt_ms": witness} for one in ("Wien", "Graz")]
    return {"sites": SITES, "site_links": links, **parts}


PINNED = {"preferences": {"topology": "stretch-ceph"}}
LOST = {"survive_site_loss": True}

NO_ARRAY = {"preferences": {"array": "none"}}
CASES = [
    # --- a copy more than drives may fail, and two nodes at least at each of two sites
    (
        "hci-ceph",
        "3 replicas are specified; the planned failures require at least 4.",
        {**available(disk_failures=3), **preferred(copies=3)},
        {**available(disk_failures=2), **preferred(copies=3)},
    ),
    (
        "stretch-ceph",
        "1 node per site is specified; in this project, the topology allows 2 to 20.",
        apart(**preferred(nodes_per_site=1)),
        apart(**preferred(nodes_per_site=2)),
    ),
    # --- one node
    (
        "single-zfs",
        "HA is required, which needs 3 nodes, or 2 with a QDevice; this topology has 1.",
        {},
        available(ha=False),
    ),
    (
        "single-disk",
        "Drive failures to be tolerated per node: 1; this storage tolerates 0.",
        available(ha=False, disk_failures=1),
        available(ha=False, disk_failures=0),
    ),
    (
        "single-zfs",
        "Data loss must not exceed 23 h 59 min; a restore loses up to 24 h.",
        {**available(ha=False, rpo_minutes=1439), **BACKUP},
        {**available(ha=False, rpo_minutes=1440), **BACKUP},
    ),
    (
        "single-zfs",
        "Data loss must not exceed 24 h; with a single copy and no backup, all data would be lost.",
        available(ha=False, rpo_minutes=1440),
        {**available(ha=False, rpo_minutes=1440), **BACKUP},
    ),
    (
        "single-external",
        "VMs must recover within 23 h 59 min; repairing the only node takes 24 h.",
        {**stored("60 TiB"), **available(ha=False, rto_minutes=1439)},
        {**stored("60 TiB"), **available(ha=False, rto_minutes=1440)},
    ),
    (
        "hci-ceph",
        "VMs must recover within 23 h 59 min; without HA and failover capacity, they wait 24 h for a failed node to "
        "be repaired.",
        available(ha=False, rto_minutes=1439),
        available(ha=True, rto_minutes=1439),
    ),
    (
        "cluster-shared",
        "HA needs storage that survives a controller failure; the existing storage has only one controller.",
        {"existing": {"storage": [{"kind": "fc", "usable": "60 TiB", "redundant": False}]}, **NO_ARRAY},
        {"existing": {"storage": [{"kind": "fc", "usable": "60 TiB", "redundant": None}]}, **NO_ARRAY},
    ),
    # --- every cluster: 120 s, 60 s for a lost HA master, 30 s and one start of 20 s
    (
        "hci-ceph",
        "VMs must recover within 3 min 48 s; this takes at least 4 min.",
        available(rto_minutes=3.8),
        available(rto_minutes=4),
    ),
    # Half of 40 guests start in five rounds of four: 310 s
    (
        "two-node-shared",
        "VMs must recover within 5 min; the restart takes at least 6 min.",
        {**stored("60 TiB"), **guests(count=40), **available(rto_minutes=5)},
        {**stored("60 TiB"), **guests(count=40), **available(rto_minutes=6)},
    ),
    (
        "hci-ceph",
        "The project has 2 sites with VMs; this topology serves one.",
        {"sites": SITES[:2], "workload": {"groups": [group(), group(site="Graz")], "years": 0}},
        {"sites": SITES[:2]},
    ),
    (
        "hci-ceph",
        "The loss of a site must be tolerated: this requires 2 sites and a tie-breaker, but this topology has only 1 "
        "site.",
        available(**LOST),
        available(survive_site_loss=False),
    ),
    (
        "hci-ceph",
        "At least 3 nodes per site are required; at most 2 are allowed.",
        preferred(max_nodes_per_site=2),
        preferred(max_nodes_per_site=3),
    ),
    (
        "hci-ceph",
        "3 VMs must not share a node (db): with 1 planned node failure, they need 4 nodes; this topology has at most "
        "3.",
        {**guests(count=3, apart="db"), **preferred(max_nodes_per_site=3)},
        {**guests(count=3, apart="db"), **preferred(max_nodes_per_site=4)},
    ),
    # --- existing storage: the largest counts, filled to 80 %
    (
        "cluster-shared",
        "A new storage system is required for 1,000 GiB. The project rules out buying one.",
        NO_ARRAY,
        {**stored("60 TiB"), **NO_ARRAY},
    ),
    (
        "cluster-shared",
        "A SAS enclosure without controllers is not a storage system: it provides no RAID that nodes can share.",
        {"existing": {"storage": [{"kind": "sas-enclosure", "usable": "60 TiB"}]}, **NO_ARRAY},
        {"existing": {"storage": [{"kind": "sas", "usable": "60 TiB"}]}, **NO_ARRAY},
    ),
    (
        "cluster-shared",
        "The loss of 1 rack must be tolerated. A storage system sits in a single rack and would be lost with it.",
        {"availability": {"survive_rack_loss": True}},
        {},
    ),
    (
        "cluster-shared",
        "External storage is required for 49 TiB of VM disks; the largest existing system provides 48 TiB.",
        {**stored("10 TiB", "60 TiB", "20 TiB"), **guests(count=49, disk="1 TiB"), **NO_ARRAY},
        {**stored("10 TiB", "60 TiB", "20 TiB"), **guests(count=48, disk="1 TiB"), **NO_ARRAY},
    ),
    # --- replication
    *(
        (
            topology,
            "The project must tolerate the failure of 2 nodes; this topology tolerates 1.",
            {**available(node_failures=2, rpo_minutes=60), **stored("60 TiB")},
            {**available(node_failures=1, rpo_minutes=60), **stored("60 TiB")},
        )
        for topology in ("two-node-replicated", "two-node-shared")
    ),
    (
        "two-node-replicated",
        "Data loss must not exceed 0 min; replication loses at least *.",
        available(rpo_minutes=0),
        available(rpo_minutes=15),
    ),
    (
        "cluster-replicated",
        "3 node failures require 6 nodes; replication is planned for up to 4.",
        available(node_failures=3, rpo_minutes=60),
        available(node_failures=2, rpo_minutes=60),
    ),
    # A job takes a second at least: 899 of them leave no time in 15 minutes, and 800 do
    (
        "two-node-replicated",
        "A replication run takes *; it must finish within its interval of 15 min.",
        {**available(ha=False), **guests(count=901, vcpus=1, memory="1 GiB", disk="1 MiB")},
        {**available(ha=False), **guests(count=800, vcpus=1, memory="1 GiB", disk="1 MiB")},
    ),
    # --- Ceph: two copies are left to write to after the failures
    (
        "hci-ceph",
        "8 replicas would be required to stay writable; a pool keeps at most 7.",
        {**available(node_failures=6), **preferred()},
        {**available(node_failures=5), **preferred()},
    ),
    (
        "hci-ceph-mesh",
        "At least 7 nodes are required; a full mesh has at most 5.",
        available(node_failures=3),
        available(node_failures=2),
    ),
    (
        "hci-ceph",
        "A failed node’s replicas must be rebuilt within 8 h; with 3 replicas on 3 nodes, no other node can take them.",
        preferred(max_nodes_per_site=3, rebuild_hours=8),
        preferred(max_nodes_per_site=4, rebuild_hours=8),
    ),
    # 7.5 TiB; the ports of three nodes take 3 × 100 Gbit/s × 0.67 × 0.5, 12.56 GB/s: 656 s after 600 s, 0.349 h
    (
        "hci-ceph",
        "A failed node’s replicas must be rebuilt within 0.34 h; on 4 nodes with 100 Gbit/s and * drives each, this "
        "takes 0.35 h, including Ceph’s initial wait of 0.17 h.",
        {**guests(disk="1 TiB"), **preferred(nodes_per_site=4, rebuild_hours=0.34)},
        {**guests(disk="1 TiB"), **preferred(nodes_per_site=4, rebuild_hours=0.36)},
    ),
    # --- two sites
    ("stretch-ceph", "A stretch cluster needs 2 sites with VMs; the project has 1.", {"sites": SITES[:1]}, apart()),
    (
        "stretch-ceph",
        "A tie-breaker at a third location is required: the project specifies none, and 2 sites alone cannot form a "
        "majority.",
        {"sites": SITES[:2]},
        {"sites": SITES},
    ),
    ("stretch-ceph", "The sites are 5.1 ms apart; Corosync is documented for up to 5 ms.", apart(5.1), apart(5)),
    (
        "stretch-ceph",
        "The sites are 10.1 ms apart; Corosync is documented for up to 5 ms.",
        apart(10.1, **PINNED),
        apart(10, **PINNED),
    ),
    (
        "stretch-ceph",
        "The tie-breaker location is 100.1 ms away; Corosync is documented for up to 5 ms between all nodes, and even "
        "a standalone Ceph monitor only for up to 100 ms.",
        apart(witness=100.1),
        apart(witness=100),
    ),
    (
        "stretch-ceph",
        "The inter-site link provides 9.9 Gbit/s; Ceph is documented for 10 Gbit/s or more.",
        apart(gbps=9.9),
        apart(gbps=10),
    ),
    (
        "stretch-ceph",
        "The project must tolerate 2 node failures at one site; with 2 replicas per site, only 1 is possible.",
        apart(**available(node_failures=2)),
        apart(**available(node_failures=1)),
    ),
    (
        "stretch-ceph",
        "The loss of 1 site must be tolerated; without HA, no VM restarts at the other site.",
        apart(**available(ha=False, **LOST)),
        apart(**available(**LOST)),
    ),
    (
        "stretch-ceph",
        "The loss of a site must be tolerated; none of the 10 VMs is allowed to restart at the other site.",
        apart(**available(**LOST), **guests(migratable=False)),
        apart(**available(**LOST), **guests()),
    ),
    # --- fleets
    ("fleet", "A fleet needs at least 2 sites; the project has 1.", {"sites": SITES[:1]}, {"sites": SITES[:2]}),
    (
        "fleet",
        "The loss of 1 site must be tolerated; without a backup at the other site, no VM can be restored.",
        {"sites": SITES[:2], **available(**LOST)},
        {"sites": SITES[:2], **available(**LOST), **BACKUP},
    ),
    (
        "fleet",
        "The loss of 1 site must be tolerated; VMs do not fail over automatically between independent clusters.",
        apart(**available(**LOST), **BACKUP),
        apart(5.1, **available(**LOST), **BACKUP),
    ),
    # --- what is asked for by hand
    (
        "hci-ceph",
        "2 nodes per site are specified; in this project, the topology allows 3 to 20.",
        preferred(nodes_per_site=2),
        preferred(nodes_per_site=3),
    ),
    (
        "two-node-shared",
        "3 nodes per site are specified; this topology uses 2.",
        {**stored("60 TiB"), **preferred(nodes_per_site=3)},
        {**stored("60 TiB"), **preferred(nodes_per_site=2)},
    ),
    (
        "hci-ceph",
        "2 replicas are specified; the planned failures require at least 3.",
        preferred(copies=2),
        preferred(copies=3),
    ),
    ("hci-ceph", "8 replicas are specified; a pool keeps at most 7.", preferred(copies=8), preferred(copies=7)),
    (
        "hci-ceph",
        "5 replicas need one node each; in this project, the topology allows at most 4 nodes.",
        preferred(copies=5, max_nodes_per_site=4),
        preferred(copies=4, max_nodes_per_site=4),
    ),
    (
        "stretch-ceph",
        "3 replicas are specified; this topology keeps 4.",
        apart(**preferred(copies=3)),
        apart(**preferred(copies=4)),
    ),
]


@pytest.mark.parametrize(("topology", "sentence", "beyond", "enough"), CASES, ids=[one[1][:60] for one in CASES])
def test_a_topology_is_excluded_just_beyond_its_limit(topology, sentence, beyond, enough):
    against = [str(one.text) for one in judged(topology, beyond).reasons]
    assert [text for text in against if fnmatchcase(text, sentence)], against
    last = judged(topology, enough)
    assert last.design is not None, [str(one.text) for one in last.reasons]


def test_no_reason_against_a_topology_is_without_its_case():
    templates = [text for module in (ceph, replicated, requirements, stretch) for text in whole_sentences(module)]
    assert len(templates) > 20
    assert unsaid(templates, [sentence for _, sentence, *_ in CASES]) == []
