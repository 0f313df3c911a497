"""What a budget can save at a second site, and what the loss of a site then means."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.model.inputs.answers import AnswerChanges, get_answer, with_answers
from wizard.model.inputs.project import Backup, Project
from wizard.model.results.design import Design
from wizard.model.results.scenario import Scenario
from wizard.model.results.server_failure import describe_lost_work
from wizard.model.results.site_loss import site_failovers
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import ENGLISH, Text
from wizard.project.site_layout import SITE_LOSS_PATH, SITE_TARGET_PATHS, main_layout, site_names, with_main_layout

SITE_TARGETS_KEY: Final = "availability.site_targets"
LAST_COPY_KEY: Final = "backup.last_copy"
_OFFSITE_PATH: Final = "backup.offsite"


def slower_standby_steps(project: Project) -> Iterator[list[Scenario]]:
    """Yield the step that lets the standby site take the cheapest kind of copy."""
    has_targets = any(get_answer(project, path) is not None for path in SITE_TARGET_PATHS)
    if has_targets and site_names(project, "standby"):
        text = Text("no limits for data loss and outage if a site is lost")
        yield [Scenario(SITE_TARGETS_KEY, text, dict.fromkeys(SITE_TARGET_PATHS))]


def one_site_steps(project: Project) -> Iterator[list[Scenario]]:
    """Yield the step that gives up the second site, and the one that also gives up the backup which replaces it."""
    layout = main_layout(project)
    if layout == "single":
        return
    text = Text("no standby servers") if layout == "standby" else Text("no takeover if a site is lost")
    yield [Scenario(SITE_LOSS_PATH, text, {})]
    if _copy_answers(project):
        yield [Scenario(LAST_COPY_KEY, Text("no off-site backup at all"), {_OFFSITE_PATH: "none"})]


def at_one_site(project: Project, *, keeps_copy: bool) -> Project:
    """Return the project without its second site. The copy of the backups that stood there needs an answer to stay."""
    project = with_main_layout(project, "single", ENGLISH)
    return with_answers(project, _copy_answers(project)) if keeps_copy else project


def _copy_answers(project: Project) -> AnswerChanges:
    """Return the answers with which the backups survive their site; none if they do, or are not ours to plan."""
    backup = project.backup or Backup()
    is_at_provider = backup.s3 or "hosted" in (backup.target, backup.offsite)
    if backup.wanted is False or project.backup_product or is_at_provider:
        return {}
    return {_OFFSITE_PATH: "one-way" if backup.target == "server" else "hosted"}


def has_offsite_backup(design: Design) -> bool:
    """Return whether a backup of the design survives the loss of its site."""
    return design.copy_rule is not None and bool(design.copy_rule.offsite)


def describe_weaker_site_recovery(before: Design, after: Design) -> Iterator[Text]:
    """Yield what the loss of a site means after a change, if no site takes over any more, or only from backups."""
    if not site_failovers(before):
        return
    failovers = site_failovers(after)
    loss = describe_lost_work(after.recovery.site_rpo_minutes or 0)
    if failovers:
        if before.standby and after.standby and after.standby.interval_minutes > before.standby.interval_minutes:
            time = approximate_duration(failovers[-1].rto_minutes)
            yield Text("If a site is lost, recovery takes {time}. {loss}", time=time, loss=loss)
    elif has_offsite_backup(after):
        yield Text("If the site is lost, you restore the off-site backup to new servers. {loss}", loss=loss)
    elif after.relies_on_existing_backup:
        yield Text("To rebuild a lost site, you must provide an off-site copy of your backups.")
    elif after.copy_rule is not None and after.copy_rule.has_portable_media:
        yield Text("If the site is lost, only the backups that you keep off site are safe.")
    else:
        yield Text("If the site is lost, its data is lost.")
