"""The standard failure scenarios of a design: every single failure and the relevant double failures."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations

from wizard.engine.drill.cluster_model import ClusterModel, pair_keys
from wizard.engine.drill.outcome import ClusterSimulator
from wizard.model.names import NETWORK_LABELS, ROLE_LABELS, join_labels
from wizard.model.text import Text

FailureScenario = tuple[Text, tuple[str, ...]]
"""The title of a scenario and the keys of the devices that fail in it."""


def worst_case_scenarios(simulator: ClusterSimulator) -> Iterator[FailureScenario]:
    """Yield each scenario of a cluster with the devices whose failure is worst."""
    model, nodes = simulator.model, simulator.representative_nodes(simulator.simulate(frozenset()))
    keys_by_title: dict[Text, list[tuple[str, ...]]] = {}
    for title, keys in (*_drive_scenarios(model), *_network_scenarios(model, nodes), *_machine_scenarios(model, nodes)):
        keys_by_title.setdefault(title, []).append(keys)
    for title, cases in keys_by_title.items():
        yield title, max(cases, key=lambda keys: simulator.simulate(frozenset(keys)).severity)


def _drive_scenarios(model: ClusterModel) -> Iterator[FailureScenario]:
    for pool in range(len(model.design.drive_groups)):
        first, second = (
            [key for key, location in model.drives.items() if (location.pool, location.slot) == (pool, slot)]
            for slot in (0, 1)
        )
        yield Text("One drive"), (first[0],)
        if len(first) > 1:
            yield Text("Two drives in two nodes"), (first[0], first[1])
        if second and not model.uses_ceph:
            yield Text("Two drives in one mirror or RAID set"), (first[0], second[0])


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
    for key in model.switches:
        new_switch_title = Text("One switch ({networks})", networks=model.switch_networks(key))
        yield Text("One existing switch") if key.startswith("lan/") else new_switch_title, (key,)
    yield Text("Both existing switches"), pair_keys("lan/")
    if model.external_storage:
        yield Text("One storage controller or path"), pair_keys(f"{model.external_storage}/")[:1]
        yield Text("Both storage controllers or paths"), pair_keys(f"{model.external_storage}/")
    if len(model.sites) > 1:
        yield Text("Inter-site link"), ("site-link",)


def _machine_scenarios(model: ClusterModel, nodes: list[str]) -> Iterator[FailureScenario]:
    for feed in pair_keys("feed-"):
        yield Text("One power feed"), (feed,)
    for node in nodes:
        yield Text("One node"), (node,)
    for node_pair in combinations(dict.fromkeys([*list(model.nodes)[:2], *nodes]), 2):
        yield Text("Another node during the repair"), node_pair
    if model.witness:
        yield ROLE_LABELS[model.witness], (model.witness,)
        yield Text("One node while the witness is down"), (nodes[0], model.witness)
    for key, device in model.devices.items():
        if key.startswith("rack"):
            yield Text("One rack"), (key,)
        elif device.what == "site":
            yield Text("One site") if len(model.sites) > 1 else device.title, (key,)
