"""Connect the further clusters of a site to the free ports of the switches that an earlier cluster there has."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from wizard.engine.network.card_selection import PEER_NETWORK, UPLINK_NETWORK
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Switch
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, SwitchSet
from wizard.model.parts.node_group import total_count
from wizard.model.results.cabling import CableRun, PortEnd
from wizard.model.results.design import SiteDesign
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

SWITCH_OWN_NETWORKS = (PEER_NETWORK, UPLINK_NETWORK)
"""The cables that belong to the switches, so that all clusters on them use the same ones."""


def switch_devices(cluster: ClusterConfiguration) -> dict[str, SwitchSet]:
    """Return the set of each switch of a cluster, by the name that its cable runs use."""
    devices: dict[str, SwitchSet] = {}
    for switch_set in cluster.switch_sets:
        model = switch_set.model.id
        first = 1 + sum(1 for other in devices.values() if other.model.id == model)
        for number in range(first, first + total_count(switch_set.switches)):
            devices[f"{model}-{number}"] = switch_set
    return devices


def own_runs(site: SiteDesign) -> list[CableRun]:
    """Return a cluster's cables without those of shared switches, which the cluster that buys them has too."""
    devices = switch_devices(site.design.configuration.clusters[0])
    shared = {device for device, switch_set in devices.items() if switch_set.shared}
    return [
        run for run in site.design.cabling if run.start.device not in shared or run.network not in SWITCH_OWN_NETWORKS
    ]


class SiteSwitches:
    """The switches of one site, with the cables that are plugged into them so far."""

    def __init__(self) -> None:
        self._models: dict[str, Switch] = {}
        self._runs: list[CableRun] = []

    def connect(self, cluster: ClusterConfiguration, runs: Sequence[CableRun]) -> tuple[CableRun, ...] | None:
        """Return a cluster's runs with free ports of its shared switches; None if these lack any."""
        devices = switch_devices(cluster)
        shared = {device for device, switch_set in devices.items() if switch_set.shared}
        if not shared <= self._models.keys():
            return None
        used = {run.start for run in self._runs} | {run.end for run in self._runs}
        reusable = [run for run in self._runs if run.network in SWITCH_OWN_NETWORKS]
        connected = []
        for run in runs:
            if run.start.device in shared and run.network in SWITCH_OWN_NETWORKS:
                moved = _same_cable(run, reusable)
            else:
                moved = self._on_free_ports(run, shared, used)
            if moved is None:
                return None
            connected.append(moved)
        added = devices.keys() - self._models.keys()
        self._models |= {device: devices[device].model for device in added}
        known = added | shared
        self._runs.extend(run for run in connected if run.start.device in known or run.end.device in known)
        return tuple(connected)

    def _on_free_ports(self, run: CableRun, shared: set[str], used: set[PortEnd]) -> CableRun | None:
        ends = []
        for end in (run.start, run.end):
            if end.device not in shared:
                ends.append(end)
                continue
            alike = ports_like(end, self._models[end.device])
            free = next((port for port in alike if port not in used), None)
            if free is None:
                return None
            used.add(free)
            ends.append(free)
        return replace(run, start=ends[0], end=ends[1])


def _same_cable(run: CableRun, reusable: list[CableRun]) -> CableRun | None:
    """Take the switch's own cable that a run stands for out of the list, and return the run with its ports."""
    for other in reusable:
        if (other.network, other.start.device) == (run.network, run.start.device):
            reusable.remove(other)
            return replace(run, start=other.start, end=other.end)
    return None


def ports_like(end: PortEnd, switch: Switch) -> Iterator[PortEnd]:
    """Yield the ports of a switch that have the same type as one of them."""
    types = []
    for ports in switch.ports:
        types.extend([(ports.gbps, ports.connector)] * ports.count)
    wanted = types[(end.port or 1) - 1]
    return (replace(end, port=number) for number, kind in enumerate(types, start=1) if kind == wanted)


def on_shared_switches(
    configuration: Configuration, designs: Sequence[SiteDesign], context: Context
) -> tuple[tuple[SiteDesign, ...], list[Finding]]:
    """Return the designs with their ports on shared switches, and a blocker for each cluster that finds none."""
    sharing = {cluster.site for cluster in configuration.clusters if _shares_switches(cluster)}
    sites = {site: SiteSwitches() for site in sharing}
    connected = list(designs)
    blockers = []
    for index, cluster in enumerate(configuration.clusters):
        if cluster.site not in sites:
            continue
        design = designs[index].design
        runs = sites[cluster.site].connect(cluster, design.cabling)
        if runs is None:
            text = Text("{site}: the shared switches do not have enough suitable ports.", site=cluster.key)
            blockers.append(context.finding(Level.BLOCKER, "network.switches", text))
        else:
            connected[index] = replace(designs[index], design=replace(design, cabling=runs))
    return tuple(connected), blockers


def _shares_switches(cluster: ClusterConfiguration) -> bool:
    return any(switch_set.shared for switch_set in cluster.switch_sets)
