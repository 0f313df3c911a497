"""Relax requirements one at a time to find the cost of each and the smallest relaxation that fits a budget.

Relaxations are ordered by the customer's loss, as in the table at the end of this module. First come preselections (a
pinned part or topology) and adding a witness at a third site. Next are time and convenience, which can be bought back
later (longer restart, shorter planning period, shorter backup retention, slower support), then data (longer recovery
point, no off-site copy), and finally protection (drive, node, site, HA itself). Within one requirement, the smallest
step that fits is used.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.companion_products import OFFLINE_LEVELS
from wizard.engine.explore.trials import TrialRunner, summarise_design, with_section_changes
from wizard.model.assessment import Design, JudgedTopology, Verdict
from wizard.model.exploration import Relaxation
from wizard.model.names import join_labels
from wizard.model.project import Project, Site
from wizard.model.text import Text
from wizard.model.units import ceil_exact


@dataclass(frozen=True, slots=True)
class RelaxationStep:
    """One requirement, relaxed by one step."""

    requirement: str
    text: Text
    project: Project


def find_relaxations(trials: TrialRunner) -> tuple[Relaxation, ...]:
    """Return each requirement relaxed on its own, smallest loss first.

    Each is relaxed by its smallest step. If the budget is not met, the smallest step that meets it is used, or the
    largest if none does.
    """
    step_lists = (list(generate_steps(trials)) for generate_steps in _STEP_GENERATORS)
    return tuple(_smallest_sufficient_step(steps, trials) for steps in step_lists if steps)


def first_affordable_relaxation(candidates: Sequence[Relaxation], trials: TrialRunner) -> Relaxation | None:
    """Return the first relaxation that fits the budget, or None if none does or none is needed."""
    if not needs_relaxation(trials):
        return None
    return next((relaxation for relaxation in candidates if _is_affordable(relaxation)), None)


def needs_relaxation(trials: TrialRunner) -> bool:
    """Return whether the requirements cannot be met, either within the budget or at all."""
    best, price = trials.best, trials.baseline_price
    return (
        best is None or price is None or best.verdict is Verdict.EXCLUDED or trials.budget_shortfall(price) is not None
    )


def _is_affordable(relaxation: Relaxation) -> bool:
    return relaxation.figures is not None and relaxation.missing_net is None


def _smallest_sufficient_step(steps: list[RelaxationStep], trials: TrialRunner) -> Relaxation:
    """Try the smallest step; if it is not enough, bisect the steps up to the largest."""
    first = _evaluate_step(steps[0], trials)
    if _is_affordable(first) or not needs_relaxation(trials) or len(steps) == 1:
        return first
    best = _evaluate_step(steps[-1], trials)
    low, high = 1, len(steps) - 1
    while _is_affordable(best) and low < high:
        middle = (low + high) // 2
        result = _evaluate_step(steps[middle], trials)
        low, high, best = (low, middle, result) if _is_affordable(result) else (middle + 1, high, best)
    return best


def _evaluate_step(step: RelaxationStep, trials: TrialRunner) -> Relaxation:
    judged = trials.recommend_for(step.project)
    summary = summarise_design(judged, trials.total)
    if summary is None or judged is None or judged.design is None or judged.verdict is Verdict.EXCLUDED:
        return Relaxation(step.requirement, step.text, None, None, None, None)
    difference = trials.difference_from_baseline(summary, f"exploration.relaxation.{step.requirement}")
    years = step.project.workload.years
    sized_years = trials.answers.years if years is None else years
    return Relaxation(
        step.requirement,
        _describe_step(step, judged.design, trials),
        summary,
        None if difference is None else difference.total_net,
        trials.budget_shortfall(summary.total_net),
        trials.runway_years(summary, trials.answers.growth, sized_years),
        tuple(_describe_side_effects(step, judged, trials)),
        trials.changed_sections(step.project),
    )


def _describe_step(step: RelaxationStep, design: Design, trials: TrialRunner) -> Text:
    """Describe a step using the design's actual values, which may be better than the step allows."""
    answers, achieved = trials.answers, design.recovery
    minutes: Fraction | int | None
    if step.requirement == "availability.rpo_minutes":
        describe, minutes, required = _describe_rpo, achieved.rpo_minutes, answers.rpo_minutes
    elif step.requirement == "availability.rto_minutes":
        describe, minutes, required = _describe_rto, achieved.rto_minutes, answers.rto_minutes
    else:
        return step.text
    return step.text if minutes is None or required is None or minutes <= required else describe(minutes, required)


