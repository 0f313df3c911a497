"""The standard failure scenarios of a design: every single failure and the relevant double failures."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from fractions import Fraction
from itertools import combinations

from wizard.engine.drill.cluster_model import ClusterModel, DriveLocation, pair_keys
from wizard.engine.drill.outcome import ClusterSimulator, FailureOutcome
from wizard.engine.drill.pool_state import pool_fill
from wizard.model.labels.names import NETWORK_LABELS, ROLE_LABELS, join_labels
from wizard.model.results.failures import Device
from wizard.model.values.text import Text

FailureScenario = tuple[Text, tuple[str, ...]]
"""The title of a scenario and the keys of the devices that fail in it."""
_WAN_LINK = Text("Link to the other sites")
_ROOM_LINK = Text("Link between the rooms")
_FLEET_TITLES = {Text("One site"): Text("One room"), Text("Inter-site link"): _ROOM_LINK}
"""In a fleet, the sites of one cluster are called rooms."""


def fleet_devices(model: ClusterModel) -> Iterator[Device]:
    """Yield the devices of a cluster that is part of a fleet."""
    for device in model.devices.values():
        yield replace(device, title=_FLEET_TITLES.get(device.title, device.title))
    yield Device(model.wan_link, "site-link", _WAN_LINK)


def fleet_scenarios(simulator: ClusterSimulator, *, has_standby: bool) -> Iterator[FailureScenario]:
    """Yield the scenarios of a cluster that is part of a fleet."""
    for title, keys in worst_case_scenarios(simulator):
        yield _FLEET_TITLES.get(title, title), keys
    yield _WAN_LINK, (simulator.model.wan_link,)
    if has_standby and len(simulator.model.sites) > 1:
        yield Text("All rooms"), simulator.model.site_keys


def is_single_point_of_failure(model: ClusterModel, outcome: FailureOutcome) -> bool:
    """Return whether one cable, card, switch, storage path, feed or link has stopped VMs in a cluster with HA."""
    if not model.has_ha or outcome.state not in ("stops", "manual") or len(model.nodes) < 2:
        return False
    if any(outcome.failed == frozenset(cables) for cables in model.cables_by_card.values()):
        return True
    devices = [model.devices[key] for key in outcome.failed if key in model.devices]
    if len(outcome.failed) != 1 or not devices or devices[0].key.startswith("rack"):
        return False
    return devices[0].what in ("link", "switch", "power-feed", "site-link") and devices[0].key != model.external_storage


def worst_case_scenarios(simulator: ClusterSimulator) -> Iterator[FailureScenario]:
    """Yield each scenario of a cluster with the devices whose failure is worst."""
    model = simulator.model
    nodes = simulator.representative_nodes(simulator.simulate(frozenset()))
    keys_by_title: dict[Text, list[tuple[str, ...]]] = {}
    # With small VMs on equal nodes, the loss of any node ends alike.
    are_alike = model.has_equal_nodes and simulator.placement.plan.cluster.has_only_small_vms
    machines = _machine_scenarios(model, nodes if model.has_equal_nodes else list(model.nodes), are_alike=are_alike)
    for title, keys in (*_drive_scenarios(model), *_network_scenarios(model, nodes), *machines):
        keys_by_title.setdefault(title, []).append(keys)
    for title, cases in keys_by_title.items():
        yield title, max(cases, key=lambda keys: _rank_case(simulator, keys))


def _rank_case(simulator: ClusterSimulator, keys: tuple[str, ...]) -> tuple[int | Fraction, ...]:
    """Return a sort key that is higher for worse cases; among unequal nodes, the capacity lost counts too."""
    model = simulator.model
    outcome = simulator.simulate(frozenset(keys))
    if model.has_equal_nodes:
        return outcome.severity
    state, lost_copies, *rest = outcome.severity
    down = sum(len(batch.names) for _, batch in outcome.failover.down)
    memory = sum(model.node_sizes[node].memory_bytes for node in outcome.lost)
    fills = (Fraction(fill.value(model.rules)) for pool in outcome.pools if (fill := pool_fill(model, pool)))
    is_lost = not all(pool.copies for pool in outcome.pools)
    return state, is_lost, down, outcome.lacks_capacity, lost_copies, memory, max(fills, default=0), *rest


def _drive_scenarios(model: ClusterModel) -> Iterator[FailureScenario]:
    keys = {location: key for key, location in model.drives.items()}
    for pool, hosts in enumerate(model.pool_drives):
        alike: dict[object, list[str]] = {}
        for host, drives in hosts.items():
            alike.setdefault((model.nodes.get(host), drives), []).append(host)
        first = {host: keys[DriveLocation(host, pool, 0)] for similar in alike.values() for host in similar[:2]}
        for key in first.values():
            yield Text("One drive"), (key,)
        for host in first:
            drives = hosts[host]
            if model.uses_ceph and drives.specials and drives.width > 1:
                database = keys[DriveLocation(host, pool, drives.groups * drives.width)]
                yield Text("One database SSD with its hard disks"), (database,)
        for pair in combinations(first.values(), 2):
            yield Text("Two drives in two nodes"), pair
        for host, key in first.items():
            if (second := keys.get(DriveLocation(host, pool, 1))) and not model.uses_ceph:
                yield Text("Two drives in one mirror or RAID set"), (key, second)


def _network_scenarios(model: ClusterModel, nodes: list[str]) -> Iterator[FailureScenario]:
    for cable in model.cables:
        if cable.end in model.nodes:
            yield (
                Text("Direct link between two nodes ({network})", network=join_labels(NETWORK_LABELS, cable.network)),
                (cable.key,),
            )
        elif cable.start in nodes or cable.start in model.switches:
            yield Text("One cable"), (cable.key,)
    for (node, _), cables in model.cables_by_card.items():
        if node in nodes:
            yield Text("One network card"), cables
    for key in model.known_switches:
        new_switch_title = Text("One switch ({networks})", networks=model.switch_networks(key))
        yield Text("One existing switch") if key.startswith("lan/") else new_switch_title, (key,)
    if model.knows_lan_switches:
        yield Text("Both existing switches"), pair_keys("lan/")
    if model.external_storage:
        if any(cable.network == "storage" for cable in model.cables) or not model.assumed_cables:
            yield Text("One storage controller or path"), pair_keys(f"{model.external_storage}/")[:1]
        yield Text("Both storage controllers or paths"), pair_keys(f"{model.external_storage}/")
    if len(model.sites) > 1:
        yield model.devices["site-link"].title, ("site-link",)


def _machine_scenarios(model: ClusterModel, nodes: list[str], *, are_alike: bool) -> Iterator[FailureScenario]:
    if model.known_switches:  # a feed takes a switch down with it
        for feed in pair_keys("feed-"):
            yield Text("One power feed"), (feed,)
    yield from _node_scenarios(model, nodes, are_alike=are_alike)
    yield from _witness_scenarios(model, nodes)
    yield from _facility_scenarios(model)


def _node_scenarios(model: ClusterModel, nodes: list[str], *, are_alike: bool) -> Iterator[FailureScenario]:
    all_nodes = list(model.nodes)
    failing_alone = nodes if are_alike else all_nodes
    for node in failing_alone:
        yield Text("One node"), (node,)
    paired = [*all_nodes[:2], *nodes]
    if not are_alike and model.design.compute.failures_tolerated > 1:
        paired += all_nodes
    for node_pair in combinations(dict.fromkeys(paired), 2):
        yield Text("Another node during the repair"), node_pair


def _witness_scenarios(model: ClusterModel, nodes: list[str]) -> Iterator[FailureScenario]:
    if not model.witness:
        return
    yield ROLE_LABELS[model.witness], (model.witness,)
    for node in nodes:
        yield Text("One node while the witness is down"), (node, model.witness)
        if model.has_equal_nodes:  # one of them stands for all
            return


def _facility_scenarios(model: ClusterModel) -> Iterator[FailureScenario]:
    for key, device in model.devices.items():
        if key.startswith("rack"):
            yield Text("One rack"), (key,)
        elif device.what == "site":
            title = Text("One site") if len(model.sites) > 1 else device.title
            yield title, (key,)
