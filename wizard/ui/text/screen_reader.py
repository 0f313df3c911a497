"""Announce changes outside the focused control to screen readers.

Qt has an announcement event, which Orca supports since version 45; older versions read a changed description of the
focused control instead. Only one of the two is used, or everything would be read twice.
"""

from __future__ import annotations

import sys
from functools import cache
from typing import Final

from PySide6.QtCore import QObject, QTimer
from PySide6.QtGui import QAccessible, QAccessibleAnnouncementEvent
from PySide6.QtWidgets import QAccessibleWidget, QApplication, QWidget
from shiboken6 import isValid

_PAUSE_MS: Final = 300
"""Delay that lets the key echo come first. Messages within it are merged, as each would interrupt the last."""
_ANSWER_MS: Final = 200
_roles: Final[list[QAccessibleWidget]] = []
"""Keeps the interfaces alive in Python until Qt deletes each with its widget."""


def say(words: str, about: str = "") -> None:
    """Announce a message regardless of the focus; it replaces a pending one with the same ``topic``."""
    if words and QAccessible.isActive():
        _speech().add(words, about or words)


def describe(control: QWidget, words: str) -> None:
    """Set a control's description; an announcement placed there stays until the control loses the focus."""
    # Qt also notifies about an unchanged description, which would be read out on every keystroke.
    same = words == control.accessibleDescription()
    if not same and (not QAccessible.isActive() or _speech().lets_describe(control, words)):
        control.setAccessibleDescription(words)


def read_as(part: QWidget, role: QAccessible.Role) -> None:
    """Set a new widget's accessible role. It is lost if a signal is later connected to a Python method of it."""
    told = QAccessibleWidget(part, role)
    QAccessible.registerAccessibleInterface(told)
    _roles[:] = [*filter(isValid, _roles), told]


@cache
def _speech() -> _Speech:
    application = QApplication.instance()
    assert isinstance(application, QApplication)
    return _Speech(application)


class _Speech(QObject):
    """Collects messages briefly, then announces them together."""

    def __init__(self, application: QApplication) -> None:
        super().__init__(application)
        self._sentences: dict[str, str] = {}
        self._at: QWidget | None = None
        self._own = ""
        """The description of the control that currently carries an announcement instead."""
        self._pause = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        self._pause.timeout.connect(self._speak)
        application.focusChanged.connect(self._on_focus)

    def add(self, words: str, about: str) -> None:
        """Queue a message for announcement after a short delay."""
        self._sentences.pop(about, None)
        self._sentences[about] = words
        self._pause.start()

    def lets_describe(self, control: QWidget, words: str) -> bool:
        """Return whether a control's description may be set; restoring the old one would be read out as new."""
        if control is not self._at:
            return True
        if words == self._own:
            return False
        self._at = None
        return True

    def _speak(self) -> None:
        words = " ".join(one if one[-1] in ".!?…" else f"{one}." for one in self._sentences.values())
        self._sentences.clear()
        listener = QApplication.focusWidget() or QApplication.activeWindow()
        if listener is None:
            return
        if _hears_events():
            QAccessible.updateAccessibility(QAccessibleAnnouncementEvent(listener, words))
            return
        if listener is not self._at:
            self._at, self._own = listener, listener.accessibleDescription()
        # Identical text would not trigger a change notification.
        listener.setAccessibleDescription(words if listener.accessibleDescription() != words else f"{words} ")

    def _on_focus(self) -> None:
        # Defer until the screen reader has seen the focus change, or it would read out the restored description.
        QTimer.singleShot(0, self, self._give_back)

    def _give_back(self) -> None:
        if self._at is not None and self._at is not QApplication.focusWidget():
            at, self._at = self._at, None
            if isValid(at):
                at.setAccessibleDescription(self._own)


def _hears_events() -> bool:
    """Return whether a screen reader listens for announcement events; Windows and macOS always forward them."""
    if sys.platform != "linux":
        return True
    from PySide6.QtDBus import QDBus, QDBusConnection, QDBusMessage

    place = "org.a11y.atspi.Registry"
    question = QDBusMessage.createMethodCall(place, "/org/a11y/atspi/registry", place, "GetRegisteredEvents")
    # This is Qt's own accessibility connection. PySide can only print the list in the reply.
    answer = QDBusConnection("a11y").call(question, QDBus.CallMode.Block, _ANSWER_MS)
    return "Object:Announcement" in repr(answer)
