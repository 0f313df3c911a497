"""The steps by which each requirement can be relaxed to meet a budget.

They are ordered by the customer's loss, as in the table at the end of this module. First come preselections (a pinned
part or topology). Next are time and convenience, which can be bought back later (longer restart, shorter planning
period, shorter backup retention, slower support), then data (longer recovery point, no off-site copy), and finally
protection (node, site, HA itself).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from fractions import Fraction
from math import ceil

from wizard.engine.bill.companion_products import OFFLINE_LEVELS
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.defaults import resolve_answers
from wizard.model.inputs.project import Project, Site
from wizard.model.inputs.standard import NO_TRADE_OFFS
from wizard.model.labels.names import join_labels, join_with_and
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import feasible_design
from wizard.model.results.design import Design
from wizard.model.results.scenario import Scenario
from wizard.model.values.durations import approximate_duration
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_exact

NO_GROWTH = Text("no headroom for growth")


@dataclass(frozen=True, slots=True)
class Baseline:
    """The project and the design whose requirements are relaxed."""

    project: Project
    answers: Answers
    """The project's answers with defaults applied."""
    rules: Rulebook
    """The rulebook with the project's overrides."""
    design: Design | None
    """The chosen design, unless it has a blocker."""


def build_baseline(project: Project, rulebook: Rulebook, assessment: Assessment) -> Baseline:
    """Return the baseline of a project with its assessment."""
    rules = rulebook.with_changes(project.rules)
    trade_offs = assessment.budget_relaxation.trade_offs if assessment.budget_relaxation else NO_TRADE_OFFS
    answers = replace(resolve_answers(project, rules, trade_offs), budget_net=assessment.budget_net)
    return Baseline(project, answers, rules, feasible_design(assessment))


def relaxation_steps(baseline: Baseline) -> list[list[Scenario]]:
    """Return for each requirement the steps by which it can be relaxed, smallest loss first."""
    step_lists = (list(generate_steps(baseline)) for generate_steps in _STEP_GENERATORS)
    return [steps for steps in step_lists if steps]


def _describe_rpo(minutes: Fraction | int, required: Fraction | int) -> Text:
    return Text(
        "data loss of up to {minutes:minutes} instead of {asked:minutes} when a node fails",
        minutes=minutes,
        asked=required,
    )


def _describe_rto(minutes: Fraction | int) -> Text:
    return Text("an outage of {time} after a failure", time=approximate_duration(minutes))


def describe_side_effects(relaxed: str, baseline: Design | None, design: Design) -> Iterator[Text]:
    """Yield the properties that get worse in addition to the relaxed requirement."""
    if baseline is None:
        return
    after = design.recovery
    before = baseline.recovery
    if relaxed != "availability.rpo_minutes" and is_worse(after.rpo_minutes, before.rpo_minutes):
        if after.rpo_minutes is None:
            yield Text("no limit on the possible data loss")
        else:
            yield Text(
                "possible data loss of {minutes:minutes} instead of {before:minutes}",
                minutes=ceil(after.rpo_minutes),
                before=ceil(before.rpo_minutes or 0),
            )
    if relaxed != "availability.rto_minutes" and is_worse(after.rto_minutes, before.rto_minutes):
        if after.rto_minutes is None:
            yield Text("no recovery time limit instead of {asked:minutes}", asked=before.rto_minutes)
        else:
            yield _describe_rto(after.rto_minutes)
    if relaxed != "availability.survive_site_loss" and before.site_loss_survived > after.site_loss_survived:
        yield Text("no takeover if a site is lost")


def is_worse(after: Fraction | int | None, before: Fraction | int | None) -> bool:
    """Return whether a time has grown. None stands for no limit."""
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
    "vendor": Text("server manufacturer"),
    "sockets": Text("processors per node"),
    "memory_per_node": Text("memory per node"),
    "drives_per_node": Text("drives per node"),
    "drive_kind": Text("drive type"),
    "vm_gbps": Text("VM network speed"),
    "storage_gbps": Text("storage network speed"),
    "switch": Text("switch"),
    "backup_platform": Text("backup server"),
    "backup_drive": Text("backup drive"),
}


def _set_answer(path: str, value: object, title: Text) -> Scenario:
    return Scenario(path, title, {path: value})


def _relax_pins(baseline: Baseline) -> Iterator[Scenario]:
    """Yield a step that clears all pins; this affects neither the workload nor its protection."""
    by_path = baseline.project.pins_by_path.items()
    released = {f"{path}.{name}": name for path, pins in by_path for name in pins.pinned(tuple(_PIN_LABELS))}
    pinned = dict.fromkeys(released.values())
    if pinned:
        yield Scenario(
            "preferences",
            Text("automatic instead of manual selection of {names}", names=join_labels(_PIN_LABELS, *pinned)),
            dict.fromkeys(released),
        )


def add_witness_site(baseline: Baseline) -> Iterator[Scenario]:
    """Yield a step that adds a witness site, since two sites alone have no majority for automatic failover."""
    answers = baseline.answers
    project = baseline.project
    if answers.survive_site_loss and len(answers.sites) > 1 and not answers.witnesses:
        witness = Site(name=_unused_witness_name(project), role="witness")
        yield Scenario(
            "sites",
            Text("a third location with one small machine as the witness: failover to the other site is automatic"),
            {"sites": (*project.sites, witness)},
        )


def _unused_witness_name(project: Project) -> str:
    taken = {site.name for site in project.sites}
    name = "Witness"
    while name in taken:
        name += "+"
    return name


