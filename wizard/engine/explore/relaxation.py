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
from wizard.engine.explore.trials import Trials, changed, figures
from wizard.model.assessment import Design, JudgedTopology, Verdict
from wizard.model.exploration import Relaxation
from wizard.model.names import named
from wizard.model.project import Project, Site
from wizard.model.text import Text
from wizard.model.units import count


@dataclass(frozen=True, slots=True)
class Step:
    """One requirement, relaxed by one step."""

    requirement: str
    text: Text
    project: Project


def relaxations(trials: Trials) -> tuple[Relaxation, ...]:
    """Return each requirement relaxed on its own, smallest loss first.

    Each is relaxed by its smallest step. If the budget is not met, the smallest step that meets it is used, or the
    largest if none does.
    """
    every = (list(ladder(trials)) for ladder in _LADDERS)
    return tuple(_smallest(steps, trials) for steps in every if steps)


def smallest_that_fits(found: Sequence[Relaxation], trials: Trials) -> Relaxation | None:
    """Return the first relaxation that fits the budget, or None if none does or none is needed."""
    if not is_short(trials):
        return None
    return next((one for one in found if _fits(one)), None)


def is_short(trials: Trials) -> bool:
    """Return whether the requirements cannot be met, either within the budget or at all."""
    best, price = trials.best, trials.price
    return best is None or price is None or best.verdict is Verdict.EXCLUDED or trials.missing(price) is not None


def _fits(one: Relaxation) -> bool:
    return one.figures is not None and one.missing_net is None


def _smallest(steps: list[Step], trials: Trials) -> Relaxation:
    """Try the smallest step; if it is not enough, bisect the steps up to the largest."""
    first = _tried(steps[0], trials)
    if _fits(first) or not is_short(trials) or len(steps) == 1:
        return first
    best = _tried(steps[-1], trials)
    low, high = 1, len(steps) - 1
    while _fits(best) and low < high:
        middle = (low + high) // 2
        found = _tried(steps[middle], trials)
        low, high, best = (low, middle, found) if _fits(found) else (middle + 1, high, best)
    return best


def _tried(step: Step, trials: Trials) -> Relaxation:
    judged = trials.of(step.project)
    found = figures(judged, trials.total)
    if found is None or judged is None or judged.design is None or judged.verdict is Verdict.EXCLUDED:
        return Relaxation(step.requirement, step.text, None, None, None, None)
    difference = trials.difference(found, f"exploration.relaxation.{step.requirement}")
    years = step.project.workload.years
    sized = trials.answers.years if years is None else years
    return Relaxation(
        step.requirement,
        _reached(step, judged.design, trials),
        found,
        None if difference is None else difference.total_net,
        trials.missing(found.total_net),
        trials.lasts(found, trials.answers.growth, sized),
        tuple(_consequences(step, judged, trials)),
        trials.asks(step.project),
    )


def _reached(step: Step, design: Design, trials: Trials) -> Text:
    """Describe a step using the design's actual values, which may be better than the step allows."""
    asked, now = trials.answers, design.recovery
    minutes: Fraction | int | None
    if step.requirement == "availability.rpo_minutes":
        words, minutes, before = _data_lost, now.rpo_minutes, asked.rpo_minutes
    elif step.requirement == "availability.rto_minutes":
        words, minutes, before = _standing_still, now.rto_minutes, asked.rto_minutes
    else:
        return step.text
    return step.text if minutes is None or before is None or minutes <= before else words(minutes, before)


def _data_lost(minutes: Fraction | int, asked: Fraction | int) -> Text:
    return Text(
        "data loss of up to {minutes:minutes} instead of {asked:minutes} when a node fails",
        minutes=minutes,
        asked=asked,
    )


def _standing_still(minutes: Fraction | int, asked: Fraction | int) -> Text:
    return Text("VM recovery time of {minutes:minutes} instead of {asked:minutes}", minutes=minutes, asked=asked)


def _consequences(step: Step, judged: JudgedTopology | None, trials: Trials) -> Iterator[Text]:
    """Yield the properties that get worse in addition to the relaxed requirement."""
    if judged is None or judged.design is None or trials.best is None or trials.best.design is None:
        return
    now, before = judged.design.recovery, trials.best.design.recovery
    if step.requirement != "availability.rpo_minutes" and _worse(now.rpo_minutes, before.rpo_minutes):
        yield Text(
            "possible data loss of {minutes:minutes} instead of {before:minutes}",
            minutes=now.rpo_minutes,
            before=before.rpo_minutes,
        )
    if step.requirement != "availability.rto_minutes" and _worse(now.rto_minutes, before.rto_minutes):
        yield Text(
            "VM recovery time of {minutes:minutes} instead of {asked:minutes}",
            minutes=now.rto_minutes,
            asked=before.rto_minutes,
        )
    if step.requirement != "availability.survive_site_loss" and before.site_loss_survived > now.site_loss_survived:
        yield Text("the loss of a site is no longer tolerated")


def _worse(now: Fraction | int | None, before: Fraction | int | None) -> bool:
    return before is not None and (now is None or now > before)


_SUPPORT = ("community", "basic", "standard", "premium")


_PINS = {
    "topology": Text("topology"),
    "nodes_per_site": Text("node count"),
    "platform": Text("platform"),
    "cpu": Text("processor"),
    "cpu_vendor": Text("processor vendor"),
    "drive": Text("drive"),
    "copies": Text("replicas"),
}


