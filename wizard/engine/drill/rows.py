"""The standard failure scenarios of a design: every single failure and the relevant double failures."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations

from wizard.engine.drill.outcome import Cluster
from wizard.engine.drill.plant import Plant, pair
from wizard.model.names import NETWORKS, ROLES, named
from wizard.model.text import Text

Case = tuple[Text, tuple[str, ...]]
"""The title of a scenario and the keys of the devices that fail in it."""


def worst_cases(cluster: Cluster) -> Iterator[Case]:
    """Yield each scenario of a cluster with the devices whose failure is worst."""
    plant, nodes = cluster.plant, cluster.telling(cluster.after(frozenset()))
    found: dict[Text, list[tuple[str, ...]]] = {}
    for title, keys in (*_drives(plant), *_network(plant, nodes), *_machines(plant, nodes)):
        found.setdefault(title, []).append(keys)
    for title, cases in found.items():
        yield title, max(cases, key=lambda keys: cluster.after(frozenset(keys)).gravity)


def _drives(plant: Plant) -> Iterator[Case]:
    for pool in range(len(plant.design.drive_groups)):
        first, second = ([key for key, at in plant.drives.items() if at[1:] == (pool, place)] for place in (0, 1))
        yield Text("One drive"), (first[0],)
        if len(first) > 1:
            yield Text("Two drives in two nodes"), (first[0], first[1])
        if second and not plant.ceph:
            yield Text("Two drives in one mirror or RAID set"), (first[0], second[0])


def _network(plant: Plant, nodes: list[str]) -> Iterator[Case]:
    for one in plant.cables:
        if one.end in plant.nodes:
            yield Text("Direct link between two nodes ({network})", network=named(NETWORKS, one.network)), (one.key,)
        elif one.start in nodes or one.start in plant.switches:
            yield Text("One cable"), (one.key,)
    for (node, _), cables in plant.cards.items():
        if node in nodes:
            yield Text("One network card"), cables
    for key in plant.switches:
        bought = Text("One switch ({networks})", networks=plant.carried(key))
        yield Text("One existing switch") if key.startswith("lan/") else bought, (key,)
    yield Text("Both existing switches"), pair("lan/")
    if plant.store:
        yield Text("One storage controller or path"), pair(f"{plant.store}/")[:1]
        yield Text("Both storage controllers or paths"), pair(f"{plant.store}/")
    if len(plant.sites) > 1:
        yield Text("Inter-site link"), ("site-link",)


def _machines(plant: Plant, nodes: list[str]) -> Iterator[Case]:
    for feed in pair("feed-"):
        yield Text("One power feed"), (feed,)
    for node in nodes:
        yield Text("One node"), (node,)
    for both in combinations(dict.fromkeys([*list(plant.nodes)[:2], *nodes]), 2):
        yield Text("Another node during the repair"), both
    if plant.witness:
        yield ROLES[plant.witness], (plant.witness,)
        yield Text("One node while the witness is down"), (nodes[0], plant.witness)
    for key, device in plant.devices.items():
        if key.startswith("rack"):
            yield Text("One rack"), (key,)
        elif device.what == "site":
            yield Text("One site") if len(plant.sites) > 1 else device.title, (key,)
