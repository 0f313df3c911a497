"""Tells a panel that lies over a page when the user has gone elsewhere."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtWidgets import QApplication, QWidget

from wizard.ui.widgets.base import not_none


class OutsideWatcher(QObject):
    """Reports that another widget of the panel's window was clicked or got the focus."""

    left = Signal()

    def __init__(self, panel: QWidget) -> None:
        super().__init__(panel)
        self._panel = panel
        self._anchor: QWidget | None = None
        # Otherwise a click on the panel's text would go on to the page, and count as one outside.
        panel.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)

    def start(self, anchor: QWidget) -> None:
        """Watch everything but the control that opened the panel, whose own click closes it."""
        self._anchor = anchor
        not_none(QApplication.instance()).installEventFilter(self)

    def stop(self) -> None:
        not_none(QApplication.instance()).removeEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        is_input = event.type() in (QEvent.Type.MouseButtonPress, QEvent.Type.FocusIn)
        if is_input and isinstance(watched, QWidget) and self._is_outside(watched):
            self.left.emit()
        return False

    def _is_outside(self, widget: QWidget) -> bool:
        panel = self._panel
        is_inside = widget in (panel, self._anchor) or panel.isAncestorOf(widget)
        return widget.window() is panel.window() and not is_inside
