"""The footer of Documents: what is still to do or has been saved, and the main button."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QApplication, QFrame, QHBoxLayout, QSizePolicy, QWidget

from wizard.offer.checks.open_points import OpenPoint
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_button, create_label, not_none
from wizard.ui.widgets.busy import BusyBar
from wizard.ui.widgets.results.figure_button import ElidedLabel
from wizard.ui.widgets.saved_files import main_document

_MIN_WIDTH_FOR_TWO_LINKS: Final = 900
_GUARD_MS: Final = 1_000


class DocumentsFooter(QWidget):
    """Its main button takes the place of Next."""

    point_chosen = Signal(object)
    open_requested = Signal(object)
    """Carries the path of a file or folder."""

    def __init__(self) -> None:
        super().__init__()
        self._points: Sequence[OpenPoint] = ()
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
        for widget in (self._open, self._open_folder, self._build_to_do(), self.main_button):
            row.addWidget(widget)
        self._arrange()

    def _build_to_do(self) -> QWidget:
        self._to_do = QFrame()
        self._to_do.setProperty("role", "notice")
        title = create_label(tr("Still to do:"), "label")
        title.setProperty("level", "warning")
        row = QHBoxLayout(self._to_do)
        row.setContentsMargins(12, 0, 8, 0)
        row.addWidget(title)
        self.links = [create_button("", "link", name=f"to-do-{number}") for number in range(3)]
        for link in self.links:
            link.clicked.connect(self._on_link)
            row.addWidget(link)
        return self._to_do

    def _on_link(self) -> None:
        number = next(number for number, link in enumerate(self.links) if link is self.sender())
        self.point_chosen.emit(self._points[number])

    @guard_exceptions
    def showEvent(self, event: QShowEvent) -> None:
        """Keep a second click on Next away from the button that appears in its place."""
        super().showEvent(event)
        self.main_button.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self._guard.start()

    def _take_clicks(self) -> None:
        self.main_button.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents, False)

    def show_points(self, points: Sequence[OpenPoint], hint: str) -> None:
        """Link the first open points; without any, show what the main button does."""
        self._points = points
        self._hint = "" if points else hint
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
        self._to_do.setVisible(is_idle and bool(self._points))
        room = self.window().width() - 360  # the rail and Back
        named = 2 if room >= _MIN_WIDTH_FOR_TWO_LINKS and not self._paths else 1
        texts = [localise(point.action) for point in self._points[:named]]
        if len(self._points) > named:
            texts.append(tr("{n} more", n=len(self._points) - named))
        for link, text in zip_longest(self.links, texts):
            link.setVisible(text is not None)
            link.setText(f"{text} \u203a")
            link.setAccessibleName(text or "")
