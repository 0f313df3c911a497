"""Assessment of existing servers: exact fits, extensions and invariants."""

import random
from datetime import date
from fnmatch import fnmatchcase

import pytest

from tests.support.engine.cabled_projects import design_of, reused_servers
from tests.support.engine.owned import (
    assess_with_servers,
    existing_assessment,
    existing_server,
    flash_drives,
    purchased_quantities,
    vm_group,
)
from tests.support.findings.existing import UNSUPPORTED_MEMORY
from tests.support.findings.storage import STRETCHED
from tests.support.sentences import sentence_templates, uncovered_templates
from tests.support.solver.by_hand import after_kernel
from wizard.engine.existing_servers import findings
from wizard.model.results.existing import Shortfall
from wizard.model.values.units import GIB, MIB

SAN = {"storage": [{"kind": "fc", "usable": "90 TiB", "redundant": True}]}
PROXMOX = {"hypervisor": "proxmox"}
BARE = {"count": 3, "cores": 32, "memory": "256 GiB"}
CEPH_NODE = after_kernel(256 * GIB) - 74 * GIB
OVERHEAD = 250 * MIB
"""Of a VM with 4 vCPUs."""


def test_three_servers_suffice_if_the_load_fits_on_two():
    result = existing_assessment([existing_server()], there=PROXMOX)
    assert (result.verdict, result.topology, result.failures_tolerated) == ("enough", "hci-ceph", 1)
    after_failure = {row.resource: (row.available, row.needed) for row in result.lasting if row.failures}
    assert (after_failure["cores"], after_failure["memory"]) == ((44, 40), (2 * CEPH_NODE, 40 * (8 * GIB + OVERHEAD)))
    assert (result.extension.bill, result.missing) == ((), Shortfall())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fits", "too_much", "missing"),
    [
        (vm_group(44, memory=4), vm_group(45, memory=4), Shortfall(cores=1)),
        (
            vm_group(2, memory=173),
            vm_group(2, memory=174),
            Shortfall(memory_bytes=2 * (174 * GIB + OVERHEAD - CEPH_NODE)),
        ),
        (vm_group(4, memory=86), vm_group(3, memory=87), Shortfall()),  # the sum fits, the third VM does not
    ],
)
def test_exact_fits(fits, too_much, missing):
    assert existing_assessment([existing_server()], fits).verdict == "enough"
    result = existing_assessment([existing_server()], too_much)
    assert (result.verdict, result.lasts_until, result.missing, result.failures_tolerated) == (
        "extend",
        None,
        missing,
        0,
    )


@pytest.mark.slow
def test_a_vm_needs_a_thread_for_each_vcpu():
    fits = vm_group(1, vcpus=64)
    too_wide = vm_group(1, vcpus=65)
    verdicts = [
        existing_assessment([existing_server()], *vms).verdict for vms in ([fits], [too_wide, fits], [too_wide])
    ]
    assert verdicts == ["enough", "extend", "replace"]


@pytest.mark.slow
def test_largest_server_is_assumed_to_fail():
    servers = [existing_server(2, drives=[]), existing_server(1, drives=[], memory="2048 GiB")]
    assert existing_assessment(servers, vm_group(2, memory=245), there=SAN).verdict == "enough"
    missing = 3 * (245 * GIB + OVERHEAD) - 2 * (after_kernel(256 * GIB) - 2 * GIB)
    assert existing_assessment(servers, vm_group(3, memory=245), there=SAN).missing == Shortfall(memory_bytes=missing)


@pytest.mark.slow
def test_one_large_host_does_not_help_three_copies():
    data = vm_group(1, disk=8000)
    assert existing_assessment([existing_server(drives=flash_drives(4))], data).verdict == "enough"
    assert (
        existing_assessment(
            [existing_server(2, drives=flash_drives(2)), existing_server(1, drives=flash_drives(8))], data
        ).missing.usable_bytes
        > 0
    )


