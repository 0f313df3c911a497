"""The start page's preview of a recent project."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.guided.steps import WIZARD_STEPS, workload_totals
from wizard.model.project import Project
from wizard.ui.runtime.worker import Worker, WorkResult
from wizard.ui.state.services import Services, error_lines
from wizard.ui.text import i18n
from wizard.ui.text.i18n import format_date, localise, tr
from wizard.ui.widgets.base import clear_layout, create_button, create_label


class RecentProjectPreview(QWidget):
    """Summary of a project file, which is loaded on a worker thread."""

    open_chosen = Signal(object)
    forget_chosen = Signal(object)

    def __init__(self, services: Services) -> None:
        super().__init__()
        self._services = services
        self._path: Path | None = None
        self._worker = Worker(services.faults, self)
        self._worker.result_ready.connect(self._on_worker_result)
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(4)
        self.setObjectName("preview")

    def show_path(self, path: Path | None) -> None:
        """Start loading a file; its summary appears when it has been read."""
        self._path = path
        clear_layout(self._column)
        if path is None:
            self._worker.cancel()
            return
        read_project = self._services.read_project
        self._worker.submit(lambda: read_project(path))

    def shut_down(self) -> None:
        """Wait until the current file has been read."""
        self._worker.shut_down()

    def _on_worker_result(self, answer: WorkResult) -> None:
        path = self._path
        if path is None:
            return
        clear_layout(self._column)
        if isinstance(answer.value, Project):
            self._show_project(path, answer.value)
        else:
            lines = (
                error_lines(answer.fault, i18n.current_language(), path.name)
                if answer.fault
                else (str(answer.bug_trace),)
            )
            self._column.addWidget(create_label(tr("This file cannot be opened."), "label", wrap=True))
            self._column.addWidget(create_label("\n".join(lines[:3]), "error", wrap=True))
            forget_button = create_button(tr("Remove from list"), name="forget")
            forget_button.clicked.connect(self._on_forget)
            self._column.addSpacing(6)
            self._column.addWidget(forget_button, 0, Qt.AlignmentFlag.AlignLeft)
        self._column.addStretch(1)

    def _show_project(self, path: Path, project: Project) -> None:
        name = " · ".join(part for part in (project.title, project.customer.name) if part) or path.name
        self._column.addWidget(create_label(name[:120], "label", wrap=True))
        totals = workload_totals(project)
        workload_text = tr(
            "{guests:VM|VMs}, {vcpus:number} vCPU, {memory:size} memory, {disk:size} disks",
            guests=totals["guests"] or 0,
            vcpus=totals["vcpus"],
            memory=totals["memory"] or 0,
            disk=totals["disk"] or 0,
        )
        lines = [workload_text]
        for step in WIZARD_STEPS[2:7]:
            subtitle = localise(step.subtitle(project, None))
            lines.append(f"{localise(step.title)}: {subtitle}")
        modified = datetime.fromtimestamp(path.stat().st_mtime).astimezone() if path.exists() else None
        if modified is not None:
            lines.append(tr("Saved on {day} at {time}", day=format_date(modified.date()), time=f"{modified:%H:%M}"))
        for line in lines:
            self._column.addWidget(create_label(line, "caption", wrap=True))
        open_button = create_button(tr("Open this project"), "primary", name="open-recent")
        open_button.clicked.connect(self._on_open)
        self._column.addSpacing(4)
        self._column.addWidget(open_button, 0, Qt.AlignmentFlag.AlignLeft)

    def _on_open(self) -> None:
        self.open_chosen.emit(self._path)

    def _on_forget(self) -> None:
        self.forget_chosen.emit(self._path)
