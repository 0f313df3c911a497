"""Why a handful of parts gives no design: said just beyond what they can do, and not at it.

A node has 16 cores with 32 threads, of which its host keeps two, at most 192 GiB, of which it keeps 2, and ten bays.
"""

from __future__ import annotations

from fnmatch import fnmatchcase

import pytest

from tests.engine.conftest import group, make_project
from tests.engine.designs import judge
from tests.engine.handful import handful
from tests.sentences import unsaid, whole_sentences
from wizard.engine.choice import exclusion_reasons, pins
from wizard.model.project import Topology

ALONE = {"availability": {"ha": False}}
STORED = {"existing": {"quorum_host": True, "storage": [{"kind": "nfs", "usable": "60 TiB", "redundant": True}]}}


def guests(**parts):
    return {"workload": {"groups": [group(**{"count": 1, **parts})], "years": 0}}


def dense(number):
    """Return so many guests with one vCPU and 1 GiB."""
    small = group(count=number, vcpus=1, memory="1 GiB")
    return {"workload": {"groups": [small], "years": 0, "vcpus_per_core": 2.5}}


def three(number):
    """Return a project of so many guests of 100 GiB on three nodes, of which one may fail: each has room for one."""
    return {**STORED, **guests(count=number, memory="100 GiB"), "preferences": {"nodes_per_site": 3}}


CASES = [
    (
        "single-external",
        "With 1 node, each would need 191 GiB of memory for VMs; the largest available node provides 190 GiB.",
        {**ALONE, **STORED, **guests(memory="191 GiB")},
        {**ALONE, **STORED, **guests(memory="190 GiB")},
    ),
    (
        "single-external",
        "The largest VM has 33 vCPUs; the largest available node has 32 threads.",
        {**ALONE, **STORED, **guests(vcpus=33)},
        {**ALONE, **STORED, **guests(vcpus=32)},
    ),
    # 4 vCPUs on a core
    (
        "single-external",
        "With 1 node, each would need 17 cores for VMs; the largest available node has 16.",
        {**ALONE, **STORED, **guests(count=17, memory="1 GiB")},
        {**ALONE, **STORED, **guests(count=15, memory="1 GiB")},
    ),
    (
        "single-external",
        "Each node needs cores (16), memory (16 GiB) and drives (1.56 TiB) for VMs, plus network ports (4): no "
        "machine in the catalogue has enough bays, lanes and slots. Nodes tried: up to 1.",
        {**ALONE, **STORED, **guests(count=16, memory="1 GiB")},
        {**ALONE, **STORED, **guests(count=15, memory="1 GiB")},
    ),
    (
        "single-external",
        "Each node needs cores (16), memory (16 GiB) and drives (1.56 TiB, 1,600 IOPS) for VMs, plus network ports "
        "(4): no machine in the catalogue has enough bays, lanes and slots. Nodes tried: up to 1.",
        {**ALONE, **STORED, **guests(count=16, memory="1 GiB", iops=100)},
        {**ALONE, **STORED, **guests(count=15, memory="1 GiB", iops=100)},
    ),
    # 2.5 vCPUs on a core: 15 cores give 37.5
    (
        "single-external",
        "Each node needs cores (16), memory (38 GiB) *",
        {**ALONE, **STORED, **dense(38)},
        {**ALONE, **STORED, **dense(37)},
    ),
    # Five mirrors of 3.84 TB, filled to 80 %: 13.97 TiB before metadata
    (
        "single-zfs",
        "The drives cannot safely store 14 TiB (nodes: 1).",
        {**ALONE, **guests(disk="14 TiB", storage="flash")},
        {**ALONE, **guests(disk="13 TiB", storage="flash")},
    ),
    # 35 % of 98,000 reads from ten drives and of 30,000 writes to five mirrors: 70 % and 30 % of 128,947 operations
    (
        "single-zfs",
        "The drives cannot provide 100 GiB and 129,000 IOPS (nodes: 1).",
        {**ALONE, **guests(iops=129_000)},
        {**ALONE, **guests(iops=128_900)},
    ),
    (
        "cluster-shared",
        "After the planned failure, there is no capacity for application (100 GiB, 4 vCPUs), even with 3 nodes.",
        three(3),
        three(2),
    ),
    (
        "hci-ceph",
        "No platform in the catalogue matches the preferences.",
        {"preferences": {"cpu_vendor": "Intel"}},
        {"preferences": {"cpu_vendor": "AMD"}},
    ),
]
NO_PORTS = "With 50 nodes, no cards, switches and cables in the catalogue can provide 5 ports per node."


def said(topology, parts, **catalogue):
    found = judge(handful(platforms=("sp6-1u-10n",), **catalogue), Topology(topology), make_project(**parts))
    return [str(one.text) for one in found.reasons]


@pytest.mark.parametrize(("topology", "sentence", "beyond", "enough"), CASES, ids=[one[1][:50] for one in CASES])
def test_an_obstacle_is_said_just_beyond_what_the_parts_can_do(topology, sentence, beyond, enough):
    (text,) = said(topology, beyond)
    assert fnmatchcase(text, sentence), text
    assert said(topology, enough) == []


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
    # Five mirrors hold 13 TiB, six 14
    (
        "14 TiB on 1 node requires 12 × * per node; * has 10 bays for them.",
        {"drive": "ssd-sata-ri-3.84tb"},
        {},
        {"platforms": ("sp6-1u-10n",)},
    ),
]


@pytest.mark.parametrize(("sentence", "asked", "possible", "parts"), PINS, ids=[one[0][:50] for one in PINS])
def test_a_part_that_is_asked_for_stands_in_the_way(sentence, asked, possible, parts):
    def told(preferences, disk):
        project = make_project(**ALONE, **guests(disk=disk, storage="flash"), preferences=preferences)
        found = judge(handful(**parts), Topology.SINGLE_ZFS, project)
        return [str(one.text) for one in found.reasons]

    (text,) = told(asked, "14 TiB" if "bays" in sentence else "1 TiB")
    assert fnmatchcase(text, sentence), text
    assert told(possible, "1 TiB") == []


@pytest.mark.parametrize("missing", ["switches", "adapters"])
def test_without_a_kind_of_part_there_are_no_networks(missing):
    assert said("hci-ceph", {}, **{missing: ()}) == [NO_PORTS]


def test_no_obstacle_is_without_its_case():
    of_time = "VMs must recover"  # beside the other reasons against a topology
    templates = [one for one in whole_sentences(exclusion_reasons) if not one.startswith(of_time)]
    assert len(templates) > 8
    assert unsaid(templates, [NO_PORTS, *(sentence for _, sentence, *_ in CASES)]) == []
    of_shapes = ("{asked:node per site", "{asked:replica")  # beside the other reasons, too
    templates = [one for one in whole_sentences(pins) if not one.startswith(of_shapes)]
    assert len(templates) > 6
    assert unsaid(templates, [sentence for sentence, *_ in PINS]) == []
