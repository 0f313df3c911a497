"""Add failure scenarios and downtime to designs on demand; sizing alone calculates neither."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.demand.answers import Answers
from wizard.engine.demand.defaults import resolve
from wizard.engine.demand.remembered import Remembered
from wizard.engine.drill.play import Drill as Drill
from wizard.model.assessment import Assessment, Design
from wizard.model.failures import NO_DRILL as NO_DRILL
from wizard.model.offer import Offer
from wizard.model.project import Project, Topology
from wizard.model.rulebook import Rulebook
from wizard.persistence.rulebook import bundled_rulebook

_DRILLS = Remembered[tuple[Rulebook, Design, Answers], Drill](maxsize=2)


def drill_of(project: Project, design: Design) -> Drill:
    """Return the failure drill for a design that was sized for ``project``."""
    rules = bundled_rulebook().with_changes(project.rules)
    answers = resolve(project, rules)
    return _DRILLS.answer((rules, design, answers), lambda: Drill(design, answers, rules))


def _cabled(design: Design) -> bool:
    """Return whether a design has cabling; a manually built design may have none."""
    return bool(design.cabling) or any(one.design.cabling for one in design.per_site)


def drilled(project: Project, assessment: Assessment, only: Topology | None = None) -> Assessment:
    """Return the assessment with failure scenarios and downtime added to all designs, or to ``only``."""
    topologies, used = [], set[str]()
    for one in assessment.topologies:
        if one.design is None or only not in (None, one.id) or not _cabled(one.design):
            topologies.append(one)
            continue
        drill = drill_of(project, one.design)
        topologies.append(replace(one, design=replace(one.design, failures=drill.rows, downtime=drill.downtime)))
        for calculations in (drill.downtime.calculations, *(row.calculations for row in drill.rows)):
            used.update(rule for each in calculations for rule in each.rules)
    sources = assessment.rule_sources | {rule: bundled_rulebook()[rule].source for rule in used}
    return replace(assessment, topologies=tuple(topologies), rule_sources=dict(sorted(sources.items())))


def drilled_offer(offer: Offer) -> Offer:
    """Return the offer with failure scenarios and downtime added to its design; an extension has none."""
    if not isinstance(offer.sized, Design) or offer.sized.failures or not _cabled(offer.sized):
        return offer
    topology = Topology(offer.topology)
    assessment = drilled(offer.project, offer.assessment, topology)
    found = assessment.judged(topology).design or offer.sized
    sized = replace(offer.sized, failures=found.failures, downtime=found.downtime)
    return replace(offer, assessment=assessment, sized=sized)
