"""An independent check of the cheapest design with HiGHS, a mixed-integer programming solver.

The search prunes; the oracle does not. For every shape it models purchasable parts as variables and compatibility as
linear constraints: one platform with a number of sockets, one processor per socket, one balanced set of memory modules,
one count of one drive model, a controller, a boot device and one set of networks; then bays, lanes, slots, memory,
cores and threads. Every drive count is a variable, not just the smallest sufficient one, and no part is dropped as
dominated. Host reserves, node requirements, drive capacity, IOPS and licences are calculated independently
(``by_hand``), as is the effect of a standard's limits on headroom, drives, servers and node counts. The values of
the limits, ZFS pool capacity, the planned networks and their cost for a given number of slots come from the engine's
functions, which have their own tests.

Only totals are constrained here. The placement of individual guests is tested separately.
"""

from dataclasses import dataclass, field, replace

import highspy
import numpy as np

from tests.support.solver.by_hand import (
    after_kernel,
    card_slots,
    cpu_fits_platform,
    expected_ceph_usable_bytes,
    expected_host_reserve,
    expected_licence_cents,
    keeps_cpu_limits,
    keeps_drive_limits,
    keeps_node_limits,
    keeps_server_limits,
    meets_iops,
    required_node_resources,
)
from wizard.engine.capacity import zfs
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.licences.subscriptions import cheapest_subscription
from wizard.engine.network.port_speeds import needs_fast_ceph_ports, with_fast_ceph_ports
from wizard.engine.part_search.cheapest import qdevice_cents
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.design_standard import NO_LIMITS
from wizard.engine.storage.node_pools import required_storage_bytes
from wizard.model.parts.port_types import onboard_ports_of
from wizard.model.values.units import GIB

INFINITY = highspy.kHighsInf
VENDOR_POPULATIONS = {2: (1, 2), 6: (1, 2, 4, 6), 8: (1, 4, 8), 12: (1, 2, 4, 6, 8, 10, 12)}
"""Modules per socket by its number of channels, with at most one per channel."""


@dataclass
class IntegerProgram:
    """A mixed-integer program that grows by columns and rows; each row is ``low <= sum <= high``."""

    cents: list[int] = field(default_factory=list)
    most: list[float] = field(default_factory=list)
    rows: list[tuple[float, float, dict[int, float]]] = field(default_factory=list)

    def column(self, cents, most=1):
        self.cents.append(cents)
        self.most.append(most)
        return len(self.cents) - 1

    def row(self, low, high, terms):
        self.rows.append((low, high, {column: value for column, value in terms.items() if value}))

    def exactly_one(self, columns):
        self.row(1, 1, dict.fromkeys(columns, 1))

    def only_with(self, column, hosts):
        """Allow `column` only if one of the `hosts` columns is chosen."""
        self.row(-INFINITY, 0, {column: 1, **dict.fromkeys(hosts, -1)})

    def cheapest(self, below=None):
        """Return the lowest price in cents, or None if there is no solution (cheaper than `below`, if given)."""
        if below is not None:
            self.row(-INFINITY, (below - 1) / 100, {column: cents / 100 for column, cents in enumerate(self.cents)})
        solver = highspy.Highs()
        for name, value in (("output_flag", False), ("threads", 1), ("mip_rel_gap", 0.0), ("mip_abs_gap", 0.004)):
            solver.setOptionValue(name, value)
        solver.passModel(self._model())
        solver.run()
        if solver.getModelStatus() != highspy.HighsModelStatus.kOptimal:
            assert solver.getModelStatus() == highspy.HighsModelStatus.kInfeasible
            return None
        chosen = [round(value) for value in solver.getSolution().col_value]
        self._check(chosen)
        return sum(cents * number for cents, number in zip(self.cents, chosen, strict=True))

    def _model(self):
        model = highspy.HighsLp()
        model.num_col_ = len(self.cents)
        model.num_row_ = len(self.rows)
        model.col_cost_ = np.array(self.cents) / 100
        model.col_lower_ = np.zeros(len(self.cents))
        model.col_upper_ = np.array(self.most, dtype=float)
        model.row_lower_ = np.array([low for low, _, _ in self.rows])
        model.row_upper_ = np.array([high for _, high, _ in self.rows])
        model.integrality_ = [highspy.HighsVarType.kInteger] * len(self.cents)
        model.a_matrix_.format_ = highspy.MatrixFormat.kRowwise
        model.a_matrix_.start_ = np.cumsum([0, *(len(terms) for _, _, terms in self.rows)])
        model.a_matrix_.index_ = np.array([column for _, _, terms in self.rows for column in terms])
        model.a_matrix_.value_ = np.array([value for _, _, terms in self.rows for value in terms.values()], dtype=float)
        return model

    def _check(self, chosen):
        """Assert that the solution satisfies every row without the solver's tolerances."""
        for low, high, terms in self.rows:
            total = sum(value * chosen[column] for column, value in terms.items())
            assert low - 1e-9 <= total <= high + 1e-9


