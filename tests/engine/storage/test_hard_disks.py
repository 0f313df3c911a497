"""Data suited to hard disks goes on the cheapest drives that hold it, alongside flash for the rest."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.engine.designs import design_for, judge_with_catalogue
from tests.support.engine.drills import find_scenario
from tests.support.engine.projects import group, make_context, make_project
from tests.support.solver.choices import SPECS_BY_TOPOLOGY
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.storage.ceph_settings import with_ceph_settings
from wizard.engine.storage.performance import restore_write_rate
from wizard.flow.drill import build_drill
from wizard.model.parts.topology import Topology
from wizard.model.values.units import TIB
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook

NO_BACKUP = {"backup": {"wanted": False}}
NO_HEADROOM = {"preferences": {"waived": ["capacity", "bays"]}}
NO_HA = {"availability": {"ha": False}, **NO_BACKUP, **NO_HEADROOM}
ARCHIVE = {"name": "archive", "count": 1, "vcpus": 4, "memory": "16 GiB", "storage": "disk"}


def archive_project(size, *others, **overrides):
    return {**NO_HA, "workload": {"groups": [group(**ARCHIVE, disk=size), *others], "years": 0}, **overrides}


def drives_by_use(sized):
    """Return a node's drive count and part for each use, excluding boot drives."""
    return {drives.use: (drives.count, drives.part) for drives in sized.nodes[0].drives if drives.use != "boot"}


# 110 TiB at 80 % with two thirds of the space for data are 226.8 TB: 12 × 20 TB for 8,400 EUR, while 11 × 22 TB and
# 10 × 24 TB cost more. RAID 6 needs 151.2 TB and two drives: 10 × 20 TB for 7,000 EUR, 9 × 22 TB for 7,020 EUR.
# Metadata are 0.56 % of the data, at 80 %: 0.85 TB. Three SATA SSDs and the machine with bays for them cost 6,160 EUR,
# three NVMe SSDs and theirs 6,270 EUR.
@pytest.mark.parametrize(
    ("topology", "drives"),
    [
        ("single-zfs", {"zfs": (12, "hdd-20tb"), "special": (3, "ssd-nvme-ri-0.96tb")}),
        ("single-raid", {"raid": (10, "hdd-20tb")}),
    ],
)
def test_an_archive_is_on_the_cheapest_hard_disks(topology, drives):
    assert drives_by_use(design_for(topology, archive_project("110 TiB"))) == drives


def test_twelve_disk_raidz2_capacity_matches_openzfs():
    # 12 × 20 TB in raidz2 are 145.6 TiB of volumes with blocks of 16 KiB before metadata and the fill limit
    storage = design_for("single-zfs", archive_project("110 TiB")).storage
    assert round(storage.usable_bytes / TIB, 1) == 115.7
    assert storage.pools[0].medium == "disk"


def test_a_cluster_keeps_its_hard_disks_apart_from_flash():
    # 18 disks of 16 TB are 96 TB with three copies. A database SSD takes down two of a node's six disks, so
    # 90 % × 88 % × 4/6 of that, less 1 %, survives its failure.
    sized = design_for(
        "hci-ceph",
        {**NO_BACKUP, **NO_HEADROOM, "workload": {"groups": [group(), group(**ARCHIVE, disk="40 TiB")], "years": 0}},
    )
    flash, disk = sized.storage.pools
    assert (flash.layout, disk.layout) == ("3 × 4 OSD", "3 × 6 OSD")
    assert round(disk.usable_bytes / TIB, 1) == 45.6
    assert drives_by_use(sized)["special"][0] == 3


