"""Add failure scenarios and downtime to designs on demand; sizing alone calculates neither."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.demand.answers import Answers
from wizard.engine.demand.defaults import resolve_answers
from wizard.engine.demand.equality_cache import EqualityCache
from wizard.engine.drill.simulation import FailureDrill
from wizard.model.assessment import Assessment, Design
from wizard.model.offer import Offer
from wizard.model.project import Project, Topology
from wizard.model.rulebook import Rulebook
from wizard.persistence.rulebook import bundled_rulebook

_DRILL_CACHE = EqualityCache[tuple[Rulebook, Design, Answers], FailureDrill](maxsize=2)


def build_drill(project: Project, design: Design) -> FailureDrill:
    """Return the failure drill for a design that was sized for ``project``."""
    rules = bundled_rulebook().with_changes(project.rules)
    answers = resolve_answers(project, rules)
    return _DRILL_CACHE.get_or_compute((rules, design, answers), lambda: FailureDrill(design, answers, rules))


def _has_cabling(design: Design) -> bool:
    """Return whether a design has cabling; a manually built design may have none."""
    return bool(design.cabling) or any(site.design.cabling for site in design.per_site)


def with_drill_results(project: Project, assessment: Assessment, only: Topology | None = None) -> Assessment:
    """Return the assessment with failure scenarios and downtime added to all designs, or to ``only``."""
    topologies, used_rules = [], set[str]()
    for judged in assessment.topologies:
        if judged.design is None or only not in (None, judged.id) or not _has_cabling(judged.design):
            topologies.append(judged)
            continue
        drill = build_drill(project, judged.design)
        topologies.append(
            replace(judged, design=replace(judged.design, failures=drill.scenarios, downtime=drill.downtime))
        )
        downtime = drill.downtime.calculations if drill.downtime else ()
        for calculations in (downtime, *(row.calculations for row in drill.scenarios)):
            used_rules.update(rule for calculation in calculations for rule in calculation.rules)
    sources = assessment.rule_sources | {rule: bundled_rulebook()[rule].source for rule in used_rules}
    return replace(assessment, topologies=tuple(topologies), rule_sources=dict(sorted(sources.items())))


def offer_with_drill_results(offer: Offer) -> Offer:
    """Return the offer with failure scenarios and downtime added to its design; an extension has none."""
    if not isinstance(offer.sized, Design) or offer.sized.failures or not _has_cabling(offer.sized):
        return offer
    topology = Topology(offer.topology)
    assessment = with_drill_results(offer.project, offer.assessment, topology)
    design = assessment.judged(topology).design or offer.sized
    sized = replace(offer.sized, failures=design.failures, downtime=design.downtime)
    return replace(offer, assessment=assessment, sized=sized)
