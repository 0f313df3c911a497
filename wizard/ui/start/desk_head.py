"""The desk's title and buttons. They need no project, so they are drawn before the files are read."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QMenu, QWidget

from wizard.ui.start.tasks import TASK_TITLES, ChooseTask, create_task_button
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_button, create_label

_OTHER_TASKS: Final = (
    ("start-renewal", "start-tender", "start-hardware", "self-assessment"),
    ("browse",),
    ("start-tutorial", "start-examples"),
)
_MAX_FOLDER_WIDTH: Final = 170


class DeskHead(QWidget):
    """The offers folder on the left, and the ways to begin on the right."""

    def __init__(self, choose: ChooseTask) -> None:
        super().__init__()
        self._folder_button = create_task_button("project-folder", choose)
        self.main_button = create_task_button("template-empty", choose, "primary")
        others = create_button(tr("Other tasks"), "menu", name="other-tasks")
        menu = QMenu(others)
        for tasks in _OTHER_TASKS:
            menu.addSeparator()
            for task in tasks:
                entry = menu.addAction(localise(TASK_TITLES[task]))
                entry.setObjectName(task)
                entry.triggered.connect(partial(choose, task))
        others.setMenu(menu)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(8)
        row.addWidget(create_label(tr("Your offers"), "title"))
        row.addWidget(self._folder_button)
        row.addStretch(1)
        for button in (others, create_task_button("start-import", choose, ""), self.main_button):
            row.addWidget(button)

    def show_folder(self, folder: str) -> None:
        """Name the offers folder, or ask for one."""
        button = self._folder_button
        text = title = localise(TASK_TITLES["project-folder"])
        hint = tr("The desk lists its projects, and their offers get running numbers.")
        if folder:
            text = button.fontMetrics().elidedText(folder, Qt.TextElideMode.ElideLeft, _MAX_FOLDER_WIDTH)
            hint = f"{folder}\n{tr('Click to choose another folder.')}"
        button.setText(text.replace("&", "&&"))
        button.setAccessibleName(title)
        button.setAccessibleDescription(hint)
        button.setToolTip(escape_tooltip(hint))
