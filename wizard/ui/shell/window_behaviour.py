"""Standard desktop behaviour: restore the window's geometry, click on Enter, clear or leave on Escape."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QByteArray, QEvent, QObject, Qt, QTimer
from PySide6.QtGui import QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QLineEdit, QMainWindow, QPushButton, QToolButton, QWidget
from shiboken6 import isValid

from wizard.ui.shell.actions import Actions

if TYPE_CHECKING:
    from wizard.ui.state.services import Choices

USUAL: Final = (1440, 900)
_FRAME: Final = (8, 48)
"""Maximum width and height of the system's window decoration."""


class WindowBehaviour(QObject):
    """Preserves a window's geometry and focus, and handles keys that no control accepted."""

    def __init__(self, window: QMainWindow, actions: Actions, choices: Choices) -> None:
        super().__init__(window)
        self._window, self._actions, self._choices = window, actions, choices
        self._left: QWidget | None = None
        self._went_to: QWidget | None = None
        window.installEventFilter(self)
        actions["fullscreen"].triggered.connect(self._on_fullscreen)

    # --- geometry ---------------------------------------------------------------------------------------------------

    def open_in_place(self) -> None:
        """Restore the saved geometry; on first start use the default size, limited to the screen."""
        window, kept = self._window, self._choices.get("window") or ""
        if window.restoreGeometry(QByteArray.fromBase64(kept.encode("ascii", "ignore"))):
            window.setWindowState(window.windowState() & ~Qt.WindowState.WindowFullScreen)
            return
        screen = QGuiApplication.primaryScreen().availableGeometry()
        room = (screen.width() - _FRAME[0], screen.height() - _FRAME[1])
        window.resize(min(USUAL[0], room[0]), min(USUAL[1], room[1]))
        # Centre the window: the system's placement may put its bottom edge off screen.
        free = (screen.width() - _FRAME[0] - window.width(), screen.height() - _FRAME[1] - window.height())
        window.move(screen.x() + free[0] // 2, screen.y() + free[1] // 2)
        if room[0] < USUAL[0] or room[1] < USUAL[1]:
            window.setWindowState(Qt.WindowState.WindowMaximized)

    def keep_place(self) -> None:
        """Save the geometry for the next start."""
        self._choices.set("window", bytes(self._window.saveGeometry().toBase64().data()).decode("ascii"))

    def _on_fullscreen(self) -> None:
        self._window.setWindowState(self._window.windowState() ^ Qt.WindowState.WindowFullScreen)

    # --- the focus ---------------------------------------------------------------------------------------------------

    def hold_focus(self) -> None:
        """Record the focused widget: it is disabled during background work, and Qt then moves the focus on."""
        self._left, self._went_to = self._window.focusWidget(), None
        QTimer.singleShot(0, self, self._on_handed_on)

    def give_back_focus(self) -> None:
        """Restore the focus once the buttons are enabled again, unless the user has moved it."""
        QTimer.singleShot(0, self, self._on_done)

    def _on_handed_on(self) -> None:
        self._went_to = self._window.focusWidget()

    def _on_done(self) -> None:
        left, self._left = self._left, None
        if left is not None and isValid(left) and self._window.focusWidget() in (None, self._went_to):
            left.setFocus(Qt.FocusReason.OtherFocusReason)

    # --- keys --------------------------------------------------------------------------------------------------------

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Handle keys that no control accepted, and redraw the icons when the theme changes."""
        if event.type() is QEvent.Type.ApplicationPaletteChange:
            self._actions.draw()
        if isinstance(event, QKeyEvent) and event.type() is QEvent.Type.KeyPress:
            if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
                return self._press()
            if event.key() == Qt.Key.Key_Escape:
                return self._leave()
        return super().eventFilter(watched, event)

    def _press(self) -> bool:
        at = self._window.focusWidget()
        if not isinstance(at, QPushButton | QToolButton) or not at.isEnabled():
            return False
        at.click()
        return True

    def _leave(self) -> bool:
        at = self._window.focusWidget()
        # Only search and filter fields have a clear button.
        if isinstance(at, QLineEdit) and at.isClearButtonEnabled() and at.text():
            at.clear()
            return True
        if self._window.isFullScreen():
            self._on_fullscreen()
            return True
        return False
