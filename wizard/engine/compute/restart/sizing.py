"""The sizing's question: can some nodes restart today's VMs after each planned failure?"""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property

from wizard.engine.compute.restart.nodes_and_failures import LostNodes, Node, PlannedNodes, Replication, RestartCluster
from wizard.engine.compute.restart.planning import FailedRestart, find_unavoidable_failure
from wizard.engine.compute.restart.vms import Vm, list_vms
from wizard.engine.gpu.quotas import GpuQuota
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.context import Context
from wizard.model.values.units import ceil_exact


def plan_failures(
    nodes: Sequence[Node],
    failures: int,
    racks: int,
    answers: Answers,
    replication: Replication | None,
    quotas: Sequence[GpuQuota],
) -> PlannedNodes:
    """Return some nodes with their planned failures; ``failures`` covers a whole site or rack, if there are several."""
    indices = range(len(nodes))
    sites = dict.fromkeys(node.site for node in nodes)
    domains: list[LostNodes] = []
    if 1 < racks < len(nodes):
        domains = [frozenset(indices[rack::racks]) for rack in range(racks)]
    elif len(sites) > 1:
        for site in sites:
            domains.append(frozenset(index for index in indices if nodes[index].site == site))
    if domains:  # with room for a whole site or rack, a bid also promises any two nodes
        failures = min(failures, max(2, answers.node_failures))
    return PlannedNodes(tuple(nodes), failures, tuple(domains), replication, tuple(quotas))


class RestartChecks:
    """Checks the VMs of one demand on any nodes, and remembers the results."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._demand = context.demand
        self._results: dict[PlannedNodes, FailedRestart | None] = {}

    def find_failure(self, planned: PlannedNodes) -> FailedRestart | None:
        """Return a planned failure that no placement and no HA rules let the VMs survive."""
        demand = self._demand
        if not planned.failures or not demand.surviving_guests or self._has_room_in_any_order(planned):
            return None
        if planned not in self._results:
            cluster = RestartCluster(self._vms, planned, demand, self._context.rules)
            self._results[planned] = find_unavoidable_failure(cluster)
        return self._results[planned]

    @cached_property
    def _vms(self) -> tuple[Vm, ...]:
        answers = self._context.answers
        return list_vms(answers.groups, answers, self._context.rules)

    def _has_room_in_any_order(self, planned: PlannedNodes) -> bool:
        """Return whether the totals alone prove the restart, so that the VMs need not be listed."""
        demand = self._demand
        if demand.gpus or len({node.media for node in planned.nodes}) > 1:
            return False
        if min(node.threads for node in planned.nodes) < demand.largest_vcpus:
            return False
        grown = demand.surviving_memory_bytes if planned.stops_other_vms(demand) else demand.required_memory_bytes
        today = ceil_exact(grown / self._context.answers.growth_factor)
        return demand.largest_required_memory_bytes + self._apart_bytes <= planned.headroom(today)

    @cached_property
    def _apart_bytes(self) -> int:
        """The most memory that anti-affinity can force onto one node: one VM of each label."""
        largest: dict[str, int] = {}
        for guest in self._demand.classes:
            if guest.apart is not None:
                largest[guest.apart] = max(largest.get(guest.apart, 0), guest.required_memory_bytes)
        return sum(largest.values())
