"""What each network needs of a node's ports. The largest need chooses the port, and is the reason that is printed.

A network has a floor, from the design standard or from its storage. Loads and a time limit for the rebuild raise it.
Needs read answers, rules and the shape, but no parts. A bond, a mesh or a pair of paths counts as one link.
"""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction
from math import gcd
from operator import attrgetter
from typing import Final, Literal, NamedTuple

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.cluster.shape import NetworkNeed, Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import Limits, ceph_floor_reason
from wizard.engine.storage.ceph_rebuild import link_recovery_rate, required_rebuild_rate
from wizard.model.labels.part_kinds import SAS_LANES
from wizard.model.parts.erasure import Chunks
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import BITS_PER_BYTE, GB, MB, ceil_exact, rounded_up_to_tenths

CEPH_NETWORK = "ceph"
VM_NETWORK = "production"

_IO_LOAD = Formula("iops * (1 + write_share * (copies - 1)) * io * bits / gb / nodes")
_CODED_IO_LOAD = Formula(
    "iops * ((1 - coded) * (1 + write_share * (copies - 1)) * io"
    " + coded * (io + (data - 1 + write_share * (chunks - 1)) * (io + data * unit - aligned) / data))"
    " * bits / gb / nodes"
)
_VM_LOAD = Formula("traffic * mega / giga / nodes")
_USUAL_SPEED_RULES: Final = (
    "network.corosync_gbps",
    "network.production_gbps",
    "standard.fast_gbps",
    "standard.ceph_gbps.performance",
)
_FLOOR_REASONS: Final = {
    VM_NETWORK: Text("The usual speed for VM traffic."),
    "corosync": Text("The cluster heartbeat needs low latency, but little bandwidth."),
    "management": Text("Carries only the web interface and SSH."),
    "backup": Text("The speed of the backup server’s ports."),
    "replication": Text("Replication and live migration copy whole disks and memory."),
    "storage": Text("The usual speed for this kind of storage; check its ports."),
}


class SpeedNeed(NamedTuple):
    """One demand on the speed of a network's ports [Gbit/s]."""

    kind: Literal["floor", "load", "rebuild"]
    gbps: Fraction | int
    reason: Text


def speed_needs(network: NetworkNeed, shape: Shape, limits: Limits, context: Context) -> Iterator[SpeedNeed]:
    """Yield what a network needs of each port, the floor first."""
    yield _floor(network, limits, context.rules)
    # The ports of a storage system are given, so its load only warns.
    load = None if network.name == "storage" else load_need(network, shape, context)
    if load is not None:
        yield load
    for_rebuild = rebuild_gbps(shape, context) if network.name == CEPH_NETWORK else None
    if for_rebuild:
        text = Text("A rebuild within {hours:number} h needs {gbps} Gbit/s.")
        yield SpeedNeed("rebuild", for_rebuild, text.filled(hours=context.answers.rebuild_hours, gbps=for_rebuild))


def largest_need(network: NetworkNeed, shape: Shape, limits: Limits, context: Context) -> SpeedNeed:
    """Return the need that chooses a network's ports; of equal ones, the first."""
    return max(speed_needs(network, shape, limits, context), key=attrgetter("gbps"))


def _floor(network: NetworkNeed, limits: Limits, rules: Rulebook) -> SpeedNeed:
    if network.name == VM_NETWORK and limits.vm_gbps_reason is not None:
        return SpeedNeed("floor", limits.vm_gbps, limits.vm_gbps_reason)
    if network.name == CEPH_NETWORK:
        gbps = limits.ceph_gbps or rules.whole("network.ceph_gbps")
        return SpeedNeed("floor", gbps, limits.ceph_gbps_reason or ceph_floor_reason(gbps, rules))
    if network.name == "storage" and network.connector == "SAS":
        text = Text(
            "Each SAS port has {lanes} lanes of {gbps:number} Gbit/s. This is the speed of the link, not of the drives."
        )
        return SpeedNeed("floor", network.gbps, text.filled(lanes=SAS_LANES, gbps=Fraction(network.gbps, SAS_LANES)))
    if network.name == "storage" and network.connector is not None:
        return SpeedNeed("floor", network.gbps, Text("The speed of the storage system’s ports."))
    return SpeedNeed("floor", network.gbps, _FLOOR_REASONS[network.name])