def solve_cheapest_cents(shapes, context, fixed_cents=0):
    """Return the price of the cheapest shape within `context.limits` in cents, or None if no shape can be built."""
    best = None
    cache = SearchCache(context)
    for shape in shapes:
        if not keeps_node_limits(shape, context):
            continue
        shape_fixed_cents = fixed_cents + (qdevice_cents(context) if shape.qdevice else 0)
        cents = _build_program(shape, context, cache, shape_fixed_cents).cheapest(best)
        best = best if cents is None else cents
    return best


def _build_program(shape, context, cache, fixed_cents):
    program = IntegerProgram()
    program.exactly_one([program.column(fixed_cents)])
    variants = _add_platform_variants(program, shape, context)
    cpus = _add_cpus(program, shape, context, variants)
    memory = _add_memory(program, shape, context, variants)
    drives = _add_drives(program, shape, context)
    controllers = _add_controllers(program, shape, context, drives, variants)
    _add_boot_devices(program, shape, context, variants)
    networks = _add_networks(program, shape, cache, drives, variants)
    _constrain_bays(program, variants, drives, context.limits.free_bays)
    _constrain_slots_and_lanes(program, variants, controllers, networks, drives)
    _constrain_node_resources(program, shape, context, cpus, memory, drives)
    limits = {column: size / GIB for column, (_, _, size) in memory.items()}
    program.row(
        -INFINITY,
        0,
        {**limits, **{column: -cpu.maximum_memory * sockets / GIB for column, (cpu, sockets) in cpus.items()}},
    )
    program.row(
        -INFINITY,
        0,
        {
            **limits,
            **{
                column: -platform.maximum_memory * sockets / platform.sockets / GIB
                for column, (platform, sockets) in variants.items()
            },
        },
    )
    return program


def _add_platform_variants(program, shape, context):
    columns = {}
    for platform in context.catalogue.platforms:
        if "compute" not in platform.roles or not keeps_server_limits(shape, platform, context.limits):
            continue
        for sockets in range(1, platform.sockets + 1):
            subscription = cheapest_subscription(context, "pve", sockets)
            node_cents = platform.cents + subscription.cents * context.answers.subscription_years
            columns[program.column(shape.nodes * node_cents)] = (platform, sockets)
    program.exactly_one(columns)
    return columns


def _add_cpus(program, shape, context, variants):
    columns = {}
    for cpu in context.catalogue.cpus:
        for sockets in range(1, cpu.maximum_sockets + 1):
            hosts = [
                column
                for column, (platform, filled) in variants.items()
                if filled == sockets and cpu_fits_platform(cpu, platform)
            ]
            if (
                hosts
                and context.answers.pins.cpu_vendor in (None, cpu.vendor)
                and keeps_cpu_limits(cpu, context.limits)
            ):
                licences = expected_licence_cents(shape, sockets, cpu.cores, context)
                column = program.column(shape.nodes * sockets * cpu.cents + licences)
                program.only_with(column, hosts)
                columns[column] = (cpu, sockets)
    program.exactly_one(columns)
    return columns


def _add_memory(program, shape, context, variants):
    columns = {}
    share = context.rules("host.channel_share")
    for module in context.catalogue.memory:
        for sockets in {filled for _, filled in variants.values()}:
            for per_socket in range(1, 49):
                hosts = [
                    column
                    for column, (platform, filled) in variants.items()
                    if filled == sockets
                    and platform.memory_type == module.type
                    and _fills_channels_evenly(platform, per_socket, share)
                    and per_socket >= platform.channels_per_socket * context.limits.min_channel_share
                    and per_socket <= (context.limits.max_modules_of(platform, 1) or per_socket)
                ]
                if hosts:
                    number = per_socket * sockets
                    column = program.column(shape.nodes * number * module.cents)
                    program.only_with(column, hosts)
                    columns[column] = (module, number, number * module.size)
    program.exactly_one(columns)
    return columns


