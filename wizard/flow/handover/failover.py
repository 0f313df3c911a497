"""Pair each cluster with the one that takes over its guests, and place the guests there."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.engine.demand.answers import Answers
from wizard.engine.demand.sites import replicated_guests, takeover_sites
from wizard.engine.drill.cluster_model import ClusterModel
from wizard.flow.handover.addresses import AddressAllocator
from wizard.flow.handover.guests import place_guests
from wizard.model.design import Design
from wizard.model.handover import Failover, Installation, Machine, Pool, Route, SubnetInterface


def source_sites(design: Design, answers: Answers) -> list[str | None]:
    """Return the sites whose guests another site takes over."""
    return [] if design.standby is None else [*replicated_guests(answers)]


def with_mirror_names(pools: Sequence[Pool], site: str | None, design: Design, answers: Answers) -> tuple[Pool, ...]:
    """Return a site's pools. A Ceph pool receives from one peer only, so each further source has its own names."""
    sites = source_sites(design, answers)
    if design.standby is None or not design.standby.mirrors_rbd or site not in sites[1:]:
        return tuple(pools)
    return tuple(replace(pool, name=f"{pool.name}{sites.index(site) + 1}") for pool in pools)


def plan_failovers(
    clusters: Sequence[Installation], models: Sequence[ClusterModel], design: Design, answers: Answers
) -> Iterator[Failover]:
    """Yield a failover for each source site. Of several data sites, one with a backup server is preferred."""
    sites, able = source_sites(design, answers), takeover_sites(answers)
    with_backup = {node_set.site for node_set in design.nodes if node_set.role == "backup"}
    targets = sorted((c for c in clusters if c.site in able), key=lambda cluster: cluster.site not in with_backup)
    for source in (cluster for cluster in clusters if cluster.site in sites):
        target = next(cluster for cluster in targets if cluster is not source)
        # The standby site has room for all sources at once, and keeps their replicas side by side.
        arriving = [cluster for cluster in clusters if cluster.site in sites] if target.is_standby else [source]
        hosted = [*target.guests, *(guest for cluster in arriving for guest in cluster.guests if guest.group.standby)]
        placed = {guest.id: guest for guest in place_guests(target, models[clusters.index(target)], hosted).guests}
        pool = target.pools[0].name if target.pools else ""
        guests = (
            placed.get(guest.id) or replace(guest, nodes=target.nodes[:1], pool=pool)
            for guest in source.guests
            if guest.group.standby
        )
        yield Failover(source, target, tuple(guests))


def plan_mirror_routes(failovers: Sequence[Failover], allocator: AddressAllocator) -> Iterator[Route]:
    """Yield the routes between the Ceph networks of mirrored clusters, as far as these networks are known."""
    for failover in failovers:
        subnets = [leg.subnet for end in (failover.source, failover.target) for leg in _ceph_legs(end.nodes)[:1]]
        if subnets[1:]:
            for local, remote in (subnets, subnets[::-1]):
                yield Route(local, remote.prefix, allocator.allocate_gateway(local))


def _ceph_legs(nodes: Sequence[Machine]) -> list[SubnetInterface]:
    return [leg for node in nodes for leg in node.legs if leg.subnet.network == "ceph"]
