"""The features of a whole deal, each as a change to one base project, so that they can be combined."""

import random
from functools import cache
from itertools import combinations

from tests.support.days import DAY
from tests.support.engine.sites import servers
from tests.support.prices.configured_servers import with_quoted_nodes
from tests.support.prices.server_quotes import quote
from wizard.flow.sizing import bundled_sizer
from wizard.flow.steps import new_project
from wizard.model.inputs.project import Project
from wizard.persistence.projects import plain_project
from wizard.prices.quotes.configured_server import ConfiguredServer, sketch_chassis, sketch_content

SIZER = bundled_sizer()
MAIN = "Works"
ROOMS = ("Works", "Annex")
HOST = {
    "name": "Old host",
    "cpu": "Xeon Gold 6342",
    "sockets": 2,
    "cores": 48,
    "threads": 96,
    "memory": "512 GiB",
    "memory_type": "DDR4 RDIMM",
    "free_memory_slots": 16,
    "drives": [{"count": 4, "size": "3.84 TB", "kind": "flash"}],
    "free_bays": 4,
    "ports": [{"count": 4, "gbps": 25}, {"count": 2, "gbps": 10}],
    "year": 2023,
}


def _name_main_site(data):
    data["sites"] = data["sites"] or [{"name": MAIN, "role": "data"}]


def _add_site(data, name, role, rtt_ms, gbps, **fields):
    _name_main_site(data)
    data["site_links"] += [
        {"between": [site["name"], name], "rtt_ms": rtt_ms, "gbps": gbps}
        for site in data["sites"]
        if site["role"] == "data"
    ]
    data["sites"].append({"name": name, "role": role, **fields})


def _rooms(data):
    _add_site(data, "Annex", "data", 0.3, 25)
    _add_site(data, "Gate", "witness", 2, 1)
    data["availability"]["survive_site_loss"] = True


def _shop(name, ha=False, **fields):
    def add(data):
        _add_site(data, name, "branch", 20, 0.2, ha=ha, **fields)
        data["workload"]["groups"].append(servers(2, name=f"Till {name}", vcpus=2, memory="4 GiB", site=name))

    return add


def _standby(data):
    _add_site(data, "Depot", "standby", 12, 1)


def _standby_on_old_hosts(data):
    _standby(data)
    data["availability"]["site_rpo_minutes"] = 60
    _keep(data, [{**HOST, "count": 3, "site": "Depot"}])


def _keep(data, hosts, **fields):
    data["existing"] |= {"servers": [*data["existing"].get("servers", ()), *hosts], "keep_nodes": True, **fields}


