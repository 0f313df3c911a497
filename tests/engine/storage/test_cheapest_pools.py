"""Mixed flash and hard disk pools: the search matches exhaustive enumeration at random prices."""

from fractions import Fraction
from itertools import product
from math import ceil

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tests.support.engine.projects import group, make_context, make_project
from tests.support.property_runs import example_count
from tests.support.solver.by_hand import HostReserve, after_kernel, card_slots, expected_ceph_usable_bytes
from tests.support.solver.choices import SPECS_BY_TOPOLOGY
from tests.support.solver.enumeration import boot_cents, guests_fit, with_price
from wizard.engine.capacity import zfs
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.memory import platform_memory_sets
from wizard.engine.network.port_speeds import with_fast_ceph_ports
from wizard.engine.part_search.cheapest import find_cheapest_design, qdevice_cents
from wizard.engine.part_search.search_cache import SearchCache
from wizard.model.parts.topology import Topology
from wizard.model.values.units import TB, TIB
from wizard.persistence.catalogues import bundled_catalogue

FULL_CATALOGUE = bundled_catalogue()
PLATFORMS = ("backup-2u-12lff", "sr655-v3-12lff", "sp6-1u-10n", "backup-4u-36lff")
FLASH = ("ssd-nvme-ri-1.92tb", "ssd-nvme-ri-7.68tb", "ssd-sata-ri-0.96tb", "ssd-sata-ri-3.84tb")


@st.composite
def catalogues(draw):
    def draw_parts(parts, min_size, max_size):
        chosen = draw(
            st.lists(st.sampled_from(parts), min_size=min_size, max_size=max_size, unique_by=lambda part: part.id)
        )
        return tuple(with_price(part, draw(st.integers(100, 9000))) for part in chosen)

    disks = [drive for drive in FULL_CATALOGUE.drives if drive.kind == "hdd"]
    cpus = ("epyc-8124p", "epyc-8324p", "epyc-9354p", "epyc-9555p")
    return FULL_CATALOGUE.model_copy(
        update={
            "platforms": draw_parts([FULL_CATALOGUE.parts[id] for id in PLATFORMS], 1, 2),
            "cpus": tuple(
                with_price(FULL_CATALOGUE.parts[id], draw(st.integers(100, 9000)))
                for id in cpus
                if id in FULL_CATALOGUE.parts
            ),
            "memory": draw_parts([module for module in FULL_CATALOGUE.memory if module.type == "DDR5 RDIMM"], 2, 2),
            "drives": (*draw_parts([FULL_CATALOGUE.parts[id] for id in FLASH], 1, 2), *draw_parts(disks, 1, 1)),
        }
    )


projects = st.builds(
    lambda files, others: make_project(
        workload={
            "groups": [
                group(count=1, disk=f"{files} TiB", storage="disk"),
                *([group(count=2, disk=f"{others} GiB")] if others else []),
            ],
            "years": 0,
        },
        availability={"ha": False},
        preferences={"max_nodes_per_site": 3},
    ),
    files=st.integers(1, 60),
    others=st.sampled_from([0, 100, 3000]),
)


@pytest.mark.slow
@pytest.mark.parametrize("topology", [Topology.SINGLE_ZFS, Topology.HCI_CEPH])
@settings(max_examples=example_count(20), deadline=None, suppress_health_check=list(HealthCheck))
@given(catalogue=catalogues(), project=projects)
def test_pool_search_matches_exhaustive_enumeration(topology, catalogue, project):
    context = make_context(project, catalogue)
    (shape,) = SPECS_BY_TOPOLOGY[topology].shapes(context)
    candidate = find_cheapest_design([shape], SearchCache(context)).candidate
    assert (None if candidate is None else candidate.cents) == min(enumerate_prices(shape, context), default=None)


def enumerate_prices(shape, context):
    cache = SearchCache(context)
    catalogue = context.catalogue
    rules = context.rules
    fixed_cents = qdevice_cents(context) if shape.qdevice else 0
    for variant, pools in product(cache.compute_variants, enumerate_arrangements(shape, context)):
        platform = variant.platform
        drives = [part for pool in pools for part in pool[0]]
        if "compute" not in platform.roles and all(drive.kind != "hdd" for drive, _ in drives):
            continue
        if not drives_fit_bays(platform, drives):
            continue
        controller = min(hba.cents for hba in catalogue.controllers if hba.mode == "hba")
        needs_hba = sum(number for drive, number in drives if drive.kind != "nvme") > platform.sata_ports
        pcie, ocp = card_slots(platform, variant.sockets)
        many_nvme = sum(osds for parts, osds, _ in pools if parts[0][0].kind == "nvme") > 4
        wired = with_fast_ceph_ports(shape, context) if many_nvme and shape.storage is StorageKind.CEPH else shape
        network = cache.wiring_for(wired).cheapest_cabling(pcie - needs_hba, ocp, variant.onboard_ports)
        lanes = 8 * needs_hba + 4 * sum(number for drive, number in drives if drive.kind == "nvme")
        if network is None or lanes + network.cards.lanes > variant.lanes:
            continue
        host = multi_pool_host_reserve(shape, pools, rules)
        fixed = variant.cents + boot_cents(platform, catalogue)
        fixed += sum(drive.cents * number for drive, number in drives) + needs_hba * controller
        for cpu, memory in product(variant.cpus, platform_memory_sets(platform, variant.sockets, catalogue, rules)):
            if memory.bytes <= cpu.maximum_memory * variant.sockets and guests_fit(
                shape, context, cpu, variant.sockets, after_kernel(memory.bytes) - host.of(memory.bytes), host.threads
            ):
                node = fixed + memory.cents + variant.sockets * cpu.cents
                yield shape.nodes * node + network.cents + fixed_cents


