"""A plain “Yes” rests on no assumption and on no rebuild; efficiency cores count as they do in new servers."""

import pytest

from tests.engine.existing.owned import assessed, flash, server, verdict, vms

CEPH = {"topology": "hci-ceph", "switch_gbps": 25}
NAS = {"kind": "nfs", "usable": "90 TiB"}
SHARED = {"topology": "cluster-shared", "storage": [{**NAS, "redundant": True}]}


@pytest.mark.parametrize(
    ("stated", "there", "guests", "condition"),
    [
        ({}, CEPH, vms(), None),
        ({}, SHARED, vms(), None),
        ({}, {"switch_gbps": 25}, vms(), "the topology is “Hyper-converged Ceph”"),
        ({}, {"topology": "hci-ceph"}, vms(), "the network runs at 10 Gbit/s"),
        ({"ports": []}, CEPH, vms(), "the network runs at 10 Gbit/s"),
        ({"drives": flash(kind=None)}, CEPH, vms(), "the drives are as assumed"),
        ({"drives": [{**flash()[0], "assumed": True}]}, CEPH, vms(), "the drives are as assumed"),
        ({"drives": [], "ports": []}, CEPH, vms(), "the storage is sufficient and the network runs at 10 Gbit/s"),
        ({}, {**CEPH, "storage_fill_percent": 81}, vms(), "the storage is sufficient"),
        ({}, {**CEPH, "storage_fill_percent": 80}, vms(), None),
        ({}, SHARED, vms(iops=10), "the storage is sufficient"),
        ({}, {**SHARED, "storage": [NAS]}, vms(), "the storage system is redundant"),
        ({"threads": 32}, SHARED, vms(50), "the processors have no efficiency cores"),
        ({"threads": 32}, SHARED, vms(10), None),
        ({"threads": 32, "cpu": "Xeon Gold 6226R"}, SHARED, vms(50), None),
    ],
)
def test_the_headline_names_what_is_assumed(stated, there, guests, condition):
    found = verdict([server(**stated)], guests, there=there)
    assert (found.verdict, str(found.answer)) == ("enough", f"Yes, if {condition}" if condition else "Yes")


def test_the_headline_of_a_fleet_has_the_conditions_of_every_site():
    servers = [server(site="Wien"), server(site="Graz", drives=flash(kind=None))]
    found = verdict(servers, vms(), vms(site="Graz"), there=CEPH, sites=[{"name": "Wien"}, {"name": "Graz"}])
    assert str(found.answer) == "Yes, if the drives are as assumed"


@pytest.mark.parametrize(
    ("there", "parts", "name"),
    [
        ({"topology": "cluster-replicated"}, {"availability": {"rpo_minutes": 0}}, "Hyper-converged Ceph"),
        ({"topology": "cluster-replicated", "replication": "none"}, {}, "Cluster with ZFS replication"),
        (SHARED, {"preferences": {"topology": "hci-ceph"}}, "Hyper-converged Ceph"),
        ({**CEPH, "switch_gbps": 1}, {}, "Hyper-converged Ceph, full mesh"),
    ],
)
def test_another_topology_is_a_rebuild(there, parts, name):
    ports = [{"count": 4, "gbps": 25}]
    found = verdict([server(ports=ports)], there=there, **parts)
    assert (found.verdict, str(found.answer), found.lasts_until) == ("extend", "No, not as they are", None)
    assert str(found.extension.title) == f"Convert to “{name}”"


def test_retiring_a_node_is_no_rebuild():
    found = verdict([server()], vms(10), there={**SHARED, "retire": 1, "quorum_host": True})
    assert (found.topology, str(found.answer)) == ("two-node-shared", "Yes")


def cores_of_one(**stated):
    rows = verdict([server(**stated)], there=SHARED).lasting
    return next(one.available for one in rows if (one.resource, one.failures) == ("cores", 0)) // 3


@pytest.mark.parametrize(
    ("part", "cpu", "cores"), [("xeon-6740e", "Xeon 6740E", 96), ("xeon-6710e", "Intel(R) Xeon(R) 6710E", 64)]
)
def test_efficiency_cores_count_the_same_in_owned_and_new_servers(part, cpu, cores):
    design = assessed([], there=SHARED, preferences={"cpu": part, "topology": "cluster-shared"}).best.design
    (new,) = (one.figure for one in design.calculations if one.key == "compute.guest_cores_per_node")
    sockets = design.nodes[0].sockets
    assert cores_of_one(cpu=cpu, cores=sockets * cores, threads=sockets * cores) == new < sockets * cores * 0.7


def test_efficiency_cores_outside_the_catalogue_count_as_the_lowest_of_their_generation():
    size = {"cores": 144, "threads": 144}
    assert cores_of_one(cpu="Xeon 6780E", **size) == cores_of_one(cpu="Xeon 6766E", **size) < cores_of_one(**size)
    found = verdict([server(cpu="Xeon 6780E", **size)], vms(200, memory=1), there=SHARED)
    assert found.missing.cores
    assert any("Each Xeon 6780E core" in str(one.text) for one in found.findings)
