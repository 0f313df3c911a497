"""The search and the explanation share formulas and rules: a change affects both consistently.

The search's values appear in the bill's reasons and in the machines; the explanation's appear in the calculations.
"""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from typing import Any

import pytest

from tests.support.engine.projects import group, make_context, make_project
from tests.support.solver.choices import SPECS_BY_TOPOLOGY
from wizard.engine.backup import datastore_drives, server_selection, tape_and_object_store
from wizard.engine.backup.planning import plan_backup
from wizard.engine.calculation.formula import Formula
from wizard.engine.compute import cores, memory
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.search.topologies import size_topology
from wizard.engine.storage.iops import CEPH_SECONDS_FORMULA, LOCAL_SECONDS_FORMULA
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.values.rulebook import Rulebook
from wizard.persistence.rulebook import bundled_rulebook

CEPH = Topology.HCI_CEPH
ZFS = Topology.TWO_NODE_REPLICATED
SHARED = Topology.CLUSTER_SHARED
IOPS = 40 * 600
PROJECT = make_project(
    workload={"groups": [group(count=40, iops=600, disk="900 GiB")], "years": 0},
    availability={"rpo_minutes": 60},
    existing={"quorum_host": True, "storage": [{"kind": "nfs", "usable": "200 TiB", "redundant": True}]},
    backup={"wanted": True, "streams": 8, "tape": True},
    preferences={"standard": "economy"},  # whose restore time allows hard disks with a special device
)


def design_with_scaled_rules(topology: Topology, **rules: int) -> Design:
    """Return an uncached design with the given rules multiplied; ``__`` stands for the dot in a rule ID."""
    factors = {name.replace("__", "."): value for name, value in rules.items()}
    bundled = bundled_rulebook()
    book = Rulebook(replace(rule, value=rule.value * factors.get(id, 1)) for id, rule in bundled.items())
    search_cache = SearchCache(make_context(PROJECT, rules=book))
    design = size_topology(SPECS_BY_TOPOLOGY[topology], search_cache, plan_backup(search_cache)).design
    assert design is not None
    return design


@cache
def baseline_design(topology: Topology) -> Design:
    return design_with_scaled_rules(topology)


def calculation_results(design: Design) -> dict[str, Any]:
    return {calculation.key: calculation.result for calculation in design.calculations}


def find_contradictions(design: Design) -> list[str]:
    """Return the keys of figures whose calculation disagrees with the value that the search used."""
    explained = calculation_results(design)
    billed = {name: value for line in design.bill for name, value in line.because.values}
    node, backup = (next(nodes for nodes in design.nodes if nodes.role == role) for role in ("compute", "backup"))
    special = min(drive.bytes for drive in backup.drives if drive.use == "special")
    tapes = sum(line.quantity for line in design.bill if line.part.startswith("tape-media"))
    agree = {
        "compute.guest_cores_per_node": explained["compute.guest_cores_per_node"] == billed["cores"],
        "compute.reserved_threads": explained["compute.reserved_threads"] == billed["threads"],
        "compute.reserved_memory": explained["compute.kernel_memory"] + explained["compute.reserved_memory"]
        == billed["host"],
        "compute.guest_memory_per_node": explained["compute.guest_memory_per_node"]
        == node.memory_bytes - billed["host"],
        "compute.cores_after_failure": design.compute.cores_after_failure >= design.compute.cores_needed_after_failure,
        "storage.iops": explained.get("storage.iops", IOPS) >= IOPS,
        "backup.cores_needed": explained["backup.cores_needed"] <= backup.cores,
        "backup.memory_needed_bytes": explained["backup.memory_needed_bytes"] <= backup.memory_bytes,
        "backup.special_needed_bytes": explained["backup.special_needed_bytes"] <= special,
        "backup.tape.per_set": explained["backup.tape.cartridges"] == tapes,
    }
    return [key for key, agrees in agree.items() if not agrees]


@pytest.mark.slow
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
        (server_selection.CORES_FORMULA, SHARED, "backup.cores_needed"),
        (server_selection.MEMORY_FORMULA, SHARED, "backup.memory_needed_bytes"),
        (datastore_drives.SPECIAL_DEVICE_FORMULA, SHARED, "backup.special_needed_bytes"),
        (tape_and_object_store.CARTRIDGES_FORMULA, SHARED, "backup.tape.per_set"),
    ],
)
def test_changed_formula_affects_search_and_explanation(monkeypatch, formula, topology, key):
    assert find_contradictions(baseline_design(topology)) == []
    other = Formula(f"4 * ({formula.text})")
    for part in Formula.__slots__:
        monkeypatch.setattr(formula, part, getattr(other, part))
    changed = design_with_scaled_rules(topology)
    assert calculation_results(changed)[key] != calculation_results(baseline_design(topology))[key]
    assert find_contradictions(changed) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "topology", "key"),
    [
        ("host__threads", SHARED, "compute.reserved_threads"),
        ("host__monitor_threads", CEPH, "compute.reserved_threads"),
        ("host__manager_memory", CEPH, "compute.reserved_memory"),
        ("built__memory_share", SHARED, "compute.kernel_memory"),
        ("host__vm_memory", SHARED, "compute.memory_needed_bytes"),
        ("host__arc_maximum", ZFS, "compute.reserved_memory"),
        ("backup__cores", SHARED, "backup.cores_needed"),
        ("backup__memory_per_tib", SHARED, "backup.memory_needed_bytes"),
        ("backup__special_share", SHARED, "backup.special_needed_bytes"),
    ],
)
def test_changed_rule_affects_search_and_explanation(rule, topology, key):
    changed = design_with_scaled_rules(topology, **{rule: 4})
    assert calculation_results(changed)[key] != calculation_results(baseline_design(topology))[key]
    assert find_contradictions(changed) == []
