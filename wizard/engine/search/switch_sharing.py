"""Decide which switches a further cluster shares with the earlier clusters at its site."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Sequence

from wizard.engine.backup.planning import resolve_backup
from wizard.engine.completion.wiring import with_cables
from wizard.engine.evaluation.fleet_design import site_designs
from wizard.engine.fleet.shared_backup import backup_for
from wizard.engine.fleet.shared_switches import SWITCH_OWN_NETWORKS, SiteSwitches, switch_devices
from wizard.engine.requirements.cluster_requests import ClusterRequest, requests_of
from wizard.engine.requirements.context import Context
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, SwitchSet
from wizard.model.parts.node_group import Cables, total_count
from wizard.model.results.cabling import CableRun


def with_shared_switches(hardware: Configuration, context: Context, fixed: Container[str | None]) -> Configuration:
    """Return hardware in which no further cluster buys switches while those at its site have enough free ports.

    ``fixed`` has the keys of the clusters whose switches the user has chosen. A cluster across rooms shares none.
    """
    if not any(cluster.name and cluster.switch_sets for cluster in hardware.clusters):
        return hardware
    requests = requests_of(hardware, context.answers, context.rules)
    clusters: list[ClusterConfiguration] = []
    for cluster, request in zip(hardware.clusters, requests, strict=True):
        earlier = [other for other in clusters if other.site == cluster.site]
        site = _Site(hardware, earlier, requests, context)
        if request.further is None or cluster.rooms > 1:
            clusters.append(cluster)
        elif request.further.own_switches:
            clusters.append(site.with_own_switches(cluster))
        elif cluster.key in fixed:
            clusters.append(cluster if site.has_ports_for(cluster) else site.with_own_switches(cluster))
        else:
            clusters.append(site.sharing_switches(cluster))
    return hardware.changed(clusters=tuple(clusters))


class _Site:
    """The clusters that come before a further one at its site."""

    def __init__(
        self,
        hardware: Configuration,
        earlier: Sequence[ClusterConfiguration],
        requests: Sequence[ClusterRequest],
        context: Context,
    ) -> None:
        self._hardware = hardware
        self._earlier = earlier
        self._requests = {request.key: request for request in requests}
        self._context = context
        self._backup = resolve_backup(hardware.backup, context)

    def sharing_switches(self, cluster: ClusterConfiguration) -> ClusterConfiguration:
        """Return the cluster on as many of the earlier clusters' switches as have ports for it."""
        if not self.has_ports_for(cluster):
            cluster = self.with_own_switches(cluster)
        for index in range(len(cluster.switch_sets)):
            cluster = next(filter(self.has_ports_for, self._trials(cluster, index)), cluster)
        return cluster

    def has_ports_for(self, cluster: ClusterConfiguration) -> bool:
        """Return whether every link of a cluster to a shared switch finds a free port."""
        switches = SiteSwitches()
        for earlier in self._earlier:
            switches.connect(earlier, self._runs(earlier))
        runs = self._runs(cluster)
        cabled = {run.start.device for run in runs} | {run.end.device for run in runs}
        if not _shared_devices(cluster) <= cabled:
            return False
        return switches.connect(cluster, runs) is not None

    def with_own_switches(self, cluster: ClusterConfiguration) -> ClusterConfiguration:
        """Return the cluster that buys the switches which it shared, with their cables."""
        if not any(switch_set.shared for switch_set in cluster.switch_sets):
            return cluster
        to_buy = self._cables_of_shared_switches(cluster)
        cables = []
        for listed in cluster.cables:
            bought = min(listed.count, to_buy[listed.part.id]) if listed.owned else 0
            to_buy[listed.part.id] -= bought
            if bought < listed.count:
                cables.append(listed.changed(count=listed.count - bought))
        sets = tuple(
            _marked(switch_set, is_shared=False) if switch_set.shared else switch_set
            for switch_set in cluster.switch_sets
        )
        return self._recabled(cluster.changed(switch_sets=sets, cables=tuple(cables)))

    def _trials(self, cluster: ClusterConfiguration, index: int) -> Iterator[ClusterConfiguration]:
        """Yield the cluster with each earlier set of as many switches in place of one that it would buy."""
        to_buy = cluster.switch_sets[index]
        if any(switches.owned for switches in to_buy.switches):
            return
        for earlier in self._earlier:
            for other in earlier.switch_sets:
                if not other.shared and total_count(other.switches) == total_count(to_buy.switches):
                    yield self._on_switches(cluster, index, other)

    def _on_switches(self, cluster: ClusterConfiguration, index: int, other: SwitchSet) -> ClusterConfiguration:
        """Return the cluster that shares ``other``, and its cables, in place of its switch set at ``index``."""
        sets = list(cluster.switch_sets)
        sets[index] = _marked(other.changed(networks=sets[index].networks), is_shared=True)
        trial = self._recabled(cluster.changed(switch_sets=tuple(sets)))
        added = self._cables_of_shared_switches(trial) - self._cables_of_shared_switches(cluster)
        parts = {listed.part.id: listed.part for listed in trial.cables}
        owned = (Cables(part=parts[part_id], count=count, owned=True) for part_id, count in added.items())
        return self._recabled(trial.changed(cables=(*owned, *trial.cables)))

    def _cables_of_shared_switches(self, cluster: ClusterConfiguration) -> Counter[str]:
        shared = _shared_devices(cluster)
        runs = self._runs(cluster)
        return Counter(run.part for run in runs if run.start.device in shared and run.network in SWITCH_OWN_NETWORKS)

    def _runs(self, cluster: ClusterConfiguration) -> tuple[CableRun, ...]:
        alone = self._hardware.changed(clusters=(cluster,))
        (site,) = site_designs(alone, [self._requests[cluster.key]], self._backup, self._context)
        return site.design.cabling

    def _recabled(self, cluster: ClusterConfiguration) -> ClusterConfiguration:
        request = self._requests[cluster.key]
        return with_cables(cluster, request.context_in(self._context), backup_for(request, self._backup, self._context))


def _shared_devices(cluster: ClusterConfiguration) -> set[str]:
    return {device for device, switch_set in switch_devices(cluster).items() if switch_set.shared}


def _marked(switch_set: SwitchSet, *, is_shared: bool) -> SwitchSet:
    switches = tuple(component.changed(owned=is_shared) for component in switch_set.switches)
    return switch_set.changed(switches=switches, shared=is_shared)
