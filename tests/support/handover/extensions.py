"""Extensions of running clusters and other chosen designs, with their handover files."""

from functools import cache

from tests.support.engine import chosen_designs
from tests.support.handover.designs import cached_plan, size_and_offer
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH

_SERVER = {"name": "host", "count": 3, "sockets": 1, "cores": 24, "threads": 48, "memory": "256 GiB"}
_SERVER |= {"free_pcie_slots": 2, "free_bays": 8, "ports": [{"count": 6, "gbps": 25}]}
_SERVER |= {"drives": [{"count": 4, "size": "3.84 TB", "kind": "flash"}]}
_USELESS = {"name": "small", "count": 1, "cores": 4, "memory": "8 GiB"}
_GUESTS = {"name": "Office", "count": 30, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
_FILES = {"name": "Files", "count": 1, "vcpus": 2, "memory": "8 GiB", "disk": "40 TB", "storage": "disk"}
_SAN = [{"kind": "iscsi", "usable": "40 TiB", "redundant": True}]


def _running(topology, guests=(), server=(), more=(), fields=(), **existing):
    existing = {"servers": [_SERVER | dict(server)], "keep_nodes": True, "switch_gbps": 25, **existing}
    return {
        "format": "rackwright-project/1",
        "workload": {"groups": [_GUESTS | dict(guests), *more]},
        "existing": {"topology": topology, "version": "9.0", "subscription": "basic", **existing},
        "backup": {"wanted": False},
        **dict(fields),
    }


RUNNING = {
    "ceph-drives": _running("hci-ceph", {"disk": "400 GiB"}, way="parts"),
    "ceph-nodes": _running("hci-ceph", {"count": 80}, way="nodes", fields={"backup": {"wanted": True}}),
    "ceph-even-nodes": _running("hci-ceph", {"count": 105}, {"count": 4}, way="nodes", quorum_host=True),
    "ceph-hard-disks": _running("hci-ceph", more=[_FILES], way="parts"),
    "ceph-unlisted-drives": _running("hci-ceph", server={"drives": []}),
    "ceph-retire": _running("hci-ceph", retire=1),
    "ceph-new-memory": _running(
        "hci-ceph", server={"memory": "128 GiB", "memory_modules": 8, "free_memory_slots": 0}, way="parts"
    ),
    "ceph-useless-node": _running("hci-ceph", servers=[_USELESS, _SERVER]),
    "mesh-nodes": _running("hci-ceph-mesh", {"count": 80}, way="nodes"),
    "zfs-drives": _running("two-node-replicated", {"count": 10, "disk": "900 GiB"}, {"count": 2}, way="parts"),
    "zfs-third-node": _running("two-node-replicated", {"count": 40}, {"count": 2}, way="nodes"),
    "single-raid": _running("single-raid", {"count": 10, "disk": "900 GiB"}, {"count": 1}, way="parts"),
    "san-nodes": _running("cluster-shared", {"count": 80}, {"drives": []}, storage=_SAN, way="nodes"),
    "to-ceph": _running("cluster-replicated", fields={"preferences": {"topology": "hci-ceph"}}),
    "to-mesh": _running("cluster-replicated", fields={"preferences": {"topology": "hci-ceph-mesh"}}),
    "to-array": _running("hci-ceph", fields={"preferences": {"topology": "cluster-shared", "array": "iscsi"}}),
}
WITHOUT_WORK = ("nothing", "fixed-owned")
DELIVERED = {
    f"delivered-{name}": name
    for name in (
        "fleet",
        "san-reuse",
        "two-sites",
        "vmware-replacement",
        "zfs",
        "nfs",
        "replicas",
        "racks",
        "far",
        "sites",
    )
}
CASES = [*RUNNING, *DELIVERED, *(case for case in chosen_designs.SOUND if case not in WITHOUT_WORK)]


def _grown(name):
    """Return a project whose hardware was delivered, and whose VM disks and memory have grown since."""
    data = cached_plan(name).offer.project.model_dump(mode="json")
    data["existing"] |= {"servers": [], "keep_nodes": True}
    data["existing"]["configuration"] = cached_plan(name).offer.design.configuration.model_dump(mode="json")
    if name == "zfs":  # more than its memory slots hold, so that the single server becomes a cluster
        data["workload"]["groups"][0]["count"] *= 4
    if name == "far":  # its servers have room for half as many VMs again
        data["workload"]["groups"][0]["count"] *= 2
    for group in data["workload"]["groups"]:
        group["count"] += group["count"] // 2 * (group["apart"] is None)
    return Project.model_validate(data)


def project_of(case):
    if case in DELIVERED:
        return _grown(DELIVERED[case])
    return Project.model_validate(RUNNING[case]) if case in RUNNING else chosen_designs.project_of(case)


@cache
def plan_of(case):
    return build_handover_plan(size_and_offer(project_of(case)), {}, bundled_sizer())


@cache
def files_of(case):
    return handover_text_files(plan_of(case), ENGLISH)
