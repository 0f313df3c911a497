"""Explain a panel figure by its calculations: the result first, then its inputs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from wizard.flow.results.verdict import first
from wizard.model.assessment import Assessment, Design, JudgedTopology, Storage
from wizard.model.calculation import Calculation, Known
from wizard.model.existing import Extension, Lasting, Standing
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class Step:
    """One calculation for display, with the rules it uses and their sources."""

    calculation: Calculation
    rules: tuple[tuple[str, str], ...]


@dataclass(frozen=True, slots=True)
class Explanation:
    """The derivation of a figure: a summary sentence and the calculations in reading order."""

    sentence: Text | None
    steps: tuple[Step, ...]


def explain(assessment: Assessment, judged: JudgedTopology, figure: str) -> Explanation:
    """Return the derivation of a panel figure (``nodes``, ``cores``, ``price`` and so on)."""
    design = judged.design
    if design is None:
        return Explanation(None, ())
    return Explanation(_sentence(judged, figure), _steps(assessment, design.calculations, _figures(design, figure)))


def explain_lasting(assessment: Assessment, servers: Standing | Extension, one: Lasting) -> Explanation:
    """Return the derivation of a resource's runway on existing or extended servers."""
    figures = one.months, one.available, one.today, one.needed
    return Explanation(None, _steps(assessment, servers.calculations, figures))


def explain_extension(assessment: Assessment, way: Extension, figure: str) -> Explanation:
    """Return the derivation of a panel figure for an extension of the existing servers."""
    if (scarcest := first(one for one in way.lasting if one.resource == figure)) is not None:
        return explain_lasting(assessment, way, scarcest)
    return Explanation(None, _steps(assessment, way.calculations, (way.price.total_net,) if figure == "price" else ()))


def _steps(assessment: Assessment, own: Iterable[Calculation], figures: Iterable[object]) -> tuple[Step, ...]:
    known = {one.key: one for one in (*assessment.calculations, *own)}
    return tuple(step(one, assessment) for one in _behind(_keys(figures), known))


def _behind(keys: Iterable[str], known: Mapping[str, Calculation]) -> Iterable[Calculation]:
    """Return the calculations for ``keys`` and then for their inputs, breadth first and each once."""
    found: dict[str, Calculation] = {}
    asked = list(keys)
    for key in asked:  # also visits the keys appended below
        if key in known and key not in found:
            found[key] = known[key]
            asked += _keys(known[key].inputs.values())
    return found.values()


def _keys(figures: Iterable[object]) -> list[str]:
    return [one.key for one in figures if isinstance(one, Known)]


def step(calculation: Calculation, assessment: Assessment) -> Step:
    """Return a calculation with the sources of its rules."""
    sources = assessment.rule_sources
    return Step(calculation, tuple((rule, sources.get(rule, "–")) for rule in dict.fromkeys(calculation.rules)))


def _figures(design: Design, figure: str) -> tuple[object, ...]:
    """Return the values behind a named panel figure, and related ones."""
    compute, storage, quorum = design.compute, design.storage, design.quorum
    recovery, power = design.recovery, design.power
    after = compute.failures_tolerated > 0
    match figure:
        case "nodes" if not design.per_site:  # in a fleet each cluster has its own quorum
            return quorum.votes, quorum.needed, quorum.node_failures_tolerated
        case "cores" if after:
            return compute.cores_needed_after_failure, compute.cores_after_failure
        case "cores":
            return compute.cores_needed, compute.cores_available
        case "memory" if after:
            return compute.memory_needed_after_failure_bytes, compute.memory_after_failure_bytes
        case "memory":
            return compute.memory_needed_bytes, compute.memory_available_bytes
        case "storage":
            return storage.needed_bytes, storage.usable_bytes, storage.nominal_bytes
        case "ports":
            return (design.ports_per_node,)
        case "recovery":
            parts = (part.seconds for part in recovery.parts)
            agreed = None if design.per_site else quorum.reform_seconds
            return recovery.rto_minutes, *parts, recovery.rpo_minutes, agreed
        case "price":
            return (design.price.total_net,)
        case "power":
            return power.typical_watts, power.maximum_watts, power.heat_btu_per_hour, power.rack_units
    return ()


def limiting(storage: Storage) -> Text | None:
    """Describe the factor that limits usable capacity, if there is one."""
    return Text("Capacity limited by: {limit}", limit=storage.limited_by) if str(storage.limited_by) else None


def _sentence(judged: JudgedTopology, figure: str) -> Text | None:
    design = judged.design
    if design is None:
        return None
    if figure == "nodes":
        return Text("The lowest-cost design that fits all VMs; candidates checked: {n}.", n=judged.candidates)
    if figure == "cores":
        return design.compute.placement_after_failure
    if figure == "storage":
        return limiting(design.storage)
    return design.recovery.text if figure == "recovery" else None
