"""Simulated command output of a cluster that was built as designed and has no guests yet."""

import json

from wizard.model.values.units import GIB

PLUGINS = {"zfs": "zfspool", "lvm-thin": "lvmthin", "external": "lvm", "ceph-replicated": "rbd"}


def simulate_cluster_output(design):
    nodes = [
        node_set
        for node_set in design.nodes
        if node_set.role in ("compute", "tie-breaker")
        for _ in range(node_set.count)
    ]
    level = next(line.part[4] for line in design.bill if line.part.startswith("pve-"))
    storage = design.storage
    files = {"resources": []}
    tree = []
    plugin = PLUGINS[storage.kind]
    shared = plugin in ("rbd", "lvm")
    for number, node in enumerate(nodes, 1):
        name = f"pve{number}"
        memory = int(node.memory_bytes * 0.984) - GIB // 2 - 4096 * number
        files["resources"].append(
            {"type": "node", "node": name, "maxcpu": 2 * node.cores, "maxmem": memory, "level": level}
        )
        store = {"type": "storage", "node": name, "plugintype": plugin, "content": "images", "shared": int(shared)}
        for pool in storage.pools or (storage,):
            capacity = pool.nominal_bytes * (1 if shared else 0.96 * pool.copies / len(nodes))
            files["resources"].append({**store, "storage": f"vm{pool.medium}", "maxdisk": int(capacity)})
        cpu = {"model": f"AMD {node.cpu_text} Processor", "sockets": node.sockets, "cores": node.cores}
        files[name] = {"cpuinfo": cpu, "memory": {"total": memory}}
        sizes = dict(
            enumerate(
                (drive.bytes for drive in node.drives if drive.use == "osd" for _ in range(drive.count)), len(tree)
            )
        )
        tree.append({"type": "host", "id": -number, "name": name, "children": list(sizes), "kb_avail": 0})
        tree += [{"type": "osd", "id": n, "kb": size // 1024 - 4096, "kb_used": 0} for n, size in sizes.items()]
    if plugin == "rbd":
        pool = {"type": 1, "size": storage.copies, "min_size": 2, "pg_placement_num": 1}
        files["osds"] = {"nodes": tree}
        files["pools"] = [
            {**pool, "pool_name": name} for name in (".mgr", *(storage_pool.medium for storage_pool in storage.pools))
        ]
        files["health"] = {
            "health": {"status": "HEALTH_OK"},
            "quorum": list(range(design.quorum.monitors)),
            "pgmap": {"bytes_total": storage.raw_bytes, "bytes_used": 0},
        }
    return files


def write_cluster_output(files, folder):
    for name, content in files.items():
        (folder / f"{name}.json").write_text(json.dumps(content), encoding="utf-8")
    return [folder / f"{name}.json" for name in files]
