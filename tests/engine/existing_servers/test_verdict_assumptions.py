"""An unconditional “Yes” needs no assumption or rebuild; efficiency cores count as in new servers."""

import pytest

from tests.support.engine.owned import (
    assess_with_servers,
    existing_assessment,
    existing_server,
    flash_drives,
    vm_group,
)

CEPH = {"topology": "hci-ceph", "switch_gbps": 25}
NAS = {"kind": "nfs", "usable": "90 TiB"}
SHARED = {"topology": "cluster-shared", "storage": [{**NAS, "redundant": True}]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stated", "there", "guests", "condition"),
    [
        ({}, CEPH, vm_group(), None),
        ({}, SHARED, vm_group(), None),
        ({}, {"switch_gbps": 25}, vm_group(), "the servers store the VMs in Ceph"),
        ({}, {"topology": "hci-ceph"}, vm_group(), "the network runs at 10 Gbit/s or faster"),
        ({"ports": []}, CEPH, vm_group(), "the network runs at 10 Gbit/s"),
        ({"drives": flash_drives(kind=None)}, CEPH, vm_group(), "the drives are as assumed"),
        ({"drives": [{**flash_drives()[0], "assumed": True}]}, CEPH, vm_group(), "the drives are as assumed"),
        ({"drives": [], "ports": []}, CEPH, vm_group(), "the storage is sufficient and the network runs at 10 Gbit/s"),
        ({}, {**CEPH, "storage_fill_percent": 81}, vm_group(), "the storage is sufficient"),
        ({}, {**CEPH, "storage_fill_percent": 80}, vm_group(), None),
        ({}, SHARED, vm_group(iops=10), "the storage is sufficient"),
        ({}, {**SHARED, "storage": [NAS]}, vm_group(), "the storage system is redundant"),
        ({"threads": 32}, SHARED, vm_group(50), "the processors have no efficiency cores"),
        ({"threads": 32}, SHARED, vm_group(10), None),
        ({"threads": 32, "cpu": "Xeon Gold 6226R"}, SHARED, vm_group(50), None),
    ],
)
def test_headline_names_its_assumptions(stated, there, guests, condition):
    result = existing_assessment([existing_server(**stated)], guests, there=there)
    assert (result.verdict, str(result.answer)) == ("enough", f"Yes, if {condition}" if condition else "Yes")


@pytest.mark.slow
def test_the_headline_of_a_fleet_has_the_conditions_of_every_site():
    servers = [existing_server(site="Wien"), existing_server(site="Graz", drives=flash_drives(kind=None))]
    result = existing_assessment(
        servers, vm_group(), vm_group(site="Graz"), there=CEPH, sites=[{"name": "Wien"}, {"name": "Graz"}]
    )
    assert str(result.answer) == "Yes, if the drives are as assumed"


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("there", "parts", "name"),
    [
        ({"topology": "cluster-replicated"}, {"availability": {"rpo_minutes": 0}}, "Hyper-converged Ceph"),
        ({"topology": "cluster-replicated", "replication": "none"}, {}, "Cluster with ZFS replication"),
        (SHARED, {"preferences": {"topology": "hci-ceph"}}, "Hyper-converged Ceph"),
        (CEPH, {"preferences": {"topology": "hci-ceph-mesh"}}, "Hyper-converged Ceph, full mesh"),
    ],
)
def test_another_topology_is_a_rebuild(there, parts, name):
    ports = [{"count": 4, "gbps": 25}, {"count": 2, "gbps": 1}]
    result = existing_assessment([existing_server(ports=ports)], there=there, **parts)
    assert (result.verdict, str(result.answer), result.lasts_until) == ("extend", "No, not as they are", None)
    assert str(result.extension.title) == f"Convert to “{name}”"
    assert any("not the work" in str(finding.text) for finding in result.extension.findings)


def test_running_cluster_keeps_its_topology_although_a_conversion_is_cheaper():
    result = existing_assessment([existing_server(ports=[{"count": 4, "gbps": 25}])], there={**CEPH, "switch_gbps": 1})
    design = result.extension.design
    assert (design.topology, str(result.extension.title)) == ("hci-ceph", "Add 2 switches")
    cables = sum(line.quantity for line in design.bill if line.part.startswith("cable"))
    assert cables == len(design.cabling) == 3 * 2 + 2, "two per server, and two between the switches"


def test_retiring_a_node_is_no_rebuild():
    result = existing_assessment([existing_server()], vm_group(10), there={**SHARED, "retire": 1, "quorum_host": True})
    assert (result.topology, str(result.answer)) == ("two-node-shared", "Yes")


def guest_cores_per_server(**overrides):
    rows = existing_assessment([existing_server(**overrides)], there=SHARED).lasting
    return next(row.available for row in rows if (row.resource, row.failures) == ("cores", 0)) // 3


@pytest.mark.slow
@pytest.mark.parametrize(
    ("part", "cpu", "cores"), [("xeon-6740e", "Xeon 6740E", 96), ("xeon-6710e", "Intel(R) Xeon(R) 6710E", 64)]
)
def test_efficiency_cores_count_the_same_in_owned_and_new_servers(part, cpu, cores):
    design = assess_with_servers([], there=SHARED, preferences={"cpu": part, "topology": "cluster-shared"}).best.design
    (new,) = (
        calculation.figure for calculation in design.calculations if calculation.key == "compute.guest_cores_per_node"
    )
    sockets = design.nodes[0].sockets
    assert (
        guest_cores_per_server(cpu=cpu, cores=sockets * cores, threads=sockets * cores) == new < sockets * cores * 0.7
    )


@pytest.mark.slow
def test_unlisted_efficiency_cpu_counts_as_lowest_of_its_generation():
    size = {"cores": 144, "threads": 144}
    assert (
        guest_cores_per_server(cpu="Xeon 6780E", **size)
        == guest_cores_per_server(cpu="Xeon 6766E", **size)
        < guest_cores_per_server(**size)
    )
    result = existing_assessment([existing_server(cpu="Xeon 6780E", **size)], vm_group(200, memory=1), there=SHARED)
    assert result.missing.cores
    assert any("Each Xeon 6780E core" in str(finding.text) for finding in result.findings)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("memory", "answer"), [(200, "Yes"), (90, "Yes, if the hard disks form 3-way mirrors"), (60, "No, short of")]
)
def test_hard_disks_count_as_mirrors_if_a_larger_pool_would_need_too_much_memory(memory, answer):
    """Six 20 TB disks give 80 TB as RAIDZ2 and 40 TB as 3-way mirrors; the ARC needs 1 GiB per TiB."""
    server = existing_server(1, memory=f"{memory} GiB", drives=flash_drives(6, "20 TB", "disk"))
    guests = vm_group(1, memory=40, disk=10_000, storage="disk")
    result = existing_assessment([server], guests, there={"topology": "single-zfs"}, availability={"ha": False})
    assert str(result.answer).startswith(answer)
    assert ("mirrors" in str(result.answer)) == ("mirrors" in answer)
