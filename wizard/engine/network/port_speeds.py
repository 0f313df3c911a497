"""The speed of a node's Ceph ports.

It is the highest of four requirements:

1. the design standard, or without one the rule ``network.ceph_gbps``;
2. the VMs' I/O after the planned failure;
3. a rebuild within the project's time limit;
4. the node's NVMe drives, unless the standard sets the speed.

The first two are known for a shape (:func:`planned_ceph_gbps`), the others only with its drives
(:func:`with_ceph_port_speed`). The speeds of the other networks are rules; see ``planning.py``.
"""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction
from functools import lru_cache

from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.storage.ceph_rebuild import link_recovery_rate, required_rebuild_rate
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import BITS_PER_BYTE, GB, ceil_exact

CEPH_NETWORK = "ceph"


def planned_ceph_gbps(shape: Shape, context: Context) -> int | None:
    """Return the speed that the standard and the VMs' I/O need; None if no standard sets it."""
    if context.limits.ceph_gbps is None:
        return None
    return max(context.limits.ceph_gbps, ceph_traffic_gbps(shape, context))


def with_ceph_port_speed(shape: Shape, nvme_drives: int, context: Context) -> Shape:
    """Return the shape with the ports that a rebuild and this many NVMe drives per node need."""
    # If no speed rebuilds in time, the ports stay as they are and the evaluation reports it.
    shape = with_rebuild_bandwidth(shape, context) or shape
    if needs_fast_ceph_ports(nvme_drives, context):
        return with_fast_ceph_ports(shape, context)
    return shape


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
    reason = Text(
        "A rebuild within {hours:number} h needs {gbps} Gbit/s.", hours=context.answers.rebuild_hours, gbps=gbps
    )
    return with_min_ceph_speed(shape, gbps, reason)


def with_min_ceph_speed(shape: Shape, gbps: int, reason: Text) -> Shape:
    """Return the shape with Ceph ports of at least ``gbps``, appending ``reason`` if the speed is raised."""
    needs = []
    for need in shape.networks:
        if need.name == CEPH_NETWORK and need.gbps < gbps:
            rationale = Text("{reason} {more}", reason=need.rationale, more=reason)
            need = replace(need, gbps=gbps, rationale=rationale)
        needs.append(need)
    return replace(shape, networks=tuple(needs))


def with_fast_ceph_ports(shape: Shape, context: Context) -> Shape:
    """Return the shape with faster Ceph ports, for nodes whose NVMe OSDs saturate the default speed."""
    drives = context.rules.whole("network.ceph_nvme_per_25g")
    gbps = context.rules.whole("network.ceph_gbps_many_nvme")
    reason = Text(
        "More than {drives:NVMe OSD|NVMe OSDs} in a node reach their full speed only with {gbps} Gbit/s.",
        drives=drives,
        gbps=gbps,
    )
    return with_min_ceph_speed(shape, gbps, reason)


def needs_fast_ceph_ports(osds: int, context: Context) -> bool:
    """Return whether this many NVMe OSDs per node can saturate ports of the default speed."""
    return osds > context.rules("network.ceph_nvme_per_25g")


def ceph_traffic_gbps(shape: Shape, context: Context) -> int:
    """Return the port speed for the guests' I/O on a surviving node: each read once, each write once per replica."""
    demand = context.demand
    rules = context.rules
    if not demand.expected_iops:
        return 0
    return io_port_gbps(demand.expected_iops, demand.write_share, shape.copies, shape.survivors, rules)


@lru_cache(maxsize=1024)
def io_port_gbps(iops: int, write_share: Fraction, copies: int, nodes: int, rules: Rulebook) -> int:
    """Return the least speed of the ports of some nodes that share the I/O [Gbit/s].

    Examples
    --------
    With 30 % writes and three copies, 300,000 IOPS are 480,000 transfers of 16 KiB a second, or 62.9 Gbit/s. Four
    nodes carry 15.7 each. That may fill 80 % of a port, so a port of 10 Gbit/s is too slow, and one of 25 will do:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> io_port_gbps(300_000, Fraction(3, 10), copies=3, nodes=4, rules=bundled_rulebook())
    20
    """
    operations = (write_share * (copies - 1) + 1) * iops
    load_gbps = operations * rules("network.operation_bytes") * BITS_PER_BYTE / GB
    return ceil_exact(load_gbps / nodes / rules("network.link_share"))
