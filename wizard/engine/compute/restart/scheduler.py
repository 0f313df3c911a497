"""The choice of a node by the static scheduler of Proxmox HA, which the handover turns on."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from math import dist, hypot, sqrt

from wizard.engine.compute.restart.nodes_and_failures import RestartCluster
from wizard.engine.compute.restart.vms import Vm

_WEIGHT_RULES = (
    "placement.weight_average_cpu",
    "placement.weight_highest_cpu",
    "placement.weight_average_memory",
    "placement.weight_highest_memory",
)


class StaticScheduler:
    """The configured load of the online nodes. It ranks nodes, and never checks that a VM fits.

    References
    ----------
    pve-ha-manager 5.2, ``select_service_node``; proxmox-resource-scheduling, ``score_nodes_to_start_service``. Each
    node is rated by TOPSIS as if it ran the VM: the average and highest share of threads and memory of all nodes.
    """

    def __init__(
        self, cluster: RestartCluster, online: Sequence[int], vcpus: Sequence[int], memory: Sequence[int]
    ) -> None:
        self._weights = [float(cluster.rules(rule)) for rule in _WEIGHT_RULES]
        self._positions = {node: position for position, node in enumerate(online)}
        self._threads = [max(1, cluster.nodes[node].threads) for node in online]
        self._installed = [max(1, cluster.nodes[node].installed_bytes) for node in online]
        self._vcpus = [vcpus[node] for node in online]
        self._memory = [memory[node] for node in online]

    def add(self, vm: Vm, node: int) -> None:
        """Count a VM as running on a node."""
        self._vcpus[self._positions[node]] += vm.vcpus
        self._memory[self._positions[node]] += vm.configured_bytes

    def choose(self, vm: Vm, candidates: Sequence[int]) -> int:
        """Return the candidate with the best score, and of equal ones the first."""
        if len(candidates) == 1:
            return candidates[0]
        criteria = (
            *_criteria(self._vcpus, self._threads, vm.vcpus),
            *_criteria(self._memory, self._installed, vm.configured_bytes),
        )
        columns = [_weighted(values, weight) for values, weight in zip(criteria, self._weights, strict=True)]
        best = [min(column) for column in columns]
        worst = [max(column) for column in columns]
        ratings = list(zip(*columns, strict=True))

        def score(node: int) -> float:
            rating = ratings[self._positions[node]]
            from_worst = dist(rating, worst)
            if from_worst == 0:  # if all nodes are rated alike, the divisor is 0 too
                return 0.0
            return from_worst / (from_worst + dist(rating, best))

        return max(candidates, key=score)


def _criteria(used: Sequence[int], sizes: Sequence[int], added: int) -> Iterator[list[float]]:
    """Yield the root mean square, then the maximum of all nodes' loads, if each node in turn gets an added load."""
    before = [amount / size for amount, size in zip(used, sizes, strict=True)]
    after = [(amount + added) / size for amount, size in zip(used, sizes, strict=True)]
    squares = sum(load * load for load in before)
    count = len(before)
    # Proxmox adds one, so that small differences between nearly idle nodes do not count as large ones.
    yield [1 + sqrt((squares - old * old + new * new) / count) for old, new in zip(before, after, strict=True)]
    highest = max(before)
    yield [1 + max(highest, new) for new in after]


def _weighted(values: Sequence[float], weight: float) -> list[float]:
    factor = weight / hypot(*values)
    return [value * factor for value in values]
