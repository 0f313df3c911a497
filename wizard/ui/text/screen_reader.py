"""What is shown is also said: the one way to tell a screen reader of what appears where the keyboard is not.

Qt has an event for this. Orca speaks it since version 45; an older one speaks a changed description of the control that
has the keyboard. Whoever listens for the event gets no description: everything would be said twice.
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
"""A key that was pressed is said first. What comes within this time is said in one breath: each would end the last."""
_ANSWER_MS: Final = 200
_roles: Final[list[QAccessibleWidget]] = []
"""Qt deletes each with its widget; Python must not do so before."""


def say(words: str, about: str = "") -> None:
    """Say a sentence, wherever the keyboard is; of two that are ``about`` the same only the later one."""
    if words and QAccessible.isActive():
        _speech().add(words, about or words)


def describe(control: QWidget, words: str) -> None:
    """Say what a control is for. What was said there meanwhile stays its description until the keyboard leaves it."""
    # Qt tells of the same words again, and they would be read out with every letter that is typed.
    same = words == control.accessibleDescription()
    if not same and (not QAccessible.isActive() or _speech().lets_describe(control, words)):
        control.setAccessibleDescription(words)


def read_as(part: QWidget, role: QAccessible.Role) -> None:
    """Give a new widget another role. It is lost if a signal is connected to a Python method of the widget later."""
    told = QAccessibleWidget(part, role)
    QAccessible.registerAccessibleInterface(told)
    _roles[:] = [*filter(isValid, _roles), told]


@cache
def _speech() -> _Speech:
    application = QApplication.instance()
    assert isinstance(application, QApplication)
    return _Speech(application)


class _Speech(QObject):
    """Keeps what is to be said for a moment, and says it."""

    def __init__(self, application: QApplication) -> None:
        super().__init__(application)
        self._sentences: dict[str, str] = {}
        self._at: QWidget | None = None
        self._own = ""
        """The description of the control that has another one now."""
        self._pause = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        self._pause.timeout.connect(self._speak)
        application.focusChanged.connect(self._on_focus)

    def add(self, words: str, about: str) -> None:
        """Say a sentence after a pause."""
        self._sentences.pop(about, None)
        self._sentences[about] = words
        self._pause.start()

    def lets_describe(self, control: QWidget, words: str) -> bool:
        """Whether a control may be described anew: an old description would be read out as if it were news."""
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
        # The same words again would be no change.
        listener.setAccessibleDescription(words if listener.accessibleDescription() != words else f"{words} ")

    def _on_focus(self) -> None:
        # The reader hears of the focus after this: before, the old description would be read out as news.
        QTimer.singleShot(0, self, self._give_back)

    def _give_back(self) -> None:
        if self._at is not None and self._at is not QApplication.focusWidget():
            at, self._at = self._at, None
            if isValid(at):
                at.setAccessibleDescription(self._own)


def _hears_events() -> bool:
    """Whether a screen reader listens for Qt's event; on Windows and macOS the system passes it on."""
    if sys.platform != "linux":
        return True
    from PySide6.QtDBus import QDBus, QDBusConnection, QDBusMessage

    place = "org.a11y.atspi.Registry"
    question = QDBusMessage.createMethodCall(place, "/org/a11y/atspi/registry", place, "GetRegisteredEvents")
    # The connection is the one that Qt has for screen readers. Its answer is a list that PySide can only print.
    answer = QDBusConnection("a11y").call(question, QDBus.CallMode.Block, _ANSWER_MS)
    return "Object:Announcement" in repr(answer)