def _pins(trials: Trials) -> Iterator[Step]:
    """Yield a step that clears all pins; this affects neither the workload nor its protection."""
    preferences = trials.project.preferences
    pinned = [name for name in _PINS if getattr(preferences, name) is not None]
    if pinned:
        yield Step(
            "preferences",
            Text("no longer pinned: {names}", names=named(_PINS, *pinned)),
            changed(trials.project, "preferences", **dict.fromkeys(pinned)),
        )


def _third_place(trials: Trials) -> Iterator[Step]:
    """Yield a step that adds a witness site, since two sites alone have no majority for automatic failover."""
    answers, project = trials.answers, trials.project
    if answers.survive_site_loss and len(answers.sites) > 1 and not answers.witnesses:
        witness = Site(name=_free_name(project), role="witness")
        yield Step(
            "sites",
            Text("a third location with one small machine as the witness: failover to the other site is automatic"),
            project.model_copy(update={"sites": (*project.sites, witness)}),
        )


def _free_name(project: Project) -> str:
    taken, name = {site.name for site in project.sites}, "Witness"
    while name in taken:
        name += "+"
    return name


def _restart(trials: Trials) -> Iterator[Step]:
    """Yield steps that extend the recovery time, first to the repair time and then without limit."""
    project, asked, rules = trials.project, trials.answers.rto_minutes, trials.rules
    if asked is None:
        return
    minutes = rules("recovery.repair_minutes")
    if minutes > asked:
        yield Step(
            "availability.rto_minutes",
            _standing_still(minutes, asked),
            changed(project, "availability", rto_minutes=minutes),
        )
    yield Step(
        "availability.rto_minutes",
        Text("no recovery time limit instead of {asked:minutes}", asked=asked),
        changed(project, "availability", rto_minutes=None),
    )


def _years(trials: Trials) -> Iterator[Step]:
    asked = trials.answers.years
    if not trials.answers.growth:
        return
    for years in range(asked - 1, -1, -1):
        yield Step(
            "workload.years",
            Text("growth over {years:year|years} instead of {asked}", years=years, asked=asked),
            changed(trials.project, "workload", years=years),
        )


def _history(trials: Trials) -> Iterator[Step]:
    keep = trials.answers.keep
    kept = sum(keep.model_dump().values())
    if not trials.answers.backup_wanted or kept <= 1:
        return
    half = keep.model_copy(update={period: count(Fraction(n, 2)) for period, n in keep.model_dump().items()})
    left = sum(half.model_dump().values())
    if left < kept:
        yield Step(
            "backup.keep",
            Text("{left:backup|backups} kept per VM instead of {kept}", left=left, kept=kept),
            trials.backup(keep=half),
        )


def _support(trials: Trials) -> Iterator[Step]:
    asked = trials.answers.subscription
    for level in reversed(_SUPPORT[: _SUPPORT.index(asked)]):
        if trials.answers.air_gapped and level not in OFFLINE_LEVELS:
            return
        yield Step(
            "preferences.subscription",
            Text("subscription level {level} instead of {asked}", level=level.title(), asked=asked.title()),
            changed(trials.project, "preferences", subscription=level),
        )


def _loss(trials: Trials) -> Iterator[Step]:
    answers, rules = trials.answers, trials.rules
    asked = answers.rpo_minutes
    if asked is None:
        return
    steps = {
        rules("replication.interval_default"),
        rules("choice.rpo_step_minutes"),
        rules("recovery.backup_interval_minutes"),
    }
    for minutes in sorted(steps):
        if minutes > asked:
            yield Step(
                "availability.rpo_minutes",
                _data_lost(minutes, asked),
                changed(trials.project, "availability", rpo_minutes=minutes),
            )


def _elsewhere(trials: Trials) -> Iterator[Step]:
    if trials.answers.backup_wanted and trials.answers.offsite != "none":
        yield Step("backup.offsite", Text("no off-site backup copy"), trials.backup(offsite="none"))


def _drives(trials: Trials) -> Iterator[Step]:
    asked = trials.answers.disk_failures
    for drives in range(asked - 1, -1, -1):
        yield Step(
            "availability.disk_failures",
            Text("drive failures tolerated per node: {drives} instead of {asked}", drives=drives, asked=asked),
            changed(trials.project, "availability", disk_failures=drives),
        )


def _nodes(trials: Trials) -> Iterator[Step]:
    asked = trials.answers.node_failures
    for nodes in range(asked - 1, 0, -1):
        yield Step(
            "availability.node_failures",
            Text("node failures tolerated: {nodes} instead of {asked}", nodes=nodes, asked=asked),
            changed(trials.project, "availability", node_failures=nodes),
        )


def _site(trials: Trials) -> Iterator[Step]:
    if trials.answers.survive_site_loss:
        yield Step(
            "availability.survive_site_loss",
            Text("the loss of a site is not tolerated"),
            changed(trials.project, "availability", survive_site_loss=False),
        )


def _failover(trials: Trials) -> Iterator[Step]:
    """Yield a step that drops HA; an unspecified recovery point then becomes that of a restore."""
    if trials.answers.ha:
        yield Step(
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
    return changed(project, "availability", ha=False)


_LADDERS: tuple[Callable[[Trials], Iterator[Step]], ...] = (
    _pins,
    _third_place,
    _restart,
    _years,
    _history,
    _support,
    _loss,
    _elsewhere,
    _drives,
    _nodes,
    _site,
    _failover,
)
"""Ordered from the smallest loss to the greatest; see the module docstring."""
