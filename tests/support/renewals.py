"""A running Ceph cluster of three nodes that needs a fourth, with its subscriptions."""

from datetime import date

from wizard.model.inputs.project import Project

RENEWAL_DAY = date(2027, 1, 5)
NODE_KEYS = {"level": "standard", "count": 3, "due": "2027-03-01"}
BACKUP_KEY = {"product": "pbs", "level": "basic", "count": 1, "due": "2027-09-15"}
CEPH_NODES = {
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
        "servers": [CEPH_NODES],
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


SECRET_KEY = "0f1e2d3c4b"
SECRET_ID = "A1B2C3D4E5F60718293A4B5C6D7E8F90"
_REPORT = """==== general system info ====

# hostname
{node}

# pvesubscription get
checktime: 1799000000
key: pve2s-{key}
level: s
nextduedate: {due}
productname: Proxmox VE Standard Subscription 2 CPUs/year
serverid: {server}
sockets: 1
status: active

# lscpu
CPU(s):                 64
Model name:             Example Processor 32-Core
Core(s) per socket:     32
Socket(s):              1

# pvesh get /cluster/resources --type node --output-format=yaml
---
{nodes}

==== info about virtual guests ====

# qm list
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       10{number} web-{node}             running    4096              32.00 1234

# cat /etc/pve/qemu-server/10{number}.conf
cores: 2
memory: 4096
scsi0: vms:vm-10{number}-disk-0,size=32G

# pct list
"""
_NODE = """- id: node/pve{0}
  level: s
  maxcpu: 64
  maxmem: 270000000000
  node: pve{0}
  status: online
  type: node"""


def write_report(folder, number, due="2027-03-01"):
    """Write the ``pvereport`` of one of four nodes with invented keys, and return its path."""
    nodes = "\n".join(_NODE.format(other) for other in range(1, 5))
    text = _REPORT.format(node=f"pve{number}", number=number, due=due, key=SECRET_KEY, server=SECRET_ID, nodes=nodes)
    path = folder / f"pve{number}-report.txt"
    path.write_text(text, encoding="utf-8")
    return path
