"""Proofs about the parts of the backup servers. They have their own subjects, so they prove nothing about nodes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from wizard.documents.proofs.hardware import network_proofs
from wizard.documents.proofs.parts import compute_part_proofs, drive_part_proofs, installed_port_proofs, memory_features
from wizard.documents.proofs.values import per_server_proof, size_proof
from wizard.model.inputs.tender import Proof
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.bill import NodeSet
from wizard.model.results.design import Design
from wizard.model.values.text import Text

BACKUP_SERVER_PREFIX: Final = "backup server "
"""Precedes the subject and key of the same figure of a node."""


def backup_server_proofs(design: Design) -> Iterator[Proof]:
    """Yield what every backup server has, if all are bought and built from catalogue parts."""
    backup = design.configuration.backup
    groups = [] if backup is None else [build.servers for build in backup.builds]
    nodes = [node_set for node_set in design.nodes if node_set.role == "backup"]
    if not groups or not nodes or not all(group.chassis and group.cpus and not group.owned for group in groups):
        return
    for proof in _part_proofs(groups, nodes):
        label = Text("Form factor") if proof.subject == "form" else proof.label
        yield replace(
            proof,
            subject=BACKUP_SERVER_PREFIX + proof.subject,
            chapter="backup",
            label=Text("{name} (backup server)", name=label),
            key=BACKUP_SERVER_PREFIX + proof.key,
        )


def _part_proofs(groups: Sequence[NodeGroup], nodes: list[NodeSet]) -> Iterator[Proof]:
    cpu_sets = [group.cpus for group in groups if group.cpus]
    for subject, label, numbers in (
        ("processors", Text("Processors per server"), [cpus.count for cpus in cpu_sets]),
        ("processor cores", Text("Physical cores per processor"), [cpus.part.cores for cpus in cpu_sets]),
        ("cores", Text("Physical cores per server"), [group.cores for group in groups]),
        ("threads", Text("Threads per server"), [group.threads for group in groups]),
    ):
        yield per_server_proof(subject, "", label, numbers)
    yield from (proof for proof in compute_part_proofs(groups) if proof.subject != "channels")
    sizes = {group.memory_bytes for group in groups}
    features = memory_features(groups)
    memory = size_proof("memory", "", Text("Memory per server"), min(sizes), scopes=("each",), partial=len(sizes) > 1)
    value = memory.value
    if features:
        value = Text("{size} {kinds}", size=memory.value, kinds=" ".join(features))
    yield replace(memory, value=value, kinds=frozenset(map(str.casefold, features)))
    yield from drive_part_proofs(groups)
    knows_ports = all(node_set.ports for node_set in nodes)
    in_use = list(network_proofs(nodes)) if knows_ports else []
    yield from in_use
    yield from installed_port_proofs(groups, in_use)
