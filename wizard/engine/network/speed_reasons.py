"""Why each network of a design has the port speed that is offered."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import Fabric, NetworkNeed
from wizard.engine.network.port_speeds import CEPH_NETWORK, ceph_traffic_gbps, needs_fast_ceph_ports, rebuild_gbps
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import enforced_limits
from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.values.text import Text

_FIXED_REASONS: Final = {
    "corosync": Text("The cluster heartbeat needs a quiet link, not a fast one."),
    "management": Text("Carries only the web interface and SSH."),
    "backup": Text("The speed of the backup server’s ports."),
}


class _Minimum(NamedTuple):
    gbps: int
    reason: Text


def speed_reason(need: NetworkNeed, gbps: int, cluster: ResolvedCluster, context: Context) -> Text:
    """Return why a network runs at ``gbps``."""
    if need.name in _FIXED_REASONS:
        return _FIXED_REASONS[need.name]
    return _cause(need, gbps, cluster, context)


def _cause(need: NetworkNeed, gbps: int, cluster: ResolvedCluster, context: Context) -> Text:
    pins = context.answers.pins
    pinned_gbps = pins.vm_gbps if need.name == "production" else pins.storage_gbps
    if gbps == pinned_gbps:
        return Text("As specified.")
    highest = max(_minimums(need, gbps, cluster, context), key=lambda minimum: minimum.gbps)
    if gbps < highest.gbps:
        return _why_slower(gbps, highest.gbps, cluster)
    if gbps > highest.gbps:
        return _why_faster(need, gbps, highest.gbps, cluster)
    return highest.reason


def _why_slower(gbps: int, recommended_gbps: int, cluster: ResolvedCluster) -> Text:
    servers = [group.server for group in cluster.hardware.groups if group.server is not None]
    if not servers:
        text = Text("Slower than the recommended {gbps} Gbit/s.")
    elif any(not server.ports for server in servers):
        text = Text("The existing ports are not known, so {actual} Gbit/s are assumed; {gbps} are recommended.")
    else:
        text = Text("The existing servers limit this network to {actual} Gbit/s; {gbps} are recommended.")
    return text.filled(actual=gbps, gbps=recommended_gbps)


def _why_faster(need: NetworkNeed, gbps: int, needed_gbps: int, cluster: ResolvedCluster) -> Text:
    stack = cluster.network.stack_for(need.name)
    for other, kind in cluster.network.ports:
        shares_switches = stack is not None and stack is cluster.network.stack_for(other.name)
        if other is not need and shares_switches and kind.gbps == gbps and other.gbps >= gbps:
            text = Text("{gbps} Gbit/s would be enough, but it shares the switches of “{network}”.")
            return text.filled(network=NETWORK_LABELS[other.name], gbps=needed_gbps)
    if stack is None:
        text = Text("{needed} Gbit/s would be enough, but the cards have faster ports.")
    else:
        text = Text("{needed} Gbit/s would be enough, but the switches have faster ports.")
    return text.filled(needed=needed_gbps)


def _minimums(need: NetworkNeed, gbps: int, cluster: ResolvedCluster, context: Context) -> Iterator[_Minimum]:
    """Yield each requirement on the speed. Of two equal ones, the first is named."""
    limits = enforced_limits(context.answers, context.rules)
    is_on_lan = need.fabric in (Fabric.LAN, Fabric.PAIR) and cluster.network.stack_for(need.name) is None
    if is_on_lan and need.name != CEPH_NETWORK and gbps == limits.existing_switch_gbps:
        yield _Minimum(gbps, Text("Your switches support this speed."))
    if need.name == CEPH_NETWORK:
        yield from _ceph_minimums(gbps, cluster, context)
    elif need.name == "production":
        is_stated = context.answers.switch_gbps_stated is not None
        if cluster.network.stack_for(need.name) is None and gbps == context.answers.switch_gbps:
            reason = Text("The speed of your switches.") if is_stated else Text("The assumed speed of your switches.")
            yield _Minimum(gbps, reason)
        if limits.vm_gbps_reason is not None:
            yield _Minimum(limits.vm_gbps, limits.vm_gbps_reason)
        yield _Minimum(need.gbps, Text("Our standard for VM traffic."))
    elif need.name == "storage" and cluster.hardware.array is not None:
        yield _Minimum(need.gbps, Text("The speed of the storage system’s ports."))
    elif need.name == "storage":
        yield _Minimum(need.gbps, Text("The usual speed for this kind of storage; check its ports."))
    else:
        yield _Minimum(need.gbps, Text("Our standard for replication and live migration."))


def _ceph_minimums(gbps: int, cluster: ResolvedCluster, context: Context) -> Iterator[_Minimum]:
    shape = cluster.shape
    limits = enforced_limits(context.answers, context.rules)
    standard = limits.ceph_gbps or context.rules.whole("network.ceph_gbps")
    usual_reason = Text("Our standard for Ceph, which sends every write to other nodes.")
    yield _Minimum(standard, limits.ceph_gbps_reason or usual_reason)
    traffic = ceph_traffic_gbps(shape, context)
    for_traffic = Text("The VMs’ I/O needs {gbps} Gbit/s per node after a failure.", gbps=traffic)
    # Ports come in steps, so a need above the standard explains any faster port.
    if traffic > standard:
        yield _Minimum(max(traffic, gbps), for_traffic)
    hours = context.answers.rebuild_hours
    if hours is not None:
        rebuild = rebuild_gbps(shape, context)
        if rebuild is not None and rebuild > standard:
            for_rebuild = Text("A rebuild within {hours:number} h needs {gbps} Gbit/s.", hours=hours, gbps=rebuild)
            yield _Minimum(max(rebuild, gbps), for_rebuild)
    nvme_drives = cluster.hardware.most_nvme_drives
    if needs_fast_ceph_ports(nvme_drives, context) and gbps == context.rules.whole("network.ceph_gbps_many_nvme"):
        yield _Minimum(gbps, Text("{n:NVMe drive|NVMe drives} per node can saturate a slower port.", n=nvme_drives))