def _fills_channels_evenly(platform, per_socket, share):
    """Return whether the modules per socket are a population that vendors list, or two per channel."""
    channels = platform.channels_per_socket
    slots = platform.dimm_slots // platform.sockets
    if per_socket > slots:
        return False
    return per_socket == 2 * channels or (per_socket >= channels * share and per_socket in VENDOR_POPULATIONS[channels])


def _add_drives(program, shape, context):
    """Add a column, with its host reserve, for every drive model and count with enough capacity and IOPS."""
    columns = {}
    max_bays = max(sum(bay.count for bay in platform.bays) for platform in context.catalogue.platforms)
    if shape.storage is StorageKind.EXTERNAL:
        column = program.column(0)
        columns[column] = (None, 0, expected_host_reserve(shape, None, 0, 0, context.rules))
    for drive in context.catalogue.drives if shape.storage is not StorageKind.EXTERNAL else ():
        if drive.kind == "hdd" or not drive.power_loss_protection:
            continue
        for number in range(1, max_bays + 1):
            pool = _sufficient_pool_bytes(shape, context, drive, number)
            if pool is not None and keeps_drive_limits(shape, drive, number, context.limits):
                column = program.column(shape.nodes * number * drive.cents)
                columns[column] = (drive, number, expected_host_reserve(shape, drive, number, pool, context.rules))
    program.exactly_one(columns)
    return columns


def _sufficient_pool_bytes(shape, context, drive, number):
    """Return the node's pool size (0 without ZFS) if this many drives suffice, otherwise None."""
    data = required_storage_bytes(shape, replace(context, limits=NO_LIMITS))
    rules = context.rules
    required = data / context.limits.storage_fill
    if shape.storage is StorageKind.CEPH:
        enough = number * shape.nodes >= rules("ceph.osds_minimum") and number * rules("ceph.osd_share_maximum") >= 1
        ceph_usable = expected_ceph_usable_bytes(shape, number, drive.bytes, rules)
        return 0 if enough and ceph_usable >= required and meets_iops(shape, drive, number, context) else None
    ways = max(2, context.answers.disk_failures + 1)
    groups, rest = divmod(number, ways)
    if rest:
        return None
    block = rules.whole("zfs.volblocksize_kib")
    _, pool, _, usable = zfs.zfs_pool_sizes("mirror", ways, groups, drive.bytes, block, rules)
    return pool if usable * shape.nodes >= required and meets_iops(shape, drive, number, context) else None


def _add_controllers(program, shape, context, drives, variants):
    """Require a port on an HBA or on the mainboard for every drive that is not NVMe."""
    ports_needed = {
        column: option[1] for column, option in drives.items() if option[0] is not None and option[0].kind != "nvme"
    }
    columns = {
        program.column(shape.nodes * controller.cents): controller
        for controller in context.catalogue.controllers
        if controller.mode == "hba"
    }
    ports = max(controller.drives for controller in columns.values())  # more bays than these are behind an expander
    boards = {}
    for host, (platform, _) in variants.items():
        if platform.sata_ports:
            boards[column := program.column(0)] = platform.sata_ports
            program.only_with(column, [host])
    program.row(0, 0, {**dict.fromkeys([*columns, *boards], 1), **dict.fromkeys(ports_needed, -1)})
    program.row(
        0,
        INFINITY,
        {
            **boards,
            **{column: controller.drives for column, controller in columns.items()},
            **{column: -min(number, ports) for column, number in ports_needed.items()},
        },
    )
    return columns


def _add_boot_devices(program, shape, context, variants):
    columns = []
    for device in context.catalogue.boot_devices:
        column = program.column(shape.nodes * device.cents * (1 if device.mirrored else 2))
        columns.append(column)
        if not device.mirrored:
            program.only_with(column, [host for host, (platform, _) in variants.items() if platform.boot == "m.2"])
    program.exactly_one(columns)


