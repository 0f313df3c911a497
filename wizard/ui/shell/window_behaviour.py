"""Standard desktop behaviour: restore the window's geometry, click on Enter, clear or leave on Escape."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QByteArray, QEvent, QObject, Qt, QTimer
from PySide6.QtGui import QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QLineEdit, QMainWindow, QPushButton, QToolButton, QWidget
from shiboken6 import isValid

from wizard.ui.shell.actions import WindowActions

if TYPE_CHECKING:
    from wizard.ui.state.services import UserPreferences

DEFAULT_WINDOW_SIZE: Final = (1440, 900)
_FRAME_SIZE: Final = (8, 48)
"""Maximum width and height of the system's window decoration."""


class WindowBehaviour(QObject):
    """Preserves a window's geometry and focus, and handles keys that no control accepted."""

    def __init__(self, window: QMainWindow, actions: WindowActions, preferences: UserPreferences) -> None:
        super().__init__(window)
        self._window = window
        self._actions = actions
        self._preferences = preferences
        self._saved_focus: QWidget | None = None
        self._fallback_focus: QWidget | None = None
        window.installEventFilter(self)
        actions["fullscreen"].triggered.connect(self._on_fullscreen)

    # --- geometry ---------------------------------------------------------------------------------------------------

    def restore_geometry(self) -> None:
        """Restore the saved geometry; on first start use the default size, limited to the screen."""
        window = self._window
        saved = self._preferences.get("window") or ""
        if window.restoreGeometry(QByteArray.fromBase64(saved.encode("ascii", "ignore"))):
            window.setWindowState(window.windowState() & ~Qt.WindowState.WindowFullScreen)
            return
        screen = QGuiApplication.primaryScreen().availableGeometry()
        available = (screen.width() - _FRAME_SIZE[0], screen.height() - _FRAME_SIZE[1])
        window.resize(min(DEFAULT_WINDOW_SIZE[0], available[0]), min(DEFAULT_WINDOW_SIZE[1], available[1]))
        # Centre the window: the system's placement may put its bottom edge off screen.
        free = (screen.width() - _FRAME_SIZE[0] - window.width(), screen.height() - _FRAME_SIZE[1] - window.height())
        window.move(screen.x() + free[0] // 2, screen.y() + free[1] // 2)
        if available[0] < DEFAULT_WINDOW_SIZE[0] or available[1] < DEFAULT_WINDOW_SIZE[1]:
            window.setWindowState(Qt.WindowState.WindowMaximized)

    def save_geometry(self) -> None:
        """Save the geometry for the next start."""
        self._preferences.set("window", bytes(self._window.saveGeometry().toBase64().data()).decode("ascii"))

    def _on_fullscreen(self) -> None:
        self._window.setWindowState(self._window.windowState() ^ Qt.WindowState.WindowFullScreen)

    # --- the focus ---------------------------------------------------------------------------------------------------

    def save_focus(self) -> None:
        """Record the focused widget: it is disabled during background work, and Qt then moves the focus on."""
        self._saved_focus = self._window.focusWidget()
        self._fallback_focus = None
        QTimer.singleShot(0, self, self._record_fallback_focus)

    def restore_focus(self) -> None:
        """Restore the focus once the buttons are enabled again, unless the user has moved it."""
        QTimer.singleShot(0, self, self._restore_saved_focus)

    def _record_fallback_focus(self) -> None:
        self._fallback_focus = self._window.focusWidget()

    def _restore_saved_focus(self) -> None:
        saved = self._saved_focus
        self._saved_focus = None
        if saved is not None and isValid(saved) and self._window.focusWidget() in (None, self._fallback_focus):
            saved.setFocus(Qt.FocusReason.OtherFocusReason)

    # --- keys --------------------------------------------------------------------------------------------------------

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Handle keys that no control accepted, and redraw the icons when the theme changes."""
        if event.type() is QEvent.Type.ApplicationPaletteChange:
            self._actions.update_icons()
        if isinstance(event, QKeyEvent) and event.type() is QEvent.Type.KeyPress:
            if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
                # A held key must not press each button that gets the focus in turn.
                return event.isAutoRepeat() or self._handle_enter()
            if event.key() == Qt.Key.Key_Escape:
                return self._handle_escape()
        return super().eventFilter(watched, event)

    def _handle_enter(self) -> bool:
        focused = self._window.focusWidget()
        if not isinstance(focused, QPushButton | QToolButton) or not focused.isEnabled():
            return False
        focused.click()
        return True

    def _handle_escape(self) -> bool:
        focused = self._window.focusWidget()
        # Only search and filter fields have a clear button.
        if isinstance(focused, QLineEdit) and focused.isClearButtonEnabled() and focused.text():
            focused.clear()
            return True
        if self._window.isFullScreen():
            self._on_fullscreen()
            return True
        return False
