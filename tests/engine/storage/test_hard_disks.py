"""Data for which hard disks are fast enough: on the cheapest drives that hold them, beside flash for the others."""

from decimal import Decimal

import pytest

from tests.engine.choice.choices import KINDS
from tests.engine.conftest import group, make_context, make_project
from tests.engine.designs import design, judge
from wizard.engine.choice.cheapest import find_cheapest_design
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.storage.options import restore_write_rate
from wizard.model.project import Topology
from wizard.model.units import TIB
from wizard.persistence.catalogues import bundled_catalogue

WITHOUT = {"backup": {"wanted": False}}
ALONE = {"availability": {"ha": False}, **WITHOUT}
ARCHIVE = {"name": "archive", "count": 1, "vcpus": 4, "memory": "16 GiB", "storage": "disk"}


def stored(size, *others, **more):
    return {**ALONE, "workload": {"groups": [group(**ARCHIVE, disk=size), *others], "years": 0}, **more}


def bought(found):
    """Return how many of each kind of drive a node has, by its use."""
    return {one.use: (one.count, one.part) for one in found.nodes[0].drives if one.use != "boot"}


# 110 TiB at 80 % with two thirds of the space for data are 226.8 TB: 12 × 20 TB for 8,400 EUR, while 11 × 22 TB and
# 10 × 24 TB cost more. RAID 6 needs 151.2 TB and two drives: 10 × 20 TB for 7,000 EUR, 9 × 22 TB for 7,020 EUR.
# Metadata are 0.56 % of the data, at 80 %: 0.85 TB. Three SATA SSDs and the machine with bays for them cost 6,160 EUR,
# three NVMe SSDs and theirs 6,270 EUR.
@pytest.mark.parametrize(
    ("topology", "drives"),
    [
        ("single-zfs", {"zfs": (12, "hdd-20tb"), "special": (3, "ssd-sata-ri-0.96tb")}),
        ("single-raid", {"raid": (10, "hdd-20tb")}),
    ],
)
def test_an_archive_is_on_the_cheapest_hard_disks(topology, drives):
    assert bought(design(topology, stored("110 TiB"))) == drives


def test_twelve_disks_with_double_parity_hold_what_openzfs_says():
    # 12 × 20 TB in raidz2 are 145.6 TiB of volumes with blocks of 16 KiB before metadata and the fill limit
    found = design("single-zfs", stored("110 TiB")).storage
    assert round(found.usable_bytes / TIB, 1) == 115.7
    assert found.pools[0].medium == "disk"


def test_a_cluster_keeps_its_hard_disks_apart_from_flash():
    # 12 disks of 20 TB are 80 TB with three copies; 90 % × 92 % × 3/4 of them hold after the loss of one, less 1 %
    found = design(
        "hci-ceph", {**WITHOUT, "workload": {"groups": [group(), group(**ARCHIVE, disk="40 TiB")], "years": 0}}
    )
    flash, disk = found.storage.pools
    assert (flash.layout, disk.layout) == ("3 × 4 OSD", "3 × 4 OSD")
    assert round(disk.usable_bytes / TIB, 1) == 44.7
    assert bought(found)["special"][0] == 4  # a database on flash for each


def test_flash_stands_beside_hard_disks():
    found = design("single-raid", stored("60 TiB", group(name="database", count=1, disk="2 TiB")))
    flash, disk = found.storage.pools
    assert (flash.medium, flash.needed_bytes, disk.medium, disk.needed_bytes) == ("flash", 2 * TIB, "disk", 60 * TIB)
    assert flash.usable_bytes >= 2 * TIB
    assert disk.usable_bytes >= 60 * TIB
    for name in ("raw_bytes", "nominal_bytes", "usable_bytes", "needed_bytes"):
        assert getattr(found.storage, name) == getattr(flash, name) + getattr(disk, name)
    limits = ("VMs that need flash: the thin pool", "Files, archives and video: the thin pool")
    assert str(found.storage.limited_by).startswith(limits)


def test_small_data_stay_on_flash_where_that_is_cheaper():
    found = design("single-zfs", stored("500 GiB", group(count=1, disk="500 GiB")))
    assert all(one.use != "special" and "hdd" not in one.part for one in found.nodes[0].drives)


