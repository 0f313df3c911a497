"""A stack that shows one page at a time: the pages of a project, or the single page of a tool."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QStackedWidget, QWidget

from wizard.ui.runtime.scheduler import Steps, made_behind, set_stage


class PageStack(QStackedWidget):
    """Keeps the previous page visible until the next is built, and buffers key events for the new page."""

    def __init__(self) -> None:
        super().__init__()
        self.typed: list[QKeyEvent] = []
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        # A stacked widget shows its first page immediately, so start with an empty one and not a half-built page.
        self.addWidget(QWidget())

    def set_stage(self, page: QWidget) -> None:
        """Add a page so that it can be built behind the current one."""
        self.addWidget(page)
        set_stage(page, self.contentsRect())

    def making(self, page: QWidget, steps: Steps) -> Steps:
        """Add a page and run its build steps behind the current one."""
        self.addWidget(page)
        yield from made_behind(page, self.contentsRect(), steps)

    def show_page(self, page: QWidget) -> None:
        """Switch to a page that has been built."""
        self.setCurrentWidget(page)
        page.setUpdatesEnabled(True)
        # From here on the page provides the accessible name.
        self.setAccessibleName("")

    def await_page(self, name: str) -> None:
        """Buffer key events until the page is ready."""
        self.typed.clear()
        self.setAccessibleName(name)
        self.setFocus(Qt.FocusReason.OtherFocusReason)

    def hand_on(self) -> None:
        """Send the buffered keys to the focused widget."""
        keys, self.typed = self.typed, []
        for key in keys:
            if (target := self.window().focusWidget()) is not None:
                QApplication.sendEvent(target, key)

    def take_over(self, other: PageStack) -> None:
        """Adopt the buffered keys of a replaced stack, and replay them unless this stack is still buffering."""
        self.typed = other.typed + self.typed
        if not self.hasFocus():
            self.hand_on()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Buffer all keys except Escape while a page is pending."""
        if self.hasFocus() and event.key() != Qt.Key.Key_Escape:
            self.typed.append(event.clone())
        else:
            super().keyPressEvent(event)

    def focusNextPrevChild(self, _next: bool) -> bool:
        """Buffer Tab too, so that it later moves on from the first control of the pending page."""
        return not self.hasFocus() and super().focusNextPrevChild(_next)
