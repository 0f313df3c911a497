"""The files of a Proxmox VE cluster, together in any order or one after the other."""

import json
from itertools import permutations

import pytest

from wizard.flow.inventory.file_drop import preview_drop
from wizard.flow.inventory.importing import draft_project, merge_existing_servers
from wizard.flow.project.pseudonyms import pseudonymise_project
from wizard.importers.inventory.read import import_files
from wizard.model.project import Existing, Project
from wizard.model.units import GIB, TIB

NAMES = ("pve1", "pve2", "pve3")
NODES = [{"type": "node", "node": name, "maxcpu": 32, "maxmem": 252 * GIB - 9, "level": "b"} for name in NAMES]
GUESTS = [
    {"type": "qemu", "vmid": at, "node": "pve1", "maxcpu": 4, "maxmem": 16 * GIB, "maxdisk": 32 * GIB}
    for at in range(100, 116)
]


def stores(plugin, shared=1, name="vms", used=GIB, content="images"):
    row = {"type": "storage", "storage": name, "plugintype": plugin, "shared": shared, "content": content}
    return [{**row, "node": node, "maxdisk": 4 * TIB, "disk": used} for node in NAMES]


def status(cpu="Xeon Gold 6226R", version="8.4.1", threads=32):
    info = {"model": cpu, "sockets": 2, "cores": 32, "cpus": threads}
    return {"cpuinfo": info, "memory": {"total": 252 * GIB - 9}, "pveversion": f"pve-manager/{version}/2a5fa54a"}


def tree(names=NAMES):
    hosts = [
        {"id": -at - 1, "type": "host", "name": name, "children": list(range(4 * at, 4 * at + 4))}
        for at, name in enumerate(names)
    ]
    osds = [
        {"id": at, "type": "osd", "device_class": "ssd", "kb": 2 << 30, "kb_used": 1, "kb_avail": 1} for at in range(12)
    ]
    osds[-1]["status"], osds[-2]["kb"] = "down", 4 << 30
    return {"nodes": hosts + osds}


def saved(folder, **files):
    for name, content in files.items():
        (folder / f"{name}.json").write_text(json.dumps(content), encoding="utf-8")
    return [folder / f"{name}.json" for name in files]


def whole(folder):
    return saved(folder, resources=GUESTS + NODES + stores("rbd"), nodes=NODES, status={"data": status()}, osds=tree())


def existing(paths):
    return Project.model_validate_json(draft_project(import_files(paths)).project.model_dump_json()).existing


def test_any_order_gives_the_same_cluster(tmp_path):
    (found,) = {existing(paths) for paths in permutations(whole(tmp_path))}
    assert (found.topology, found.version, found.subscription, found.keep_nodes) == ("hci-ceph", "8.4.1", "basic", True)
    assert found.storage == ()
    assert [
        (one.name, one.count, one.cores, [(d.count, d.size // TIB) for d in one.drives]) for one in found.servers
    ] == [("pve1, pve2", 2, 32, [(4, 2)]), ("pve3", 1, 32, [(1, 4), (2, 2)])]
    assert all(
        preview_drop([path], at_start=True).title.template == "Import this inventory"
        for path in (tmp_path, *whole(tmp_path))
    )


def test_files_that_come_later_complete_it_and_keep_what_was_entered(tmp_path):
    paths = whole(tmp_path)
    found = existing(paths[:1])
    assert (found.servers[0].cores, found.servers[0].threads) == (16, 32)
    found = found.model_copy(update={"servers": (found.servers[0].model_copy(update={"free_bays": 4}),)})
    for path in reversed(paths):
        found = merge_existing_servers(found, import_files([path]), append=False)
    assert found.servers == tuple(one.model_copy(update={"free_bays": 4}) for one in existing(paths).servers)


def test_other_servers_go_only_where_they_are_replaced(tmp_path):
    before, inventory = Existing(servers=[{"count": 2, "cores": 8, "memory": "64 GiB"}]), import_files(whole(tmp_path))
    assert merge_existing_servers(before, inventory).servers == (*before.servers, *inventory.servers)
    assert merge_existing_servers(before, inventory, append=False).servers == inventory.servers


def test_a_status_goes_to_the_node_that_its_file_names(tmp_path):
    found = existing(
        saved(tmp_path, nodes=NODES, status_pve2=status("EPYC 7302", "8.10.0"), pve1=status(), x=status(version="9.0"))
    )
    assert [(one.name, one.cpu) for one in found.servers] == [("pve1, pve3", "Xeon Gold 6226R"), ("pve2", "EPYC 7302")]
    assert found.version == "8.4.1"


@pytest.mark.parametrize(
    ("rows", "topology", "kinds", "drives"),
    [
        (
            stores("nfs") + stores("nfs", name="same-volume") + stores("lvmthin", 0, "local", 0),
            "cluster-shared",
            ["nfs"],
            [],
        ),
        (stores("rbd") + stores("rbd", name="second", used=5), "cluster-shared", ["ceph"], []),
        (
            stores("zfspool", 0) + stores("dir", 0, "local") + stores("nfs", name="b", content="backup"),
            "cluster-replicated",
            [],
            [2],
        ),
        (stores("lvmthin", 0), None, [], [2]),
    ],
)
def test_each_storage_counts_once(tmp_path, rows, topology, kinds, drives):
    found = existing(saved(tmp_path, resources=NODES + rows, elsewhere=tree("abc")))
    assert (found.topology, [one.kind for one in found.storage]) == (topology, kinds)
    assert [one.count for one in found.servers[0].drives] == drives


@pytest.mark.parametrize(
    ("words", "files"),
    [
        ("not assessed: pve4", {"a": [*NODES, {"type": "node", "node": "pve4"}]}),
        ("two threads per core", {"a": NODES}),
        ("matches no node", {"a": NODES, "b": status(threads=64)}),
        ("have different subscriptions", {"a": [NODES[0], NODES[1] | {"level": ""}]}),
        ("are counted only if", {"a": tree()}),
        ("assumed to run on the nodes", {"a": NODES + stores("rbd")}),
        ("imported as existing storage", {"a": NODES + stores("lvm")}),
        ("a mirror of two", {"a": NODES + stores("zfspool", 0)}),
    ],
)
def test_what_is_assumed_is_said(tmp_path, words, files):
    assert any(words in one.text for one in import_files(saved(tmp_path, **files)).audit)
    assert not any(words in one.text for one in import_files(whole(tmp_path)).audit)


@pytest.mark.parametrize(("stored", "disk"), [(100 * GIB, 32), (2 * TIB, 128)])
def test_data_beyond_the_first_disks_is_sized(tmp_path, stored, disk):
    df = {"stats": {"total_bytes": 24 * TIB, "total_avail_bytes": TIB}, "pools": [{"stats": {"stored": stored}}]}
    (group,) = draft_project(import_files(whole(tmp_path) + saved(tmp_path, df=df))).project.workload.groups
    assert (group.count, group.disk) == (16, disk * GIB)


def test_a_pseudonym_keeps_the_model_only(tmp_path):
    project = draft_project(import_files(saved(tmp_path, a=[NODES[0] | {"node": "secret-r640"}]))).project
    assert pseudonymise_project(project)[0].existing.servers[0].name == "server-1 R640"


def test_as_powershell_saves_them(tmp_path):
    paths = whole(tmp_path)
    expected = existing(paths)
    for path in paths:
        path.write_text(path.read_text(encoding="utf-8"), encoding="utf-16")
    assert existing(paths) == expected
