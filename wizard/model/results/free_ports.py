"""Counts the ports that a design needs on the customer's equipment."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping

from wizard.model.parts.catalogue import Cable, Part
from wizard.model.results.bill import NodeSet
from wizard.model.results.cabling import BMC_NETWORK, CableRun
from wizard.model.results.location import FreePorts

_BMC_PORT = (1, "RJ45")
"""Its speed in Gbit/s, and its connector."""


def count_free_ports(
    runs: Iterable[CableRun], device: str, parts: Mapping[str, Part], bmc: int = 0
) -> tuple[FreePorts, ...]:
    """Return the ports for the cables that end at a device and for ``bmc`` management ports, the fastest first."""
    counts = Counter[tuple[int, str]]()
    for run in runs:
        if device in (run.start.device, run.end.device) and not run.shares:  # A shared link is no second cable.
            cable = parts.get(run.part)
            counts[run.gbps, cable.connector if isinstance(cable, Cable) else ""] += 1
    if bmc:
        counts[_BMC_PORT] += bmc
    ports = []
    for (gbps, connector), count in sorted(counts.items(), reverse=True):
        ports.append(FreePorts(gbps, count, bmc if (gbps, connector) == _BMC_PORT else 0, connector))
    return tuple(ports)


def uncabled_bmc_count(runs: Iterable[CableRun], machines: Iterable[NodeSet]) -> int:
    """Return the BMC ports of new machines that no new switch serves. Such a switch serves all nodes and no more."""
    skipped_roles = {"qdevice"}
    if any(run.network == BMC_NETWORK for run in runs):
        skipped_roles.add("compute")
    new_machines = (nodes for nodes in machines if nodes.platform and not nodes.owned)
    return sum(nodes.count for nodes in new_machines if nodes.role not in skipped_roles)
