"""Pair each cluster with the one that takes over its guests, and place the guests there."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.engine.drill.cluster_model import ClusterModel
from wizard.engine.drill.restore_order import Restore, backup_bytes_of, order_restores
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import as_taken_over
from wizard.engine.requirements.sites import replicated_guests, takeover_sites
from wizard.handover.installation.addresses import AddressAllocator
from wizard.handover.installation.guests import place_guests
from wizard.model.delivery.handover import Failover, Guest, Installation, Route, Subnet
from wizard.model.results.design import Design


def _sources(clusters: Sequence[Installation], design: Design, answers: Answers) -> list[Installation]:
    """Return the clusters whose guests another site takes over."""
    sites = () if design.standby is None else replicated_guests(answers)
    return [cluster for cluster in clusters if cluster.site in sites]


def with_mirror_names(clusters: Sequence[Installation], design: Design, answers: Answers) -> Iterator[Installation]:
    """Yield the clusters. A Ceph pool receives from one peer only, so each further source has its own pool names."""
    sources = _sources(clusters, design, answers) if design.standby and design.standby.mirrors_rbd else []
    suffixes = {source.location: number for number, source in enumerate(sources[1:], start=2)}
    for cluster in clusters:
        suffix = suffixes.get(cluster.location, "")
        yield replace(cluster, pools=tuple(replace(pool, name=f"{pool.name}{suffix}") for pool in cluster.pools))


def plan_failovers(
    clusters: Sequence[Installation], models: Sequence[ClusterModel], design: Design, answers: Answers
) -> Iterator[Failover]:
    """Yield a failover for each source. Of several data sites, one with a backup server is preferred."""
    sources = _sources(clusters, design, answers)
    able = takeover_sites(answers)
    model_at = {cluster.location: model for cluster, model in zip(clusters, models, strict=False)}
    with_backup = {node_set.site for node_set in design.nodes if node_set.role == "backup"}
    targets = sorted(
        (c for c in clusters if c.site in able and not c.is_further),
        key=lambda cluster: cluster.site not in with_backup,
    )

    def place(target: Installation, arriving: Sequence[Installation]) -> dict[int, Guest]:
        replicas = (
            replace(guest, group=as_taken_over(guest.group, model_at[cluster.location].count))
            for cluster in arriving
            for guest in cluster.guests
            if guest.group.standby
        )
        hosted = place_guests(target, model_at[target.location], [*target.guests, *replicas]).guests
        return {guest.id: guest for guest in hosted}

    # The standby site has room for all sources at once, and keeps their replicas side by side.
    at_standby = next((place(target, sources) for target in targets if target.is_standby and sources), {})
    for source in sources:
        target = next(cluster for cluster in targets if cluster.site != source.site)
        placed = at_standby if target.is_standby else place(target, [source])
        pool = target.pools[0].name if target.pools else ""
        guests = (
            placed.get(guest.id) or replace(guest, nodes=target.nodes[:1], pool=pool)
            for guest in source.guests
            if guest.group.standby
        )
        is_partial = not all(group.standby for group in model_at[source.location].groups)
        failover = Failover(source, target, tuple(guests), is_partial)
        if design.standby and design.standby.needs_backups and len(failover.restore_servers) > 1:
            failover = _in_restore_order(failover, model_at[source.location])
        yield failover


def _in_restore_order(failover: Failover, model: ClusterModel) -> Failover:
    """Return a failover with its guests in the order from which the recovery time is calculated."""
    source = failover.source
    servers = failover.restore_servers
    by_target = {backups.name: servers.index(failover.restore_server(backups).name) for backups in source.targets}
    server_of = {guest.id: by_target[guest.target] for guest in source.guests if guest.target}
    restores = (
        Restore(guest.id, guest.nodes[0].device, server_of[guest.id], backup_bytes_of(guest.group, model))
        for guest in failover.guests
    )
    by_id = {guest.id: guest for guest in failover.guests}
    ordered = (by_id[restore.guest_id] for restore in order_restores(restores).restores)
    return replace(failover, guests=tuple(ordered))


def plan_mirror_routes(failovers: Sequence[Failover], allocator: AddressAllocator) -> Iterator[Route]:
    """Yield the routes between the Ceph networks of mirrored clusters, if one of the two is set up by this plan.

    The network of a running cluster gets an entry, in which the user states the real one.
    """

    def ceph_subnet(cluster: Installation) -> Subnet:
        return allocator.allocate_subnet(cluster.location, "ceph")

    for failover in failovers:
        ends = (failover.source, failover.target)
        if any(leg.subnet.network == "ceph" for end in ends for node in end.hosts for leg in node.legs):
            for local, remote in (map(ceph_subnet, ends), map(ceph_subnet, ends[::-1])):
                yield Route(local, remote.prefix, allocator.allocate_gateway(local))