@pytest.mark.parametrize("topology", ["single-raid", "single-zfs", "two-node-replicated"])
def test_more_files_never_cost_less(topology):
    prices = [design(topology, stored(f"{size} TiB")).price.total_net for size in (1, 5, 20, 45, 90)]
    assert prices == sorted(prices)
    assert prices[-1] < Decimal(90_000)


def test_who_needs_flash_gets_no_hard_disks():
    groups = [group(**{**ARCHIVE, "storage": "flash"}, disk="20 TiB")]
    found = design("single-zfs", {**ALONE, "workload": {"groups": groups, "years": 0}})
    assert all("hdd" not in one.part for one in found.nodes[0].drives)


def test_a_project_says_it_of_a_group():
    assert make_project(**stored("1 TiB")).workload.groups[0].storage == "disk"


@pytest.mark.parametrize(("asked", "place"), [("ssd-nvme-ri-15.36tb", 0), ("hdd-24tb", 1)])
def test_a_drive_that_is_asked_for_leaves_the_other_kind_free(asked, place):
    parts = stored("60 TiB", group(name="database", count=1, disk="2 TiB"), preferences={"drive": asked})
    guests = [one.part for one in design("single-zfs", parts).nodes[0].drives if one.use == "zfs"]
    assert guests[place] == asked
    assert len(guests) == 2


def test_many_disks_of_a_controller_are_in_groups():
    # 300 TiB at 80 % are 412 TB, and each group of at most twelve has two disks for parity: 24 × 22 TB in two groups
    # for 18,720 EUR, 22 × 24 TB for 18,920 EUR, or 27 × 20 TB in three for 18,900 EUR.
    found = design("single-raid", stored("300 TiB"))
    assert bought(found) == {"raid": (24, "hdd-22tb")}
    assert found.storage.layout == "RAID60 = 2 × RAID6 (12)"
    assert found.storage.nominal_bytes == 20 * found.nodes[0].drives[-1].bytes


def test_disks_that_are_there_for_their_speed_hold_what_they_can():
    # 95 % of 600 operations are writes, which cost six each: 19 disks do 35 % of 550 writes and of 168 reads, and two
    # groups take an even number. Four of the 20 are for parity; five groups of four would waste ten of them.
    video = group(name="video", count=4, disk="40 TB", storage="disk", iops=150, write_percent=95)
    workload = {"groups": [video, group(name="management", count=2)], "years": 0}
    disk = design("single-raid", {**ALONE, "workload": workload}).storage.pools[1]
    assert (disk.layout, disk.nominal_bytes * 20) == ("RAID60 = 2 × RAID6 (10)", disk.raw_bytes * 16)


def test_data_are_back_when_the_slowest_pool_is():
    # Four of six disks of 22 TB take 270 MB/s each, and hold 60 of 62 TiB; flash is done long before
    context = make_context(make_project(**stored("60 TiB", group(name="database", count=1, disk="2 TiB"))))
    found = find_cheapest_design(list(KINDS[Topology.SINGLE_RAID].shapes(context)), SearchCache(context)).candidate
    disk = found.storage.pools[1]
    assert (disk.drive.id, disk.drives, disk.layout) == ("hdd-22tb", 6, "raid6")
    assert restore_write_rate(found.shape, found.storage, context) == 1_116_000_000


def test_small_hard_disks_share_their_bays_with_flash():
    full = bundled_catalogue()
    drives = [one.model_copy(update={"form": "2.5in"}) for one in full.drives if one.kind != "nvme"]
    parts = full.model_copy(update={"drives": tuple(drives), "platforms": (full.parts["sr665-v3"],)})
    # Of 24 bays two groups of ten and three flash drives take 23; two of eleven are one drive too many
    fits, too_many = (
        judge(parts, Topology.SINGLE_ZFS, make_project(**stored(size))) for size in ("225 TiB", "250 TiB")
    )
    assert {one.use: one.count for one in fits.design.nodes[0].drives} == {"boot": 2, "zfs": 20, "special": 3}
    assert too_many.design is None