def _hosts(data, **changes):
    rooms = ROOMS if data["availability"].get("survive_site_loss") else (None,)
    return [{**HOST, "count": 4 // len(rooms), "site": room, **changes} for room in rooms]


def _running(data, **changes):
    topology = "stretch-ceph" if data["availability"].get("survive_site_loss") else "hci-ceph"
    _keep(data, _hosts(data, **changes), topology=topology)


def _with_useless_host(data):
    _running(data, memory="128 GiB", memory_modules=8, free_memory_slots=0)
    _keep(data, [{"name": "small", "count": 1, "cores": 2, "memory": "4 GiB"}])


def _delivered(data):
    """The customer has what was offered for the main site alone, with more VMs."""
    alone = project_data(["rooms"] if data["availability"].get("survive_site_loss") else [], 36)
    alone["preferences"]["topology"] = "stretch-ceph" if len(alone["sites"]) > 1 else "hci-ceph"
    configuration = SIZER.size(Project.model_validate(alone), DAY, depth="offered").chosen.configuration
    data["existing"] |= {"configuration": configuration, "keep_nodes": True}


def _pin(**pins):
    return lambda data: data["preferences"].update(pins)


def _site_pins(data):
    _name_main_site(data)
    for site in data["sites"]:
        if site["role"] != "witness":
            site["preferences"] = {"sockets": 2} if site["role"] == "data" else {"memory_per_node": "768 GiB"}


def _topology_pin(data):
    data["preferences"]["topology"] = "stretch-ceph" if data["availability"].get("survive_site_loss") else "hci-ceph"


def _small_pin(data):
    _name_main_site(data)
    data["sites"][0]["preferences"] = {"nodes_per_site": 3, "memory_per_node": "64 GiB"}


def _licences(data):
    for group in data["workload"]["groups"]:
        group["software"] = ["windows-server"]


def _site_rpo(data):
    data["backup"] = {"wanted": True, "offsite": "one-way"}
    data["availability"].setdefault("site_rpo_minutes", 1440)


def _manual_restart(data):
    if not data["availability"].get("survive_site_loss"):
        data["availability"] |= {"ha": False, "rto_minutes": 240}


def _as_used(data):
    data["workload"] |= {"size_by": "measured", "shrink_memory": False}
    load = {"cpu_percent": 20, "statistic": "snapshot", "core_points": 6}
    for group in data["workload"]["groups"]:
        group |= {"measured": load, "disk_used": "40 GiB"}


def _storage_qdevice(data):
    data["existing"]["qdevice_on_storage"] = True


def _lvm_shop(data):
    _shop("Outlet", preferences={"topology": "single-disk", "single_drive": "lvm-thin"})(data)
    data["availability"]["disk_failures"] = 0


def _erasure(data):
    """An archive on an erasure-coded pool. Across rooms it is refused, so it keeps its replicas there."""
    protection = "replicas" if data["availability"].get("survive_site_loss") else "erasure"
    data["workload"]["groups"].append(servers(1, name="Archive", disk="6 TiB", protection=protection))


def _gpus(data):
    groups = data["workload"]["groups"]
    groups.append(servers(6, name="CAD", gpu={"memory": "8 GiB"}))
    groups.append(servers(1, name="lab", gpu={"cards": 1}, ha=False))


def _without_backup(data):
    data["workload"]["groups"].append(servers(2, name="Recorder", backup=False))


def _dmz(data):
    data["workload"]["groups"].append(servers(4, name="Web", vcpus=2, memory="4 GiB", cluster="DMZ"))


def _sql_cluster(data):
    """A second Ceph cluster, which uses the switches of the first."""
    data["workload"]["groups"].append(servers(12, name="SQL", software=["sql-server-standard"], cluster="SQL"))
    is_stretched = data["availability"].get("survive_site_loss")
    data["clusters"] = [{"name": "SQL", "preferences": {} if is_stretched else {"topology": "hci-ceph"}}]


FEATURES = {
    "site name": _name_main_site,
    "rooms": _rooms,
    "branch": _shop("Shop"),
    "branches": _shop("Kiosk", count=3),
    "standby": _standby,
    "old standby": _standby_on_old_hosts,
    "running": _running,
    "running short": lambda data: _running(data, memory="128 GiB"),
    "useless host": _with_useless_host,
    "vmware": lambda data: _keep(data, _hosts(data), hypervisor="vmware"),
    "delivered": _delivered,
    "GPUs": _gpus,
    "without backup": _without_backup,
    "pin": _pin(vm_gbps=25),
    "site pins": _site_pins,
    "topology pin": _topology_pin,
    "small pin": _small_pin,
    "configured": lambda data: None,
    "budget": lambda data: data.update(budget={"net": 75_000}),
    "licences": _licences,
    "air gap": lambda data: data.update(air_gapped=True),
    "off-site": lambda data: data.update(backup={"wanted": True, "offsite": "one-way"}),
    "site RPO": _site_rpo,
    "manual restart": _manual_restart,
    "as used": _as_used,
    "mail gateways": lambda data: data.update(mail_gateways=2),
    "storage QDevice": _storage_qdevice,
    "LVM shop": _lvm_shop,
    "erasure": _erasure,
    "DMZ": _dmz,
    "SQL cluster": _sql_cluster,
    "UPS": _pin(ups=True),
    "branch RPO": _shop("Store", ha=True, rpo_minutes=15),
    "data growth": lambda data: data["workload"].update(data_growth_percent_per_year=15),
}
"""The features in the order in which they are applied."""
_ALTERNATIVES = (
    {"standby", "old standby"},
    {"running", "running short", "useless host", "vmware", "delivered"},
    {"old standby", "delivered"},
    {"site pins", "small pin"},
    {"off-site", "site RPO"},
    {"erasure", "small pin"},
    {"erasure", "configured"},
    {"LVM shop", "old standby"},
    {"LVM shop", "manual restart"},
)
"""Features that fill the same fields or contradict each other, so that a project has at most one of each set."""


def combinations_of(size):
    return [names for names in combinations(FEATURES, size) if is_possible(names)]


def is_possible(names):
    return all(len(options.intersection(names)) < 2 for options in _ALTERNATIVES)


def expects_blocker(names):
    return "small pin" in names or {"GPUs", "configured"} <= set(names)


def pair_cover(size=4):
    """Return few sets of up to ``size`` features that contain every possible pair.

    A blocker ends most checks early and would hide the other pairs of its set, so its pair stays alone.
    """
    blocked = [pair for pair in combinations_of(2) if expects_blocker(pair)]
    uncovered = [pair for pair in combinations_of(2) if not expects_blocker(pair)]
    cover = []
    while uncovered:
        names = uncovered[0]
        while len(names) < size and (larger := _with_best_feature(names, set(uncovered))):
            names = larger
        cover.append(names)
        uncovered = [pair for pair in uncovered if not set(pair) <= set(names)]
    return cover + blocked


def _with_best_feature(names, uncovered):
    """Return the set with the further feature that adds the most uncovered pairs, or None if none adds any."""

    def new_pairs(chosen):
        return len(uncovered.intersection(combinations(chosen, 2)))

    extended = [tuple(name for name in FEATURES if name in {*names, further}) for further in FEATURES]
    allowed = [chosen for chosen in extended if is_possible(chosen) and not expects_blocker(chosen)]
    best = max(allowed, key=new_pairs)
    return best if new_pairs(best) > new_pairs(names) else None


def seeded_triples(count):
    triples = combinations_of(3)
    return random.Random(3).sample(triples, min(count, len(triples)))


def project_data(names, guests=30):
    """Return a project as the window starts it: with default answers, and without a site unless a feature needs one."""
    data = {
        **plain_project(new_project()),
        "customer": {"name": "Imaginary Instruments Ltd"},
        "offer": {"vendor": "Example Systems Ltd"},
        "workload": {"groups": [servers(guests)]},
        "sites": [],
        "site_links": [],
        "availability": {},
        "existing": {},
        "preferences": {},
    }
    for name, add_feature in FEATURES.items():
        if name in names:
            add_feature(data)
    return data


@cache
def project_with(*names):
    project = Project.model_validate(project_data(names))
    if "configured" not in names:
        return project
    server_quote = quote(count=4)
    parts = {row.text: sketch_content(row.text, server_quote.name, SIZER.catalogue) for row in server_quote.contents}
    server = ConfiguredServer(server_quote, sketch_chassis(server_quote, parts, SIZER.catalogue), parts)
    return with_quoted_nodes(project, server, SIZER, DAY)
