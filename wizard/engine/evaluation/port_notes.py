"""What stands beside a port's reason: a load that was stated, and a time that a slower port would lengthen."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.backup.figures import restore_duration
from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import NetworkNeed
from wizard.engine.network.installed_networks import has_unknown_ports
from wizard.engine.network.port_speeds import CEPH_NETWORK, VM_NETWORK, load_need, usual_port_speeds
from wizard.engine.network.traffic import rebuild_minutes_at
from wizard.engine.requirements.context import Context
from wizard.engine.storage.performance import restore_write_rate
from wizard.model.results.backup import BackupDesign
from wizard.model.results.design import Traffic
from wizard.model.values.text import Text


def port_notes(
    network: NetworkNeed,
    gbps: int,
    cluster: ResolvedCluster,
    traffic: Traffic | None,
    context: Context,
) -> Iterator[Text]:
    """Yield the load and the time of a rebuild that belong beside a network's ports of this speed."""
    is_stated = network.name == VM_NETWORK or bool(context.demand.iops)
    load = load_need(network, cluster.shape, context) if is_stated else None
    if load is not None:
        yield load.reason
    slower_gbps = _slower_speed(network, gbps, cluster, context)
    if slower_gbps is None:
        return
    if traffic is not None and traffic.rebuild_minutes:
        minutes = traffic.rebuild_minutes
        if network.name == "replication":
            yield Text("Copying a node’s data takes {time:minutes}.", time=minutes)
        elif network.name == CEPH_NETWORK and rebuild_minutes_at(slower_gbps, cluster, traffic, context) > minutes:
            yield Text("A rebuild takes about {time:minutes}.", time=minutes)


def restore_note(
    network: NetworkNeed, gbps: int, cluster: ResolvedCluster, backup: BackupDesign | None, context: Context
) -> Text | None:
    """Return the time of a restore, if it runs over this network and slower ports would lengthen it."""
    restores_over = "backup" if cluster.shape.find_network("backup") else VM_NETWORK
    if backup is None or network.name != restores_over:
        return None
    slower_gbps = _slower_speed(network, gbps, cluster, context)
    if slower_gbps is None or _restore_minutes_at(slower_gbps, cluster, context) <= backup.restore_all_minutes:
        return None
    if context.demand.backed_up is not None:
        return Text("A full restore takes about {time:minutes}.", time=backup.restore_all_minutes)
    return Text("Restoring all VMs takes about {time:minutes}.", time=backup.restore_all_minutes)


def _slower_speed(network: NetworkNeed, gbps: int, cluster: ResolvedCluster, context: Context) -> int | None:
    """Return the next slower port speed; None if there is none, or if the speed of the ports is only assumed."""
    if has_unknown_ports(cluster, network.name):
        return None
    return max((speed for speed in usual_port_speeds(context.rules) if speed < gbps), default=None)


def _restore_minutes_at(gbps: int, cluster: ResolvedCluster, context: Context) -> int:
    plan = cluster.backup
    assert plan is not None
    target_rate = restore_write_rate(cluster, context)
    duration = restore_duration(context.demand.backup_bytes, plan.servers_per_location, plan, gbps, target_rate)
    return int(duration.value(context.rules))
