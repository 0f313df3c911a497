"""Add failure scenarios and downtime to designs on demand; sizing alone calculates neither."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.drill.simulation import FailureDrill
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.defaults import resolve_answers
from wizard.flow.spare_growth import with_spare_growth
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.failures import Failure
from wizard.model.sales.offer import Offer, sizing_result_for
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.rulebook import Rulebook
from wizard.persistence.rulebook import bundled_rulebook

_MAX_MESH_CABLES = 200
_MAX_VMS_PLACED_AT_ONCE = 300
_DRILL_CACHE = EqualityCache[tuple[Rulebook, Design, Answers], FailureDrill](maxsize=2)


def build_drill(project: Project, design: Design) -> FailureDrill:
    """Return the failure drill for a design that was sized for ``project``."""
    rules = bundled_rulebook().with_changes(project.rules)
    answers = resolve_answers(project, rules)
    return _DRILL_CACHE.get_or_compute((rules, design, answers), lambda: FailureDrill(design, answers, rules))


def can_drill(design: Design) -> bool:
    """Return whether a design has nodes and cabling.

    A mesh of dozens of nodes cannot be built, and has too many cables to try.
    """
    cables = [
        len(site.cabling) + len(site.assumed_cabling) for site in (design, *(site.design for site in design.per_site))
    ]
    is_mesh = design.topology is Topology.HCI_CEPH_MESH
    return design.has_nodes and any(cables) and not (is_mesh and design.blockers and max(cables) > _MAX_MESH_CABLES)


def simulate_failure(project: Project, design: Design, device: str) -> Failure | None:
    """Return what happens if one device fails; None if the drill does not know it."""
    if not can_drill(design):
        return None
    drill = build_drill(project, design)
    return drill.simulate((device,)) if device in drill.devices else None


def normal_operation(project: Project, design: Design) -> Failure | None:
    """Return where the VMs run while every device works."""
    return build_drill(project, design).simulate(()) if can_drill(design) else None


def quick_normal_operation(project: Project, design: Design) -> Failure | None:
    """Return where the VMs run, unless placing so many would hold up the window."""
    vms = sum(group.count for group in project.workload.groups)
    return normal_operation(project, design) if vms <= _MAX_VMS_PLACED_AT_ONCE else None


def with_drill_results(project: Project, assessment: Assessment, only: Design | None = None) -> Assessment:
    """Return the assessment with failure scenarios and downtime added to all designs, or to ``only``."""
    used_rules = set[str]()
    unchosen = [way.design for way in assessment.existing.ways if not way.chosen] if assessment.existing else []

    def drilled(design: Design) -> Design:
        is_wanted = not any(design is other for other in unchosen) if only is None else design is only
        if not is_wanted or design.failures or not can_drill(design):
            return design
        drill = build_drill(project, design)
        # Blocked hardware has no availability to state, and an older revision did not store the one that it stated.
        downtime = None if design.blockers or design.is_rebuilt else drill.downtime
        for calculations in (downtime.calculations if downtime else (), *(row.calculations for row in drill.scenarios)):
            used_rules.update(rule for calculation in calculations for rule in calculation.rules)
        return replace(design, failures=drill.scenarios, downtime=downtime)

    assessment = assessment.with_designs(drilled)
    sources = assessment.rule_sources | {rule: bundled_rulebook()[rule].source for rule in used_rules}
    return replace(assessment, rule_sources=dict(sorted(sources.items())))


def offer_with_drill_results(offer: Offer) -> Offer:
    """Return the offer with failure scenarios and downtime added to its design, and with its spare growth."""
    design = sizing_result_for(offer.assessment, offer.topology)
    if design is None or offer.sized.failures or not can_drill(offer.sized):
        return offer
    assessment = with_drill_results(offer.project, offer.assessment, design)
    design = sizing_result_for(assessment, offer.topology) or design
    sized = replace(offer.sized, failures=design.failures, downtime=design.downtime)
    return with_spare_growth(replace(offer, assessment=assessment, sized=sized))
