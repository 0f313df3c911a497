"""How many VMs with a GPU each node can run. The sizing and the drill place the VMs within these quotas."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from wizard.model.inputs.workload import GpuNeed
from wizard.model.results.gpu import GpuUse
from wizard.model.values.units import ceil_div


class GpuQuota(NamedTuple):
    """The guests that compete for the same shares or cards, and how many of them each node can run."""

    needs: tuple[GpuNeed, ...]
    ha: bool
    per_node: tuple[int, ...]


def quotas_of(use: GpuUse, with_ha: int, without_ha: int) -> Iterator[GpuQuota]:
    """Yield the quota of the guests without HA, then that of the others; shares without HA are spread evenly.

    The given guests come first. Those without HA also get room to grow, unless those with HA need it.
    """
    nodes = len(use.dedicated_by_node)
    per_node = int(use.guests_per_node)
    without_ha_per_node = 0
    if not with_ha:
        without_ha_per_node = per_node
    elif not use.cards and use.available_after_failure:
        given = ceil_div(without_ha, nodes)
        grown = ceil_div(use.guests - use.ha_guests, nodes)
        needed_for_ha = ceil_div(use.ha_guests * per_node, use.available_after_failure)
        with_room_to_grow = min(grown, per_node - needed_for_ha)
        without_ha_per_node = min(per_node, max(given, with_room_to_grow))
    with_dedicated = tuple(without_ha_per_node + guests for guests in use.dedicated_by_node)
    yield GpuQuota(use.needs, ha=False, per_node=with_dedicated)
    yield GpuQuota(use.needs, ha=True, per_node=(per_node - without_ha_per_node,) * nodes)
