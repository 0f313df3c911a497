"""Change a project from a script."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal

from wizard.choices.current_setup.host_load import with_loads_followed
from wizard.choices.edits import EditContext, complete_unsized_edit
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.persistence import project_changes
from wizard.persistence.languages import language


def change_project(project: Project, changes: Mapping[str, object]) -> Project:
    """Return a validated copy of the project with some fields changed. Imported VMs follow their hosts' load.

    It has no sizer, so it does not fit the design to a new budget; :func:`change_budget` does.

    Parameters
    ----------
    project
        The project; it stays as it is.
    changes
        New values by dotted path, such as ``workload.groups.0.memory``, written as in a project file. None restores
        the default. The changes are checked together, so one may depend on another.

    Raises
    ------
    InputFault
        If a path or a value is invalid, with one line for each that starts with the path.
    """
    changed = project_changes.change_project(project, changes)
    return with_loads_followed(project, changed, language(changed.customer.language))


def change_budget(project: Project, amount: Decimal | int | None, sizer: Sizer, on: date) -> Project:
    """Return the project with a net budget, as if that were entered in the window. None removes the budget.

    The budget then chooses all hardware that is not fixed, priced or sent, and counts the proposed services.

    Raises
    ------
    InputFault
        If the amount is invalid.
    """
    context = EditContext(sizer.size, on, sizer.catalogue.currency, language(project.customer.language))
    return complete_unsized_edit(project, change_project(project, {"budget.net": amount}), context)
