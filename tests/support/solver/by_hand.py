"""Independent calculations for checking the search: host reserves, drive capacity and IOPS.

The search and the printed calculations share their formulas. These are reimplemented from the rulebook's text, so that
they expose a wrong formula.
"""

from dataclasses import dataclass
from fractions import Fraction
from math import ceil, floor

from wizard.engine.capacity.crush import placement_group_count
from wizard.engine.cluster.shape import StorageKind
from wizard.model.values.units import GIB, MIB, TIB


def card_slots(platform, sockets):
    """Return the PCIe and OCP slots available with this number of processors."""
    partly_populated = sockets == 1 < platform.sockets
    return (
        platform.pcie_slots_one_cpu
        if partly_populated and platform.pcie_slots_one_cpu is not None
        else platform.pcie_slots,
        platform.ocp_slots_one_cpu
        if partly_populated and platform.ocp_slots_one_cpu is not None
        else platform.ocp_slots,
    )


def cpu_fits_platform(cpu, platform):
    """Return whether the platform supports the processor's family and TDP."""
    max_watts = platform.maximum_cpu_watts
    return cpu.family in platform.cpu_families and (max_watts is None or cpu.tdp_watts <= max_watts)


@dataclass(frozen=True)
class HostReserve:
    """Threads and memory reserved for the host, and the minimum and maximum ZFS ARC size."""

    threads: int
    memory: int
    cache: int = 0
    most_cache: int = 0
    share: Fraction = Fraction(0)

    def cache_of(self, memory):
        """Return the ARC size for this much memory, before the minimum is applied."""
        return min(ceil(memory * self.share), self.most_cache)

    def of(self, memory):
        return self.memory + max(self.cache, self.cache_of(memory))


def after_kernel(memory):
    """Return the memory that kernel (2.5 %) and firmware (2 GiB) leave of the installed memory."""
    return memory - ceil(Fraction(memory, 40)) - 2 * GIB


def expected_host_reserve(shape, drive, drive_count, pool_bytes, rules):
    """Return the host reserve for these drives; `pool_bytes` is 0 without ZFS."""
    threads = rules("host.threads")
    memory = rules("host.memory")
    if shape.storage is StorageKind.CEPH:
        threads += drive_count * rules("host.osd_threads_nvme" if drive.kind == "nvme" else "host.osd_threads_sata")
        threads += rules("host.monitor_threads") + rules("host.manager_threads")
        memory += drive_count * rules("host.osd_memory")
        memory += rules("host.monitor_memory") + rules("host.manager_memory")
    if not pool_bytes:
        return HostReserve(int(threads), int(memory))
    min_arc = rules("host.arc_base") + ceil(Fraction(pool_bytes, TIB) * rules("host.arc_per_tib"))
    return HostReserve(int(threads), int(memory), int(min_arc), int(rules("host.arc_maximum")), rules("host.arc_share"))


def required_node_resources(shape, demand, limits):
    """Return the cores and memory each node must provide to keep the highest fill before and after a failure."""
    survivors = shape.nodes - shape.failures
    cores = max(
        ceil(Fraction(demand.surviving_vcpus) / demand.vcpus_per_core) / (survivors * limits.cpu_fill),
        ceil(Fraction(demand.weighted_vcpus) / demand.vcpus_per_core) / (shape.nodes * limits.cpu_fill),
        Fraction(demand.largest_weighted_vcpus) / demand.vcpus_per_core,
    )
    sizes = [
        (guest, guest.memory_bytes + (0 if guest.container else (218 + 8 * guest.vcpus) * MIB))
        for guest in demand.classes
    ]
    memory = max(
        sum(guest.grown_count * size for guest, size in sizes if guest.ha) / (survivors * limits.memory_fill),
        sum(guest.grown_count * size for guest, size in sizes) / (shape.nodes * limits.memory_fill),
        *(size for _, size in sizes),
    )
    return ceil(cores), ceil(memory)


def keeps_node_limits(shape, context):
    """Return whether the limits allow this number of nodes."""
    limits = context.limits
    vms = sum(group.count for group in context.answers.groups if group.kind == "vm")
    return (
        (shape.topology != "hci-ceph-mesh" or limits.max_mesh_nodes is None or shape.nodes <= limits.max_mesh_nodes)
        and (shape.storage is not StorageKind.CEPH or shape.nodes >= limits.min_ceph_nodes)
        and (shape.nodes != 1 or limits.single_node)
        and (shape.nodes != 2 or limits.two_nodes)
        and (limits.vms_per_node is None or Fraction(vms, shape.nodes - shape.failures) <= limits.vms_per_node)
    )


def keeps_drive_limits(shape, drive, drive_count, limits):
    """Return whether the limits allow a node this many flash drives of this model."""
    needs_nvme = limits.nvme or (limits.ceph_nvme and shape.storage is StorageKind.CEPH)
    if (needs_nvme and drive.kind != "nvme") or (drive.dwpd is not None and drive.dwpd < limits.min_dwpd):
        return False
    if drive.bytes < limits.mirror_only_below_bytes and drive_count > 2:
        return False
    if drive.bytes < limits.large_drive_bytes and drive_count > limits.max_small_drives:
        return False
    return shape.storage is not StorageKind.CEPH or limits.min_osds <= drive_count <= (limits.max_osds or drive_count)


