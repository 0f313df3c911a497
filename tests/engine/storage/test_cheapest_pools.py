"""Flash beside hard disks: as cheap as trying every number of every drive in every layout, at prices drawn anew."""

from fractions import Fraction
from itertools import product
from math import ceil

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tests.engine.choice.by_hand import Kept, held_by_ceph, slots
from tests.engine.choice.choices import KINDS
from tests.engine.choice.test_search import carries, repriced
from tests.engine.conftest import group, make_context, make_project
from tests.examples import examples
from wizard.engine.capacity import zfs
from wizard.engine.choice.cheapest import find_cheapest_design, qdevice_cents
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.compute.memory import platform_memory_sets
from wizard.engine.storage import rebuild
from wizard.engine.topologies.spec import StorageKind
from wizard.model.project import Topology
from wizard.model.units import TB, TIB
from wizard.persistence.catalogues import bundled_catalogue

FULL = bundled_catalogue()
PLATFORMS = ("backup-2u-12lff", "sr655-v3-12lff", "sp6-1u-10n", "backup-4u-36lff")
FLASH = ("ssd-nvme-ri-1.92tb", "ssd-nvme-ri-7.68tb", "ssd-sata-ri-0.96tb", "ssd-sata-ri-3.84tb")


@st.composite
def catalogues(draw):
    def some(parts, least, most):
        chosen = draw(st.lists(st.sampled_from(parts), min_size=least, max_size=most, unique_by=lambda part: part.id))
        return tuple(repriced(part, draw(st.integers(100, 9000))) for part in chosen)

    disks = [one for one in FULL.drives if one.kind == "hdd"]
    cpus = ("epyc-8124p", "epyc-8324p", "epyc-9354p", "epyc-9555p")
    return FULL.model_copy(
        update={
            "platforms": some([FULL.parts[id] for id in PLATFORMS], 1, 2),
            "cpus": tuple(repriced(FULL.parts[id], draw(st.integers(100, 9000))) for id in cpus if id in FULL.parts),
            "memory": some([one for one in FULL.memory if one.type == "DDR5 RDIMM"], 2, 2),
            "drives": (*some([FULL.parts[id] for id in FLASH], 1, 2), *some(disks, 1, 1)),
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


@pytest.mark.parametrize("topology", [Topology.SINGLE_ZFS, Topology.HCI_CEPH])
@settings(max_examples=examples(20), deadline=None, suppress_health_check=list(HealthCheck))
@given(catalogue=catalogues(), project=projects)
def test_as_cheap_as_trying_every_pool(topology, catalogue, project):
    context = make_context(project, catalogue)
    (shape,) = KINDS[topology].shapes(context)
    found = find_cheapest_design([shape], SearchCache(context)).candidate
    assert (None if found is None else found.cents) == min(every_price(shape, context), default=None)


def every_price(shape, context):
    workshop, catalogue, rules = SearchCache(context), context.catalogue, context.rules
    boot = 2 * min(one.cents for one in catalogue.boot_devices if not one.mirrored)
    once = qdevice_cents(context) if shape.qdevice else 0
    for variant, chosen in product(workshop.compute_variants, every_arrangement(shape, context)):
        platform, drives = variant.platform, [part for pool in chosen for part in pool[0]]
        if "compute" not in platform.roles and all(one.kind != "hdd" for one, _ in drives):
            continue
        if not has_bays(platform, drives):
            continue
        controller = min(one.cents for one in catalogue.controllers if one.mode == "hba")
        passed = any(one.kind != "nvme" for one, _ in drives)
        pcie, ocp = slots(platform, variant.sockets)
        busy = sum(osds for parts, osds, _ in chosen if parts[0][0].kind == "nvme") > 4
        wired = rebuild.with_fast_ceph_ports(shape, context) if busy and shape.storage is StorageKind.CEPH else shape
        network = workshop.wiring_for(wired).cheapest_cabling(pcie - passed, ocp)
        lanes = 8 * passed + 4 * sum(number for one, number in drives if one.kind == "nvme")
        if network is None or lanes + network.cards.lanes > variant.lanes:
            continue
        host = kept(shape, chosen, rules)
        fixed = variant.cents + boot + sum(one.cents * number for one, number in drives) + passed * controller
        for cpu, memory in product(variant.cpus, platform_memory_sets(platform, variant.sockets, catalogue, rules)):
            if memory.bytes <= cpu.maximum_memory * variant.sockets and carries(
                shape, context, cpu, variant.sockets, memory.bytes - host.of(memory.bytes), host.threads
            ):
                node = fixed + memory.cents + variant.sockets * cpu.cents
                yield shape.nodes * node + network.cents + once


def every_arrangement(shape, context):
    """Yield pools as (drives with their numbers, OSDs of the first, ZFS bytes): all on one, or one for each kind."""
    demand = context.demand
    if demand.flash is not None:
        yield from ([one] for one in every_pool(shape, context, demand.disk_bytes, flash=True))
        both = (every_pool(shape, context, demand.flash.disk_bytes, flash=True),)
    else:
        both = ()
    yield from map(list, product(*both, every_pool(shape, context, demand.disk.disk_bytes, flash=False)))


def every_pool(shape, context, wanted, *, flash):
    drives = [one for one in context.catalogue.drives if one.kind != "hdd" or not flash]
    make = ceph_pools if shape.storage is StorageKind.CEPH else zfs_pools
    return [pool for drive in drives for pool in make(shape, context, drive, wanted, parity=not flash)]


def zfs_pools(shape, context, drive, wanted, *, parity):
    # All disks of the catalogue are large: their pools survive two failures.
    failures = 2 if drive.kind == "hdd" else 1
    layouts = [("mirror", failures + 1), *((("raidz2", width) for width in range(6, 13)) if parity else ())]
    for layout, width in layouts:
        for groups in range(1, 36 // width + 1):
            _, pool, _, usable = zfs.zfs_pool_sizes(layout, width, groups, drive.bytes, 16, context.rules)
            if usable < wanted:
                continue
            if drive.kind != "hdd":
                yield [(drive, width * groups)], width * groups, pool
                break
            metadata = usable * context.rules("zfs.metadata.16k") / context.rules("zfs.fill_limit")
            for special in context.catalogue.drives:
                if special.kind != "hdd" and special.bytes >= metadata:
                    yield [(drive, width * groups), (special, 3)], width * groups, pool
            break


def ceph_pools(shape, context, drive, wanted, *, parity):
    if drive.kind != "hdd":
        for osds in range(4, 25):
            if held_by_ceph(shape, osds, drive.bytes, context.rules) >= wanted:
                yield [(drive, osds)], osds, 0
                break
        return
    for special in context.catalogue.drives:
        most = {"nvme": 10, "sata-ssd": 4, "hdd": 0}[special.kind]
        for disks in range(1, most + 1):
            if special.bytes < disks * drive.bytes * Fraction(2, 100):
                break
            for groups in range(4, 36 // disks + 1):
                if held_by_ceph(shape, groups, disks * drive.bytes, context.rules) >= wanted:
                    yield [(drive, groups * disks), (special, groups)], groups * disks, 0
                    break


def kept(shape, chosen, rules):
    """Return what the host of a node with several pools keeps."""
    if shape.storage is not StorageKind.CEPH:
        size = Fraction(sum(pool for _, _, pool in chosen), TIB)
        least = rules("host.arc_base") + ceil(size * rules("host.arc_per_tib"))
        most, share = int(rules("host.arc_maximum")), rules("host.arc_share")
        return Kept(int(rules("host.threads")), int(rules("host.memory")), int(least), most, share)
    each = {"nvme": 4, "sata-ssd": 2, "hdd": 1}
    threads = 2 + 1 + 1 + sum(osds * each[parts[0][0].kind] for parts, osds, _ in chosen)
    raw = sum(osds * parts[0][0].bytes for parts, osds, _ in chosen)
    memory = max(sum(osds for _, osds, _ in chosen) * rules("host.osd_memory"), ceil(Fraction(raw, TB)) * 2**30)
    return Kept(
        threads, int(rules("host.memory") + memory + rules("host.monitor_memory") + rules("host.manager_memory"))
    )


def has_bays(platform, drives):
    """Whether the drives can be put into bays in any way; one for 3.5in takes a smaller drive too."""

    def place(left, wanted):
        if not wanted:
            return True
        (drive, number), *others = wanted
        fitting = [
            at for at, bay in enumerate(platform.bays) if drive.form <= bay.form and drive.interface in bay.interfaces
        ]
        for split in product(*(range(min(left[at], number) + 1) for at in fitting)):
            if sum(split) == number:
                rest = list(left)
                for at, taken in zip(fitting, split, strict=True):
                    rest[at] -= taken
                if place(rest, others):
                    return True
        return False

    return place([bay.count for bay in platform.bays], drives)
