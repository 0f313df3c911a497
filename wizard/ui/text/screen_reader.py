"""Announce changes outside the focused control to screen readers.

Qt has an announcement event, which Orca supports since version 45; older versions read a changed description of the
focused control instead. Only one of the two is used, or everything would be read twice.
"""

from __future__ import annotations

import sys
from functools import cache
from typing import Final, Protocol, runtime_checkable

from PySide6.QtCore import QObject, QTimer
from PySide6.QtGui import QAccessible, QAccessibleAnnouncementEvent
from PySide6.QtWidgets import QAccessibleWidget, QApplication, QLineEdit, QWidget
from shiboken6 import isValid

_DEBOUNCE_MS: Final = 300
"""Delay that lets the key echo come first. Messages within it are merged, as each would interrupt the last."""
_DBUS_TIMEOUT_MS: Final = 200
_accessible_interfaces: Final[list[QAccessibleWidget]] = []
"""Keeps the interfaces alive in Python until Qt deletes each with its widget."""


@runtime_checkable
class CellAnnouncer(Protocol):
    """A table. A screen reader follows its current cell, and so ignores a changed description of the table itself."""

    def announce_in_cell(self, text: str) -> bool:
        """Send a text as the description of the current cell; return whether that was possible."""


def announce(message: str, topic: str = "") -> None:
    """Announce a message regardless of the focus; it replaces a pending one with the same ``topic``."""
    if message and QAccessible.isActive():
        _get_announcer().enqueue(message, topic or message)


def announce_new_field(field: QWidget | None, heading: str = "") -> None:
    """Name a text field that gets the focus right after it was built.

    Orca receives the field's first cursor move only then, and treats the field as already read.
    """
    if sys.platform == "linux" and isinstance(field, QLineEdit):
        announce(heading, "new-heading")
        announce(field.accessibleName(), "new-field")


def withdraw_announcement(topic: str) -> bool:
    """Drop the pending message of a topic; return whether there was one, which nobody has heard then."""
    return QAccessible.isActive() and _get_announcer().withdraw(topic)


def set_accessible_description(control: QWidget, description: str) -> None:
    """Set a control's description; an announcement placed there stays until the control loses the focus."""
    # Qt also notifies about an unchanged description, which would be read out on every keystroke.
    same = description == control.accessibleDescription()
    if not same and (not QAccessible.isActive() or _get_announcer().allows_description(control, description)):
        control.setAccessibleDescription(description)


def set_accessible_role(widget: QWidget, role: QAccessible.Role) -> None:
    """Set a new widget's accessible role. It is lost if a signal is later connected to a Python method of it."""
    interface = QAccessibleWidget(widget, role)
    QAccessible.registerAccessibleInterface(interface)
    _accessible_interfaces[:] = [*filter(isValid, _accessible_interfaces), interface]


@cache
def _get_announcer() -> _Announcer:
    application = QApplication.instance()
    assert isinstance(application, QApplication)
    return _Announcer(application)


class _Announcer(QObject):
    """Collects messages briefly, then announces them together."""

    def __init__(self, application: QApplication) -> None:
        super().__init__(application)
        self._pending: dict[str, str] = {}
        self._borrowed_control: QWidget | None = None
        self._original_description = ""
        """The description of the control that currently carries an announcement instead."""
        self._timer = QTimer(self, singleShot=True, interval=_DEBOUNCE_MS)
        self._timer.timeout.connect(self._announce_pending)
        application.focusChanged.connect(self._on_focus)

    def enqueue(self, message: str, topic: str) -> None:
        """Queue a message for announcement after a short delay."""
        self._pending.pop(topic, None)
        self._pending[topic] = message
        self._timer.start()

    def withdraw(self, topic: str) -> bool:
        """Remove a queued message; return whether there was one."""
        return self._pending.pop(topic, None) is not None

    def allows_description(self, control: QWidget, description: str) -> bool:
        """Return whether a control's description may be set; restoring the old one would be read out as new."""
        if control is not self._borrowed_control:
            return True
        if description == self._original_description:
            return False
        self._borrowed_control = None
        return True

    def _announce_pending(self) -> None:
        text = " ".join(message if message[-1] in ".!?…" else f"{message}." for message in self._pending.values())
        self._pending.clear()
        listener = QApplication.focusWidget() or QApplication.activeWindow()
        if listener is None or not text:
            return
        if _supports_announcements():
            QAccessible.updateAccessibility(QAccessibleAnnouncementEvent(listener, text))
            return
        if isinstance(listener, CellAnnouncer) and listener.announce_in_cell(text):
            return
        if listener is not self._borrowed_control:
            self._borrowed_control = listener
            self._original_description = listener.accessibleDescription()
        # Identical text would not trigger a change notification.
        listener.setAccessibleDescription(text if listener.accessibleDescription() != text else f"{text} ")

    def _on_focus(self) -> None:
        # Defer until the screen reader has seen the focus change, or it would read out the restored description.
        QTimer.singleShot(0, self, self._restore_description)

    def _restore_description(self) -> None:
        if self._borrowed_control is not None and self._borrowed_control is not QApplication.focusWidget():
            control = self._borrowed_control
            self._borrowed_control = None
            if isValid(control):
                control.setAccessibleDescription(self._original_description)


def _supports_announcements() -> bool:
    """Return whether a screen reader listens for announcement events; Windows and macOS always forward them."""
    if sys.platform != "linux":
        return True
    from PySide6.QtDBus import QDBus, QDBusConnection, QDBusMessage

    service = "org.a11y.atspi.Registry"
    request = QDBusMessage.createMethodCall(service, "/org/a11y/atspi/registry", service, "GetRegisteredEvents")
    # This is Qt's own accessibility connection. PySide can only print the list in the reply.
    reply = QDBusConnection("a11y").call(request, QDBus.CallMode.Block, _DBUS_TIMEOUT_MS)
    return "Object:Announcement" in repr(reply)
