"""Open a project: its own file, or the PDF of an offer, which carries the project that it was made of."""

from __future__ import annotations

from pathlib import Path

from wizard.model.faults import naming
from wizard.model.project import Project
from wizard.persistence.files import read_bytes
from wizard.persistence.projects import read_project
from wizard.persistence.sent_files import finish_sending

_HEAD = 1024
"""A PDF says within so many bytes that it is one."""


def open_project(path: Path) -> Project:
    """Return the project of a file, once what a crash interrupted of its sent revisions is written or taken back.

    Raises
    ------
    FileFault
        If the file cannot be used; one line for each fault.
    """
    content = read_bytes(path)
    if b"%PDF-" not in content[:_HEAD]:
        project = read_project(path, content)
        finish_sending(path, project)
        return project
    # What reads a PDF is slow to import, and few projects come as one.
    from wizard.documents.pdf.attachment import embedded_project

    with naming(path):
        return read_project(path, embedded_project(content))
