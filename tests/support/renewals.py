"""A running Ceph cluster of three nodes that needs a fourth, with its subscriptions."""

from datetime import date

from wizard.model.inputs.project import Project

RENEWAL_DAY = date(2027, 1, 5)
NODE_KEYS = {"level": "standard", "count": 3, "due": "2027-03-01"}
BACKUP_KEY = {"product": "pbs", "level": "basic", "count": 1, "due": "2027-09-15"}
_NODES = {
    "name": "PowerEdge R7615",
    "count": 3,
    "cpu": "EPYC 9354P",
    "sockets": 1,
    "cores": 32,
    "memory": "384 GiB",
    "memory_modules": 12,
    "free_memory_slots": 0,
    "drives": [{"count": 3, "size": "3.84 TB", "kind": "flash", "nvme": True}],
    "free_bays": 7,
    "ports": [{"count": 4, "gbps": 25}, {"count": 2, "gbps": 1}],
    "year": 2024,
}
_GROUPS = [
    {"name": "Running today", "count": 45, "vcpus": 4, "memory": "12 GiB", "disk": "180 GiB"},
    {"name": "New ERP", "count": 15, "vcpus": 4, "memory": "24 GiB", "disk": "300 GiB"},
]


def renewal_project(*rows, **existing):
    """Return the project with these rows of subscriptions, by default those of the nodes and of a backup server."""
    cluster = {
        "servers": [_NODES],
        "switch_gbps": 25,
        "keep_nodes": True,
        "hypervisor": "proxmox",
        "topology": "hci-ceph",
    }
    return Project.model_validate(
        {
            "format": "rackwright-project/1",
            "workload": {"groups": _GROUPS, "as_of": RENEWAL_DAY},
            "existing": {**cluster, "subscriptions": rows or (NODE_KEYS, BACKUP_KEY), **existing},
            "customer": {"name": "Example Works"},
            "offer": {"vendor": "Example Systems"},
        }
    )
