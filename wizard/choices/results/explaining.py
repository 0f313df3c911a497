"""Explain a panel figure by its calculations: the result first, then its inputs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from wizard.choices.results.changes import figure_loads, storage_figure_key
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.existing import ExistingAssessment
from wizard.model.results.loads import Load
from wizard.model.results.pools import UNSPECIFIED_STORAGE_NOTICE, Storage, stated_pools
from wizard.model.results.runway import ResourceRunway
from wizard.model.results.sizing_table import SizingColumn
from wizard.model.values.calculation import Calculation, TracedNumber, with_site_prefix
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class ExplanationStep:
    """One calculation for display, with the rules it uses and their sources."""

    calculation: Calculation
    rules: tuple[tuple[str, str], ...]
    titles: Mapping[str, Text] = field(default_factory=dict)
    """Titles of calculations by key, which label the inputs that are their results."""


@dataclass(frozen=True, slots=True)
class FigureExplanation:
    """The derivation of a figure: a summary sentence and the calculations in reading order."""

    sentence: Text | None
    steps: tuple[ExplanationStep, ...]


def explain_figure(assessment: Assessment, figure: str) -> FigureExplanation:
    """Return the derivation of a panel figure of the chosen design (``cores``, ``price`` and so on)."""
    design = assessment.chosen
    if design is None:
        return FigureExplanation(None, ())
    if figure == "storage" and not design.storage.specified:
        return FigureExplanation(UNSPECIFIED_STORAGE_NOTICE, ())
    if design.is_fleet and (load := figure_loads(design).get(figure)) is not None:
        return _explain_fullest_site(assessment, design, figure, load)
    for pool in stated_pools(design.storage):
        if figure == storage_figure_key(pool.medium):
            return _explain_pool(assessment, design, pool)
    return FigureExplanation(
        _summary_sentence(design, figure),
        _explanation_steps(assessment, design.calculations, _values_for_figure(design, figure)),
    )


def explain_capacity(assessment: Assessment, cluster: Design, column: SizingColumn) -> FigureExplanation:
    """Return how the available capacity in a column of a cluster's sizing comes about."""
    if column.resource == "storage":
        return _explain_pool(assessment, cluster, _pool_of(cluster, column))
    compute = cluster.compute
    figures = (compute.memory_available_bytes, compute.memory_after_failure_bytes)
    if column.resource == "cores":
        figures = (compute.cores_available, compute.cores_after_failure)
    return _explain_compute(assessment, cluster, *figures)


def explain_need(assessment: Assessment, cluster: Design, column: SizingColumn) -> FigureExplanation:
    """Return how the need in a column of a cluster's sizing comes about."""
    if column.resource == "storage":
        needed = _pool_of(cluster, column).needed_bytes
        return FigureExplanation(None, _explanation_steps(assessment, cluster.calculations, (needed,)))
    compute = cluster.compute
    figures = (compute.memory_needed_bytes, compute.memory_needed_after_failure_bytes)
    if column.resource == "cores":
        figures = (compute.cores_needed, compute.cores_needed_after_failure)
    return _explain_compute(assessment, cluster, *figures)


def _pool_of(cluster: Design, column: SizingColumn) -> Storage:
    # A bar can be clicked after a new result has dropped its pool, and before the bars have followed.
    return next((pool for pool in stated_pools(cluster.storage) if pool.medium == column.medium), cluster.storage)


def _explain_compute(assessment: Assessment, cluster: Design, running: int, after_failure: int) -> FigureExplanation:
    figures = (after_failure, running) if cluster.compute.plans_failure else (running,)
    return FigureExplanation(None, _explanation_steps(assessment, cluster.calculations, figures))


def explain_runway(assessment: Assessment, servers: ExistingAssessment, runway: ResourceRunway) -> FigureExplanation:
    """Return the derivation of a resource's runway on the existing servers."""
    figures = runway.months, runway.available, runway.today, runway.needed
    return FigureExplanation(None, _explanation_steps(assessment, servers.calculations, figures))


def _explain_fullest_site(assessment: Assessment, design: Design, figure: str, load: Load) -> FigureExplanation:
    if figure in ("cores", "memory"):
        steps = _explanation_steps(assessment, design.calculations, (load.needed, load.there))
        return FigureExplanation(load.with_cluster(Text("Utilisation of the busiest active cluster")), steps)
    sentence = Text("In the fullest active cluster, {cluster}, {usable:size} is usable.")
    sentence = sentence.filled(cluster=load.cluster, usable=load.there)
    return FigureExplanation(sentence, _capacity_steps(assessment, design, (load.there,), load.needed))