def _relax_rto(baseline: Baseline) -> Iterator[Scenario]:
    """Yield steps that extend the recovery time, first to the repair time and then without limit."""
    required = baseline.answers.rto_minutes
    rules = baseline.rules
    if required is None:
        return
    minutes = rules("recovery.repair_minutes")
    if minutes > required:
        yield _set_answer("availability.rto_minutes", minutes, _describe_rto(minutes))
    yield _set_answer(
        "availability.rto_minutes", None, Text("no recovery time limit instead of {asked:minutes}", asked=required)
    )


def _relax_planning_years(baseline: Baseline) -> Iterator[Scenario]:
    required = baseline.answers.years
    if not baseline.answers.grows:
        return
    for years in range(required - 1, -1, -1):
        title = Text("growth over {years:year|years} instead of {asked}", years=years, asked=required)
        yield _set_answer("workload.years", years, title if years else NO_GROWTH)


def _relax_retention(baseline: Baseline) -> Iterator[Scenario]:
    keep = baseline.answers.keep
    kept = sum(keep.model_dump().values())
    if not baseline.answers.backup_wanted or kept <= 1:
        return
    halved = keep.model_copy(update={period: ceil_exact(Fraction(n, 2)) for period, n in keep.model_dump().items()})
    remaining = sum(halved.model_dump().values())
    if remaining < kept:
        yield _set_answer(
            "backup.keep",
            halved,
            Text("{left:backup|backups} kept per VM instead of {kept}", left=remaining, kept=kept),
        )


def _relax_support_level(baseline: Baseline) -> Iterator[Scenario]:
    answers = baseline.answers
    levels = {"preferences.subscription": answers.subscription}
    if baseline.project.preferences.backup_subscription is not None:
        levels["preferences.backup_subscription"] = answers.subscription_of("pbs")
    required = max(levels.values(), key=_SUPPORT_LEVELS.index)
    for rank, level in reversed(list(enumerate(_SUPPORT_LEVELS[: _SUPPORT_LEVELS.index(required)]))):
        if answers.air_gapped and level not in OFFLINE_LEVELS:
            return
        lowered = {path: level for path, higher in levels.items() if _SUPPORT_LEVELS.index(higher) > rank}
        asked = [Text("{name}", name=name.title()) for name in dict.fromkeys(levels[path] for path in lowered)]
        title = Text("subscription level {level} instead of {asked}", level=level.title(), asked=join_with_and(asked))
        yield Scenario("preferences.subscription", title, lowered)


def _relax_rpo(baseline: Baseline) -> Iterator[Scenario]:
    answers = baseline.answers
    rules = baseline.rules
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
            yield _set_answer("availability.rpo_minutes", minutes, _describe_rpo(minutes, required))


def _relax_offsite_copy(baseline: Baseline) -> Iterator[Scenario]:
    has_copy = baseline.answers.offsite != "none" or baseline.answers.plans_backup_copy
    if baseline.answers.backup_wanted and has_copy:
        yield _set_answer("backup.offsite", "none", Text("no off-site backup copy"))


def _relax_offline_copy(baseline: Baseline) -> Iterator[Scenario]:
    backup = baseline.answers.backup
    if backup.wanted and (backup.tape or backup.removable):
        yield Scenario(
            "backup.offline", Text("no offline backup copy"), {"backup.tape": None, "backup.removable": None}
        )


def _relax_backup_server(baseline: Baseline) -> Iterator[Scenario]:
    """Yield the step that leaves the backup's hardware to the customer, if no copy depends on a new server."""
    answers = baseline.answers
    design = baseline.design
    needs_server = answers.offsite not in ("none", "hosted") or answers.backup.s3 or answers.backup.own_network
    if design is not None and design.backup is not None and answers.backup_wanted and not needs_server:
        text = Text("backups on a machine of your own instead of a new backup server")
        yield Scenario("backup.target", text, {"backup.wanted": True, "backup.target": "existing"})


def _relax_node_failures(baseline: Baseline) -> Iterator[Scenario]:
    required = baseline.answers.node_failures
    for nodes in range(required - 1, 0, -1):
        yield _set_answer(
            "availability.node_failures",
            nodes,
            Text("node failures tolerated: {nodes} instead of {asked}", nodes=nodes, asked=required),
        )


def _relax_site_loss(baseline: Baseline) -> Iterator[Scenario]:
    if baseline.answers.survive_site_loss:
        yield _set_answer("availability.survive_site_loss", False, Text("no takeover if a site is lost"))


def _relax_ha(baseline: Baseline) -> Iterator[Scenario]:
    """Yield a step that drops HA, also for groups that request it; the default RPO becomes that of a restore."""
    if baseline.answers.ha:
        groups = baseline.project.workload.groups
        changes: dict[str, object] = {"availability.ha": False}
        if any(group.ha for group in groups):
            changes["workload.groups"] = tuple(
                group.model_copy(update={"ha": None}) if group.ha else group for group in groups
            )
        yield Scenario(
            "availability.ha", Text("no HA: after a failure, the VMs stay down until the repair is complete"), changes
        )


_STEP_GENERATORS: tuple[Callable[[Baseline], Iterator[Scenario]], ...] = (
    _relax_pins,
    _relax_rto,
    _relax_planning_years,
    _relax_retention,
    _relax_support_level,
    _relax_backup_server,
    _relax_rpo,
    _relax_offline_copy,
    _relax_offsite_copy,
    _relax_node_failures,
    _relax_site_loss,
    _relax_ha,
)
"""Ordered from the smallest loss to the greatest; see the module docstring."""
