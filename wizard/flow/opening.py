"""Open a project from its own file, or from an offer PDF that embeds it."""

from __future__ import annotations

from pathlib import Path

from wizard.model.inputs.project import Project
from wizard.model.inputs.shown_design import ProjectFile
from wizard.model.values.faults import FileFault, with_fault_source
from wizard.model.values.text import Text
from wizard.persistence.files import read_bytes
from wizard.persistence.projects import read_project_file
from wizard.persistence.sent_files import recover_interrupted_send

_PDF_HEADER_BYTES = 1024
"""The PDF signature appears within this many bytes from the start."""


def open_project(path: Path) -> Project:
    """Load a project without the design that it showed; see :func:`open_project_file`."""
    return open_project_file(path).project


def open_project_file(path: Path) -> ProjectFile:
    """Load a project, first completing or rolling back any sending of a revision that a crash interrupted.

    Raises
    ------
    FileFault
        If the file cannot be used; one line for each fault.
    """
    content = read_bytes(path)
    if b"%PDF-" not in content[:_PDF_HEADER_BYTES]:
        stored = _read_project_file(path, content)
        recover_interrupted_send(path, stored.project)
        return stored
    # The PDF reader is slow to import, and few projects are opened from a PDF.
    from wizard.documents.pdf.attachment import embedded_project

    with with_fault_source(path):
        return read_project_file(path, embedded_project(content))


def _read_project_file(path: Path, content: bytes) -> ProjectFile:
    try:
        return read_project_file(path, content)
    except FileFault:
        from wizard.inventory.sniffing import sniff_kind  # slow to import

        kind = sniff_kind(path)
        if kind not in ("inventory", "questionnaire"):
            raise
    if kind == "questionnaire":
        reason = Text("is a questionnaire, not a project: open it in the window, or with rackwright import")
        raise FileFault(path, [reason])
    raise FileFault(
        path, [Text("is a VM list, not a project: import it first, in the window or with rackwright import")]
    )
