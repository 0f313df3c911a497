"""The window's session and controllers, which the start page does not need."""

from __future__ import annotations

from datetime import datetime
from importlib import import_module
from pathlib import Path
from typing import Final, Protocol

from PySide6.QtCore import QObject, Qt, QTimer
from PySide6.QtGui import QDragEnterEvent
from PySide6.QtWidgets import QWidget

from wizard.flow.steps import new_project
from wizard.inventory.file_drop import preview_drop
from wizard.ui.files.autosave import Autosave, OrphanedAutosave
from wizard.ui.files.commands import FileCommands
from wizard.ui.files.desk_commands import DeskCommands
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.files.exports import ExportController, WrittenFiles
from wizard.ui.files.own_files_watch import OwnFilesWatch
from wizard.ui.help.about import about_lines
from wizard.ui.help.guide import GuideDialog
from wizard.ui.inventory.drop import DropOverlay, local_file_paths
from wizard.ui.runtime.worker import Worker
from wizard.ui.shell.actions import WindowActions
from wizard.ui.shell.toolbox import ToolLauncher
from wizard.ui.state.services import Services
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr

_PRELOAD_TOOLS_DELAY_MS: Final = 2_000
"""Delay before the tools are preloaded, so that the window has settled."""


class StatusDisplay(Protocol):
    """The window content, as far as the workbench uses it."""

    def ensure_view(self) -> object: ...
    def show_status(self, message: str) -> None: ...
    def show_autosave_status(self, message: str) -> None: ...
    def show_exported_files(self, paths: WrittenFiles) -> None: ...
    def show_saved_files(self, heading: str, paths: WrittenFiles) -> None: ...


class Navigation(Protocol):
    """The main window, as far as the workbench uses it."""

    @property
    def content(self) -> StatusDisplay: ...
    @property
    def view(self) -> object: ...
    @property
    def at_start(self) -> bool: ...
    def show_project(self) -> None: ...
    def show_start(self) -> None: ...


