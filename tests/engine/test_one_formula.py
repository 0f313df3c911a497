"""What is explained is what was searched for: a changed formula or rule moves both, and no design contradicts itself.

What the search has found out stands in the sentences of the bill and in the machines; what is explained, in the
calculations.
"""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from typing import Any

import pytest

from tests.engine.choice.choices import KINDS
from tests.engine.conftest import group, make_context, make_project
from wizard.engine.backup import datastore, media, server
from wizard.engine.backup.extras import plan_backup
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.compute import cores, memory
from wizard.engine.demand.formula import Formula
from wizard.engine.sizing import size_topology
from wizard.engine.storage.iops import CEPH_SECONDS_FORMULA, LOCAL_SECONDS_FORMULA
from wizard.model.assessment import Design
from wizard.model.project import Topology
from wizard.model.rulebook import Rulebook
from wizard.persistence.rulebook import bundled_rulebook

CEPH, ZFS, SHARED = Topology.HCI_CEPH, Topology.TWO_NODE_REPLICATED, Topology.CLUSTER_SHARED
IOPS = 40 * 600
PROJECT = make_project(
    workload={"groups": [group(count=40, iops=600, disk="900 GiB")], "years": 0},
    availability={"rpo_minutes": 60},
    existing={"quorum_host": True, "storage": [{"kind": "nfs", "usable": "200 TiB", "redundant": True}]},
    backup={"wanted": True, "streams": 8, "tape": True},
)


def design(topology: Topology, **rules: int) -> Design:
    """Return a design by a rulebook of its own, of which nothing is remembered; ``__`` stands for the dot of a rule."""
    changed = {name.replace("__", "."): value for name, value in rules.items()}
    bundled = bundled_rulebook()
    book = Rulebook(replace(rule, value=rule.value * changed.get(id, 1)) for id, rule in bundled.items())
    workshop = SearchCache(make_context(PROJECT, rules=book))
    found = size_topology(KINDS[topology], workshop, plan_backup(workshop)).design
    assert found is not None
    return found


@cache
def usual(topology: Topology) -> Design:
    return design(topology)


def explained(found: Design) -> dict[str, Any]:
    return {one.key: one.result for one in found.calculations}


def contradictions(found: Design) -> list[str]:
    """Return the figures that are explained in another way than the search saw them."""
    told = explained(found)
    said = {name: value for line in found.bill for name, value in line.because.values}
    node, backup = (next(one for one in found.nodes if one.role == role) for role in ("compute", "backup"))
    special = min(drive.bytes for drive in backup.drives if drive.use == "special")
    tapes = sum(line.quantity for line in found.bill if line.part.startswith("tape-media"))
    agree = {
        "compute.guest_cores_per_node": told["compute.guest_cores_per_node"] == said["cores"],
        "compute.reserved_threads": told["compute.reserved_threads"] == said["threads"],
        "compute.reserved_memory": told["compute.reserved_memory"] == said["host"],
        "compute.guest_memory_per_node": told["compute.guest_memory_per_node"] == node.memory_bytes - said["host"],
        "compute.cores_after_failure": found.compute.cores_after_failure >= found.compute.cores_needed_after_failure,
        "storage.iops": told.get("storage.iops", IOPS) >= IOPS,
        "backup.cores_needed": told["backup.cores_needed"] <= backup.cores,
        "backup.memory_needed_bytes": told["backup.memory_needed_bytes"] <= backup.memory_bytes,
        "backup.special_needed_bytes": told["backup.special_needed_bytes"] <= special,
        "backup.tape.per_set": told["backup.tape.cartridges"] == tapes,
    }
    return [key for key, agrees in agree.items() if not agrees]


@pytest.mark.parametrize(
    ("formula", "topology", "key"),
    [
        (cores.RESERVED_CEPH_FORMULA, CEPH, "compute.reserved_threads"),
        (cores.RESERVED_BASE_FORMULA, SHARED, "compute.reserved_threads"),
        (cores.GUEST_CORES_FORMULA, CEPH, "compute.guest_cores_per_node"),
        (memory.RESERVED_CEPH_FORMULA, CEPH, "compute.reserved_memory"),
        (memory.RESERVED_ZFS_FORMULA, ZFS, "compute.reserved_memory"),
        (memory.RESERVED_BASE_FORMULA, SHARED, "compute.reserved_memory"),
        (CEPH_SECONDS_FORMULA, CEPH, "storage.iops"),
        (LOCAL_SECONDS_FORMULA, ZFS, "storage.iops"),
        (server.CORES_FORMULA, SHARED, "backup.cores_needed"),
        (server.MEMORY_FORMULA, SHARED, "backup.memory_needed_bytes"),
        (datastore.SPECIAL_DEVICE_FORMULA, SHARED, "backup.special_needed_bytes"),
        (media.CARTRIDGES_FORMULA, SHARED, "backup.tape.per_set"),
    ],
)
def test_a_changed_formula_moves_search_and_explanation(monkeypatch, formula, topology, key):
    assert contradictions(usual(topology)) == []
    other = Formula(f"4 * ({formula.text})")
    for part in Formula.__slots__:
        monkeypatch.setattr(formula, part, getattr(other, part))
    changed = design(topology)
    assert explained(changed)[key] != explained(usual(topology))[key]
    assert contradictions(changed) == []


@pytest.mark.parametrize(
    ("rule", "topology", "key"),
    [
        ("host__threads", SHARED, "compute.reserved_threads"),
        ("host__monitor_threads", CEPH, "compute.reserved_threads"),
        ("host__manager_memory", CEPH, "compute.reserved_memory"),
        ("host__arc_maximum", ZFS, "compute.reserved_memory"),
        ("backup__cores", SHARED, "backup.cores_needed"),
        ("backup__memory_per_tib", SHARED, "backup.memory_needed_bytes"),
        ("backup__special_share", SHARED, "backup.special_needed_bytes"),
    ],
)
def test_a_changed_rule_moves_search_and_explanation(rule, topology, key):
    changed = design(topology, **{rule: 4})
    assert explained(changed)[key] != explained(usual(topology))[key]
    assert contradictions(changed) == []
