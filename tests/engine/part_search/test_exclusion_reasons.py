"""With a small catalogue, an exclusion reason appears just beyond the parts' limits and not at them.

A node has 16 cores with 32 threads (2 reserved for the host), at most 192 GiB (2 GiB reserved) and ten bays.
"""

from __future__ import annotations

from fnmatch import fnmatchcase

import pytest

from tests.support.engine.designs import judge_with_catalogue
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_project
from tests.support.sentences import sentence_templates, uncovered_templates
from wizard.engine.part_search import exclusion_reasons, pins
from wizard.model.parts.topology import Topology

NO_HA = {"availability": {"ha": False}}
EXISTING_STORAGE = {
    "existing": {"quorum_host": True, "storage": [{"kind": "nfs", "usable": "60 TiB", "redundant": True}]}
}


def workload_of(**parts):
    return {"workload": {"groups": [group(**{"count": 1, **parts})], "years": 0}}


def dense_workload(number):
    """Return a workload of `number` guests with one vCPU and 1 GiB each."""
    small = group(count=number, vcpus=1, memory="1 GiB")
    return {"workload": {"groups": [small], "years": 0, "vcpus_per_core": 2.5}}


def three_node_project(number):
    """Return a project of 100 GiB guests on three nodes: each node fits one guest, and one node may fail."""
    return {**EXISTING_STORAGE, **workload_of(count=number, memory="100 GiB"), "preferences": {"nodes_per_site": 3}}


CASES = [
    (
        "single-external",
        "With 1 node, each would need 183.24 GiB of memory for VMs; the largest available node provides 183.2 GiB.",
        {**NO_HA, **EXISTING_STORAGE, **workload_of(memory="183 GiB")},
        {**NO_HA, **EXISTING_STORAGE, **workload_of(memory="182.9 GiB")},
    ),
    (
        "single-external",
        "The largest VM (application) has 33 vCPUs; the largest available node has 32 threads.",
        {**NO_HA, **EXISTING_STORAGE, **workload_of(vcpus=33)},
        {**NO_HA, **EXISTING_STORAGE, **workload_of(vcpus=32)},
    ),
    (
        "single-external",
        "The largest VM (application) has 200 GiB of memory; the largest available node provides 183.2 GiB.",
        {**NO_HA, **EXISTING_STORAGE, **workload_of(memory="200 GiB")},
        {**NO_HA, **EXISTING_STORAGE, **workload_of(memory="182.9 GiB")},
    ),
    # 4 vCPUs on a core
    (
        "single-external",
        "With 1 node, each would need 17 cores for VMs; the largest available node has 16.",
        {**NO_HA, **EXISTING_STORAGE, **workload_of(count=17, memory="1 GiB")},
        {**NO_HA, **EXISTING_STORAGE, **workload_of(count=15, memory="1 GiB")},
    ),
    (
        "single-external",
        "Each node needs cores (16), memory (19.9 GiB) and drives (1.56 TiB) for VMs, plus network ports (4): no "
        "machine in the catalogue has enough bays, lanes and slots. Nodes tried: up to 1.",
        {**NO_HA, **EXISTING_STORAGE, **workload_of(count=16, memory="1 GiB")},
        {**NO_HA, **EXISTING_STORAGE, **workload_of(count=15, memory="1 GiB")},
    ),
    (
        "single-external",
        "Each node needs cores (16), memory (19.9 GiB) and drives (1.56 TiB, 1,600 IOPS) for VMs, plus network ports "
        "(4): no machine in the catalogue has enough bays, lanes and slots. Nodes tried: up to 1.",
        {**NO_HA, **EXISTING_STORAGE, **workload_of(count=16, memory="1 GiB", iops=100)},
        {**NO_HA, **EXISTING_STORAGE, **workload_of(count=15, memory="1 GiB", iops=100)},
    ),
    # 2.5 vCPUs on a core: 15 cores give 37.5
    (
        "single-external",
        "Each node needs cores (16), memory (46.38 GiB) *",
        {**NO_HA, **EXISTING_STORAGE, **dense_workload(38)},
        {**NO_HA, **EXISTING_STORAGE, **dense_workload(37)},
    ),
    # Five mirrors of 3.84 TB, filled to 80 %: 13.97 TiB before metadata
    (
        "single-zfs",
        "The drives cannot safely store 14 TiB (nodes: 1).",
        {**NO_HA, **workload_of(disk="14 TiB", storage="flash")},
        {**NO_HA, **workload_of(disk="13 TiB", storage="flash")},
    ),
    # 35 % of 98,000 reads from ten drives and of 30,000 writes to five mirrors: 128,947 IOPS at 70 % reads
    (
        "single-zfs",
        "The drives cannot provide 100 GiB and 129,000 IOPS (nodes: 1).",
        {**NO_HA, **workload_of(iops=129_000)},
        {**NO_HA, **workload_of(iops=128_900)},
    ),
    (
        "cluster-shared",
        "After the planned failure, there is no capacity for application (100 GiB, 4 vCPUs), even with 3 nodes.",
        three_node_project(3),
        three_node_project(2),
    ),
    (
        "hci-ceph",
        "No platform in the catalogue matches the preferences.",
        {"preferences": {"cpu_vendor": "Intel"}},
        {"preferences": {"cpu_vendor": "AMD"}},
    ),
]
NO_PORTS = "With 50 nodes, no cards, switches and cables in the catalogue can provide 5 ports per node."


