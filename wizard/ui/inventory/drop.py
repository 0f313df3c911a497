"""An overlay that covers the window during a file drag and describes the effect of the drop."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtCore import QMimeData, QRectF, Qt, QTimer, Signal
from PySide6.QtGui import QDragEnterEvent, QDragLeaveEvent, QDropEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QFrame, QVBoxLayout, QWidget

from wizard.inventory.file_drop import DropPreview
from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import create_label, set_style_property

_CARD_WIDTH = 460
_FRAME_MARGIN = 14
_BACKGROUND_ALPHA = 225
_DRAG_ENTER_TIMEOUT_MS = 250


class DropOverlay(QWidget):
    """Covers the window so that no field underneath receives the dropped files as text."""

    dropped = Signal(object)
    """Emitted with the paths of the dropped files."""

    def __init__(self, window: QWidget) -> None:
        super().__init__(window)
        theme.apply_style_sheet(self)
        self._window = window
        self.setAcceptDrops(True)
        self.setObjectName("drop-overlay")
        card = QFrame()
        card.setProperty("role", "card")
        card.setFixedWidth(_CARD_WIDTH)
        inner = QVBoxLayout(card)
        inner.setContentsMargins(28, 24, 28, 24)
        inner.setSpacing(6)
        self.title = create_label("", "title", wrap=True)
        self.text = create_label("", "quiet", wrap=True)
        for text_label in (self.title, self.text):
            text_label.setAlignment(Qt.AlignmentFlag.AlignCenter)
            inner.addWidget(text_label)
        column = QVBoxLayout(self)
        column.addWidget(card, 0, Qt.AlignmentFlag.AlignCenter)
        self._files_supported = True
        # The drag moves from the window to the overlay; if it never arrives, it has left the window.
        self._hide_timer = QTimer(self, singleShot=True, interval=_DRAG_ENTER_TIMEOUT_MS)
        self._hide_timer.timeout.connect(self.hide)
        self.hide()

    def show_drop_action(self, action: DropPreview) -> None:
        """Cover the window and describe the effect of the drop."""
        self.title.setText(localise(action.title))
        self.text.setText(localise(action.text))
        self.setAccessibleName(f"{self.title.text()}. {self.text.text()}")
        set_style_property(self.title, "level", "" if action.acceptable else "warning")
        self._files_supported = action.acceptable
        self._hide_timer.stop()
        self.setGeometry(self._window.rect())
        self.show()
        self.raise_()

    def schedule_hide(self) -> None:
        """Hide the overlay shortly, unless the drag enters it first."""
        if self.isVisible():
            self._hide_timer.start()

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Take over the drag from the window."""
        self._hide_timer.stop()
        event.acceptProposedAction()

    def dragLeaveEvent(self, event: QDragLeaveEvent) -> None:
        """Hide the overlay when the drag leaves."""
        self.hide()

    def dropEvent(self, event: QDropEvent) -> None:
        """Hide the overlay and emit the dropped files."""
        self.hide()
        event.acceptProposedAction()
        self.dropped.emit(local_file_paths(event.mimeData()))

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw a translucent background and a frame: solid for supported files, dashed otherwise."""
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        background = theme.colour("surface")
        background.setAlpha(_BACKGROUND_ALPHA)
        painter.fillRect(self.rect(), background)
        pen_style = Qt.PenStyle.SolidLine if self._files_supported else Qt.PenStyle.DashLine
        painter.setPen(QPen(theme.colour("accent" if self._files_supported else "amber"), 2, pen_style))
        painter.drawRoundedRect(
            QRectF(self.rect()).adjusted(_FRAME_MARGIN, _FRAME_MARGIN, -_FRAME_MARGIN, -_FRAME_MARGIN), 10, 10
        )
        painter.end()


def local_file_paths(data: QMimeData) -> list[Path]:
    """Return the local file paths in drag-and-drop data."""
    return [Path(url.toLocalFile()) for url in data.urls() if url.isLocalFile()]
