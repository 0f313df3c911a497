"""Which clusters can have an erasure-coded pool, and with which profile.

References
----------
Ceph documentation: Erasure Code, "Erasure-coded pool overhead"; Stretch Clusters, "Stretch Mode Limitations".
"""

from __future__ import annotations

from wizard.engine.requirements.context import Context
from wizard.model.parts.configuration import storage_family
from wizard.model.parts.erasure import NO_ERASURE, Chunks, chunks_of
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text


def standard_profiles(rules: Rulebook) -> tuple[Chunks, ...]:
    """Return the profiles that the search uses, the one with the fewest chunks first."""
    coding = rules.whole("ceph.capacity.min_coding")
    narrow = Chunks(rules.whole("ceph.erasure.data_narrow"), coding)
    wide = Chunks(rules.whole("ceph.erasure.data_wide"), coding)
    return narrow, wide


def requested_profiles(context: Context) -> tuple[Chunks, ...]:
    """Return the profiles that the pin or the VM groups allow; none if all data is to be replicated."""
    pinned = context.answers.pins.erasure
    if not context.demand.coded.data:
        return ()
    if pinned not in (None, NO_ERASURE):
        return (chunks_of(pinned),)
    return standard_profiles(context.rules) if context.answers.guests.asks_for_erasure else ()


def nodes_for(chunks: Chunks, rules: Rulebook) -> int:
    """Return the fewest nodes for a profile: one for each chunk, and a spare one to rebuild on."""
    return chunks.total + rules.whole("ceph.capacity.spare_hosts")


def widest_profile(profiles: tuple[Chunks, ...], nodes: int, rules: Rulebook) -> Chunks | None:
    """Return the most economical of some profiles that fits this many nodes."""
    return next((chunks for chunks in reversed(profiles) if nodes_for(chunks, rules) <= nodes), None)


def request_reason(topology: Topology, rooms: int, max_nodes: int, context: Context) -> Reason | None:
    """Return why a cluster cannot have the erasure coding that the project asks for, if it does."""
    profiles = requested_profiles(context)
    if not profiles:
        return None
    narrowest = profiles[0]
    return profile_reason(narrowest, topology, rooms, context) or node_count_reason(narrowest, max_nodes, context)


def profile_reason(chunks: Chunks, topology: Topology, rooms: int, context: Context) -> Reason | None:
    """Return why a cluster cannot use a profile, however many nodes it has."""
    answers = context.answers
    rules = context.rules
    if storage_family(topology) != "ceph":
        text = Text(
            "Erasure coding with {chunks:chunk|chunks} is requested; only a Ceph cluster has it.", chunks=chunks.total
        )
        return context.reason("ceph.erasure.data_narrow", text)
    least = rules.whole("ceph.capacity.min_coding")
    if chunks.coding < least:
        text = Text("With 1 coding chunk, a second failure during a rebuild loses data; use at least {n}.", n=least)
        return context.reason("ceph.capacity.min_coding", text)
    if topology is Topology.STRETCH_CEPH:
        text = Text("A stretch cluster keeps replicas at each of 2 sites; Ceph allows no erasure coding in this mode.")
        return context.reason("cluster.stretch_copies", text)
    if rooms > 1 or answers.survive_rack_loss:
        text = Text(
            "Erasure coding {profile} cannot survive the loss of a room or rack: each of its {n:chunk|chunks} would "
            "need one of its own. Use replicas."
        )
        return context.reason("ceph.erasure.data_narrow", text.filled(profile=chunks.profile, n=chunks.total))
    tolerated_nodes = chunks.total - chunks.min_size
    if answers.node_failures > tolerated_nodes or answers.disk_failures > chunks.coding:
        text = Text(
            "Erasure coding {profile} keeps running through {nodes:node failure|node failures} and loses no data with "
            "{drives:failed drive|failed drives}; the project requires more.",
            profile=chunks.profile,
            nodes=tolerated_nodes,
            drives=chunks.coding,
        )
        return context.reason("ceph.capacity.min_coding", text)
    return None


def node_count_reason(chunks: Chunks, nodes: int, context: Context) -> Reason | None:
    """Return a reason if a cluster of at most this many nodes is too small for a profile."""
    needed = nodes_for(chunks, context.rules)
    if nodes >= needed:
        return None
    text = Text("Erasure coding {profile} needs {needed:node|nodes}, including one to rebuild on; here there are {n}.")
    return context.reason("ceph.capacity.spare_hosts", text.filled(profile=chunks.profile, needed=needed, n=nodes))
