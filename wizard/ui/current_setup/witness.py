"""One list for the three answers that say where a witness runs."""

from __future__ import annotations

from typing import Final

from wizard.model.inputs.answers import get_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.fields.form import ChoiceField, ValueAccessor

_ON_BACKUP: Final = "backup.qdevice"
WITNESS_HOSTS: Final = {
    "existing.quorum_host": Text("on an existing machine"),
    "existing.qdevice_on_storage": Text("on the storage system"),
    _ON_BACKUP: Text("on the backup server"),
}
"""Of several stored answers, the sizing follows the last."""


def _stated_host(project: Project) -> str | None:
    return next((path for path in reversed(WITNESS_HOSTS) if get_answer(project, path)), None)


def _with_host(project: Project, host: str | None) -> Project:
    answers: dict[str, bool | None] = {path: None for path in WITNESS_HOSTS if get_answer(project, path)}
    if host is not None:
        answers[host] = True
    return with_answers(project, answers)


class WitnessField(ChoiceField):
    """Offers the backup server only if the design has one, or if that answer is stored."""

    def __init__(self, session: Session) -> None:
        name = Text("Witness, if one is needed")
        hint = Text("A witness is a small Debian system outside the cluster that breaks a tied vote.")
        accessor = ValueAccessor(_stated_host, _with_host)
        super().__init__(session, "existing.quorum_host", name, (), hint, accessor=accessor)

    def refresh(self) -> None:
        assessment = self.session.assessment
        design = None if assessment is None else assessment.chosen
        hosts = {path: localise(label) for path, label in WITNESS_HOSTS.items()}
        has_server = design is not None and design.backup is not None
        uses_own_server = get_answer(self.session.project, "backup.target") == "existing"
        if not (has_server or uses_own_server or self.value() == _ON_BACKUP):
            del hosts[_ON_BACKUP]
        self.set_options([(None, tr("on a new machine")), *hosts.items()])
        self.combo.fit_to_entries()
        super().refresh()