@pytest.mark.sweep
@pytest.mark.parametrize(("nodes", "size"), [(3, "20 TiB"), (5, "40 TiB"), (3, "150 TiB"), (4, "300 TiB")])
def test_ceph_rebuilds_the_hard_disks_behind_a_failed_database_drive(nodes, size, rules):
    parts = archive_project(size, availability={}, preferences={"nodes_per_site": nodes})
    design = design_for("hci-ceph", parts)
    (pool,) = design.nodes[0].drive_groups
    assert pool.width > 1
    assert pool.specials >= rules("ceph.db_drives_minimum")
    assert not [finding for finding in design.warnings if finding.rule.startswith("ceph.")]
    drill = build_drill(make_project(**parts), design)
    database = find_scenario(drill, "One database SSD with its hard disks")
    assert database.state == "runs"
    assert (
        find_scenario(drill, "One drive").fill_percent < database.fill_percent <= 100 * rules("ceph.full.backfillfull")
    )


def test_full_nvme_bays_miss_the_standard_although_bays_for_hard_disks_are_free():
    groups = [group(), group(**ARCHIVE, disk="15 TiB")]
    pins = {"platform": "backup-2u-12lff", "drive_kind": "nvme"}
    design = design_for("hci-ceph", {**NO_BACKUP, "workload": {"groups": groups, "years": 0}, "preferences": pins})
    missed = [str(deviation.text) for deviation in design.deviations if deviation.rule == "bays"]
    assert missed == ["Flash: A server has 0 free bays for further drives; we recommend 2."]


@pytest.mark.slow
@pytest.mark.parametrize(("surcharge", "has_free_bays"), [(0, False), (0.5, True)])
def test_free_bays_for_both_pools_are_bought_up_to_a_surcharge(surcharge, has_free_bays):
    groups = [group(count=160, memory="10 GiB", disk="130 GiB"), group(**ARCHIVE, disk="150 TiB")]
    parts = {
        **NO_BACKUP,
        "workload": {"groups": groups, "years": 0},
        "rules": {"choice.free_bays_surcharge": surcharge},
    }
    design = design_for("hci-ceph", parts)
    assert design.storage.has_hard_disks
    assert all(deviation.rule != "bays" for deviation in design.deviations) == has_free_bays


def test_flash_and_hard_disk_pools_add_up():
    sized = design_for("single-raid", archive_project("60 TiB", group(name="database", count=1, disk="2 TiB")))
    flash, disk = sized.storage.pools
    assert (flash.medium, flash.needed_bytes, disk.medium, disk.needed_bytes) == ("flash", 2 * TIB, "disk", 60 * TIB)
    assert flash.usable_bytes >= 2 * TIB
    assert disk.usable_bytes >= 60 * TIB
    for name in ("raw_bytes", "nominal_bytes", "usable_bytes", "needed_bytes"):
        assert getattr(sized.storage, name) == getattr(flash, name) + getattr(disk, name)
    limits = ("Flash: the thin pool", "Hard disks: the thin pool")
    assert str(sized.storage.limited_by).startswith(limits)


def test_small_data_stay_on_flash_where_that_is_cheaper():
    sized = design_for("single-zfs", archive_project("500 GiB", group(count=1, disk="500 GiB")))
    assert all(drives.use != "special" and "hdd" not in drives.part for drives in sized.nodes[0].drives)


@pytest.mark.sweep
@pytest.mark.parametrize("topology", ["single-raid", "single-zfs", "two-node-replicated"])
def test_more_files_never_cost_less(topology):
    prices = [design_for(topology, archive_project(f"{size} TiB")).price.total_net for size in (1, 5, 20, 45, 90)]
    assert prices == sorted(prices)
    assert prices[-1] < Decimal(90_000)


def test_flash_workload_gets_no_hard_disks():
    groups = [group(**{**ARCHIVE, "storage": "flash"}, disk="20 TiB")]
    sized = design_for("single-zfs", {**NO_HA, "workload": {"groups": groups, "years": 0}})
    assert all("hdd" not in drives.part for drives in sized.nodes[0].drives)


def test_storage_medium_is_set_per_group():
    assert make_project(**archive_project("1 TiB")).workload.groups[0].storage == "disk"