def _describe_rpo(minutes: Fraction | int, required: Fraction | int) -> Text:
    return Text(
        "data loss of up to {minutes:minutes} instead of {asked:minutes} when a node fails",
        minutes=minutes,
        asked=required,
    )


def _describe_rto(minutes: Fraction | int, required: Fraction | int) -> Text:
    return Text("VM recovery time of {minutes:minutes} instead of {asked:minutes}", minutes=minutes, asked=required)


def _describe_side_effects(step: RelaxationStep, judged: JudgedTopology | None, trials: TrialRunner) -> Iterator[Text]:
    """Yield the properties that get worse in addition to the relaxed requirement."""
    if judged is None or judged.design is None or trials.best is None or trials.best.design is None:
        return
    after, before = judged.design.recovery, trials.best.design.recovery
    if step.requirement != "availability.rpo_minutes" and _is_worse(after.rpo_minutes, before.rpo_minutes):
        yield Text(
            "possible data loss of {minutes:minutes} instead of {before:minutes}",
            minutes=after.rpo_minutes,
            before=before.rpo_minutes,
        )
    if step.requirement != "availability.rto_minutes" and _is_worse(after.rto_minutes, before.rto_minutes):
        yield Text(
            "VM recovery time of {minutes:minutes} instead of {asked:minutes}",
            minutes=after.rto_minutes,
            asked=before.rto_minutes,
        )
    if step.requirement != "availability.survive_site_loss" and before.site_loss_survived > after.site_loss_survived:
        yield Text("the loss of a site is no longer tolerated")


def _is_worse(after: Fraction | int | None, before: Fraction | int | None) -> bool:
    return before is not None and (after is None or after > before)


_SUPPORT_LEVELS = ("community", "basic", "standard", "premium")


_PIN_LABELS = {
    "topology": Text("topology"),
    "nodes_per_site": Text("node count"),
    "platform": Text("platform"),
    "cpu": Text("processor"),
    "cpu_vendor": Text("processor vendor"),
    "drive": Text("drive"),
    "copies": Text("replicas"),
}


def _relax_pins(trials: TrialRunner) -> Iterator[RelaxationStep]:
    """Yield a step that clears all pins; this affects neither the workload nor its protection."""
    preferences = trials.project.preferences
    pinned = [name for name in _PIN_LABELS if getattr(preferences, name) is not None]
    if pinned:
        yield RelaxationStep(
            "preferences",
            Text("no longer pinned: {names}", names=join_labels(_PIN_LABELS, *pinned)),
            with_section_changes(trials.project, "preferences", **dict.fromkeys(pinned)),
        )


def _add_witness_site(trials: TrialRunner) -> Iterator[RelaxationStep]:
    """Yield a step that adds a witness site, since two sites alone have no majority for automatic failover."""
    answers, project = trials.answers, trials.project
    if answers.survive_site_loss and len(answers.sites) > 1 and not answers.witnesses:
        witness = Site(name=_unused_witness_name(project), role="witness")
        yield RelaxationStep(
            "sites",
            Text("a third location with one small machine as the witness: failover to the other site is automatic"),
            project.model_copy(update={"sites": (*project.sites, witness)}),
        )


def _unused_witness_name(project: Project) -> str:
    taken, name = {site.name for site in project.sites}, "Witness"
    while name in taken:
        name += "+"
    return name


def _relax_rto(trials: TrialRunner) -> Iterator[RelaxationStep]:
    """Yield steps that extend the recovery time, first to the repair time and then without limit."""
    project, required, rules = trials.project, trials.answers.rto_minutes, trials.rules
    if required is None:
        return
    minutes = rules("recovery.repair_minutes")
    if minutes > required:
        yield RelaxationStep(
            "availability.rto_minutes",
            _describe_rto(minutes, required),
            with_section_changes(project, "availability", rto_minutes=minutes),
        )
    yield RelaxationStep(
        "availability.rto_minutes",
        Text("no recovery time limit instead of {asked:minutes}", asked=required),
        with_section_changes(project, "availability", rto_minutes=None),
    )


def _relax_planning_years(trials: TrialRunner) -> Iterator[RelaxationStep]:
    required = trials.answers.years
    if not trials.answers.growth:
        return
    for years in range(required - 1, -1, -1):
        yield RelaxationStep(
            "workload.years",
            Text("growth over {years:year|years} instead of {asked}", years=years, asked=required),
            with_section_changes(trials.project, "workload", years=years),
        )


