"""Projects that differ in the customer's switches, storage, rooms and servers."""

from itertools import combinations
from random import Random

from tests.support.days import DAY
from tests.support.deals import SIZER, vm_groups
from wizard.model.inputs.project import Project

OWN_PORTS = ({10: 2}, {10: 4}, {10: 2, 1: 2}, {25: 2, 1: 2}, {25: 2, 10: 2}, {25: 4}, {10: 1, 1: 2}, {1: 4})
"""The number of a reused server's ports, by their speed."""
_BACKUPS = ({"wanted": False}, {}, {}, {"offsite": "one-way"}, {"offsite": "hosted"}, {"tape": True})


def design_of(project):
    return SIZER.size(project, DAY, depth="design").chosen


def reused_servers(ports, *, count=3, slots=2, has_drives=True, **existing):
    """Return a project that keeps equal servers with these ports. The keywords are further existing equipment."""
    server = {"count": count, "sockets": 2, "cores": 32, "memory": "384 GiB", "year": 2023, "free_pcie_slots": slots}
    server["ports"] = [{"count": number, "gbps": gbps} for gbps, number in ports.items()]
    if has_drives:
        server["drives"] = [{"count": 4, "size": "3.84 TB", "kind": "flash"}]
    data = {
        "format": "rackwright-project/1",
        "workload": {"groups": vm_groups((24, 2, 8, 100))},
        "availability": {"rpo_minutes": 15 if count == 2 else 0},
        "existing": {"keep_nodes": True, "hypervisor": "vmware", "servers": [server], **existing},
    }
    return Project.model_validate(data)


def seeded_project(seed, connector=None):
    dice = Random(seed)
    vms = dice.choice((6, 12, 20, 35, 55, 90, 160, 300))
    existing = {"switch_gbps": dice.choice((None, None, 10, 10, 25, 1 if vms < 60 else 10))}
    existing["switch_connector"] = connector
    layout = dice.choice(("one", "one", "one", "rooms", "standby", "branches"))
    data = {
        "format": "rackwright-project/1",
        "workload": {"groups": vm_groups((vms // 5, 8, 32, 400), (vms - vms // 5, 2, dice.choice((4, 8, 12)), 100))},
        "availability": {"rpo_minutes": dice.choice((0, 15)), "survive_site_loss": layout in ("rooms", "standby")},
        "preferences": {"vendor": dice.choice((None, None, "Dell", "HPE", "Lenovo", "Supermicro"))},
        "backup": dice.choice(_BACKUPS),
        "existing": existing,
        **_sites(layout, dice.choice((10, 25, 100))),
    }
    if layout == "branches":
        data["workload"]["groups"].append({**vm_groups((2, 2, 8, 150))[0], "name": "Till", "site": "Shop"})
    keeps = None if layout == "rooms" else dice.choice((None, None, None, "storage", "servers", "both"))
    if keeps in ("storage", "both"):
        kind = dice.choice(("iscsi", "iscsi", "nfs", "fc"))
        existing["storage"] = [{"kind": kind, "usable": f"{10 + vms // 2} TiB", "redundant": True}]
    if keeps in ("servers", "both"):
        ports = [{"count": count, "gbps": gbps} for gbps, count in dice.choice(OWN_PORTS).items()]
        server = {"count": 3 + vms // 60, "sockets": 2, "cores": 32, "memory": "512 GiB", "year": 2022, "ports": ports}
        existing |= {"keep_nodes": True, "hypervisor": "vmware", "servers": [server]}
        data["preferences"] = {}
    return Project.model_validate(data)


def _sites(layout, room_gbps):
    if layout == "branches":
        return {"sites": [{"name": "Kassel"}, {"name": "Shop", "role": "branch", "count": 3, "ha": False}]}
    if layout == "standby":
        link = {"between": ["Kassel", "Fulda"], "rtt_ms": 12, "gbps": 1}
        return {"sites": [{"name": "Kassel"}, {"name": "Fulda", "role": "standby"}], "site_links": [link]}
    if layout == "rooms":
        sites = [{"name": "East"}, {"name": "West", "role": "data"}, {"name": "Gate", "role": "witness"}]
        pairs = combinations((site["name"] for site in sites), 2)
        links = [{"between": pair, "rtt_ms": 0.5, "gbps": 1 if "Gate" in pair else room_gbps} for pair in pairs]
        return {"sites": sites, "site_links": links}
    return {}