def exclusion_texts(topology, parts, **catalogue):
    judged = judge_with_catalogue(
        minimal_catalogue(platforms=("sp6-1u-10n",), **catalogue), Topology(topology), make_project(**parts)
    )
    return [str(reason.text) for reason in judged.reasons]


@pytest.mark.sweep
@pytest.mark.parametrize(("topology", "sentence", "beyond", "enough"), CASES, ids=[case[1][:50] for case in CASES])
def test_exclusion_reason_appears_just_beyond_the_limit(topology, sentence, beyond, enough):
    (text,) = exclusion_texts(topology, beyond)
    assert fnmatchcase(text, sentence), text
    assert exclusion_texts(topology, enough) == []


AM5 = {"platforms": ("sp6-1u-10n", "am5-1u", "backup-2u-12lff"), "cpus": ("epyc-8124p", "epyc-4245p")}
PINS = [
    (
        "* is made by AMD; only processors from Intel are allowed.",
        {"cpu": "epyc-8124p", "cpu_vendor": "Intel"},
        {"cpu": "epyc-8124p", "cpu_vendor": "AMD"},
        AM5,
    ),
    (
        "* supports 1 processor in the catalogue (SP6*); * (AM5-4005) is not among them.",
        {"cpu": "epyc-4245p", "platform": "sp6-1u-10n"},
        {"cpu": "epyc-8124p", "platform": "sp6-1u-10n"},
        AM5,
    ),
    (
        "The catalogue has 1 platform; none supports * (AM5-4005).",
        {"cpu": "epyc-4245p"},
        {"cpu": "epyc-8124p"},
        {**AM5, "platforms": ("sp6-1u-10n",)},
    ),
    (
        "* is built for hard disks; these VMs need flash storage.",
        {"platform": "backup-2u-12lff"},
        {"platform": "sp6-1u-10n"},
        AM5,
    ),
    (
        "* (AM5-4004, AM5-4005) supports none of the available processors (1).",
        {"platform": "am5-1u"},
        {"platform": "sp6-1u-10n"},
        {**AM5, "cpus": ("epyc-8124p",)},
    ),
    (
        "* is not one of the flash drives with power-loss protection used for VMs (1 in the catalogue).",
        {"drive": "hdd-20tb"},
        {"drive": "ssd-sata-ri-3.84tb"},
        {},
    ),
    (
        "No design with up to 1 node meets the requirements with your choice of hardware (4 processors per node).",
        {"sockets": 4},
        {"sockets": 1},
        {},
    ),
    # Five mirrors hold 13 TiB, six 14
    (
        "14 TiB on 1 node requires 12 × * per node; * has 10 bays for them.",
        {"drive": "ssd-sata-ri-3.84tb"},
        {},
        {"platforms": ("sp6-1u-10n",)},
    ),
]


@pytest.mark.parametrize(("sentence", "asked", "possible", "parts"), PINS, ids=[case[0][:50] for case in PINS])
def test_unusable_pinned_part_is_the_exclusion_reason(sentence, asked, possible, parts):
    def reasons_for(preferences, disk):
        project = make_project(**NO_HA, **workload_of(disk=disk, storage="flash"), preferences=preferences)
        judged = judge_with_catalogue(minimal_catalogue(**parts), Topology.SINGLE_ZFS, project)
        return [str(reason.text) for reason in judged.reasons]

    (text,) = reasons_for(asked, "14 TiB" if "bays" in sentence else "1 TiB")
    assert fnmatchcase(text, sentence), text
    assert reasons_for(possible, "1 TiB") == []


NO_LOCAL_DRIVES = "The project specifies the nodes’ drives; in this topology, the nodes have 0 data drives."


def test_pinned_drives_exclude_shared_storage():
    assert exclusion_texts("cluster-shared", {"preferences": {"drives_per_node": 4}}) == [NO_LOCAL_DRIVES]


@pytest.mark.parametrize("missing", ["switches", "adapters"])
def test_missing_switches_or_adapters_exclude_the_topology(missing):
    assert exclusion_texts("hci-ceph", {}, **{missing: ()}) == [NO_PORTS]


def test_every_exclusion_reason_has_a_test_case():
    recovery_prefix = "VMs must recover"  # tested with the other topology exclusions
    templates = [
        template for template in sentence_templates(exclusion_reasons) if not template.startswith(recovery_prefix)
    ]
    assert len(templates) > 8
    assert uncovered_templates(templates, [NO_PORTS, *(sentence for _, sentence, *_ in CASES)]) == []
    shape_prefixes = ("{asked:node per site", "{asked:replica")  # also tested with the topology exclusions
    templates = [template for template in sentence_templates(pins) if not template.startswith(shape_prefixes)]
    assert len(templates) > 6
    assert uncovered_templates(templates, [NO_LOCAL_DRIVES, *(sentence for sentence, *_ in PINS)]) == []
