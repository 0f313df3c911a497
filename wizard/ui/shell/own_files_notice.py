"""The warning above all pages while the seller's catalogue, branding or settings cannot be used."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QToolButton

from wizard.flow.own_files import FileProblem
from wizard.ui.shell.actions import WindowActions
from wizard.ui.text.i18n import localise
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.notice import Notice


class OwnFilesNotice(Notice):
    """Names the file, says what applies without it, and leads to the tool that selects another."""

    def __init__(self, actions: WindowActions) -> None:
        super().__init__()
        self._actions = actions
        self._tool_button = QToolButton()
        self.body.addWidget(self._tool_button, 0, Qt.AlignmentFlag.AlignLeft)
        apply_style_sheet(self)

    def show_problem(self, problem: FileProblem) -> None:
        """Replace the message and the button."""
        for action in self._tool_button.actions():
            self._tool_button.removeAction(action)
        self._tool_button.setDefaultAction(self._actions[problem.tool])
        details = filter(None, (problem.cause, problem.effect))
        self.set_message("warning", localise(problem.heading), " ".join(map(localise, details)))
        self.show()