def load_need(network: NetworkNeed, shape: Shape, context: Context) -> SpeedNeed | None:
    """Return the speed that the VMs' traffic or I/O needs after the planned failure; None without such a load."""
    demand = context.demand
    rules = context.rules
    if network.name == VM_NETWORK and demand.network_mbps:
        load = vm_load(demand.network_mbps, shape.survivors)
        text = Text("The VMs’ traffic needs {gbps:number} Gbit/s per node.")
    elif network.name in (CEPH_NETWORK, "storage") and demand.expected_iops:
        load = io_load_of(shape, context)
        text = _describe_io(context)
    else:
        return None
    gbps = Fraction(load.value(rules)) / rules("network.link_share")
    return SpeedNeed("load", gbps, text.filled(gbps=rounded_up_to_tenths(gbps)))


def _describe_io(context: Context) -> Text:
    demand = context.demand
    if not demand.assumed_iops:
        return Text("The VMs’ I/O needs {gbps:number} Gbit/s per node.")
    text = Text("The VMs’ I/O needs {gbps:number} Gbit/s per node. We assume {iops:number} IOPS per VM.")
    if demand.iops:
        text = Text(
            "The VMs’ I/O needs {gbps:number} Gbit/s per node. We assume {iops:number} IOPS where none are stated."
        )
    return text.filled(iops=context.rules("default.iops"))


def vm_load(mbps: int, nodes: int) -> BoundFormula:
    """Return the VMs' own traffic on each of some nodes [Gbit/s]."""
    inputs = {"traffic": (mbps, "mbps"), "mega": (MB, ""), "giga": (GB, ""), "nodes": (nodes, "nodes")}
    return BoundFormula(_VM_LOAD, inputs)


def io_load_of(shape: Shape, context: Context) -> BoundFormula:
    """Return the I/O on each node that survives the planned failure [Gbit/s]."""
    copies = shape.copies if shape.storage is StorageKind.CEPH else 1
    demand = context.demand
    load = io_load(demand.expected_iops, demand.write_share, copies, shape.survivors)
    if shape.erasure is None or not demand.coded.operations:
        return load
    return with_erasure_coding(load, demand.coded.operations, shape.erasure, context.rules)


def with_erasure_coding(load: BoundFormula, coded: Fraction, chunks: Chunks, rules: Rulebook) -> BoundFormula:
    """Return an :func:`io_load` of which the share ``coded`` goes to an erasure-coded pool [Gbit/s].

    Each operation travels once between the VM and the primary OSD, which reads the other data chunks of every stripe
    that it touches. For a write, that OSD then sends all the other chunks, including the coding chunks.

    Examples
    --------
    With 4+2, an operation of 16 KiB is one stripe with chunks of 4 KiB. A read moves 16 + 3 × 4 = 28 KiB, and a write
    5 × 4 KiB more. With 30 % writes, that is 34 KiB instead of the 25.6 KiB of three replicas:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> rules = bundled_rulebook()
    >>> replicated = io_load(300_000, Fraction(3, 10), copies=3, nodes=6)
    >>> coded = with_erasure_coding(replicated, Fraction(1), Chunks(4, 2), rules)
    >>> float(round(replicated.value(rules), 1)), float(round(coded.value(rules), 1))
    (10.5, 13.9)
    """
    # On average, an operation touches its own size plus a stripe, less the size to which both are aligned.
    stripe = chunks.data * rules.whole("ceph.erasure.stripe_unit")
    aligned = gcd(rules.whole("network.operation_bytes"), stripe)
    inputs = {
        **load.given,
        "coded": (coded, "share"),
        "data": (chunks.data, "count"),
        "chunks": (chunks.total, "count"),
        "aligned": (aligned, "bytes"),
    }
    return BoundFormula(_CODED_IO_LOAD, inputs, **load.rules, unit="ceph.erasure.stripe_unit")


