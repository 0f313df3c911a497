"""Import of a Proxmox VE cluster's files, together in any order or one at a time."""

from itertools import permutations

import pytest

from tests.support.inventory.cluster_files import (
    NODES,
    import_existing,
    node_status,
    osd_tree,
    storage_rows,
    write_cluster_files,
    write_json_files,
)
from tests.support.inventory.imported_projects import draft_project
from wizard.inventory.file_drop import preview_drop
from wizard.inventory.importing import merge_existing_servers
from wizard.inventory.read_inventory import import_files
from wizard.inventory.reading.equipment import installed_memory
from wizard.model.inputs.project import Existing
from wizard.model.values.units import GIB, TIB
from wizard.sending.pseudonyms import pseudonymise_project


@pytest.mark.slow
def test_any_order_gives_the_same_cluster(tmp_path):
    (cluster,) = {import_existing(paths) for paths in permutations(write_cluster_files(tmp_path))}
    assert (cluster.topology, cluster.version, cluster.subscription, cluster.keep_nodes) == (
        "hci-ceph",
        "8.4.1",
        "basic",
        True,
    )
    assert cluster.storage == ()
    assert [
        (server.name, server.count, server.cores, [(drive.count, drive.size // TIB) for drive in server.drives])
        for server in cluster.servers
    ] == [("pve1, pve2", 2, 32, [(4, 2)]), ("pve3", 1, 32, [(1, 4), (2, 2)])]
    assert all(
        preview_drop([path], at_start=True).title.template == "Import this VM list"
        for path in (tmp_path, *write_cluster_files(tmp_path))
    )


def test_later_files_complete_the_cluster_and_keep_user_input(tmp_path):
    paths = write_cluster_files(tmp_path)
    cluster = import_existing(paths[:1])
    assert (cluster.servers[0].cores, cluster.servers[0].threads) == (16, 32)
    cluster = cluster.model_copy(update={"servers": (cluster.servers[0].model_copy(update={"free_bays": 4}),)})
    for path in reversed(paths):
        cluster = merge_existing_servers(cluster, import_files([path]), append=False)
    assert cluster.servers == tuple(
        server.model_copy(update={"free_bays": 4}) for server in import_existing(paths).servers
    )


def test_existing_servers_are_removed_only_when_not_appending(tmp_path):
    before = Existing(servers=[{"count": 2, "cores": 8, "memory": "64 GiB"}])
    inventory = import_files(write_cluster_files(tmp_path))
    assert merge_existing_servers(before, inventory).servers == (*before.servers, *inventory.servers)
    assert merge_existing_servers(before, inventory, append=False).servers == inventory.servers


def test_status_file_is_matched_to_a_node_by_file_name(tmp_path):
    cluster = import_existing(
        write_json_files(
            tmp_path,
            nodes=NODES,
            status_pve2=node_status("EPYC 7302", "8.10.0"),
            pve1=node_status(),
            x=node_status(version="9.0"),
        )
    )
    assert [(server.name, server.cpu) for server in cluster.servers] == [
        ("pve1, pve3", "Xeon Gold 6226R"),
        ("pve2", "EPYC 7302"),
    ]
    assert cluster.version == "8.4.1"


@pytest.mark.parametrize(
    ("rows", "topology", "kinds", "drives"),
    [
        (
            storage_rows("nfs") + storage_rows("nfs", name="same-volume") + storage_rows("lvmthin", 0, "local", 0),
            "cluster-shared",
            ["nfs"],
            [],
        ),
        (storage_rows("rbd") + storage_rows("rbd", name="second", used=5), "cluster-shared", ["ceph"], []),
        (
            storage_rows("zfspool", 0)
            + storage_rows("dir", 0, "local")
            + storage_rows("nfs", name="b", content="backup"),
            "cluster-replicated",
            [],
            [2],
        ),
        (storage_rows("lvmthin", 0), None, [], [2]),
    ],
)
def test_each_storage_counts_once(tmp_path, rows, topology, kinds, drives):
    cluster = import_existing(write_json_files(tmp_path, resources=NODES + rows, elsewhere=osd_tree("abc")))
    assert (cluster.topology, [storage.kind for storage in cluster.storage]) == (topology, kinds)
    assert [drive.count for drive in cluster.servers[0].drives] == drives


@pytest.mark.parametrize(
    ("words", "files"),
    [
        ("not assessed: pve4", {"a": [*NODES, {"type": "node", "node": "pve4"}]}),
        ("two threads per core", {"a": NODES}),
        ("matches no node", {"a": NODES, "b": node_status(threads=64)}),
        ("have different subscriptions", {"a": [NODES[0], NODES[1] | {"level": ""}]}),
        ("are counted only if", {"a": osd_tree()}),
        ("assumed to run on the nodes", {"a": NODES + storage_rows("rbd")}),
        ("imported as existing storage", {"a": NODES + storage_rows("lvm")}),
        ("a mirror of two", {"a": NODES + storage_rows("zfspool", 0)}),
    ],
)
def test_assumptions_are_reported_in_the_audit(tmp_path, words, files):
    assert any(words in entry.text for entry in import_files(write_json_files(tmp_path, **files)).audit)
    assert not any(words in entry.text for entry in import_files(write_cluster_files(tmp_path)).audit)


@pytest.mark.parametrize(("stored", "disk"), [(100 * GIB, 32), (2 * TIB, 128)])
def test_stored_data_exceeding_boot_disks_increases_disk_size(tmp_path, stored, disk):
    df = {"stats": {"total_bytes": 24 * TIB, "total_avail_bytes": TIB}, "pools": [{"stats": {"stored": stored}}]}
    (group,) = draft_project(
        import_files(write_cluster_files(tmp_path) + write_json_files(tmp_path, df=df))
    ).workload.groups
    assert (group.count, group.disk) == (16, disk * GIB)


def test_pseudonymised_server_name_keeps_only_the_model(tmp_path):
    project = draft_project(import_files(write_json_files(tmp_path, a=[NODES[0] | {"node": "secret-r640"}])))
    assert pseudonymise_project(project)[0].existing.servers[0].name == "server-1 R640"


def test_utf16_files_saved_by_powershell_are_imported(tmp_path):
    paths = write_cluster_files(tmp_path)
    expected = import_existing(paths)
    for path in paths:
        path.write_text(path.read_text(encoding="utf-8"), encoding="utf-16")
    assert import_existing(paths) == expected


@pytest.mark.parametrize(
    ("reported", "installed"),
    [(0.5, 1), (15.5, 16), (62.6, 64), (94.1, 96), (251.5, 256), (256, 256), (377.4, 384), (1133, 1152), (1511, 1536)],
)
def test_reported_memory_is_rounded_up_to_the_installed_size(reported, installed):
    """The sizing deducts the kernel's part from the installed memory, so it must not be missing already."""
    assert installed_memory(int(reported * GIB)) == installed * GIB


@pytest.mark.parametrize(("plugin", "is_assumed"), [("lvm", True), ("nfs", False)])
def test_the_protocol_of_shared_lvm_is_assumed(tmp_path, plugin, is_assumed):
    [array] = import_existing(write_json_files(tmp_path, a=NODES + storage_rows(plugin))).storage
    assert array.is_kind_assumed == is_assumed