def _capacity_steps(
    assessment: Assessment, design: Design, capacities: Iterable[int], needed: int
) -> tuple[ExplanationStep, ...]:
    """Return the steps from raw to usable capacity, followed by the demand."""
    by_key = _index_calculations(assessment, design.calculations)
    capacity = sorted(_inputs_first(_calculation_keys(capacities), by_key), key=_is_derived_from_raw)
    demand = _trace_calculations(_calculation_keys((needed,)), by_key)
    calculations = {calculation.key: calculation for calculation in (*capacity, *demand)}
    return tuple(explanation_step(step, assessment, by_key.values()) for step in calculations.values())


def _is_derived_from_raw(calculation: Calculation) -> bool:
    return not calculation.key.endswith("raw_bytes")


def _explain_pool(assessment: Assessment, design: Design, pool: Storage) -> FigureExplanation:
    steps = _capacity_steps(assessment, design, (pool.raw_bytes, pool.usable_bytes), pool.needed_bytes)
    sentence = Text("{usable:size} is usable.", usable=pool.usable_bytes)
    if pool.raw_bytes:
        sentence = Text("Of {raw:size} raw, {usable:size} is usable.", raw=pool.raw_bytes, usable=pool.usable_bytes)
    if (limit := describe_capacity_limit(pool)) is not None:
        sentence = Text("{capacity} {limit}", capacity=sentence, limit=limit)
    return FigureExplanation(sentence, steps)


def _inputs_first(keys: Iterable[str], by_key: Mapping[str, Calculation]) -> Iterator[Calculation]:
    """Yield the calculations for ``keys``, each after those of its inputs; one that is shared is repeated."""
    for key in keys:
        if key in by_key:
            yield from _inputs_first(_calculation_keys(by_key[key].inputs.values()), by_key)
            yield by_key[key]


def _index_calculations(assessment: Assessment, calculations: Iterable[Calculation]) -> dict[str, Calculation]:
    return {calculation.key: calculation for calculation in (*assessment.calculations, *calculations)}


def _explanation_steps(
    assessment: Assessment, calculations: Iterable[Calculation], figures: Iterable[object]
) -> tuple[ExplanationStep, ...]:
    by_key = _index_calculations(assessment, calculations)
    return tuple(
        explanation_step(calculation, assessment, by_key.values())
        for calculation in _trace_calculations(_calculation_keys(figures), by_key)
    )


def _trace_calculations(keys: Iterable[str], by_key: Mapping[str, Calculation]) -> Iterable[Calculation]:
    """Return the calculations for ``keys`` and then for their inputs, breadth first and each once."""
    visited: dict[str, Calculation] = {}
    queue = list(keys)
    for key in queue:  # also visits the keys appended below
        if key in by_key and key not in visited:
            visited[key] = by_key[key]
            queue += _calculation_keys(by_key[key].inputs.values())
    return visited.values()


def _calculation_keys(figures: Iterable[object]) -> list[str]:
    return [figure.key for figure in figures if isinstance(figure, TracedNumber)]


def explanation_step(
    calculation: Calculation, assessment: Assessment, related: Iterable[Calculation] | None = None
) -> ExplanationStep:
    """Return a calculation with the sources of its rules.

    ``related`` holds the calculations that its inputs may come from; by default those of the chosen design.
    """
    if related is None:
        related = (*assessment.calculations, *(() if assessment.chosen is None else assessment.chosen.calculations))
    sources = assessment.rule_sources
    keys = _calculation_keys(calculation.inputs.values())
    return ExplanationStep(
        calculation,
        tuple((rule, sources.get(rule, "–")) for rule in dict.fromkeys(calculation.rules)),
        {other.key: other.title for other in related if other.key in keys},
    )


def _values_for_figure(design: Design, figure: str) -> tuple[object, ...]:
    """Return the values behind a named panel figure, and related ones."""
    match figure:
        case "cores" | "memory":
            load = figure_loads(design)[figure]
            return load.needed, load.there
        case "gpu":
            return tuple(
                with_site_prefix(value, number) if design.per_site else value for number, value in _gpu_values(design)
            )
    return ()


def _gpu_values(design: Design) -> Iterator[tuple[int, int]]:
    """Yield the figures of each cluster's graphics cards, with the cluster's number."""
    for number, cluster in enumerate(design.clusters, start=1):
        if (gpu := cluster.design.gpu) is not None:
            yield from ((number, value) for value in (gpu.needed_bytes, gpu.available_bytes, gpu.cards_needed))


def describe_capacity_limit(storage: Storage) -> Text | None:
    """Describe the factor that limits usable capacity, if there is one."""
    return Text("Capacity limited by: {limit}", limit=storage.limited_by) if str(storage.limited_by) else None


def _summary_sentence(design: Design, figure: str) -> Text | None:
    return design.compute.placement_after_failure if figure == "cores" and not design.blockers else None
