"""The three answers that say where a witness runs. Entering one takes back the others."""

from __future__ import annotations

from typing import Final

from wizard.model.inputs.answers import get_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text

ON_BACKUP_SERVER: Final = "backup.qdevice"
WITNESS_HOSTS: Final = {
    "existing.quorum_host": Text("on an existing machine"),
    "existing.qdevice_on_storage": Text("on the storage system"),
    ON_BACKUP_SERVER: Text("on the backup server"),
}
"""Of several stored answers, the sizing follows the last."""


def stated_witness_host(project: Project) -> str | None:
    """Return the path of the answer that the sizing follows, if any is given."""
    return next((path for path in reversed(WITNESS_HOSTS) if get_answer(project, path)), None)


def with_witness_host(project: Project, host: str | None) -> Project:
    """Return the project in which only the answer with this path is given."""
    answers: dict[str, bool | None] = {path: None for path in WITNESS_HOSTS if get_answer(project, path)}
    if host is not None:
        answers[host] = True
    return with_answers(project, answers)
