"""A notice that lists saved files, with a button to open their folder."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.notice import Notice


class SavedFilesNotice(QWidget):
    """Lists saved files; hidden when there are none."""

    folder_requested = Signal(object)

    def __init__(self, name: str = "") -> None:
        super().__init__()
        self._folder: Path | None = None
        self.notice = Notice()
        self.notice.setObjectName("-".join(filter(None, ("written", name))))
        self.open_button = create_button(tr("Open folder"), name="-".join(filter(None, ("open-folder", name))))
        self.open_button.clicked.connect(lambda: self.folder_requested.emit(self._folder))
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self.notice, 1)
        row.addWidget(self.open_button, 0, Qt.AlignmentFlag.AlignVCenter)
        self.hide()

    def show_files(self, heading: str, *paths: Path, next_step: str = "", level: str = "advice") -> None:
        """List ``paths`` under a heading, followed by the ``next_step`` for the user."""
        self.setVisible(bool(paths))
        if paths:
            self._folder = paths[0].parent
            self.notice.set_message(level, heading, "\n".join([*map(str, paths), *filter(None, [next_step])]))
