"""Random small projects and catalogues, and all their designs by enumeration."""

from decimal import Decimal
from fractions import Fraction
from itertools import product
from math import floor

from hypothesis import strategies as st

from tests.support.engine.projects import group, make_project
from tests.support.solver.by_hand import (
    after_kernel,
    card_slots,
    cpu_fits_platform,
    expected_ceph_usable_bytes,
    expected_host_reserve,
)
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.memory import platform_memory_sets
from wizard.engine.compute.placement import GuestSet, place_on_equal_nodes
from wizard.engine.network.port_speeds import with_fast_ceph_ports
from wizard.engine.part_search.cheapest import qdevice_cents
from wizard.engine.part_search.search_cache import SearchCache
from wizard.persistence.catalogues import bundled_catalogue

PRICES = st.integers(100, 9000)


@st.composite
def catalogues(draw):
    """Draw a few parts of the bundled catalogue with random prices, so that their price order changes."""
    full = bundled_catalogue()

    def draw_parts(parts, min_size, max_size):
        chosen = draw(
            st.lists(st.sampled_from(parts), min_size=min_size, max_size=max_size, unique_by=lambda part: part.id)
        )
        return tuple(with_price(part, draw(PRICES)) for part in chosen)

    usable = [
        platform
        for platform in full.platforms
        if platform.cpu_families[0].startswith(("SP", "AM5")) and "compute" in platform.roles
    ]
    platforms = draw_parts(usable, 1, 3)
    families = {family for platform in platforms for family in platform.cpu_families}
    return full.model_copy(
        update={
            "platforms": platforms,
            "cpus": draw_parts([cpu for cpu in full.cpus if cpu.family in families], 2, 4),
            "memory": draw_parts(full.memory, 2, 4),
            "drives": draw_parts([drive for drive in full.drives if drive.kind != "hdd"], 2, 4),
        }
    )


def with_price(part, euros):
    return part.at(Decimal(euros))


projects = st.builds(
    lambda number, vcpus, memory, disk, most: make_project(
        workload={
            "groups": [group(count=number, vcpus=vcpus, memory=f"{memory} GiB", disk=f"{disk} GiB"), group(count=3)],
            "years": 0,
        },
        preferences={"max_nodes_per_site": most},
        existing={"quorum_host": False, "storage": [{"kind": "nfs", "usable": "100 TiB", "redundant": True}]},
    ),
    number=st.integers(1, 60),
    vcpus=st.integers(1, 16),
    memory=st.sampled_from([4, 8, 16, 48]),
    disk=st.sampled_from([20, 100, 500]),
    most=st.integers(3, 6),
)


def boot_cents(platform, catalogue):
    """Return the price of two single boot drives, or of a mirror kit if the server needs one."""
    if platform.boot == "none":
        return min(device.cents for device in catalogue.boot_devices if device.mirrored)
    return 2 * min(device.cents for device in catalogue.boot_devices if not device.mirrored)


def enumerate_prices(shape, context):
    """Yield the price of every compatible combination of parts on which the guests fit."""
    cache = SearchCache(context)
    catalogue = context.catalogue
    rules = context.rules
    fixed_cents = qdevice_cents(context) if shape.qdevice else 0
    fitting_cpus = [
        (variant, cpu)
        for variant in cache.node_variants(must_fit=True)
        for cpu in catalogue.cpus
        if cpu_fits_platform(cpu, variant.platform) and variant.sockets <= cpu.maximum_sockets
    ]
    wide = [
        (variant, cpu) for variant, cpu in fitting_cpus if cpu.cores * variant.sockets >= context.demand.largest_vcpus
    ]
    for variant in cache.node_variants(must_fit=True):
        platform = variant.platform
        cpus = [cpu for other, cpu in wide or fitting_cpus if other is variant]
        for drive, drives in enumerate_drive_options(shape, variant, context):
            controller = None
            if drive is not None and drive.kind != "nvme" and drives > platform.sata_ports:
                # More bays than 16 are behind an expander
                ports = min(drives, 16)
                fitting = [hba for hba in catalogue.controllers if hba.mode == "hba" and hba.drives >= ports]
                if not fitting:
                    continue
                controller = min(fitting, key=lambda hba: hba.cents)
            pcie, ocp = card_slots(platform, variant.sockets)
            pcie -= controller is not None
            faster = shape.storage is StorageKind.CEPH and drive.kind == "nvme" and drives > 4
            wired = with_fast_ceph_ports(shape, context) if faster else shape
            network = None if pcie < 0 else cache.wiring_for(wired).cheapest_cabling(pcie, ocp, variant.onboard_ports)
            lanes = (4 * drives if drive is not None and drive.kind == "nvme" else 0) + (8 if controller else 0)
            if network is None or lanes + network.cards.lanes > variant.lanes:
                continue
            boot = boot_cents(platform, catalogue)
            fixed = variant.cents + boot + (0 if drive is None else drives * drive.cents)
            fixed += 0 if controller is None else controller.cents
            host = expected_host_reserve(shape, drive, drives, 0, rules)
            for cpu, memory in product(cpus, platform_memory_sets(platform, variant.sockets, catalogue, rules)):
                if memory.bytes > cpu.maximum_memory * variant.sockets:
                    continue
                if guests_fit(
                    shape,
                    context,
                    cpu,
                    variant.sockets,
                    after_kernel(memory.bytes) - host.of(memory.bytes),
                    host.threads,
                ):
                    node = fixed + memory.cents + variant.sockets * cpu.cents
                    yield shape.nodes * node + network.cents + fixed_cents


def enumerate_drive_options(shape, variant, context):
    if shape.storage is StorageKind.EXTERNAL:
        yield None, 0
        return
    for drive in context.catalogue.drives:
        for drives in range(4, variant.bays_for(drive) + 1):
            usable = expected_ceph_usable_bytes(shape, drives, drive.bytes, context.rules)
            if usable >= context.demand.disk_bytes and drives * shape.nodes >= 12:
                yield drive, drives


def guests_fit(shape, context, cpu, sockets, memory, reserved):
    threads = cpu.threads * sockets
    if threads < context.demand.largest_vcpus or threads <= reserved or memory <= 0:
        return False
    vcpus = floor((threads - reserved) * cpu.cores * cpu.core_share / cpu.threads) * context.demand.vcpus_per_core
    guests = GuestSet.from_classes(context.demand.classes)
    survivors = shape.nodes - shape.failures
    steps = context.rules.whole("placement.steps")
    return all(
        place_on_equal_nodes(guests, nodes, memory, Fraction(vcpus), steps) is None
        for nodes in (shape.nodes, survivors)
    )
