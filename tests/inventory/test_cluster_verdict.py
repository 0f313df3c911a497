"""The verdict on an imported Proxmox VE cluster agrees with the files of the cluster."""

import pytest

from tests.support.days import DAY
from tests.support.inventory.cluster_files import NODE_NAMES, write_json_files
from tests.support.inventory.imported_projects import draft_project
from wizard.flow.sizing import bundled_sizer
from wizard.inventory.importing import merge_existing_servers
from wizard.inventory.read_inventory import import_files
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import ImportChoices
from wizard.model.values.units import GIB


def node_rows(count=3):
    return [{"type": "node", "node": name, "maxcpu": 48, "maxmem": 256 * GIB} for name in NODE_NAMES[:count]]


def guest_rows(count=10, disk=50, first_vmid=100, **overrides):
    row = {"type": "qemu", "node": "pve1", "maxcpu": 2, "maxmem": 4 * GIB, "maxdisk": disk * GIB, **overrides}
    return [{**row, "vmid": first_vmid + n} for n in range(count)]


def storage_rows(plugin, *used, size=4000, content="images,rootdir"):
    row = {"type": "storage", "storage": plugin, "plugintype": plugin, "content": content, "maxdisk": size * GIB}
    shared = int(plugin in ("nfs", "cifs", "rbd"))
    return [{**row, "shared": shared, "node": NODE_NAMES[n], "disk": gib * GIB} for n, gib in enumerate(used)]


def osd_tree():
    hosts = [{"id": -n - 1, "type": "host", "name": NODE_NAMES[n], "children": [2 * n, 2 * n + 1]} for n in range(3)]
    osd = {"type": "osd", "device_class": "ssd", "kb": 4 << 30, "kb_used": 1, "kb_avail": 1}
    return {"nodes": hosts + [{**osd, "id": n} for n in range(6)]}


def ceph_pool(size, min_size, name="vms"):
    return {"pool_name": name, "type": 1, "size": size, "min_size": min_size, "pg_placement_num": 32}


@pytest.fixture
def sized(tmp_path):
    def size(rows, basis="disk", **files):
        project = draft_project(
            import_files(write_json_files(tmp_path, resources=rows, **files)), ImportChoices(storage=basis)
        )
        return bundled_sizer().size(Project.model_validate_json(project.model_dump_json()), DAY, depth="offered")

    return size


def warning_text(assessment):
    return " ".join(str(finding.text) for finding in assessment.existing.findings if finding.level == "warning")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("count", "rows", "data"),
    [
        (1, storage_rows("zfspool", 3800), 3800),
        (1, storage_rows("lvmthin", 3800), 3800),
        (1, storage_rows("dir", 3800, content="images,iso"), 3800),
        (3, storage_rows("zfspool", 3800, 3800, 3800), 5700),
        (3, storage_rows("lvmthin", 3800, 3800, 3800), 11400),
    ],
)
def test_full_local_storage_is_reported_as_a_current_shortage(sized, count, rows, data):
    assessment = sized(node_rows(count) + guest_rows() + rows)
    assert assessment.demand.disk_bytes == data * GIB
    assert str(assessment.existing.answer).startswith("No, short of")
    assert "currently in use" not in str(assessment.existing.because)
    assert "95 % full" in warning_text(assessment).replace("\xa0", " ")


def test_one_full_zfs_pool_is_not_halved_for_replicas(sized):
    assessment = sized(node_rows() + guest_rows() + storage_rows("zfspool", 3800, 10, 10))
    assert assessment.demand.disk_bytes == 3800 * GIB
    assert "the VMs are replicated, the storage is sufficient, the drives are as assumed" in str(
        assessment.existing.answer
    )


def test_unreplicated_local_storage_needs_conversion_despite_free_space(sized):
    existing = sized(node_rows() + guest_rows() + storage_rows("lvmthin", 100, 100, 100)).existing
    assert (existing.verdict, str(existing.answer), existing.failures_tolerated) == ("extend", "No, not as they are", 0)
    assert "no VM survives the failure of its node" in str(existing.because)
    assert str(existing.extension.title) == "Convert to “Hyper-converged Ceph”"
    assert all(attempt.reasons for attempt in existing.tried)