def _relax_retention(trials: TrialRunner) -> Iterator[RelaxationStep]:
    keep = trials.answers.keep
    kept = sum(keep.model_dump().values())
    if not trials.answers.backup_wanted or kept <= 1:
        return
    halved = keep.model_copy(update={period: ceil_exact(Fraction(n, 2)) for period, n in keep.model_dump().items()})
    remaining = sum(halved.model_dump().values())
    if remaining < kept:
        yield RelaxationStep(
            "backup.keep",
            Text("{left:backup|backups} kept per VM instead of {kept}", left=remaining, kept=kept),
            trials.with_backup_changes(keep=halved),
        )


def _relax_support_level(trials: TrialRunner) -> Iterator[RelaxationStep]:
    required = trials.answers.subscription
    for level in reversed(_SUPPORT_LEVELS[: _SUPPORT_LEVELS.index(required)]):
        if trials.answers.air_gapped and level not in OFFLINE_LEVELS:
            return
        yield RelaxationStep(
            "preferences.subscription",
            Text("subscription level {level} instead of {asked}", level=level.title(), asked=required.title()),
            with_section_changes(trials.project, "preferences", subscription=level),
        )


def _relax_rpo(trials: TrialRunner) -> Iterator[RelaxationStep]:
    answers, rules = trials.answers, trials.rules
    required = answers.rpo_minutes
    if required is None:
        return
    steps = {
        rules("replication.interval_default"),
        rules("choice.rpo_step_minutes"),
        rules("recovery.backup_interval_minutes"),
    }
    for minutes in sorted(steps):
        if minutes > required:
            yield RelaxationStep(
                "availability.rpo_minutes",
                _describe_rpo(minutes, required),
                with_section_changes(trials.project, "availability", rpo_minutes=minutes),
            )


def _relax_offsite_copy(trials: TrialRunner) -> Iterator[RelaxationStep]:
    if trials.answers.backup_wanted and trials.answers.offsite != "none":
        yield RelaxationStep(
            "backup.offsite", Text("no off-site backup copy"), trials.with_backup_changes(offsite="none")
        )


def _relax_drive_failures(trials: TrialRunner) -> Iterator[RelaxationStep]:
    required = trials.answers.disk_failures
    for drives in range(required - 1, -1, -1):
        yield RelaxationStep(
            "availability.disk_failures",
            Text("drive failures tolerated per node: {drives} instead of {asked}", drives=drives, asked=required),
            with_section_changes(trials.project, "availability", disk_failures=drives),
        )


def _relax_node_failures(trials: TrialRunner) -> Iterator[RelaxationStep]:
    required = trials.answers.node_failures
    for nodes in range(required - 1, 0, -1):
        yield RelaxationStep(
            "availability.node_failures",
            Text("node failures tolerated: {nodes} instead of {asked}", nodes=nodes, asked=required),
            with_section_changes(trials.project, "availability", node_failures=nodes),
        )


def _relax_site_loss(trials: TrialRunner) -> Iterator[RelaxationStep]:
    if trials.answers.survive_site_loss:
        yield RelaxationStep(
            "availability.survive_site_loss",
            Text("the loss of a site is not tolerated"),
            with_section_changes(trials.project, "availability", survive_site_loss=False),
        )


def _relax_ha(trials: TrialRunner) -> Iterator[RelaxationStep]:
    """Yield a step that drops HA; an unspecified recovery point then becomes that of a restore."""
    if trials.answers.ha:
        yield RelaxationStep(
            "availability.ha",
            Text("no HA: after a failure, the VMs stay down until the repair is complete"),
            _without_ha(trials.project),
        )


def _without_ha(project: Project) -> Project:
    """Return the project without HA, also for guest groups that request it explicitly."""
    workload = project.workload
    if any(group.ha for group in workload.groups):
        groups = tuple(group.model_copy(update={"ha": None}) if group.ha else group for group in workload.groups)
        project = project.model_copy(update={"workload": workload.model_copy(update={"groups": groups})})
    return with_section_changes(project, "availability", ha=False)


_STEP_GENERATORS: tuple[Callable[[TrialRunner], Iterator[RelaxationStep]], ...] = (
    _relax_pins,
    _add_witness_site,
    _relax_rto,
    _relax_planning_years,
    _relax_retention,
    _relax_support_level,
    _relax_rpo,
    _relax_offsite_copy,
    _relax_drive_failures,
    _relax_node_failures,
    _relax_site_loss,
    _relax_ha,
)
"""Ordered from the smallest loss to the greatest; see the module docstring."""
