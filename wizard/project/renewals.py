"""Decide which of the customer's subscriptions an offer renews, and store that."""

from __future__ import annotations

from datetime import date

from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.held_subscriptions import decide_renewals
from wizard.model.inputs.project import Project
from wizard.project.planning_rules import project_rules


def with_renewals_decided(project: Project, on: date) -> Project:
    """Return the project with a decision for each row that has none; the same object if that changes nothing."""
    existing = project.existing
    if not existing.subscriptions:
        return project
    rows = decide_renewals(existing.subscriptions, on, project_rules(project), renews_any=existing.renewal_only)
    return project if rows == existing.subscriptions else with_answer(project, "existing.subscriptions", rows)