@pytest.mark.slow
def test_growth_sets_the_runway_and_memory_fills_free_slots():
    """250 VMs of 1,250 MiB, 305.2 GiB, grow to 347.2 in ln(347.2 / 305.2) / ln(1.1) = 1.35 years.

    After three years they are 406.2 GiB: 29.5 GiB more on each of two surviving servers, and
    with the standard's headroom 64 GiB more.
    """
    small = vm_group(250, vcpus=1, memory=1, disk=1, vcpus_per_core=20)
    result = existing_assessment([existing_server(sockets=1, free_memory_slots=2)], small, growth=10)
    assert (result.verdict, result.lasts_until) == ("extend", date(2028, 3, 22))
    assert str(result.answer).startswith("Yes, until March 2028, if the servers store the VMs in Ceph")
    assert [kept.memory for kept in result.extension.kept] == [320 * GIB]
    assert [(line.quantity, line.net) for line in result.extension.bill if line.group == "kept"] == [(3, 0)]
    full = existing_assessment([existing_server(free_memory_slots=0)], small, growth=10)
    assert [way.way for way in full.ways] == ["parts", "nodes"], "larger modules cost less than a node with drives"


@pytest.mark.slow
def test_memory_missing_from_the_catalogue_is_on_request():
    line = existing_assessment([existing_server(memory_type="DDR3")], vm_group(memory=11)).extension.bill[0]
    assert (line.on_request, line.net, str(line.text)) == (True, 0, "32 GB DDR3")
    assert line.quantity == 3 * 4  # each server needs 51.3 GiB more, and each processor a pair of modules


def test_slow_ports_get_cards_and_slow_switches_a_pair():
    result = existing_assessment([existing_server(6, ports=[{"count": 4, "gbps": 1}])], there={"topology": "hci-ceph"})
    assert str(result.extension.title) == "Add 6 cards, 2 switches"


@pytest.mark.slow
def test_host_with_too_few_cores_for_its_osds_is_replaced():
    result = existing_assessment([existing_server(cores=4, threads=4, free_pcie_slots=0)])
    assert result.verdict == "replace"
    assert "alone use all cores" in str(result.findings[0].text)


def test_extension_without_servers_is_only_a_backup_server():
    assessment = assess_with_servers([], there={"keep_nodes": True})
    assert assessment.recommended is None
    assert [nodes.role for nodes in assessment.extension.nodes] == ["backup"]


@pytest.mark.slow
def test_a_second_site_gets_as_many_nodes_and_a_tie_breaker():
    extension = existing_assessment([existing_server()], **STRETCHED).extension
    assert (extension.topology, [(added.site, added.count) for added in extension.added]) == (
        "stretch-ceph",
        [("Graz", 3)],
    )
    assert any(line.group == "quorum" for line in extension.bill)


@pytest.mark.slow
def test_a_new_branch_leaves_the_first_site_alone():
    extension = existing_assessment(
        [existing_server()], vm_group(), vm_group(5, site="Graz"), sites=[{"name": "Wien"}, {"name": "Graz"}]
    ).extension
    assert ({added.site for added in extension.added}, extension.way) == ({"Graz"}, "nodes")


@pytest.mark.slow
def test_oldest_servers_retire_and_new_ones_match_the_vendor():
    servers = [existing_server(4, year=2022, cpu="Xeon Gold 6326"), existing_server(2, year=2016)]
    extension = existing_assessment(servers, vm_group(100), there={"retire": 2}).extension
    assert [(kept.count, kept.year) for kept in extension.kept] == [(4, 2022)]
    assert "Xeon" in extension.added[0].cpu


@pytest.mark.slow
def test_all_nodes_get_the_same_subscription_level():
    def subscriptions(**parts):
        extension = existing_assessment(
            [existing_server(sockets=2)], vm_group(50), there={"subscription": "standard"}, **parts
        ).extension
        return {part: n for part, n in purchased_quantities(extension).items() if part.startswith("pve")}

    assert subscriptions() == {"pve-standard-1": 1}
    assert subscriptions(preferences={"subscription": "premium"}) == {"pve-premium-1": 1, "pve-premium-2": 3}


