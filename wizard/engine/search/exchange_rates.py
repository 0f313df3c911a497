"""Keep designs whose prices lack an exchange rate out of an assessment."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from wizard.engine.requirements.context import Context
from wizard.model.labels.names import join_texts
from wizard.model.results.assessment import Assessment, JudgedTopology
from wizard.model.results.bill import BillLine
from wizard.model.results.conversion import missing_rates, unrated_lines
from wizard.model.results.design import Design
from wizard.model.values.exchange import MissingRateFault
from wizard.model.values.judgement import Verdict


def exclusion_for_rate(topology: JudgedTopology, context: Context) -> JudgedTopology | None:
    """Return a topology as excluded if its design lacks an exchange rate."""
    if topology.design is None:
        return None
    lines = unrated_lines(topology.design)
    if not lines:
        return None
    rates = missing_rates(lines, context.catalogue.currency)
    reasons = tuple(context.reason("choice.priced_parts", rate.question) for rate in rates)
    return JudgedTopology(topology.id, Verdict.EXCLUDED, reasons, None, candidates=topology.candidates)


def require_rates(assessment: Assessment, context: Context) -> Assessment:
    """Return an assessment without amounts that lack an exchange rate, or raise if the offer needs one."""
    existing = assessment.existing
    currency = context.catalogue.currency
    proposed: list[Design | None] = []
    if assessment.best is not None:
        proposed.append(assessment.best.design)
    if assessment.budget_relaxation is not None:
        proposed.append(assessment.budget_relaxation.standard_design)

    needing_rates = [assessment.chosen]
    if existing is not None:
        needing_rates.extend(way.design for way in existing.ways)
    is_fixed = assessment.configured is not None and existing is None
    if not is_fixed:
        needing_rates.extend(proposed)
    if lines := _unrated_lines_of(needing_rates):
        raise MissingRateFault.asking_for(missing_rates(lines, currency))

    topologies = tuple(exclusion_for_rate(topology, context) or topology for topology in assessment.topologies)
    assessment = replace(assessment, topologies=topologies)
    if lines := _unrated_lines_of(proposed):
        text = join_texts((rate.question for rate in missing_rates(lines, currency)), " ")
        return replace(assessment, recommended=None, recommendation=text, choice=text, budget_relaxation=None)
    return assessment


def _unrated_lines_of(designs: Iterable[Design | None]) -> list[BillLine]:
    lines: list[BillLine] = []
    for design in designs:
        if design is not None:
            lines.extend(unrated_lines(design))
    return lines