def io_load(iops: int, write_share: Fraction, copies: int, nodes: int) -> BoundFormula:
    """Return the I/O on each of some nodes [Gbit/s]: each read once, each write once per copy.

    Examples
    --------
    With 30 % writes and three copies, 300,000 IOPS are 480,000 transfers of 16 KiB a second, or 62.9 Gbit/s. Four
    nodes carry 15.7 each. That may fill 80 % of a port, so a port of 10 Gbit/s is too slow, and one of 25 will do:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> rules = bundled_rulebook()
    >>> load = io_load(300_000, Fraction(3, 10), copies=3, nodes=4).value(rules)
    >>> float(round(load, 1)), port_speed_for(load / rules("network.link_share"), rules)
    (15.7, 25)
    """
    inputs: dict[str, tuple[Fraction | int, str]] = {
        "iops": (iops, "iops"),
        "write_share": (write_share, "share"),
        "copies": (copies, "copies"),
        "nodes": (nodes, "nodes"),
        "bits": (BITS_PER_BYTE, ""),
        "gb": (GB, ""),
    }
    return BoundFormula(_IO_LOAD, inputs, io="network.operation_bytes")


def usual_port_speeds(rules: Rulebook) -> list[int]:
    """Return the speeds of Ethernet ports that are planned, from the slowest [Gbit/s]."""
    return sorted(map(rules.whole, _USUAL_SPEED_RULES))


def port_speed_for(gbps: Fraction | int, rules: Rulebook) -> int:
    """Return the slowest usual port that meets a need, or else the fastest."""
    speeds = usual_port_speeds(rules)
    return next((speed for speed in speeds if speed >= gbps), speeds[-1])


def recommended_gbps(need: SpeedNeed, context: Context) -> int:
    """Return the port that meets a need. A floor is the speed of a port already."""
    if need.kind == "floor":
        return int(need.gbps)
    return port_speed_for(need.gbps, context.rules)


def rebuild_gbps(shape: Shape, context: Context) -> int | None:
    """Return the lowest Ceph port speed that rebuilds in time, or None if no speed does."""
    rate = required_rebuild_rate(shape, context)
    if rate is None:
        return None
    if rate == 0:
        return 0
    return ceil_exact(rate / link_recovery_rate(shape, 1).value(context.rules))


def with_rebuild_bandwidth(shape: Shape, context: Context) -> Shape | None:
    """Return the shape with the lowest Ceph port speed that rebuilds in time; None if no speed does."""
    if context.answers.rebuild_hours is None or shape.storage is not StorageKind.CEPH:
        return shape
    gbps = rebuild_gbps(shape, context)
    if gbps is None:
        return None
    for need in shape.networks:
        if need.name == CEPH_NETWORK and need.pin.gbps and need.pin.gbps < gbps:
            return None
    return _with_min_ceph_speed(shape, gbps)


def with_ceph_port_speed(shape: Shape, nvme_drives: int, context: Context) -> Shape:
    """Return the shape with the ports that a rebuild needs and, without a standard, this many NVMe drives per node."""
    # If no speed rebuilds in time, the ports stay as they are and the evaluation reports it.
    shape = with_rebuild_bandwidth(shape, context) or shape
    has_standard = context.answers.standard is not None and bool(context.answers.groups)
    if not has_standard and needs_fast_ceph_ports(nvme_drives, context):
        return with_fast_ceph_ports(shape, context)
    return shape


def with_fast_ceph_ports(shape: Shape, context: Context) -> Shape:
    """Return the shape with faster Ceph ports, for nodes whose NVMe OSDs saturate the default speed."""
    return _with_min_ceph_speed(shape, context.rules.whole("network.ceph_gbps_many_nvme"))


def _with_min_ceph_speed(shape: Shape, gbps: int) -> Shape:
    needs = []
    for need in shape.networks:
        if need.name == CEPH_NETWORK and need.gbps < gbps:
            need = need._replace(gbps=gbps)
        needs.append(need)
    return shape._replace(networks=tuple(needs))


def needs_fast_ceph_ports(osds: int, context: Context) -> bool:
    """Return whether this many NVMe OSDs per node can saturate ports of the default speed."""
    return osds > context.rules("network.ceph_nvme_per_25g")
