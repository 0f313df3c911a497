"""The seven wizard steps as UI-independent data: title, summary, problems and the project fields edited."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import TYPE_CHECKING, Final

from wizard.engine.requirements.guests import summarise_guests
from wizard.engine.requirements.size_doubts import SIZE_DOUBT_RULES, find_huge_vm
from wizard.flow.outcome import budget_shortfall, estimate_price, offered_headline, offered_solution
from wizard.model.imported.vm_proposals import open_proposal_count
from wizard.model.inputs.held_subscriptions import Held
from wizard.model.inputs.project import Availability, Keep, Project
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.inputs.workload import Workload
from wizard.model.labels.names import join_texts
from wizard.model.results.findings import assumes_no_drives
from wizard.model.values.text import Text
from wizard.offer.checks.accepted_warnings import unaccepted_findings
from wizard.project.planning_rules import project_rules
from wizard.project.site_layout import (
    SITE_LOSS_PATH,
    SITE_TARGET_PATHS,
    branches_without_guests,
    site_layout,
    site_names,
)

if TYPE_CHECKING:
    from wizard.model.results.assessment import Assessment

_USAGE_PATHS = ("workload.size_by", "workload.reserve_percent", "workload.measured_days", "workload.shrink_memory")


BUDGET_VERDICT: Final = "budget-verdict"
"""Stands for the field of a budget that is too low. The amount itself is valid."""


class StepId(StrEnum):
    """The wizard steps, in order."""

    WORKLOAD = "workload"
    EXISTING = "existing"
    SITES = "sites"
    AVAILABILITY = "availability"
    BUDGET = "budget"
    DESIGN = "design"
    OFFER = "offer"


@dataclass(frozen=True, slots=True)
class StepProblem:
    """A missing or doubtful input: its field path and a message. Only blocking problems prevent sizing."""

    field: str
    text: Text
    blocking: bool = False
    plain_text: Text | None = None
    """The message in plain language, if ``text`` uses a technical term."""


StepSummarizer = Callable[[Project, "Assessment | None"], Text | None]
StepChecker = Callable[[Project, "Assessment | None"], list[StepProblem]]


@dataclass(frozen=True, slots=True)
class WizardStep:
    """One wizard step; ``sections`` are the top-level project fields it edits."""

    id: StepId
    title: Text
    sections: tuple[str, ...]
    subtitle: StepSummarizer
    problems: StepChecker


def is_step_used(project: Project, step: StepId) -> bool:
    """Return whether a step has a bearing on the offer. One that only renews has two."""
    return not project.existing.renewal_only or step in (StepId.EXISTING, StepId.OFFER)


def step_title(project: Project, step: WizardStep) -> Text:
    """Return the name of a step. A renewal asks for nothing of the current setup but its subscriptions."""
    if project.existing.renewal_only and step.id is StepId.EXISTING:
        return Text("Subscriptions")
    return step.title


# --- new project and workload totals ------------------------------------------------------------------------------


def new_project(language: str = "en") -> Project:
    """Return an empty project with only the offer language set."""
    customer = {"language": language} if language != "en" else {}
    return Project.model_validate(
        {"format": "rackwright-project/1", "customer": customer, "workload": Workload(groups=())}
    )


def workload_totals(project: Project) -> Mapping[str, int | None]:
    """Return the totals over all guest groups and identical branches; IOPS is None unless a group specifies it."""
    guests = summarise_guests(with_site_settings_in_groups(project).workload.groups)
    sizes = {"memory": guests.memory_bytes, "disk": guests.disk_bytes}
    return {"guests": guests.guest_count + guests.disks_only_count, "vcpus": guests.vcpus, **sizes, "iops": guests.iops}


# --- summaries ------------------------------------------------------------------------------------------------------


def _workload_summary(project: Project, assessment: Assessment | None) -> Text | None:
    guests = workload_totals(project)["guests"] or 0
    if not guests:
        return Text("hardware specified") if project.can_be_sized else Text("none entered")
    return Text("{n:VM|VMs}", n=guests)


def _sites_summary(project: Project, assessment: Assessment | None) -> Text | None:
    branches = sum(site.count for site in project.sites if site.role == "branch")
    if site_layout(project) not in ("rooms", "standby"):
        return Text("{n:site|sites}", n=max(sum(site.count for site in project.sites), 1))
    parts = (
        Text("{n:site|sites}", n=len(site_names(project, "data", "standby"))),
        Text("one on standby") if site_names(project, "standby") else None,
        Text("{n:branch|branches}", n=branches) if branches else None,
    )
    return join_texts(filter(None, parts))


def _availability_summary(project: Project, assessment: Assessment | None) -> Text | None:
    return join_texts(filter(None, (_failures_summary(project), _backup_summary(project, assessment))))


def _failures_summary(project: Project) -> Text:
    availability = project.availability or Availability()
    if availability.ha is False:
        if any(group.ha for group in project.workload.groups):
            return Text("HA for some VMs")
        return Text("no high availability")
    failures = 1 if availability.node_failures is None else availability.node_failures
    return Text("N+{n} redundancy", n=failures)


def _renewal_summary(held: Held) -> Text:
    total = sum(row.count for row in held.subscriptions) + len(held.contracts)
    renewed = sum(row.count for row in held.subscriptions if row.renew and row.due)
    renewed += sum(row.is_renewed for row in held.contracts)
    return Text("{n} of {total} renewed", n=renewed, total=total) if total else Text("none entered")


def _existing_summary(project: Project, assessment: Assessment | None) -> Text | None:
    if project.existing.renewal_only:
        return _renewal_summary(project.existing.held)
    if project.existing.servers:
        return Text("{n:server|servers}", n=sum(server.count for server in project.existing.servers))
    if project.existing.keep_nodes:
        return Text("servers reused")
    if project.existing.configuration is not None:
        return Text("servers replaced")
    if project.existing.storage:
        return Text("{n:storage system|storage systems}", n=len(project.existing.storage))
    if project.existing.subscriptions:
        return Text("subscriptions entered")
    return Text("none entered")


def _backup_summary(project: Project, assessment: Assessment | None) -> Text | None:
    """Name the backup only where it differs from the usual Proxmox Backup Server."""
    if project.backup_product:
        return Text("{text}", text=project.backup_product)
    design = None if assessment is None else assessment.chosen
    if design is not None and design.outside_backup is not None:
        return Text("own backup machine") if design.outside_backup.target == "existing" else Text("hosted backup")
    if assessment is not None and assessment.extension is not None and assessment.extension.backup is None:
        return Text("backup unchanged")
    if not project.workload.groups and assessment is not None and assessment.chosen and not assessment.chosen.backup:
        return Text("no backup")
    return Text("no backup") if project.backup is not None and project.backup.wanted is False else None


def _budget_summary(project: Project, assessment: Assessment | None) -> Text | None:
    if project.budget.net is None:
        return Text("no limit")
    return Text("{amount:estimate} {currency}", amount=project.budget.net, currency=project.budget.currency)


def _design_summary(project: Project, assessment: Assessment | None) -> Text | None:
    return None if assessment is None else offered_headline(assessment)


def _offer_summary(project: Project, assessment: Assessment | None) -> Text | None:
    return None  # the window shows the total of the full offer here


# --- problems -------------------------------------------------------------------------------------------------------


def _workload_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    if project.existing.renewal_only:
        return []
    if not project.can_be_sized:
        return [
            StepProblem("workload.groups", Text("VMs: none yet"), blocking=True, plain_text=Text("Servers: none yet"))
        ]
    doubts = project.inventory.points_to_check if project.inventory else 0
    if doubts and project.uses_inventory:
        if project.inventory and project.inventory.has_list:
            return [StepProblem("workload.groups", project.inventory.describe_points_to_check())]
        return [StepProblem("inventory", Text("Import: {n:point|points} to check", n=doubts))]
    design = offered_solution(assessment)
    findings = unaccepted_findings(project.offer, design.findings) if design else ()
    has_doubt = any(finding.rule in SIZE_DOUBT_RULES for finding in findings)
    if assessment is not None and design is None:  # only a design has findings
        has_doubt = find_huge_vm(project, project_rules(project)) is not None
    if has_doubt:
        return [StepProblem("workload.groups", Text("Sizes: check the unit"))]
    return []


def _today_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    if project.existing.renewal_only:
        if any(row.due for row in project.existing.held.rows):
            return []
        return [StepProblem("existing.subscriptions", Text("Subscriptions: no due date yet"), blocking=True)]
    count = open_proposal_count(project)
    problems = []
    if count:
        problems.append(StepProblem("inventory.choices", Text("{n:open question|open questions}", n=count)))
    design = offered_solution(assessment)
    if design is not None and assumes_no_drives(unaccepted_findings(project.offer, design.findings)):
        problems.append(StepProblem("existing.servers", Text("Drives: not entered")))
    return problems


def _site_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    standby = set(site_names(project, "standby"))
    problems = [
        StepProblem(
            "sites:branch", Text("{site}: no VMs yet", site=name), plain_text=Text("{site}: no servers yet", site=name)
        )
        for name in branches_without_guests(project)
    ]
    if len(standby) > 1:
        problems.append(StepProblem("sites", Text("Sites: only one can be the standby site")))
    if project.sites and not site_names(project, "data", "branch"):
        problems.append(StepProblem("sites", Text("Sites: none can run VMs"), blocking=True))
    return problems


def _availability_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    return site_loss_problems(project) + _backup_problems(project)


def site_loss_problems(project: Project) -> list[StepProblem]:
    """Return what the sites lack to survive the loss of one, if that is required."""
    availability = project.availability
    if availability is None or not availability.survive_site_loss or site_layout(project) == "standby":
        return []
    if site_layout(project) != "rooms":
        return [StepProblem(SITE_LOSS_PATH, Text("Site failure: needs a second site"))]
    if len(project.sites) < 3:
        return [StepProblem(SITE_LOSS_PATH, Text("Site failure: no witness"))]
    return []


def _backup_problems(project: Project) -> list[StepProblem]:
    backup = project.backup
    if backup is not None and backup.wanted is not False and not project.backup_product and backup.keep == Keep():
        return [StepProblem("backup.keep", Text("Retention: no backups would be kept"))]
    return []


def _design_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    if assessment is None:
        return []
    if assessment.configured is not None and (blockers := assessment.configured.blockers):
        return [StepProblem("recommendation", Text("Hardware: {n:blocker|blockers}", n=len(blockers)))]
    if (design := offered_solution(assessment)) is None:
        return [StepProblem("recommendation", Text("No design meets every requirement"))]
    if design.missed_requirements:
        return [StepProblem("recommendation", Text("Site failure: requirement not met"))]
    return []


def _budget_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    excess = None if assessment is None else budget_shortfall(assessment)
    if assessment is None or excess is None:
        return []
    text = Text("{missing:estimate} {currency} over budget", missing=excess, currency=assessment.currency)
    return [StepProblem(BUDGET_VERDICT, text)]


def _offer_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    """A bill needs no names, and an offer lists its own open points."""
    return []


# --- the steps ------------------------------------------------------------------------------------------------------

WIZARD_STEPS: tuple[WizardStep, ...] = (
    WizardStep(
        StepId.WORKLOAD,
        Text("Workload"),
        (
            "workload",
            "inventory",
            "licences",
            "survey",
            "unknown",
            "customer_answers",
            "mail_gateways",
            "own_mail_gateway_hosts",
        ),
        _workload_summary,
        _workload_problems,
    ),
    WizardStep(
        StepId.EXISTING,
        Text("Current setup"),
        ("existing",),
        _existing_summary,
        _today_problems,
    ),
    WizardStep(StepId.SITES, Text("Sites"), ("sites", "site_links", "clusters"), _sites_summary, _site_problems),
    WizardStep(
        StepId.AVAILABILITY,
        Text("Availability and backup"),
        ("availability", "backup", "air_gapped", "own_mirror_host"),
        _availability_summary,
        _availability_problems,
    ),
    WizardStep(
        StepId.BUDGET,
        Text("Budget"),
        ("budget", "preferences", "rules"),
        _budget_summary,
        _budget_problems,
    ),
    WizardStep(
        StepId.DESIGN,
        Text("Design"),
        (),
        _design_summary,
        _design_problems,
    ),
    WizardStep(
        StepId.OFFER,
        Text("Offer"),
        (
            "title",
            "customer",
            "offer",
            "configuration",
            "automatic",
            "kept_for",
            "hand_changes",
            "options",
            "unnamed_designs",
            "comparison",
            "next_revision",
            "catalogue_currency",
            "revisions",
            "tender",
            "tender_sections",
            "tender_marks",
            "tender_schedule",
            "handover",
        ),
        _offer_summary,
        _offer_problems,
    ),
)


_INPUT_STEPS = WIZARD_STEPS[: list(StepId).index(StepId.DESIGN)]


def _question_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    """Return the problems of all input steps, except the import's proposals."""
    problems = (problem for step in _INPUT_STEPS for problem in step.problems(project, assessment))
    return [
        replace(problem, text=problem.plain_text or problem.text)
        for problem in problems
        if not problem.field.startswith(("inventory", BUDGET_VERDICT))
    ]


