"""The footer of Documents: how many rows block, or what has been saved, and the main button."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QApplication, QHBoxLayout, QSizePolicy, QWidget

from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import escape_tooltip, tr
from wizard.ui.widgets.base import create_button, create_label, not_none
from wizard.ui.widgets.busy import BusyBar
from wizard.ui.widgets.results.figure_button import ElidedLabel
from wizard.ui.widgets.saved_files import main_document

_GUARD_MS: Final = 1_000


class DocumentsFooter(QWidget):
    """Its main button takes the place of Next."""

    open_requested = Signal(object)
    """Carries the path of a file or folder."""

    def __init__(self) -> None:
        super().__init__()
        self._blocking_rows = 0
        self._paths: Sequence[Path] = []
        self._hint = ""
        self.draft_button = create_button(tr("Save a draft …"), name="save-draft")
        self.draft_button.setToolTip(tr("Saves these files without finalising the offer"))
        self.main_button = create_button(tr("Save"), "primary", name="main-action")
        self._guard = QTimer(self, singleShot=True, interval=max(_GUARD_MS, QApplication.doubleClickInterval()))
        self._guard.timeout.connect(self._take_clicks)
        self.busy_bar = BusyBar()
        self.busy_bar.setObjectName("")
        not_none(self.busy_bar.layout()).setContentsMargins(12, 0, 0, 0)
        self.text = create_label("", "caption", widget=ElidedLabel())
        self.text.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.text.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self._open = create_button(tr("Open"), "link", name="open-document")
        self._open.clicked.connect(lambda: self.open_requested.emit(main_document(self._paths)))
        self._open_folder = create_button(tr("Open folder"), "link", name="open-folder")
        self._open_folder.clicked.connect(lambda: self.open_requested.emit(self._paths[0].parent))
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self.draft_button)
        row.addWidget(self.busy_bar, 1)
        row.addWidget(self.text, 1)
        self.to_do = create_label("", "label")
        self.to_do.setProperty("level", "warning")
        for widget in (self._open, self._open_folder, self.to_do, self.main_button):
            row.addWidget(widget)
        self._arrange()

    @guard_exceptions
    def showEvent(self, event: QShowEvent) -> None:
        """Keep a second click on Next away from the button that appears in its place."""
        super().showEvent(event)
        self.main_button.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self._guard.start()

    def _take_clicks(self) -> None:
        self.main_button.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents, False)

    def show_blocking_rows(self, count: int, hint: str) -> None:
        """Count the rows that block finalising; without any, show the hint on the main button."""
        self._blocking_rows = count
        self._hint = "" if count else hint
        self._arrange()

    def show_saved_files(self, paths: tuple[Path, ...] | None) -> None:
        """Name the files that were just written, until the project changes."""
        self._paths = paths or ()
        self._arrange()

    def show_task(self, status: str) -> None:
        """Show a running file operation; an empty status means that it has ended."""
        self.busy_bar.show_task(status, can_cancel=True)
        self._arrange()

    def _arrange(self) -> None:
        is_idle = self.busy_bar.isHidden()
        saved = tr("Saved: {names}", names=", ".join(path.name for path in self._paths))
        self.text.setText(saved if self._paths else self._hint)
        self.text.setToolTip(escape_tooltip("\n".join(map(str, self._paths)) or self._hint))
        self.text.setVisible(is_idle)
        self._open.setVisible(is_idle and main_document(self._paths) is not None)
        self._open_folder.setVisible(
            is_idle and bool(self._paths) and self.main_button.text() != self._open_folder.text()
        )
        self.to_do.setText(tr("{n:row needs|rows need} an answer.", n=self._blocking_rows))
        self.to_do.setVisible(is_idle and bool(self._blocking_rows))
        self.main_button.setAccessibleDescription(self.to_do.text() if self._blocking_rows else self._hint)