@pytest.mark.slow
def test_extension_is_offered_only_if_servers_are_kept():
    def offered_way(**existing):
        extension = assess_with_servers([existing_server()], vm_group(memory=12), there=existing).extension
        return extension and extension.way

    assert (offered_way(), offered_way(keep_nodes=True), offered_way(keep_nodes=True, way="nodes")) == (
        None,
        "parts",
        "nodes",
    ), "no node is added for the headroom, which parts alone cannot reach"


@pytest.mark.slow
@pytest.mark.parametrize(("runs", "count"), [("single-zfs", 1), ("cluster-replicated", 3), ("hci-ceph", 3)])
def test_running_system_is_assessed_with_its_own_topology(runs, count):
    for drives, answer in ((flash_drives(), "Yes"), ([], "Yes, if the storage is sufficient")):
        result = existing_assessment(
            [existing_server(count, drives=drives)], vm_group(10), there={"topology": runs, "switch_gbps": 25}
        )
        assert (result.topology, str(result.answer)) == (runs, answer)


@pytest.mark.slow
def test_replicated_vm_disks_must_fit_on_one_node():
    """Four mirrors of 3.84 TB hold about 10 TiB, and four such nodes twice that with replicas."""
    existing = {"topology": "cluster-replicated"}
    assert existing_assessment([existing_server(4)], vm_group(2, disk=7000), there=existing).verdict == "enough"
    assessment = assess_with_servers([existing_server(4)], vm_group(1, disk=14000), there=existing)
    assert str(assessment.existing.because) == "The largest VM needs 13.67 TiB on each of 2 servers."
    pinned = {"topology": "cluster-replicated"}
    new = assess_with_servers([existing_server(4)], vm_group(1, disk=14000), preferences=pinned).best.design
    assert new.storage.usable_bytes * 2 >= new.nodes[0].count * 14000 * GIB


@pytest.mark.slow
def test_a_pool_of_four_copies_holds_three_quarters():
    def storage_available(copies):
        result = existing_assessment([existing_server(6)], preferences={"copies": copies})
        return next(row.available for row in result.lasting if row.resource == "storage")

    assert storage_available(4) == pytest.approx(storage_available(3) * 3 / 4)
    assert storage_available(2) == storage_available(3)


@pytest.mark.slow
def test_lun_limits_are_reported_for_kept_and_new_storage():
    def is_reported(**existing):
        extension = existing_assessment([existing_server(drives=[], free_bays=0)], there=existing).extension
        return any(finding.rule == "lvm.chain.snapshots" for finding in extension.findings)

    assert (is_reported(), is_reported(**SAN), is_reported(storage=[{"kind": "nfs", "usable": "90 TiB"}])) == (
        True,
        True,
        False,
    )


FINDING_CASES = [
    ("The thread count is unknown*", [BARE], vm_group()),
    ("The storage is unknown*3.9 TiB*", [BARE], vm_group()),
    ("The network ports are unknown*2 × 10 Gbit/s.", [existing_server(ports=[])], vm_group()),
    ("Corosync shares its ports with another network*", [existing_server()], vm_group()),
    ("It is not known whether the storage delivers 400 *", [BARE], vm_group(iops=10)),
    ("Drives of unspecified type*", [existing_server(drives=flash_drives(kind=None))], vm_group()),
    (
        "The hard disks are not counted*",
        [existing_server(drives=flash_drives(4) + flash_drives(2, kind="disk"))],
        vm_group(),
    ),
    ("Ceph and ZFS need*", [existing_server()], vm_group()),
    ("Free memory slots not specified*has 4.", [existing_server(sockets=1)], vm_group(memory=10)),
    ("Fitted memory modules not specified: 256 GiB in 8 modules*", [existing_server(sockets=1)], vm_group(memory=10)),
    (
        "All memory modules of 3 servers are replaced*",
        [existing_server(memory="128 GiB", memory_modules=8, free_memory_slots=0)],
        vm_group(memory=4),
    ),
    (
        "The hard disks are not used*",
        [existing_server(2), existing_server(1, drives=flash_drives(4) + flash_drives(2, kind="disk"))],
        vm_group(),
    ),
    ("The memory type is unknown*", [existing_server(sockets=1)], vm_group(memory=10)),
    ("Free drive bays not specified*", [existing_server()], vm_group(disk=600, memory=4, vcpus=2)),
    ("Free PCIe slots not specified*has 1.", [existing_server(ports=[{"count": 4, "gbps": 1}])], vm_group()),
    ("*Add a network card if a slot is free.", [existing_server(2, ports=[{"count": 2, "gbps": 10}])], vm_group(5)),
    ("*No PCIe slot is free*", [existing_server(2, ports=[{"count": 2, "gbps": 10}], free_pcie_slots=0)], vm_group(5)),
    ("No backup server is included*", [existing_server()], vm_group()),
    ("Subscriptions for the existing*", [existing_server()], vm_group()),
]