def keeps_server_limits(shape, platform, limits):
    """Return whether the limits allow this server model in a cluster of this size."""
    if platform.form == "tower":
        return limits.max_tower_nodes is None or shape.nodes <= limits.max_tower_nodes
    return not platform.edge or limits.max_edge_nodes is None or shape.nodes <= limits.max_edge_nodes


def keeps_cpu_limits(cpu, limits):
    """Return whether the limits allow a processor's clock and kind of cores."""
    return cpu.base_ghz >= limits.min_ghz and (limits.efficiency_cores or cpu.core_share == 1)


def expected_ceph_usable_bytes(shape, osds, size, rules):
    """Return the usable bytes of equal Ceph hosts: the minimum over all failure cases."""
    hosts = shape.nodes // shape.sites
    copies = shape.copies // shape.sites
    if hosts < copies:
        return 0
    host_bytes = osds * size
    ideal = hosts * host_bytes // copies
    # A lost drive shrinks its host. The bound is lower still if the largest hosts must each hold a full copy.
    after_osd = min(
        (left * host_bytes - size) // (copies - (hosts - left)) for left in range(hosts, hosts - copies, -1)
    )
    groups = placement_group_count(shape.nodes * osds, shape.copies, rules) * shape.copies
    fullest = Fraction(groups, groups + rules("ceph.crush.deviation") * shape.nodes * osds)
    heal = rules("ceph.heal.osd_copies_equal_hosts" if hosts == copies else "ceph.heal.osd")
    if hosts == copies == 3:
        heal = rules("ceph.heal.osd_three_hosts")
    nearfull = rules("ceph.full.nearfull")
    backfillfull = rules("ceph.full.backfillfull")
    limits = [
        nearfull * rules("ceph.balance.equal") * ideal,
        nearfull * floor(ideal * fullest),
        backfillfull * heal * after_osd,
    ]
    healed_hosts = min(shape.host_failures, hosts - copies)
    if healed_hosts > 0:
        limits.append(backfillfull * rules("ceph.heal.host_equal") * ((hosts - healed_hosts) * host_bytes // copies))
    return floor((1 - rules("ceph.capacity.bluestore_reserve")) * min(limits))


def meets_iops(shape, drive, drive_count, context):
    """Return whether this many drives per node deliver the required read and write IOPS together."""
    iops = (context.demand.iops or 0) + context.demand.assumed_iops
    rules = context.rules
    if not iops:
        return True
    write_share = context.demand.write_share
    total_drives = shape.nodes * drive_count
    if shape.storage is StorageKind.CEPH:
        kind = "nvme" if drive.kind == "nvme" else "sata"
        threads = rules(f"host.osd_threads_{kind}")
        read, write = (
            min(rules(f"ceph.iops_{operation}_{kind}"), threads * rules(f"ceph.iops_{operation}_thread"))
            for operation in ("read", "write")
        )
        copies = shape.copies
    elif drive.read_iops is None or drive.write_iops is None:
        return not context.demand.iops
    else:
        read, write = (rate * rules("local.iops_share") for rate in (drive.read_iops, drive.write_iops))
        copies = max(2, context.answers.disk_failures + 1)
    return iops * (1 - write_share) / (total_drives * read) + iops * write_share * copies / (total_drives * write) <= 1


def expected_licence_cents(shape, sockets, cores, context):
    """Return the cost of Windows Server and SQL Server on nodes with these processors, over the term."""
    terms = context.answers.licences
    years = context.answers.subscription_years

    def vcpus_of(software):
        return [
            group.vcpus for group in context.answers.groups if software in group.software for _ in range(group.count)
        ]

    def cents(edition, licensed, assurance_years=years):
        price = int(100 * context.rules(edition.replace("_", ".") + "_price"))
        packs = (max(0, licensed - getattr(terms.owned, edition)) + 1) // 2
        return packs * (price + assurance_years * ((price + 2) // 4))

    def even(number):
        return number + number % 2

    windows = vcpus_of("windows-server")
    enterprise = vcpus_of("sql-server-enterprise")
    total = cents("sql_standard", sum(even(max(4, vcpus)) for vcpus in vcpus_of("sql-server-standard")))
    if enterprise and terms.sql_enterprise == "per-host":
        total += cents("sql_enterprise", shape.nodes * even(sockets * max(4, cores)))
    else:
        total += cents("sql_enterprise", sum(even(max(4, vcpus)) for vcpus in enterprise))
    per_vm = cents("windows_standard", sum(even(max(8, vcpus)) for vcpus in windows))
    if not windows or terms.windows == "per-vm":
        return total + per_vm
    one_set = shape.nodes * max(16, even(sockets * max(8, cores)))
    sets = -(-len(windows) // 2)
    per_host = min(cents("windows_datacenter", one_set, 0), cents("windows_standard", sets * one_set, 0))
    return total + (per_host if terms.windows == "per-host" else min(per_host, per_vm))