def enumerate_arrangements(shape, context):
    """Yield lists of pools: one pool for all data, or one per medium.

    A pool is (drives with their counts, OSDs of the first drive, ZFS bytes).
    """
    demand = context.demand
    if demand.flash is not None:
        yield from ([pool] for pool in enumerate_pools(shape, context, demand.disk_bytes, flash=True))
        flash_pools = (enumerate_pools(shape, context, demand.flash.disk_bytes, flash=True),)
    else:
        flash_pools = ()
    yield from map(list, product(*flash_pools, enumerate_pools(shape, context, demand.disk.disk_bytes, flash=False)))


def enumerate_pools(shape, context, required_bytes, *, flash):
    drives = [drive for drive in context.catalogue.drives if drive.kind != "hdd" or not flash]
    build_pools = ceph_pools if shape.storage is StorageKind.CEPH else zfs_pools
    return [pool for drive in drives for pool in build_pools(shape, context, drive, required_bytes, parity=not flash)]


def zfs_pools(shape, context, drive, required_bytes, *, parity):
    # Pools of large hard disks must survive two failures.
    failures = 2 if drive.kind == "hdd" and drive.bytes >= 8 * TB else 1
    layouts = [("mirror", failures + 1), *((("raidz2", width) for width in range(6, 13)) if parity else ())]
    for layout, width in layouts:
        for groups in range(1, 36 // width + 1):
            _, pool, _, usable = zfs.zfs_pool_sizes(layout, width, groups, drive.bytes, 16, context.rules)
            if usable < required_bytes:
                continue
            if drive.kind != "hdd":
                yield [(drive, width * groups)], width * groups, pool
                break
            metadata = usable * context.rules("zfs.metadata.16k") / context.rules("zfs.fill_limit")
            for special in context.catalogue.drives:
                if special.kind != "hdd" and special.bytes >= metadata:
                    yield [(drive, width * groups), (special, width if layout == "mirror" else 3)], width * groups, pool
            break


def ceph_pools(shape, context, drive, required_bytes, *, parity):
    if drive.kind != "hdd":
        for osds in range(4, 25):
            if expected_ceph_usable_bytes(shape, osds, drive.bytes, context.rules) >= required_bytes:
                yield [(drive, osds)], osds, 0
                break
        return
    for special in context.catalogue.drives:
        max_disks = {"nvme": 10, "sata-ssd": 4, "hdd": 0}[special.kind]
        for disks in range(2, max_disks + 1):
            if special.bytes < disks * drive.bytes * Fraction(2, 100):
                break
            for groups in range(2, 36 // disks + 1):
                if expected_ceph_usable_bytes(shape, groups, disks * drive.bytes, context.rules) >= required_bytes:
                    yield [(drive, groups * disks), (special, groups)], groups * disks, 0
                    break


def multi_pool_host_reserve(shape, pools, rules):
    """Return the host reserve of a node with several pools."""
    if shape.storage is not StorageKind.CEPH:
        size = Fraction(sum(pool for _, _, pool in pools), TIB)
        min_arc = rules("host.arc_base") + ceil(size * rules("host.arc_per_tib"))
        max_arc = int(rules("host.arc_maximum"))
        share = rules("host.arc_share")
        return HostReserve(int(rules("host.threads")), int(rules("host.memory")), int(min_arc), max_arc, share)
    threads_per_osd = {"nvme": 4, "sata-ssd": 2, "hdd": 1}
    threads = 2 + 1 + 1 + sum(osds * threads_per_osd[parts[0][0].kind] for parts, osds, _ in pools)
    memory = sum(osds for _, osds, _ in pools) * rules("host.osd_memory")
    return HostReserve(
        threads, int(rules("host.memory") + memory + rules("host.monitor_memory") + rules("host.manager_memory"))
    )


def drives_fit_bays(platform, drives):
    """Return whether any assignment of drives to bays works; a 3.5in bay also takes a smaller drive."""

    def assign_bays(free, pending):
        if not pending:
            return True
        (drive, number), *others = pending
        fitting = [
            index
            for index, bay in enumerate(platform.bays)
            if drive.form <= bay.form and drive.interface in bay.interfaces
        ]
        for split in product(*(range(min(free[index], number) + 1) for index in fitting)):
            if sum(split) == number:
                rest = list(free)
                for index, taken in zip(fitting, split, strict=True):
                    rest[index] -= taken
                if assign_bays(rest, others):
                    return True
        return False

    return assign_bays([bay.count for bay in platform.bays], drives)
