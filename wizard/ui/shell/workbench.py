"""The window's session and controllers, which the start page does not need."""

from __future__ import annotations

from datetime import datetime
from importlib import import_module
from pathlib import Path
from typing import Final, Protocol

from PySide6.QtCore import QObject, QTimer
from PySide6.QtGui import QDragEnterEvent
from PySide6.QtWidgets import QWidget

from wizard.flow.guided.steps import new_project
from wizard.flow.inventory.dropping import what_happens
from wizard.ui.files.autosave import Autosave, Left
from wizard.ui.files.commands import Files
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.files.exports import Exports, Written
from wizard.ui.help.about import about
from wizard.ui.help.guide import Guide
from wizard.ui.runtime.worker import Worker
from wizard.ui.shell.actions import Actions
from wizard.ui.state.services import Services
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.tools.toolbox import Tools
from wizard.ui.widgets.inventory.drop import DropOverlay, files_of

_TOOLS_MS: Final = 2_000
"""Delay before the tools are preloaded, so that the window has settled."""


class StatusDisplay(Protocol):
    """The window content, as far as the workbench uses it."""

    def made_view(self) -> object: ...
    def say(self, words: str) -> None: ...
    def show_saved(self, words: str) -> None: ...


class Navigation(Protocol):
    """The main window, as far as the workbench uses it."""

    @property
    def content(self) -> StatusDisplay: ...
    @property
    def view(self) -> object: ...
    @property
    def at_start(self) -> bool: ...
    def show_steps(self) -> None: ...
    def show_start(self) -> None: ...


class Workbench(QObject):
    """Session, file commands, exports and tools of one window; reports their outcomes in its status line."""

    def __init__(
        self, services: Services, dialogs: Dialogs | None, window: QWidget, navigation: Navigation, actions: Actions
    ) -> None:
        super().__init__(window)
        self._window, self._navigation, self._actions = window, navigation, actions
        self.dialogs = dialogs or Dialogs()
        self.session = Session(services, window)
        self.files = Files(self.session, self.dialogs, window)
        self.exports = Exports(self.session, self.dialogs, self.files, window)
        self.autosave = Autosave(self.session, window)
        self.tools = Tools(self.session, self.dialogs, actions, window)
        self.drop = DropOverlay(window)
        self._reader = Worker((), self)
        self._reader.answered.connect(self._make_pages)
        self.session.bug_found.connect(self._on_bug)
        self.files.cancelled.connect(self._on_cancelled)
        self.files.saving.notice.connect(self._say)
        self.exports.exported.connect(self._on_exported)
        self.exports.copy_saved.connect(self._say)
        self.autosave.saved.connect(self._on_autosaved)
        self.autosave.failed.connect(self._on_autosave_failed)
        self.drop.dropped.connect(self._on_dropped)
        QTimer.singleShot(_TOOLS_MS, self.tools, self.tools.read_ahead)

    @property
    def begun(self) -> bool:
        """Whether there is a project to return to."""
        session, project = self.session, self.session.project
        return project != new_project(project.customer.language) or bool(session.drafts) or session.path is not None

    def read_pages(self) -> None:
        """Import the step pages in the background and build the first one ahead of time."""
        self._reader.ask(lambda: import_module("wizard.ui.shell.project_view"))

    def _make_pages(self) -> None:
        self._navigation.content.made_view()
        QTimer.singleShot(0, self, lambda: self._navigation.view)

    def finish(self) -> None:
        """Stop or wait for all background work, before the window closes."""
        for worker in (self._reader, self.tools, self.session, self.files, self.autosave):
            worker.finish()

    def new_guide(self) -> Guide:
        """Create the user guide window."""
        return Guide(self._actions, self._window)

    def about(self) -> None:
        """Show the About box."""
        self.dialogs.about(self._window, list(about(self.session.services)))

    def recover(self, left: Left) -> None:
        """Open an autosave left by a crash."""
        if self.files.may_leave():
            self.autosave.restore(left)
            self._navigation.show_steps()

    def discard(self, left: Left) -> None:
        """Delete an autosave left by a crash."""
        self.autosave.discard(left)
        self._navigation.show_start()

    def announce(self, event: QDragEnterEvent) -> None:
        """Show an overlay that describes the effect of dropping the files."""
        if paths := files_of(event.mimeData()):
            event.acceptProposedAction()
            guests = sum(group.count for group in self.session.project.workload.groups)
            self.drop.announce(what_happens(paths, at_start=self._navigation.at_start, guests=guests))

    def cancel(self) -> None:
        """Cancel the file that is being read."""
        self.files.cancel()
        self._say(tr("Cancelled. Nothing was changed."))

    def undo(self) -> None:
        """Undo the last change and name it in the status line."""
        name = self.session.undo_name
        self.session.undo()
        self._say(tr("Undone: {name}", name=shown(name)) if name else "")

    def redo(self) -> None:
        """Redo the last undone change and name it in the status line."""
        name = self.session.redo_name
        self.session.redo()
        self._say(tr("Redone: {name}", name=shown(name)) if name else "")

    def _on_autosaved(self, at: datetime | None) -> None:
        self._navigation.content.show_saved(
            "" if at is None else tr("Autosaved at {time}", time=f"{at.astimezone():%H:%M:%S}")
        )

    def _on_autosave_failed(self, reason: str) -> None:
        self._navigation.content.show_saved(tr("Autosave failed: {reason}", reason=reason[:120]))

    def _say(self, words: str) -> None:
        self._navigation.content.say(words)

    def _on_cancelled(self) -> None:
        self._say(tr("Cancelled. The files in the folder are unchanged."))

    def _on_exported(self, paths: Written | None) -> None:
        if paths is not None:
            self._say(tr("Created: {names}", names=", ".join(path.name for path in paths)))

    def _on_bug(self, details: str) -> None:
        self.dialogs.report(self._window, details)

    def _on_dropped(self, paths: list[Path]) -> None:
        if not paths:
            return
        what = what_happens(paths, at_start=self._navigation.at_start)
        if what.action == "prices":
            self.tools.read_prices(paths[0])
        elif what.action == "tender" and not what.fits:
            self.dialogs.faults(self._window, shown(what.title), (shown(what.text),))
        elif what.action == "tender":
            self.tools.read_requirements(paths[0])
        else:
            self.files.take(paths, anew=self._navigation.at_start)
