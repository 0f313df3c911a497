"""The summaries of the seller's projects: those in the offers folder, or else the recent ones."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any, Final

from PySide6.QtCore import QObject, Signal

from wizard.checkpoint import with_checkpoints
from wizard.model.values.faults import describe_os_error
from wizard.model.values.text import Text
from wizard.persistence.home import PROJECT_FOLDER_SETTING
from wizard.persistence.project_folders import FileStamp, ProjectSummary, find_project_files, read_summary
from wizard.ui.runtime.worker import ShareReader, WorkResult
from wizard.ui.state.services import Services

FIRST_BATCH: Final = 50
"""Each further batch is twice as large, so that showing them all takes no longer than showing the last twice."""


class OfferFiles(QObject):
    """Reads in the background, and only the files that have changed. It stores no index."""

    changed = Signal()
    folder_chosen = Signal()
    bug_found = Signal(str)

    def __init__(self, services: Services, parent: QObject) -> None:
        super().__init__(parent)
        self._services = services
        self._folder = ""
        self._summaries: dict[Path, ProjectSummary | None] = {}
        """The newest first. None stands for a file that is no project, or has not been read."""
        self._stamps: dict[Path, FileStamp] = {}
        """Each file as it was when it was read."""
        self._readers: list[ShareReader] = []
        self.problem: Text | None = None
        """Why the folder is not listed, or only in part."""

    @property
    def summaries(self) -> list[ProjectSummary]:
        """The projects that are known so far, the newest first."""
        return [summary for summary in self._summaries.values() if summary is not None]

    @property
    def busy(self) -> bool:
        """Whether files are being read."""
        return any(reader.busy for reader in self._readers)

    def reload(self) -> None:
        """Look for changes. Each recent file is read on its own, so that a share that hangs holds up no other."""
        self.stop()
        self.problem = None
        folder = self._services.preferences.get(PROJECT_FOLDER_SETTING) or ""
        if folder != self._folder:
            self._folder = folder
            self._summaries = {}
            self._stamps = {}
        if folder:
            self._submit(partial(find_project_files, Path(folder)), self._on_folder_searched)
        else:
            self._summaries = {path: self._summaries.get(path) for path in self._services.recent.paths()}
            for path in self._summaries:
                self._submit(partial(read_summary, path, known_project=True), self._on_recent_read)
        self.changed.emit()

    def stop(self) -> None:
        """Stop reading, without waiting for a share."""
        for reader in self._readers:
            reader.retire()
        self._readers = []

    def update(self, summary: ProjectSummary) -> None:
        """Take the summary of a file that this window has just written."""
        self._summaries[summary.path] = summary
        self._stamps.pop(summary.path, None)
        self.changed.emit()

    def _submit(self, function: Callable[[], Any], on_done: Callable[[WorkResult], None]) -> None:
        reader = ShareReader((OSError,), self)
        reader.result_ready.connect(partial(self._on_result, on_done))
        self._readers.append(reader)
        reader.submit(function)

    def _on_result(self, on_done: Callable[[WorkResult], None], result: WorkResult) -> None:
        if result.bug_trace is not None:
            self.bug_found.emit(result.bug_trace)
            return
        on_done(result)
        self.changed.emit()

    def _on_recent_read(self, result: WorkResult) -> None:
        self._summaries[result.value.path] = result.value

    def _on_folder_searched(self, result: WorkResult) -> None:
        if isinstance(result.fault, OSError):
            self.problem = Text("The folder cannot be read: {reason}", reason=describe_os_error(result.fault))
            self._summaries = {}
            self._stamps = {}
            return
        if not result.value.is_complete:
            self.problem = Text("The folder is too large to list completely.")
        stamps: dict[Path, FileStamp] = result.value.stamps
        self._summaries = {path: self._summaries.get(path) for path in stamps}
        self._stamps = {path: stamp for path, stamp in stamps.items() if self._stamps.get(path) == stamp}
        self._read_batch([entry for entry in stamps.items() if entry[0] not in self._stamps], FIRST_BATCH)

    def _read_batch(self, unread: Sequence[tuple[Path, FileStamp]], size: int) -> None:
        batch = unread[:size]

        def on_read(result: WorkResult) -> None:
            for (path, stamp), summary in zip(batch, result.value, strict=True):
                self._summaries[path] = summary
                # Access may be granted, or a share may return, while the file stays the same.
                if summary is None or summary.status == "read":
                    self._stamps[path] = stamp
            self._read_batch(unread[size:], 2 * size)

        if batch:
            self._submit(lambda: [read_summary(path) for path, _ in with_checkpoints(batch)], on_read)
