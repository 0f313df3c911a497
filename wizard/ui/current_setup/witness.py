"""One list for the three answers that say where a witness runs."""

from __future__ import annotations

from wizard.model.inputs.answers import get_answer
from wizard.model.values.text import Text
from wizard.project.witness import ON_BACKUP_SERVER, WITNESS_HOSTS, stated_witness_host, with_witness_host
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.fields.form import ChoiceField, ValueAccessor


class WitnessField(ChoiceField):
    """Offers the backup server only if the design has one, or if that answer is stored."""

    def __init__(self, session: Session) -> None:
        name = Text("Witness, if one is needed")
        hint = Text("A witness is a small Debian system outside the cluster that breaks a tied vote.")
        accessor = ValueAccessor(stated_witness_host, with_witness_host)
        super().__init__(session, "existing.quorum_host", name, (), hint, accessor=accessor)

    def refresh(self) -> None:
        assessment = self.session.assessment
        design = None if assessment is None else assessment.chosen
        hosts = {path: localise(label) for path, label in WITNESS_HOSTS.items()}
        has_server = design is not None and design.backup is not None
        uses_own_server = get_answer(self.session.project, "backup.target") == "existing"
        if not (has_server or uses_own_server or self.value() == ON_BACKUP_SERVER):
            del hosts[ON_BACKUP_SERVER]
        self.set_options([(None, tr("on a new machine")), *hosts.items()])
        self.combo.fit_to_entries()
        super().refresh()
