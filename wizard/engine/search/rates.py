"""Keep designs whose prices lack an exchange rate out of an assessment."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.requirements.context import Context
from wizard.model.labels.names import join_texts
from wizard.model.results.assessment import Assessment, JudgedTopology
from wizard.model.results.conversion import missing_rates, unrated_lines
from wizard.model.values.exchange import MissingRateFault
from wizard.model.values.judgement import Verdict


def exclusion_for_rate(topology: JudgedTopology, context: Context) -> JudgedTopology | None:
    """Return a topology as excluded if its design lacks an exchange rate."""
    if topology.design is None or not (lines := unrated_lines(topology.design)):
        return None
    rates = missing_rates(lines, context.catalogue.currency)
    reasons = tuple(context.reason("choice.priced_parts", rate.question) for rate in rates)
    return JudgedTopology(topology.id, Verdict.EXCLUDED, reasons, None, candidates=topology.candidates)


def require_rates(assessment: Assessment, context: Context) -> Assessment:
    """Return an assessment without amounts that lack an exchange rate, or raise if the offer needs one."""
    existing = assessment.existing
    relaxation = assessment.budget_relaxation
    best = assessment.best
    proposed = (best.design if best else None, relaxation.standard_design if relaxation else None)
    compared = (*(way.design for way in existing.ways), *proposed) if existing else proposed
    is_fixed = assessment.configured is not None and existing is None
    designs = filter(None, (assessment.chosen, *(() if is_fixed else compared)))
    if lines := [line for design in designs for line in unrated_lines(design)]:
        raise MissingRateFault.asking_for(missing_rates(lines, context.catalogue.currency))
    topologies = tuple(exclusion_for_rate(one, context) or one for one in assessment.topologies)
    assessment = replace(assessment, topologies=topologies)
    if lines := [line for design in filter(None, proposed) for line in unrated_lines(design)]:
        text = join_texts((rate.question for rate in missing_rates(lines, context.catalogue.currency)), " ")
        return replace(assessment, recommended=None, recommendation=text, choice=text, budget_relaxation=None)
    return assessment
