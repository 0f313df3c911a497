"""The seller's warning about VM sizes that a sent revision keeps, but that a new one would not have."""

from __future__ import annotations

from wizard.engine.revisions.database_memory import describe_shrunk_databases
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.values.text import Text
from wizard.project.planning_rules import project_rules


def describe_sent_sizes(project: Project) -> Text | None:
    """Return the warning if the project shows its last revision, and that took memory from databases."""
    if not is_unchanged_since_sent(project):
        return None
    return describe_shrunk_databases(project.revisions[-1], project_rules(project))
