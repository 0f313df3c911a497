"""The files that describe a running Proxmox cluster."""

import json

from tests.support.inventory.imported_projects import draft_project
from wizard.inventory.read_inventory import import_files
from wizard.model.inputs.project import Project
from wizard.model.values.units import GIB, TIB

NODE_NAMES = ("pve1", "pve2", "pve3")
NODES = [{"type": "node", "node": name, "maxcpu": 32, "maxmem": 252 * GIB - 9, "level": "b"} for name in NODE_NAMES]
GUESTS = [
    {"type": "qemu", "vmid": vmid, "node": "pve1", "maxcpu": 4, "maxmem": 16 * GIB, "maxdisk": 32 * GIB}
    for vmid in range(100, 116)
]


def storage_rows(plugin, shared=1, name="vms", used=GIB, content="images"):
    row = {"type": "storage", "storage": name, "plugintype": plugin, "shared": shared, "content": content}
    return [{**row, "node": node, "maxdisk": 4 * TIB, "disk": used} for node in NODE_NAMES]


def node_status(cpu="Xeon Gold 6226R", version="8.4.1", threads=32):
    info = {"model": cpu, "sockets": 2, "cores": 32, "cpus": threads}
    return {"cpuinfo": info, "memory": {"total": 252 * GIB - 9}, "pveversion": f"pve-manager/{version}/2a5fa54a"}


def osd_tree(names=NODE_NAMES):
    hosts = [
        {"id": -index - 1, "type": "host", "name": name, "children": list(range(4 * index, 4 * index + 4))}
        for index, name in enumerate(names)
    ]
    osds = [
        {"id": osd_id, "type": "osd", "device_class": "ssd", "kb": 2 << 30, "kb_used": 1, "kb_avail": 1}
        for osd_id in range(12)
    ]
    osds[-1]["status"] = "down"
    osds[-2]["kb"] = 4 << 30
    return {"nodes": hosts + osds}


def write_json_files(folder, **files):
    for name, content in files.items():
        (folder / f"{name}.json").write_text(json.dumps(content), encoding="utf-8")
    return [folder / f"{name}.json" for name in files]


def write_cluster_files(folder):
    return write_json_files(
        folder,
        resources=GUESTS + NODES + storage_rows("rbd"),
        nodes=NODES,
        status={"data": node_status()},
        osds=osd_tree(),
    )


def import_existing(paths):
    return Project.model_validate_json(draft_project(import_files(paths)).model_dump_json()).existing
