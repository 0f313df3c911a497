"""Dims the figures of the last result while the next one is calculated."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session

UPDATING: Final = Text("Updating …")


class Dimmer(QWidget):
    """An overlay that dims its parent when the session's result becomes outdated. Input passes through it.

    The parent stays dimmed until :meth:`refresh` is called after the new result has been drawn, which can take several
    event-loop steps.
    """

    def __init__(self, session: Session, parent: QWidget) -> None:
        super().__init__(parent)
        self._session = session
        self._parent = parent
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        session.result_outdated.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        """Dim the parent if the session's result is outdated, and otherwise stop dimming it."""
        if self._session.sizing.is_outdated:
            self._parent.installEventFilter(self)
            self.setGeometry(self._parent.rect())
            self.raise_()
            self.show()
        else:
            self._parent.removeEventFilter(self)
            self.hide()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Follow the parent's size, and stay above children that are added to it."""
        if event.type() in (QEvent.Type.Resize, QEvent.Type.ChildPolished):
            self.setGeometry(self._parent.rect())
            self.raise_()
        return False

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Limit every colour to that of disabled text; transparency would make the captions unreadable."""
        faint = theme.colour("faint")
        modes = QPainter.CompositionMode
        is_light = theme.colour("paper").lightness() > faint.lightness()
        painter = QPainter(self)
        painter.setCompositionMode(modes.CompositionMode_Lighten if is_light else modes.CompositionMode_Darken)
        painter.fillRect(event.rect(), faint)
        painter.end()
