"""Save the project. The target file is checked first, so that no version is ever lost."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QFileSystemWatcher, QObject, QTimer, Signal
from PySide6.QtWidgets import QWidget

from wizard.model.text import Text
from wizard.persistence.faults import OtherVersionFault
from wizard.persistence.sent_files import take_along
from wizard.persistence.versions import names_beside, set_aside, version_of
from wizard.ui.files.dialogs import PROJECT_SUFFIX, Counts, Dialogs
from wizard.ui.runtime.worker import answer_to
from wizard.ui.state.services import fault_lines
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr

if TYPE_CHECKING:
    from wizard.flow.export.conflicts import OtherVersion
    from wizard.model.project import Project
    from wizard.ui.state.session import Session

_SETTLED_MS = 300
"""Delay before checking a changed file: other programs may delete it before replacing it."""


class Saving(QObject):
    """Saves the window's project and watches its file for external changes."""

    notice = Signal(str)

    def __init__(self, session: Session, dialogs: Dialogs, window: QWidget) -> None:
        super().__init__(window)
        self._session, self._dialogs, self._window = session, dialogs, window
        self.taken: Path | None = None
        """The file to open next, because the user chose its version in a conflict."""
        self._seen: tuple[Path, str, str] | None = None
        self._watcher = QFileSystemWatcher(self)
        self._settled = QTimer(self, singleShot=True, interval=_SETTLED_MS)
        self._settled.timeout.connect(self.look)
        self._watcher.fileChanged.connect(self._settled.start)
        self._watcher.directoryChanged.connect(self._settled.start)
        session.state_changed.connect(self._watch)

    def save(self) -> bool:
        """Save to the project's file, or ask for one; return whether it was saved."""
        path, self.taken = self._session.path, None
        if path is None:
            return self.save_as()
        # If the folder no longer exists, the error has been shown; ask for another location.
        return self._write(path, self._session.version) or (not path.parent.is_dir() and self.save_as())

    def save_as(self) -> bool:
        """Ask for a path and save there; return whether the project was saved."""
        session, self.taken = self._session, None
        words = " ".join(part for part in (session.project.customer.name, session.project.title) if part)
        proposal = "".join(letter if letter.isalnum() else "-" for letter in words or tr("project"))[:60].strip("-")
        path = self._dialogs.save_project(self._window, proposal)
        if path is None:
            return False
        path = path if path.suffix else path.with_name(path.name + PROJECT_SUFFIX)
        return self._write(path, session.version if path == session.path else "")

    def settle(self) -> bool:
        """Ask which version to keep if the file was changed externally; return whether no conflict remains."""
        path, known, self.taken = self._session.path, self._session.version, None
        if path is None or known is None or version_of(path) in ("", known):
            return True
        return self._choose(path)

    def look(self) -> None:
        """Notify the user if the project's file was deleted or changed externally."""
        session, path = self._session, self._session.path
        if path is None or not session.version:
            return
        try:
            there = version_of(path)
        except OSError:
            return
        seen, self._seen = self._seen, (path, session.version, there)
        if seen == self._seen:
            return
        if not there:
            session.mark_unsaved()
            self.notice.emit(tr("{name} no longer exists. Save the project, or it will be lost.", name=path.name))
        elif there != session.version:
            self.notice.emit(
                tr("{name} was saved elsewhere. When you save, you will be asked which version to use.", name=path.name)
            )
        self._watch()

    # --- writing -----------------------------------------------------------------------------------------------------

    def _write(self, path: Path, known: str | None) -> bool:
        services, project = self._session.services, self._session.project
        before = self._session.path

        def write() -> str:
            version = services.write_project(project, path, known)
            if before is not None:
                take_along(project, before, path)
            return version

        saved = answer_to(write, services.faults)
        if isinstance(saved.fault, OtherVersionFault):
            return self._choose(path)
        if saved.report is not None:
            self._dialogs.report(self._window, saved.report)
            return False
        if saved.fault is not None:
            title = tr("{name} cannot be saved.", name=path.name)
            self._dialogs.faults(self._window, title, fault_lines(saved.fault, i18n.current(), title))
            return False
        self._session.mark_saved(path, saved.value)
        services.recent.remember(path)
        self.notice.emit(tr("Saved: {name}", name=path.name))
        return True

    def _choose(self, path: Path) -> bool:
        """Ask which version the file should hold, and save the other one next to it."""
        there = version_of(path)
        match self._dialogs.versions(self._window, self._other(path), known=path == self._session.path):
            case Counts.MINE:
                kept = answer_to(lambda: set_aside(path), self._session.services.faults)
                if kept.fault is not None:
                    self._dialogs.faults(self._window, path.name, fault_lines(kept.fault, i18n.current(), path.name))
                    return False
                # A version saved while the dialog was open raises a new conflict.
                return self._write(path, there) and self._tell(kept.value)
            case Counts.BOTH:
                return self._write_beside(path)
            case Counts.THEIRS:
                self.taken = path if self._write_beside(path) else None
                return self.taken is not None
        return False

    def _write_beside(self, path: Path) -> bool:
        names = names_beside(path, datetime.now().astimezone())
        name = next(name for name in names if not name.exists())
        return self._write(name, "") and self._tell(name)

    def _tell(self, name: Path) -> bool:
        self.notice.emit(tr("Both versions were kept; the other one is saved as {name}.", name=name.name))
        return True

    def _other(self, path: Path) -> OtherVersion:
        from wizard.flow.export.conflicts import OtherVersion, other_version

        services, mine = self._session.services, self._session.project

        def read(path: Path) -> Project | None:
            try:
                return services.read_project(path)
            except services.faults:
                return None

        def price(project: Project) -> Text | None:
            try:
                assessment = services.size(project, services.today())
                offer = services.make_offer(project, assessment, on=services.today(), view="internal")
            except services.faults:
                return None
            return Text("{net:money} {currency}", net=offer.total_net, currency=offer.currency)

        found = answer_to(lambda: other_version(path, mine, read, price), services.faults)
        return found.value or OtherVersion(path, None, ())

    # --- watching ----------------------------------------------------------------------------------------------------

    def _watch(self) -> None:
        path = self._session.path
        wanted = set() if path is None else {str(path), str(path.parent)}
        watched = {*self._watcher.files(), *self._watcher.directories()}
        if watched - wanted:
            self._watcher.removePaths(sorted(watched - wanted))
        if missing := [name for name in wanted - watched if Path(name).exists()]:
            self._watcher.addPaths(missing)