@pytest.mark.slow
def test_missing_information_is_reported_only_when_missing():
    known = [existing_server(drives=[], ports=[{"count": 4, "gbps": 10}])]
    baseline = existing_assessment(
        known, there={**SAN, "subscription": "basic"}, backup={"wanted": True}
    ).extension.findings
    all_texts = ["The bill of materials has the parts for the conversion, but not the work: add it as a service item."]
    all_texts.append(UNSUPPORTED_MEMORY)
    reinstalled = existing_assessment(known, there=SAN)
    all_texts += [str(finding.text) for finding in reinstalled.extension.findings]
    # A node that is pinned to another size does not get the drives of the others.
    pinned = existing_assessment([existing_server()], vm_group(50), there=PROXMOX, preferences={"nodes_per_site": 4})
    all_texts += [str(finding.text) for finding in pinned.extension.findings]
    # Without a free slot, the VMs share the paths to the storage, and fast ports need copper modules.
    storage = [{"kind": "iscsi", "usable": "20 TiB", "redundant": True}]
    switches = {"switch_gbps": 10, "switch_connector": "RJ45"}
    full = reused_servers({25: 2, 1: 2}, slots=0, has_drives=False, storage=storage, **switches)
    all_texts += [str(finding.text) for finding in design_of(full).findings]
    for sentence, servers, guests in FINDING_CASES:
        texts = [
            str(finding.text) for finding in existing_assessment(servers, guests, there=PROXMOX).extension.findings
        ]
        assert any(fnmatchcase(text, sentence) for text in texts), sentence
        assert not any(fnmatchcase(str(finding.text), sentence) for finding in baseline), sentence
        all_texts += texts
    assert uncovered_templates(sentence_templates(findings), all_texts) == []


@pytest.mark.slow
@pytest.mark.thinned(first=12)
@pytest.mark.parametrize("seed", range(24))
def test_extensions_suffice_and_cost_no_more_than_a_new_design(seed):
    pick = random.Random(seed).choice
    servers = [
        existing_server(
            pick((1, 2)),
            cores=cores,
            threads=2 * cores,
            memory=pick((128, 256, 512)) * GIB,
            drives=flash_drives(pick((2, 4, 6))),
            free_memory_slots=pick((0, 4, 12)),
            free_bays=pick((0, 2, 6)),
        )
        for cores in (pick((16, 32)), pick((24, 48)))
    ]
    guests = [
        vm_group(pick((5, 20, 50)), memory=pick((4, 12))),
        vm_group(pick((1, 3)), vcpus=8, memory=48, disk=pick((200, 2000))),
    ]
    options = {
        "growth": pick((0, 10)),
        "there": {"quorum_host": True, **pick(({}, {}, SAN))},
        "availability": {"rpo_minutes": pick((0, 30))},
        "preferences": {"array": "none"},
    }
    assessment = assess_with_servers(servers, *guests, **options)
    assert assessment.existing.ways or assessment.existing.verdict == "replace"
    for extension in assessment.existing.ways:
        assert extension.price.total_net <= assessment.best.design.price.total_net
        first, *others = (*extension.kept, *extension.added)
        for upgrade in (
            {},
            {"memory": first.memory + 16 * GIB},
            {"cores": first.cores + 2, "threads": first.threads + 4},
        ):
            assert (
                existing_assessment([first.model_copy(update=upgrade), *others], *guests, **options).verdict == "enough"
            ), upgrade
