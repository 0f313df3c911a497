"""Requirements of one cluster that spans nearby sites; each check returns an exclusion reason or None."""

from __future__ import annotations

from wizard.engine.requirements.context import Context
from wizard.engine.topologies.preconditions import best_existing_storage, check_single_site, collect_reasons
from wizard.engine.topologies.site_latency import check_data_site_latency
from wizard.engine.topologies.site_pairs import slowest_site_gbps
from wizard.engine.topologies.spec import planned_rooms
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text


def site_exclusions(context: Context, topology: Topology) -> tuple[Reason, ...]:
    """Return the reasons why a topology suits the project's sites neither in one room nor across several."""
    rooms = planned_rooms(topology, context)
    if rooms == 1:
        return collect_reasons(check_single_site(context))
    reasons = [check_data_site_latency(context, topology), check_guests_restart(context)]
    if topology is Topology.HCI_CEPH:
        return collect_reasons(*reasons, check_ceph_bandwidth(context, topology), _check_one_copy_per_room(context))
    reasons += [check_witness_site(context), _check_qdevice_location(context)]
    if topology is not Topology.TWO_NODE_REPLICATED:
        reasons.append(_check_mirrored_storage(context))
    return collect_reasons(*reasons)


def check_witness_site(context: Context) -> Reason | None:
    """Return a reason if two sites have no third location for the deciding vote."""
    if context.answers.witnesses or len(context.answers.sites) > 2:
        return None
    return context.reason(
        "cluster.stretch_monitors",
        Text(
            "A witness at a third location is required: the project specifies none, and 2 sites alone cannot form "
            "a majority."
        ),
    )


def check_ceph_bandwidth(context: Context, topology: Topology) -> Reason | None:
    """Return a reason if a site link is known to be below Ceph's minimum, unless the topology is pinned."""
    gbps = slowest_site_gbps(context)
    min_gbps = context.rules("network.ceph_gbps_minimum")
    if gbps is None or gbps >= min_gbps or context.answers.pinned is topology:
        return None
    return context.reason(
        "network.ceph_gbps_minimum",
        Text(
            "The inter-site link provides {stated:number} Gbit/s; Ceph is documented for {least} Gbit/s or more.",
            stated=gbps,
            least=min_gbps,
        ),
    )


def check_guests_restart(context: Context) -> Reason | None:
    """Return a reason if a site loss must be survived but no guest would restart at another site."""
    demand = context.demand
    answers = context.answers
    if not answers.survive_site_loss or (answers.ha and demand.uses_ha):
        return None
    text = Text("The loss of 1 site must be tolerated; without HA, no VM restarts at the other site.")
    if answers.ha:
        text = Text(
            "The loss of a site must be tolerated; none of the {n:VM|VMs} is allowed to restart at the other site.",
            n=demand.guests,
        )
    return context.reason("cluster.stretch_nodes_per_site", text)


def _check_one_copy_per_room(context: Context) -> Reason | None:
    answers = context.answers
    rooms = len(context.answers.sites)
    tolerated_nodes = rooms - context.rules.whole("ceph.min_size")
    tolerated_drives = rooms - 1
    if answers.node_failures > tolerated_nodes:
        text = Text("With one replica in each of {rooms:room|rooms}, Ceph tolerates {most:node failure|node failures}.")
        return context.reason("ceph.min_size", text.filled(rooms=rooms, most=tolerated_nodes))
    if answers.disk_failures > tolerated_drives:
        text = Text(
            "With one replica in each of {rooms:room|rooms}, Ceph tolerates {most:drive failure|drive failures}."
        )
        return context.reason("ceph.min_size", text.filled(rooms=rooms, most=tolerated_drives))
    return None


def _check_qdevice_location(context: Context) -> Reason | None:
    if context.answers.storage_has_qdevice:
        text = Text(
            "The witness must be at a third location; on the storage system, it would be lost with 1 of the 2 sites."
        )
        return context.reason("cluster.qdevice_port", text)
    if not (context.answers.backup_wanted and context.answers.backup.qdevice):
        return None
    text = Text(
        "The witness must be at a third location; on the backup server, it would be lost with 1 of the 2 sites."
    )
    return context.reason("cluster.qdevice_port", text)


def _check_mirrored_storage(context: Context) -> Reason | None:
    storage = best_existing_storage(context)
    if storage is not None and storage.mirrored:
        return None
    text = Text(
        "The loss of 1 site must be tolerated: this needs existing storage that is mirrored across both sites and "
        "holds {needed:size}."
    )
    return context.reason("external.controllers", text.filled(needed=context.demand.disk_bytes))


def max_cluster_nodes(topology: Topology, context: Context) -> int:
    """Return the most nodes of a cluster in all its rooms together."""
    per_site = context.answers.nodes_maximum
    return min(per_site * planned_rooms(topology, context), context.rules.whole("cluster.nodes_reported"))
