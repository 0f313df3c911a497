"""What the start page can begin. Both of its states have the same tasks under the same names."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from PySide6.QtWidgets import QPushButton

from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import create_button

ChooseTask = Callable[[str], None]
TASK_TITLES: Final = {
    "template-empty": Text("New offer"),
    "start-import": Text("Import a VM list …"),
    "start-renewal": Text("Renew subscriptions"),
    "start-tender": Text("Answer a tender"),
    "start-hardware": Text("Specify hardware"),
    "self-assessment": Text("Self-assessment"),
    "browse": Text("Open a project …"),
    "start-tutorial": Text("Tutorial"),
    "start-examples": Text("Examples …"),
    "project-folder": Text("Choose your offers folder …"),
    "start-prices": Text("Load your price list …"),
    "back-to-project": Text("Back to the project"),
}


def create_task_button(task: str, choose: ChooseTask, role: str = "link") -> QPushButton:
    """Return the button that begins a task."""
    button = create_button(localise(TASK_TITLES[task]), role, name=task)
    button.clicked.connect(lambda: choose(task))
    return button
