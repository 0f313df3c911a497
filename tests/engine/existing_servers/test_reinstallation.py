"""Servers with another hypervisor get subscriptions, and checks for the time of their reinstallation."""

from fnmatch import fnmatchcase

import pytest

from tests.support.deals import deal_of
from tests.support.engine.owned import existing_assessment, existing_server, vm_group
from tests.support.sentences import sentence_templates, uncovered_templates
from wizard.engine.evaluation import array_migration
from wizard.engine.existing_servers import reinstallation

pytestmark = pytest.mark.slow
HOSTS = [existing_server(drives=[], ports=[{"count": 4, "gbps": 10}])]
NO_HA = {"availability": {"ha": False}}


def with_storage(usable="90 TiB", kind="fc", **existing):
    return {"there": {"storage": [{"kind": kind, "usable": usable, "redundant": True}], **existing}}


def messages(servers, guests, parts):
    findings = existing_assessment(servers, guests, **parts).extension.findings
    return [f"{finding.level}: {finding.text}" for finding in findings if finding.rule == "existing.reinstallation"]


@pytest.mark.parametrize(
    ("existing", "reinstalled"),
    [
        ({}, True),
        ({"hypervisor": "vmware", "subscription": "standard"}, True),
        ({"hypervisor": "proxmox"}, False),
        ({"version": "9.1"}, False),
        ({"topology": "cluster-shared"}, False),
        ({"subscription": "standard"}, False),
    ],
)
def test_only_servers_without_proxmox_are_reinstalled_and_subscribed(existing, reinstalled):
    extension = existing_assessment(HOSTS, **with_storage(**existing)).extension
    assert sum(line.quantity for line in extension.bill if line.part.startswith("pve-")) == 3 * reinstalled
    assert ("reinstalled" in str(extension.work)) is reinstalled
    assert any(finding.rule == "existing.reinstallation" for finding in extension.findings) is reinstalled


# 40 VMs have 40 cores, 320 GiB of memory plus 250 MiB each, and 4,000 GiB of disks.
CASES = [
    (
        "advice: Your servers * the others have 62 cores and * need 40 cores and 329.76 GiB today.",
        HOSTS,
        vm_group(),
        with_storage(),
    ),
    (
        "advice: Your servers * While one * need 62 cores and 263.13 GiB today.",
        HOSTS,
        vm_group(62, memory=4),
        with_storage() | NO_HA,
    ),
    (
        "warning: While one * They are short of 1 core: stop VMs or lend a server.",
        HOSTS,
        vm_group(63, memory=4),
        with_storage() | NO_HA,
    ),
    ("advice: Your servers * need 40 cores and 329.76 GiB today.", HOSTS, vm_group(), with_storage() | {"growth": 10}),
    ("warning: The only server is reinstalled*", [{**HOSTS[0], "count": 1}], vm_group(10), with_storage() | NO_HA),
    ("warning: The existing datastores must be erased * up to 3.9 TiB*", [existing_server()], vm_group(), {}),
    (
        "advice: Proxmox VE cannot use * We assume that 3.9* TiB of the storage system is unassigned*",
        HOSTS,
        vm_group(),
        with_storage("8000 GiB"),
    ),
    ("warning: Proxmox VE cannot use * at least 2 rounds.*", HOSTS, vm_group(), with_storage("7999 GiB")),
    (
        "warning: Proxmox VE cannot use * at least 100 GiB of unassigned space*",
        HOSTS,
        vm_group(),
        {"there": {"storage": [{"kind": "fc", "redundant": True, "usable": "8 TiB", "imported_size": "8 TiB"}]}},
    ),
    (
        "warning: The storage has 3 TiB free; copying the largest VM needs 4 TiB.*",
        HOSTS,
        vm_group(1, disk=4096),
        with_storage("7 TiB", "nfs"),
    ),
]


@pytest.mark.parametrize(("pattern", "servers", "guests", "parts"), CASES)
def test_check_states_its_figures(pattern, servers, guests, parts):
    found = messages(servers, guests, parts)
    assert any(fnmatchcase(message, pattern) for message in found), found


def test_share_with_room_needs_no_new_volumes():
    assert len(messages(HOSTS, vm_group(), with_storage("7999 GiB", "nfs"))) == 1


def test_every_message_has_a_test_case():
    found = [message.split(": ", 1)[1] for _, *case in CASES for message in messages(*case)]
    for module in (reinstallation, array_migration):
        assert uncovered_templates(sentence_templates(module), found) == []


@pytest.mark.parametrize(
    ("hypervisor", "keeps", "count"), [("vmware", False, 1), ("vmware", True, 1), ("proxmox", False, 0)]
)
def test_a_reused_array_needs_new_volumes_with_any_servers(hypervisor, keeps, count):
    array = {"kind": "fc", "redundant": True, "usable": "20 TiB", "imported_size": "20 TiB"}
    design = deal_of(
        20,
        existing__servers=HOSTS,
        existing__storage=[array],
        existing__hypervisor=hypervisor,
        existing__keep_nodes=keeps,
    ).design
    assert sum("VMFS" in str(finding.text) for finding in design.warnings) == count


def test_block_storage_needs_the_full_disk_of_a_vm_that_is_sized_by_usage():
    storage = [{"kind": "iscsi", "usable": "20 TiB", "imported_size": "20 TiB"}]
    usage = {"workload__size_by": "measured", "workload__groups": [vm_group(10, disk=1536, disk_used="500 GiB")]}
    deal = deal_of(existing__servers=HOSTS, existing__storage=storage, existing__hypervisor="vmware", **usage)
    assert deal.assessment.demand.disk_bytes < 10 * 1536 << 30
    assert any("at least 1.5 TiB of unassigned space" in str(finding.text) for finding in deal.design.findings)