@pytest.mark.parametrize(("asked", "place"), [("ssd-nvme-ri-15.36tb", 0), ("hdd-24tb", 1)])
def test_pinned_drive_leaves_the_other_medium_unpinned(asked, place):
    parts = archive_project("60 TiB", group(name="database", count=1, disk="2 TiB"), preferences={"drive": asked})
    data_drives = [drives.part for drives in design_for("single-zfs", parts).nodes[0].drives if drives.use == "zfs"]
    assert data_drives[place] == asked
    assert len(data_drives) == 2


def test_many_disks_on_a_controller_form_raid60():
    # 300 TiB at 80 % are 412 TB, and each group of at most twelve has two disks for parity: 24 × 22 TB in two groups
    # for 18,720 EUR, 22 × 24 TB for 18,920 EUR, or 27 × 20 TB in three for 18,900 EUR.
    sized = design_for("single-raid", archive_project("300 TiB"))
    assert drives_by_use(sized) == {"raid": (24, "hdd-22tb")}
    assert sized.storage.layout == "RAID60 = 2 × RAID6 (12)"
    assert sized.storage.nominal_bytes == 20 * sized.nodes[0].drives[-1].bytes


def test_disks_added_for_iops_use_the_most_efficient_layout():
    # 95 % of 600 IOPS are writes, which cost six operations each: 19 disks deliver 35 % of 550 writes and of 168 reads,
    # and two groups need an even number. Four of the 20 hold parity; five groups of four would waste ten.
    video = group(name="video", count=4, disk="40 TB", storage="disk", iops=150, write_percent=95)
    workload = {"groups": [video, group(name="management", count=2)], "years": 0}
    disk = design_for(
        "single-raid", {**NO_HA, "workload": workload, "preferences": {"drive": "hdd-20tb"}}
    ).storage.pools[1]
    assert (disk.layout, disk.nominal_bytes * 20) == ("RAID60 = 2 × RAID6 (10)", disk.raw_bytes * 16)


def test_slowest_pool_determines_the_restore_rate():
    # Four of six 22 TB disks write 270 MB/s each and hold 60 of the 62 TiB; flash finishes much earlier
    context = make_context(make_project(**archive_project("60 TiB", group(name="database", count=1, disk="2 TiB"))))
    candidate = find_cheapest_design(
        list(SPECS_BY_TOPOLOGY[Topology.SINGLE_RAID].shapes(context)), SearchCache(context)
    ).candidate
    disk = candidate.storage.pools[1]
    assert (disk.drive.id, disk.drives, disk.layout) == ("hdd-22tb", 6, "raid6")
    cluster = resolve_cluster(candidate.as_configuration((), context.catalogue), context)
    assert restore_write_rate(cluster, context) == 1_116_000_000


def test_small_hard_disks_share_their_bays_with_flash():
    full = bundled_catalogue()
    drives = [drive.model_copy(update={"form": "2.5in"}) for drive in full.drives if drive.kind != "nvme"]
    parts = full.model_copy(update={"drives": tuple(drives), "platforms": (full.parts["sr665-v3"],)})
    # Two groups of ten and three flash drives take 23 of 24 bays; two groups of eleven are one drive too many
    fits, too_many = (
        judge_with_catalogue(parts, Topology.SINGLE_ZFS, make_project(**archive_project(size)))
        for size in ("225 TiB", "250 TiB")
    )
    assert {entry.use: entry.count for entry in fits.design.nodes[0].drives} == {"boot": 2, "zfs": 20, "special": 3}
    assert too_many.design is None


def test_the_drives_that_must_stay_emptiest_set_the_nearfull_alert():
    storage = design_for("hci-ceph").storage

    def alert(**usable_tib):
        sizes = {"raw_bytes": 300 * TIB, "nominal_bytes": 100 * TIB}
        pools = [
            replace(storage.pools[0], medium=name, usable_bytes=n * TIB, **sizes) for name, n in usable_tib.items()
        ]
        ledger = Ledger(bundled_rulebook())
        osds = dict.fromkeys(usable_tib, 12)
        return with_ceph_settings(replace(storage, pools=tuple(pools)), osds, ledger, is_uniform=True).nearfull_ratio

    assert alert(flash=70, disk=50) == alert(disk=50) < alert(flash=70)