@pytest.mark.sweep
@pytest.mark.parametrize(("plugin", "used"), [("nfs", 3800), ("cifs", 3300), ("nfs", 3000)])
def test_other_data_on_a_share_takes_up_its_space(sized, plugin, used):
    assessment = sized(node_rows() + guest_rows() + storage_rows(plugin, used, used, used))
    assert (assessment.demand.disk_bytes, assessment.existing.verdict) == (500 * GIB, "enough")
    (row, *_) = (runway for runway in assessment.existing.lasting if runway.resource == "storage")
    assert row.available == (4000 - (used - 500)) * GIB
    keys = {finding.key for finding in (*assessment.existing.findings, *assessment.chosen.findings)}
    assert ("lvm.external.fill_limit/exceeded" in keys) == (used > 3200)


@pytest.mark.parametrize(
    ("pools", "warning"),
    [
        ([ceph_pool(2, 1)], "can be lost"),
        ([ceph_pool(3, 2), ceph_pool(3, 1, "second")], "can be lost"),
        ([ceph_pool(2, 2)], "the VMs on this pool stop"),
        ([ceph_pool(3, 2), ceph_pool(2, 1, ".mgr")], None),
    ],
)
def test_unsafe_ceph_pools_are_in_the_verdict(sized, pools, warning):
    assessment = sized(node_rows() + guest_rows() + storage_rows("rbd", 200, 200, 200), osds=osd_tree(), pools=pools)
    assert ("min_size" in str(assessment.existing.answer)) == (warning is not None)
    assert warning in warning_text(assessment) if warning else "min_size" not in warning_text(assessment)


def test_pools_that_are_imported_later_reach_the_project(tmp_path):
    first, later = write_json_files(
        tmp_path, resources=node_rows() + guest_rows() + storage_rows("rbd", 9, 9, 9), pools=[ceph_pool(2, 1)]
    )
    existing = merge_existing_servers(
        draft_project(import_files([first])).existing, import_files([later]), append=False
    )
    assert [(pool.size, pool.min_size) for pool in existing.ceph_pools] == [(2, 1)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("other", "vcpus"),
    [
        ({"type": "lxc", "maxcpu": 48, "cpu": 0.002}, 1),
        ({"type": "lxc", "maxcpu": 48, "cpu": 0.2}, 10),
        ({"type": "lxc", "maxcpu": 48, "status": "stopped"}, 1),
        ({"type": "lxc", "maxcpu": 24, "cpu": 0.002}, 24),
        ({"type": "qemu", "maxcpu": 48, "cpu": 0.002}, 48),
    ],
)
def test_containers_without_a_cpu_limit_are_sized_by_use(sized, other, vcpus):
    assert sized(node_rows() + guest_rows(2, **other)).demand.vcpus == 2 * vcpus


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rows", "files"),
    [
        (node_rows() + storage_rows("rbd", 900, 900, 900), {"osds": osd_tree()}),
        (node_rows(1) + storage_rows("lvmthin", 900), {}),
    ],
)
def test_thin_disks_are_sized_by_use_or_both_sizes_are_reported(sized, rows, files):
    rows = rows + guest_rows(disk=1024)
    by_use = sized(rows, "used", **files)
    assert (by_use.demand.disk_bytes, by_use.existing.verdict) == (900 * GIB, "enough")
    assert "full size of 10 TiB; 900 GiB is currently in use" in str(sized(rows, **files).existing.because)


@pytest.mark.slow
def test_use_is_unknown_while_a_node_is_offline(sized):
    rows = [*node_rows(2), {"type": "node", "node": "pve3", "status": "offline"}, *storage_rows("lvmthin", 10, 10)]
    assert sized(rows + guest_rows(), "used").demand.disk_bytes == 500 * GIB