def _result_problems(project: Project, assessment: Assessment | None) -> list[StepProblem]:
    if assessment is None:
        return []
    if _design_problems(project, assessment):
        return [StepProblem("recommendation", Text("Some requirements not met"))]
    estimate = estimate_price(assessment)
    return [] if estimate is None or estimate.fits else [StepProblem("budget.net", Text("Budget: not enough"))]


PLAIN_STEPS: tuple[WizardStep, ...] = (
    WizardStep(
        StepId.WORKLOAD,
        Text("Four questions"),
        tuple(section for step in _INPUT_STEPS for section in step.sections),
        _workload_summary,
        _question_problems,
    ),
    WizardStep(StepId.DESIGN, Text("Your result"), WIZARD_STEPS[-1].sections, _design_summary, _result_problems),
)
"""The steps of plain mode; the first stands for all input steps, and the second also for the offer."""


def shown_steps(*, plain: bool) -> tuple[WizardStep, ...]:
    """Return the steps of a mode."""
    return PLAIN_STEPS if plain else WIZARD_STEPS


def shown_step(step: StepId, *, plain: bool) -> WizardStep:
    """Return the step under which a mode shows the fields of ``step``."""
    steps = shown_steps(plain=plain)
    substitute = steps[-1] if step is StepId.OFFER else steps[0]
    return next((candidate for candidate in steps if candidate.id is step), substitute)


_DESIGN_PATHS = (
    "preferences.array",
    "preferences.only_own_parts",
    "preferences.new_switches",
    "preferences.two_cards",
    "preferences.management_network",
)


def step_for_field(path: str) -> StepId:
    """Return the step that edits the field at ``path``, or the first step if none does."""
    if path in (SITE_LOSS_PATH, *SITE_TARGET_PATHS):
        return StepId.SITES
    if path in ("preferences.rebuild_hours", "preferences.ups", "preferences.ups_model", "existing.ups"):
        return StepId.AVAILABILITY
    if path in _DESIGN_PATHS:
        return StepId.DESIGN
    if path in (*_USAGE_PATHS, "backup.qdevice"):
        return StepId.EXISTING
    section = path.split(".")[0].split(":")[0].split("[")[0].strip()
    return next((step.id for step in WIZARD_STEPS if section in step.sections), StepId.WORKLOAD)