class Workbench(QObject):
    """Session, file commands, exports and tools of one window; reports their outcomes in its status line."""

    def __init__(
        self,
        services: Services,
        dialogs: Dialogs | None,
        window: QWidget,
        navigation: Navigation,
        actions: WindowActions,
    ) -> None:
        super().__init__(window)
        self._window = window
        self._navigation = navigation
        self._actions = actions
        self.dialogs = dialogs or Dialogs(services.preferences)
        self.session = Session(services, window)
        self.session.confirm = lambda title, lines, action: self.dialogs.confirm(window, title, lines, action)
        self.files = FileCommands(self.session, self.dialogs, window)
        self.exports = ExportController(self.session, self.dialogs, self.files, window)
        self.desk = DeskCommands(self.session, self.dialogs, self.files, window)
        self.desk.orders_saved.connect(self._on_orders_saved)
        self.autosave = Autosave(self.session, window)
        # A folder dialog also returns to the window, and its files must have the prices and terms of the preview.
        self.own_files = OwnFilesWatch(self.session, lambda: self.files.busy or self.session.gate.is_held, self)
        gate = self.session.gate
        gate.is_writing = self.files.is_writing
        gate.is_reading_prices = lambda: self.own_files.busy
        gate.wait_long = lambda is_behind: self.dialogs.wait_while(self.tools.current or window, is_behind)
        self.tools = ToolLauncher(self.session, self.dialogs, actions, window)
        self.drop_overlay = DropOverlay(window)
        self._import_worker = Worker((), self)
        self._import_worker.result_ready.connect(self._on_pages_imported)
        self.session.bug_found.connect(self._on_bug)
        self.session.navigation.import_requested.connect(self.files.read_inventory)
        self.session.notice.connect(self._show_status)
        self.files.cancelled.connect(self._on_cancelled)
        self.files.saver.notice.connect(self._show_status)
        self.exports.exported.connect(self._on_exported)
        self.exports.copy_saved.connect(self._show_status)
        self.autosave.saved.connect(self._on_autosaved)
        self.autosave.failed.connect(self._on_autosave_failed)
        self.drop_overlay.dropped.connect(self._on_dropped)
        self.files.price_list_chosen.connect(self.tools.open_price_list)
        QTimer.singleShot(_PRELOAD_TOOLS_DELAY_MS, self.tools, self.tools.preload_modules)

    @property
    def has_project(self) -> bool:
        """Whether there is a project to return to."""
        session = self.session
        project = self.session.project
        return (
            project != new_project(project.customer.language)
            or bool(session.rejected_inputs)
            or session.path is not None
        )

    def preload_pages(self) -> None:
        """Import the step pages in the background and build the first one ahead of time."""
        self._import_worker.submit(lambda: import_module("wizard.ui.shell.project_view"))

    def _on_pages_imported(self) -> None:
        if not self.session.services.own_files.has_selection:
            self._build_first_page()
            return
        # The page needs the catalogue, and the start page must not wait for its share.
        self.own_files.checked.connect(self._build_first_page, Qt.ConnectionType.SingleShotConnection)
        self.own_files.check()

    def _build_first_page(self) -> None:
        self._navigation.content.ensure_view()
        QTimer.singleShot(0, self, lambda: self._navigation.view)

    def shut_down(self) -> None:
        """Stop or wait for all background work, before the window closes."""
        self.session.offer_files.stop()
        for component in (self._import_worker, self.own_files, self.tools, self.session, self.files, self.autosave):
            component.shut_down()

    def create_guide(self) -> GuideDialog:
        """Create the user guide window."""
        return GuideDialog(self._actions.shortcuts, self._window)

    def show_about(self) -> None:
        """Show the About box."""
        self.dialogs.show_about(self._window, list(about_lines(self.session.services)))

    def recover_autosave(self, orphan: OrphanedAutosave) -> None:
        """Open an autosave left by a crash."""
        if self.files.confirm_leave():
            self.autosave.restore(orphan)
            self._navigation.show_project()

    def discard_autosave(self, orphan: OrphanedAutosave) -> None:
        """Delete an autosave left by a crash."""
        self.autosave.discard(orphan)
        self._navigation.show_start()

    def show_drop_overlay(self, event: QDragEnterEvent) -> None:
        """Show an overlay that describes the effect of dropping the files."""
        if paths := local_file_paths(event.mimeData()):
            event.acceptProposedAction()
            guests = sum(group.count for group in self.session.project.workload.groups)
            self.drop_overlay.show_drop_action(preview_drop(paths, at_start=self._navigation.at_start, guests=guests))

    def cancel_file_task(self) -> None:
        """Cancel the file that is being read, or stop writing before any file is replaced."""
        if not self.files.can_cancel:
            self.files.stop_writing()
            return
        self.files.cancel()
        self._show_status(tr("Cancelled. Nothing was changed."))

    def undo(self) -> None:
        """Undo the last change and name it in the status line."""
        name = self.session.undo_name
        self.session.undo()
        self._show_status(tr("Undone: {name}", name=localise(name)) if name else "")

    def redo(self) -> None:
        """Redo the last undone change and name it in the status line."""
        name = self.session.redo_name
        self.session.redo()
        self._show_status(tr("Redone: {name}", name=localise(name)) if name else "")

    def _on_autosaved(self, saved_at: datetime | None) -> None:
        self._navigation.content.show_autosave_status(
            "" if saved_at is None else tr("Autosaved at {time}", time=f"{saved_at.astimezone():%H:%M:%S}")
        )

    def _on_autosave_failed(self, reason: str) -> None:
        self._navigation.content.show_autosave_status(tr("Autosave failed: {reason}", reason=reason[:120]))

    def _show_status(self, message: str) -> None:
        self._navigation.content.show_status(message)

    def _on_cancelled(self) -> None:
        self._show_status(tr("Cancelled. The files in the folder are unchanged."))

    def _on_exported(self, paths: WrittenFiles | None) -> None:
        # Deferred, so that a page that lists the files itself has done so.
        QTimer.singleShot(0, self, lambda: self._navigation.content.show_exported_files(paths or ()))

    def _on_orders_saved(self, paths: WrittenFiles) -> None:
        self._navigation.content.show_saved_files(tr("The orders have been saved."), paths)

    def _on_bug(self, details: str) -> None:
        self.dialogs.show_bug_report(self._window, details)

    def _on_dropped(self, paths: list[Path]) -> None:
        if not paths:
            return
        drop = preview_drop(paths, at_start=self._navigation.at_start)
        if drop.action == "prices":
            self.tools.open_price_list(paths[0])
        elif drop.action == "tender" and not drop.acceptable:
            self.dialogs.show_errors(self._window, localise(drop.title), (localise(drop.text),))
        elif drop.action == "tender":
            self.tools.open_requirement_list(paths[0])
        else:
            self.files.handle_files(paths, as_new_project=self._navigation.at_start)
