"""An overlay that covers the window during a file drag and describes the effect of the drop."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtCore import QMimeData, QRectF, Qt, QTimer, Signal
from PySide6.QtGui import QDragEnterEvent, QDragLeaveEvent, QDropEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QFrame, QVBoxLayout, QWidget

from wizard.flow.inventory.dropping import Dropped
from wizard.ui import theme
from wizard.ui.runtime.guarding import guarded
from wizard.ui.text.i18n import shown
from wizard.ui.widgets.base import label, set_property

_WIDTH, _EDGE, _VEIL = 460, 14, 225
_ARRIVES_MS = 250


class DropOverlay(QWidget):
    """Covers the window so that no field underneath receives the dropped files as text."""

    dropped = Signal(object)
    """Emitted with the paths of the dropped files."""

    def __init__(self, window: QWidget) -> None:
        super().__init__(window)
        theme.dress(self)
        self._window = window
        self.setAcceptDrops(True)
        self.setObjectName("drop-overlay")
        card = QFrame()
        card.setProperty("role", "card")
        card.setFixedWidth(_WIDTH)
        inner = QVBoxLayout(card)
        inner.setContentsMargins(28, 24, 28, 24)
        inner.setSpacing(6)
        self.title, self.text = label("", "title", wrap=True), label("", "quiet", wrap=True)
        for words in (self.title, self.text):
            words.setAlignment(Qt.AlignmentFlag.AlignCenter)
            inner.addWidget(words)
        column = QVBoxLayout(self)
        column.addWidget(card, 0, Qt.AlignmentFlag.AlignCenter)
        self._fits = True
        # The drag moves from the window to the overlay; if it never arrives, it has left the window.
        self._lost = QTimer(self, singleShot=True, interval=_ARRIVES_MS)
        self._lost.timeout.connect(self.hide)
        self.hide()

    def announce(self, what: Dropped) -> None:
        """Cover the window and describe the effect of the drop."""
        self.title.setText(shown(what.title))
        self.text.setText(shown(what.text))
        self.setAccessibleName(f"{self.title.text()}. {self.text.text()}")
        set_property(self.title, "level", "" if what.fits else "warning")
        self._fits = what.fits
        self._lost.stop()
        self.setGeometry(self._window.rect())
        self.show()
        self.raise_()

    def left(self) -> None:
        """Hide the overlay shortly, unless the drag enters it first."""
        if self.isVisible():
            self._lost.start()

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Take over the drag from the window."""
        self._lost.stop()
        event.acceptProposedAction()

    def dragLeaveEvent(self, event: QDragLeaveEvent) -> None:
        """Hide the overlay when the drag leaves."""
        self.hide()

    def dropEvent(self, event: QDropEvent) -> None:
        """Hide the overlay and emit the dropped files."""
        self.hide()
        event.acceptProposedAction()
        self.dropped.emit(files_of(event.mimeData()))

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw a translucent background and a frame: solid for supported files, dashed otherwise."""
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        veil = theme.colour("surface")
        veil.setAlpha(_VEIL)
        painter.fillRect(self.rect(), veil)
        line = Qt.PenStyle.SolidLine if self._fits else Qt.PenStyle.DashLine
        painter.setPen(QPen(theme.colour("accent" if self._fits else "amber"), 2, line))
        painter.drawRoundedRect(QRectF(self.rect()).adjusted(_EDGE, _EDGE, -_EDGE, -_EDGE), 10, 10)
        painter.end()


def files_of(data: QMimeData) -> list[Path]:
    """Return the local file paths in drag-and-drop data."""
    return [Path(url.toLocalFile()) for url in data.urls() if url.isLocalFile()]
