"""What a window does on every desktop: it opens on the screen and where it was, Enter presses, Esc leaves."""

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
"""What the system draws around a window, at most."""


class WindowBehaviour(QObject):
    """Keeps size, place and focus of a window, and answers the keys that no control of it wanted."""

    def __init__(self, window: QMainWindow, actions: Actions, choices: Choices) -> None:
        super().__init__(window)
        self._window, self._actions, self._choices = window, actions, choices
        self._left: QWidget | None = None
        self._went_to: QWidget | None = None
        window.installEventFilter(self)
        actions["fullscreen"].triggered.connect(self._on_fullscreen)

    # --- size and place ----------------------------------------------------------------------------------------------

    def open_in_place(self) -> None:
        """Open where the window was closed; the first time in its usual size, or as large as the screen."""
        window, kept = self._window, self._choices.get("window") or ""
        if window.restoreGeometry(QByteArray.fromBase64(kept.encode("ascii", "ignore"))):
            window.setWindowState(window.windowState() & ~Qt.WindowState.WindowFullScreen)
            return
        screen = QGuiApplication.primaryScreen().availableGeometry()
        room = (screen.width() - _FRAME[0], screen.height() - _FRAME[1])
        window.resize(min(USUAL[0], room[0]), min(USUAL[1], room[1]))
        # In the middle: where the system places it, its lower edge may lie outside.
        free = (screen.width() - _FRAME[0] - window.width(), screen.height() - _FRAME[1] - window.height())
        window.move(screen.x() + free[0] // 2, screen.y() + free[1] // 2)
        if room[0] < USUAL[0] or room[1] < USUAL[1]:
            window.setWindowState(Qt.WindowState.WindowMaximized)

    def keep_place(self) -> None:
        """Remember it for the next start."""
        self._choices.set("window", bytes(self._window.saveGeometry().toBase64().data()).decode("ascii"))

    def _on_fullscreen(self) -> None:
        self._window.setWindowState(self._window.windowState() ^ Qt.WindowState.WindowFullScreen)

    # --- the focus ---------------------------------------------------------------------------------------------------

    def hold_focus(self) -> None:
        """Remember who has the focus: while work is done its button is off, and Qt would hand the focus on."""
        self._left, self._went_to = self._window.focusWidget(), None
        QTimer.singleShot(0, self, self._on_handed_on)

    def give_back_focus(self) -> None:
        """Give it back once the buttons are on again, unless somebody has gone elsewhere."""
        QTimer.singleShot(0, self, self._on_done)

    def _on_handed_on(self) -> None:
        self._went_to = self._window.focusWidget()

    def _on_done(self) -> None:
        left, self._left = self._left, None
        if left is not None and isValid(left) and self._window.focusWidget() in (None, self._went_to):
            left.setFocus(Qt.FocusReason.OtherFocusReason)

    # --- keys --------------------------------------------------------------------------------------------------------

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Answer keys that no control wanted, and draw the icons in the colours of another theme."""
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
        # Only what searches or filters can be emptied with one click.
        if isinstance(at, QLineEdit) and at.isClearButtonEnabled() and at.text():
            at.clear()
            return True
        if self._window.isFullScreen():
            self._on_fullscreen()
            return True
        return False
