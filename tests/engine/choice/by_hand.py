"""What the judges of the search work out for themselves: what a host keeps, and what its drives hold and serve.

The search and the calculations that are printed share their formulas. These are written anew, from the sentences of the
rulebook, so that a wrong one is found.
"""

from dataclasses import dataclass
from fractions import Fraction
from math import ceil, floor

from wizard.engine.capacity.crush import placement_group_count
from wizard.engine.topologies.spec import StorageKind
from wizard.model.units import TB, TIB


def slots(platform, sockets):
    """Return the slots for PCIe and OCP cards that so many processors open."""
    one = sockets == 1 < platform.sockets
    return (
        platform.pcie_slots_one_cpu if one and platform.pcie_slots_one_cpu is not None else platform.pcie_slots,
        platform.ocp_slots_one_cpu if one and platform.ocp_slots_one_cpu is not None else platform.ocp_slots,
    )


def goes_into(cpu, platform):
    """Whether a processor fits the socket, and its heat the chassis."""
    most = platform.maximum_cpu_watts
    return cpu.family in platform.cpu_families and (most is None or cpu.tdp_watts <= most)


@dataclass(frozen=True)
class Kept:
    """What the host of a node keeps: threads, memory, and of a node with ZFS the least and the most of its cache."""

    threads: int
    memory: int
    cache: int = 0
    most_cache: int = 0
    share: Fraction = Fraction(0)

    def cache_of(self, memory):
        """Return what the cache grows to with the memory, before it is compared with the least."""
        return min(ceil(memory * self.share), self.most_cache)

    def of(self, memory):
        return self.memory + max(self.cache, self.cache_of(memory))


def kept(shape, drive, number, pool, rules):
    """Return what the host keeps with so many drives, which make a ZFS pool of so many bytes, or none."""
    threads, memory = rules("host.threads"), rules("host.memory")
    if shape.storage is StorageKind.CEPH:
        threads += number * rules("host.osd_threads_nvme" if drive.kind == "nvme" else "host.osd_threads_sata")
        threads += rules("host.monitor_threads") + rules("host.manager_threads")
        by_size = ceil(Fraction(number * drive.bytes, TB)) * rules("host.osd_memory_per_tb")
        memory += max(number * rules("host.osd_memory"), by_size)
        memory += rules("host.monitor_memory") + rules("host.manager_memory")
    if not pool:
        return Kept(int(threads), int(memory))
    least = rules("host.arc_base") + ceil(Fraction(pool, TIB) * rules("host.arc_per_tib"))
    return Kept(int(threads), int(memory), int(least), int(rules("host.arc_maximum")), rules("host.arc_share"))


def needed_of_a_node(shape, demand):
    """Return the least cores and memory that each node gives to guests, so that all fit before and after a failure."""
    left = shape.nodes - shape.failures
    vcpus = max(
        Fraction(demand.surviving_vcpus, left),
        Fraction(demand.weighted_vcpus, shape.nodes),
        demand.largest_weighted_vcpus,
    )
    memory = max(
        Fraction(demand.surviving_memory_bytes, left),
        Fraction(demand.memory_bytes, shape.nodes),
        demand.largest_memory_bytes,
    )
    return ceil(vcpus / demand.vcpus_per_core), ceil(memory)


def held_by_ceph(shape, osds, size, rules):
    """Return the guest data that equal hosts promise [bytes]: the least of what each failure leaves room for."""
    hosts, copies = shape.nodes // shape.sites, shape.copies // shape.sites
    if hosts < copies:
        return 0
    host = osds * size
    ideal = hosts * host // copies
    # One drive is lost: its host is smaller by it, and the largest hosts hold a copy of everything where that is worse.
    after_osd = min((left * host - size) // (copies - (hosts - left)) for left in range(hosts, hosts - copies, -1))
    groups = placement_group_count(shape.nodes * osds, shape.copies, rules) * shape.copies
    fullest = Fraction(groups, groups + rules("ceph.crush.deviation") * shape.nodes * osds)
    heal = rules("ceph.heal.osd_copies_equal_hosts" if hosts == copies else "ceph.heal.osd")
    nearfull, backfillfull = rules("ceph.full.nearfull"), rules("ceph.full.backfillfull")
    limits = [
        nearfull * rules("ceph.balance.equal") * ideal,
        nearfull * floor(ideal * fullest),
        backfillfull * heal * after_osd,
    ]
    healing = min(shape.host_failures, hosts - copies)
    if healing > 0:
        limits.append(backfillfull * rules("ceph.heal.host_equal") * ((hosts - healing) * host // copies))
    return floor((1 - rules("ceph.capacity.bluestore_reserve")) * min(limits))


def serves(shape, drive, number, context):
    """Whether so many drives of each node do the operations that are asked for: a second has room for all of them."""
    asked, rules = context.demand.iops, context.rules
    if not asked:
        return True
    writes, every = context.demand.write_share, shape.nodes * number
    if shape.storage is StorageKind.CEPH:
        kind = "nvme" if drive.kind == "nvme" else "sata"
        threads = rules(f"host.osd_threads_{kind}")
        read, write = (
            min(rules(f"ceph.iops_{what}_{kind}"), threads * rules(f"ceph.iops_{what}_thread"))
            for what in ("read", "write")
        )
        copies = shape.copies
    elif drive.read_iops is None or drive.write_iops is None:
        return False
    else:
        read, write = (rate * rules("local.iops_share") for rate in (drive.read_iops, drive.write_iops))
        copies = max(2, context.answers.disk_failures + 1)
    return asked * (1 - writes) / (every * read) + asked * writes * copies / (every * write) <= 1
