"""The self-assessment does not ask how often the standby site gets its copy, so it takes the better free answer."""

from __future__ import annotations

from contextlib import suppress
from datetime import date

from wizard.choices.configurator.keeping import is_fixed_or_priced
from wizard.model.inputs.answers import get_answer, with_answer
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import SizeFunction, feasible_design
from wizard.model.values.faults import InputFault
from wizard.project.site_layout import SITE_RPO_PATH, STANDBY_RPO_MINUTES, main_layout
from wizard.project.stored_hardware import budget_trade_offs_of


def with_hourly_backups(
    project: Project, assessment: Assessment, size: SizeFunction, on: date
) -> tuple[Project, Assessment]:
    """Ask for at least hourly backups at the standby site, if that is unanswered and costs no more.

    The answer is an upper limit for the data loss. A design that mirrors its data therefore stays as it is, and the
    other choices get hourly backups too.
    """
    if main_layout(project) != "standby" or get_answer(project, SITE_RPO_PATH) is not None:
        return project, assessment
    if is_fixed_or_priced(project) or feasible_design(assessment) is None:
        return project, assessment
    hourly = with_answer(project, SITE_RPO_PATH, STANDBY_RPO_MINUTES["hourly"])
    with suppress(InputFault):
        other = size(hourly, on, depth="offered")
        if _costs_no_more(other, assessment):
            return hourly, other
    return project, assessment


def _costs_no_more(hourly: Assessment, unanswered: Assessment) -> bool:
    after = feasible_design(hourly)
    before = feasible_design(unanswered)
    if after is None or before is None or after.missed_requirements:
        return False
    # A budget could otherwise pay for the backups with smaller servers.
    if budget_trade_offs_of(after) != budget_trade_offs_of(before):
        return False
    if hourly.offer_total_net is None or unanswered.offer_total_net is None:
        return False
    return hourly.offer_total_net <= unanswered.offer_total_net