def _add_networks(program, shape, cache, drives, variants):
    """Add the cabling for each platform's slots, with and without a controller; fewer slots may cost more.

    Nodes with many NVMe OSDs require the faster networks, unless a standard sets the speed.
    """
    context = cache.context
    free_slots = {
        (pcie - taken, ocp, onboard_ports_of(platform))
        for platform in context.catalogue.platforms
        for pcie, ocp in (card_slots(platform, sockets) for sockets in range(1, platform.sockets + 1))
        for taken in (0, 1)
    }

    def cablings(wired):
        columns = {}
        for pcie, ocp, onboard in sorted(free_slots):
            if (cabling := cache.wiring_for(wired).cheapest_cabling(pcie, ocp, onboard)) is not None:
                column = program.column(cabling.cents)
                columns[column] = (pcie, ocp, cabling.cards.lanes)
                hosts = [host for host, (platform, _) in variants.items() if onboard_ports_of(platform) == onboard]
                program.only_with(column, hosts)
        return columns

    plain, faster = cablings(shape), cablings(with_fast_ceph_ports(shape, context))
    for column, (drive, number, _) in drives.items():
        if (
            shape.storage is StorageKind.CEPH
            and context.limits.ceph_gbps is None
            and drive.kind == "nvme"
            and needs_fast_ceph_ports(number, context)
        ):
            program.only_with(column, faster)
    program.exactly_one([*plain, *faster])
    return {**plain, **faster}


def _constrain_bays(program, variants, drives, free_bays):
    kinds = {(option[0].form, option[0].interface) for option in drives.values() if option[0] is not None}
    for form, interface in kinds:
        needed = {
            column: option[1] + free_bays
            for column, option in drives.items()
            if option[0] is not None and (option[0].form, option[0].interface) == (form, interface)
        }
        forms = {form, "3.5in"} if form == "2.5in" else {form}  # a small drive fits a large bay in a carrier
        available = {
            column: -sum(bay.count for bay in platform.bays if bay.form in forms and interface in bay.interfaces)
            for column, (platform, _) in variants.items()
        }
        # Bays constrain only drives of their kind: if none is chosen, the row is slack.
        program.row(-INFINITY, 0, {**needed, **available})


def _constrain_slots_and_lanes(program, variants, controllers, networks, drives):
    program.row(
        -INFINITY,
        0,
        {
            **{column: -card_slots(*machine)[0] for column, machine in variants.items()},
            **dict.fromkeys(controllers, 1),
            **{column: pcie for column, (pcie, _, _) in networks.items()},
        },
    )
    program.row(
        -INFINITY,
        0,
        {
            **{column: -card_slots(*machine)[1] for column, machine in variants.items()},
            **{column: ocp for column, (_, ocp, _) in networks.items()},
        },
    )
    program.row(
        -INFINITY,
        0,
        {
            **{
                column: -(platform.nvme_lanes * filled // platform.sockets)
                for column, (platform, filled) in variants.items()
            },
            **{column: controller.lanes for column, controller in controllers.items()},
            **{column: lanes for column, (_, _, lanes) in networks.items()},
            **{
                column: 4 * option[1]
                for column, option in drives.items()
                if option[0] is not None and option[0].kind == "nvme"
            },
        },
    )


def _constrain_node_resources(program, shape, context, cpus, memory, drives):
    """Require enough memory, cores and threads per node after the host reserve."""
    cores, size = required_node_resources(shape, context.demand, context.limits)
    threads = {column: cpu.threads * sockets for column, (cpu, sockets) in cpus.items()}
    program.row(context.demand.largest_vcpus, INFINITY, threads)
    program.row(
        context.demand.largest_vcpus, INFINITY, {column: cpu.cores * sockets for column, (cpu, sockets) in cpus.items()}
    )
    # floor((threads - reserved) * cores / threads) >= need, multiplied out: linear in both choices.
    program.row(
        0,
        INFINITY,
        {
            **{
                column: threads[column] - cores * cpu.threads / float(cpu.cores * cpu.core_share)
                for column, (cpu, _) in cpus.items()
            },
            **{column: -reserve.threads for column, (_, _, reserve) in drives.items()},
        },
    )
    min_reserves = {column: -(reserve.memory + reserve.cache) / GIB for column, (_, _, reserve) in drives.items()}
    sizes = {column: after_kernel(bytes_) / GIB for column, (_, _, bytes_) in memory.items()}
    program.row(size / GIB, INFINITY, {**sizes, **min_reserves})
    # A read cache also grows with the memory; every ZFS option has the same share.
    cached = next((reserve for _, _, reserve in drives.values() if reserve.cache), None)
    if cached is not None:
        after_cache = {
            column: (after_kernel(bytes_) - cached.cache_of(bytes_)) / GIB for column, (_, _, bytes_) in memory.items()
        }
        program.row(
            size / GIB,
            INFINITY,
            {**after_cache, **{column: -reserve.memory / GIB for column, (_, _, reserve) in drives.items()}},
        )
