"""Projects that extend existing servers."""

from wizard.model.inputs.project import Project

SERVER = {
    "name": "pve",
    "count": 3,
    "sockets": 2,
    "cores": 32,
    "threads": 64,
    "memory": "256 GiB",
    "memory_type": "DDR4",
    "free_memory_slots": 16,
    "drives": [{"count": 8, "size": "3.84 TB", "kind": "flash"}],
    "ports": [{"count": 4, "gbps": 25}],
    "typical_watts": 400,
}


def extension_project(guests=60, *, backup=False, offer=None, **existing):
    group = {"name": "server", "count": guests, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
    return Project.model_validate(
        {
            "format": "rackwright-project/1",
            "workload": {"groups": [group]},
            "existing": {"servers": [SERVER], "keep_nodes": True, "subscription": "standard", **existing},
            "backup": {"wanted": backup},
            "offer": {"vendor": "Example Systems", **(offer or {})},
        }
    )


CASES = {
    "parts": extension_project(),
    "nodes": extension_project(way="nodes"),
    "check": extension_project(10),
    "backup": extension_project(backup=True, servers=[]),
}
